/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <unistd.h>

#include <glib/gi18n-lib.h>

#include "cluster-error.h"
#include "cs-backup.h"
#include "cs-durable.h"

#define PARTIAL_NAME "cluster-partial.db"
#define RESTORE_NAME "cluster-restore.db"

static void
backup_free (gpointer data)
{
  CsBackup *backup = data;

  g_free (backup->path);
  g_free (backup);
}

static void
remove_with_log (const char *path)
{
  static const char *const endings[] = { "", "-wal", "-shm" };

  for (guint i = 0; i < G_N_ELEMENTS (endings); i++)
    {
      g_autofree char *name = g_strconcat (path, endings[i], NULL);

      unlink (name);
    }
}

static char *
make_name (guint64 revision,
           gint64  time_us)
{
  g_autoptr(GDateTime) time = g_date_time_new_from_unix_utc (time_us / G_USEC_PER_SEC);
  g_autofree char *stamp = g_date_time_format (time, "%Y%m%dT%H%M%SZ");

  return g_strdup_printf ("cluster-%s-r%" G_GUINT64_FORMAT ".db", stamp, revision);
}

static gboolean
parse_name (const char *name,
            gint64     *time_us,
            guint64    *revision)
{
  g_autoptr(GDateTime) time = NULL;
  int year, month, day, hour, minute, second, end = 0;

  if (sscanf (name, "cluster-%4d%2d%2dT%2d%2d%2dZ-r%" G_GUINT64_FORMAT ".db%n", &year, &month, &day, &hour, &minute, &second, revision, &end) != 7
      || end == 0 || name[end] != '\0')
    return FALSE;
  time = g_date_time_new_utc (year, month, day, hour, minute, second);
  if (time == NULL)
    return FALSE;
  *time_us = g_date_time_to_unix (time) * G_USEC_PER_SEC;
  return TRUE;
}

/* An empty file that only the service can read; SQLite fills it, and would make one that everybody can. */
static gboolean
make_empty (const char  *path,
            GError     **error)
{
  int fd = open (path, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600);

  if (fd < 0)
    {
      int cause = errno;

      g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT,
                   _("Cannot write a backup to %s: %s. Choose a directory that the cluster service's user can write to"), path, g_strerror (cause));
      return FALSE;
    }
  close (fd);
  return TRUE;
}

static gboolean
verify (const char  *directory,
        GError     **error)
{
  g_autoptr(CsDatabaseFile) copy = cs_database_file_open (directory, PARTIAL_NAME, error);
  g_autoptr(CsTree) tree = cs_tree_new ();
  CsReplicaStart start;
  gboolean ok;

  if (copy == NULL)
    return FALSE;
  ok = cs_tables_load (copy->sql, &copy->tables, &start, tree, error) && cs_database_file_seal (copy, error);
  cs_replica_start_clear (&start);
  return ok;
}

static gboolean
write_copy (CsDatabaseFile *file,
            const char     *directory,
            const char     *partial,
            const char     *path,
            GError        **error)
{
  g_auto(GStrv) parts = g_strsplit (partial, "'", -1);
  g_autofree char *quoted = g_strjoinv ("''", parts);
  g_autofree char *statement = g_strdup_printf ("VACUUM INTO '%s'", quoted);

  return cs_sql_run (file->sql, statement, error)
         && verify (directory, error)
         && cs_durable_sync_file (partial, error)
         && cs_durable_rename (partial, path, error);
}

/**
 * cs_backup_write:
 * @file: the database
 * @directory: (nullable): where to; %NULL: the folder of the automatic backups
 * @time_us: the time now
 * @error: %CLUSTER_ERROR_INVALID_ARGUMENT: not a directory that can be written; of the disk
 *
 * Writes a consistent copy, opens and checks it, and gives it its name only then. Waits for the disk.
 *
 * Returns: (transfer full): path of the copy, or %NULL
 */
char *
cs_backup_write (CsDatabaseFile *file,
                 const char     *directory,
                 gint64          time_us,
                 GError        **error)
{
  g_autofree char *usual = g_build_filename (file->directory, CS_BACKUP_FOLDER, NULL);
  const char *folder = directory != NULL ? directory : usual;
  g_autofree char *name = make_name (file->last_index, time_us);
  g_autofree char *path = g_build_filename (folder, name, NULL);
  g_autofree char *partial = g_build_filename (folder, PARTIAL_NAME, NULL);

  if (directory == NULL && g_mkdir_with_parents (usual, 0700) != 0)
    g_debug ("%s: %s", usual, g_strerror (errno));
  remove_with_log (partial);
  if (!make_empty (partial, error))
    return NULL;
  if (write_copy (file, folder, partial, path, error))
    return g_steal_pointer (&path);
  remove_with_log (partial);
  return NULL;
}

