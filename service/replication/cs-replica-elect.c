/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-replica-private.h"

/* Who leads: the one whose log goes furthest, when a majority promises to listen to nobody older. */

#define ELECT_RANK_US (200 * G_TIME_SPAN_MILLISECOND)
#define RETRY_US (1 * G_TIME_SPAN_SECOND)
/* A disk that takes longer than that to store a promise is not waited for. */
#define DISK_US (10 * G_TIME_SPAN_SECOND)

void
cs_replica_step_down (CsReplica *self)
{
  self->is_open = FALSE;
  self->epoch_index = 0;
  self->leader = 0;
  self->leader_epoch = 0;
  self->state_at = self->elect_at = self->propose_at = 0;
}

/*
 * cs_replica_sync:
 * @reason: why a leader is looked for
 * @keeps: what the others have said of this view still holds
 *
 * Nobody leads here: the nodes tell each other where they stand.
 */
void
cs_replica_sync (CsReplica *self,
                 guint      reason,
                 gboolean   keeps)
{
  cs_replica_step_down (self);
  self->role = CS_ROLE_SYNC;
  self->reason = reason;
  self->state_at = self->now.monotonic_us + self->timing.state_us;
  for (guint i = 0; !keeps && i < self->peers->len; i++)
    ((CsPeer *) self->peers->pdata[i])->has_state = FALSE;
  cs_replica_send_state (self, CS_STATE_ASKS);
  cs_replica_judge (self, FALSE);
}

/* Whether a node that is there can promise something. */
static gboolean
can_promise (CsReplica *self,
             CsPeer    *peer)
{
  return cs_replica_knows_state (self, peer) && (peer->flags & CS_STATE_STORAGE) != 0 && peer->generation == self->generation
         && g_strcmp0 (peer->lineage, self->lineage) == 0;
}

static guint64
get_electing (const CsVoter *voter,
              gpointer       user_data)
{
  CsReplica *self = user_data;
  CsPeer *peer;

  if (cs_replica_is_me (self, voter))
    return !self->is_full && !self->is_installing;
  peer = cs_replica_get_voter_peer (self, voter);
  if (voter->node == CS_WITNESS_NODE)
    return peer != NULL && cs_replica_witness_can_promise (self);
  return peer != NULL && can_promise (self, peer);
}

static gboolean
is_better (CsReplica *self,
           CsPeer    *peer)
{
  guint64 epoch = cs_log_get_last_epoch (&self->log);
  guint64 index = cs_log_get_last_index (&self->log);

  if (peer->last_epoch != epoch || peer->last_index != index)
    return peer->last_epoch > epoch || (peer->last_epoch == epoch && peer->last_index > index);
  /* One that resigned leads again only when it must. */
  if (self->cannot_lead != ((peer->flags & CS_STATE_LEADS) == 0))
    return self->cannot_lead;
  return peer->node < self->node;
}

/* How many of those who may lead are better than this node. */
static guint
get_rank (CsReplica *self)
{
  guint rank = 0;

  for (guint i = 0; i < self->peers->len; i++)
    {
      CsPeer *peer = self->peers->pdata[i];

      if (can_promise (self, peer) && peer->database != NULL && cs_replica_is_voter (self, peer->node, peer->database)
          && is_better (self, peer))
        rank++;
    }
  return rank;
}

/**
 * cs_replica_get_foremost:
 * @self: a replica
 *
 * Returns: of the nodes that are there, the one whose log goes furthest, this one before others
 */
guint32
cs_replica_get_foremost (CsReplica *self)
{
  guint64 epoch = cs_log_get_last_epoch (&self->log), index = cs_log_get_last_index (&self->log);
  guint32 node = self->node;

  for (guint i = 0; i < self->peers->len; i++)
    {
      CsPeer *peer = self->peers->pdata[i];

      if (!can_promise (self, peer) || peer->last_epoch < epoch || (peer->last_epoch == epoch && peer->last_index <= index))
        continue;
      epoch = peer->last_epoch;
      index = peer->last_index;
      node = peer->node;
    }
  return node;
}

