/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "admin-context.h"

G_BEGIN_DECLS

#define ADMIN_TYPE_JUMP_WINDOW (admin_jump_window_get_type ())
G_DECLARE_FINAL_TYPE (AdminJumpWindow, admin_jump_window, ADMIN, JUMP_WINDOW, AdwWindow)

GtkWidget *admin_jump_window_new        (AdminContext   *context);
void       admin_jump_window_add_action (GtkApplication *application);

G_END_DECLS
