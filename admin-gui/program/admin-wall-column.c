/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-clone.h"
#include "admin-object-label.h"
#include "admin-state.h"
#include "admin-wall-column.h"

/* On the wall: a node, and below it what it runs. */

#define MAX_GROUPS 8

static GtkWidget *
new_label (ClusterObject *object,
           const char    *style)
{
  GtkWidget *label = admin_object_label_new ();

  admin_object_label_set_object (ADMIN_OBJECT_LABEL (label), object);
  gtk_widget_add_css_class (label, style);
  return label;
}

/* What needs attention comes first, lest it be cut off. */
static int
compare (gconstpointer a,
         gconstpointer b)
{
  ClusterObject *one = *(ClusterObject *const *) a, *other = *(ClusterObject *const *) b;
  int difference = (int) admin_state_of (other)->severity - (int) admin_state_of (one)->severity;

  return difference != 0 ? difference : g_utf8_collate (cluster_object_get_name (one), cluster_object_get_name (other));
}

static GPtrArray *
list_groups (ClusterNode *node)
{
  GPtrArray *found = g_ptr_array_new_with_free_func (g_object_unref);
  GListModel *groups = cluster_client_get_groups (cluster_object_get_client (CLUSTER_OBJECT (node)));

  for (guint i = 0; i < g_list_model_get_n_items (groups); i++)
    {
      g_autoptr(ClusterGroup) group = g_list_model_get_item (groups, i);

      if ((cluster_group_get_owner (group) == node && !g_str_equal (admin_state_of (CLUSTER_OBJECT (group))->name, "offline"))
          || admin_clone_is_active_on (group, node))
        g_ptr_array_add (found, g_steal_pointer (&group));
    }
  g_ptr_array_sort (found, compare);
  return found;
}

/**
 * admin_wall_column_new:
 * @node: a node
 *
 * Returns: (transfer floating): its column, as things are now
 */
GtkWidget *
admin_wall_column_new (ClusterNode *node)
{
  GtkWidget *column = gtk_box_new (GTK_ORIENTATION_VERTICAL, 0);
  g_autoptr(GPtrArray) groups = list_groups (node);

  gtk_widget_add_css_class (column, "admin-wall-column");
  gtk_box_append (GTK_BOX (column), new_label (CLUSTER_OBJECT (node), "admin-wall-node"));
  for (guint i = 0; i < MIN (groups->len, MAX_GROUPS); i++)
    gtk_box_append (GTK_BOX (column), new_label (groups->pdata[i], "admin-wall-group"));
  if (groups->len > MAX_GROUPS)
    {
      g_autofree char *text = g_strdup_printf (g_dngettext (GETTEXT_PACKAGE, "and %u more", "and %u more", groups->len - MAX_GROUPS), groups->len - MAX_GROUPS);
      GtkWidget *more = gtk_label_new (text);

      gtk_label_set_xalign (GTK_LABEL (more), 0);
      gtk_widget_add_css_class (more, "admin-wall-group");
      gtk_box_append (GTK_BOX (column), more);
    }
  return column;
}
