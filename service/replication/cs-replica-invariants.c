/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <string.h>

#include "cs-replica-private.h"

/*
 * What must be true after every step of a replica. Only test builds check it.
 *
 * An invariant must hold whatever the other nodes send, because a message may be late, repeated or malformed. Its check
 * must change nothing, and must not depend on the length of the log.
 */

/* Aborts unless @holds. */
static void
require (const CsReplica *self, gboolean holds, const char *invariant)
{
  if (!holds)
    g_error ("Replica invariant violated on node %u: %s", self->node, invariant);
}

static void
check_log (CsReplica *self)
{
  guint64 last = cs_log_get_last_index (&self->log);

  require (self, self->log.base_index <= self->applied, "only applied entries leave the memory");
  require (self, self->applied <= self->commit, "only committed entries are applied");
  require (self, self->commit <= last && self->match <= last, "committed and matching entries are in the log");
  require (self, self->log.base_index <= self->log.durable && self->log.durable <= last,
           "an entry is in the memory or on the disk");
  require (self, self->log.applied_bytes <= self->log.bytes, "the applied entries are part of the log");
  require (self, self->pending_order.length == g_hash_table_size (self->pendings),
           "each pending request is queued once");
}

static void
check_leader (CsReplica *self)
{
  const CsEntry *first = cs_log_lookup (&self->log, self->epoch_index);

  require (self, self->leader == self->node, "a leader follows no other node");
  require (self, self->durable_promised == self->promised, "a leader's epoch is on its disk");
  require (self, first == NULL || (first->kind == CS_ENTRY_EPOCH && first->epoch == self->promised),
           "a leader's entries begin with its EPOCH entry");
  require (self, self->epoch_index == 0 || cs_log_get_last_epoch (&self->log) == self->promised,
           "a leader appends only entries of its own epoch");
}

/* The lower half of an epoch is the node that may lead it, so no epoch has two leaders. */
static void
check_role (CsReplica *self)
{
  require (self, self->durable_promised <= self->promised, "the disk holds no later promise than the memory");
  if (self->leader == 0)
    require (self, self->leader_epoch == 0, "only a leader has an epoch");
  else
    require (self, self->leader_epoch == self->promised && (guint32) self->promised == self->leader,
             "the leader is the node of the promised epoch");
  require (self, self->leader == 0 || self->role == CS_ROLE_LEADER || self->role == CS_ROLE_FOLLOWER,
           "a node that looks for a leader has none");
  require (self, self->role != CS_ROLE_CANDIDATE || (guint32) self->promised == self->node,
           "a candidate proposes its own epoch");
  require (self,
           !self->is_open
             || (self->role == CS_ROLE_LEADER && self->epoch_index != 0 && self->epoch_index <= self->applied),
           "only a leader that has applied its EPOCH entry is open");
  if (self->role == CS_ROLE_LEADER)
    check_leader (self);
}

static gboolean
are_equal (CsVoters *one, CsVoters *other)
{
  if (one->voters->len != other->voters->len)
    return FALSE;
  for (guint i = 0; i < one->voters->len; i++)
    {
      const CsVoter *first = one->voters->pdata[i], *second = other->voters->pdata[i];

      if (first->node != second->node || first->votes != second->votes
          || !g_str_equal (first->database, second->database))
        return FALSE;
    }
  return TRUE;
}

static void
check_voters (CsReplica *self)
{
  const CsEntry *change = cs_log_lookup (&self->log, self->config_index);

  if (self->config_index == 0)
    require (self, self->voters_before == NULL && are_equal (self->voters, self->applied_voters),
             "without a pending change, the applied voters decide");
  else
    require (self, self->config_index > self->applied && change != NULL && change->kind == CS_ENTRY_CONFIG,
             "a pending change of the voters is in the log");
}

/* Other nodes count on what this one has told them, also after it loses power. */
static void
check_message (CsReplica *self, const CsMessage *message)
{
  guint64 match;

  if (message->type == CS_MESSAGE_PROPOSE || message->type == CS_MESSAGE_PROMISE || message->type == CS_MESSAGE_ACK)
    require (self, message->epoch <= self->durable_promised, "a promise is on the disk before it is sent");
  if (message->type != CS_MESSAGE_ACK)
    return;
  g_variant_get_child (message->payload, 0, "t", &match);
  require (self, match <= self->log.durable, "an entry is on the disk before it is acknowledged");
}

/* The hash of an entry covers all entries before it. Returns NULL if @index has left the memory. */
static const guint8 *
get_hash (CsReplica *self, guint64 index)
{
  const CsEntry *entry = cs_log_lookup (&self->log, index);

  if (entry != NULL)
    return entry->hash;
  return index == self->log.base_index ? self->log.base_hash : NULL;
}

static void
check_progress (CsReplica *self, const CsReplicaStep *before)
{
  const guint8 *hash = get_hash (self, before->commit);

  require (self, self->promised >= before->promised, "a promise is never taken back");
  /* The only voter needs no heartbeats. It grants itself a lease when it adds a second voter. */
  require (self,
           before->was_alone || self->lease_until == before->lease_until
             || self->lease_until <= self->lease_from + self->timing.lease_us,
           "a lease counts from this node's answer to a heartbeat");
  /* After quorum was forced, a snapshot of the new generation replaces even committed entries. */
  if (self->generation != before->generation)
    return;
  require (self, self->applied >= before->applied && self->commit >= before->commit, "a commit is never taken back");
  require (self, hash == NULL || memcmp (hash, before->commit_hash, CS_ENTRY_HASH_SIZE) == 0,
           "a committed entry never changes");
}

CsReplicaStep
cs_replica_step_begin (CsReplica *self)
{
  const guint8 *hash = get_hash (self, self->commit);
  CsReplicaStep step = { .replica = self,
                         .promised = self->promised,
                         .applied = self->applied,
                         .commit = self->commit,
                         .generation = self->generation,
                         .lease_until = self->lease_until,
                         .was_alone = cs_replica_is_alone (self),
                         .n_messages = self->outbox->len };

  if (hash != NULL)
    memcpy (step.commit_hash, hash, CS_ENTRY_HASH_SIZE);
  return step;
}

/* Aborts if an invariant is violated. A replica that has failed is exempt, because it does nothing more. */
void
cs_replica_step_check (const CsReplicaStep *step)
{
  CsReplica *self = step->replica;

  if (self->failure != NULL)
    return;
  check_log (self);
  check_role (self);
  check_voters (self);
  check_progress (self, step);
  for (guint i = step->n_messages; i < self->outbox->len; i++)
    check_message (self, self->outbox->pdata[i]);
}
