/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <fcntl.h>
#include <glib/gi18n-lib.h>
#include <json-glib/json-glib.h>

#include "backup-catalog.h"
#include "backup-machine.h"
#include "backup-restic.h"
#include "backup-room.h"
#include "cluster-excerpt.h"
#include "cluster-secret.h"

#define MANIFEST_FORMAT 1
#define EXIT_INCOMPLETE 3
#define COMPLAINT_BYTES_MAX 600
/* restic waits for ever for a server that has stopped answering, and 0.18 tries a closed port for 15 minutes. */
#define STALL_MINUTES 30
#define BRIEF_STALL_MINUTES 1
#define BRIEF_COMMANDS CLUSTER_ARGV ("cat", "init", "list", "snapshots", "unlock")
#define STALL_BYTES 4096
#define TAIL_SIZE 16384

typedef struct
{
  BackupTask *task;
  GCancellable *stalled;
  const char *activity; /* (nullable) */
  const char *output;   /* (nullable): the file that gets the lines of `backup` */
  guint64 bytes;        /* that a restore will write */
  guint64 read_bytes;
  guint read_at_ms;
  guint stall_minutes;
  int exit_code;
  const char *complaint; /* its standard error, as one line */
} Watch;

static guint64
read_counter (int pid, const char *name)
{
  g_autofree char *path = g_strdup_printf ("/proc/%d/io", pid), *text = NULL;
  const char *line = g_file_get_contents (path, &text, NULL, NULL) ? strstr (text, name) : NULL;

  return line != NULL ? g_ascii_strtoull (line + strlen (name), NULL, 10) : 0;
}

static char *
read_tail (const char *path)
{
  char *text = g_malloc0 (TAIL_SIZE + 1);
  int fd = open (path, O_RDONLY | O_CLOEXEC);
  off_t size = fd >= 0 ? lseek (fd, 0, SEEK_END) : 0;

  if (fd >= 0 && pread (fd, text, TAIL_SIZE, MAX (size - TAIL_SIZE, 0)) < 0)
    *text = '\0';
  if (fd >= 0)
    close (fd);
  return text;
}

static void
on_tick (int pid, guint waited_ms, gpointer data)
{
  Watch *watch = data;
  g_autofree char *tail = watch->output != NULL ? read_tail (watch->output) : NULL;
  guint64 read_bytes = read_counter (pid, "rchar:");
  double share = tail != NULL ? backup_catalog_find_number (tail, "percent_done") : -1;

  if (read_bytes > watch->read_bytes + STALL_BYTES)
    {
      watch->read_bytes = read_bytes;
      watch->read_at_ms = waited_ms;
    }
  else if (waited_ms - watch->read_at_ms > watch->stall_minutes * 60 * 1000)
    g_cancellable_cancel (watch->stalled);
  if (watch->bytes > 0)
    share = (double) read_counter (pid, "wchar:") / (double) watch->bytes;
  if (watch->activity != NULL)
    backup_task_show (watch->task, watch->activity, share < 0 ? -1 : (int) MIN (share * 100, 99));
}

static GStrv
build_environment (BackupTask *task, const char *password)
{
  /* A new cluster has no cache, and this one could hide damage in the repository from a rehearsal. */
  const char *cache =
    g_str_equal (task->verb, "test") ? backup_task_format (task, "%s/.cache", task->scratch) : BACKUP_CACHE;
  const char *fixed[][2] = {
    { "HOME", "/root" },
    { "RESTIC_CACHE_DIR", cache },
    { "RESTIC_PROGRESS_FPS", "1" },
    { "RESTIC_REPOSITORY", cluster_lookup_text (task->settings, "Repository") },
    { "RESTIC_PASSWORD", password },
  };
  GStrv environment = g_get_environ ();

  BACKUP_EACH_TEXT (entry, task, task->settings, "Environment")
  {
    g_auto (GStrv) parts = g_strsplit (*entry, "=", 2);

    if (g_strv_length (parts) == 2 && *parts[0] != '\0')
      environment = g_environ_setenv (environment, parts[0], parts[1], TRUE);
  }
  for (guint i = 0; i < G_N_ELEMENTS (fixed); i++)
    environment = g_environ_setenv (environment, fixed[i][0], fixed[i][1], TRUE);
  return environment;
}

