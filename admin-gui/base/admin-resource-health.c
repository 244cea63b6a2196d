/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-resource-health.h"
#include "admin-value.h"
#include "cluster-problem-list.h"

/* Reads the property Health of a resource. */

/* Returns: the entry of @node. It is empty if the node reports nothing. */
GVariant *
admin_resource_health_dup (ClusterObject *resource, ClusterObject *node)
{
  g_autoptr (GVariant) health = cluster_object_get_value (resource, "Health");

  for (gsize i = 0; health != NULL && i < g_variant_n_children (health); i++)
    {
      g_autoptr (GVariant) entry = g_variant_get_child_value (health, i);

      if (g_str_equal (cluster_problem_field (entry, "node"), cluster_object_get_path (node)))
        return g_steal_pointer (&entry);
    }
  return g_variant_ref_sink (g_variant_new ("a{sv}", NULL));
}

/* Returns: (transfer container) (element-type ClusterObject): the nodes that have an entry */
GPtrArray *
admin_resource_health_list_nodes (ClusterObject *resource)
{
  ClusterClient *client = cluster_object_get_client (resource);
  g_autoptr (GVariant) health = client != NULL ? cluster_object_get_value (resource, "Health") : NULL;
  GPtrArray *nodes = g_ptr_array_new ();

  for (gsize i = 0; health != NULL && i < g_variant_n_children (health); i++)
    {
      g_autoptr (GVariant) entry = g_variant_get_child_value (health, i);
      ClusterObject *node = cluster_client_get_object (client, cluster_problem_field (entry, "node"));

      if (node != NULL)
        g_ptr_array_add (nodes, node);
    }
  return nodes;
}

/* Returns: (nullable): why the resource serves no client according to @entry. As in the service, a check that has never
 * passed does not count, because it may be wrong. */
char *
admin_resource_health_dup_fault (GVariant *entry, gboolean is_check_proven)
{
  const char *check = cluster_problem_field (entry, "check"), *key, *message;
  g_autoptr (GVariantIter) degradations = NULL;

  if (is_check_proven && (g_str_equal (check, "failing") || g_str_equal (check, "failed")))
    return admin_value_flatten (
      g_strdup_printf (_ ("The health check fails: %s"), cluster_problem_field (entry, "check-message")));
  g_variant_lookup (entry, "degradations", "a(sss)", &degradations);
  while (degradations != NULL && g_variant_iter_next (degradations, "(&s&s&s)", &key, &message, NULL))
    if (g_str_equal (key, "outage") || g_str_equal (key, "memory-full"))
      return admin_value_flatten (g_strdup (message));
  return NULL;
}
