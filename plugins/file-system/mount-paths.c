/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cluster-multipath-map.h"
#include "cluster-multipath.h"
#include "mount-note.h"
#include "mount-paths.h"

/* A file system answers its check from memory, so the loss of a multipath disk only shows in the state of the paths. */

#define DISK_LINKS "/dev/cluster"
#define WATCH_INTERVAL_S 5

static gboolean
is_same_map (gconstpointer a, gconstpointer b)
{
  return g_str_equal (((const ClusterMultipathMap *) a)->name, ((const ClusterMultipathMap *) b)->name);
}

/* Returns whether @device is on a multipath disk that no physical-disk resource watches. */
static gboolean
needs_watching (const char *device)
{
  g_autoptr (GPtrArray) maps = cluster_multipath_map_list (device);
  g_autoptr (GDir) disks = g_dir_open (DISK_LINKS, 0, NULL);
  const char *name;

  while (maps->len > 0 && disks != NULL && (name = g_dir_read_name (disks)) != NULL)
    {
      g_autofree char *disk = g_build_filename (DISK_LINKS, name, NULL);
      g_autoptr (GPtrArray) watched = cluster_multipath_map_list (disk);
      guint position;

      for (guint i = 0; i < watched->len; i++)
        if (g_ptr_array_find_with_equal_func (maps, watched->pdata[i], is_same_map, &position))
          g_ptr_array_remove_index (maps, position);
    }
  return maps->len > 0;
}

static gboolean
poll_cb (gpointer user_data)
{
  ClusterResource *resource = user_data;
  g_auto (MountSource) source = { 0 };
  g_autoptr (GError) error = NULL;

  mount_note_read (resource, &source);
  cluster_multipath_report (resource, source.path);
  if (!cluster_multipath_is_reachable (source.path, &error))
    cluster_resource_suspect (resource, "%s", error->message);
  return G_SOURCE_CONTINUE;
}

/* Reports lost paths for as long as the resource is online, and requests a check when none is left. */
void
mount_paths_watch (ClusterResource *resource)
{
  g_auto (MountSource) source = { 0 };
  g_autoptr (GSource) timer = NULL;
  g_autofree char *fault = NULL;

  if (!mount_note_read (resource, &source)
      || !(needs_watching (source.path)
           || cluster_multipath_map_examine_others (CLUSTER_MULTIPATH_SYSFS, source.path, &fault)))
    return;
  timer = g_timeout_source_new_seconds (WATCH_INTERVAL_S);
  g_source_set_callback (timer, poll_cb, resource, NULL);
  cluster_resource_add_source (resource, timer);
}

/* Fails if the mounted device has no path for CheckTimeoutMs, unless a physical-disk resource decides that. */
gboolean
mount_paths_wait (ClusterResource *resource, const MountOptions *options, GError **error)
{
  g_auto (MountSource) source = { 0 };

  return !mount_note_read (resource, &source) || cluster_multipath_is_reachable (source.path, NULL)
         || !needs_watching (source.path)
         || cluster_multipath_wait (resource, source.path, options->check_timeout_ms, error);
}

void
mount_paths_fail_queued_io (ClusterResource *resource)
{
  g_auto (MountSource) source = { 0 };

  if (mount_note_read (resource, &source))
    cluster_multipath_fail_queued_io (resource, source.path);
}

/* Returns: (nullable): cluster_multipath_find_lost_disk() for the mounted device */
char *
mount_paths_find_lost_disk (ClusterResource *resource)
{
  g_auto (MountSource) source = { 0 };

  return mount_note_read (resource, &source) ? cluster_multipath_find_lost_disk (source.path) : NULL;
}
