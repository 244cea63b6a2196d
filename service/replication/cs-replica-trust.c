/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-replica-private.h"

/*
 * Detects a witness that went back in time, and nodes that use different copies of it. The leader announces each beat
 * that it has written, and a follower looks for that beat in its next read. A leader that cannot reach the witness
 * announces nothing, so it raises no doubt. A node that doubts the witness does not count its vote, but keeps using
 * it, so that it notices a repair.
 */

/* An announcement can arrive late and a beat can jump, so only this many equal results in a row count. */
#define STREAK 3

/* Returns the block of @node, or an empty one. */
static CsWitnessBlock
find_block (const GArray *blocks, guint32 node)
{
  for (guint i = 0; i < blocks->len; i++)
    if (g_array_index (blocks, CsWitnessBlock, i).node == node)
      return g_array_index (blocks, CsWitnessBlock, i);
  return (CsWitnessBlock){ 0 };
}

static gboolean
went_back (const GArray *before, const GArray *blocks)
{
  for (guint i = 0; i < before->len; i++)
    {
      const CsWitnessBlock *earlier = &g_array_index (before, CsWitnessBlock, i);
      CsWitnessBlock block = find_block (blocks, earlier->node);

      if (!cs_witness_block_covers (&block, earlier))
        return TRUE;
    }
  return FALSE;
}

static void
send_beat (CsReplica *self, guint32 to, guint64 beat)
{
  cs_replica_send (self, CS_MESSAGE_BEAT, to, self->promised,
                   g_variant_new ("(sttb)", self->witness.peer->database, beat, self->commit,
                                  self->witness.doubt != CS_WITNESS_TRUSTED));
}

/* A higher beat counts only if it has moved, because the beats of a cloned server jump when it starts. */
static void
look_for_beat (CsReplica *self, const GArray *blocks)
{
  CsReplicaWitness *witness = &self->witness;
  const CsBeat *expected = &witness->expected;
  CsWitnessBlock block = find_block (blocks, self->leader);
  gboolean has_moved = block.beat != find_block (witness->blocks, self->leader).beat;

  if (block.promised != expected->epoch || block.beat < expected->number
      || (block.beat > expected->number && !has_moved))
    {
      witness->hits = 0;
      if (++witness->misses >= STREAK)
        witness->doubt = CS_WITNESS_COPIED;
      return;
    }
  witness->misses = 0;
  /* The witness may have lost a tag for entries that this node still lacks. */
  if (++witness->hits < STREAK || MIN (self->match, self->log.durable) < expected->commit)
    return;
  witness->doubt = CS_WITNESS_TRUSTED;
  if (expected->wants_reply)
    send_beat (self, self->leader, expected->number);
}

/* Compares @blocks, which were just read, with the previous read and with the leader's announcement. */
void
cs_replica_check_witness (CsReplica *self, const GArray *blocks)
{
  CsReplicaWitness *witness = &self->witness;
  CsWitnessBlock own = find_block (blocks, self->node);

  if (went_back (witness->blocks, blocks))
    {
      witness->doubt = CS_WITNESS_RESTORED;
      witness->doubted_beat = witness->beat + STREAK;
      witness->hits = 0;
    }
  else if (self->role == CS_ROLE_FOLLOWER && self->leader != 0 && witness->expected.epoch == self->leader_epoch)
    look_for_beat (self, blocks);
  else if (self->role == CS_ROLE_LEADER && witness->writes && own.promised == self->promised && own.beat != 0)
    send_beat (self, 0, own.beat);
}

/* Takes the leader's announcement, or a follower's reply that it has seen the beat. */
void
cs_replica_hear_beat (CsReplica *self, CsPeer *peer, const CsMessage *message)
{
  CsReplicaWitness *witness = &self->witness;
  CsBeat beat = { .epoch = message->epoch };
  const char *id;

  g_variant_get (message->payload, "(&sttb)", &id, &beat.number, &beat.commit, &beat.wants_reply);
  if (witness->peer == NULL || !g_str_equal (id, witness->peer->database) || message->epoch != self->leader_epoch)
    return;
  if (self->role == CS_ROLE_LEADER && beat.number > witness->doubted_beat)
    witness->doubt = CS_WITNESS_TRUSTED;
  else if (peer->node == self->leader
           && (beat.epoch != witness->announced.epoch || beat.number > witness->announced.number))
    {
      witness->announced = beat;
      witness->has_news = TRUE;
    }
}

/* Returns why this node does not count a witness that it reaches. */
CsWitnessDoubt
cs_replica_get_witness_doubt (CsReplica *self)
{
  return self->witness.doubt;
}
