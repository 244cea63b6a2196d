/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config.h"

#include "cluster-interface-info.h"
#include "cluster-network-interface.h"
#include "cluster-network.h"
#include "cluster-node.h"
#include "cluster-object-private.h"

/**
 * ClusterNetworkInterface:
 *
 * A node's connection to a network.
 */
struct _ClusterNetworkInterface
{
  ClusterObject parent_instance;
};

G_DEFINE_FINAL_TYPE (ClusterNetworkInterface, cluster_network_interface, CLUSTER_TYPE_OBJECT)

static void
cluster_network_interface_class_init (ClusterNetworkInterfaceClass *klass)
{
  cluster_object_class_set_interface (CLUSTER_OBJECT_CLASS (klass), &org_cluster_network_interface_interface);
}

static void
cluster_network_interface_init (ClusterNetworkInterface *self)
{
}

/**
 * cluster_network_interface_get_state:
 * @self: a network interface
 *
 * Gets the state.
 *
 * Returns: (transfer none) (nullable): a value such as `up` or `failed`; valid until the main context runs again
 */
const char *
cluster_network_interface_get_state (ClusterNetworkInterface *self)
{
  g_return_val_if_fail (CLUSTER_IS_NETWORK_INTERFACE (self), NULL);
  return cluster_object_peek_string (CLUSTER_OBJECT (self), "State");
}

/**
 * cluster_network_interface_get_node:
 * @self: a network interface
 *
 * Gets the node that has the interface.
 *
 * Returns: (transfer none) (nullable): the node
 */
ClusterNode *
cluster_network_interface_get_node (ClusterNetworkInterface *self)
{
  g_return_val_if_fail (CLUSTER_IS_NETWORK_INTERFACE (self), NULL);
  return (ClusterNode *) cluster_object_peek_object (CLUSTER_OBJECT (self), "Node", CLUSTER_TYPE_NODE);
}

/**
 * cluster_network_interface_get_network:
 * @self: a network interface
 *
 * Gets the network that the interface belongs to.
 *
 * Returns: (transfer none) (nullable): the network
 */
ClusterNetwork *
cluster_network_interface_get_network (ClusterNetworkInterface *self)
{
  g_return_val_if_fail (CLUSTER_IS_NETWORK_INTERFACE (self), NULL);
  return (ClusterNetwork *) cluster_object_peek_object (CLUSTER_OBJECT (self), "Network", CLUSTER_TYPE_NETWORK);
}
