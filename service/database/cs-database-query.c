/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-error.h"
#include "cs-backup.h"
#include "cs-database-private.h"
#include "cs-inverse.h"
#include "cs-masked-changes.h"
#include "cs-query.h"
#include "cs-restore.h"

/* What is asked of the file: carried to the store's thread and back. */
typedef struct _Question Question;

struct _Question
{
  gpointer (*ask) (Question *question, GError **error); /* on the store's thread */
  GDestroyNotify free_result;
  CsDatabase *database; /* not owned: the task holds it */
  GVariant *options;
  guint64 revision;
  gint64 time_us;
  char *text;
  guint limit;
  CsDatabaseVisible visible;
  gpointer visible_data;

  gpointer result;
  GError *error;
};

static void
question_free (gpointer data)
{
  Question *question = data;

  g_clear_pointer (&question->options, g_variant_unref);
  g_free (question->text);
  g_clear_error (&question->error);
  if (question->result != NULL)
    question->free_result (question->result);
  g_free (question);
}

static void
ask_work (gpointer data)
{
  Question *question = g_task_get_task_data (data);

  question->result = question->ask (question, &question->error);
}

/* The library's own errors have no name on the bus. */
static GError *
translate (GError *error)
{
  gboolean is_full = g_error_matches (error, CS_SQL_ERROR, CS_SQL_ERROR_FULL) || g_error_matches (error, G_IO_ERROR, G_IO_ERROR_NO_SPACE);
  g_autoptr(GError) owned = error;

  if (error->domain == CLUSTER_ERROR)
    return g_steal_pointer (&owned);
  return g_error_new (CLUSTER_ERROR, is_full ? CLUSTER_ERROR_STORAGE_FULL : CLUSTER_ERROR_FAILED, "%s", error->message);
}

static void
ask_done (gpointer data)
{
  g_autoptr(GTask) task = data;
  Question *question = g_task_get_task_data (task);

  if (question->result == NULL)
    g_task_return_error (task, translate (g_steal_pointer (&question->error)));
  else
    g_task_return_pointer (task, g_steal_pointer (&question->result), question->free_result);
}

/* Behind everything that was acknowledged. */
static void
ask (CsDatabase          *self,
     Question            *question,
     GAsyncReadyCallback  callback,
     gpointer             user_data)
{
  g_autoptr(GTask) task = g_task_new (self, NULL, callback, user_data);

  question->database = self;
  g_task_set_task_data (task, question, question_free);
  if (self->store == NULL || self->replica == NULL)
    {
      g_task_return_new_error (task, CLUSTER_ERROR, CLUSTER_ERROR_NOT_READY,
                               _("The cluster database is not open yet. Try again when the cluster service has started"));
      return;
    }
  cs_database_ask (self, ask_work, ask_done, g_steal_pointer (&task));
}

static Question *
question_new (gpointer       (*function) (Question *question, GError **error),
              GDestroyNotify   free_result)
{
  Question *question = g_new0 (Question, 1);

  question->ask = function;
  question->free_result = free_result;
  return question;
}

static gpointer
ask_events (Question  *question,
            GError   **error)
{
  return cs_query_events (question->database->file, question->options, error);
}

/**
 * cs_database_events_async:
 * @self: an open database
 * @filter: (nullable): a{sv}: since t, until t, after t (id), limit u, object o, severity s (at least), kind s
 * @callback: told when it is read
 * @user_data: for @callback
 *
 * Reads recorded events, oldest first: with `after` the first ones behind it, else the last ones; 1000 when no limit is given.
 */
void
cs_database_events_async (CsDatabase          *self,
                          GVariant            *filter,
                          GAsyncReadyCallback  callback,
                          gpointer             user_data)
{
  Question *question = question_new (ask_events, (GDestroyNotify) g_variant_unref);

  question->options = filter != NULL ? g_variant_ref_sink (filter) : NULL;
  ask (self, question, callback, user_data);
}

