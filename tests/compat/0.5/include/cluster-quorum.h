/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "cluster-client.h"

G_BEGIN_DECLS
#pragma GCC visibility push(default)

#define CLUSTER_TYPE_QUORUM (cluster_quorum_get_type ())
G_DECLARE_FINAL_TYPE (ClusterQuorum, cluster_quorum, CLUSTER, QUORUM, ClusterObject)

#pragma GCC visibility pop
G_END_DECLS
