/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-error.h"
#include "cs-clone.h"
#include "cs-engine-state.h"
#include "cs-expression.h"
#include "cs-gate-private.h"
#include "cs-instances.h"
#include "cs-limits.h"
#include "cs-object-keys.h"
#include "cs-phrase.h"
#include "cs-probe-state.h"
#include "cs-remains.h"
#include "cs-runtime.h"
#include "cs-traits.h"

/* The rules for the settings of clones and of their resources. They apply to every kind of change. */

static gboolean G_GNUC_PRINTF (6, 7)
  refuse (CsGate *gate, int code, CsObjectKind kind, const char *id, const char *property, const char *format, ...)
{
  va_list arguments;

  va_start (arguments, format);
  gate->error = g_error_new_valist (CLUSTER_ERROR, code, format, arguments);
  va_end (arguments);
  gate->key = cs_engine_key (kind, id, property);
  return FALSE;
}

/* Returns the value after the change, or the default. */
static GVariant *
get (const CsGate *gate, CsObjectKind kind, const char *id, guint property)
{
  const CsPropertyTable *table = cs_model_get_table (gate->engine->model, kind);
  g_autofree char *key = cs_engine_key (kind, id, table->specs[property].name);
  GVariant *value = cs_overlay_lookup (gate->after, key);

  return value != NULL && g_variant_is_of_type (value, G_VARIANT_TYPE (table->specs[property].type))
           ? value
           : table->defaults[property];
}

static const char *
get_text (const CsGate *gate, CsObjectKind kind, const char *id, guint property)
{
  return g_variant_get_string (get (gate, kind, id, property), NULL);
}

static gboolean
is_clone (const CsGate *gate, const char *group)
{
  return g_variant_get_boolean (get (gate, CS_OBJECT_GROUP, group, CS_GROUP_CLONE));
}

static guint
get_primary_count (const CsGate *gate, const char *group)
{
  return g_variant_get_uint32 (get (gate, CS_OBJECT_GROUP, group, CS_GROUP_PRIMARY_COUNT));
}

static gboolean
is_primary_only (const CsGate *gate, const char *id)
{
  return g_variant_get_boolean (get (gate, CS_OBJECT_RESOURCE, id, CS_RESOURCE_PRIMARY_ONLY));
}

static gboolean
is_at_rest (const CsGate *gate, CsResource *resource)
{
  return !cs_probe_is_desired (resource) && cs_remains_are_none (gate->engine, resource);
}

/* A change that replaces the parts of a group would lose track of what runs in them. */
static gboolean
check_restructuring (CsGate *gate, CsTransaction *change, CsGroup *group)
{
  guint before = cs_properties_get_uint (&group->properties, CS_GROUP_PRIMARY_COUNT),
        after = get_primary_count (gate, group->id);
  gboolean is_converted = cs_group_is_clone (group) != is_clone (gate, group->id);
  g_autofree char *desired_key = cs_engine_key (CS_OBJECT_GROUP, group->id, "Asked");
  guint64 revision = 0;

  if (!is_converted && (after == before || (after > before && before > 0)))
    return TRUE;
  for (guint i = 0; i < group->resources->len; i++)
    if (!is_at_rest (gate, group->resources->pdata[i]))
      return refuse (
        gate, CLUSTER_ERROR_INVALID_STATE, CS_OBJECT_GROUP, group->id, is_converted ? "Clone" : "PrimaryCount",
        _ ("%s cannot change while group “%s” is online. Take it offline first: cluster group offline %s"),
        is_converted ? "Clone" : "PrimaryCount", cs_group_get_name (group), CS_WORD (cs_group_get_name (group)));
  cs_tree_lookup (gate->after->base, desired_key, &revision);
  cs_transaction_add_condition (change, CS_CONDITION_REVISION, desired_key, NULL, revision);
  cs_runtime_clear_parts (change, gate->after->base, group->id);
  return TRUE;
}

static gboolean
check_group (CsGate *gate, CsTransaction *change, const char *id)
{
  guint instances = g_variant_get_uint32 (get (gate, CS_OBJECT_GROUP, id, CS_GROUP_INSTANCE_COUNT)),
        primaries = get_primary_count (gate, id);
  const char *name = get_text (gate, CS_OBJECT_GROUP, id, CS_GROUP_NAME),
             *property = primaries > 0 ? "PrimaryCount" : "InstanceCount";
  CsGroup *group = cs_model_get_group (gate->engine->model, id);

  if (*name == '\0')
    return TRUE;
  if (!is_clone (gate, id) && instances + primaries > 0)
    return refuse (gate, CLUSTER_ERROR_INVALID_ARGUMENT, CS_OBJECT_GROUP, id, property,
                   _ ("%s applies only to clones. Set Clone=yes for group “%s” as well"), property, name);
  if (instances > 0 && primaries > instances)
    return refuse (gate, CLUSTER_ERROR_INVALID_ARGUMENT, CS_OBJECT_GROUP, id, property,
                   _ ("Group “%s” cannot have more primaries (%u) than instances (%u)"), name, primaries, instances);
  return group == NULL || check_restructuring (gate, change, group);
}

