/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "backup-contents.h"
#include "backup-databases.h"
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

/* @version may be NULL. */
static gboolean
start_database (const char *verb, const char *path, const char *version, GError **error)
{
  g_autofree char *said = cluster_run_for_output (
    &(ClusterRun){
      .argv = CLUSTER_ARGV ((BACKUP_DATABASE_PROGRAM), verb, path, version), .name = verb, .starts_daemon = TRUE },
    G_MAXINT, error);

  if (said != NULL)
    g_print ("%s", said);
  else
    g_prefix_error (error, "%s: ", path);
  return said != NULL;
}

/* Prints the path of each database that works. */
gboolean
backup_rehearsal_start_databases (BackupTask *task, gboolean tests, GError **error)
{
  GVariant *manifest = read_manifest (task, error);
  g_autoptr (GPtrArray) databases = g_ptr_array_new ();

  if (manifest == NULL || !backup_view_isolate (task, manifest, task->scratch, error))
    return FALSE;
  BACKUP_EACH_TEXT (path, task, manifest, "mariadb")
  if (!start_database ("load-mariadb", backup_task_format (task, "%s%s", task->scratch, *path), NULL, error))
    return FALSE;
  BACKUP_EACH_ENTRY (dump, task, manifest, "dumps")
  if (!start_database (
        "load-postgresql",
        backup_task_format (task, "%s" BACKUP_CONTENTS "/%s", task->scratch, cluster_lookup_text (*dump, "file")),
        backup_contents_get_version (task, *dump), error))
    return FALSE;
  BACKUP_EACH_ENTRY (data, task, manifest, "data")
  if (tests)
    backup_databases_find (task, cluster_lookup_text (*data, "path"), DEPTH_MAX, databases);
  for (guint i = 0; i < databases->len; i++)
    {
      const BackupDatabase *database = databases->pdata[i];

      if (g_strv_contains (CLUSTER_ARGV ("mariadb", "postgresql"), database->kind)
          && !start_database (database->kind, database->path, NULL, error))
        return FALSE;
    }
  return TRUE;
}

const char *
backup_rehearsal_load (BackupTask *task, gboolean tests, GError **error)
{
  const char *const *argv = CLUSTER_ARGV ((BACKUP_PROGRAM), tests ? "start-databases" : "load-dumps", task->id);
  g_auto (ClusterRunResult) result = { 0 };

  backup_task_show (task, _ ("Starting the databases"), -1);
  if (!backup_task_run (task, &(ClusterRun){ .argv = argv, .accepts_any_status = TRUE }, &result, error))
    return NULL;
  if (result.exit_code == 0)
    return backup_task_format (task, "%s", g_strchomp (result.output));
  backup_fail (error, CLUSTER_ERROR_FAILED, _ ("A database does not work after the restore: %s"), result.reason);
  return NULL;
}

static gboolean
check_complete (BackupTask *task, GVariant *manifest, GError **error)
{
  BACKUP_EACH_ENTRY (data, task, manifest, "data")
  if (!g_file_test (backup_task_format (task, "%s%s", task->scratch, cluster_lookup_text (*data, "path")),
                    G_FILE_TEST_EXISTS))
    return backup_fail (error, CLUSTER_ERROR_FAILED, _ ("The backup lacks %s"), cluster_lookup_text (*data, "path"));
  return TRUE;
}

gboolean
backup_rehearsal_run (BackupTask *task, GError **error)
{
  gint64 start = g_get_monotonic_time (), time = 0, seconds;
  GVariant *backup = backup_restic_choose (task, error), *manifest = NULL;
  const char *names;
  g_auto (GStrv) databases = NULL;
  guint64 bytes;

  if (backup != NULL && task->is_plan)
    {
      backup_task_add (task, "notes", _ ("Restore the backup %.8s into %s, and verify it"),
                       cluster_lookup_text (backup, "id"), BACKUP_SCRATCH);
      return backup_restic_check_room (task, backup, BACKUP_SCRATCH, &bytes, error);
    }
  if (backup != NULL && backup_make_directory (task->scratch, error)
      && backup_restic_check_room (task, backup, BACKUP_SCRATCH, &bytes, error)
      && backup_restic_restore (task, backup, CLUSTER_ARGV (NULL), task->scratch, bytes, TRUE, error))
    manifest = read_manifest (task, error);
  if (manifest == NULL || !check_complete (task, manifest, error)
      || (names = backup_rehearsal_load (task, TRUE, error)) == NULL)
    return FALSE;
  databases = g_strsplit (names, "\n", -1);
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
