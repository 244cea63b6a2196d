/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <gtk/gtk.h>

G_BEGIN_DECLS

GtkWidget *admin_card_drag_new (GtkWidget *view,
                                GtkWidget *child);

G_END_DECLS
