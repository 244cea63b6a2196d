/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-replica-private.h"

/* What a leader writes on its own account, and what is handed to the disk. */

static void
append_epoch (CsReplica *self)
{
  cs_replica_append_own (self, CS_ENTRY_EPOCH, g_variant_new ("(us)", self->node, ""));
  self->epoch_index = cs_log_get_last_index (&self->log);
}

/* So that a leader that is wrong does not make all others believe that they are: a majority must agree with it first. */
static guint64
get_agreeing (const CsVoter *voter,
              gpointer       user_data)
{
  CsReplica *self = user_data;
  CsPeer *peer;

  if (cs_replica_is_me (self, voter))
    return 1;
  if (voter->node == CS_WITNESS_NODE)
    return cs_replica_witness_is_needed (self); /* it has no opinion, and stands for those who are gone */
  peer = cs_replica_get_voter_peer (self, voter);
  return peer != NULL && peer->check_index != 0 && peer->checks;
}

static guint64
get_disagreeing (const CsVoter *voter,
                 gpointer       user_data)
{
  CsReplica *self = user_data;
  CsPeer *peer = cs_replica_get_voter_peer (self, voter);

  return peer != NULL && peer->check_index != 0 && !peer->checks;
}

static guint32
find_disputant (CsReplica *self)
{
  for (guint i = 0; i < self->applied_voters->voters->len; i++)
    {
      const CsVoter *voter = self->applied_voters->voters->pdata[i];

      if (get_disagreeing (voter, self))
        return voter->node;
    }
  return 0;
}

/* What a leader writes on its own account when it is due. */
static void
append_check (CsReplica *self)
{
  guint8 digest[CS_DIGEST_SIZE];

  if (cs_replica_get_decided (self, get_disagreeing) > 0)
    {
      cs_replica_fail (self, TRUE, g_strdup (_("the cluster database on this node differs from the copy on a majority of the voters")));
      return;
    }
  if (cs_replica_get_decided (self, get_agreeing) == 0)
    {
      self->disputant = find_disputant (self);
      self->check_at = self->now.monotonic_us + CS_REPLICA_CHECK_US;
      return;
    }
  self->unchecked = 0;
  self->disputant = 0;
  cs_digest_to_bytes (&self->digest, digest);
  cs_replica_append_own (self, CS_ENTRY_CHECK,
                         g_variant_new ("(t@ay)", self->applied,
                                        g_variant_new_fixed_array (G_VARIANT_TYPE_BYTE, digest, sizeof digest, 1)));
}

/* What a leader writes on its own account when it is due. */
static void
append_due (CsReplica           *self,
            const CsReplicaTime *now)
{
  if (self->role != CS_ROLE_LEADER || (self->is_full && now->monotonic_us < self->retry_at))
    return;
  if (self->epoch_index == 0)
    {
      append_epoch (self);
      cs_replica_request_lead (self);
    }
  if (!self->is_open)
    return;
  cs_replica_voters_due (self);
  if (!self->is_full && self->unchecked > 0
      && (self->unchecked >= CS_REPLICA_CHECK_ENTRIES || now->monotonic_us >= self->check_at))
    append_check (self);
}

/* Whether what is not on this disk is nowhere: then it can be refused when the disk is full. Else it is kept until there is room. */
gboolean
cs_replica_may_drop_tail (CsReplica *self)
{
  return cs_replica_is_alone (self) && self->commit <= self->log.durable
         && (self->role != CS_ROLE_LEADER || self->streamed <= self->log.durable);
}

static CsOperation *
issue (CsReplica       *self,
       CsOperationKind  kind)
{
  CsOperation *operation = cs_operation_new (++self->operations);

  operation->kind = kind;
  operation->is_probe = kind == CS_OPERATION_PROBE;
  operation->applied = self->applied;
  operation->commit = self->commit;
  operation->digest = self->digest;
  operation->next_event = self->next_event;
  return operation;
}

/* What does not hold up a write. */
static CsOperation *
collect_beside (CsReplica *self)
{
  CsOperation *operation = NULL;

  if (self->old_wanted != 0 && !self->is_reading)
    {
      operation = issue (self, CS_OPERATION_READ);
      operation->read_from = self->old_wanted;
      operation->read_to = self->log.base_index;
      self->old_wanted = 0;
      self->is_reading = TRUE;
    }
  else if (self->wants_snapshot && !self->is_snapshotting)
    {
      operation = issue (self, CS_OPERATION_SNAPSHOT);
      self->wants_snapshot = FALSE;
      self->is_snapshotting = TRUE;
    }
  return operation;
}

