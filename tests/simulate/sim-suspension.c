/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-database-private.h"
#include "sim-handover.h"
#include "sim-machine.h"
#include "sim-suspension.h"

/* The witness of two nodes with fence devices goes away, for one node or both. The seed selects what follows. */

#define LOOK_US (2 * SIM_MS)
#define AWAY_AT (10 * SIM_S)
#define SUSPENDED_AT (30 * SIM_S)

typedef enum
{
  PLOT_LOSS,        /* a node loses power, and the other must continue alone */
  PLOT_RETURN,      /* the witness returns, and must vote again */
  PLOT_CUT_REMOVAL, /* the nodes are partitioned while they remove the vote, and the witness returns */
  PLOT_CUT_RETURN,  /* they are partitioned while they give it back */
  PLOT_NO_DEVICES,  /* nothing can fence, so the witness must keep its vote */
  N_PLOTS,
} Plot;

enum
{
  STAGE_COMPLETE,
  STAGE_AWAY,
  STAGE_BACK,
  STAGE_STRUCK,
};

static Plot
get_plot (const SimStory *story)
{
  return story->seed % N_PLOTS;
}

/* Whether nothing else goes wrong, so that the outcome is certain. */
static gboolean
is_undisturbed (const SimStory *story)
{
  return story->seed % 3 == 0;
}

static SimNode *
get_victim (Sim *sim)
{
  return &sim->nodes[1 + sim->story->seed % 2];
}

gboolean
sim_suspension_is_used (const SimStory *story)
{
  return (story->way & SIM_SUSPENSION) != 0;
}

void
sim_suspension_draw (SimStory *story, SimRandom *random)
{
  sim_handover_draw (story, random);
  story->fence_levels = get_plot (story) == PLOT_NO_DEVICES ? 0 : MAX (story->fence_levels, 1);
  if (!is_undisturbed (story))
    return;
  story->n_faults = story->loss = story->drop = story->disorder = story->has_weights = 0;
  story->repeat = 0; /* Corosync repeats no message, and an old one would say that its sender still has the witness */
  story->delay_us = MIN (story->delay_us, 10 * SIM_MS);
  story->disk_high_us = MIN (story->disk_high_us, 50 * SIM_MS);
}

/* As cs_database_witness_answered(), which the simulation bypasses. */
static void
report_witness (SimNode *node)
{
  CsDatabase *database = node->replica != NULL ? node->machine->service.database : NULL;

  if (database == NULL || node->paused_until > node->sim->now
      || database->lacks_witness == (cs_replica_get_witness_state (node->replica) == CS_WITNESS_AWAY))
    return;
  database->lacks_witness = !database->lacks_witness;
  sim_machine_enter (node->machine);
  g_signal_emit_by_name (database, "witness-changed");
}

static void
set_away (Sim *sim, gboolean is_away)
{
  sim_note (sim, "the witness %s", is_away ? "goes away" : "returns");
  for (guint32 i = 1; i <= 2; i++)
    sim->nodes[i].blind_until = is_away && sim->story->seed % 7 != i ? sim->story->calm_at : 0;
}

static void
expect_voters (Sim *sim, guint count)
{
  const SimNode *node = &sim->nodes[3 - get_victim (sim)->number];

  if (is_undisturbed (sim->story)
      && (node->replica == NULL || !cs_replica_has_contact (node->replica)
          || node->replica->applied_voters->voters->len != count))
    sim_violate (sim, "%u should have quorum with %u voters", node->number, count);
}

/* Partitions the nodes at some moment while the victim has a change of the voters that it has not applied. */
static gboolean
cut_change (Sim *sim)
{
  const SimNode *victim = get_victim (sim);

  if (victim->replica == NULL || victim->replica->config_index == 0 || !sim_random_hits (&sim->random, 500))
    return FALSE;
  sim_fault_strike (sim, &(SimFault){ sim->now, SIM_FAULT_ISOLATE, victim->number });
  set_away (sim, FALSE);
  return TRUE;
}

/* Returns the next stage. */
static guint64
take_step (Sim *sim, guint64 stage)
{
  Plot plot = get_plot (sim->story);

  if (stage == STAGE_COMPLETE && sim->now >= AWAY_AT)
    {
      set_away (sim, TRUE);
      return STAGE_AWAY;
    }
  if (((stage == STAGE_AWAY && plot == PLOT_CUT_REMOVAL) || (stage == STAGE_BACK && plot == PLOT_CUT_RETURN))
      && cut_change (sim))
    return STAGE_STRUCK;
  if (stage != STAGE_AWAY || sim->now < SUSPENDED_AT)
    return stage;
  expect_voters (sim, plot == PLOT_NO_DEVICES ? 3 : 2);
  if (plot != PLOT_LOSS)
    {
      set_away (sim, FALSE);
      return STAGE_BACK;
    }
  get_victim (sim)->is_kept_off = TRUE;
  sim_fault_cut_power (get_victim (sim), 0);
  return STAGE_STRUCK;
}

void
sim_suspension_work (Sim *sim, guint64 stage)
{
  gint64 left_us = sim->story->calm_at - sim->now;

  report_witness (&sim->nodes[1]);
  report_witness (&sim->nodes[2]);
  if (left_us > LOOK_US)
    stage = take_step (sim, stage);
  else if (left_us > 0 && (stage == STAGE_BACK || get_plot (sim->story) == PLOT_LOSS))
    {
      expect_voters (sim, stage == STAGE_BACK ? 3 : 1);
      get_victim (sim)->is_kept_off = FALSE;
    }
  sim_queue_push (&sim->queue, sim->now + LOOK_US, SIM_SUSPENSION_WORK, 0, stage);
}
