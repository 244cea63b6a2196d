/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-error.h"
#include "cs-backup.h"
#include "cs-database-private.h"

/* A backup under way. */
typedef struct
{
  char *directory; /* (nullable): the usual one */
  gint64 time_us;
  guint64 applied; /* so far it must reach */
  guint kept;      /* 0: delete none */
  char *path;
  GError *error;
} BackupWork;

static void
backup_work_free (gpointer data)
{
  BackupWork *work = data;

  g_free (work->directory);
  g_free (work->path);
  g_clear_error (&work->error);
  g_free (work);
}

static void
backup_work (gpointer data)
{
  BackupWork *work = g_task_get_task_data (data);
  CsDatabase *self = g_task_get_source_object (data);

  if (self->file != NULL && self->file->last_index < work->applied)
    {
      g_set_error_literal (&work->error, CLUSTER_ERROR, CLUSTER_ERROR_STORAGE_FULL,
                           _("This node's disk is full, so its database lacks the latest changes. Free some space, or create the backup on another node"));
      return;
    }
  work->path = cs_backup_write (self->file, work->directory, work->time_us, &work->error);
  if (work->path != NULL && work->kept > 0)
    cs_backup_prune (self->directory, work->kept);
}

static void
backup_done (gpointer data)
{
  g_autoptr(GTask) task = data;
  BackupWork *work = g_task_get_task_data (task);

  if (work->path != NULL)
    g_task_return_pointer (task, g_steal_pointer (&work->path), g_free);
  else if (work->error->domain == CLUSTER_ERROR)
    g_task_return_error (task, g_steal_pointer (&work->error));
  else
    g_task_return_new_error (task, CLUSTER_ERROR, CLUSTER_ERROR_FAILED, _("The backup failed: %s"), work->error->message);
}

static void
run_backup (CsDatabase          *self,
            const char          *directory,
            guint                kept,
            GAsyncReadyCallback  callback,
            gpointer             user_data)
{
  g_autoptr(GTask) task = g_task_new (self, NULL, callback, user_data);
  BackupWork *work = g_new0 (BackupWork, 1);

  work->directory = g_strdup (directory);
  work->time_us = g_get_real_time ();
  work->kept = kept;
  g_task_set_task_data (task, work, backup_work_free);
  if (self->store == NULL || self->replica == NULL)
    {
      g_task_return_new_error (task, CLUSTER_ERROR, CLUSTER_ERROR_NOT_READY,
                               _("The cluster database is not open yet. Try again when the cluster service has started"));
      return;
    }
  work->applied = cs_replica_is_full (self->replica) ? cs_replica_get_applied (self->replica) : 0;
  cs_database_ask (self, backup_work, backup_done, g_steal_pointer (&task));
}

/**
 * cs_database_backup_async:
 * @self: an open database
 * @directory: (nullable): absolute path of a directory; %NULL: the folder of the automatic backups
 * @callback: told when it is there
 * @user_data: for @callback
 *
 * Writes a copy that holds everything acknowledged so far, and checks it. Commits wait meanwhile.
 */
void
cs_database_backup_async (CsDatabase          *self,
                          const char          *directory,
                          GAsyncReadyCallback  callback,
                          gpointer             user_data)
{
  run_backup (self, directory, 0, callback, user_data);
}

/**
 * cs_database_backup_finish:
 * @self: a database
 * @result: as the callback got it
 * @error: %CLUSTER_ERROR_INVALID_ARGUMENT: the directory cannot be written; %CLUSTER_ERROR_STORAGE_FULL: this disk lacks changes; %CLUSTER_ERROR_FAILED
 *
 * Returns: (transfer full): path of the copy, or %NULL
 */
char *
cs_database_backup_finish (CsDatabase    *self,
                           GAsyncResult  *result,
                           GError       **error)
{
  return g_task_propagate_pointer (G_TASK (result), error);
}

static GVariant *
render_backups (GPtrArray *backups)
{
  GVariantBuilder builder;

  g_variant_builder_init (&builder, G_VARIANT_TYPE ("aa{sv}"));
  for (guint i = 0; i < backups->len; i++)
    {
      const CsBackup *backup = backups->pdata[i];
      g_auto(GVariantDict) dict = G_VARIANT_DICT_INIT (NULL);

      if (!g_utf8_validate (backup->path, -1, NULL))
        continue;
      g_variant_dict_insert (&dict, "path", "s", backup->path);
      g_variant_dict_insert (&dict, "time", "t", (guint64) backup->time_us);
      g_variant_dict_insert (&dict, "revision", "t", backup->revision);
      g_variant_builder_add_value (&builder, g_variant_dict_end (&dict));
    }
  return g_variant_ref_sink (g_variant_builder_end (&builder));
}

