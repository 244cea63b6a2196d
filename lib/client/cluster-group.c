/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config.h"

#include "cluster-interface-info.h"
#include "cluster-group.h"
#include "cluster-node.h"
#include "cluster-object-make.h"
#include "cluster-object-private.h"
#include "cluster-resource-object.h"
#include "cluster-sync.h"

/**
 * ClusterGroup:
 *
 * A set of resources that run and fail over together.
 */
struct _ClusterGroup
{
  ClusterObject parent_instance;
};

G_DEFINE_FINAL_TYPE (ClusterGroup, cluster_group, CLUSTER_TYPE_OBJECT)

static void
cluster_group_class_init (ClusterGroupClass *klass)
{
  cluster_object_class_set_interface (CLUSTER_OBJECT_CLASS (klass), &org_cluster_group_interface);
}

static void
cluster_group_init (ClusterGroup *self)
{
}

/**
 * cluster_group_get_state:
 * @self: a group
 *
 * Gets the state.
 *
 * Returns: (transfer none) (nullable): `online`, `offline`, `failed`, `partial`, `pending`, `blocked` or `unknown`; valid until the main context runs again
 */
const char *
cluster_group_get_state (ClusterGroup *self)
{
  g_return_val_if_fail (CLUSTER_IS_GROUP (self), NULL);
  return cluster_object_peek_string (CLUSTER_OBJECT (self), "State");
}

/**
 * cluster_group_get_reason:
 * @self: a group
 *
 * Gets the reason for the current state.
 *
 * Returns: (transfer none) (nullable): a sentence; valid until the main context runs again
 */
const char *
cluster_group_get_reason (ClusterGroup *self)
{
  g_return_val_if_fail (CLUSTER_IS_GROUP (self), NULL);
  return cluster_object_peek_string (CLUSTER_OBJECT (self), "Reason");
}

/**
 * cluster_group_get_owner:
 * @self: a group
 *
 * Gets the node that owns the group.
 *
 * Returns: (transfer none) (nullable): the node, or %NULL if there is no owner
 */
ClusterNode *
cluster_group_get_owner (ClusterGroup *self)
{
  g_return_val_if_fail (CLUSTER_IS_GROUP (self), NULL);
  return (ClusterNode *) cluster_object_peek_object (CLUSTER_OBJECT (self), "OwnerNode", CLUSTER_TYPE_NODE);
}

/**
 * cluster_group_online_async:
 * @self: a group
 * @options: (nullable): an `a{sv}`: see [method@Cluster.Object.call_async]
 * @cancellable: (nullable): cancels the wait for the reply
 * @callback: called when the request is durable
 * @user_data: data for @callback
 *
 * Brings the group online. @options is consumed if it is floating.
 */
void
cluster_group_online_async (ClusterGroup        *self,
                            GVariant            *options,
                            GCancellable        *cancellable,
                            GAsyncReadyCallback  callback,
                            gpointer             user_data)
{
  g_return_if_fail (CLUSTER_IS_GROUP (self));
  cluster_object_call_async (CLUSTER_OBJECT (self), "Online", NULL, options, cancellable, callback, user_data);
}

/**
 * cluster_group_online_finish:
 * @self: a group
 * @result: the result that was passed to the callback
 * @error: the errors of [method@Cluster.Object.call_finish]
 *
 * Finishes [method@Cluster.Group.online_async].
 *
 * Returns: (transfer full): the outcome; wait for its job to learn the final result
 */
ClusterOutcome *
cluster_group_online_finish (ClusterGroup  *self,
                             GAsyncResult  *result,
                             GError       **error)
{
  return cluster_object_call_finish (CLUSTER_OBJECT (self), result, error);
}

/**
 * cluster_group_online_sync:
 * @self: a group
 * @options: (nullable): an `a{sv}`: see [method@Cluster.Object.call_async]
 * @cancellable: (nullable): cancels the wait for the reply
 * @error: the errors of [method@Cluster.Object.call_finish]
 *
 * Brings the group online, and blocks until the request is durable.
 *
 * Returns: (transfer full): the outcome; wait for its job to learn the final result
 */
ClusterOutcome *
cluster_group_online_sync (ClusterGroup  *self,
                           GVariant      *options,
                           GCancellable  *cancellable,
                           GError       **error)
{
  g_return_val_if_fail (CLUSTER_IS_GROUP (self), NULL);
  return cluster_object_call_sync (CLUSTER_OBJECT (self), "Online", NULL, options, cancellable, error);
}

