/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "admin-report-window.h"
#include "admin-validate-action.h"

static void
activated_cb (GSimpleAction *action,
              GVariant      *parameter,
              gpointer       user_data)
{
  admin_report_window_show (user_data);
}

/* With every page there is another selection; a page is there when a cluster is. */
static void
selection_changed_cb (AdminContext *context)
{
  ClusterClient *client = admin_connection_get_live_client (admin_context_get_connection (context));
  GAction *action = g_action_map_lookup_action (G_ACTION_MAP (admin_context_get_window (context)), "validate");

  g_simple_action_set_enabled (G_SIMPLE_ACTION (action), client != NULL && cluster_client_get_cluster (client) != NULL);
}

/**
 * admin_validate_action_add:
 * @context: the context of a window that shows a cluster
 *
 * Adds the action `win.validate`, which looks for what would hurt that cluster at the next failure.
 */
void
admin_validate_action_add (AdminContext *context)
{
  g_autoptr(GSimpleAction) action = g_simple_action_new ("validate", NULL);

  g_signal_connect_object (action, "activate", G_CALLBACK (activated_cb), context, 0);
  admin_context_add_action (context, action);
  g_signal_connect_object (admin_context_get_selection (context), "items-changed", G_CALLBACK (selection_changed_cb), context, G_CONNECT_SWAPPED);
  selection_changed_cb (context);
}
