/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <glib/gstdio.h>

#include "cluster-error.h"
#include "cluster-multipath-map.h"
#include "cluster-multipath.h"
#include "cluster-reach.h"
#include "cluster-resource-health.h"
#include "cluster-resource-private.h"
#include "cluster-run.h"

#define COMMAND_MS 10000
#define POLL_US (250 * G_TIME_SPAN_MILLISECOND)

/* Logs a failure. */
static gboolean
run (ClusterResource *resource, const char *const *argv)
{
  g_autoptr (GError) error = NULL;

  if (cluster_run (&(ClusterRun){ .argv = argv, .resource = resource }, COMMAND_MS, NULL, &error))
    return TRUE;
  cluster_resource_log (resource, G_LOG_LEVEL_WARNING, "%s %s: %s", argv[0], argv[1], error->message);
  return FALSE;
}

/* This file exists while the cluster, rather than an administrator, has queueing turned off. */
static char *
build_marker_path (ClusterResource *resource, const ClusterMultipathMap *map)
{
  return g_strdup_printf ("%s/no-queueing-%s", resource->run_directory, map->name);
}

/* Fails with CLUSTER_ERROR_NOT_FOUND if a disk below @device has no working path. Does not block. */
gboolean
cluster_multipath_is_reachable (const char *device, GError **error)
{
  g_autoptr (GPtrArray) maps = cluster_multipath_map_list (device);

  for (guint i = 0; i < maps->len; i++)
    {
      const ClusterMultipathMap *map = maps->pdata[i];
      g_autofree char *fault = NULL;

      if (map->n_working > 0)
        continue;
      fault = cluster_multipath_map_describe_fault (map);
      g_set_error_literal (error, CLUSTER_ERROR, CLUSTER_ERROR_NOT_FOUND, fault);
      return FALSE;
    }
  return TRUE;
}

/* Raises or clears the resource's problem of lost paths. Does not block. */
void
cluster_multipath_report (ClusterResource *resource, const char *device)
{
  g_autoptr (GPtrArray) maps = cluster_multipath_map_list (device);
  g_autofree char *fault = NULL;

  for (guint i = 0; i < maps->len && fault == NULL; i++)
    fault = cluster_multipath_map_describe_fault (maps->pdata[i]);
  cluster_multipath_map_examine_others (CLUSTER_MULTIPATH_SYSFS, device, &fault);
  cluster_resource_set_degraded (resource, "storage-paths", fault, NULL);
}

/* Blocks until @device is reachable, @timeout_ms have passed, or the resource is terminated. */
gboolean
cluster_multipath_wait (ClusterResource *resource, const char *device, guint timeout_ms, GError **error)
{
  gint64 deadline = g_get_monotonic_time () + timeout_ms * G_TIME_SPAN_MILLISECOND;

  while (g_get_monotonic_time () < deadline
         && !g_cancellable_is_cancelled (cluster_resource_get_cancellable (resource)))
    {
      if (cluster_multipath_is_reachable (device, NULL))
        return TRUE;
      g_usleep (POLL_US);
    }
  return cluster_multipath_is_reachable (device, error);
}

/*
 * Turns off queueing on the disks below @device that have no path. A process with queued I/O cannot be killed, and a
 * queued write could reach the disk after another node has taken over. Queueing stays off after the resource has
 * stopped, so that its providers can stop too. Blocks.
 */
void
cluster_multipath_fail_queued_io (ClusterResource *resource, const char *device)
{
  g_autoptr (GPtrArray) maps = cluster_multipath_map_list (device);

  for (guint i = 0; i < maps->len; i++)
    {
      const ClusterMultipathMap *map = maps->pdata[i];
      const char *tell_daemon[] = { "multipathd", "disablequeueing", "map", map->name, NULL };
      const char *tell_kernel[] = { "dmsetup", "message", map->name, "0", "fail_if_no_path", NULL };
      g_autofree char *marker = build_marker_path (resource, map);

      if (map->n_working > 0)
        continue;
      if (!g_file_test (marker, G_FILE_TEST_EXISTS))
        cluster_resource_log (resource, G_LOG_LEVEL_WARNING, _ ("disk '%s' has no path; failing its queued I/O"),
                              map->name);
      g_file_set_contents (marker, "", 0, NULL);
      /* A running multipathd would undo a change that is only made in the kernel. */
      if (!run (resource, tell_daemon))
        run (resource, tell_kernel);
    }
}

/* Undoes cluster_multipath_fail_queued_io() for the disks that have a path again. Blocks. */
void
cluster_multipath_restore_queueing (ClusterResource *resource, const char *device)
{
  g_autoptr (GPtrArray) maps = cluster_multipath_map_list (device);

  for (guint i = 0; i < maps->len; i++)
    {
      const ClusterMultipathMap *map = maps->pdata[i];
      const char *argv[] = { "multipathd", "restorequeueing", "map", map->name, NULL };
      g_autofree char *marker = build_marker_path (resource, map);

      if (map->n_working > 0 && g_file_test (marker, G_FILE_TEST_EXISTS) && run (resource, argv))
        g_unlink (marker);
    }
}

/* Returns: (nullable): a disk below @device that has no path, by a name that the other nodes have too */
char *
cluster_multipath_find_lost_disk (const char *device)
{
  g_autoptr (GPtrArray) maps = cluster_multipath_map_list (device);

  for (guint i = 0; i < maps->len; i++)
    {
      const ClusterMultipathMap *map = maps->pdata[i];

      if (map->n_working == 0)
        return g_strconcat ("/dev/disk/by-id/dm-uuid-", map->uuid, NULL);
    }
  return NULL;
}

/* Like cluster_reach_control(), but queues no read on a disk without a path, which would keep the monitor from exiting.
 */
ClusterResourceResult
cluster_multipath_control_reach (GVariant *input, GVariant **output, GError **error)
{
  const char *storage = "";

  g_variant_lookup (input, "storage", "&s", &storage);
  if (!g_str_has_prefix (storage, "/dev/") || cluster_multipath_is_reachable (storage, NULL))
    return cluster_reach_control (input, output, error);
  *output = g_variant_new_parsed ("{'reachable': <false>}");
  return CLUSTER_RESOURCE_DONE;
}
