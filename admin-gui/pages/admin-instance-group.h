/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <adwaita.h>
#include <cluster.h>

G_BEGIN_DECLS

#define ADMIN_TYPE_INSTANCE_GROUP (admin_instance_group_get_type ())
G_DECLARE_FINAL_TYPE (AdminInstanceGroup, admin_instance_group, ADMIN, INSTANCE_GROUP, AdwPreferencesGroup)

GtkWidget *admin_instance_group_new (ClusterObject *object);

G_END_DECLS
