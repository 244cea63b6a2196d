/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "admin-connection.h"
#include "admin-place.h"
#include "admin-related.h"
#include "admin-section.h"
#include "admin-tree.h"

static GListModel *
sort_by_name (GListModel *objects)
{
  GtkExpression *name = gtk_property_expression_new (CLUSTER_TYPE_OBJECT, NULL, "name");

  return G_LIST_MODEL (gtk_sort_list_model_new (objects, GTK_SORTER (gtk_string_sorter_new (name))));
}

static gboolean
has_cluster_cb (gpointer section,
                gpointer connection)
{
  g_autoptr(GObject) cluster = admin_place_find (connection, ADMIN_PLACE_CLUSTER);

  return cluster != NULL;
}

static void
title_changed_cb (GtkFilter *filter)
{
  gtk_filter_changed (filter, GTK_FILTER_CHANGE_DIFFERENT);
}

/* A computer that is not in a cluster has no sections. */
static GListModel *
filter_sections (AdminConnection *connection)
{
  GtkCustomFilter *filter = gtk_custom_filter_new (has_cluster_cb, g_object_ref (connection), g_object_unref);

  g_signal_connect_object (connection, "notify::title", G_CALLBACK (title_changed_cb), filter, G_CONNECT_SWAPPED);
  return G_LIST_MODEL (gtk_filter_list_model_new (g_object_ref (admin_connection_get_sections (connection)), GTK_FILTER (filter)));
}

static GListModel *
create_children_cb (gpointer item,
                    gpointer user_data)
{
  if (ADMIN_IS_CONNECTION (item))
    return filter_sections (item);
  if (ADMIN_IS_SECTION (item) && admin_section_is_in_tree (item))
    return sort_by_name (g_object_ref (admin_section_get_objects (item)));
  if (CLUSTER_IS_GROUP (item))
    return sort_by_name (admin_related_new (item, "Resources"));
  return NULL;
}

/**
 * admin_tree_new:
 * @connections: (element-type AdminConnection): what is at the top
 *
 * Returns: (transfer full): the tree, of which nothing is open yet
 */
GtkTreeListModel *
admin_tree_new (GListModel *connections)
{
  return gtk_tree_list_model_new (g_object_ref (connections), FALSE, FALSE, create_children_cb, NULL, NULL);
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
 * admin_tree_open:
 * @self: the tree
 * @connection: a cluster
 *
 * Expands the cluster, and those of its sections that are open by default.
 */
void
admin_tree_open (GtkTreeListModel *self,
                 AdminConnection  *connection)
{
  g_autoptr(GtkTreeListRow) top = find_connection (self, connection);

  if (top == NULL)
    return;
  gtk_tree_list_row_set_expanded (top, TRUE);
  for (guint i = 0;; i++)
    {
      g_autoptr(GtkTreeListRow) row = gtk_tree_list_row_get_child_row (top, i);
      g_autoptr(AdminSection) section = row != NULL ? gtk_tree_list_row_get_item (row) : NULL;

      if (section == NULL)
        return;
      if (admin_section_is_open (section))
        gtk_tree_list_row_set_expanded (row, TRUE);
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

static GtkTreeListRow *
find_section (GtkTreeListRow *connection,
              ClusterObject  *object)
{
  g_autoptr(AdminConnection) item = gtk_tree_list_row_get_item (connection);
  GListModel *sections = admin_connection_get_sections (item);

  for (guint i = 0; i < g_list_model_get_n_items (sections); i++)
    {
      g_autoptr(AdminSection) section = g_list_model_get_item (sections, i);
      GListModel *objects = admin_section_get_objects (section);

      if (objects != NULL && admin_section_is_in_tree (section) && g_type_is_a (G_OBJECT_TYPE (object), g_list_model_get_item_type (objects)))
        return find_below (connection, section);
    }
  return NULL;
}

static GtkTreeListRow *
find_object (GtkTreeListRow *connection,
             ClusterObject  *object)
{
  g_autoptr(GtkTreeListRow) parent = NULL;

  if (CLUSTER_IS_CLUSTER (object))
    return g_object_ref (connection);
  if (CLUSTER_IS_RESOURCE_OBJECT (object))
    {
      ClusterGroup *group = cluster_resource_object_get_group (CLUSTER_RESOURCE_OBJECT (object));

      parent = group != NULL ? find_object (connection, CLUSTER_OBJECT (group)) : NULL;
    }
  else
    parent = find_section (connection, object);
  return parent != NULL ? find_below (parent, object) : NULL;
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

  if (top == NULL || ADMIN_IS_CONNECTION (item))
    return g_steal_pointer (&top);
  return ADMIN_IS_SECTION (item) ? find_below (top, item) : find_object (top, CLUSTER_OBJECT (item));
}
