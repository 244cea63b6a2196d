/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config.h"

#include "cluster-interface-info.h"
#include "cluster-group.h"
#include "cluster-node.h"
#include "cluster-object-private.h"
#include "cluster-resource-object.h"
#include "cluster-resource-type.h"

/**
 * ClusterResourceObject:
 *
 * A resource: something that the cluster starts, checks and stops.
 *
 * The name ClusterResource belongs to the handle in the Resource API, and a program may use both APIs.
 */
struct _ClusterResourceObject
{
  ClusterObject parent_instance;
};

G_DEFINE_FINAL_TYPE (ClusterResourceObject, cluster_resource_object, CLUSTER_TYPE_OBJECT)

static void
cluster_resource_object_class_init (ClusterResourceObjectClass *klass)
{
  cluster_object_class_set_interface (CLUSTER_OBJECT_CLASS (klass), &org_cluster_resource_interface);
}

static void
cluster_resource_object_init (ClusterResourceObject *self)
{
}

/**
 * cluster_resource_object_get_state:
 * @self: a resource
 *
 * Gets the state.
 *
 * Returns: (transfer none) (nullable): a value such as `online`, `offline`, `online-pending`, `offline-pending` or
 *   `failed`; valid until the main context runs again
 */
const char *
cluster_resource_object_get_state (ClusterResourceObject *self)
{
  g_return_val_if_fail (CLUSTER_IS_RESOURCE_OBJECT (self), NULL);
  return cluster_object_peek_string (CLUSTER_OBJECT (self), "State");
}

/**
 * cluster_resource_object_get_reason:
 * @self: a resource
 *
 * Gets the reason for the current state.
 *
 * Returns: (transfer none) (nullable): a sentence; valid until the main context runs again
 */
const char *
cluster_resource_object_get_reason (ClusterResourceObject *self)
{
  g_return_val_if_fail (CLUSTER_IS_RESOURCE_OBJECT (self), NULL);
  return cluster_object_peek_string (CLUSTER_OBJECT (self), "Reason");
}

/**
 * cluster_resource_object_get_group:
 * @self: a resource
 *
 * Gets the group of the resource.
 *
 * Returns: (transfer none) (nullable): the group
 */
ClusterGroup *
cluster_resource_object_get_group (ClusterResourceObject *self)
{
  g_return_val_if_fail (CLUSTER_IS_RESOURCE_OBJECT (self), NULL);
  return (ClusterGroup *) cluster_object_peek_object (CLUSTER_OBJECT (self), "Group", CLUSTER_TYPE_GROUP);
}

/**
 * cluster_resource_object_get_owner:
 * @self: a resource
 *
 * Gets the node that owns the resource.
 *
 * Returns: (transfer none) (nullable): the node, or %NULL if there is no owner
 */
ClusterNode *
cluster_resource_object_get_owner (ClusterResourceObject *self)
{
  g_return_val_if_fail (CLUSTER_IS_RESOURCE_OBJECT (self), NULL);
  return (ClusterNode *) cluster_object_peek_object (CLUSTER_OBJECT (self), "OwnerNode", CLUSTER_TYPE_NODE);
}

/**
 * cluster_resource_object_get_resource_type:
 * @self: a resource
 *
 * Gets the type of the resource.
 *
 * Returns: (transfer none) (nullable): the type, or %NULL if the cluster does not know it
 */
ClusterResourceType *
cluster_resource_object_get_resource_type (ClusterResourceObject *self)
{
  ClusterClient *client;
  const char *name;

  g_return_val_if_fail (CLUSTER_IS_RESOURCE_OBJECT (self), NULL);
  client = cluster_object_get_client (CLUSTER_OBJECT (self));
  name = cluster_object_peek_string (CLUSTER_OBJECT (self), "Type");
  return client != NULL && name != NULL ? cluster_client_find_resource_type (client, name) : NULL;
}

