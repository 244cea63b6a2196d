/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-attributes.h"
#include "cs-clone.h"
#include "cs-object-keys.h"
#include "sim-clones.h"
#include "sim-machine.h"
#include "sim-manual.h"
/*
 * A promotable clone in an eighth of the stories, and the rules about it. The rules look only at the monitors. An
 * instance counts as a primary from the order to promote it until it has been demoted or has stopped.
 */

#define CLONE "d"
#define DATABASE "d1"
#define ADDRESS "d2" /* PrimaryOnly */

gboolean
sim_clones_are_used (const SimStory *story)
{
  return story->seed % 8 == 7 || (sim_manual_is_used (story) && story->seed % 4 == 2)
         || ((story->way & SIM_UNFENCED) != 0 && story->seed % 3 == 0);
}

/* The database is then a volume, and the address is a server that its node freezes. */
static gboolean
has_server (const SimStory *story)
{
  return (story->way & SIM_UNFENCED) != 0 && story->seed % 3 == 0 && story->seed % 9 != 0;
}

static guint
count_roles (const SimStory *story)
{
  return story->seed % 32 == 31 && story->n_nodes > 2 ? 2 : 1;
}

static void
add_resource (CsTransaction *transaction, const char *id)
{
  cs_engine_set (transaction, CS_OBJECT_RESOURCE, id, "Name", g_variant_new_string (id));
  cs_engine_set (transaction, CS_OBJECT_RESOURCE, id, "Type", g_variant_new_string ("app"));
  cs_engine_set (transaction, CS_OBJECT_RESOURCE, id, "Group", g_variant_new_string (CLONE));
  cs_engine_set (transaction, CS_OBJECT_RESOURCE, id, "RetryPeriodOnFailureMs", g_variant_new_uint32 (15000));
}

void
sim_clones_add (const SimStory *story, CsTransaction *transaction)
{
  SimRandom random = { story->seed };

  if (!sim_clones_are_used (story))
    return;
  cs_engine_set (transaction, CS_OBJECT_GROUP, CLONE, "Name", g_variant_new_string (CLONE));
  cs_engine_set (transaction, CS_OBJECT_GROUP, CLONE, "Clone", g_variant_new_boolean (TRUE));
  cs_engine_set (transaction, CS_OBJECT_GROUP, CLONE, "PrimaryCount", g_variant_new_uint32 (count_roles (story)));
  cs_engine_set (transaction, CS_OBJECT_GROUP, CLONE, "PersistentState", g_variant_new_boolean (TRUE));
  add_resource (transaction, DATABASE);
  add_resource (transaction, ADDRESS);
  cs_engine_set (transaction, CS_OBJECT_RESOURCE, ADDRESS, "PrimaryOnly", g_variant_new_boolean (TRUE));
  if (has_server (story))
    {
      cs_engine_set (transaction, CS_OBJECT_RESOURCE, DATABASE, "Type", g_variant_new_string ("volume"));
      cs_engine_set (transaction, CS_OBJECT_RESOURCE, DATABASE, "SafeWithoutFencing", g_variant_new_string ("auto"));
      cs_engine_set (transaction, CS_OBJECT_RESOURCE, ADDRESS, "Type", g_variant_new_string ("server"));
      cs_engine_set (transaction, CS_OBJECT_RESOURCE, ADDRESS, "SafeWithoutFencing", g_variant_new_string ("auto"));
    }
  else if ((story->way & SIM_UNFENCED) != 0)
    {
      cs_engine_set (transaction, CS_OBJECT_RESOURCE, DATABASE, "SafeWithoutFencing", g_variant_new_string ("yes"));
      cs_engine_set (transaction, CS_OBJECT_RESOURCE, ADDRESS, "SafeWithoutFencing", g_variant_new_string ("yes"));
    }
  for (guint i = 1; i <= story->n_nodes; i++)
    {
      g_autofree char *node = g_strdup_printf ("%u", i);

      cs_attributes_put (transaction, node, CS_ATTRIBUTE_SCORE_PREFIX DATABASE,
                         sim_random_hits (&random, 500) ? "10" : "100", CS_ATTRIBUTE_PERMANENT);
    }
}

void
sim_clones_equip (SimMachine *machine)
{
  if (!has_server (machine->node->sim->story))
    return;
  team_add_type (machine->team, "{'Name': <'volume'>, 'Module': <'/v.so'>, 'CanPromote': <true>, 'Traits': "
                                "<{'DirectoriesProperty': 'Directories', 'SafeWithoutFencing': 'true'}>}");
  team_add_type (machine->team,
                 "{'Name': <'server'>, 'Module': <'/s.so'>, 'Traits': <{'FreezeWhenIsolated': 'true'}>}");
}

