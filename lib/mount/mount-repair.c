/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <libmount.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/sysmacros.h>
#include <sys/wait.h>

#include "cluster-error.h"
#include "cluster-run.h"
#include "mount-repair.h"

/* fsck(8): the bits of its exit code that mean that the file system can be used */
#define FSCK_CORRECTED 1
#define FSCK_REBOOT 2

typedef struct
{
  ClusterResource *resource;
  const char *source;
  guint64 sectors;
  guint checkpoint;
} Progress;

/* Returns: (transfer full) (nullable): what is on the device */
static char *
find_type (const MountOptions *options,
           const char         *source)
{
  char *type;

  if (*options->type != '\0')
    return g_strdup (options->type);
  /* Without a cache it is allocated for the caller, by malloc(). */
  type = mnt_get_fstype (source, NULL, NULL);
  if (type == NULL)
    return NULL;
  return type;
}

static gboolean
judge (const ClusterRunResult *result,
       const char             *source,
       GError                **error)
{
  if (WIFEXITED (result->status) && (WEXITSTATUS (result->status) & ~(FSCK_CORRECTED | FSCK_REBOOT)) == 0)
    return TRUE;
  if (WIFEXITED (result->status))
    g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED,
                 _("fsck found errors on '%s' that it cannot repair automatically (exit code %d): %s; run fsck on the device manually"), source,
                 WEXITSTATUS (result->status), result->reason);
  else
    g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED, _("fsck of '%s' was killed by signal %d"), source, WTERMSIG (result->status));
  return FALSE;
}

/* Sectors that were read from the device and written to it. Source: the kernel's block/stat.rst. */
static guint64
count_sectors (const char *source)
{
  g_autofree char *path = NULL, *text = NULL;
  guint64 read, written;
  struct stat info;

  if (stat (source, &info) < 0)
    return 0;
  path = g_strdup_printf ("/sys/dev/block/%u:%u/stat", major (info.st_rdev), minor (info.st_rdev));
  if (!g_file_get_contents (path, &text, NULL, NULL) || sscanf (text, "%*s %*s %" G_GUINT64_FORMAT " %*s %*s %*s %" G_GUINT64_FORMAT, &read, &written) != 2)
    return 0;
  return read + written;
}

static void
report_progress_cb (int      pid,
                    guint    waited_ms,
                    gpointer data)
{
  Progress *progress = data;
  guint64 sectors = count_sectors (progress->source);

  if (sectors != progress->sectors)
    cluster_resource_report (progress->resource, ++progress->checkpoint, _("checking the file system on '%s'"), progress->source);
  progress->sectors = sectors;
}

/* A large file system takes hours, and is not to be left half repaired: PendingTimeoutMs counts only while its device does nothing. */
static gboolean
run_fsck (ClusterResource    *resource,
          const char *const  *argv,
          const char         *source,
          ClusterRunResult   *result,
          GError            **error)
{
  Progress progress = { resource, source, G_MAXUINT64 };
  const ClusterRun run = { .argv = argv, .resource = resource, .output = CLUSTER_RUN_OUTPUT_NONE, .quote = CLUSTER_RUN_QUOTE_FIRST_LINE,
                           .accepts_any_status = TRUE, .cancellable = cluster_resource_get_cancellable (resource),
                           .tick = report_progress_cb, .tick_data = &progress };

  report_progress_cb (0, 0, &progress);
  return cluster_run (&run, CLUSTER_RUN_UNTIL_CANCELLED, result, error);
}

/**
 * mount_repair_run:
 * @resource: a resource that comes online
 * @options: its properties
 * @source: a block device that is not mounted
 * @error: for every result but done
 *
 * Runs fsck(8) as FsckPolicy says. `auto` does what a boot would: corrects what can be corrected without asking, which for a file system that was
 * unmounted in order is nothing. `force` looks at everything.
 *
 * Returns: %CLUSTER_RESOURCE_DONE: it may be mounted; %CLUSTER_RESOURCE_NOT_ON_THIS_NODE: the program that must do it is missing here
 */
ClusterResourceResult
mount_repair_run (ClusterResource     *resource,
                  const MountOptions  *options,
                  const char          *source,
                  GError             **error)
{
  gboolean is_forced = g_str_equal (options->fsck_policy, "force");
  g_autofree char *type = NULL;
  g_autofree char *program = NULL;
  g_autofree char *path = NULL;
  g_auto(ClusterRunResult) result = { 0 };
  const char *argv[8] = { "fsck", "-T", "-t" };
  guint n = 3;

  if (g_str_equal (options->fsck_policy, "never"))
    return CLUSTER_RESOURCE_DONE;
  type = find_type (options, source);
  if (type == NULL)
    return CLUSTER_RESOURCE_DONE;
  program = g_strdup_printf ("fsck.%s", type);
  path = g_find_program_in_path (program);
  if (path == NULL && !is_forced)
    return CLUSTER_RESOURCE_DONE;
  if (path == NULL)
    {
      g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_NOT_FOUND,
                   _("FsckPolicy is 'force', but '%s' is not installed on this node; install it or change FsckPolicy"), program);
      return CLUSTER_RESOURCE_NOT_ON_THIS_NODE;
    }
  argv[n++] = type;
  argv[n++] = "-a";
  if (is_forced && (g_str_has_prefix (type, "ext") || g_str_equal (type, "xfs") || g_str_equal (type, "f2fs")))
    argv[n++] = "-f";
  argv[n++] = source;
  if (!run_fsck (resource, argv, source, &result, error) || !judge (&result, source, error))
    return CLUSTER_RESOURCE_FAILED;
  if (WEXITSTATUS (result.status) != 0)
    cluster_resource_log (resource, G_LOG_LEVEL_WARNING, _("fsck repaired the file system on '%s'"), source);
  return CLUSTER_RESOURCE_DONE;
}
