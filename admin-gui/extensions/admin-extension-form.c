/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "admin-extension-form.h"
#include "admin-field-text.h"
#include "cluster-admin-form-private.h"

/**
 * AdminExtensionForm:
 *
 * Ties what an extension writes into to the form of this program: each follows the other, and the extension is asked about what anybody writes.
 */
struct _AdminExtensionForm
{
  GObject parent_instance;

  AdminExtension *extension; /* (owned) */
  AdminForm *form;           /* (owned) */
  ClusterAdminForm *shown;   /* (owned): the same, as the extension sees it */
};

G_DEFINE_FINAL_TYPE (AdminExtensionForm, admin_extension_form, G_TYPE_OBJECT)

static void
admin_extension_form_finalize (GObject *object)
{
  AdminExtensionForm *self = ADMIN_EXTENSION_FORM (object);

  g_object_unref (self->extension);
  g_object_unref (self->form);
  g_object_unref (self->shown);
  G_OBJECT_CLASS (admin_extension_form_parent_class)->finalize (object);
}

static void
admin_extension_form_class_init (AdminExtensionFormClass *klass)
{
  G_OBJECT_CLASS (klass)->finalize = admin_extension_form_finalize;
}

static void
admin_extension_form_init (AdminExtensionForm *self)
{
}

static gboolean
is_private (AdminProperty *property)
{
  return property != NULL && admin_property_get_field (property)->road == ADMIN_ROAD_PRIVATE;
}

/* What cannot be read is no news for the extension, and a secret is for nobody. */
static void
property_changed_cb (AdminExtensionForm *self,
                     AdminProperty      *property)
{
  const AdminField *field = admin_property_get_field (property);
  gboolean is_edited = admin_property_is_edited (property);
  GVariant *value = is_edited ? admin_property_get_value (property) : admin_property_get_before (property, 0);

  if (field->form == ADMIN_FIELD_SECRET || (is_edited && value == NULL && !admin_property_is_default (property)))
    return;
  cluster_admin_form_put (self->shown, field->name, value != NULL ? value : field->fallback);
}

static void
property_written_cb (AdminExtensionForm *self,
                     AdminProperty      *property)
{
  const AdminField *field = admin_property_get_field (property);
  g_autofree char *problem = NULL;

  /* Several extensions share the form of a group, node or network. Each validates only what is declared. */
  if (field->form == ADMIN_FIELD_SECRET || (cluster_admin_form_get_resource_type (self->shown) == NULL && !(field->flags & ADMIN_FIELD_COVERED)))
    return;
  problem = admin_extension_validate (self->extension, self->shown, field->name, admin_property_get_value (property));
  if (problem != NULL)
    admin_property_set_refusal (property, problem);
}

static void
written_cb (AdminExtensionForm *self,
            const char         *name,
            GVariant           *value)
{
  AdminProperty *property = admin_form_find (self->form, name);
  const AdminField *field = is_private (property) ? admin_property_get_field (property) : NULL;
  g_autofree char *text = NULL;

  if (field == NULL || (value != NULL && !g_variant_is_of_type (value, G_VARIANT_TYPE (field->type))))
    {
      g_warning ("the extension '%s' writes a property '%s' that the resource type does not declare, or not so", admin_extension_get_name (self->extension), name);
      return;
    }
  if (value == NULL)
    {
      admin_property_set_default (property);
      return;
    }
  text = admin_field_format (field, value);
  admin_property_set_text (property, text);
}

static void
follow_property (AdminExtensionForm *self,
                 AdminProperty      *property)
{
  g_signal_handlers_disconnect_by_data (property, self);
  property_changed_cb (self, property);
  g_signal_connect_object (property, "changed", G_CALLBACK (property_changed_cb), self, G_CONNECT_SWAPPED);
  g_signal_connect_object (property, "written", G_CALLBACK (property_written_cb), self, G_CONNECT_SWAPPED);
}

static gboolean
covered_cb (AdminExtensionForm *self,
            const char         *name,
            GVariant           *fallback)
{
  AdminProperty *property = fallback != NULL ? admin_form_declare (self->form, name, fallback) : admin_form_find (self->form, name);

  if (!is_private (property))
    return FALSE;
  admin_property_cover (property);
  follow_property (self, property);
  return TRUE;
}

static void
follow_form (AdminExtensionForm *self)
{
  GPtrArray *properties = admin_form_get_properties (self->form);

  for (guint i = 0; i < properties->len; i++)
    if (is_private (properties->pdata[i]))
      follow_property (self, properties->pdata[i]);
  g_signal_connect_object (self->shown, "covered", G_CALLBACK (covered_cb), self, G_CONNECT_SWAPPED);
  g_signal_connect_object (self->shown, "written", G_CALLBACK (written_cb), self, G_CONNECT_SWAPPED);
}

/**
 * admin_extension_form_new:
 * @form: the form of one object, or of a resource that does not exist yet
 * @extension: a loaded extension for its type
 * @type: (nullable): the type of a resource
 * @object: (nullable): the object; %NULL if it does not exist yet
 *
 * Returns: (transfer full): the tie; it holds as long as somebody keeps it
 */
AdminExtensionForm *
admin_extension_form_new (AdminForm             *form,
                          AdminExtension        *extension,
                          ClusterResourceType   *type,
                          ClusterObject         *object)
{
  AdminExtensionForm *self = g_object_new (ADMIN_TYPE_EXTENSION_FORM, NULL);

  self->extension = g_object_ref (extension);
  self->form = g_object_ref (form);
  self->shown = cluster_admin_form_new (type, object);
  follow_form (self);
  return self;
}

/**
 * admin_extension_form_get_shown:
 * @self: a tie
 *
 * Returns: (transfer none): what the extension gets
 */
ClusterAdminForm *
admin_extension_form_get_shown (AdminExtensionForm *self)
{
  return self->shown;
}
