/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-bus-render.h"
#include "cs-bus-values.h"

static void
add_interfaces (CsBusTable *values,
                const char *name,
                GPtrArray  *interfaces)
{
  g_autoptr(GPtrArray) ids = g_ptr_array_new ();

  for (guint i = 0; i < interfaces->len; i++)
    g_ptr_array_add (ids, ((CsNetworkInterface *) interfaces->pdata[i])->id);
  cs_bus_values_add_paths (values, name, CS_OBJECT_NETWORK_INTERFACE, (const char *const *) ids->pdata, ids->len);
}

/**
 * cs_bus_render_network:
 * @values: a table that is being filled
 * @model: the model
 * @network: a network
 *
 * Adds the properties of org.cluster.Network.
 */
void
cs_bus_render_network (CsBusTable *values,
                       CsModel    *model,
                       CsNetwork  *network)
{
  g_autoptr(GPtrArray) interfaces = cs_model_list_interfaces (model, NULL, network->id);

  cs_bus_values_add_string (values, "Id", network->id);
  cs_bus_values_add_string (values, "Name", cs_network_get_name (network));
  cs_bus_table_add (values, "Description", cs_properties_get (&network->properties, CS_NETWORK_DESCRIPTION));
  cs_bus_table_add (values, "Role", cs_properties_get (&network->properties, CS_NETWORK_ROLE));
  cs_bus_table_add (values, "Metric", cs_properties_get (&network->properties, CS_NETWORK_METRIC));
  cs_bus_values_add_string (values, "Address", network->address);
  cs_bus_values_add_string (values, "State", network->state);
  add_interfaces (values, "Interfaces", interfaces);
  cs_bus_values_add_private (values, &network->properties, network->private_properties, FALSE, NULL);
  cs_bus_table_add (values, "Revision", g_variant_new_uint64 (network->revision));
}

static GPtrArray *
list_heard (CsModel            *model,
            CsNetworkInterface *interface)
{
  GPtrArray *others = cs_model_list_interfaces (model, NULL, interface->network);

  for (guint i = others->len; i > 0; i--)
    if (!cs_network_interface_hears (interface, others->pdata[i - 1]))
      g_ptr_array_remove_index (others, i - 1);
  return others;
}

/**
 * cs_bus_render_network_interface:
 * @values: a table that is being filled
 * @model: the model
 * @interface: a network interface
 *
 * Adds the properties of org.cluster.NetworkInterface.
 */
void
cs_bus_render_network_interface (CsBusTable         *values,
                                 CsModel            *model,
                                 CsNetworkInterface *interface)
{
  g_autoptr(GPtrArray) heard = list_heard (model, interface);

  cs_bus_values_add_string (values, "Id", interface->id);
  cs_bus_values_add_string (values, "Name", cs_network_interface_get_name (interface));
  cs_bus_table_add (values, "Description", cs_properties_get (&interface->properties, CS_NETWORK_INTERFACE_DESCRIPTION));
  cs_bus_values_add_string (values, "State", interface->state);
  cs_bus_values_add_string (values, "Address", interface->address);
  cs_bus_values_add_string (values, "LinkState", interface->link_state);
  cs_bus_table_add (values, "LatencyUs", g_variant_new_uint32 (interface->latency_us));
  add_interfaces (values, "Peers", heard);
  cs_bus_values_add_path (values, "Node", CS_OBJECT_NODE, interface->node);
  cs_bus_values_add_path (values, "Network", CS_OBJECT_NETWORK, interface->network);
  cs_bus_values_add_string (values, "Adapter", interface->adapter);
  cs_bus_values_add_private (values, &interface->properties, interface->private_properties, FALSE, NULL);
  cs_bus_table_add (values, "Revision", g_variant_new_uint64 (interface->revision));
}
