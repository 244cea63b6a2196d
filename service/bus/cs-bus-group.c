/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-bus-render.h"
#include "cs-bus-values.h"
#include "cs-maintenance.h"

static void
add_resources (CsBusTable *values,
               CsGroup    *group)
{
  g_autoptr(GPtrArray) ids = g_ptr_array_sized_new (group->resources->len);

  for (guint i = 0; i < group->resources->len; i++)
    g_ptr_array_add (ids, ((CsResource *) group->resources->pdata[i])->id);
  cs_bus_values_add_paths (values, "Resources", CS_OBJECT_RESOURCE, (const char *const *) ids->pdata, ids->len);
}

/**
 * cs_bus_render_group:
 * @values: a table that is being filled
 * @group: a group
 *
 * Adds the properties of org.cluster.Group.
 */
void
cs_bus_render_group (CsBusTable *values,
                     CsGroup    *group)
{
  g_autofree const char **owners = cs_properties_get_strv (&group->properties, CS_GROUP_PREFERRED_OWNERS);

  cs_bus_values_add_string (values, "Id", group->id);
  cs_bus_values_add_common (values, &group->properties);
  cs_bus_values_add_private (values, &group->properties, group->private_properties, FALSE, NULL);
  cs_bus_table_add (values, "Revision", g_variant_new_uint64 (group->revision));
  cs_bus_values_add_string (values, "State", cs_group_state_to_string (group->state));
  cs_bus_values_add_string (values, "Reason", group->reason);
  cs_bus_table_add (values, "InMaintenance", g_variant_new_boolean (cs_group_is_maintained (group)));
  cs_bus_values_add_path (values, "OwnerNode", CS_OBJECT_NODE, cs_group_get_owner (group));
  cs_bus_values_add_paths (values, "PreferredOwners", CS_OBJECT_NODE, owners, -1);
  cs_bus_values_add_times (values, "Failures", group->failovers);
  add_resources (values, group);
}
