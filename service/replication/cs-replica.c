/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <string.h>

#include <glib/gi18n-lib.h>

#include "cs-replica-fork.h"
#include "cs-replica-private.h"

static void
waiting_free (gpointer data)
{
  CsWaiting *waiting = data;

  g_array_unref (waiting->tokens);
  g_free (waiting);
}

void
cs_replica_answer (GQueue       *answers,
                   guint64       token,
                   CsAnswerKind  kind,
                   guint64       index,
                   int           condition,
                   const char   *key)
{
  CsReplicaAnswer *answer = g_new0 (CsReplicaAnswer, 1);

  answer->token = token;
  answer->kind = kind;
  answer->index = index;
  answer->condition = condition;
  answer->key = g_strdup (key);
  g_queue_push_tail (answers, answer);
}

/* Answers everybody who waits for the entry at @entry. */
void
cs_replica_answer_all (CsReplica    *self,
                       guint64       entry,
                       GQueue       *answers,
                       CsAnswerKind  kind,
                       guint64       index,
                       int           condition,
                       const char   *key)
{
  CsWaiting *waiting = g_hash_table_lookup (self->waiting, &entry);

  if (waiting == NULL)
    return;
  for (guint i = 0; i < waiting->tokens->len; i++)
    cs_replica_answer (answers, g_array_index (waiting->tokens, guint64, i), kind, index, condition, key);
  g_hash_table_remove (self->waiting, &entry);
}

/*
 * cs_replica_fail:
 * @differs: this node's data is not what the others agreed on
 * @message: (transfer full): why it must not go on
 */
void
cs_replica_fail (CsReplica *self,
                 gboolean   differs,
                 char      *message)
{
  if (self->failure == NULL)
    {
      self->failure = g_strdup (message);
      self->differs = differs;
      self->is_open = FALSE;
    }
  g_free (message);
}

/*
 * cs_replica_fail_outdated:
 *
 * The cluster speaks a level of the protocol that this service does not.
 */
void
cs_replica_fail_outdated (CsReplica *self,
                          guint      level)
{
  self->is_outdated = TRUE;
  cs_replica_fail (self, FALSE,
                   g_strdup_printf (_("the cluster uses protocol level %u, but this version of the cluster service supports only up to level %u; install the same version "
                                      "as on the other nodes"), level, self->understood));
}

/* Takes over what is on the disk: at a start, and when a snapshot was installed. */
static void
take_start (CsReplica      *self,
            CsReplicaStart *start)
{
  g_free (self->database);
  self->database = g_steal_pointer (&start->database);
  g_free (self->lineage);
  g_clear_pointer (&self->lineage_before, g_free);
  self->lineage = start->lineage != NULL ? g_steal_pointer (&start->lineage) : g_strdup ("");
  self->generation = start->generation;
  self->durable_promised = start->promised;
  self->promised = MAX (self->promised, start->promised);
  self->applied = start->applied;
  self->last_time_us = MAX (self->last_time_us, start->applied_time_us);
  self->digest = start->digest;
  self->next_event = MAX (start->next_event, 1);
  self->level = MAX (start->level, 1);
  g_clear_pointer (&self->dedup, cs_dedup_free);
  self->dedup = g_steal_pointer (&start->dedup);
  g_clear_pointer (&self->applied_voters, cs_voters_free);
  self->applied_voters = g_steal_pointer (&start->voters);
  memset (self->past, 0, CS_PAST_DIGESTS * sizeof *self->past);
  cs_log_clear (&self->log);
  cs_log_init (&self->log);
  cs_log_set_base (&self->log, start->applied, start->applied_epoch, start->applied_hash);
  for (guint i = 0; i < start->tail->len; i++)
    cs_log_append (&self->log, cs_entry_ref (start->tail->pdata[i]));
  self->log.durable = cs_log_get_last_index (&self->log);
  self->commit = CLAMP (start->commit, self->applied, self->log.durable);
  cs_replica_note_tail (self);
  if (self->level > self->understood)
    cs_replica_fail_outdated (self, self->level);
}

