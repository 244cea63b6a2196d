/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <errno.h>
#include <fcntl.h>
#include <glib/gi18n-lib.h>
#include <stdio.h>
#include <sys/stat.h>

#include "backup-catalog.h"
#include "backup-owners.h"
#include "backup-restic.h"
#include "backup-verbs.h"

/* Lists backups and their files, and restores files. It never replaces a file. */

static const char *
make_absolute (BackupTask *task, const char *path, GError **error)
{
  if (*path == '/')
    return backup_task_keep (task, g_canonicalize_filename (path, "/"));
  backup_fail (error, CLUSTER_ERROR_INVALID_ARGUMENT, _ ("“%s” is not an absolute path"), path);
  return NULL;
}

static gboolean
fail_for_missing (BackupTask *task, GVariant *backup, const char *path, GError **error)
{
  gint64 time = 0;

  g_variant_lookup (backup, "time", "x", &time);
  return backup_fail (error, CLUSTER_ERROR_NOT_FOUND,
                      _ ("The backup of %s does not have %s. To list its files, run: cluster backup files"),
                      backup_task_format_time (task, time, "%F %R"), path);
}

static const char *
get_target (BackupTask *task, const char *directory, const char *path)
{
  g_autofree char *name = g_path_get_basename (path);

  return backup_task_keep (task, g_build_filename (directory, name, NULL));
}

/* restic restores nothing, and succeeds, if the backup lacks a path. */
static gboolean
move_out (BackupTask *task,
          GVariant *backup,
          const char *staging,
          const char *const *paths,
          const char *directory,
          GError **error)
{
  struct stat info;

  for (guint i = 0; paths[i] != NULL; i++)
    if (lstat (backup_task_format (task, "%s%s", staging, paths[i]), &info) != 0)
      return fail_for_missing (task, backup, paths[i], error);
  for (guint i = 0; paths[i] != NULL; i++)
    {
      const char *target = get_target (task, directory, paths[i]);

      if (renameat2 (AT_FDCWD, backup_task_format (task, "%s%s", staging, paths[i]), AT_FDCWD, target, RENAME_NOREPLACE)
          != 0)
        return backup_fail_on_path (error, target);
    }
  return TRUE;
}

static const char *const *
list_top (BackupTask *task, const char *root)
{
  g_autoptr (GDir) entries = g_dir_open (root, 0, NULL);
  GPtrArray *paths = g_ptr_array_new ();
  const char *name;

  while (entries != NULL && (name = g_dir_read_name (entries)) != NULL)
    g_ptr_array_add (paths, backup_task_keep (task, g_strconcat ("/", name, NULL)));
  g_ptr_array_add (paths, NULL);
  return backup_task_keep (task, g_ptr_array_free (paths, FALSE));
}

/* Without a manifest that this release can read, no ID has a name. */
static gboolean
map_owners (BackupTask *task, GVariant *backup, const char *root, const char *const *paths, GError **error)
{
  g_autoptr (GHashTable) ids = backup_owners_new_set ();
  GVariant *manifest;

  for (; *paths != NULL; paths++)
    backup_owners_scan (task, backup_task_keep (task, g_strconcat (root, *paths, NULL)), ids);
  manifest = g_hash_table_size (ids) > 0 ? backup_restic_read_manifest (task, backup, NULL) : NULL;
  return backup_owners_adopt (
    task, root, ids,
    manifest != NULL ? manifest : backup_task_hold (task, g_variant_new_parsed ("{'owners': <@as []>}")), NULL, error);
}

