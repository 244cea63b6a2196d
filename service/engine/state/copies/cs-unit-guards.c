/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-clone.h"
#include "cs-dictionary.h"
#include "cs-engine-state.h"
#include "cs-group-links.h"
#include "cs-maintenance.h"
#include "cs-mount-order.h"
#include "cs-probe-state.h"
#include "cs-traits.h"
#include "cs-unit-guards.h"
#include "cs-volumes.h"

/* Which units this node must keep from starting outside the cluster. Source: docs/resource-types.md, "The start guard".
 */

static gboolean
has_run (CsResource *resource)
{
  return cs_probe_was_ever_started (resource) || resource->state == CS_RESOURCE_ONLINE;
}

static gboolean
is_on_every_node (CsResource *resource)
{
  return cs_resource_is_cloned (resource)
         && !cs_properties_get_boolean (&resource->properties, CS_RESOURCE_PRIMARY_ONLY);
}

/* An instance that belongs on every node, and needs nothing first, may start at boot. The cluster adopts it. */
static gboolean
is_exclusive (CsModel *model, CsResource *resource)
{
  CsGroup *group = resource->group;

  return !is_on_every_node (resource) || !cs_probe_is_desired (resource) || resource->expression != NULL
         || cs_group_links_get (model, group)->len > 0
         || cs_properties_get_uint (&group->properties, CS_GROUP_INSTANCE_COUNT) != 0
         || g_variant_n_children (cs_properties_get (&group->properties, CS_GROUP_PLACEMENT_RULES)) > 0;
}

/* A resource with PrimaryOnly has a part in each primary role. */
static gboolean
has_run_last_on (CsResource *resource, const char *node)
{
  const char *owner = cs_group_get_owner (resource->group);

  if (resource->definition == NULL && cs_resource_is_cloned (resource))
    {
      gboolean is_found = is_on_every_node (resource);

      for (guint i = 0; i < resource->parts->len && !is_found; i++)
        is_found = has_run_last_on (resource->parts->pdata[i], node);
      return is_found;
    }
  if (*owner == '\0')
    owner = cs_properties_get_string (&resource->group->properties, CS_GROUP_LAST_OWNER);
  return g_str_equal (owner, node);
}

/* The IDs under which @node can run @resource. */
static GVariant *
list_parts (CsResource *resource, const char *node)
{
  GVariantBuilder ids = G_VARIANT_BUILDER_INIT (G_VARIANT_TYPE_STRING_ARRAY);

  if (!cs_resource_is_cloned (resource))
    g_variant_builder_add (&ids, "s", resource->id);
  for (guint i = 0; i < resource->parts->len; i++)
    {
      const CsResource *part = resource->parts->pdata[i];

      if (!cs_resource_is_instance (part) || g_str_equal (part->group->node, node))
        g_variant_builder_add (&ids, "s", part->id);
    }
  return g_variant_builder_end (&ids);
}

static GVariant *
describe (CsModel *model, CsResource *resource, CsNode *here)
{
  GVariantBuilder entry = G_VARIANT_BUILDER_INIT (G_VARIANT_TYPE_VARDICT);
  GVariantBuilder properties = G_VARIANT_BUILDER_INIT (G_VARIANT_TYPE_VARDICT);
  g_auto (GStrv) storage = cs_unit_guards_list_storage (model, resource);
  gboolean may_own =
    cs_properties_get_boolean (&here->properties, CS_NODE_CAN_HOST) && cs_resource_allows_owner (resource, here->id);
  gboolean is_free =
    g_str_equal (cs_properties_get_string (&resource->properties, CS_RESOURCE_ON_STRAY_COPY), "ignore");
  gboolean is_by_hand = is_free || cs_resource_is_maintained (resource) || cs_group_is_held (resource->group);
  GHashTableIter iter;
  gpointer name, value;

  for (g_hash_table_iter_init (&iter, resource->private_properties); g_hash_table_iter_next (&iter, &name, &value);)
    cs_dictionary_add (&properties, name, value);
  cs_dictionary_add (&entry, "id", g_variant_new_string (resource->id));
  cs_dictionary_add (&entry, "unit", g_variant_new_string (cs_resource_get_trait_value (resource, CS_TRAIT_UNIT)));
  cs_dictionary_add (&entry, "group", g_variant_new_string (cs_group_get_name (resource->group)));
  cs_dictionary_add (&entry, "properties", g_variant_builder_end (&properties));
  cs_dictionary_add (&entry, "parts", list_parts (resource, here->id));
  cs_dictionary_add (&entry, "storage", g_variant_new_strv ((const char *const *) storage, -1));
  cs_dictionary_add (&entry, "may-own", g_variant_new_boolean (may_own));
  cs_dictionary_add (&entry, "on-every-node", g_variant_new_boolean (is_on_every_node (resource)));
  cs_dictionary_add (&entry, "exclusive",
                     g_variant_new_boolean (!is_free && (!may_own || is_exclusive (model, resource))));
  cs_dictionary_add (&entry, "free", g_variant_new_boolean (is_free));
  cs_dictionary_add (&entry, "ran-here", g_variant_new_boolean (has_run_last_on (resource, here->id)));
  cs_dictionary_add (&entry, "by-hand", g_variant_new_boolean (is_by_hand));
  return g_variant_builder_end (&entry);
}

