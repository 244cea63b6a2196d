/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config.h"

#include <glib/gstdio.h>
#include <sys/stat.h>
#include <unistd.h>

#include "cluster-resource-private.h"
#include "mount-note.h"

/*
 * Device may lead elsewhere at the stop than it did at the start: a snapshot has the UUID of its origin. So RUN_DIR/mount-ID is a link to the device
 * that was mounted, for this monitor and the next. Where that cannot be made, Device has to do.
 */

static char *
build_path (ClusterResource *resource)
{
  return g_strdup_printf ("%s/mount-%s", resource->run_directory, resource->id);
}

/**
 * mount_note_write:
 * @resource: a resource
 * @source: what is mounted for it, or is about to be
 *
 * Remembers a block device until mount_note_remove(), or until the machine is started anew.
 */
void
mount_note_write (ClusterResource   *resource,
                  const MountSource *source)
{
  g_autofree char *path = build_path (resource);

  g_unlink (path);
  if (source->is_block && symlink (source->path, path) < 0)
    g_debug ("%s cannot be made", path);
}

/**
 * mount_note_read:
 * @resource: a resource
 * @source: (out caller-allocates): what was mounted for it
 *
 * Returns: whether that is known, and still there
 */
gboolean
mount_note_read (ClusterResource *resource,
                 MountSource     *source)
{
  g_autofree char *path = build_path (resource);
  struct stat info;

  *source = (MountSource) { 0 };
  if (stat (path, &info) == 0 && S_ISBLK (info.st_mode))
    source->path = g_file_read_link (path, NULL);
  source->is_block = source->path != NULL;
  return source->is_block;
}

/**
 * mount_note_remove:
 * @resource: a resource that is mounted no longer
 *
 * Forgets its device.
 */
void
mount_note_remove (ClusterResource *resource)
{
  g_autofree char *path = build_path (resource);

  g_unlink (path);
}
