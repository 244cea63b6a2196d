/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "admin-accessible.h"
#include "admin-fact-row.h"
#include "admin-page.h"
#include "admin-value.h"

/**
 * AdminFactRow:
 *
 * One property of an object, live, unless there is nothing to say. When it is another object, the row leads there.
 */
struct _AdminFactRow
{
  AdwActionRow parent_instance;

  ClusterObject *object;    /* (owned) */
  const AdminFact *fact;
  GtkWidget *value;
  GtkWidget *arrow;
};

G_DEFINE_FINAL_TYPE (AdminFactRow, admin_fact_row, ADW_TYPE_ACTION_ROW)

/* What the property names; a resource has the name of its type, not the path. */
static ClusterObject *
get_target (AdminFactRow *self)
{
  ClusterClient *client = cluster_object_get_client (self->object);
  g_autoptr(GVariant) value = cluster_object_get_value (self->object, self->fact->property);

  if (client == NULL || value == NULL)
    return NULL;
  if (g_variant_is_of_type (value, G_VARIANT_TYPE_OBJECT_PATH))
    return cluster_client_get_object (client, g_variant_get_string (value, NULL));
  if (CLUSTER_IS_RESOURCE_OBJECT (self->object) && g_str_equal (self->fact->property, "Type"))
    return CLUSTER_OBJECT (cluster_client_find_resource_type (client, g_variant_get_string (value, NULL)));
  return NULL;
}

static void
update (AdminFactRow *self)
{
  ClusterObject *target = get_target (self);
  g_autofree char *text = admin_value_of (self->object, self->fact->property);
  g_autofree char *spoken = g_strdup_printf ("%s: %s", admin_fact_get_title (self->fact), text);

  gtk_label_set_text (GTK_LABEL (self->value), text);
  gtk_widget_set_visible (self->arrow, target != NULL);
  gtk_list_box_row_set_activatable (GTK_LIST_BOX_ROW (self), target != NULL);
  gtk_widget_set_visible (GTK_WIDGET (self), !admin_value_is_nothing (text));
  admin_accessible_set_name (GTK_WIDGET (self), spoken);
}

static void
activated_cb (AdminFactRow *self)
{
  ClusterObject *target = get_target (self);

  if (target != NULL)
    admin_page_show_object (GTK_WIDGET (self), target);
}

static void
admin_fact_row_finalize (GObject *object)
{
  g_clear_object (&ADMIN_FACT_ROW (object)->object);
  G_OBJECT_CLASS (admin_fact_row_parent_class)->finalize (object);
}

static void
admin_fact_row_class_init (AdminFactRowClass *klass)
{
  G_OBJECT_CLASS (klass)->finalize = admin_fact_row_finalize;
}

/* The value gives way: a word of the title is never broken. */
static void
keep_words_whole (GtkWidget *widget)
{
  if (GTK_IS_LABEL (widget))
    gtk_label_set_wrap_mode (GTK_LABEL (widget), PANGO_WRAP_WORD);
  for (GtkWidget *child = gtk_widget_get_first_child (widget); child != NULL; child = gtk_widget_get_next_sibling (child))
    keep_words_whole (child);
}

static void
admin_fact_row_init (AdminFactRow *self)
{
  keep_words_whole (GTK_WIDGET (self));
  self->value = gtk_label_new (NULL);
  gtk_label_set_wrap (GTK_LABEL (self->value), TRUE);
  gtk_label_set_wrap_mode (GTK_LABEL (self->value), PANGO_WRAP_WORD_CHAR);
  gtk_label_set_xalign (GTK_LABEL (self->value), 1);
  gtk_label_set_justify (GTK_LABEL (self->value), GTK_JUSTIFY_RIGHT);
  gtk_widget_set_hexpand (self->value, TRUE);
  gtk_widget_add_css_class (self->value, "dim-label");
  self->arrow = gtk_image_new_from_icon_name ("admin-forward-symbolic");
  adw_action_row_add_suffix (ADW_ACTION_ROW (self), self->value);
  adw_action_row_add_suffix (ADW_ACTION_ROW (self), self->arrow);
  g_signal_connect (self, "activated", G_CALLBACK (activated_cb), NULL);
}

/**
 * admin_fact_row_new:
 * @object: an object
 * @fact: a fact of its interface
 *
 * Returns: (transfer floating): a row for a list box
 */
GtkWidget *
admin_fact_row_new (ClusterObject   *object,
                    const AdminFact *fact)
{
  AdminFactRow *self = g_object_new (ADMIN_TYPE_FACT_ROW, "title", admin_fact_get_title (fact), NULL);
  g_autofree char *signal = g_strconcat ("changed::", fact->property, NULL);

  self->object = g_object_ref (object);
  self->fact = fact;
  g_signal_connect_object (object, signal, G_CALLBACK (update), self, G_CONNECT_SWAPPED);
  if (g_str_equal (fact->property, "OwnerNode"))
    g_signal_connect_object (object, "changed::InstanceStates", G_CALLBACK (update), self, G_CONNECT_SWAPPED);
  update (self);
  return GTK_WIDGET (self);
}
