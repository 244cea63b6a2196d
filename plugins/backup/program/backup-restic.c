/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <fcntl.h>
#include <glib/gi18n-lib.h>
#include <sys/statvfs.h>

#include "backup-catalog.h"
#include "backup-machine.h"
#include "backup-restic.h"
#include "cluster-secret.h"

#define CACHE "/var/cache/cluster-backup"
#define MANIFEST_FORMAT 1
#define GIB ((guint64) 1 << 30)
/* restic waits for ever for a server that has stopped answering. */
#define STALL_MS (30 * 60 * 1000)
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
  else if (waited_ms - watch->read_at_ms > STALL_MS)
    g_cancellable_cancel (watch->stalled);
  if (watch->bytes > 0)
    share = (double) read_counter (pid, "wchar:") / (double) watch->bytes;
  if (watch->activity != NULL)
    backup_task_show (watch->task, watch->activity, share < 0 ? -1 : (int) MIN (share * 100, 99));
}

static GStrv
build_environment (BackupTask *task, const char *password)
{
  const char *fixed[][2] = {
    { "HOME", "/root" },
    { "RESTIC_CACHE_DIR", CACHE },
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

/* A URL in restic's messages can have a password. */
static void
hide_passwords (GError *error)
{
  g_autoptr (GRegex) regex = g_regex_new ("(://[^/:@ ]*:)[^/@ ]+@", 0, 0, NULL);
  g_autofree char *message = error->message;

  error->message = g_regex_replace (regex, message, -1, 0, "\\1***@", 0, NULL);
}

static const char *
run (Watch *watch, const char *const *arguments, GError **error)
{
  BackupTask *task = watch->task;
  const char *password = backup_restic_resolve_password (task, cluster_lookup_text (task->settings, "Password"), error);
  g_autoptr (GStrvBuilder) builder = g_strv_builder_new ();
  g_autoptr (GCancellable) stalled = g_cancellable_new ();
  g_auto (GStrv) argv = NULL, environment = password != NULL ? build_environment (task, password) : NULL;
  g_auto (ClusterRunResult) result = { 0 };
  g_autoptr (GError) cause = NULL;

  if (password == NULL)
    return NULL;
  if (watch->output != NULL)
    g_strv_builder_add_many (builder, "sh", "-c", "exec \"$@\" >\"$0\"", watch->output, NULL);
  g_strv_builder_add (builder, "restic");
  g_strv_builder_addv (builder, (const char **) arguments);
  argv = g_strv_builder_end (builder);
  watch->stalled = stalled;
  if (*cluster_lookup_text (task->settings, "Repository") == '\0' || *password == '\0')
    backup_fail (error, CLUSTER_ERROR_INVALID_ARGUMENT, "%s",
                 _ ("No repository is known. Name one with --repository and --password"));
  else if (!backup_machine_has_program ("restic"))
    backup_fail (error, CLUSTER_ERROR_NOT_FOUND, _ ("Node “%s” lacks restic. Run there: apt install restic"),
                 g_get_host_name ());
  else if (backup_task_run (task,
                            &(ClusterRun){ .argv = (const char *const *) argv,
                                           .name = "restic",
                                           .environment = (const char *const *) environment,
                                           .cancellable = stalled,
                                           .tick = on_tick,
                                           .tick_data = watch },
                            &result, &cause))
    return backup_task_keep (task, g_steal_pointer (&result.output));
  else if (g_cancellable_is_cancelled (stalled))
    backup_fail (error, CLUSTER_ERROR_TIMED_OUT, "%s", _ ("The repository has not answered for 30 minutes"));
  else
    {
      hide_passwords (cause);
      g_propagate_error (error, g_steal_pointer (&cause));
    }
  return NULL;
}

/* Returns the name of the group in the repository, which a renamed group keeps. */
static const char *
get_saved_name (BackupTask *task)
{
  const char *series = cluster_lookup_text (task->settings, "Series");

  return *series != '\0' ? backup_task_keep (task, backup_series_dup_group (series)) : task->group;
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
  const char *json;

  backup_task_show (task, _ ("Reading the repository"), -1);
  json = backup_restic_run (task, CLUSTER_ARGV ("snapshots", "--json", "--no-lock"), error);
  return json != NULL ? backup_task_hold (task, backup_catalog_read (json, get_saved_name (task), error)) : NULL;
}

GVariant *
backup_restic_choose (BackupTask *task, GError **error)
{
  GVariant *backups = backup_restic_list (task, error), *backup = NULL;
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
backup_restic_read_manifest (BackupTask *task, GVariant *backup, GError **error)
{
  const char *text = backup_restic_run (
    task, CLUSTER_ARGV ("dump", "--no-lock", "--quiet", cluster_lookup_text (backup, "id"), (BACKUP_MANIFEST)), error);
  GVariant *manifest =
    text != NULL ? backup_task_hold (task, g_variant_parse (G_VARIANT_TYPE_VARDICT, text, NULL, NULL, error)) : NULL;
  guint format = 0;

  if (manifest == NULL || (g_variant_lookup (manifest, "format", "u", &format) && format == MANIFEST_FORMAT))
    return manifest;
  backup_fail (error, CLUSTER_ERROR_INCOMPATIBLE, "%s",
               _ ("A later release has made this backup. Upgrade, or restore its files with --to"));
  return NULL;
}

gboolean
backup_restic_check_room (BackupTask *task, GVariant *backup, const char *directory, guint64 *bytes, GError **error)
{
  const char *json =
    backup_restic_run (task, CLUSTER_ARGV ("stats", "--json", "--no-lock", cluster_lookup_text (backup, "id")), error);
  struct statvfs info;
  guint64 needed;

  if (json == NULL)
    return FALSE;
  while (statvfs (directory, &info) != 0 && !g_str_equal (directory, "/"))
    directory = backup_task_keep (task, g_path_get_dirname (directory));
  *bytes = (guint64) MAX (backup_catalog_find_number (json, "total_size"), 0);
  /* The machine's other programs keep some room. */
  needed = *bytes + (guint64) MAX (backup_catalog_find_number (json, "total_file_count"), 0) * info.f_frsize
           + MIN (info.f_blocks * info.f_frsize / 20, 10 * GIB);
  return needed <= info.f_bavail * info.f_frsize
         || backup_fail (
           error, CLUSTER_ERROR_STORAGE_FULL,
           _ ("The restore needs %s in %s, which has %s free. Free some space, or mount a larger file system there"),
           backup_task_format_size (task, needed), directory,
           backup_task_format_size (task, info.f_bavail * info.f_frsize));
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
  arguments = g_strv_builder_end (builder);
  backup_task_show (task, watch.activity, 0);
  is_done = g_file_set_contents (list, text->str, (gssize) text->len, error)
            && run (&watch, (const char *const *) arguments, error) != NULL;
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
  return TRUE;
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
