/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <mntent.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <sys/sysmacros.h>

#include "cluster-error.h"
#include "disk-options.h"
#include "disk-probe.h"

/* Every node sees a shared disk. A node has a copy of the resource when it has mounted a file system that is on the
 * disk. */

/* Returns: (nullable): the directory of a block device in sysfs */
static char *
find_in_sysfs (dev_t device)
{
  g_autofree char *link = g_strdup_printf ("/sys/dev/block/%u:%u", major (device), minor (device));

  return realpath (link, NULL);
}

static gboolean
is_disk (const char *directory, const struct stat *disk)
{
  g_autofree char *own = S_ISBLK (disk->st_mode) ? find_in_sysfs (disk->st_rdev) : NULL;
  g_autofree char *path = g_build_filename (directory, "loop", "backing_file", NULL), *file = NULL;
  struct stat info;

  if (!S_ISREG (disk->st_mode))
    return g_strcmp0 (own, directory) == 0;
  return g_file_get_contents (path, &file, NULL, NULL) && stat (g_strchomp (file), &info) == 0
         && info.st_dev == disk->st_dev && info.st_ino == disk->st_ino;
}

/* Adds what the device is built on: the disk of a partition, the members of an LVM, RAID or multipath device. */
static void
add_lower_devices (GPtrArray *directories, const char *directory)
{
  g_autofree char *partition = g_build_filename (directory, "partition", NULL),
                  *members = g_build_filename (directory, "slaves", NULL);
  g_autoptr (GDir) listing = g_dir_open (members, 0, NULL);
  const char *name;

  if (g_file_test (partition, G_FILE_TEST_EXISTS))
    g_ptr_array_add (directories, g_path_get_dirname (directory));
  while (listing != NULL && (name = g_dir_read_name (listing)) != NULL)
    {
      g_autofree char *link = g_build_filename (members, name, NULL);

      g_ptr_array_add (directories, realpath (link, NULL));
    }
}

static gboolean
is_on_disk (const char *device, const struct stat *disk)
{
  g_autoptr (GPtrArray) directories = g_ptr_array_new_with_free_func (g_free);
  struct stat info;

  if (!g_str_has_prefix (device, "/dev/") || stat (device, &info) < 0 || !S_ISBLK (info.st_mode))
    return FALSE;
  g_ptr_array_add (directories, find_in_sysfs (info.st_rdev));
  for (guint i = 0; i < directories->len; i++)
    {
      const char *directory = directories->pdata[i];

      if (directory != NULL && is_disk (directory, disk))
        return TRUE;
      if (directory != NULL)
        add_lower_devices (directories, directory);
    }
  return FALSE;
}

/* Returns: (nullable): a mount point of a file system on the disk */
static char *
find_mount (const struct stat *disk)
{
  FILE *table = setmntent ("/proc/self/mounts", "re");
  struct mntent entry;
  char buffer[8192];
  char *found = NULL;

  if (table == NULL)
    return NULL;
  while (found == NULL && getmntent_r (table, &entry, buffer, sizeof buffer) != NULL)
    if (is_on_disk (entry.mnt_fsname, disk))
      found = g_strdup (entry.mnt_dir);
  endmntent (table);
  return found;
}

ClusterProbeResult
disk_probe (ClusterResource *resource, char **finding, GError **error)
{
  g_autoptr (DiskOptions) options = disk_options_read (resource, NULL);
  g_autofree char *mount_point = NULL;
  struct stat disk;

  if (options == NULL || stat (options->path, &disk) < 0)
    return CLUSTER_PROBE_STOPPED;
  mount_point = find_mount (&disk);
  if (mount_point == NULL)
    return CLUSTER_PROBE_STOPPED;
  if (S_ISBLK (disk.st_mode) && !g_str_has_prefix (options->path, "/dev/disk/")
      && !g_str_has_prefix (options->path, "/dev/mapper/"))
    {
      g_set_error (
        error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED,
        _ (
          "a file system on '%s' is mounted on '%s', but that name can mean a different disk on each node. Set Path to a name in /dev/disk/by-id"),
        options->path, mount_point);
      return CLUSTER_PROBE_UNKNOWN;
    }
  *finding = g_strdup_printf (_ ("a file system on '%s' is mounted on '%s'"), options->path, mount_point);
  return CLUSTER_PROBE_RUNNING;
}
