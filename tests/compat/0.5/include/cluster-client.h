/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <gio/gio.h>

#include "cluster-error.h"
#include "cluster-object.h"
#include "cluster-remote.h"

G_BEGIN_DECLS
#pragma GCC visibility push(default)

typedef struct _ClusterCluster ClusterCluster;
typedef struct _ClusterDatabase ClusterDatabase;
typedef struct _ClusterGroup ClusterGroup;
typedef struct _ClusterNode ClusterNode;
typedef struct _ClusterQuorum ClusterQuorum;
typedef struct _ClusterResourceObject ClusterResourceObject;
typedef struct _ClusterResourceType ClusterResourceType;
typedef struct _ClusterSetup ClusterSetup;

#define CLUSTER_TYPE_CLIENT (cluster_client_get_type ())
G_DECLARE_FINAL_TYPE (ClusterClient, cluster_client, CLUSTER, CLIENT, GObject)

void             cluster_client_new_async               (const char           *address,
                                                         GCancellable         *cancellable,
                                                         GAsyncReadyCallback   callback,
                                                         gpointer              user_data);
ClusterClient   *cluster_client_new_finish              (GAsyncResult         *result,
                                                         GError              **error);
ClusterClient   *cluster_client_new_sync                (const char           *address,
                                                         GCancellable         *cancellable,
                                                         GError              **error);
void             cluster_client_new_for_connection_async (GDBusConnection     *connection,
                                                         GCancellable         *cancellable,
                                                         GAsyncReadyCallback   callback,
                                                         gpointer              user_data);
ClusterClient   *cluster_client_new_for_connection_finish (GAsyncResult         *result,
                                                         GError              **error);
ClusterClient   *cluster_client_new_for_connection_sync (GDBusConnection      *connection,
                                                         GCancellable         *cancellable,
                                                         GError              **error);
void             cluster_client_new_remote_async        (ClusterRemote        *remote,
                                                         GCancellable         *cancellable,
                                                         GAsyncReadyCallback   callback,
                                                         gpointer              user_data);
ClusterClient   *cluster_client_new_remote_finish        (GAsyncResult         *result,
                                                         GError              **error);
ClusterClient   *cluster_client_new_remote_sync         (ClusterRemote        *remote,
                                                         GCancellable         *cancellable,
                                                         GError              **error);

ClusterClient   *cluster_client_new_recorded            (ClusterClient        *source);
void             cluster_client_show_record             (ClusterClient        *self,
                                                         guint64               time_us,
                                                         GVariant             *objects,
                                                         GVariant             *events);
guint64          cluster_client_get_record_time         (ClusterClient        *self);

ClusterRemote   *cluster_client_get_remote              (ClusterClient        *self);
GDBusConnection *cluster_client_get_connection          (ClusterClient        *self);
gboolean         cluster_client_get_connected           (ClusterClient        *self);
gboolean         cluster_client_get_silent              (ClusterClient        *self);
gboolean         cluster_client_get_interactive         (ClusterClient        *self);
void             cluster_client_set_interactive         (ClusterClient        *self,
                                                         gboolean              interactive);

ClusterCluster  *cluster_client_get_cluster             (ClusterClient        *self);
ClusterQuorum   *cluster_client_get_quorum              (ClusterClient        *self);
ClusterDatabase *cluster_client_get_database            (ClusterClient        *self);
ClusterSetup    *cluster_client_get_setup               (ClusterClient        *self);
GListModel      *cluster_client_get_nodes               (ClusterClient        *self);
GListModel      *cluster_client_get_groups              (ClusterClient        *self);
GListModel      *cluster_client_get_resources           (ClusterClient        *self);
GListModel      *cluster_client_get_resource_types      (ClusterClient        *self);
GListModel      *cluster_client_get_networks            (ClusterClient        *self);
GListModel      *cluster_client_get_network_interfaces  (ClusterClient        *self);
GListModel      *cluster_client_get_fence_devices       (ClusterClient        *self);
GListModel      *cluster_client_get_alerts              (ClusterClient        *self);
GListModel      *cluster_client_get_jobs                (ClusterClient        *self);

ClusterObject   *cluster_client_get_object              (ClusterClient        *self,
                                                         const char           *path);
ClusterObject   *cluster_client_find                    (ClusterClient        *self,
                                                         GType                 type,
                                                         const char           *name);
ClusterNode     *cluster_client_find_node               (ClusterClient        *self,
                                                         const char           *name);
ClusterGroup    *cluster_client_find_group              (ClusterClient        *self,
                                                         const char           *name);
ClusterResourceObject *cluster_client_find_resource     (ClusterClient        *self,
                                                         const char           *name);
ClusterResourceType *cluster_client_find_resource_type  (ClusterClient        *self,
                                                         const char           *name);

void             cluster_client_fetch_object_async      (ClusterClient        *self,
                                                         const char           *path,
                                                         GCancellable         *cancellable,
                                                         GAsyncReadyCallback   callback,
                                                         gpointer              user_data);
ClusterObject   *cluster_client_fetch_object_finish     (ClusterClient        *self,
                                                         GAsyncResult         *result,
                                                         GError              **error);
ClusterObject   *cluster_client_fetch_object_sync       (ClusterClient        *self,
                                                         const char           *path,
                                                         GCancellable         *cancellable,
                                                         GError              **error);

void             cluster_client_create_group_async      (ClusterClient        *self,
                                                         const char           *name,
                                                         GVariant             *properties,
                                                         GVariant             *options,
                                                         GCancellable         *cancellable,
                                                         GAsyncReadyCallback   callback,
                                                         gpointer              user_data);
ClusterGroup    *cluster_client_create_group_finish     (ClusterClient        *self,
                                                         GAsyncResult         *result,
                                                         GError              **error);
ClusterGroup    *cluster_client_create_group_sync       (ClusterClient        *self,
                                                         const char           *name,
                                                         GVariant             *properties,
                                                         GVariant             *options,
                                                         GCancellable         *cancellable,
                                                         GError              **error);

void             cluster_client_get_events_async        (ClusterClient        *self,
                                                         GVariant             *filter,
                                                         GCancellable         *cancellable,
                                                         GAsyncReadyCallback   callback,
                                                         gpointer              user_data);
GPtrArray       *cluster_client_get_events_finish       (ClusterClient        *self,
                                                         GAsyncResult         *result,
                                                         GError              **error);
GPtrArray       *cluster_client_get_events_sync         (ClusterClient        *self,
                                                         GVariant             *filter,
                                                         GCancellable         *cancellable,
                                                         GError              **error);

#pragma GCC visibility pop
G_END_DECLS
