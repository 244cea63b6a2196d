/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-accessible.h"
#include "admin-object-choice.h"

/* A list to choose one object of the cluster, or all: live, and searched by name. */

static char *
dup_label (gpointer item,
           gpointer user_data)
{
  return g_strdup (CLUSTER_IS_OBJECT (item) ? cluster_object_get_name (item) : _("All Objects"));
}

static void
setup_cb (GtkListItemFactory *factory,
          GtkListItem        *item)
{
  GtkWidget *label = gtk_label_new (NULL);

  gtk_label_set_xalign (GTK_LABEL (label), 0);
  gtk_label_set_ellipsize (GTK_LABEL (label), PANGO_ELLIPSIZE_END);
  gtk_label_set_width_chars (GTK_LABEL (label), 8);
  gtk_label_set_max_width_chars (GTK_LABEL (label), 20);
  gtk_list_item_set_child (item, label);
}

static void
bind_cb (GtkListItemFactory *factory,
         GtkListItem        *item)
{
  g_autofree char *text = dup_label (gtk_list_item_get_item (item), NULL);

  gtk_label_set_text (GTK_LABEL (gtk_list_item_get_child (item)), text);
  admin_accessible_set_row_name (gtk_list_item_get_child (item), text);
}

static GtkListItemFactory *
new_factory (void)
{
  GtkListItemFactory *factory = gtk_signal_list_item_factory_new ();

  g_signal_connect (factory, "setup", G_CALLBACK (setup_cb), NULL);
  g_signal_connect (factory, "bind", G_CALLBACK (bind_cb), NULL);
  return factory;
}

/**
 * admin_object_choice_new:
 * @client: a client
 *
 * Returns: (transfer floating): a #GtkDropDown; “all” is chosen
 */
GtkWidget *
admin_object_choice_new (ClusterClient *client)
{
  GListModel *lists[] = { cluster_client_get_groups (client), cluster_client_get_resources (client), cluster_client_get_nodes (client),
                          cluster_client_get_networks (client) };
  GListStore *all = g_list_store_new (G_TYPE_LIST_MODEL), *first = g_list_store_new (G_TYPE_OBJECT);
  g_autoptr(GObject) none = g_object_new (G_TYPE_OBJECT, NULL);
  GtkExpression *expression = gtk_cclosure_expression_new (G_TYPE_STRING, NULL, 0, NULL, G_CALLBACK (dup_label), NULL, NULL);
  g_autoptr(GtkListItemFactory) factory = new_factory ();
  GtkWidget *choice;

  g_list_store_append (first, none);
  g_list_store_append (all, first);
  g_object_unref (first);
  for (guint i = 0; i < G_N_ELEMENTS (lists); i++)
    g_list_store_append (all, lists[i]);
  choice = gtk_drop_down_new (G_LIST_MODEL (gtk_flatten_list_model_new (G_LIST_MODEL (all))), expression);
  gtk_drop_down_set_factory (GTK_DROP_DOWN (choice), factory);
  gtk_drop_down_set_enable_search (GTK_DROP_DOWN (choice), TRUE);
  admin_accessible_set_name_of_parts (choice, _("Filter by object"));
  return choice;
}

/**
 * admin_object_choice_get:
 * @choice: a list to choose from
 *
 * Returns: (transfer none) (nullable): the object; %NULL for all
 */
ClusterObject *
admin_object_choice_get (GtkWidget *choice)
{
  gpointer item = gtk_drop_down_get_selected_item (GTK_DROP_DOWN (choice));

  return CLUSTER_IS_OBJECT (item) ? item : NULL;
}
