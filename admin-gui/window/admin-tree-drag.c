/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "admin-application-groups.h"
#include "admin-context.h"
#include "admin-place.h"
#include "admin-tree-drag.h"

/* Dragging a group onto a node in the sidebar asks to move it there. */

static GtkWidget *
get_row (gpointer controller)
{
  return gtk_event_controller_get_widget (controller);
}

static GdkContentProvider *
prepare_cb (GtkDragSource *source, double x, double y, gpointer user_data)
{
  g_autoptr (GObject) item = gtk_tree_expander_get_item (GTK_TREE_EXPANDER (get_row (source)));
  g_autoptr (GdkPaintable) icon = NULL;

  if (!CLUSTER_IS_GROUP (item))
    return NULL;
  icon = gtk_widget_paintable_new (get_row (source));
  gtk_drag_source_set_icon (source, icon, (int) x, (int) y);
  return gdk_content_provider_new_typed (CLUSTER_TYPE_GROUP, item);
}

static gboolean
accept_cb (GtkDropTarget *target, GdkDrop *drop, gpointer user_data)
{
  g_autoptr (GObject) item = gtk_tree_expander_get_item (GTK_TREE_EXPANDER (get_row (target)));

  return CLUSTER_IS_NODE (item) && gdk_content_formats_contain_gtype (gdk_drop_get_formats (drop), CLUSTER_TYPE_GROUP);
}

static gboolean
drop_cb (GtkDropTarget *target, const GValue *value, double x, double y, gpointer user_data)
{
  g_autoptr (GObject) node = gtk_tree_expander_get_item (GTK_TREE_EXPANDER (get_row (target)));
  ClusterObject *group = g_value_get_object (value);
  AdminContext *context = admin_context_for_widget (get_row (target));
  AdminConnection *connection = admin_place_find_connection (admin_context_get_connections (context), group);

  if (connection == NULL || !CLUSTER_IS_NODE (node) || !admin_place_is_in (node, connection)
      || !admin_application_groups_can_move_to (CLUSTER_GROUP (group), CLUSTER_NODE (node)))
    return FALSE;
  /* Actions apply to the cluster of the page. */
  admin_context_show (context, connection, cluster_object_get_path (group));
  return gtk_widget_activate_action (GTK_WIDGET (admin_context_get_window (context)), "win.move-to", "(ss)",
                                     cluster_object_get_path (group), cluster_object_get_path (CLUSTER_OBJECT (node)));
}

/**
 * admin_tree_drag_attach:
 * @row: a row of the sidebar, whatever it will show
 */
void
admin_tree_drag_attach (GtkTreeExpander *row)
{
  GtkDragSource *source = gtk_drag_source_new ();
  GtkDropTarget *target = gtk_drop_target_new (CLUSTER_TYPE_GROUP, GDK_ACTION_MOVE);

  gtk_drag_source_set_actions (source, GDK_ACTION_MOVE);
  g_signal_connect (source, "prepare", G_CALLBACK (prepare_cb), NULL);
  g_signal_connect (target, "accept", G_CALLBACK (accept_cb), NULL);
  g_signal_connect (target, "drop", G_CALLBACK (drop_cb), NULL);
  gtk_widget_add_controller (GTK_WIDGET (row), GTK_EVENT_CONTROLLER (source));
  gtk_widget_add_controller (GTK_WIDGET (row), GTK_EVENT_CONTROLLER (target));
}
