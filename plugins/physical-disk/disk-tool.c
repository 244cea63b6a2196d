/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <signal.h>
#include <string.h>
#include <sys/wait.h>

#include "cluster-error.h"
#include "cluster-process-quote.h"
#include "disk-tool.h"

/**
 * disk_tool_try:
 * @resource: a resource
 * @argv: a program and its arguments
 * @timeout_ms: how long it may take
 * @cancellable: (nullable): ends it early
 * @result: (out): how it ended; cleared by the caller also after an error
 * @error: %CLUSTER_ERROR_NOT_FOUND: there is no such program; or it did not end in time
 *
 * One that does not end in time is killed, and not waited for: it may be waiting for the disk.
 *
 * Returns: whether it ran to its end
 */
gboolean
disk_tool_try (ClusterResource    *resource,
               const char *const  *argv,
               guint               timeout_ms,
               GCancellable       *cancellable,
               DiskToolResult     *result,
               GError            **error)
{
  const ClusterProcessOptions options = { .argv = argv, .capture = TRUE };
  g_autoptr(ClusterProcess) process = cluster_process_spawn (resource, &options, error);
  int status;

  *result = (DiskToolResult) { .code = -1 };
  if (process == NULL)
    return FALSE;
  if (!cluster_process_wait (process, timeout_ms, cancellable, error))
    {
      cluster_process_signal_group (process, SIGKILL);
      g_prefix_error (error, "%s: ", argv[0]);
      return FALSE;
    }
  status = cluster_process_get_wait_status (process);
  result->code = WIFEXITED (status) ? WEXITSTATUS (status) : -1;
  result->output = cluster_process_dup_output (process, 1);
  result->reason = cluster_process_quote_last_error (process);
  return TRUE;
}

/**
 * disk_tool_run:
 * @resource: a resource
 * @argv: a program and its arguments
 * @timeout_ms: how long it may take
 * @cancellable: (nullable): ends it early
 * @output: (out) (optional): what it printed, without blanks around
 * @error: what went wrong, in the program's own words
 *
 * Returns: whether it ran and answered 0
 */
gboolean
disk_tool_run (ClusterResource    *resource,
               const char *const  *argv,
               guint               timeout_ms,
               GCancellable       *cancellable,
               char              **output,
               GError            **error)
{
  g_auto(DiskToolResult) result = { 0 };

  if (!disk_tool_try (resource, argv, timeout_ms, cancellable, &result, error))
    return FALSE;
  if (result.code != 0)
    {
      g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED, _("%s failed with exit code %d: %s"), argv[0], result.code, result.reason);
      return FALSE;
    }
  if (output != NULL)
    *output = g_strstrip (g_steal_pointer (&result.output));
  return TRUE;
}

/**
 * disk_tool_read:
 * @resource: a resource
 * @device: its block device
 * @timeout_ms: how long the device may take
 * @error: what does not work
 *
 * Reads the beginning from the disk itself, not from memory, in a process of its own: this one must not be caught in a disk that does not answer.
 *
 * Returns: whether the device answered
 */
gboolean
disk_tool_read (ClusterResource  *resource,
                const char       *device,
                guint             timeout_ms,
                GError          **error)
{
  g_autofree char *input = g_strdup_printf ("if=%s", device);
  const char *argv[] = { "dd", input, "of=/dev/null", "bs=4096", "count=1", "iflag=direct", "status=none", NULL };

  if (disk_tool_run (resource, argv, timeout_ms, cluster_resource_get_cancellable (resource), NULL, error))
    return TRUE;
  g_prefix_error (error, _("cannot read '%s': "), device);
  return FALSE;
}

/**
 * disk_tool_pause:
 * @milliseconds: how long
 * @cancellable: (nullable): ends it early
 *
 * Waits.
 */
void
disk_tool_pause (guint         milliseconds,
                 GCancellable *cancellable)
{
  GPollFD fd = { .fd = -1 };

  if (cancellable == NULL || !g_cancellable_make_pollfd (cancellable, &fd))
    {
      g_usleep (milliseconds * 1000);
      return;
    }
  g_poll (&fd, 1, (int) milliseconds);
  g_cancellable_release_fd (cancellable);
}

/**
 * disk_tool_result_clear:
 * @result: a result
 *
 * Frees what it points to.
 */
void
disk_tool_result_clear (DiskToolResult *result)
{
  g_clear_pointer (&result->output, g_free);
  g_clear_pointer (&result->reason, g_free);
}
