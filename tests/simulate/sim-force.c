/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <string.h>

#include "sim-handover.h"
#include "sim-machine.h"

/*
 * An operator who forces the quorum, once in a story, and tells the truth: all other machines are off. They are switched on again one by one,
 * each when the one before has the new database: together they could be a majority of the old one. One that is so by itself loses its
 * database first, for the network may be broken. Source: docs/quorum.md.
 */

#define LOOK_US SIM_S

void
sim_force_begin (SimNode *node)
{
  Sim *sim = node->sim;

  if (!sim_operator_reaches (node))
    return;
  sim->forced = node->number;
  sim_queue_push (&sim->queue, sim->now + LOOK_US, SIM_FORCE, node->number, 0);
  if ((sim->story->way & SIM_LYING_OPERATOR) != 0)
    {
      sim_fault_strike (sim, &(SimFault) { sim->now, SIM_FAULT_ISOLATE, node->number });
      return;
    }
  for (guint32 i = 1; i <= sim->n_nodes; i++)
    if (i != node->number)
      {
        sim->nodes[i].is_kept_off = TRUE;
        sim_fault_cut_power (&sim->nodes[i], 0);
      }
}

static guint64
get_reached (const CsVoter *voter,
             gpointer       user_data)
{
  SimNode *node = user_data;
  const CsWitnessBlock *tag = sim_witness_get_tag (node->sim);

  return voter->node == node->number || (voter->node == CS_WITNESS_NODE && (tag == NULL || tag->promised == 0));
}

static gboolean
is_old_majority (SimNode *node)
{
  g_autoptr(CsReplicaStart) start = fake_disk_read (node->disk);
  g_autoptr(CsReplica) replica = cs_replica_new (start);

  return replica->generation < node->sim->generation && cs_voters_get_decided (replica->voters, get_reached, node) != 0;
}

/* Returns: whether all are back */
static gboolean
bring_back (Sim *sim)
{
  for (guint32 i = 1; i <= sim->n_nodes; i++)
    {
      SimNode *node = &sim->nodes[i];

      if (node->is_kept_off)
        {
          if (is_old_majority (node))
            sim_disk_lose (node);
          node->is_kept_off = FALSE;
          sim_fault_power_on (node);
        }
      if (node->disk->generation != sim->generation)
        return FALSE;
    }
  return TRUE;
}

/* The operator waits for the answer before anything else. */
static gboolean
is_waiting (SimNode *node)
{
  TeamCall *call = node->replica != NULL ? node->machine->service.forcing : NULL;

  return (call != NULL && call->answers == 0) || (node->replica != NULL && node->replica->generation > node->sim->generation);
}

/* It is tried until it is done, or all is mended. */
void
sim_force_go_on (SimNode *node)
{
  Sim *sim = node->sim;
  gboolean is_over = sim->generation > 0 || sim->is_healed;

  if (is_over && !is_waiting (node) && bring_back (sim))
    return;
  sim_queue_push (&sim->queue, sim->now + LOOK_US, SIM_FORCE, node->number, 0);
  if (!is_over && !is_waiting (node) && sim_operator_reaches (node))
    {
      g_autofree char *path = cs_path_build (CS_OBJECT_NODE, node->machine->host->id);

      node->machine->service.forcing = sim_operator_call (node, "quorum", "ForceQuorum", g_variant_new_parsed ("([%o],)", path), "{'confirm': <'test'>}");
    }
}

/* How much of what is committed the node has. */
static guint64
count_kept (SimNode *node)
{
  CsLog *log = &node->replica->log;
  guint64 index = MIN (node->sim->entries->len, cs_log_get_last_index (log));

  while (index > log->base_index
         && memcmp (cs_log_lookup (log, index)->hash, g_array_index (node->sim->entries, SimEntry, index - 1).hash, CS_ENTRY_HASH_SIZE) != 0)
    index--;
  return index;
}

/* What only the others had is lost, as the operator was warned; and nothing else. */
static void
overrule (Sim     *sim,
          guint64  kept)
{
  sim_note (sim, "a new generation keeps %" G_GUINT64_FORMAT " of %u entries", kept, sim->entries->len);
  sim->counts[SIM_COUNT_FORCED]++;
  sim->generation++;
  sim->overruled = sim->entries->len;
  sim->told = MIN (sim->told, kept);
  g_array_set_size (sim->entries, kept);
  g_array_set_size (sim->reigns, 0);
  for (guint i = 0; i < sim->calls->len; i++)
    {
      SimCall *call = &g_array_index (sim->calls, SimCall, i);

      if (call->applied <= kept)
        continue;
      if (sim->forced == 0)
        sim_violate (sim, "a node that starts alone discards call %u", call->number);
      call->overruled = call->applied;
      call->applied = call->index = 0;
    }
  for (guint i = 0; i < sim->attempts->len; i++)
    {
      SimAttempt *made = &g_array_index (sim->attempts, SimAttempt, i);

      made->floor = MIN (made->floor, kept);
    }
}

/* Before a disk does something: a generation begins when it is on one. */
void
sim_force_write (SimNode           *node,
                 const CsOperation *operation)
{
  Sim *sim = node->sim;

  if (operation->generation > sim->generation && (node->number == sim->forced || sim_handover_is_used (sim->story)))
    overrule (sim, count_kept (node));
  else if (operation->kind == CS_OPERATION_INSTALL && node->disk->generation < sim->generation)
    {
      sim->counts[SIM_COUNT_OVERRULED]++;
      node->last_commit = node->last_applied = 0; /* it may have been running when the generation began */
    }
}
