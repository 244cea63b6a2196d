/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-bus-render.h"
#include "cs-bus-values.h"
#include "cs-fence-targets.h"
#include "cs-fence-time.h"
#include "cs-secret.h"

static void
add_nodes (CsBusTable    *values,
           CsModel       *model,
           CsFenceDevice *device)
{
  g_autoptr(GPtrArray) nodes = cs_model_list (model, CS_OBJECT_NODE);
  g_autoptr(GPtrArray) ids = g_ptr_array_new ();

  for (guint i = 0; i < nodes->len; i++)
    {
      CsNode *node = nodes->pdata[i];

      if (cs_fence_targets_has (device, node))
        g_ptr_array_add (ids, node->id);
    }
  cs_bus_values_add_paths (values, "Nodes", CS_OBJECT_NODE, (const char *const *) ids->pdata, ids->len);
}

/* A switch is shown as the agent gets it, so that `true` always stands for a secret. */
static GVariant *
show_parameter (const char *name,
                GVariant   *value)
{
  if (value == NULL || cs_fence_device_is_secret (name))
    return g_variant_new_boolean (TRUE);
  return g_variant_is_of_type (value, G_VARIANT_TYPE_BOOLEAN) ? g_variant_new_take_string (cs_fence_device_to_parameter (value)) : value;
}

static void
add_parameters (CsBusTable    *values,
                CsFenceDevice *device)
{
  g_autoptr(GList) names = g_list_sort (g_hash_table_get_keys (device->private_properties), (GCompareFunc) g_strcmp0);
  CsSecretRules rules = cs_secret_rules_of_object (&device->properties, FALSE);
  GVariantBuilder builder;

  g_variant_builder_init (&builder, G_VARIANT_TYPE_VARDICT);
  for (GList *l = names; l != NULL; l = l->next)
    {
      g_autoptr(GVariant) shown = cs_secret_mask (&rules, l->data, g_hash_table_lookup (device->private_properties, l->data));

      g_variant_builder_add (&builder, "{sv}", l->data, show_parameter (l->data, shown));
    }
  cs_bus_table_add (values, "PrivateProperties", g_variant_builder_end (&builder));
}

/**
 * cs_bus_render_fence_device:
 * @values: a table that is being filled
 * @model: the model
 * @device: a fence device
 *
 * Adds the properties of org.cluster.FenceDevice.
 */
void
cs_bus_render_fence_device (CsBusTable    *values,
                            CsModel       *model,
                            CsFenceDevice *device)
{
  cs_bus_values_add_string (values, "Id", device->id);
  cs_bus_values_add_common (values, &device->properties);
  cs_bus_table_add (values, "LastTest", cs_properties_get (&device->properties, CS_FENCE_DEVICE_LAST_TEST));
  cs_bus_table_add (values, "FenceTimeMs", g_variant_new_uint32 (cs_fence_time_read (model, device->id).ms));
  add_parameters (values, device);
  cs_bus_table_add (values, "Revision", g_variant_new_uint64 (device->revision));
  cs_bus_values_add_string (values, "State", cs_fence_device_get_state (device));
  add_nodes (values, model, device);
}
