/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#include "cluster-run.h"
#include "disk-tool.h"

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
  const ClusterRun run = { .argv = argv, .resource = resource, .quote = CLUSTER_RUN_QUOTE_LAST_LINE, .cancellable = cancellable };
  g_autofree char *printed = cluster_run_for_output (&run, timeout_ms, error);

  if (printed == NULL)
    return FALSE;
  if (output != NULL)
    *output = g_strstrip (g_steal_pointer (&printed));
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
