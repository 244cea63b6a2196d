/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-remedy.h"
#include "cs-clone.h"
#include "cs-engine-state.h"
#include "cs-find.h"
#include "cs-serving.h"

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

/* The outage of one instance is not that of its clone. The control "start" says that someone has stopped it. */
static void
weigh (CsProblemSet *set, CsProblem *problem, CsGroup *group, const char *key, const char *control)
{
  static const char *const noticeable[] = { "agent", "connections-full", "disk-full", "file-system-errors",
                                            "job",   "memory-full",      "read-only", NULL };
  gboolean is_outage = g_str_equal (key, "outage");

  if (is_outage && cs_group_is_clone (group) && !cs_group_is_promotable (group)
      && cs_serving_is_up (cs_serving_judge (set->engine, group)))
    problem->urgency = g_str_equal (control, "start") ? CS_URGENCY_LASTING : CS_URGENCY_PROMPT;
  else if (is_outage || g_str_equal (key, "commits-lost"))
    problem->rank = CS_RANK_CRITICAL;
  else if (g_str_has_suffix (key, "certificate-expired"))
    problem->rank = CS_RANK_ERROR;
  else if (g_str_equal (key, "pending-restart"))
    problem->urgency = CS_URGENCY_LISTED;
  problem->may_affect_clients = g_strv_contains (noticeable, key) || g_str_equal (key, "certificate-expired");
}

/* It can lose data, so it is never the first remedy. */
static void
offer_module_remedy (CsProblem *problem, CsGroup *group, CsResource *resource, const char *key)
{
  g_autoptr (GVariant) fields =
    resource->remedies != NULL ? g_variant_lookup_value (resource->remedies, key, G_VARIANT_TYPE_VARDICT) : NULL;
  GVariant *remedy =
    fields != NULL ? cluster_remedy_complete (fields, problem->path, problem->name, cs_group_get_name (group)) : NULL;

  if (remedy != NULL)
    g_ptr_array_add (problem->remedies, remedy);
}

/* @resource is plain, or a part of a cloned one. @group is the configured group. */
static void
check_copy (CsProblemSet *set, CsGroup *group, CsResource *resource)
{
  CsNode *node = resource->degradations != NULL
                   ? cs_model_get_node (set->engine->model, cs_group_get_owner (resource->group))
                   : NULL;
  const char *key, *message, *control;
  GVariantIter iter;

  if (node == NULL)
    return;
  g_variant_get_data (resource->degradations); /* it now owns the strings */
  g_variant_iter_init (&iter, resource->degradations);
  while (g_variant_iter_next (&iter, "(&s&s&s)", &key, &message, &control))
    {
      CsProblem *problem =
        cs_problem_new (CS_PROBLEM_RESOURCE_DEGRADED, resource->path, cs_resource_get_name (resource), node);
      g_autofree char *id = problem->id;

      /* Each degradation is acknowledged and alerted separately. */
      problem->id = g_strconcat (id, ":", key, NULL);
      cs_problem_set_take (set, problem);
      weigh (set, problem, group, key, control);
      problem->cause = find_cause (set, resource->group, key);
      cs_problem_describe (problem, message, _ ("Resource “%s” is degraded on node “%s”"), problem->name,
                           problem->node);
      if (*control != '\0')
        cs_problem_offer_control (problem, control);
      cs_problem_offer (problem, CS_REMEDY_EXPLAIN_RESOURCE);
      if (g_str_equal (key, "not-replicating")) /* Redis gives the cause only in its log */
        cs_problem_offer (problem, CS_REMEDY_LOG);
      offer_module_remedy (problem, group, resource, key);
    }
}

void
cs_find_degradations (CsProblemSet *set, const GPtrArray *groups)
{
  for (guint i = 0; i < groups->len; i++)
    {
      CsGroup *group = groups->pdata[i];

      for (guint j = 0; j < group->resources->len; j++)
        {
          CsResource *resource = group->resources->pdata[j];

          if (resource->parts->len == 0)
            check_copy (set, group, resource);
          for (guint k = 0; k < resource->parts->len; k++)
            check_copy (set, group, resource->parts->pdata[k]);
        }
    }
}
