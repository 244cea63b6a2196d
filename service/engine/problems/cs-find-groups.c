/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-chosen-check.h"
#include "cs-clone-state.h"
#include "cs-clone.h"
#include "cs-engine-state.h"
#include "cs-failed-starts.h"
#include "cs-find.h"
#include "cs-group-links.h"
#include "cs-last-online.h"
#include "cs-local-state.h"
#include "cs-maintenance.h"
#include "cs-migration.h"
#include "cs-ownership.h"
#include "cs-phrase.h"
#include "cs-probe-state.h"
#include "cs-recovery-state.h"
#include "cs-run.h"
#include "cs-serving.h"
#include "cs-volumes.h"

/* Problems with the states of groups and resources. */

/* An ordinary start, stop or move is not a problem. */
#define SLOW_US (5 * G_TIME_SPAN_SECOND)
#define SLOW_MIGRATION_STEP_US (15 * G_TIME_SPAN_SECOND)

/* Gives @problem the nodes on which @sick, or another instance of it, fails its health check. */
static char *
describe_sickness (CsProblemSet *set, CsProblem *problem, CsResource *sick)
{
  const GPtrArray *parts = cs_resource_get_definition (sick)->parts;
  g_autofree char *nodes = NULL;

  for (guint i = 0; i < MAX (parts->len, 1); i++)
    {
      CsResource *part = parts->len > 0 ? parts->pdata[i] : sick;
      const char *node = cs_model_get_name (set->engine->model, CS_OBJECT_NODE, cs_group_get_owner (part->group));

      if (node != NULL && part->state == CS_RESOURCE_ONLINE && cs_health_is_failing (&part->check)
          && !g_ptr_array_find_with_equal_func (problem->nodes, node, g_str_equal, NULL))
        g_ptr_array_add (problem->nodes, g_strdup (node));
    }
  nodes = cs_problem_quote_nodes (problem);
  return g_strdup_printf (ngettext ("“%s” runs on node %s, but fails its health check: %s",
                                    "“%s” runs on nodes %s, but fails its health check: %s", problem->nodes->len),
                          cs_resource_get_name (sick), nodes,
                          sick->check.message != NULL ? sick->check.message : _ ("no reason was given"));
}

static CsProblem *
check_sickness (CsProblemSet *set, CsGroup *group)
{
  CsResource *sick = cs_serving_find_sick (set->engine, group);
  gboolean is_down = sick != NULL && !cs_serving_is_up (cs_serving_judge (set->engine, group));
  CsNode *node = sick != NULL ? cs_model_get_node (set->engine->model, cs_group_get_owner (sick->group)) : NULL;
  g_autofree char *details = NULL;
  CsProblem *problem;

  if (node == NULL)
    return NULL;
  problem = cs_problem_set_add_for_group (set, is_down ? CS_PROBLEM_GROUP_DOWN : CS_PROBLEM_GROUP_DEGRADED, group);
  details = describe_sickness (set, problem, sick);
  cs_problem_describe (problem, details,
                       is_down ? _ ("Group “%s” fails its health check")
                               : _ ("An instance of group “%s” fails its health check"),
                       problem->name);
  /* The status shows only the first remedy. */
  if (sick->check.evidence == CS_EVIDENCE_OUTDATED)
    cs_problem_offer_check (problem, sick);
  cs_problem_offer_on (problem, CS_REMEDY_LOG, sick->path, cs_resource_get_name (sick), cs_node_get_name (node));
  if (is_down && !cs_group_is_clone (group) && !cs_recovery_is_at (sick, CS_RECOVERY_REPORTING))
    cs_problem_offer (problem, CS_REMEDY_RETRY);
  if (sick->check.evidence != CS_EVIDENCE_OUTDATED && cs_resource_has_common_check (sick))
    cs_problem_offer_check (problem, sick);
  cs_problem_offer (problem, CS_REMEDY_EXPLAIN);
  return problem;
}

static gboolean
is_in_transit (CsGroup *group)
{
  return group->state == CS_GROUP_PENDING || group->state == CS_GROUP_UNKNOWN
         || (cs_ownership_is_moving (group) && group->state != CS_GROUP_BLOCKED && group->state != CS_GROUP_FAILED);
}

/* Whether a failure, and not a request, began the present transition of @group. */
static gboolean
is_recovering (CsGroup *group)
{
  gint64 since_us = cs_engine_group_run (group)->since_us - SLOW_US;

  for (guint i = 0; i < group->resources->len; i++)
    if (cs_last_online_has_failed (group->resources->pdata[i], since_us))
      return TRUE;
  return FALSE;
}

/* Whether a primary of @group was given up without a successor, and is slow to stop. Only then is there a reason. */
static gboolean
is_stuck_in_release (CsGroup *group)
{
  for (guint i = 0; cs_group_is_promotable (group) && group->reason != NULL && i < group->primaries->len; i++)
    if (cs_ownership_is_released (group->primaries->pdata[i]))
      return TRUE;
  return FALSE;
}

