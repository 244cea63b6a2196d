/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cluster-resource-attributes.h"
#include "cluster-resource-health.h"
#include "volume-tool.h"
#include "volume-world.h"

/* The Resource API */

static gboolean
reach (Machine *m, GError **error)
{
  return world_pause (m, NULL, error) && (!m->is_isolated || volume_fail (error, CLUSTER_ERROR_NO_QUORUM, "no quorum"));
}

static gboolean
commit (const char *expected, const char *value, GError **error)
{
  if (g_strcmp0 (world.record, expected) != 0)
    return volume_fail (error, CLUSTER_ERROR_CONFLICT, "conflict");
  g_free (world.record);
  world.record = g_strdup (value);
  if (world.is_verbose)
    g_print ("%s\n", value);
  return TRUE;
}

void
fake_majority_deliver (Machine *m)
{
  if (m->late_value != NULL)
    commit (m->late_expected, m->late_value, NULL);
  g_clear_pointer (&m->late_expected, g_free);
  g_clear_pointer (&m->late_value, g_free);
}

gboolean
cluster_resource_get_attribute (ClusterResource *resource,
                                const char *node,
                                const char *name,
                                char **value,
                                GError **error)
{
  if (!reach (resource, error))
    return FALSE;
  *value = g_strdup (node != NULL ? world.record : "pool");
  return TRUE;
}

gboolean
cluster_resource_replace_attribute (ClusterResource *resource,
                                    const char *name,
                                    const char *expected,
                                    const char *value,
                                    GError **error)
{
  if (!reach (resource, error))
    return FALSE;
  if (!world.is_stormy || resource->late_value != NULL || !world_chance (20))
    return commit (expected, value, error);
  resource->late_expected = g_strdup (expected);
  resource->late_value = g_strdup (value);
  return volume_fail (error, CLUSTER_ERROR_IN_DOUBT, "timed out");
}

gboolean
cluster_resource_set_promotion_score (ClusterResource *resource,
                                      const char *node,
                                      int score,
                                      ClusterAttributeLifetime lifetime,
                                      GError **error)
{
  if (!reach (resource, error))
    return FALSE;
  resource->has_score = score > 0;
  return TRUE;
}

gboolean
cluster_resource_clear_promotion_score (ClusterResource *resource, const char *node, GError **error)
{
  return cluster_resource_set_promotion_score (resource, node, 0, CLUSTER_ATTRIBUTE_REBOOT, error);
}

const char *
cluster_resource_get_node_name (ClusterResource *resource)
{
  return resource->name;
}

const char *
cluster_resource_get_group_name (ClusterResource *resource)
{
  return "mail";
}

char *
cluster_resource_dup_string (ClusterResource *resource, const char *name)
{
  return g_strdup (g_str_equal (name, "Source") ? "n1" : "mail");
}

char **
cluster_resource_dup_strv (ClusterResource *resource, const char *name)
{
  return NULL;
}

gint64
cluster_resource_get_integer (ClusterResource *resource, const char *name)
{
  return 0;
}

char **
cluster_resource_dup_nodes (ClusterResource *resource, ClusterNodeSet set)
{
  g_autoptr (GStrvBuilder) nodes = g_strv_builder_new ();

  for (Machine *m = world.machines; m < world.machines + 2; m++)
    if (set == CLUSTER_NODES_PRIMARY ? m->is_promoted : m->instance != NULL)
      g_strv_builder_add (nodes, m->name);
  return g_strv_builder_end (nodes);
}

char *
cluster_resource_dup_node_address (ClusterResource *resource, const char *node)
{
  return g_str_equal (node, resource->name) || g_str_equal (node, PEER (resource)->name) ? g_strdup (node) : NULL;
}

void
cluster_resource_log (ClusterResource *resource, GLogLevelFlags level, const char *format, ...)
{
}

void
cluster_resource_signal_failure (ClusterResource *resource, const char *format, ...)
{
  resource->has_failed = TRUE;
}

void
cluster_resource_set_degraded (ClusterResource *resource, const char *key, const char *message, const char *control)
{
  if (message != NULL)
    g_hash_table_add (resource->degradations, (char *) key);
  else
    g_hash_table_remove (resource->degradations, key);
}

void
cluster_resource_set_degraded_with_remedy (ClusterResource *resource,
                                           const char *key,
                                           const char *message,
                                           GVariant *remedy)
{
  g_variant_unref (g_variant_ref_sink (remedy));
  cluster_resource_set_degraded (resource, key, message, NULL);
}

void
cluster_resource_set_figures (ClusterResource *resource, GVariant *figures)
{
  g_variant_unref (g_variant_ref_sink (figures));
}
