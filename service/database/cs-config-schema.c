/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <string.h>

#include "cluster-kind-table.h"
#include "cluster-spelling.h"
#include "cs-config-schema.h"
#include "cs-group-links.h"

/*
 * What formats 2 and 3 know beyond the property tables of the model. A new property needs nothing here, unless
 * it stores the ids of other objects.
 */

#define SECTION(id, noun, name, element, folder, position, flags)                                                      \
  [position] = { noun, CS_OBJECT_##id, "/" folder "/", CS_CONFIG_##flags },

const CsConfigKind cs_config_kinds[CS_N_OBJECT_KINDS] = { { "cluster", CS_OBJECT_CLUSTER, "/cluster",
                                                            CS_CONFIG_KEPT | CS_CONFIG_RENAMED },
                                                          CLUSTER_STORED_KINDS (SECTION) };

static const CsConfigReference references[] = {
  { CS_OBJECT_NODE, "FenceLevels", CS_OBJECT_FENCE_DEVICE },
  { CS_OBJECT_GROUP, "PreferredOwners", CS_OBJECT_NODE },
  { CS_OBJECT_GROUP, "DependsOn", CS_OBJECT_GROUP },
  { CS_OBJECT_RESOURCE, "Group", CS_OBJECT_GROUP },
  { CS_OBJECT_RESOURCE, "DependencyExpression", CS_OBJECT_RESOURCE, .is_expression = TRUE },
  { CS_OBJECT_RESOURCE, "PossibleOwners", CS_OBJECT_NODE, .is_set = TRUE },
};

/**
 * cs_config_kind_get:
 * @kind: a kind of object
 *
 * Returns: (nullable): its kind of section
 */
const CsConfigKind *
cs_config_kind_get (CsObjectKind kind)
{
  for (const CsConfigKind *row = cs_config_kinds; row->word != NULL; row++)
    if (row->kind == kind)
      return row;
  return NULL;
}

/**
 * cs_config_kind_build_key:
 * @self: a kind of section
 * @id: the id of an object; empty for the cluster
 * @property: (nullable): a path below the object
 *
 * Returns: (transfer full): the key of the property, or of the object
 */
char *
cs_config_kind_build_key (const CsConfigKind *self, const char *id, const char *property)
{
  return g_strconcat (self->folder, id, property != NULL ? "/" : "", property, NULL);
}

/**
 * cs_config_kind_get_fixed_name:
 * @self: a kind of section
 * @model: the model
 * @id: the id of an object
 *
 * Returns: (nullable): the name in its header, if that does not come from its property `Name`
 */
const char *
cs_config_kind_get_fixed_name (const CsConfigKind *self, CsModel *model, const char *id)
{
  CsNetwork *network = self->kind == CS_OBJECT_NETWORK ? cs_model_get_network (model, id) : NULL;
  CsNetworkInterface *interface = self->kind == CS_OBJECT_NETWORK_INTERFACE ? cs_model_get_interface (model, id) : NULL;

  if (network != NULL)
    return network->generated_name;
  if (interface != NULL)
    return interface->generated_name;
  return self->kind == CS_OBJECT_CLUSTER || self->kind == CS_OBJECT_RESOURCE_TYPE ? id : NULL;
}

/**
 * cs_config_has_property:
 * @source: a configuration
 * @kind: a kind of section
 * @spec: a common property of that kind
 *
 * Returns: whether the property has a line in format 2. State has none, and a node's addresses are set when it joins
 */
gboolean
cs_config_has_property (const CsConfigSource *source, const CsConfigKind *kind, const ClusterPropertySpec *spec)
{
  g_autofree char *key = cs_config_kind_build_key (kind, kind->kind == CS_OBJECT_CLUSTER ? "" : "0", spec->name);

  if (g_str_equal (spec->name, "Name"))
    return (kind->flags & CS_CONFIG_RENAMED) != 0;
  return !(kind->kind == CS_OBJECT_NODE && g_str_equal (spec->name, "Addresses"))
         && source->exported (key, source->user_data);
}

/**
 * cs_config_find_spec:
 * @specs: (nullable): a table of properties
 * @written: a name as the user wrote it
 *
 * Returns: (nullable): the property with exactly that name, or else the first that the name can mean
 */
const ClusterPropertySpec *
cs_config_find_spec (const ClusterPropertySpec *specs, const char *written)
{
  const ClusterPropertySpec *similar = NULL;

  for (const ClusterPropertySpec *spec = specs; spec != NULL && spec->name != NULL; spec++)
    {
      if (g_str_equal (spec->name, written))
        return spec;
      if (similar == NULL && cluster_spelling_is_property (spec->name, written))
        similar = spec;
    }
  return similar;
}

/**
 * cs_config_find_reference:
 * @kind: a kind of object
 * @property: one of its common properties
 *
 * Returns: (nullable): what the property refers to
 */
const CsConfigReference *
cs_config_find_reference (CsObjectKind kind, const char *property)
{
  for (guint i = 0; i < G_N_ELEMENTS (references); i++)
    if (references[i].kind == kind && g_str_equal (references[i].property, property))
      return &references[i];
  return NULL;
}

static GVariant *
translate_expression (CsObjectKind target,
                      const char *text,
                      CsConfigTranslate translate,
                      gpointer user_data,
                      GError **error)
{
  g_autoptr (CsExpression) expression = cs_expression_parse (text, error);

  if (expression == NULL)
    return NULL;
  for (guint i = 0; i < expression->clauses->len; i++)
    {
      GPtrArray *clause = expression->clauses->pdata[i];

      for (guint j = 0; j < clause->len; j++)
        {
          char *word = g_strdup (translate (target, clause->pdata[j], user_data, error));

          if (word == NULL)
            return NULL;
          g_free (clause->pdata[j]);
          clause->pdata[j] = word;
        }
    }
  return g_variant_ref_sink (g_variant_new_take_string (cs_expression_to_string (expression)));
}

/* An entry of DependsOn. Its words get their usual spelling, so that the spelling in a file changes nothing. */
static GVariant *
translate_link (CsObjectKind target, GVariant *entry, CsConfigTranslate translate, gpointer user_data, GError **error)
{
  const char *provider, *words;
  CsLinkFlags flags;

  g_variant_get (entry, "{&s&s}", &provider, &words);
  provider = translate (target, provider, user_data, error);
  if (provider == NULL || !cs_link_flags_parse (words, &flags, error))
    return NULL;
  return g_variant_ref_sink (g_variant_new ("{ss}", provider, cs_link_flags_to_string (flags)));
}

/**
 * cs_config_translate:
 * @reference: a property that refers to objects
 * @value: its value: a string, lists of strings, or the dictionary of DependsOn
 * @translate: (scope call): called for each id or name
 * @user_data: for @translate
 * @error: from @translate; %CLUSTER_ERROR_INVALID_ARGUMENT for a malformed expression
 *
 * Returns: (transfer full) (nullable): @value with each id or name replaced
 */
GVariant *
cs_config_translate (const CsConfigReference *reference,
                     GVariant *value,
                     CsConfigTranslate translate,
                     gpointer user_data,
                     GError **error)
{
  g_auto (GVariantBuilder) items = { 0 };

  if (reference->is_expression)
    return translate_expression (reference->target, g_variant_get_string (value, NULL), translate, user_data, error);
  if (g_variant_is_of_type (value, G_VARIANT_TYPE ("{ss}")))
    return translate_link (reference->target, value, translate, user_data, error);
  if (g_variant_is_of_type (value, G_VARIANT_TYPE_STRING))
    {
      const char *word = translate (reference->target, g_variant_get_string (value, NULL), user_data, error);

      return word != NULL ? g_variant_ref_sink (g_variant_new_string (word)) : NULL;
    }
  g_variant_builder_init (&items, g_variant_get_type (value));
  for (gsize i = 0; i < g_variant_n_children (value); i++)
    {
      g_autoptr (GVariant) item = g_variant_get_child_value (value, i);
      g_autoptr (GVariant) translated = cs_config_translate (reference, item, translate, user_data, error);

      if (translated == NULL)
        return NULL;
      g_variant_builder_add_value (&items, translated);
    }
  return g_variant_ref_sink (g_variant_builder_end (&items));
}

static int
compare_items (gconstpointer a, gconstpointer b)
{
  GVariant *first = *(GVariant *const *) a, *second = *(GVariant *const *) b;

  /* Both a string and an entry {ss} are serialized with the NUL-terminated key first. */
  return strcmp (g_variant_get_data (first), g_variant_get_data (second));
}

/**
 * cs_config_sort:
 * @value: an `as` or `a{ss}`
 *
 * Returns: (transfer full): @value sorted by item or by key
 */
GVariant *
cs_config_sort (GVariant *value)
{
  g_autoptr (GVariant) normal = g_variant_get_normal_form (value);
  g_autoptr (GPtrArray) items = g_ptr_array_new_with_free_func ((GDestroyNotify) g_variant_unref);

  for (gsize i = 0; i < g_variant_n_children (normal); i++)
    g_ptr_array_add (items, g_variant_get_child_value (normal, i));
  g_ptr_array_sort (items, compare_items);
  return g_variant_ref_sink (
    g_variant_new_array (g_variant_type_element (g_variant_get_type (value)), (GVariant **) items->pdata, items->len));
}

/**
 * cs_config_is_default:
 * @spec: (nullable): a property
 * @value: a value
 *
 * Returns: whether @value is the default of the property
 */
gboolean
cs_config_is_default (const ClusterPropertySpec *spec, GVariant *value)
{
  g_autoptr (GVariant) fallback = NULL;

  if (spec != NULL && spec->fallback != NULL && (spec->flags & CLUSTER_PROPERTY_REQUIRED) == 0)
    fallback = g_variant_parse (G_VARIANT_TYPE (spec->type), spec->fallback, NULL, NULL, NULL);
  return fallback != NULL && g_variant_equal (fallback, value);
}

/**
 * cs_config_means_unset:
 * @spec: (nullable): a property
 * @value: a value
 *
 * A value that a user has set can act differently from the same value as a default. Format 3 therefore keeps all but
 * empty ones.
 *
 * Returns: whether @value is neither exported nor stored
 */
gboolean
cs_config_means_unset (const ClusterPropertySpec *spec, GVariant *value)
{
  if (!cs_config_is_default (spec, value))
    return FALSE;
  return g_variant_is_of_type (value, G_VARIANT_TYPE_STRING) ? *g_variant_get_string (value, NULL) == '\0'
                                                             : g_variant_get_size (value) == 0;
}
