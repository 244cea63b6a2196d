/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-clone-placement.h"
#include "cs-clone.h"
#include "cs-drain.h"
#include "cs-engine-state.h"
#include "cs-maintenance.h"
#include "cs-migration.h"
#include "cs-object-keys.h"
#include "cs-ownership.h"
#include "cs-phrase.h"
#include "cs-plan.h"
#include "cs-presence.h"
#include "cs-problem-watch.h"
#include "cs-quorum.h"
#include "cs-reach.h"
#include "cs-readiness.h"
#include "cs-sequence.h"
#include "cs-task.h"
#include "cs-traits.h"

/* Whether a node can be drained and powered off now. The answer comes from the votes, the list of problems and the plan
 * of the drain. */

#define LAG_MAX_S 10

typedef struct
{
  CsEngine *engine;
  CsNode *node;
  gboolean allows_downtime;
  GPtrArray *obstacles;
  gboolean offers_downtime; /* the command has the option */
  gboolean leaves_cleanly;  /* not so in a fence drill */
} Check;

/* Takes @text. The parts of a clone can have the same obstacle. */
static void
add (Check *check, char *text)
{
  if (g_ptr_array_find_with_equal_func (check->obstacles, text, g_str_equal, NULL))
    g_free (text);
  else
    g_ptr_array_add (check->obstacles, text);
}

static void
add_downtime (Check *check, const char *cause)
{
  if (!check->allows_downtime)
    add (check, check->offers_downtime ? cs_phrase_with_hint (cause, _ ("to accept the outage, add --allow-downtime"))
                                       : g_strdup (cause));
}

static void
add_problem (Check *check, const CsProblem *problem)
{
  add (check, cs_phrase_with_hint (problem->summary,
                                   CS_FORMAT (_ ("repair this, or run: cluster acknowledge %s --reason=accepted"),
                                              CS_WORD (problem->id))));
}

static char **
end_check (Check *check)
{
  g_ptr_array_add (check->obstacles, NULL);
  return (char **) g_ptr_array_free (check->obstacles, FALSE);
}

static gboolean
endangers_cluster (const CsProblem *problem)
{
  switch ((int) problem->kind)
    {
    case CS_PROBLEM_NO_QUORUM:
    case CS_PROBLEM_COROSYNC_FAILED:
    case CS_PROBLEM_NODE_DOWN:
    case CS_PROBLEM_NODE_UNCLEAN:
    case CS_PROBLEM_NODE_JOINING:
    case CS_PROBLEM_NODE_PAUSED:
    case CS_PROBLEM_NODE_STOPPED:
    case CS_PROBLEM_DISK_FULL:
    case CS_PROBLEM_NETWORK_FAILED:
    case CS_PROBLEM_INTERFACE_FAILED:
    case CS_PROBLEM_MAINTENANCE:
      return TRUE;
    default:
      return FALSE;
    }
}

static gboolean
endangers_group (const CsProblem *problem)
{
  static const char *const degradations[] = { "outage",      "no-replica",  "not-replicating", "not-promotable",
                                              "catching-up", "disk-failed", "copies-differ",   NULL };

  switch ((int) problem->kind)
    {
    case CS_PROBLEM_GROUP_DOWN:
    case CS_PROBLEM_GROUP_UNREACHABLE:
    case CS_PROBLEM_GROUP_WAITING:
    case CS_PROBLEM_NO_PRIMARY:
    case CS_PROBLEM_NO_REPLICA:
    case CS_PROBLEM_STANDBY_FAILED:
    case CS_PROBLEM_STANDBY_UNREACHABLE:
    case CS_PROBLEM_RESOURCE_FAILED:
    case CS_PROBLEM_RESOURCE_UNSTABLE:
    case CS_PROBLEM_PROBE_UNANSWERED:
      return TRUE;
    case CS_PROBLEM_RESOURCE_DEGRADED:
      return g_strv_contains (degradations, strrchr (problem->id, ':') + 1);
    default:
      return FALSE;
    }
}

