/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <gtk/gtk.h>

G_BEGIN_DECLS

void admin_tree_drag_attach (GtkTreeExpander *row);

G_END_DECLS
