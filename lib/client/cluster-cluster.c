/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config.h"

#include "cluster-interface-info.h"
#include "cluster-cluster.h"
#include "cluster-node.h"
#include "cluster-object-private.h"

/**
 * ClusterCluster:
 *
 * The cluster as a whole, with its settings and cluster-wide operations.
 *
 * Get it with [method@Cluster.Client.get_cluster]. Call its methods, such as `Plan`, `Validate` or `Export`, with
 * [method@Cluster.Object.call_async] and [method@Cluster.Object.query_async].
 */
struct _ClusterCluster
{
  ClusterObject parent_instance;
};

G_DEFINE_FINAL_TYPE (ClusterCluster, cluster_cluster, CLUSTER_TYPE_OBJECT)

static void
cluster_cluster_class_init (ClusterClusterClass *klass)
{
  cluster_object_class_set_interface (CLUSTER_OBJECT_CLASS (klass), &org_cluster_cluster_interface);
}

static void
cluster_cluster_init (ClusterCluster *self)
{
}

/**
 * cluster_cluster_get_local_node:
 * @self: the cluster
 *
 * Gets the node that the client is connected to.
 *
 * Returns: (transfer none) (nullable): the node, or %NULL if that machine does not belong to a cluster
 */
ClusterNode *
cluster_cluster_get_local_node (ClusterCluster *self)
{
  g_return_val_if_fail (CLUSTER_IS_CLUSTER (self), NULL);
  return (ClusterNode *) cluster_object_peek_object (CLUSTER_OBJECT (self), "LocalNode", CLUSTER_TYPE_NODE);
}

/**
 * cluster_cluster_get_coordinator:
 * @self: the cluster
 *
 * Gets the coordinator, the node that orders changes.
 *
 * Returns: (transfer none) (nullable): the node, or %NULL if there is none
 */
ClusterNode *
cluster_cluster_get_coordinator (ClusterCluster *self)
{
  g_return_val_if_fail (CLUSTER_IS_CLUSTER (self), NULL);
  return (ClusterNode *) cluster_object_peek_object (CLUSTER_OBJECT (self), "Coordinator", CLUSTER_TYPE_NODE);
}