/* The owner of @directory could exchange the staging directory for a link, so it is used through its descriptor. */
static gboolean
restore_paths (BackupTask *task,
               GVariant *backup,
               const char *const *paths,
               const char *directory,
               guint64 bytes,
               GError **error)
{
  char *staging = backup_task_keep (task, g_build_filename (directory, ".cluster-restore-XXXXXX", NULL));
  int fd = g_mkdtemp (staging) != NULL ? open (staging, O_RDONLY | O_DIRECTORY | O_NOFOLLOW | O_CLOEXEC) : -1;
  const char *root = backup_task_format (task, "/proc/%d/fd/%d/files", getpid (), fd);
  struct stat info;
  gboolean is_done;

  if (fd < 0)
    return backup_fail_on_path (error, directory);
  errno = EPERM;
  if (fstat (fd, &info) != 0 || info.st_uid != geteuid () || (info.st_mode & (S_IWGRP | S_IWOTH)) != 0
      || mkdir (root, 0700) != 0)
    is_done = backup_fail_on_path (error, staging);
  else
    {
      is_done = backup_restic_restore (task, backup, paths, root, bytes, FALSE, error);
      paths = *paths != NULL ? paths : list_top (task, root);
      is_done = is_done && map_owners (task, backup, root, paths, error)
                && move_out (task, backup, root, paths, directory, error);
      cluster_run (&(ClusterRun){ .argv = CLUSTER_ARGV ("rm", "-rf", "--one-file-system", root) }, G_MAXINT, NULL,
                   NULL);
    }
  close (fd);
  rmdir (staging);
  return is_done;
}

static gboolean
check_free (const char *path, GError **error)
{
  struct stat info;

  return lstat (path, &info) != 0
         || backup_fail (error, CLUSTER_ERROR_EXISTS,
                         _ ("%s exists, and a restore replaces no file. Move it away, or name another directory"),
                         path);
}

gboolean
backup_files_list_backups (BackupTask *task, GError **error)
{
  GVariant *backups = backup_restic_list (task, error);

  if (backups != NULL)
    g_variant_dict_insert_value (task->status, "backups", backups);
  return backups != NULL;
}

gboolean
backup_files_list (BackupTask *task, GError **error)
{
  const char *path = *backup_task_list_texts (task, task->input, "paths"), *json = NULL;
  GVariant *backup = backup_restic_choose (task, error), *files = NULL;

  path = backup != NULL ? make_absolute (task, path != NULL ? path : "/", error) : NULL;
  if (path != NULL)
    json = backup_restic_run (
      task, CLUSTER_ARGV ("ls", "--json", "--no-lock", cluster_lookup_text (backup, "id"), path), error);
  if (json != NULL)
    files = backup_task_hold (task, backup_catalog_read_files (json, error));
  if (files == NULL)
    return FALSE;
  g_variant_dict_insert_value (task->status, "files", files);
  return g_variant_n_children (files) > 0 || fail_for_missing (task, backup, path, error);
}

gboolean
backup_files_restore (BackupTask *task, GError **error)
{
  const char *directory = make_absolute (task, cluster_lookup_text (task->input, "to"), error);
  const char **paths = backup_task_list_texts (task, task->input, "paths");
  g_autoptr (GDir) entries = directory != NULL ? g_dir_open (directory, 0, NULL) : NULL;
  GVariant *backup;
  guint64 bytes = 0;
  gint64 time = 0;

  for (guint i = 0; directory != NULL && paths[i] != NULL; i++)
    if ((paths[i] = make_absolute (task, paths[i], error)) == NULL
        || !check_free (get_target (task, directory, paths[i]), error))
      return FALSE;
  if (directory == NULL
      || (*paths == NULL && entries != NULL && g_dir_read_name (entries) != NULL && !check_free (directory, error)))
    return FALSE;
  backup = backup_restic_choose (task, error);
  if (backup == NULL || (*paths == NULL && !backup_restic_check_room (task, backup, directory, &bytes, error)))
    return FALSE;
  g_variant_lookup (backup, "time", "x", &time);
  for (guint i = 0; task->is_plan && (i == 0 || (*paths != NULL && paths[i] != NULL)); i++)
    backup_task_add (task, "notes", _ ("Restore %s from the backup of %s into %s on %s"),
                     *paths != NULL ? paths[i] : "/", backup_task_format_time (task, time, "%F %R"), directory,
                     g_get_host_name ());
  if (task->is_plan || !backup_make_directory (directory, error))
    return task->is_plan;
  return restore_paths (task, backup, paths, directory, bytes, error)
         && backup_task_succeed (task, _ ("Restored %s on %s from the backup of %s."),
                                 *paths != NULL && paths[1] == NULL ? get_target (task, directory, *paths) : directory,
                                 g_get_host_name (), backup_task_format_time (task, time, "%F %R"));
}
