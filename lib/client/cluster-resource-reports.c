/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config.h"

#include "cluster-resource-object.h"

static GVariant *
dup_health (ClusterResourceObject *self, ClusterNode *node, const char *key, const char *type)
{
  g_autoptr (GVariant) entries = cluster_object_get_value (CLUSTER_OBJECT (self), "Health");

  if (node == NULL)
    node = cluster_resource_object_get_owner (self);
  for (gsize i = 0; node != NULL && entries != NULL && i < g_variant_n_children (entries); i++)
    {
      g_autoptr (GVariant) entry = g_variant_get_child_value (entries, i);
      g_autoptr (GVariant) value = g_variant_lookup_value (entry, key, G_VARIANT_TYPE (type));
      const char *path;

      if (value != NULL && g_variant_lookup (entry, "node", "&o", &path)
          && g_str_equal (path, cluster_object_get_path (CLUSTER_OBJECT (node))))
        return g_steal_pointer (&value);
    }
  return g_variant_ref_sink (g_variant_new (type, NULL));
}

static char **
take_lines (GVariant *reply, GVariant **details)
{
  char **lines = NULL;

  if (reply == NULL)
    return NULL;
  g_variant_get (reply, "(^as@a{sv})", &lines, details);
  g_variant_unref (reply);
  return lines;
}

/**
 * cluster_resource_object_dup_figures:
 * @self: a resource
 * @node: (nullable): a node, or %NULL for the owner or the primary
 *
 * Gets the measurements that the resource's module reports on @node. A figure that is absent is unknown.
 *
 * Returns: (transfer full): an `a{sv}`, which may be empty
 *
 * Since: 0.3
 */
GVariant *
cluster_resource_object_dup_figures (ClusterResourceObject *self, ClusterNode *node)
{
  g_return_val_if_fail (CLUSTER_IS_RESOURCE_OBJECT (self), NULL);
  return dup_health (self, node, "figures", "a{sv}");
}

/**
 * cluster_resource_object_dup_degradations:
 * @self: a resource
 * @node: (nullable): a node, or %NULL for the owner or the primary
 *
 * Gets the conditions that need attention on @node. Each has a key, a message, and a control command that remedies it
 * or an empty string.
 *
 * Returns: (transfer full): an `a(sss)`, which may be empty
 *
 * Since: 0.3
 */
GVariant *
cluster_resource_object_dup_degradations (ClusterResourceObject *self, ClusterNode *node)
{
  g_return_val_if_fail (CLUSTER_IS_RESOURCE_OBJECT (self), NULL);
  return dup_health (self, node, "degradations", "a(sss)");
}

/**
 * cluster_resource_object_read_log_async:
 * @self: a resource
 * @options: (nullable): an `a{sv}` with `node`, `since`, `until`, `limit`, `cursor` or `failures`; consumed if it is
 * floating
 * @cancellable: (nullable): cancels the wait
 * @callback: called with the reply
 * @user_data: data for @callback
 *
 * Reads the output of the resource's unit, agent or process. See the D-Bus method `ReadLog`.
 *
 * Since: 0.3
 */
void
cluster_resource_object_read_log_async (ClusterResourceObject *self,
                                        GVariant *options,
                                        GCancellable *cancellable,
                                        GAsyncReadyCallback callback,
                                        gpointer user_data)
{
  g_return_if_fail (CLUSTER_IS_RESOURCE_OBJECT (self));
  cluster_object_query_async (CLUSTER_OBJECT (self), "ReadLog", NULL, options, cancellable, callback, user_data);
}

/**
 * cluster_resource_object_read_log_finish:
 * @self: a resource
 * @result: the result that was passed to the callback
 * @details: (out) (optional) (transfer full): an `a{sv}` with `node` and `cursor`, or with `failures`
 * @error: the errors of [method@Cluster.Object.query_finish]
 *
 * Finishes [method@Cluster.ResourceObject.read_log_async].
 *
 * Returns: (transfer full): the lines, oldest first
 *
 * Since: 0.3
 */
