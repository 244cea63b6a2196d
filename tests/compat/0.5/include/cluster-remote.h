/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <gio/gio.h>

G_BEGIN_DECLS
#pragma GCC visibility push(default)

#define CLUSTER_TYPE_REMOTE (cluster_remote_get_type ())
G_DECLARE_FINAL_TYPE (ClusterRemote, cluster_remote, CLUSTER, REMOTE, GObject)

ClusterRemote      *cluster_remote_new             (const char * const   *hosts);
ClusterRemote      *cluster_remote_new_saved       (const char           *name,
                                                    GError              **error);
GPtrArray          *cluster_remote_list_saved      (GError              **error);
gboolean            cluster_remote_save            (ClusterRemote        *self,
                                                    const char           *name,
                                                    GError              **error);
gboolean            cluster_remote_delete_saved    (const char           *name,
                                                    GError              **error);

const char         *cluster_remote_get_name        (ClusterRemote        *self);
const char * const *cluster_remote_get_hosts       (ClusterRemote        *self);
const char * const *cluster_remote_get_addresses   (ClusterRemote        *self);
gboolean            cluster_remote_learn_addresses (ClusterRemote        *self,
                                                    const char * const   *addresses,
                                                    GError              **error);
const char         *cluster_remote_get_askpass     (ClusterRemote        *self);
void                cluster_remote_set_askpass     (ClusterRemote        *self,
                                                    const char           *askpass);
gboolean            cluster_remote_get_interactive (ClusterRemote        *self);
void                cluster_remote_set_interactive (ClusterRemote        *self,
                                                    gboolean              interactive);
void                cluster_remote_prefer_host     (ClusterRemote        *self,
                                                    const char           *host);
const char         *cluster_remote_get_host        (ClusterRemote        *self);
const char         *cluster_remote_get_step        (ClusterRemote        *self);
gboolean            cluster_remote_get_can_ask     (ClusterRemote        *self);

void                cluster_remote_connect_async   (ClusterRemote        *self,
                                                    GCancellable         *cancellable,
                                                    GAsyncReadyCallback   callback,
                                                    gpointer              user_data);
GDBusConnection    *cluster_remote_connect_finish  (ClusterRemote        *self,
                                                    GAsyncResult         *result,
                                                    GError              **error);
GDBusConnection    *cluster_remote_connect_sync    (ClusterRemote        *self,
                                                    GCancellable         *cancellable,
                                                    GError              **error);
char               *cluster_remote_enroll_witness  (ClusterRemote        *self,
                                                    GCancellable         *cancellable,
                                                    GError              **error);

#pragma GCC visibility pop
G_END_DECLS
