/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-accessible.h"
#include "admin-action-menu.h"
#include "admin-page-header.h"

/* The bar above a page: where to go from it, what it is called, and what can be done. */

/* A narrow window needs the room for its title; the keys work there, too. Before it folds the buttons already give way: it can be made narrow in one step. */
static GtkWidget *
new_wide_button (AdwLeaflet *leaflet,
                 GtkWidget  *button)
{
  GtkWidget *squeezer = adw_squeezer_new ();

  adw_squeezer_set_allow_none (ADW_SQUEEZER (squeezer), TRUE);
  adw_squeezer_add (ADW_SQUEEZER (squeezer), button);
  g_object_bind_property (leaflet, "folded", squeezer, "visible", G_BINDING_SYNC_CREATE | G_BINDING_INVERT_BOOLEAN);
  return squeezer;
}

/**
 * admin_page_header_new:
 * @leaflet: has the side pane and the page, one at a time when it is folded
 * @title: (transfer floating): says what is shown
 *
 * Returns: (transfer floating): an #AdwHeaderBar
 */
GtkWidget *
admin_page_header_new (AdwLeaflet     *leaflet,
                       AdwWindowTitle *title)
{
  GtkWidget *header = adw_header_bar_new ();
  AdwHeaderBar *bar = ADW_HEADER_BAR (header);
  GtkWidget *to_side = admin_icon_button_new ("admin-sidebar-symbolic", _("Sidebar"), "win.sidebar");
  GtkWidget *properties = g_object_new (GTK_TYPE_BUTTON, "label", _("Properties"), "action-name", "win.properties", NULL);
  GtkWidget *inspector = admin_icon_toggle_new ("admin-inspector-symbolic", _("Inspector"), "win.inspector");

  g_object_bind_property (leaflet, "folded", to_side, "visible", G_BINDING_SYNC_CREATE);
  g_object_bind_property (leaflet, "folded", inspector, "visible", G_BINDING_SYNC_CREATE | G_BINDING_INVERT_BOOLEAN);
  adw_header_bar_pack_start (bar, to_side);
  adw_header_bar_pack_start (bar, new_wide_button (leaflet, admin_icon_button_new ("admin-back-symbolic", _("Back"), "win.back")));
  adw_header_bar_pack_start (bar, new_wide_button (leaflet, admin_icon_button_new ("admin-forward-symbolic", _("Forward"), "win.forward")));
  adw_header_bar_pack_end (bar, admin_action_menu_new_button ());
  adw_header_bar_pack_end (bar, inspector);
  adw_header_bar_pack_end (bar, admin_icon_button_new ("admin-find-symbolic", _("Search List"), "win.find"));
  adw_header_bar_pack_end (bar, new_wide_button (leaflet, properties));
  adw_header_bar_set_title_widget (bar, GTK_WIDGET (title));
  g_object_bind_property (leaflet, "folded", header, "show-start-title-buttons", G_BINDING_SYNC_CREATE);
  return header;
}
