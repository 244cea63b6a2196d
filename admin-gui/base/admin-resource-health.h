/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <cluster.h>

G_BEGIN_DECLS

GVariant *admin_resource_health_dup (ClusterObject *resource, ClusterObject *node);
GPtrArray *admin_resource_health_list_nodes (ClusterObject *resource);
char *admin_resource_health_dup_fault (GVariant *entry, gboolean is_check_proven);

G_END_DECLS
