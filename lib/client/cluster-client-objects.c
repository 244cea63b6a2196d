/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config.h"

#include "cluster.h"
#include "cluster-client-private.h"

/* What a client knows, by kind, path and name. Nothing here waits. */

/**
 * cluster_client_get_cluster:
 * @self: a client
 *
 * Gets the object that represents the whole cluster.
 *
 * Returns: (transfer none) (nullable): the object, or %NULL while the service does not export it
 */
ClusterCluster *
cluster_client_get_cluster (ClusterClient *self)
{
  g_return_val_if_fail (CLUSTER_IS_CLIENT (self), NULL);
  return (ClusterCluster *) cluster_store_get_only (self->store, CLUSTER_KIND_CLUSTER);
}

/**
 * cluster_client_get_quorum:
 * @self: a client
 *
 * Gets the quorum object.
 *
 * Returns: (transfer none) (nullable): the object, or %NULL while the service does not export it
 */
ClusterQuorum *
cluster_client_get_quorum (ClusterClient *self)
{
  g_return_val_if_fail (CLUSTER_IS_CLIENT (self), NULL);
  return (ClusterQuorum *) cluster_store_get_only (self->store, CLUSTER_KIND_QUORUM);
}

/**
 * cluster_client_get_database:
 * @self: a client
 *
 * Gets the cluster database.
 *
 * Returns: (transfer none) (nullable): the object, or %NULL while the service does not export it
 */
ClusterDatabase *
cluster_client_get_database (ClusterClient *self)
{
  g_return_val_if_fail (CLUSTER_IS_CLIENT (self), NULL);
  return (ClusterDatabase *) cluster_store_get_only (self->store, CLUSTER_KIND_DATABASE);
}

/**
 * cluster_client_get_setup:
 * @self: a client
 *
 * Gets the setup object, which creates and joins clusters.
 *
 * Returns: (transfer none) (nullable): the object, or %NULL while the service does not export it
 */
ClusterSetup *
cluster_client_get_setup (ClusterClient *self)
{
  g_return_val_if_fail (CLUSTER_IS_CLIENT (self), NULL);
  return (ClusterSetup *) cluster_store_get_only (self->store, CLUSTER_KIND_SETUP);
}

/**
 * cluster_client_get_nodes:
 * @self: a client
 *
 * Gets the list of all nodes. The list is updated automatically and is not sorted.
 *
 * Returns: (transfer none): a list of [class@Cluster.Node]
 */
GListModel *
cluster_client_get_nodes (ClusterClient *self)
{
  g_return_val_if_fail (CLUSTER_IS_CLIENT (self), NULL);
  return cluster_store_get_list (self->store, CLUSTER_KIND_NODE);
}

/**
 * cluster_client_get_groups:
 * @self: a client
 *
 * Gets the list of all groups. The list is updated automatically and is not sorted.
 *
 * Returns: (transfer none): a list of [class@Cluster.Group]
 */
GListModel *
cluster_client_get_groups (ClusterClient *self)
{
  g_return_val_if_fail (CLUSTER_IS_CLIENT (self), NULL);
  return cluster_store_get_list (self->store, CLUSTER_KIND_GROUP);
}

/**
 * cluster_client_get_resources:
 * @self: a client
 *
 * Gets the list of all resources. The list is updated automatically and is not sorted.
 *
 * Returns: (transfer none): a list of [class@Cluster.ResourceObject]
 */
GListModel *
cluster_client_get_resources (ClusterClient *self)
{
  g_return_val_if_fail (CLUSTER_IS_CLIENT (self), NULL);
  return cluster_store_get_list (self->store, CLUSTER_KIND_RESOURCE);
}

/**
 * cluster_client_get_resource_types:
 * @self: a client
 *
 * Gets the list of all resource types. The list is updated automatically and is not sorted.
 *
 * Returns: (transfer none): a list of [class@Cluster.ResourceType]
 */
GListModel *
cluster_client_get_resource_types (ClusterClient *self)
{
  g_return_val_if_fail (CLUSTER_IS_CLIENT (self), NULL);
  return cluster_store_get_list (self->store, CLUSTER_KIND_RESOURCE_TYPE);
}

/**
 * cluster_client_get_networks:
 * @self: a client
 *
 * Gets the list of all networks. The list is updated automatically and is not sorted.
 *
 * Returns: (transfer none): a list of [class@Cluster.Network]
 */
GListModel *
cluster_client_get_networks (ClusterClient *self)
{
  g_return_val_if_fail (CLUSTER_IS_CLIENT (self), NULL);
  return cluster_store_get_list (self->store, CLUSTER_KIND_NETWORK);
}

/**
 * cluster_client_get_network_interfaces:
 * @self: a client
 *
 * Gets the list of all network interfaces. The list is updated automatically and is not sorted.
 *
 * Returns: (transfer none): a list of [class@Cluster.NetworkInterface]
 */
GListModel *
cluster_client_get_network_interfaces (ClusterClient *self)
{
  g_return_val_if_fail (CLUSTER_IS_CLIENT (self), NULL);
  return cluster_store_get_list (self->store, CLUSTER_KIND_NETWORK_INTERFACE);
}

