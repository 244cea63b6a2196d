/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <fcntl.h>
#include <glib/gi18n-lib.h>
#include <sys/file.h>

#include "backup-bus.h"
#include "backup-catalog.h"
#include "backup-contents.h"
#include "backup-databases.h"
#include "backup-restic.h"
#include "backup-verbs.h"
#include "backup-view.h"
#include "mount-table.h"

/* Makes a backup, with restic or with the site's own program. */

/* What is being saved. */
typedef struct
{
  GVariant *manifest;
  GVariant *view;
  GPtrArray *paths;
  GPtrArray *databases;
} Source;

static void
source_clear (Source *self)
{
  g_clear_pointer (&self->paths, g_ptr_array_unref);
  g_clear_pointer (&self->databases, g_ptr_array_unref);
}

G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (Source, source_clear)

/* A volume has one snapshot. The lock ends with the process. */
static gboolean
take_turn (BackupTask *task, GVariant *group, GError **error)
{
  const char *path = backup_task_format (task, BACKUP_JOBS "/%s.lock", cluster_lookup_text (group, "Id"));
  int fd = open (path, O_RDWR | O_CREAT | O_CLOEXEC, 0600);

  backup_task_show (task, _ ("Waiting for another backup"), -1);
  if (fd < 0 || (!task->is_interrupted && flock (fd, LOCK_EX) != 0 && !task->is_interrupted))
    return backup_fail_on_path (error, path);
  return backup_task_check_wanted (task, error);
}

/* A volume can be inside another data directory. Its databases are on its snapshot. */
static void
find_databases (BackupTask *task, Source *source)
{
  BACKUP_EACH_ENTRY (data, task, source->manifest, "data")
  if (!g_str_equal (cluster_lookup_text (*data, "kind"), "volume"))
    backup_databases_find (task, cluster_lookup_text (*data, "path"), G_MAXINT, source->databases);
  BACKUP_EACH_ENTRY (data, task, source->manifest, "data")
  for (guint i = source->databases->len; i-- > 0;)
    if (g_str_equal (cluster_lookup_text (*data, "kind"), "volume")
        && mount_path_is_within (((BackupDatabase *) source->databases->pdata[i])->path,
                                 cluster_lookup_text (*data, "path")))
      g_ptr_array_remove_index (source->databases, i);
}

/* The output has two lines for each server that has refused. */
static gboolean
flush_redis (BackupTask *task, const Source *source, GError **error)
{
  g_autoptr (GStrvBuilder) builder = g_strv_builder_new ();
  g_auto (ClusterRunResult) result = { 0 };
  g_auto (GStrv) argv = NULL, lines = NULL;

  g_strv_builder_add_many (builder, BACKUP_DATABASE_PROGRAM, "flush", NULL);
  BACKUP_EACH_ENTRY (data, task, source->manifest, "data")
  g_strv_builder_add (builder, cluster_lookup_text (*data, "path"));
  argv = g_strv_builder_end (builder);
  if (!backup_task_run (task, &(ClusterRun){ .argv = (const char *const *) argv }, &result, error))
    return FALSE;
  lines = g_strsplit (result.output, "\n", -1);
  for (char **line = lines; line[0] != NULL && line[1] != NULL; line += 2)
    backup_task_add (task, "doubts",
                     _ ("The backup lacks the latest writes of Redis in %s, which has not saved them: %s. Give that "
                        "server the setting “appendonly yes”"),
                     line[0], line[1]);
  return TRUE;
}

static gboolean
copy_databases (BackupTask *task, Source *source, GError **error)
{
  GVariantBuilder dumped = G_VARIANT_BUILDER_INIT (G_VARIANT_TYPE_STRING_ARRAY);

  backup_task_show (task, _ ("Copying the databases"), -1);
  BACKUP_EACH_ENTRY (dump, task, source->manifest, "dumps")
  if (!backup_task_call (
        task,
        CLUSTER_ARGV ((BACKUP_DATABASE_PROGRAM), "dump", backup_contents_get_version (task, *dump),
                      cluster_lookup_text (*dump, "instance"),
                      backup_task_format (task, BACKUP_CONTENTS "/%s", cluster_lookup_text (*dump, "file"))),
        error))
    return FALSE;
  if (!flush_redis (task, source, error))
    return FALSE;
  find_databases (task, source);
  if (!backup_databases_copy (task, source->databases, backup_task_format (task, "%s/copies", task->scratch),
                              source->paths, error))
    return FALSE;
  for (guint i = 0; i < source->databases->len; i++)
    {
      const BackupDatabase *database = source->databases->pdata[i];

      if (database->failure == NULL && g_str_equal (database->kind, "mariadb"))
        g_variant_builder_add (&dumped, "s", backup_task_format (task, "%s", database->path));
    }
  source->manifest = backup_task_merge (task, source->manifest,
                                        g_variant_new_parsed ("{'mariadb': %v}", g_variant_builder_end (&dumped)));
  return TRUE;
}

