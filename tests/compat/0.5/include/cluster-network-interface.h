/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "cluster-client.h"

G_BEGIN_DECLS
#pragma GCC visibility push(default)

typedef struct _ClusterNetwork ClusterNetwork;

#define CLUSTER_TYPE_NETWORK_INTERFACE (cluster_network_interface_get_type ())
G_DECLARE_FINAL_TYPE (ClusterNetworkInterface, cluster_network_interface, CLUSTER, NETWORK_INTERFACE, ClusterObject)

const char     *cluster_network_interface_get_state   (ClusterNetworkInterface *self);
ClusterNode    *cluster_network_interface_get_node    (ClusterNetworkInterface *self);
ClusterNetwork *cluster_network_interface_get_network (ClusterNetworkInterface *self);

#pragma GCC visibility pop
G_END_DECLS
