/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <gtk/gtk.h>

G_BEGIN_DECLS

void       admin_accessible_set_name     (GtkWidget  *widget,
                                          const char *name);
void       admin_accessible_set_name_of_parts (GtkWidget *widget,
                                               const char *name);
gboolean   admin_accessible_is_list_row  (GtkWidget  *widget);
void       admin_accessible_set_row_name (GtkWidget  *child,
                                          const char *name);
void       admin_accessible_set_cell_name (GtkWidget *child,
                                           const char *name);
void       admin_accessible_name_lists   (GtkWidget  *widget,
                                          const char *name);
GtkWidget *admin_icon_button_new         (const char *icon_name,
                                          const char *label,
                                          const char *action_name);
GtkWidget *admin_icon_toggle_new         (const char *icon_name,
                                          const char *label,
                                          const char *action_name);
GtkWidget *admin_text_button_new         (const char *label);
GtkWidget *admin_page_button_new         (const char *icon_name,
                                          const char *label,
                                          gboolean    has_access_key);

G_END_DECLS
