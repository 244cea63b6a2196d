/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <errno.h>
#include <glib/gi18n-lib.h>

#include "cluster-run.h"
#include "volume-tool.h"

/* A stop cannot be canceled. */
#define STOPPING_LIMIT_MS (24 * 3600 * 1000)

typedef struct
{
  const VolumeSite *site;
  const char *message;
  GHookFunc tick;
  gpointer data;
  char *activity;
} Progress;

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
read_activity (const VolumeSite *site, int pid)
{
  g_autofree char *name = g_path_get_basename (site->device), *own = NULL, *device = NULL;
  g_autofree char *own_path = g_strdup_printf ("/proc/%d/io", pid);
  g_autofree char *device_path = g_strdup_printf ("/sys/fs/ext4/%s/session_write_kbytes", name);

  g_file_get_contents (own_path, &own, NULL, NULL);
  g_file_get_contents (device_path, &device, NULL, NULL);
  return g_strconcat (own != NULL ? own : "", device, NULL);
}

static void
report_progress_cb (int pid, guint waited_ms, gpointer data)
{
  Progress *progress = data;
  char *activity = read_activity (progress->site, pid);

  if (g_strcmp0 (activity, progress->activity) != 0)
    volume_tool_report (progress->site, progress->message);
  g_free (progress->activity);
  progress->activity = activity;
  if (progress->tick != NULL)
    progress->tick (progress->data);
}

gboolean
volume_tool_follow (const VolumeSite *site,
                    const char *const *argv,
                    GHookFunc tick,
                    gpointer data,
                    int *status,
                    GError **error)
{
  g_autofree char *message = g_strdup_printf (_ ("running %s"), argv[0]);
  Progress progress = { site, message, tick, data };
  const ClusterRun run = { .argv = argv,
                           .resource = site->resource,
                           .output = CLUSTER_RUN_OUTPUT_NONE,
                           .quote = CLUSTER_RUN_QUOTE_FIRST_LINE,
                           .cancellable = site->cancellable,
                           .tick = report_progress_cb,
                           .tick_data = &progress };
  g_auto (ClusterRunResult) result = { 0 };
  gboolean is_done =
    cluster_run (&run, site->cancellable != NULL ? CLUSTER_RUN_UNTIL_CANCELLED : STOPPING_LIMIT_MS, &result, error);

  g_free (progress.activity);
  if (status != NULL && result.has_ended)
    *status = result.status;
  return is_done;
}

void
volume_tool_report (const VolumeSite *site, const char *activity)
{
  cluster_resource_report (site->resource, (guint) (g_get_monotonic_time () / G_USEC_PER_SEC), "%s", activity);
}
