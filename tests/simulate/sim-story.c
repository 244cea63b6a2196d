/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <stdlib.h>

#include "sim.h"

/* What a seed decides. Each has its own weather: few kinds of faults or many, rare or often, a good network or a bad one. */

#define FIRST_US (2 * SIM_S)
#define CALM_US (42 * SIM_S)
#define END_US (64 * SIM_S)

/* A takeover takes 23 s; what a member said of itself and was lost is said again after a minute. */
#define ENGINES_STRETCH 2
#define ENGINES_QUIET_US (66 * SIM_S)

static const char *const counts[SIM_N_COUNTS] = {
  [SIM_COUNT_LEADERS] = "leaders",
  [SIM_COUNT_TRUNCATED] = "logs cut",
  [SIM_COUNT_TRUNCATED_TWO] = "by two entries or more",
  [SIM_COUNT_SNAPSHOTS] = "snapshots installed",
  [SIM_COUNT_OLD_READ] = "old entries read from a disk",
  [SIM_COUNT_FORWARDED] = "requests done for another node",
  [SIM_COUNT_FORWARDED_LATE] = "by another leader than asked",
  [SIM_COUNT_REFUSED] = "refused without a majority",
  [SIM_COUNT_IN_DOUBT] = "in doubt",
  [SIM_COUNT_RETRIED] = "asked again",
  [SIM_COUNT_READS] = "reads",
  [SIM_COUNT_STALE] = "rejected",
  [SIM_COUNT_COUNTED] = "commits a follower knew first",
  [SIM_COUNT_SUSPECTED] = "leaders suspected",
  [SIM_COUNT_RESIGNED] = "leaders resigned",
  [SIM_COUNT_EVICTED] = "nodes that were gone unnoticed",
  [SIM_COUNT_VOTERS] = "changes of voters",
  [SIM_COUNT_LEARNED] = "new disks",
  [SIM_COUNT_FULL] = "writes to full disks",
  [SIM_COUNT_FAILED] = "failed disks",
  [SIM_COUNT_CUT_DONE] = "last writes kept",
  [SIM_COUNT_CUT_LOST] = "last writes lost",
  [SIM_COUNT_LATE] = "messages out of order",
  [SIM_COUNT_DONE] = "writes done",
  [SIM_COUNT_VOUCHED] = "commits by the witness's vote",
  [SIM_COUNT_ONE_WAY] = "messages lost in one direction",
  [SIM_COUNT_MOVED] = "resources started on another node",
  [SIM_COUNT_TAKEN_OVER] = "because a watchdog's time was over",
  [SIM_COUNT_LEASE_ENDED] = "resources terminated without a lease",
  [SIM_COUNT_BITTEN] = "machines ended by their watchdogs",
  [SIM_COUNT_BEGUN_ANEW] = "services or machines that ended themselves",
  [SIM_COUNT_ONLINE] = "resources online in the end",
};

const char *
sim_count_to_string (SimCount count)
{
  return counts[count];
}

static const SimFaultKind parting[] = { SIM_FAULT_DIVIDE, SIM_FAULT_DIVIDE, SIM_FAULT_DIVIDE, SIM_FAULT_ISOLATE, SIM_FAULT_KILL };

static void
draw_faults (SimStory  *self,
             SimRandom *random)
{
  SimFaultKind kinds[SIM_N_DRAWN];
  /* In some nothing happens but that they part and meet, and that leaders change: with much that is not committed. */
  gboolean parts = sim_random_hits (random, 250);
  /* Whoever takes away a vote while a disk is gone for good may be left with less than a majority. */
  SimFaultKind left_out = sim_random_hits (random, 500) ? SIM_FAULT_LOSE : SIM_FAULT_VOTES;
  guint n_kinds = 0;

  for (SimFaultKind kind = 0; kind < SIM_N_DRAWN; kind++)
    if (sim_random_hits (random, 450) && !parts && kind != left_out && (self->has_votes || (kind != SIM_FAULT_LOSE && kind != SIM_FAULT_VOTES)))
      kinds[n_kinds++] = kind;
  for (guint i = 0; parts && i < G_N_ELEMENTS (parting); i++)
    kinds[n_kinds++] = parting[i];
  self->n_faults = n_kinds > 0 ? sim_random_spread (random, 2, SIM_FAULTS_MAX - 1) : 0;
  for (guint i = 0; i < self->n_faults; i++)
    {
      SimFault *fault = &self->faults[i];

      fault->at = FIRST_US + (gint64) sim_random_draw (random, CALM_US - FIRST_US);
      /* What was divided must come together, or nothing happens any more. */
      fault->kind = sim_random_hits (random, 120) ? SIM_FAULT_JOIN : kinds[sim_random_draw (random, n_kinds)];
      fault->node = 1 + sim_random_draw (random, self->n_nodes);
      fault->number = sim_random_next (random);
    }
}

/* Of a source of its own: a story without a witness is what it was before there were any. */
static void
draw_witness (SimStory *self)
{
  SimRandom random = { self->seed * 31 + 17 };
  guint n_faults;

  self->has_witness = self->n_nodes % 2 == 0 && sim_random_hits (&random, 500);
  n_faults = self->has_witness ? sim_random_draw (&random, 6) : 0;
  for (guint i = 0; i < n_faults && self->n_faults < SIM_FAULTS_MAX; i++)
    {
      SimFault *fault = &self->faults[self->n_faults++];

      fault->at = FIRST_US + (gint64) sim_random_draw (&random, CALM_US - FIRST_US);
      fault->kind = SIM_FAULT_BLIND;
      fault->node = 1 + sim_random_draw (&random, self->n_nodes);
      fault->number = sim_random_next (&random);
    }
}