static gboolean
check_providers (CsGate *gate, const char *id, const char *name)
{
  g_autoptr (CsExpression) expression =
    cs_expression_parse (get_text (gate, CS_OBJECT_RESOURCE, id, CS_RESOURCE_DEPENDENCY_EXPRESSION), NULL);
  g_autoptr (GPtrArray) providers = expression != NULL ? cs_expression_get_ids (expression) : NULL;

  for (guint i = 0; providers != NULL && i < providers->len; i++)
    if (is_primary_only (gate, providers->pdata[i]))
      return refuse (
        gate, CLUSTER_ERROR_INVALID_ARGUMENT, CS_OBJECT_RESOURCE, id, "DependencyExpression",
        _ ("“%s” runs on every instance, so it cannot depend on “%s”, which runs only on a primary (PrimaryOnly)"),
        name, get_text (gate, CS_OBJECT_RESOURCE, providers->pdata[i], CS_RESOURCE_NAME));
  return TRUE;
}

static gboolean
changes_parts (const CsGate *gate, const CsResource *resource, const char *group)
{
  if (resource->group == NULL || (!cs_resource_is_cloned (resource) && !is_clone (gate, group)))
    return FALSE;
  return !g_str_equal (resource->group->id, group)
         || is_primary_only (gate, resource->id)
              != cs_properties_get_boolean (&resource->properties, CS_RESOURCE_PRIMARY_ONLY)
         || !g_variant_equal (get (gate, CS_OBJECT_RESOURCE, resource->id, CS_RESOURCE_PROMOTABLE),
                              cs_properties_get (&resource->properties, CS_RESOURCE_PROMOTABLE));
}

static gboolean
check_resource (CsGate *gate, const char *id)
{
  const char *name = get_text (gate, CS_OBJECT_RESOURCE, id, CS_RESOURCE_NAME),
             *group = get_text (gate, CS_OBJECT_RESOURCE, id, CS_RESOURCE_GROUP);
  CsResource *resource = cs_model_get_resource (gate->engine->model, id);

  if (*name == '\0')
    return TRUE;
  if (is_primary_only (gate, id) && get_primary_count (gate, group) == 0)
    return refuse (gate, CLUSTER_ERROR_INVALID_ARGUMENT, CS_OBJECT_RESOURCE, id, "PrimaryOnly",
                   _ ("“%s” cannot be PrimaryOnly, because its group is not a clone with primaries"), name);
  if (resource != NULL && changes_parts (gate, resource, group) && !is_at_rest (gate, resource))
    return refuse (
      gate, CLUSTER_ERROR_INVALID_STATE, CS_OBJECT_RESOURCE, id, "Name",
      _ (
        "The place of “%s” in a clone cannot change while it is online. Take it offline first: cluster resource offline %s"),
      name, CS_WORD (name));
  return !is_clone (gate, group) || is_primary_only (gate, id) || check_providers (gate, id, name);
}

/* A running instance keeps writing its promotion score under the names that it was started with. */
static gboolean
check_resource_rename (CsGate *gate, CsResource *resource)
{
  const char *name = cs_resource_get_name (resource),
             *after = get_text (gate, CS_OBJECT_RESOURCE, resource->id, CS_RESOURCE_NAME);

  if (*after == '\0' || g_str_equal (after, name) || !cs_resource_is_promotable (resource)
      || is_at_rest (gate, resource))
    return TRUE;
  return refuse (
    gate, CLUSTER_ERROR_INVALID_STATE, CS_OBJECT_RESOURCE, resource->id, "Name",
    _ (
      "“%s” is promotable, so it cannot be renamed while it is online. Take it offline first: cluster group offline %s"),
    name, CS_WORD (cs_group_get_name (resource->group)));
}

static gboolean
check_node_rename (CsGate *gate, CsNode *node)
{
  const GPtrArray *clones = cs_model_get_clones (gate->engine->model);
  const char *name = cs_node_get_name (node), *after = get_text (gate, CS_OBJECT_NODE, node->id, CS_NODE_NAME);

  for (guint i = 0; *after != '\0' && !g_str_equal (after, name) && i < clones->len; i++)
    {
      CsGroup *clone = clones->pdata[i], *instance = cs_clone_get_instance (clone, node->id);

      if (!cs_group_is_promotable (clone) || instance == NULL
          || !g_str_equal (cs_properties_get_string (&instance->properties, CS_GROUP_OWNER), node->id))
        continue;
      for (guint j = 0; j < clone->resources->len; j++)
        if (!is_at_rest (gate, clone->resources->pdata[j]))
          return refuse (
            gate, CLUSTER_ERROR_INVALID_STATE, CS_OBJECT_NODE, node->id, "Name",
            _ ("Node “%s” runs an instance of “%s”, so it cannot be renamed. Drain it first: cluster node drain %s"),
            name, cs_group_get_name (clone), CS_WORD (name));
    }
  return TRUE;
}

