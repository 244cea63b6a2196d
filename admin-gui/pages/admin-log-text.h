/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <gtk/gtk.h>

G_BEGIN_DECLS

#define ADMIN_TYPE_LOG_TEXT (admin_log_text_get_type ())
G_DECLARE_FINAL_TYPE (AdminLogText, admin_log_text, ADMIN, LOG_TEXT, GtkBox)

void admin_log_text_clear (AdminLogText *self);
void admin_log_text_append (AdminLogText *self, const char *line);
void admin_log_text_find (AdminLogText *self);

G_END_DECLS
