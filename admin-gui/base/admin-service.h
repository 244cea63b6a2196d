/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "admin-remark.h"

G_BEGIN_DECLS

GPtrArray *admin_service_list_nodes (ClusterObject *object);
char *admin_service_dup_fault (ClusterObject *object, ClusterObject *node);
AdminRemark *admin_service_find_outage (ClusterObject *group);
gboolean admin_service_is_down (ClusterObject *object);
gboolean admin_service_is_impaired (ClusterObject *object);

G_END_DECLS