/**
 * cluster_client_get_fence_devices:
 * @self: a client
 *
 * Gets the list of all fence devices. The list is updated automatically and is not sorted.
 *
 * Returns: (transfer none): a list of [class@Cluster.FenceDevice]
 */
GListModel *
cluster_client_get_fence_devices (ClusterClient *self)
{
  g_return_val_if_fail (CLUSTER_IS_CLIENT (self), NULL);
  return cluster_store_get_list (self->store, CLUSTER_KIND_FENCE_DEVICE);
}

/**
 * cluster_client_get_alerts:
 * @self: a client
 *
 * Gets the list of all alerts. The list is updated automatically and is not sorted.
 *
 * Returns: (transfer none): a list of [class@Cluster.Alert]
 */
GListModel *
cluster_client_get_alerts (ClusterClient *self)
{
  g_return_val_if_fail (CLUSTER_IS_CLIENT (self), NULL);
  return cluster_store_get_list (self->store, CLUSTER_KIND_ALERT);
}

/**
 * cluster_client_get_jobs:
 * @self: a client
 *
 * Gets the list of all jobs, including those that finished in the last few minutes. The list is updated
 * automatically and is not sorted.
 *
 * Returns: (transfer none): a list of [class@Cluster.Job]
 */
GListModel *
cluster_client_get_jobs (ClusterClient *self)
{
  g_return_val_if_fail (CLUSTER_IS_CLIENT (self), NULL);
  return cluster_store_get_list (self->store, CLUSTER_KIND_JOB);
}

/**
 * cluster_client_get_object:
 * @self: a client
 * @path: an object path
 *
 * Gets the object at a path. `/org/cluster/Cluster` has two objects; this function returns the
 * [class@Cluster.Cluster].
 *
 * Returns: (transfer none) (nullable): the object, or %NULL if the client has no object at this path, such as `/`
 */
ClusterObject *
cluster_client_get_object (ClusterClient *self,
                           const char    *path)
{
  g_return_val_if_fail (CLUSTER_IS_CLIENT (self), NULL);
  g_return_val_if_fail (path != NULL, NULL);
  return cluster_store_lookup (self->store, path);
}

/**
 * cluster_client_find:
 * @self: a client
 * @type: the object type, such as #CLUSTER_TYPE_GROUP
 * @name: the name, ID or path of the object
 *
 * Finds an object in the client's cache by name, then by ID or path. This is a linear search of the objects of that
 * type.
 *
 * Returns: (transfer none) (nullable): the object, or %NULL if there is none
 */
ClusterObject *
cluster_client_find (ClusterClient *self,
                     GType          type,
                     const char    *name)
{
  g_autoptr(ClusterObject) found = NULL;
  GListModel *list;

  g_return_val_if_fail (CLUSTER_IS_CLIENT (self), NULL);
  g_return_val_if_fail (name != NULL, NULL);

  list = cluster_store_find_list (self->store, type);
  g_return_val_if_fail (list != NULL, NULL);
  for (guint i = 0; i < g_list_model_get_n_items (list); i++)
    {
      g_autoptr(ClusterObject) object = g_list_model_get_item (list, i);

      if (g_str_equal (cluster_object_get_name (object), name))
        return object;
      if (g_str_equal (cluster_object_get_id (object), name) || g_str_equal (cluster_object_get_path (object), name))
        g_set_object (&found, object);
    }
  return found;
}

/**
 * cluster_client_find_node:
 * @self: a client
 * @name: the name, ID or path of a node
 *
 * Finds a node in the client's cache.
 *
 * Returns: (transfer none) (nullable): the node, or %NULL if there is none
 */
ClusterNode *
cluster_client_find_node (ClusterClient *self,
                          const char    *name)
{
  return (ClusterNode *) cluster_client_find (self, CLUSTER_TYPE_NODE, name);
}

/**
 * cluster_client_find_group:
 * @self: a client
 * @name: the name, ID or path of a group
 *
 * Finds a group in the client's cache.
 *
 * Returns: (transfer none) (nullable): the group, or %NULL if there is none
 */
ClusterGroup *
cluster_client_find_group (ClusterClient *self,
                           const char    *name)
{
  return (ClusterGroup *) cluster_client_find (self, CLUSTER_TYPE_GROUP, name);
}

/**
 * cluster_client_find_resource:
 * @self: a client
 * @name: the name, ID or path of a resource
 *
 * Finds a resource in the client's cache.
 *
 * Returns: (transfer none) (nullable): the resource, or %NULL if there is none
 */
ClusterResourceObject *
cluster_client_find_resource (ClusterClient *self,
                              const char    *name)
{
  return (ClusterResourceObject *) cluster_client_find (self, CLUSTER_TYPE_RESOURCE_OBJECT, name);
}

/**
 * cluster_client_find_resource_type:
 * @self: a client
 * @name: the name, ID or path of a resource type
 *
 * Finds a resource type in the client's cache.
 *
 * Returns: (transfer none) (nullable): the resource type, or %NULL if there is none
 */
ClusterResourceType *
cluster_client_find_resource_type (ClusterClient *self,
                                   const char    *name)
{
  return (ClusterResourceType *) cluster_client_find (self, CLUSTER_TYPE_RESOURCE_TYPE, name);
}
