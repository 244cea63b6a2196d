/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-bus-render.h"
#include "cs-bus-values.h"
#include "cs-protection.h"
#include "cs-sequence.h"

/* All common properties but those that are properties of the interface themselves. */
static GVariant *
render_settings (CsProperties *properties)
{
  GVariantBuilder settings;

  g_variant_builder_init (&settings, G_VARIANT_TYPE_VARDICT);
  for (guint i = CS_CLUSTER_DESCRIPTION + 1; i < properties->count; i++)
    if ((properties->specs[i].flags & CS_PROPERTY_HIDDEN) == 0)
      g_variant_builder_add (&settings, "{sv}", properties->specs[i].name, cs_properties_get (properties, i));
  return g_variant_builder_end (&settings);
}

static void
add_protection (CsBusTable *values,
                CsModel    *model)
{
  g_autoptr(GPtrArray) unprotected = g_ptr_array_new (), ids = g_ptr_array_new ();

  cs_bus_table_add (values, "FencingState", g_variant_new_string (cs_protection_get_state (model, unprotected)));
  cs_bus_table_add (values, "TakeoverWaitMs", g_variant_new_uint32 (cs_protection_get_wait_ms (model)));
  for (guint i = 0; i < unprotected->len; i++)
    g_ptr_array_add (ids, ((CsNode *) unprotected->pdata[i])->id);
  cs_bus_values_add_paths (values, "UnprotectedNodes", CS_OBJECT_NODE, (const char *const *) ids->pdata, ids->len);
}

static GVariant *
render_sequence (CsModel    *model,
                 const char *key)
{
  g_autoptr(CsSequence) sequence = cs_sequence_read (cs_model_get_tree (model), key);

  return cs_sequence_show (sequence, model);
}

/**
 * cs_bus_render_cluster:
 * @values: a table that is being filled
 * @model: the model
 * @facts: what the model does not know
 *
 * Adds the properties of org.cluster.Cluster.
 */
void
cs_bus_render_cluster (CsBusTable *values,
                       CsModel    *model,
                       CsBusFacts *facts)
{
  CsProperties *properties = cs_model_get_cluster (model);

  cs_bus_table_add (values, "Name", cs_properties_get (properties, CS_CLUSTER_NAME));
  cs_bus_table_add (values, "Id", cs_properties_get (properties, CS_CLUSTER_ID));
  cs_bus_table_add (values, "Description", cs_properties_get (properties, CS_CLUSTER_DESCRIPTION));
  cs_bus_table_add (values, "Revision", g_variant_new_uint64 (cs_model_get_cluster_revision (model)));
  cs_bus_table_add (values, "Settings", render_settings (properties));
  for (guint i = CS_CLUSTER_MAINTENANCE; i <= CS_CLUSTER_MAINTENANCE_REASON; i++)
    cs_bus_table_add (values, properties->specs[i].name, cs_properties_get (properties, i));
  cs_bus_values_add_private (values, properties, cs_model_get_cluster_private (model), FALSE, NULL);
  cs_bus_values_add_path (values, "LocalNode", CS_OBJECT_NODE, cs_model_get_local_node_id (model));
  add_protection (values, model);
  cs_bus_table_add (values, "LastDrill", render_sequence (model, CS_SEQUENCE_DRILL_KEY));
  cs_bus_table_add (values, "LastUpdate", render_sequence (model, CS_SEQUENCE_UPDATE_KEY));
  cs_bus_facts_add (facts, "org.cluster.Cluster", values);
}

/**
 * cs_bus_render_quorum:
 * @values: a table that is being filled
 * @facts: what the model does not know
 *
 * Adds the properties of org.cluster.Quorum.
 */
void
cs_bus_render_quorum (CsBusTable *values,
                      CsBusFacts *facts)
{
  cs_bus_facts_add (facts, "org.cluster.Quorum", values);
}

/**
 * cs_bus_render_setup:
 * @values: a table that is being filled
 * @facts: what the model does not know
 *
 * Adds the properties of org.cluster.Setup.
 */
void
cs_bus_render_setup (CsBusTable *values,
                     CsBusFacts *facts)
{
  cs_bus_facts_add (facts, "org.cluster.Setup", values);
}
