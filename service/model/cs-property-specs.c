/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-model.h"

/* The service's view of cluster-property-table.h. */

/* clang-format off */
#define ROW(id, name, type, fallback, min, max, choices, unit, access, level, description) \
  { name, type, fallback, min, max, choices, unit, CS_PROPERTY_##access | (level) << CS_PROPERTY_LEVEL_SHIFT, description },
#define TABLE(ROWS) { ROWS (ROW) { NULL } }
/* clang-format on */

const ClusterPropertySpec cs_cluster_specs[] = TABLE (CLUSTER_CLUSTER_PROPERTIES);
const ClusterPropertySpec cs_node_specs[] = TABLE (CLUSTER_NODE_PROPERTIES);
const ClusterPropertySpec cs_group_specs[] = TABLE (CLUSTER_GROUP_PROPERTIES);
const ClusterPropertySpec cs_resource_specs[] = TABLE (CLUSTER_RESOURCE_PROPERTIES);
const ClusterPropertySpec cs_resource_type_specs[] = TABLE (CLUSTER_RESOURCE_TYPE_PROPERTIES);
const ClusterPropertySpec cs_network_specs[] = TABLE (CLUSTER_NETWORK_PROPERTIES);
const ClusterPropertySpec cs_network_interface_specs[] = TABLE (CLUSTER_NETWORK_INTERFACE_PROPERTIES);
const ClusterPropertySpec cs_fence_device_specs[] = TABLE (CLUSTER_FENCE_DEVICE_PROPERTIES);
const ClusterPropertySpec cs_alert_specs[] = TABLE (CLUSTER_ALERT_PROPERTIES);

const ClusterPropertySpec *const cs_common_specs[CS_N_OBJECT_KINDS] = {
  [CS_OBJECT_CLUSTER] = cs_cluster_specs,
  [CS_OBJECT_NODE] = cs_node_specs,
  [CS_OBJECT_GROUP] = cs_group_specs,
  [CS_OBJECT_RESOURCE] = cs_resource_specs,
  [CS_OBJECT_RESOURCE_TYPE] = cs_resource_type_specs,
  [CS_OBJECT_FENCE_DEVICE] = cs_fence_device_specs,
  [CS_OBJECT_ALERT] = cs_alert_specs,
  [CS_OBJECT_NETWORK] = cs_network_specs,
  [CS_OBJECT_NETWORK_INTERFACE] = cs_network_interface_specs,
};
