/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-bus-clone.h"
#include "cs-bus-render.h"
#include "cs-bus-values.h"
#include "cs-clone.h"
#include "cs-group-links.h"
#include "cs-ledger.h"
#include "cs-maintenance.h"
#include "cs-migration-record.h"
#include "cs-path.h"
#include "cs-proof.h"
#include "cs-safety.h"

static void
add_resources (CsBusTable *values,
               CsGroup    *group)
{
  g_autoptr(GPtrArray) ids = g_ptr_array_sized_new (group->resources->len);

  for (guint i = 0; i < group->resources->len; i++)
    g_ptr_array_add (ids, ((CsResource *) group->resources->pdata[i])->id);
  cs_bus_values_add_paths (values, "Resources", CS_OBJECT_RESOURCE, (const char *const *) ids->pdata, ids->len);
}

static void
add_migration (CsBusTable *values, CsModel *model, CsGroup *group)
{
  CsMigration migration = cs_migration_read (group);
  CsNode *source = cs_model_get_node (model, migration.source), *target = cs_model_get_node (model, migration.target);

  cs_bus_table_add (values, "CanMigrate", g_variant_new_boolean (cs_group_find_guest (model, group, NULL) != NULL));
  cs_bus_table_add (values, "Migration",
                    cs_migration_is_active (group) && source != NULL && target != NULL
                      ? g_variant_new_parsed ("{'state': <%s>, 'source': <%o>, 'target': <%o>}",
                                              cs_migration_state_to_string (migration.state), source->path, target->path)
                      : g_variant_new_array (G_VARIANT_TYPE ("{sv}"), NULL, 0));
}

static void
add_last_ran (CsBusTable *values, CsModel *model, const CsGroup *group)
{
  g_autoptr(GPtrArray) nodes = cs_model_list (model, CS_OBJECT_NODE);
  GVariantBuilder builder;

  g_variant_builder_init (&builder, G_VARIANT_TYPE ("a{ot}"));
  for (guint i = 0; i < nodes->len; i++)
    {
      const CsNode *node = nodes->pdata[i];
      guint64 time_us = cs_proof_get_last_ran (model, group, node->id).time_us;

      if (time_us != 0)
        g_variant_builder_add (&builder, "{ot}", node->path, time_us);
    }
  cs_bus_table_add (values, "LastRan", g_variant_builder_end (&builder));
}

static void
add_links (CsBusTable *values,
           CsModel    *model,
           CsGroup    *group)
{
  const GArray *links = cs_group_links_get (model, group);
  const GPtrArray *dependents = cs_group_links_get_dependent_ids (model, group);
  GVariantBuilder builder;

  g_variant_builder_init (&builder, G_VARIANT_TYPE ("a{os}"));
  for (guint i = 0; i < links->len; i++)
    {
      g_autofree char *path = cs_path_build (CS_OBJECT_GROUP, g_array_index (links, CsLink, i).provider);

      g_variant_builder_add (&builder, "{os}", path, cs_link_flags_to_string (g_array_index (links, CsLink, i).flags));
    }
  cs_bus_table_add (values, "DependsOn", g_variant_builder_end (&builder));
  cs_bus_values_add_paths (values, "Dependents", CS_OBJECT_GROUP, (const char *const *) dependents->pdata, dependents->len);
}

/**
 * cs_bus_render_group:
 * @values: a table that is being filled
 * @model: the model
 * @group: a group
 *
 * Adds the properties of org.cluster.Group.
 */
void
cs_bus_render_group (CsBusTable *values,
                     CsModel    *model,
                     CsGroup    *group)
{
  g_autofree const char **owners = cs_properties_get_strv (&group->properties, CS_GROUP_PREFERRED_OWNERS);

  cs_bus_values_add_string (values, "Id", group->id);
  cs_bus_values_add_common (values, &group->properties);
  cs_bus_values_add_private (values, &group->properties, group->private_properties, FALSE, NULL);
  cs_bus_table_add (values, "Revision", g_variant_new_uint64 (group->revision));
  cs_bus_table_add (values, "EffectiveDemands", cs_ledger_render_demands (group));
  cs_bus_values_add_string (values, "State", cs_group_state_to_string (group->state));
  cs_bus_values_add_reason (values, group->why, FALSE);
  cs_bus_table_add (values, "InMaintenance", g_variant_new_boolean (cs_group_is_maintained (group)));
  cs_bus_values_add_path (values, "OwnerNode", CS_OBJECT_NODE, cs_group_get_shown_owner (group));
  cs_bus_values_add_paths (values, "PreferredOwners", CS_OBJECT_NODE, owners, -1);
  cs_bus_values_add_times (values, "Failures", group->failovers);
  cs_bus_values_add_string (values, "FailoverProtection", cs_safety_get_protection (model, group));
  add_resources (values, group);
  add_links (values, model, group);
  add_migration (values, model, group);
  add_last_ran (values, model, group);
  cs_bus_clone_add_group (values, model, group);
}
