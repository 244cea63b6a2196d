/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "admin-application-groups.h"
#include "admin-connection.h"
#include "admin-health.h"
#include "admin-name-order.h"
#include "admin-place.h"
#include "admin-related.h"
#include "admin-section.h"
#include "admin-tree.h"

/* The rows of the sidebar. A cluster has its applications first, then its nodes, its sections, and a row that folds
 * the rarely used sections away. */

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

static gboolean
is_rare_cb (gpointer section, gpointer user_data)
{
  return admin_section_is_rare (section);
}

/* The item of the row "More" is the list of its sections. */
static GListModel *
new_fold (GListModel *sections)
{
  GtkFilter *filter = GTK_FILTER (gtk_custom_filter_new (is_rare_cb, NULL, NULL));
  g_autoptr(GtkFilterListModel) rare = gtk_filter_list_model_new (g_object_ref (sections), filter);
  GListStore *fold = g_list_store_new (G_TYPE_OBJECT);

  g_list_store_append (fold, rare);
  return G_LIST_MODEL (fold);
}

/* Whether @item is the row "More", which has no page. */
gboolean
admin_tree_is_fold (gpointer item)
{
  return GTK_IS_FILTER_LIST_MODEL (item);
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
  add_list (self, admin_name_order_sort (g_object_ref (cluster_client_get_groups (client))), admin_health_of (client));
  add_list (self, admin_name_order_sort (g_object_ref (cluster_client_get_nodes (client))), NULL);
  add_list (self, g_object_ref (sections), NULL);
  add_list (self, new_fold (sections), NULL);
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

static gboolean
is_part_cb (gpointer dependent, gpointer group)
{
  return admin_application_groups_get_main (dependent) == group;
}

/* The resources of @group, then the other groups of its application. */
static GListModel *
new_members (ClusterObject *group)
{
  ClusterClient *client = cluster_object_get_client (group);
  GtkFilter *filter = GTK_FILTER (gtk_custom_filter_new (is_part_cb, g_object_ref (group), g_object_unref));
  g_autoptr(GListModel) resources = admin_name_order_sort (admin_related_new (group, "Resources"));
  g_autoptr(GtkFilterListModel) parts =
    gtk_filter_list_model_new (admin_name_order_sort (admin_related_new (group, "Dependents")), filter);
  GListStore *lists = g_list_store_new (G_TYPE_LIST_MODEL);

  if (client != NULL)
    g_signal_connect_object (admin_health_of (client), "changed", G_CALLBACK (filter_again), parts, G_CONNECT_SWAPPED);
  g_list_store_append (lists, resources);
  g_list_store_append (lists, parts);
  return G_LIST_MODEL (gtk_flatten_list_model_new (G_LIST_MODEL (lists)));
}

static GListModel *
create_children_cb (gpointer item, gpointer shortlist)
{
  if (ADMIN_IS_CONNECTION (item))
    return new_rows (item, shortlist);
  if (admin_tree_is_fold (item))
    return g_object_ref (item);
  return CLUSTER_IS_GROUP (item) ? new_members (item) : NULL;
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

/* Returns: (transfer full) (nullable): the row of @item somewhere below @top, the row of its cluster */
static GtkTreeListRow *
find_row (GtkTreeListRow *top, gpointer item)
{
  GtkTreeListRow *row = find_below (top, item);
  GListModel *children = gtk_tree_list_row_get_children (top);
  guint n = children != NULL ? g_list_model_get_n_items (children) : 0;
  g_autoptr(GObject) last = n > 0 ? g_list_model_get_item (children, n - 1) : NULL;
  g_autoptr(GtkTreeListRow) parent = NULL;

  if (row != NULL)
    return row;
  if (CLUSTER_IS_RESOURCE_OBJECT (item))
    parent = find_row (top, cluster_resource_object_get_group (item));
  else if (CLUSTER_IS_GROUP (item) && admin_application_groups_is_part (item))
    parent = find_below (top, admin_application_groups_get_main (item));
  else if (ADMIN_IS_SECTION (item) && admin_section_is_rare (item) && admin_tree_is_fold (last))
    parent = gtk_tree_list_row_get_child_row (top, n - 1);
  return parent != NULL ? find_below (parent, item) : NULL;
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

  if (top == NULL || ADMIN_IS_CONNECTION (item) || CLUSTER_IS_CLUSTER (item))
    return g_steal_pointer (&top);
  return find_row (top, item);
}
