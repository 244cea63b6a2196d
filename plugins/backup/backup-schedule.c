/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "backup-job.h"
#include "backup-machine.h"
#include "backup-schedule.h"
#include "cluster-error.h"
#include "cluster-lookup.h"
#include "cluster-resource-health.h"
#include "cluster-resource-state.h"
#include "cluster-shell.h"

/* A thread does the work, because backups must also run while the health checks pause. A run is recorded before it
 * begins, so it happens once in the cluster, and the next owner knows that it was interrupted. */

#define BUSY_POLL G_TIME_SPAN_SECOND
#define IDLE_POLL (5 * G_TIME_SPAN_SECOND)
/* A start of the group gets the machine to itself. */
#define SETTLE (5 * G_TIME_SPAN_SECOND)
#define ELAPSES_KEPT 16

struct BackupSchedule
{
  ClusterResource *resource;
  GThread *thread;
  GMutex wake_lock; /* guards the next four, and is never held for long */
  GCond wake;
  gboolean is_online;
  gboolean is_closing;
  gint64 look_at;

  GMutex lock; /* guards the rest */
  BackupRecord record;
  guint64 revision;
  gboolean is_loaded;
  gboolean is_unsaved;
  GHashTable *elapses; /* "TIME SCHEDULE" -> gint64 */
  char *schedule_error;
};

/* clang-format off */
const ClusterPropertySpec backup_properties[] = {
  { "Repository", "s", "''", 0, 0, NULL, NULL, 0, N_("The restic repository, such as sftp:vault:/backups/wiki") },
  { "Password", "s", "''", 0, 0, NULL, NULL, CLUSTER_PROPERTY_SECRET, N_("Password of the repository") },
  { "PasswordIsKept", "b", "false", 0, 0, NULL, NULL, 0, N_("A copy of the password exists outside the cluster") },
  { "Environment", "as", "@as []", 0, 0, NULL, NULL, 0, N_("Additional environment variables, each as NAME=VALUE") },
  { "Series", "s", "''", 0, 0, NULL, NULL, 0, N_("Name of these backups in the repository; restic calls it the host") },
  { "Command", "s", "''", 0, 0, NULL, NULL, 0, N_("Shell command that makes the backups from the snapshot, instead of restic") },
  { "External", "b", "false", 0, 0, NULL, NULL, 0, N_("Another tool makes the backups of this group") },
  { "Schedule", "s", "'00:30'", 0, 0, NULL, NULL, 0, N_("When to make a backup: a systemd calendar event, or “never”") },
  { "TestSchedule", "s", "'Sun *-*-01..07 04:30'", 0, 0, NULL, NULL, 0, N_("When to rehearse a restore: a systemd calendar event, or “never”") },
  { "Keep", "s", "'last=3,daily=7,weekly=4,monthly=12'", 0, 0, NULL, NULL, 0, N_("Which backups to keep; “all” suits an append-only repository") },
  { "Paths", "as", "@as []", 0, 0, NULL, NULL, 0, N_("Further files and directories to save") },
  { "Exclude", "as", "@as []", 0, 0, NULL, NULL, 0, N_("Patterns of restic for the files to leave out") },
  { "SnapshotSize", "s", "''", 0, 0, NULL, NULL, 0, N_("Room for the changes during a backup, such as 5G; if empty, a fifth of the volume") },
  { NULL },
};
/* clang-format on */

static gint64
get_now (void)
{
  return g_get_real_time () / G_USEC_PER_SEC;
}

static gboolean
has (BackupSchedule *self, const char *property)
{
  g_autofree char *text = cluster_resource_dup_string (self->resource, property);

  return text != NULL && *text != '\0';
}

static gboolean
makes (BackupSchedule *self, BackupKind kind)
{
  if (cluster_resource_get_boolean (self->resource, "External"))
    return FALSE;
  return has (self, "Command") ? kind == BACKUP_KIND_SAVE : has (self, "Repository");
}

