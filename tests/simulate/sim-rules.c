/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <stdlib.h>
#include <string.h>

#include "cs-replica-fork.h"
#include "sim-machine.h"

/* What must always hold, as somebody sees it who sees everything. */

static SimEntry *
get_entry (Sim    *self,
           guint64 index)
{
  return &g_array_index (self->entries, SimEntry, index - 1);
}

/* The witness has nothing on its disk but how far it goes. */
static gboolean
is_vouched_for (Sim    *sim,
                guint64 epoch,
                guint64 index)
{
  const CsWitnessBlock *tag = sim_witness_get_tag (sim);

  return tag != NULL && cs_witness_block_compare (tag, epoch, index) >= 0;
}

/* A database that is gone counts as if it had everything: whoever took the disk away saw to it that all others have. */
static gboolean
has_on_disk (Sim           *self,
             const CsVoter *voter,
             const CsEntry *entry)
{
  FakeDisk *disk = self->nodes[voter->node].disk;
  CsEntry *held;

  if (voter->node == CS_WITNESS_NODE)
    return is_vouched_for (self, entry->epoch, entry->index);
  held = fake_disk_get (disk, entry->index);
  if (!g_str_equal (disk->database, voter->database) || entry->index <= disk->base_index)
    return TRUE;
  return held != NULL && memcmp (held->hash, entry->hash, CS_ENTRY_HASH_SIZE) == 0;
}

static void
check_majority (SimNode       *node,
                CsVoters      *voters,
                const CsEntry *entry)
{
  guint count = 0, all = 0;

  if (voters == NULL || voters->voters->len == 0)
    return;
  for (guint i = 0; i < voters->voters->len; i++)
    {
      CsVoter *voter = voters->voters->pdata[i];

      all += voter->votes;
      count += has_on_disk (node->sim, voter, entry) ? voter->votes : 0;
    }
  if (2 * count <= all)
    sim_violate (node->sim, "%u takes %" G_GUINT64_FORMAT " for committed, and %u of %u votes have it on the disk", node->number, entry->index, count, all);
}

/*
 * Whether the log on one disk goes at least as far as that of the other voter, so that its node may lead that one. A database that is gone
 * promises nothing any more.
 */
static gboolean
goes_as_far (Sim           *sim,
             guint32        node,
             const CsVoter *voter)
{
  FakeDisk *disk = sim->nodes[node].disk, *other = sim->nodes[voter->node].disk;
  guint64 index = fake_disk_get_last (disk), last, last_epoch;
  guint64 epoch = disk->log->len > 0 ? fake_disk_get (disk, index)->epoch : disk->base_epoch;
  const CsWitnessBlock *tag = sim_witness_get_tag (sim);

  if (voter->node == CS_WITNESS_NODE)
    return tag == NULL || cs_witness_block_compare (tag, epoch, index) <= 0;
  if (!g_str_equal (other->database, voter->database))
    return FALSE;
  last = fake_disk_get_last (other);
  last_epoch = other->log->len > 0 ? fake_disk_get (other, last)->epoch : other->base_epoch;
  return epoch > last_epoch || (epoch == last_epoch && index >= last);
}

/* Whoever lacks what is committed must not be able to lead a majority any more. */
static void
check_others (SimNode       *node,
              const CsEntry *entry)
{
  GPtrArray *voters = node->replica->voters->voters;

  if (node->replica->config_index != 0)
    return;
  for (guint i = 0; i < voters->len; i++)
    {
      CsVoter *one = voters->pdata[i];
      int lead = 0; /* the votes for it, less those against */

      if (one->node == CS_WITNESS_NODE || has_on_disk (node->sim, one, entry))
        continue;
      for (guint k = 0; k < voters->len; k++)
        lead += (goes_as_far (node->sim, one->node, voters->pdata[k]) ? 1 : -1) * (int) ((CsVoter *) voters->pdata[k])->votes;
      if (lead > 0)
        sim_violate (node->sim, "%u takes %" G_GUINT64_FORMAT " for committed, and %u, which does not have it, could lead a majority", node->number,
                     entry->index, one->node);
    }
}

