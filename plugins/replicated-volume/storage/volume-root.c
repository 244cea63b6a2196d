/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <errno.h>
#include <fcntl.h>
#include <glib/gi18n-lib.h>
#include <string.h>
#include <sys/mount.h>
#include <sys/stat.h>
#include <sys/statvfs.h>
#include <sys/xattr.h>
#include <unistd.h>

#include "cluster-run.h"
#include "mount-repair.h"
#include "mount-stop.h"
#include "mount-tool.h"
#include "volume-root.h"
#include "volume-tool.h"

/* From the start of the device. Source: the kernel's filesystems/ext4/super.rst. */
#define MAGIC_OFFSET 0x438
#define MAGIC "\x53\xef"
#define LABEL_OFFSET 0x478
#define LABEL_LENGTH 16
/* An attach of DRBD can lose the out-of-sync bits of the device's last 256 KiB, so no data goes there. */
#define UNUSED_BYTES (1 << 20)
#define LIST_TIMEOUT_MS 60000

static MountOptions *
build_options (const VolumeSite *site)
{
  MountOptions *options = g_new0 (MountOptions, 1);

  options->device = g_strdup (site->device);
  options->mount_point = volume_root_build_path (site, NULL, NULL);
  options->type = g_strdup ("ext4");
  options->options = g_strdup ("");
  options->fsck_policy = g_strdup ("auto");
  options->kill_users = g_strdup ("kill");
  options->stop_timeout_ms = MOUNT_STOP_MS;
  options->is_exclusive = TRUE;
  return options;
}

static int
compare_keys (gconstpointer one, gconstpointer other)
{
  return strcmp (*(char *const *) one, *(char *const *) other);
}

char *
volume_root_build_path (const VolumeSite *site, const char *name, const char *key)
{
  return g_build_filename (VOLUME_ROOTS, site->id, name, key, NULL);
}

char *
volume_root_measure (const VolumeSite *site, GError **error)
{
  int fd = open (site->device, O_RDONLY | O_CLOEXEC);
  gint64 size = fd >= 0 ? lseek (fd, 0, SEEK_END) : -1;

  if (fd >= 0)
    close (fd);
  if (size > UNUSED_BYTES)
    return g_strdup_printf ("%" G_GINT64_FORMAT "K", (size - UNUSED_BYTES) / 1024);
  volume_fail (error, CLUSTER_ERROR_FAILED, _ ("cannot read the size of '%s'"), site->device);
  return NULL;
}

/* An interrupted creation can leave a file system that is too small or half replicated, so it is not mounted. */
gboolean
volume_root_format (const VolumeSite *site, gboolean keeps_copy, GError **error)
{
  g_autofree char *label = g_strndup (site->id, LABEL_LENGTH), *entries = NULL, *size = NULL;
  char start[LABEL_OFFSET + LABEL_LENGTH];
  int fd = open (site->device, O_RDONLY | O_CLOEXEC);
  gssize length = fd >= 0 ? read (fd, start, sizeof start) : -1;

  if (fd >= 0)
    close (fd);
  if (length != sizeof start)
    return volume_fail_on_path (error, site->device);
  if (memcmp (start + MAGIC_OFFSET, MAGIC, strlen (MAGIC)) == 0)
    {
      if (strncmp (start + LABEL_OFFSET, label, LABEL_LENGTH) != 0)
        return volume_fail (error, CLUSTER_ERROR_NOT_EMPTY,
                            _ ("'%s' has a file system that does not belong to this volume, so it is not formatted"),
                            site->device);
      entries = cluster_run_for_output (
        &(ClusterRun){ .argv = CLUSTER_ARGV ("debugfs", "-c", "-R", "ls -p", site->device) }, LIST_TIMEOUT_MS, error);
      if (entries == NULL)
        return FALSE;
      /* debugfs also succeeds if it cannot open the file system. */
      if (strstr (entries, "/../") == NULL)
        return volume_fail (error, CLUSTER_ERROR_NOT_EMPTY,
                            _ ("'%s' has a damaged file system, so it is not formatted; if its data is not needed, "
                               "run: cluster volume delete %s"),
                            site->device, site->id);
      if (strstr (entries, "/" VOLUME_ROOT_LAST_NODE "/") != NULL
          || (keeps_copy && strstr (entries, "/" VOLUME_ROOT_STAMPS "/") != NULL))
        return TRUE;
    }
  size = volume_root_measure (site, error);
  return size != NULL
         && volume_tool_follow (site,
                                CLUSTER_ARGV ("mkfs.ext4", "-qF", "-b", "4096", "-I", "256", "-i",
                                              G_STRINGIFY (VOLUME_BYTES_PER_INODE), "-m", "0", "-e", "remount-ro", "-E",
                                              "nodiscard", "-L", label, site->device, size),
                                NULL, NULL, NULL, error);
}

