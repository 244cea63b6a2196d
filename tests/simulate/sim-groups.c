/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "sim-machine.h"

/* The groups of a story with engines, what an operator does to them, and the rules about where they run. */

/* Ids, and names too. */
static const char *const groups[SIM_GROUPS] = { "a", "b", "c" };
static const char *const resources[SIM_RESOURCES] = { "a1", "b1", "c1", "a2", "b2", "c2" };

/* A group that stays offline, and its resource, which is there to be deleted. */
#define SPARE "spare"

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
}

/* All are wanted online, and have no owner yet. */
void
sim_groups_add (CsTransaction *transaction)
{
  cs_transaction_set (transaction, "/cluster/Name", g_variant_new_string ("test"));
  for (guint i = 0; i < SIM_GROUPS; i++)
    {
      set (transaction, "groups", groups[i], "Name", g_variant_new_string (groups[i]));
      set (transaction, "groups", groups[i], "PersistentState", g_variant_new_boolean (TRUE));
    }
  for (guint i = 0; i < SIM_RESOURCES; i++)
    add_resource (transaction, resources[i], groups[i % SIM_GROUPS]);
  set (transaction, "groups", SPARE, "Name", g_variant_new_string (SPARE));
  add_resource (transaction, SPARE, SPARE);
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
  Team *team;

  if (node->replica == NULL || node->paused_until > node->sim->now || cs_model_get_group (node->machine->host->model, group) == NULL)
    return;
  sim_machine_enter (node->machine);
  team = node->machine->team;
  team->ids_made = number;
  team_call (team, 1, object, method, g_str_equal (method, "Move") ? team_path (team, target) : NULL, NULL);
  sim_groups_check (node);
}

static MonitorState
get_state (SimNode    *node,
           const char *resource)
{
  TeamMonitor *monitor = node->machine != NULL ? g_hash_table_lookup (node->machine->host->monitors, resource) : NULL;

  return monitor != NULL ? monitor->state : MONITOR_DOWN;
}

static void
count_move (SimNode *to,
            guint32  from)
{
  g_autofree char *key = g_strdup_printf ("/nodes/%u/StoppedBy", from);
  GVariant *by = cs_tree_lookup (to->tree, key, NULL);

  to->sim->counts[SIM_COUNT_MOVED]++;
  to->sim->counts[SIM_COUNT_TAKEN_OVER] += by != NULL && g_str_equal (g_variant_get_string (by, NULL), "watchdog");
}

/* After each step in which @node can have started something. What starts or stops counts as running. */
void
sim_groups_check (SimNode *node)
{
  Sim *sim = node->sim;

  for (guint i = 0; i < SIM_RESOURCES; i++)
    {
      guint32 before = sim->ran_on[i];

      if (before == node->number || get_state (node, resources[i]) == MONITOR_DOWN)
        continue;
      sim->ran_on[i] = node->number;
      if (before == 0)
        continue;
      if (get_state (&sim->nodes[before], resources[i]) != MONITOR_DOWN)
        sim_violate (sim, "%s runs twice, on %u and on %u", resources[i], before, node->number);
      count_move (node, before);
    }
}

static void
check_resource (SimNode    *node,
                const char *id)
{
  TeamNode *host = node->machine->host;
  CsResource *resource = cs_model_get_resource (host->model, id);
  gboolean is_wanted, is_here;

  g_assert_nonnull (resource);
  is_wanted = cs_properties_get_boolean (&resource->group->properties, CS_GROUP_PERSISTENT_STATE);
  is_here = is_wanted && g_str_equal (cs_group_get_owner (resource->group), host->id);
  if (is_wanted && cs_model_get_node (host->model, cs_group_get_owner (resource->group)) == NULL)
    sim_violate (node->sim, "%s has no owner in the end", id);
  else if (is_here && (get_state (node, id) != MONITOR_UP || resource->group->state != CS_GROUP_ONLINE))
    sim_violate (node->sim, "%s is not online on %u in the end: %s", id, node->number, resource->reason != NULL ? resource->reason : "nobody says why");
  else if (!is_here && get_state (node, id) != MONITOR_DOWN)
    sim_violate (node->sim, "%s runs on %u in the end, where it is not wanted", id, node->number);
  else if (is_wanted && get_state (&node->sim->nodes[g_ascii_strtoull (cs_group_get_owner (resource->group), NULL, 10)], id) != MONITOR_UP)
    sim_violate (node->sim, "%s does not run on %s in the end, which owns it", id, cs_group_get_owner (resource->group));
  node->sim->counts[SIM_COUNT_ONLINE] += is_here;
}

/* When it was quiet for long enough: what is wanted online is so on its owner, and nothing else runs anywhere. */
void
sim_groups_check_end (Sim *sim)
{
  for (guint32 i = 1; i <= sim->n_nodes; i++)
    {
      SimNode *node = &sim->nodes[i];

      for (guint k = 0; k < SIM_RESOURCES; k++)
        check_resource (node, resources[k]);
      if (cs_tree_lookup (node->tree, "/resources/" SPARE "/Name", NULL) == NULL && cs_model_get_resource (node->machine->host->model, SPARE) != NULL)
        sim_violate (sim, "%u still has a resource that was deleted", i);
    }
}
