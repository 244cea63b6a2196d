/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <string.h>

#include <glib/gi18n-lib.h>

#include "cluster-error.h"
#include "cs-database-calls-private.h"
#include "cs-object-key.h"
#include "cs-restore-staging.h"
#include "cs-runtime.h"
#include "cs-text.h"

/* Calls of org.cluster.Cluster about the database as a whole. */

static void
backup_cb (GObject      *source,
           GAsyncResult *result,
           gpointer      user_data)
{
  CsDatabaseCall *call = user_data;
  g_autoptr(GError) error = NULL;
  g_autofree char *path = cs_database_backup_finish (CS_DATABASE (source), result, &error);
  GVariantDict dict;

  if (path == NULL)
    cs_request_return_error (call->request, error);
  else
    {
      g_variant_dict_init (&dict, NULL);
      g_variant_dict_insert (&dict, "path", "s", path);
      g_variant_dict_insert (&dict, "revision", "t", cs_database_get_revision (CS_DATABASE (source)));
      cs_request_return (call->request, g_variant_new ("(o@a{sv})", "/", g_variant_dict_end (&dict)));
    }
  cs_database_call_free (call);
}

static gboolean
check_path (CsRequest  *request,
            const char *path)
{
  if (g_path_is_absolute (path))
    return TRUE;
  cs_request_return_new_error (request, CLUSTER_ERROR_INVALID_ARGUMENT, _("“%s” is not an absolute path"), path);
  return FALSE;
}

void
cs_database_calls_backup (CsDatabaseCalls *self,
                          CsRequest       *request)
{
  const char *directory;

  g_variant_get_child (request->parameters, 0, "&s", &directory);
  if (directory[0] != '\0' && !check_path (request, directory))
    return;
  /* A backup changes nothing in the database: its plan is empty. */
  if (request->plan)
    cs_database_calls_finish (self, request, cs_transaction_new (), NULL, FALSE);
  else
    cs_database_backup_async (self->database, directory[0] != '\0' ? directory : NULL, backup_cb, cs_database_call_new (self, request));
}

static void
backups_cb (GObject      *source,
            GAsyncResult *result,
            gpointer      user_data)
{
  CsDatabaseCall *call = user_data;
  g_autoptr(GError) error = NULL;
  g_autoptr(GVariant) backups = cs_database_list_backups_finish (CS_DATABASE (source), result, &error);

  if (backups == NULL)
    cs_request_return_error (call->request, error);
  else
    cs_request_return (call->request, g_variant_new ("(@aa{sv})", backups));
  cs_database_call_free (call);
}

void
cs_database_calls_backups (CsDatabaseCalls *self,
                           CsRequest       *request)
{
  const char *directory;

  g_variant_get_child (request->parameters, 0, "&s", &directory);
  if (directory[0] == '\0' || check_path (request, directory))
    cs_database_list_backups_async (self->database, directory[0] != '\0' ? directory : NULL, backups_cb, cs_database_call_new (self, request));
}

/* Returns NULL if it has answered the call with an error. */
static CsTransaction *
build_restore (CsDatabaseCall *call,
               GAsyncResult   *result)
{
  g_autoptr(GError) error = NULL;
  CsTransaction *transaction = cs_database_restore_finish (call->calls->database, result, &error);

  if (transaction == NULL)
    cs_request_return_error (call->request, error);
  else
    cs_runtime_keep (transaction, cs_database_get_tree (call->calls->database));
  return transaction;
}

static void
restore_rest_cb (GObject      *source,
                 GAsyncResult *result,
                 gpointer      user_data)
{
  CsDatabaseCall *call = user_data;
  CsTransaction *transaction = build_restore (call, result);

  if (transaction != NULL)
    {
      cs_restore_staging_require_chunks (transaction, cs_database_get_tree (call->calls->database));
      cs_database_calls_finish (call->calls, call->request, transaction, call->summary, TRUE);
    }
  cs_database_call_free (call);
}

/* The cluster may have changed during the staging, so the restore is built and checked again. */
static void
staged_cb (guint64       index,
           const GError *error,
           gpointer      user_data)
{
  CsDatabaseCall *call = user_data;
  const char *path;

  if (error != NULL)
    {
      cs_request_return_error (call->request, error);
      cs_database_call_free (call);
      return;
    }
  /* The expected revision was checked with each batch of the staging, which has changed it. */
  if (call->request->expect_revision != 0)
    call->request->expect_revision = index;
  g_variant_get_child (call->request->parameters, 0, "&s", &path);
  cs_database_restore_async (call->calls->database, path, restore_rest_cb, call);
}

static void
restore_cb (GObject      *source,
            GAsyncResult *result,
            gpointer      user_data)
{
  CsDatabaseCall *call = user_data;
  CsRequest *request = call->request;
  g_autoptr(CsTransaction) transaction = build_restore (call, result);

  if (transaction != NULL && !cs_restore_staging_is_needed (transaction))
    cs_database_calls_finish (call->calls, request, g_steal_pointer (&transaction), call->summary, TRUE);
  else if (transaction != NULL && cs_database_calls_admit (call->calls, request, transaction, TRUE))
    {
      cs_restore_staging_run (call->calls->database, transaction, request->author, request->timeout_ms, staged_cb, call);
      return;
    }
  cs_database_call_free (call);
}