gboolean
volume_root_mount (const VolumeSite *site, GError **error)
{
  g_autoptr (MountOptions) options = build_options (site);
  g_autoptr (MountEntry) entry = volume_root_find (site);
  g_autoptr (MountEntry) other = mount_table_find_source (site->device);

  if (entry != NULL)
    return TRUE;
  if (g_mkdir_with_parents (options->mount_point, 0700) != 0)
    return volume_fail_on_path (error, options->mount_point);
  return (other != NULL || mount_repair_run (site->resource, options, site->device, error) == CLUSTER_RESOURCE_DONE)
         && mount_tool_mount (site->resource, options, site->device, error);
}

gboolean
volume_root_unmount (const VolumeSite *site, gboolean is_final, GError **error)
{
  g_autoptr (MountOptions) options = build_options (site);
  g_autoptr (MountEntry) root = volume_root_find (site);
  g_autoptr (GPtrArray) table = mount_table_read (MOUNT_OWN_PROCESS);

  /* Unused bind mounts need no search for users. They cause no I/O while the root is mounted. */
  for (guint i = table->len; root != NULL && i-- > 0;)
    {
      const MountEntry *entry = table->pdata[i];
      g_autoptr (MountEntry) top = entry->device == root->device && !g_str_equal (entry->root, "/")
                                     ? mount_table_find_target (entry->target)
                                     : NULL;

      if (top != NULL && top->id == entry->id && mount_table_get_cover (table, entry) == NULL)
        umount2 (entry->target, UMOUNT_NOFOLLOW);
    }
  if (volume_root_get_device (site) != 0 && !mount_stop (site->resource, options, is_final, error))
    return FALSE;
  rmdir (options->mount_point);
  return TRUE;
}

dev_t
volume_root_get_device (const VolumeSite *site)
{
  g_autofree char *root = volume_root_build_path (site, NULL, NULL);
  struct stat info;

  return site->device != NULL && access (root, F_OK) == 0 && stat (site->device, &info) == 0 ? info.st_rdev : 0;
}

MountEntry *
volume_root_find (const VolumeSite *site)
{
  g_autofree char *root = volume_root_build_path (site, NULL, NULL);
  g_autoptr (MountEntry) entry = mount_table_find_target (root);

  return entry != NULL && entry->device == volume_root_get_device (site) ? g_steal_pointer (&entry) : NULL;
}

guint64
volume_root_get_serial (const VolumeSite *site)
{
  g_autofree char *root = volume_root_build_path (site, NULL, NULL);
  struct statvfs info;

  return statvfs (root, &info) == 0 ? info.f_fsid : 0;
}

GPtrArray *
volume_root_list_keys (const VolumeSite *site, GError **error)
{
  g_autofree char *path = volume_root_build_path (site, VOLUME_ROOT_DATA, NULL);
  g_autoptr (GDir) entries = g_dir_open (path, 0, error);
  GPtrArray *keys;
  const char *key;

  if (entries == NULL)
    return NULL;
  keys = g_ptr_array_new_with_free_func (g_free);
  while ((key = g_dir_read_name (entries)) != NULL)
    {
      g_autofree char *directory = g_uri_unescape_string (key, NULL);

      if (directory != NULL && *directory == '/' && g_utf8_validate (directory, -1, NULL))
        g_ptr_array_add (keys, g_strdup (key));
    }
  g_ptr_array_sort (keys, compare_keys);
  return keys;
}

gboolean
volume_root_is_shut_down (const char *path)
{
  return getxattr (path, "trusted.cluster", NULL, 0) < 0 && errno == EIO;
}

gboolean
volume_root_contains (const VolumeSite *site, const char *path)
{
  g_autofree char *parent = g_path_get_dirname (path);
  struct stat info;

  return stat (path, &info) == 0 ? info.st_dev == volume_root_get_device (site)
                                 : !g_str_equal (parent, path) && volume_root_contains (site, parent);
}
