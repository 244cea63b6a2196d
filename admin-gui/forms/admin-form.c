/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-agent-fields.h"
#include "admin-form.h"

typedef struct
{
  char *path;
  GVariant *values; /* a{sv} */
} Subject;

/**
 * AdminForm:
 *
 * The properties of one object, or of several of a kind, that can be changed, with what somebody wrote. It knows no service: it is told what the
 * cluster has, and keeps what was written whether somebody answers or not.
 *
 * The signal `changed` tells of a change of any property.
 */
struct _AdminForm
{
  GObject parent_instance;

  char *kind;            /* (owned): as the command calls it */
  GPtrArray *subjects;   /* (owned) (element-type Subject) */
  GPtrArray *properties; /* (owned) (element-type AdminProperty) */
  gboolean is_draft;     /* the object is still to be made */
};

G_DEFINE_FINAL_TYPE (AdminForm, admin_form, G_TYPE_OBJECT)

static guint changed_signal;

static void
free_subject (gpointer data)
{
  Subject *subject = data;

  g_free (subject->path);
  g_variant_unref (subject->values);
  g_free (subject);
}

static void
admin_form_finalize (GObject *object)
{
  AdminForm *self = ADMIN_FORM (object);

  g_free (self->kind);
  g_ptr_array_unref (self->subjects);
  g_ptr_array_unref (self->properties);
  G_OBJECT_CLASS (admin_form_parent_class)->finalize (object);
}

static void
admin_form_class_init (AdminFormClass *klass)
{
  G_OBJECT_CLASS (klass)->finalize = admin_form_finalize;
  changed_signal = g_signal_new ("changed", ADMIN_TYPE_FORM, G_SIGNAL_RUN_LAST, 0, NULL, NULL, NULL, G_TYPE_NONE, 0);
}

static void
admin_form_init (AdminForm *self)
{
  self->subjects = g_ptr_array_new_with_free_func (free_subject);
  self->properties = g_ptr_array_new_with_free_func (g_object_unref);
}

static void
property_changed_cb (AdminForm *self)
{
  g_signal_emit (self, changed_signal, 0);
}

static AdminProperty *
add_field (AdminForm  *self,
           AdminField *field)
{
  AdminProperty *property;

  field->flags |= self->is_draft ? ADMIN_FIELD_NEW : 0;
  property = admin_property_new (field);
  g_signal_connect_object (property, "changed", G_CALLBACK (property_changed_cb), self, G_CONNECT_SWAPPED);
  g_ptr_array_add (self->properties, property);
  return property;
}

static void
add_fields (AdminForm *self,
            GPtrArray *fields)
{
  g_ptr_array_set_free_func (fields, NULL);
  for (guint i = 0; i < fields->len; i++)
    add_field (self, fields->pdata[i]);
  g_ptr_array_unref (fields);
}

static AdminForm *
new_form (const char *kind,
          GVariant   *declared,
          const char *section,
          gboolean    is_draft)
{
  AdminForm *self = g_object_new (ADMIN_TYPE_FORM, NULL);

  self->kind = g_strdup (kind);
  self->is_draft = is_draft;
  if (declared != NULL && g_str_equal (kind, "fence"))
    {
      add_fields (self, admin_agent_fields_list (declared));
      return self;
    }
  add_fields (self, admin_field_list_declared (declared, section));
  add_fields (self, admin_field_list_common (kind));
  return self;
}

/**
 * admin_form_new:
 * @kind: what the command calls the kind of object: `group`, `type`…
 * @declared: (nullable): Properties of the resource type, of resources that have one type; or those of the agent of fence devices
 * @section: title for what is declared there
 *
 * Returns: (transfer full): a form about no object yet
 */
AdminForm *
admin_form_new (const char *kind,
                GVariant   *declared,
                const char *section)
{
  return new_form (kind, declared, section, FALSE);
}

/**
 * admin_form_new_draft:
 * @kind: as for admin_form_new()
 * @declared: (nullable): as for admin_form_new()
 * @section: as for admin_form_new()
 *
 * Returns: (transfer full): a form about one object that is still to be made, with the path `/`; it has the defaults
 */
AdminForm *
admin_form_new_draft (const char *kind,
                      GVariant   *declared,
                      const char *section)
{
  AdminForm *self = new_form (kind, declared, section, TRUE);

  admin_form_put (self, "/", g_variant_new ("a{sv}", NULL));
  return self;
}

