/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <string.h>

#include "cluster-error.h"
#include "cs-action.h"
#include "cs-attributes.h"
#include "cs-clone.h"
#include "cs-commit.h"
#include "cs-engine-state.h"
#include "cs-key.h"
#include "cs-timers.h"

/* Transactions on their way into the log. */

#define TRY_AGAIN_US G_USEC_PER_SEC

static void
pending_free (gpointer data)
{
  CsPending *pending = data;

  g_clear_pointer (&pending->request, cs_request_unref);
  g_free (pending->job_kind);
  g_clear_pointer (&pending->counts, g_hash_table_unref);
  g_free (pending->object_path);
  g_free (pending->name_key);
  g_free (pending->subject);
  g_free (pending);
}

CsCommits *
cs_commits_new (void)
{
  CsCommits *self = g_new0 (CsCommits, 1);

  self->pending = g_hash_table_new_full (g_int64_hash, g_int64_equal, g_free, pending_free);
  self->names = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  return self;
}

void
cs_commits_free (CsCommits *self)
{
  g_hash_table_unref (self->pending);
  g_hash_table_unref (self->names);
  g_free (self);
}

CsTransaction *
cs_engine_new_change (CsEngine  *self,
                      CsRequest *request)
{
  CsTransaction *change = cs_transaction_new ();
  CsNode *node = cs_model_get_node (self->model, cs_model_get_local_node_id (self->model));

  change->host = g_strdup (node != NULL ? cs_node_get_name (node) : NULL);
  if (request == NULL)
    return change;
  change->author = g_strdup (request->author);
  change->reason = g_strdup (request->reason);
  change->request_id = g_strdup (request->request_id);
  return change;
}

/* The object's folder in the tree, `/groups/ID`, when the key lies in one. */
static char *
object_of (const char *key)
{
  CsKey parts;

  return cs_key_parse (key, &parts) && parts.kind != CS_OBJECT_RESOURCE_TYPE ? g_strndup (key, parts.object_length) : NULL;
}

/* A deleted key leaves no revision behind: the object keeps one of its own, so that its Revision never falls. */
static void
keep_revisions (CsEngine      *self,
                CsTransaction *transaction)
{
  g_autoptr(GHashTable) seen = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  guint count = transaction->changes->len;

  for (guint i = 0; i < count; i++)
    {
      CsChange *change = transaction->changes->pdata[i];
      g_autofree char *object = change->kind == CS_CHANGE_DELETE ? object_of (change->key) : NULL;
      g_autofree char *key = NULL;

      /* The parts of a clone are not objects to clients, and have only runtime keys. */
      if (object == NULL || strchr (object, CS_PART_SEPARATOR) != NULL || g_hash_table_contains (seen, object))
        continue;
      key = g_strconcat (object, "/Revised", NULL);
      cs_transaction_set (transaction, key, g_variant_new_int64 (self->now.wall_us));
      g_hash_table_add (seen, g_steal_pointer (&object));
    }
}

/* Takes over both. */
void
cs_engine_commit (CsEngine      *self,
                  CsTransaction *transaction,
                  CsPending     *pending)
{
  CsAction *action = cs_action_add (self, CS_ACTION_COMMIT, NULL);
  guint64 *key = g_new (guint64, 1);

  keep_revisions (self, transaction);
  cs_attributes_follow_nodes (self->model, transaction);
  action->transaction = transaction;
  action->ticket = *key = ++self->commits->last_ticket;
  action->timeout_ms = pending != NULL && pending->request != NULL ? pending->request->timeout_ms : 0;
  if (pending == NULL)
    pending = g_new0 (CsPending, 1);
  if (pending->name_key != NULL)
    g_hash_table_add (self->commits->names, g_strdup (pending->name_key));
  self->commits->is_exclusive_busy |= pending->is_exclusive;
  self->commits->shared_busy += pending->is_shared ? 1 : 0;
  g_hash_table_insert (self->commits->pending, key, pending);
}

/* Takes over @transaction. @done is told how it went. */
void
cs_engine_commit_own (CsEngine      *self,
                      CsTransaction *transaction,
                      CsOwnDone      done,
                      const char    *subject)
{
  CsPending *pending = g_new0 (CsPending, 1);

  pending->done = done;
  pending->subject = g_strdup (subject);
  cs_engine_commit (self, transaction, pending);
}

/* Whether the change was refused only because something else had changed: it may be made anew from that at once. */
gboolean
cs_engine_may_repeat (const GError *error)
{
  return g_error_matches (error, CLUSTER_ERROR, CLUSTER_ERROR_CONFLICT);
}

/* The engine's own change came to nothing: everything is looked at again after a while. */
void
cs_engine_try_again (CsEngine *self)
{
  cs_timers_set (self->timers, CS_TIMER_TRY_AGAIN, "", self->now.steady_us + TRY_AGAIN_US);
}
