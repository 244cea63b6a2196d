/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <string.h>

#include <glib/gi18n-lib.h>

#include "cluster-error.h"
#include "cs-amount.h"
#include "cs-attributes.h"
#include "cs-limits.h"
#include "cs-outside-check.h"
#include "cs-path.h"
#include "cs-rule-syntax.h"
#include "cs-schema.h"
#include "cs-value.h"

/* Which keys may exist in the database, and which values each may have. */

/**
 * cs_schema_find:
 * @model: the model
 * @parts: a parsed key
 * @type_name: (nullable): the resource type, if the key belongs to a resource
 *
 * Returns: (transfer none) (nullable): the declaration of the property
 */
const ClusterPropertySpec *
cs_schema_find (CsModel *model, const CsKey *parts, const char *type_name)
{
  const CsPropertyTable *table = cs_model_get_table (model, parts->kind);
  CsResourceType *type;
  int at;

  if (parts->is_private)
    {
      type =
        parts->kind == CS_OBJECT_RESOURCE && type_name != NULL ? cs_model_get_type_by_name (model, type_name) : NULL;
      return type != NULL ? cs_resource_type_find_spec (type, parts->property) : NULL;
    }
  at = cs_property_table_find (table, parts->property);
  return at >= 0 ? &table->specs[at] : NULL;
}

/**
 * cs_schema_check_private:
 * @type: (nullable): the type of the resource; %NULL for other objects
 * @name: a private property
 * @value: its value
 * @error: %CLUSTER_ERROR_INVALID_NAME, %CLUSTER_ERROR_INVALID_ARGUMENT
 *
 * Any property is accepted if no module on this node declares the type's properties.
 *
 * Returns: whether the property may have the value
 */
gboolean
cs_schema_check_private (CsResourceType *type, const char *name, GVariant *value, GError **error)
{
  const ClusterPropertySpec *spec;

  if (*name == '\0' || strchr (name, '/') != NULL || strlen (name) > CLUSTER_RESOURCE_NAME_MAX
      || !g_utf8_validate (name, -1, NULL))
    {
      g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_NAME,
                   _ ("The name of a private property must be 1 to %d bytes long and must not contain “/”"),
                   CLUSTER_RESOURCE_NAME_MAX);
      return FALSE;
    }
  if (!cs_value_check (name, value, error))
    return FALSE;
  if (type == NULL || type->specs == NULL)
    return TRUE;
  spec = cs_resource_type_find_spec (type, name);
  if (spec != NULL)
    return cs_property_check (spec, value, error);
  g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT,
               _ ("Resource type “%s” has no property “%s”. To list its properties, run: cluster type show %s"),
               type->name, name, type->name);
  return FALSE;
}

/* Whether the private properties of @object (`/resources/ID`) stay within their limit. */
gboolean
cs_schema_check_private_size (CsOverlay *after, const char *object, GError **error)
{
  g_autoptr (GVariant) values = cs_overlay_get_private (after, object);
  const char *name;
  GVariantIter iter;
  GVariant *value;
  gsize size = 0;

  g_variant_iter_init (&iter, values);
  while (g_variant_iter_loop (&iter, "{&sv}", &name, &value))
    size += strlen (name) + g_variant_get_size (value);
  if (size <= CS_LIMIT_PRIVATE_BYTES)
    return TRUE;
  g_set_error (
    error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT,
    _ (
      "The private properties would have %zu bytes, and the limit is %d. Keep large data in a file and store its path"),
    size, CS_LIMIT_PRIVATE_BYTES);
  return FALSE;
}

static gboolean
refuse_unknown (CsModel *model, const CsKey *parts, GError **error)
{
  const CsPropertyTable *table = cs_model_get_table (model, parts->kind);
  const char *kind = cs_path_kind_to_string (parts->kind);

  for (guint i = 0; i < table->count; i++)
    {
      const char *known = table->specs[i].name;

      if (g_ascii_strncasecmp (known, parts->property, strlen (parts->property)) != 0)
        continue;
      g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT,
                   _ ("A %s has no property “%s”. The closest name is %s"), kind, parts->property, known);
      return FALSE;
    }
  g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT, _ ("A %s has no property “%s”"), kind,
               parts->property);
  return FALSE;
}

/* Checks the common properties that have a syntax of their own. @value has its declared type. */
static gboolean
check_contents (const CsKey *parts, GVariant *value, GError **error)
{
  if (cs_key_is (parts, CS_OBJECT_GROUP, "PlacementRules") || cs_key_is (parts, CS_OBJECT_GROUP, "PrimaryRules"))
    return cs_rule_check_list (value, error);
  if (cs_key_is (parts, CS_OBJECT_GROUP, "Demands") || cs_key_is (parts, CS_OBJECT_NODE, "Capacity"))
    return cs_amount_check_list (parts->property, value, error);
  if (cs_key_is (parts, CS_OBJECT_RESOURCE, "OutsideCheck"))
    return cs_outside_check_validate (g_variant_get_string (value, NULL), error);
  return !g_str_equal (parts->property, "Attributes") || cs_attribute_check_list (value, error);
}

/**
 * cs_schema_check:
 * @model: the model
 * @key: any key
 * @value: its value
 * @type_name: (nullable): the resource type, if the key belongs to a resource
 * @error: %CLUSTER_ERROR_INVALID_NAME, %CLUSTER_ERROR_INVALID_ARGUMENT
 *
 * Checks the name, type, range, size and nesting of one value.
 *
 * Returns: whether the key may have the value
 */
gboolean
cs_schema_check (CsModel *model, const char *key, GVariant *value, const char *type_name, GError **error)
{
  const ClusterPropertySpec *spec;
  CsKey parts;

  if (!cs_tree_key_check (key, error))
    return FALSE;
  if (!cs_key_parse (key, &parts))
    return g_str_has_prefix (key, "/checkpoints/") || cs_value_check (key, value, error);
  if (parts.is_private)
    return cs_schema_check_private (
      parts.kind == CS_OBJECT_RESOURCE && type_name != NULL ? cs_model_get_type_by_name (model, type_name) : NULL,
      parts.property, value, error);
  if (!cs_value_check (parts.property, value, error))
    return FALSE;
  spec = cs_schema_find (model, &parts, NULL);
  if (spec != NULL)
    return cs_property_check (spec, value, error) && check_contents (&parts, value, error);
  return cs_key_is_internal (key) || refuse_unknown (model, &parts, error);
}
