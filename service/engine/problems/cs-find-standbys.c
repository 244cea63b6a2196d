/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-clone.h"
#include "cs-engine-state.h"
#include "cs-failed-starts.h"
#include "cs-find-room.h"
#include "cs-find.h"
#include "cs-forecast.h"
#include "cs-ownership.h"
#include "cs-probe-state.h"
#include "cs-ties.h"

/* Finds the groups that would not come back after the loss of a node, and the standbys that have failed. */

static gboolean
may_host (CsNode *node, CsGroup *group)
{
  return cs_properties_get_boolean (&node->properties, CS_NODE_CAN_HOST) && cs_group_allows_owner (group, node->id);
}

static gboolean
has_one_host (const GPtrArray *nodes, CsGroup *group)
{
  guint count = 0;

  for (guint i = 0; i < nodes->len; i++)
    count += may_host (nodes->pdata[i], group);
  return count < 2;
}

/* Whether the administrator allows only one node for @group, or for a group that it needs on its node. */
static gboolean
is_pinned (CsModel *model, CsGroup *group)
{
  g_autoptr (GPtrArray) needed = cs_ties_collect_providers (model, group);
  g_autoptr (GPtrArray) nodes = cs_model_list (model, CS_OBJECT_NODE);

  for (guint i = 0; i < needed->len; i++)
    if (has_one_host (nodes, needed->pdata[i]))
      return TRUE;
  return FALSE;
}

/* Returns the outcome of the provider that keeps the group down, if that provider is down too. Otherwise NULL. */
static const CsOutcome *
find_blocked_provider (const CsForecast *forecast, const CsOutcome *outcome)
{
  const CsOutcome *provider = outcome->obstacle.kind == CS_OBSTACLE_PROVIDER && outcome->obstacle.culprit != NULL
                                ? cs_forecast_find (forecast, outcome->obstacle.culprit)
                                : NULL;

  return provider != NULL && provider->obstacle.kind != CS_OBSTACLE_NONE && cs_group_is_desired (provider->group)
           ? provider
           : NULL;
}

/* A pinned group is expected to stay down with its node, and so are the groups that depend on it. */
static gboolean
is_exempt (CsModel *model, const CsForecast *forecast, const CsOutcome *outcome)
{
  for (; outcome != NULL; outcome = find_blocked_provider (forecast, outcome))
    if (outcome->impact == CS_IMPACT_LOST && is_pinned (model, outcome->group))
      return TRUE;
  return FALSE;
}

/* Whether the group serves now, and has no other primary that makes up for it. */
static gboolean
is_at_risk (CsGroup *part)
{
  const CsGroup *shown = part->part == CS_PART_INSTANCE ? part->clone : part;

  if (part->part == CS_PART_PRIMARY && part->clone->primaries->len > 1
      && cs_clone_count_instances (part->clone) == part->clone->primaries->len)
    return FALSE;
  return cs_group_is_desired (part) && part->resources->len > 0 && !cs_ownership_is_moving (part)
         && (shown->state == CS_GROUP_ONLINE || shown->state == CS_GROUP_PARTIAL);
}

static void
describe_outage (CsProblem *problem, const CsOutcome *outcome, CsNode *node)
{
  const CsObstacle *obstacle = &outcome->obstacle;

  if (problem->kind == CS_PROBLEM_NO_REPLICA)
    cs_problem_describe (problem, obstacle->reason,
                         _ ("No replica of group “%s” can be promoted, so failover is not possible"), problem->name);
  else if (outcome->impact == CS_IMPACT_LOST)
    cs_problem_describe (problem, obstacle->reason, _ ("Group “%s” cannot fail over"), problem->name);
  else if (obstacle->kind == CS_OBSTACLE_RIVAL)
    cs_problem_describe (problem, _ ("Enforced anti-affinity separates the groups, and no other node can take it."),
                         _ ("Group “%s” stops if group “%s” fails over"), problem->name,
                         cs_group_get_name (obstacle->culprit));
  else
    cs_problem_describe (problem, obstacle->reason, _ ("Group “%s” stops if node “%s” fails"), problem->name,
                         cs_node_get_name (node));
  if (obstacle->kind == CS_OBSTACLE_PRIORITY)
    cs_problem_offer (problem, CS_REMEDY_PRIORITY);
  else if (obstacle->kind == CS_OBSTACLE_PROVIDER && obstacle->remedy != NULL)
    cs_problem_offer_for (problem, CS_REMEDY_ONLINE, obstacle->culprit->path, cs_group_get_name (obstacle->culprit));
  else
    cs_problem_offer (problem, CS_REMEDY_EXPLAIN);
}

/* Returns the problem that says why the group of @outcome is down after the loss of @node, or NULL. */
static CsProblem *
report_outage (CsProblemSet *set, const CsForecast *forecast, const CsOutcome *outcome, CsNode *node)
{
  CsGroup *group = outcome->group;
  gboolean is_role = group->part == CS_PART_PRIMARY && outcome->impact == CS_IMPACT_LOST;
  CsProblemKind kind = is_role ? CS_PROBLEM_NO_REPLICA : CS_PROBLEM_NO_STANDBY;
  const CsOutcome *provider = find_blocked_provider (forecast, outcome);
  CsProblem *problem, *cause = NULL;

  if (outcome->impact == CS_IMPACT_NONE)
    return NULL;
  if (outcome->obstacle.kind == CS_OBSTACLE_NO_ROOM)
    return cs_problem_set_find (set, CS_PROBLEM_NO_ROOM, cs_node_get_name (node), NULL);
  if (!is_at_risk (group) || is_exempt (set->engine->model, forecast, outcome))
    return NULL;
  problem = cs_problem_set_find (set, kind, cs_group_get_name (group), NULL);
  if (problem != NULL)
    return problem;
  if (provider != NULL)
    cause = report_outage (set, forecast, provider, node);
  else if (outcome->obstacle.kind == CS_OBSTACLE_NO_NODE)
    cause = cs_find_absent_host (set, group);
  problem = cs_problem_set_add_for_group (set, kind, group);
  problem->cause = cause;
  describe_outage (problem, outcome, node);
  return problem;
}

