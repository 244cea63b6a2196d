/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#include "cs-replica-fork.h"
#include "cs-replica-private.h"

/*
 * A machine that is restored from a backup forgets entries that it has acknowledged. Two nodes can then commit
 * different entries at the same index: the history has forked. Such nodes ignore each other, which is as safe as a
 * partition. A node gives its history up only for a leader whose history more than half of all nodes have applied.
 * Without such a leader, an operator chooses by forcing quorum (protocol.md, tests/models/restore.pml).
 */

#define STATE_GENERATION_FIELD 10

static gboolean
is_forked (CsReplica *self, const CsPeer *peer)
{
  return peer->fork.is_proven && peer->fork.generation == self->generation;
}

/* Whether @peer has applied an entry of this leader, so that it cannot follow another history any more. */
static gboolean
is_supporter (CsReplica *self, const CsPeer *peer)
{
  return peer != NULL && peer->is_present && peer->match_epoch == self->promised && peer->match >= self->epoch_index
         && peer->check_index >= self->epoch_index && peer->checks;
}

static guint64
get_support (const CsVoter *voter, gpointer user_data)
{
  CsReplica *self = user_data;

  if (voter->node == CS_WITNESS_NODE)
    return cs_replica_witness_is_usable (self);
  return cs_replica_is_me (self, voter) || is_supporter (self, cs_replica_get_voter_peer (self, voter));
}

/* Votes are not enough, because each history has its own voters. An old history may not even list all nodes. */
static gboolean
has_won (CsReplica *self)
{
  guint supporters = 1, present = 1;

  if (!self->is_open || cs_replica_get_decided (self, get_support) == 0)
    return FALSE;
  for (guint i = 0; i < self->peers->len; i++)
    {
      const CsPeer *peer = self->peers->pdata[i];

      supporters += is_supporter (self, peer);
      present += peer->is_present;
    }
  return 2 * supporters > MAX (present, self->n_nodes);
}

static void
tell (CsReplica *self, CsPeer *peer)
{
  guint64 verdict = has_won (self) ? self->commit : 0;

  if (peer->fork.told_at != 0 && self->now.monotonic_us < peer->fork.told_at + self->timing.heartbeat_us)
    return;
  peer->fork.told_at = self->now.monotonic_us;
  cs_replica_send (self, CS_MESSAGE_FORK, peer->node, self->promised,
                   g_variant_new ("(ttt)", peer->incarnation, self->generation, verdict));
}

/* Whether quorum was forced separately on both nodes. Only an operator may choose between them. */
static gboolean
was_forced_apart (CsReplica *self, CsPeer *peer)
{
  return peer->has_state && self->generation > 0 && peer->generation == self->generation
         && g_strcmp0 (peer->lineage, self->lineage) != 0;
}

guint32
cs_replica_get_rival (CsReplica *self)
{
  for (guint i = 0; i < self->peers->len; i++)
    {
      CsPeer *peer = self->peers->pdata[i];

      if (peer->is_present && (is_forked (self, peer) || was_forced_apart (self, peer)))
        return peer->node;
    }
  return 0;
}

guint64
cs_replica_get_winning_revision (CsReplica *self)
{
  guint64 revision = 0;

  for (guint i = 0; i < self->peers->len; i++)
    revision = MAX (revision, ((CsPeer *) self->peers->pdata[i])->fork.verdict);
  return revision;
}

/* Whether @message comes from another history. A forced quorum ends the fork. */
gboolean
cs_replica_fork_drops (CsReplica *self, CsPeer *peer, const CsMessage *message)
{
  guint64 generation = 0;

  if (!is_forked (self, peer) || message->type == CS_MESSAGE_FORK)
    return FALSE;
  if (message->type == CS_MESSAGE_STATE)
    g_variant_get_child (message->payload, STATE_GENERATION_FIELD, "t", &generation);
  if (generation > self->generation)
    peer->fork = (CsPeerFork){ 0 };
  else
    tell (self, peer);
  return peer->fork.is_proven;
}

/* Compares the STATE that @peer has just sent with this node's log. */
void
cs_replica_fork_compare (CsReplica *self, CsPeer *peer, GVariant *commit_hash)
{
  const CsEntry *entry = cs_log_lookup (&self->log, peer->commit);
  gsize length;
  const guint8 *hash = g_variant_get_fixed_array (commit_hash, &length, 1);
  gboolean differs;

  if (length != CS_ENTRY_HASH_SIZE || peer->generation != self->generation
      || !g_str_equal (peer->lineage, self->lineage))
    return;
  differs = (entry != NULL || peer->commit == self->log.base_index)
            && memcmp (entry != NULL ? entry->hash : self->log.base_hash, hash, length) != 0;
  if (differs && peer->commit <= self->commit)
    cs_replica_fork_prove (self, peer);
  else if (self->role == CS_ROLE_LEADER && peer->fork.doubt_epoch != self->promised
           && (differs || peer->commit > cs_log_get_last_index (&self->log) || peer->last_epoch > self->promised))
    peer->fork = (CsPeerFork){ .doubt_epoch = self->promised, .doubted_at = self->now.monotonic_us };
}

/* Ignores @peer until it restarts, or until quorum is forced on one of the two nodes. */
void
cs_replica_fork_prove (CsReplica *self, CsPeer *peer)
{
  if (is_forked (self, peer))
    return;
  cs_peer_forget (peer);
  peer->fork = (CsPeerFork){ .is_proven = TRUE, .generation = self->generation };
  tell (self, peer);
  if (self->leader == peer->node)
    cs_replica_sync (self, CS_REASON_VIEW, FALSE);
}

/*
 * Whether @peer is ahead of this leader. Either the leader was deposed, or the history has forked. The next heartbeat
 * decides, because no majority answers a deposed leader. Until then, the leader must not begin an election.
 */
gboolean
cs_replica_fork_doubts (CsReplica *self, CsPeer *peer)
{
  return self->role == CS_ROLE_LEADER && peer->fork.doubt_epoch == self->promised && cs_replica_has_contact (self);
}

void
cs_replica_fork_tick (CsReplica *self)
{
  for (guint i = 0; self->role == CS_ROLE_LEADER && i < self->peers->len; i++)
    {
      CsPeer *peer = self->peers->pdata[i];

      if (cs_replica_fork_doubts (self, peer)
          && (self->majority_at > peer->fork.doubted_at || cs_replica_is_alone (self)))
        cs_replica_fork_prove (self, peer);
      else if (peer->is_present && is_forked (self, peer))
        tell (self, peer);
    }
}

void
cs_replica_hear_fork (CsReplica *self, CsPeer *peer, const CsMessage *message)
{
  guint64 incarnation, generation, verdict;

  g_variant_get (message->payload, "(ttt)", &incarnation, &generation, &verdict);
  if (incarnation != self->incarnation || generation != self->generation)
    return;
  cs_replica_fork_prove (self, peer);
  if (verdict == 0)
    return;
  peer->fork.verdict = verdict;
  cs_replica_fail (
    self, TRUE,
    g_strdup (_ ("it has committed changes that most nodes lack, probably because machines were restored "
                 "from backups. The cluster continues without these changes")));
}