static gint64
find_next (BackupKind kind, gint64 time, gpointer data)
{
  BackupSchedule *self = data;
  g_autofree char *schedule =
    cluster_resource_dup_string (self->resource, kind == BACKUP_KIND_SAVE ? "Schedule" : "TestSchedule");
  g_autofree char *key = g_strdup_printf ("%" G_GINT64_FORMAT " %s", time, schedule);
  const gint64 *known = g_hash_table_lookup (self->elapses, key);
  g_autoptr (GError) error = NULL;
  gint64 next;

  if (!makes (self, kind) || known != NULL)
    return makes (self, kind) ? *known : BACKUP_NEVER;
  if (g_hash_table_size (self->elapses) >= ELAPSES_KEPT)
    g_hash_table_remove_all (self->elapses);
  if (backup_machine_find_next (schedule, time, &next, &error))
    g_hash_table_insert (self->elapses, g_steal_pointer (&key), g_memdup2 (&next, sizeof next));
  else if (self->schedule_error == NULL)
    self->schedule_error = g_strdup (error->message);
  return next;
}

static gboolean
load (BackupSchedule *self, GError **error)
{
  g_autofree char *repository =
    cluster_resource_dup_string (self->resource, has (self, "Command") ? "Command" : "Repository");
  g_autoptr (GVariant) state = NULL;

  if (self->is_loaded && self->record.repository == g_str_hash (repository))
    return TRUE;
  state = cluster_resource_load_state (self->resource, &self->revision, NULL, error);
  if (state != NULL)
    backup_record_read (&self->record, state, g_str_hash (repository), get_now ());
  self->is_unsaved = FALSE;
  return self->is_loaded = state != NULL;
}

/* Fails if another node has saved meanwhile, which shows that this one no longer has the group. */
static gboolean
save (BackupSchedule *self, const BackupRecord *record, GError **error)
{
  g_autoptr (GVariant) stored = NULL;

  if (!cluster_resource_save_state (self->resource, backup_record_write (record), self->revision, error))
    return self->is_loaded = FALSE;
  self->record = *record;
  self->is_unsaved = FALSE;
  stored = cluster_resource_load_state (self->resource, &self->revision, NULL, NULL);
  self->is_loaded = stored != NULL;
  return TRUE;
}

/* Ends the runs whose jobs have ended. Returns the one that continues, if any, and its status. */
static const BackupRun *
follow (BackupSchedule *self, GVariant **progress)
{
  for (guint kind = 0; kind < BACKUP_N_KINDS; kind++)
    {
      BackupRun *run = &self->record.runs[kind];
      g_autoptr (GVariant) status = backup_run_is_open (run) ? backup_job_read_status (run->job, NULL) : NULL;

      if (status != NULL && !cluster_lookup_flag (status, "done"))
        {
          *progress = g_steal_pointer (&status);
          return run;
        }
      if (!backup_run_is_open (run))
        continue;
      backup_run_end (run, status, get_now ());
      self->is_unsaved = TRUE;
      if (*run->error == '\0')
        cluster_resource_log (self->resource, G_LOG_LEVEL_MESSAGE, "%s", cluster_lookup_text (status, "message"));
      else
        cluster_resource_log (self->resource, G_LOG_LEVEL_WARNING, "%s", run->error);
    }
  return NULL;
}

static char *
start (BackupSchedule *self, BackupKind kind, gboolean is_requested, GError **error)
{
  g_autofree char *job = backup_job_new_id ();
  BackupRecord next = self->record;
  g_autoptr (GError) cause = NULL;
  g_autoptr (GVariant) status = NULL;

  backup_run_begin (&next.runs[kind], job, is_requested, get_now ());
  if (!save (self, &next, error))
    return NULL;
  if (backup_job_start (
        job,
        backup_schedule_build_order (
          self->resource, backup_kind_get_verb (kind),
          g_variant_new_parsed ("{'least-bytes': <%x>}", backup_run_get_least_bytes (&next.runs[kind]))),
        &cause))
    return g_steal_pointer (&job);
  status = g_variant_ref_sink (g_variant_new_parsed ("{'error': <%s>}", cause->message));
  backup_run_end (&self->record.runs[kind], status, get_now ());
  self->is_unsaved = TRUE;
  g_propagate_error (error, g_steal_pointer (&cause));
  return NULL;
}

