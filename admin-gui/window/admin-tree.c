/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "admin-connection.h"
#include "admin-related.h"
#include "admin-section.h"
#include "admin-tree.h"

static GListModel *
sort_by_name (GListModel *objects)
{
  GtkExpression *name = gtk_property_expression_new (CLUSTER_TYPE_OBJECT, NULL, "name");

  return G_LIST_MODEL (gtk_sort_list_model_new (objects, GTK_SORTER (gtk_string_sorter_new (name))));
}

static GListModel *
create_children_cb (gpointer item,
                    gpointer user_data)
{
  if (ADMIN_IS_CONNECTION (item))
    return g_object_ref (admin_connection_get_sections (item));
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

/**
 * admin_tree_open:
 * @self: the tree
 *
 * Shows what is below the connections, and below those sections that are open from the beginning.
 */
void
admin_tree_open (GtkTreeListModel *self)
{
  for (guint i = 0;; i++)
    {
      g_autoptr(GtkTreeListRow) connection = gtk_tree_list_model_get_child_row (self, i);

      if (connection == NULL)
        return;
      gtk_tree_list_row_set_expanded (connection, TRUE);
      for (guint j = 0;; j++)
        {
          g_autoptr(GtkTreeListRow) row = gtk_tree_list_row_get_child_row (connection, j);
          g_autoptr(AdminSection) section = row != NULL ? gtk_tree_list_row_get_item (row) : NULL;

          if (section == NULL)
            break;
          if (admin_section_is_open (section))
            gtk_tree_list_row_set_expanded (row, TRUE);
        }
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
 * @item: a connection, a section or an object
 *
 * Opens what is above @item.
 *
 * Returns: (transfer full) (nullable): its row; %NULL when it has no place in the tree
 */
GtkTreeListRow *
admin_tree_find (GtkTreeListModel *self,
                 GObject          *item)
{
  for (guint i = 0;; i++)
    {
      g_autoptr(GtkTreeListRow) connection = gtk_tree_list_model_get_child_row (self, i);
      g_autoptr(AdminConnection) top = connection != NULL ? gtk_tree_list_row_get_item (connection) : NULL;

      if (top == NULL)
        return NULL;
      if ((gpointer) top == (gpointer) item)
        return g_steal_pointer (&connection);
      if (ADMIN_IS_SECTION (item))
        {
          g_autoptr(GtkTreeListRow) row = find_below (connection, item);

          if (row != NULL)
            return g_steal_pointer (&row);
        }
      else if (CLUSTER_IS_OBJECT (item) && cluster_object_get_client (CLUSTER_OBJECT (item)) == admin_connection_get_client (top))
        return find_object (connection, CLUSTER_OBJECT (item));
    }
}
