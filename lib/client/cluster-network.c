/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config.h"

#include "cluster-interface-info.h"
#include "cluster-network.h"
#include "cluster-object-private.h"

/**
 * ClusterNetwork:
 *
 * A network that nodes share.
 */
struct _ClusterNetwork
{
  ClusterObject parent_instance;
};

G_DEFINE_FINAL_TYPE (ClusterNetwork, cluster_network, CLUSTER_TYPE_OBJECT)

static void
cluster_network_class_init (ClusterNetworkClass *klass)
{
  cluster_object_class_set_interface (CLUSTER_OBJECT_CLASS (klass), &org_cluster_network_interface);
}

static void
cluster_network_init (ClusterNetwork *self)
{
}

/**
 * cluster_network_get_state:
 * @self: a network
 *
 * Gets the state.
 *
 * Returns: (transfer none) (nullable): a value such as `up` or `down`; valid until the main context runs again
 */
const char *
cluster_network_get_state (ClusterNetwork *self)
{
  g_return_val_if_fail (CLUSTER_IS_NETWORK (self), NULL);
  return cluster_object_peek_string (CLUSTER_OBJECT (self), "State");
}
