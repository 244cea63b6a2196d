/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "admin-node-names.h"
#include "admin-nodes.h"

/* A combo row with the names of nodes. Unlike the objects, names outlive a lost connection. */

/* Lists @first, and then all nodes but @except. Each argument but @row may be NULL. */
void
admin_node_names_offer (AdwComboRow *row, ClusterClient *client, const char *first, const char *except)
{
  g_autoptr (GtkStringList) names = gtk_string_list_new ((const char *[]){ first, NULL });
  GListModel *nodes = client != NULL ? admin_nodes_by_name (client) : NULL;

  for (guint i = 0; nodes != NULL && i < g_list_model_get_n_items (nodes); i++)
    {
      g_autoptr (ClusterObject) node = g_list_model_get_item (nodes, i);

      if (g_strcmp0 (cluster_object_get_name (node), except) != 0)
        gtk_string_list_append (names, cluster_object_get_name (node));
    }
  adw_combo_row_set_model (row, G_LIST_MODEL (names));
}

void
admin_node_names_select (AdwComboRow *row, const char *name)
{
  GListModel *names = adw_combo_row_get_model (row);

  for (guint i = 0; names != NULL && i < g_list_model_get_n_items (names); i++)
    if (g_str_equal (gtk_string_list_get_string (GTK_STRING_LIST (names), i), name))
      adw_combo_row_set_selected (row, i);
}

/* Returns an empty string if there is none. */
const char *
admin_node_names_get_selected (AdwComboRow *row)
{
  GtkStringObject *item = adw_combo_row_get_selected_item (row);

  return item != NULL ? gtk_string_object_get_string (item) : "";
}