static int
compare_answers (gconstpointer a,
                 gconstpointer b,
                 gpointer      user_data)
{
  const CsReplicaAnswer *first = a;
  const CsReplicaAnswer *second = b;

  return (first->token > second->token) - (first->token < second->token);
}

/*
 * cs_replica_restart:
 *
 * The disk now holds something else: a snapshot.
 */
void
cs_replica_restart (CsReplica      *self,
                    CsReplicaStart *start)
{
  GHashTableIter iter;
  gpointer value;

  g_hash_table_iter_init (&iter, self->waiting);
  while (g_hash_table_iter_next (&iter, NULL, &value))
    for (guint i = 0; i < ((CsWaiting *) value)->tokens->len; i++)
      cs_replica_answer (&self->late, g_array_index (((CsWaiting *) value)->tokens, guint64, i), CS_ANSWER_IN_DOUBT, 0, -1, NULL);
  g_queue_sort (&self->late, compare_answers, NULL);
  g_hash_table_remove_all (self->waiting);
  g_ptr_array_set_size (self->effects, 0);
  g_ptr_array_set_size (self->discarded, 0);
  g_clear_pointer (&self->wanted, g_array_unref);
  g_clear_pointer (&self->handover.voters, cs_voters_free);
  self->truncate_from = self->match = self->acked = 0;
  self->is_lineage_new = FALSE;
  self->unchecked = 0;
  take_start (self, start);
}

/**
 * cs_replica_new:
 * @start: what is on the disk; what it owns is taken over
 *
 * Returns: (transfer full): a replica that does nothing before cs_replica_propose() or cs_replica_view(), but apply what is known to
 *   be committed
 */
CsReplica *
cs_replica_new (CsReplicaStart *start)
{
  CsReplica *self = g_new0 (CsReplica, 1);

  self->node = start->node;
  self->incarnation = start->incarnation;
  self->understood = start->understood != 0 ? start->understood : CS_MESSAGE_LEVEL;
  self->timing = CS_REPLICA_TIMING_DEFAULT;
  self->past = g_new0 (CsPastDigest, CS_PAST_DIGESTS);
  self->waiting = g_hash_table_new_full (g_int64_hash, g_int64_equal, g_free, waiting_free);
  self->pending_ids = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, g_free);
  self->pendings = g_hash_table_new_full (g_str_hash, g_str_equal, NULL, cs_replica_pending_free);
  self->effects = g_ptr_array_new_with_free_func ((GDestroyNotify) cs_effect_free);
  self->discarded = g_ptr_array_new_with_free_func ((GDestroyNotify) cs_entry_unref);
  self->peers = g_ptr_array_new_with_free_func ((GDestroyNotify) cs_peer_free);
  self->outbox = g_ptr_array_new_with_free_func ((GDestroyNotify) cs_message_unref);
  cs_log_init (&self->log);
  take_start (self, start);
  return self;
}

/**
 * cs_replica_free:
 * @self: (transfer full): a replica
 *
 * Frees @self.
 */
void
cs_replica_free (CsReplica *self)
{
  cs_replica_snapshot_clear (self);
  cs_replica_install_drop (self);
  cs_replica_clear_witness (self);
  cs_log_clear (&self->log);
  g_free (self->database);
  g_free (self->lineage);
  g_clear_pointer (&self->lineage_before, g_free);
  g_clear_pointer (&self->voters, cs_voters_free);
  g_clear_pointer (&self->voters_before, cs_voters_free);
  cs_voters_free (self->applied_voters);
  g_clear_pointer (&self->handover.voters, cs_voters_free);
  cs_dedup_free (self->dedup);
  g_free (self->past);
  g_clear_pointer (&self->wanted, g_array_unref);
  g_hash_table_unref (self->waiting);
  g_hash_table_unref (self->pending_ids);
  g_queue_clear (&self->pending_order);
  g_hash_table_unref (self->pendings);
  g_queue_clear_full (&self->readings, g_free);
  g_queue_clear_full (&self->late, (GDestroyNotify) cs_replica_answer_free);
  g_ptr_array_unref (self->effects);
  g_ptr_array_unref (self->discarded);
  g_clear_pointer (&self->view, cs_view_free);
  g_ptr_array_unref (self->peers);
  g_ptr_array_unref (self->outbox);
  g_clear_pointer (&self->old, g_ptr_array_unref);
  g_free (self->failure);
  g_free (self);
}

