/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "cluster-client.h"

G_BEGIN_DECLS
#pragma GCC visibility push(default)

#define CLUSTER_TYPE_OUTAGE (cluster_outage_get_type ())
G_DECLARE_FINAL_TYPE (ClusterOutage, cluster_outage, CLUSTER, OUTAGE, GObject)

void cluster_client_get_outages_async (ClusterClient *self,
                                       GVariant *filter,
                                       GCancellable *cancellable,
                                       GAsyncReadyCallback callback,
                                       gpointer user_data);
GPtrArray *
cluster_client_get_outages_finish (ClusterClient *self, GAsyncResult *result, GVariant **availability, GError **error);
GPtrArray *cluster_client_get_outages_sync (ClusterClient *self,
                                            GVariant *filter,
                                            GVariant **availability,
                                            GCancellable *cancellable,
                                            GError **error);

const char *cluster_outage_get_group_path (ClusterOutage *self);
const char *cluster_outage_get_name (ClusterOutage *self);
const char *cluster_outage_get_kind (ClusterOutage *self);
const char *cluster_outage_get_node (ClusterOutage *self);
const char *cluster_outage_get_cause_text (ClusterOutage *self);
const char *cluster_outage_get_ended_text (ClusterOutage *self);
guint64 cluster_outage_get_start_us (ClusterOutage *self);
guint64 cluster_outage_get_end_us (ClusterOutage *self);
GVariant *cluster_outage_get_fields (ClusterOutage *self);

#pragma GCC visibility pop
G_END_DECLS
