/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-accessible.h"
#include "admin-agent-menu.h"

/* The installed fence agents, beside the entry for the name of one. */

static void
chosen_cb (GtkEditable *row,
           GVariant    *name)
{
  gtk_editable_set_text (row, g_variant_get_string (name, NULL));
}

static void
listed_cb (GObject      *source,
           GAsyncResult *result,
           gpointer      user_data)
{
  g_autoptr(GtkWidget) button = user_data;
  g_autoptr(GVariant) reply = cluster_object_query_finish (CLUSTER_OBJECT (source), result, NULL);
  g_autoptr(GMenu) menu = g_menu_new ();
  g_auto(GStrv) names = NULL;

  if (reply == NULL || gtk_widget_get_root (button) == NULL)
    return;
  g_variant_get (reply, "(^as)", &names);
  for (guint i = 0; names[i] != NULL; i++)
    {
      g_autoptr(GString) label = g_string_new (names[i]);
      g_autofree char *action = g_strconcat ("agent.choose::", names[i], NULL);

      g_string_replace (label, "_", "__", 0); /* no access key */
      g_menu_append (menu, label->str, action);
    }
  gtk_menu_button_set_menu_model (GTK_MENU_BUTTON (button), G_MENU_MODEL (menu));
  gtk_widget_set_visible (button, names[0] != NULL);
}

/**
 * admin_agent_menu_add:
 * @row: an #AdwEntryRow
 * @cluster: the cluster
 *
 * Gives the row a menu that writes into it, once the service has told which agents there are.
 */
void
admin_agent_menu_add (GtkWidget     *row,
                      ClusterObject *cluster)
{
  GtkWidget *button = g_object_new (GTK_TYPE_MENU_BUTTON, "valign", GTK_ALIGN_CENTER, "has-frame", FALSE, "visible", FALSE, "tooltip-text", _("Installed Fence Agents"), NULL);
  g_autoptr(GSimpleActionGroup) actions = g_simple_action_group_new ();
  g_autoptr(GSimpleAction) choose = g_simple_action_new ("choose", G_VARIANT_TYPE_STRING);

  g_signal_connect_object (choose, "activate", G_CALLBACK (chosen_cb), row, G_CONNECT_SWAPPED);
  g_action_map_add_action (G_ACTION_MAP (actions), G_ACTION (choose));
  gtk_widget_insert_action_group (button, "agent", G_ACTION_GROUP (actions));
  admin_accessible_set_name (button, _("Installed Fence Agents"));
  adw_entry_row_add_suffix (ADW_ENTRY_ROW (row), button);
  cluster_object_query_async (cluster, "ListFenceAgents", NULL, NULL, NULL, listed_cb, g_object_ref (button));
}
