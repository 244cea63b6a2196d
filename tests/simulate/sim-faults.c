/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "sim-guests.h"
#include "sim-machine.h"
#include "sim-servers.h"

/* What goes wrong, and how it ends. */

#define DETECT_LOW_US (600 * SIM_MS)
#define DETECT_HIGH_US (3600 * SIM_MS)

/* A disk that was full is believed to be so for a while. */
#define FULL_US (4 * SIM_S)

static const char *const names[SIM_N_FAULTS] = {
  [SIM_FAULT_KILL] = "kill", [SIM_FAULT_POWER] = "power", [SIM_FAULT_POWER_ALL] = "power-all", [SIM_FAULT_DIVIDE] = "divide",
  [SIM_FAULT_ISOLATE] = "isolate", [SIM_FAULT_JOIN] = "join", [SIM_FAULT_BLINK] = "blink", [SIM_FAULT_PAUSE] = "pause",
  [SIM_FAULT_FREEZE] = "freeze", [SIM_FAULT_LAG] = "lag", [SIM_FAULT_SLOW] = "slow-disk", [SIM_FAULT_FULL] = "full-disk",
  [SIM_FAULT_ERROR] = "disk-error", [SIM_FAULT_LOSE] = "new-disk", [SIM_FAULT_COMPACT] = "compact", [SIM_FAULT_RESIGN] = "resign",
  [SIM_FAULT_VOTES] = "votes", [SIM_FAULT_CLOCK] = "clock", [SIM_FAULT_BLIND] = "blind", [SIM_FAULT_ONE_WAY] = "one-way", [SIM_FAULT_ASK] = "ask",
  [SIM_FAULT_DEVICE] = "fence-device", [SIM_FAULT_RESOURCE] = "resource", [SIM_FAULT_MONITOR] = "monitor", [SIM_FAULT_MAINTAIN] = "maintain",
  [SIM_FAULT_FORCE] = "force", [SIM_FAULT_TEAR] = "tear", [SIM_FAULT_SERVER] = "server",
};

/* What ends later: the tag of its event. */
enum
{
  END_FREEZE,
  END_LAG,
  END_POWER,
};

const char *
sim_fault_to_string (SimFaultKind kind)
{
  return names[kind];
}

static gint64
detect (Sim *self)
{
  return DETECT_LOW_US + (gint64) sim_random_draw (&self->random, DETECT_HIGH_US - DETECT_LOW_US);
}

static void
power_off (SimNode *node,
           gint64   us)
{
  Sim *sim = node->sim;

  if (!node->has_power)
    return;
  node->has_power = node->tears_next = FALSE;
  sim_guests_excuse (node);
  sim_node_end (node);
  g_clear_pointer (&node->machine, sim_machine_free);
  sim_network_empty (node);
  node->lease_us = 0;
  sim_queue_push (&sim->queue, sim->now + us, SIM_END, node->number, END_POWER);
}

void
sim_fault_power_on (SimNode *node)
{
  Sim *sim = node->sim;

  if (node->has_power || node->is_kept_off)
    return;
  if (sim->is_healed)
    sim->stall_us = MAX (sim->stall_us, MAX (node->off_until, sim->now) - sim->healed_at + 2400 * SIM_MS);
  if (sim->now < node->off_until)
    {
      sim_queue_push (&sim->queue, node->off_until, SIM_END, node->number, END_POWER);
      return;
    }
  sim_note (sim, "%u is switched on", node->number);
  node->has_power = TRUE;
  node->is_deaf = node->is_stalled = node->was_alone = FALSE;
  node->ring = 0;
  node->offset_us = (gint64) sim_random_draw (&sim->random, 1000 * (guint64) SIM_S);
  sim_node_start (node);
  sim_rings_break (sim, sim_random_spread (&sim->random, 50 * SIM_MS, 2400 * SIM_MS));
}

static void
divide (Sim            *self,
        const SimFault *fault)
{
  for (guint32 i = 1; i <= self->n_nodes; i++)
    self->nodes[i].part = fault->kind == SIM_FAULT_DIVIDE ? (fault->number >> i) % 2 : self->nodes[i].part;
  if (fault->kind == SIM_FAULT_ISOLATE)
    self->nodes[fault->node].part = 10 + fault->node;
  sim_rings_break (self, detect (self));
}

static void
join (Sim *self)
{
  for (guint32 i = 1; i <= self->n_nodes; i++)
    self->nodes[i].part = 0;
  sim_rings_break (self, sim_random_spread (&self->random, 200 * SIM_MS, 2400 * SIM_MS));
}

static void
pause_until (SimNode *node,
             gint64   at)
{
  node->paused_until = MAX (node->paused_until, MIN (at, node->sim->story->calm_at));
}

static void
freeze (SimNode *node,
        gint64   us)
{
  Sim *sim = node->sim;

  if (!node->has_power || node->is_deaf)
    return;
  node->is_deaf = TRUE;
  pause_until (node, sim->now + us);
  sim_queue_push (&sim->queue, sim->now + us, SIM_END, node->number, END_FREEZE);
  sim_rings_break (sim, detect (sim));
}

