/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <gtk/gtk.h>

#include "admin-clone.h"
#include "admin-hosted-groups.h"

static gboolean
is_hosted_cb (gpointer group, gpointer node)
{
  return cluster_group_get_owner (group) == node
         || (cluster_group_is_clone (group) && admin_clone_is_active_on (group, node));
}

static void
object_changed_cb (GtkFilter *filter, ClusterObject *object, const char *const *properties)
{
  if (CLUSTER_IS_GROUP (object)
      && (g_strv_contains (properties, "OwnerNode") || g_strv_contains (properties, "InstanceStates")))
    gtk_filter_changed (filter, GTK_FILTER_CHANGE_DIFFERENT);
}

/* Returns: (transfer full) (element-type ClusterGroup): the groups that @node owns and the clones that run on it, live
 */
GListModel *
admin_hosted_groups_new (ClusterNode *node)
{
  ClusterClient *client = cluster_object_get_client (CLUSTER_OBJECT (node));
  GtkCustomFilter *filter = gtk_custom_filter_new (is_hosted_cb, g_object_ref (node), g_object_unref);

  g_signal_connect_object (client, "object-changed", G_CALLBACK (object_changed_cb), filter, G_CONNECT_SWAPPED);
  return G_LIST_MODEL (
    gtk_filter_list_model_new (g_object_ref (cluster_client_get_groups (client)), GTK_FILTER (filter)));
}