static gboolean
fails_check (const CsResource *resource)
{
  gboolean fails = resource->state == CS_RESOURCE_ONLINE && resource->check.state >= CS_HEALTH_FAILING;

  for (guint i = 0; i < resource->parts->len; i++)
    fails |= fails_check (resource->parts->pdata[i]);
  return fails;
}

/* Whether @problem is about a check that fails or has never passed. One that only misses now and then is no obstacle.
 */
gboolean
cs_readiness_is_failing_check (CsEngine *engine, const CsProblem *problem)
{
  const char *id = strrchr (problem->path, '/') + 1;
  CsResource *resource = cs_model_get_resource (engine->model, id);
  CsGroup *group = cs_model_get_group (engine->model, id);

  for (guint i = 0; problem->kind == CS_PROBLEM_GROUP_DEGRADED && group != NULL && i < group->resources->len; i++)
    if (fails_check (group->resources->pdata[i]))
      return TRUE;
  if (problem->kind == CS_PROBLEM_CHECK_FAILING)
    return resource != NULL && fails_check (resource);
  return problem->kind == CS_PROBLEM_CHECK_UNPROVEN || problem->kind == CS_PROBLEM_OUTSIDE_UNPROVEN;
}

/* The groups no longer depend on such a node, and some of their problems last until it is back. */
static gboolean
has_drained (CsNode *node)
{
  const char *drain = node != NULL ? cs_properties_get_string (&node->properties, CS_NODE_DRAIN) : "";

  return g_str_equal (drain, "drained") || g_str_equal (drain, "failed");
}

static gboolean
is_own_pause (const Check *check, const CsProblem *problem)
{
  return problem != NULL && (problem->kind == CS_PROBLEM_NODE_PAUSED || problem->kind == CS_PROBLEM_UPDATE_FAILED)
         && check->node != NULL && g_str_equal (problem->path, check->node->path);
}

static gboolean
is_obstacle (const Check *check, const CsProblem *problem)
{
  if (problem == NULL || problem->acknowledgement != NULL || is_own_pause (check, problem))
    return FALSE;
  if (!has_drained (check->node))
    return endangers_cluster (problem) || endangers_group (problem)
           || cs_readiness_is_failing_check (check->engine, problem);
  /* The node may be needed to end an outage. */
  return endangers_cluster (problem)
         || (!check->allows_downtime
             && (problem->kind == CS_PROBLEM_GROUP_DOWN || problem->kind == CS_PROBLEM_NO_PRIMARY));
}

static gboolean
is_synchronous (const CsResource *copy)
{
  gboolean value = FALSE;

  if (copy->figures != NULL && !g_variant_lookup (copy->figures, "guarded", "b", &value))
    g_variant_lookup (copy->figures, "synchronous", "b", &value);
  return value;
}

static gboolean
is_behind (const CsResource *copy, gboolean is_any_synchronous)
{
  const char *state;
  double lag_s;

  if (g_variant_lookup (copy->figures, "lag-seconds", "d", &lag_s))
    return lag_s > LAG_MAX_S || is_synchronous (copy) != is_any_synchronous;
  return g_variant_lookup (copy->figures, "replication", "&s", &state) && !g_str_equal (state, "streaming");
}

/* A replica that has just begun to stream has no problem, but cannot stand in for another copy yet. */
static void
check_replicas (Check *check, CsResource *resource)
{
  gboolean is_any_synchronous = FALSE;

  for (guint i = 0; i < resource->parts->len; i++)
    is_any_synchronous |= is_synchronous (resource->parts->pdata[i]);
  for (guint i = 0; i < resource->parts->len; i++)
    {
      CsResource *copy = resource->parts->pdata[i];

      if (check->node != NULL && g_strcmp0 (copy->group->node, check->node->id) == 0)
        continue;
      if (copy->figures != NULL && is_behind (copy, is_any_synchronous))
        add (check, g_strdup_printf (_ ("The replica of “%s” on node “%s” has not caught up"),
                                     cs_group_get_name (resource->group),
                                     cs_model_get_name (check->engine->model, CS_OBJECT_NODE, copy->group->node)));
    }
}

