/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <glib.h>

G_BEGIN_DECLS

GString *admin_csv_new (void);
void admin_csv_add_text (GString *csv, const char *text);
void admin_csv_add_number (GString *csv, double number);
void admin_csv_add_time (GString *csv, guint64 time_us);
void admin_csv_end_row (GString *csv);

G_END_DECLS