/**
 * cluster_resource_object_online_async:
 * @self: a resource
 * @options: (nullable): an `a{sv}`: see [method@Cluster.Object.call_async]
 * @cancellable: (nullable): cancels the wait for the reply
 * @callback: called when the request is durable
 * @user_data: data for @callback
 *
 * Brings the resource online, starting with its dependencies. @options is consumed if it is floating.
 */
void
cluster_resource_object_online_async (ClusterResourceObject *self,
                                      GVariant              *options,
                                      GCancellable          *cancellable,
                                      GAsyncReadyCallback    callback,
                                      gpointer               user_data)
{
  g_return_if_fail (CLUSTER_IS_RESOURCE_OBJECT (self));
  cluster_object_call_async (CLUSTER_OBJECT (self), "Online", NULL, options, cancellable, callback, user_data);
}

/**
 * cluster_resource_object_online_finish:
 * @self: a resource
 * @result: the result that was passed to the callback
 * @error: the errors of [method@Cluster.Object.call_finish]
 *
 * Finishes [method@Cluster.ResourceObject.online_async].
 *
 * Returns: (transfer full): the outcome; wait for its job to learn the final result
 */
ClusterOutcome *
cluster_resource_object_online_finish (ClusterResourceObject  *self,
                                       GAsyncResult           *result,
                                       GError                **error)
{
  return cluster_object_call_finish (CLUSTER_OBJECT (self), result, error);
}

/**
 * cluster_resource_object_online_sync:
 * @self: a resource
 * @options: (nullable): an `a{sv}`: see [method@Cluster.Object.call_async]
 * @cancellable: (nullable): cancels the wait for the reply
 * @error: the errors of [method@Cluster.Object.call_finish]
 *
 * Brings the resource online, starting with its dependencies. Blocks until the request is durable.
 *
 * Returns: (transfer full): the outcome; wait for its job to learn the final result
 */
ClusterOutcome *
cluster_resource_object_online_sync (ClusterResourceObject  *self,
                                     GVariant               *options,
                                     GCancellable           *cancellable,
                                     GError                **error)
{
  g_return_val_if_fail (CLUSTER_IS_RESOURCE_OBJECT (self), NULL);
  return cluster_object_call_sync (CLUSTER_OBJECT (self), "Online", NULL, options, cancellable, error);
}

/**
 * cluster_resource_object_offline_async:
 * @self: a resource
 * @options: (nullable): an `a{sv}`: see [method@Cluster.Object.call_async]
 * @cancellable: (nullable): cancels the wait for the reply
 * @callback: called when the request is durable
 * @user_data: data for @callback
 *
 * Takes the resource offline, starting with its dependents. @options is consumed if it is floating.
 */
void
cluster_resource_object_offline_async (ClusterResourceObject *self,
                                       GVariant              *options,
                                       GCancellable          *cancellable,
                                       GAsyncReadyCallback    callback,
                                       gpointer               user_data)
{
  g_return_if_fail (CLUSTER_IS_RESOURCE_OBJECT (self));
  cluster_object_call_async (CLUSTER_OBJECT (self), "Offline", NULL, options, cancellable, callback, user_data);
}

/**
 * cluster_resource_object_offline_finish:
 * @self: a resource
 * @result: the result that was passed to the callback
 * @error: the errors of [method@Cluster.Object.call_finish]
 *
 * Finishes [method@Cluster.ResourceObject.offline_async].
 *
 * Returns: (transfer full): the outcome; wait for its job to learn the final result
 */
ClusterOutcome *
cluster_resource_object_offline_finish (ClusterResourceObject  *self,
                                        GAsyncResult           *result,
                                        GError                **error)
{
  return cluster_object_call_finish (CLUSTER_OBJECT (self), result, error);
}

