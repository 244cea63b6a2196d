/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "cluster-client.h"

G_BEGIN_DECLS
#pragma GCC visibility push(default)

#define CLUSTER_TYPE_FENCE_DEVICE (cluster_fence_device_get_type ())
G_DECLARE_FINAL_TYPE (ClusterFenceDevice, cluster_fence_device, CLUSTER, FENCE_DEVICE, ClusterObject)

const char *cluster_fence_device_get_state (ClusterFenceDevice *self);

#pragma GCC visibility pop
G_END_DECLS