/* What the cluster has of a property; a cluster keeps most of its own in one dictionary. */
static GVariant *
look_up (GVariant         *values,
         const AdminField *field)
{
  const char *folder = field->road == ADMIN_ROAD_PRIVATE ? "PrivateProperties" : "Settings";
  g_autoptr(GVariant) inner = g_variant_lookup_value (values, folder, G_VARIANT_TYPE_VARDICT);
  GVariant *value = field->road != ADMIN_ROAD_PRIVATE ? g_variant_lookup_value (values, field->name, NULL) : NULL;

  /* A common secret that is not set reads as an empty string. */
  if (value != NULL && field->form == ADMIN_FIELD_SECRET && field->fallback != NULL && g_variant_equal (value, field->fallback))
    g_clear_pointer (&value, g_variant_unref);
  return value != NULL || inner == NULL ? value : g_variant_lookup_value (inner, field->name, NULL);
}

static AdminProperty *
find (AdminForm      *self,
      const char     *name,
      gboolean        is_private)
{
  for (guint i = 0; i < self->properties->len; i++)
    {
      const AdminField *field = admin_property_get_field (self->properties->pdata[i]);

      if ((field->road == ADMIN_ROAD_PRIVATE) == is_private && g_str_equal (field->name, name))
        return self->properties->pdata[i];
    }
  return NULL;
}

/* Of a fence device, and of a resource whose type no module offers, `true` says that there is a value which nobody is shown. */
static gboolean
is_kept_back (AdminForm *self,
              GVariant  *value)
{
  return (g_str_equal (self->kind, "fence") || g_str_equal (self->kind, "resource"))
         && g_variant_is_of_type (value, G_VARIANT_TYPE_BOOLEAN) && g_variant_get_boolean (value);
}

/* What nobody declares is shown too: a newer service has settings that this program does not know, programs keep properties of their own. */
static void
add_undeclared (AdminForm      *self,
                GVariant       *values,
                const char     *folder,
                AdminFieldRoad  road)
{
  g_autoptr(GVariant) inner = g_variant_lookup_value (values, folder, G_VARIANT_TYPE_VARDICT);
  GVariantIter iter;
  const char *name;
  GVariant *value;

  if (inner == NULL)
    return;
  g_variant_iter_init (&iter, inner);
  while (g_variant_iter_loop (&iter, "{&sv}", &name, &value))
    if (find (self, name, road == ADMIN_ROAD_PRIVATE) == NULL)
      add_field (self, admin_field_new_undeclared (name, is_kept_back (self, value) ? NULL : value, road, _("Other Properties")));
}

static Subject *
find_subject (AdminForm  *self,
              const char *path,
              guint      *index)
{
  for (*index = 0; *index < self->subjects->len; (*index)++)
    if (g_str_equal (((Subject *) self->subjects->pdata[*index])->path, path))
      return self->subjects->pdata[*index];
  return NULL;
}

static void
remove_singles (AdminForm *self)
{
  for (guint i = self->properties->len; i-- > 0;)
    if (admin_property_get_field (self->properties->pdata[i])->flags & ADMIN_FIELD_SINGLE)
      g_ptr_array_remove_index (self->properties, i);
}

/**
 * admin_form_put:
 * @self: a form
 * @path: an object of its kind
 * @values: what the cluster has of it, `a{sv}`; owners as names of nodes, `as`
 *
 * Adds the object or, when the form has it, tells what it has now. What only one object can have leaves the form when a second one comes.
 */
void
admin_form_put (AdminForm  *self,
                const char *path,
                GVariant   *values)
{
  g_autoptr(GVariant) owned = g_variant_ref_sink (values);
  guint index;
  Subject *subject = find_subject (self, path, &index);

  if (subject == NULL)
    {
      subject = g_new0 (Subject, 1);
      subject->path = g_strdup (path);
      g_ptr_array_add (self->subjects, subject);
      if (index == 0)
        {
          add_undeclared (self, values, "Settings", ADMIN_ROAD_COMMON);
          add_undeclared (self, values, "PrivateProperties", ADMIN_ROAD_PRIVATE);
        }
      else
        remove_singles (self);
    }
  g_clear_pointer (&subject->values, g_variant_unref);
  subject->values = g_steal_pointer (&owned);
  for (guint i = 0; i < self->properties->len; i++)
    {
      g_autoptr(GVariant) value = look_up (values, admin_property_get_field (self->properties->pdata[i]));

      if (g_str_equal (self->kind, "fence"))
        value = admin_agent_fields_read (admin_property_get_field (self->properties->pdata[i]), value);
      admin_property_update (self->properties->pdata[i], index, value);
    }
}

/**
 * admin_form_get_kind:
 * @self: a form
 *
 * Returns: (transfer none): what the command calls the kind of its objects
 */
const char *
admin_form_get_kind (AdminForm *self)
{
  return self->kind;
}

/**
 * admin_form_get_n_objects:
 * @self: a form
 *
 * Returns: how many objects it is about
 */
guint
admin_form_get_n_objects (AdminForm *self)
{
  return self->subjects->len;
}

/**
 * admin_form_get_path:
 * @self: a form
 * @index: one of its objects
 *
 * Returns: (transfer none): its path
 */
