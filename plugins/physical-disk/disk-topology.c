/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "disk-topology.h"

#define SYSFS "/sys/class/block"
/* Device-mapper stacks are a few layers deep. */
#define LAYERS_MAX 16

/* Returns: (transfer full): the device-mapper UUID, which begins with the kind of map; %NULL for other devices */
static char *
read_map_uuid (const char *name)
{
  g_autofree char *path = g_build_filename (SYSFS, name, "dm/uuid", NULL);
  char *uuid = NULL;

  return g_file_get_contents (path, &uuid, NULL, NULL) ? uuid : NULL;
}

/* kpartx gives a partition the UUID "partN-" followed by the UUID of its disk. Returns: (nullable): the UUID of the
 * disk */
static const char *
skip_partition_prefix (const char *uuid)
{
  const char *end;

  if (uuid == NULL || !g_str_has_prefix (uuid, "part"))
    return NULL;
  end = uuid + strlen ("part");
  end += strspn (end, G_CSET_DIGITS);
  return *end == '-' && g_ascii_isdigit (end[-1]) ? end + 1 : NULL;
}

/* Returns: (transfer full): the entries of a subdirectory of the device in sysfs */
static GPtrArray *
list_entries (const char *name, const char *subdirectory)
{
  g_autofree char *path = g_build_filename (SYSFS, name, subdirectory, NULL);
  g_autoptr (GDir) directory = g_dir_open (path, 0, NULL);
  GPtrArray *entries = g_ptr_array_new_with_free_func (g_free);
  const char *entry;

  while (directory != NULL && (entry = g_dir_read_name (directory)) != NULL)
    g_ptr_array_add (entries, g_strdup (entry));
  return entries;
}

/* @name: a device, or DISK/DEVICE */
static gboolean
is_partition (const char *name)
{
  g_autofree char *path = g_build_filename (SYSFS, name, "partition", NULL);

  return g_file_test (path, G_FILE_TEST_EXISTS);
}

/* Returns: (transfer full) (nullable): the disk of a partition that the kernel itself manages */
static char *
find_below_partition (DiskTopology *topology, const char *name)
{
  g_autofree char *link = g_build_filename (SYSFS, name, "..", NULL);
  g_autofree char *parent = realpath (link, NULL);
  g_autoptr (GPtrArray) entries = list_entries (name, "..");

  for (guint i = 0; i < entries->len; i++)
    {
      g_autofree char *sibling = g_build_filename (name, "..", entries->pdata[i], NULL);

      topology->is_shared |= !g_str_equal (entries->pdata[i], name) && is_partition (sibling);
    }
  return parent != NULL ? g_path_get_basename (parent) : NULL;
}

/* Returns: (transfer full) (nullable): the device below a device-mapper map, if there is exactly one */
static char *
find_below_map (DiskTopology *topology, const char *name, const char *uuid)
{
  g_autoptr (GPtrArray) slaves = list_entries (name, "slaves");
  g_autoptr (GPtrArray) holders = slaves->len == 1 ? list_entries (slaves->pdata[0], "holders") : NULL;
  const char *disk_uuid = skip_partition_prefix (uuid);

  topology->is_multipath |= disk_uuid != NULL && g_str_has_prefix (disk_uuid, "mpath-");
  /* Inactive logical volumes are not among the holders. */
  topology->is_shared |= holders == NULL || holders->len > 1 || g_str_has_prefix (uuid, "LVM-");
  return holders != NULL ? g_strdup (slaves->pdata[0]) : NULL;
}

static gboolean
has_scsi_paths (const char *name)
{
  g_autoptr (GPtrArray) paths = list_entries (name, "slaves");

  return paths->len == 0 || !(g_str_has_prefix (paths->pdata[0], "nvme") || g_str_has_prefix (paths->pdata[0], "dasd"));
}

/**
 * disk_topology_read:
 * @topology: (out caller-allocates): what is below the device
 * @device: a block device, not a symbolic link
 *
 * Reads sysfs only, so it does not wait for the disk.
 */
void
disk_topology_read (DiskTopology *topology, const char *device)
{
  g_autofree char *name = g_path_get_basename (device);

  *topology = (DiskTopology){ .is_scsi = TRUE };
  for (guint layer = 0; name != NULL && layer < LAYERS_MAX; layer++)
    {
      g_autofree char *uuid = read_map_uuid (name);
      gboolean is_multipath = uuid != NULL && g_str_has_prefix (uuid, "mpath-");
      char *below;

      if (is_multipath || (uuid == NULL && !is_partition (name)))
        {
          topology->disk = layer == 0 ? g_strdup (device) : g_build_filename ("/dev", name, NULL);
          topology->is_multipath = is_multipath;
          topology->is_scsi = !is_multipath || has_scsi_paths (name);
          return;
        }
      below = uuid != NULL ? find_below_map (topology, name, uuid) : find_below_partition (topology, name);
      g_free (name);
      name = below;
    }
}

/**
 * disk_topology_clear:
 * @topology: a topology
 *
 * Frees its fields.
 */
void
disk_topology_clear (DiskTopology *topology)
{
  g_clear_pointer (&topology->disk, g_free);
}

static gboolean
is_claimed (const char *device)
{
  int fd = open (device, O_RDONLY | O_EXCL | O_CLOEXEC | O_NONBLOCK);

  if (fd < 0)
    return errno == EBUSY;
  close (fd);
  return FALSE;
}

/**
 * disk_topology_is_in_use:
 * @device: a block device, or a link to one
 *
 * udev has kpartx map the partitions of a multipath disk on every node, and these maps claim the disk. Such a disk is
 * in use only when one of its partitions is.
 *
 * Returns: whether a mount, RAID, LVM or swap on this node holds the device or one of its partitions
 */
gboolean
disk_topology_is_in_use (const char *device)
{
  g_autofree char *real = realpath (device, NULL);
  g_autofree char *name = g_path_get_basename (real != NULL ? real : device);
  g_autoptr (GPtrArray) holders = list_entries (name, "holders");

  if (!is_claimed (device))
    return FALSE;
  for (guint i = 0; i < holders->len; i++)
    {
      g_autofree char *uuid = read_map_uuid (holders->pdata[i]);
      g_autofree char *partition = g_build_filename ("/dev", holders->pdata[i], NULL);

      if (skip_partition_prefix (uuid) == NULL || is_claimed (partition))
        return TRUE;
    }
  return holders->len == 0;
}

/**
 * disk_topology_list_volumes:
 * @device: a multipath disk, or a link to one
 *
 * Returns: (transfer full): the device-mapper UUIDs of the active logical volumes on the disk and its partitions
 */
GPtrArray *
disk_topology_list_volumes (const char *device)
{
  g_autofree char *real = realpath (device, NULL);
  g_autofree char *name = g_path_get_basename (real != NULL ? real : device);
  g_autoptr (GPtrArray) holders = list_entries (name, "holders");
  GPtrArray *volumes = g_ptr_array_new_with_free_func (g_free);

  for (guint i = 0; i < holders->len; i++)
    {
      g_autofree char *uuid = read_map_uuid (holders->pdata[i]);

      if (uuid != NULL && g_str_has_prefix (g_strchomp (uuid), "LVM-")
          && !g_ptr_array_find_with_equal_func (volumes, uuid, g_str_equal, NULL))
        g_ptr_array_add (volumes, g_steal_pointer (&uuid));
      g_ptr_array_extend_and_steal (holders, list_entries (holders->pdata[i], "holders"));
    }
  return volumes;
}
