/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "admin-application-action.h"
#include "admin-application-wizard.h"

static void
activated_cb (GSimpleAction *action,
              GVariant      *parameter,
              gpointer       user_data)
{
  AdminConnection *connection = admin_context_get_connection (user_data);

  if (connection != NULL)
    admin_application_wizard_show (admin_context_get_window (user_data), connection);
}

/**
 * admin_application_action_add:
 * @context: the context of a window
 *
 * Adds the action `win.new-application`, which leads through making an application in the cluster that is shown.
 */
void
admin_application_action_add (AdminContext *context)
{
  g_autoptr(GSimpleAction) action = g_simple_action_new ("new-application", NULL);

  g_signal_connect_object (action, "activate", G_CALLBACK (activated_cb), context, 0);
  admin_context_add_action (context, action);
}
