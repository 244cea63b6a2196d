/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-error.h"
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

/* A copy is Device mounted on MountPoint. Any other mount is somebody else's and is at most reported. */
ClusterProbeResult
mount_probe (ClusterResource *resource, char **finding, GError **error)
{
  g_autoptr(MountOptions) options = mount_options_read (resource, NULL);
  g_autoptr(MountEntry) entry = options != NULL ? mount_table_find_target (options->mount_point) : NULL;
  g_autoptr(MountEntry) elsewhere = NULL;
  g_auto(MountSource) source = { 0 };

  if (options == NULL)
    return CLUSTER_PROBE_STOPPED;
  if (!mount_source_find (options, &source, NULL))
    {
      if (entry == NULL)
        return CLUSTER_PROBE_STOPPED;
      g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_NOT_FOUND,
                   _("'%s' is mounted on '%s', but '%s' does not exist here, so the two cannot be compared"),
                      entry->source, options->mount_point, options->device);
      return CLUSTER_PROBE_UNKNOWN;
    }
  if (entry != NULL && mount_entry_is_of (entry, source.path))
    {
      *finding = g_strdup_printf (_("'%s' is mounted on '%s'"), source.path, options->mount_point);
      if (is_shareable (options, entry))
        return CLUSTER_PROBE_SHARED;
      return entry->is_shut_down || entry->is_read_only != options->is_read_only ? CLUSTER_PROBE_PARTIAL
                                                                                 : CLUSTER_PROBE_RUNNING;
    }
  elsewhere = source.is_block ? mount_table_find_source (source.path) : NULL;
  if (elsewhere == NULL || is_shareable (options, elsewhere))
    return CLUSTER_PROBE_STOPPED;
  g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_EXISTS,
               _("'%s' is mounted on '%s', which is not the resource's MountPoint. Unmount it there: umount %s"),
                  source.path, elsewhere->target, elsewhere->target);
  return CLUSTER_PROBE_UNKNOWN;
}
