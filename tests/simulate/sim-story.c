/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <stdlib.h>

#include "sim-handover.h"
#include "sim-servers.h"
#include "sim-suspension.h"

/* What a seed decides. Each has its own weather: few kinds of faults or many, rare or often, a good network or a bad one. */

#define FIRST_US (2 * SIM_S)
#define CALM_US (42 * SIM_S)
#define END_US (SIM_STORY_S * SIM_S)

/* A takeover by a watchdog takes 23 s: some stories are so much slower, to have room for several. */
#define ENGINES_STRETCH 2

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
  [SIM_COUNT_WITNESS_LATE] = "late or repeated writes on the witness",
  [SIM_COUNT_WITNESS_RESTARTS] = "restarts of the witness server",
  [SIM_COUNT_WITNESS_RESTORES] = "emptied or restored witnesses",
  [SIM_COUNT_VOUCHED] = "commits by the witness's vote",
  [SIM_COUNT_ONE_WAY] = "messages lost in one direction",
  [SIM_COUNT_MOVED] = "resources started on another node",
  [SIM_COUNT_TAKEN_OVER] = "because a watchdog's time was over",
  [SIM_COUNT_LEASE_ENDED] = "resources terminated without a lease",
  [SIM_COUNT_BITTEN] = "machines ended by their watchdogs",
  [SIM_COUNT_BEGUN_ANEW] = "services or machines that ended themselves",
  [SIM_COUNT_ONLINE] = "resources online in the end",
  [SIM_COUNT_FENCED] = "machines cut off by fence devices",
  [SIM_COUNT_FENCED_OVER] = "resources taken over after that",
  [SIM_COUNT_FENCE_SLOW] = "fence devices that were slow",
  [SIM_COUNT_FENCE_FAILED] = "that failed",
  [SIM_COUNT_FENCE_HUNG] = "that hung",
  [SIM_COUNT_FENCE_LEVEL] = "fencings by the second level",
  [SIM_COUNT_FENCE_ELSEWHERE] = "fencings handed to another node",
  [SIM_COUNT_SURVIVED] = "survivors of two that went on alone",
  [SIM_COUNT_FORCED] = "quorums forced",
  [SIM_COUNT_OVERRULED] = "databases overwritten after that",
  [SIM_COUNT_RESTARTED] = "failed resources restarted",
  [SIM_COUNT_FAILED_OVER] = "groups failed over past the threshold",
  [SIM_COUNT_MONITOR_DIED] = "resources whose monitor died",
  [SIM_COUNT_PAUSED] = "nodes paused",
  [SIM_COUNT_DRAINED] = "nodes drained",
  [SIM_COUNT_RESUMED] = "nodes resumed",
  [SIM_COUNT_DEPENDENT_STARTED] = "starts after a provider",
  [SIM_COUNT_BY_HAND] = "changes by hand in maintenance mode",
  [SIM_COUNT_ADOPTED] = "copies adopted",
  [SIM_COUNT_WENT_BACK] = "restores and undos",
  [SIM_COUNT_TORN_LOST] = "torn blocks of the witness that are lost",
  [SIM_COUNT_TORN_KEPT] = "that are kept",
  [SIM_COUNT_HUNG_KILLED] = "hung servers killed",
  [SIM_COUNT_ERRORS_LEFT] = "servers stopped for their errors",
  [SIM_COUNT_PORT_LEFT] = "servers moved for a closed port",
  [SIM_COUNT_ADDRESS_MOVED] = "addresses that left a running instance",
  [SIM_COUNT_STANDBY_AVOIDED] = "failed standbys passed over",
  [SIM_COUNT_STUCK_FENCED] = "nodes fenced for a failed stop",
  [SIM_COUNT_OUTAGE_REPORTED] = "lasting outages reported",
  [SIM_COUNT_MIGRATED] = "live migrations",
  [SIM_COUNT_NO_ROOM] = "final checks that found a guest without room",
  [SIM_COUNT_SHUT_DOWN] = "clean shutdowns",
  [SIM_COUNT_HYPERVISOR_KILLED] = "hypervisor daemons killed",
  [SIM_COUNT_MONITOR_KILLED] = "resource monitors killed",
  [SIM_COUNT_GUEST_CRASHED] = "guests crashed",
};

