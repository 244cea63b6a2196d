/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-clone.h"
#include "cs-freeze-promise.h"
#include "cs-traits.h"
#include "cs-volumes.h"

/* Derives from the configuration which resources are frozen before a successor starts. */

static gboolean
can_freeze (const CsResource *resource)
{
  return cs_resource_has_trait (resource, CS_TRAIT_FREEZE_WHEN_ISOLATED)
         && !cs_resource_has_trait (resource, CS_TRAIT_SERVES_IN_KERNEL);
}

/* Whether a monitor could freeze a resource of @type (nullable) with these private @properties. */
gboolean
cs_freeze_is_possible (CsResourceType *type, GVariant *properties)
{
  g_autoptr (GHashTable) values =
    g_hash_table_new_full (g_str_hash, g_str_equal, g_free, (GDestroyNotify) g_variant_unref);
  GVariantIter iter;
  GVariant *value;
  char *name;

  g_variant_iter_init (&iter, properties);
  while (g_variant_iter_next (&iter, "{sv}", &name, &value))
    g_hash_table_insert (values, name, value);
  return can_freeze (&(CsResource){ .type = type, .private_properties = values });
}

/* Whether a new resource of @group with these @common properties is a server on a volume, and gets `auto`. */
gboolean
cs_freeze_is_default (const CsGroup *group, const CsResourceType *type, GVariant *common)
{
  gboolean is_primary_only = FALSE;

  g_variant_lookup (common, "PrimaryOnly", "b", &is_primary_only);
  return is_primary_only && !g_variant_lookup (common, "SafeWithoutFencing", "&s", NULL) && cs_group_has_volume (group)
         && type->traits != NULL && g_hash_table_contains (type->traits, CS_TRAIT_FREEZE_WHEN_ISOLATED);
}

/* Whether @resource gets `auto` when its group gets a volume. */
gboolean
cs_freeze_is_default_on_volume (const CsResource *resource)
{
  GVariant *setting = resource->properties.values[CS_RESOURCE_SAFE_WITHOUT_FENCING];

  return can_freeze (resource) && (setting == NULL || g_str_equal (g_variant_get_string (setting, NULL), "auto"));
}

/* Whether the resource serves clients as a part of its clone's primary, and its monitor can freeze it. */
gboolean
cs_freeze_is_server (CsResource *definition)
{
  return can_freeze (definition)
         && (cs_resource_is_promotable (definition)
             || cs_properties_get_boolean (&definition->properties, CS_RESOURCE_PRIMARY_ONLY));
}

/* With `yes`, the administrator accepts that the server runs beside its successor. */
static gboolean
is_awaited (CsResource *definition)
{
  return g_str_equal (cs_properties_get_string (&definition->properties, CS_RESOURCE_SAFE_WITHOUT_FENCING), "auto")
         && cs_freeze_is_server (definition);
}

/* Whether the resource needs no fencing only because it is frozen, while a replicated volume protects its data. */
gboolean
cs_freeze_makes_safe (CsResource *definition)
{
  return is_awaited (definition) && cs_resource_get_trait (definition, CS_TRAIT_SAFE_WITHOUT_FENCING) == NULL
         && definition->group != NULL && cs_group_has_volume (definition->group);
}

static gboolean
has_resource (const CsGroup *clone, gboolean (*test) (CsResource *))
{
  for (guint i = 0; i < clone->resources->len; i++)
    if (test (clone->resources->pdata[i]))
      return TRUE;
  return FALSE;
}

/* Whether a successor waits for the time that the old primary's node has promised. */
gboolean
cs_freeze_is_awaited (const CsGroup *clone)
{
  return has_resource (clone, is_awaited);
}

/* Whether @clone needs fencing on a node that has made no promise. */
gboolean
cs_freeze_is_required (const CsGroup *clone)
{
  return has_resource (clone, cs_freeze_makes_safe);
}

/* Returns: (transfer none) (nullable): the promise of the node with the ID @node */
GVariant *
cs_freeze_get_promise (CsModel *model, const char *node)
{
  g_autofree char *key = g_strconcat ("/nodes/", node, "/" CS_FREEZE_PROMISE, NULL);
  GVariant *value = cs_tree_lookup (cs_model_get_tree (model), key, NULL);

  return value != NULL && g_variant_is_of_type (value, G_VARIANT_TYPE (CS_FREEZE_PROMISE_TYPE)) ? value : NULL;
}

/* Returns the milliseconds of @promise (nullable), or 0 if it does not cover @clone. */
guint
cs_freeze_read_promise (GVariant *promise, const CsGroup *clone)
{
  g_autofree const char **ids = NULL;
  guint ms = 0;

  if (promise != NULL)
    g_variant_get (promise, "(u^a&s)", &ms, &ids);
  return ids != NULL && g_strv_contains (ids, clone->id) ? ms : 0;
}
