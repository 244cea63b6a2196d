/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <fcntl.h>
#include <glib/gi18n-lib.h>
#include <sys/file.h>

#include "backup-bus.h"
#include "backup-catalog.h"
#include "backup-contents.h"
#include "backup-restic.h"
#include "backup-verbs.h"
#include "backup-view.h"

/* Makes a backup, with restic or with the site's own program. */

/* A volume has one snapshot. The lock ends with the process. */
static gboolean
take_turn (BackupTask *task, GVariant *group, GError **error)
{
  const char *path = backup_task_format (task, BACKUP_JOBS "/%s.lock", cluster_lookup_text (group, "Id"));
  int fd = open (path, O_RDWR | O_CREAT | O_CLOEXEC, 0600);

  if (fd < 0)
    return backup_fail_on_path (error, path);
  while (flock (fd, LOCK_EX | LOCK_NB) != 0 && !task->is_interrupted)
    {
      backup_task_show (task, _ ("Waiting for another backup"), -1);
      g_usleep (G_USEC_PER_SEC);
    }
  return backup_task_check_wanted (task, error);
}

/* The dumps come first, so that the files have everything that the database refers to. */
static GVariant *
prepare (BackupTask *task, GVariant **manifest, GError **error)
{
  GVariant *group = backup_bus_get_group (task, TRUE, error);

  if (group == NULL || !take_turn (task, group, error) || !backup_make_directory (task->scratch, error)
      || (*manifest = backup_contents_survey (task, group, error)) == NULL)
    return NULL;
  BACKUP_EACH_ENTRY (dump, task, *manifest, "dumps")
  {
    guint version = 0;

    g_variant_lookup (*dump, "version", "u", &version);
    backup_task_show (task, _ ("Dumping the database"), -1);
    if (!backup_task_call (
          task,
          CLUSTER_ARGV ((BACKUP_DATABASE_PROGRAM), "dump", backup_task_format (task, "%u", version),
                        cluster_lookup_text (*dump, "instance"),
                        backup_task_format (task, "%s/%s", task->scratch, cluster_lookup_text (*dump, "file"))),
          error))
      return NULL;
  }
  if (!backup_write_dictionary (backup_task_format (task, "%s/manifest", task->scratch), *manifest, error)
      || !g_file_set_contents (backup_task_format (task, "%s/group.conf", task->scratch),
                               cluster_lookup_text (*manifest, "definition"), -1, error))
    return NULL;
  return backup_view_enter (task, *manifest, error);
}

/* An invalid snapshot explains the errors that it has caused, so its message replaces theirs. */
static gboolean
judge (BackupTask *task, GVariant *manifest, GVariant *view, GError *cause, GError **error)
{
  if (!task->is_interrupted && !backup_view_check (task, manifest, view, error))
    return FALSE;
  if (cause != NULL)
    g_propagate_error (error, g_error_copy (cause));
  return cause == NULL;
}

static gboolean
run_command (BackupTask *task, const char *const *argv, GError **error)
{
  GVariant *manifest, *view = prepare (task, &manifest, error);
  g_autoptr (GPtrArray) paths = view != NULL ? backup_contents_list_paths (task, manifest) : NULL;
  g_auto (GStrv) environment = g_get_environ ();
  g_auto (ClusterRunResult) result = { 0 };
  g_autoptr (GError) cause = NULL;

  if (view == NULL)
    return FALSE;
  g_ptr_array_add (paths, (char *) BACKUP_CONTENTS);
  g_ptr_array_add (paths, NULL);
  environment = g_environ_setenv (environment, "CLUSTER_BACKUP_PATHS",
                                  backup_task_keep (task, g_strjoinv ("\n", (char **) paths->pdata)), TRUE);
  environment = g_environ_setenv (environment, "CLUSTER_GROUP", task->group, TRUE);
  environment = g_environ_setenv (environment, "HOME", "/root", TRUE);
  BACKUP_EACH_TEXT (entry, task, task->settings, "Environment")
  if (strchr (*entry, '=') != NULL)
    environment = g_environ_setenv (environment, backup_task_keep (task, g_strndup (*entry, strcspn (*entry, "="))),
                                    strchr (*entry, '=') + 1, TRUE);
  backup_task_show (task, _ ("Running the command"), -1);
  backup_task_run (
    task,
    &(ClusterRun){ .argv = argv, .environment = (const char *const *) environment, .output = CLUSTER_RUN_OUTPUT_TAIL },
    &result, &cause);
  if (result.has_started)
    {
      g_variant_dict_insert (task->status, "output", "s", result.output);
      g_variant_dict_insert (task->status, "errors", "s",
                             backup_task_format (task, "%s", cause == NULL ? result.errors : ""));
    }
  return judge (task, manifest, view, cause, error);
}

static gboolean
is_every_node_up (BackupTask *task)
{
  BACKUP_EACH_ENTRY (node, task, task->objects, "Node")
  if (g_str_equal (cluster_lookup_text (*node, "State"), "unclean"))
    return FALSE;
  return TRUE;
}

/* The incomplete @backups go first, so that they displace no complete one. */
static gboolean
forget (BackupTask *task, GVariant *backups, const char *const *arguments, GError **error)
{
  for (gsize i = 0; i < g_variant_n_children (backups); i++)
    {
      GVariant *backup = backup_task_hold (task, g_variant_get_child_value (backups, i));
      const char *ids[] = { cluster_lookup_text (backup, "id"), cluster_lookup_text (backup, "marker") };
      gboolean is_own =
        g_str_equal (cluster_lookup_text (backup, "series"), cluster_lookup_text (task->settings, "Series"));

      for (guint j = 0; j < G_N_ELEMENTS (ids) && is_own && *ids[1] != '\0'; j++)
        if (backup_restic_run (task, CLUSTER_ARGV ("forget", "--quiet", ids[j]), error) == NULL)
          return FALSE;
    }
  return backup_restic_run (task, arguments, error) != NULL;
}

