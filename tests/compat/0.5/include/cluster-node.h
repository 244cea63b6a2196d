/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "cluster-client.h"

G_BEGIN_DECLS
#pragma GCC visibility push(default)

#define CLUSTER_TYPE_NODE (cluster_node_get_type ())
G_DECLARE_FINAL_TYPE (ClusterNode, cluster_node, CLUSTER, NODE, ClusterObject)

const char     *cluster_node_get_state     (ClusterNode *self);
void            cluster_node_pause_async   (ClusterNode         *self,
                                            GVariant            *options,
                                            GCancellable        *cancellable,
                                            GAsyncReadyCallback  callback,
                                            gpointer             user_data);
ClusterOutcome *cluster_node_pause_finish  (ClusterNode   *self,
                                            GAsyncResult  *result,
                                            GError       **error);
ClusterOutcome *cluster_node_pause_sync    (ClusterNode   *self,
                                            GVariant      *options,
                                            GCancellable  *cancellable,
                                            GError       **error);
void            cluster_node_resume_async  (ClusterNode         *self,
                                            GVariant            *options,
                                            GCancellable        *cancellable,
                                            GAsyncReadyCallback  callback,
                                            gpointer             user_data);
ClusterOutcome *cluster_node_resume_finish (ClusterNode   *self,
                                            GAsyncResult  *result,
                                            GError       **error);
ClusterOutcome *cluster_node_resume_sync   (ClusterNode   *self,
                                            GVariant      *options,
                                            GCancellable  *cancellable,
                                            GError       **error);

#pragma GCC visibility pop
G_END_DECLS
