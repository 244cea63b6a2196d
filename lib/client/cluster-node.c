/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config.h"

#include "cluster-interface-info.h"
#include "cluster-node.h"
#include "cluster-object-private.h"

/**
 * ClusterNode:
 *
 * A machine in the cluster.
 */
struct _ClusterNode
{
  ClusterObject parent_instance;
};

G_DEFINE_FINAL_TYPE (ClusterNode, cluster_node, CLUSTER_TYPE_OBJECT)

static void
cluster_node_class_init (ClusterNodeClass *klass)
{
  cluster_object_class_set_interface (CLUSTER_OBJECT_CLASS (klass), &org_cluster_node_interface);
}

static void
cluster_node_init (ClusterNode *self)
{
}

/**
 * cluster_node_get_state:
 * @self: a node
 *
 * Gets the state.
 *
 * Returns: (transfer none) (nullable): `up`, `down`, `paused`, `stopped`, `joining` or `unclean`; valid until the main context runs again
 */
const char *
cluster_node_get_state (ClusterNode *self)
{
  g_return_val_if_fail (CLUSTER_IS_NODE (self), NULL);
  return cluster_object_peek_string (CLUSTER_OBJECT (self), "State");
}

/**
 * cluster_node_pause_async:
 * @self: a node
 * @options: (nullable): an `a{sv}`: see [method@Cluster.Object.call_async]
 * @cancellable: (nullable): cancels the wait for the reply
 * @callback: called when the request is durable
 * @user_data: data for @callback
 *
 * Pauses the node, so that it accepts no more groups. The option `drain` (b) also moves its groups away. @options
 * is consumed if it is floating.
 */
void
cluster_node_pause_async (ClusterNode         *self,
                          GVariant            *options,
                          GCancellable        *cancellable,
                          GAsyncReadyCallback  callback,
                          gpointer             user_data)
{
  g_return_if_fail (CLUSTER_IS_NODE (self));
  cluster_object_call_async (CLUSTER_OBJECT (self), "Pause", NULL, options, cancellable, callback, user_data);
}

/**
 * cluster_node_pause_finish:
 * @self: a node
 * @result: the result that was passed to the callback
 * @error: the errors of [method@Cluster.Object.call_finish]
 *
 * Finishes [method@Cluster.Node.pause_async].
 *
 * Returns: (transfer full): the outcome; wait for its job to learn the final result
 */
ClusterOutcome *
cluster_node_pause_finish (ClusterNode   *self,
                           GAsyncResult  *result,
                           GError       **error)
{
  return cluster_object_call_finish (CLUSTER_OBJECT (self), result, error);
}

/**
 * cluster_node_pause_sync:
 * @self: a node
 * @options: (nullable): an `a{sv}`: see [method@Cluster.Object.call_async]
 * @cancellable: (nullable): cancels the wait for the reply
 * @error: the errors of [method@Cluster.Object.call_finish]
 *
 * Pauses the node, and blocks until the request is durable. The option `drain` (b) also moves its groups away.
 *
 * Returns: (transfer full): the outcome; wait for its job to learn the final result
 */
ClusterOutcome *
cluster_node_pause_sync (ClusterNode   *self,
                         GVariant      *options,
                         GCancellable  *cancellable,
                         GError       **error)
{
  g_return_val_if_fail (CLUSTER_IS_NODE (self), NULL);
  return cluster_object_call_sync (CLUSTER_OBJECT (self), "Pause", NULL, options, cancellable, error);
}

/**
 * cluster_node_resume_async:
 * @self: a node
 * @options: (nullable): an `a{sv}`: see [method@Cluster.Object.call_async]
 * @cancellable: (nullable): cancels the wait for the reply
 * @callback: called when the request is durable
 * @user_data: data for @callback
 *
 * Resumes a paused node. @options is consumed if it is floating.
 */
void
cluster_node_resume_async (ClusterNode         *self,
                           GVariant            *options,
                           GCancellable        *cancellable,
                           GAsyncReadyCallback  callback,
                           gpointer             user_data)
{
  g_return_if_fail (CLUSTER_IS_NODE (self));
  cluster_object_call_async (CLUSTER_OBJECT (self), "Resume", NULL, options, cancellable, callback, user_data);
}

/**
 * cluster_node_resume_finish:
 * @self: a node
 * @result: the result that was passed to the callback
 * @error: the errors of [method@Cluster.Object.call_finish]
 *
 * Finishes [method@Cluster.Node.resume_async].
 *
 * Returns: (transfer full): the outcome; wait for its job to learn the final result
 */
ClusterOutcome *
cluster_node_resume_finish (ClusterNode   *self,
                            GAsyncResult  *result,
                            GError       **error)
{
  return cluster_object_call_finish (CLUSTER_OBJECT (self), result, error);
}

/**
 * cluster_node_resume_sync:
 * @self: a node
 * @options: (nullable): an `a{sv}`: see [method@Cluster.Object.call_async]
 * @cancellable: (nullable): cancels the wait for the reply
 * @error: the errors of [method@Cluster.Object.call_finish]
 *
 * Resumes a paused node, and blocks until the request is durable.
 *
 * Returns: (transfer full): the outcome; wait for its job to learn the final result
 */
ClusterOutcome *
cluster_node_resume_sync (ClusterNode   *self,
                          GVariant      *options,
                          GCancellable  *cancellable,
                          GError       **error)
{
  g_return_val_if_fail (CLUSTER_IS_NODE (self), NULL);
  return cluster_object_call_sync (CLUSTER_OBJECT (self), "Resume", NULL, options, cancellable, error);
}
