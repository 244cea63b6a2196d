/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "cluster-client.h"

G_BEGIN_DECLS
#pragma GCC visibility push(default)

#define CLUSTER_TYPE_RESOURCE_TYPE (cluster_resource_type_get_type ())
G_DECLARE_FINAL_TYPE (ClusterResourceType, cluster_resource_type, CLUSTER, RESOURCE_TYPE, ClusterObject)

const char *cluster_resource_type_get_display_name (ClusterResourceType *self);

#pragma GCC visibility pop
G_END_DECLS
