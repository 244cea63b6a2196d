/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "admin-covered-problems.h"
#include "admin-extension-form.h"
#include "admin-extension-group.h"
#include "admin-extension-notice.h"

/**
 * AdminExtensionGroup:
 *
 * What an extension shows among the properties of an object. It writes into the same form as the rows of this program: checked, reviewed, applied and
 * undone with them.
 */
struct _AdminExtensionGroup
{
  AdwPreferencesGroup parent_instance;

  AdminExtensionForm *form; /* (owned) (nullable): NULL: the extension is not used */
};

G_DEFINE_FINAL_TYPE (AdminExtensionGroup, admin_extension_group, ADW_TYPE_PREFERENCES_GROUP)

static void
admin_extension_group_finalize (GObject *object)
{
  AdminExtensionGroup *self = ADMIN_EXTENSION_GROUP (object);

  g_clear_object (&self->form);
  G_OBJECT_CLASS (admin_extension_group_parent_class)->finalize (object);
}

static void
admin_extension_group_class_init (AdminExtensionGroupClass *klass)
{
  G_OBJECT_CLASS (klass)->finalize = admin_extension_group_finalize;
}

static void
admin_extension_group_init (AdminExtensionGroup *self)
{
}

/**
 * admin_extension_group_new:
 * @editor: the editor of one object
 * @extension: an extension for it
 * @object: the object
 *
 * Returns: (transfer floating): what the extension shows, or a notice about why it does not
 */
GtkWidget *
admin_extension_group_new (AdminEditor           *editor,
                           AdminExtension        *extension,
                           ClusterObject         *object)
{
  AdminExtensionGroup *self = g_object_new (ADMIN_TYPE_EXTENSION_GROUP, NULL);
  ClusterResourceType *type = CLUSTER_IS_RESOURCE_OBJECT (object) ? cluster_resource_object_get_resource_type (CLUSTER_RESOURCE_OBJECT (object)) : NULL;
  g_autofree char *title = g_markup_escape_text (admin_extension_get_title (extension), -1);
  g_autoptr(GError) error = NULL;
  GtkWidget *widget = NULL;

  if (admin_extension_load (extension))
    {
      self->form = admin_extension_form_new (admin_editor_get_form (editor), extension, type, object);
      widget = admin_extension_create_properties (extension, admin_extension_form_get_shown (self->form), &error);
    }
  if (widget == NULL)
    widget = admin_extension_notice_new (extension, error);
  adw_preferences_group_set_title (ADW_PREFERENCES_GROUP (self), title);
  if (widget != NULL)
    adw_preferences_group_add (ADW_PREFERENCES_GROUP (self), widget);
  adw_preferences_group_add (ADW_PREFERENCES_GROUP (self), admin_covered_problems_new (admin_editor_get_form (editor)));
  gtk_widget_set_visible (GTK_WIDGET (self), widget != NULL);
  return GTK_WIDGET (self);
}
