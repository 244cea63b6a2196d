/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <gtk/gtk.h>

#include "admin-state.h"

G_BEGIN_DECLS

#define ADMIN_TYPE_GROUP_CHIP (admin_group_chip_get_type ())
G_DECLARE_FINAL_TYPE (AdminGroupChip, admin_group_chip, ADMIN, GROUP_CHIP, GtkButton)

const AdminState *admin_group_chip_find_state (ClusterGroup *group, ClusterNode *node, const char **role);

AdminGroupChip *admin_group_chip_new (ClusterGroup *group);
ClusterGroup *admin_group_chip_get_group (AdminGroupChip *self);
void admin_group_chip_update (AdminGroupChip *self, ClusterNode *node);

G_END_DECLS
