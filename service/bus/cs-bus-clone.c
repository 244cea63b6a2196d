/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-bus-clone.h"
#include "cs-bus-values.h"
#include "cs-clone.h"
#include "cs-dictionary.h"

/* The properties that show a clone node by node. They are empty for other groups. */

static void
open_entry (GVariantBuilder *entries,
            CsModel *model,
            const CsGroup *instance,
            const char *state,
            const char *role,
            const char *reason)
{
  g_variant_builder_open (entries, G_VARIANT_TYPE_VARDICT);
  cs_dictionary_add (entries, "node", g_variant_new_object_path (cs_model_get_node (model, instance->node)->path));
  cs_dictionary_add (entries, "state", g_variant_new_string (state));
  cs_dictionary_add (entries, "role", g_variant_new_string (role));
  cs_dictionary_add (entries, "reason", cs_bus_values_new_string (reason));
}

/* A resource that has just been added to the clone stays offline until it is asked for. */
static gboolean
is_online (const CsGroup *instance)
{
  guint online = 0;

  for (guint i = 0; i < instance->resources->len; i++)
    {
      const CsResource *resource = instance->resources->pdata[i];

      if (resource->state == CS_RESOURCE_ONLINE)
        online++;
      else if (!g_str_equal (cs_properties_get_string (&resource->properties, CS_RESOURCE_PERSISTENT_STATE), "offline"))
        return FALSE;
    }
  return online > 0 || instance->state == CS_GROUP_ONLINE;
}

void
cs_bus_clone_add_group (CsBusTable *values, CsModel *model, const CsGroup *group)
{
  g_autoptr (GPtrArray) online = g_ptr_array_new (), primaries = g_ptr_array_new ();
  GVariantBuilder entries;

  g_variant_builder_init (&entries, G_VARIANT_TYPE ("aa{sv}"));
  for (guint i = 0; cs_group_is_clone (group) && i < group->instances->len; i++)
    {
      CsGroup *instance = group->instances->pdata[i];
      const char *role = cs_clone_get_role (instance);
      int score;

      if (*cs_group_get_holder (instance) == '\0')
        continue;
      if (is_online (instance))
        g_ptr_array_add (online, instance->node);
      if (g_str_equal (role, "primary"))
        g_ptr_array_add (primaries, instance->node);
      open_entry (&entries, model, instance, cs_group_state_to_string (instance->state), role, instance->reason);
      if (cs_clone_get_score (model, group, instance->node, &score))
        cs_dictionary_add (&entries, "score", g_variant_new_int32 (score));
      g_variant_builder_close (&entries);
    }
  cs_bus_values_add_paths (values, "Instances", CS_OBJECT_NODE, (const char *const *) online->pdata, online->len);
  cs_bus_values_add_paths (values, "Primaries", CS_OBJECT_NODE, (const char *const *) primaries->pdata, primaries->len);
  cs_bus_table_add (values, "InstanceStates", g_variant_builder_end (&entries));
}

void
cs_bus_clone_add_resource (CsBusTable *values, CsModel *model, CsResource *resource)
{
  const CsGroup *clone = resource->group;
  GVariantBuilder entries;

  g_variant_builder_init (&entries, G_VARIANT_TYPE ("aa{sv}"));
  for (guint i = 0; cs_group_is_clone (clone) && i < clone->instances->len; i++)
    {
      const CsGroup *instance = clone->instances->pdata[i];
      const CsResource *part = cs_resource_get_part (resource, instance);

      if (part == NULL)
        part = cs_resource_get_part (resource, cs_clone_get_primary (clone, instance->node));
      if (part == NULL || *cs_group_get_holder (part->group) == '\0')
        continue;
      open_entry (&entries, model, instance, cs_resource_state_to_string (part->state),
                  cs_resource_is_promotable (resource) ? cs_clone_get_role (instance) : "",
                  part->reason != NULL ? part->reason : part->detail);
      g_variant_builder_close (&entries);
    }
  cs_bus_table_add (values, "InstanceStates", g_variant_builder_end (&entries));
}