/**
 * cluster_resource_object_offline_sync:
 * @self: a resource
 * @options: (nullable): an `a{sv}`: see [method@Cluster.Object.call_async]
 * @cancellable: (nullable): cancels the wait for the reply
 * @error: the errors of [method@Cluster.Object.call_finish]
 *
 * Takes the resource offline, starting with its dependents. Blocks until the request is durable.
 *
 * Returns: (transfer full): the outcome; wait for its job to learn the final result
 */
ClusterOutcome *
cluster_resource_object_offline_sync (ClusterResourceObject  *self,
                                      GVariant               *options,
                                      GCancellable           *cancellable,
                                      GError                **error)
{
  g_return_val_if_fail (CLUSTER_IS_RESOURCE_OBJECT (self), NULL);
  return cluster_object_call_sync (CLUSTER_OBJECT (self), "Offline", NULL, options, cancellable, error);
}

/**
 * cluster_resource_object_restart_async:
 * @self: a resource
 * @options: (nullable): an `a{sv}`: see [method@Cluster.Object.call_async]
 * @cancellable: (nullable): cancels the wait for the reply
 * @callback: called when the request is durable
 * @user_data: data for @callback
 *
 * Restarts the resource and its dependents. @options is consumed if it is floating.
 */
void
cluster_resource_object_restart_async (ClusterResourceObject *self,
                                       GVariant              *options,
                                       GCancellable          *cancellable,
                                       GAsyncReadyCallback    callback,
                                       gpointer               user_data)
{
  g_return_if_fail (CLUSTER_IS_RESOURCE_OBJECT (self));
  cluster_object_call_async (CLUSTER_OBJECT (self), "Restart", NULL, options, cancellable, callback, user_data);
}

/**
 * cluster_resource_object_restart_finish:
 * @self: a resource
 * @result: the result that was passed to the callback
 * @error: the errors of [method@Cluster.Object.call_finish]
 *
 * Finishes [method@Cluster.ResourceObject.restart_async].
 *
 * Returns: (transfer full): the outcome; wait for its job to learn the final result
 */
ClusterOutcome *
cluster_resource_object_restart_finish (ClusterResourceObject  *self,
                                        GAsyncResult           *result,
                                        GError                **error)
{
  return cluster_object_call_finish (CLUSTER_OBJECT (self), result, error);
}

/**
 * cluster_resource_object_restart_sync:
 * @self: a resource
 * @options: (nullable): an `a{sv}`: see [method@Cluster.Object.call_async]
 * @cancellable: (nullable): cancels the wait for the reply
 * @error: the errors of [method@Cluster.Object.call_finish]
 *
 * Restarts the resource and its dependents, and blocks until the request is durable.
 *
 * Returns: (transfer full): the outcome; wait for its job to learn the final result
 */
ClusterOutcome *
cluster_resource_object_restart_sync (ClusterResourceObject  *self,
                                      GVariant               *options,
                                      GCancellable           *cancellable,
                                      GError                **error)
{
  g_return_val_if_fail (CLUSTER_IS_RESOURCE_OBJECT (self), NULL);
  return cluster_object_call_sync (CLUSTER_OBJECT (self), "Restart", NULL, options, cancellable, error);
}

/**
 * cluster_resource_object_fail_async:
 * @self: a resource
 * @options: (nullable): an `a{sv}`: see [method@Cluster.Object.call_async]
 * @cancellable: (nullable): cancels the wait for the reply
 * @callback: called when the request is durable
 * @user_data: data for @callback
 *
 * Simulates a failure of the resource to test recovery. @options is consumed if it is floating.
 */
void
cluster_resource_object_fail_async (ClusterResourceObject *self,
                                    GVariant              *options,
                                    GCancellable          *cancellable,
                                    GAsyncReadyCallback    callback,
                                    gpointer               user_data)
{
  g_return_if_fail (CLUSTER_IS_RESOURCE_OBJECT (self));
  cluster_object_call_async (CLUSTER_OBJECT (self), "Fail", NULL, options, cancellable, callback, user_data);
}