static gboolean
is_in_transit (CsGroup *group)
{
  for (guint i = 0; cs_group_is_clone (group) && i < group->instances->len; i++)
    if (*cs_group_get_owner (group->instances->pdata[i]) != '\0' && is_in_transit (group->instances->pdata[i]))
      return TRUE;
  return group->state == CS_GROUP_PENDING || cs_ownership_is_moving (group) || cs_migration_is_active (group);
}

static gboolean
is_acknowledged (const CsProblemSet *set, const char *path)
{
  for (guint i = 0; i < set->problems->len; i++)
    {
      const CsProblem *problem = set->problems->pdata[i];

      if (problem->acknowledgement != NULL && endangers_group (problem) && g_str_equal (problem->path, path))
        return TRUE;
    }
  return FALSE;
}

static void
check_group (Check *check, const CsProblemSet *set, CsGroup *group)
{
  if (is_in_transit (group) && !is_acknowledged (set, group->path))
    add (check, g_strdup_printf (_ ("Group “%s” is starting, stopping or moving"), cs_group_get_name (group)));
  for (guint i = 0; cs_group_is_promotable (group) && i < group->resources->len; i++)
    if (!is_acknowledged (set, ((CsResource *) group->resources->pdata[i])->path))
      check_replicas (check, group->resources->pdata[i]);
}

static void
check_health (Check *check)
{
  g_autoptr (GPtrArray) groups = cs_model_list (check->engine->model, CS_OBJECT_GROUP);
  g_autoptr (CsProblemSet) set = cs_problem_watch_find (check->engine, groups);

  for (guint i = 0; i < set->problems->len; i++)
    {
      const CsProblem *problem = set->problems->pdata[i];

      if (is_obstacle (check, problem) && !is_obstacle (check, problem->cause) && !is_own_pause (check, problem->cause))
        add_problem (check, problem);
    }
  for (guint i = 0; i < groups->len && check->obstacles->len == 0 && !has_drained (check->node); i++)
    check_group (check, set, groups->pdata[i]);
}

/* One of two equal voters continues alone when the other one leaves cleanly. */
static void
check_quorum (Check *check)
{
  g_autoptr (GPtrArray) nodes = cs_model_list (check->engine->model, CS_OBJECT_NODE);
  g_autoptr (GHashTable) down = g_hash_table_new (g_str_hash, g_str_equal);
  const char *name = cs_node_get_name (check->node), *absent = NULL;
  CsQuorumCount count;

  if (nodes->len == 1 || (check->leaves_cleanly && cs_quorum_outlasts_departure (check->engine, check->node)))
    return;
  for (guint i = 0; i < nodes->len; i++)
    {
      CsNode *node = nodes->pdata[i];

      if (node == check->node || (cs_node_is_admitted (node) && node->is_synced))
        continue;
      g_hash_table_add (down, node->id);
      absent = cs_node_get_name (node);
    }
  g_hash_table_add (down, check->node->id);
  if (cs_quorum_judge (check->engine, down, &count) == CS_QUORUM_HOLDS
      || (cs_membership_is_pair (check->engine->presence->membership) && count.left > 0))
    return;
  if (absent != NULL)
    add (check, g_strdup_printf (_ ("Node “%s” is unavailable, and the cluster would lose quorum without node “%s”"),
                                 absent, name));
  else
    add (check, g_strdup_printf (_ ("The cluster would lose quorum without node “%s”"), name));
}

/* The drain has left @group on the node. */
static void
check_leftover (Check *check, CsPlacement *placement, CsGroup *group)
{
  const char *name = cs_group_get_name (group);
  g_auto (CsPlace) place = { NULL };

  if (cs_group_is_held (group))
    add (check, g_strdup_printf (_ ("Group “%s” is on hold or in maintenance mode, so it cannot leave node “%s”"), name,
                                 cs_node_get_name (check->node)));
  else if (cs_clone_placement_get_objection (group) != NULL)
    add (check,
         g_strdup_printf (_ ("Group “%s” cannot switch over: %s"), name, cs_clone_placement_get_objection (group)));
  else if (placement->nodes->len == 1)
    add_downtime (check, _ ("The cluster has only one node, so a reboot stops its groups"));
  else if (cs_drain_choose (placement, group, &place) != CS_DRAIN_WAITS)
    add_downtime (check, CS_FORMAT (_ ("Group “%s” cannot move: %s"), name,
                                    place.why_not != NULL ? place.why_not : _ ("a resource has failed to stop")));
}

