/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config.h"

#include "cluster-admin-form-private.h"

/**
 * ClusterAdminForm:
 *
 * The private properties of an existing or new resource while the user edits them. The Administrator's window and
 * the extension's page share one form. Its values are validated, shown for review and applied together with all
 * other changes, and can be undone.
 *
 * The signal `changed`, with the property name, is emitted for every change, whether it comes from the extension,
 * the Administrator's rows, Undo or another client. The signals `written` and `covered` are reserved for the Administrator.
 */
struct _ClusterAdminForm
{
  GObject parent_instance;

  ClusterResourceType *type;       /* (owned) (nullable): NULL for a group, node or network */
  ClusterObject *object;           /* (owned) (nullable): NULL if it does not exist yet */
  GHashTable *values;              /* (owned) (element-type utf8 GVariant) */
};

G_DEFINE_FINAL_TYPE (ClusterAdminForm, cluster_admin_form, G_TYPE_OBJECT)

static guint changed_signal, written_signal, covered_signal;

static void
cluster_admin_form_finalize (GObject *object)
{
  ClusterAdminForm *self = CLUSTER_ADMIN_FORM (object);

  g_clear_object (&self->type);
  g_clear_object (&self->object);
  g_hash_table_unref (self->values);
  G_OBJECT_CLASS (cluster_admin_form_parent_class)->finalize (object);
}

static void
cluster_admin_form_class_init (ClusterAdminFormClass *klass)
{
  GType type = G_TYPE_FROM_CLASS (klass);

  G_OBJECT_CLASS (klass)->finalize = cluster_admin_form_finalize;
  changed_signal = g_signal_new ("changed", type, G_SIGNAL_RUN_LAST | G_SIGNAL_DETAILED, 0, NULL, NULL, NULL, G_TYPE_NONE, 1, G_TYPE_STRING);
  written_signal = g_signal_new ("written", type, G_SIGNAL_RUN_LAST, 0, NULL, NULL, NULL, G_TYPE_NONE, 2, G_TYPE_STRING, G_TYPE_VARIANT);
  covered_signal = g_signal_new ("covered", type, G_SIGNAL_RUN_LAST, 0, NULL, NULL, NULL, G_TYPE_BOOLEAN, 2, G_TYPE_STRING, G_TYPE_VARIANT);
}

static void
cluster_admin_form_init (ClusterAdminForm *self)
{
  self->values = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, (GDestroyNotify) g_variant_unref);
}

/*
 * cluster_admin_form_new:
 * @type: (nullable): the type of a resource
 * @object: (nullable): the object; %NULL if it does not exist yet
 *
 * Returns: (transfer full): a form without values
 */
ClusterAdminForm *
cluster_admin_form_new (ClusterResourceType *type,
                        ClusterObject       *object)
{
  ClusterAdminForm *self = g_object_new (CLUSTER_TYPE_ADMIN_FORM, NULL);

  g_set_object (&self->type, type);
  g_set_object (&self->object, object);
  return self;
}

/*
 * cluster_admin_form_put:
 * @self: a form
 * @name: a private property
 * @value: (nullable): what it is now
 *
 * Tells the page, when it is news.
 */
void
cluster_admin_form_put (ClusterAdminForm *self,
                        const char       *name,
                        GVariant         *value)
{
  GVariant *before = g_hash_table_lookup (self->values, name);

  if (before == value || (before != NULL && value != NULL && g_variant_equal (before, value)))
    return;
  if (value != NULL)
    g_hash_table_insert (self->values, g_strdup (name), g_variant_ref_sink (value));
  else
    g_hash_table_remove (self->values, name);
  g_signal_emit (self, changed_signal, g_quark_from_string (name), name);
}

/**
 * cluster_admin_form_get_resource:
 * @self: a form
 *
 * Returns: (transfer none) (nullable): the resource with its current cluster configuration, or %NULL in the wizard,
 *   where it does not exist yet
 */
ClusterResourceObject *
cluster_admin_form_get_resource (ClusterAdminForm *self)
{
  return CLUSTER_IS_RESOURCE_OBJECT (self->object) ? CLUSTER_RESOURCE_OBJECT (self->object) : NULL;
}

