/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "admin-place.h"
#include "admin-travel.h"

/* Where a window was, and the way back: its actions `win.back`, `win.forward` and `win.up`. */

static void
go (AdminWindow *window,
    int          distance)
{
  g_autofree char *visit = g_strdup (admin_history_go (admin_window_get_history (window), distance));
  AdminConnection *connection = admin_place_find_visited (admin_context_get_connections (admin_window_get_context (window)), visit);

  if (connection != NULL)
    admin_window_show (window, connection, admin_place_in_visit (visit));
}

static void
back_cb (GtkWidget  *widget,
         const char *name,
         GVariant   *parameter)
{
  go (ADMIN_WINDOW (widget), -1);
}

static void
forward_cb (GtkWidget  *widget,
            const char *name,
            GVariant   *parameter)
{
  go (ADMIN_WINDOW (widget), 1);
}

static void
up_cb (GtkWidget  *widget,
       const char *name,
       GVariant   *parameter)
{
  AdminWindow *window = ADMIN_WINDOW (widget);

  admin_window_show (window, admin_window_get_connection (window), admin_place_above (admin_page_get_item (admin_window_get_page (window))));
}

/**
 * admin_travel_install:
 * @window_class: the class of the windows
 *
 * Gives them the actions.
 */
void
admin_travel_install (GtkWidgetClass *window_class)
{
  gtk_widget_class_install_action (window_class, "win.back", NULL, back_cb);
  gtk_widget_class_install_action (window_class, "win.forward", NULL, forward_cb);
  gtk_widget_class_install_action (window_class, "win.up", NULL, up_cb);
}

/**
 * admin_travel_update:
 * @window: a window that shows another page
 *
 * Enables the ways that lead somewhere.
 */
void
admin_travel_update (AdminWindow *window)
{
  AdminHistory *history = admin_window_get_history (window);
  AdminPage *page = admin_window_get_page (window);

  gtk_widget_action_set_enabled (GTK_WIDGET (window), "win.back", admin_history_get (history, -1) != NULL);
  gtk_widget_action_set_enabled (GTK_WIDGET (window), "win.forward", admin_history_get (history, 1) != NULL);
  gtk_widget_action_set_enabled (GTK_WIDGET (window), "win.up", page != NULL && admin_place_above (admin_page_get_item (page)) != NULL);
}
