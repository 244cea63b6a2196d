/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "cluster-client.h"

G_BEGIN_DECLS
#pragma GCC visibility push(default)

#define CLUSTER_TYPE_CLUSTER (cluster_cluster_get_type ())
G_DECLARE_FINAL_TYPE (ClusterCluster, cluster_cluster, CLUSTER, CLUSTER, ClusterObject)

ClusterNode *cluster_cluster_get_local_node  (ClusterCluster *self);
ClusterNode *cluster_cluster_get_coordinator (ClusterCluster *self);

#pragma GCC visibility pop
G_END_DECLS
