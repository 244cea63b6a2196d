/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "sim.h"

/* A witness on the network: writes that are lost, late or repeated, and a server that is restarted, emptied or
 * restored. */

#define BEAT_JUMP 1000000

/* Chances for each request, in thousandths. */
#define LATE_CHANCE 100
#define RESTART_CHANCE 5
#define BACKUP_CHANCE 20
#define RESTORE_CHANCE 20

gboolean
sim_witness_is_server (Sim *self)
{
  return self->story->seed % 3 == 1;
}

static CsWitnessBlock
find_block (const FakeWitness *witness, guint32 node)
{
  for (guint i = 0; i < witness->blocks->len; i++)
    if (g_array_index (witness->blocks, CsWitnessBlock, i).node == node)
      return g_array_index (witness->blocks, CsWitnessBlock, i);
  return (CsWitnessBlock){ .node = node };
}

static void
deliver (SimNode *self, const CsWitnessBlock *block, guint64 connection)
{
  FakeWitness *witness = self->sim->witness;
  CsWitnessOrder result = { .witness = witness->id, .writes = TRUE, .block = find_block (witness, self->number) };

  cs_witness_block_accept (&result.block, &self->link.writer, block, connection);
  fake_witness_write (witness, &result);
}

/* The node's current request reaches the server. */
void
sim_witness_serve (SimNode *self)
{
  if (self->order->writes)
    deliver (self, &self->order->block, self->link.connection);
}

/* The node gives up its request and its connection. The write may still arrive. */
void
sim_witness_abandon (SimNode *self)
{
  if (self->order->writes && sim_random_hits (&self->sim->random, 500))
    {
      self->link.late = self->order->block;
      self->link.late_connection = self->link.connection;
    }
  self->link.connection++;
}

static void
restart (Sim *self)
{
  gint64 until = self->now + sim_random_spread (&self->random, 10 * SIM_MS, 3 * SIM_S);

  for (guint i = 0; i < self->witness->blocks->len; i++)
    if (g_array_index (self->witness->blocks, CsWitnessBlock, i).beat != 0)
      g_array_index (self->witness->blocks, CsWitnessBlock, i).beat += BEAT_JUMP;
  for (guint32 i = 1; i <= self->n_nodes; i++)
    {
      self->nodes[i].link.writer = self->nodes[i].link.late.node = 0;
      self->nodes[i].blind_until = MAX (self->nodes[i].blind_until, until);
    }
  self->counts[SIM_COUNT_WITNESS_RESTARTS]++;
}

/* Only a service that has read a newer block of another node can notice a restore, so no other gets the backup. */
static gboolean
can_notice_restore (SimNode *self)
{
  const GArray *blocks = self->replica->witness.blocks;

  for (guint i = 0; i < blocks->len; i++)
    {
      const CsWitnessBlock *seen = &g_array_index (blocks, CsWitnessBlock, i);
      CsWitnessBlock old = find_block (self->link.backup, seen->node);

      if (seen->node != self->number && !cs_witness_block_covers (&old, seen))
        return TRUE;
    }
  return FALSE;
}

static void
back_up_or_restore (SimNode *self)
{
  Sim *sim = self->sim;
  SimWitnessLink *link = &self->link;

  if (link->backup == NULL && sim_random_hits (&sim->random, BACKUP_CHANCE))
    link->backup =
      sim_random_hits (&sim->random, 300) ? fake_witness_new (sim->witness->id) : fake_witness_copy (sim->witness);
  else if (link->backup != NULL && can_notice_restore (self) && sim_random_hits (&sim->random, RESTORE_CHANCE))
    {
      link->restored_until = sim->now + sim_random_spread (&sim->random, 3 * SIM_S, 30 * SIM_S);
      sim->counts[SIM_COUNT_WITNESS_RESTORES]++;
    }
}

/* Injects faults before a request of the node. */
void
sim_witness_disturb (SimNode *self)
{
  Sim *sim = self->sim;
  SimWitnessLink *link = &self->link;

  if (link->restored_until != 0 && (sim->is_healed || sim->now >= link->restored_until))
    {
      g_clear_pointer (&link->backup, fake_witness_free);
      link->restored_until = 0;
    }
  if (sim->is_healed || !sim_witness_is_server (sim))
    return;
  if (link->late.node != 0 && sim_random_hits (&sim->random, LATE_CHANCE))
    {
      deliver (self, &link->late, link->late_connection);
      sim->counts[SIM_COUNT_WITNESS_LATE]++;
    }
  if (sim_random_hits (&sim->random, RESTART_CHANCE))
    restart (sim);
  if (link->restored_until == 0 && sim->story->seed % 2 == 1)
    back_up_or_restore (self);
}
