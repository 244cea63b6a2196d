/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <locale.h>
#include <stdlib.h>

#include "backup-restic.h"
#include "backup-verbs.h"
#include "backup-view.h"

/* cluster-backup work|clean|load-dumps|start-databases JOB: does a job of the resource type "backup". */

static BackupTask *current;

static gboolean
restore (BackupTask *task, GError **error)
{
  if (*cluster_lookup_text (task->input, "to") != '\0')
    return backup_files_restore (task, error);
  if (*backup_task_list_texts (task, task->input, "paths") != NULL)
    return backup_fail (error, CLUSTER_ERROR_INVALID_ARGUMENT, "%s",
                        _ ("Name the directory for these files with --to"));
  return backup_restore_group (task, error);
}

static void
on_signal (int number)
{
  current->is_interrupted = TRUE;
}

static gboolean
work (BackupTask *task, GError **error)
{
  static const struct
  {
    const char *verb;
    gboolean (*run) (BackupTask *task, GError **error);
    gboolean reads_any_repository;
  } verbs[] = {
    { "set", backup_setup_set },          { "confirm", backup_setup_confirm },
    { "run", backup_save_run },           { "exec", backup_save_exec },
    { "test", backup_rehearsal_run },     { "list", backup_files_list_backups, TRUE },
    { "files", backup_files_list, TRUE }, { "restore", restore, TRUE },
  };

  current = task;
  /* The signal also ends the wait for a lock. */
  sigaction (SIGINT, &(struct sigaction){ .sa_handler = on_signal }, NULL);
  if (task->is_plan && g_strv_contains (CLUSTER_ARGV ("run", "exec"), task->verb))
    return backup_save_plan (task, error);
  for (guint i = 0; i < G_N_ELEMENTS (verbs); i++)
    if (g_str_equal (task->verb, verbs[i].verb))
      {
        task->settings = verbs[i].reads_any_repository ? backup_restic_apply_input (task) : task->settings;
        return verbs[i].run (task, error);
      }
  return backup_fail (error, CLUSTER_ERROR_UNSUPPORTED, "%s", task->verb);
}

/* A power cut leaves the scratch directory of a job that no longer exists. */
static void
remove_scratch (BackupTask *task)
{
  g_autoptr (GDir) entries = g_dir_open (BACKUP_SCRATCH, 0, NULL);
  const char *name;

  while (entries != NULL && (name = g_dir_read_name (entries)) != NULL)
    {
      const char *path = backup_task_format (task, BACKUP_SCRATCH "/%s", name);

      if (g_str_equal (path, task->scratch)
          || (g_str_has_prefix (name, "job-")
              && backup_task_hold (task, backup_job_read_status (name + strlen ("job-"), NULL)) == NULL))
        cluster_run (&(ClusterRun){ .argv = CLUSTER_ARGV ("rm", "-rf", "--one-file-system", path) }, G_MAXINT, NULL,
                     NULL);
    }
}

int
main (int argc, char **argv)
{
  g_autofree char *directory = argc == 3 ? g_build_filename (BACKUP_JOBS, argv[2], NULL) : NULL;
  g_autofree char *path = argc == 3 ? g_build_filename (directory, "order", NULL) : NULL;
  g_autoptr (GVariant) status = argc == 3 ? backup_job_read_status (argv[2], NULL) : NULL, order = NULL;
  g_autoptr (BackupTask) task = NULL;
  g_autoptr (GError) error = NULL;

  if (status == NULL)
    {
      g_printerr ("%s\n", _ ("Only the cluster starts this program. See: cluster help backup"));
      return EXIT_FAILURE;
    }
  /* Each client translates the messages. */
  setlocale (LC_CTYPE, "C.UTF-8");
  order = backup_read_dictionary (path, NULL);
  unlink (path);
  task = backup_task_new (argv[2], directory, order != NULL ? order : g_variant_new ("a{sv}", NULL));
  if (g_str_equal (argv[1], "load-dumps") || g_str_equal (argv[1], "start-databases"))
    {
      if (!backup_rehearsal_start_databases (task, g_str_equal (argv[1], "start-databases"), &error))
        g_printerr ("%s\n", error->message);
      return error == NULL ? EXIT_SUCCESS : EXIT_FAILURE;
    }
  /* systemd runs "clean" after every job, also one that was killed. */
  if (g_str_equal (argv[1], "work"))
    work (task, &error);
  else
    {
      task->is_interrupted = TRUE;
      backup_task_check_wanted (task, &error);
      /* First, because systemd limits the time for the rest. */
      if (!cluster_lookup_flag (status, "done"))
        backup_task_finish (task, error);
    }
  backup_view_leave (task);
  remove_scratch (task);
  if (g_str_equal (argv[1], "work"))
    backup_task_finish (task, error);
  return EXIT_SUCCESS;
}
