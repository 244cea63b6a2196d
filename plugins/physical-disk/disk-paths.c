/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cluster-multipath-map.h"
#include "cluster-multipath.h"
#include "disk-paths.h"
#include "disk-tool.h"
#include "disk-topology.h"

#define REMOVE_MS 10000

/*
 * Lets the users of a multipath disk stop when it has no path left. LVM cannot deactivate a volume group whose metadata
 * it cannot read, so the kernel is told to remove each logical volume as soon as it is closed. Blocks.
 */
void
disk_paths_abandon_if_lost (ClusterResource *resource, const char *device)
{
  g_autoptr (GPtrArray) volumes = NULL;

  if (cluster_multipath_is_reachable (device, NULL))
    return;
  cluster_multipath_fail_queued_io (resource, device);
  if (!cluster_resource_was_started (resource))
    return;
  volumes = disk_topology_list_volumes (device);
  for (guint i = 0; i < volumes->len; i++)
    {
      const char *argv[] = { "dmsetup", "remove", "--deferred", "--uuid", volumes->pdata[i], NULL };
      g_autoptr (GError) error = NULL;

      if (!disk_tool_run (resource, argv, REMOVE_MS, NULL, NULL, &error))
        cluster_resource_log (resource, G_LOG_LEVEL_WARNING, "%s", error->message);
    }
}

/* The type control check-paths. @input has the private properties of a resource. */
ClusterResourceResult
disk_paths_check (GVariant *input, GVariant **output, GError **error)
{
  g_autoptr (GPtrArray) maps = NULL;
  const char *path = NULL;
  GVariantBuilder problems;

  g_variant_lookup (input, "Path", "&s", &path);
  /* Resolving the path of an image could wait for a file server. */
  maps = cluster_multipath_map_list (path != NULL && g_str_has_prefix (path, "/dev/") ? path : NULL);
  g_variant_builder_init (&problems, G_VARIANT_TYPE ("aa{sv}"));
  for (guint i = 0; i < maps->len; i++)
    {
      const ClusterMultipathMap *map = maps->pdata[i];
      g_autofree char *fault = cluster_multipath_map_describe_fault (map);

      if (map->n_working == 0)
        g_variant_builder_add_parsed (&problems, "{'property': <'Path'>, 'message': <%s>, 'missing': <true>}", fault);
      else if (fault != NULL)
        g_variant_builder_add_parsed (&problems, "{'property': <'Path'>, 'message': <%s>}", fault);
    }
  *output = g_variant_ref_sink (g_variant_new_parsed ("{'problems': <%@aa{sv}>}", g_variant_builder_end (&problems)));
  return CLUSTER_RESOURCE_DONE;
}