/* Nobody knew yet that so much is committed. */
static void
note_committed (SimNode *node)
{
  Sim *sim = node->sim;
  CsReplica *replica = node->replica;
  CsEntry *entry = NULL;

  for (guint64 index = sim->entries->len + 1; index <= replica->commit; index++)
    {
      SimEntry known = { .is_applied = FALSE };

      entry = cs_log_lookup (&replica->log, index);
      if (entry == NULL)
        {
          sim_violate (sim, "%u takes %" G_GUINT64_FORMAT " for committed, and does not have it", node->number, index);
          return;
        }
      memcpy (known.hash, entry->hash, sizeof known.hash);
      known.commit_epoch = replica->promised;
      g_array_append_val (sim->entries, known);
      sim->counts[SIM_COUNT_VOTERS] += entry->kind == CS_ENTRY_CONFIG;
    }
  if (replica->role == CS_ROLE_FOLLOWER)
    sim->counts[SIM_COUNT_COUNTED]++;
  if (entry == NULL)
    return;
  if (entry->epoch != replica->promised)
    sim_violate (sim, "%u takes %" G_GUINT64_FORMAT " for committed, an entry of an older epoch", node->number, entry->index);
  check_others (node, entry);
  check_majority (node, replica->voters, entry);
  check_majority (node, replica->voters_before, entry);
}

static void
check_commit (SimNode *node)
{
  CsReplica *replica = node->replica;

  if (replica->commit < node->last_commit)
    sim_violate (node->sim, "what %u knows to be committed falls from %" G_GUINT64_FORMAT " to %" G_GUINT64_FORMAT, node->number, node->last_commit,
                 replica->commit);
  if (replica->commit > node->sim->entries->len)
    note_committed (node);
  for (guint64 index = MAX (node->last_commit, replica->log.base_index) + 1; index <= replica->commit; index++)
    {
      CsEntry *entry = cs_log_lookup (&replica->log, index);

      if (entry == NULL || index > node->sim->entries->len || memcmp (entry->hash, get_entry (node->sim, index)->hash, CS_ENTRY_HASH_SIZE) != 0)
        {
          sim_violate (node->sim, "%u has something else committed at %" G_GUINT64_FORMAT, node->number, index);
          break;
        }
    }
  node->last_commit = replica->commit;
}

static void
check_lease (SimNode        *node,
             const SimReign *reign)
{
  if (reign->epoch > node->lease_epoch && node->lease_us > reign->at + node->lease_length_us)
    sim_violate (node->sim, "the lease of %u goes beyond what the leader of %u must wait for", node->number, reign->node);
}

static void
note_lease (SimNode *node)
{
  CsReplica *replica = node->replica;
  gint64 lease = replica->lease_until;

  if (lease == 0 || lease == G_MAXINT64 || lease - node->offset_us <= node->lease_us)
    return;
  node->lease_us = lease - node->offset_us;
  node->lease_length_us = replica->timing.lease_us;
  node->lease_epoch = replica->promised;
  for (guint i = node->sim->reigns->len; i > 0; i--)
    check_lease (node, &g_array_index (node->sim->reigns, SimReign, i - 1));
}

/* A leader has all that was committed by those before it. */
static void
check_leader (SimNode *node)
{
  Sim *sim = node->sim;
  CsReplica *replica = node->replica;
  guint64 index = sim->entries->len;
  CsEntry *entry;

  while (index > 0 && get_entry (sim, index)->commit_epoch >= replica->promised)
    index--;
  entry = cs_log_lookup (&replica->log, index);
  if (index > replica->log.base_index && (entry == NULL || memcmp (entry->hash, get_entry (sim, index)->hash, CS_ENTRY_HASH_SIZE) != 0))
    sim_violate (sim, "%u leads, and does not have %" G_GUINT64_FORMAT ", which is committed", node->number, index);
}

