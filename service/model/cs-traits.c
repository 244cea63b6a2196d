/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <string.h>

#include "cluster-spelling.h"
#include "cs-resource-type.h"
#include "cs-traits.h"

static const char *
look_up_in_any_case (GVariant *map, const char *wanted)
{
  const char *key, *entry;
  GVariantIter iter;

  g_variant_iter_init (&iter, map);
  while (g_variant_iter_next (&iter, "{&s&s}", &key, &entry))
    if (g_ascii_strcasecmp (key, wanted) == 0)
      return entry;
  return NULL;
}

/* @reference: `PROPERTY` or `PROPERTY.KEY`. Returns NULL unless that is a stored string or boolean. */
static const char *
look_up (const CsResource *resource, const char *reference, gsize length)
{
  g_autofree char *name = g_strndup (reference, length);
  char *dot = strchr (name, '.');
  const char *entry = NULL;
  GVariant *value;

  if (dot != NULL)
    *dot = '\0';
  value = g_hash_table_lookup (resource->private_properties, name);
  if (value == NULL && g_str_equal (name, "Type"))
    return resource->type->name;
  if (value != NULL && g_variant_is_of_type (value, G_VARIANT_TYPE_BOOLEAN))
    return g_variant_get_boolean (value) ? "true" : "false";
  if (value == NULL || !g_variant_is_of_type (value, G_VARIANT_TYPE (dot != NULL ? "a{ss}" : "s")))
    return NULL;
  if (dot == NULL)
    return g_variant_get_string (value, NULL);
  return g_variant_lookup (value, dot + 1, "&s", &entry) ? entry : look_up_in_any_case (value, dot + 1);
}

/* Returns the trait as the descriptor has it, or NULL. */
const char *
cs_resource_get_trait (const CsResource *resource, const char *trait)
{
  return resource->type != NULL && resource->type->traits != NULL ? g_hash_table_lookup (resource->type->traits, trait)
                                                                  : NULL;
}

/* @term: `true`, or `PROPERTY=PATTERN|PATTERN…`. An empty pattern also matches a property that is not stored. */
static gboolean
holds (const CsResource *resource, const char *term)
{
  const char *equals = strchr (term, '=');
  g_auto (GStrv) patterns = NULL;
  const char *value;

  if (equals == NULL)
    return g_str_equal (term, "true");
  value = look_up (resource, term, (gsize) (equals - term));
  patterns = g_strsplit (equals + 1, "|", -1);
  for (guint i = 0; patterns[i] != NULL; i++)
    if (value != NULL ? g_pattern_match_simple (patterns[i], value) : *patterns[i] == '\0')
      return TRUE;
  return FALSE;
}

gboolean
cs_resource_has_trait (const CsResource *resource, const char *trait)
{
  const char *text = cs_resource_get_trait (resource, trait);
  g_auto (GStrv) terms = NULL;

  if (text == NULL || strchr (text, ';') == NULL)
    return text != NULL && holds (resource, text);
  terms = g_strsplit (text, ";", -1);
  for (guint i = 0; terms[i] != NULL; i++)
    if (!holds (resource, terms[i]))
      return FALSE;
  return TRUE;
}

/* Returns the value of the property that @trait names, or NULL. */
const char *
cs_resource_get_trait_value (const CsResource *resource, const char *trait)
{
  const char *text = cs_resource_get_trait (resource, trait);

  return text != NULL ? look_up (resource, text, strlen (text)) : NULL;
}

/* Replaces *@value if it is the former name of a choice of the private @property. @type is nullable. */
gboolean
cs_traits_rename_choice (CsResourceType *type, const char *property, GVariant **value)
{
  const char *text =
    type != NULL && type->traits != NULL ? g_hash_table_lookup (type->traits, CS_TRAIT_RENAMED_CHOICE) : NULL;
  const ClusterPropertySpec *spec = text != NULL ? cs_resource_type_find_spec (type, property) : NULL;
  g_auto (GStrv) names = spec != NULL && spec->choices != NULL ? g_strsplit (text, ":", 2) : NULL;
  g_autofree char *present = NULL;

  if (names == NULL || g_strv_length (names) != 2 || !g_variant_is_of_type (*value, G_VARIANT_TYPE_STRING)
      || g_ascii_strcasecmp (g_variant_get_string (*value, NULL), names[0]) != 0)
    return FALSE;
  present = cluster_spelling_find_choice (spec->choices, names[1]);
  if (present == NULL)
    return FALSE;
  g_variant_unref (*value);
  *value = g_variant_ref_sink (g_variant_new_string (present));
  return TRUE;
}
