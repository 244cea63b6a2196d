/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-bus-values.h"
#include "cs-dictionary.h"
#include "cs-secret.h"

/**
 * cs_bus_values_add_common:
 * @values: a table that is being filled
 * @properties: common properties of an object
 *
 * Adds every property that is not hidden, in the order of its table and without its secrets.
 */
void
cs_bus_values_add_common (CsBusTable         *values,
                          const CsProperties *properties)
{
  for (guint i = 0; i < properties->count; i++)
    if ((properties->specs[i].flags & CS_PROPERTY_HIDDEN) == 0)
      {
        g_autoptr(GVariant) shown = cs_secret_show_common (properties, i);

        cs_bus_table_add (values, properties->specs[i].name, shown);
      }
}

/**
 * cs_bus_values_add_private:
 * @values: a table that is being filled
 * @common: the common properties of the object, which mark secrets
 * @properties: private properties, name → value
 * @is_declared: whether a type declares them, and so may call some secret
 * @type: (nullable): that type; %NULL while no module offers it: then every value is kept back
 *
 * Adds PrivateProperties. Of a secret the value `true` says that it is set; nothing says what it is.
 */
void
cs_bus_values_add_private (CsBusTable     *values,
                           const CsProperties *common,
                           GHashTable     *properties,
                           gboolean        is_declared,
                           CsResourceType *type)
{
  g_autoptr(GList) names = g_list_sort (g_hash_table_get_keys (properties), (GCompareFunc) g_strcmp0);
  CsSecretRules rules = cs_secret_rules_of_object (common, is_declared);
  GVariantBuilder builder;

  g_variant_builder_init (&builder, G_VARIANT_TYPE_VARDICT);
  for (GList *l = names; l != NULL; l = l->next)
    {
      gboolean is_secret = is_declared && cs_resource_type_is_secret (type, l->data);
      g_autoptr(GVariant) shown = is_secret ? NULL : cs_secret_mask (&rules, l->data, g_hash_table_lookup (properties, l->data));

      cs_dictionary_add (&builder, l->data, shown != NULL ? shown : g_variant_new_boolean (TRUE));
    }
  cs_bus_table_add (values, "PrivateProperties", g_variant_builder_end (&builder));
}

static GVariant *
path_of (CsObjectKind  kind,
         const char   *id)
{
  g_autofree char *path = cs_path_build (kind, id);

  return g_variant_new_object_path (path);
}

static gboolean
has_paths (GVariant          *paths,
           CsObjectKind       kind,
           const char *const *ids,
           gsize              n_ids)
{
  if (g_variant_n_children (paths) != n_ids)
    return FALSE;
  for (gsize i = 0; i < n_ids; i++)
    {
      g_autoptr(GVariant) child = g_variant_get_child_value (paths, i);
      g_autofree char *path = cs_path_build (kind, ids[i]);

      if (!g_str_equal (g_variant_get_string (child, NULL), path))
        return FALSE;
    }
  return TRUE;
}

/**
 * cs_bus_values_add_path:
 * @values: a table that is being filled
 * @name: name of an `o`
 * @kind: kind of the object
 * @id: (nullable): its id; %NULL or empty: `/`, there is none
 *
 * Adds one reference to an object.
 */
void
cs_bus_values_add_path (CsBusTable   *values,
                        const char   *name,
                        CsObjectKind  kind,
                        const char   *id)
{
  g_autofree char *path = id != NULL && id[0] != '\0' ? cs_path_build (kind, id) : g_strdup ("/");
  GVariant *before = cs_bus_table_peek (values);
  gboolean is_same = before != NULL && g_str_equal (g_variant_get_string (before, NULL), path);

  cs_bus_table_add (values, name, is_same ? before : g_variant_new_object_path (path));
}

/**
 * cs_bus_values_add_paths:
 * @values: a table that is being filled
 * @name: name of an `ao`
 * @kind: kind of the objects
 * @ids: (nullable): their ids
 * @n_ids: how many, or -1 when @ids is ended by %NULL
 *
 * Adds references to objects.
 */
