/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "admin-accessible.h"
#include "admin-cell-factory.h"
#include "admin-health.h"
#include "admin-object-label.h"

/* Makes the cells of a column: the first shows state and name and names the row, the others a text. All follow their object. */

#define COLUMN "admin-column"

static void
setup_first_cb (GtkListItemFactory *factory,
                GtkListItem        *item)
{
  gtk_list_item_set_child (item, admin_object_label_new ());
}

static void
bind_first_cb (GtkListItemFactory *factory,
               GtkListItem        *item)
{
  admin_object_label_set_object (ADMIN_OBJECT_LABEL (gtk_list_item_get_child (item)), gtk_list_item_get_item (item));
}

static void
unbind_first_cb (GtkListItemFactory *factory,
                 GtkListItem        *item)
{
  admin_object_label_set_object (ADMIN_OBJECT_LABEL (gtk_list_item_get_child (item)), NULL);
}

static void
update (GtkListItem *item)
{
  const AdminColumn *column = g_object_get_data (G_OBJECT (item), COLUMN);
  GtkWidget *label = gtk_list_item_get_child (item);
  g_autofree char *text = admin_column_dup_text (column, gtk_list_item_get_item (item));
  g_autofree char *spoken = g_strdup_printf ("%s: %s", admin_column_get_title (column), text);

  gtk_label_set_text (GTK_LABEL (label), text);
  admin_accessible_set_cell_name (label, spoken);
}

static void
setup_cb (GtkListItemFactory *factory,
          GtkListItem        *item,
          gpointer            column)
{
  GtkWidget *label = gtk_label_new (NULL);

  gtk_label_set_xalign (GTK_LABEL (label), 0);
  gtk_label_set_ellipsize (GTK_LABEL (label), PANGO_ELLIPSIZE_END);
  /* Wide enough to be read, and no wider for one long text. */
  gtk_label_set_width_chars (GTK_LABEL (label), 8);
  gtk_label_set_max_width_chars (GTK_LABEL (label), 24);
  g_object_set_data (G_OBJECT (item), COLUMN, column);
  gtk_list_item_set_child (item, label);
}

/* A node does not change when an instance of a clone starts or stops on it. */
static void
other_changed_cb (GtkListItem        *item,
                  ClusterObject      *other,
                  const char * const *properties)
{
  if (CLUSTER_IS_GROUP (other) && g_strv_contains (properties, "InstanceStates") && gtk_list_item_get_item (item) != NULL)
    update (item);
}

/* Whether an object serves also depends on other objects. */
static void
health_changed_cb (GtkListItem *item)
{
  ClusterObject *object = gtk_list_item_get_item (item);
  g_autofree char *text = object != NULL ? admin_column_dup_text (g_object_get_data (G_OBJECT (item), COLUMN), object) : NULL;

  if (text != NULL && !g_str_equal (text, gtk_label_get_text (GTK_LABEL (gtk_list_item_get_child (item)))))
    update (item);
}

static void
bind_cb (GtkListItemFactory *factory,
         GtkListItem        *item)
{
  const AdminColumn *column = g_object_get_data (G_OBJECT (item), COLUMN);
  ClusterClient *client = cluster_object_get_client (gtk_list_item_get_item (item));

  if (client != NULL && g_str_equal (column->property, "Groups"))
    {
      g_signal_handlers_disconnect_by_data (client, item);
      g_signal_connect_object (client, "object-changed", G_CALLBACK (other_changed_cb), item, G_CONNECT_SWAPPED);
    }
  if (client != NULL && (g_str_equal (column->property, "State") || g_str_equal (column->property, "Reason")))
    {
      g_signal_handlers_disconnect_by_data (admin_health_of (client), item);
      g_signal_connect_object (admin_health_of (client), "changed", G_CALLBACK (health_changed_cb), item, G_CONNECT_SWAPPED);
    }
  g_signal_connect_swapped (gtk_list_item_get_item (item), "changed", G_CALLBACK (update), item);
  update (item);
}

static void
unbind_cb (GtkListItemFactory *factory,
           GtkListItem        *item)
{
  g_signal_handlers_disconnect_by_data (gtk_list_item_get_item (item), item);
}

/**
 * admin_cell_factory_new:
 * @column: a column
 * @is_first: whether it is the first of its table, which names the rows
 *
 * Returns: (transfer full): what makes its cells
 */
GtkListItemFactory *
admin_cell_factory_new (const AdminColumn *column,
                        gboolean           is_first)
{
  GtkListItemFactory *factory = gtk_signal_list_item_factory_new ();

  g_signal_connect (factory, "setup", is_first ? G_CALLBACK (setup_first_cb) : G_CALLBACK (setup_cb), (gpointer) column);
  g_signal_connect (factory, "bind", is_first ? G_CALLBACK (bind_first_cb) : G_CALLBACK (bind_cb), NULL);
  g_signal_connect (factory, "unbind", is_first ? G_CALLBACK (unbind_first_cb) : G_CALLBACK (unbind_cb), NULL);
  return factory;
}
