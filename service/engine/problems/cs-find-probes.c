/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-engine-state.h"
#include "cs-find.h"
#include "cs-maintenance.h"
#include "cs-newcomer.h"
#include "cs-probe-wait.h"
#include "cs-volumes.h"

/* Problems with probes: answers that are missing, and copies that the cluster did not start. */

/* The wait also concerns a group that is online, because it could not start elsewhere. */
static void
check_wait (CsProblemSet *set, CsGroup *group)
{
  const CsProbeGate *gate = cs_probe_wait_get (set->engine, group);
  CsProblem *problem, *state;
  CsResource *resource;
  CsNode *node;

  /* A new probe clears the awaited resource until the group is examined again. */
  if (gate == NULL || gate->awaited_resource == NULL || cs_group_is_maintained (group))
    return;
  resource = cs_model_get_resource (set->engine->model, gate->awaited_resource);
  node = cs_model_get_node (set->engine->model, gate->awaited_node);
  state = cs_problem_set_find_outage (set, group);
  if (state == NULL)
    state = cs_problem_set_find (set, CS_PROBLEM_GROUP_WAITING, cs_group_get_name (group), NULL);
  if (resource == NULL || node == NULL || (state == NULL && !gate->is_in_doubt && !gate->is_overdue))
    return;
  problem = cs_problem_set_add (set, CS_PROBLEM_PROBE_UNANSWERED, group->path, cs_group_get_name (group), node);
  problem->cause = state != NULL || node->is_up ? state : cs_problem_set_find_absence (set, node);
  cs_problem_describe (problem, gate->wait->text, _ ("Group “%s” cannot start or fail over until node “%s” is probed"),
                       problem->name, problem->node);
  if (!node->is_up)
    cs_problem_offer_for (problem, CS_REMEDY_CONFIRM_DOWN, node->path, problem->node);
  cs_problem_offer_for (problem, CS_REMEDY_CONFIRM_ABSENT, resource->path, cs_resource_get_name (resource));
}

/* Whether any node has ever reported a copy of @resource or of one of its parts. */
static gboolean
is_notable (CsEngine *engine, const CsResource *resource)
{
  for (guint i = 0; i < resource->parts->len; i++)
    if (is_notable (engine, resource->parts->pdata[i]))
      return TRUE;
  return g_hash_table_contains (engine->probes->notable, resource->id);
}

/* A server that is about to be taken over runs where it always did, until a person brings its group online. */
CsProblem *
cs_find_add_stray_copy (CsProblemSet *set, CsResource *resource, CsNode *node, const char *details)
{
  CsProblem *problem =
    cs_problem_set_add (set, CS_PROBLEM_STRAY_COPY, resource->path, cs_resource_get_name (resource), node);

  problem->cause = cs_problem_set_find_outage (set, resource->group);
  if (!cs_probe_was_ever_started (cs_probes_get_part (resource, node))
      && (problem->cause != NULL || !cs_probe_is_desired (resource)))
    problem->urgency = CS_URGENCY_LISTED;
  cs_problem_describe (problem, details, _ ("A copy of “%s” runs on node “%s” outside the cluster's control"),
                       problem->name, problem->node);
  return problem;
}

static void
check_copies (CsProblemSet *set, CsResource *resource, const GPtrArray *nodes)
{
  for (guint i = 0; i < nodes->len; i++)
    {
      CsNode *node = nodes->pdata[i];
      CsResource *part = cs_probes_get_part (resource, node);

      /* Asking for a copy would create the entry. */
      if (!g_hash_table_contains (set->engine->probes->entries, part->id)
          || cs_probe_get_copy (set->engine, part, node) == NULL)
        continue;
      /* The import stops it for the last pass. */
      if (cs_probe_is_desired (resource) && !cs_probe_was_ever_started (part) && cs_resource_awaits_import (part))
        continue;
      cs_problem_offer (cs_find_add_stray_copy (set, resource, node, NULL), CS_REMEDY_EXPLAIN_RESOURCE);
    }
}

static void
check_newcomers (CsProblemSet *set, CsResource *resource, const GPtrArray *nodes)
{
  for (guint i = 0; i < nodes->len; i++)
    if (cs_newcomer_has_own (set->engine, resource, nodes->pdata[i]))
      {
        CsProblem *problem = cs_problem_set_add (set, CS_PROBLEM_OWN_SERVER, resource->path,
                                                 cs_resource_get_name (resource), nodes->pdata[i]);

        cs_problem_describe (problem, _ ("It was running when the node joined, so the cluster leaves it alone"),
                             _ ("Node “%s” has its own copy of “%s”, and is no standby for it"), problem->node,
                             problem->name);
        cs_problem_offer (problem, CS_REMEDY_REMOVE_OWNER);
        cs_problem_offer (problem, CS_REMEDY_ADD_OWNER);
      }
}

void
cs_find_probe_problems (CsProblemSet *set, const GPtrArray *groups)
{
  g_autoptr (GPtrArray) nodes = cs_model_list (set->engine->model, CS_OBJECT_NODE);

  for (guint i = 0; i < groups->len; i++)
    {
      CsGroup *group = groups->pdata[i];

      check_wait (set, group);
      for (guint j = 0; j < group->resources->len; j++)
        {
          CsResource *resource = group->resources->pdata[j];

          if (is_notable (set->engine, resource))
            check_copies (set, resource, nodes);
          if (g_variant_n_children (cs_properties_get (&resource->properties, CS_RESOURCE_POSSIBLE_OWNERS)) > 0)
            check_newcomers (set, resource, nodes);
        }
    }
}