/* One leader an epoch. */
static void
note_reign (SimNode *node)
{
  Sim *sim = node->sim;
  CsReplica *replica = node->replica;
  SimReign reign = { replica->promised, node->number, replica->incarnation, replica->established - node->offset_us };

  for (guint i = 0; i < sim->reigns->len; i++)
    {
      SimReign *other = &g_array_index (sim->reigns, SimReign, i);

      if (other->epoch == reign.epoch && (other->node != reign.node || other->incarnation != reign.incarnation))
        sim_violate (sim, "epoch %" G_GUINT64_FORMAT " has two leaders, %u and %u", reign.epoch >> 32, other->node, reign.node);
    }
  g_array_append_val (sim->reigns, reign);
  sim->counts[SIM_COUNT_LEADERS]++;
  check_leader (node);
  sim_note (sim, "%u leads epoch %" G_GUINT64_FORMAT ", log to %" G_GUINT64_FORMAT ", committed %" G_GUINT64_FORMAT, node->number,
            reign.epoch >> 32, cs_log_get_last_index (&replica->log), replica->commit);
  for (guint32 i = 1; i <= sim->n_nodes; i++)
    if (sim->nodes[i].replica != NULL)
      check_lease (&sim->nodes[i], &reign);
}

/* Until it is overwritten it has what an operator has overruled; it must decide nothing more. */
static gboolean
is_overruled (SimNode *node)
{
  if (node->replica->generation >= node->sim->generation)
    return FALSE;
  if (node->replica->commit > node->sim->overruled)
    sim_violate (node->sim, "%u commits %" G_GUINT64_FORMAT " in a generation that was overruled", node->number, node->replica->commit);
  return TRUE;
}

/* After everything that a node does. */
void
sim_rules_look (SimNode *self)
{
  CsReplica *replica = self->replica;

  if (replica->failure != NULL)
    {
      sim_violate (self->sim, "node %u fails: %s", self->number, replica->failure);
      return;
    }
  if (replica->generation == 0 && cs_replica_get_rival (replica) != 0)
    sim_violate (self->sim, "node %u fails: it sees another history", self->number);
  note_lease (self); /* an overruled node gets leases too, and their length may change before it has caught up */
  if (is_overruled (self))
    return;
  if (replica->commit != self->last_commit)
    check_commit (self);
  if (replica->role == CS_ROLE_LEADER && (self->last_role != CS_ROLE_LEADER || g_array_index (self->sim->reigns, SimReign, self->sim->reigns->len - 1).epoch
                                          < replica->promised))
    note_reign (self);
  self->last_role = replica->role;
}

/* Only what takes effect has an id that is to be remembered. */
static void
note_effect (SimNode        *self,
             const CsEffect *effect)
{
  SimCall *call;

  if (effect->request_id == NULL || effect->request_id[0] != 'q')
    return;
  call = &g_array_index (self->sim->calls, SimCall, atoi (effect->request_id + 1) - 1);
  if (call->applied != 0)
    sim_violate (self->sim, "call %u is done twice, at %" G_GUINT64_FORMAT " and at %" G_GUINT64_FORMAT, call->number, call->applied,
                 effect->applied->index);
  call->applied = effect->applied->index;
}

/* A node has applied an entry. */
void
sim_rules_applied (SimNode        *self,
                   const CsEffect *effect)
{
  Sim *sim = self->sim;
  guint64 index = effect->applied->index;
  SimEntry *entry;

  sim_rules_look (self);
  if (is_overruled (self))
    return;
  if (index > sim->entries->len)
    {
      sim_violate (sim, "%u applies %" G_GUINT64_FORMAT ", which is not committed", self->number, index);
      return;
    }
  if (self->last_applied != 0 && index != self->last_applied + 1 && index != self->disk->base_index + 1)
    sim_violate (sim, "%u applies %" G_GUINT64_FORMAT " after %" G_GUINT64_FORMAT, self->number, index, self->last_applied);
  self->last_applied = index;
  entry = get_entry (sim, index);
  if (!entry->is_applied)
    {
      entry->is_applied = TRUE;
      entry->digest = self->replica->digest;
      note_effect (self, effect);
      sim_operator_read (sim, effect->applied);
    }
  else if (!cs_digest_equal (&entry->digest, &self->replica->digest))
    sim_violate (sim, "%u differs from others at %" G_GUINT64_FORMAT, self->number, index);
}

