/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-bus-render.h"
#include "cs-bus-values.h"
#include "cs-secret.h"

/* Adds the properties of org.cluster.Alert. */
void
cs_bus_render_alert (CsBusTable *values, CsModel *model, CsAlert *alert)
{
  CsTree *tree = cs_model_get_tree (model);
  GVariant *last = cs_alert_get_last_delivery (alert, tree);
  g_autofree char *target = cs_alert_describe_target (alert);

  cs_bus_values_add_string (values, "Id", alert->id);
  for (guint i = 0; i < alert->properties.count; i++)
    {
      g_autofree char *key = g_strconcat ("/alerts/", alert->id, "/", cs_alert_specs[i].name, NULL);
      g_autoptr (GVariant) shown = cs_secret_show (tree, key, cs_properties_get (&alert->properties, i), FALSE);

      cs_bus_table_add (values, cs_alert_specs[i].name, shown != NULL ? shown : alert->properties.defaults[i]);
    }
  cs_bus_values_add_string (values, "Method", cs_alert_get_method (alert));
  cs_bus_values_add_string (values, "Target", target);
  cs_bus_values_add_string (values, "State", cs_alert_get_state (alert, tree));
  cs_bus_table_add (values, "LastDelivery", last != NULL ? last : g_variant_new ("a{sv}", NULL));
  cs_bus_table_add (values, "Revision", g_variant_new_uint64 (alert->revision));
}