const char *
sim_count_to_string (SimCount count)
{
  static const char *const victims[SIM_N_VICTIMS] = { "sources", "targets", "coordinators" };
  guint struck = count - SIM_COUNT_STRUCK;
  g_autofree char *text = NULL;

  if (count < SIM_COUNT_STRUCK)
    return counts[count];
  text = g_strdup_printf ("%s lost while %s", victims[struck % SIM_N_VICTIMS], cs_migration_state_to_string (CS_MIGRATION_PREPARING + struck / SIM_N_VICTIMS));
  return g_intern_string (text);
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

static gboolean
is_pair_with_witness (const SimStory *self)
{
  return sim_handover_is_used (self) || sim_suspension_is_used (self);
}

/* Of a source of its own: a story without a witness is what it was before there were any. */
static void
draw_witness (SimStory *self)
{
  SimRandom random = { self->seed * 31 + 17 };
  guint n_faults;

  self->has_witness = self->n_nodes % 2 == 0 && (sim_random_hits (&random, 500) || is_pair_with_witness (self));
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

static void
add_faults (SimStory     *self,
            SimRandom    *random,
            SimFaultKind  kind,
            guint         per_mille,
            guint         most)
{
  for (guint left = sim_random_hits (random, per_mille) ? 1 + sim_random_draw (random, most) : 0; left > 0 && self->n_faults < SIM_FAULTS_MAX; left--)
    {
      SimFault *fault = &self->faults[self->n_faults++];

      fault->at = FIRST_US + (gint64) sim_random_draw (random, CALM_US - FIRST_US);
      fault->kind = kind;
      fault->node = 1 + sim_random_draw (random, self->n_nodes);
      fault->number = sim_random_next (random);
    }
}

/* The same story with an operator, resources and fence devices, and with less else to write. */
static void
draw_engines (SimStory  *self,
              SimRandom *random)
{
  guint stretch = sim_random_hits (random, 250) ? ENGINES_STRETCH : 1;

  self->fence_levels = sim_random_hits (random, self->n_nodes == 2 ? 800 : 450) ? 1 + sim_random_draw (random, 2) : 0;
  self->has_watchdogs = sim_random_hits (random, self->fence_levels > 0 ? 500 : 950);
  add_faults (self, random, SIM_FAULT_ASK, 800, 6);
  add_faults (self, random, SIM_FAULT_ONE_WAY, 400, 2);
  add_faults (self, random, SIM_FAULT_FREEZE, 500, 2);
  add_faults (self, random, SIM_FAULT_DEVICE, self->fence_levels > 0 ? 700 : 0, 6);
  add_faults (self, random, SIM_FAULT_RESOURCE, 400, 4);
  add_faults (self, random, SIM_FAULT_MONITOR, 300, 3);
  add_faults (self, random, SIM_FAULT_MAINTAIN, 300, 4);
  add_faults (self, random, SIM_FAULT_FORCE, 120, 1);
  add_faults (self, random, SIM_FAULT_TEAR, self->has_witness ? 700 : 200, 3);
  /* In some, whoever is behind in the end needs a snapshot. */
  for (guint32 node = sim_random_hits (random, 400) ? self->n_nodes : 0; node > 0 && self->n_faults < SIM_FAULTS_MAX; node--)
    self->faults[self->n_faults++] = (SimFault) { CALM_US - SIM_MS, SIM_FAULT_COMPACT, node };
  for (guint i = 0; i < self->n_faults; i++)
    self->faults[i].at *= stretch;
  self->calm_at *= stretch;
  self->end_at = self->calm_at + END_US - CALM_US;
  self->call_us *= 10;
}

/* All nodes lose each other at once, for longer than a lease unless another fault joins them. */
static void
draw_switch_reboot (SimStory  *self,
                    SimRandom *random)
{
  gint64 at = self->calm_at - sim_random_spread (random, 12 * SIM_S, 30 * SIM_S);

  self->has_watchdogs = sim_random_hits (random, 400);
  self->n_faults = MIN (self->n_faults, SIM_FAULTS_MAX - self->n_nodes);
  if (sim_random_hits (random, 400)) /* only one port fails, for long enough that a watchdog allows a takeover */
    {
      self->n_faults = MIN (self->n_faults, 4);
      self->faults[self->n_faults++] = (SimFault) { self->calm_at - 32 * SIM_S, SIM_FAULT_ISOLATE, 1 + sim_random_draw (random, self->n_nodes) };
      return;
    }
  for (guint32 node = 1; node <= self->n_nodes; node++)
    self->faults[self->n_faults++] = (SimFault) { at, SIM_FAULT_ISOLATE, node };
}

/* Guests bring their own faults, and need a cluster that works most of the time. */
static void
thin_out (SimStory  *self,
          SimRandom *random)
{
  guint n_drawn = self->n_faults;

  self->n_faults = 0;
  for (guint i = 0; i < n_drawn; i++)
    if (self->faults[i].kind != SIM_FAULT_ASK && sim_random_draw (random, n_drawn) < 3)
      self->faults[self->n_faults++] = self->faults[i];
}

/* What a whole cluster costs grows with the square of its nodes, and two have rules of their own. */
static guint
draw_nodes (SimRandom *random,
            guint      way)
{
  static const guint nodes[] = { 2, 2, 3, 3, 3, 3, 3, 3, 3, 4, 4, 4, 5, 5, 5, 5, 5, 6, 7, 7 };
  static const guint services[G_N_ELEMENTS (nodes)] = { 2, 2, 2, 2, 2, 2, 3, 3, 3, 3, 3, 3, 3, 3, 4, 4, 4, 5, 5, 7 };

  return ((way & SIM_ENGINES) != 0 ? services : nodes)[sim_random_draw (random, G_N_ELEMENTS (nodes))];
}

void
sim_story_draw (SimStory *self,
                guint64   seed,
                guint     way)
{
  SimRandom random = { seed };

  *self = (SimStory) { .seed = seed, .way = way, .calm_at = CALM_US, .end_at = END_US };
  if ((way & SIM_HEALTH) != 0)
    {
      sim_servers_draw (self);
      return;
    }
  self->n_nodes = self->n_voters = is_pair_with_witness (self) ? 2 : draw_nodes (&random, way);
  self->has_votes = sim_random_hits (&random, 300) && !is_pair_with_witness (self);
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
  if ((way & SIM_UNFENCED) != 0)
    self->has_watchdogs = self->fence_levels = 0;
  if ((way & SIM_GUESTS) != 0)
    thin_out (self, &random);
  if ((way & SIM_ISOLATION) != 0)
    draw_switch_reboot (self, &random);
  if (sim_handover_is_used (self))
    sim_handover_draw (self, &random);
  if (sim_suspension_is_used (self))
    sim_suspension_draw (self, &random);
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
  if ((self->way & SIM_ENGINES) != 0)
    printf ("%u fence levels, %s\n", self->fence_levels, self->has_watchdogs ? "watchdogs" : "no watchdogs");
  qsort (sorted.faults, sorted.n_faults, sizeof (SimFault), compare_faults);
  for (guint i = 0; i < sorted.n_faults; i++)
    printf ("%10.6f %s %u %u\n", sorted.faults[i].at / 1e6, sim_fault_to_string (sorted.faults[i].kind), sorted.faults[i].node,
            (guint) (sorted.faults[i].number % 128));
}
