/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-accessible.h"
#include "admin-attribute-group.h"
#include "admin-value.h"

/* The service sends no signal for attributes that agents write, because they may change many times a second. */
#define REFRESH_S 5

/* The attributes of a node, including those that agents have written. It asks the service only while it is on screen.
 */
struct _AdminAttributeGroup
{
  AdwPreferencesGroup parent_instance;
  ClusterObject *node; /* (owned) */
  GVariant *shown;     /* (owned) (nullable): aa{sv}, as ListAttributes returns it */
  GtkWidget *list;
  guint refresh_id;
};

G_DEFINE_FINAL_TYPE (AdminAttributeGroup, admin_attribute_group, ADW_TYPE_PREFERENCES_GROUP)

static void
add_row (AdminAttributeGroup *self, const char *title, const char *subtitle)
{
  GtkWidget *row = g_object_new (ADW_TYPE_ACTION_ROW, "use-markup", FALSE, NULL);

  g_object_set (row, "title", title, "subtitle", subtitle, NULL);
  admin_accessible_set_name (row, title);
  gtk_list_box_append (GTK_LIST_BOX (self->list), row);
}

static void
add_attribute (AdminAttributeGroup *self, GVariant *entry)
{
  const char *name = "", *value = "", *lifetime = "permanent";
  gboolean is_configured = FALSE;
  g_autofree char *title = NULL;

  g_variant_lookup (entry, "name", "&s", &name);
  g_variant_lookup (entry, "value", "&s", &value);
  g_variant_lookup (entry, "lifetime", "&s", &lifetime);
  g_variant_lookup (entry, "configured", "b", &is_configured);
  title = admin_value_flatten (g_strdup_printf ("%s = %s", name, value));
  if (is_configured)
    add_row (self, title, _ ("Configured"));
  else
    add_row (self, title,
             g_str_equal (lifetime, "permanent") ? _ ("Runtime state, kept after a reboot")
                                                 : _ ("Runtime state, until the node reboots"));
}

static void
show (AdminAttributeGroup *self, GVariant *attributes)
{
  GtkWidget *row;

  if (self->shown != NULL && g_variant_equal (self->shown, attributes))
    return;
  g_clear_pointer (&self->shown, g_variant_unref);
  self->shown = g_variant_ref (attributes);
  while ((row = gtk_widget_get_first_child (self->list)) != NULL)
    gtk_list_box_remove (GTK_LIST_BOX (self->list), row);
  for (gsize i = 0; i < g_variant_n_children (attributes); i++)
    {
      g_autoptr (GVariant) entry = g_variant_get_child_value (attributes, i);

      add_attribute (self, entry);
    }
  if (g_variant_n_children (attributes) == 0)
    add_row (self, _ ("No attributes"), _ ("Set them in the node’s properties."));
}

/* A snapshot and a past time have only the configured attributes. */
static void
show_configured (AdminAttributeGroup *self)
{
  g_autoptr (GVariant) configured = cluster_object_get_value (self->node, "Attributes"), attributes = NULL;
  GVariantBuilder builder;

  g_variant_builder_init (&builder, G_VARIANT_TYPE ("aa{sv}"));
  for (gsize i = 0; configured != NULL && i < g_variant_n_children (configured); i++)
    {
      const char *name, *value;

      g_variant_get_child (configured, i, "{&s&s}", &name, &value);
      g_variant_builder_add_parsed (&builder, "{'name': <%s>, 'value': <%s>, 'configured': <true>}", name, value);
    }
  attributes = g_variant_ref_sink (g_variant_builder_end (&builder));
  show (self, attributes);
}

static void
listed_cb (GObject *source, GAsyncResult *result, gpointer user_data)
{
  g_autoptr (AdminAttributeGroup) self = user_data;
  g_autoptr (GVariant) reply = cluster_object_query_finish (CLUSTER_OBJECT (source), result, NULL);
  g_autoptr (GVariant) attributes = reply != NULL ? g_variant_get_child_value (reply, 0) : NULL;

  if (!gtk_widget_get_mapped (GTK_WIDGET (self)))
    return;
  if (attributes != NULL)
    show (self, attributes);
  else
    show_configured (self);
}

static gboolean
refresh_cb (gpointer user_data)
{
  AdminAttributeGroup *self = user_data;
  ClusterClient *client = cluster_object_get_client (self->node);

  if (client != NULL && cluster_client_get_connected (client) && gtk_widget_get_mapped (GTK_WIDGET (self)))
    cluster_object_query_async (CLUSTER_OBJECT (cluster_client_get_cluster (client)), "ListAttributes", NULL,
                                g_variant_new_parsed ("{'node': <%s>}", cluster_object_get_name (self->node)), NULL,
                                listed_cb, g_object_ref (self));
  return G_SOURCE_CONTINUE;
}

static void
admin_attribute_group_map (GtkWidget *widget)
{
  GTK_WIDGET_CLASS (admin_attribute_group_parent_class)->map (widget);
  ADMIN_ATTRIBUTE_GROUP (widget)->refresh_id = g_timeout_add_seconds (REFRESH_S, refresh_cb, widget);
  refresh_cb (widget);
}

static void
admin_attribute_group_unmap (GtkWidget *widget)
{
  g_clear_handle_id (&ADMIN_ATTRIBUTE_GROUP (widget)->refresh_id, g_source_remove);
  GTK_WIDGET_CLASS (admin_attribute_group_parent_class)->unmap (widget);
}

static void
admin_attribute_group_finalize (GObject *object)
{
  g_clear_object (&ADMIN_ATTRIBUTE_GROUP (object)->node);
  g_clear_pointer (&ADMIN_ATTRIBUTE_GROUP (object)->shown, g_variant_unref);
  G_OBJECT_CLASS (admin_attribute_group_parent_class)->finalize (object);
}

static void
admin_attribute_group_class_init (AdminAttributeGroupClass *klass)
{
  GtkWidgetClass *widget_class = GTK_WIDGET_CLASS (klass);

  G_OBJECT_CLASS (klass)->finalize = admin_attribute_group_finalize;
  widget_class->map = admin_attribute_group_map;
  widget_class->unmap = admin_attribute_group_unmap;
  gtk_widget_class_set_template_from_resource (widget_class,
                                               "/org/cluster/Administrator/pages/admin-attribute-group.ui");
  gtk_widget_class_bind_template_child (widget_class, AdminAttributeGroup, list);
}

static void
admin_attribute_group_init (AdminAttributeGroup *self)
{
  gtk_widget_init_template (GTK_WIDGET (self));
  admin_accessible_set_name (self->list, _ ("Attributes"));
}

GtkWidget *
admin_attribute_group_new (ClusterObject *node)
{
  AdminAttributeGroup *self = g_object_new (ADMIN_TYPE_ATTRIBUTE_GROUP, NULL);

  self->node = g_object_ref (node);
  g_signal_connect_object (node, "changed::Attributes", G_CALLBACK (refresh_cb), self, G_CONNECT_SWAPPED);
  show_configured (self);
  return GTK_WIDGET (self);
}
