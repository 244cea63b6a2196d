/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <gtk/gtk.h>

#include "cluster.h"

G_BEGIN_DECLS

/* The tree of the side pane: connections; below each its sections; below those their objects; below a group its resources. */

GtkTreeListModel *admin_tree_new         (GListModel       *connections);
void              admin_tree_open        (GtkTreeListModel *self);
GtkTreeListRow   *admin_tree_find        (GtkTreeListModel *self,
                                          GObject          *item);

G_END_DECLS
