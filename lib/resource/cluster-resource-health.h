/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "cluster-resource.h"

G_BEGIN_DECLS

void
cluster_resource_set_degraded (ClusterResource *resource, const char *key, const char *message, const char *control);
void cluster_resource_set_degraded_with_remedy (ClusterResource *resource,
                                                const char *key,
                                                const char *message,
                                                GVariant *remedy);
void cluster_resource_set_figures (ClusterResource *resource, GVariant *figures);
void cluster_resource_set_restarting (ClusterResource *resource, gboolean is_restarting);
void cluster_resource_add_log_unit (ClusterResource *resource, const char *unit);

G_END_DECLS
