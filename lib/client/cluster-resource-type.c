/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config.h"

#include "cluster-interface-info.h"
#include "cluster-object-private.h"
#include "cluster-resource-type.h"

/**
 * ClusterResourceType:
 *
 * A kind of resource, implemented by a module.
 */
struct _ClusterResourceType
{
  ClusterObject parent_instance;
};

G_DEFINE_FINAL_TYPE (ClusterResourceType, cluster_resource_type, CLUSTER_TYPE_OBJECT)

static void
cluster_resource_type_class_init (ClusterResourceTypeClass *klass)
{
  cluster_object_class_set_interface (CLUSTER_OBJECT_CLASS (klass), &org_cluster_resource_type_interface);
}

static void
cluster_resource_type_init (ClusterResourceType *self)
{
}

/**
 * cluster_resource_type_get_display_name:
 * @self: a resource type
 *
 * Gets the name to show to users.
 *
 * Returns: (transfer none) (nullable): the display name; valid until the main context runs again
 */
const char *
cluster_resource_type_get_display_name (ClusterResourceType *self)
{
  g_return_val_if_fail (CLUSTER_IS_RESOURCE_TYPE (self), NULL);
  return cluster_object_peek_string (CLUSTER_OBJECT (self), "DisplayName");
}
