/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-command-syntax.h"
#include "cs-engine-state.h"
#include "cs-find.h"
#include "cs-health-check.h"

/* Health checks that do not protect their resource. A check that acts and fails is an outage of the group. */

static CsProblem *
add_problem (CsProblemSet *set, CsProblemKind kind, CsResource *resource, CsNode *node)
{
  CsProblem *problem = cs_problem_new (kind, resource->path, cs_resource_get_name (resource), node);

  cs_problem_set_take (set, problem);
  return problem;
}

/* @resource is plain, or a part of a cloned one. */
static void
check_result (CsProblemSet *set, CsResource *resource)
{
  const CsHealthResult *check = &resource->check;
  const char *action = cs_properties_get_string (&resource->properties, CS_RESOURCE_HEALTH_CHECK_ACTION);
  gboolean only_reports = g_str_equal (action, "report");
  CsProblem *problem;
  CsNode *node;

  if (resource->state != CS_RESOURCE_ONLINE
      || (check->state != CS_HEALTH_UNKNOWN && !check->is_flaky
          && (check->acts || check->state < (only_reports ? CS_HEALTH_FAILING : CS_HEALTH_SUSPECT)
              || cs_health_check_is_proven_choice (set->engine, resource))))
    return;
  node = cs_model_get_node (set->engine->model, cs_group_get_owner (resource->group));
  if (node == NULL)
    return;
  if (check->state == CS_HEALTH_UNKNOWN)
    {
      problem = add_problem (set, CS_PROBLEM_CHECK_UNKNOWN, resource, node);
      cs_problem_describe (problem, check->message, _ ("The health check of “%s” cannot be run on node “%s”"),
                           problem->name, problem->node);
    }
  else if (check->is_flaky)
    {
      problem = add_problem (set, CS_PROBLEM_CHECK_FAILING, resource, node);
      cs_problem_describe (problem, _ ("A restart or a move would probably not help. Check its back end"),
                           _ ("Resource “%s” fails some of its health checks on node “%s”"), problem->name,
                           problem->node);
      cs_problem_offer (problem, CS_REMEDY_LOG);
    }
  else if (only_reports)
    {
      problem = add_problem (set, CS_PROBLEM_CHECK_FAILING, resource, node);
      cs_problem_describe (problem, check->message, _ ("Resource “%s” fails its health check on node “%s”"),
                           problem->name, problem->node);
      cs_problem_offer (problem, CS_REMEDY_LOG);
    }
  else
    {
      problem = add_problem (set, CS_PROBLEM_CHECK_UNPROVEN, resource, node);
      cs_problem_describe (problem, check->message,
                           _ ("The health check of “%s” on node “%s” has never passed, so it starts no recovery"),
                           problem->name, problem->node);
      cs_problem_offer_check (problem, resource);
    }
  cs_problem_offer (problem, CS_REMEDY_EXPLAIN_RESOURCE);
}

static gboolean
check_command (CsResource *resource, const char *name, gboolean is_private, GVariant *value, GError **error)
{
  return !cs_command_is_property (resource->type, name, is_private, value)
         || cs_command_check (name, g_variant_get_string (value, NULL), error);
}

/* Older releases have stored such commands. They run as they always did. */
static void
check_commands (CsProblemSet *set, CsResource *resource)
{
  const ClusterPropertySpec *spec = resource->type != NULL ? resource->type->specs : NULL;
  g_autoptr (GError) error = NULL;
  CsProblem *problem;

  for (guint i = 0; i < resource->properties.count && error == NULL; i++)
    if (cs_resource_specs[i].flags & CLUSTER_PROPERTY_COMMAND)
      check_command (resource, cs_resource_specs[i].name, FALSE, resource->properties.values[i], &error);
  for (; spec != NULL && spec->name != NULL && error == NULL; spec++)
    if (spec->flags & CLUSTER_PROPERTY_COMMAND)
      check_command (resource, spec->name, TRUE, g_hash_table_lookup (resource->private_properties, spec->name),
                     &error);
  if (error == NULL)
    return;
  problem = add_problem (set, CS_PROBLEM_SHELL_SYNTAX, resource, NULL);
  cs_problem_describe (problem, error->message, _ ("A command of “%s” has shell syntax, but gets no shell"),
                       problem->name);
  cs_problem_offer (problem, CS_REMEDY_SHOW_RESOURCE);
}

void
cs_find_check_problems (CsProblemSet *set, const GPtrArray *groups)
{
  for (guint i = 0; i < groups->len; i++)
    {
      const CsGroup *group = groups->pdata[i];

      for (guint j = 0; j < group->resources->len; j++)
        {
          CsResource *resource = group->resources->pdata[j];

          check_commands (set, resource);
          if (resource->parts->len == 0)
            check_result (set, resource);
          for (guint k = 0; k < resource->parts->len; k++)
            check_result (set, resource->parts->pdata[k]);
        }
    }
}
