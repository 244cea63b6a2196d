/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <errno.h>
#include <glib/gi18n-lib.h>

#include "mount-query.h"
#include "mount-tool.h"
#include "volume-tool.h"

#define TICK_MS 1000

gboolean
volume_fail (GError **error, int code, const char *format, ...)
{
  g_autofree char *message = NULL, *valid = NULL;
  va_list arguments;

  va_start (arguments, format);
  message = g_strdup_vprintf (format, arguments);
  va_end (arguments);
  valid = g_utf8_make_valid (message, -1);
  g_set_error_literal (error, CLUSTER_ERROR, code, valid);
  return FALSE;
}

gboolean
volume_fail_on_path (GError **error, const char *path)
{
  return volume_fail (error, CLUSTER_ERROR_FAILED, "'%s': %s", path, g_strerror (errno));
}

/* A text that changes while the process or the device does I/O */
static char *
read_activity (const VolumeSite *site, ClusterProcess *process)
{
  g_autofree char *name = g_path_get_basename (site->device), *own = NULL, *device = NULL;
  g_autofree char *own_path = g_strdup_printf ("/proc/%d/io", cluster_process_get_pid (process));
  g_autofree char *device_path = g_strdup_printf ("/sys/fs/ext4/%s/session_write_kbytes", name);

  g_file_get_contents (own_path, &own, NULL, NULL);
  g_file_get_contents (device_path, &device, NULL, NULL);
  return g_strconcat (own != NULL ? own : "", device, NULL);
}

gboolean
volume_tool_follow (const VolumeSite *site,
                    const char *const *argv,
                    GHookFunc tick,
                    gpointer data,
                    int *status,
                    GError **error)
{
  g_autoptr (ClusterProcess) process = mount_tool_start (site->resource, argv, error);
  g_autofree char *before = NULL, *message = g_strdup_printf (_ ("running %s"), argv[0]);
  g_auto (MountToolResult) result = { 0 };

  if (process == NULL)
    return FALSE;
  while (!cluster_process_wait (process, TICK_MS, site->cancellable, NULL)
         && !g_cancellable_is_cancelled (site->cancellable))
    {
      char *activity = read_activity (site, process);

      if (g_strcmp0 (activity, before) != 0)
        volume_tool_report (site, message);
      g_free (before);
      before = activity;
      if (tick != NULL)
        tick (data);
    }
  if (!mount_tool_finish (process, G_MAXUINT, site->cancellable, &result, error))
    return FALSE;
  if (status != NULL)
    *status = result.status;
  return mount_query_check_status (argv[0], result.status, result.reason, error);
}

void
volume_tool_report (const VolumeSite *site, const char *activity)
{
  cluster_resource_report (site->resource, (guint) (g_get_monotonic_time () / G_USEC_PER_SEC), "%s", activity);
}