/**
 * cluster_group_offline_async:
 * @self: a group
 * @options: (nullable): an `a{sv}`: see [method@Cluster.Object.call_async]
 * @cancellable: (nullable): cancels the wait for the reply
 * @callback: called when the request is durable
 * @user_data: data for @callback
 *
 * Takes the group offline. @options is consumed if it is floating.
 */
void
cluster_group_offline_async (ClusterGroup        *self,
                             GVariant            *options,
                             GCancellable        *cancellable,
                             GAsyncReadyCallback  callback,
                             gpointer             user_data)
{
  g_return_if_fail (CLUSTER_IS_GROUP (self));
  cluster_object_call_async (CLUSTER_OBJECT (self), "Offline", NULL, options, cancellable, callback, user_data);
}

/**
 * cluster_group_offline_finish:
 * @self: a group
 * @result: the result that was passed to the callback
 * @error: the errors of [method@Cluster.Object.call_finish]
 *
 * Finishes [method@Cluster.Group.offline_async].
 *
 * Returns: (transfer full): the outcome; wait for its job to learn the final result
 */
ClusterOutcome *
cluster_group_offline_finish (ClusterGroup  *self,
                              GAsyncResult  *result,
                              GError       **error)
{
  return cluster_object_call_finish (CLUSTER_OBJECT (self), result, error);
}

/**
 * cluster_group_offline_sync:
 * @self: a group
 * @options: (nullable): an `a{sv}`: see [method@Cluster.Object.call_async]
 * @cancellable: (nullable): cancels the wait for the reply
 * @error: the errors of [method@Cluster.Object.call_finish]
 *
 * Takes the group offline, and blocks until the request is durable.
 *
 * Returns: (transfer full): the outcome; wait for its job to learn the final result
 */
ClusterOutcome *
cluster_group_offline_sync (ClusterGroup  *self,
                            GVariant      *options,
                            GCancellable  *cancellable,
                            GError       **error)
{
  g_return_val_if_fail (CLUSTER_IS_GROUP (self), NULL);
  return cluster_object_call_sync (CLUSTER_OBJECT (self), "Offline", NULL, options, cancellable, error);
}

/* The root path stands for the best node. */
static GVariant *
node_arguments (ClusterNode *node)
{
  return g_variant_new ("(o)", node != NULL ? cluster_object_get_path (CLUSTER_OBJECT (node)) : "/");
}

/**
 * cluster_group_move_async:
 * @self: a group
 * @node: (nullable): the destination, or %NULL to let the cluster choose
 * @options: (nullable): an `a{sv}`: see [method@Cluster.Object.call_async]
 * @cancellable: (nullable): cancels the wait for the reply
 * @callback: called when the request is durable
 * @user_data: data for @callback
 *
 * Moves the group to another node. @options is consumed if it is floating.
 */
void
cluster_group_move_async (ClusterGroup        *self,
                          ClusterNode         *node,
                          GVariant            *options,
                          GCancellable        *cancellable,
                          GAsyncReadyCallback  callback,
                          gpointer             user_data)
{
  g_return_if_fail (CLUSTER_IS_GROUP (self));
  cluster_object_call_async (CLUSTER_OBJECT (self), "Move", node_arguments (node), options, cancellable, callback, user_data);
}

/**
 * cluster_group_move_finish:
 * @self: a group
 * @result: the result that was passed to the callback
 * @error: the errors of [method@Cluster.Object.call_finish]
 *
 * Finishes [method@Cluster.Group.move_async].
 *
 * Returns: (transfer full): the outcome; wait for its job to learn the final result
 */
ClusterOutcome *
cluster_group_move_finish (ClusterGroup  *self,
                           GAsyncResult  *result,
                           GError       **error)
{
  return cluster_object_call_finish (CLUSTER_OBJECT (self), result, error);
}

/**
 * cluster_group_move_sync:
 * @self: a group
 * @node: (nullable): the destination, or %NULL to let the cluster choose
 * @options: (nullable): an `a{sv}`: see [method@Cluster.Object.call_async]
 * @cancellable: (nullable): cancels the wait for the reply
 * @error: the errors of [method@Cluster.Object.call_finish]
 *
 * Moves the group to another node, and blocks until the request is durable.
 *
 * Returns: (transfer full): the outcome; wait for its job to learn the final result
 */