/* The databases come first, so that the files have everything that a database refers to. */
static gboolean
prepare (BackupTask *task, Source *source, GError **error)
{
  GVariant *group = backup_bus_get_group (task, TRUE, error);

  if (group == NULL || !take_turn (task, group, error)
      || (source->manifest = backup_contents_survey (task, group, error)) == NULL)
    return FALSE;
  source->databases = g_ptr_array_new ();
  source->paths = backup_contents_list_paths (task, source->manifest);
  g_ptr_array_add (source->paths, (char *) BACKUP_CONTENTS);
  return backup_view_open (backup_task_format (task, "%s/contents", task->scratch), error)
         && copy_databases (task, source, error) && backup_write_dictionary (BACKUP_MANIFEST, source->manifest, error)
         && g_file_set_contents (BACKUP_CONTENTS "/group.conf", cluster_lookup_text (source->manifest, "definition"),
                                 -1, error)
         && (source->view = backup_view_enter (task, source->manifest, error)) != NULL;
}

/* An invalid snapshot explains the errors that it has caused, so its message replaces theirs. */
static gboolean
judge (BackupTask *task, const Source *source, GError *cause, GError **error)
{
  if (!task->is_interrupted && !backup_view_check (task, source->manifest, source->view, error))
    return FALSE;
  if (cause != NULL)
    g_propagate_error (error, g_error_copy (cause));
  return cause == NULL && backup_databases_check (task, source->databases, error);
}

static gboolean
run_command (BackupTask *task, const char *const *argv, GError **error)
{
  g_auto (Source) source = { 0 };
  g_auto (GStrv) environment = g_get_environ ();
  g_auto (ClusterRunResult) result = { 0 };
  g_autoptr (GError) cause = NULL;

  if (!prepare (task, &source, error))
    return FALSE;
  g_ptr_array_add (source.paths, NULL);
  environment = g_environ_setenv (environment, "CLUSTER_BACKUP_PATHS",
                                  backup_task_keep (task, g_strjoinv ("\n", (char **) source.paths->pdata)), TRUE);
  environment = g_environ_setenv (
    environment, "CLUSTER_BACKUP_EXCLUDE",
    backup_task_keep (task, g_strjoinv ("\n", (char **) backup_databases_list_journals (task, source.databases))),
    TRUE);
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
  return judge (task, &source, cause, error);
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
        if (!backup_restic_forget (task, ids[j], error))
          return FALSE;
    }
  return backup_restic_prune (task, arguments, error);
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
 * lost node can have one. A backup that has shrunk must not displace those that have the data. */
static void
prune (BackupTask *task, GVariant *backups)
{
  g_auto (GStrv) rules = g_strsplit (cluster_lookup_text (task->settings, "Keep"), ",", -1), arguments = NULL;
  g_autoptr (GStrvBuilder) builder = g_strv_builder_new ();
  g_autoptr (GError) error = NULL;
  gint64 bytes = 0, least = 0;

  g_variant_lookup (task->input, "least-bytes", "x", &least);
  g_variant_dict_lookup (task->status, "bytes", "x", &bytes);
  if (bytes < least || g_strv_contains ((const char *const *) rules, "all") || !backup_bus_load (task, NULL)
      || !is_every_node_up (task))
    return;
  g_strv_builder_add_many (builder, "forget", "--json", "--quiet", "--group-by=host", "--tag", BACKUP_TAG, "--host",
                           cluster_lookup_text (task->settings, "Series"), NULL);
  for (guint i = 0; rules[i] != NULL; i++)
    g_strv_builder_add (builder, backup_task_format (task, "--keep-%s", rules[i]));
  arguments = g_strv_builder_end (builder);
  backup_task_show (task, _ ("Removing old backups"), -1);
  /* Another program's lock is no fault, and the next backup tries again. */
  if (forget (task, backups, (const char *const *) arguments, &error) || task->is_interrupted
      || g_error_matches (error, CLUSTER_ERROR, CLUSTER_ERROR_BUSY))
    return;
  g_variant_dict_insert (
    task->status, "warning", "s",
    backup_task_format (
      task,
      _ ("Old backups cannot be removed: %s. If the repository is append-only, run: cluster backup set %s --keep=all"),
      error->message, backup_task_quote (task, task->group)));
}

