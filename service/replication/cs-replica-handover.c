/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-attributes.h"
#include "cs-event.h"
#include "cs-node.h"
#include "cs-path.h"
#include "cs-replica-private.h"
#include "cs-runtime.h"

/*
 * Two nodes with a witness shut down one after the other. If the last one has committed only its own bookkeeping in
 * between, it gives up being the only voter, and leaves an offer on the witness: a tag in an epoch of no node, with the
 * index that the other node must have applied. That node claims the offer with a tag of its own, and starts a new
 * generation. Both nodes write before they read, so at most one continues (tests/models/votes.pml).
 */

/* The node that made the offer has the whole log, so it gets time to boot. */
#define CLAIM_AFTER_US (15 * G_TIME_SPAN_SECOND)

/* Call before the CONFIG entry at @index replaces the applied voters with @voters. */
void
cs_replica_handover_note_voters (CsReplica *self, CsVoters *voters, guint64 index)
{
  CsVoters *before = self->applied_voters;

  g_clear_pointer (&self->handover.voters, cs_voters_free);
  if (voters->voters->len != 1 || !cs_voters_contains (voters, self->node, self->database) || before->voters->len != 3
      || cs_voters_lookup (before, CS_WITNESS_NODE) == NULL)
    return;
  self->handover.voters = cs_voters_copy (before);
  self->handover.index = index;
}

/* Attributes that outlive a reboot are data: a replicated database records in them which replicas are current. */
static gboolean
is_bookkeeping (CsReplica *self, const char *key)
{
  g_autofree char *own = g_strdup_printf (CS_ATTRIBUTES_FOLDER "%u/", self->node);
  g_autofree char *permanent = g_strconcat (own, "permanent/", NULL);

  if (g_str_has_prefix (key, CS_ATTRIBUTES_FOLDER))
    return g_str_has_prefix (key, own) && !g_str_has_prefix (key, permanent);
  return cs_runtime_is_key (key);
}

/* No offer is made once the other node has missed data. */
void
cs_replica_handover_note_changes (CsReplica *self, const CsApplied *applied)
{
  for (guint i = 0; self->handover.voters != NULL && i < applied->changes->len; i++)
    if (!is_bookkeeping (self, ((CsAppliedChange *) applied->changes->pdata[i])->key))
      g_clear_pointer (&self->handover.voters, cs_voters_free);
}

/* Lets the other node start with the witness, if it has missed no data. Call this last before the service exits. */
void
cs_replica_hand_over (CsReplica *self, const CsReplicaTime *now)
{
  CsVoters *voters = self->handover.voters;
  CS_REPLICA_STEP (self);

  self->now = *now;
  if (self->failure != NULL || voters == NULL || !self->is_open || self->is_full || self->config_index != 0
      || self->applied != self->commit || !cs_replica_has_departed (self, self->node) || self->wanted->len != 2
      || !cs_replica_witness_can_promise (self)
      || !cs_voters_contains (voters, CS_WITNESS_NODE, self->witness.peer->database))
    return;
  cs_replica_append_config (self, voters, "nodes");
  cs_replica_candidate (self, CS_REASON_TRANSFER);
  self->handover.epoch = self->promised;
}

/* Whether an offer is still on its way to the witness. */
gboolean
cs_replica_is_handing_over (CsReplica *self)
{
  return self->role == CS_ROLE_CANDIDATE && self->handover.epoch == self->promised;
}

/* Returns the block with an offer that this node may claim, or NULL. An offer is void once this node has followed its
 * author again, because the two may then have committed changes without the witness. */
const CsWitnessBlock *
cs_replica_find_offer (CsReplica *self)
{
  const CsVoter *last = self->voters->voters->len == 1 ? self->voters->voters->pdata[0] : NULL;
  const CsReplicaWitness *witness = &self->witness;

  if (last == NULL || last->node == self->node || self->config_index != 0 || self->is_full || self->is_installing
      || cs_replica_get_wanted (self, self->node) == NULL || self->wanted->len != 2 || cs_replica_has_company (self)
      || !cs_replica_witness_is_usable (self))
    return NULL;
  for (guint i = 0; i < witness->blocks->len; i++)
    {
      const CsWitnessBlock *block = &g_array_index (witness->blocks, CsWitnessBlock, i);

      if (block->node == last->node && block->generation == self->generation && cs_witness_block_is_offer (block)
          && block->index <= self->applied && cs_log_get_last_epoch (&self->log) < block->epoch
          && (self->promised < block->epoch || (guint32) self->promised == self->node))
        return block;
    }
  return NULL;
}

/* Adds an offer or a claim to the block with which a candidate asks for the witness's vote. */
void
cs_replica_handover_fill (CsReplica *self, CsWitnessBlock *block)
{
  if (cs_replica_is_handing_over (self) && self->log.durable >= self->config_index)
    {
      block->epoch = self->promised - self->node;
      block->index = self->handover.index;
    }
  else if (cs_replica_find_offer (self) != NULL)
    {
      block->epoch = self->promised;
      block->index = cs_log_get_last_index (&self->log);
    }
}

/* Repeats the departure of @node, which only its own log has. */
static void
append_departure (CsReplica *self, guint32 node)
{
  static const char *const transient[] = { "reboot", "unplaced", CS_ATTRIBUTES_HELD };
  g_autoptr (CsTransaction) change = cs_transaction_new ();
  g_autofree char *id = g_strdup_printf ("%u", node);
  g_autofree char *key = g_strdup_printf ("/nodes/%u/Membership", node);

  cs_transaction_set (change, key, g_variant_new_string (CS_MEMBERSHIP_DOWN));
  for (guint i = 0; i < G_N_ELEMENTS (transient); i++)
    {
      g_autofree char *folder = cs_attributes_build_key (id, transient[i], NULL);

      cs_transaction_delete_tree (change, folder);
    }
  cs_transaction_add_event (
    change, cs_event_new (self->now.wall_us, CS_EVENT_NOTICE, "node-left", CS_PATH_ROOT "/Cluster", "", NULL, NULL,
                          _ ("The other node was shut down cleanly and had no newer data, so this node starts alone")));
  cs_replica_append_own (self, CS_ENTRY_UPDATE, cs_transaction_to_variant (change));
}

/* Takes the next step of a claim after the witness has answered. Returns FALSE if there is nothing to claim. */
gboolean
cs_replica_claim_offer (CsReplica *self, gboolean is_granted)
{
  const CsWitnessBlock *offer = cs_replica_find_offer (self);

  if (offer == NULL)
    {
      self->handover.seen_at = 0;
      return FALSE;
    }
  if (self->handover.seen_at == 0)
    self->handover.seen_at = self->now.monotonic_us;
  if (self->role == CS_ROLE_CANDIDATE && is_granted && self->witness.own.epoch == self->promised)
    {
      cs_replica_begin_generation (self);
      append_departure (self, offer->node);
    }
  else if (self->role == CS_ROLE_IDLE && self->now.monotonic_us >= self->handover.seen_at + CLAIM_AFTER_US
           && !cs_replica_witness_is_taken (self))
    cs_replica_candidate (self, CS_REASON_VIEW);
  return TRUE;
}
