/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-bus-render.h"

/**
 * cs_bus_render_database:
 * @values: a table that is being filled
 * @model: the model
 * @facts: what the model does not know
 *
 * Adds the properties of org.cluster.Database.
 */
void
cs_bus_render_database (CsBusTable *values,
                        CsModel    *model,
                        CsBusFacts *facts)
{
  cs_bus_table_add (values, "Revision", g_variant_new_uint64 (cs_model_get_revision (model)));
  cs_bus_facts_add (facts, "org.cluster.Database", values);
}