/* Returns the strings that the JSONPath @expression finds in @json. */
static const char **
query (BackupTask *task, const char *json, const char *expression)
{
  g_autoptr (JsonNode) root = json_from_string (json, NULL);
  g_autoptr (JsonNode) found = root != NULL ? json_path_query (expression, root, NULL) : NULL;
  guint count = found != NULL ? json_array_get_length (json_node_get_array (found)) : 0;
  const char **texts = backup_task_keep (task, g_new0 (const char *, count + 1)), **next = texts;

  for (guint i = 0; i < count; i++)
    {
      JsonNode *node = json_array_get_element (json_node_get_array (found), i);

      if (json_node_get_value_type (node) == G_TYPE_STRING)
        *next++ = backup_task_keep (task, json_node_dup_string (node));
    }
  return texts;
}

/* With --json, restic also prints its errors as JSON. A URL in them can have a password. */
static const char *
summarize (BackupTask *task, const char *errors)
{
  g_autoptr (GRegex) regex = g_regex_new ("(://[^/:@ ]*:)[^/@ ]+@", 0, 0, NULL);
  g_auto (GStrv) lines = g_strsplit (errors, "\n", -1);
  g_autoptr (GString) text = g_string_new (NULL);
  g_autofree char *hidden = NULL;

  for (guint i = 0; lines[i] != NULL; i++)
    {
      const char *item = *query (task, lines[i], "$.item"), *said = *query (task, lines[i], "$..message");

      if (item != NULL)
        g_string_append_printf (text, "%s%s%s; ", item, said != NULL ? ": " : "", said != NULL ? said : "");
      else
        g_string_append_printf (text, "%s ", said != NULL ? said : lines[i]);
    }
  hidden = g_regex_replace (regex, g_strstrip (g_strdelimit (text->str, "\n\t", ' ')), -1, 0, "\\1***@", 0, NULL);
  return backup_task_keep (task, cluster_excerpt_bytes (hidden, COMPLAINT_BYTES_MAX));
}

static GStrv
build_command (const Watch *watch, const char *const *arguments)
{
  g_autoptr (GStrvBuilder) builder = g_strv_builder_new ();

  if (watch->output != NULL)
    g_strv_builder_add_many (builder, "sh", "-c", "exec \"$@\" >\"$0\"", watch->output, NULL);
  /* restic sends SIGHUP to the process of each lock with its own host name. After a reboot, that is another program. */
  if (g_str_equal (*arguments, "unlock"))
    g_strv_builder_add_many (builder, "unshare", "--uts", "sh", "-c", "hostname \"$0\" && exec \"$@\"", BACKUP_TAG,
                             NULL);
  g_strv_builder_add (builder, "restic");
  g_strv_builder_addv (builder, (const char **) arguments);
  return g_strv_builder_end (builder);
}

static const char *
run (Watch *watch, const char *const *arguments, GError **error)
{
  BackupTask *task = watch->task;
  const char *password = backup_restic_resolve_password (task, cluster_lookup_text (task->settings, "Password"), error);
  g_autoptr (GCancellable) stalled = g_cancellable_new ();
  g_auto (GStrv) argv = build_command (watch, arguments),
                 environment = password != NULL ? build_environment (task, password) : NULL;
  g_auto (ClusterRunResult) result = { .exit_code = -1 };
  g_autoptr (GError) cause = NULL;

  if (password == NULL)
    return NULL;
  watch->stalled = stalled;
  watch->stall_minutes = g_strv_contains (BRIEF_COMMANDS, *arguments) ? BRIEF_STALL_MINUTES : STALL_MINUTES;
  watch->read_bytes = watch->read_at_ms = 0;
  if (*cluster_lookup_text (task->settings, "Repository") == '\0' || *password == '\0')
    backup_fail (&cause, CLUSTER_ERROR_INVALID_ARGUMENT, "%s",
                 _ ("No repository is known. Name one with --repository and --password"));
  else if (!backup_machine_has_program ("restic"))
    backup_fail (&cause, CLUSTER_ERROR_NOT_FOUND, _ ("Node “%s” lacks restic. Run there: apt install restic"),
                 g_get_host_name ());
  else
    backup_task_run (task,
                     &(ClusterRun){ .argv = (const char *const *) argv,
                                    .name = "restic",
                                    .environment = (const char *const *) environment,
                                    .quote = CLUSTER_RUN_QUOTE_NOTHING,
                                    .cancellable = stalled,
                                    .tick = on_tick,
                                    .tick_data = watch },
                     &result, &cause);
  watch->exit_code = result.exit_code;
  watch->complaint = result.has_started && !task->is_interrupted ? summarize (task, result.errors) : "";
  if (cause == NULL)
    return backup_task_keep (task, g_steal_pointer (&result.output));
  if (g_cancellable_is_cancelled (stalled))
    {
      g_clear_error (&cause);
      backup_fail (&cause, CLUSTER_ERROR_TIMED_OUT, _ ("The repository has not answered for %u min"),
                   watch->stall_minutes);
    }
  g_set_error (error, cause->domain, cause->code, "%s%s%s", cause->message, *watch->complaint != '\0' ? ": " : "",
               watch->complaint);
  return NULL;
}

