/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <adwaita.h>

G_BEGIN_DECLS

#define ADMIN_TYPE_COMMAND_GROUP (admin_command_group_get_type ())
G_DECLARE_FINAL_TYPE (AdminCommandGroup, admin_command_group, ADMIN, COMMAND_GROUP, AdwPreferencesGroup)

GtkWidget  *admin_command_group_new (void);
void        admin_command_group_set (AdminCommandGroup *self,
                                     const char        *commands);

G_END_DECLS