static guint
count_remaining_instances (CsPlan *plan, const CsResource *definition)
{
  guint count = 0;

  for (guint i = 0; i < definition->parts->len; i++)
    {
      CsResource *copy = definition->parts->pdata[i];
      const CsOutlook *outlook = cs_plan_get_outlook (plan, copy);

      /* A new replica would begin without data. */
      count += !copy->is_role
               && ((copy->state == CS_RESOURCE_ONLINE && !outlook->goes_down)
                   || (outlook->comes_up && !cs_group_is_promotable (definition->group)));
    }
  return count;
}

/* The drain stops @resource. */
static void
check_stop (Check *check, CsPlan *plan, CsResource *resource)
{
  const char *group = cs_group_get_name (resource->group), *node = cs_node_get_name (check->node);
  gboolean is_instance = cs_resource_is_instance (resource);
  guint n_left = is_instance ? count_remaining_instances (plan, resource->definition)
                             : cs_plan_get_outlook (plan, resource)->comes_up;

  if (n_left == 0)
    add_downtime (check, CS_FORMAT (_ ("Group “%s” cannot run without node “%s”"), group, node));
  else if (is_instance && n_left == 1 && cs_resource_has_trait (resource->definition, CS_TRAIT_NEEDS_REPLICA))
    add_downtime (
      check, CS_FORMAT (_ ("Group “%s” has strict replication, so writes would stop without node “%s”"), group, node));
  else if (!is_instance && resource->type != NULL
           && (resource->type->migrates_by_default || cs_resource_can_migrate (resource)))
    add_downtime (
      check, CS_FORMAT (_ ("Draining node “%s” would restart the guest “%s”"), node, cs_resource_get_name (resource)));
}

static void
inspect_drain_cb (CsPlan *plan, gpointer user_data)
{
  Check *check = user_data;
  g_autoptr (CsPlacement) placement = cs_placement_new (check->engine, NULL);

  for (guint i = 0; i < plan->scope->len; i++)
    {
      CsGroup *group = plan->scope->pdata[i];

      if (g_str_equal (cs_group_get_owner (group), check->node->id) && group->resources->len > 0
          && (group->state != CS_GROUP_OFFLINE || cs_group_is_maintained (group)))
        check_leftover (check, placement, group);
    }
  for (guint i = 0; i < plan->stops->len; i++)
    check_stop (check, plan, plan->stops->pdata[i]);
}

static void
check_drain (Check *check)
{
  g_autoptr (CsTransaction) change = cs_transaction_new ();

  cs_engine_set (change, CS_OBJECT_NODE, check->node->id, "Paused", g_variant_new_boolean (TRUE));
  cs_engine_set (change, CS_OBJECT_NODE, check->node->id, "PauseReason", g_variant_new_string (CS_PAUSED_BY_UPDATE));
  cs_drain_begin (check->engine, change, check->node, FALSE);
  cs_plan_inspect (check->engine, change, inspect_drain_cb, check);
}

static char **
list_obstacles (Check *check)
{
  CsTask task;

  if (cs_task_read (cs_model_get_tree (check->engine->model), &task) && g_str_equal (task.node, check->node->id)
      && (task.state == CS_TASK_ORDERED || task.state == CS_TASK_RUNNING))
    add (check, g_strdup_printf (_ ("An update is working on node “%s”"), cs_node_get_name (check->node)));
  check_quorum (check);
  check_health (check);
  if (check->obstacles->len == 0)
    check_drain (check);
  return end_check (check);
}

