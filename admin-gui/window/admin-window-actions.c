/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "admin-drift.h"
#include "admin-inspector-pane.h"
#include "admin-operations-drawer.h"
#include "admin-travel.h"
#include "admin-window-private.h"

/* The actions that change what a window shows, and nothing in a cluster. */

static void
show_cb (GtkWidget  *widget,
         const char *name,
         GVariant   *parameter)
{
  AdminWindow *self = ADMIN_WINDOW (widget);

  admin_window_show (self, admin_window_get_connection (self), g_variant_get_string (parameter, NULL));
}

static void
find_cb (GtkWidget  *widget,
         const char *name,
         GVariant   *parameter)
{
  admin_page_find (admin_window_get_page (ADMIN_WINDOW (widget)));
}

static void
sidebar_cb (GtkWidget  *widget,
            const char *name,
            GVariant   *parameter)
{
  AdminWindow *self = ADMIN_WINDOW (widget);

  if (adw_leaflet_get_folded (ADW_LEAFLET (self->leaflet)))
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

static void
operations_cb (GSimpleAction *action,
               GVariant      *state,
               gpointer       user_data)
{
  AdminWindow *self = user_data;

  if (!g_variant_get_boolean (state) && gtk_widget_get_focus_child (self->drawer) != NULL)
    gtk_widget_child_focus (gtk_widget_get_mapped (self->holder) ? self->holder : self->sidebar, GTK_DIR_TAB_FORWARD);
  g_simple_action_set_state (action, state);
  admin_operations_drawer_set_open (ADMIN_OPERATIONS_DRAWER (self->drawer), g_variant_get_boolean (state));
}

static void
inspector_cb (GSimpleAction *action,
              GVariant      *state,
              gpointer       user_data)
{
  AdminWindow *self = user_data;

  adw_leaflet_set_visible_child (ADW_LEAFLET (self->leaflet), self->content);
  admin_inspector_pane_set_open (ADMIN_INSPECTOR_PANE (self->pane), g_variant_get_boolean (state), FALSE);
}

static void
explain_cb (GSimpleAction *action,
            GVariant      *parameter,
            gpointer       user_data)
{
  AdminWindow *self = user_data;

  adw_leaflet_set_visible_child (ADW_LEAFLET (self->leaflet), self->content);
  admin_inspector_pane_set_open (ADMIN_INSPECTOR_PANE (self->pane), TRUE, TRUE);
}

static void
diff_cb (GSimpleAction *action,
         GVariant      *parameter,
         gpointer       user_data)
{
  AdminWindow *self = user_data;
  g_autoptr(ClusterObject) resource = g_list_model_get_item (admin_context_get_selection (self->context), 0);

  if (resource != NULL)
    admin_drift_show (self->context, resource);
}

static void
revealed_cb (AdwFlap       *flap,
             GParamSpec    *pspec,
             GSimpleAction *inspector)
{
  g_simple_action_set_state (inspector, g_variant_new_boolean (adw_flap_get_reveal_flap (flap)));
}

/* The window may hold the last reference to a removed widget that had the focus. In GTK 4.8, a selectable label uses
 * that widget after it has taken the focus. */
static gboolean
move_focus (GtkWidget        *widget,
            GtkDirectionType  direction)
{
  GtkWidget *focus = gtk_window_get_focus (GTK_WINDOW (widget));
  G_GNUC_UNUSED g_autoptr(GtkWidget) kept = focus != NULL ? g_object_ref (focus) : NULL;

  return GTK_WIDGET_CLASS (g_type_class_peek (ADW_TYPE_APPLICATION_WINDOW))->focus (widget, direction);
}

void
admin_window_install_actions (GtkWidgetClass *widget_class)
{
  widget_class->focus = move_focus;
  admin_travel_install (widget_class);
  gtk_widget_class_install_action (widget_class, "win.show", "s", show_cb);
  gtk_widget_class_install_action (widget_class, "win.find", NULL, find_cb);
  gtk_widget_class_install_action (widget_class, "win.sidebar", NULL, sidebar_cb);
  gtk_widget_class_install_action (widget_class, "win.menu", NULL, menu_cb);
}

/* What switches parts of it on and off. */
void
admin_window_add_switches (AdminWindow *self)
{
  static const GActionEntry entries[] = {
    { "diff", diff_cb, NULL, NULL, NULL },
    { "explain", explain_cb, NULL, NULL, NULL },
    { "inspector", NULL, NULL, "false", inspector_cb },
    { "operations", NULL, NULL, "false", operations_cb },
    { "problems-only", NULL, NULL, "false", NULL },
  };

  g_action_map_add_action_entries (G_ACTION_MAP (self), entries, G_N_ELEMENTS (entries), self);
  g_signal_connect_object (admin_inspector_pane_get_flap (ADMIN_INSPECTOR_PANE (self->pane)), "notify::reveal-flap", G_CALLBACK (revealed_cb),
                           g_action_map_lookup_action (G_ACTION_MAP (self), "inspector"), 0);
  g_signal_connect_object (self->pane, "subject-changed", G_CALLBACK (g_simple_action_set_enabled),
                           g_action_map_lookup_action (G_ACTION_MAP (self), "inspector"), G_CONNECT_SWAPPED);
}
