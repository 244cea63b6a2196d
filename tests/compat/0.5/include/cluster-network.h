/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "cluster-client.h"

G_BEGIN_DECLS
#pragma GCC visibility push(default)

#define CLUSTER_TYPE_NETWORK (cluster_network_get_type ())
G_DECLARE_FINAL_TYPE (ClusterNetwork, cluster_network, CLUSTER, NETWORK, ClusterObject)

const char *cluster_network_get_state (ClusterNetwork *self);

#pragma GCC visibility pop
G_END_DECLS