static void
report_figures (BackupSchedule *self, gboolean is_overdue, GVariant *progress)
{
  const BackupRun *backup = &self->record.runs[BACKUP_KIND_SAVE], *test = &self->record.runs[BACKUP_KIND_TEST];
  gint64 due = backup_record_get_due (&self->record, BACKUP_KIND_SAVE, get_now (), find_next, self);
  const struct
  {
    const char *name;
    gint64 value;
    gboolean is_known;
  } numbers[] = {
    { "last-backup-at", backup->succeeded, backup->succeeded != 0 },
    { "backup-seconds", backup->seconds, backup->succeeded != 0 },
    { "backup-bytes", backup->bytes, backup->bytes != 0 },
    { "next-backup-at", due, due != BACKUP_NEVER && !backup_run_is_open (backup) },
    { "last-test-at", test->succeeded, test->succeeded != 0 },
    { "restore-seconds", test->seconds, test->succeeded != 0 },
  };
  g_auto (GVariantDict) figures = G_VARIANT_DICT_INIT (NULL);
  int percent = 0;

  for (guint i = 0; i < G_N_ELEMENTS (numbers); i++)
    if (numbers[i].is_known)
      g_variant_dict_insert (&figures, numbers[i].name, "t", (guint64) numbers[i].value);
  g_variant_dict_insert (&figures, "backup-external", "b", !makes (self, BACKUP_KIND_SAVE));
  g_variant_dict_insert (&figures, "backup-failed", "b", *backup->error != '\0');
  g_variant_dict_insert (&figures, "backup-overdue", "b", is_overdue);
  g_variant_dict_insert (&figures, "test-failed", "b", *test->error != '\0');
  if (backup->ended != 0)
    g_variant_dict_insert (&figures, "backup-job", "s", backup->job);
  if (test->ended != 0)
    g_variant_dict_insert (&figures, "test-job", "s", test->job);
  if (progress != NULL)
    {
      g_variant_lookup (progress, "percent", "i", &percent);
      g_variant_dict_insert (&figures, backup_run_is_open (backup) ? "backup-percent" : "test-percent", "u",
                             (guint) MAX (percent, 0));
    }
  cluster_resource_set_figures (self->resource, g_variant_dict_end (&figures));
}

G_GNUC_PRINTF (5, 6)
static void
set_problem (BackupSchedule *self, const char *key, gboolean holds, const char *remedy, const char *format, ...)
{
  g_autofree char *message = NULL;
  va_list arguments;

  va_start (arguments, format);
  message = holds ? g_strdup_vprintf (format, arguments) : NULL;
  va_end (arguments);
  cluster_resource_set_degraded (self->resource, key, message, holds ? remedy : NULL);
}

