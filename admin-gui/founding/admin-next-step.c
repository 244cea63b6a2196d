/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-next-step.h"

/* The dialog that leads from a new cluster to one that survives a failure. A response is the name of an action. */

static void
response_cb (GActionGroup *window, const char *response)
{
  if (!g_str_equal (response, "close"))
    g_action_group_activate_action (window, response, NULL);
}

static const char *
advise (guint n_nodes, gboolean needs_witness)
{
  if (needs_witness)
    return _ ("Two nodes need a witness or fence devices to fail over. A witness server runs on any third machine, "
              "and needs a watchdog on both nodes. A fence device powers off the failed node.");
  if (n_nodes > 1)
    return _ ("Set up fencing next. Without it, the groups of a failed node can stay blocked until you confirm "
              "that the node is powered off.");
  return _ ("You can now add applications. The cluster restarts them when they fail. "
            "Failover needs more nodes and fencing.");
}

/* @window: the main window, which shows the cluster @name */
void
admin_next_step_offer (GtkWindow *window, const char *name, guint n_nodes, gboolean has_witness)
{
  g_autofree char *heading = g_strdup_printf (_ ("“%s” Is Running"), name);
  gboolean needs_witness = n_nodes == 2 && !has_witness;
  const char *next = n_nodes > 1 ? "new-fence-device" : "new-application";
  AdwMessageDialog *dialog =
    ADW_MESSAGE_DIALOG (adw_message_dialog_new (window, heading, advise (n_nodes, needs_witness)));

  adw_message_dialog_add_response (dialog, "close", _ ("_Close"));
  if (needs_witness)
    adw_message_dialog_add_response (dialog, "set-witness", _ ("Set _Witness…"));
  else
    adw_message_dialog_add_response (dialog, "new-application", _ ("_New Application…"));
  if (n_nodes > 1)
    adw_message_dialog_add_response (dialog, "new-fence-device", _ ("Set Up _Fencing…"));
  adw_message_dialog_set_response_appearance (dialog, next, ADW_RESPONSE_SUGGESTED);
  adw_message_dialog_set_default_response (dialog, next);
  g_signal_connect_object (dialog, "response", G_CALLBACK (response_cb), window, G_CONNECT_SWAPPED);
  gtk_window_present (GTK_WINDOW (dialog));
}
