/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <string.h>

#include "cs-replica-private.h"

/*
 * The witness: a voter that is a disk. It keeps what was promised and how far the log goes that it vouched for, and nothing of the log.
 *
 * A disk cannot judge, so the nodes do it for it. Each has a block of its own there; it writes what it wants, and only then reads what the
 * others wrote. Of two that want something at the same time at least one sees the other, so the witness never votes for both
 * (protocol.md, tests/models/witness.pml).
 */

/* A disk that has not taken the last entry for so many heartbeats is not waited for. */
#define PATIENCE_HEARTBEATS CS_CONTACT_HEARTBEATS

/* A candidate waits so long for its answer; whoever carries out the order gives up before. */
#define PATIENCE_US (10 * G_TIME_SPAN_SECOND)
#define AWAY_US (100 * G_TIME_SPAN_MILLISECOND)

/*
 * cs_replica_set_witness:
 * @witness: (nullable): the one that the tree names
 */
void
cs_replica_set_witness (CsReplica  *self,
                        const char *witness)
{
  CsReplicaWitness *it = &self->witness;

  if (it->peer != NULL && g_strcmp0 (it->peer->database, witness) == 0)
    return;
  cs_replica_clear_witness (self);
  if (witness == NULL)
    return;
  it->peer = cs_peer_new (CS_WITNESS_NODE);
  cs_peer_set_database (it->peer, witness);
  it->blocks = g_array_new (FALSE, FALSE, sizeof (CsWitnessBlock));
}

void
cs_replica_clear_witness (CsReplica *self)
{
  CsReplicaWitness *it = &self->witness;
  guint64 orders = it->orders;

  g_clear_pointer (&it->peer, cs_peer_free);
  g_clear_pointer (&it->blocks, g_array_unref);
  memset (it, 0, sizeof *it);
  it->orders = orders;
}

static gboolean
is_usable (const CsReplicaWitness *it)
{
  return it->is_reached && !it->is_overruled && it->doubt == CS_WITNESS_TRUSTED;
}

gboolean
cs_replica_witness_is_usable (CsReplica *self)
{
  return is_usable (&self->witness);
}

/* It vouched for nothing that is not here. */
static gboolean
knows_no_more (CsReplica *self)
{
  return cs_witness_block_compare (&self->witness.tag, cs_log_get_last_epoch (&self->log), cs_log_get_last_index (&self->log)) <= 0;
}

/*
 * cs_replica_witness_is_there:
 *
 * Whether this node can go on with it, or could if nobody else did.
 */
gboolean
cs_replica_witness_is_there (CsReplica *self)
{
  CsReplicaWitness *it = &self->witness;

  return is_usable (it) && (self->role == CS_ROLE_LEADER || knows_no_more (self));
}

/*
 * cs_replica_witness_can_promise:
 *
 * Whether the witness would promise this node something: it can be reached, vouched for nothing that is not here, and nobody else leads.
 */
gboolean
cs_replica_witness_can_promise (CsReplica *self)
{
  return is_usable (&self->witness) && !cs_replica_witness_is_taken (self) && knows_no_more (self);
}

gboolean
cs_replica_witness_votes (CsReplica *self)
{
  return self->witness.peer != NULL && cs_replica_is_voter (self, CS_WITNESS_NODE, self->witness.peer->database);
}

/* Who is there, answers, and has what this leader has, but for the last entries. */
static guint64
get_near (const CsVoter *voter,
          gpointer       user_data)
{
  CsReplica *self = user_data;
  CsPeer *peer = voter->node != CS_WITNESS_NODE ? cs_replica_get_voter_peer (self, voter) : NULL;

  if (cs_replica_is_me (self, voter))
    return 1;
  return peer != NULL && peer->is_present && peer->next == 0
         && self->now.monotonic_us <= MAX (peer->heard_at, self->established) + CS_CONTACT_HEARTBEATS * self->timing.heartbeat_us;
}

/*
 * cs_replica_witness_is_needed:
 *
 * Whether the nodes that are there cannot decide anything without the witness.
 */
gboolean
cs_replica_witness_is_needed (CsReplica *self)
{
  return cs_replica_witness_votes (self) && cs_replica_get_decided (self, get_near) == 0;
}