/* Returns why @node should not be drained and powered off now. With @allows_downtime, groups may stop and guests may
 * restart. */
char **
cs_readiness_list_obstacles (CsEngine *self, CsNode *node, gboolean allows_downtime)
{
  Check check = { self, node, allows_downtime, g_ptr_array_new (), TRUE, TRUE };

  return list_obstacles (&check);
}

/* Returns the first obstacle for a command that never allows downtime, or NULL. */
char *
cs_readiness_find_obstacle (CsEngine *self, CsNode *node)
{
  Check check = { .engine = self, .node = node, .obstacles = g_ptr_array_new () };
  g_auto (GStrv) obstacles = list_obstacles (&check);

  return g_strdup (obstacles[0]);
}

/* Returns why the cluster has not recovered from the absence of a node yet. */
char **
cs_readiness_list_faults (CsEngine *self)
{
  Check check = { .engine = self, .obstacles = g_ptr_array_new () };

  check_health (&check);
  return end_check (&check);
}

/* Returns the faults of fencing. An update fences no node, so they matter only if one crashes meanwhile. */
char **
cs_readiness_list_risks (CsEngine *self)
{
  Check check = { .engine = self, .obstacles = g_ptr_array_new () };
  g_autoptr (GPtrArray) groups = cs_model_list (self->model, CS_OBJECT_GROUP);
  g_autoptr (CsProblemSet) set = cs_problem_watch_find (self, groups);

  for (guint i = 0; i < set->problems->len; i++)
    {
      const CsProblem *problem = set->problems->pdata[i];

      /* A device that no node relies on is only a warning. */
      if (problem->acknowledgement == NULL
          && ((problem->kind == CS_PROBLEM_FENCE_DEVICE_FAILED && problem->rank != CS_RANK_WARNING)
              || (problem->kind == CS_PROBLEM_FENCING_FAILED && problem->cause == NULL)))
        add_problem (&check, problem);
    }
  return end_check (&check);
}

/* A clone is judged after the node is resumed, because its instance takes over a server that was started there. */
static gboolean
is_unfit_standby (CsEngine *self, const CsProblem *problem)
{
  return problem->kind == CS_PROBLEM_STANDBY_FAILED
         && !cs_group_is_clone (cs_model_get_group (self->model, strrchr (problem->path, '/') + 1));
}

/* Returns why the paused @node should get no groups. */
char **
cs_readiness_list_node_faults (CsEngine *self, CsNode *node)
{
  Check check = { .engine = self, .node = node, .obstacles = g_ptr_array_new () };
  g_autoptr (GPtrArray) groups = cs_model_list (self->model, CS_OBJECT_GROUP);
  g_autoptr (CsProblemSet) set = cs_problem_watch_find (self, groups);
  g_autoptr (GPtrArray) interfaces = cs_model_list_interfaces (self->model, node->id, NULL);

  for (guint i = 0; i < interfaces->len; i++)
    if (cs_reach_get_settling (self, interfaces->pdata[i]) > 0)
      add (&check, g_strdup_printf (_ ("Network interface “%s” is not connected yet"),
                                    cs_network_interface_get_name (interfaces->pdata[i])));
  for (guint i = 0; i < set->problems->len; i++)
    {
      const CsProblem *problem = set->problems->pdata[i];

      if (g_str_equal (problem->node, cs_node_get_name (node)) && problem->acknowledgement == NULL
          && !is_own_pause (&check, problem) && (endangers_cluster (problem) || is_unfit_standby (self, problem)))
        add_problem (&check, problem);
    }
  return end_check (&check);
}

/* Whether a replica of @clone cannot yet stand in for its primary. */
gboolean
cs_readiness_is_catching_up (CsEngine *self, const CsGroup *clone)
{
  g_autoptr (GPtrArray) obstacles = g_ptr_array_new_with_free_func (g_free);
  Check check = { .engine = self, .obstacles = obstacles };

  for (guint i = 0; i < clone->resources->len; i++)
    check_replicas (&check, clone->resources->pdata[i]);
  return obstacles->len > 0;
}
