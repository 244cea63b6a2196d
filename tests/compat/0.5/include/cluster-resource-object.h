/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "cluster-client.h"

G_BEGIN_DECLS
#pragma GCC visibility push(default)

#define CLUSTER_TYPE_RESOURCE_OBJECT (cluster_resource_object_get_type ())
G_DECLARE_FINAL_TYPE (ClusterResourceObject, cluster_resource_object, CLUSTER, RESOURCE_OBJECT, ClusterObject)

const char          *cluster_resource_object_get_state         (ClusterResourceObject *self);
const char          *cluster_resource_object_get_reason        (ClusterResourceObject *self);
ClusterGroup        *cluster_resource_object_get_group         (ClusterResourceObject *self);
ClusterNode         *cluster_resource_object_get_owner         (ClusterResourceObject *self);
ClusterResourceType *cluster_resource_object_get_resource_type (ClusterResourceObject *self);
void                 cluster_resource_object_online_async      (ClusterResourceObject *self,
                                                                GVariant              *options,
                                                                GCancellable          *cancellable,
                                                                GAsyncReadyCallback    callback,
                                                                gpointer               user_data);
ClusterOutcome      *cluster_resource_object_online_finish     (ClusterResourceObject  *self,
                                                                GAsyncResult           *result,
                                                                GError                **error);
ClusterOutcome      *cluster_resource_object_online_sync       (ClusterResourceObject  *self,
                                                                GVariant               *options,
                                                                GCancellable           *cancellable,
                                                                GError                **error);
void                 cluster_resource_object_offline_async     (ClusterResourceObject *self,
                                                                GVariant              *options,
                                                                GCancellable          *cancellable,
                                                                GAsyncReadyCallback    callback,
                                                                gpointer               user_data);
ClusterOutcome      *cluster_resource_object_offline_finish    (ClusterResourceObject  *self,
                                                                GAsyncResult           *result,
                                                                GError                **error);
ClusterOutcome      *cluster_resource_object_offline_sync      (ClusterResourceObject  *self,
                                                                GVariant               *options,
                                                                GCancellable           *cancellable,
                                                                GError                **error);
void                 cluster_resource_object_restart_async     (ClusterResourceObject *self,
                                                                GVariant              *options,
                                                                GCancellable          *cancellable,
                                                                GAsyncReadyCallback    callback,
                                                                gpointer               user_data);
ClusterOutcome      *cluster_resource_object_restart_finish    (ClusterResourceObject  *self,
                                                                GAsyncResult           *result,
                                                                GError                **error);
ClusterOutcome      *cluster_resource_object_restart_sync      (ClusterResourceObject  *self,
                                                                GVariant               *options,
                                                                GCancellable           *cancellable,
                                                                GError                **error);
void                 cluster_resource_object_fail_async        (ClusterResourceObject *self,
                                                                GVariant              *options,
                                                                GCancellable          *cancellable,
                                                                GAsyncReadyCallback    callback,
                                                                gpointer               user_data);
ClusterOutcome      *cluster_resource_object_fail_finish       (ClusterResourceObject  *self,
                                                                GAsyncResult           *result,
                                                                GError                **error);
ClusterOutcome      *cluster_resource_object_fail_sync         (ClusterResourceObject  *self,
                                                                GVariant               *options,
                                                                GCancellable           *cancellable,
                                                                GError                **error);
void                 cluster_resource_object_probe_async       (ClusterResourceObject *self,
                                                                GVariant              *options,
                                                                GCancellable          *cancellable,
                                                                GAsyncReadyCallback    callback,
                                                                gpointer               user_data);
ClusterOutcome      *cluster_resource_object_probe_finish      (ClusterResourceObject  *self,
                                                                GAsyncResult           *result,
                                                                GError                **error);
ClusterOutcome      *cluster_resource_object_probe_sync        (ClusterResourceObject  *self,
                                                                GVariant               *options,
                                                                GCancellable           *cancellable,
                                                                GError                **error);

GVariant *cluster_resource_object_dup_figures (ClusterResourceObject *self, ClusterNode *node);
GVariant *cluster_resource_object_dup_degradations (ClusterResourceObject *self, ClusterNode *node);
void cluster_resource_object_reload_async (ClusterResourceObject *self, GVariant *options, GCancellable *cancellable, GAsyncReadyCallback callback, gpointer user_data);
ClusterOutcome *cluster_resource_object_reload_finish (ClusterResourceObject *self, GAsyncResult *result, GError **error);
ClusterOutcome *cluster_resource_object_reload_sync (ClusterResourceObject *self, GVariant *options, GCancellable *cancellable, GError **error);
void cluster_resource_object_read_log_async (ClusterResourceObject *self, GVariant *options, GCancellable *cancellable, GAsyncReadyCallback callback, gpointer user_data);
char **cluster_resource_object_read_log_finish (ClusterResourceObject *self, GAsyncResult *result, GVariant **details, GError **error);
char **cluster_resource_object_read_log_sync (ClusterResourceObject *self, GVariant *options, GVariant **details, GCancellable *cancellable, GError **error);

#pragma GCC visibility pop
G_END_DECLS
