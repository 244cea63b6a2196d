/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-object-keys.h"
#include "cs-ownership.h"
#include "cs-run.h"
#include "sim-guests.h"
#include "team-hypervisor.h"

/*
 * Guests that migrate live. They replace the ordinary groups, so that a target often runs nothing else.
 * team-hypervisor.c checks for double and stale copies. This file checks that no guest is rebooted without a cause, and
 * that every migration ends.
 */

#define RETRY_MS 15000

/* In some stories, one guest needs another on its node, and g3 has a resource that moves cold. */
#define PROVIDER 1
#define DEPENDENT 2
#define COMPANION "w3"

const char *const sim_guest_ids[SIM_N_GUESTS] = { "g0", "g1", "g2", "g3" };

static gboolean
has_dependencies (const SimStory *story)
{
  return story->seed % 3 == 1;
}

static void
add_resource (CsTransaction *transaction, const char *id, const char *type, const char *group)
{
  cs_engine_set (transaction, CS_OBJECT_RESOURCE, id, "Name", g_variant_new_string (id));
  cs_engine_set (transaction, CS_OBJECT_RESOURCE, id, "Type", g_variant_new_string (type));
  cs_engine_set (transaction, CS_OBJECT_RESOURCE, id, "Group", g_variant_new_string (group));
  cs_engine_set (transaction, CS_OBJECT_RESOURCE, id, "RetryPeriodOnFailureMs", g_variant_new_uint32 (RETRY_MS));
}

void
sim_guests_add (const SimStory *story, CsTransaction *transaction)
{
  cs_transaction_set (transaction, "/cluster/Name", g_variant_new_string ("test"));
  for (guint i = 0; i < SIM_N_GUESTS; i++)
    {
      const char *id = sim_guest_ids[i], *type = i == 0 && story->seed % 2 == 0 ? "guest-agent" : "guest";

      cs_engine_set (transaction, CS_OBJECT_GROUP, id, "Name", g_variant_new_string (id));
      cs_engine_set (transaction, CS_OBJECT_GROUP, id, "PersistentState", g_variant_new_boolean (TRUE));
      add_resource (transaction, id, type, id);
      cs_engine_set (transaction, CS_OBJECT_RESOURCE, id, "AllowMigrate", g_variant_new_string ("yes"));
    }
  sim_capacity_add (story, transaction);
  if (!has_dependencies (story))
    return;
  cs_engine_set (transaction, CS_OBJECT_GROUP, sim_guest_ids[DEPENDENT], "DependsOn",
                 g_variant_new_parsed ("{%s: 'same-node'}", sim_guest_ids[PROVIDER]));
  add_resource (transaction, COMPANION, "app", "g3");
  cs_engine_set (transaction, CS_OBJECT_RESOURCE, COMPANION, "DependencyExpression", g_variant_new_string ("g3"));
}

/* Returns NULL if the machine is off or has never heard of the guest. */
TeamMonitor *
sim_guests_get_monitor (const SimNode *node, guint guest)
{
  return node->machine != NULL ? g_hash_table_lookup (node->machine->host->monitors, sim_guest_ids[guest]) : NULL;
}

static SimNode *
get_node (const TeamNode *host)
{
  return ((SimMachine *) host->team->user_data)->node;
}

/* In some stories, transfers have a network of their own that is never partitioned. */
static TeamNode *
find_machine (TeamNode *from, guint number, gboolean must_reach)
{
  const SimNode *node = get_node (from), *other = &node->sim->nodes[number <= node->sim->n_nodes ? number : 0];

  if (other->machine == NULL || (must_reach && other->part != node->part && node->sim->story->seed % 5 >= 2))
    return NULL;
  return other->machine->host;
}

/* The node has lost its power or its lease, or shuts down, so the guests that depend on it may be rebooted. */
void
sim_guests_excuse (SimNode *node)
{
  for (guint i = 0; i < SIM_N_GUESTS; i++)
    {
      const TeamMonitor *monitor = sim_guests_get_monitor (node, i);
      SimGuest *guest = &node->sim->guests[i];
      gboolean is_needed = guest->source == node->number && guest->state == CS_MIGRATION_COPYING;

      guest->is_excused |= is_needed || (monitor != NULL && team_hypervisor_is_current (node->machine->host, monitor));
    }
}

static gboolean
must_stop (const SimNode *node)
{
  CsEngine *engine = node->machine->host->engine;

  return node->machine->lease_us <= node->sim->now + node->offset_us
         || (engine != NULL && cs_engine_is_shutting_down (engine));
}

