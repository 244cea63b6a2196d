/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <signal.h>
#include <time.h>

#include "cluster-process-private.h"
#include "cs-freeze-record.h"
#include "cs-hosted-private.h"

/* A server is frozen while its deadline has passed, whether or not clusterd still runs. Signals also work without the
 * unified cgroup hierarchy, and a stopped process can still be killed. See docs/decisions/0037-freezing.md. */

/* clusterd can bring a deadline forward, and systemd can start a process at any time. */
#define LOOK_US (200 * G_TIME_SPAN_MILLISECOND)

/* Returns the microseconds until the deadline. A record that cannot be read extends nothing. */
static gint64
read_rest (CsHosted *self)
{
  g_autoptr (GVariant) deadlines = cs_freeze_record_load (self->context->run_dir);
  gint64 until_us = G_MAXINT64;
  struct timespec now;

  if (deadlines != NULL)
    {
      g_variant_lookup (deadlines, self->instance.resource->id, "(tx)", NULL, &until_us);
      self->freeze.until_us = MAX (until_us, 1);
    }
  clock_gettime (CLOCK_BOOTTIME, &now);
  return (self->freeze.until_us != 0 ? self->freeze.until_us : G_MAXINT64) - now.tv_sec * G_TIME_SPAN_SECOND
         - now.tv_nsec / 1000;
}

/* A resource that is being terminated must not run again, but its stop commands must. */
static void
freeze (CsHosted *self, const char *const *paths)
{
  ClusterResource *resource = self->instance.resource;

  if (self->termination.is_active && self->freeze.is_frozen)
    return;
  cluster_process_signal_servers (resource, self->termination.is_active ? SIGKILL : SIGSTOP);
  cluster_process_signal_containers (paths, SIGSTOP);
  if (!self->freeze.is_frozen)
    cluster_resource_log (resource, G_LOG_LEVEL_WARNING, "%s",
                          _ ("Frozen, because this node is out of contact and another node may take over"));
  self->freeze.is_frozen = TRUE;
}

static void
thaw (CsHosted *self, const char *const *paths)
{
  cluster_process_signal_containers (paths, SIGCONT);
  self->freeze.is_frozen = FALSE;
  if (cs_hosted_is_stopped (self))
    return;
  cluster_process_signal_servers (self->instance.resource, SIGCONT);
  cluster_resource_log (self->instance.resource, G_LOG_LEVEL_WARNING, "%s", _ ("No longer frozen"));
}

/* Returns when to call it again, in monotonic microseconds like @now, or %G_MAXINT64. */
gint64
cs_hosted_tick_freeze (CsHosted *self, gint64 now)
{
  static const char *const none[] = { NULL };
  g_autofree const char **served = NULL;
  gboolean is_active = !cs_hosted_is_stopped (self) || self->termination.is_active;
  gint64 rest_us = G_MAXINT64;

  if (self->config.is_server || self->freeze.is_frozen)
    g_variant_lookup (self->config.values, "ServedPaths", "^a&s", &served);
  if (served != NULL && is_active)
    rest_us = read_rest (self);
  if (rest_us <= 0)
    freeze (self, served);
  else if (self->freeze.is_frozen && !self->termination.is_active)
    thaw (self, served != NULL ? served : none);
  if (served == NULL || !is_active)
    return G_MAXINT64;
  return now + (rest_us > 0 ? MIN (rest_us, LOOK_US) : LOOK_US);
}
