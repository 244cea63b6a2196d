/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <gtk/gtk.h>

G_BEGIN_DECLS

void admin_outage_table_set_up (GtkColumnView *view);
void admin_outage_table_set_rows (GtkColumnView *view, GPtrArray *rows);
const char *admin_outage_table_get_path (GtkColumnView *view, guint position);

G_END_DECLS
