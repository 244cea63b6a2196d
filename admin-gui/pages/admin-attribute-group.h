/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <adwaita.h>
#include <cluster.h>

G_BEGIN_DECLS

#define ADMIN_TYPE_ATTRIBUTE_GROUP (admin_attribute_group_get_type ())
G_DECLARE_FINAL_TYPE (AdminAttributeGroup, admin_attribute_group, ADMIN, ATTRIBUTE_GROUP, AdwPreferencesGroup)

GtkWidget *admin_attribute_group_new (ClusterObject *node);

G_END_DECLS