/* Whether a running resource has neither passed nor failed its check, as after a restart by the system. */
static gboolean
awaits_check (CsGroup *group)
{
  for (guint i = 0; i < group->resources->len && !cs_group_is_clone (group); i++)
    {
      CsResource *resource = group->resources->pdata[i];

      if (resource->state == CS_RESOURCE_ONLINE && cs_health_is_unproven (&resource->check)
          && !cs_health_is_failing (&resource->check) && !cs_resource_is_maintained (resource))
        return TRUE;
    }
  return FALSE;
}

/* An outage lasts through retries and failovers, until the group serves again. */
static gboolean
is_outage (CsProblemSet *set, const CsProblemSet *previous, CsGroup *group)
{
  CsFailedStart start;

  if (!cs_group_is_desired (group) || group->resources->len == 0)
    return FALSE;
  if (cs_engine_group_run (group)->holder.answer >= CS_HOLDER_OTHER) /* a node that is out of reach has its addresses */
    return FALSE;
  if (cs_serving_is_running (group))
    return awaits_check (group) && cs_problem_set_find_outage (previous, group) != NULL;
  return !is_in_transit (group) || cs_problem_set_find_outage (previous, group) != NULL || is_recovering (group)
         || is_stuck_in_release (group)
         || (cs_failed_starts_find (set->engine, group, cs_group_get_shown_owner (group), &start) && !start.is_missing);
}

static CsProblem *
add_outage (CsProblemSet *set, CsGroup *group)
{
  gboolean has_replicas = cs_group_is_promotable (group) && cs_serving_is_any_running (group->instances);
  CsProblem *problem =
    cs_problem_set_add_for_group (set, has_replicas ? CS_PROBLEM_NO_PRIMARY : CS_PROBLEM_GROUP_DOWN, group);
  const char *summary = _ ("Group “%s” is down"), *details = group->reason;

  if (has_replicas && group->primaries->len > 0 && cs_clone_get_primary (group, "") == NULL)
    summary = _ ("The primary of group “%s” is not online");
  else if (has_replicas)
    summary = _ ("Group “%s” lacks a primary");
  else if (group->state == CS_GROUP_FAILED)
    summary = _ ("Group “%s” has failed");
  else if (group->state == CS_GROUP_BLOCKED)
    summary = _ ("Group “%s” is blocked");
  if (details == NULL && is_in_transit (group))
    details = _ ("The cluster is trying to start it.");
  cs_problem_describe (problem, details, summary, problem->name);
  return problem;
}

static CsProblem *
check_wait (CsProblemSet *set, CsGroup *group)
{
  gint64 age_us = set->engine->now.wall_us - cs_engine_group_run (group)->since_us;
  CsGroup *vacant =
    cs_group_is_promotable (group) && cs_group_is_desired (group) ? cs_clone_get_primary (group, "") : NULL;
  g_autofree char *why = NULL;
  CsProblem *problem;
  gboolean is_pending;

  if (age_us >= 0 && age_us < SLOW_US && (group->reason == NULL || group->state != CS_GROUP_PENDING))
    {
      cs_problem_set_expire_in (set, SLOW_US - age_us);
      return NULL;
    }
  why = group->reason == NULL && vacant != NULL
          ? cs_why_free_to_text (cs_clone_state_why_vacant (set->engine, vacant, &is_pending))
          : g_strdup (group->reason);
  if (why == NULL)
    return NULL;
  problem = cs_problem_set_add_for_group (set, CS_PROBLEM_GROUP_WAITING, group);
  cs_problem_describe (problem, why,
                       group->state == CS_GROUP_UNKNOWN ? _ ("The state of group “%s” is unknown")
                                                        : _ ("Group “%s” is waiting"),
                       problem->name);
  return problem;
}

static CsProblem *
check_state (CsProblemSet *set, const CsProblemSet *previous, CsGroup *group)
{
  const char *summary = _ ("Group “%s” is partially online");
  CsProblem *problem;

  if (group->state == CS_GROUP_PENDING && cs_group_is_importing (group))
    return check_wait (set, group);
  if (is_outage (set, previous, group))
    return add_outage (set, group);
  if (group->state == CS_GROUP_ONLINE || group->state == CS_GROUP_OFFLINE
      || (group->state == CS_GROUP_UNKNOWN && !cs_group_is_desired (group)))
    return NULL;
  if (is_in_transit (group)
      && (cs_problem_set_find (previous, CS_PROBLEM_GROUP_DEGRADED, cs_group_get_name (group), NULL) == NULL
          || !cs_serving_is_running (group)))
    return check_wait (set, group);
  if (group->state == CS_GROUP_BLOCKED)
    summary = _ ("Group “%s” is blocked");
  else if (group->state == CS_GROUP_FAILED)
    summary = _ ("Group “%s” has failed");
  problem = cs_problem_set_add_for_group (set, CS_PROBLEM_GROUP_DEGRADED, group);
  problem->may_affect_clients = !cs_group_is_clone (group);
  cs_problem_describe (problem, group->reason, summary, problem->name);
  return problem;
}

