/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-remedy.h"
#include "cs-clone.h"
#include "cs-engine-state.h"
#include "cs-find.h"
#include "cs-maintenance.h"
#include "cs-phrase.h"
#include "cs-probe-state.h"
#include "cs-reviews.h"
#include "cs-upgrade-restart.h"

/* Turns the answers of reviews into problems. */

/* Returns the texts of all items of @kind as one message, or NULL if there are none. */
static char *
join (const CsReviewAnswer *answer, ClusterReviewKind kind)
{
  GString *text = NULL;
  gsize position = 0;
  CsReviewItem item;

  while (cs_review_next (answer, &position, kind, &item))
    if (text == NULL)
      text = g_string_new (item.text);
    else if (text->len < 2000)
      g_string_append_printf (text, "; %s", item.text);
  return text != NULL ? g_string_free (text, FALSE) : NULL;
}

static CsProblem *
add (CsProblemSet *set, CsProblemKind kind, CsResource *resource, CsNode *node)
{
  CsProblem *problem = cs_problem_set_add (set, kind, resource->path, cs_resource_get_name (resource), node);

  g_ptr_array_add (problem->related, g_strdup (resource->group->path));
  return problem;
}

/* Adds the remedies called @name in @answer. They can lose data, so they come after the cluster's own. */
static void
offer_remedies (CsProblem *problem, CsResource *resource, const CsReviewAnswer *answer, const char *name)
{
  CsReviewItem item;

  for (gsize position = 0; cs_review_next (answer, &position, CLUSTER_REVIEW_REMEDY, &item);)
    {
      g_autoptr (GVariant) fields =
        g_str_equal (item.name, name) ? g_variant_parse (G_VARIANT_TYPE_VARDICT, item.text, NULL, NULL, NULL) : NULL;
      GVariant *remedy = fields != NULL
                           ? cluster_remedy_complete (fields, resource->path, cs_resource_get_name (resource),
                                                      cs_group_get_name (resource->group))
                           : NULL;

      if (remedy != NULL)
        g_ptr_array_add (problem->remedies, remedy);
    }
}

/* One problem covers the group on that node, also if a failed start or a probe has raised it. */
static void
check_obstacles (CsProblemSet *set, CsResource *resource, CsNode *node, const CsReviewAnswer *answer)
{
  CsGroup *group = resource->group;
  g_autofree char *text = join (answer, CLUSTER_REVIEW_OBSTACLE), *details = NULL;
  CsProblem *problem;

  if (text == NULL)
    return;
  details = g_strdup_printf (_ ("“%s”: %s"), cs_resource_get_name (resource), text);
  problem = cs_problem_set_find (set, CS_PROBLEM_STANDBY_FAILED, cs_group_get_name (group), node);
  if (problem == NULL)
    {
      problem = cs_problem_set_add (set, CS_PROBLEM_STANDBY_FAILED, group->path, cs_group_get_name (group), node);
      problem->cause = cs_problem_set_find_outage (set, group);
      cs_problem_describe (problem, details,
                           resource->state == CS_RESOURCE_ONLINE && g_str_equal (cs_group_get_owner (group), node->id)
                             ? _ ("Group “%s” cannot restart on node “%s”")
                             : _ ("Group “%s” cannot start on node “%s”"),
                           problem->name, problem->node);
      cs_problem_offer_for (problem, CS_REMEDY_PROBE, resource->path, cs_resource_get_name (resource));
    }
  else if (strstr (problem->details, text) == NULL && strlen (problem->details) < 2000)
    {
      g_autofree char *before = problem->details;

      problem->details = g_strjoin ("; ", before, details, NULL);
    }
  offer_remedies (problem, resource, answer, CLUSTER_REVIEW_FOR_OBSTACLE);
  g_ptr_array_add (problem->related, g_strdup (resource->path));
}

static void
check_warnings (CsProblemSet *set, CsResource *resource, const GPtrArray *nodes, guint index)
{
  CsNode *node = nodes->pdata[index];
  const CsReviewAnswer *answer = cs_reviews_get (set->engine, resource, node);
  g_autofree char *text = join (answer, CLUSTER_REVIEW_WARNING);
  g_autofree char *shared = cs_reviews_find_shared_identity (set->engine, resource, nodes, index);
  CsProblem *problem;

  if (text != NULL)
    {
      problem = add (set, CS_PROBLEM_RESOURCE_AT_RISK, resource, node);
      cs_problem_describe (problem, text, _ ("Resource “%s” is at risk on node “%s”"), problem->name, problem->node);
      cs_problem_offer (problem, CS_REMEDY_PROBE);
      offer_remedies (problem, resource, answer, CLUSTER_REVIEW_FOR_WARNING);
    }
  if (shared != NULL)
    {
      problem = add (set, CS_PROBLEM_IDENTITY_SHARED, resource, node);
      cs_problem_describe (problem, shared, _ ("Resource “%s” cannot tell two nodes apart"), problem->name);
      cs_problem_offer (problem, CS_REMEDY_PROBE);
    }
}

/* Returns the changes that wait for a restart, and whether the cluster will do that restart. NULL if there are none. */
static char *
describe_pending (CsEngine *engine, CsResource *resource, CsNode *node, const CsReviewAnswer *answer)
{
  g_autofree char *pending = join (answer, CLUSTER_REVIEW_PENDING), *why = NULL;
  CsResource *part = pending != NULL ? cs_resource_get_part_on (resource, node->id) : NULL;

  if (part == NULL || !cs_upgrade_restart_is_planned (engine, part))
    return g_steal_pointer (&pending);
  why = cs_upgrade_restart_why_wait (engine, part);
  if (why == NULL)
    return g_strdup_printf (_ ("%s; the cluster is about to restart it"), pending);
  return g_strdup_printf (_ ("%s; the automatic restart waits, because %s"), pending, why);
}

