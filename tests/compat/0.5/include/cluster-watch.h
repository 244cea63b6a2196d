/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "cluster-client.h"

G_BEGIN_DECLS
#pragma GCC visibility push(default)

#define CLUSTER_TYPE_WATCH (cluster_watch_get_type ())
G_DECLARE_FINAL_TYPE (ClusterWatch, cluster_watch, CLUSTER, WATCH, GObject)

ClusterWatch *cluster_watch_new     (ClusterClient *client,
                                     const char    *key);
const char   *cluster_watch_get_key (ClusterWatch  *self);

#pragma GCC visibility pop
G_END_DECLS