static void
report (BackupSchedule *self, GVariant *progress)
{
  const BackupRun *backup = &self->record.runs[BACKUP_KIND_SAVE], *test = &self->record.runs[BACKUP_KIND_TEST];
  g_autofree char *group = cluster_shell_quote (cluster_resource_get_group_name (self->resource));
  g_autofree char *keep = cluster_resource_dup_string (self->resource, "Keep");
  g_autofree char *size = g_format_size_full ((guint64) backup->bytes, G_FORMAT_SIZE_IEC_UNITS);
  g_autofree char *earlier_size = g_format_size_full ((guint64) backup->earlier_bytes, G_FORMAT_SIZE_IEC_UNITS);
  gboolean saves = makes (self, BACKUP_KIND_SAVE), tests = makes (self, BACKUP_KIND_TEST);
  gboolean is_overdue = backup_record_is_overdue (&self->record, get_now (), find_next, self);

  set_problem (self, "backup-failed", saves && *backup->error != '\0', "run", _ ("The last backup has failed: %s"),
               backup->error);
  set_problem (self, "backup-overdue", is_overdue, "run", "%s", _ ("The backup is overdue"));
  set_problem (self, "backup-upkeep", tests && *backup->warning != '\0' && g_strcmp0 (keep, "all") != 0, NULL, "%s",
               backup->warning);
  set_problem (self, "backup-shrunk", tests && backup_run_has_shrunk (backup), NULL,
               _ ("The last backup has only %s, and an earlier one has %s, so no old backup is removed. If no data or "
                  "disk is missing, run: cluster backup run %s"),
               size, earlier_size, group);
  set_problem (self, "backup-doubt", saves && *backup->doubt != '\0', NULL, "%s", backup->doubt);
  set_problem (self, "backup-schedule", self->schedule_error != NULL, NULL, _ ("The schedule cannot be followed: %s"),
               self->schedule_error);
  set_problem (self, "test-failed", tests && *test->error != '\0', "test",
               _ ("The rehearsal of a restore has failed: %s"), test->error);
  set_problem (self, "backup-password", tests && !cluster_resource_get_boolean (self->resource, "PasswordIsKept"), NULL,
               _ ("The backups cannot be read without their password, which would be lost with the cluster. Keep a "
                  "copy elsewhere, and then run: cluster backup confirm %s"),
               group);
  /* They come last, because a client that sees its job in them expects the problems too. */
  report_figures (self, is_overdue, progress);
}

/* Returns whether a job is running. */
static gboolean
look (BackupSchedule *self)
{
  G_GNUC_UNUSED g_autoptr (GMutexLocker) locker = g_mutex_locker_new (&self->lock);
  g_autoptr (GVariant) progress = NULL;
  g_autofree char *job = NULL;

  if (!load (self, NULL))
    return FALSE;
  g_clear_pointer (&self->schedule_error, g_free);
  follow (self, &progress);
  if (self->is_unsaved)
    save (self, &self->record, NULL);
  for (guint kind = 0; kind < BACKUP_N_KINDS && progress == NULL && job == NULL && self->is_loaded; kind++)
    if (backup_record_get_due (&self->record, kind, get_now (), find_next, self) <= get_now ())
      job = start (self, kind, FALSE, NULL);
  report (self, progress);
  return progress != NULL || job != NULL;
}

/* The next owner records the end. */
static void
leave (BackupSchedule *self)
{
  G_GNUC_UNUSED g_autoptr (GMutexLocker) locker = g_mutex_locker_new (&self->lock);

  for (guint kind = 0; kind < BACKUP_N_KINDS; kind++)
    if (backup_run_is_open (&self->record.runs[kind]))
      backup_job_stop (self->record.runs[kind].job);
  self->record = (BackupRecord){ 0 };
  self->is_loaded = FALSE;
}

static gpointer
work (gpointer data)
{
  BackupSchedule *self = data;

  g_mutex_lock (&self->wake_lock);
  while (!self->is_closing || (!self->is_online && self->look_at != G_MAXINT64))
    {
      gboolean is_online = self->is_online, is_busy = FALSE;

      if (g_get_monotonic_time () < self->look_at)
        {
          g_cond_wait_until (&self->wake, &self->wake_lock,
                             MIN (self->look_at, g_get_monotonic_time () + G_TIME_SPAN_HOUR));
          continue;
        }
      self->look_at = G_MAXINT64;
      g_mutex_unlock (&self->wake_lock);
      if (is_online)
        is_busy = look (self);
      else
        leave (self);
      g_mutex_lock (&self->wake_lock);
      if (is_online)
        self->look_at = MIN (self->look_at, g_get_monotonic_time () + (is_busy ? BUSY_POLL : IDLE_POLL));
    }
  g_mutex_unlock (&self->wake_lock);
  return NULL;
}

