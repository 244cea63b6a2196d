/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <adwaita.h>

G_BEGIN_DECLS

GtkWidget *admin_plain_row_new (const char *title, const char *subtitle);
void admin_plain_set_description (gpointer widget, const char *text);

G_END_DECLS
