/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <inttypes.h>
#include <string.h>

#include "cluster-error.h"
#include "cluster-spelling.h"
#include "cs-properties.h"
#include "cs-value.h"

/**
 * cs_property_table_init:
 * @table: to fill
 * @specs: ended by an entry without a name; stays valid as long as @table
 *
 * Parses the defaults once.
 */
void
cs_property_table_init (CsPropertyTable           *table,
                        const ClusterPropertySpec *specs)
{
  table->specs = specs;
  for (table->count = 0; specs[table->count].name != NULL; table->count++)
    ;
  table->defaults = g_new0 (GVariant *, table->count);
  for (guint i = 0; i < table->count; i++)
    {
      g_autoptr(GError) error = NULL;

      table->defaults[i] = g_variant_parse (G_VARIANT_TYPE (specs[i].type), specs[i].fallback, NULL, NULL, &error);
      if (table->defaults[i] == NULL)
        g_error ("invalid default for %s: %s", specs[i].name, error->message);
      g_variant_take_ref (table->defaults[i]);
    }
}

/**
 * cs_property_table_clear:
 * @table: a table
 *
 * Frees what @table holds.
 */
void
cs_property_table_clear (CsPropertyTable *table)
{
  for (guint i = 0; i < table->count; i++)
    g_variant_unref (table->defaults[i]);
  g_clear_pointer (&table->defaults, g_free);
  table->count = 0;
}

/**
 * cs_property_table_find:
 * @table: a table
 * @name: a property
 *
 * Returns: its place in the table, or -1
 */
int
cs_property_table_find (const CsPropertyTable *table,
                        const char            *name)
{
  for (guint i = 0; i < table->count; i++)
    if (g_str_equal (table->specs[i].name, name))
      return i;
  return -1;
}

static gboolean
number_of (GVariant *value,
           gint64   *number)
{
  switch (g_variant_classify (value))
    {
    case G_VARIANT_CLASS_UINT32:
      *number = g_variant_get_uint32 (value);
      return TRUE;
    case G_VARIANT_CLASS_INT32:
      *number = g_variant_get_int32 (value);
      return TRUE;
    case G_VARIANT_CLASS_UINT64:
      *number = MIN (g_variant_get_uint64 (value), (guint64) G_MAXINT64);
      return TRUE;
    case G_VARIANT_CLASS_INT64:
      *number = g_variant_get_int64 (value);
      return TRUE;
    default:
      return FALSE;
    }
}

/* Whether a number, or both of a pair of them, lies within the bounds; else the one that does not is left in @number. */
static gboolean
lies_within (const ClusterPropertySpec *spec,
             GVariant                  *value,
             gint64                    *number)
{
  if (g_variant_is_of_type (value, G_VARIANT_TYPE ("(ii)")))
    for (guint i = 0; i < 2; i++)
      {
        g_autoptr(GVariant) part = g_variant_get_child_value (value, i);

        if (!lies_within (spec, part, number))
          return FALSE;
      }
  return !number_of (value, number) || (*number >= spec->min && *number <= spec->max);
}

static gboolean
choice_is_known (const char *choices,
                 const char *text)
{
  g_auto(GStrv) words = g_strsplit (choices, "|", -1);

  return g_strv_contains ((const char *const *) words, text);
}

/**
 * cs_property_spell:
 * @spec: (nullable): a property
 * @value: a value for it
 *
 * Returns: (transfer full): @value; a choice that differs only in letter case or blanks is spelled as in the table, and a plain number
 *   gets the type of the property if it fits
 */
GVariant *
cs_property_spell (const ClusterPropertySpec *spec,
                   GVariant                  *value)
{
  char *choice = NULL;

  /* gdbus and most language bindings send a number without a type as an int32. */
  if (spec != NULL && g_variant_is_of_type (value, G_VARIANT_TYPE_INT32) && strchr ("utxd", *spec->type) != NULL)
    {
      g_autofree char *text = g_variant_print (value, FALSE);
      GVariant *number = g_variant_parse (G_VARIANT_TYPE (spec->type), text, NULL, NULL, NULL);

      return number != NULL ? number : g_variant_ref (value);
    }
  if (spec != NULL && spec->choices != NULL && g_variant_is_of_type (value, G_VARIANT_TYPE_STRING))
    choice = cluster_spelling_find_choice (spec->choices, g_variant_get_string (value, NULL));
  return choice != NULL ? g_variant_ref_sink (g_variant_new_take_string (choice)) : g_variant_ref (value);
}

/**
 * cs_property_check:
 * @spec: a property
 * @value: the value it is to get
 * @error: %CLUSTER_ERROR_INVALID_ARGUMENT; the message names the property, what is allowed and what was given
 *
 * Returns: whether @value fits
 */
