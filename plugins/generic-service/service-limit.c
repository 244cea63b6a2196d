/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-error.h"
#include "cluster-resource-private.h"
#include "service-limit.h"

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
  if (!is_urgent && (limit->deadline == 0 || now < limit->deadline))
    {
      /* A new checkpoint every second keeps DeadlockTimeoutMs from ending the wait. */
      if (limit->resource != NULL)
        cluster_resource_report (limit->resource, (guint) (now / G_TIME_SPAN_SECOND) + 1,
                                 _("systemd is stopping '%s'"), unit);
      return TRUE;
    }
  g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_TIMED_OUT,
               _("'%s' has not stopped yet; for details, run: systemctl status %s"), unit, unit);
  return FALSE;
}

/**
 * service_limit_pause:
 * @limit: a limit
 * @unit: the unit that the caller waits for
 * @error: as service_limit_check()
 *
 * Sleeps for one step, for a condition that systemd does not announce.
 *
 * Returns: whether the caller may keep waiting
 */
gboolean
service_limit_pause (const ServiceLimit *limit, const char *unit, GError **error)
{
  if (!service_limit_check (limit, unit, error))
    return FALSE;
  g_usleep (SERVICE_LIMIT_STEP_US);
  return TRUE;
}
