/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <gtk/gtk.h>

#include "admin-column.h"

G_BEGIN_DECLS

gboolean    admin_column_choice_is_shown (const AdminColumn *column);
GMenuModel *admin_column_choice_attach   (GtkWidget         *table,
                                          GType              item_type,
                                          GCallback          changed);

G_END_DECLS
