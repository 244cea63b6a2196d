/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <string.h>

#include <glib/gi18n-lib.h>

#include "cluster-error.h"
#include "cluster-plain-value.h"
#include "cs-node-map.h"
#include "cs-schema.h"
#include "cs-text-private.h"

/* Gives the lines of a configuration file their meaning in this cluster: the declared types, and this cluster's node
 * numbers. */

typedef struct
{
  CsTextFile *file;
  CsTree *present;
  CsModel *model; /* (nullable) */
  CsNodeMap *map;
  CsTree *target;
  GError *error;
} Resolver;

/* Sets @error for a line of the file. Returns %FALSE. */
gboolean
cs_text_fail (guint line, GError **error, const char *format, ...)
{
  g_autofree char *what = NULL;
  va_list arguments;

  va_start (arguments, format);
  what = g_strdup_vprintf (format, arguments);
  va_end (arguments);
  g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT,
               _ ("Line %u of the configuration: %s. Nothing was changed"), line, what);
  return FALSE;
}

static char *
get_type_name (Resolver *self, const char *key, const CsKey *parts)
{
  g_autofree char *type_key = cs_key_sibling (key, parts, "Type");
  GVariant *text = cs_tree_lookup (self->file->texts, type_key, NULL);
  CsResource *resource = cs_model_get_resource (self->model, parts->id);
  g_autoptr (GVariant) value = NULL;

  if (text == NULL)
    return resource != NULL ? g_strdup (cs_resource_get_type_name (resource)) : NULL;
  value = g_variant_parse (G_VARIANT_TYPE_STRING, g_variant_get_string (text, NULL), NULL, NULL, NULL);
  return value != NULL ? g_variant_dup_string (value, NULL) : NULL;
}

static const ClusterPropertySpec *
find_declaration (Resolver *self, const char *key)
{
  g_autofree char *type_name = NULL;
  CsKey parts;

  if (self->model == NULL || !cs_key_parse (key, &parts))
    return NULL;
  if (parts.is_private && parts.kind == CS_OBJECT_RESOURCE)
    type_name = get_type_name (self, key, &parts);
  return cs_schema_find (self->model, &parts, type_name);
}

static gboolean
is_stored (Resolver *self, const char *key, GVariant *value)
{
  GVariant *stored = cs_tree_lookup (self->present, key, NULL);

  return stored != NULL && g_variant_equal (stored, value);
}

/* Names and descriptions mean the same in every Unicode normal form. Other strings may be paths, and do not. */
gboolean
cs_text_means_the_same (const char *key, GVariant *stored, GVariant *wanted)
{
  g_autofree char *first = NULL, *second = NULL;
  CsKey parts;

  if (g_variant_equal (stored, wanted))
    return TRUE;
  if (!cs_key_parse (key, &parts)
      || !(cs_key_is (&parts, parts.kind, "Name") || cs_key_is (&parts, parts.kind, "Description"))
      || !g_variant_is_of_type (stored, G_VARIANT_TYPE_STRING) || !g_variant_is_of_type (wanted, G_VARIANT_TYPE_STRING))
    return FALSE;
  first = g_utf8_normalize (g_variant_get_string (stored, NULL), -1, G_NORMALIZE_NFC);
  second = g_utf8_normalize (g_variant_get_string (wanted, NULL), -1, G_NORMALIZE_NFC);
  return g_strcmp0 (first, second) == 0;
}

static gboolean
parse_cb (const char *key, GVariant *source, guint64 line, gpointer user_data)
{
  Resolver *self = user_data;
  const ClusterPropertySpec *spec = find_declaration (self, key);
  const char *text = g_variant_get_string (source, NULL);
  GVariant *stored = cs_tree_lookup (self->present, key, NULL);
  g_autoptr (GError) cause = NULL;
  g_autoptr (GVariant) value = spec != NULL ? cluster_plain_value_parse_variant (spec->type, text, &cause)
                                            : g_variant_parse (NULL, text, NULL, NULL, &cause);
  g_autoptr (GVariant) meant = NULL;

  /* A boolean or a number may also be written as on the command line: yes, 30s. */
  if (value == NULL && spec != NULL && strchr ("buixt", *spec->type) != NULL)
    value = cluster_plain_value_parse (spec->name, spec->type, spec->unit, text, NULL);
  if (value == NULL && stored != NULL)
    {
      /* An export contains the invalid values that are stored, and must remain importable. */
      g_autoptr (GVariant) untyped = g_variant_parse (NULL, text, NULL, NULL, NULL);

      if (untyped != NULL && g_variant_equal (untyped, stored))
        value = g_steal_pointer (&untyped);
    }
  if (value == NULL)
    return cs_text_fail (line, &self->error, _ ("cannot parse the value of %s: %s"), key, cause->message);
  if (g_variant_get_size (value) > CS_TREE_VALUE_MAX)
    return cs_text_fail (line, &self->error, _ ("the value of %s has %zu bytes, and the limit is %d"), key,
                         g_variant_get_size (value), CS_TREE_VALUE_MAX);
  meant = stored != NULL && cs_text_means_the_same (key, stored, value) ? g_variant_ref (stored)
                                                                        : cs_property_spell (spec, value);
  cs_tree_set (self->file->wanted, key, meant, line);
  return TRUE;
}

