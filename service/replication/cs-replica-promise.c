/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-replica-fork.h"
#include "cs-replica-private.h"

/* A candidate asks, a voter promises or says why not; a leader gives up. */

#define REJECTED_US (100 * G_TIME_SPAN_MILLISECOND)

/**
 * cs_replica_resign:
 * @self: a replica
 * @now: the time
 *
 * A leader leads no more, and the others choose another one at once. The only voter goes on.
 */
void
cs_replica_resign (CsReplica           *self,
                   const CsReplicaTime *now)
{
  CS_REPLICA_STEP (self);

  self->now = *now;
  if (self->failure != NULL || self->role != CS_ROLE_LEADER || cs_replica_is_alone (self))
    return;
  self->cannot_lead = TRUE;
  cs_replica_send (self, CS_MESSAGE_RESIGN, 0, self->promised, g_variant_new ("(u)", 0));
  cs_replica_sync (self, CS_REASON_TRANSFER, FALSE);
}

void
cs_replica_hear_resign (CsReplica       *self,
                        CsPeer          *peer,
                        const CsMessage *message)
{
  if (self->role == CS_ROLE_FOLLOWER && self->leader == peer->node && self->leader_epoch == message->epoch)
    cs_replica_sync (self, CS_REASON_TRANSFER, FALSE);
}

static void
reject (CsReplica       *self,
        const CsMessage *message,
        guint            code)
{
  cs_replica_send (self, CS_MESSAGE_REJECT, message->from, message->epoch,
                   g_variant_new ("(tttu)", self->promised, cs_log_get_last_epoch (&self->log), cs_log_get_last_index (&self->log), code));
}

void
cs_replica_reject_stale (CsReplica       *self,
                         const CsMessage *message)
{
  reject (self, message, CS_REJECT_STALE);
}

/*
 * cs_replica_accepts:
 *
 * Whether a leader of that lineage is listened to: of this node's own, or of one in which an operator has overruled this node's
 * majority since. A new database takes any.
 */
gboolean
cs_replica_accepts (CsReplica  *self,
                    guint64     generation,
                    const char *lineage)
{
  gboolean is_new = cs_log_get_last_index (&self->log) == 0 && self->generation == 0 && !self->is_founding;

  return is_new || generation > self->generation || (generation == self->generation && g_str_equal (lineage, self->lineage));
}

static gboolean
leader_is_alive (CsReplica *self,
                 CsPeer    *candidate)
{
  CsPeer *leader;

  if (self->role == CS_ROLE_LEADER)
    return TRUE;
  if (self->role != CS_ROLE_FOLLOWER || self->leader == 0 || self->leader == candidate->node)
    return FALSE;
  leader = cs_replica_get_peer (self, self->leader);
  if (leader == NULL || !leader->is_present)
    return FALSE;
  return !cs_replica_is_suspected (self);
}

static gboolean
is_behind (CsReplica *self,
           guint64    epoch,
           guint64    index)
{
  guint64 last_epoch = cs_log_get_last_epoch (&self->log);

  return epoch < last_epoch || (epoch == last_epoch && index < cs_log_get_last_index (&self->log));
}

static void
promise (CsReplica       *self,
         const CsMessage *message)
{
  cs_replica_step_down (self);
  self->role = CS_ROLE_FOLLOWER;
  self->promised = message->epoch;
  self->match = self->acked = 0;
  self->promise_epoch = message->epoch;
  self->promise_to = message->from;
  self->propose_at = self->now.monotonic_us + 2 * self->timing.propose_us;
}

void
cs_replica_hear_propose (CsReplica       *self,
                         CsPeer          *peer,
                         const CsMessage *message)
{
  guint64 epoch, index, generation;
  const char *lineage;

  g_variant_get (message->payload, "(ttt&su)", &epoch, &index, &generation, &lineage, NULL);
  if ((guint32) message->epoch != message->from)
    return;
  if (generation != self->generation || !g_str_equal (lineage, self->lineage))
    reject (self, message, CS_REJECT_GENERATION);
  else if (message->epoch == self->promised && self->promise_to == message->from && self->leader == 0)
    self->promise_epoch = message->epoch; /* once more, as soon as it is durable */
  else if (message->epoch <= self->promised)
    reject (self, message, CS_REJECT_STALE);
  else if (leader_is_alive (self, peer))
    reject (self, message, CS_REJECT_LEADER_ALIVE);
  else if (self->is_full || self->is_installing)
    reject (self, message, CS_REJECT_STORAGE);
  else if (is_behind (self, epoch, index))
    reject (self, message, CS_REJECT_NEWER_LOG);
  else
    promise (self, message);
  cs_replica_elect_stored (self);
}

void
cs_replica_hear_promise (CsReplica       *self,
                         CsPeer          *peer,
                         const CsMessage *message)
{
  const char *database;

  g_variant_get (message->payload, "(&s)", &database);
  cs_peer_set_database (peer, database);
  peer->vote_epoch = MAX (peer->vote_epoch, message->epoch);
  cs_replica_count_votes (self);
}

void
cs_replica_hear_reject (CsReplica       *self,
                        CsPeer          *peer,
                        const CsMessage *message)
{
  gint64 now = self->now.monotonic_us;
  guint64 promised;
  guint code;

  g_variant_get (message->payload, "(tttu)", &promised, NULL, NULL, &code);
  self->seen_epoch = MAX (self->seen_epoch, promised);
  if (message->epoch != self->promised)
    return;
  if (self->role == CS_ROLE_LEADER && promised > self->promised && peer->is_present && !cs_replica_fork_doubts (self, peer))
    cs_replica_transfer (self);
  else if (self->role == CS_ROLE_CANDIDATE && self->proposed == self->promised)
    {
      /* Others may still give theirs; but not for long. */
      gint64 wait = code == CS_REJECT_LEADER_ALIVE ? 2 * self->timing.elect_us : REJECTED_US;

      self->propose_at = MIN (MAX (self->propose_at, 1), now + wait);
    }
}
