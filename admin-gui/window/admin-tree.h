/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <gtk/gtk.h>

#include "admin-connection.h"

G_BEGIN_DECLS

GtkTreeListModel *admin_tree_new (GListModel *connections, GtkFilter *shortlist);
gboolean admin_tree_is_fold (gpointer item);
void admin_tree_close_others (GtkTreeListModel *self, AdminConnection *connection);
GtkTreeListRow *admin_tree_find (GtkTreeListModel *self, AdminConnection *connection, GObject *item);

G_END_DECLS