char **
cluster_resource_object_read_log_finish (ClusterResourceObject *self,
                                         GAsyncResult *result,
                                         GVariant **details,
                                         GError **error)
{
  g_return_val_if_fail (CLUSTER_IS_RESOURCE_OBJECT (self), NULL);
  return take_lines (cluster_object_query_finish (CLUSTER_OBJECT (self), result, error), details);
}

/**
 * cluster_resource_object_read_log_sync:
 * @self: a resource
 * @options: (nullable): an `a{sv}` with `node`, `since`, `until`, `limit`, `cursor` or `failures`; consumed if it is
 * floating
 * @details: (out) (optional) (transfer full): an `a{sv}` with `node` and `cursor`, or with `failures`
 * @cancellable: (nullable): cancels the wait
 * @error: the errors of [method@Cluster.Object.query_finish]
 *
 * Like [method@Cluster.ResourceObject.read_log_async], but blocks until the reply arrives.
 *
 * Returns: (transfer full): the lines, oldest first
 *
 * Since: 0.3
 */
char **
cluster_resource_object_read_log_sync (ClusterResourceObject *self,
                                       GVariant *options,
                                       GVariant **details,
                                       GCancellable *cancellable,
                                       GError **error)
{
  g_return_val_if_fail (CLUSTER_IS_RESOURCE_OBJECT (self), NULL);
  return take_lines (cluster_object_query_sync (CLUSTER_OBJECT (self), "ReadLog", NULL, options, cancellable, error),
                     details);
}

/**
 * cluster_resource_object_reload_async:
 * @self: a resource
 * @options: (nullable): an `a{sv}`: see [method@Cluster.Object.call_async]; consumed if it is floating
 * @cancellable: (nullable): cancels the wait for the reply
 * @callback: called when every running copy has reloaded
 * @user_data: data for @callback
 *
 * Tests the configuration and reloads the service wherever it runs. See the D-Bus method `Reload`.
 *
 * Since: 0.4
 */
void
cluster_resource_object_reload_async (ClusterResourceObject *self,
                                      GVariant *options,
                                      GCancellable *cancellable,
                                      GAsyncReadyCallback callback,
                                      gpointer user_data)
{
  g_return_if_fail (CLUSTER_IS_RESOURCE_OBJECT (self));
  cluster_object_call_async (CLUSTER_OBJECT (self), "Reload", NULL, options, cancellable, callback, user_data);
}

/**
 * cluster_resource_object_reload_finish:
 * @self: a resource
 * @result: the result that was passed to the callback
 * @error: the errors of [method@Cluster.Object.call_finish]
 *
 * Finishes [method@Cluster.ResourceObject.reload_async].
 *
 * Returns: (transfer full): the outcome, which has no job
 *
 * Since: 0.4
 */
ClusterOutcome *
cluster_resource_object_reload_finish (ClusterResourceObject *self, GAsyncResult *result, GError **error)
{
  return cluster_object_call_finish (CLUSTER_OBJECT (self), result, error);
}

/**
 * cluster_resource_object_reload_sync:
 * @self: a resource
 * @options: (nullable): an `a{sv}`: see [method@Cluster.Object.call_async]; consumed if it is floating
 * @cancellable: (nullable): cancels the wait for the reply
 * @error: the errors of [method@Cluster.Object.call_finish]
 *
 * Like [method@Cluster.ResourceObject.reload_async], but blocks until the reply arrives.
 *
 * Returns: (transfer full): the outcome, which has no job
 *
 * Since: 0.4
 */
ClusterOutcome *
cluster_resource_object_reload_sync (ClusterResourceObject *self,
                                     GVariant *options,
                                     GCancellable *cancellable,
                                     GError **error)
{
  g_return_val_if_fail (CLUSTER_IS_RESOURCE_OBJECT (self), NULL);
  return cluster_object_call_sync (CLUSTER_OBJECT (self), "Reload", NULL, options, cancellable, error);
}