static const char *
list_ids (BackupTask *task, const char *kind, GError **error)
{
  return run (&(Watch){ task }, CLUSTER_ARGV ("list", kind, "--no-lock", "--quiet"), error);
}

/* For the commands that take a lock, because restic also respects a stale one. */
static const char *
run_with_lock (Watch *watch, const char *const *arguments, GError **error)
{
  g_autoptr (GError) cause = NULL;
  const char *output = run (watch, arguments, &cause), *locks = NULL, *left = NULL;

  if (output == NULL && watch->exit_code > 0 && watch->exit_code != EXIT_INCOMPLETE)
    locks = list_ids (watch->task, "locks", NULL);
  if (locks != NULL && *locks != '\0' && run (&(Watch){ watch->task }, CLUSTER_ARGV ("unlock"), NULL) != NULL)
    left = list_ids (watch->task, "locks", NULL);
  if (left != NULL && strlen (left) < strlen (locks))
    {
      g_clear_error (&cause);
      output = run (watch, arguments, &cause);
    }
  if (output == NULL)
    g_set_error_literal (error, CLUSTER_ERROR, left != NULL && *left != '\0' ? CLUSTER_ERROR_BUSY : cause->code,
                         cause->message);
  return output;
}

/* restic 0.18 only complains if a snapshot cannot be removed, and exits with 0. */
static gboolean
check_forgotten (const Watch *watch, const char *const *ids, GError **error)
{
  const char *left = *watch->complaint != '\0' && *ids != NULL ? list_ids (watch->task, "snapshots", error) : "";

  for (guint i = 0; left != NULL && ids[i] != NULL; i++)
    if (strstr (left, ids[i]) != NULL)
      return backup_fail (error, CLUSTER_ERROR_FAILED, "%s", watch->complaint);
  return left != NULL;
}

/* Returns the name of the group in the repository, which a renamed group keeps. */
static const char *
get_saved_name (BackupTask *task)
{
  const char *series = cluster_lookup_text (task->settings, "Series");

  return *series != '\0' ? backup_task_keep (task, backup_series_dup_group (series)) : task->group;
}

/* restic leaves out a snapshot that it cannot read, and exits with 0. That one may be the newest. */
static GVariant *
list_backups (BackupTask *task, gboolean needs_all, GError **error)
{
  Watch watch = { task };
  const char *json, *ids = "";
  g_auto (GStrv) lines = NULL;

  backup_task_show (task, _ ("Reading the repository"), -1);
  json = run (&watch, CLUSTER_ARGV ("snapshots", "--json", "--no-lock"), error);
  if (json == NULL || (*watch.complaint != '\0' && (ids = list_ids (task, "snapshots", error)) == NULL))
    return NULL;
  lines = g_strsplit (ids, "\n", -1);
  for (char **id = lines; *id != NULL; id++)
    if (strstr (json, *id) == NULL)
      {
        const char *message = backup_task_format (
          task, _ ("The backup %.8s cannot be read (%s). Name another with --id"), *id, watch.complaint);

        if (needs_all && !backup_fail (error, CLUSTER_ERROR_FAILED, "%s", message))
          return NULL;
        backup_task_add (task, "warnings", "%s", message);
      }
  return backup_task_hold (task, backup_catalog_read (json, get_saved_name (task), error));
}

