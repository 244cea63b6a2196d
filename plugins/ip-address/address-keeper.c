/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <linux/if_addr.h>
#include <sys/ioctl.h>
#include <sys/socket.h>
#include <unistd.h>

#include "address-check.h"
#include "address-guard.h"
#include "address-keeper.h"
#include "address-watch.h"
#include "cluster-error.h"
#include "cluster-resource-health.h"
#include "cluster-resource-private.h"

/* A failure would stop the servers that depend on the address. So a lost link is only reported, and the service moves
 * the group if another node can take it. A removed address is added again. */

/* The first wait lets "ip address flush" finish, which gives up on an address that keeps returning. */
#define POLL_US (200 * G_TIME_SPAN_MILLISECOND)
#define SLOW_POLL_US G_TIME_SPAN_SECOND
#define REPORT_US G_TIME_SPAN_SECOND
#define CONFLICT_CHECK_MS 50
/* An address that is removed more often, without such a pause, fails. */
#define REMOVALS_MAX 5
#define CALM_US G_TIME_SPAN_MINUTE

struct _AddressKeeper
{
  ClusterResource *resource;
  GMutex lock;         /* guards the rest, so that nothing is added after a stop */
  AddressWatch *watch; /* NULL: the address is not online */
  AddressGuard *guard; /* (nullable) */
  char interface[IFNAMSIZ];
  gint64 seen_us; /* when the address was last found */
  gint64 lost_us; /* since when it or its link is missing; else 0 */
  gint64 restored_us;
  guint n_removals;
};

static gboolean
is_link_up (const char *interface)
{
  struct ifreq request = { 0 };
  int fd = socket (AF_INET, SOCK_DGRAM | SOCK_CLOEXEC, 0);
  gboolean is_up;

  g_strlcpy (request.ifr_name, interface, sizeof request.ifr_name);
  is_up = fd >= 0 && ioctl (fd, SIOCGIFFLAGS, &request) == 0 && (request.ifr_flags & IFF_UP) != 0
          && (request.ifr_flags & IFF_RUNNING) != 0;
  if (fd >= 0)
    close (fd);
  return is_up;
}

/* A notification may be older than the watch, or outdated by a later change. So it only triggers a health check. */
static gboolean
event_cb (gpointer user_data)
{
  cluster_resource_suspect (user_data,
                            _ ("the address may have been removed, or its interface may have lost its carrier"));
  return G_SOURCE_CONTINUE;
}

static void
report (AddressKeeper *self, const char *outage)
{
  cluster_resource_set_degraded (self->resource, "outage", outage, NULL);
  cluster_resource_set_figures (self->resource, outage != NULL ? g_variant_new_parsed ("{'no-link': <true>}") : NULL);
}

static void
settle_at (AddressKeeper *self, const AddressOptions *options, const AddressPlace *place)
{
  g_strlcpy (self->interface, place->link.name, sizeof self->interface);
  g_clear_pointer (&self->guard, address_guard_free);
  if (options->is_checked && place->link.is_ethernet)
    self->guard = address_guard_new (self->resource, options, place);
  if (self->lost_us != 0)
    report (self, NULL);
  self->lost_us = 0;
  self->seen_us = g_get_monotonic_time ();
}

static void
wait_for_link (AddressKeeper *self)
{
  gint64 now_us = g_get_monotonic_time ();
  g_autofree char *outage = NULL;

  if (self->lost_us == 0)
    self->lost_us = now_us;
  if (now_us >= self->lost_us + REPORT_US)
    {
      outage = g_strdup_printf (_ ("interface '%s' is down or has no carrier"), self->interface);
      report (self, outage);
    }
  g_source_set_ready_time (address_watch_get_source (self->watch), now_us + (outage != NULL ? SLOW_POLL_US : POLL_US));
}

static gboolean
add_again (AddressKeeper *self, const AddressOptions *options, const AddressPlace *place, GError **error)
{
  AddressEntry entry = place->entry;

  self->n_removals = g_get_monotonic_time () < self->restored_us + CALM_US ? self->n_removals + 1 : 1;
  self->restored_us = g_get_monotonic_time ();
  if (place->is_found || self->n_removals > REMOVALS_MAX)
    return address_place_fetch (options, &entry, error);
  entry.flags |= options->family == AF_INET6 ? IFA_F_NODAD : 0;
  if (!address_kernel_add (&entry, error))
    return FALSE;
  cluster_resource_log (self->resource, G_LOG_LEVEL_MESSAGE, _ ("added %s to '%s'"), options->text, place->link.name);
  return TRUE;
}

