/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#include "cluster-error.h"
#include "cluster-resource-health.h"
#include "cluster-run.h"
#include "mount-tool.h"

#define FULL_BLOCKS 256

/* These programs name themselves in their complaints. A mount helper may leave a daemon, as those of FUSE do. */
static gboolean
run_or_fail (ClusterResource    *resource,
             const char *const  *argv,
             guint               timeout_ms,
             GCancellable       *cancellable,
             char              **output,
             GError            **error)
{
  const ClusterRun run = { .argv = argv, .resource = resource, .starts_daemon = TRUE, .output = CLUSTER_RUN_OUTPUT_TAIL,
                           .quote = CLUSTER_RUN_QUOTE_FIRST_LINE, .cancellable = cancellable };
  g_auto(ClusterRunResult) result = { 0 };
  g_autoptr(GError) problem = NULL;
  gboolean is_done = cluster_run (&run, timeout_ms, &result, &problem);

  if (is_done && output != NULL)
    *output = g_steal_pointer (&result.output);
  else if (!is_done && result.has_ended && *result.reason != '\0')
    g_set_error_literal (error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED, result.reason);
  else if (!is_done)
    g_propagate_error (error, g_steal_pointer (&problem));
  return is_done;
}

/**
 * mount_tool_mount:
 * @resource: a resource
 * @options: its properties
 * @source: the device
 * @error: what mount(8) says
 *
 * Mounts in the namespace of this process, which is the host's as long as the monitor is the unit it should be.
 *
 * Returns: whether it is mounted
 */
gboolean
mount_tool_mount (ClusterResource     *resource,
                  const MountOptions  *options,
                  const char          *source,
                  GError             **error)
{
  const char *argv[12] = { "mount" };
  guint n = 1;

  if (*options->type != '\0')
    {
      argv[n++] = "-t";
      argv[n++] = options->type;
    }
  if (*options->options != '\0')
    {
      argv[n++] = "-o";
      argv[n++] = options->options;
    }
  argv[n++] = "--source";
  argv[n++] = source;
  argv[n++] = "--target";
  argv[n++] = options->mount_point;
  if (run_or_fail (resource, argv, CLUSTER_RUN_UNTIL_CANCELLED, cluster_resource_get_cancellable (resource), NULL, error))
    return TRUE;
  /* mount(8) may name only the system call that failed. The options are not repeated: they can contain a password. */
  if (*options->options != '\0')
    g_prefix_error (error, _("cannot mount '%s' with the configured Options: "), source);
  return FALSE;
}

/**
 * mount_tool_unmount:
 * @resource: a resource
 * @options: its properties
 * @is_lazy: only take it out of sight; it goes on until nobody uses it
 * @timeout_ms: how long umount(8) may take
 * @error: what it says
 *
 * Is not cancelled: terminate uses it.
 *
 * Returns: whether it is unmounted
 */
gboolean
mount_tool_unmount (ClusterResource     *resource,
                    const MountOptions  *options,
                    gboolean             is_lazy,
                    guint                timeout_ms,
                    GError             **error)
{
  const char *argv[] = { "umount", "--", options->mount_point, NULL };
  const char *lazy_argv[] = { "umount", "--lazy", "--", options->mount_point, NULL };

  return run_or_fail (resource, is_lazy ? lazy_argv : argv, timeout_ms, NULL, NULL, error);
}

/**
 * mount_tool_unmount_copy:
 * @resource: a resource
 * @pid: a process in the mount namespace of the copy
 * @target: the mount point in that namespace
 * @timeout_ms: how long umount(8) may take
 * @error: what it says
 *
 * Runs no helper program: in a container that would be the container's.
 *
 * Returns: whether the copy is unmounted
 */
gboolean
mount_tool_unmount_copy (ClusterResource  *resource,
                         pid_t             pid,
                         const char       *target,
                         guint             timeout_ms,
                         GError          **error)
{
  g_autofree char *namespace = g_strdup_printf ("--namespace=/proc/%d/ns/mnt", (int) pid);
  const char *argv[] = { "umount", namespace, "--internal-only", "--no-canonicalize", "--no-mtab", "--", target, NULL };

  return run_or_fail (resource, argv, timeout_ms, NULL, NULL, error);
}

/* A failover would not help a full file system, so it is only degraded. XFS refuses writes with a few blocks left. */
static void
report_space (ClusterResource    *resource,
              const MountOptions *options,
              char               *printed)
{
  g_autofree char *message = NULL;
  char *rest = printed;
  guint64 free_blocks = g_ascii_strtoull (rest, &rest, 10), blocks = g_ascii_strtoull (rest, &rest, 10);
  guint64 free_inodes = g_ascii_strtoull (rest, &rest, 10), inodes = g_ascii_strtoull (rest, &rest, 10);

  if (free_blocks < MIN (blocks / 100, FULL_BLOCKS))
    message = g_strdup_printf (_("the file system on '%s' is full"), options->mount_point);
  else if (inodes > 0 && free_inodes == 0)
    message = g_strdup_printf (_("the file system on '%s' has no free inodes"), options->mount_point);
  cluster_resource_set_degraded (resource, "disk-full", options->is_read_only ? NULL : message, NULL);
}

/**
 * mount_tool_check:
 * @resource: a resource whose file system is mounted
 * @options: its properties
 * @error: what does not work
 *
 * Asks the file system, in a process of its own: this one must not be caught in a device that does not answer.
 *
 * Returns: whether it answers within CheckTimeoutMs, and can be written to when that is wanted
 */
gboolean
mount_tool_check (ClusterResource     *resource,
                  const MountOptions  *options,
                  GError             **error)
{
  GCancellable *cancellable = cluster_resource_get_cancellable (resource);
  g_autofree char *file = g_strdup_printf ("%s/.cluster-check-%s", options->mount_point, cluster_resource_get_id (resource));
  g_autofree char *output = g_strdup_printf ("of=%s", file);
  const char *stat_argv[] = { "stat", "--file-system", "--format=%a %b %d %c", "--", options->mount_point, NULL };
  const char *write_argv[] = { "dd", "if=/dev/urandom", output, "bs=512", "count=1", "conv=excl,fsync", "status=none", NULL };
  const char *remove_argv[] = { "rm", "-f", "--", file, NULL };
  g_autofree char *space = NULL;

  if (!run_or_fail (resource, stat_argv, options->check_timeout_ms, cancellable, &space, error))
    {
      g_prefix_error (error, _("the file system on '%s' is not responding: "), options->mount_point);
      return FALSE;
    }
  report_space (resource, options, space);
  if (!options->is_written || options->is_read_only)
    return TRUE;
  /* Whoever owns the directory may have put a link there, to what only root may write. */
  if (run_or_fail (resource, remove_argv, options->check_timeout_ms, cancellable, NULL, error)
      && run_or_fail (resource, write_argv, options->check_timeout_ms, cancellable, NULL, error)
      && run_or_fail (resource, remove_argv, options->check_timeout_ms, cancellable, NULL, error))
    return TRUE;
  g_prefix_error (error, _("the file system on '%s' is not writable: "), options->mount_point);
  return FALSE;
}
