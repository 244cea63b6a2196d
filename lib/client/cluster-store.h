/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "cluster-cache.h"
#include "cluster-client.h"

G_BEGIN_DECLS

/* ClusterStore: the objects of a client as GObjects, and the lists of them. It tells the client of each change (cluster-client-private.h). */
typedef struct _ClusterStore ClusterStore;

ClusterStore  *cluster_store_new       (ClusterClient *client);
void           cluster_store_free      (ClusterStore  *self);
ClusterCache  *cluster_store_get_cache (ClusterStore  *self);
GListModel    *cluster_store_get_list  (ClusterStore  *self,
                                        ClusterKind    kind);
GListModel    *cluster_store_find_list (ClusterStore  *self,
                                        GType          type);
ClusterObject *cluster_store_lookup    (ClusterStore  *self,
                                        const char    *path);
ClusterObject *cluster_store_get_only  (ClusterStore  *self,
                                        ClusterKind    kind);

G_END_DECLS
