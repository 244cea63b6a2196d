/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-clone.h"
#include "cs-engine-state.h"
#include "cs-find.h"
#include "cs-harmless.h"
#include "cs-observation.h"
#include "cs-reach.h"

/* Finds the groups that clients cannot reach, and the standbys on which they could not. */

static void
offer_to_turn_off (CsProblemSet *set, CsProblem *problem, const char *id)
{
  CsResource *resource = id != NULL ? cs_model_get_resource (set->engine->model, id) : NULL;

  if (resource != NULL)
    cs_problem_offer_for (problem, CS_REMEDY_NO_OUTSIDE_CHECK, resource->path, cs_resource_get_name (resource));
}

/* The primary roles of a clone share its name. Returns NULL if one of them has the problem already. */
static CsProblem *
add (CsProblemSet *set, CsProblemKind kind, CsGroup *group, CsNode *node)
{
  if (cs_problem_set_find (set, kind, cs_group_get_name (group), node) != NULL)
    return NULL;
  return cs_problem_set_add (set, kind, group->path, cs_group_get_name (group), node);
}

static void
check_owner (CsProblemSet *set, CsGroup *group, const CsReachVerdict *verdict)
{
  const char *owner = cs_model_get_name (set->engine->model, CS_OBJECT_NODE, cs_group_get_owner (group));
  CsProblem *problem;

  if (verdict->outage.why != NULL && owner != NULL
      && (problem = add (set, CS_PROBLEM_GROUP_UNREACHABLE, group, NULL)) != NULL)
    {
      cs_problem_describe (problem, verdict->outage.why, _ ("Group “%s” is unreachable on node “%s”"), problem->name,
                           owner);
      offer_to_turn_off (set, problem, verdict->culprit);
    }
  if (verdict->no_gateway != NULL && (problem = add (set, CS_PROBLEM_GROUP_UNREACHABLE, group, NULL)) != NULL)
    cs_problem_describe (problem, verdict->no_gateway, _ ("No node reaches the gateway of group “%s”"), problem->name);
  if (verdict->unproven != NULL && (problem = add (set, CS_PROBLEM_OUTSIDE_UNPROVEN, group, NULL)) != NULL)
    {
      cs_problem_describe (problem, verdict->unproven, _ ("Group “%s” has never been reached from another node"),
                           problem->name);
      offer_to_turn_off (set, problem, verdict->unproven_resource);
    }
}

static void
check_standby (CsProblemSet *set, CsGroup *group, CsNode *node)
{
  const CsReachFault *fault = cs_reach_get_fault (set->engine, group, node->id);
  CsProblem *problem;

  /* A failed interface is a problem of its own. */
  if (fault == NULL || !fault->is_sure || fault->kind == CS_REACH_INTERFACE
      || g_str_equal (cs_group_get_owner (group), node->id) || !cs_group_allows_owner (group, node->id)
      || !cs_properties_get_boolean (&node->properties, CS_NODE_CAN_HOST))
    return;
  problem = add (set, CS_PROBLEM_STANDBY_UNREACHABLE, group, node);
  if (problem != NULL)
    cs_problem_describe (problem, fault->why, _ ("Group “%s” would be unreachable on node “%s”"), problem->name,
                         problem->node);
}

static void
check_group (CsProblemSet *set, CsGroup *group, const GPtrArray *nodes)
{
  const CsReachVerdict *verdict = cs_reach_get_verdict (set->engine, group);

  if (!g_hash_table_contains (set->engine->reach->groups, group->id) || !cs_group_is_desired (group))
    return;
  if (verdict != NULL)
    check_owner (set, group, verdict);
  for (guint i = 0; i < nodes->len; i++)
    check_standby (set, group, nodes->pdata[i]);
}

void
cs_find_reach_problems (CsProblemSet *set, const GPtrArray *groups)
{
  g_autoptr (GPtrArray) nodes = cs_model_list (set->engine->model, CS_OBJECT_NODE);

  for (guint i = 0; i < groups->len && set->engine->reach->order->len > 0; i++)
    {
      CsGroup *group = groups->pdata[i];

      check_group (set, group, nodes);
      for (guint j = 0; cs_group_is_clone (group) && j < group->primaries->len; j++)
        check_group (set, group->primaries->pdata[j], nodes);
    }
}

/* Returns why a lone node would not take over a group with FailoverWithoutQuorum, or NULL. */
char *
cs_find_missing_gateway (CsProblemSet *set, const GPtrArray *nodes)
{
  CsEngine *engine = set->engine;

  for (guint i = 0; i < engine->reach->order->len; i++)
    {
      const CsReachGroup *entry = engine->reach->order->pdata[i];
      CsGroup *group = cs_model_get_group (engine->model, entry->id);
      const char *key = ((CsReachAddress *) entry->addresses->pdata[0])->path_key;

      if (group == NULL || key == NULL || !cs_harmless_needs_no_quorum (engine->model, group))
        continue;
      for (guint j = 0; j < nodes->len; j++)
        {
          CsNode *node = nodes->pdata[j];
          const CsSighting *path = cs_reach_get_sighting (engine, node->id, key);

          if (path->sight != CS_SIGHT_MISSED && path->level < CS_GATEWAY_ON_LINK && *path->message != '\0')
            return g_strdup_printf (_ ("Node “%s” could then not take over group “%s”: %s"), cs_node_get_name (node),
                                    cs_group_get_name (group), path->message);
        }
    }
  return NULL;
}