static guint64
get_vouched (const CsVoter *voter,
             gpointer       user_data)
{
  return voter->node == CS_WITNESS_NODE ? G_MAXUINT64 : cs_replica_get_acknowledged (voter, user_data);
}

/*
 * What the witness is to vouch for: what a majority has with its vote, and has not without it. Only when it must: an entry that it vouched
 * for may be on one node alone, and then nobody goes on without that one.
 */
static guint64
get_wanted (CsReplica *self)
{
  CsReplicaWitness *it = &self->witness;
  guint64 decided = self->role == CS_ROLE_LEADER && cs_replica_witness_votes (self) ? cs_replica_get_decided (self, get_vouched) : 0;
  CsEntry *entry = decided > self->commit ? cs_log_lookup (&self->log, decided) : NULL;

  if (entry == NULL || entry->epoch != self->promised)
    {
      it->waits_since = 0;
      return 0;
    }
  if (it->waits_since == 0 || it->waits_commit != self->commit)
    it->waits_since = self->now.monotonic_us;
  it->waits_commit = self->commit;
  if (cs_replica_get_decided (self, get_near) > 0
      && self->now.monotonic_us < it->waits_since + PATIENCE_HEARTBEATS * self->timing.heartbeat_us)
    return 0;
  return it->doubt != CS_WITNESS_TRUSTED || cs_replica_withholds_tag (self) || cs_replica_have_all_left (self) ? 0 : decided;
}

/* A promise that is on this node's disk is asked for once. */
static gboolean
wants_vote (CsReplica *self)
{
  return self->role == CS_ROLE_CANDIDATE && self->durable_promised == self->promised && self->witness.asked != self->promised
         && (cs_replica_witness_can_promise (self) || cs_replica_find_offer (self) != NULL);
}

static gboolean
gives_up (CsReplica *self)
{
  return self->witness.own.beat != 0 && self->role != CS_ROLE_LEADER && self->role != CS_ROLE_CANDIDATE;
}

/* The block of this node as it is to be; %FALSE: it is well as it is. */
static gboolean
fill_block (CsReplica      *self,
            CsWitnessBlock *block,
            guint64         wanted)
{
  CsReplicaWitness *it = &self->witness;
  CsWitnessBlock news = { .node = self->node };

  if (!it->is_reached)
    return FALSE; /* what is there must be known first */
  *block = it->own;
  cs_witness_block_set_lineage (&news, self->generation, self->lineage);
  if (it->asks_vote)
    cs_replica_handover_fill (self, &news);
  if (it->asks_vote || self->role == CS_ROLE_LEADER)
    {
      news.promised = it->asked = self->promised;
      it->beat = MAX (it->beat, it->own.beat) + 1;
      news.beat = cs_replica_offers_witness (self) ? 0 : it->beat;
    }
  else if (it->own.node != 0 && !gives_up (self) && it->doubt == CS_WITNESS_TRUSTED)
    return FALSE;
  if (wanted != 0)
    {
      news.epoch = self->promised;
      news.index = wanted;
    }
  cs_witness_block_merge (block, &news);
  return TRUE;
}

/**
 * cs_replica_ask_witness:
 * @self: a replica
 * @now: the time
 *
 * What the witness is to do now. To be called after each event, too.
 *
 * Returns: (transfer full) (nullable): an order, to be answered with cs_replica_hear_witness(), also when the witness cannot be reached or
 *   does not answer in time
 */
