/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <gtk/gtk.h>

#include "admin-undo.h"

G_BEGIN_DECLS

void admin_undo_dialog_show (AdminRequest *undo, AdminConnection *connection, GtkWidget *origin);

G_END_DECLS