/**
 * cs_database_events_finish:
 * @self: a database
 * @result: as the callback got it
 * @error: %CLUSTER_ERROR_INVALID_ARGUMENT: no such severity
 *
 * Returns: (transfer full): aa{sv}, or %NULL
 */
GVariant *
cs_database_events_finish (CsDatabase    *self,
                           GAsyncResult  *result,
                           GError       **error)
{
  return g_task_propagate_pointer (G_TASK (result), error);
}

static gpointer
ask_history (Question  *question,
             GError   **error)
{
  return cs_query_history (question->database->file, question->options, error);
}

/**
 * cs_database_history_async:
 * @self: an open database
 * @filter: (nullable): a{sv}: since t, until t, after t (revision), before t (revision), limit u, object o
 * @visible: (nullable): what may be shown; called on the main context
 * @visible_data: for @visible
 * @callback: told when it is read
 * @user_data: for @callback
 *
 * Reads the revisions of the configuration, newest first.
 */
void
cs_database_history_async (CsDatabase          *self,
                           GVariant            *filter,
                           CsDatabaseVisible    visible,
                           gpointer             visible_data,
                           GAsyncReadyCallback  callback,
                           gpointer             user_data)
{
  Question *question = question_new (ask_history, (GDestroyNotify) g_variant_unref);

  question->options = filter != NULL ? g_variant_ref_sink (filter) : NULL;
  question->visible = visible;
  question->visible_data = visible_data;
  ask (self, question, callback, user_data);
}

/* Like cs_database_history_finish(), with all secrets. */
GVariant *
cs_database_history_finish_unmasked (GAsyncResult  *result,
                                     GError       **error)
{
  return g_task_propagate_pointer (G_TASK (result), error);
}

static GVariant *
hide_change (Question *question,
             GVariant *change)
{
  const char *key = "";
  GVariantDict dict;

  g_variant_lookup (change, "key", "&s", &key);
  if (question->visible == NULL || question->visible (key, question->visible_data))
    return g_variant_ref (change);
  g_variant_dict_init (&dict, change);
  g_variant_dict_remove (&dict, "before");
  g_variant_dict_remove (&dict, "after");
  g_variant_dict_insert (&dict, "secret", "b", TRUE);
  return g_variant_ref_sink (g_variant_dict_end (&dict));
}

static GVariant *
hide_revision (Question *question,
               GVariant *revision)
{
  g_autoptr(GVariant) changes = g_variant_lookup_value (revision, "changes", G_VARIANT_TYPE ("aa{sv}"));
  GVariantBuilder builder;
  GVariantDict dict;

  g_variant_builder_init (&builder, G_VARIANT_TYPE ("aa{sv}"));
  for (gsize i = 0; i < g_variant_n_children (changes); i++)
    {
      g_autoptr(GVariant) change = g_variant_get_child_value (changes, i);
      g_autoptr(GVariant) shown = hide_change (question, change);

      g_variant_builder_add_value (&builder, shown);
    }
  g_variant_dict_init (&dict, revision);
  g_variant_dict_insert_value (&dict, "changes", cs_masked_changes_new (question->database->tree, g_variant_builder_end (&builder)));
  return g_variant_dict_end (&dict);
}

/**
 * cs_database_history_finish:
 * @self: a database
 * @result: as the callback got it
 * @error: %CLUSTER_ERROR_NOT_FOUND: no such object
 *
 * Returns: (transfer full): aa{sv}: revision t, time t, author s, host s, reason s, summary s, changes aa{sv} (key s, before v, after v;
 *   of a secret only key and `secret`); or %NULL
 */
