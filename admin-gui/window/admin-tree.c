/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "admin-connection.h"
#include "admin-health.h"
#include "admin-name-order.h"
#include "admin-place.h"
#include "admin-related.h"
#include "admin-section.h"
#include "admin-tree.h"

/* The rows of the sidebar. A cluster has its sections first, so they never move. Its nodes and groups follow. */

typedef struct
{
  AdminConnection *connection; /* (owned) */
  GtkFilter *shortlist;        /* (owned) */
  GListStore *lists;           /* (element-type GListModel): owns this */
  GObject *first_section;      /* (owned) (nullable): of the client that @lists was filled for */
} Rows;

static void
free_rows (gpointer data)
{
  Rows *self = data;

  g_object_unref (self->connection);
  g_object_unref (self->shortlist);
  g_clear_object (&self->first_section);
  g_free (self);
}

static void
filter_again (GtkFilterListModel *list)
{
  gtk_filter_changed (gtk_filter_list_model_get_filter (list), GTK_FILTER_CHANGE_DIFFERENT);
}

/* Takes @items. */
static void
add_list (Rows *self, GListModel *items, AdminHealth *health)
{
  g_autoptr(GtkFilterListModel) list = gtk_filter_list_model_new (items, g_object_ref (self->shortlist));

  if (health != NULL)
    g_signal_connect_object (health, "changed", G_CALLBACK (filter_again), list, G_CONNECT_SWAPPED);
  g_list_store_append (self->lists, list);
}

/* A computer that is not in a cluster has no rows. */
static void
fill_cb (GObject *lists)
{
  Rows *self = g_object_get_data (lists, "rows");
  GListModel *sections = admin_connection_get_sections (self->connection);
  ClusterClient *client = admin_connection_get_client (self->connection);
  g_autoptr(GObject) cluster = admin_place_find (self->connection, ADMIN_PLACE_CLUSTER);
  g_autoptr(GObject) first = cluster != NULL ? g_list_model_get_item (sections, 0) : NULL;

  if (!g_set_object (&self->first_section, first))
    return;
  g_list_store_remove_all (self->lists);
  if (first == NULL)
    return;
  add_list (self, g_object_ref (sections), NULL);
  add_list (self, admin_name_order_sort (g_object_ref (cluster_client_get_nodes (client))), NULL);
  add_list (self, admin_name_order_sort (g_object_ref (cluster_client_get_groups (client))), admin_health_of (client));
}

static GListModel *
new_rows (AdminConnection *connection, GtkFilter *shortlist)
{
  Rows *self = g_new0 (Rows, 1);

  self->connection = g_object_ref (connection);
  self->shortlist = g_object_ref (shortlist);
  self->lists = g_list_store_new (G_TYPE_LIST_MODEL);
  g_object_set_data_full (G_OBJECT (self->lists), "rows", self, free_rows);
  g_signal_connect_object (connection, "notify::title", G_CALLBACK (fill_cb), self->lists, G_CONNECT_SWAPPED);
  g_signal_connect_object (connection, "notify::client", G_CALLBACK (fill_cb), self->lists, G_CONNECT_SWAPPED);
  fill_cb (G_OBJECT (self->lists));
  return G_LIST_MODEL (gtk_flatten_list_model_new (G_LIST_MODEL (self->lists)));
}

static GListModel *
create_children_cb (gpointer item, gpointer shortlist)
{
  if (ADMIN_IS_CONNECTION (item))
    return new_rows (item, shortlist);
  return CLUSTER_IS_GROUP (item) ? admin_name_order_sort (admin_related_new (item, "Resources")) : NULL;
}

/**
 * admin_tree_new:
 * @connections: (element-type AdminConnection): the clusters
 * @shortlist: selects the rows of each cluster
 *
 * Returns: (transfer full): the tree, with all clusters collapsed
 */
GtkTreeListModel *
admin_tree_new (GListModel *connections, GtkFilter *shortlist)
{
  return gtk_tree_list_model_new (g_object_ref (connections), FALSE, FALSE, create_children_cb,
                                  g_object_ref (shortlist), g_object_unref);
}

static GtkTreeListRow *
find_connection (GtkTreeListModel *self,
                 AdminConnection  *connection)
{
  for (guint i = 0;; i++)
    {
      g_autoptr(GtkTreeListRow) row = gtk_tree_list_model_get_child_row (self, i);
      g_autoptr(AdminConnection) item = row != NULL ? gtk_tree_list_row_get_item (row) : NULL;

      if (item == NULL || item == connection)
        return g_steal_pointer (&row);
    }
}

/**
 * admin_tree_close_others:
 * @self: the tree
 * @connection: the cluster that stays as it is
 */
void
admin_tree_close_others (GtkTreeListModel *self,
                         AdminConnection  *connection)
{
  for (guint i = 0;; i++)
    {
      g_autoptr(GtkTreeListRow) row = gtk_tree_list_model_get_child_row (self, i);
      g_autoptr(AdminConnection) item = row != NULL ? gtk_tree_list_row_get_item (row) : NULL;

      if (item == NULL)
        return;
      if (item != connection)
        gtk_tree_list_row_set_expanded (row, FALSE);
    }
}

/* Makes no rows but the one that is wanted: there may be thousands. */
static GtkTreeListRow *
find_below (GtkTreeListRow *parent,
            gpointer        item)
{
  GListModel *children;

  gtk_tree_list_row_set_expanded (parent, TRUE);
  children = gtk_tree_list_row_get_children (parent);
  for (guint i = 0; children != NULL && i < g_list_model_get_n_items (children); i++)
    {
      g_autoptr(GObject) child = g_list_model_get_item (children, i);

      if ((gpointer) child == item)
        return gtk_tree_list_row_get_child_row (parent, i);
    }
  return NULL;
}

/**
 * admin_tree_find:
 * @self: the tree
 * @connection: a cluster
 * @item: that connection, or one of its sections or objects
 *
 * Expands the rows above @item, and no others.
 *
 * Returns: (transfer full) (nullable): its row; %NULL when it has no place in the tree
 */
GtkTreeListRow *
admin_tree_find (GtkTreeListModel *self,
                 AdminConnection  *connection,
                 GObject          *item)
{
  g_autoptr(GtkTreeListRow) top = find_connection (self, connection);
  g_autoptr(GtkTreeListRow) group = NULL;

  if (top == NULL || ADMIN_IS_CONNECTION (item) || CLUSTER_IS_CLUSTER (item))
    return g_steal_pointer (&top);
  if (!CLUSTER_IS_RESOURCE_OBJECT (item))
    return find_below (top, item);
  group = find_below (top, cluster_resource_object_get_group (CLUSTER_RESOURCE_OBJECT (item)));
  return group != NULL ? find_below (group, item) : NULL;
}
