/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "sim-guests.h"
#include "team-hypervisor.h"

/* An operator who keeps moving guests, and faults that are aimed at each state of their migrations. */

static guint
draw (Sim *sim, guint below)
{
  return (guint) sim_random_draw (&sim->random, below);
}

static void
cancel_job (SimNode *node)
{
  g_autoptr (GPtrArray) jobs = cs_model_list (node->machine->host->model, CS_OBJECT_JOB);
  g_autofree char *object = NULL;

  for (guint i = 0; i < jobs->len && object == NULL; i++)
    if (((CsJob *) jobs->pdata[i])->state == CS_JOB_RUNNING)
      object = g_strconcat ("job:", ((CsJob *) jobs->pdata[i])->id, NULL);
  if (object != NULL)
    sim_operator_call (node, object, "Cancel", NULL, NULL);
}

static void
operate (Sim *sim, guint guest, guint target)
{
  SimNode *node = &sim->nodes[1 + draw (sim, sim->n_nodes)];
  g_autofree char *group = g_strconcat ("group:", sim_guest_ids[guest], NULL), *name = g_strdup_printf ("n%u", target);
  guint choice = draw (sim, 100);

  if (!sim_operator_reaches (node))
    return;
  if (choice < 66)
    sim_operator_call (node, group, "Move", team_path (node->machine->team, name),
                       choice < 4 ? "{'cold': <true>}" : NULL);
  else if (choice < 78)
    sim_operator_call (node, group, choice < 68 ? "Offline" : "Online", NULL, NULL);
  else if (choice < 86)
    cancel_job (node);
  else if (choice < 89)
    sim_operator_maintain (node, sim_random_next (&sim->random));
  else if (choice < 92)
    sim_operator_call (node, "resource:g0", "Probe", NULL, NULL);
  else if (choice < 95)
    sim_operator_call (node, "cluster", "Rebalance", NULL, NULL);
  else
    sim_operator_resume (node);
}

/* One step of the operator. Two calls at once compete for the same target. */
void
sim_guests_work (Sim *sim)
{
  static const TeamTransferFault faults[12] = { TRANSFER_BREAKS,      TRANSFER_IS_ENDLESS,    TRANSFER_LOSES_REPLY,
                                                TRANSFER_LOSES_REPLY, TRANSFER_LEAVES_PAUSED, TRANSFER_LEAVES_PAUSED };
  guint target = 1 + draw (sim, sim->n_nodes);

  for (guint32 i = 1; i <= sim->n_nodes; i++)
    if (sim->nodes[i].machine != NULL)
      {
        TeamNode *host = sim->nodes[i].machine->host;

        host->transfer_fault = sim->is_healed ? TRANSFER_WORKS : faults[draw (sim, G_N_ELEMENTS (faults))];
        host->is_hypervisor_down &= !sim->is_healed && draw (sim, 2) == 0;
        if (sim->nodes[i].part != 0 && sim_random_hits (&sim->random, 100))
          sim_fault_strike (sim, &(SimFault){ .kind = SIM_FAULT_JOIN });
      }
  if (sim->is_healed)
    return;
  sim_queue_push (&sim->queue, sim->now + draw (sim, 2 * SIM_S), SIM_GUEST_WORK, 0, 0);
  for (guint left = 1 + draw (sim, 2); left > 0; left--)
    operate (sim, draw (sim, SIM_N_GUESTS), target);
}

static void
note_record (Sim *sim, guint i, GVariant *record)
{
  SimGuest *guest = &sim->guests[i];
  const char *name = "", *source = "", *target = "";
  gboolean is_rare;

  if (record != NULL)
    {
      g_variant_get_child (record, 0, "&s", &name);
      g_variant_get_child (record, 2, "&s", &source);
      g_variant_get_child (record, 3, "&s", &target);
    }
  guest->source = (guint32) g_ascii_strtoull (source, NULL, 10);
  guest->target = (guint32) g_ascii_strtoull (target, NULL, 10);
  guest->state = CS_MIGRATION_NONE;
  for (CsMigrationState state = CS_MIGRATION_PREPARING; state < CS_MIGRATION_FAILED; state++)
    if (g_str_equal (name, cs_migration_state_to_string (state)))
      guest->state = state;
  sim->counts[SIM_COUNT_MIGRATED] += guest->state == CS_MIGRATION_RESUMING;
  is_rare = guest->state == CS_MIGRATION_ASKING || guest->state == CS_MIGRATION_RETURNING;
  if (guest->state != CS_MIGRATION_NONE && sim_random_hits (&sim->random, is_rare ? 500 : 150))
    sim_queue_push (&sim->queue, sim->now + sim_random_spread (&sim->random, 50, 50000), SIM_GUEST_FAULT, 0, i);
}

