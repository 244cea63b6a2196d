/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-accessible.h"
#include "admin-figure-group.h"
#include "admin-value.h"

/* The figures that the module of a resource reports. They may change several times a second, so rows are reused. */
struct _AdminFigureGroup
{
  AdwPreferencesGroup parent_instance;
  GtkListBox *list;
};

G_DEFINE_FINAL_TYPE (AdminFigureGroup, admin_figure_group, ADW_TYPE_PREFERENCES_GROUP)

static char *
format_figure (const char *name, GVariant *value)
{
  g_autofree char *number = NULL;

  if (g_variant_is_of_type (value, G_VARIANT_TYPE_STRING))
    return admin_value_flatten (g_variant_dup_string (value, NULL));
  if (g_variant_is_of_type (value, G_VARIANT_TYPE_BOOLEAN))
    return g_strdup (g_variant_get_boolean (value) ? _ ("Yes") : _ ("No"));
  number = g_variant_is_of_type (value, G_VARIANT_TYPE_DOUBLE) ? g_strdup_printf ("%.6g", g_variant_get_double (value))
                                                               : g_variant_print (value, FALSE);
  if (g_str_has_suffix (name, "-bytes") && number[strspn (number, "0123456789")] == '\0')
    return g_format_size_full (g_ascii_strtoull (number, NULL, 10), G_FORMAT_SIZE_IEC_UNITS);
  return g_strconcat (number, g_str_has_suffix (name, "-seconds") ? " s" : "", NULL);
}

/* @node is NULL if only one node reports figures. */
static void
show_figure (AdminFigureGroup *self, int position, const char *node, const char *name, GVariant *value)
{
  GtkWidget *row = GTK_WIDGET (gtk_list_box_get_row_at_index (self->list, position));
  g_autofree char *title = node != NULL ? g_strdup_printf ("%s · %s", node, name) : g_strdup (name);
  g_autofree char *text = format_figure (name, value), *spoken = g_strdup_printf ("%s: %s", title, text);

  if (row == NULL)
    {
      row = g_object_new (ADW_TYPE_ACTION_ROW, "use-markup", FALSE, NULL);
      gtk_list_box_append (self->list, row);
    }
  g_object_set (row, "title", title, "subtitle", text, NULL);
  admin_accessible_set_name (row, spoken);
}

static void
health_changed_cb (AdminFigureGroup *self, const char *property, ClusterObject *resource)
{
  g_autoptr (GVariant) health = cluster_object_get_value (resource, "Health");
  ClusterClient *client = cluster_object_get_client (resource);
  gsize n_nodes = health != NULL && client != NULL ? g_variant_n_children (health) : 0;
  GtkListBoxRow *rest;
  int n_rows = 0;

  for (gsize i = 0; i < n_nodes; i++)
    {
      g_autoptr (GVariant) entry = g_variant_get_child_value (health, i);
      g_autoptr (GVariantIter) figures = NULL;
      const char *path = "/", *name;
      ClusterObject *node;
      GVariant *value;

      g_variant_lookup (entry, "node", "&o", &path);
      node = n_nodes > 1 ? cluster_client_get_object (client, path) : NULL;
      g_variant_lookup (entry, "figures", "a{sv}", &figures);
      while (figures != NULL && g_variant_iter_loop (figures, "{&sv}", &name, &value))
        show_figure (self, n_rows++, node != NULL ? cluster_object_get_name (node) : NULL, name, value);
    }
  while ((rest = gtk_list_box_get_row_at_index (self->list, n_rows)) != NULL)
    gtk_list_box_remove (self->list, GTK_WIDGET (rest));
  gtk_widget_set_visible (GTK_WIDGET (self), n_rows > 0);
}

static void
admin_figure_group_class_init (AdminFigureGroupClass *klass)
{
  GtkWidgetClass *widget_class = GTK_WIDGET_CLASS (klass);

  gtk_widget_class_set_template_from_resource (widget_class, "/org/cluster/Administrator/pages/admin-figure-group.ui");
  gtk_widget_class_bind_template_child (widget_class, AdminFigureGroup, list);
}

static void
admin_figure_group_init (AdminFigureGroup *self)
{
  gtk_widget_init_template (GTK_WIDGET (self));
}

/* Returns: (transfer floating): a group that is hidden while @resource has no figures */
GtkWidget *
admin_figure_group_new (ClusterObject *resource)
{
  AdminFigureGroup *self = g_object_new (ADMIN_TYPE_FIGURE_GROUP, NULL);

  g_signal_connect_object (resource, "changed::Health", G_CALLBACK (health_changed_cb), self, G_CONNECT_SWAPPED);
  health_changed_cb (self, NULL, resource);
  return GTK_WIDGET (self);
}
