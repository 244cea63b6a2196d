/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <gtk/gtk.h>

#include "admin-jump-item.h"

G_BEGIN_DECLS

#define ADMIN_TYPE_JUMP_ROW (admin_jump_row_get_type ())
G_DECLARE_FINAL_TYPE (AdminJumpRow, admin_jump_row, ADMIN, JUMP_ROW, GtkBox)

GtkWidget *admin_jump_row_new      (void);
void       admin_jump_row_set_item (AdminJumpRow  *self,
                                    AdminJumpItem *item);

G_END_DECLS
