/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "admin-remedy-list.h"
#include "cluster-problem-list.h"
#include "cluster-remedy.h"

/* Chooses the remedies that a problem offers, and the one to recommend. */

static gboolean
has_field (GVariant *remedy, const char *key, const char *value)
{
  return g_str_equal (cluster_problem_field (remedy, key), value);
}

/* Returns the name of the node whose log explains @problem, or an empty string. */
char *
admin_remedy_list_dup_log_node (ClusterProblem *problem)
{
  GVariant *remedies = cluster_problem_get_remedies (problem);
  g_autofree const char **nodes = NULL;

  for (gsize i = 0; i < g_variant_n_children (remedies); i++)
    {
      g_autoptr (GVariant) remedy = g_variant_get_child_value (remedies, i);

      if (has_field (remedy, "action", "log") && !has_field (remedy, "node", ""))
        return g_strdup (cluster_problem_field (remedy, "node"));
    }
  if (g_variant_lookup (cluster_problem_get_fields (problem), "nodes", "^a&s", &nodes) && nodes[0] != NULL)
    return g_strdup (nodes[0]);
  return g_strdup (cluster_problem_get_node (problem));
}

/* Moves the first remedy with this field to the front. */
static void
recommend (GPtrArray *remedies, const char *key, const char *value)
{
  for (guint i = 0; i < remedies->len; i++)
    if (has_field (remedies->pdata[i], key, value))
      {
        g_ptr_array_insert (remedies, 0, g_ptr_array_steal_index (remedies, i));
        return;
      }
}

static GVariant *
new_log_remedy (ClusterObject *resource, const char *node)
{
  return g_variant_ref_sink (
    cluster_remedy_to_variant (&(ClusterRemedy){ "log", cluster_object_get_path (resource), node }));
}

/* The remedy `use-copy` becomes a control for the node that it names, or for each node that has a copy. */
static void
offer_copies (GPtrArray *remedies, ClusterClient *client, GVariant *remedy)
{
  ClusterRemedy use = { "control", cluster_problem_field (remedy, "object"), cluster_problem_field (remedy, "node"),
                        .command = cluster_problem_field (remedy, "command"), .control = "use" };
  ClusterObject *volume = cluster_client_get_object (client, use.object);
  g_autoptr (GVariant) reports = volume != NULL ? cluster_object_get_value (volume, "Health") : NULL;

  if (*use.node != '\0')
    {
      g_ptr_array_add (remedies, g_variant_ref_sink (cluster_remedy_to_variant (&use)));
      return;
    }
  for (gsize i = 0; reports != NULL && i < g_variant_n_children (reports); i++)
    {
      g_autoptr (GVariant) report = g_variant_get_child_value (reports, i);
      ClusterObject *holder = cluster_client_get_object (client, cluster_problem_field (report, "node"));

      if (holder == NULL)
        continue;
      use.node = cluster_object_get_name (holder);
      g_ptr_array_add (remedies, g_variant_ref_sink (cluster_remedy_to_variant (&use)));
    }
}

/*
 * Returns: (element-type GVariant): the remedies of @problem, which is about @object. The recommended one is first.
 * @failure (nullable) is the resource whose failure on @node has caused the problem.
 */
GPtrArray *
admin_remedy_list (ClusterProblem *problem, ClusterObject *object, ClusterObject *failure, const char *node)
{
  GPtrArray *remedies = g_ptr_array_new_with_free_func ((GDestroyNotify) g_variant_unref);
  ClusterObject *logger = failure == NULL && CLUSTER_IS_RESOURCE_OBJECT (object) ? object : failure;
  g_autofree char *log_node = failure != NULL ? g_strdup (node) : admin_remedy_list_dup_log_node (problem);
  const char *kind = cluster_problem_get_kind (problem);
  GVariant *offered = cluster_problem_get_remedies (problem);
  gboolean lacks_log = logger != NULL, only_explains;

  for (gsize i = 0; i < g_variant_n_children (offered); i++)
    {
      g_autoptr (GVariant) remedy = g_variant_get_child_value (offered, i);
      gboolean is_log = logger != NULL && has_field (remedy, "action", "log");

      /* Which copy to promote depends on their positions, so the card has a button on each. */
      if (g_str_equal (kind, "no-primary") && has_field (remedy, "control", "force-promote"))
        continue;
      if (has_field (remedy, "action", "use-copy"))
        offer_copies (remedies, cluster_object_get_client (object), remedy);
      else if (!is_log || lacks_log)
        g_ptr_array_add (remedies, is_log ? new_log_remedy (logger, log_node) : g_steal_pointer (&remedy));
      lacks_log = lacks_log && !is_log;
    }
  only_explains = remedies->len == 0 || has_field (remedies->pdata[0], "action", "explain");
  if (lacks_log)
    g_ptr_array_add (remedies, new_log_remedy (logger, log_node));
  if (only_explains && logger != NULL)
    recommend (remedies, "action", "log");
  /* Of a module's remedies, only these never lose data. */
  if (only_explains || has_field (remedies->pdata[0], "action", "probe"))
    {
      recommend (remedies, "action", "add-directory");
      recommend (remedies, "action", "grow-volume");
      recommend (remedies, "action", "replace-copy");
    }
  /* Accepting the cluster's version changes no file, so its plan would not show the changes that are given up. */
  if (g_str_equal (kind, "checkpoint-replaced"))
    recommend (remedies, "action", "diff");
  return remedies;
}