static gboolean
everybody_spoke (CsReplica *self)
{
  for (guint i = 0; i < self->peers->len; i++)
    {
      CsPeer *peer = self->peers->pdata[i];

      if (peer->is_present && !cs_replica_knows_state (self, peer))
        return FALSE;
    }
  return TRUE;
}

/*
 * Whether the voters lack entries that are committed here, which takes a restore from backups. This node then leads even without a vote,
 * until they have the entries. Two nodes that were saved in turn would otherwise each wait for the other as the only voter.
 */
static gboolean
has_lost_entries (CsReplica *self)
{
  for (guint i = 0; i < self->peers->len; i++)
    {
      CsPeer *peer = self->peers->pdata[i];

      if (can_promise (self, peer) && peer->last_index >= self->commit && cs_replica_is_voter (self, peer->node, peer->database))
        return FALSE;
    }
  return TRUE;
}

/*
 * cs_replica_judge:
 * @is_final: no longer wait for those who have not said where they stand
 *
 * Decides what this node does about a leader: it tries to be it, or waits for one that is better placed.
 */
void
cs_replica_judge (CsReplica *self,
                  gboolean   is_final)
{
  gint64 now = self->now.monotonic_us;
  guint rank;

  if (self->view == NULL)
    self->state_at = 0; /* the first view begins it all */
  if (self->view == NULL || (!is_final && (self->elect_at != 0 || self->state_at == 0 || !everybody_spoke (self))))
    return;
  self->state_at = self->elect_at = self->propose_at = 0;
  if (cs_replica_get_decided (self, get_electing) == 0)
    {
      self->role = CS_ROLE_IDLE;
      self->propose_at = cs_replica_view_decides (self) && cs_replica_has_listener (self) ? now + RETRY_US : 0;
      return;
    }
  if (self->is_full || self->is_installing || !(cs_replica_is_voter (self, self->node, self->database) || has_lost_entries (self)))
    {
      self->propose_at = now + 2 * self->timing.elect_us;
      return;
    }
  rank = get_rank (self);
  if (rank == 0)
    cs_replica_candidate (self, self->reason);
  else
    self->elect_at = now + self->timing.elect_us + ELECT_RANK_US * rank;
}

/*
 * cs_replica_candidate:
 *
 * Proposes this node: above every epoch heard of, and its own by the node in the lower half. Nobody hears of it before the promise
 * is on this node's disk.
 */
void
cs_replica_candidate (CsReplica *self,
                      guint      reason)
{
  cs_replica_step_down (self);
  self->promised = ((MAX (self->promised, self->seen_epoch) >> 32) + 1) << 32 | self->node;
  self->role = CS_ROLE_CANDIDATE;
  self->reason = reason;
  self->match = self->acked = 0;
  self->propose_at = cs_replica_is_alone (self) ? 0 : self->now.monotonic_us + DISK_US;
}

static guint64
get_vote (const CsVoter *voter,
          gpointer       user_data)
{
  CsReplica *self = user_data;
  CsPeer *peer;

  if (cs_replica_is_me (self, voter))
    return self->durable_promised;
  peer = cs_replica_get_voter_peer (self, voter);
  return peer != NULL ? peer->vote_epoch : 0;
}

void
cs_replica_count_votes (CsReplica *self)
{
  if (self->role == CS_ROLE_CANDIDATE && self->durable_promised == self->promised
      && cs_replica_get_decided (self, get_vote) >= self->promised)
    cs_replica_lead (self);
}

/*
 * cs_replica_lead:
 *
 * A majority has promised. The first thing a leader does is an EPOCH entry.
 */
