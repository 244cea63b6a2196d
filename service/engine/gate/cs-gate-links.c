/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-error.h"
#include "cs-engine-state.h"
#include "cs-gate-private.h"
#include "cs-group-links.h"
#include "cs-limits.h"
#include "cs-object-keys.h"
#include "cs-phrase.h"

/* The rules for dependencies between groups. They hold for every source of a change. */

typedef struct
{
  CsGate *gate;
  GHashTable *acyclic; /* set of the ids from which no cycle can be reached */
  GPtrArray *path;     /* the ids that lead to the group being visited */
  GHashTable *on_path; /* the same as a set */
} Check;

static GVariant *
get_value (CsGate *gate, const char *id, const char *property, const char *type)
{
  g_autofree char *key = cs_engine_key (CS_OBJECT_GROUP, id, property);
  GVariant *value = cs_overlay_lookup (gate->after, key);

  return value != NULL && g_variant_is_of_type (value, G_VARIANT_TYPE (type)) ? value : NULL;
}

/* Returns: (nullable): the name that the group has after the change */
static const char *
get_name (CsGate *gate, const char *id)
{
  GVariant *name = get_value (gate, id, "Name", "s");

  return name != NULL ? g_variant_get_string (name, NULL) : NULL;
}

static gboolean
refuse_cycle (Check *check, const char *id)
{
  g_autoptr (GString) path = g_string_new (NULL);
  guint first = 0;

  g_ptr_array_find_with_equal_func (check->path, id, g_str_equal, &first);
  for (guint i = first; i < check->path->len; i++)
    g_string_append_printf (path, "“%s” → ", get_name (check->gate, check->path->pdata[i]));
  g_string_append_printf (path, "“%s”", get_name (check->gate, id));
  g_set_error (&check->gate->error, CLUSTER_ERROR, CLUSTER_ERROR_DEPENDENCY_CYCLE,
               _ ("The groups would depend on each other in a cycle: %s"), path->str);
  return FALSE;
}

static gboolean
check_acyclic (Check *check, const char *id)
{
  GVariant *links = get_value (check->gate, id, "DependsOn", "a{ss}");
  g_autofree char *copy = NULL;

  if (links == NULL || get_name (check->gate, id) == NULL || g_hash_table_contains (check->acyclic, id))
    return TRUE;
  if (g_hash_table_contains (check->on_path, id))
    return refuse_cycle (check, id);
  copy = g_strdup (id);
  g_ptr_array_add (check->path, copy);
  g_hash_table_add (check->on_path, copy);
  for (gsize i = 0; i < g_variant_n_children (links) && check->gate->error == NULL; i++)
    {
      g_autofree char *provider = NULL;

      g_variant_get_child (links, i, "{s&s}", &provider, NULL);
      check_acyclic (check, provider);
    }
  g_hash_table_remove (check->on_path, copy);
  g_ptr_array_remove_index (check->path, check->path->len - 1);
  g_hash_table_add (check->acyclic, g_steal_pointer (&copy));
  return check->gate->error == NULL;
}

static gboolean
is_promotable (CsGate *gate, const char *id)
{
  GVariant *count = get_value (gate, id, "PrimaryCount", "u");

  return count != NULL && g_variant_get_uint32 (count) > 0;
}

static gboolean
check_placement_flags (CsGate *gate, const char *id, CsLinkFlags flags)
{
  GVariant *is_clone = get_value (gate, id, "Clone", "b");

  if ((flags & CS_LINK_FOLLOW_ONLY) && (!(flags & CS_LINK_SAME_NODE) || !(flags & CS_LINK_PRIMARY)))
    g_set_error_literal (&gate->error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT,
                         _ ("A follow-only dependency must also be same-node and primary"));
  else if ((flags & CS_LINK_PREFER_NODE) && (flags & CS_LINK_SAME_NODE))
    g_set_error_literal (&gate->error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT,
                         _ ("A dependency cannot be both prefer-node and same-node"));
  else if ((flags & CS_LINK_PREFER_NODE) && is_clone != NULL && g_variant_get_boolean (is_clone))
    g_set_error (&gate->error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT,
                 _ ("Group “%s” cannot be a clone and have a prefer-node dependency"), get_name (gate, id));
  return gate->error == NULL;
}

static gboolean
check_link (CsGate *gate, const char *id, const char *provider, const char *words)
{
  const char *name = get_name (gate, provider);
  CsLinkFlags flags;

  if (name == NULL)
    {
      g_set_error (&gate->error, CLUSTER_ERROR, CLUSTER_ERROR_NOT_FOUND, _ ("There is no %s with the ID “%s”"),
                   cs_path_kind_to_string (CS_OBJECT_GROUP), provider);
      return FALSE;
    }
  if (!cs_link_flags_parse (words, &flags, &gate->error) || !check_placement_flags (gate, id, flags))
    return FALSE;
  if ((flags & CS_LINK_PRIMARY) && !is_promotable (gate, provider))
    g_set_error (&gate->error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT,
                 _ ("Group “%s” cannot depend on the primary of group “%s”, which is not a clone with primaries"),
                 get_name (gate, id), name);
  else if ((flags & CS_LINK_FOR_PRIMARY) && !is_promotable (gate, id))
    g_set_error (&gate->error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT,
                 _ ("Group “%s” cannot have a dependency for its primary, because it is not a clone with primaries"),
                 get_name (gate, id));
  return gate->error == NULL;
}