static gboolean
would_reload_help (const CsReviewAnswer *answer)
{
  CsReviewItem item;

  for (gsize position = 0; cs_review_next (answer, &position, CLUSTER_REVIEW_PENDING, &item);)
    if (!g_str_equal (item.name, CLUSTER_REVIEW_RELOADABLE))
      return FALSE;
  return TRUE;
}

static void
check_running (CsProblemSet *set, CsResource *resource, CsNode *node, const CsReviewAnswer *answer)
{
  g_autofree char *pending = describe_pending (set->engine, resource, node, answer);
  const char *copy = cs_review_find (answer, CLUSTER_REVIEW_COPY);
  CsProblem *problem;

  if (pending != NULL)
    {
      problem = add (set, CS_PROBLEM_RESTART_PENDING, resource, node);
      cs_problem_describe (problem, pending,
                           would_reload_help (answer) ? _ ("A change of “%s” waits for its reload on node “%s”")
                                                      : _ ("A change of “%s” waits for its restart on node “%s”"),
                           problem->name, problem->node);
      cs_problem_offer (problem, would_reload_help (answer) ? CS_REMEDY_RELOAD : CS_REMEDY_RESTART);
    }
  if (copy != NULL && !cs_resource_is_maintained (resource)
      && cs_problem_set_find (set, CS_PROBLEM_STRAY_COPY, cs_resource_get_name (resource), node) == NULL)
    {
      problem = cs_find_add_stray_copy (set, resource, node, copy);
      g_ptr_array_add (problem->related, g_strdup (resource->group->path));
      cs_problem_offer (problem, CS_REMEDY_STOP_COPY);
      cs_problem_offer (problem, CS_REMEDY_IGNORE_COPY);
    }
}

/* There is one problem for each node, so it cannot depend on the groups that are being examined. */
static gboolean
has_old_code (CsEngine *engine, CsNode *node)
{
  const CsReviewer *reviewer = g_hash_table_lookup (engine->reviews->nodes, node->id);
  GHashTableIter iter;
  gpointer answer;

  if (reviewer == NULL || (!node->is_local && !node->is_up))
    return FALSE;
  g_hash_table_iter_init (&iter, reviewer->answers);
  while (g_hash_table_iter_next (&iter, NULL, &answer))
    if (cs_review_find (answer, CLUSTER_REVIEW_OLD_CODE) != NULL)
      return TRUE;
  return FALSE;
}

static void
check_node (CsProblemSet *set, CsNode *node)
{
  g_autofree char *disks = join (cs_reviews_get (set->engine, NULL, node), CLUSTER_REVIEW_WARNING);
  g_autofree char *ports = join (cs_reviews_get (set->engine, NULL, node), CLUSTER_REVIEW_OBSTACLE);
  CsProblem *problem;

  if (disks != NULL && cs_problem_set_find (set, CS_PROBLEM_DISK_FULL, cs_node_get_name (node), NULL) == NULL)
    cs_problem_describe (cs_problem_set_add_for_node (set, CS_PROBLEM_DISK_NEARLY_FULL, node), disks,
                         _ ("A disk of node “%s” is nearly full"), cs_node_get_name (node));
  if (ports != NULL)
    cs_problem_describe (cs_problem_set_add_for_node (set, CS_PROBLEM_PROBE_PORT_FAILED, node), ports,
                         _ ("Node “%s” cannot answer the probes of a load balancer"), cs_node_get_name (node));
  if (!has_old_code (set->engine, node))
    return;
  problem = cs_problem_set_add_for_node (set, CS_PROBLEM_MONITOR_OUTDATED, node);
  cs_problem_describe (problem,
                       _ ("Its resources get the fixes and the checks of the new version when they next start."),
                       _ ("A resource monitor on node “%s” still runs the code from before an upgrade"), problem->name);
  cs_problem_offer (problem, CS_REMEDY_DRAIN);
}

static void
check_resource (CsProblemSet *set, CsResource *resource, const GPtrArray *nodes)
{
  for (guint i = 0; i < nodes->len; i++)
    {
      const CsReviewAnswer *answer = cs_reviews_get (set->engine, resource, nodes->pdata[i]);

      if (answer == NULL)
        continue;
      check_running (set, resource, nodes->pdata[i], answer);
      if (!cs_probe_is_desired (resource))
        continue;
      check_obstacles (set, resource, nodes->pdata[i], answer);
      check_warnings (set, resource, nodes, i);
    }
}

void
cs_find_review_problems (CsProblemSet *set, const GPtrArray *groups)
{
  g_autoptr (GPtrArray) nodes = cs_model_list (set->engine->model, CS_OBJECT_NODE);

  if (!cs_reviews_exist (set->engine))
    return;
  for (guint i = 0; i < nodes->len; i++)
    check_node (set, nodes->pdata[i]);
  for (guint i = 0; i < groups->len; i++)
    for (guint j = 0; j < ((CsGroup *) groups->pdata[i])->resources->len; j++)
      check_resource (set, ((CsGroup *) groups->pdata[i])->resources->pdata[j], nodes);
}