static int
compare_backups (gconstpointer a,
                 gconstpointer b)
{
  const CsBackup *first = *(CsBackup *const *) a;
  const CsBackup *second = *(CsBackup *const *) b;

  if (first->time_us != second->time_us)
    return first->time_us < second->time_us ? 1 : -1;
  return first->revision < second->revision ? 1 : first->revision > second->revision ? -1 : 0;
}

/**
 * cs_backup_find:
 * @folder: any folder
 * @error: %CLUSTER_ERROR_INVALID_ARGUMENT: it cannot be read
 *
 * Returns: (transfer full) (element-type CsBackup): the backups in it, newest first; or %NULL
 */
GPtrArray *
cs_backup_find (const char  *folder,
                GError     **error)
{
  g_autoptr(GPtrArray) list = g_ptr_array_new_with_free_func (backup_free);
  g_autoptr(GError) cause = NULL;
  g_autoptr(GDir) dir = g_dir_open (folder, 0, &cause);
  const char *name;

  if (dir == NULL)
    {
      g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT, _("Cannot list the backups: %s. Choose a directory that the cluster service's user can read"),
                   cause->message);
      return NULL;
    }
  while ((name = g_dir_read_name (dir)) != NULL)
    {
      CsBackup found = { NULL, 0, 0 };

      if (!parse_name (name, &found.time_us, &found.revision))
        continue;
      found.path = g_build_filename (folder, name, NULL);
      g_ptr_array_add (list, g_memdup2 (&found, sizeof found));
    }
  g_ptr_array_sort (list, compare_backups);
  return g_steal_pointer (&list);
}

/**
 * cs_backup_list:
 * @directory: of the database
 *
 * Returns: (transfer full) (element-type CsBackup): the automatic backups, newest first
 */
GPtrArray *
cs_backup_list (const char *directory)
{
  g_autofree char *folder = g_build_filename (directory, CS_BACKUP_FOLDER, NULL);
  GPtrArray *list = cs_backup_find (folder, NULL);

  return list != NULL ? list : g_ptr_array_new_with_free_func (backup_free);
}

/**
 * cs_backup_prune:
 * @directory: of the database
 * @kept: how many to keep
 *
 * Deletes the oldest automatic backups.
 */
void
cs_backup_prune (const char *directory,
                 guint       kept)
{
  g_autoptr(GPtrArray) list = cs_backup_list (directory);

  for (guint i = MAX (kept, 1); i < list->len; i++)
    unlink (((CsBackup *) list->pdata[i])->path);
}

/**
 * cs_backup_take:
 * @path: of a backup
 * @directory: of the database
 * @name: of the copy in @directory
 * @error: of the disk
 *
 * Copies a backup to where it can be opened: opening writes beside a database, and the backup is not ours to change.
 *
 * Returns: whether it was done
 */
gboolean
cs_backup_take (const char  *path,
                const char  *directory,
                const char  *name,
                GError     **error)
{
  g_autofree char *copy = g_build_filename (directory, name, NULL);

  remove_with_log (copy);
  return cs_durable_copy (path, copy, error);
}

/**
 * cs_backup_read:
 * @path: of a backup
 * @directory: of the database
 * @error: %CLUSTER_ERROR_INVALID_ARGUMENT: it cannot be read, or is damaged
 *
 * Reads a backup with all checks. Waits for the disk.
 *
 * Returns: (transfer full): its tree, or %NULL
 */
CsTree *
cs_backup_read (const char  *path,
                const char  *directory,
                GError     **error)
{
  g_autofree char *copy = g_build_filename (directory, RESTORE_NAME, NULL);
  g_autoptr(CsTree) tree = cs_tree_new ();
  g_autoptr(CsDatabaseFile) file = NULL;
  g_autoptr(CsReplica) replica = NULL;
  g_autoptr(GError) cause = NULL;

  if (cs_backup_take (path, directory, RESTORE_NAME, &cause))
    file = cs_database_file_open (directory, RESTORE_NAME, &cause);
  if (file != NULL)
    replica = cs_database_file_settle (file, NULL, tree, &cause);
  g_clear_pointer (&file, cs_database_file_close);
  remove_with_log (copy);
  if (replica != NULL)
    return g_steal_pointer (&tree);
  g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT,
               _("Cannot restore backup %s: %s. Nothing was changed. Choose a different backup"), path, cause->message);
  return NULL;
}
