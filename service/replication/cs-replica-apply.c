/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <inttypes.h>
#include <string.h>

#include <glib/gi18n-lib.h>

#include "cluster-error.h"
#include "cs-dictionary.h"
#include "cs-replica-private.h"

/* Applying committed entries. The same on every node: it depends on the entries alone. */

/* What applying one entry comes to. */
typedef struct
{
  CsEffect *effect;
  CsAnswerKind answer;
  guint64 index;
  int condition;
  char *key;
} Outcome;

static CsEffect *
new_effect (CsReplica *self,
            CsEntry   *entry,
            CsTree    *tree)
{
  g_autoptr(CsTransaction) nothing = cs_transaction_new ();

  return cs_effect_new (cs_transaction_apply (nothing, tree, entry->index, entry->time_us), self->next_event);
}

static void
count_changes (CsReplica *self,
               CsApplied *applied)
{
  for (guint i = 0; i < applied->changes->len; i++)
    {
      CsAppliedChange *change = applied->changes->pdata[i];

      if (change->before != NULL)
        cs_digest_remove (&self->digest, CS_DIGEST_TABLE, change->key, change->before);
      if (change->after != NULL)
        cs_digest_add (&self->digest, CS_DIGEST_TABLE, change->key, change->after);
    }
}

/* Every node gives the same numbers, since all record the same events in the same order. */
static void
number_events (CsReplica *self,
               CsApplied *applied)
{
  for (guint i = 0; i < applied->events->len; i++)
    {
      g_autoptr(GVariant) event = applied->events->pdata[i];
      GVariantBuilder numbered;

      g_variant_builder_init (&numbered, G_VARIANT_TYPE_VARDICT);
      cs_dictionary_add (&numbered, "id", g_variant_new_uint64 (self->next_event++));
      cs_dictionary_add_all (&numbered, event);
      applied->events->pdata[i] = g_variant_ref_sink (g_variant_builder_end (&numbered));
    }
}

static void
remember (CsReplica  *self,
          CsEffect   *effect,
          const char *request_id,
          guint       status)
{
  cs_dedup_add (self->dedup, request_id, effect->applied->index, status, effect->applied->time_us);
  effect->request_id = g_strdup (request_id);
  effect->status = status;
}

static void
apply_transaction (CsReplica     *self,
                   CsEntry       *entry,
                   CsTransaction *transaction,
                   CsTree        *tree,
                   Outcome       *outcome)
{
  CsApplied *applied = cs_transaction_apply (transaction, tree, entry->index, entry->time_us);
  CsEffect *effect = cs_effect_new (applied, self->next_event);

  outcome->effect = effect;
  if (applied->failed_condition >= 0)
    {
      CsCondition *condition = transaction->conditions->pdata[applied->failed_condition];

      outcome->answer = CS_ANSWER_CONFLICT;
      outcome->condition = applied->failed_condition;
      outcome->key = g_strdup (condition->key);
    }
  count_changes (self, applied);
  number_events (self, applied);
  effect->author = g_steal_pointer (&transaction->author);
  effect->host = g_steal_pointer (&transaction->host);
  effect->reason = g_steal_pointer (&transaction->reason);
  effect->summary = g_steal_pointer (&transaction->summary);
  if (entry->sequence == 0)
    remember (self, effect, entry->origin,
              outcome->condition >= 0 ? CS_DEDUP_CONFLICT + outcome->condition : CS_DEDUP_DONE);
  self->unchecked++;
}

static gboolean
apply_update (CsReplica  *self,
              CsEntry    *entry,
              GVariant   *payload,
              CsTree     *tree,
              Outcome    *outcome,
              GError    **error)
{
  g_autoptr(CsTransaction) transaction = cs_transaction_from_variant (payload, error);
  const CsDedupItem *first;

  if (transaction == NULL)
    return FALSE;
  first = entry->sequence == 0 ? cs_dedup_lookup (self->dedup, entry->origin) : NULL;
  if (first == NULL)
    {
      apply_transaction (self, entry, transaction, tree, outcome);
      return TRUE;
    }
  outcome->effect = new_effect (self, entry, tree);
  outcome->index = first->index;
  if (first->status == CS_DEDUP_CANCELLED)
    outcome->answer = CS_ANSWER_CANCELLED;
  else if (first->status >= CS_DEDUP_CONFLICT)
    {
      outcome->answer = CS_ANSWER_CONFLICT;
      outcome->condition = first->status - CS_DEDUP_CONFLICT;
    }
  return TRUE;
}