/* No pattern of the user may exclude a dump. */
static void
exclude_journals (BackupTask *task, const Source *source)
{
  g_autoptr (GRegex) wildcard = g_regex_new ("[][*?\\\\]", 0, 0, NULL);
  g_autoptr (GRegex) other = g_regex_new ("\\x{fffd}", 0, 0, NULL);
  GVariantBuilder patterns = G_VARIANT_BUILDER_INIT (G_VARIANT_TYPE_STRING_ARRAY);

  BACKUP_EACH_TEXT (pattern, task, task->settings, "Exclude")
  g_variant_builder_add (&patterns, "s", *pattern);
  if (*backup_task_list_texts (task, task->settings, "Exclude") != NULL)
    {
      g_variant_builder_add (&patterns, "s", "!cluster-backup.sql");
      g_variant_builder_add (&patterns, "s", "!" BACKUP_CONTENTS);
    }
  for (const char **path = backup_databases_list_journals (task, source->databases); *path != NULL; path++)
    {
      g_autofree char *escaped =
        g_regex_replace (wildcard, backup_task_format (task, "%s", *path), -1, 0, "\\\\\\0", 0, NULL);

      /* A byte that is not UTF-8 has become a replacement character. */
      g_variant_builder_add_value (
        &patterns, g_variant_new_take_string (g_regex_replace_literal (other, escaped, -1, 0, "?", 0, NULL)));
    }
  task->settings = backup_task_merge (task, task->settings,
                                      g_variant_new_parsed ("{'Exclude': %v}", g_variant_builder_end (&patterns)));
}

static gboolean
save (BackupTask *task, GVariant *backups, const char **id, GError **error)
{
  const char *series = cluster_lookup_text (task->settings, "Series");
  GVariant *parent;
  g_auto (Source) source = { 0 };
  g_autoptr (GError) cause = NULL;

  if (backups != NULL && *series == '\0')
    return backup_fail (error, CLUSTER_ERROR_INVALID_STATE,
                        _ ("The backups have no name yet. Run: cluster backup set %s"),
                        backup_task_quote (task, task->group));
  if (backups == NULL || !prepare (task, &source, error))
    return FALSE;
  parent = backup_task_hold (task, backup_catalog_choose (backups, series, "", G_MAXINT64, NULL));
  /* The files of another series are on another file system, where the same inode is another file. */
  if (parent != NULL && !g_str_equal (cluster_lookup_text (parent, "series"), series))
    parent = NULL;
  exclude_journals (task, &source);
  backup_restic_save (task, source.paths, parent != NULL ? cluster_lookup_text (parent, "id") : NULL, id, &cause);
  return judge (task, &source, cause, error);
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

gboolean
backup_save_plan (BackupTask *task, GError **error)
{
  gboolean is_exec = g_str_equal (task->verb, "exec");
  GVariant *group = backup_bus_get_group (task, TRUE, error), *manifest;

  if (group == NULL || (manifest = backup_contents_survey (task, group, error)) == NULL)
    return FALSE;
  if (!is_exec && cluster_lookup_flag (task->settings, "External"))
    return backup_fail (error, CLUSTER_ERROR_INVALID_STATE, "%s", _ ("Another tool makes the backups of this group"));
  backup_contents_describe (task, manifest);
  if (is_exec || *cluster_lookup_text (task->settings, "Command") != '\0')
    backup_task_add (task, "notes", _ ("Run your command as root on %s"),
                     cluster_lookup_text (backup_bus_get_local_node (task), "Name"));
  else
    backup_task_add (task, "notes", _ ("Keep these backups: %s"), cluster_lookup_text (task->settings, "Keep"));
  return backup_view_plan (task, manifest, error);
}