CsWitnessOrder *
cs_replica_ask_witness (CsReplica           *self,
                        const CsReplicaTime *now)
{
  CsReplicaWitness *it = &self->witness;
  CsWitnessOrder *order;
  guint64 wanted;
  CS_REPLICA_STEP (self);

  self->now = *now;
  if (self->failure != NULL || it->peer == NULL || it->is_asked)
    return NULL;
  wanted = get_wanted (self);
  if (now->monotonic_us < it->due_at
      && !(it->is_reached && (wanted > it->peer->match || it->peer->match_epoch != self->promised) && wanted != 0)
      && !(it->is_reached && (wants_vote (self) || gives_up (self))))
    return NULL;
  order = cs_witness_order_new (++it->orders, it->peer->database);
  order->incarnation = self->incarnation;
  it->asks_vote = wants_vote (self);
  order->writes = fill_block (self, &order->block, wanted);
  it->is_asked = TRUE;
  it->writes = order->writes;
  it->wanted = wanted;
  it->expected = it->has_news ? it->announced : (CsBeat) { 0 };
  it->has_news = FALSE;
  it->heartbeat = self->role == CS_ROLE_LEADER ? self->heartbeat : 0;
  it->epoch = self->promised;
  it->due_at = now->monotonic_us + self->timing.heartbeat_us;
  /* Routine reads must not extend a candidacy, or a lost proposal would never be repeated. */
  if (it->asks_vote)
    self->propose_at = now->monotonic_us + PATIENCE_US;
  return order;
}

static void
note_first (CsReplica            *self,
            const CsWitnessBlock *first)
{
  CsReplicaWitness *it = &self->witness;

  if (first->promised != it->first.promised || first->beat != it->first.beat)
    it->moved_at = self->now.monotonic_us;
  it->first = *first;
}

/* What all blocks say together. */
static void
note_blocks (CsReplica *self,
             GArray    *blocks)
{
  CsReplicaWitness *it = &self->witness;
  CsWitnessBlock first = { 0 }, own = it->own;

  memset (&it->tag, 0, sizeof it->tag);
  memset (&it->own, 0, sizeof it->own);
  it->is_overruled = FALSE;
  it->generation = 0;
  g_array_set_size (it->blocks, 0);
  g_array_append_vals (it->blocks, blocks->data, blocks->len);
  for (guint i = 0; i < blocks->len; i++)
    {
      const CsWitnessBlock *block = &g_array_index (blocks, CsWitnessBlock, i);

      if (block->node == self->node)
        it->own = *block;
      if (block->generation < self->generation || block->promised == 0)
        continue; /* an operator has overruled it, or it says nothing */
      if (block->generation > self->generation || strncmp (block->lineage, self->lineage, sizeof block->lineage - 1) != 0)
        it->is_overruled = TRUE;
      it->generation = MAX (it->generation, block->generation);
      if (block->promised > first.promised)
        first = *block;
      if (block->node == self->node && cs_witness_block_is_offer (block))
        continue; /* its author has the whole log */
      if (cs_witness_block_compare (block, it->tag.epoch, it->tag.index) > 0)
        it->tag = *block;
    }
  if (!cs_witness_block_covers (&it->own, &own))
    it->own = own; /* the next write repairs it */
  note_first (self, &first);
  self->seen_epoch = MAX (self->seen_epoch, first.promised);
}

/* The witness has done what this leader wanted. */
static void
note_done (CsReplica *self)
{
  CsReplicaWitness *it = &self->witness;

  if (it->wanted != 0)
    {
      it->peer->match = it->peer->match_epoch == self->promised ? MAX (it->peer->match, it->wanted) : it->wanted;
      it->peer->match_epoch = self->promised;
    }
  cs_replica_witness_answered (self, it->heartbeat);
}

static void
judge (CsReplica *self)
{
  CsReplicaWitness *it = &self->witness;
  gboolean is_granted = it->writes && it->epoch == self->promised && is_usable (it) && it->first.promised <= self->promised;

  if (cs_replica_claim_offer (self, is_granted))
    return;
  if (self->role == CS_ROLE_LEADER && is_granted)
    note_done (self);
  else if (self->role == CS_ROLE_LEADER && it->first.promised > self->promised && !cs_replica_witness_is_taken (self))
    cs_replica_transfer (self);
  else if (it->first.promised > self->promised && cs_replica_offers_witness (self))
    cs_replica_sync (self, CS_REASON_VIEW, FALSE);
  else if (self->role == CS_ROLE_CANDIDATE && is_granted && it->asked == self->promised && knows_no_more (self))
    {
      it->peer->vote_epoch = self->promised;
      cs_replica_count_votes (self);
    }
  else if (self->role == CS_ROLE_IDLE && cs_replica_witness_votes (self) && cs_replica_view_decides (self)
           && (self->propose_at == 0 || (!cs_replica_has_company (self) && cs_replica_witness_can_promise (self))))
    cs_replica_sync (self, CS_REASON_VIEW, TRUE);
  /* The leader is silent there, too. */
  if (self->leader_epoch != 0 && self->role == CS_ROLE_FOLLOWER && !cs_replica_witness_is_taken (self))
    {
      it->peer->suspect_epoch = self->leader_epoch;
      it->peer->suspect_at = self->now.monotonic_us;
    }
}