/* Turns `Address = '192.0.2.7/24'` into Address and PrefixLength. */
static gboolean
split_address_cb (const char *key, GVariant *source, guint64 line, gpointer user_data)
{
  Resolver *self = user_data;
  GVariant *address = cs_tree_lookup (self->file->wanted, key, NULL), *length;
  g_autoptr (GHashTable) pair = NULL;
  g_autofree char *length_key = NULL;
  g_autoptr (GError) cause = NULL;
  CsKey parts;

  if (!g_str_has_suffix (key, "/private/Address") || !cs_key_parse (key, &parts) || is_stored (self, key, address))
    return TRUE;
  length_key = cs_key_sibling (key, &parts, "private/PrefixLength");
  if (find_declaration (self, length_key) == NULL)
    return TRUE;
  length = cs_tree_lookup (self->file->wanted, length_key, NULL);
  pair = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, (GDestroyNotify) g_variant_unref);
  g_hash_table_insert (pair, g_strdup ("Address"), g_variant_ref (address));
  if (length != NULL)
    g_hash_table_insert (pair, g_strdup ("PrefixLength"), g_variant_ref (length));
  if (!cluster_plain_value_split_address (pair, &cause))
    return cs_text_fail (line, &self->error, "%s", cause->message);
  if (length == NULL && g_hash_table_contains (pair, "PrefixLength"))
    cs_tree_set (self->file->wanted, length_key, g_hash_table_lookup (pair, "PrefixLength"), line);
  cs_tree_set (self->file->wanted, key, g_hash_table_lookup (pair, "Address"), line);
  return TRUE;
}

static gboolean
refuse_node (Resolver *self, guint line, const char *node)
{
  return cs_text_fail (
    line, &self->error,
    _ (
      "node “%s” is not in this cluster. Nodes are matched by name; use “cluster join” to add one and “cluster node rename” to rename one"),
    node);
}

static gboolean
map_cb (const char *source_key, GVariant *source, guint64 line, gpointer user_data)
{
  Resolver *self = user_data;
  g_autofree char *unknown = NULL;
  g_autofree char *key = cs_node_map_key (self->map, source_key, &unknown);
  g_autoptr (GVariant) value = key != NULL ? cs_node_map_value (self->map, key, source, &unknown) : NULL;
  CsKey parts;

  /* A plug map may name a node that has yet to join. The gate checks it as it does for SetProperties. */
  if (key == NULL || (unknown != NULL && !is_stored (self, key, source) && !g_str_has_prefix (key, "/fence-devices/")))
    return refuse_node (self, line, unknown);
  if (cs_tree_lookup (self->target, key, NULL) != NULL)
    return cs_text_fail (line, &self->error, _ ("%s is set twice"), key);
  /* Owner is the exception: it gives a new group its first node. */
  if (cs_key_is_internal (key) && !is_stored (self, key, source)
      && !(cs_key_parse (key, &parts) && cs_key_is (&parts, CS_OBJECT_GROUP, "Owner")))
    return cs_text_fail (line, &self->error, _ ("%s is maintained by the cluster service and cannot be imported"), key);
  cs_tree_set (self->target, key, unknown != NULL ? source : value, line);
  return TRUE;
}

static gboolean
map_tree (Resolver *self, CsTree **tree)
{
  self->target = cs_tree_new ();
  cs_tree_visit (*tree, "", map_cb, self);
  cs_tree_free (*tree);
  *tree = g_steal_pointer (&self->target);
  return self->error == NULL;
}

static void
map_scope (Resolver *self)
{
  g_autofree char *below = g_strconcat (self->file->scope, "/any", NULL);
  g_autofree char *unknown = NULL;
  g_autofree char *mapped = cs_node_map_key (self->map, below, &unknown);

  if (mapped == NULL)
    {
      refuse_node (self, 1, unknown);
      return;
    }
  g_free (self->file->scope);
  self->file->scope = g_path_get_dirname (mapped);
}

/**
 * cs_text_resolve:
 * @file: a file whose lines were read
 * @present: the tree as it is
 * @model: (nullable): declares the types; without it, values have the types that they are written with, and nodes are
 * not matched
 * @error: %CLUSTER_ERROR_INVALID_ARGUMENT, with the line
 *
 * Returns: whether @file->wanted could be filled
 */
gboolean
cs_text_resolve (CsTextFile *file, CsTree *present, CsModel *model, GError **error)
{
  g_autoptr (CsNodeMap) map = cs_node_map_new (present);
  Resolver self = { file, present, model, map, NULL, NULL };

  cs_tree_visit (file->texts, "", parse_cb, &self);
  if (self.error == NULL)
    cs_tree_visit (file->texts, "", split_address_cb, &self);
  if (self.error == NULL && model != NULL)
    {
      cs_node_map_add_tree (map, file->wanted);
      cs_node_map_add_tree (map, file->nodes);
      cs_node_map_add_numbers (map);
      if (map_tree (&self, &file->wanted) && map_tree (&self, &file->sections) && file->scope != NULL)
        map_scope (&self);
    }
  if (self.error == NULL)
    return TRUE;
  g_propagate_error (error, self.error);
  return FALSE;
}
