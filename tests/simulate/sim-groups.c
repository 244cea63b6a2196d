/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-engine-state.h"
#include "cs-lease.h"
#include "cs-presence.h"
#include "sim-clones.h"
#include "sim-guests.h"
#include "sim-links.h"
#include "sim-machine.h"
#include "sim-manual.h"

/* The groups of a story with engines, what an operator does to them, and the rules about where they run. */

/* Ids, and names too. */
static const char *const groups[SIM_GROUPS] = { "a", "b", "c" };
static const char *const resources[SIM_RESOURCES] = { "a1", "b1", "c1", "a2", "b2", "c2" };

/* A group that stays offline, and its resource, which is there to be deleted. */
#define SPARE "spare"

/* What has failed everywhere is tried again within a story. */
#define RETRY_MS 15000

static void
set (CsTransaction *transaction,
     const char    *folder,
     const char    *id,
     const char    *property,
     GVariant      *value)
{
  g_autofree char *key = g_strdup_printf ("/%s/%s/%s", folder, id, property);

  cs_transaction_set (transaction, key, value);
}

static void
add_resource (CsTransaction *transaction,
              const char    *id,
              const char    *group)
{
  set (transaction, "resources", id, "Name", g_variant_new_string (id));
  set (transaction, "resources", id, "Type", g_variant_new_string ("app"));
  set (transaction, "resources", id, "Group", g_variant_new_string (group));
  set (transaction, "resources", id, "RetryPeriodOnFailureMs", g_variant_new_uint32 (RETRY_MS));
}

/* With every other seed, the first group still needs fencing. */
static gboolean
is_safe (const SimStory *story,
         guint           group)
{
  if ((story->way & SIM_ISOLATION) != 0)
    return group == SIM_GROUPS - 1;
  return (story->way & SIM_UNFENCED) != 0 && (group > 0 || story->seed % 2 == 0);
}

/* All are wanted online, and have no owner yet. */
void
sim_groups_add (const SimStory *story,
                CsTransaction  *transaction)
{
  cs_transaction_set (transaction, "/cluster/Name", g_variant_new_string ("test"));
  for (guint i = 0; i < SIM_GROUPS; i++)
    {
      set (transaction, "groups", groups[i], "Name", g_variant_new_string (groups[i]));
      set (transaction, "groups", groups[i], "PersistentState", g_variant_new_boolean (TRUE));
    }
  for (guint i = 0; i < SIM_RESOURCES; i++)
    add_resource (transaction, resources[i], groups[i % SIM_GROUPS]);
  for (guint i = 0; i < SIM_RESOURCES; i++)
    if (is_safe (story, i % SIM_GROUPS))
      set (transaction, "resources", resources[i], "SafeWithoutFencing", g_variant_new_string ("yes"));
  set (transaction, "groups", SPARE, "Name", g_variant_new_string (SPARE));
  add_resource (transaction, SPARE, SPARE);
  sim_links_add (story, transaction);
  sim_clones_add (story, transaction);
}

/* An operator calls on @node; @number decides what for. */
void
sim_groups_ask (SimNode *node,
                guint64  number)
{
  static const char *const methods[] = { "Move", "Move", "Move", "Offline", "Online", "Delete" };
  SimRandom random = { number };
  const char *group = groups[sim_random_draw (&random, SIM_GROUPS)];
  const char *method = methods[sim_random_draw (&random, G_N_ELEMENTS (methods))];
  g_autofree char *target = g_strdup_printf ("n%u", 1 + (guint) sim_random_draw (&random, node->sim->n_nodes));
  g_autofree char *object = g_str_equal (method, "Delete") ? g_strdup ("resource:" SPARE) : g_strconcat ("group:", group, NULL);

    if (!sim_clones_ask (node, number) && sim_operator_reaches (node))
    sim_operator_call (node, object, method, g_str_equal (method, "Move") ? team_path (node->machine->team, target) : NULL, NULL);
}

static MonitorState
get_state (SimNode    *node,
           const char *resource)
{
  TeamMonitor *monitor = node->machine != NULL ? g_hash_table_lookup (node->machine->host->monitors, resource) : NULL;

  return monitor != NULL && !monitor->is_stray ? monitor->state : MONITOR_DOWN;
}

static void
count_move (SimNode *to,
            guint32  from)
{
  g_autofree char *key = g_strdup_printf ("/nodes/%u/StoppedBy", from);
  GVariant *by = cs_tree_lookup (to->tree, key, NULL);

  to->sim->counts[SIM_COUNT_MOVED]++;
  to->sim->counts[SIM_COUNT_TAKEN_OVER] += by != NULL && g_str_equal (g_variant_get_string (by, NULL), "watchdog");
  to->sim->counts[SIM_COUNT_FENCED_OVER] += by != NULL && g_str_has_prefix (g_variant_get_string (by, NULL), "fencing");
}

/* No resource of the group runs on another node. A stale copy of a safe group must only be gone in the end. */
static void
check_group (SimNode *node,
             guint    group)
{
  Sim *sim = node->sim;

  for (guint i = group; i < SIM_RESOURCES && !is_safe (sim->story, group); i += SIM_GROUPS)
    if (sim->ran_on[i] != node->number && get_state (&sim->nodes[sim->ran_on[i]], resources[i]) != MONITOR_DOWN)
      sim_violate (sim, "group %s runs twice, on %u and on %u", groups[group], sim->ran_on[i], node->number);
}