/* What a node says binds it. */
void
sim_rules_sent (SimNode         *self,
                const CsMessage *message)
{
  Sim *sim = self->sim;

  if (message->type == CS_MESSAGE_PROMISE || message->type == CS_MESSAGE_ACK || message->type == CS_MESSAGE_PROPOSE)
    self->said_epoch = MAX (self->said_epoch, message->epoch);
  else if (message->type == CS_MESSAGE_REJECT)
    sim->counts[SIM_COUNT_STALE]++;
  else if (message->type == CS_MESSAGE_SUSPECT)
    sim->counts[SIM_COUNT_SUSPECTED]++;
  if (sim->trace != NULL && message->type != CS_MESSAGE_HEARTBEAT && message->type != CS_MESSAGE_HEARTBEAT_ACK)
    {
      g_autofree char *text = g_variant_print (message->payload, FALSE);

      sim_note (sim, "%u says %s to %u, epoch %" G_GUINT64_FORMAT ".%u: %.160s", self->number, cs_message_type_to_string (message->type), message->to,
                message->epoch >> 32, (guint32) message->epoch, text);
    }
}

static gboolean
holds_committed (SimNode *self,
                 guint64  index)
{
  CsEntry *entry = fake_disk_get (self->disk, index);

  return entry != NULL && index <= self->sim->entries->len
         && memcmp (entry->hash, get_entry (self->sim, index)->hash, CS_ENTRY_HASH_SIZE) == 0;
}

/* Before a disk does something: nothing that is committed is dropped. */
void
sim_rules_write (SimNode           *self,
                 const CsOperation *operation)
{
  Sim *sim = self->sim;
  guint64 from = operation->truncate_from, last = fake_disk_get_last (self->disk);

  if (operation->kind == CS_OPERATION_INSTALL)
    {
      CsSnapshotReader reader;
      g_autoptr(CsSnapshotHead) head = cs_snapshot_reader_init (&reader, operation->snapshot, NULL);

      g_assert_nonnull (head);
      from = head->index + 1;
      cs_snapshot_reader_clear (&reader);
    }
  if (from == 0 || from > last || self->disk->generation < sim->generation)
    return;
  if (holds_committed (self, from))
    sim_violate (sim, "%u drops %" G_GUINT64_FORMAT ", which is committed", self->number, from);
  sim->counts[SIM_COUNT_TRUNCATED]++;
  sim->counts[SIM_COUNT_TRUNCATED_TWO] += last > from;
  sim_note (sim, "%u drops %" G_GUINT64_FORMAT " to %" G_GUINT64_FORMAT, self->number, from, last);
}

static void
check_node (SimNode *self,
            SimNode *first)
{
  Sim *sim = self->sim;
  CsReplica *replica = self->replica;

  if (replica == NULL)
    {
      sim_violate (sim, "%u does not run", self->number);
      return;
    }
  if (replica->applied < sim->settled)
    sim_violate (sim, "%u has applied %" G_GUINT64_FORMAT " of %" G_GUINT64_FORMAT, self->number, replica->applied, sim->settled);
  if (!cs_replica_has_contact (replica) || cs_replica_get_leader (replica) != cs_replica_get_leader (first->replica))
    sim_violate (sim, "%u knows no leader, or another one", self->number);
  if (cs_voters_contains (replica->applied_voters, self->number, replica->database) && !cs_replica_is_synced (replica))
    sim_violate (sim, "%u is not synced", self->number);
  fake_disk_check (self->disk);
}

/* When it was quiet for long enough. */
void
sim_rules_end (Sim *self)
{
  if (self->progress_at == 0)
    sim_violate (self, "nothing is done any more");
  if (self->nodes[1].replica != NULL && self->nodes[1].replica->level != CS_MESSAGE_LEVEL)
    sim_violate (self, "the protocol level was not raised");
  for (guint32 i = 1; i <= self->n_nodes && self->violation == NULL; i++)
    check_node (&self->nodes[i], &self->nodes[1]);
  sim_calls_check (self);
}
