/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <string.h>

#include <glib/gi18n-lib.h>

#include "cs-replica-private.h"

/* What follows from the answers of the disk. */

/* The entry is certainly on no disk: once more if the service needs it, else its callers hear that the disk is full. */
static void
retry_or_refuse (CsReplica           *self,
                 const CsReplicaTime *now,
                 CsEntry             *entry,
                 GQueue              *answers)
{
  CsWaiting *waiting = g_hash_table_lookup (self->waiting, &entry->index);
  gpointer key;
  guint64 index;

  if (entry->sequence == 0)
    g_hash_table_remove (self->pending_ids, entry->origin);
  if (waiting == NULL)
    return;
  if (!waiting->is_essential || waiting->is_retried)
    {
      cs_replica_answer_all (self, entry->index, answers, CS_ANSWER_FULL, 0, -1, NULL);
      return;
    }
  g_hash_table_steal_extended (self->waiting, &entry->index, &key, NULL);
  g_free (key);
  waiting->is_retried = TRUE;
  cs_replica_append (self, entry->kind, entry->sequence == 0 ? entry->origin : NULL, now->wall_us, entry->payload);
  index = cs_log_get_last_index (&self->log);
  g_hash_table_insert (self->waiting, g_memdup2 (&index, sizeof index), waiting);
}

/* What was to be written is still to be written. */
static void
take_back (CsReplica   *self,
           CsOperation *operation)
{
  GPtrArray *later = self->effects;
  GPtrArray *discarded = self->discarded;

  self->effects = g_steal_pointer (&operation->effects);
  operation->effects = g_ptr_array_new ();
  g_ptr_array_extend_and_steal (self->effects, later);
  self->discarded = g_steal_pointer (&operation->discarded);
  operation->discarded = g_ptr_array_new ();
  g_ptr_array_extend_and_steal (self->discarded, discarded);
  if (operation->truncate_from != 0)
    self->truncate_from = self->truncate_from != 0 ? MIN (self->truncate_from, operation->truncate_from) : operation->truncate_from;
  self->is_lineage_new = self->is_lineage_new || operation->lineage != NULL;
}

/* A generation without the configuration that begins it would have no majority, and would follow nobody of the old one. */
static void
take_back_force (CsReplica *self)
{
  if (self->lineage_before == NULL)
    return;
  g_free (self->lineage);
  self->lineage = g_steal_pointer (&self->lineage_before);
  self->generation = self->generation_before;
}

static void
storage_full (CsReplica           *self,
              const CsReplicaTime *now,
              CsOperation         *operation,
              GQueue              *answers)
{
  g_autoptr(GPtrArray) taken = NULL;

  self->is_full = TRUE;
  self->retry_at = now->monotonic_us + CS_REPLICA_RETRY_US;
  take_back (self, operation);
  if (!cs_replica_may_drop_tail (self))
    {
      /* Others may have what this disk has no room for: another one leads, if there is one. */
      cs_replica_resign (self, now);
      return;
    }
  take_back_force (self);
  taken = cs_replica_truncate (self, self->log.durable + 1);
  for (guint i = 0; i < taken->len; i++)
    retry_or_refuse (self, now, taken->pdata[i], answers);
  if (!cs_replica_is_alone (self) && self->voters->voters->len > 0)
    cs_replica_sync (self, CS_REASON_VIEW, TRUE); /* what was to make it the only one is not on the disk */
}

static int
compare_indices (gconstpointer a,
                 gconstpointer b)
{
  guint64 first = *(const guint64 *) a;
  guint64 second = *(const guint64 *) b;

  return (first > second) - (first < second);
}

static void
storage_failed (CsReplica *self,
                GQueue    *answers)
{
  g_autoptr(GList) entries = g_list_sort (g_hash_table_get_keys (self->waiting), compare_indices);

  cs_replica_fail (self, FALSE, g_strdup (_("the disk that holds the cluster database failed")));
  for (GList *l = entries; l != NULL; l = l->next)
    {
      guint64 index = *(guint64 *) l->data; /* a copy: answering frees the key */

      cs_replica_answer_all (self, index, answers, CS_ANSWER_IN_DOUBT, 0, -1, NULL);
    }
  cs_replica_request_failed (self, answers);
}

static void
note_stored (CsReplica   *self,
             CsOperation *operation)
{
  if (operation->generation > self->generation_before)
    g_clear_pointer (&self->lineage_before, g_free);
  if (operation->promised != 0)
    self->durable_promised = MAX (self->durable_promised, operation->promised);
  for (guint i = 0; i < operation->entries->len; i++)
    {
      CsEntry *stored = operation->entries->pdata[i];
      CsEntry *held = cs_log_lookup (&self->log, stored->index);

      /* The confirmation counts only while the log still holds that very entry. */
      if (held == NULL || memcmp (held->hash, stored->hash, sizeof held->hash) != 0)
        break;
      self->log.durable = stored->index;
    }
  if (operation->kind == CS_OPERATION_PROBE || !cs_replica_may_drop_tail (self))
    self->is_full = FALSE;
}

/**
 * cs_replica_stored:
 * @self: a replica
 * @now: the time
 * @operation: (transfer full): an operation it gave
 * @outcome: what became of it
 * @answers: (element-type CsReplicaAnswer): answers are appended
 *
 * The disk has answered. After %CS_OUTCOME_FAILED nothing can be trusted: cs_replica_get_failure() is set.
 */
void
cs_replica_stored (CsReplica           *self,
                   const CsReplicaTime *now,
                   CsOperation         *operation,
                   CsOutcome            outcome,
                   GQueue              *answers)
{
  g_autoptr(CsOperation) owned = operation;
  CS_REPLICA_STEP (self);

  self->now = *now;
  if (outcome == CS_OUTCOME_FAILED)
    {
      storage_failed (self, answers);
      return;
    }
  switch (operation->kind)
    {
    case CS_OPERATION_READ:
      self->is_reading = FALSE;
      cs_replica_feed_read (self, owned, outcome);
      return;
    case CS_OPERATION_SNAPSHOT:
      self->is_snapshotting = FALSE;
      cs_replica_snapshot_made (self, owned, outcome);
      return;
    case CS_OPERATION_INSTALL:
      self->is_in_flight = FALSE;
      cs_replica_installed (self, owned, outcome);
      return;
    case CS_OPERATION_WRITE:
    case CS_OPERATION_PROBE:
    default:
      break;
    }
  self->is_in_flight = FALSE;
  if (outcome == CS_OUTCOME_STORED)
    note_stored (self, owned);
  else
    storage_full (self, now, owned, answers);
  cs_replica_elect_stored (self);
  cs_replica_follow_stored (self);
  cs_replica_count (self);
}