/* Returns the problem of a node that explains the state of @group, or NULL. */
static CsProblem *
find_node_cause (CsProblemSet *set, CsGroup *group)
{
  CsNode *owner = cs_model_get_node (set->engine->model, cs_group_get_owner (group));
  CsProblem *cause = NULL;

  if (!cs_group_is_clone (group))
    return owner != NULL ? cs_problem_set_find_absence (set, owner) : cs_find_absent_host (set, group);
  for (guint i = 0; i < group->instances->len && cause == NULL; i++)
    {
      owner = cs_model_get_node (set->engine->model, cs_group_get_owner (group->instances->pdata[i]));
      cause = owner != NULL && !owner->is_up ? cs_problem_set_find_absence (set, owner) : NULL;
    }
  return cause;
}

/* Returns a group that @group needs to start and whose desired state is offline, or NULL. */
CsGroup *
cs_find_offline_provider (CsProblemSet *set, CsGroup *group)
{
  const GArray *links = cs_group_links_get (set->engine->model, group);

  for (guint i = 0; i < links->len; i++)
    {
      const CsLink *link = &g_array_index (links, CsLink, i);
      CsGroup *provider = cs_model_get_group (set->engine->model, link->provider);

      if (provider != NULL && !(link->flags & CS_LINK_OPTIONAL)
          && !cs_properties_get_boolean (&provider->properties, CS_GROUP_PERSISTENT_STATE))
        return provider;
    }
  return NULL;
}

static gboolean
was_ever_started (CsGroup *group)
{
  for (guint i = 0; i < group->resources->len; i++)
    if (cs_probe_was_ever_started (group->resources->pdata[i]))
      return TRUE;
  return FALSE;
}

static void
complete_state (CsProblemSet *set, CsGroup *group, CsProblem *problem)
{
  CsGroup *provider = cs_group_is_desired (group) ? cs_find_offline_provider (set, group) : NULL;

  if (group->state != CS_GROUP_FAILED)
    {
      problem->cause = cs_problem_set_find (set, CS_PROBLEM_NO_QUORUM, NULL, NULL);
      if (problem->cause == NULL)
        problem->cause = find_node_cause (set, group);
    }
  if (cs_engine_group_run (group)->since_us != 0)
    problem->since_us = cs_engine_group_run (group)->since_us;
  if (cs_group_is_maintained (group))
    problem->rank = CS_RANK_WARNING;
  /* A new group has no clients yet. It waits until a person starts its provider. */
  if (provider != NULL && group->state == CS_GROUP_BLOCKED && !cs_group_is_clone (group) && !was_ever_started (group))
    {
      problem->rank = CS_RANK_WARNING;
      problem->urgency = CS_URGENCY_LISTED;
      problem->may_affect_clients = FALSE;
    }
  for (guint i = 0; i < group->resources->len && problem->remedies->len == 0; i++)
    {
      CsResource *resource = group->resources->pdata[i];

      if (cs_remains_are_told (resource))
        cs_problem_offer_for (problem, CS_REMEDY_CONFIRM_OFFLINE, resource->path, cs_resource_get_name (resource));
    }
  if (problem->cause == NULL && problem->kind != CS_PROBLEM_NO_PRIMARY && group->state != CS_GROUP_BLOCKED
      && !is_in_transit (group))
    cs_problem_offer (problem, CS_REMEDY_ONLINE);
  else if (provider != NULL && group->state == CS_GROUP_BLOCKED)
    cs_problem_offer_for (problem, CS_REMEDY_ONLINE, provider->path, cs_group_get_name (provider));
  cs_problem_offer (problem, CS_REMEDY_EXPLAIN);
}

/* The group may be shown as online while its guest is paused or cannot fail over. Only a copy may take long, and its
 * monitor limits that. */
static void
check_migration (CsProblemSet *set, CsGroup *group)
{
  g_autofree char *step = NULL;
  CsProblem *problem;
  gint64 left_us;

  if (!cs_migration_is_active (group) || cs_migration_read (group).state == CS_MIGRATION_COPYING)
    return;
  left_us = SLOW_MIGRATION_STEP_US - cs_migration_get_age (set->engine, group);
  if (left_us > 0)
    {
      cs_problem_set_expire_in (set, left_us);
      return;
    }
  step = cs_migration_describe (set->engine, group);
  problem = cs_problem_set_add_for_group (set, CS_PROBLEM_GROUP_WAITING, group);
  cs_problem_describe (problem, step, _ ("Group “%s” is waiting"), problem->name);
  cs_problem_offer (problem, CS_REMEDY_EXPLAIN);
}