static void
note_promise (SimNode *node, GVariant *promise, guint64 index)
{
  guint stops_ms = 0;

  if (promise != NULL)
    g_variant_get_child (promise, 1, "u", &stops_ms);
  node->withdrawn = stops_ms == 0 ? index : 0;
}

/* Once for each entry of the log. */
void
sim_guests_read (Sim *sim, const CsApplied *applied)
{
  for (guint i = 0; i < applied->changes->len; i++)
    {
      const CsAppliedChange *change = applied->changes->pdata[i];

      if (g_str_has_suffix (change->key, "/Migration"))
        note_record (sim, (guint) (change->key[strlen ("/groups/g")] - '0'), change->after);
      else if (g_str_has_prefix (change->key, "/nodes/") && g_str_has_suffix (change->key, "/SelfFencing"))
        note_promise (&sim->nodes[change->key[strlen ("/nodes/")] - '0'], change->after, applied->index);
    }
}

/* The log does not show the steps of a transfer. */
void
sim_guests_note_step (TeamNode *host, const TeamMonitor *monitor)
{
  Sim *sim = ((SimMachine *) host->team->user_data)->node->sim;

  if (sim_random_hits (&sim->random, monitor->guest.step == TRANSFER_NONE ? 150 : 40))
    sim_queue_push (&sim->queue, sim->now, SIM_GUEST_FAULT, 0, (guint) (monitor->id[1] - '0'));
}

static guint32
find_coordinator (const Sim *sim)
{
  for (guint32 i = 1; i <= sim->n_nodes; i++)
    if (sim->nodes[i].replica != NULL && cs_replica_leads (sim->nodes[i].replica))
      return i;
  return 0;
}

/* The hypervisor's daemon, the resource monitor or the guest's own process dies. */
static void
kill_process (SimNode *node, guint guest)
{
  TeamMonitor *monitor = sim_guests_get_monitor (node, guest);
  SimCount kind = SIM_COUNT_HYPERVISOR_KILLED + draw (node->sim, 3);

  if (monitor == NULL || !sim_operator_reaches (node)
      || (kind == SIM_COUNT_GUEST_CRASHED && !team_hypervisor_has_copy (monitor)))
    return;
  sim_note (node->sim, "fault: %s, %s on %u", sim_count_to_string (kind), monitor->id, node->number);
  sim_machine_enter (node->machine);
  node->sim->counts[kind]++;
  node->sim->guests[guest].is_excused |= kind == SIM_COUNT_GUEST_CRASHED;
  if (kind == SIM_COUNT_HYPERVISOR_KILLED)
    node->machine->host->is_hypervisor_down = TRUE;
  else if (kind == SIM_COUNT_GUEST_CRASHED)
    team_monitor_fail (node->machine->host, monitor);
  else if (monitor->state != MONITOR_LOST)
    team_lose (node->machine->team, 1, monitor->id, FALSE);
}

/* A fault hits the source, the target or the coordinator of the guest's migration, or the operator interferes. */
void
sim_guests_strike (Sim *sim, guint guest)
{
  static const SimFaultKind kinds[] = { SIM_FAULT_POWER, SIM_FAULT_POWER,   SIM_FAULT_KILL,  SIM_FAULT_KILL,
                                        SIM_FAULT_KILL,  SIM_FAULT_ISOLATE, SIM_FAULT_FREEZE };
  const SimGuest *record = &sim->guests[guest];
  const guint32 victims[SIM_N_VICTIMS] = { record->source, record->target, find_coordinator (sim) };
  guint victim = draw (sim, SIM_N_VICTIMS), choice = draw (sim, 2 * G_N_ELEMENTS (kinds));
  SimNode *node = &sim->nodes[victims[victim]];

  if (sim->is_healed || record->state == CS_MIGRATION_NONE || node->replica == NULL)
    return;
  if (choice < G_N_ELEMENTS (kinds))
    {
      sim->counts[SIM_COUNT_STRUCK + (record->state - CS_MIGRATION_PREPARING) * SIM_N_VICTIMS + victim]++;
      sim_fault_strike (sim, &(SimFault){ sim->now, kinds[choice], node->number, 0 });
      /* The next clusterd cannot catch up with the log. */
      if (kinds[choice] == SIM_FAULT_KILL && draw (sim, 4) == 0)
        sim_fault_strike (sim, &(SimFault){ sim->now, SIM_FAULT_ISOLATE, node->number, 0 });
    }
  else if (choice < G_N_ELEMENTS (kinds) + 2)
    operate (sim, guest, 1 + draw (sim, sim->n_nodes));
  else if (choice == G_N_ELEMENTS (kinds) + 2 && sim_operator_reaches (node))
    {
      sim_note (sim, "fault: %u shuts down", node->number);
      cs_engine_shut_down (node->machine->host->engine, TRUE, sim_machine_enter (node->machine));
    }
  else
    kill_process (node, guest);
}