GVariant *
backup_restic_apply_input (BackupTask *task)
{
  GVariant *changes = backup_task_get_map (task, task->input, "settings", "a{sv}");
  const char *repository = cluster_lookup_text (changes, "Repository");

  /* Another repository gets nothing of this one. */
  if (*repository != '\0' && !g_str_equal (repository, cluster_lookup_text (task->settings, "Repository")))
    changes = backup_task_merge (
      task,
      backup_task_hold (task, g_variant_new_parsed ("{'Password': <''>, 'Series': <''>, 'Environment': <@as []>}")),
      changes);
  return backup_task_merge (task, task->settings, changes);
}

const char *
backup_restic_resolve_password (BackupTask *task, const char *password, GError **error)
{
  return g_str_has_prefix (password, "secret:")
           ? backup_task_keep (task, cluster_secret_read (CLUSTER_SECRET_FOLDER, password + strlen ("secret:"), error))
           : password;
}

const char *
backup_restic_run (BackupTask *task, const char *const *arguments, GError **error)
{
  return run (&(Watch){ task }, arguments, error);
}

GVariant *
backup_restic_list (BackupTask *task, GError **error)
{
  return list_backups (task, FALSE, error);
}

GVariant *
backup_restic_choose (BackupTask *task, GError **error)
{
  GVariant *backups = list_backups (task, *cluster_lookup_text (task->input, "id") == '\0', error), *backup = NULL;
  gint64 at = G_MAXINT64;

  g_variant_lookup (task->input, "at", "x", &at);
  if (backups != NULL)
    backup = backup_task_hold (task, backup_catalog_choose (backups, cluster_lookup_text (task->settings, "Series"),
                                                            cluster_lookup_text (task->input, "id"), at, error));
  if (backup == NULL)
    return NULL;
  g_variant_dict_insert_value (task->status, "backup", backup);
  if (!cluster_lookup_flag (backup, "complete"))
    backup_task_add (task, "warnings", "%s", _ ("This backup is incomplete"));
  return backup;
}

GVariant *
backup_restic_parse_manifest (BackupTask *task, const char *text, GError **error)
{
  GVariant *manifest = backup_task_hold (task, g_variant_parse (G_VARIANT_TYPE_VARDICT, text, NULL, NULL, error));
  guint format = 0;

  if (manifest == NULL || (g_variant_lookup (manifest, "format", "u", &format) && format == MANIFEST_FORMAT))
    return manifest;
  backup_fail (error, CLUSTER_ERROR_INCOMPATIBLE, "%s",
               _ ("A later release has made this backup. Upgrade, or restore its files with --to"));
  return NULL;
}

GVariant *
backup_restic_read_manifest (BackupTask *task, GVariant *backup, GError **error)
{
  const char *text = backup_restic_run (
    task, CLUSTER_ARGV ("dump", "--no-lock", "--quiet", cluster_lookup_text (backup, "id"), (BACKUP_MANIFEST)), error);

  return text != NULL ? backup_restic_parse_manifest (task, text, error) : NULL;
}

gboolean
backup_restic_check_room (BackupTask *task, GVariant *backup, const char *directory, guint64 *bytes, GError **error)
{
  const char *id = cluster_lookup_text (backup, "id"), *series = cluster_lookup_text (backup, "series"), *json;
  GVariant *size = backup_room_recall (task, series);

  /* A backup counts each name of a hard link, so only a measurement refuses a restore. */
  if (size != NULL && g_str_has_prefix (id, cluster_lookup_text (size, "id"))
      && backup_room_check (task, size, directory, bytes, NULL))
    return TRUE;
  json = backup_restic_run (task, CLUSTER_ARGV ("stats", "--json", "--no-lock", id), error);
  if (json == NULL)
    return FALSE;
  size = backup_room_remember (task, series, id, backup_catalog_find_number (json, "total_size"),
                               backup_catalog_find_number (json, "total_file_count"));
  return backup_room_check (task, size, directory, bytes, error);
}

