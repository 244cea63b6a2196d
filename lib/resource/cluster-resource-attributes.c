/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-error.h"
#include "cluster-resource-attributes.h"
#include "cluster-resource-private.h"

/* Consumes @arguments and @options. Returns: (transfer full) (nullable): the out arguments */
static GVariant *
ask (ClusterResource *resource, const char *method, GVariant *arguments, GVariantDict *options, GError **error)
{
  g_autoptr (GVariant) owned_arguments = g_variant_ref_sink (arguments), owned_options = NULL;
  g_autoptr (GCancellable) cancellable = NULL;

  g_variant_dict_insert (options, "linearizable", "b", TRUE);
  owned_options = g_variant_ref_sink (g_variant_dict_end (options));
  if (resource->ask == NULL)
    {
      g_set_error_literal (error, CLUSTER_ERROR, CLUSTER_ERROR_NOT_READY, _ ("the cluster service is not running"));
      return NULL;
    }
  g_mutex_lock (&resource->lock);
  g_set_object (&cancellable, resource->cancellable);
  g_mutex_unlock (&resource->lock);
  return resource->ask (resource->ask_data, method, owned_arguments, owned_options, cancellable, error);
}

static gboolean
check_text (const char *text, GError **error)
{
  if (text == NULL || g_utf8_validate (text, -1, NULL))
    return TRUE;
  g_set_error_literal (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT,
                       _ ("the name and the value of an attribute must be valid UTF-8"));
  return FALSE;
}

/**
 * cluster_resource_set_attribute:
 * @resource: a resource
 * @node: (nullable): the node whose attribute is set
 * @name: the attribute
 * @value: (nullable): one line of at most 1024 bytes; %NULL or "" deletes the attribute
 * @lifetime: how long the value is kept
 * @error: return location for an error
 *
 * Returns when a majority of the nodes has stored the value. Repeating the current value writes nothing.
 *
 * Returns: whether the attribute has the value now
 *
 * Since: 0.2
 */
gboolean
cluster_resource_set_attribute (ClusterResource *resource,
                                const char *node,
                                const char *name,
                                const char *value,
                                ClusterAttributeLifetime lifetime,
                                GError **error)
{
  static const char *const lifetimes[] = { "permanent", "reboot", "private" };
  g_autoptr (GVariant) reply = NULL;
  GVariantDict options;

  g_return_val_if_fail (resource != NULL && name != NULL && lifetime < G_N_ELEMENTS (lifetimes), FALSE);
  if (!check_text (node, error) || !check_text (name, error) || !check_text (value, error))
    return FALSE;
  node = node != NULL ? node : cluster_resource_get_node_name (resource);
  value = value != NULL ? value : "";
  g_variant_dict_init (&options, NULL);
  g_variant_dict_insert (&options, "state", "b", TRUE);
  if (*node != '\0' && *value != '\0')
    g_variant_dict_insert (&options, "lifetime", "s", lifetimes[lifetime]);
  reply = ask (resource, "SetAttribute", g_variant_new ("(sss)", node, name, value), &options, error);
  return reply != NULL;
}

/**
 * cluster_resource_replace_attribute:
 * @resource: a resource
 * @name: a cluster-wide attribute
 * @expected: (nullable): the value that it must have; %NULL or "" if it must not be set
 * @value: (nullable): as for cluster_resource_set_attribute()
 * @error: return location for an error
 *
 * Compares and sets in one step. Fails with %CLUSTER_ERROR_CONFLICT if the attribute has another value.
 *
 * Returns: whether the attribute has the value now
 *
 * Since: 0.4
 */
gboolean
cluster_resource_replace_attribute (ClusterResource *resource,
                                    const char *name,
                                    const char *expected,
                                    const char *value,
                                    GError **error)
{
  g_autoptr (GVariant) reply = NULL;
  GVariantDict options;

  g_return_val_if_fail (resource != NULL && name != NULL, FALSE);
  if (!check_text (name, error) || !check_text (expected, error) || !check_text (value, error))
    return FALSE;
  g_variant_dict_init (&options, NULL);
  g_variant_dict_insert (&options, "state", "b", TRUE);
  g_variant_dict_insert (&options, "expected", "s", expected != NULL ? expected : "");
  reply = ask (resource, "SetAttribute",
               g_variant_new ("(sss)", CLUSTER_ATTRIBUTE_CLUSTER, name, value != NULL ? value : ""), &options, error);
  return reply != NULL;
}

/* Returns: (transfer full) (nullable): node name -> value, for @node or, if it is %NULL, for the cluster and all nodes
 */