/* Holds, fencing, probes and quorum have problems of their own, so this reports what would remain without them. */
static void
check_loss (CsProblemSet *set, const GPtrArray *groups, CsNode *node)
{
  g_autoptr (CsForecast) forecast =
    cs_forecast_new_for_node (set->engine, node, groups, CS_FORECAST_ATTENDED | CS_FORECAST_BRIEF);

  cs_find_room_after_loss (set, forecast, node);
  for (guint i = 0; i < forecast->outcomes->len; i++)
    if (((CsOutcome *) forecast->outcomes->pdata[i])->obstacle.kind != CS_OBSTACLE_NONE)
      report_outage (set, forecast, forecast->outcomes->pdata[i], node);
}

static void
check_failed_start (CsProblemSet *set, const CsFailedStart *start)
{
  CsGroup *group = start->resource->group;
  const char *name = cs_group_get_name (group), *resource = cs_resource_get_name (start->resource);
  gboolean runs_there =
    start->resource->state == CS_RESOURCE_ONLINE && g_str_equal (cs_group_get_owner (group), start->node->id);
  g_autofree char *details = g_strdup_printf (_ ("“%s”: %s"), resource, start->message);
  const char *cause = details;
  const char *summary = start->is_sick ? _ ("Group “%s” did not serve on node “%s”")
                                       : _ ("The last start of group “%s” on node “%s” failed");
  CsProblem *problem;

  if (runs_there || !cs_group_is_desired (group) || !may_host (start->node, group)
      || (start->is_missing && cs_failed_starts_may_be_on_storage (set->engine->model, start->resource))
      || cs_problem_set_find (set, CS_PROBLEM_STANDBY_FAILED, name, start->node) != NULL
      || cs_problem_set_find (set, CS_PROBLEM_RESOURCE_FAILED, resource, start->node) != NULL)
    return;
  problem = cs_problem_set_add (set, CS_PROBLEM_STANDBY_FAILED, group->path, name, start->node);
  problem->since_us = (gint64) start->time_us;
  problem->cause = cs_problem_set_find_outage (set, group);
  if (start->is_missing)
    summary = _ ("Group “%s” cannot start on node “%s”");
  else if (start->is_promotion)
    summary = _ ("The last promotion of group “%s” on node “%s” failed");
  /* The error may advise a forced promotion, which is wrong once there is a primary. */
  if (start->is_promotion && problem->cause == NULL)
    cause = _ ("The event promote-failed gives the cause.");
  cs_problem_describe (problem, cause, summary, name, problem->node);
  if (start->is_missing && cs_probe_applies (set->engine, start->resource, start->node))
    cs_problem_offer_for (problem, CS_REMEDY_PROBE, start->resource->path, resource);
  else
    cs_problem_offer (problem, CS_REMEDY_CLEAR_NODE);
  if (!start->is_missing)
    cs_problem_offer_for (problem, CS_REMEDY_LOG, start->resource->path, resource);
}

/* @counts maps resources to the number of their recent crashes. */
static void
count_crash (CsProblemSet *set, const GArray *starts, const CsFailedStart *crash, GHashTable *counts)
{
  CsResource *resource = crash->resource;
  guint count = GPOINTER_TO_UINT (g_hash_table_lookup (counts, resource)) + 1;
  CsProblem *problem;

  if (ABS (set->engine->now.wall_us - (gint64) crash->time_us) > CS_CRASH_PERIOD_US
      || !cs_group_is_desired (resource->group))
    return;
  g_hash_table_insert (counts, resource, GUINT_TO_POINTER (count));
  if (count != CS_CRASH_LIMIT)
    return;
  for (guint i = 0; i < starts->len; i++)
    {
      const CsFailedStart *other = &g_array_index (starts, CsFailedStart, i);

      if (other->is_crash && other->resource == resource && other->time_us > crash->time_us)
        crash = other;
    }
  problem =
    cs_problem_set_add (set, CS_PROBLEM_RESOURCE_UNSTABLE, resource->path, cs_resource_get_name (resource), NULL);
  cs_problem_describe (problem, crash->message, _ ("Resource “%s” keeps failing, most recently on node “%s”"),
                       problem->name, cs_node_get_name (crash->node));
  cs_problem_offer_on (problem, CS_REMEDY_LOG, resource->path, problem->name, cs_node_get_name (crash->node));
  cs_problem_offer_for (problem, CS_REMEDY_CLEAR, resource->group->path, cs_group_get_name (resource->group));
}

void
cs_find_standby_problems (CsProblemSet *set, const GPtrArray *groups)
{
  g_autoptr (GPtrArray) nodes = cs_model_list (set->engine->model, CS_OBJECT_NODE);
  g_autoptr (GArray) starts = cs_failed_starts_list (set->engine, NULL);
  g_autoptr (GHashTable) crashes = g_hash_table_new (NULL, NULL);

  for (guint i = 0; i < starts->len; i++)
    {
      const CsFailedStart *start = &g_array_index (starts, CsFailedStart, i);

      if (start->is_crash)
        count_crash (set, starts, start, crashes);
      else
        check_failed_start (set, start);
    }
  for (guint i = 0; i < nodes->len && nodes->len > 1; i++)
    if (((CsNode *) nodes->pdata[i])->is_up)
      check_loss (set, groups, nodes->pdata[i]);
}
