/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <libmount.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "mount-table.h"

static gboolean
has_word (const char *options,
          const char *word)
{
  return options != NULL && mnt_optstr_get_option (options, word, NULL, NULL) == 0;
}

static MountEntry *
entry_new (struct libmnt_fs *fs)
{
  MountEntry *entry = g_new0 (MountEntry, 1);

  entry->device = mnt_fs_get_devno (fs);
  entry->source = g_strdup (mnt_fs_get_source (fs));
  entry->target = g_strdup (mnt_fs_get_target (fs));
  entry->type = g_strdup (mnt_fs_get_fstype (fs));
  /* The mount's own options, and those of the file system below it: a kernel that meets an error sets one of the latter. */
  entry->is_read_only = has_word (mnt_fs_get_vfs_options (fs), "ro") || has_word (mnt_fs_get_fs_options (fs), "ro")
                        || has_word (mnt_fs_get_fs_options (fs), "emergency_ro");
  entry->is_shut_down = has_word (mnt_fs_get_fs_options (fs), "shutdown");
  return entry;
}

/* @process: its folder in /proc */
static struct libmnt_table *
read_table (const char *process)
{
  g_autofree char *path = g_build_filename (process, "mountinfo", NULL);
  struct libmnt_table *table = mnt_new_table ();

  if (table != NULL && mnt_table_parse_file (table, path) == 0)
    return table;
  mnt_unref_table (table);
  return NULL;
}

/**
 * mount_table_find_target:
 * @target: full path
 *
 * Asks the kernel's table alone, not the file system: does not wait for a server that does not answer.
 *
 * Returns: (transfer full) (nullable): what is mounted there, the uppermost of several
 */
MountEntry *
mount_table_find_target (const char *target)
{
  struct libmnt_table *table = read_table ("/proc/self");
  struct libmnt_fs *fs = table != NULL ? mnt_table_find_target (table, target, MNT_ITER_BACKWARD) : NULL;
  MountEntry *entry = fs != NULL ? entry_new (fs) : NULL;

  mnt_unref_table (table);
  return entry;
}

/**
 * mount_table_find_source:
 * @source: a device's path
 *
 * Returns: (transfer full) (nullable): a place where it is mounted
 */
MountEntry *
mount_table_find_source (const char *source)
{
  struct libmnt_table *table = read_table ("/proc/self");
  struct libmnt_iter *iter = mnt_new_iter (MNT_ITER_BACKWARD);
  MountEntry *found = NULL;
  struct libmnt_fs *fs;

  while (table != NULL && found == NULL && mnt_table_next_fs (table, iter, &fs) == 0)
    {
      g_autoptr(MountEntry) entry = entry_new (fs);

      if (mount_entry_is_of (entry, source))
        found = g_steal_pointer (&entry);
    }
  mnt_free_iter (iter);
  mnt_unref_table (table);
  return found;
}

/**
 * mount_table_has_device:
 * @process: the folder of a process in /proc, which may have a mount namespace of its own
 * @device: as #MountEntry has it
 * @directory: full path
 *
 * Returns: whether the process sees the device mounted on the directory or below it
 */
gboolean
mount_table_has_device (const char *process,
                        dev_t       device,
                        const char *directory)
{
  struct libmnt_table *table = read_table (process);
  struct libmnt_iter *iter = mnt_new_iter (MNT_ITER_BACKWARD);
  gsize length = strlen (directory);
  gboolean is_there = FALSE;
  struct libmnt_fs *fs;

  while (table != NULL && !is_there && mnt_table_next_fs (table, iter, &fs) == 0)
    {
      const char *target = mnt_fs_get_target (fs);

      is_there = mnt_fs_get_devno (fs) == device && target != NULL && strncmp (target, directory, length) == 0
                 && (target[length] == '/' || target[length] == '\0');
    }
  mnt_free_iter (iter);
  mnt_unref_table (table);
  return is_there;
}

/**
 * mount_entry_is_of:
 * @entry: a mount
 * @source: a device's path, or what else can be mounted
 *
 * Returns: whether @source is what is mounted there, under whatever name
 */
gboolean
mount_entry_is_of (const MountEntry *entry,
                   const char       *source)
{
  struct stat info;
  struct stat other;

  if (g_strcmp0 (entry->source, source) == 0)
    return TRUE;
  if (*source != '/' || stat (source, &info) < 0)
    return FALSE;
  /* Of a bound directory the table names the device that it is on. */
  if (S_ISDIR (info.st_mode))
    return stat (entry->target, &other) == 0 && other.st_dev == info.st_dev && other.st_ino == info.st_ino;
  if (!S_ISBLK (info.st_mode))
    return FALSE;
  /* btrfs and others show a number of their own. */
  return entry->device == info.st_rdev
         || (entry->source != NULL && *entry->source == '/' && stat (entry->source, &other) == 0 && S_ISBLK (other.st_mode)
             && other.st_rdev == info.st_rdev);
}

/**
 * mount_entry_free:
 * @entry: (transfer full): a mount
 *
 * Frees @entry.
 */
void
mount_entry_free (MountEntry *entry)
{
  g_free (entry->source);
  g_free (entry->target);
  g_free (entry->type);
  g_free (entry);
}
