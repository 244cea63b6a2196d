/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "admin-travel.h"
#include "admin-window-private.h"

/* The actions that change what a window shows, and nothing in a cluster. */

static void
show_cb (GtkWidget  *widget,
         const char *name,
         GVariant   *parameter)
{
  AdminWindow *self = ADMIN_WINDOW (widget);

  admin_window_show (self, self->connection, g_variant_get_string (parameter, NULL));
  /* In a narrow window, the side pane may be all that is seen. */
  adw_leaflet_set_visible_child (ADW_LEAFLET (self->leaflet), self->content);
}

static void
find_cb (GtkWidget  *widget,
         const char *name,
         GVariant   *parameter)
{
  admin_page_find (ADMIN_WINDOW (widget)->page);
}

static void
sidebar_cb (GtkWidget  *widget,
            const char *name,
            GVariant   *parameter)
{
  AdminWindow *self = ADMIN_WINDOW (widget);

  adw_leaflet_navigate (ADW_LEAFLET (self->leaflet), ADW_NAVIGATION_DIRECTION_BACK);
  gtk_widget_child_focus (self->sidebar, GTK_DIR_TAB_FORWARD);
}

static void
menu_cb (GtkWidget  *widget,
         const char *name,
         GVariant   *parameter)
{
  gtk_menu_button_popup (GTK_MENU_BUTTON (ADMIN_WINDOW (widget)->menu));
}

void
admin_window_install_actions (GtkWidgetClass *widget_class)
{
  admin_travel_install (widget_class);
  gtk_widget_class_install_action (widget_class, "win.show", "s", show_cb);
  gtk_widget_class_install_action (widget_class, "win.find", NULL, find_cb);
  gtk_widget_class_install_action (widget_class, "win.sidebar", NULL, sidebar_cb);
  gtk_widget_class_install_action (widget_class, "win.menu", NULL, menu_cb);
}

/* What is on or off. */
void
admin_window_add_switches (AdminWindow *self)
{
  static const GActionEntry entries[] = {
    { "problems-only", NULL, NULL, "false", NULL },
  };

  g_action_map_add_action_entries (G_ACTION_MAP (self), entries, G_N_ELEMENTS (entries), self);
}