static gboolean
check_confirmed (CsDatabaseCalls *self,
                 CsRequest       *request)
{
  GVariant *value = cs_tree_lookup (cs_database_get_tree (self->database), "/cluster/Name", NULL);
  const char *name = value != NULL && g_variant_is_of_type (value, G_VARIANT_TYPE_STRING) ? g_variant_get_string (value, NULL) : "";

  if (request->plan || g_strcmp0 (request->confirm, name) == 0)
    return TRUE;
  cs_request_return_new_error (request, CLUSTER_ERROR_CONFIRMATION_NEEDED,
                               _("Restoring a backup replaces the entire cluster configuration. To confirm, pass the cluster name: --confirm=%s"), name);
  return FALSE;
}

void
cs_database_calls_restore (CsDatabaseCalls *self,
                           CsRequest       *request)
{
  CsDatabaseCall *call;
  const char *path;

  if (cs_database_calls_is_known (self, request))
    return;
  g_variant_get_child (request->parameters, 0, "&s", &path);
  if (!check_path (request, path) || !check_confirmed (self, request))
    return;
  call = cs_database_call_new (self, request);
  call->summary = g_strdup_printf ("Restore %s", path);
  cs_database_restore_async (self->database, path, restore_cb, call);
}

static char *
get_scope (CsRequest  *request,
           GError    **error)
{
  const char *object = NULL;

  g_variant_lookup (request->options, "object", "&o", &object);
  return object != NULL ? cs_object_key_from_path (object, error) : NULL;
}

void
cs_database_calls_export (CsDatabaseCalls *self,
                          CsRequest       *request)
{
  g_autoptr(GError) error = NULL;
  g_autofree char *scope = get_scope (request, &error);
  g_autofree char *text = NULL;

  request->is_need_optional = TRUE;
  if (!cs_request_require (request, CS_RIGHT_CONFIGURE & ~request->denied))
    return;
  text = error == NULL ? cs_database_calls_write_text (self, request, scope, &error) : NULL;
  if (text == NULL)
    {
      cs_request_return_error (request, error);
      return;
    }
  if (strlen (text) > CS_DATABASE_CALLS_REPLY_MAX)
    cs_request_return_new_error (request, CLUSTER_ERROR_INVALID_ARGUMENT, _("The export would be larger than %d MiB. Export the objects one at a time"),
                                 CS_DATABASE_CALLS_REPLY_MAX / 1024 / 1024);
  else
    cs_request_return (request, g_variant_new ("(s)", text));
}

void
cs_database_calls_import (CsDatabaseCalls *self,
                          CsRequest       *request)
{
  g_autoptr(GError) error = NULL;
  CsTransaction *transaction;
  gboolean is_merge = FALSE;
  const char *text;

  if (cs_database_calls_is_known (self, request))
    return;
  g_variant_get_child (request->parameters, 0, "&s", &text);
  g_variant_lookup (request->options, "merge", "b", &is_merge);
  transaction = cs_database_calls_read_text (self, request, text, &error);
  if (transaction == NULL)
    cs_request_return_error (request, error);
  else
    cs_database_calls_finish (self, request, transaction, is_merge ? "Import (merged)" : "Import", TRUE);
}

static void
events_cb (GObject      *source,
           GAsyncResult *result,
           gpointer      user_data)
{
  CsDatabaseCall *call = user_data;
  g_autoptr(GError) error = NULL;
  g_autoptr(GVariant) events = cs_database_events_finish (CS_DATABASE (source), result, &error);

  if (events == NULL)
    cs_request_return_error (call->request, error);
  else
    cs_request_return (call->request, g_variant_new ("(@aa{sv})", events));
  cs_database_call_free (call);
}

void
cs_database_calls_events (CsDatabaseCalls *self,
                          CsRequest       *request)
{
  cs_database_events_async (self->database, request->options, events_cb, cs_database_call_new (self, request));
}

static void
history_cb (GObject      *source,
            GAsyncResult *result,
            gpointer      user_data)
{
  CsDatabaseCall *call = user_data;
  g_autoptr(GError) error = NULL;
  g_autoptr(GVariant) revisions = cs_database_history_finish (CS_DATABASE (source), result, &error);

  if (revisions == NULL)
    cs_request_return_error (call->request, error);
  else
    cs_request_return (call->request, g_variant_new ("(@aa{sv})", revisions));
  cs_database_call_free (call);
}

void
cs_database_calls_history (CsDatabaseCalls *self,
                           CsRequest       *request)
{
  cs_database_history_async (self->database, request->options, self->visible, self->visible_data, history_cb, cs_database_call_new (self, request));
}

static void
state_at_cb (GObject      *source,
             GAsyncResult *result,
             gpointer      user_data)
{
  CsDatabaseCall *call = user_data;
  CsDatabaseCalls *self = call->calls;
  g_autoptr(GError) error = NULL;
  g_autoptr(CsTree) tree = cs_database_state_at_finish (CS_DATABASE (source), result, NULL, &error);
  const char *object = NULL;
  GVariant *objects;

  g_variant_lookup (call->request->options, "object", "&o", &object);
  objects = tree != NULL ? self->state (tree, object, self->state_data, &error) : NULL;
  if (objects == NULL)
    cs_request_return_error (call->request, error);
  else
    cs_request_return (call->request, g_variant_new ("(@a{oa{sa{sv}}})", objects));
  cs_database_call_free (call);
}

void
cs_database_calls_state_at (CsDatabaseCalls *self,
                            CsRequest       *request)
{
  guint64 time_us;

  g_variant_get_child (request->parameters, 0, "t", &time_us);
  if (self->state == NULL)
    cs_request_return_new_error (request, CLUSTER_ERROR_NOT_READY, _("The cluster service is still starting. Try again in a few seconds"));
  else
    cs_database_state_at_async (self->database, 0, MIN (time_us, G_MAXINT64), state_at_cb, cs_database_call_new (self, request));
}