/**
 * cs_replica_set_timing:
 * @self: a replica
 * @timing: how long it waits for what
 */
void
cs_replica_set_timing (CsReplica             *self,
                       const CsReplicaTiming *timing)
{
  self->timing = *timing;
}

/*
 * cs_replica_is_alone:
 *
 * Whether this node alone decides: then an entry on its disk is committed, and one that is on no disk never happened.
 */
gboolean
cs_replica_is_alone (CsReplica *self)
{
  if (self->voters_before != NULL && self->voters_before->voters->len > 0
      && (self->voters_before->voters->len > 1 || !cs_voters_contains (self->voters_before, self->node, self->database)))
    return FALSE;
  if (self->voters->voters->len == 0)
    return self->is_founding;
  return self->voters->voters->len == 1 && cs_voters_contains (self->voters, self->node, self->database);
}

/**
 * cs_replica_propose:
 * @self: a replica that does not lead
 *
 * Without waiting for a view, proposes this node as the leader of a new epoch, if it is the only voter; one without any voters founds
 * a new cluster. With other voters nothing happens: they decide when they meet.
 *
 * It leads when the promise is durable at a majority of each configuration in force, and is open for work when its EPOCH
 * entry is committed: becoming leader is not permission to act.
 */
void
cs_replica_propose (CsReplica *self)
{
  CS_REPLICA_STEP (self);

  self->is_founding = self->is_founding || self->voters->voters->len == 0;
  if (cs_replica_is_alone (self))
    cs_replica_candidate (self, CS_REASON_VIEW);
}

/**
 * cs_replica_wake:
 * @self: a replica
 * @now: the time
 *
 * The time of cs_replica_get_wake() has come: what is due is in the next cs_replica_collect() and cs_replica_take_messages().
 */
void
cs_replica_wake (CsReplica           *self,
                 const CsReplicaTime *now)
{
  CS_REPLICA_STEP (self);

  self->now = *now;
  if (self->failure != NULL)
    return;
  cs_replica_elect_tick (self);
  cs_replica_fork_tick (self);
  cs_replica_heartbeat_tick (self);
  cs_replica_feed_tick (self);
  cs_replica_snapshot_tick (self);
  cs_replica_request_tick (self);
  cs_replica_read_tick (self);
}

/**
 * cs_replica_get_wake:
 * @self: a replica
 *
 * Returns: monotonic time in microseconds at which cs_replica_wake() is to be called; %G_MAXINT64: no need
 */
gint64
cs_replica_get_wake (CsReplica *self)
{
  gint64 wake = G_MAXINT64;

  if (self->failure != NULL)
    return wake;
  if (self->is_full && !self->is_in_flight)
    wake = self->retry_at;
  else if (!self->is_in_flight)
    {
      if (self->effects->len > 0)
        wake = MIN (wake, self->flush_at);
      if (self->unchecked > 0 && self->role == CS_ROLE_LEADER)
        wake = MIN (wake, self->check_at);
    }
  wake = MIN (wake, cs_replica_elect_get_wake (self));
  wake = MIN (wake, cs_replica_heartbeat_get_wake (self));
  wake = MIN (wake, cs_replica_witness_get_wake (self));
  return MIN (wake, cs_replica_request_get_wake (self));
}

/**
 * cs_replica_answer_free:
 * @answer: (transfer full): an answer
 *
 * Frees @answer.
 */
void
cs_replica_answer_free (CsReplicaAnswer *answer)
{
  g_free (answer->key);
  g_free (answer);
}
