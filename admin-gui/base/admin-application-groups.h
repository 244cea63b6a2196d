/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <cluster.h>

G_BEGIN_DECLS

ClusterGroup *admin_application_groups_get_main (ClusterGroup *group);
gboolean admin_application_groups_is_part (ClusterGroup *group);
GPtrArray *admin_application_groups_list_parts (ClusterGroup *group);
GPtrArray *admin_application_groups_list (ClusterGroup *group);
GPtrArray *admin_application_groups_list_fronts (ClusterGroup *group);
GPtrArray *admin_application_groups_list_moving (ClusterGroup *group, ClusterNode *node);
gboolean admin_application_groups_can_move_to (ClusterGroup *group, ClusterNode *node);
char *admin_application_groups_dup_addresses (ClusterGroup *group, gboolean wants_names);

G_END_DECLS