static gboolean
is_last_copy (const SimNode *node, guint guest)
{
  for (guint32 i = 1; i <= node->sim->n_nodes; i++)
    {
      const SimNode *other = &node->sim->nodes[i];
      const TeamMonitor *monitor = sim_guests_get_monitor (other, guest);

      if ((monitor != NULL && team_hypervisor_is_current (other->machine->host, monitor)) != (other == node))
        return FALSE;
    }
  return TRUE;
}

static gboolean
is_start_canceled (CsGroup *group)
{
  for (guint i = 0; i < group->resources->len; i++)
    if (cs_engine_resource_run (group->resources->pdata[i])->asks & CS_ASK_SUSPEND)
      return !cs_migration_is_active (group);
  return FALSE;
}

static gboolean
is_stop_requested (CsGroup *group)
{
  return is_start_canceled (group) || !cs_properties_get_boolean (&group->properties, CS_GROUP_PERSISTENT_STATE)
         || cs_properties_get_boolean (&group->properties, CS_GROUP_COLD_MOVE);
}

/* The dependent may stop at any time after its provider had a cause to, or has failed because its monitor died. */
static void
note_provider (SimNode *node)
{
  CsGroup *provider = cs_model_get_group (node->machine->host->model, sim_guest_ids[PROVIDER]);
  const TeamMonitor *monitor = sim_guests_get_monitor (node, PROVIDER);

  if (provider != NULL && has_dependencies (node->sim->story))
    node->sim->guests[DEPENDENT].has_lost_provider |= node->sim->guests[PROVIDER].is_excused
                                                      || is_stop_requested (provider)
                                                      || (monitor != NULL && monitor->state == MONITOR_LOST);
}

static void
check_companion (SimNode *node)
{
  for (guint32 i = 1; i <= node->sim->n_nodes; i++)
    {
      const SimMachine *other = node->sim->nodes[i].machine;
      CsRole role;

      if (other != NULL && i != node->number && team_really_runs (other->host, COMPANION, &role))
        sim_violate (node->sim, COMPANION " runs twice, on %u and on %u", i, node->number);
    }
}

static void
check_order (TeamNode *host, const CsOrder *order)
{
  SimNode *node = get_node (host);
  guint i = (guint) (order->resource_id[1] - '0');
  CsGroup *group = cs_model_get_group (host->model, order->resource_id);

  if (group == NULL && order->kind == CS_ORDER_ONLINE)
    check_companion (node);
  if (group == NULL)
    return;
  note_provider (node);
  if (order->kind == CS_ORDER_ONLINE && !g_str_equal (cs_group_get_owner (group), host->id))
    sim_violate (node->sim, "%s is started on %u, which does not own it", group->id, node->number);
  if ((order->kind != CS_ORDER_OFFLINE && order->kind != CS_ORDER_TERMINATE) || !is_last_copy (node, i))
    return;
  node->sim->guests[i].is_excused |=
    must_stop (node) || is_stop_requested (group) || sim_capacity_is_displaced (node->sim->story, i, group);
  if (!node->sim->guests[i].is_excused && !node->sim->guests[i].has_lost_provider)
    sim_violate (node->sim, "%s is stopped on %u without a cause", group->id, node->number);
}

void
sim_guests_equip (SimMachine *machine)
{
  Team *team = machine->team;
  Sim *sim = machine->node->sim;

  if (sim->disks == NULL)
    sim->disks = g_hash_table_ref (team->disks);
  g_hash_table_unref (team->disks);
  team->disks = g_hash_table_ref (sim->disks);
  team->has_guests = team->has_probes = TRUE;
  if (sim->story->seed % 7 < 3) /* a whole migration fits into the part of the log that a restarted service replays */
    team->transfer_ms /= 10;
  team->find_machine = find_machine;
  team->on_transfer = sim_guests_note_step;
  team->on_order = check_order;
}

static gboolean
is_healthy (const TeamMonitor *monitor)
{
  return monitor != NULL && monitor->state == MONITOR_UP && monitor->guest.copy == CS_COPY_RUNNING
         && !monitor->guest.is_unsettled;
}

/* Whether the entry that @node has at @index is committed, although it may not know that. */
static gboolean
is_committed (SimNode *node, guint64 index)
{
  const GArray *entries = node->sim->entries;
  const CsEntry *own = cs_log_lookup (&node->replica->log, index);

  return index != 0 && index <= entries->len
         && (own == NULL
             || memcmp (own->hash, g_array_index (entries, SimEntry, index - 1).hash, sizeof own->hash) == 0);
}