ClusterOutcome *
cluster_group_move_sync (ClusterGroup  *self,
                         ClusterNode   *node,
                         GVariant      *options,
                         GCancellable  *cancellable,
                         GError       **error)
{
  g_return_val_if_fail (CLUSTER_IS_GROUP (self), NULL);
  return cluster_object_call_sync (CLUSTER_OBJECT (self), "Move", node_arguments (node), options, cancellable, error);
}

static GVariant *
empty_unless (GVariant *properties)
{
  return properties != NULL ? properties : g_variant_new ("a{sv}", NULL);
}

/**
 * cluster_group_create_resource_async:
 * @self: a group
 * @name: the name, unique among resources
 * @type: the name of the resource type
 * @properties: (nullable): an `a{sv}` of common properties that differ from the defaults
 * @private_properties: (nullable): an `a{sv}` of properties that the type declares
 * @options: (nullable): an `a{sv}`: see [method@Cluster.Object.call_async]
 * @cancellable: (nullable): cancels the wait for the reply
 * @callback: called with the resource
 * @user_data: data for @callback
 *
 * Creates an offline resource in the group. The three dictionaries are consumed if they are floating.
 */
void
cluster_group_create_resource_async (ClusterGroup        *self,
                                     const char          *name,
                                     const char          *type,
                                     GVariant            *properties,
                                     GVariant            *private_properties,
                                     GVariant            *options,
                                     GCancellable        *cancellable,
                                     GAsyncReadyCallback  callback,
                                     gpointer             user_data)
{
  g_return_if_fail (CLUSTER_IS_GROUP (self));
  g_return_if_fail (name != NULL && type != NULL);
  cluster_object_make_async (CLUSTER_OBJECT (self), "CreateResource",
                             g_variant_new ("(ss@a{sv}@a{sv})", name, type, empty_unless (properties), empty_unless (private_properties)),
                             options, self, cancellable, callback, user_data);
}

/**
 * cluster_group_create_resource_finish:
 * @self: a group
 * @result: the result that was passed to the callback
 * @error: %CLUSTER_ERROR_EXISTS, %CLUSTER_ERROR_INVALID_NAME, %CLUSTER_ERROR_NOT_FOUND for the type, or the errors
 *   of [method@Cluster.Object.call_finish]
 *
 * Finishes [method@Cluster.Group.create_resource_async].
 *
 * Returns: (transfer full): the resource, which is already in the list of resources
 */
ClusterResourceObject *
cluster_group_create_resource_finish (ClusterGroup  *self,
                                      GAsyncResult  *result,
                                      GError       **error)
{
  g_return_val_if_fail (g_task_is_valid (result, self), NULL);
  return g_task_propagate_pointer (G_TASK (result), error);
}

/**
 * cluster_group_create_resource_sync:
 * @self: a group
 * @name: the name, unique among resources
 * @type: the name of the resource type
 * @properties: (nullable): an `a{sv}` of common properties that differ from the defaults
 * @private_properties: (nullable): an `a{sv}` of properties that the type declares
 * @options: (nullable): an `a{sv}`: see [method@Cluster.Object.call_async]
 * @cancellable: (nullable): cancels the wait for the reply
 * @error: the errors of [method@Cluster.Group.create_resource_finish]
 *
 * Creates a resource in the group, and blocks until the change is durable.
 *
 * Returns: (transfer full): the resource, which is already in the list of resources
 */
ClusterResourceObject *
cluster_group_create_resource_sync (ClusterGroup  *self,
                                    const char    *name,
                                    const char    *type,
                                    GVariant      *properties,
                                    GVariant      *private_properties,
                                    GVariant      *options,
                                    GCancellable  *cancellable,
                                    GError       **error)
{
  g_auto(ClusterSync) sync = { 0 };

  g_return_val_if_fail (CLUSTER_IS_GROUP (self), NULL);
  g_return_val_if_fail (name != NULL && type != NULL, NULL);
  cluster_sync_begin (&sync);
  cluster_group_create_resource_async (self, name, type, properties, private_properties, options, cancellable, cluster_sync_done_cb, &sync);
  return cluster_group_create_resource_finish (self, cluster_sync_wait (&sync), error);
}
