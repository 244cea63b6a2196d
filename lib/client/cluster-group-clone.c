/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config.h"

#include "cluster-client.h"
#include "cluster-group.h"
#include "cluster-node.h"
#include "cluster-outcome.h"

/* The methods of ClusterGroup for clones. A past state may have none of their properties. */

static GVariant *
get_typed (ClusterGroup *self, const char *name, const GVariantType *type)
{
  g_autoptr (GVariant) value = cluster_object_get_value (CLUSTER_OBJECT (self), name);

  return value != NULL && g_variant_is_of_type (value, type) ? g_steal_pointer (&value) : NULL;
}

static GPtrArray *
dup_nodes (ClusterGroup *self, const char *name)
{
  g_autoptr (GVariant) value = get_typed (self, name, G_VARIANT_TYPE_OBJECT_PATH_ARRAY);
  g_autofree const char **paths = value != NULL ? g_variant_get_objv (value, NULL) : NULL;
  ClusterClient *client = cluster_object_get_client (CLUSTER_OBJECT (self));
  GPtrArray *nodes = g_ptr_array_new_with_free_func (g_object_unref);

  for (guint i = 0; client != NULL && paths != NULL && paths[i] != NULL; i++)
    {
      ClusterObject *node = cluster_client_get_object (client, paths[i]);

      if (CLUSTER_IS_NODE (node))
        g_ptr_array_add (nodes, g_object_ref (node));
    }
  return nodes;
}

static GVariant *
new_arguments (ClusterNode *node)
{
  return g_variant_new ("(o)", node != NULL ? cluster_object_get_path (CLUSTER_OBJECT (node)) : "/");
}

/**
 * cluster_group_is_clone:
 * @self: a group
 *
 * A clone runs on several nodes at once.
 *
 * Returns: whether the group is a clone
 *
 * Since: 0.2
 */
gboolean
cluster_group_is_clone (ClusterGroup *self)
{
  g_autoptr (GVariant) value = NULL;

  g_return_val_if_fail (CLUSTER_IS_GROUP (self), FALSE);
  value = get_typed (self, "Clone", G_VARIANT_TYPE_BOOLEAN);
  return value != NULL && g_variant_get_boolean (value);
}

/**
 * cluster_group_get_primary_count:
 * @self: a group
 *
 * Gets the number of instances that the cluster promotes.
 *
 * Returns: the number, or 0 unless the group is a promotable clone
 *
 * Since: 0.2
 */
guint
cluster_group_get_primary_count (ClusterGroup *self)
{
  g_autoptr (GVariant) value = NULL;

  g_return_val_if_fail (CLUSTER_IS_GROUP (self), 0);
  value = get_typed (self, "PrimaryCount", G_VARIANT_TYPE_UINT32);
  return value != NULL ? g_variant_get_uint32 (value) : 0;
}

/**
 * cluster_group_dup_instances:
 * @self: a group
 *
 * Lists the nodes on which a clone is online.
 *
 * Returns: (transfer full) (element-type ClusterNode): the nodes; empty for other groups
 *
 * Since: 0.2
 */
GPtrArray *
cluster_group_dup_instances (ClusterGroup *self)
{
  g_return_val_if_fail (CLUSTER_IS_GROUP (self), NULL);
  return dup_nodes (self, "Instances");
}

/**
 * cluster_group_dup_primaries:
 * @self: a group
 *
 * Lists the nodes on which a clone is a primary.
 *
 * Returns: (transfer full) (element-type ClusterNode): the nodes; empty for other groups
 *
 * Since: 0.2
 */
GPtrArray *
cluster_group_dup_primaries (ClusterGroup *self)
{
  g_return_val_if_fail (CLUSTER_IS_GROUP (self), NULL);
  return dup_nodes (self, "Primaries");
}

/**
 * cluster_group_promote_async:
 * @self: a group
 * @node: (nullable): the new primary, or %NULL to let the cluster choose
 * @options: (nullable): an `a{sv}`: see [method@Cluster.Object.call_async]
 * @cancellable: (nullable): cancels the wait for the reply
 * @callback: called when the request is durable
 * @user_data: data for @callback
 *
 * Demotes the primary of a clone and promotes @node. @options is consumed if it is floating.
 *
 * Since: 0.2
 */
void
cluster_group_promote_async (ClusterGroup *self,
                             ClusterNode *node,
                             GVariant *options,
                             GCancellable *cancellable,
                             GAsyncReadyCallback callback,
                             gpointer user_data)
{
  g_return_if_fail (CLUSTER_IS_GROUP (self));
  cluster_object_call_async (CLUSTER_OBJECT (self), "Promote", new_arguments (node), options, cancellable, callback,
                             user_data);
}

/**
 * cluster_group_promote_finish:
 * @self: a group
 * @result: the result that was passed to the callback
 * @error: the errors of [method@Cluster.Object.call_finish]
 *
 * Finishes [method@Cluster.Group.promote_async].
 *
 * Returns: (transfer full): the outcome; wait for its job to learn the final result
 *
 * Since: 0.2
 */
ClusterOutcome *
cluster_group_promote_finish (ClusterGroup *self, GAsyncResult *result, GError **error)
{
  return cluster_object_call_finish (CLUSTER_OBJECT (self), result, error);
}

/**
 * cluster_group_promote_sync:
 * @self: a group
 * @node: (nullable): the new primary, or %NULL to let the cluster choose
 * @options: (nullable): an `a{sv}`: see [method@Cluster.Object.call_async]
 * @cancellable: (nullable): cancels the wait for the reply
 * @error: the errors of [method@Cluster.Object.call_finish]
 *
 * Demotes the primary of a clone and promotes @node. Blocks until the request is durable.
 *
 * Returns: (transfer full): the outcome; wait for its job to learn the final result
 *
 * Since: 0.2
 */
ClusterOutcome *
cluster_group_promote_sync (ClusterGroup *self,
                            ClusterNode *node,
                            GVariant *options,
                            GCancellable *cancellable,
                            GError **error)
{
  g_return_val_if_fail (CLUSTER_IS_GROUP (self), NULL);
  return cluster_object_call_sync (CLUSTER_OBJECT (self), "Promote", new_arguments (node), options, cancellable, error);
}
