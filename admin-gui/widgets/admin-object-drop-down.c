/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "admin-accessible.h"
#include "admin-connection.h"
#include "admin-object-drop-down.h"

static void
set_up_cb (GtkListItemFactory *factory, GtkListItem *item)
{
  GtkWidget *label = gtk_label_new (NULL);

  gtk_label_set_ellipsize (GTK_LABEL (label), PANGO_ELLIPSIZE_END);
  gtk_label_set_max_width_chars (GTK_LABEL (label), 30);
  gtk_label_set_xalign (GTK_LABEL (label), 0);
  gtk_list_item_set_child (item, label);
}

static void
bind_cb (GtkListItemFactory *factory, GtkListItem *item)
{
  const char *name = cluster_object_get_name (gtk_list_item_get_item (item));

  gtk_label_set_text (GTK_LABEL (gtk_list_item_get_child (item)), name);
  admin_accessible_set_row_name (gtk_list_item_get_child (item), name);
}

/* A drop-down for a model of cluster objects. Long names are ellipsized, so that they do not widen the window. */
GtkWidget *
admin_object_drop_down_new (void)
{
  GtkWidget *drop_down = gtk_drop_down_new (NULL, gtk_property_expression_new (CLUSTER_TYPE_OBJECT, NULL, "name"));
  g_autoptr (GtkListItemFactory) factory = gtk_signal_list_item_factory_new ();

  g_signal_connect (factory, "setup", G_CALLBACK (set_up_cb), NULL);
  g_signal_connect (factory, "bind", G_CALLBACK (bind_cb), NULL);
  gtk_drop_down_set_factory (GTK_DROP_DOWN (drop_down), factory);
  return drop_down;
}