static void
add_storage (CsModel *model, CsGroup *group, GHashTable *seen, GStrvBuilder *paths)
{
  const GArray *links;

  if (group == NULL || !g_hash_table_add (seen, group))
    return;
  for (guint i = 0; i < group->resources->len; i++)
    {
      g_autofree char *path = cs_mount_order_dup_path (group->resources->pdata[i]);
      g_auto (GStrv) directories = cs_volume_dup_directories (group->resources->pdata[i]);

      g_strv_builder_addv (paths, (const char **) directories);
      if (path != NULL)
        g_strv_builder_add (paths, path);
    }
  links = cs_group_links_get (model, group);
  for (guint i = 0; i < links->len; i++)
    if ((g_array_index (links, CsLink, i).flags & (CS_LINK_SAME_NODE | CS_LINK_OPTIONAL)) == CS_LINK_SAME_NODE)
      add_storage (model, cs_model_get_group (model, g_array_index (links, CsLink, i).provider), seen, paths);
}

/* Returns the input `resources` of the type verb `guard`, as a floating aa{sv}. */
GVariant *
cs_unit_guards_list (CsEngine *self)
{
  GVariantBuilder entries = G_VARIANT_BUILDER_INIT (G_VARIANT_TYPE ("aa{sv}"));
  g_autoptr (GPtrArray) types = cs_model_list (self->model, CS_OBJECT_RESOURCE_TYPE);
  CsNode *here = cs_model_get_node (self->model, cs_model_get_local_node_id (self->model));

  for (guint i = 0; here != NULL && i < types->len; i++)
    {
      const GPtrArray *resources = ((CsResourceType *) types->pdata[i])->resources;

      if (resources->len == 0 || cs_resource_get_trait (resources->pdata[0], CS_TRAIT_UNIT) == NULL)
        continue;
      for (guint j = 0; j < resources->len; j++)
        if (cs_unit_guards_apply (resources->pdata[j]))
          g_variant_builder_add_value (&entries, describe (self->model, resources->pdata[j], here));
    }
  return g_variant_builder_end (&entries);
}

/* Returns the directories of the volumes that this node may hold, as a floating `as`. */
GVariant *
cs_unit_guards_list_directories (CsEngine *self)
{
  GVariantBuilder all = G_VARIANT_BUILDER_INIT (G_VARIANT_TYPE_STRING_ARRAY);
  g_autoptr (GPtrArray) types = cs_model_list (self->model, CS_OBJECT_RESOURCE_TYPE);

  for (guint i = 0; i < types->len; i++)
    {
      const GPtrArray *resources = ((CsResourceType *) types->pdata[i])->resources;

      for (guint j = 0; j < resources->len && cs_resource_is_volume (resources->pdata[j]); j++)
        {
          g_auto (GStrv) directories = cs_volume_dup_directories (resources->pdata[j]);

          for (guint k = 0; directories[k] != NULL; k++)
            if (cs_resource_allows_owner (resources->pdata[j], cs_model_get_local_node_id (self->model)))
              g_variant_builder_add (&all, "s", directories[k]);
        }
    }
  return g_variant_builder_end (&all);
}

/* Returns the directories on which the cluster mounts storage where @resource runs. */
char **
cs_unit_guards_list_storage (CsModel *model, CsResource *resource)
{
  g_autoptr (GStrvBuilder) paths = g_strv_builder_new ();
  g_autoptr (GHashTable) seen = g_hash_table_new (NULL, NULL);

  add_storage (model, resource->group, seen, paths);
  return g_strv_builder_end (paths);
}

/* Until the cluster has run the unit of the defined @resource, nothing else may be bound to start it. */
gboolean
cs_unit_guards_apply (CsResource *resource)
{
  gboolean was_started;

  if (resource->group == NULL || cs_resource_get_definition (resource) != resource
      || cs_resource_get_trait_value (resource, CS_TRAIT_UNIT) == NULL)
    return FALSE;
  was_started = has_run (resource);
  for (guint i = 0; i < resource->parts->len; i++)
    was_started |= has_run (resource->parts->pdata[i]);
  return was_started;
}
