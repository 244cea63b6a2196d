/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-replica-fork.h"
#include "cs-replica-private.h"

/* What comes from the others, and what goes to them. */

static const CsReplicaHear hears[] = {
  [CS_MESSAGE_STATE] = cs_replica_hear_state,
  [CS_MESSAGE_PROPOSE] = cs_replica_hear_propose,
  [CS_MESSAGE_PROMISE] = cs_replica_hear_promise,
  [CS_MESSAGE_REJECT] = cs_replica_hear_reject,
  [CS_MESSAGE_APPEND] = cs_replica_hear_append,
  [CS_MESSAGE_ACK] = cs_replica_hear_ack,
  [CS_MESSAGE_NACK] = cs_replica_hear_nack,
  [CS_MESSAGE_HEARTBEAT] = cs_replica_hear_heartbeat,
  [CS_MESSAGE_HEARTBEAT_ACK] = cs_replica_hear_heartbeat_ack,
  [CS_MESSAGE_REQUEST] = cs_replica_hear_request,
  [CS_MESSAGE_REPLY] = cs_replica_hear_reply,
  [CS_MESSAGE_PROBE] = cs_replica_hear_probe,
  [CS_MESSAGE_READ] = cs_replica_hear_read,
  [CS_MESSAGE_READ_INDEX] = cs_replica_hear_read_index,
  [CS_MESSAGE_SUSPECT] = cs_replica_hear_suspect,
  [CS_MESSAGE_RESIGN] = cs_replica_hear_resign,
  [CS_MESSAGE_SNAPSHOT_BEGIN] = cs_replica_hear_begin,
  [CS_MESSAGE_SNAPSHOT_CHUNK] = cs_replica_hear_chunk,
  [CS_MESSAGE_SNAPSHOT_ACK] = cs_replica_hear_snapshot_ack,
  [CS_MESSAGE_SNAPSHOT_END] = cs_replica_hear_end,
  [CS_MESSAGE_BEAT] = cs_replica_hear_beat,
  [CS_MESSAGE_FORK] = cs_replica_hear_fork,
};

/* A node whose service was started anew has forgotten what was not on its disk. */
static void
note_incarnation (CsReplica *self,
                  CsPeer    *peer,
                  guint64    incarnation)
{
  if (peer->incarnation == incarnation)
    return;
  peer->incarnation = incarnation;
  cs_peer_forget (peer);
  if (self->leader != peer->node || self->role != CS_ROLE_FOLLOWER)
    return;
  self->leader = 0;
  self->leader_epoch = 0;
  cs_replica_sync (self, CS_REASON_VIEW, FALSE);
}

/**
 * cs_replica_message:
 * @self: a replica
 * @now: the time
 * @message: what came from a node, this one too
 * @answers: (element-type CsReplicaAnswer): answers are appended
 *
 * A message came in. It may be late, doubled, out of order, or not for this node.
 */
void
cs_replica_message (CsReplica           *self,
                    const CsReplicaTime *now,
                    const CsMessage     *message,
                    GQueue              *answers)
{
  CsPeer *peer;
  CS_REPLICA_STEP (self);

  self->now = *now;
  if (self->failure != NULL || message->type >= G_N_ELEMENTS (hears) || hears[message->type] == NULL
      || (message->to != 0 && message->to != self->node))
    return;
  if (message->from == self->node)
    {
      if (message->type == CS_MESSAGE_PROBE && message->incarnation == self->incarnation)
        cs_replica_hear_probe (self, NULL, message);
      return;
    }
  peer = cs_replica_ensure_peer (self, message->from);
  if (message->incarnation < peer->incarnation)
    return;
  note_incarnation (self, peer, message->incarnation);
  self->seen_epoch = MAX (self->seen_epoch, message->epoch);
  if (cs_replica_fork_drops (self, peer, message))
    return;
  hears[message->type] (self, peer, message);
  if (self->failure == NULL)
    cs_replica_count (self);
}

/**
 * cs_replica_take_messages:
 * @self: a replica
 *
 * Returns: (transfer full) (element-type CsMessage): what is to be sent to all, in this order
 */
GPtrArray *
cs_replica_take_messages (CsReplica *self)
{
  GPtrArray *messages;

  if (self->failure == NULL)
    cs_replica_stream (self);
  messages = g_steal_pointer (&self->outbox);
  self->outbox = g_ptr_array_new_with_free_func ((GDestroyNotify) cs_message_unref);
  if (self->failure != NULL)
    g_ptr_array_set_size (messages, 0);
  return messages;
}