static gboolean
check_rename (CsGate *gate, const CsKey *key)
{
  CsResource *resource = key->kind == CS_OBJECT_RESOURCE ? cs_model_get_resource (gate->engine->model, key->id) : NULL;
  CsNode *node = key->kind == CS_OBJECT_NODE ? cs_model_get_node (gate->engine->model, key->id) : NULL;

  return (resource == NULL || check_resource_rename (gate, resource))
         && (node == NULL || check_node_rename (gate, node));
}

typedef struct
{
  CsGate *gate;
  GTree *groups;    /* the ids of those to check */
  GTree *resources; /* likewise */
} Changed;

static void
add_resources (const Changed *changed, const GPtrArray *resources)
{
  for (guint i = 0; i < resources->len; i++)
    g_tree_insert (changed->resources, g_strdup (((CsResource *) resources->pdata[i])->id), NULL);
}

static gboolean
note_key_cb (const char *key, GVariant *value, guint64 revision, gpointer user_data)
{
  static const char *const of_groups[] = { "Clone", "InstanceCount", "PrimaryCount", NULL };
  static const char *const of_resources[] = { "Checkpoints", "DependencyExpression", "Group",
                                              "PrimaryOnly", "Promotable",           NULL };
  const Changed *changed = user_data;
  const CsResource *resource;
  const CsGroup *group;
  CsKey parts;

  if (!cs_key_parse (key, &parts) || parts.is_private)
    return TRUE;
  if (g_str_equal (parts.property, "Name") && changed->gate->error == NULL)
    check_rename (changed->gate, &parts);
  if (parts.kind == CS_OBJECT_GROUP && g_strv_contains (of_groups, parts.property))
    {
      g_tree_insert (changed->groups, g_strdup (parts.id), NULL);
      if ((group = cs_model_get_group (changed->gate->engine->model, parts.id)) != NULL)
        add_resources (changed, group->resources);
    }
  if (parts.kind == CS_OBJECT_RESOURCE && g_strv_contains (of_resources, parts.property))
    {
      g_tree_insert (changed->resources, g_strdup (parts.id), NULL);
      if ((resource = cs_model_get_resource (changed->gate->engine->model, parts.id)) != NULL
          && cs_resource_is_cloned (resource))
        add_resources (changed, resource->dependents);
    }
  return TRUE;
}

/* Every node keeps a copy of a cloned resource for each node. @added: the number that the change adds */
static gboolean
check_limit (CsGate *gate, int added)
{
  const GPtrArray *clones = cs_model_get_clones (gate->engine->model);
  gint64 count = added;

  for (guint i = 0; i < clones->len; i++)
    count += ((CsGroup *) clones->pdata[i])->resources->len;
  if (added > 0 && count > CS_LIMIT_CLONED_RESOURCES)
    g_set_error (&gate->error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT,
                 _ ("All clones together can have at most %d resources"), CS_LIMIT_CLONED_RESOURCES);
  return gate->error == NULL;
}

static int
compare_ids (gconstpointer a, gconstpointer b, gpointer user_data)
{
  return strcmp (a, b);
}

/* May add to @change what removes the owners of parts that it replaces. */
gboolean
cs_gate_check_clones (CsGate *gate, CsTransaction *change)
{
  g_autoptr (GTree) groups = g_tree_new_full (compare_ids, NULL, g_free, NULL),
                    resources = g_tree_new_full (compare_ids, NULL, g_free, NULL);
  Changed changed = { gate, groups, resources };
  int added = 0;

  cs_tree_visit (gate->after->written, "", note_key_cb, &changed);
  cs_tree_visit (gate->after->deleted, "", note_key_cb, &changed);
  if (gate->error != NULL)
    return FALSE;
  for (GTreeNode *at = g_tree_node_first (groups); at != NULL; at = g_tree_node_next (at))
    if (!check_group (gate, change, g_tree_node_key (at)))
      return FALSE;
  for (GTreeNode *at = g_tree_node_first (resources); at != NULL; at = g_tree_node_next (at))
    {
      const char *id = g_tree_node_key (at);
      const CsResource *resource = cs_model_get_resource (gate->engine->model, id);

      if (!check_resource (gate, id))
        return FALSE;
      added += is_clone (gate, get_text (gate, CS_OBJECT_RESOURCE, id, CS_RESOURCE_GROUP)) ? 1 : 0;
      added -= resource != NULL && cs_resource_is_cloned (resource) ? 1 : 0;
    }
  return check_limit (gate, added);
}