static void
check_suspension (CsProblemSet *set, CsGroup *group)
{
  CsProblem *problem;

  if (cs_properties_get_boolean (&group->properties, CS_GROUP_MAINTENANCE))
    {
      problem = cs_problem_set_add_for_group (set, CS_PROBLEM_MAINTENANCE, group);
      cs_problem_describe (problem, _ ("It is not restarted or failed over."), _ ("Group “%s” is in maintenance mode"),
                           problem->name);
      cs_problem_offer (problem, CS_REMEDY_END_GROUP_MAINTENANCE);
    }
  if (g_variant_n_children (cs_properties_get (&group->properties, CS_GROUP_HOLD)) > 0)
    {
      problem = cs_problem_set_add_for_group (set, CS_PROBLEM_GROUP_HELD, group);
      cs_problem_describe (problem, _ ("It is not restarted or failed over."), _ ("Group “%s” is on hold"),
                           problem->name);
      cs_problem_offer (problem, CS_REMEDY_RELEASE);
    }
}

/* @resource is plain, or a part of a cloned one. @state (nullable) is the problem with the state of its group. */
static void
check_copy (CsProblemSet *set, CsResource *resource, CsProblem *state)
{
  CsProblem *problem;
  const char *name;
  CsNode *node;

  if (resource->state != CS_RESOURCE_FAILED)
    return;
  name = cs_resource_get_name (resource);
  node = cs_model_get_node (set->engine->model, cs_group_get_owner (resource->group));
  if (node == NULL || cs_problem_set_find (set, CS_PROBLEM_RESOURCE_FAILED, name, node) != NULL)
    return;
  problem = cs_problem_set_add (set, CS_PROBLEM_RESOURCE_FAILED, resource->path, name, node);
  problem->cause = state;
  if (cs_resource_is_maintained (resource))
    problem->rank = CS_RANK_WARNING;
  cs_problem_describe (problem, resource->detail, _ ("Resource “%s” has failed on node “%s”"), name, problem->node);
  cs_problem_offer (problem, CS_REMEDY_EXPLAIN_RESOURCE);
  cs_problem_offer (problem, CS_REMEDY_LOG);
}

static void
check_resource (CsProblemSet *set, CsResource *resource, CsProblem *state)
{
  CsProblem *problem;

  if (resource->parts->len == 0)
    check_copy (set, resource, state);
  for (guint i = 0; i < resource->parts->len; i++)
    check_copy (set, resource->parts->pdata[i], state);
  if (!cs_properties_get_boolean (&resource->properties, CS_RESOURCE_MAINTENANCE))
    return;
  problem =
    cs_problem_set_add (set, CS_PROBLEM_RESOURCE_MAINTENANCE, resource->path, cs_resource_get_name (resource), NULL);
  cs_problem_describe (problem, _ ("Its failures are ignored."), _ ("Resource “%s” is in maintenance"), problem->name);
  cs_problem_offer (problem, CS_REMEDY_END_MAINTENANCE);
}

/* Lists the outage of @group under that of a group that it needs. */
static void
blame_provider (CsProblemSet *set, CsGroup *group)
{
  const GArray *links = cs_group_links_get (set->engine->model, group);
  CsProblem *problem = cs_problem_set_find_outage (set, group);

  for (guint i = 0; i < links->len && problem != NULL && problem->cause == NULL; i++)
    {
      const CsLink *link = &g_array_index (links, CsLink, i);
      CsGroup *provider = cs_model_get_group (set->engine->model, link->provider);
      CsProblem *cause =
        provider != NULL && !(link->flags & CS_LINK_OPTIONAL) ? cs_problem_set_find_outage (set, provider) : NULL;

      while (cause != NULL && cause->cause != NULL)
        cause = cause->cause;
      if (cause != problem)
        problem->cause = cause;
    }
}

void
cs_find_group_problems (CsProblemSet *set, const CsProblemSet *previous, const GPtrArray *groups)
{
  for (guint i = 0; i < groups->len; i++)
    {
      CsGroup *group = groups->pdata[i];
      CsProblem *state = check_sickness (set, group);

      if (state == NULL && (state = check_state (set, previous, group)) != NULL)
        complete_state (set, group, state);
      if (state == NULL)
        check_migration (set, group);
      check_suspension (set, group);
      for (guint j = 0; j < group->resources->len; j++)
        check_resource (set, group->resources->pdata[j], state);
    }
  for (guint i = 0; i < groups->len; i++)
    {
      CsGroup *group = groups->pdata[i];

      if (group->state == CS_GROUP_BLOCKED || group->state == CS_GROUP_PENDING)
        blame_provider (set, group);
    }
}