static void
thaw (SimNode *node)
{
  if (!node->is_deaf)
    return;
  sim_note (node->sim, "%u moves again", node->number);
  node->is_deaf = FALSE;
  /* Those who were with it have gone on without it: it finds itself alone, and with all of them again. */
  node->was_alone = TRUE;
  sim_rings_break (node->sim, sim_random_spread (&node->sim->random, 50 * SIM_MS, 2400 * SIM_MS));
}

/* Only while all others have all that is committed: one disk may be lost, not a majority. */
static gboolean
may_lose (SimNode *node)
{
  Sim *sim = node->sim;

  for (guint32 i = 1; i <= sim->n_nodes; i++)
    {
      SimNode *other = &sim->nodes[i];
      gboolean is_well = other == node || (fake_disk_get_last (other->disk) >= sim->entries->len && other->replica != NULL
                                           && cs_voters_contains (other->replica->applied_voters, i, other->disk->database)
                                           && other->replica->applied >= sim->entries->len && cs_replica_get_leader (other->replica) != 0);

      if (!is_well)
        return FALSE;
    }
  return sim->n_nodes > 2;
}

static void
lose (SimNode *node,
      gint64   us)
{
  if (!may_lose (node))
    return;
  power_off (node, us);
  sim_disk_lose (node);
  node->sim->counts[SIM_COUNT_LEARNED]++;
}

static void
compact (SimNode *node)
{
  FakeDisk *disk = node->disk;

  if (disk->applied > disk->base_index)
    fake_disk_compact (disk, disk->applied);
}

static void
resign (Sim *self)
{
  for (guint32 i = 1; i <= self->n_nodes; i++)
    {
      SimNode *node = &self->nodes[i];
      CsReplicaTime now;

      if (node->replica == NULL || node->paused_until > self->now || !cs_replica_leads (node->replica))
        continue;
      sim_node_read_clock (node, &now);
      cs_replica_resign (node->replica, &now);
      self->counts[SIM_COUNT_RESIGNED]++;
      sim_node_settle (node);
    }
}

static gint64
spread (Sim   *self,
        gint64 low_ms,
        gint64 high_ms)
{
  /* Long enough for groups to be taken over, now and then. */
  if ((self->story->way & SIM_ENGINES) != 0 && sim_random_hits (&self->random, 300))
    return 15 * SIM_S + (gint64) sim_random_draw (&self->random, 30 * SIM_S);
  return sim_random_spread (&self->random, low_ms * SIM_MS, high_ms * SIM_MS);
}

static void
strike_disk (Sim            *self,
             SimNode        *node,
             const SimFault *fault)
{
  if (fault->kind == SIM_FAULT_SLOW)
    node->slow_until = self->now + spread (self, 500, 8000);
  else if (fault->kind == SIM_FAULT_FULL)
    node->full_until = MIN (self->now + spread (self, 200, 8000), self->story->calm_at - FULL_US);
  else if (fault->kind == SIM_FAULT_ERROR)
    node->fails_next = node->replica != NULL;
  else if (fault->kind == SIM_FAULT_LOSE)
    lose (node, spread (self, 500, 5000));
  else
    compact (node);
}

static void
strike_machine (Sim            *self,
                SimNode        *node,
                const SimFault *fault)
{
  if (fault->kind == SIM_FAULT_KILL && node->replica != NULL)
    {
      sim_node_end (node);
      sim_queue_push (&self->queue, self->now + spread (self, 5, 8000), SIM_START, node->number, node->life);
    }
  else if (fault->kind == SIM_FAULT_POWER)
    {
      power_off (node, spread (self, 300, 16000));
      sim_rings_break (self, detect (self));
    }
  else if (fault->kind == SIM_FAULT_POWER_ALL)
    {
      for (guint32 i = 1; i <= self->n_nodes; i++)
        power_off (&self->nodes[i], spread (self, 300, 8000));
    }
  else if (fault->kind == SIM_FAULT_PAUSE)
    pause_until (node, self->now + spread (self, 100, 12000));
  else if (fault->kind == SIM_FAULT_FREEZE)
    freeze (node, spread (self, 200, 15000));
}

static void
strike_service (Sim            *self,
                SimNode        *node,
                const SimFault *fault)
{
  if (fault->kind == SIM_FAULT_ASK)
    sim_groups_ask (node, fault->number);
  else if (fault->kind == SIM_FAULT_DEVICE)
    sim_fences_trouble (self, fault->number);
  else if (fault->kind == SIM_FAULT_MAINTAIN)
    sim_operator_maintain (node, fault->number);
  else if (fault->kind == SIM_FAULT_FORCE)
    sim_force_begin (node);
  else if (fault->kind == SIM_FAULT_TEAR)
    node->tears_next = TRUE;
  else if (fault->kind == SIM_FAULT_SERVER)
    sim_servers_strike (self, fault);
  else
    sim_groups_fail (self, fault);
}

