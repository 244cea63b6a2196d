/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <string.h>

#include <glib/gi18n-lib.h>

#include "cluster-error.h"
#include "cs-database-private.h"

void
cs_database_submission_free (gpointer data)
{
  CsSubmission *submission = data;

  if (submission->timeout != NULL)
    g_source_destroy (submission->timeout);
  g_clear_pointer (&submission->timeout, g_source_unref);
  g_free (submission->request_id);
  g_free (submission);
}

static gboolean
timeout_cb (gpointer user_data)
{
  CsSubmission *submission = user_data;
  g_autofree char *id = g_strdup (submission->request_id != NULL ? submission->request_id : "-");
  CsDatabaseDone done = submission->done;
  gpointer data = submission->user_data;
  g_autoptr(GError) error = NULL;

  error = g_error_new (CLUSTER_ERROR, CLUSTER_ERROR_IN_DOUBT,
                       _("Request %s timed out but may still be committed. Check the outcome with “cluster database request”, or cancel it with “cluster database "
                         "cancel-request”"), id);
  g_hash_table_remove (submission->database->submissions, &submission->token);
  if (done != NULL)
    done (0, error, data);
  return G_SOURCE_REMOVE;
}

/* Notes somebody who is to be answered; returns the token that names the request in its answer. */
guint64
cs_database_register (CsDatabase     *self,
                      const char     *request_id,
                      guint           timeout_ms,
                      CsDatabaseDone  done,
                      gpointer        user_data)
{
  CsSubmission *submission = g_new0 (CsSubmission, 1);

  submission->database = self;
  submission->token = ++self->tokens;
  submission->done = done;
  submission->user_data = user_data;
  submission->request_id = g_strdup (request_id);
  submission->timeout = g_timeout_source_new (timeout_ms > 0 ? timeout_ms : CS_DATABASE_TIMEOUT_MS);
  g_source_set_callback (submission->timeout, timeout_cb, submission, NULL);
  g_source_attach (submission->timeout, self->context);
  g_hash_table_insert (self->submissions, &submission->token, submission);
  return submission->token;
}

/* Puts a request into the log; what becomes of it is told to @done. */
void
cs_database_request (CsDatabase       *self,
                     CsReplicaRequest *request,
                     const char       *request_id,
                     guint             timeout_ms,
                     CsDatabaseDone    done,
                     gpointer          user_data)
{
  CsReplicaTime now = cs_database_clock_read ();

  request->token = cs_database_register (self, request_id, timeout_ms, done, user_data);
  cs_replica_request (self->replica, &now, request, &self->answers);
  cs_database_queue_answers (self);
  cs_database_pump_soon (self);
}

typedef struct
{
  CsDatabaseDone done;
  gpointer user_data;
  GError *error;
} Refusal;

static gboolean
refuse_cb (gpointer data)
{
  Refusal *refusal = data;

  if (refusal->done != NULL)
    refusal->done (0, refusal->error, refusal->user_data);
  g_error_free (refusal->error);
  return G_SOURCE_REMOVE;
}

/* Answers from the main loop, without having done anything. */
void
cs_database_refuse (CsDatabase     *self,
                    CsDatabaseDone  done,
                    gpointer        user_data,
                    GError         *error)
{
  Refusal *refusal = g_new0 (Refusal, 1);
  g_autoptr(GSource) source = g_idle_source_new ();

  refusal->done = done;
  refusal->user_data = user_data;
  refusal->error = error;
  g_source_set_priority (source, G_PRIORITY_DEFAULT);
  g_source_set_callback (source, refuse_cb, refusal, g_free);
  g_source_attach (source, self->context);
}

static GError *
check_request_id (const char *request_id)
{
  if (request_id == NULL || (request_id[0] != '\0' && strlen (request_id) <= CS_REQUEST_ID_MAX && g_utf8_validate (request_id, -1, NULL)))
    return NULL;
  return g_error_new (CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT,
                      _("A request ID must be 1 to %d bytes long. Use a UUID"), CS_REQUEST_ID_MAX);
}

/* Whether the replica can be asked; else @done is told why not. */
gboolean
cs_database_check_ready (CsDatabase     *self,
                         CsDatabaseDone  done,
                         gpointer        user_data)
{
  GError *error;

  if (self->replica != NULL && self->store != NULL && !self->is_renewing)
    return TRUE;
  error = self->is_renewing
    ? g_error_new (CLUSTER_ERROR, CLUSTER_ERROR_NO_QUORUM,
                   _("This node is fetching a new copy of the cluster database from the other nodes. Nothing was changed. Try again in a few seconds, or use another node"))
    : g_error_new (CLUSTER_ERROR, CLUSTER_ERROR_NOT_READY, _("The cluster database is not open yet. Try again when the cluster service has started"));
  cs_database_refuse (self, done, user_data, error);
  return FALSE;
}

/**
 * cs_database_submit:
 * @self: an open database
 * @transaction: (transfer full): what to do
 * @timeout_ms: then it is in doubt; 0: a minute
 * @done: (nullable): told the outcome
 * @user_data: for @done
 *
 * Puts a transaction into the log. Its conditions are judged when it is applied. Never waits.
 *
 * A transaction without an author is the service's own and is still tried when the disk is full, with what was kept in reserve.
 */
void
cs_database_submit (CsDatabase     *self,
                    CsTransaction  *transaction,
                    guint           timeout_ms,
                    CsDatabaseDone  done,
                    gpointer        user_data)
{
  g_autoptr(CsTransaction) owned = transaction;
  g_autoptr(GBytes) payload = NULL;
  CsReplicaRequest request = { .kind = CS_ENTRY_UPDATE };
  GError *error;

  if (!cs_database_check_ready (self, done, user_data))
    return;
  error = check_request_id (owned->request_id);
  if (error != NULL)
    {
      cs_database_refuse (self, done, user_data, error);
      return;
    }
  payload = cs_entry_payload_new (cs_transaction_to_variant (owned));
  if (g_bytes_get_size (payload) > CS_ENTRY_PAYLOAD_MAX)
    {
      error = g_error_new (CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT, _("The transaction has %zu bytes, and the limit is %d. Split it into smaller transactions"),
                           g_bytes_get_size (payload), CS_ENTRY_PAYLOAD_MAX);
      cs_database_refuse (self, done, user_data, error);
      return;
    }
  request.request_id = owned->request_id;
  request.payload = payload;
  request.is_essential = owned->author == NULL;
  cs_database_request (self, &request, owned->request_id, timeout_ms, done, user_data);
}

/**
 * cs_database_cancel_request:
 * @self: an open database
 * @request_id: the request
 * @timeout_ms: then it is in doubt; 0: a minute
 * @done: (nullable): told the outcome: %CLUSTER_ERROR_INVALID_STATE when it had been done
 * @user_data: for @done
 *
 * Makes sure that a request is not done any more.
 */
void
cs_database_cancel_request (CsDatabase     *self,
                            const char     *request_id,
                            guint           timeout_ms,
                            CsDatabaseDone  done,
                            gpointer        user_data)
{
  g_autoptr(GBytes) payload = NULL;
  CsReplicaRequest request = { .kind = CS_ENTRY_CANCEL };
  GError *error;

  if (!cs_database_check_ready (self, done, user_data))
    return;
  error = check_request_id (request_id);
  if (error != NULL)
    {
      cs_database_refuse (self, done, user_data, error);
      return;
    }
  payload = cs_entry_payload_new (g_variant_new_string (request_id));
  request.payload = payload;
  cs_database_request (self, &request, request_id, timeout_ms, done, user_data);
}
