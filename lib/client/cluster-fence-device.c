/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config.h"

#include "cluster-interface-info.h"
#include "cluster-fence-device.h"
#include "cluster-object-private.h"

/**
 * ClusterFenceDevice:
 *
 * A device that fences failed nodes.
 */
struct _ClusterFenceDevice
{
  ClusterObject parent_instance;
};

G_DEFINE_FINAL_TYPE (ClusterFenceDevice, cluster_fence_device, CLUSTER_TYPE_OBJECT)

static void
cluster_fence_device_class_init (ClusterFenceDeviceClass *klass)
{
  cluster_object_class_set_interface (CLUSTER_OBJECT_CLASS (klass), &org_cluster_fence_device_interface);
}

static void
cluster_fence_device_init (ClusterFenceDevice *self)
{
}

/**
 * cluster_fence_device_get_state:
 * @self: a fence device
 *
 * Gets the state.
 *
 * Returns: (transfer none) (nullable): a value such as `ready` or `failed`; valid until the main context runs again
 */
const char *
cluster_fence_device_get_state (ClusterFenceDevice *self)
{
  g_return_val_if_fail (CLUSTER_IS_FENCE_DEVICE (self), NULL);
  return cluster_object_peek_string (CLUSTER_OBJECT (self), "State");
}