static void
list_thread (GTask        *task,
             gpointer      source,
             gpointer      folder,
             GCancellable *cancellable)
{
  GError *error = NULL;
  g_autoptr(GPtrArray) backups = cs_backup_find (folder, &error);

  if (backups != NULL)
    g_task_return_pointer (task, render_backups (backups), (GDestroyNotify) g_variant_unref);
  else
    g_task_return_error (task, error);
}

/**
 * cs_database_list_backups_async:
 * @self: a database
 * @directory: (nullable): absolute path of a directory; %NULL: the folder of the automatic backups
 * @callback: told what is there
 * @user_data: for @callback
 *
 * Looks for backups. A directory may be one of a server that does not answer: nothing else waits for it.
 */
void
cs_database_list_backups_async (CsDatabase          *self,
                                const char          *directory,
                                GAsyncReadyCallback  callback,
                                gpointer             user_data)
{
  g_autoptr(GTask) task = g_task_new (self, NULL, callback, user_data);
  g_autofree char *usual = g_build_filename (self->directory, CS_BACKUP_FOLDER, NULL);

  if (directory == NULL && !g_file_test (usual, G_FILE_TEST_IS_DIR))
    {
      g_task_return_pointer (task, g_variant_ref_sink (g_variant_new_array (G_VARIANT_TYPE_VARDICT, NULL, 0)), (GDestroyNotify) g_variant_unref);
      return;
    }
  g_task_set_task_data (task, g_strdup (directory != NULL ? directory : usual), g_free);
  g_task_run_in_thread (task, list_thread);
}

/**
 * cs_database_list_backups_finish:
 * @self: a database
 * @result: as the callback got it
 * @error: %CLUSTER_ERROR_INVALID_ARGUMENT: the directory cannot be read
 *
 * Returns: (transfer full): aa{sv}: path s, time t, revision t, newest first; or %NULL
 */
GVariant *
cs_database_list_backups_finish (CsDatabase    *self,
                                 GAsyncResult  *result,
                                 GError       **error)
{
  return g_task_propagate_pointer (G_TASK (result), error);
}

static gboolean
note_newest (const char *key,
             GVariant   *value,
             guint64     revision,
             gpointer    user_data)
{
  guint64 *newest = user_data;

  *newest = MAX (*newest, revision);
  return TRUE;
}

/* Called when the database is open: whatever is newer than the newest automatic backup still has to go into one. */
void
cs_database_backup_begin (CsDatabase *self)
{
  g_autoptr(GPtrArray) backups = cs_backup_list (self->directory);
  CsBackup *newest = backups->len > 0 ? backups->pdata[0] : NULL;
  gint64 age = newest != NULL ? MAX (g_get_real_time () - newest->time_us, 0) : 0;

  self->backup_revision = newest != NULL ? newest->revision : 0;
  self->changed_revision = 0;
  cs_tree_visit (self->tree, "", note_newest, &self->changed_revision);
  self->backup_us = cs_database_clock_read ().monotonic_us - age;
}

/* Time (CLOCK_BOOTTIME) at which the next automatic backup is due; %G_MAXINT64: nothing changed since the last. */
gint64
cs_database_backup_get_due (CsDatabase *self)
{
  guint64 interval_ms = cs_database_get_setting (self, CS_DATABASE_KEY_BACKUP_INTERVAL, CS_DATABASE_BACKUP_INTERVAL_MS);

  if (self->is_backing_up || self->changed_revision <= self->backup_revision)
    return G_MAXINT64;
  return self->backup_us + (gint64) MIN (interval_ms, G_MAXUINT32) * 1000;
}

static void
automatic_backup_cb (GObject      *source,
                     GAsyncResult *result,
                     gpointer      user_data)
{
  CsDatabase *self = CS_DATABASE (source);
  g_autoptr(GError) error = NULL;
  g_autofree char *path = cs_database_backup_finish (self, result, &error);

  self->is_backing_up = FALSE;
  if (path == NULL)
    g_warning ("Automatic backup of the cluster database failed: %s", error->message);
  else
    g_info ("Created an automatic backup of the cluster database: %s", path);
  cs_database_pump (self, FALSE);
}

/* Makes the automatic backup that is due, if anything changed since the last. */
void
cs_database_backup_check (CsDatabase *self)
{
  gint64 now = cs_database_clock_read ().monotonic_us;

  if (now < cs_database_backup_get_due (self))
    return;
  self->is_backing_up = TRUE;
  self->backup_revision = self->changed_revision;
  self->backup_us = now;
  run_backup (self, NULL, cs_database_get_setting (self, CS_DATABASE_KEY_BACKUPS_KEPT, CS_DATABASE_BACKUPS_KEPT), automatic_backup_cb, NULL);
}
