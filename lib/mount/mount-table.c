/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config.h"

#include <libmount.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "cluster-proc-mounts.h"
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

  entry->id = mnt_fs_get_id (fs);
  entry->parent_id = mnt_fs_get_parent_id (fs);
  entry->root = g_strdup (mnt_fs_get_root (fs));
  entry->device = mnt_fs_get_devno (fs);
  entry->source = g_strdup (mnt_fs_get_source (fs));
  entry->target = g_strdup (mnt_fs_get_target (fs));
  entry->type = g_strdup (mnt_fs_get_fstype (fs));
  /* The mount's own options, and those of the file system below it: a kernel that meets an error sets one of the latter. */
  entry->is_read_only = has_word (mnt_fs_get_vfs_options (fs), "ro") || has_word (mnt_fs_get_fs_options (fs), "ro")
                        || has_word (mnt_fs_get_fs_options (fs), "emergency_ro");
  entry->is_synchronous = has_word (mnt_fs_get_fs_options (fs), "sync");
  entry->is_shut_down = has_word (mnt_fs_get_fs_options (fs), "shutdown");
  return entry;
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
  struct libmnt_table *table = mnt_new_table_from_file (MOUNT_OWN_PROCESS "/mountinfo");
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
  g_autoptr(GPtrArray) table = mount_table_read (MOUNT_OWN_PROCESS);

  for (guint i = table->len; i-- > 0;)
    if (mount_entry_is_of (table->pdata[i], source))
      return g_ptr_array_steal_index (table, i);
  return NULL;
}

/**
 * mount_table_read:
 * @process: the directory of a process in /proc, which may have a mount namespace of its own
 *
 * Returns: (transfer full) (element-type MountEntry): the mounts that the process sees, oldest first; empty when it has exited
 */
GPtrArray *
mount_table_read (const char *process)
{
  g_autofree char *path = g_build_filename (process, "mountinfo", NULL);
  g_autoptr(GPtrArray) mounts = cluster_proc_mounts_read (path);
  GPtrArray *entries = g_ptr_array_new_with_free_func ((GDestroyNotify) mount_entry_free);

  for (guint i = 0; i < mounts->len; i++)
    if (mnt_fs_get_target (mounts->pdata[i]) != NULL && mnt_fs_get_root (mounts->pdata[i]) != NULL)
      g_ptr_array_add (entries, entry_new (mounts->pdata[i]));
  return entries;
}

/**
 * mount_path_is_within:
 * @path: full path
 * @directory: full path
 *
 * Returns: whether @path is @directory or below it
 */
gboolean
mount_path_is_within (const char *path,
                      const char *directory)
{
  gsize length = g_str_equal (directory, "/") ? 0 : strlen (directory);

  return strncmp (path, directory, length) == 0 && (path[length] == '/' || path[length] == '\0');
}

/**
 * mount_table_get_own:
 * @table: (element-type MountEntry): mounts
 * @target: the mount point of a resource
 * @source: (nullable): what the resource mounts
 * @is_block: whether @source is a block device
 *
 * Picks a resource's mount among those that are stacked on its mount point. Only a block device is recognized for certain. Otherwise the lowest
 * mount is taken, because a resource never mounts over another one.
 *
 * Returns: (transfer none) (nullable): the mount
 */
MountEntry *
mount_table_get_own (GPtrArray  *table,
                     const char *target,
                     const char *source,
                     gboolean    is_block)
{
  MountEntry *lowest = NULL;

  for (guint i = 0; i < table->len; i++)
    {
      MountEntry *entry = table->pdata[i];

      if (!g_str_equal (entry->target, target) || g_strcmp0 (entry->type, "autofs") == 0)
        continue;
      if (is_block ? mount_entry_is_of (entry, source) : g_strcmp0 (entry->source, source) == 0)
        return entry;
      if (lowest == NULL && !is_block)
        lowest = entry;
    }
  return lowest;
}

static const MountEntry *
get_parent (GPtrArray        *table,
            const MountEntry *entry)
{
  for (guint i = 0; i < table->len && entry->parent_id != entry->id; i++)
    if (((MountEntry *) table->pdata[i])->id == entry->parent_id)
      return table->pdata[i];
  return NULL;
}

/**
 * mount_table_get_cover:
 * @table: (element-type MountEntry): mounts
 * @entry: one of them
 *
 * Returns: (transfer none) (nullable): another mount that hides @entry, on its mount point or on a directory above it
 */
MountEntry *
mount_table_get_cover (GPtrArray        *table,
                       const MountEntry *entry)
{
  const MountEntry *step = entry;

  for (guint depth = 0; step != NULL && depth < table->len; depth++, step = get_parent (table, step))
    for (guint i = 0; i < table->len; i++)
      {
        MountEntry *other = table->pdata[i];
        gboolean is_on_top = other->parent_id == entry->id && g_str_equal (other->target, entry->target);
        gboolean is_above = other->parent_id == step->parent_id && !g_str_equal (other->target, step->target)
                            && mount_path_is_within (step->target, other->target);

        /* Path lookup starts below any mount on top of the root directory. The same directory mounted twice hides nothing. */
        if (g_str_equal (other->target, "/") || (is_on_top && other->device == entry->device && g_str_equal (other->root, entry->root)))
          continue;
        if (is_on_top || is_above)
          return other;
      }
  return NULL;
}

/**
 * mount_table_get_below:
 * @table: (element-type MountEntry): mounts
 * @directory: full path
 * @parent_id: only what is mounted on this mount; %MOUNT_ANY_PARENT: only what is not hidden
 *
 * Returns: (transfer none) (nullable): a mount below the directory
 */
MountEntry *
mount_table_get_below (GPtrArray  *table,
                       const char *directory,
                       int         parent_id)
{
  for (guint i = 0; i < table->len; i++)
    {
      MountEntry *entry = table->pdata[i];

      if (!g_str_equal (entry->target, directory) && mount_path_is_within (entry->target, directory)
          && (parent_id == MOUNT_ANY_PARENT ? mount_table_get_cover (table, entry) == NULL : entry->parent_id == parent_id))
        return entry;
    }
  return NULL;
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
  g_free (entry->root);
  g_free (entry->target);
  g_free (entry->type);
  g_free (entry);
}