static CsOperation *
collect_install (CsReplica *self)
{
  CsOperation *operation;

  if (self->is_reading || self->is_snapshotting || self->is_in_flight)
    return NULL;
  operation = issue (self, CS_OPERATION_INSTALL);
  operation->promised = self->promised;
  operation->snapshot = g_byte_array_free_to_bytes (g_steal_pointer (&self->incoming.bytes));
  self->is_in_flight = TRUE;
  return operation;
}

static void
fill_write (CsReplica   *self,
            CsOperation *operation)
{
  if (self->promised > self->durable_promised)
    operation->promised = self->promised;
  if (self->is_lineage_new)
    {
      operation->generation = self->generation;
      operation->lineage = g_strdup (self->lineage);
      self->is_lineage_new = FALSE;
    }
  operation->truncate_from = self->truncate_from;
  self->truncate_from = 0;
  self->issued = cs_log_get_last_index (&self->log);
  for (guint64 index = self->log.durable + 1; index <= self->issued; index++)
    g_ptr_array_add (operation->entries, cs_entry_ref (cs_log_lookup (&self->log, index)));
  g_ptr_array_extend_and_steal (operation->discarded, g_steal_pointer (&self->discarded));
  self->discarded = g_ptr_array_new_with_free_func ((GDestroyNotify) cs_entry_unref);
}

/* Callers wait for the log alone, from which the state tables can be made again. Who votes, and at which level, is not left to that. */
static gboolean
may_tables_wait (CsReplica         *self,
                 const CsOperation *operation)
{
  if (self->effects->len == 0 || self->effects->len >= CS_REPLICA_FLUSH_ENTRIES || self->is_full || !cs_operation_only_appends (operation))
    return FALSE;
  for (guint i = 0; i < self->effects->len; i++)
    {
      const CsEffect *effect = self->effects->pdata[i];

      if (effect->voters != NULL || effect->level != 0)
        return FALSE;
    }
  return TRUE;
}

static void
fill_tables (CsReplica   *self,
             CsOperation *operation,
             gboolean     are_due)
{
  guint64 written = self->applied - self->effects->len;
  const CsPastDigest *past = &self->past[written % CS_PAST_DIGESTS];

  if (!are_due && may_tables_wait (self, operation) && past->index == written)
    {
      operation->applied = operation->commit = written;
      operation->digest = past->digest;
      operation->next_event = ((CsEffect *) self->effects->pdata[0])->first_event;
      return;
    }
  g_ptr_array_extend_and_steal (operation->effects, g_steal_pointer (&self->effects));
  self->effects = g_ptr_array_new_with_free_func ((GDestroyNotify) cs_effect_free);
}

/**
 * cs_replica_collect:
 * @self: a replica
 * @now: the time
 * @flush: also write what could wait
 *
 * What is to be written now, or read. Everything that came while the disk was busy goes into one operation. To be called until it gives
 * %NULL.
 *
 * Returns: (transfer full) (nullable): an operation for the disk, to be answered with cs_replica_stored()
 */
CsOperation *
cs_replica_collect (CsReplica           *self,
                    const CsReplicaTime *now,
                    gboolean             flush)
{
  CsOperation *operation;
  gboolean has_entries, has_promise, has_effects, may_retry;
  CS_REPLICA_STEP (self);

  self->now = *now;
  if (self->failure != NULL)
    return NULL;
  if (self->is_installing)
    return collect_install (self);
  cs_replica_request_release (self);
  operation = collect_beside (self);
  if (operation != NULL || self->is_in_flight)
    return operation;
  append_due (self, now);
  if (self->failure != NULL)
    return NULL;
  may_retry = !self->is_full || now->monotonic_us >= self->retry_at;
  has_entries = cs_log_get_last_index (&self->log) > self->log.durable || self->truncate_from != 0 || self->is_lineage_new;
  if (!may_retry && !cs_replica_may_drop_tail (self))
    has_entries = FALSE;
  has_promise = self->promised > self->durable_promised && may_retry;
  has_effects = self->effects->len > 0 && !self->is_full && (flush || now->monotonic_us >= self->flush_at);
  if (!has_entries && !has_promise && !has_effects && !(self->is_full && may_retry))
    return NULL;

  self->is_in_flight = TRUE;
  operation = issue (self, has_entries || has_promise || has_effects ? CS_OPERATION_WRITE : CS_OPERATION_PROBE);
  if (operation->kind == CS_OPERATION_WRITE)
    {
      fill_write (self, operation);
      fill_tables (self, operation, has_effects);
    }
  return operation;
}