/* A further snapshot marks it. Unlike a tag, that needs no exclusive lock, and works in an append-only repository. */
static gboolean
mark_incomplete (BackupTask *task, const char *id)
{
  gboolean was_interrupted = task->is_interrupted, is_marked;

  task->is_interrupted = FALSE;
  is_marked =
    backup_restic_run (task,
                       CLUSTER_ARGV ("backup", "--quiet", "--host", cluster_lookup_text (task->settings, "Series"),
                                     "--tag", backup_task_format (task, BACKUP_TAG_INCOMPLETE "%s", id),
                                     "/etc/hostname", "/etc/machine-id"),
                       NULL)
    != NULL;
  task->is_interrupted |= was_interrupted;
  return is_marked;
}

/* restic 0.14 continues a backup whose lock has become stale, and pruning could damage that. So it waits until no
 * lost node can have one. */
static void
prune (BackupTask *task, GVariant *backups)
{
  g_auto (GStrv) rules = g_strsplit (cluster_lookup_text (task->settings, "Keep"), ",", -1), arguments = NULL;
  g_autoptr (GStrvBuilder) builder = g_strv_builder_new ();
  g_autoptr (GError) error = NULL;
  const char *locks;

  if (g_strv_contains ((const char *const *) rules, "all") || !backup_bus_load (task, NULL) || !is_every_node_up (task))
    return;
  g_strv_builder_add_many (builder, "forget", "--prune", "--quiet", "--group-by=host", "--tag", BACKUP_TAG, "--host",
                           cluster_lookup_text (task->settings, "Series"), NULL);
  for (guint i = 0; rules[i] != NULL; i++)
    g_strv_builder_add (builder, backup_task_format (task, "--keep-%s", rules[i]));
  arguments = g_strv_builder_end (builder);
  backup_task_show (task, _ ("Removing old backups"), -1);
  if (forget (task, backups, (const char *const *) arguments, NULL))
    return;
  /* Only a stale lock is removed. Another program's is no fault, and the next backup tries again. */
  backup_restic_run (task, CLUSTER_ARGV ("unlock"), NULL);
  locks = backup_restic_run (task, CLUSTER_ARGV ("list", "locks", "--no-lock", "--quiet"), NULL);
  if ((locks != NULL && *locks != '\0') || forget (task, backups, (const char *const *) arguments, &error)
      || task->is_interrupted)
    return;
  g_variant_dict_insert (
    task->status, "warning", "s",
    backup_task_format (
      task,
      _ ("Old backups cannot be removed: %s. If the repository is append-only, run: cluster backup set %s --keep=all"),
      error->message, backup_task_quote (task, task->group)));
}

static gboolean
save (BackupTask *task, GVariant *backups, const char **id, GError **error)
{
  const char *series = cluster_lookup_text (task->settings, "Series");
  GVariant *manifest, *view = NULL, *parent;
  g_autoptr (GPtrArray) paths = NULL;
  g_autoptr (GError) cause = NULL;

  if (backups != NULL && *series == '\0')
    return backup_fail (error, CLUSTER_ERROR_INVALID_STATE,
                        _ ("The backups have no name yet. Run: cluster backup set %s"),
                        backup_task_quote (task, task->group));
  if (backups == NULL || (view = prepare (task, &manifest, error)) == NULL)
    return FALSE;
  parent = backup_task_hold (task, backup_catalog_choose (backups, series, "", G_MAXINT64, NULL));
  /* The files of another series are on another file system, where the same inode is another file. */
  if (parent != NULL && !g_str_equal (cluster_lookup_text (parent, "series"), series))
    parent = NULL;
  paths = backup_contents_list_paths (task, manifest);
  g_ptr_array_add (paths, (char *) BACKUP_CONTENTS);
  backup_restic_save (task, paths, parent != NULL ? cluster_lookup_text (parent, "id") : NULL, id, &cause);
  return judge (task, manifest, view, cause, error);
}

gboolean
backup_save_run (BackupTask *task, GError **error)
{
  const char *command = cluster_lookup_text (task->settings, "Command"), *id = NULL;
  gint64 start = g_get_monotonic_time ();
  GVariant *backups = *command == '\0' ? backup_restic_list (task, error) : NULL;
  gboolean is_saved =
    *command != '\0' ? run_command (task, CLUSTER_ARGV ("sh", "-c", command), error) : save (task, backups, &id, error);

  g_variant_dict_insert (task->status, "seconds", "x", (g_get_monotonic_time () - start) / G_USEC_PER_SEC);
  backup_view_leave (task);
  if (*command != '\0')
    return is_saved && backup_task_succeed (task, "%s", _ ("The command has made a backup."));
  /* The stale lock of a lost node may be the cause, and would also keep a bad snapshot from being marked. */
  if (!is_saved)
    backup_restic_run (task, CLUSTER_ARGV ("unlock"), NULL);
  if (!is_saved && id != NULL && !mark_incomplete (task, id))
    g_prefix_error (error, _ ("Do not use the backup %.8s. "), id);
  if (!is_saved)
    return FALSE;
  prune (task, backups);
  g_variant_dict_insert (task->status, "id", "s", id);
  return backup_task_succeed (task, _ ("Saved the backup %.8s."), id);
}

gboolean
backup_save_exec (BackupTask *task, GError **error)
{
  const char **argv = backup_task_list_texts (task, task->input, "command");

  if (*argv == NULL)
    return backup_fail (error, CLUSTER_ERROR_INVALID_ARGUMENT, "%s", _ ("Name a command"));
  return run_command (task, argv, error);
}