/* Of a source of its own, too. Not where a disk is lost: it may be a majority. */
static void
draw_weights (SimStory *self)
{
  SimRandom random = { self->seed * 37 + 11 };

  self->has_weights = self->has_votes && sim_random_hits (&random, 500);
  for (guint i = 0; i < self->n_faults; i++)
    self->has_weights &= self->faults[i].kind != SIM_FAULT_LOSE;
  for (guint left = self->has_weights ? 2 + sim_random_draw (&random, 8) : 0; left > 0 && self->n_faults < SIM_FAULTS_MAX; left--)
    {
      SimFault *fault = &self->faults[self->n_faults++];

      fault->at = FIRST_US + (gint64) sim_random_draw (&random, CALM_US - FIRST_US);
      fault->kind = SIM_FAULT_VOTES;
      fault->node = 1 + sim_random_draw (&random, self->n_nodes);
      fault->number = sim_random_next (&random);
    }
}

/* The same story more slowly, with an operator, and with less else to write. */
static void
draw_engines (SimStory  *self,
              SimRandom *random)
{
  static const SimFaultKind kinds[] = { SIM_FAULT_ASK, SIM_FAULT_ASK, SIM_FAULT_ASK, SIM_FAULT_ASK, SIM_FAULT_ONE_WAY, SIM_FAULT_FREEZE };

  for (guint left = sim_random_draw (random, 12); left > 0 && self->n_faults < SIM_FAULTS_MAX; left--)
    {
      SimFault *fault = &self->faults[self->n_faults++];

      fault->at = FIRST_US + (gint64) sim_random_draw (random, CALM_US - FIRST_US);
      fault->kind = kinds[sim_random_draw (random, G_N_ELEMENTS (kinds))];
      fault->node = 1 + sim_random_draw (random, self->n_nodes);
      fault->number = sim_random_next (random);
    }
  /* In some, whoever is behind in the end needs a snapshot. */
  for (guint32 node = sim_random_hits (random, 400) ? self->n_nodes : 0; node > 0 && self->n_faults < SIM_FAULTS_MAX; node--)
    self->faults[self->n_faults++] = (SimFault) { CALM_US - SIM_MS, SIM_FAULT_COMPACT, node };
  for (guint i = 0; i < self->n_faults; i++)
    self->faults[i].at *= ENGINES_STRETCH;
  self->calm_at *= ENGINES_STRETCH;
  self->end_at = self->calm_at + ENGINES_QUIET_US;
  self->call_us *= 10;
}

static guint
draw_nodes (SimRandom *random)
{
  static const guint nodes[] = { 2, 2, 3, 3, 3, 3, 3, 3, 3, 4, 4, 4, 5, 5, 5, 5, 5, 6, 7, 7 };

  return nodes[sim_random_draw (random, G_N_ELEMENTS (nodes))];
}

void
sim_story_draw (SimStory *self,
                guint64   seed,
                guint     way)
{
  SimRandom random = { seed };

  *self = (SimStory) { .seed = seed, .way = way, .calm_at = CALM_US, .end_at = END_US };
  self->n_nodes = self->n_voters = draw_nodes (&random);
  self->has_votes = sim_random_hits (&random, 300);
  if (self->n_nodes > 2 && sim_random_hits (&random, 200))
    self->n_voters -= 1 + sim_random_draw (&random, self->n_nodes - 2);
  self->loss = sim_random_hits (&random, 300) ? sim_random_spread (&random, 1, 100) : 0;
  self->drop = sim_random_hits (&random, 300) ? sim_random_spread (&random, 1, 60) : 0;
  self->repeat = sim_random_hits (&random, 500) ? sim_random_spread (&random, 1, 60) : 0;
  self->disorder = sim_random_hits (&random, 300) ? sim_random_spread (&random, 1, 300) : 0;
  self->delay_us = sim_random_spread (&random, 200, sim_random_hits (&random, 200) ? 300 * SIM_MS : 5 * SIM_MS);
  self->disk_low_us = sim_random_spread (&random, 100, 10 * SIM_MS);
  self->disk_high_us = sim_random_spread (&random, self->disk_low_us, sim_random_hits (&random, 200) ? 500 * SIM_MS : 20 * SIM_MS);
  self->call_us = sim_random_spread (&random, 50 * SIM_MS, 1000 * SIM_MS);
  self->big = sim_random_hits (&random, 150) ? 500 : 0;
  draw_faults (self, &random);
  draw_witness (self);
  draw_weights (self);
  if ((way & SIM_ENGINES) != 0)
    draw_engines (self, &random);
}

static int
compare_faults (gconstpointer a,
                gconstpointer b)
{
  const SimFault *first = a, *second = b;

  return (first->at > second->at) - (first->at < second->at);
}

void
sim_story_print (const SimStory *self)
{
  SimStory sorted = *self;

  printf ("%u nodes, %u vote%s; of 1000 messages %u are lost for one, %u for all, %u come twice, %u too late; up to %d us on the way; disks %d to %d us; "
          "a call each %d us%s\n", self->n_nodes, self->n_voters, self->has_votes ? " at first" : "", self->loss, self->drop, self->repeat, self->disorder,
          (int) self->delay_us, (int) self->disk_low_us, (int) self->disk_high_us, (int) self->call_us,
          self->has_witness ? "; a witness" : "");
  qsort (sorted.faults, sorted.n_faults, sizeof (SimFault), compare_faults);
  for (guint i = 0; i < sorted.n_faults; i++)
    printf ("%10.6f %s %u %u\n", sorted.faults[i].at / 1e6, sim_fault_to_string (sorted.faults[i].kind), sorted.faults[i].node,
            (guint) (sorted.faults[i].number % 128));
}
