/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "cluster-cluster.h"

G_BEGIN_DECLS
#pragma GCC visibility push(default)

ClusterOutcome *cluster_cluster_set_attribute_sync (ClusterCluster *self,
                                                    const char *node,
                                                    const char *name,
                                                    const char *value,
                                                    GVariant *options,
                                                    GCancellable *cancellable,
                                                    GError **error);
char *cluster_cluster_get_attribute_sync (ClusterCluster *self,
                                          const char *node,
                                          const char *name,
                                          GCancellable *cancellable,
                                          GError **error);
GVariant *cluster_cluster_list_attributes_sync (ClusterCluster *self,
                                                GVariant *options,
                                                GCancellable *cancellable,
                                                GError **error);

#pragma GCC visibility pop
G_END_DECLS