/* The link works again. Another node may have taken the address meanwhile, so it is announced only if nobody answers.
 */
static gboolean
resume (AddressKeeper *self, const AddressOptions *options, const AddressPlace *place, GError **error)
{
  gboolean is_there = place->is_found && place->found.is_ours;
  g_autoptr (AddressCheck) check =
    self->guard != NULL ? address_check_new (options, place, ADDRESS_CHECK_INQUIRE, NULL) : NULL;
  gboolean is_free = check == NULL || address_check_run (check, CONFLICT_CHECK_MS, NULL, is_there ? NULL : error);

  if (!is_there && !(is_free && add_again (self, options, place, error)))
    return FALSE;
  address_watch_renew (self->watch, &place->link, &place->entry, is_free ? options->n_announcements : 0);
  settle_at (self, options, place);
  return TRUE;
}

AddressKeeper *
address_keeper_new (ClusterResource *resource)
{
  AddressKeeper *self = g_new0 (AddressKeeper, 1);

  self->resource = resource;
  g_mutex_init (&self->lock);
  return self;
}

void
address_keeper_free (AddressKeeper *self)
{
  address_keeper_stop (self);
  g_mutex_clear (&self->lock);
  g_free (self);
}

/* The address has been added at @place. Announces it. */
gboolean
address_keeper_start (AddressKeeper *self, const AddressOptions *options, const AddressPlace *place, GError **error)
{
  AddressWatch *watch = address_watch_new (&place->link, &place->entry, options->n_announcements, error);
  g_autoptr (GSource) source = NULL;

  if (watch == NULL)
    return FALSE;
  source = g_source_ref (address_watch_get_source (watch));
  g_source_set_callback (source, event_cb, self->resource, NULL);
  g_mutex_lock (&self->lock);
  g_clear_pointer (&self->watch, address_watch_free);
  self->watch = watch;
  self->n_removals = 0;
  settle_at (self, options, place);
  g_mutex_unlock (&self->lock);
  /* What was lost before the watch began is seen here. */
  if (!address_keeper_check (self, error))
    return FALSE;
  cluster_resource_add_source (self->resource, source);
  return TRUE;
}

/* Nothing is added or announced after this returns. */
void
address_keeper_stop (AddressKeeper *self)
{
  G_GNUC_UNUSED g_autoptr (GMutexLocker) locker = g_mutex_locker_new (&self->lock);

  g_clear_pointer (&self->guard, address_guard_free);
  g_clear_pointer (&self->watch, address_watch_free);
}

gboolean
address_keeper_looks_alive (AddressKeeper *self)
{
  G_GNUC_UNUSED g_autoptr (GMutexLocker) locker = g_mutex_locker_new (&self->lock);

  return self->lost_us == 0 && is_link_up (self->interface);
}

/* Returns whether the address is online, or waits for its link. */
gboolean
address_keeper_check (AddressKeeper *self, GError **error)
{
  g_autoptr (AddressOptions) options = address_options_read (self->resource, error);
  G_GNUC_UNUSED g_autoptr (GMutexLocker) locker = g_mutex_locker_new (&self->lock);
  /* A person may have moved it during maintenance. */
  gboolean may_restore = self->watch != NULL && !cluster_resource_was_maintained_since (self->resource, self->seen_us);
  AddressEntry entry;
  AddressPlace place;
  gboolean is_there = options != NULL && address_place_fetch (options, &entry, may_restore ? NULL : error);

  if (options == NULL || self->watch == NULL || (!is_there && !may_restore))
    return is_there;
  if (is_there && (entry.flags & IFA_F_DADFAILED) != 0)
    {
      g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_CONFLICT, _ ("%s is also in use by another machine"),
                   options->text);
      return FALSE;
    }
  if (is_there && self->lost_us == 0 && is_link_up (self->interface))
    self->seen_us = g_get_monotonic_time ();
  else if (self->lost_us != 0 && g_get_monotonic_time () >= self->lost_us + POLL_US
           && address_place_find (options, &place, NULL) && address_kernel_is_usable (&place.link))
    return resume (self, options, &place, error);
  else
    wait_for_link (self);
  return TRUE;
}
