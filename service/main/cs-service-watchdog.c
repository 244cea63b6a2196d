/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-freeze.h"
#include "cs-lease-record.h"
#include "cs-service-private.h"

#define LEAVE_MS 3000
#define SERVERS_US (10 * G_TIME_SPAN_MINUTE) /* longer than a lease, and less than systemd allows */

/* Between the engine, which knows until when this machine may run, and cluster-watchdog, which sees to it. */

const char *
cs_service_get_watchdog (guint    *timeout_ms,
                         gpointer  user_data)
{
  CsService *self = user_data;

  if (self->identity == NULL)
    return NULL;
  if (self->watchdog == NULL)
    self->watchdog = cs_watchdog_new (self->options.watchdog_page != NULL ? self->options.watchdog_page : CLUSTER_WATCHDOG_PAGE);
  return cs_watchdog_get_kind (self->watchdog, timeout_ms);
}

/* To be called before anything is done that the engine decided. Returns: whether it may be done. */
gboolean
cs_service_feed_watchdog (gint64   deadline_us,
                          gpointer user_data)
{
  CsService *self = user_data;

  if (self->watchdog == NULL || cs_watchdog_feed_until (self->watchdog, deadline_us))
    return TRUE;
  g_critical (_("The cluster service is restarting, because the watchdog was released or is about to reset this machine"));
  g_signal_emit_by_name (self, "ended", CS_EXIT_AGAIN);
  return FALSE;
}

static gboolean
runs_groups (CsService *self)
{
  g_autoptr(GPtrArray) groups = cs_model_list_runnable (self->model, CS_OBJECT_GROUP);

  for (guint i = 0; i < groups->len; i++)
    {
      CsGroup *group = groups->pdata[i];

      if (group->resources->len > 0 && group->state != CS_GROUP_OFFLINE && g_strcmp0 (cs_group_get_owner (group), cs_model_get_local_node_id (self->model)) == 0)
        return TRUE;
    }
  return FALSE;
}

static gboolean
is_withdrawn (CsService *self)
{
  return !cs_engine_is_counted_on (self->engine) && !cs_freeze_is_withdrawing (self->engine) && !cs_freeze_needs_service (self->engine);
}

static gboolean
withdrawn_cb (gpointer user_data)
{
  CsService *self = user_data;

  if (cs_freeze_needs_service (self->engine) && g_get_monotonic_time () < self->leaving_until_us)
    {
      g_message (_("The cluster service waits for a majority, so that its servers can keep running. They are terminated if the lease ends first"));
      self->leaving_id = g_timeout_add (LEAVE_MS, withdrawn_cb, self);
      return G_SOURCE_REMOVE;
    }
  self->leaving_id = 0;
  if (cs_engine_is_counted_on (self->engine))
    g_warning (_("The other nodes could not be told that the cluster service is stopping. The watchdog will reset this "
                 "machine unless the service restarts in time"));
  /* Here and whenever the lease is renewed until the end. */
  if (cs_engine_leaves_running (self->engine))
    cs_lease_record_drop_end (self->options.run_dir);
  cs_service_end (self);
  return G_SOURCE_REMOVE;
}

/**
 * cs_service_leave:
 * @self: a running service
 *
 * Emits `ended` as soon as the resources may run on without it: nobody counts on this machine's watchdog any more. After three seconds anyway,
 * unless a server still has a deadline: its monitor would freeze it, and nothing would end that.
 */
void
cs_service_leave (CsService *self)
{
  CsClock now = cs_service_read_clock ();

  if (self->leaving_id != 0)
    return;
  if (runs_groups (self))
    g_warning (_("Resources keep running unmanaged. To manage them again, run: systemctl start clusterd"));
  cs_engine_withdraw (self->engine, &now);
  self->leaving_until_us = g_get_monotonic_time () + SERVERS_US;
  self->leaving_id = g_timeout_add (is_withdrawn (self) ? 0 : LEAVE_MS, withdrawn_cb, self);
  cs_service_schedule (self);
}

/* Whether that is so is looked at after every turn. */
void
cs_service_look_whether_withdrawn (CsService *self)
{
  if (cs_engine_is_past_lease (self->engine) && cs_lease_record_load_end (self->options.run_dir) != G_MAXINT64)
    cs_lease_record_drop_end (self->options.run_dir);
  if (self->leaving_id == 0 || !is_withdrawn (self))
    return;
  g_source_remove (self->leaving_id);
  self->leaving_id = g_idle_add (withdrawn_cb, self);
}

void
cs_service_reboot (CsService  *self,
                   const char *why)
{
  g_critical (_("Hard-resetting this machine: %s"), why);
  if (self->watchdog == NULL || !cs_watchdog_reboot (self->watchdog))
    g_critical (_("This machine cannot reset itself because cluster-watchdog is not running. Reboot it now"));
}
