/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "admin-outlook.h"
#include "admin-procedure.h"

G_BEGIN_DECLS

void admin_adoption_add (AdminProcedure *procedure,
                         const char *node_name,
                         const char *const *units,
                         GVariant *options,
                         gboolean is_plan);
void
admin_adoption_add_directories (AdminProcedure *procedure, ClusterObject *group, const char *text, gboolean is_plan);
GVariant *admin_adoption_get_plan (GPtrArray *replies);
AdminOutlook *admin_adoption_describe (GVariant *plan, const char *option);
char *admin_adoption_rename_option (const char *text, const char *option, const char *label);
char *admin_adoption_dup_data (GVariant *plan);
char **admin_adoption_split (const char *text);

G_END_DECLS