/* Without a watchdog, the end of a lease spares a group that needs fencing, once the node has said so in the log. */
static void
check_kept (SimNode *node)
{
  CsEngine *engine = node->machine->host->engine;
  CsResource *resource = engine != NULL ? cs_model_get_resource (engine->model, resources[0]) : NULL;

  if (resource != NULL && engine->lease->terminated_us == engine->now.steady_us && !engine->lease->is_promising
      && g_strcmp0 (resource->detail, "terminated because this node lost quorum") == 0
      && !cs_lease_is_stop_promised (cs_presence_get_local_node (engine), resource->group))
    sim_violate (node->sim, "%u stops a group that no other node could take", node->number);
}

/* After each step in which @node can have started something. What starts or stops, or was left by a monitor, counts as running. */
void
sim_groups_check (SimNode *node)
{
  Sim *sim = node->sim;

  if (sim->sites != NULL)
    return;
  if (sim_guests_are_used (sim->story))
    {
      sim_guests_check (node);
      return;
    }
  for (guint i = 0; i < SIM_RESOURCES; i++)
    {
      if (get_state (node, resources[i]) == MONITOR_DOWN)
        continue;
      check_group (node, i % SIM_GROUPS);
      if (sim->ran_on[i] != 0 && sim->ran_on[i] != node->number && node->tree != NULL) /* a stale copy may outlive its service */
        count_move (node, sim->ran_on[i]);
      sim->ran_on[i] = node->number;
    }
  if ((sim->story->way & SIM_ISOLATION) != 0 && !sim->story->has_watchdogs)
    check_kept (node);
  sim_clones_check_servers (sim);
  if (sim_manual_is_used (sim->story) || (sim->story->way & (SIM_UNFENCED | SIM_ISOLATION)) != 0) /* the operator or a stale copy may break these rules */
    return;
  sim_links_check (sim);
  sim_clones_check (sim);
}

/* With all that it has; a service that does not run finds out when it starts. */
static void
kill_monitor (SimNode *node,
              guint    culprit)
{
  for (guint i = 0; i < SIM_RESOURCES; i++)
    {
      TeamMonitor *monitor = g_hash_table_lookup (node->machine->host->monitors, resources[i]);

      if (monitor == NULL || monitor->state == MONITOR_DOWN || monitor->state == MONITOR_LOST)
        continue;
      node->sim->counts[SIM_COUNT_MONITOR_DIED]++;
      monitor->state = MONITOR_LOST;
      sim_links_excuse (node->sim, i % SIM_GROUPS);
      if (sim_operator_reaches (node) && (node->sim->story->way & SIM_MUTE_MONITORS) == 0)
        team_lose (node->machine->team, 1, resources[i], i == culprit);
    }
}

/* A resource fails where it runs, or its monitor dies. */
void
sim_groups_fail (Sim            *sim,
                 const SimFault *fault)
{
  SimRandom random = { fault->number };
  guint i = sim_random_draw (&random, SIM_RESOURCES);
  SimNode *node = &sim->nodes[sim->ran_on[i]];

  if (sim_guests_are_used (sim->story) || sim_clones_fail (sim, fault) || node->machine == NULL || (node->replica != NULL && !sim_operator_reaches (node)))
    return;
  sim_machine_enter (node->machine);
  sim_links_excuse (sim, i % SIM_GROUPS);
  if (fault->kind == SIM_FAULT_MONITOR)
    kill_monitor (node, i);
  else if (sim_random_hits (&random, 500))
    g_hash_table_add (node->machine->host->broken, g_strdup (resources[i]));
  if (node->replica != NULL && get_state (node, resources[i]) == MONITOR_UP)
    team_fail (node->machine->team, 1, resources[i]);
}

static char *
check_resource (SimNode    *node,
                const char *id)
{
  TeamNode *host = node->machine->host;
  CsResource *resource = cs_model_get_resource (host->model, id);
  gboolean is_wanted, is_here;

  g_assert_nonnull (resource);
  is_wanted = sim_links_allow (node->sim, host->model, *id - 'a');
  is_here = is_wanted && g_str_equal (cs_group_get_owner (resource->group), host->id);
  if (is_wanted && cs_model_get_node (host->model, cs_group_get_owner (resource->group)) == NULL)
    return g_strdup_printf ("%s has no owner in the end", id);
  if (is_here && (get_state (node, id) != MONITOR_UP || resource->group->state != CS_GROUP_ONLINE))
    return g_strdup_printf ("%s is not online on %u in the end: %s", id, node->number, resource->reason != NULL ? resource->reason : "nobody says why");
  if (!is_here && get_state (node, id) != MONITOR_DOWN)
    return g_strdup_printf ("%s runs on %u in the end, where it is not wanted", id, node->number);
  if (is_wanted && get_state (&node->sim->nodes[g_ascii_strtoull (cs_group_get_owner (resource->group), NULL, 10)], id) != MONITOR_UP)
    return g_strdup_printf ("%s does not run on %s in the end, which owns it", id, cs_group_get_owner (resource->group));
  return NULL;
}

/* In the end what is wanted online is so on its owner, and nothing else runs anywhere. Returns: (transfer full) (nullable): what is not so */
char *
sim_groups_find_unrest (SimNode *node)
{
  char *unrest = NULL;

  if (cs_tree_lookup (node->tree, "/resources/" SPARE "/Name", NULL) == NULL && cs_model_get_resource (node->machine->host->model, SPARE) != NULL)
    return g_strdup_printf ("%u still has a resource that was deleted", node->number);
  for (guint i = 0; i < SIM_RESOURCES && unrest == NULL; i++)
    unrest = check_resource (node, resources[i]);
  if (unrest == NULL)
    unrest = sim_clones_find_unrest (node);
  return unrest != NULL ? unrest : sim_links_find_unrest (node->sim, node->machine->host->model);
}

guint
sim_groups_count_online (SimNode *node)
{
  guint count = 0;

  for (guint i = 0; i < SIM_RESOURCES; i++)
    count += get_state (node, resources[i]) == MONITOR_UP;
  return count;
}