const char *
admin_form_get_path (AdminForm *self,
                     guint      index)
{
  return ((Subject *) self->subjects->pdata[index])->path;
}

/**
 * admin_form_get_name:
 * @self: a form
 * @index: one of its objects
 *
 * Returns: (transfer none): its name in the cluster; of one that is still to be made, the name it shall have
 */
const char *
admin_form_get_name (AdminForm *self,
                     guint      index)
{
  const char *name = "";

  if (self->is_draft)
    return admin_property_get_text (find (self, "Name", FALSE));
  g_variant_lookup (((Subject *) self->subjects->pdata[index])->values, "Name", "&s", &name);
  return name;
}

/**
 * admin_form_get_revision:
 * @self: a form
 * @index: one of its objects
 *
 * Returns: the revision that last changed the object, as far as this form was told
 */
guint64
admin_form_get_revision (AdminForm *self,
                         guint      index)
{
  guint64 revision = 0;

  g_variant_lookup (((Subject *) self->subjects->pdata[index])->values, "Revision", "t", &revision);
  return revision;
}

/**
 * admin_form_get_properties:
 * @self: a form
 *
 * Returns: (transfer none) (element-type AdminProperty): its properties, those of a section not always together
 */
GPtrArray *
admin_form_get_properties (AdminForm *self)
{
  return self->properties;
}

/**
 * admin_form_find:
 * @self: a form
 * @name: name of a property on the bus
 *
 * Returns: (transfer none) (nullable): the common property of that name, else the private one
 */
AdminProperty *
admin_form_find (AdminForm  *self,
                 const char *name)
{
  AdminProperty *property = find (self, name, FALSE);

  return property != NULL ? property : find (self, name, TRUE);
}

/**
 * admin_form_declare:
 * @self: a form about one object, without rows yet
 * @name: a private property
 * @fallback: its default
 *
 * Returns: (transfer none) (nullable): the property; %NULL if the name is taken by a common property or one of another type
 */
AdminProperty *
admin_form_declare (AdminForm  *self,
                    const char *name,
                    GVariant   *fallback)
{
  AdminProperty *property = admin_form_find (self, name);
  const AdminField *known = property != NULL ? admin_property_get_field (property) : NULL;
  g_autoptr(GVariant) value = NULL;
  AdminField *field;

  if (known != NULL && (known->road != ADMIN_ROAD_PRIVATE || !g_str_equal (known->type, g_variant_get_type_string (fallback))))
    return NULL;
  if (known != NULL && known->fallback != NULL)
    return property;
  g_ptr_array_remove (self->properties, property);
  field = admin_field_new_undeclared (name, fallback, ADMIN_ROAD_PRIVATE, _("Other Properties"));
  field->fallback = g_variant_ref (fallback);
  value = look_up (((Subject *) self->subjects->pdata[0])->values, field);
  property = add_field (self, field);
  admin_property_update (property, 0, value);
  return property;
}

/**
 * admin_form_count_edited:
 * @self: a form
 *
 * Returns: how many properties would be changed
 */
guint
admin_form_count_edited (AdminForm *self)
{
  guint count = 0;

  for (guint i = 0; i < self->properties->len; i++)
    count += admin_property_is_edited (self->properties->pdata[i]) ? 1 : 0;
  return count;
}

/**
 * admin_form_find_problem:
 * @self: a form
 *
 * Returns: (transfer none) (nullable): the first property that cannot be as it was written
 */
AdminProperty *
admin_form_find_problem (AdminForm *self)
{
  for (guint i = 0; i < self->properties->len; i++)
    if (admin_property_get_problem (self->properties->pdata[i]) != NULL)
      return self->properties->pdata[i];
  return NULL;
}

/**
 * admin_form_find_dispute:
 * @self: a form
 *
 * Returns: (transfer none) (nullable): the first property that somebody else changed after it was written here
 */
AdminProperty *
admin_form_find_dispute (AdminForm *self)
{
  for (guint i = 0; i < self->properties->len; i++)
    if (admin_property_is_disputed (self->properties->pdata[i]))
      return self->properties->pdata[i];
  return NULL;
}

/**
 * admin_form_reset:
 * @self: a form
 *
 * Forgets all that was written.
 */
void
admin_form_reset (AdminForm *self)
{
  for (guint i = 0; i < self->properties->len; i++)
    if (admin_property_is_edited (self->properties->pdata[i]))
      admin_property_reset (self->properties->pdata[i]);
}

/**
 * admin_form_settle:
 * @self: a form whose changes were all made
 *
 * What was written is what the cluster has.
 */
void
admin_form_settle (AdminForm *self)
{
  for (guint i = 0; i < self->properties->len; i++)
    admin_property_settle (self->properties->pdata[i]);
}
