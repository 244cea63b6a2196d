/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <gtk/gtk.h>

#include "admin-nodes.h"

/**
 * admin_nodes_by_name:
 * @client: a client
 *
 * Returns: (transfer none) (element-type ClusterNode): its nodes in the order in which every page shows them, live
 */
GListModel *
admin_nodes_by_name (ClusterClient *client)
{
  GListModel *nodes = g_object_get_data (G_OBJECT (client), "admin-nodes");
  GtkStringSorter *by_name;

  if (nodes != NULL)
    return nodes;
  by_name = gtk_string_sorter_new (gtk_property_expression_new (CLUSTER_TYPE_OBJECT, NULL, "name"));
  nodes =
    G_LIST_MODEL (gtk_sort_list_model_new (g_object_ref (cluster_client_get_nodes (client)), GTK_SORTER (by_name)));
  g_object_set_data_full (G_OBJECT (client), "admin-nodes", nodes, g_object_unref);
  return nodes;
}
