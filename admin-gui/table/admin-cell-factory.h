/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <gtk/gtk.h>

#include "admin-column.h"

G_BEGIN_DECLS

GtkListItemFactory *admin_cell_factory_new (const AdminColumn *column,
                                            gboolean           is_first);

G_END_DECLS
