/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <adwaita.h>
#include <cluster.h>

G_BEGIN_DECLS

#define ADMIN_TYPE_GROUP_LINKS (admin_group_links_get_type ())
G_DECLARE_FINAL_TYPE (AdminGroupLinks, admin_group_links, ADMIN, GROUP_LINKS, AdwPreferencesGroup)

GtkWidget *admin_group_links_new (ClusterObject *group);

G_END_DECLS
