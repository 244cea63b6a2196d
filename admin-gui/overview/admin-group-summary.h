/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "admin-remark.h"

G_BEGIN_DECLS

/* Each function returns the AdminRemarks of one part of the summary. @group is the main group of an application. */
GPtrArray *admin_group_summary_of_service (ClusterObject *group);
GPtrArray *admin_group_summary_of_addresses (ClusterObject *group);
GPtrArray *admin_group_summary_of_checks (ClusterObject *group);
GPtrArray *admin_group_summary_of_availability (ClusterObject *group, GVariant *availability, GPtrArray *outages);
GPtrArray *admin_group_summary_of_standbys (ClusterObject *group, GHashTable *refusals);
GPtrArray *admin_group_summary_of_data (ClusterObject *group);

ClusterObject *admin_group_summary_get_front (ClusterObject *group);
GPtrArray *admin_group_summary_list_standbys (ClusterObject *group);
void admin_group_summary_add (GPtrArray *rows,
                              ClusterObject *object,
                              const char *state,
                              const char *title,
                              const char *text);
char *admin_group_summary_join_names (GPtrArray *objects);

G_END_DECLS