/* Returns whether the operator's call was about the clone. */
gboolean
sim_clones_ask (SimNode *node, guint64 number)
{
  static const char *const methods[] = { "Promote", "Promote", "Promote", "Offline", "Online", "Restart" };
  SimRandom random = { number + 1 };
  const char *method = methods[sim_random_draw (&random, G_N_ELEMENTS (methods))];
  g_autofree char *target = g_strdup_printf ("n%u", 1 + (guint) sim_random_draw (&random, node->sim->n_nodes));

  if (!sim_clones_are_used (node->sim->story) || sim_random_hits (&random, 300))
    return FALSE;
  if (sim_operator_reaches (node))
    sim_operator_call (node, g_str_equal (method, "Restart") ? "resource:" DATABASE : "group:" CLONE, method,
                       g_str_equal (method, "Promote") ? team_path (node->machine->team, target) : NULL, NULL);
  return TRUE;
}

static guint
count_on (SimNode *node, const char *name)
{
  return node->machine != NULL ? team_roles_count (node->machine->host, name) : 0;
}

/* Returns whether the fault was spent on the clone: its primary fails or is switched over. */
gboolean
sim_clones_fail (Sim *sim, const SimFault *fault)
{
  if (!sim_clones_are_used (sim->story) || fault->number % 2 == 0)
    return FALSE;
  for (guint32 i = 1; i <= sim->n_nodes; i++)
    {
      SimNode *node = &sim->nodes[i];
      TeamMonitor *monitor = count_on (node, DATABASE) > 0 ? team_find_instance (node->machine->host, DATABASE) : NULL;

      if (monitor == NULL || monitor->state != MONITOR_UP || !sim_operator_reaches (node))
        continue;
      sim_machine_enter (node->machine);
      if (fault->number % 4 == 1)
        team_monitor_fail (node->machine->host, monitor);
      else
        sim_operator_call (node, "group:" CLONE, "Promote", g_variant_new ("(o)", "/"), NULL);
      break;
    }
  return TRUE;
}

/* After every step that can have started or stopped something. */
void
sim_clones_check (Sim *sim)
{
  guint primaries = 0;

  for (guint32 i = 1; i <= sim->n_nodes && sim_clones_are_used (sim->story); i++)
    primaries += count_on (&sim->nodes[i], DATABASE);
  if (primaries > count_roles (sim->story))
    sim_violate (sim, "the clone has %u primaries: a promotion began before the old one was demoted or gone",
                 primaries);
}

/* Without fencing, an old primary may remain, but its server is frozen before another one starts. */
void
sim_clones_check_servers (Sim *sim)
{
  guint servers = 0;

  for (guint32 i = 1; i <= sim->n_nodes && has_server (sim->story); i++)
    if (sim->nodes[i].machine != NULL)
      {
        Team *team = sim->nodes[i].machine->team;
        gint64 seen_us = team->now.steady_us;

        team->now.steady_us = sim->now + sim->nodes[i].offset_us;
        servers += team_count_serving (sim->nodes[i].machine->host, ADDRESS);
        team->now.steady_us = seen_us;
      }
  if (servers > count_roles (sim->story))
    sim_violate (sim, "%u servers answer: a successor started before the old one was frozen", servers);
}

/* In the end, a clone that is wanted runs on every node and has all its primaries. Returns what is not so, or NULL. */
char *
sim_clones_find_unrest (SimNode *node)
{
  TeamNode *host = node->machine->host;
  const CsGroup *clone = cs_model_get_group (host->model, CLONE);
  const TeamMonitor *monitor = team_find_instance (host, DATABASE);
  gboolean is_wanted = clone != NULL && cs_properties_get_boolean (&clone->properties, CS_GROUP_PERSISTENT_STATE);
  guint primaries = 0;

  if (!is_wanted)
    return monitor != NULL ? g_strdup_printf ("the clone runs on %u in the end, but is not wanted", node->number)
                           : NULL;
  if (monitor == NULL || monitor->state != MONITOR_UP
      || cs_clone_get_instance (clone, host->id)->state != CS_GROUP_ONLINE)
    return g_strdup_printf ("the clone is not online on %u in the end: %s", node->number,
                            clone->reason != NULL ? clone->reason : "nobody says why");
  for (guint32 i = 1; i <= node->sim->n_nodes; i++)
    primaries += count_on (&node->sim->nodes[i], DATABASE);
  if (primaries != count_roles (node->sim->story))
    return g_strdup_printf ("the clone has %u primaries in the end", primaries);
  return NULL;
}
