/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config.h"

#include <string.h>

#include "cluster-group.h"
#include "cluster-outcome.h"

/* The methods of ClusterGroup for dependencies between groups. */

static GVariant *
new_arguments (ClusterGroup *provider)
{
  return g_variant_new ("(o)", cluster_object_get_path (CLUSTER_OBJECT (provider)));
}

/* Consumes @options if it is floating. */
static GVariant *
add_flags (GVariant *options, ClusterDependencyFlags flags)
{
  g_autoptr (GVariant) given = options != NULL ? g_variant_ref_sink (options) : NULL;
  GVariantDict all;

  g_variant_dict_init (&all, given);
  g_variant_dict_insert (&all, "same-node", "b", (flags & CLUSTER_DEPENDENCY_SAME_NODE) != 0);
  g_variant_dict_insert (&all, "primary", "b", (flags & CLUSTER_DEPENDENCY_PRIMARY) != 0);
  g_variant_dict_insert (&all, "optional", "b", (flags & CLUSTER_DEPENDENCY_OPTIONAL) != 0);
  g_variant_dict_insert (&all, "start-only", "b", (flags & CLUSTER_DEPENDENCY_START_ONLY) != 0);
  g_variant_dict_insert (&all, "for-primary", "b", (flags & CLUSTER_DEPENDENCY_FOR_PRIMARY) != 0);
  g_variant_dict_insert (&all, "follow-only", "b", (flags & CLUSTER_DEPENDENCY_FOLLOW_ONLY) != 0);
  g_variant_dict_insert (&all, "prefer-node", "b", (flags & CLUSTER_DEPENDENCY_PREFER_NODE) != 0);
  return g_variant_dict_end (&all);
}

/**
 * cluster_group_get_dependency_flags:
 * @self: a group
 * @provider: another group
 * @flags: (out) (optional): the kind of the dependency
 *
 * Looks up the dependency of the group on @provider.
 *
 * Returns: whether the group depends on @provider directly
 *
 * Since: 0.2
 */
gboolean
cluster_group_get_dependency_flags (ClusterGroup *self, ClusterGroup *provider, ClusterDependencyFlags *flags)
{
  g_autoptr (GVariant) providers = NULL;
  const char *words = "";
  gboolean is_found;

  g_return_val_if_fail (CLUSTER_IS_GROUP (self) && CLUSTER_IS_GROUP (provider), FALSE);
  providers = cluster_object_get_value (CLUSTER_OBJECT (self), "DependsOn");
  is_found = providers != NULL && g_variant_is_of_type (providers, G_VARIANT_TYPE ("a{os}"))
             && g_variant_lookup (providers, cluster_object_get_path (CLUSTER_OBJECT (provider)), "&s", &words);
  if (flags != NULL)
    *flags = (strstr (words, "same-node") != NULL ? CLUSTER_DEPENDENCY_SAME_NODE : 0)
             | (strstr (words, " primary") != NULL ? CLUSTER_DEPENDENCY_PRIMARY : 0)
             | (strstr (words, "optional") != NULL ? CLUSTER_DEPENDENCY_OPTIONAL : 0)
             | (strstr (words, "start-only") != NULL ? CLUSTER_DEPENDENCY_START_ONLY : 0)
             | (strstr (words, "for-primary") != NULL ? CLUSTER_DEPENDENCY_FOR_PRIMARY : 0)
             | (strstr (words, "follow-only") != NULL ? CLUSTER_DEPENDENCY_FOLLOW_ONLY : 0)
             | (strstr (words, "prefer-node") != NULL ? CLUSTER_DEPENDENCY_PREFER_NODE : 0);
  return is_found;
}

/**
 * cluster_group_add_dependency_async:
 * @self: a group
 * @provider: another group
 * @flags: the kind of the dependency
 * @options: (nullable): an `a{sv}`: see [method@Cluster.Object.call_async]
 * @cancellable: (nullable): cancels the wait for the reply
 * @callback: called when the change is durable
 * @user_data: data for @callback
 *
 * Makes the group depend on @provider, or changes the kind of the dependency.
 *
 * Since: 0.2
 */
void
cluster_group_add_dependency_async (ClusterGroup *self,
                                    ClusterGroup *provider,
                                    ClusterDependencyFlags flags,
                                    GVariant *options,
                                    GCancellable *cancellable,
                                    GAsyncReadyCallback callback,
                                    gpointer user_data)
{
  g_return_if_fail (CLUSTER_IS_GROUP (self) && CLUSTER_IS_GROUP (provider));
  cluster_object_call_async (CLUSTER_OBJECT (self), "AddDependency", new_arguments (provider),
                             add_flags (options, flags), cancellable, callback, user_data);
}

