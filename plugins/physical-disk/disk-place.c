/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <errno.h>
#include <fcntl.h>
#include <glib/gi18n-lib.h>
#include <glib/gstdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "cluster-error.h"
#include "disk-place.h"
#include "disk-topology.h"

/* Where the device of a disk that is online has the name of its resource */
#define LINK_DIRECTORY "/dev/cluster"

/**
 * disk_place_find:
 * @options: a resource's properties
 * @place: (out caller-allocates): the disk; cleared by the caller also after an error
 * @error: %CLUSTER_ERROR_NOT_FOUND: it is not on this node; %CLUSTER_ERROR_INVALID_ARGUMENT: it is no disk
 *
 * Returns: whether it was found
 */
gboolean
disk_place_find (const DiskOptions  *options,
                 DiskPlace          *place,
                 GError            **error)
{
  struct stat info;

  *place = (DiskPlace) { 0 };
  if (stat (options->path, &info) < 0)
    {
      g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_NOT_FOUND, _("'%s' is not available on this node: %s; check the storage connection"), options->path,
                   g_strerror (errno));
      return FALSE;
    }
  place->is_image = S_ISREG (info.st_mode);
  if (place->is_image)
    return TRUE;
  if (!S_ISBLK (info.st_mode))
    {
      g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT, _("'%s' is not a block device or a regular file; correct Path"), options->path);
      return FALSE;
    }
  place->device = realpath (options->path, NULL);
  return place->device != NULL;
}

/**
 * disk_place_claim:
 * @place: a disk that is no image
 * @error: %CLUSTER_ERROR_EXISTS: something of this node uses it
 *
 * Makes sure that nothing of this node uses the disk. It is not kept open like that: what is to be mounted on it must open it so, too.
 *
 * Returns: whether it is free
 */
gboolean
disk_place_claim (const DiskPlace  *place,
                  GError          **error)
{
  int fd = open (place->device, O_RDONLY | O_CLOEXEC);

  if (fd < 0)
    {
      g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED, _("cannot open '%s': %s"), place->device, g_strerror (errno));
      return FALSE;
    }
  close (fd);
  if (!disk_topology_is_in_use (place->device))
    return TRUE;
  g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_EXISTS,
               _("'%s' is in use on this node; unmount its file systems, and check for RAID, LVM or swap on it"), place->device);
  return FALSE;
}

/**
 * disk_place_is_there:
 * @device: a block device
 *
 * Asks the kernel, not the disk: takes no time.
 *
 * Returns: whether the kernel still has it, with a medium, and has not given it up
 */
gboolean
disk_place_is_there (const char *device)
{
  g_autofree char *name = g_path_get_basename (device);
  g_autofree char *size_path = g_build_filename ("/sys/class/block", name, "size", NULL);
  g_autofree char *state_path = g_build_filename ("/sys/class/block", name, "device/state", NULL);
  g_autofree char *size = NULL;
  g_autofree char *state = NULL;

  if (!g_file_get_contents (size_path, &size, NULL, NULL) || g_ascii_strtoull (size, NULL, 10) == 0)
    return FALSE;
  return !g_file_get_contents (state_path, &state, NULL, NULL) || !g_str_equal (g_strchomp (state), "offline");
}

static char *
build_link (ClusterResource *resource)
{
  g_autofree char *name = g_strdelimit (g_strdup (cluster_resource_get_name (resource)), "/ \t", '_');

  if (*name == '.')
    *name = '_';
  return g_build_filename (LINK_DIRECTORY, name, NULL);
}

/**
 * disk_place_link:
 * @resource: a resource that comes online
 * @device: its block device
 * @error: %CLUSTER_ERROR_FAILED
 *
 * Gives the device the name of the resource, below /dev/cluster: it is the same on every node, and there only while the disk is online.
 *
 * Returns: whether it has it
 */
gboolean
disk_place_link (ClusterResource  *resource,
                 const char       *device,
                 GError          **error)
{
  g_autofree char *path = build_link (resource);

  g_unlink (path);
  if (g_mkdir_with_parents (LINK_DIRECTORY, 0755) == 0 && symlink (device, path) == 0)
    return TRUE;
  g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED, _("cannot create the link '%s' to '%s': %s"), path, device, g_strerror (errno));
  return FALSE;
}

/**
 * disk_place_unlink:
 * @resource: a resource
 *
 * Undoes disk_place_link().
 */
void
disk_place_unlink (ClusterResource *resource)
{
  g_autofree char *path = build_link (resource);

  g_unlink (path);
}

/**
 * disk_place_clear:
 * @place: a place
 *
 * Frees what it points to.
 */
void
disk_place_clear (DiskPlace *place)
{
  free (place->device);
  place->device = NULL;
}