/**
 * cluster_resource_object_fail_finish:
 * @self: a resource
 * @result: the result that was passed to the callback
 * @error: the errors of [method@Cluster.Object.call_finish]
 *
 * Finishes [method@Cluster.ResourceObject.fail_async].
 *
 * Returns: (transfer full): the outcome; wait for its job to learn the final result
 */
ClusterOutcome *
cluster_resource_object_fail_finish (ClusterResourceObject  *self,
                                     GAsyncResult           *result,
                                     GError                **error)
{
  return cluster_object_call_finish (CLUSTER_OBJECT (self), result, error);
}

/**
 * cluster_resource_object_fail_sync:
 * @self: a resource
 * @options: (nullable): an `a{sv}`: see [method@Cluster.Object.call_async]
 * @cancellable: (nullable): cancels the wait for the reply
 * @error: the errors of [method@Cluster.Object.call_finish]
 *
 * Simulates a failure of the resource to test recovery, and blocks until the request is durable.
 *
 * Returns: (transfer full): the outcome; wait for its job to learn the final result
 */
ClusterOutcome *
cluster_resource_object_fail_sync (ClusterResourceObject  *self,
                                   GVariant               *options,
                                   GCancellable           *cancellable,
                                   GError                **error)
{
  g_return_val_if_fail (CLUSTER_IS_RESOURCE_OBJECT (self), NULL);
  return cluster_object_call_sync (CLUSTER_OBJECT (self), "Fail", NULL, options, cancellable, error);
}

/**
 * cluster_resource_object_probe_async:
 * @self: a resource
 * @options: (nullable): an `a{sv}`: see [method@Cluster.Object.call_async]
 * @cancellable: (nullable): cancels the wait for the reply
 * @callback: called when the request is durable
 * @user_data: data for @callback
 *
 * Checks on every possible owner whether the resource runs outside the cluster's control. @options is consumed if
 * it is floating.
 *
 * Since: 0.2
 */
void
cluster_resource_object_probe_async (ClusterResourceObject *self,
                                     GVariant              *options,
                                     GCancellable          *cancellable,
                                     GAsyncReadyCallback    callback,
                                     gpointer               user_data)
{
  g_return_if_fail (CLUSTER_IS_RESOURCE_OBJECT (self));
  cluster_object_call_async (CLUSTER_OBJECT (self), "Probe", NULL, options, cancellable, callback, user_data);
}

/**
 * cluster_resource_object_probe_finish:
 * @self: a resource
 * @result: the result that was passed to the callback
 * @error: the errors of [method@Cluster.Object.call_finish]
 *
 * Finishes [method@Cluster.ResourceObject.probe_async].
 *
 * Returns: (transfer full): the outcome; wait for its job to learn the final result
 *
 * Since: 0.2
 */
ClusterOutcome *
cluster_resource_object_probe_finish (ClusterResourceObject  *self,
                                      GAsyncResult           *result,
                                      GError                **error)
{
  return cluster_object_call_finish (CLUSTER_OBJECT (self), result, error);
}

/**
 * cluster_resource_object_probe_sync:
 * @self: a resource
 * @options: (nullable): an `a{sv}`: see [method@Cluster.Object.call_async]
 * @cancellable: (nullable): cancels the wait for the reply
 * @error: the errors of [method@Cluster.Object.call_finish]
 *
 * Checks on every possible owner whether the resource runs outside the cluster's control, and blocks until the
 * request is durable.
 *
 * Returns: (transfer full): the outcome; wait for its job to learn the final result
 *
 * Since: 0.2
 */
ClusterOutcome *
cluster_resource_object_probe_sync (ClusterResourceObject  *self,
                                    GVariant               *options,
                                    GCancellable           *cancellable,
                                    GError                **error)
{
  g_return_val_if_fail (CLUSTER_IS_RESOURCE_OBJECT (self), NULL);
  return cluster_object_call_sync (CLUSTER_OBJECT (self), "Probe", NULL, options, cancellable, error);
}
