/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-accessible.h"
#include "admin-field.h"
#include "admin-parameter-group.h"
#include "admin-value.h"

/* The private properties of an object, live: of a resource, what its type declares. */

/* Of a fence device `true` may stand for a secret, too. */
static gboolean
is_secret_of_device (const char *name)
{
  g_autoptr(GPtrArray) fields = admin_field_list_common ("fence");

  for (guint i = 0; i < fields->len; i++)
    {
      const AdminField *field = fields->pdata[i];

      if (field->road == ADMIN_ROAD_PRIVATE && g_str_equal (field->name, name))
        return (field->flags & ADMIN_FIELD_HIDDEN) != 0;
    }
  return TRUE;
}

static gboolean
is_secret (ClusterObject *object,
           const char    *name,
           GVariant      *value)
{
  ClusterClient *client = cluster_object_get_client (object);
  g_autoptr(GVariant) type_name = cluster_object_get_value (object, "Type"), declared = NULL;
  ClusterResourceType *type;

  if (CLUSTER_IS_FENCE_DEVICE (object))
    return g_variant_is_of_type (value, G_VARIANT_TYPE_BOOLEAN) && g_variant_get_boolean (value) && is_secret_of_device (name);
  /* A secret is shown as true when it is set. */
  if (client == NULL || type_name == NULL || !g_variant_is_of_type (value, G_VARIANT_TYPE_BOOLEAN))
    return FALSE;
  type = cluster_client_find_resource_type (client, g_variant_get_string (type_name, NULL));
  declared = type != NULL ? cluster_object_get_value (CLUSTER_OBJECT (type), "Properties") : NULL;
  for (gsize i = 0; declared != NULL && i < g_variant_n_children (declared); i++)
    {
      g_autoptr(GVariant) property = g_variant_get_child_value (declared, i);
      g_autofree const char **flags = NULL;
      const char *declared_name = "";

      g_variant_lookup (property, "name", "&s", &declared_name);
      if (g_str_equal (declared_name, name))
        return g_variant_lookup (property, "flags", "^a&s", &flags) && g_strv_contains (flags, "secret");
    }
  return FALSE;
}

/* The label that the properties give to the parameter @name. */
static char *
dup_label (ClusterObject *object,
           const char    *name)
{
  g_autoptr(GPtrArray) fields = CLUSTER_IS_FENCE_DEVICE (object) ? admin_field_list_common ("fence") : NULL;

  for (guint i = 0; fields != NULL && i < fields->len; i++)
    {
      const AdminField *field = fields->pdata[i];

      if (field->road == ADMIN_ROAD_PRIVATE && g_str_equal (field->name, name))
        return g_strdup (field->label);
    }
  return admin_field_make_label (name);
}

static GtkWidget *
new_row (const char *name,
         const char *label,
         const char *text)
{
  GtkWidget *row = adw_action_row_new (), *value = gtk_label_new (text);
  g_autofree char *spoken = g_strdup_printf ("%s: %s", label, text);

  adw_preferences_row_set_use_markup (ADW_PREFERENCES_ROW (row), FALSE);
  adw_preferences_row_set_title (ADW_PREFERENCES_ROW (row), label);
  gtk_widget_set_tooltip_text (row, name);
  gtk_label_set_wrap (GTK_LABEL (value), TRUE);
  gtk_label_set_wrap_mode (GTK_LABEL (value), PANGO_WRAP_WORD_CHAR);
  gtk_label_set_xalign (GTK_LABEL (value), 1);
  gtk_widget_set_hexpand (value, TRUE);
  gtk_widget_add_css_class (value, "dim-label");
  adw_action_row_add_suffix (ADW_ACTION_ROW (row), value);
  admin_accessible_set_name (row, spoken);
  return row;
}

static void
update (GtkListBox    *list,
        const char    *property,
        ClusterObject *object)
{
  g_autoptr(GVariant) values = cluster_object_get_value (object, "PrivateProperties");
  GtkListBoxRow *old;

  while ((old = gtk_list_box_get_row_at_index (list, 0)) != NULL)
    gtk_list_box_remove (list, GTK_WIDGET (old));
  for (gsize i = 0; values != NULL && i < g_variant_n_children (values); i++)
    {
      g_autoptr(GVariant) entry = g_variant_get_child_value (values, i), value = NULL;
      g_autofree char *text = NULL, *label = NULL;
      const char *name;

      g_variant_get (entry, "{&sv}", &name, &value);
      text = is_secret (object, name, value) ? g_strdup (_("Set (secret)")) : admin_value_format (cluster_object_get_client (object), name, value);
      label = dup_label (object, name);
      gtk_list_box_append (list, new_row (name, label, text));
    }
  gtk_widget_set_visible (gtk_widget_get_ancestor (GTK_WIDGET (list), ADW_TYPE_PREFERENCES_GROUP), values != NULL && g_variant_n_children (values) > 0);
}

/**
 * admin_parameter_group_new:
 * @object: an object with private properties
 *
 * Returns: (transfer floating): a group for a page of preferences; not to be seen while there are none
 */
GtkWidget *
admin_parameter_group_new (ClusterObject *object)
{
  GtkWidget *group = adw_preferences_group_new ();
  GtkWidget *list = gtk_list_box_new ();

  adw_preferences_group_set_title (ADW_PREFERENCES_GROUP (group), _("Parameters"));
  gtk_list_box_set_selection_mode (GTK_LIST_BOX (list), GTK_SELECTION_NONE);
  gtk_widget_add_css_class (list, "boxed-list");
  admin_accessible_set_name (list, _("Parameters"));
  adw_preferences_group_add (ADW_PREFERENCES_GROUP (group), list);
  g_signal_connect_object (object, "changed::PrivateProperties", G_CALLBACK (update), list, G_CONNECT_SWAPPED);
  update (GTK_LIST_BOX (list), NULL, object);
  return group;
}