GVariant *
cs_database_history_finish (CsDatabase    *self,
                            GAsyncResult  *result,
                            GError       **error)
{
  Question *question = g_task_get_task_data (G_TASK (result));
  g_autoptr(GVariant) revisions = cs_database_history_finish_unmasked (result, error);
  GVariantBuilder builder;

  if (revisions == NULL)
    return NULL;
  g_variant_builder_init (&builder, G_VARIANT_TYPE ("aa{sv}"));
  for (gsize i = 0; i < g_variant_n_children (revisions); i++)
    {
      g_autoptr(GVariant) revision = g_variant_get_child_value (revisions, i);

      g_variant_builder_add_value (&builder, hide_revision (question, revision));
    }
  return g_variant_ref_sink (g_variant_builder_end (&builder));
}

static gpointer
ask_changes (Question  *question,
             GError   **error)
{
  return cs_query_changes (question->database->file, question->revision, question->text, question->limit, error);
}

/**
 * cs_database_changes_since_async:
 * @self: an open database
 * @revision: the last one that is known
 * @key: (nullable): only at or below it
 * @limit: at most so many revisions; 0: 10000
 * @callback: told when it is read
 * @user_data: for @callback
 *
 * Reads which keys changed since.
 */
void
cs_database_changes_since_async (CsDatabase          *self,
                                 guint64              revision,
                                 const char          *key,
                                 guint                limit,
                                 GAsyncReadyCallback  callback,
                                 gpointer             user_data)
{
  Question *question = question_new (ask_changes, (GDestroyNotify) g_variant_unref);

  question->revision = revision;
  question->text = g_strdup (key);
  question->limit = limit;
  ask (self, question, callback, user_data);
}

/**
 * cs_database_changes_since_finish:
 * @self: a database
 * @result: as the callback got it
 * @error: %CLUSTER_ERROR_RESYNC: that far back it is not kept
 *
 * Returns: (transfer full): a(tas), oldest first, or %NULL
 */
GVariant *
cs_database_changes_since_finish (CsDatabase    *self,
                                  GAsyncResult  *result,
                                  GError       **error)
{
  return g_task_propagate_pointer (G_TASK (result), error);
}

static gpointer
ask_state_at (Question  *question,
              GError   **error)
{
  return cs_query_state_at (question->database->file, question->time_us, &question->revision, error);
}

/**
 * cs_database_state_at_async:
 * @self: an open database
 * @revision: which one; 0: by time
 * @time_us: the last revision up to then, microseconds UTC
 * @callback: told when it is made
 * @user_data: for @callback
 *
 * Makes the tree as it was.
 */
void
cs_database_state_at_async (CsDatabase          *self,
                            guint64              revision,
                            gint64               time_us,
                            GAsyncReadyCallback  callback,
                            gpointer             user_data)
{
  Question *question = question_new (ask_state_at, (GDestroyNotify) cs_tree_free);

  question->revision = revision;
  question->time_us = time_us;
  ask (self, question, callback, user_data);
}

/**
 * cs_database_state_at_finish:
 * @self: a database
 * @result: as the callback got it
 * @revision: (out) (optional): which revision it is
 * @error: %CLUSTER_ERROR_RESYNC: that far back it is not kept
 *
 * Returns: (transfer full): the tree, or %NULL. Values that changed since carry @revision as theirs
 */
CsTree *
cs_database_state_at_finish (CsDatabase    *self,
                             GAsyncResult  *result,
                             guint64       *revision,
                             GError       **error)
{
  Question *question = g_task_get_task_data (G_TASK (result));

  if (revision != NULL)
    *revision = question->revision;
  return g_task_propagate_pointer (G_TASK (result), error);
}

