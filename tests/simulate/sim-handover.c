/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "sim-clones.h"
#include "sim-handover.h"
#include "sim-machine.h"

/* An operator shuts down two nodes with a witness one after the other, and starts them in either order. The node that
 * stopped first may start alone. sim-force.c checks that this discards no write of a client. */

#define CALM_US (90 * SIM_S)
#define LAST_SHUTDOWN_US (40 * SIM_S)
#define LOOK_US (250 * SIM_MS)
#define LAST_WORDS_US (200 * SIM_MS)
/* Longer than a node waits before it claims an offer. */
#define ALONE_US (30 * SIM_S)

enum
{
  STOP_FIRST,
  STOP_LAST,
  AWAIT_SILENCE,
  START_ONE,
  START_OTHER,
};

gboolean
sim_handover_is_used (const SimStory *story)
{
  return (story->way & SIM_HANDOVER) != 0;
}

/* Keeps a few of the faults, and spreads them over the shutdown and the start. */
void
sim_handover_draw (SimStory *story, SimRandom *random)
{
  guint n_drawn = story->n_faults, most = (guint) sim_random_draw (random, 4);

  story->end_at += CALM_US - story->calm_at;
  story->calm_at = CALM_US;
  story->n_faults = 0;
  for (guint i = 0; i < n_drawn; i++)
    {
      SimFault fault = story->faults[i];

      fault.at = 5 * SIM_S + (gint64) sim_random_draw (random, CALM_US - 25 * SIM_S);
      if (fault.kind != SIM_FAULT_FORCE && sim_random_draw (random, n_drawn) < most)
        story->faults[story->n_faults++] = fault;
    }
}

/* Whether clients write nothing while only one node runs. */
static gboolean
is_idle (const SimStory *story)
{
  return story->seed % 5 != 0;
}

static gboolean
is_undisturbed (Sim *sim)
{
  const SimStory *story = sim->story;

  return story->n_faults == 0 && story->loss + story->drop + story->disorder == 0 && story->delay_us < 10 * SIM_MS
         && story->disk_high_us < 50 * SIM_MS && !sim_witness_is_server (sim);
}

static gboolean
shut_down (SimNode *node)
{
  if (!sim_operator_reaches (node) || node->sim->now > LAST_SHUTDOWN_US)
    return FALSE;
  sim_note (node->sim, "%u shuts down", node->number);
  node->is_kept_off = TRUE;
  cs_engine_shut_down (node->machine->host->engine, TRUE, sim_machine_enter (node->machine));
  return TRUE;
}

static void
switch_on (SimNode *node)
{
  node->is_kept_off = FALSE;
  sim_fault_power_on (node);
}

static gboolean
is_complete (SimNode *node)
{
  return sim_operator_reaches (node) && node->replica->applied_voters->voters->len == 3
         && cs_node_is_admitted (cs_model_get_node (node->machine->host->model, node->machine->host->id));
}

/* A promotable clone prevents an offer. */
static void
check_started (SimNode *node, gboolean is_last)
{
  Sim *sim = node->sim;

  if (is_undisturbed (sim) && (is_last || (is_idle (sim->story) && !sim_clones_are_used (sim->story)))
      && (node->replica == NULL || !cs_replica_has_contact (node->replica)))
    sim_violate (sim, "%u does not start with the witness", node->number);
}

/* Returns the time until the next stage, or -1 while this one has to wait. */
static gint64
take_step (Sim *sim, guint64 stage)
{
  SimNode *first = &sim->nodes[1 + sim->story->seed / 2 % 2], *last = &sim->nodes[3 - first->number];
  SimNode *early = sim->story->seed % 7 == 0 ? last : first;

  switch (stage)
    {
    case STOP_FIRST:
      if (!is_complete (first) || !is_complete (last) || !shut_down (first))
        return -1;
      sim->is_quiet = is_idle (sim->story);
      return 0;
    case STOP_LAST:
      return !first->has_power && sim_random_hits (&sim->random, 100) && shut_down (last) ? 0 : -1;
    case AWAIT_SILENCE:
      return last->has_power ? -1 : sim_random_spread (&sim->random, SIM_S, 5 * SIM_S);
    case START_ONE:
      sim->is_quiet = FALSE;
      switch_on (early);
      /* Otherwise the second node boots about when the first one claims the offer. */
      return is_undisturbed (sim) ? ALONE_US : 10 * SIM_S + (gint64) sim_random_draw (&sim->random, 15 * SIM_S);
    default:
      check_started (early, early == last);
      switch_on (early == last ? first : last);
      return 0;
    }
}

void
sim_handover_work (Sim *sim, guint64 stage)
{
  gint64 last_us = CALM_US - SIM_MS, wait_us;

  if (sim->now >= last_us)
    {
      sim->is_quiet = sim->nodes[1].is_kept_off = sim->nodes[2].is_kept_off = FALSE;
      return;
    }
  wait_us = take_step (sim, stage);
  if (wait_us < 0 || stage != START_OTHER)
    sim_queue_push (&sim->queue, MIN (sim->now + (wait_us < 0 ? LOOK_US : wait_us), last_us), SIM_HANDOVER_WORK, 0,
                    stage + (wait_us >= 0));
}

/* The engine has asked for the end of the service; as cs_service_finish(). @tag is twice the life of the service, plus
 * one after the first call. */
void
sim_handover_exit (SimNode *node, guint64 tag)
{
  Sim *sim = node->sim;
  CsReplicaTime now;

  if (node->life != tag / 2)
    return;
  if (tag % 2 == 1 && !cs_replica_is_handing_over (node->replica))
    {
      sim_disk_flush (node);
      sim_fault_cut_power (node, SIM_S);
      return;
    }
  if (tag % 2 == 0 && cs_replica_leads (node->replica))
    {
      sim_node_read_clock (node, &now);
      cs_replica_hand_over (node->replica, &now);
      sim_node_settle (node);
      cs_replica_resign (node->replica, &now);
      sim_node_settle (node);
    }
  sim_queue_push (&sim->queue, MAX (sim->now, node->paused_until) + LAST_WORDS_US, SIM_EXIT, node->number, tag | 1);
}
