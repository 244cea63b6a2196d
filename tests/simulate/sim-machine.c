/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <string.h>

#include "cs-detection.h"
#include "cs-protection.h"
#include "sim-clones.h"
#include "sim-guests.h"
#include "sim-machine.h"
#include "sim-manual.h"
#include "sim-servers.h"

/* A machine with monitors and a watchdog. What it runs goes on while its service is dead or stands still, until the watchdog bites. */

#define WATCHDOG_MS 5000
#define LATE_MS 3000
#define AFTER_DEADLINE_MS 250 /* of a device that counts down before the deadline */
#define SETTING_US (13 * SIM_S)

SimMachine *
sim_machine_new (SimNode *node)
{
  SimMachine *self = g_new0 (SimMachine, 1);

  self->node = node;
  self->boot = node->life;
  self->team = team_new (1);
  self->team->host = &sim_service_host;
  self->team->user_data = self;
  self->team->chaos = sim_random_next (&node->sim->random);
  self->team->watchdog_ms = node->sim->story->has_watchdogs ? WATCHDOG_MS : 0;
  self->team->late_ms = (node->sim->story->way & SIM_LATE_WATCHDOGS) != 0 ? LATE_MS : 0;
  if ((node->sim->story->way & SIM_FAST) != 0 && node->sim->story->has_watchdogs)
    {
      self->team->watchdog_ms = AFTER_DEADLINE_MS;
      self->team->lead_ms = CS_PROTECTION_LEAD_MS;
      self->team->late_ms += (node->sim->story->way & SIM_LATE_FEEDS) != 0 ? CS_PROTECTION_LEAD_MS : 0;
    }
  self->team->has_probes = sim_manual_is_used (node->sim->story);
  self->team->on_order = self->team->has_probes ? sim_manual_check_order : NULL;
  if (sim_guests_are_used (node->sim->story))
    sim_guests_equip (self);
  if (node->sim->sites != NULL)
    sim_servers_equip (self);
  sim_clones_equip (self);
  self->team->reboot_ms = 0;
  self->team->trace = node->sim->trace != NULL ? g_string_new (NULL) : NULL;
  self->host = &self->team->nodes[0];
  self->host->is_on = TRUE;
  self->host->fed_until_us = G_MAXINT64;
  g_snprintf (self->host->id, sizeof self->host->id, "%u", node->number);
  g_snprintf (self->host->name, sizeof self->host->name, "n%u", node->number);
  return self;
}

void
sim_machine_free (SimMachine *self)
{
  sim_service_end (self);
  for (SimSiteKind kind = 0; kind < SIM_N_SITES && self->node->sim->sites != NULL; kind++)
    sim_checks_end (sim_server_get (self->node, kind));
  team_free (self->team);
  g_free (self);
  sim_here = NULL;
}

static void
arrange_turn (SimMachine *self,
              gint64      at)
{
  if (self->turn_at != 0 && self->turn_at <= at)
    return;
  self->turn_at = at;
  sim_queue_push (&self->node->sim->queue, at, SIM_ENGINE, self->node->number, 0);
}

/* The code that runs from here on runs on this machine, and reads its clocks. */
void
sim_machine_visit (SimMachine *self)
{
  SimNode *node = self->node;
  CsReplicaTime now;

  sim_node_read_clock (node, &now);
  self->team->now = (CsClock) { now.monotonic_us, now.wall_us };
  self->host->is_frozen = node->replica != NULL && node->paused_until > node->sim->now;
  sim_here = self;
}

/* The engine is told something: a turn follows, as after cs_service_schedule(). Returns the time on this machine. */
const CsClock *
sim_machine_enter (SimMachine *self)
{
  sim_machine_visit (self);
  arrange_turn (self, self->node->sim->now);
  return &self->team->now;
}

/* What the team noted is part of the story. */
static void
take_notes (SimMachine *self)
{
  Sim *sim = self->node->sim;
  g_auto(GStrv) lines = self->team->trace != NULL ? g_strsplit (self->team->trace->str, "\n", -1) : NULL;

  for (guint i = 0; lines != NULL && lines[i] != NULL && lines[i][0] != '\0'; i++)
    sim_note (sim, "%s", strchr (g_strchug (lines[i]), ' ') + 1);
  if (lines != NULL)
    g_string_truncate (self->team->trace, 0);
  sim_mix (sim, self->team->hash);
  if (self->team->violation != NULL)
    sim_violate (sim, "%s", self->team->violation);
}

static void
go_on (SimMachine *self)
{
  SimNode *node = self->node;
  gint64 next_us = team_get_next (self->team);

  self->turn_at = 0;
  if (next_us != G_MAXINT64)
    arrange_turn (self, next_us - node->offset_us);
  if (self->host->is_frozen)
    arrange_turn (self, node->paused_until);
  if (!self->service.has_asked)
    return;
  self->service.has_asked = FALSE;
  sim_service_pump (self);
}

/* The setting is `fast` for two periods out of three, and reaches each node at a different time. */
static void
follow_detection (SimNode *node)
{
  gint64 period = (node->sim->now + node->number * SIM_S) / SETTING_US + (gint64) (node->sim->story->seed % 3);
  CsDetection setting = period % 3 != 0 ? CS_DETECTION_FAST : CS_DETECTION_RELAXED;

  node->replica->timing.lease_us = cs_detection_get_lease_ms (setting, cs_detection_get_time_ms (setting, 3), 3, FALSE) * SIM_MS;
}

/* Engine, monitors and watchdog do what is due. The machine may be gone afterwards. */
void
sim_machine_turn (SimMachine *self)
{
  SimNode *node = self->node;
  guint terminated = self->host->orders[CS_ORDER_TERMINATE];

  sim_machine_enter (self);
  if ((node->sim->story->way & SIM_FAST) != 0 && node->replica != NULL)
    follow_detection (node);
  if ((node->sim->story->way & SIM_ENDLESS_LEASES) != 0 && node->replica != NULL && !self->host->is_frozen)
    cs_engine_set_lease (self->host->engine, self->team->now.steady_us, self->team->now.steady_us + node->replica->timing.lease_us, TRUE, &self->team->now);
  team_run (self->team, 0);
  take_notes (self);
  sim_groups_check (node);
  if (self->lease_us <= self->team->now.steady_us)
    node->sim->counts[SIM_COUNT_LEASE_ENDED] += self->host->orders[CS_ORDER_TERMINATE] - terminated;
  if (self->host->is_on && !self->service.wants_reboot && !self->service.wants_restart)
    {
      go_on (self);
      return;
    }
  node->sim->counts[self->host->is_on ? SIM_COUNT_BEGUN_ANEW : SIM_COUNT_BITTEN]++;
  self->turn_at = 0;
  sim_fault_restart (node, !self->host->is_on || self->service.wants_reboot);
}