BackupSchedule *
backup_schedule_new (ClusterResource *resource)
{
  BackupSchedule *self = g_new0 (BackupSchedule, 1);

  self->resource = resource;
  self->elapses = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, g_free);
  self->look_at = G_MAXINT64;
  return self;
}

void
backup_schedule_free (BackupSchedule *self)
{
  g_mutex_lock (&self->wake_lock);
  self->is_closing = TRUE;
  g_cond_signal (&self->wake);
  g_mutex_unlock (&self->wake_lock);
  g_clear_pointer (&self->thread, g_thread_join);
  g_hash_table_unref (self->elapses);
  g_free (self->schedule_error);
  g_free (self);
}

void
backup_schedule_set_online (BackupSchedule *self, gboolean is_online)
{
  G_GNUC_UNUSED g_autoptr (GMutexLocker) locker = g_mutex_locker_new (&self->wake_lock);

  if (is_online && self->thread == NULL)
    self->thread = g_thread_new ("backup", work, self);
  self->is_online = is_online;
  self->look_at = is_online ? g_get_monotonic_time () + SETTLE : 0;
  g_cond_signal (&self->wake);
}

void
backup_schedule_update (BackupSchedule *self)
{
  G_GNUC_UNUSED g_autoptr (GMutexLocker) locker = g_mutex_locker_new (&self->lock);
  g_autoptr (GVariant) progress = NULL;

  if (!self->is_loaded)
    return;
  follow (self, &progress);
  report (self, progress);
}

char *
backup_schedule_run (BackupSchedule *self, BackupKind kind, gboolean *is_busy, GError **error)
{
  G_GNUC_UNUSED g_autoptr (GMutexLocker) locker = g_mutex_locker_new (&self->lock);
  g_autoptr (GVariant) progress = NULL;
  const BackupRun *running;
  gboolean is_online;

  g_mutex_lock (&self->wake_lock);
  is_online = self->is_online;
  self->look_at = is_online ? 0 : self->look_at;
  g_cond_signal (&self->wake);
  g_mutex_unlock (&self->wake_lock);
  if (!is_online)
    backup_fail (error, CLUSTER_ERROR_INVALID_STATE, _ ("“%s” is not online on this node"),
                 cluster_resource_get_name (self->resource));
  else if (!makes (self, kind))
    backup_fail (error, CLUSTER_ERROR_INVALID_STATE, "%s", _ ("Another tool makes the backups of this group"));
  else if (load (self, error))
    {
      running = follow (self, &progress);
      *is_busy = running != NULL;
      return running != NULL ? g_strdup (running->job) : start (self, kind, TRUE, error);
    }
  return NULL;
}

GVariant *
backup_schedule_build_order (ClusterResource *resource, const char *verb, GVariant *input)
{
  g_auto (GVariantDict) settings = G_VARIANT_DICT_INIT (NULL);

  for (const ClusterPropertySpec *spec = backup_properties; spec->name != NULL; spec++)
    {
      g_autoptr (GVariant) value = resource != NULL
                                     ? cluster_resource_get_property (resource, spec->name)
                                     : g_variant_parse (G_VARIANT_TYPE (spec->type), spec->fallback, NULL, NULL, NULL);

      if (value != NULL)
        g_variant_dict_insert_value (&settings, spec->name, value);
    }
  return g_variant_new_parsed ("{'verb': <%s>, 'group': <%s>, 'resource': <%s>, 'settings': %v, 'input': %v}", verb,
                               resource != NULL ? cluster_resource_get_group_name (resource) : "",
                               resource != NULL ? cluster_resource_get_name (resource) : "",
                               g_variant_dict_end (&settings), input);
}