/* The others count on the watchdog of any node at which a copy can arrive. */
static void
check_watchdog (SimNode *node)
{
  const TeamNode *host = node->machine->host;

  if (host->engine == NULL || !cs_engine_is_counted_on (host->engine) || host->fed_until_us != G_MAXINT64
      || node->machine->lease_us == G_MAXINT64)
    return;
  /* A restarted service that is replaying its log may still see a promise on which nobody counts any more. */
  if (node->replica != NULL && node->replica->applied < node->withdrawn)
    return;
  /* Or it does not know yet that it has become the only voter, whose lease never ends. */
  if (node->replica != NULL && is_committed (node, node->replica->config_index)
      && node->replica->voters->voters->len == 1 && cs_voters_lookup (node->replica->voters, node->number) != NULL)
    return;
  for (guint i = 0; i < SIM_N_GUESTS; i++)
    {
      const TeamMonitor *monitor = sim_guests_get_monitor (node, i);

      if (monitor != NULL && (team_hypervisor_has_copy (monitor) || monitor->guest.is_admitted))
        sim_violate (node->sim, "%u may hold %s, and its watchdog is not armed", node->number, monitor->id);
    }
}

/* After each step of @node. */
void
sim_guests_check (SimNode *node)
{
  for (guint i = 0; i < SIM_N_GUESTS; i++)
    node->sim->guests[i].is_excused &= !is_healthy (sim_guests_get_monitor (node, i));
  if (must_stop (node))
    sim_guests_excuse (node);
  if (node->machine->host->model != NULL)
    note_provider (node);
  sim_capacity_check (node);
  check_watchdog (node);
}

/* The service exits after a shutdown, and the machine reboots. */
void
sim_guests_exit (SimNode *node)
{
  for (guint i = 0; i < SIM_N_GUESTS; i++)
    if (sim_guests_get_monitor (node, i) != NULL && team_hypervisor_has_copy (sim_guests_get_monitor (node, i)))
      sim_violate (node->sim, "%u shuts down and leaves a copy of %s", node->number, sim_guest_ids[i]);
  node->sim->counts[SIM_COUNT_SHUT_DOWN]++;
  node->machine->service.wants_reboot = TRUE;
}

static const char *
find_unrest (SimNode *node, guint i, CsGroup *group)
{
  const TeamMonitor *monitor = sim_guests_get_monitor (node, i);
  const SimNode *owner = &node->sim->nodes[g_ascii_strtoull (cs_group_get_owner (group), NULL, 10)];
  gboolean is_wanted = cs_properties_get_boolean (&group->properties, CS_GROUP_PERSISTENT_STATE);

  if (i == DEPENDENT && has_dependencies (node->sim->story))
    is_wanted &= cs_properties_get_boolean (
      &cs_model_get_group (node->machine->host->model, sim_guest_ids[PROVIDER])->properties, CS_GROUP_PERSISTENT_STATE);
  if (cs_migration_is_active (group) || cs_ownership_is_moving (group))
    return "is still moving";
  if (is_wanted && is_healthy (sim_guests_get_monitor (owner, i)))
    {
      if (owner == node)
        return group->state != CS_GROUP_ONLINE ? "is not shown as online" : NULL;
    }
  else if (is_wanted && sim_capacity_has_room (node->sim, i))
    return "is not running under its owner's watch";
  if (monitor != NULL
      && (monitor->state != MONITOR_DOWN || team_hypervisor_has_copy (monitor) || monitor->guest.is_admitted))
    return "has left something behind";
  return NULL;
}

/* Returns: (transfer full) (nullable): why the guests have not settled */
char *
sim_guests_find_unrest (SimNode *node)
{
  g_autoptr (GPtrArray) jobs = NULL;

  for (guint i = 0; i < SIM_N_GUESTS; i++)
    {
      CsGroup *group = cs_model_get_group (node->machine->host->model, sim_guest_ids[i]);
      g_autofree char *object = g_strconcat ("group:", group->id, NULL);
      const char *unrest;

      if (is_start_canceled (group))
        sim_operator_call (node, object, "Online", NULL, NULL);
      unrest = find_unrest (node, i, group);
      if (unrest != NULL)
        return g_strdup_printf ("%s %s in the end, seen from %u: %s", group->id, unrest, node->number,
                                group->reason != NULL ? group->reason : "no reason");
    }
  if (must_stop (node))
    return g_strdup_printf ("%u has no lease or is still shutting down in the end", node->number);
  jobs = cs_model_list (node->machine->host->model, CS_OBJECT_JOB);
  for (guint i = 0; i < jobs->len; i++)
    {
      const CsJob *job = jobs->pdata[i];

      /* An offline job that another node overrules waits for its deadline. */
      if (job->state == CS_JOB_RUNNING && !g_str_equal (job->kind, "offline"))
        return g_strdup_printf ("the %s job of %s on %u does not end", job->kind, job->target, node->number);
    }
  return NULL;
}