static gboolean
apply_cancel (CsReplica  *self,
              CsEntry    *entry,
              GVariant   *payload,
              CsTree     *tree,
              Outcome    *outcome,
              GError    **error)
{
  const char *request_id = g_variant_get_string (payload, NULL);
  const CsDedupItem *first = cs_dedup_lookup (self->dedup, request_id);

  outcome->effect = new_effect (self, entry, tree);
  if (first == NULL)
    remember (self, outcome->effect, request_id, CS_DEDUP_CANCELLED);
  else if (first->status != CS_DEDUP_CANCELLED)
    {
      outcome->answer = CS_ANSWER_ALREADY_DONE;
      outcome->index = first->index;
    }
  return TRUE;
}

static gboolean
apply_epoch (CsReplica  *self,
             CsEntry    *entry,
             GVariant   *payload,
             CsTree     *tree,
             Outcome    *outcome,
             GError    **error)
{
  outcome->effect = new_effect (self, entry, tree);
  if (self->role == CS_ROLE_LEADER && entry->index == self->epoch_index)
    self->is_open = TRUE;
  return TRUE;
}

static gboolean
apply_config (CsReplica  *self,
              CsEntry    *entry,
              GVariant   *payload,
              CsTree     *tree,
              Outcome    *outcome,
              GError    **error)
{
  CsVoters *voters;

  outcome->effect = new_effect (self, entry, tree);
  outcome->effect->voters = g_variant_get_child_value (payload, 0);
  voters = cs_voters_from_variant (outcome->effect->voters);
  cs_replica_handover_note_voters (self, voters, entry->index);
  cs_voters_free (self->applied_voters);
  self->applied_voters = voters;
  if (self->config_index == entry->index)
    {
      g_clear_pointer (&self->voters_before, cs_voters_free);
      self->config_index = 0;
    }
  return TRUE;
}

static gboolean
apply_check (CsReplica  *self,
             CsEntry    *entry,
             GVariant   *payload,
             CsTree     *tree,
             Outcome    *outcome,
             GError    **error)
{
  g_autoptr(GVariant) bytes = NULL;
  const guint8 *data;
  CsDigest digest;
  guint64 index;
  gsize length;

  g_variant_get (payload, "(t@ay)", &index, &bytes);
  data = g_variant_get_fixed_array (bytes, &length, 1);
  if (length == CS_DIGEST_SIZE)
    cs_digest_from_bytes (&digest, data);
  /* What lies too far back was compared when it was read from the disk. */
  if (length != CS_DIGEST_SIZE
      || (self->past[index % CS_PAST_DIGESTS].index == index
          && !cs_digest_equal (&self->past[index % CS_PAST_DIGESTS].digest, &digest)))
    {
      self->differs = TRUE;
      g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED,
                   _("the cluster database on this node differs from the coordinator's at revision %" PRIu64), index);
      return FALSE;
    }
  outcome->effect = new_effect (self, entry, tree);
  outcome->effect->forget_requests_to = cs_dedup_prune (self->dedup, entry->time_us);
  if (self->role != CS_ROLE_LEADER)
    self->unchecked = self->disputant = 0;
  return TRUE;
}

static gboolean
apply_level (CsReplica  *self,
             CsEntry    *entry,
             GVariant   *payload,
             CsTree     *tree,
             Outcome    *outcome,
             GError    **error)
{
  guint level = g_variant_get_uint32 (payload);

  if (level > self->understood)
    {
      cs_replica_fail_outdated (self, level);
      return FALSE;
    }
  outcome->effect = new_effect (self, entry, tree);
  self->level = MAX (self->level, level);
  outcome->effect->level = self->level;
  return TRUE;
}

typedef gboolean (*ApplyFunction) (CsReplica *self, CsEntry *entry, GVariant *payload, CsTree *tree, Outcome *outcome, GError **error);

static const ApplyFunction apply_functions[] = {
  [CS_ENTRY_EPOCH] = apply_epoch,
  [CS_ENTRY_CONFIG] = apply_config,
  [CS_ENTRY_UPDATE] = apply_update,
  [CS_ENTRY_CHECK] = apply_check,
  [CS_ENTRY_CANCEL] = apply_cancel,
  [CS_ENTRY_LEVEL] = apply_level,
};

