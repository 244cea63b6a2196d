/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-engine-state.h"
#include "cs-find.h"
#include "cs-level.h"

/* Turns the degradations that modules report into problems. */

/* Replication troubles belong to the group's problem with its primary or its replicas. */
static CsProblem *
find_cause (CsProblemSet *set, CsGroup *group, const char *key)
{
  CsProblem *cause;

  if (!g_str_equal (key, "no-replica") && !g_str_equal (key, "not-replicating") && !g_str_equal (key, "not-promotable"))
    return NULL;
  cause = cs_problem_set_find_outage (set, group);
  if (cause != NULL)
    return cause;
  cause = cs_problem_set_find (set, CS_PROBLEM_NO_REPLICA, cs_group_get_name (group), NULL);
  /* An absent node does not explain the trouble of a running replica, so its acknowledgement must not hide it. */
  return cause != NULL && cause->cause != NULL && !g_str_equal (key, "no-replica") ? NULL : cause;
}

/* @resource is plain, or a part of a cloned one. */
static void
check_copy (CsProblemSet *set, CsResource *resource)
{
  CsNode *node = resource->degradations != NULL
                   ? cs_model_get_node (set->engine->model, cs_group_get_owner (resource->group))
                   : NULL;
  const char *key, *message, *control;
  GVariantIter iter;

  if (node == NULL)
    return;
  g_variant_iter_init (&iter, resource->degradations);
  while (g_variant_iter_next (&iter, "(&s&s&s)", &key, &message, &control))
    {
      CsProblem *problem =
        cs_problem_new (CS_PROBLEM_RESOURCE_DEGRADED, resource->path, cs_resource_get_name (resource), node);
      g_autofree char *id = problem->id;

      /* Each degradation is acknowledged and alerted separately. */
      problem->id = g_strconcat (id, ":", key, NULL);
      cs_problem_set_take (set, problem);
      if (g_str_equal (key, "outage") || g_str_equal (key, "commits-lost"))
        problem->rank = CS_RANK_CRITICAL;
      problem->cause = find_cause (set, resource->group, key);
      cs_problem_describe (problem, message,
                           _("Resource “%s” is degraded on node “%s”"), problem->name, problem->node);
      if (*control != '\0')
        cs_problem_offer_control (problem, control, !cs_level_is_reached (set->engine->model, CS_LEVEL_6));
      cs_problem_offer (problem, CS_REMEDY_EXPLAIN_RESOURCE);
      if (g_str_equal (key, "not-replicating")) /* Redis gives the cause only in its log */
        cs_problem_offer (problem, CS_REMEDY_LOG);
    }
}

void
cs_find_degradations (CsProblemSet *set, const GPtrArray *groups)
{
  for (guint i = 0; i < groups->len; i++)
    {
      const CsGroup *group = groups->pdata[i];

      for (guint j = 0; j < group->resources->len; j++)
        {
          CsResource *resource = group->resources->pdata[j];

          if (resource->parts->len == 0)
            check_copy (set, resource);
          for (guint k = 0; k < resource->parts->len; k++)
            check_copy (set, resource->parts->pdata[k]);
        }
    }
}