static gboolean
check_links (CsGate *gate, const char *id)
{
  GVariant *links = get_value (gate, id, "DependsOn", "a{ss}");
  g_autoptr (GHashTable) seen = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  const char *provider, *words;
  GVariantIter iter;

  if (links == NULL || get_name (gate, id) == NULL)
    return TRUE;
  if (g_variant_iter_init (&iter, links) > CS_LIMIT_PROVIDERS)
    g_set_error (&gate->error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT,
                 _ ("A group can depend on at most %d groups"), CS_LIMIT_PROVIDERS);
  while (gate->error == NULL && g_variant_iter_next (&iter, "{&s&s}", &provider, &words))
    if (check_link (gate, id, provider, words) && !g_hash_table_add (seen, g_strdup (provider)))
      g_set_error (&gate->error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT, _ ("Group “%s” is listed twice"),
                   get_name (gate, provider));
  return gate->error == NULL;
}

static gboolean
check_written_cb (const char *key, GVariant *value, guint64 revision, gpointer user_data)
{
  Check *check = user_data;
  CsKey parts;

  if (!cs_key_parse (key, &parts) || !cs_key_is (&parts, CS_OBJECT_GROUP, "DependsOn")
      || (check_links (check->gate, parts.id) && check_acyclic (check, parts.id)))
    return TRUE;
  check->gate->key = g_strdup (key);
  return FALSE;
}

static gboolean
check_deleted_cb (const char *key, GVariant *value, guint64 revision, gpointer user_data)
{
  CsGate *gate = user_data;
  CsModel *model = gate->engine->model;
  const GPtrArray *dependents;
  CsGroup *group;
  CsKey parts;

  if (!cs_key_parse (key, &parts) || !cs_key_is (&parts, CS_OBJECT_GROUP, "Name")
      || (group = cs_model_get_group (model, parts.id)) == NULL)
    return TRUE;
  dependents = cs_group_links_get_dependent_ids (model, group);
  for (guint i = 0; i < dependents->len; i++)
    {
      GVariant *links = get_value (gate, dependents->pdata[i], "DependsOn", "a{ss}");
      const char *name = get_name (gate, dependents->pdata[i]), *words;

      if (links == NULL || name == NULL || !g_variant_lookup (links, group->id, "&s", &words))
        continue;
      gate->key = cs_engine_key (CS_OBJECT_GROUP, dependents->pdata[i], "DependsOn");
      g_set_error (
        &gate->error, CLUSTER_ERROR, CLUSTER_ERROR_NOT_EMPTY,
        _ (
          "Cannot delete group “%s”: group “%s” depends on it. Remove the dependency first: cluster group undepend %s %s"),
        cs_group_get_name (group), name, CS_WORD (name), CS_WORD (cs_group_get_name (group)));
      return FALSE;
    }
  return TRUE;
}

/* The dependencies must remain valid when a group becomes a clone or loses its primaries. */
static gboolean
check_primaries_cb (const char *key, GVariant *value, guint64 revision, gpointer user_data)
{
  CsGate *gate = user_data;
  const GPtrArray *dependents;
  CsGroup *group;
  CsKey parts;

  if (!cs_key_parse (key, &parts)
      || (!cs_key_is (&parts, CS_OBJECT_GROUP, "PrimaryCount") && !cs_key_is (&parts, CS_OBJECT_GROUP, "Clone"))
      || (group = cs_model_get_group (gate->engine->model, parts.id)) == NULL)
    return TRUE;
  dependents = cs_group_links_get_dependent_ids (gate->engine->model, group);
  for (guint i = 0; i <= dependents->len && gate->error == NULL; i++)
    if (!check_links (gate, i < dependents->len ? dependents->pdata[i] : group->id))
      gate->key = g_strdup (key);
  return gate->error == NULL;
}

/* Checks the dependencies that the change writes, and those on the groups that it deletes. */
gboolean
cs_gate_check_links (CsGate *gate)
{
  g_autoptr (GHashTable) acyclic = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  g_autoptr (GHashTable) on_path = g_hash_table_new (g_str_hash, g_str_equal);
  g_autoptr (GPtrArray) path = g_ptr_array_new ();
  Check check = { gate, acyclic, path, on_path };

  cs_tree_visit (gate->after->written, "/groups/", check_written_cb, &check);
  if (gate->error == NULL)
    cs_tree_visit (gate->after->deleted, "/groups/", check_deleted_cb, gate);
  if (gate->error == NULL)
    cs_tree_visit (gate->after->written, "/groups/", check_primaries_cb, gate);
  if (gate->error == NULL)
    cs_tree_visit (gate->after->deleted, "/groups/", check_primaries_cb, gate);
  return gate->error == NULL;
}
