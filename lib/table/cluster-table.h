/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <glib.h>

G_BEGIN_DECLS

gpointer cluster_table_copy (gconstpointer table, gsize module_size, gsize own_size);
gpointer cluster_table_copy_rows (gconstpointer rows, gsize module_row_size, gsize own_row_size, guint max_rows);
gboolean cluster_table_size_is_valid (gsize module_size, gsize oldest_size);

G_END_DECLS
