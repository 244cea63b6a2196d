/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <inttypes.h>

#include <glib/gi18n-lib.h>

#include "cluster-error.h"
#include "cs-database-private.h"

/* What callers are told. */

static int
compare_nodes (gconstpointer a,
               gconstpointer b)
{
  guint32 first = *(const guint32 *) a;
  guint32 second = *(const guint32 *) b;

  return (first > second) - (first < second);
}

/* The voters that are not there, as the network says. @present: (out): the votes of the others */
static char *
list_missing (CsDatabase     *self,
              const CsVoters *voters,
              guint          *present)
{
  g_autoptr(GArray) nodes = g_array_new (FALSE, FALSE, sizeof (guint32));
  gboolean has_witness = cs_database_get_witness_state (self) != CS_WITNESS_AWAY;
  GString *text = g_string_new (NULL);

  *present = 0;
  for (guint i = 0; i < voters->voters->len; i++)
    {
      CsVoter *voter = voters->voters->pdata[i];

      if (voter->node == CS_WITNESS_NODE ? !has_witness : voter->node != self->identity.node && (self->view == NULL || !cs_view_contains (self->view, voter->node)))
        g_array_append_val (nodes, voter->node);
      else
        *present += voter->votes;
    }
  g_array_sort (nodes, compare_nodes);
  for (guint i = 0; i < nodes->len; i++)
    {
      guint32 node = g_array_index (nodes, guint32, i);
      g_autofree char *key = g_strdup_printf ("/nodes/%u/Name", node);
      GVariant *name = self->tree != NULL ? cs_tree_lookup (self->tree, key, NULL) : NULL;

      g_string_append (text, i > 0 ? ", " : "");
      if (node == CS_WITNESS_NODE)
        g_string_append (text, _("the witness"));
      else if (name != NULL && g_variant_is_of_type (name, G_VARIANT_TYPE_STRING))
        g_string_append (text, g_variant_get_string (name, NULL));
      else
        g_string_append_printf (text, _("node %u"), node);
    }
  return g_string_free (text, FALSE);
}

static GError *
make_no_quorum (CsDatabase *self)
{
  const CsVoters *voters = cs_replica_get_voters (self->replica);
  guint present;
  g_autofree char *missing = list_missing (self, voters, &present);

  if (voters->voters->len == 0)
    return g_error_new (CLUSTER_ERROR, CLUSTER_ERROR_NO_QUORUM,
                        _("This node has not received the cluster database yet. Nothing was changed. Start the other nodes and check the network connection to them"));
  if (cs_database_get_witness_state (self) == CS_WITNESS_AHEAD)
    return g_error_new_literal (CLUSTER_ERROR, CLUSTER_ERROR_NO_QUORUM,
                                _("The witness has recorded changes that this node does not have, so this node cannot continue alone. Nothing was changed. Start the node "
                                  "that was running last"));
  for (guint i = 0; i < voters->voters->len; i++)
    if (cs_replica_has_lost_vote (self->replica, ((CsVoter *) voters->voters->pdata[i])->node))
      return g_error_new (CLUSTER_ERROR, CLUSTER_ERROR_NO_QUORUM,
                          _("No quorum: node %u has lost its cluster database, so its vote does not count. Nothing was changed. Start all other nodes. If that "
                            "does not help, power off the unreachable nodes and name all others in: cluster quorum force NODE…"), ((CsVoter *) voters->voters->pdata[i])->node);
  if (missing[0] == '\0')
    return g_error_new (CLUSTER_ERROR, CLUSTER_ERROR_NO_QUORUM,
                        _("All voters (%u) are reachable, but no coordinator has been elected yet. Nothing was changed. Try again in a few seconds"), voters->voters->len);
  return g_error_new (CLUSTER_ERROR, CLUSTER_ERROR_NO_QUORUM,
                      _("No quorum: of %u votes, this node can reach %u and needs %u. Nothing was changed. Unreachable: %s. Start the missing voters or check the network. For other ways out, run: cluster problems"),
                      cs_voters_get_total (voters), present, cs_voters_get_majority (voters), missing);
}

