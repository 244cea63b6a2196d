/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <gtk/gtk.h>

#include "admin-name-order.h"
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

  if (nodes != NULL)
    return nodes;
  nodes = admin_name_order_sort (g_object_ref (cluster_client_get_nodes (client)));
  g_object_set_data_full (G_OBJECT (client), "admin-nodes", nodes, g_object_unref);
  return nodes;
}