static GHashTable *
list (ClusterResource *resource, const char *node, const char *name, GError **error)
{
  g_autoptr (GVariant) reply = NULL, items = NULL;
  GVariantDict options;
  GHashTable *values;

  if (!check_text (node, error) || !check_text (name, error))
    return NULL;
  g_variant_dict_init (&options, NULL);
  g_variant_dict_insert (&options, "name", "s", name);
  if (node != NULL)
    g_variant_dict_insert (&options, "node", "s", node);
  reply = ask (resource, "ListAttributes", g_variant_new ("()"), &options, error);
  if (reply == NULL)
    return NULL;
  items = g_variant_get_child_value (reply, 0);
  values = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, g_free);
  for (gsize i = 0; i < g_variant_n_children (items); i++)
    {
      g_autoptr (GVariant) item = g_variant_get_child_value (items, i);
      const char *owner, *value;

      if (g_variant_lookup (item, "node", "&s", &owner) && g_variant_lookup (item, "value", "&s", &value))
        g_hash_table_insert (values, g_strdup (owner), g_strdup (value));
    }
  return values;
}

/**
 * cluster_resource_get_attribute:
 * @resource: a resource
 * @node: (nullable): the node whose attribute is read
 * @name: the attribute
 * @value: (out) (transfer full) (nullable): its value, or %NULL if it is not set
 * @error: return location for an error
 *
 * Returns: whether the cluster answered
 *
 * Since: 0.2
 */
gboolean
cluster_resource_get_attribute (ClusterResource *resource,
                                const char *node,
                                const char *name,
                                char **value,
                                GError **error)
{
  g_autoptr (GHashTable) values = NULL;

  g_return_val_if_fail (resource != NULL && name != NULL && value != NULL, FALSE);
  node = node != NULL ? node : cluster_resource_get_node_name (resource);
  values = list (resource, node, name, error);
  *value = values != NULL ? g_strdup (g_hash_table_lookup (values, node)) : NULL;
  return values != NULL;
}

/**
 * cluster_resource_list_attribute:
 * @resource: a resource
 * @name: the attribute
 * @error: return location for an error
 *
 * Reads one attribute of all nodes at the same moment.
 *
 * Returns: (transfer full) (nullable) (element-type utf8 utf8): the value for each node that has one, by node name
 *
 * Since: 0.2
 */
GHashTable *
cluster_resource_list_attribute (ClusterResource *resource, const char *name, GError **error)
{
  GHashTable *values;

  g_return_val_if_fail (resource != NULL && name != NULL, NULL);
  values = list (resource, NULL, name, error);
  if (values != NULL)
    g_hash_table_remove (values, CLUSTER_ATTRIBUTE_CLUSTER);
  return values;
}

static gboolean
write_score (ClusterResource *resource,
             const char *node,
             const char *value,
             ClusterAttributeLifetime lifetime,
             GError **error)
{
  g_autofree char *name = g_strconcat ("master-", cluster_resource_get_name (resource), NULL);

  return cluster_resource_set_attribute (resource, node, name, value, lifetime, error);
}

/**
 * cluster_resource_set_promotion_score:
 * @resource: a promotable resource
 * @node: (nullable): the node of the instance
 * @score: the instance with the highest score is promoted, and one with a negative score never is
 * @lifetime: %CLUSTER_ATTRIBUTE_PERMANENT or %CLUSTER_ATTRIBUTE_REBOOT
 * @error: return location for an error
 *
 * Sets the attribute `master-NAME`, where NAME is the name of the resource.
 *
 * Returns: whether the instance has the score now
 *
 * Since: 0.2
 */
gboolean
cluster_resource_set_promotion_score (ClusterResource *resource,
                                      const char *node,
                                      int score,
                                      ClusterAttributeLifetime lifetime,
                                      GError **error)
{
  g_autofree char *value = g_strdup_printf ("%d", CLAMP (score, -CLUSTER_SCORE_INFINITY, CLUSTER_SCORE_INFINITY));

  return write_score (resource, node, value, lifetime, error);
}

/**
 * cluster_resource_clear_promotion_score:
 * @resource: a promotable resource
 * @node: (nullable): the node of the instance
 * @error: return location for an error
 *
 * Deletes the score, so that the instance is not promoted.
 *
 * Returns: whether the instance has no score now
 *
 * Since: 0.2
 */
gboolean
cluster_resource_clear_promotion_score (ClusterResource *resource, const char *node, GError **error)
{
  return write_score (resource, node, NULL, CLUSTER_ATTRIBUTE_PERMANENT, error);
}

/**
 * cluster_resource_set_demands:
 * @resource: a resource
 * @demands: a list such as `memory=2048,cpu=2`, with memory in MiB. 0 removes an entry, and other entries are kept
 * @error: return location for an error
 *
 * Reports the capacity that the resource needs. Call it in the probe, so that the first start is placed correctly. It
 * blocks until a majority of the nodes has stored the values. Repeating the current values writes nothing.
 *
 * Returns: whether the values are stored
 *
 * Since: 0.3
 */
gboolean
cluster_resource_set_demands (ClusterResource *resource, const char *demands, GError **error)
{
  g_autoptr (GVariant) reply = NULL;
  GVariantDict options;

  g_return_val_if_fail (resource != NULL && demands != NULL && g_utf8_validate (demands, -1, NULL), FALSE);
  g_variant_dict_init (&options, NULL);
  reply = ask (resource, "ReportDemands", g_variant_new ("(ss)", cluster_resource_get_name (resource), demands),
               &options, error);
  return reply != NULL;
}