void
sim_fault_strike (Sim            *self,
                  const SimFault *fault)
{
  SimNode *node = &self->nodes[fault->node];

  sim_note (self, "fault: %s %u %" G_GUINT64_FORMAT, names[fault->kind], fault->node, fault->number % 128);
  switch (fault->kind)
    {
    case SIM_FAULT_DIVIDE:
    case SIM_FAULT_ISOLATE:
      divide (self, fault);
      break;
    case SIM_FAULT_JOIN:
      join (self);
      break;
    case SIM_FAULT_BLINK:
      sim_rings_blink (node);
      break;
    case SIM_FAULT_LAG:
      node->lag_us = spread (self, 20, 3000);
      sim_queue_push (&self->queue, self->now + spread (self, 1000, 8000), SIM_END, node->number, END_LAG);
      break;
    case SIM_FAULT_RESIGN:
      resign (self);
      break;
    case SIM_FAULT_VOTES:
      sim_call_set_votes (self, fault->node, fault->number % (self->story->has_weights ? 6 : 2));
      break;
    case SIM_FAULT_BLIND:
      node->blind_until = self->now + spread (self, 500, 30000);
      break;
    case SIM_FAULT_ONE_WAY:
      node->unheard_by = fault->number % 256;
      node->unheard_until = self->now + spread (self, 500, 15000);
      break;
    case SIM_FAULT_CLOCK:
      node->wall_us += spread (self, 1000, 3600000) * (fault->number % 2 == 0 ? 1 : -1);
      break;
    case SIM_FAULT_SLOW:
    case SIM_FAULT_FULL:
    case SIM_FAULT_ERROR:
    case SIM_FAULT_LOSE:
    case SIM_FAULT_COMPACT:
      strike_disk (self, node, fault);
      break;
    default:
      (fault->kind >= SIM_FAULT_ASK ? strike_service : strike_machine) (self, node, fault);
      break;
    }
}

void
sim_fault_end (Sim     *self,
               SimNode *node,
               guint64  tag)
{
  if (tag == END_FREEZE)
    thaw (node);
  else if (tag == END_LAG)
    node->lag_us = 0;
  else
    sim_fault_power_on (node);
}

/* The machine is off for @us at least. A fence device that was asked before can do that after all was mended. */
void
sim_fault_cut_power (SimNode *node,
                     gint64   us)
{
  Sim *sim = node->sim;

  sim_note (sim, "%u loses power", node->number);
  node->off_until = MAX (node->off_until, sim->now + us);
  power_off (node, us);
  sim_rings_break (sim, detect (sim));
  if (sim->is_healed)
    sim->stall_us = MAX (sim->stall_us, sim->now - sim->healed_at + MAX (us, DETECT_HIGH_US));
}

/* A service ends itself, or its machine is ended, and begins anew. That can follow from a fault after all was mended, and takes its time. */
void
sim_fault_restart (SimNode  *node,
                   gboolean  with_machine)
{
  Sim *sim = node->sim;

  sim_note (sim, "the %s of %u begins anew", with_machine ? "machine" : "service", node->number);
  if (with_machine)
    {
      power_off (node, sim->is_healed ? SIM_S : spread (sim, 2000, 16000));
      sim_rings_break (sim, detect (sim));
    }
  else
    {
      sim_node_end (node);
      sim_queue_push (&sim->queue, sim->now + SIM_S, SIM_START, node->number, node->life);
    }
  if (sim->is_healed)
    sim->stall_us = MAX (sim->stall_us, sim->now - sim->healed_at + (with_machine ? DETECT_HIGH_US : SIM_S));
}

/* Everything is mended at once. */
void
sim_fault_heal (Sim *self)
{
  sim_note (self, "everything is mended");
  self->is_healed = TRUE;
  self->healed_at = self->now;
  self->stall_us = 0;
  for (guint32 i = 1; i <= self->n_nodes; i++)
    {
      SimNode *node = &self->nodes[i];

      if (node->replica != NULL && cs_replica_is_full (node->replica))
        self->stall_us = MAX (self->stall_us, CS_REPLICA_RETRY_US); /* until it tries its disk again */
      node->lag_us = node->full_until = node->slow_until = node->blind_until = 0;
      node->fails_next = node->tears_next = FALSE;
      if (node->machine != NULL)
        {
          g_hash_table_remove_all (node->machine->host->broken);
          node->machine->host->fails_probes = FALSE;
          node->machine->host->probe_ms = 0;
        }
      sim_network_hurry (node);
      sim_disk_hurry (node);
      thaw (node);
      node->part = 0;
    }
  for (guint32 i = 1; i <= self->n_nodes; i++)
    {
      sim_fault_power_on (&self->nodes[i]);
      sim_node_start (&self->nodes[i]);
    }
  sim_rings_break (self, 2400 * SIM_MS);
  self->stall_us = MAX (self->ring_at - self->now, self->stall_us);
  sim_queue_push (&self->queue, self->now, SIM_CALL, 0, SIM_CALL_URGENT);
}
