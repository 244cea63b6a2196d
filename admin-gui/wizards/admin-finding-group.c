/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-finding-group.h"
#include "admin-inquiry.h"
#include "admin-plain.h"

/**
 * AdminFindingGroup:
 *
 * What nodes have against a resource that is still to be made: each objection once, with the nodes that have it.
 */
struct _AdminFindingGroup
{
  AdwPreferencesGroup parent_instance;

  GPtrArray *rows; /* (owned) (element-type GtkWidget) */
};

G_DEFINE_FINAL_TYPE (AdminFindingGroup, admin_finding_group, ADW_TYPE_PREFERENCES_GROUP)

static void
admin_finding_group_finalize (GObject *object)
{
  g_ptr_array_unref (ADMIN_FINDING_GROUP (object)->rows);
  G_OBJECT_CLASS (admin_finding_group_parent_class)->finalize (object);
}

static void
admin_finding_group_class_init (AdminFindingGroupClass *klass)
{
  G_OBJECT_CLASS (klass)->finalize = admin_finding_group_finalize;
}

static void
admin_finding_group_init (AdminFindingGroup *self)
{
  self->rows = g_ptr_array_new ();
  adw_preferences_group_set_title (ADW_PREFERENCES_GROUP (self), _("Node Checks"));
  gtk_widget_set_visible (GTK_WIDGET (self), FALSE);
}

/**
 * admin_finding_group_new:
 *
 * Returns: (transfer floating): a group that is not to be seen
 */
GtkWidget *
admin_finding_group_new (void)
{
  return g_object_new (ADMIN_TYPE_FINDING_GROUP, NULL);
}

static void
add_row (AdminFindingGroup  *self,
         const AdminObjection *finding,
         const char         *nodes,
         AdminForm          *form)
{
  AdminProperty *property = finding->property != NULL ? admin_form_find (form, finding->property) : NULL;
  const char *label = property != NULL ? admin_property_get_field (property)->label : finding->property;
  /* Translators: the first %s is a property, the second one or more nodes */
  g_autofree char *place = label != NULL ? g_strdup_printf (_("%s, on %s"), label, nodes) : g_strdup_printf (_("On %s"), nodes);
  GtkWidget *row = admin_plain_row_new (finding->message, place);
  GtkWidget *icon = gtk_image_new_from_icon_name ("dialog-warning-symbolic");

  gtk_widget_add_css_class (icon, "warning");
  adw_action_row_add_prefix (ADW_ACTION_ROW (row), icon);
  adw_preferences_group_add (ADW_PREFERENCES_GROUP (self), row);
  g_ptr_array_add (self->rows, row);
}

static gboolean
is_same (const AdminObjection *a,
         const AdminObjection *b)
{
  return g_strcmp0 (a->property, b->property) == 0 && g_str_equal (a->message, b->message);
}

/**
 * admin_finding_group_show:
 * @self: a group
 * @findings: (element-type AdminObjection): what was found; none: the group is not to be seen
 * @form: has the names of the properties
 */
void
admin_finding_group_show (AdminFindingGroup *self,
                          GPtrArray         *findings,
                          AdminForm         *form)
{
  for (guint i = 0; i < self->rows->len; i++)
    adw_preferences_group_remove (ADW_PREFERENCES_GROUP (self), self->rows->pdata[i]);
  g_ptr_array_set_size (self->rows, 0);
  for (guint i = 0; i < findings->len; i++)
    {
      GString *nodes = g_string_new (NULL);
      gboolean is_first = TRUE;

      for (guint j = 0; j < findings->len; j++)
        if (is_same (findings->pdata[i], findings->pdata[j]))
          {
            is_first = is_first && j >= i;
            g_string_append_printf (nodes, "%s%s", nodes->len > 0 ? ", " : "", ((AdminObjection *) findings->pdata[j])->node);
          }
      if (is_first)
        add_row (self, findings->pdata[i], nodes->str, form);
      g_string_free (nodes, TRUE);
    }
  gtk_widget_set_visible (GTK_WIDGET (self), findings->len > 0);
}
