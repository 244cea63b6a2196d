/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-accessible.h"
#include "admin-menu.h"

/* The menu of the program: what belongs to no page and to no object. */

/* The main menu has the commands that belong to no cluster. */

/**
 * admin_menu_button_new:
 *
 * Returns: (transfer floating): the #GtkMenuButton with the menu
 */
GtkWidget *
admin_menu_button_new (void)
{
  GtkWidget *button = gtk_menu_button_new ();
  g_autoptr(GtkBuilder) builder = gtk_builder_new_from_resource ("/org/cluster/Administrator/window/admin-menu.ui");
  GMenuModel *menu = G_MENU_MODEL (gtk_builder_get_object (builder, "menu"));

  gtk_menu_button_set_icon_name (GTK_MENU_BUTTON (button), "admin-menu-symbolic");
  gtk_menu_button_set_menu_model (GTK_MENU_BUTTON (button), menu);
  gtk_widget_set_tooltip_text (button, _("Main Menu"));
  admin_accessible_set_name (button, _("Main Menu"));
  return button;
}
