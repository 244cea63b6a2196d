/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <fts.h>
#include <glib/gi18n-lib.h>

#include "backup-contents.h"
#include "backup-restic.h"
#include "backup-verbs.h"
#include "backup-view.h"

/* Restores the last backup into scratch space, and starts its databases. No other server is started, because an
 * application might send mail. */

/* How far below a data directory a database is looked for, as in /var/lib/postgresql/15/main */
#define DEPTH_MAX 3

static GVariant *
read_manifest (BackupTask *task, GError **error)
{
  return backup_task_hold (
    task, backup_read_dictionary (backup_task_format (task, "%s" BACKUP_MANIFEST, task->scratch), error));
}

static gboolean
has_file (const char *directory, const char *name)
{
  g_autofree char *path = g_build_filename (directory, name, NULL);

  return g_file_test (path, G_FILE_TEST_EXISTS);
}

static gboolean
start_database (BackupTask *task, const char *kind, const char *path, GError **error)
{
  const char *work = backup_task_format (task, "%s/work", task->scratch);
  g_autofree char *said = cluster_run_for_output (
    &(ClusterRun){
      .argv = CLUSTER_ARGV ((BACKUP_DATABASE_PROGRAM), kind, path, work), .name = kind, .starts_daemon = TRUE },
    G_MAXINT, error);

  if (said != NULL)
    g_print ("%s", said);
  else
    g_prefix_error (error, "%s: ", path);
  return said != NULL;
}

static gboolean
start_databases_in (BackupTask *task, const char *directory, GError **error)
{
  FTS *tree = fts_open ((char *const *) CLUSTER_ARGV (directory), FTS_PHYSICAL | FTS_NOCHDIR | FTS_NOSTAT, NULL);
  gboolean is_sound = tree != NULL || backup_fail_on_path (error, directory);
  FTSENT *entry;

  while (is_sound && (entry = fts_read (tree)) != NULL)
    {
      const char *path = entry->fts_path, *kind = NULL;

      if (entry->fts_info != FTS_D)
        continue;
      if (has_file (path, "global/pg_control"))
        kind = "postgresql";
      else if (has_file (path, "ibdata1") && has_file (path, "mysql"))
        kind = "mariadb";
      if (kind != NULL || entry->fts_level == DEPTH_MAX)
        fts_set (tree, entry, FTS_SKIP);
      is_sound = kind == NULL || start_database (task, kind, path, error);
    }
  if (tree != NULL)
    fts_close (tree);
  return is_sound;
}

/* Prints the path of each database that works. */
gboolean
backup_rehearsal_start_databases (BackupTask *task, GError **error)
{
  GVariant *manifest = read_manifest (task, error);

  if (manifest == NULL || !backup_view_isolate (task, manifest, task->scratch, error))
    return FALSE;
  BACKUP_EACH_ENTRY (data, task, manifest, "data")
  if (!start_databases_in (task, cluster_lookup_text (*data, "path"), error))
    return FALSE;
  BACKUP_EACH_ENTRY (dump, task, manifest, "dumps")
  if (!start_database (
        task, "load",
        backup_task_format (task, "%s" BACKUP_CONTENTS "/%s", task->scratch, cluster_lookup_text (*dump, "file")),
        error))
    return FALSE;
  return TRUE;
}

static gboolean
check_complete (BackupTask *task, GVariant *manifest, GError **error)
{
  BACKUP_EACH_ENTRY (data, task, manifest, "data")
  if (!has_file (task->scratch, cluster_lookup_text (*data, "path")))
    return backup_fail (error, CLUSTER_ERROR_FAILED, _ ("The backup lacks %s"), cluster_lookup_text (*data, "path"));
  return TRUE;
}

gboolean
backup_rehearsal_run (BackupTask *task, GError **error)
{
  gint64 start = g_get_monotonic_time (), time = 0, seconds;
  GVariant *backup = backup_restic_choose (task, error), *manifest = NULL;
  g_auto (ClusterRunResult) result = { 0 };
  g_auto (GStrv) databases = NULL;
  guint64 bytes;

  if (backup != NULL && backup_make_directory (task->scratch, error)
      && backup_restic_check_room (task, backup, BACKUP_SCRATCH, &bytes, error)
      && backup_restic_restore (task, backup, CLUSTER_ARGV (NULL), task->scratch, bytes, TRUE, error))
    manifest = read_manifest (task, error);
  if (manifest == NULL || !check_complete (task, manifest, error))
    return FALSE;
  backup_task_show (task, _ ("Starting the databases"), -1);
  if (!backup_task_run (task,
                        &(ClusterRun){ .argv = CLUSTER_ARGV ((BACKUP_PROGRAM), "start-databases", task->id),
                                       .accepts_any_status = TRUE },
                        &result, error))
    return FALSE;
  if (result.exit_code != 0)
    return backup_fail (error, CLUSTER_ERROR_FAILED, _ ("A database does not work after the restore: %s"),
                        result.reason);
  databases = g_strsplit (g_strchomp (result.output), "\n", -1);
  g_variant_lookup (backup, "time", "x", &time);
  backup_task_add (task, "notes", _ ("Restored and verified %s from the backup of %s"),
                   backup_task_format_size (task, bytes), backup_task_format_time (task, time, "%F %R"));
  for (guint i = 0; databases[i] != NULL; i++)
    backup_task_add (task, "notes", _ ("Started the database without a network, and read its tables: %s"),
                     databases[i]);
  /* The verification stands in for the copy to a new volume. */
  seconds = (g_get_monotonic_time () - start) / G_USEC_PER_SEC + 1;
  g_variant_dict_insert (task->status, "seconds", "x", seconds);
  return backup_task_succeed (task, _ ("The backup works. A real restore would take about %s."),
                              seconds < 120 ? backup_task_format (task, "%d s", (int) seconds)
                                            : backup_task_format (task, "%d min", (int) (seconds / 60)));
}