/* Joins the differences of the revisions, oldest first. The summary of the oldest goes to @question. */
static gpointer
ask_difference (Question  *question,
                GError   **error)
{
  g_auto(GVariantBuilder) all = G_VARIANT_BUILDER_INIT (G_VARIANT_TYPE ("a(smvmv)"));
  gsize n_earlier = 0;
  const guint64 *earlier = question->options != NULL ? g_variant_get_fixed_array (question->options, &n_earlier, sizeof (guint64)) : NULL;

  for (gsize i = 0; i <= n_earlier; i++)
    {
      g_autoptr(GVariant) difference = cs_query_difference (question->database->file, i < n_earlier ? earlier[i] : question->revision,
                                                            i == 0 ? &question->text : NULL, error);

      if (difference == NULL)
        return NULL;
      for (gsize j = 0; j < g_variant_n_children (difference); j++)
        {
          g_autoptr(GVariant) change = g_variant_get_child_value (difference, j);

          g_variant_builder_add_value (&all, change);
        }
    }
  return g_variant_ref_sink (g_variant_builder_end (&all));
}

/**
 * cs_database_undo_async:
 * @self: an open database
 * @revision: the one to undo
 * @earlier: (nullable): `at`, earlier revisions to undo with it, oldest first
 * @callback: told when it is made
 * @user_data: for @callback
 *
 * Makes the inverse of a revision. Nothing is submitted yet.
 */
void
cs_database_undo_async (CsDatabase          *self,
                        guint64              revision,
                        GVariant            *earlier,
                        GAsyncReadyCallback  callback,
                        gpointer             user_data)
{
  Question *question = question_new (ask_difference, (GDestroyNotify) g_variant_unref);

  question->options = earlier != NULL ? g_variant_ref_sink (earlier) : NULL;
  question->revision = revision;
  ask (self, question, callback, user_data);
}

/**
 * cs_database_undo_finish:
 * @self: a database
 * @result: as the callback got it
 * @error: %CLUSTER_ERROR_CONFLICT: something was changed again since, with the keys; %CLUSTER_ERROR_NOT_FOUND: no such revision
 *
 * Returns: (transfer full): the transaction, with conditions that nothing touches those keys meanwhile, and the summary of the oldest revision; or %NULL
 */
CsTransaction *
cs_database_undo_finish (CsDatabase    *self,
                         GAsyncResult  *result,
                         GError       **error)
{
  Question *question = g_task_get_task_data (G_TASK (result));
  g_autoptr(GVariant) difference = g_task_propagate_pointer (G_TASK (result), error);
  g_autoptr(CsTransaction) undo = difference != NULL ? cs_inverse_of_difference (self->tree, question->revision, difference, error) : NULL;

  if (undo == NULL || !cs_restore_adapt_undo (self->tree, undo, error))
    return NULL;
  undo->summary = g_steal_pointer (&question->text);
  return g_steal_pointer (&undo);
}

static gpointer
ask_backup_tree (Question  *question,
                 GError   **error)
{
  return cs_backup_read (question->text, question->database->directory, error);
}

/**
 * cs_database_restore_async:
 * @self: an open database
 * @path: of a backup
 * @callback: told when it is read
 * @user_data: for @callback
 *
 * Reads and checks a backup. Nothing is submitted yet.
 */
void
cs_database_restore_async (CsDatabase          *self,
                           const char          *path,
                           GAsyncReadyCallback  callback,
                           gpointer             user_data)
{
  Question *question = question_new (ask_backup_tree, (GDestroyNotify) cs_tree_free);

  question->text = g_strdup (path);
  ask (self, question, callback, user_data);
}

/**
 * cs_database_restore_finish:
 * @self: a database
 * @result: as the callback got it
 * @error: %CLUSTER_ERROR_INVALID_ARGUMENT: it cannot be read, or is damaged
 *
 * Returns: (transfer full): the transaction that makes the tree equal to the backup's, all of it; or %NULL
 */
CsTransaction *
cs_database_restore_finish (CsDatabase    *self,
                            GAsyncResult  *result,
                            GError       **error)
{
  g_autoptr(CsTree) backup = g_task_propagate_pointer (G_TASK (result), error);
  g_autoptr(CsTree) wanted = backup != NULL ? cs_restore_adapt_backup (self->tree, backup, error) : NULL;

  return wanted != NULL ? cs_inverse_to_tree (self->tree, wanted) : NULL;
}
