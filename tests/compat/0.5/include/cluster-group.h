/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "cluster-client.h"

G_BEGIN_DECLS
#pragma GCC visibility push(default)

#define CLUSTER_TYPE_GROUP (cluster_group_get_type ())
G_DECLARE_FINAL_TYPE (ClusterGroup, cluster_group, CLUSTER, GROUP, ClusterObject)

const char     *cluster_group_get_state      (ClusterGroup *self);
const char     *cluster_group_get_reason     (ClusterGroup *self);
ClusterNode    *cluster_group_get_owner      (ClusterGroup *self);
void            cluster_group_online_async   (ClusterGroup        *self,
                                              GVariant            *options,
                                              GCancellable        *cancellable,
                                              GAsyncReadyCallback  callback,
                                              gpointer             user_data);
ClusterOutcome *cluster_group_online_finish  (ClusterGroup  *self,
                                              GAsyncResult  *result,
                                              GError       **error);
ClusterOutcome *cluster_group_online_sync    (ClusterGroup  *self,
                                              GVariant      *options,
                                              GCancellable  *cancellable,
                                              GError       **error);
void            cluster_group_offline_async  (ClusterGroup        *self,
                                              GVariant            *options,
                                              GCancellable        *cancellable,
                                              GAsyncReadyCallback  callback,
                                              gpointer             user_data);
ClusterOutcome *cluster_group_offline_finish (ClusterGroup  *self,
                                              GAsyncResult  *result,
                                              GError       **error);
ClusterOutcome *cluster_group_offline_sync   (ClusterGroup  *self,
                                              GVariant      *options,
                                              GCancellable  *cancellable,
                                              GError       **error);
void            cluster_group_move_async     (ClusterGroup        *self,
                                              ClusterNode         *node,
                                              GVariant            *options,
                                              GCancellable        *cancellable,
                                              GAsyncReadyCallback  callback,
                                              gpointer             user_data);
ClusterOutcome *cluster_group_move_finish    (ClusterGroup  *self,
                                              GAsyncResult  *result,
                                              GError       **error);
ClusterOutcome *cluster_group_move_sync      (ClusterGroup  *self,
                                              ClusterNode   *node,
                                              GVariant      *options,
                                              GCancellable  *cancellable,
                                              GError       **error);

void            cluster_group_create_resource_async (ClusterGroup        *self,
                                                     const char          *name,
                                                     const char          *type,
                                                     GVariant            *properties,
                                                     GVariant            *private_properties,
                                                     GVariant            *options,
                                                     GCancellable        *cancellable,
                                                     GAsyncReadyCallback  callback,
                                                     gpointer             user_data);
ClusterResourceObject *cluster_group_create_resource_finish (ClusterGroup  *self,
                                                             GAsyncResult  *result,
                                                             GError       **error);
ClusterResourceObject *cluster_group_create_resource_sync   (ClusterGroup  *self,
                                                             const char    *name,
                                                             const char    *type,
                                                             GVariant      *properties,
                                                             GVariant      *private_properties,
                                                             GVariant      *options,
                                                             GCancellable  *cancellable,
                                                             GError       **error);

/**
 * ClusterDependencyFlags:
 * @CLUSTER_DEPENDENCY_NONE: the provider is mandatory, and may run on any node
 * @CLUSTER_DEPENDENCY_SAME_NODE: the provider must run on the same node
 * @CLUSTER_DEPENDENCY_PRIMARY: the provider is the primary of a clone
 * @CLUSTER_DEPENDENCY_OPTIONAL: the dependency only orders starts and stops
 * @CLUSTER_DEPENDENCY_START_ONLY: the provider is needed to start, but not to keep running
 * @CLUSTER_DEPENDENCY_FOR_PRIMARY: the dependency applies to the primary of the dependent clone
 * @CLUSTER_DEPENDENCY_FOLLOW_ONLY: the dependent never moves the primary that it follows. Since: 0.3
 * @CLUSTER_DEPENDENCY_PREFER_NODE: the dependent runs on the provider's node if it can. Since: 0.3
 *
 * The kind of a dependency between groups.
 *
 * Since: 0.2
 */
typedef enum /*< flags >*/
{
  CLUSTER_DEPENDENCY_NONE = 0,
  CLUSTER_DEPENDENCY_SAME_NODE = 1 << 0,
  CLUSTER_DEPENDENCY_PRIMARY = 1 << 1,
  CLUSTER_DEPENDENCY_OPTIONAL = 1 << 2,
  CLUSTER_DEPENDENCY_START_ONLY = 1 << 3,
  CLUSTER_DEPENDENCY_FOR_PRIMARY = 1 << 4,
  CLUSTER_DEPENDENCY_FOLLOW_ONLY = 1 << 5,
  CLUSTER_DEPENDENCY_PREFER_NODE = 1 << 6,
} ClusterDependencyFlags;

gboolean        cluster_group_get_dependency_flags (ClusterGroup *self, ClusterGroup *provider, ClusterDependencyFlags *flags);
void            cluster_group_add_dependency_async (ClusterGroup *self,
                                                    ClusterGroup *provider,
                                                    ClusterDependencyFlags flags,
                                                    GVariant *options,
                                                    GCancellable *cancellable,
                                                    GAsyncReadyCallback callback,
                                                    gpointer user_data);
ClusterOutcome *cluster_group_add_dependency_finish (ClusterGroup *self,
                                                     GAsyncResult *result,
                                                     GError **error);
ClusterOutcome *cluster_group_add_dependency_sync (ClusterGroup *self,
                                                   ClusterGroup *provider,
                                                   ClusterDependencyFlags flags,
                                                   GVariant *options,
                                                   GCancellable *cancellable,
                                                   GError **error);
void            cluster_group_remove_dependency_async (ClusterGroup *self,
                                                       ClusterGroup *provider,
                                                       GVariant *options,
                                                       GCancellable *cancellable,
                                                       GAsyncReadyCallback callback,
                                                       gpointer user_data);
ClusterOutcome *cluster_group_remove_dependency_finish (ClusterGroup *self,
                                                        GAsyncResult *result,
                                                        GError **error);
ClusterOutcome *cluster_group_remove_dependency_sync (ClusterGroup *self,
                                                      ClusterGroup *provider,
                                                      GVariant *options,
                                                      GCancellable *cancellable,
                                                      GError **error);

gboolean cluster_group_is_clone (ClusterGroup *self);
guint cluster_group_get_primary_count (ClusterGroup *self);
GPtrArray *cluster_group_dup_instances (ClusterGroup *self);
GPtrArray *cluster_group_dup_primaries (ClusterGroup *self);
void cluster_group_promote_async (ClusterGroup *self,
                                  ClusterNode *node,
                                  GVariant *options,
                                  GCancellable *cancellable,
                                  GAsyncReadyCallback callback,
                                  gpointer user_data);
ClusterOutcome *cluster_group_promote_finish (ClusterGroup *self,
                                              GAsyncResult *result,
                                              GError **error);
ClusterOutcome *cluster_group_promote_sync (ClusterGroup *self,
                                            ClusterNode *node,
                                            GVariant *options,
                                            GCancellable *cancellable,
                                            GError **error);

#pragma GCC visibility pop
G_END_DECLS
