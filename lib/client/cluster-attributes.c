/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-attributes.h"
#include "cluster-error.h"

/**
 * cluster_cluster_set_attribute_sync:
 * @self: the cluster
 * @node: (nullable): the name of a node, or %NULL for a cluster-wide value
 * @name: the attribute
 * @value: (nullable): its value, or %NULL to delete it
 * @options: (nullable): an `a{sv}` with the common options, `lifetime` and `delay-ms`; consumed if it is floating
 * @cancellable: (nullable): cancels the wait for the reply
 * @error: the errors of [method@Cluster.Object.call_finish]
 *
 * Sets or deletes a node attribute, and blocks until the change is durable. To avoid blocking, call `SetAttribute` or
 * `DeleteAttribute` with [method@Cluster.Object.call_async].
 *
 * Returns: (transfer full): the outcome
 *
 * Since: 0.2
 */
ClusterOutcome *
cluster_cluster_set_attribute_sync (ClusterCluster *self,
                                    const char *node,
                                    const char *name,
                                    const char *value,
                                    GVariant *options,
                                    GCancellable *cancellable,
                                    GError **error)
{
  g_return_val_if_fail (CLUSTER_IS_CLUSTER (self) && name != NULL, NULL);
  node = node != NULL ? node : "";
  if (value == NULL)
    return cluster_object_call_sync (CLUSTER_OBJECT (self), "DeleteAttribute", g_variant_new ("(ss)", node, name),
                                     options, cancellable, error);
  return cluster_object_call_sync (CLUSTER_OBJECT (self), "SetAttribute", g_variant_new ("(sss)", node, name, value),
                                   options, cancellable, error);
}

/**
 * cluster_cluster_get_attribute_sync:
 * @self: the cluster
 * @node: (nullable): the name of a node, or %NULL for a cluster-wide value
 * @name: the attribute
 * @cancellable: (nullable): cancels the wait for the reply
 * @error: %CLUSTER_ERROR_NOT_FOUND if the node does not exist or the attribute is not set
 *
 * Reads one node attribute, and blocks until the service has answered.
 *
 * Returns: (transfer full): its value
 *
 * Since: 0.2
 */
char *
cluster_cluster_get_attribute_sync (ClusterCluster *self,
                                    const char *node,
                                    const char *name,
                                    GCancellable *cancellable,
                                    GError **error)
{
  g_autoptr (GVariant) items = NULL, item = NULL;
  char *value = NULL;

  g_return_val_if_fail (CLUSTER_IS_CLUSTER (self) && name != NULL, NULL);
  items = cluster_cluster_list_attributes_sync (
    self, g_variant_new_parsed ("{'node': <%s>, 'name': <%s>}", node != NULL ? node : "", name), cancellable, error);
  if (items == NULL)
    return NULL;
  item = g_variant_n_children (items) > 0 ? g_variant_get_child_value (items, 0) : NULL;
  if (item == NULL || !g_variant_lookup (item, "value", "s", &value))
    g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_NOT_FOUND, _ ("Attribute “%s” is not set"), name);
  return value;
}

/**
 * cluster_cluster_list_attributes_sync:
 * @self: the cluster
 * @options: (nullable): an `a{sv}` that selects a `node` or a `name`; consumed if it is floating
 * @cancellable: (nullable): cancels the wait for the reply
 * @error: the errors of [method@Cluster.Object.query_finish]
 *
 * Lists node attributes, and blocks until the service has answered.
 *
 * Returns: (transfer full): an `aa{sv}` with the keys `node`, `name`, `value`, `lifetime`, `configured` and `effective`
 *
 * Since: 0.2
 */
GVariant *
cluster_cluster_list_attributes_sync (ClusterCluster *self,
                                      GVariant *options,
                                      GCancellable *cancellable,
                                      GError **error)
{
  g_autoptr (GVariant) reply = NULL;

  g_return_val_if_fail (CLUSTER_IS_CLUSTER (self), NULL);
  reply = cluster_object_query_sync (CLUSTER_OBJECT (self), "ListAttributes", NULL, options, cancellable, error);
  return reply != NULL ? g_variant_get_child_value (reply, 0) : NULL;
}
