/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <adwaita.h>

#include "admin-connection.h"

G_BEGIN_DECLS

#define ADMIN_TYPE_OPERATIONS_DRAWER (admin_operations_drawer_get_type ())
G_DECLARE_FINAL_TYPE (AdminOperationsDrawer, admin_operations_drawer, ADMIN, OPERATIONS_DRAWER, AdwBin)

GtkWidget *admin_operations_drawer_new            (void);
void       admin_operations_drawer_set_connection (AdminOperationsDrawer *self,
                                                   AdminConnection       *connection);
void       admin_operations_drawer_set_open       (AdminOperationsDrawer *self,
                                                   gboolean               is_open);

G_END_DECLS