gboolean
cs_property_check (const ClusterPropertySpec  *spec,
                   GVariant                   *value,
                   GError                    **error)
{
  gint64 number;

  if (!g_variant_is_of_type (value, G_VARIANT_TYPE (spec->type)))
    {
      g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT, _("%s has the type “%s”, not “%s”"), spec->name, spec->type,
                   g_variant_get_type_string (value));
      return FALSE;
    }
  if (g_variant_get_size (value) > CS_TREE_VALUE_MAX)
    {
      g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT, _("%s is larger than %d bytes. Keep large data in a file and store its path"), spec->name,
                   CS_TREE_VALUE_MAX);
      return FALSE;
    }
  if (spec->choices != NULL && !choice_is_known (spec->choices, g_variant_get_string (value, NULL)))
    {
      g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT, _("%s must be one of %s, not “%s”"), spec->name, spec->choices,
                   g_variant_get_string (value, NULL));
      return FALSE;
    }
  if ((spec->min != 0 || spec->max != 0) && !lies_within (spec, value, &number))
    {
      g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT, _("%s must be between %" PRId64 " and %" PRId64 "%s%s, not %" PRId64),
                   spec->name, spec->min, spec->max, spec->unit != NULL ? " " : "", spec->unit != NULL ? spec->unit : "", number);
      return FALSE;
    }
  return TRUE;
}

/**
 * cs_properties_init:
 * @self: to fill
 * @table: stays valid as long as @self
 *
 * All properties have their defaults.
 */
void
cs_properties_init (CsProperties          *self,
                    const CsPropertyTable *table)
{
  self->specs = table->specs;
  self->count = table->count;
  self->defaults = table->defaults;
  self->values = g_new0 (GVariant *, table->count);
}

/**
 * cs_properties_clear:
 * @self: properties
 *
 * Frees what @self holds.
 */
void
cs_properties_clear (CsProperties *self)
{
  for (guint i = 0; i < self->count; i++)
    g_clear_pointer (&self->values[i], g_variant_unref);
  g_clear_pointer (&self->values, g_free);
}

/**
 * cs_properties_load:
 * @self: properties
 * @tree: the committed tree
 * @prefix: where they are kept, `/groups/ID/`
 *
 * Reads every property anew. A value that no longer fits its type (written by another version), or that D-Bus cannot carry, counts as not set.
 *
 * Returns: whether any value changed
 */
gboolean
cs_properties_load (CsProperties *self,
                    CsTree       *tree,
                    const char   *prefix)
{
  char key[CS_TREE_KEY_MAX];
  gsize length = g_strlcpy (key, prefix, sizeof key);
  gboolean changed = FALSE;

  for (guint i = 0; i < self->count && length < sizeof key; i++)
    {
      GVariant *value;

      g_strlcpy (key + length, self->specs[i].name, sizeof key - length);
      value = cs_tree_lookup (tree, key, NULL);
      if (value != NULL && value != self->values[i] && (!g_variant_is_of_type (value, G_VARIANT_TYPE (self->specs[i].type)) || !cs_value_is_sendable (value)))
        value = NULL;
      if (value == self->values[i])
        continue;
      changed = TRUE;
      g_clear_pointer (&self->values[i], g_variant_unref);
      self->values[i] = value != NULL ? g_variant_ref (value) : NULL;
    }
  return changed;
}

/**
 * cs_properties_get:
 * @self: properties
 * @property: place in the table
 *
 * Returns: (transfer none): the value, or its default
 */
GVariant *
cs_properties_get (const CsProperties *self,
                   guint               property)
{
  return self->values[property] != NULL ? self->values[property] : self->defaults[property];
}

/**
 * cs_properties_get_string:
 * @self: properties
 * @property: place of an `s`
 *
 * Returns: (transfer none): the value
 */
const char *
cs_properties_get_string (const CsProperties *self,
                          guint               property)
{
  return g_variant_get_string (cs_properties_get (self, property), NULL);
}

/**
 * cs_properties_get_strv:
 * @self: properties
 * @property: place of an `as`
 *
 * Returns: (transfer container): the value; the strings belong to @self
 */
const char **
cs_properties_get_strv (const CsProperties *self,
                        guint               property)
{
  return g_variant_get_strv (cs_properties_get (self, property), NULL);
}

/**
 * cs_properties_get_boolean:
 * @self: properties
 * @property: place of a `b`
 *
 * Returns: the value
 */
gboolean
cs_properties_get_boolean (const CsProperties *self,
                           guint               property)
{
  return g_variant_get_boolean (cs_properties_get (self, property));
}

/**
 * cs_properties_get_uint:
 * @self: properties
 * @property: place of a `u`
 *
 * Returns: the value
 */
guint
cs_properties_get_uint (const CsProperties *self,
                        guint               property)
{
  return g_variant_get_uint32 (cs_properties_get (self, property));
}

/**
 * cs_properties_get_uint64:
 * @self: properties
 * @property: place of a `t`
 *
 * Returns: the value
 */
guint64
cs_properties_get_uint64 (const CsProperties *self,
                          guint               property)
{
  return g_variant_get_uint64 (cs_properties_get (self, property));
}
