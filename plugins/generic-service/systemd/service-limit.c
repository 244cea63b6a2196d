/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-error.h"
#include "cluster-resource-private.h"
#include "service-limit.h"

#define SHORTEST_PAUSE_US (5 * G_TIME_SPAN_MILLISECOND)

static gboolean
is_advancing (const ServiceLimit *limit, gint64 now)
{
  return limit->progress != NULL && limit->progress->advanced_at != 0
         && now - limit->progress->advanced_at < limit->patience_us;
}

/**
 * service_limit_check:
 * @limit: a limit
 * @unit: the unit that the caller waits for
 * @error: %G_IO_ERROR_CANCELLED, %CLUSTER_ERROR_TIMED_OUT
 *
 * Returns: whether the caller may keep waiting
 */
gboolean
service_limit_check (const ServiceLimit *limit, const char *unit, GError **error)
{
  const ClusterResourceHost *host = limit->resource != NULL ? limit->resource->host : NULL;
  gboolean is_urgent = host != NULL && host->is_urgent != NULL && host->is_urgent (limit->resource);
  gint64 now = g_get_monotonic_time ();

  if (g_cancellable_set_error_if_cancelled (limit->cancellable, error))
    return FALSE;
  if (!is_urgent && (limit->deadline == 0 || now < limit->deadline || is_advancing (limit, now)))
    {
      ClusterResource *resource = limit->progress != NULL && service_progress_sample (limit->progress)
                                    ? limit->progress->resource
                                    : limit->resource;

      /* A new checkpoint keeps PendingTimeoutMs and DeadlockTimeoutMs from ending the wait. */
      if (resource != NULL)
        cluster_resource_report (resource, (guint) (now / G_TIME_SPAN_SECOND) + 1, _ ("systemd is stopping '%s'"),
                                 unit);
      return TRUE;
    }
  g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_TIMED_OUT,
               _ ("'%s' has not stopped yet; for details, run: systemctl status %s"), unit, unit);
  return FALSE;
}

/**
 * service_limit_pause:
 * @limit: a limit
 * @since: the monotonic time at which the wait began, or 0 to sleep for a whole step
 * @unit: the unit that the caller waits for
 * @error: as service_limit_check()
 *
 * Sleeps while the caller waits for a condition that systemd does not announce. Most such waits are short, so the
 * pause grows with the time already spent, up to one step.
 *
 * Returns: whether the caller may keep waiting
 */
gboolean
service_limit_pause (const ServiceLimit *limit, gint64 since, const char *unit, GError **error)
{
  gint64 pause_us = (g_get_monotonic_time () - since) / 4;

  if (!service_limit_check (limit, unit, error))
    return FALSE;
  g_usleep (CLAMP (pause_us, SHORTEST_PAUSE_US, SERVICE_LIMIT_STEP_US));
  return TRUE;
}
