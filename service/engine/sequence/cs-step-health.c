/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-clone.h"
#include "cs-engine-state.h"
#include "cs-health-check.h"
#include "cs-maintenance.h"
#include "cs-problem-watch.h"
#include "cs-reach.h"
#include "cs-readiness.h"
#include "cs-serving.h"
#include "cs-step-health.h"

/* No step passes while a check of its group, or of an instance that the group follows, fails or has never passed. */

static gboolean
has_never_passed (CsEngine *self, CsResource *resource)
{
  const CsHealthResult *check = &resource->check;

  return check->state > CS_HEALTH_PASSING && !check->acts && (check->passed == NULL || *check->passed == '\0')
         && !cs_health_check_has_passed (self, resource);
}

/* Returns a running resource of @server whose check fails or has never passed, or NULL. */
static CsResource *
find_unchecked (CsEngine *self, const CsGroup *server)
{
  for (guint i = 0; i < server->resources->len; i++)
    {
      CsResource *resource = server->resources->pdata[i];

      if (resource->state == CS_RESOURCE_ONLINE && !cs_resource_is_maintained (resource)
          && (resource->check.state >= CS_HEALTH_FAILING || has_never_passed (self, resource)))
        return resource;
    }
  return NULL;
}

static const char *
why_never_reached (CsEngine *self, CsGroup *server)
{
  const CsReachVerdict *verdict = cs_reach_get_verdict (self, server);

  return verdict != NULL ? verdict->unproven : NULL;
}

static CsStepState
await_check (CsStepRun *run, CsResource *resource, const char *node)
{
  const CsHealthResult *check = &resource->check;
  const char *name = cs_resource_get_name (resource);

  if (check->state < CS_HEALTH_FAILING && check->state != CS_HEALTH_UNKNOWN)
    return cs_step_report (run, CS_STEP_RUNNING, _ ("waiting for the health check of “%s”"), name);
  return cs_step_report (run, run->elapsed_ms < CS_STEP_STALL_MS ? CS_STEP_RUNNING : CS_STEP_FAILED,
                         has_never_passed (run->engine, resource)
                           ? _ ("the health check of “%s” on node “%s” has never passed: %s")
                           : _ ("“%s” did not pass its health check on node “%s”: %s"),
                         name, node, check->message != NULL ? check->message : _ ("no reason was given"));
}

/* With downtime allowed, a server may have to wait for the node that is being updated. */
static gboolean
is_downtime (const CsStepRun *run)
{
  gboolean is_allowed = FALSE;

  return g_variant_dict_lookup (run->sequence->data, "allow-downtime", "b", &is_allowed) && is_allowed
         && run->node != NULL && cs_properties_get_boolean (&run->node->properties, CS_NODE_PAUSED);
}

/* Whether an operator has acknowledged that a check of the configured @group fails or has never passed. */
static gboolean
is_accepted (CsEngine *self, CsGroup *group)
{
  g_autoptr (GPtrArray) groups = g_ptr_array_new ();
  g_autoptr (CsProblemSet) set = NULL;
  gboolean accepts = FALSE;

  g_ptr_array_add (groups, group);
  set = cs_problem_watch_find (self, groups);
  for (guint i = 0; i < set->problems->len; i++)
    {
      const CsProblem *problem = set->problems->pdata[i];

      accepts |= problem->acknowledgement != NULL
                 && (cs_readiness_is_failing_check (self, problem) || problem->kind == CS_PROBLEM_GROUP_DOWN
                     || problem->kind == CS_PROBLEM_CHECK_UNKNOWN);
    }
  return accepts;
}

static void
add_servers (CsEngine *self, GPtrArray *servers, CsGroup *group, const char *node)
{
  g_autoptr (GPtrArray) followed = NULL;

  if (group == NULL || g_ptr_array_find (servers, group, NULL))
    return;
  g_ptr_array_add (servers, group);
  if (group->part == CS_PART_PRIMARY)
    add_servers (self, servers, cs_clone_get_instance (group->clone, node), node);
  followed = cs_serving_list_followed (self, group, node);
  for (guint i = 0; i < followed->len; i++)
    if (((CsGroup *) followed->pdata[i])->part == CS_PART_INSTANCE)
      add_servers (self, servers, followed->pdata[i], node);
}

/* Returns @group, and the instances that serve its clients on the node with the ID @node. */
GPtrArray *
cs_step_list_servers (CsEngine *self, CsGroup *group, const char *node)
{
  GPtrArray *servers = g_ptr_array_new ();

  add_servers (self, servers, group, node);
  return servers;
}

/* Returns CS_STEP_DONE, and leaves the step's message alone, if no check on the owner of @group objects. */
CsStepState
cs_step_await_checks (CsStepRun *run, CsGroup *group)
{
  CsEngine *self = run->engine;
  g_autoptr (GPtrArray) servers = cs_step_list_servers (self, group, cs_group_get_owner (group));
  const char *node = cs_model_get_name (self->model, CS_OBJECT_NODE, cs_group_get_owner (group));
  const char *why = why_never_reached (self, group);

  if (node == NULL || is_downtime (run))
    return CS_STEP_DONE;
  for (guint i = 0; i < servers->len; i++)
    {
      CsResource *resource = find_unchecked (self, servers->pdata[i]);

      if (resource != NULL)
        return await_check (run, resource, node);
    }
  if (why == NULL)
    return CS_STEP_DONE;
  return cs_step_report (run, run->elapsed_ms < CS_STEP_STALL_MS ? CS_STEP_RUNNING : CS_STEP_FAILED,
                         _ ("“%s” has never been reached from another node: %s"), cs_group_get_name (group), why);
}

/* Returns CS_STEP_DONE, and leaves the step's message alone, unless another node has yet to reach @group or cannot. */
CsStepState
cs_step_await_reach (CsStepRun *run, CsGroup *group)
{
  CsEngine *self = run->engine;
  const CsReachVerdict *verdict = cs_reach_get_verdict (self, group);
  const CsReachGroup *entry = g_hash_table_lookup (self->reach->groups, group->id);

  if (verdict != NULL && verdict->outage.why != NULL)
    return cs_step_report (run, CS_STEP_FAILED, _ ("“%s” is unreachable on node “%s”: %s"), cs_group_get_name (group),
                           cs_model_get_name (self->model, CS_OBJECT_NODE, cs_group_get_owner (group)),
                           verdict->outage.why);
  /* A verdict that is due again may be from before the group came online. */
  if (entry != NULL
      && (verdict == NULL || verdict->is_awaited
          || (self->reach->is_due && entry->passed_token != 0 && entry->passed_token != verdict->token)))
    return cs_step_report (run, CS_STEP_RUNNING, _ ("waiting for another node to reach “%s”"),
                           cs_group_get_name (group));
  return CS_STEP_DONE;
}

/* Whether an operator has acknowledged the problem of a check that cs_step_await_checks() would wait for. */
gboolean
cs_step_has_accepted_check (CsEngine *self, CsGroup *group)
{
  g_autoptr (GPtrArray) servers = cs_step_list_servers (self, group, cs_group_get_owner (group));

  for (guint i = 0; i < servers->len; i++)
    {
      CsGroup *server = servers->pdata[i];

      if ((find_unchecked (self, server) != NULL || why_never_reached (self, server) != NULL)
          && is_accepted (self, server->clone != NULL ? server->clone : server))
        return TRUE;
    }
  return FALSE;
}
