/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "admin-procedure.h"

G_BEGIN_DECLS

char *admin_volume_change_dup_pool (ClusterObject *node);
char *admin_volume_change_dup_setting (ClusterObject *resource, const char *name);
char *admin_volume_change_find_record (ClusterObject *resource, GVariant *attributes);
void admin_volume_change_add_pool (AdminProcedure *procedure, const char *node_name, const char *pool);
void
admin_volume_change_add_growth (AdminProcedure *procedure, ClusterObject *resource, const char *size, gboolean is_plan);
void admin_volume_change_add_replacement (AdminProcedure *procedure,
                                          ClusterObject *resource,
                                          const char *record,
                                          const char *old_name,
                                          const char *new_name,
                                          const char *pool,
                                          gboolean is_plan);

G_END_DECLS