static void
note_applied (CsReplica           *self,
              const CsReplicaTime *now,
              CsEntry             *entry,
              CsEffect            *effect)
{
  CsPastDigest *past = &self->past[entry->index % CS_PAST_DIGESTS];

  self->applied = entry->index;
  past->index = entry->index;
  past->digest = self->digest;
  if (self->effects->len == 0)
    self->flush_at = now->monotonic_us + CS_REPLICA_FLUSH_US;
  if (self->unchecked == 1 && entry->kind == CS_ENTRY_UPDATE)
    self->check_at = now->monotonic_us + CS_REPLICA_CHECK_US;
  if (entry->sequence == 0)
    g_hash_table_remove (self->pending_ids, entry->origin);
  g_ptr_array_add (self->effects, effect);
  cs_log_note_applied (&self->log, entry, cs_replica_snapshot_keeps (self));
  if (entry->epoch == self->promised && self->leader_epoch == self->promised)
    {
      self->has_caught_up = TRUE;
      self->is_synced = self->is_synced || cs_voters_contains (self->applied_voters, self->node, self->database);
    }
}

static void
tell (CsReplica *self,
      CsEntry   *entry,
      Outcome   *outcome,
      GQueue    *answers)
{
  cs_replica_answer_all (self, entry->index, answers, outcome->answer, outcome->index, outcome->condition, outcome->key);
  if (entry->sequence == 0)
    cs_replica_request_answer (self, entry->origin, answers, outcome->answer, outcome->index, outcome->condition, outcome->key);
  g_free (outcome->key);
  if ((entry->kind == CS_ENTRY_CONFIG || entry->index == self->epoch_index) && self->role == CS_ROLE_LEADER
      && !cs_voters_contains (self->applied_voters, self->node, self->database))
    cs_replica_resign (self, &self->now);
}

static void
tell_late (CsReplica *self,
           GQueue    *answers)
{
  CsReplicaAnswer *answer;

  while ((answer = g_queue_pop_head (&self->late)) != NULL)
    g_queue_push_tail (answers, answer);
}

/**
 * cs_replica_apply_next:
 * @self: a replica
 * @now: the time
 * @tree: the tree at the last index applied
 * @answers: (element-type CsReplicaAnswer): answers are appended; they are for after the effect was told to everybody
 *
 * Applies the next committed entry to @tree. When it cannot be applied, cs_replica_get_failure() is set: an entry is never skipped.
 *
 * Returns: (transfer none) (nullable): what it did; valid until the operation that stores it was answered. %NULL: there is none
 */
const CsEffect *
cs_replica_apply_next (CsReplica           *self,
                       const CsReplicaTime *now,
                       CsTree              *tree,
                       GQueue              *answers)
{
  g_autoptr(CsEntry) entry = NULL;
  g_autoptr(GVariant) payload = NULL;
  g_autoptr(GError) error = NULL;
  Outcome outcome = { NULL, CS_ANSWER_DONE, 0, -1, NULL };
  CS_REPLICA_STEP (self);

  self->now = *now;
  tell_late (self, answers);
  if (self->failure != NULL)
    return NULL;
  if (self->wanted == NULL)
    cs_replica_voters_look (self, tree, NULL);
  if (self->is_installing || self->applied >= self->commit)
    {
      cs_replica_read_applied (self, answers);
      return NULL;
    }
  entry = cs_entry_ref (cs_log_lookup (&self->log, self->applied + 1));
  outcome.index = entry->index;
  payload = cs_entry_read_payload (entry, &error);
  if (payload == NULL || !apply_functions[entry->kind] (self, entry, payload, tree, &outcome, &error))
    {
      if (error != NULL)
        {
          self->is_outdated = g_error_matches (error, CLUSTER_ERROR, CLUSTER_ERROR_INCOMPATIBLE);
          cs_replica_fail (self, self->differs, g_strdup (error->message));
        }
      return NULL;
    }
  note_applied (self, now, entry, outcome.effect);
  cs_replica_voters_look (self, tree, outcome.effect->applied);
  cs_replica_handover_note_changes (self, outcome.effect->applied);
  tell (self, entry, &outcome, answers);
  return outcome.effect;
}