gboolean
backup_restic_save (BackupTask *task, const GPtrArray *paths, const char *parent, const char **id, GError **error)
{
  const char *list = backup_task_format (task, "%s/paths", task->directory);
  Watch watch = { task, .activity = _ ("Saving the files"),
                  .output = backup_task_format (task, "%s/output", task->directory) };
  g_autoptr (GStrvBuilder) builder = g_strv_builder_new ();
  g_autoptr (GString) text = g_string_new (NULL);
  g_auto (GStrv) arguments = NULL;
  g_autofree char *tail = NULL;
  gboolean is_done;

  for (guint i = 0; i < paths->len; i++)
    g_string_append_len (text, paths->pdata[i], (gssize) strlen (paths->pdata[i]) + 1);
  g_strv_builder_add_many (builder, "backup", "--json", "--tag", BACKUP_TAG, "--host",
                           cluster_lookup_text (task->settings, "Series"), "--files-from-raw", list, NULL);
  /* restic would look for a parent with the same paths, and read all files again if the list has changed. */
  if (parent != NULL)
    g_strv_builder_add_many (builder, "--parent", parent, NULL);
  BACKUP_EACH_TEXT (pattern, task, task->settings, "Exclude")
  g_strv_builder_add_many (builder, "--exclude", *pattern, NULL);
  /* A pattern such as *.sql must not leave out the dumps. */
  g_strv_builder_add_many (builder, "--exclude", "!" BACKUP_CONTENTS, NULL);
  arguments = g_strv_builder_end (builder);
  backup_task_show (task, watch.activity, 0);
  is_done = g_file_set_contents (list, text->str, (gssize) text->len, error)
            && run_with_lock (&watch, (const char *const *) arguments, error) != NULL;
  tail = read_tail (watch.output);
  unlink (watch.output);
  *id = backup_task_keep (task, backup_catalog_find_text (tail, "snapshot_id"));
  if (!is_done || *id == NULL)
    return is_done && backup_fail (error, CLUSTER_ERROR_FAILED, "%s", _ ("restic has not saved a snapshot"));
  g_variant_dict_insert (task->status, "bytes", "x",
                         (gint64) backup_catalog_find_number (tail, "total_bytes_processed"));
  g_variant_dict_insert (task->status, "unchanged-files", "x",
                         (gint64) backup_catalog_find_number (tail, "files_unmodified"));
  g_variant_dict_insert (
    task->status, "read-files", "x",
    (gint64) (backup_catalog_find_number (tail, "files_new") + backup_catalog_find_number (tail, "files_changed")));
  backup_room_remember (task, cluster_lookup_text (task->settings, "Series"), *id,
                        backup_catalog_find_number (tail, "total_bytes_processed"),
                        backup_catalog_find_number (tail, "total_files_processed"));
  return TRUE;
}

gboolean
backup_restic_forget (BackupTask *task, const char *id, GError **error)
{
  Watch watch = { task };

  return run_with_lock (&watch, CLUSTER_ARGV ("forget", "--quiet", id), error) != NULL
         && check_forgotten (&watch, CLUSTER_ARGV (id), error);
}

/* With `forget --prune`, restic 0.18 would also prune the data of the snapshots that it could not remove. */
gboolean
backup_restic_prune (BackupTask *task, const char *const *arguments, GError **error)
{
  Watch watch = { task };
  const char *json = run_with_lock (&watch, arguments, error);
  const char **ids = json != NULL ? query (task, json, "$[*].remove[*].id") : NULL;

  return ids != NULL && check_forgotten (&watch, ids, error)
         && (*ids == NULL || run_with_lock (&watch, CLUSTER_ARGV ("prune", "--quiet"), error) != NULL);
}

gboolean
backup_restic_restore (BackupTask *task,
                       GVariant *backup,
                       const char *const *paths,
                       const char *target,
                       guint64 bytes,
                       gboolean verifies,
                       GError **error)
{
  g_autoptr (GRegex) wildcard = g_regex_new ("[][*?\\\\]", 0, 0, NULL);
  Watch watch = { task, .activity = _ ("Restoring the files"), .bytes = bytes };
  g_autoptr (GStrvBuilder) builder = g_strv_builder_new ();
  g_auto (GStrv) arguments = NULL;

  g_strv_builder_add_many (builder, "restore", "--no-lock", "--quiet", "--target", target,
                           cluster_lookup_text (backup, "id"), verifies ? "--verify" : NULL, NULL);
  for (guint i = 0; paths[i] != NULL; i++)
    g_strv_builder_add_many (builder, "--include",
                             backup_task_keep (task, g_regex_replace (wildcard, paths[i], -1, 0, "\\\\\\0", 0, NULL)),
                             NULL);
  arguments = g_strv_builder_end (builder);
  backup_task_show (task, watch.activity, bytes > 0 ? 0 : -1);
  return run (&watch, (const char *const *) arguments, error) != NULL;
}