void
cs_bus_values_add_paths (CsBusTable        *values,
                         const char        *name,
                         CsObjectKind       kind,
                         const char *const *ids,
                         gssize             n_ids)
{
  GVariant *before = cs_bus_table_peek (values);
  GVariantBuilder paths;

  if (n_ids < 0 || ids == NULL)
    n_ids = ids != NULL ? g_strv_length ((char **) ids) : 0;
  if (before != NULL && has_paths (before, kind, ids, n_ids))
    {
      cs_bus_table_add (values, name, before);
      return;
    }
  g_variant_builder_init (&paths, G_VARIANT_TYPE_OBJECT_PATH_ARRAY);
  for (gssize i = 0; i < n_ids; i++)
    g_variant_builder_add_value (&paths, path_of (kind, ids[i]));
  cs_bus_table_add (values, name, g_variant_builder_end (&paths));
}

/**
 * cs_bus_values_new_string:
 * @text: (nullable): %NULL: empty
 *
 * Returns: (transfer floating): @text; what is not UTF-8 (a module's message) is made so, or the message could not be sent
 */
GVariant *
cs_bus_values_new_string (const char *text)
{
  return g_variant_new_take_string (g_utf8_make_valid (text != NULL ? text : "", -1));
}

/**
 * cs_bus_values_add_string:
 * @values: a table that is being filled
 * @name: name of an `s`
 * @text: (nullable): the value; %NULL: empty
 *
 * Adds a string, as cs_bus_values_new_string() makes it.
 */
void
cs_bus_values_add_string (CsBusTable *values,
                          const char *name,
                          const char *text)
{
  GVariant *before = cs_bus_table_peek (values);
  gboolean is_same = before != NULL && g_str_equal (g_variant_get_string (before, NULL), text != NULL ? text : "");

  cs_bus_table_add (values, name, is_same ? before : cs_bus_values_new_string (text));
}

static GVariant *
new_reason_parts (const CsWhy *why,
                  gboolean     cannot_stop)
{
  GVariantBuilder builder;

  g_variant_builder_init (&builder, G_VARIANT_TYPE_VARDICT);
  if (why != NULL)
    cs_dictionary_add (&builder, "cause", cs_bus_values_new_string (why->cause));
  if (why != NULL && why->remedy != NULL)
    {
      cs_dictionary_add (&builder, "remedy", cs_bus_values_new_string (why->remedy));
      cs_dictionary_add (&builder, "external", g_variant_new_boolean (why->is_external));
    }
  if (cannot_stop)
    cs_dictionary_add (&builder, "cannot-stop", g_variant_new_boolean (TRUE));
  return g_variant_builder_end (&builder);
}

/* Adds Reason and ReasonParts. @why is nullable. */
void
cs_bus_values_add_reason (CsBusTable  *values,
                          const CsWhy *why,
                          gboolean     cannot_stop)
{
  GVariant *before;

  cs_bus_values_add_string (values, "Reason", cs_why_get_text (why));
  before = cs_bus_table_peek (values);
  if (why == NULL && !cannot_stop && before != NULL && g_variant_n_children (before) == 0)
    cs_bus_table_add (values, "ReasonParts", before);
  else
    cs_bus_table_add (values, "ReasonParts", new_reason_parts (why, cannot_stop));
}

static GVariant *
new_times (guint  count,
           gint64 last_us)
{
  GVariantBuilder builder;

  g_variant_builder_init (&builder, G_VARIANT_TYPE_VARDICT);
  cs_dictionary_add (&builder, "count", g_variant_new_uint32 (count));
  cs_dictionary_add (&builder, "last", g_variant_new_uint64 (last_us));
  return g_variant_builder_end (&builder);
}

static guint
get_count (GVariant *times)
{
  g_autoptr(GVariant) count = g_variant_lookup_value (times, "count", NULL);

  return g_variant_get_uint32 (count);
}

/**
 * cs_bus_values_add_times:
 * @values: a table that is being filled
 * @name: name of an `a{sv}`
 * @times_us: (element-type gint64): when something happened, oldest first
 *
 * Adds `count` and `last` of them.
 */
void
cs_bus_values_add_times (CsBusTable *values,
                         const char *name,
                         GArray     *times_us)
{
  GVariant *before = cs_bus_table_peek (values);
  gint64 last_us = times_us->len > 0 ? g_array_index (times_us, gint64, times_us->len - 1) : 0;
  gboolean is_same = times_us->len == 0 && before != NULL && get_count (before) == 0;

  cs_bus_table_add (values, name, is_same ? before : new_times (times_us->len, last_us));
}
