/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-accessible.h"
#include "admin-menu.h"

/* The menu of the program: what belongs to no page and to no object. */

static GMenuModel *
build_menu (void)
{
  GMenu *menu = g_menu_new ();
  g_autoptr(GMenu) clusters = g_menu_new (), snapshots = g_menu_new (), windows = g_menu_new (), program = g_menu_new ();

  g_menu_append (clusters, _("_Connect…"), "app.connect");
  g_menu_append (clusters, _("_Disconnect"), "app.disconnect");
  g_menu_append (clusters, _("C_reate a Cluster…"), "app.create-cluster");
  g_menu_append (clusters, _("Jo_in This Computer…"), "app.join-cluster");
  g_menu_append (clusters, _("Try the Demo C_luster"), "app.demo");
  g_menu_append (snapshots, _("_Save Snapshot…"), "win.save-snapshot");
  g_menu_append (snapshots, _("_Open Snapshot…"), "win.open-snapshot");
  g_menu_append (snapshots, _("Co_mpare…"), "win.compare");
  g_menu_append (windows, _("_New Window"), "app.new-window");
  g_menu_append (windows, _("_Wall Display"), "win.wall");
  g_menu_append (windows, _("Prin_t…"), "win.print");
  g_menu_append (program, _("_Go To…"), "win.jump");
  g_menu_append (program, _("_Preferences"), "app.preferences");
  g_menu_append (program, _("_Keyboard Shortcuts"), "win.show-help-overlay");
  g_menu_append (program, _("_Help"), "app.help");
  g_menu_append (program, _("_Extensions"), "app.extensions");
  g_menu_append (program, _("_About Cluster Administrator"), "app.about");
  g_menu_append (program, _("_Quit"), "app.quit");
  g_menu_append_section (menu, NULL, G_MENU_MODEL (clusters));
  g_menu_append_section (menu, NULL, G_MENU_MODEL (snapshots));
  g_menu_append_section (menu, NULL, G_MENU_MODEL (windows));
  g_menu_append_section (menu, NULL, G_MENU_MODEL (program));
  return G_MENU_MODEL (menu);
}

/**
 * admin_menu_button_new:
 *
 * Returns: (transfer floating): the #GtkMenuButton with the menu
 */
GtkWidget *
admin_menu_button_new (void)
{
  GtkWidget *button = gtk_menu_button_new ();
  g_autoptr(GMenuModel) menu = build_menu ();

  gtk_menu_button_set_icon_name (GTK_MENU_BUTTON (button), "admin-menu-symbolic");
  gtk_menu_button_set_menu_model (GTK_MENU_BUTTON (button), menu);
  gtk_widget_set_tooltip_text (button, _("Main Menu"));
  admin_accessible_set_name (button, _("Main Menu"));
  return button;
}