/**
 * cluster_group_add_dependency_finish:
 * @self: a group
 * @result: the result that was passed to the callback
 * @error: the errors of [method@Cluster.Object.call_finish]
 *
 * Finishes [method@Cluster.Group.add_dependency_async].
 *
 * Returns: (transfer full): the outcome
 *
 * Since: 0.2
 */
ClusterOutcome *
cluster_group_add_dependency_finish (ClusterGroup *self, GAsyncResult *result, GError **error)
{
  return cluster_object_call_finish (CLUSTER_OBJECT (self), result, error);
}

/**
 * cluster_group_add_dependency_sync:
 * @self: a group
 * @provider: another group
 * @flags: the kind of the dependency
 * @options: (nullable): an `a{sv}`: see [method@Cluster.Object.call_async]
 * @cancellable: (nullable): cancels the wait for the reply
 * @error: the errors of [method@Cluster.Object.call_finish]
 *
 * Makes the group depend on @provider, or changes the kind of the dependency, and blocks until the change is durable.
 *
 * Returns: (transfer full): the outcome
 *
 * Since: 0.2
 */
ClusterOutcome *
cluster_group_add_dependency_sync (ClusterGroup *self,
                                   ClusterGroup *provider,
                                   ClusterDependencyFlags flags,
                                   GVariant *options,
                                   GCancellable *cancellable,
                                   GError **error)
{
  g_return_val_if_fail (CLUSTER_IS_GROUP (self) && CLUSTER_IS_GROUP (provider), NULL);
  return cluster_object_call_sync (CLUSTER_OBJECT (self), "AddDependency", new_arguments (provider),
                                   add_flags (options, flags), cancellable, error);
}

/**
 * cluster_group_remove_dependency_async:
 * @self: a group
 * @provider: another group
 * @options: (nullable): an `a{sv}`: see [method@Cluster.Object.call_async]
 * @cancellable: (nullable): cancels the wait for the reply
 * @callback: called when the change is durable
 * @user_data: data for @callback
 *
 * Removes the dependency of the group on @provider.
 *
 * Since: 0.2
 */
void
cluster_group_remove_dependency_async (ClusterGroup *self,
                                       ClusterGroup *provider,
                                       GVariant *options,
                                       GCancellable *cancellable,
                                       GAsyncReadyCallback callback,
                                       gpointer user_data)
{
  g_return_if_fail (CLUSTER_IS_GROUP (self) && CLUSTER_IS_GROUP (provider));
  cluster_object_call_async (CLUSTER_OBJECT (self), "RemoveDependency", new_arguments (provider), options, cancellable,
                             callback, user_data);
}

/**
 * cluster_group_remove_dependency_finish:
 * @self: a group
 * @result: the result that was passed to the callback
 * @error: the errors of [method@Cluster.Object.call_finish]
 *
 * Finishes [method@Cluster.Group.remove_dependency_async].
 *
 * Returns: (transfer full): the outcome
 *
 * Since: 0.2
 */
ClusterOutcome *
cluster_group_remove_dependency_finish (ClusterGroup *self, GAsyncResult *result, GError **error)
{
  return cluster_object_call_finish (CLUSTER_OBJECT (self), result, error);
}

/**
 * cluster_group_remove_dependency_sync:
 * @self: a group
 * @provider: another group
 * @options: (nullable): an `a{sv}`: see [method@Cluster.Object.call_async]
 * @cancellable: (nullable): cancels the wait for the reply
 * @error: the errors of [method@Cluster.Object.call_finish]
 *
 * Removes the dependency of the group on @provider, and blocks until the change is durable.
 *
 * Returns: (transfer full): the outcome
 *
 * Since: 0.2
 */
ClusterOutcome *
cluster_group_remove_dependency_sync (ClusterGroup *self,
                                      ClusterGroup *provider,
                                      GVariant *options,
                                      GCancellable *cancellable,
                                      GError **error)
{
  g_return_val_if_fail (CLUSTER_IS_GROUP (self) && CLUSTER_IS_GROUP (provider), NULL);
  return cluster_object_call_sync (CLUSTER_OBJECT (self), "RemoveDependency", new_arguments (provider), options,
                                   cancellable, error);
}