/**
 * cluster_admin_form_get_resource_type:
 * @self: a form
 *
 * Gets the resource type. Its client gives access to all other cluster objects, and its method `Control` queries
 * the module on any node.
 *
 * Returns: (transfer none) (nullable): the type, or %NULL in the form of a group, node or network
 */
ClusterResourceType *
cluster_admin_form_get_resource_type (ClusterAdminForm *self)
{
  return self->type;
}

/**
 * cluster_admin_form_get_value:
 * @self: a form
 * @name: a private property
 *
 * Gets the edited value. If there is none, gets the value in the cluster or, failing that, the default.
 *
 * Returns: (transfer none) (nullable): the value, or %NULL if it is unset or secret
 */
GVariant *
cluster_admin_form_get_value (ClusterAdminForm *self,
                              const char       *name)
{
  return g_hash_table_lookup (self->values, name);
}

/**
 * cluster_admin_form_get_values:
 * @self: a form
 *
 * Returns: (transfer floating): an `a{sv}` of all values that cluster_admin_form_get_value() returns, suitable as
 *   input for the control commands `validate` and `check`
 */
GVariant *
cluster_admin_form_get_values (ClusterAdminForm *self)
{
  GVariantBuilder values;
  GHashTableIter iter;
  const char *name;
  GVariant *value;

  g_variant_builder_init (&values, G_VARIANT_TYPE_VARDICT);
  g_hash_table_iter_init (&iter, self->values);
  while (g_hash_table_iter_next (&iter, (gpointer *) &name, (gpointer *) &value))
    g_variant_builder_add (&values, "{sv}", name, value);
  return g_variant_builder_end (&values);
}

/**
 * cluster_admin_form_write:
 * @self: a form
 * @name: a private property that the type declares
 * @value: (nullable): a value of the declared type, or %NULL for the default; consumed if it is floating
 *
 * Sets a value as if the user had entered it in the property's row. The cluster is not changed until the user
 * applies the changes or finishes the wizard. Emits `changed`, unless the value is unchanged or invalid. The window
 * shows the reason for an invalid value.
 */
void
cluster_admin_form_write (ClusterAdminForm *self,
                          const char       *name,
                          GVariant         *value)
{
  g_autoptr(GVariant) owned = value != NULL ? g_variant_ref_sink (value) : NULL;

  g_signal_emit (self, written_signal, 0, name, owned);
}

/**
 * cluster_admin_form_get_object:
 * @self: a form
 *
 * Returns: (transfer none) (nullable): the resource, group, node or network that is edited, or %NULL in the wizard
 *
 * Since: 0.2
 */
ClusterObject *
cluster_admin_form_get_object (ClusterAdminForm *self)
{
  return self->object;
}

/**
 * cluster_admin_form_cover:
 * @self: a form
 * @name: a private property that the type declares
 *
 * States that the extension's widget edits a property completely. The Administrator then omits its own row for the
 * property, and shows problems with the value below the widget. Call this while you create the widget.
 *
 * Since: 0.2
 */
void
cluster_admin_form_cover (ClusterAdminForm *self,
                          const char       *name)
{
  gboolean is_covered;

  g_signal_emit (self, covered_signal, 0, name, NULL, &is_covered);
}

/**
 * cluster_admin_form_declare:
 * @self: the form of a group, node or network
 * @name: a private property; start it with the name of your product
 * @fallback: its default, which also gives its type; consumed if it is floating
 *
 * Adds a private property to the form, and covers it. These objects have no type that declares their properties. Call
 * this while you create the widget.
 *
 * Returns: %FALSE if the name is that of a common property, or the object has a value of another type. The extension
 *   must not edit the property then
 *
 * Since: 0.2
 */
gboolean
cluster_admin_form_declare (ClusterAdminForm *self,
                            const char       *name,
                            GVariant         *fallback)
{
  g_autoptr(GVariant) owned = g_variant_ref_sink (fallback);
  gboolean is_covered = FALSE;

  g_signal_emit (self, covered_signal, 0, name, owned, &is_covered);
  return is_covered;
}
