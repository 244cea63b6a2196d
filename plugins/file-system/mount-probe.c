/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <sys/stat.h>
#include <sys/sysmacros.h>

#include "cluster-error.h"
#include "cluster-resource-private.h"
#include "mount-probe.h"
#include "mount-source.h"
#include "mount-table.h"

/* Network and cluster file systems are made to be mounted on several nodes, and read-only mounts cannot damage each
 * other. */
static gboolean
is_shareable (const MountOptions *options, const MountEntry *entry)
{
  static const char *const cluster_types[] = { "ceph", "gfs2", "gpfs", "lustre", "ocfs2", "virtiofs", NULL };

  return mount_options_is_remote (options) || (entry->type != NULL && g_strv_contains (cluster_types, entry->type))
         || (options->is_read_only && entry->is_read_only);
}

/* /dev/cluster/NAME exists only while the physical-disk NAME is online. Returns: (nullable): the Path of that disk */
static const char *
find_disk (ClusterResource *resource, const char *device)
{
  for (guint i = 0; resource->disks != NULL && resource->disks[i] != NULL && resource->disks[i + 1] != NULL; i += 2)
    {
      g_autofree char *name = g_strdelimit (g_strdup (resource->disks[i]), "/ \t", '_');
      g_autofree char *link = g_build_filename ("/dev/cluster", name, NULL);

      if (g_str_equal (link, device))
        return resource->disks[i + 1];
    }
  return NULL;
}

/* @disk: a block device, or a file that a loop device may be attached to */
static gboolean
is_on_disk (const MountEntry *entry, const char *disk)
{
  g_autofree char *path = g_strdup_printf ("/sys/dev/block/%u:%u/loop/backing_file", major (entry->device),
                                           minor (entry->device)),
                  *file = NULL;
  struct stat wanted, attached;

  if (stat (disk, &wanted) < 0)
    return FALSE;
  if (!S_ISREG (wanted.st_mode))
    return mount_entry_is_of (entry, disk);
  return g_file_get_contents (path, &file, NULL, NULL) && stat (g_strchomp (file), &attached) == 0
         && attached.st_dev == wanted.st_dev && attached.st_ino == wanted.st_ino;
}

/* Something is mounted on MountPoint, and Device does not exist on this node. */
static ClusterProbeResult
probe_without_device (ClusterResource *resource, const MountOptions *options, const MountEntry *entry, char **finding)
{
  const char *disk = find_disk (resource, options->device);

  if (disk == NULL || !is_on_disk (entry, disk))
    return CLUSTER_PROBE_STOPPED;
  *finding = g_strdup_printf (_ ("'%s' is mounted on '%s'"), disk, options->mount_point);
  return is_shareable (options, entry) ? CLUSTER_PROBE_SHARED : CLUSTER_PROBE_RUNNING;
}

/* A copy is Device mounted on MountPoint. Any other mount is somebody else's and is at most reported. */
ClusterProbeResult
mount_probe (ClusterResource *resource, char **finding, GError **error)
{
  g_autoptr (MountOptions) options = mount_options_read (resource, NULL);
  g_autoptr (MountEntry) entry = options != NULL ? mount_table_find_target (options->mount_point) : NULL;
  g_autoptr (MountEntry) elsewhere = NULL;
  g_auto (MountSource) source = { 0 };

  if (options == NULL)
    return CLUSTER_PROBE_STOPPED;
  if (!mount_source_find (options, &source, entry == NULL ? error : NULL))
    return entry != NULL ? probe_without_device (resource, options, entry, finding) : CLUSTER_PROBE_STOPPED;
  if (entry != NULL && mount_entry_is_of (entry, source.path))
    {
      *finding = g_strdup_printf (_ ("'%s' is mounted on '%s'"), source.path, options->mount_point);
      if (is_shareable (options, entry))
        return CLUSTER_PROBE_SHARED;
      return entry->is_shut_down || entry->is_read_only != options->is_read_only ? CLUSTER_PROBE_PARTIAL
                                                                                 : CLUSTER_PROBE_RUNNING;
    }
  elsewhere = source.is_block ? mount_table_find_source (source.path) : NULL;
  if (elsewhere == NULL || is_shareable (options, elsewhere))
    return CLUSTER_PROBE_STOPPED;
  g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_EXISTS,
               _ ("'%s' is mounted on '%s' instead of the resource's MountPoint. To unmount it, run: umount %s"),
               source.path, elsewhere->target, elsewhere->target);
  return CLUSTER_PROBE_UNKNOWN;
}