GError *
cs_database_make_error (CsDatabase            *self,
                        CsSubmission          *submission,
                        const CsReplicaAnswer *answer)
{
  const char *id = submission->request_id != NULL ? submission->request_id : "-";

  switch (answer->kind)
    {
    case CS_ANSWER_CONFLICT:
      return g_error_new (CLUSTER_ERROR, CLUSTER_ERROR_CONFLICT,
                          _("Condition %d%s%s is not met. Nothing was changed. Read the current values and try again"),
                          answer->condition + 1, answer->key != NULL ? _(" on ") : "", answer->key != NULL ? answer->key : "");
    case CS_ANSWER_CANCELLED:
      return g_error_new (CLUSTER_ERROR, CLUSTER_ERROR_NOT_COMMITTED, _("Request %s was canceled. Nothing was changed"), id);
    case CS_ANSWER_ALREADY_DONE:
      return g_error_new (CLUSTER_ERROR, CLUSTER_ERROR_INVALID_STATE,
                          _("Request %s was already committed as revision %" PRIu64 ". Undo that revision instead"), id, answer->index);
    case CS_ANSWER_BUSY:
      return g_error_new (CLUSTER_ERROR, CLUSTER_ERROR_BUSY,
                          _("The cluster database is busy: its queue is limited to %d changes or %d MiB. Nothing was changed. Try again"),
                          CS_REPLICA_PENDING_MAX, CS_REPLICA_PENDING_BYTES_MAX / 1024 / 1024);
    case CS_ANSWER_FULL:
      return g_error_new (CLUSTER_ERROR, CLUSTER_ERROR_STORAGE_FULL,
                          _("The disk that holds the cluster database (%s) is full. Nothing was changed. Free some space; the cluster service resumes within two seconds"),
                          self->directory);
    case CS_ANSWER_NO_QUORUM:
      return make_no_quorum (self);
    case CS_ANSWER_IN_DOUBT:
    case CS_ANSWER_DONE:
    default:
      if (!self->has_failed)
        return g_error_new (CLUSTER_ERROR, CLUSTER_ERROR_IN_DOUBT,
                            _("This node stopped waiting for request %s, but the other nodes may have committed it. Check the outcome with “cluster database request”, or "
                              "cancel it with “cluster database cancel-request”"), id);
      return g_error_new (CLUSTER_ERROR, CLUSTER_ERROR_IN_DOUBT,
                          _("The disk that holds the cluster database failed, so the outcome of request %s is unknown. When the cluster service is running again, check it "
                            "with “cluster database request”"), id);
    }
}

static void
tell_one (CsDatabase            *self,
          const CsReplicaAnswer *answer)
{
  CsSubmission *submission = g_hash_table_lookup (self->submissions, &answer->token);
  g_autoptr(GError) error = NULL;
  CsDatabaseDone done;
  gpointer user_data;

  if (submission == NULL)
    return; /* its time limit passed: it was told so */
  if (answer->kind != CS_ANSWER_DONE)
    error = cs_database_make_error (self, submission, answer);
  done = submission->done;
  user_data = submission->user_data;
  g_hash_table_remove (self->submissions, &answer->token);
  if (done != NULL)
    done (answer->index, error, user_data);
}

/* Tells answers now, and frees them. */
void
cs_database_tell (CsDatabase *self,
                  GQueue     *answers)
{
  CsReplicaAnswer *answer;

  while ((answer = g_queue_pop_head (answers)) != NULL)
    {
      tell_one (self, answer);
      cs_replica_answer_free (answer);
    }
}

void
cs_database_tell_queued (CsDatabase *self)
{
  cs_database_tell (self, &self->answers);
}

static gboolean
answer_cb (gpointer user_data)
{
  g_autoptr(CsDatabase) self = g_object_ref (user_data);

  g_clear_pointer (&self->answer_source, g_source_unref);
  cs_database_tell_queued (self);
  return G_SOURCE_REMOVE;
}

/* What is answered at once is told from the main loop, never from within the call that asked. */
void
cs_database_queue_answers (CsDatabase *self)
{
  if (self->answers.length == 0 || self->answer_source != NULL)
    return;
  self->answer_source = g_idle_source_new ();
  g_source_set_priority (self->answer_source, G_PRIORITY_DEFAULT);
  g_source_set_callback (self->answer_source, answer_cb, self, NULL);
  g_source_attach (self->answer_source, self->context);
}

/* Answers everybody who waits the same. */
void
cs_database_answer_all (CsDatabase   *self,
                        CsAnswerKind  kind)
{
  g_autoptr(GList) tokens = g_hash_table_get_keys (self->submissions);

  for (GList *l = tokens; l != NULL; l = l->next)
    {
      CsReplicaAnswer *answer = g_new0 (CsReplicaAnswer, 1);

      answer->token = *(guint64 *) l->data;
      answer->kind = kind;
      answer->condition = -1;
      g_queue_push_tail (&self->answers, answer);
    }
  cs_database_queue_answers (self);
}
