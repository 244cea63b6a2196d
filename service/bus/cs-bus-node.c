/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-bus-render.h"
#include "cs-bus-values.h"
#include "cs-clone.h"
#include "cs-ledger.h"
#include "cs-proof.h"
#include "cs-protection.h"

static void
add_groups (CsBusTable *values,
            CsModel    *model,
            CsNode     *node)
{
  g_autoptr(GPtrArray) groups = cs_model_list (model, CS_OBJECT_GROUP);
  g_autoptr(GPtrArray) ids = g_ptr_array_new ();

  for (guint i = 0; i < groups->len; i++)
    if (g_strcmp0 (cs_group_get_shown_owner (groups->pdata[i]), node->id) == 0)
      g_ptr_array_add (ids, ((CsGroup *) groups->pdata[i])->id);
  cs_bus_values_add_paths (values, "Groups", CS_OBJECT_GROUP, (const char *const *) ids->pdata, ids->len);
}

static GVariant *
render_information (CsNode *node)
{
  const char *reason = cs_properties_get_string (&node->properties, CS_NODE_PAUSE_REASON);
  guint64 until_us = cs_properties_get_uint64 (&node->properties, CS_NODE_PAUSE_UNTIL);
  GVariantBuilder lines;

  g_variant_builder_init (&lines, G_VARIANT_TYPE_STRING_ARRAY);
  if (cs_properties_get_boolean (&node->properties, CS_NODE_PAUSED))
    {
      g_autoptr(GDateTime) until = until_us != 0 ? g_date_time_new_from_unix_utc (until_us / G_USEC_PER_SEC) : NULL;
      g_autofree char *time = until != NULL ? g_date_time_format_iso8601 (until) : NULL;

      if (reason[0] != '\0')
        g_variant_builder_add_value (&lines, g_variant_new_printf (_("paused: %s"), reason));
      if (time != NULL)
        g_variant_builder_add_value (&lines, g_variant_new_printf (_("the pause ends at %s"), time));
    }
  return g_variant_builder_end (&lines);
}

static void
add_interfaces (CsBusTable *values,
                CsModel    *model,
                CsNode     *node)
{
  g_autoptr(GPtrArray) interfaces = cs_model_list_interfaces (model, node->id, NULL);
  g_autoptr(GPtrArray) ids = g_ptr_array_new ();

  for (guint i = 0; i < interfaces->len; i++)
    g_ptr_array_add (ids, ((CsNetworkInterface *) interfaces->pdata[i])->id);
  cs_bus_values_add_paths (values, "Interfaces", CS_OBJECT_NETWORK_INTERFACE, (const char *const *) ids->pdata, ids->len);
}

/* Devices by their names; in the database they stand by their ids. */
static void
add_fence_levels (CsBusTable *values,
                  CsModel    *model,
                  CsNode     *node)
{
  GVariant *levels = cs_properties_get (&node->properties, CS_NODE_FENCE_LEVELS);
  GVariantBuilder builder;

  g_variant_builder_init (&builder, G_VARIANT_TYPE ("aas"));
  for (gsize i = 0; i < g_variant_n_children (levels); i++)
    {
      g_autoptr(GVariant) level = g_variant_get_child_value (levels, i);
      g_autofree const char **ids = g_variant_get_strv (level, NULL);

      g_variant_builder_open (&builder, G_VARIANT_TYPE_STRING_ARRAY);
      for (guint j = 0; ids[j] != NULL; j++)
        {
          const char *name = cs_model_get_name (model, CS_OBJECT_FENCE_DEVICE, ids[j]);

          g_variant_builder_add (&builder, "s", name != NULL ? name : ids[j]);
        }
      g_variant_builder_close (&builder);
    }
  cs_bus_table_add (values, "FenceLevels", g_variant_builder_end (&builder));
}

/**
 * cs_bus_render_node:
 * @values: a table that is being filled
 * @model: the model
 * @node: a node
 *
 * Adds the properties of org.cluster.Node.
 */
void
cs_bus_render_node (CsBusTable *values,
                    CsModel    *model,
                    CsNode     *node)
{
  CsSelfFencing promise;

  cs_protection_get_promise (node, &promise);
  cs_bus_values_add_string (values, "Id", node->id);
  cs_bus_values_add_common (values, &node->properties);
  cs_bus_values_add_private (values, &node->properties, node->private_properties, FALSE, NULL);
  add_fence_levels (values, model, node);
  cs_bus_table_add (values, "Revision", g_variant_new_uint64 (node->revision));
  cs_bus_values_add_string (values, "State", cs_node_get_state (node));
  cs_bus_table_add (values, "Unreachable", g_variant_new_boolean (cs_node_is_unreachable (node)));
  cs_bus_values_add_string (values, "Drain", cs_properties_get_string (&node->properties, CS_NODE_DRAIN));
  cs_bus_table_add (values, "Votes", cs_properties_get (&node->properties, CS_NODE_VOTES));
  cs_bus_values_add_string (values, "Version", node->version);
  cs_bus_values_add_string (values, "Watchdog", promise.watchdog);
  cs_bus_table_add (values, "ProtocolLevel", g_variant_new_uint32 (node->level));
  cs_bus_table_add (values, "StatusInformation", render_information (node));
  cs_bus_table_add (values, "Load", cs_ledger_render_load (model, node));
  cs_bus_table_add (values, "LastFenced", g_variant_new_uint64 (cs_proof_get_last_fenced (model, node)));
  add_groups (values, model, node);
  add_interfaces (values, model, node);
}
