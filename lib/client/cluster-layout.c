/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config.h"

#include <string.h>

#include "cluster-layout.h"
#include "cluster-spelling.h"

static GParamSpec *
spec_new (const char *name,
          const char *signature)
{
  const GParamFlags flags = G_PARAM_READABLE | G_PARAM_STATIC_STRINGS | G_PARAM_EXPLICIT_NOTIFY;

  switch (signature[0])
    {
    case 's':
    case 'o':
      return g_param_spec_string (name, NULL, NULL, NULL, flags);
    case 'b':
      return g_param_spec_boolean (name, NULL, NULL, FALSE, flags);
    case 'u':
      return g_param_spec_uint (name, NULL, NULL, 0, G_MAXUINT, 0, flags);
    case 't':
      return g_param_spec_uint64 (name, NULL, NULL, 0, G_MAXUINT64, 0, flags);
    case 'd':
      return g_param_spec_double (name, NULL, NULL, -G_MAXDOUBLE, G_MAXDOUBLE, 0, flags);
    default:
      break;
    }
  if (strcmp (signature, "as") == 0 || strcmp (signature, "ao") == 0)
    return g_param_spec_boxed (name, NULL, NULL, G_TYPE_STRV, flags);
  return g_param_spec_variant (name, NULL, NULL, G_VARIANT_TYPE (signature), NULL, flags);
}

/*
 * cluster_layout_new:
 * @info: (transfer none): description of the interface, static
 * @klass: the class whose objects have the interface; gets a GObject property for each of the interface that it has not inherited
 *
 * The id of an installed property is its index in @info plus one.
 *
 * Returns: (transfer full): the layout; it lives as long as the class, for ever
 */
ClusterLayout *
cluster_layout_new (const GDBusInterfaceInfo *info,
                    GObjectClass             *klass)
{
  ClusterLayout *self = g_new0 (ClusterLayout, 1);

  self->info = info;
  self->indexes = g_hash_table_new (g_str_hash, g_str_equal);
  while (info->properties != NULL && info->properties[self->n_properties] != NULL)
    self->n_properties++;

  self->specs = g_new0 (GParamSpec *, self->n_properties);
  for (guint i = 0; i < self->n_properties; i++)
    {
      g_autofree char *name = cluster_spelling_to_key (info->properties[i]->name, '-');

      self->specs[i] = g_object_class_find_property (klass, name);
      if (self->specs[i] == NULL)
        {
          self->specs[i] = spec_new (g_intern_string (name), info->properties[i]->signature);
          g_object_class_install_property (klass, i + 1, self->specs[i]);
        }
      g_hash_table_insert (self->indexes, info->properties[i]->name, GUINT_TO_POINTER (i + 1));
    }
  return self;
}

/*
 * cluster_layout_find:
 * @name: name of a property on the bus
 *
 * Returns: its index, or -1 when the interface has none of that name
 */
int
cluster_layout_find (const ClusterLayout *self,
                     const char          *name)
{
  return (int) GPOINTER_TO_UINT (g_hash_table_lookup (self->indexes, name)) - 1;
}

/*
 * cluster_layout_pack:
 * @old_values: (nullable): the tuple of before, whose values stay where @properties has none; %NULL: those are absent
 * @properties: a{sv}
 * @unknown: (nullable): gets what the interface's description does not have: a newer service says more than this library knows
 *
 * A value whose type is not the contract's is left out, so that no getter ever meets one.
 *
 * Returns: (transfer full): a serialized tuple of maybes
 */
GVariant *
cluster_layout_pack (const ClusterLayout *self,
                     GVariant            *old_values,
                     GVariant            *properties,
                     GVariantDict        *unknown)
{
  g_autofree GVariant **children = g_new0 (GVariant *, self->n_properties);
  g_autoptr(GVariant) tuple = NULL;

  /* By child, not with the iterator: its formats would first serialize the message, of which the values are a part, as a whole. */
  for (gsize n = 0; n < g_variant_n_children (properties); n++)
    {
      g_autoptr(GVariant) entry = g_variant_get_child_value (properties, n);
      g_autoptr(GVariant) name = g_variant_get_child_value (entry, 0);
      g_autoptr(GVariant) boxed = g_variant_get_child_value (entry, 1);
      g_autoptr(GVariant) value = g_variant_get_variant (boxed);
      int i = cluster_layout_find (self, g_variant_get_string (name, NULL));

      if (i >= 0 && children[i] == NULL
          && g_variant_is_of_type (value, G_VARIANT_TYPE (self->info->properties[i]->signature)))
        children[i] = g_variant_new_maybe (NULL, value);
      else if (i < 0 && unknown != NULL)
        g_variant_dict_insert_value (unknown, g_variant_get_string (name, NULL), value);
    }

  for (guint i = 0; i < self->n_properties; i++)
    {
      if (children[i] == NULL)
        children[i] = old_values != NULL ? g_variant_get_child_value (old_values, i)
                                         : g_variant_new_maybe (G_VARIANT_TYPE (self->info->properties[i]->signature), NULL);
      children[i] = g_variant_take_ref (children[i]);
    }
  tuple = g_variant_ref_sink (g_variant_new_tuple (children, self->n_properties));
  for (guint i = 0; i < self->n_properties; i++)
    g_variant_unref (children[i]);

  /* Serializes it, which frees the tree of values that it was made of. */
  g_variant_get_data (tuple);
  return g_steal_pointer (&tuple);
}

/*
 * cluster_layout_get:
 * @values: what cluster_layout_pack() gave
 *
 * Returns: (transfer full) (nullable): the value, or %NULL when the service did not say it
 */
GVariant *
cluster_layout_get (GVariant *values,
                    guint     index)
{
  g_autoptr(GVariant) maybe = g_variant_get_child_value (values, index);

  return g_variant_get_maybe (maybe);
}

/*
 * cluster_layout_to_value:
 * @variant: (nullable): a value
 * @value: initialized by its GObject property; left at its zero when @variant is %NULL
 *
 * Returns: whether it was set
 */
gboolean
cluster_layout_to_value (GVariant *variant,
                         GValue   *value)
{
  if (variant == NULL)
    return FALSE;

  if (G_VALUE_HOLDS_STRING (value))
    g_value_set_string (value, g_variant_get_string (variant, NULL));
  else if (G_VALUE_HOLDS_BOOLEAN (value))
    g_value_set_boolean (value, g_variant_get_boolean (variant));
  else if (G_VALUE_HOLDS_UINT (value))
    g_value_set_uint (value, g_variant_get_uint32 (variant));
  else if (G_VALUE_HOLDS_UINT64 (value))
    g_value_set_uint64 (value, g_variant_get_uint64 (variant));
  else if (G_VALUE_HOLDS_DOUBLE (value))
    g_value_set_double (value, g_variant_get_double (variant));
  else if (G_VALUE_HOLDS (value, G_TYPE_STRV))
    g_value_take_boxed (value, g_variant_is_of_type (variant, G_VARIANT_TYPE_OBJECT_PATH_ARRAY) ? g_variant_dup_objv (variant, NULL)
                                                                                           : g_variant_dup_strv (variant, NULL));
  else
    g_value_set_variant (value, variant);
  return TRUE;
}
