/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "admin-clone.h"
#include "admin-remark.h"

G_BEGIN_DECLS

#define ADMIN_TYPE_HEALTH (admin_health_get_type ())
G_DECLARE_FINAL_TYPE (AdminHealth, admin_health, ADMIN, HEALTH, GObject)

AdminHealth *admin_health_of (ClusterClient *client);
GPtrArray *admin_health_get_problems (AdminHealth *self);
GPtrArray *admin_health_list_open (AdminHealth *self);
GPtrArray *admin_health_get_own (ClusterObject *object);
gboolean admin_health_has_problem (ClusterObject *object, const char *kind, const char *node);
gboolean admin_health_offers (ClusterObject *object, const char *action);

GObject *admin_health_get_source (ClusterObject *object);
const AdminState *admin_health_get_state (ClusterObject *object);
const AdminState *admin_health_get_named_state (ClusterObject *object);
const AdminState *admin_health_get_instance_state (ClusterObject *object, const AdminInstance *instance);
char *admin_health_dup_headline (ClusterObject *object);
char *admin_health_dup_details (ClusterObject *object);
char *admin_health_dup_problems (ClusterObject *object, gboolean with_details);

G_END_DECLS