/**
 * cs_replica_hear_witness:
 * @self: a replica
 * @now: the time
 * @order: the order that is answered
 * @blocks: (nullable) (element-type CsWitnessBlock): what was there after it was carried out, this node's own too; %NULL: it cannot be
 *   reached, or did not answer in time, and nobody knows what was written
 *
 * The witness has answered, or it is away.
 */
void
cs_replica_hear_witness (CsReplica            *self,
                         const CsReplicaTime  *now,
                         const CsWitnessOrder *order,
                         GArray               *blocks)
{
  CsReplicaWitness *it = &self->witness;
  CS_REPLICA_STEP (self);

  self->now = *now;
  if (self->failure != NULL || it->peer == NULL || !it->is_asked || order->number != it->orders || order->incarnation != self->incarnation)
    return;
  it->is_asked = FALSE;
  if (it->asks_vote && self->role == CS_ROLE_CANDIDATE && it->asked == self->promised)
    self->propose_at = now->monotonic_us + (cs_replica_has_company (self) ? self->timing.propose_us : AWAY_US);
  if (blocks != NULL && !it->is_reached)
    it->due_at = 0;
  it->is_reached = blocks != NULL;
  if (blocks == NULL)
    return;
  cs_replica_check_witness (self, blocks);
  note_blocks (self, blocks);
  judge (self);
  cs_replica_count (self);
}

gint64
cs_replica_witness_get_wake (CsReplica *self)
{
  return self->witness.peer != NULL && !self->witness.is_asked ? self->witness.due_at : G_MAXINT64;
}

/*
 * cs_replica_witness_is_ready:
 *
 * Whether it may become a voter: every node of @voters that is there has written on this very witness.
 */
gboolean
cs_replica_witness_is_ready (CsReplica *self,
                             CsVoters  *voters)
{
  CsReplicaWitness *it = &self->witness;

  if (it->peer == NULL || !is_usable (it))
    return FALSE;
  for (guint i = 0; i < voters->voters->len; i++)
    {
      guint32 node = ((CsVoter *) voters->voters->pdata[i])->node;
      CsPeer *peer = cs_replica_get_peer (self, node);
      gboolean is_known = node == CS_WITNESS_NODE || (peer != NULL && !peer->is_present);

      for (guint k = 0; !is_known && k < it->blocks->len; k++)
        is_known = g_array_index (it->blocks, CsWitnessBlock, k).node == node;
      if (!is_known)
        return FALSE;
    }
  return TRUE;
}

/* Whether another node has gone on as the only voter since this one left. */
static gboolean
has_given_up_vote (CsReplica *self)
{
  return self->voters->voters->len == 1 && !self->is_voteless && cs_voters_lookup (self->voters, self->node) == NULL;
}

/**
 * cs_replica_get_witness_state:
 * @self: a replica
 *
 * Returns: how the witness stands, as this node sees it
 */
CsWitnessState
cs_replica_get_witness_state (CsReplica *self)
{
  CsReplicaWitness *it = &self->witness;

  if (it->peer == NULL)
    return CS_WITNESS_NONE;
  if (!it->is_reached || it->doubt != CS_WITNESS_TRUSTED)
    return CS_WITNESS_AWAY;
  if (cs_replica_find_offer (self) != NULL)
    return CS_WITNESS_WAITS;
  if (it->is_overruled || (self->role != CS_ROLE_LEADER && self->leader == 0 && (!knows_no_more (self) || has_given_up_vote (self))))
    return CS_WITNESS_AHEAD;
  if (cs_voters_contains (self->applied_voters, CS_WITNESS_NODE, it->peer->database))
    return CS_WITNESS_VOTES;
  return cs_voters_are_even (self->applied_voters) ? CS_WITNESS_WAITS : CS_WITNESS_SPARE;
}