void
cs_replica_lead (CsReplica *self)
{
  gint64 now = self->now.monotonic_us;

  cs_replica_step_down (self);
  self->role = CS_ROLE_LEADER;
  self->leader = self->node;
  self->leader_epoch = self->promised;
  self->established = self->majority_at = now;
  self->heartbeat = 0;
  self->heartbeat_epoch = self->promised;
  self->heartbeat_at = now;
  self->streamed = cs_log_get_last_index (&self->log);
  for (guint i = 0; i < CS_APPEND_WINDOW; i++)
    self->window[i] = 0;
  for (guint i = 0; i < self->peers->len; i++)
    {
      CsPeer *peer = self->peers->pdata[i];

      peer->next = peer->heartbeat = 0;
      peer->sent_at = peer->moved_at = now;
    }
  if (self->witness.peer != NULL)
    self->witness.peer->heartbeat = 0;
  cs_replica_snapshot_clear (self);
}

/*
 * cs_replica_elect_stored:
 *
 * The disk has answered: a promise may be durable now.
 */
void
cs_replica_elect_stored (CsReplica *self)
{
  if (self->promise_epoch != 0 && self->durable_promised >= self->promise_epoch)
    {
      if (self->promise_epoch == self->promised)
        cs_replica_send (self, CS_MESSAGE_PROMISE, self->promise_to, self->promised, g_variant_new ("(s)", self->database));
      self->promise_epoch = 0;
    }
  if (self->role != CS_ROLE_CANDIDATE || self->durable_promised != self->promised)
    return;
  if (self->proposed != self->promised && !cs_replica_is_alone (self))
    {
      self->propose_at = self->now.monotonic_us + self->timing.propose_us;
      cs_replica_send (self, CS_MESSAGE_PROPOSE, 0, self->promised,
                       g_variant_new ("(tttsu)", cs_log_get_last_epoch (&self->log), cs_log_get_last_index (&self->log),
                                      self->generation, self->lineage, self->reason));
    }
  self->proposed = self->promised;
  cs_replica_count_votes (self);
}

/*
 * cs_replica_adopt:
 *
 * The leader of @epoch, which is not below what this node promised, was heard.
 */
void
cs_replica_adopt (CsReplica *self,
                  guint64    epoch,
                  guint32    leader)
{
  self->contact_at = self->now.monotonic_us;
  self->probe_first = self->probe + 1;
  self->probes_back = 0;
  if (self->role == CS_ROLE_FOLLOWER && self->leader_epoch == epoch)
    return;
  cs_replica_step_down (self);
  if (epoch > self->promised)
    self->match = self->acked = 0;
  self->promised = epoch;
  self->role = CS_ROLE_FOLLOWER;
  self->leader = leader;
  self->leader_epoch = epoch;
  if (self->heartbeat_epoch != epoch)
    self->heartbeat = 0;
  self->heartbeat_epoch = epoch;
  self->cannot_lead = FALSE;
  self->is_founding = FALSE;
  cs_replica_request_tick (self);
  cs_replica_read_tick (self);
}

/*
 * cs_replica_transfer:
 *
 * A node that is there has promised something higher to somebody who never came to lead: it can follow only somebody above that.
 */
void
cs_replica_transfer (CsReplica *self)
{
  if (self->transferred_at != 0 && self->now.monotonic_us < self->transferred_at + CS_TRANSFER_US)
    return;
  self->transferred_at = self->now.monotonic_us;
  cs_replica_candidate (self, CS_REASON_TRANSFER);
}

void
cs_replica_elect_tick (CsReplica *self)
{
  gint64 now = self->now.monotonic_us;

  if (self->propose_at != 0 && now >= self->propose_at)
    cs_replica_sync (self, CS_REASON_VIEW, FALSE);
  if (self->role != CS_ROLE_SYNC)
    return;
  if (self->state_at != 0 && now >= self->state_at)
    cs_replica_judge (self, TRUE);
  else if (self->elect_at != 0 && now >= self->elect_at)
    cs_replica_candidate (self, self->reason);
}

gint64
cs_replica_elect_get_wake (CsReplica *self)
{
  gint64 wake = self->propose_at != 0 ? self->propose_at : G_MAXINT64;

  if (self->role != CS_ROLE_SYNC)
    return wake;
  wake = MIN (wake, self->state_at != 0 ? self->state_at : G_MAXINT64);
  return MIN (wake, self->elect_at != 0 ? self->elect_at : G_MAXINT64);
}
