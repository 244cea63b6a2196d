/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "admin-application-action.h"
#include "admin-application-wizard.h"

static void
activated_cb (GSimpleAction *action,
              GVariant      *parameter,
              gpointer       user_data)
{
  AdminConnection *connection = admin_window_get_connection (user_data);

  if (connection != NULL)
    admin_application_wizard_show (user_data, connection);
}

/**
 * admin_application_action_add:
 * @window: a window
 *
 * Adds the action `win.new-application`, which leads through making an application in the cluster that is shown.
 */
void
admin_application_action_add (AdminWindow *window)
{
  g_autoptr(GSimpleAction) action = g_simple_action_new ("new-application", NULL);

  g_signal_connect_object (action, "activate", G_CALLBACK (activated_cb), window, 0);
  g_action_map_add_action (G_ACTION_MAP (window), G_ACTION (action));
}
