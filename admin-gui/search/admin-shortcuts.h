/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <gtk/gtk.h>

#include "admin-jump-list.h"

G_BEGIN_DECLS

void       admin_shortcuts_install    (GtkApplication *application);
GtkWidget *admin_shortcuts_window_new (void);
void       admin_shortcuts_list       (AdminJumpList  *list,
                                       GActionGroup   *application,
                                       GActionGroup   *window);

G_END_DECLS
