/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <gtk/gtk.h>

#include "admin-column.h"

G_BEGIN_DECLS

#define ADMIN_TYPE_COLUMN_SORTER (admin_column_sorter_get_type ())
G_DECLARE_FINAL_TYPE (AdminColumnSorter, admin_column_sorter, ADMIN, COLUMN_SORTER, GtkSorter)

GtkSorter         *admin_column_sorter_new        (const AdminColumn *column);
const AdminColumn *admin_column_sorter_get_column (AdminColumnSorter *self);
gboolean           admin_column_sorter_forget     (AdminColumnSorter *self,
                                                   ClusterObject     *object);

G_END_DECLS
