/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-column.h"
#include "admin-health.h"
#include "admin-state.h"
#include "admin-value.h"

static const AdminColumn columns[] = {
  { "Node", "Name", N_("Name") },
  { "Node", "State", N_("State") },
  { "Node", "Groups", N_("Groups") },
  { "Node", "Votes", N_("Votes") },
  { "Node", "Version", N_("Version") },

  { "Group", "Name", N_("Name") },
  { "Group", "State", N_("State") },
  { "Group", "OwnerNode", N_("Owner") },
  { "Group", "PreferredOwners", N_("Preferred Owners") },
  { "Group", "Priority", N_("Priority") },
  { "Group", "Reason", N_("Reason") },

  { "Resource", "Name", N_("Name") },
  { "Resource", "State", N_("State") },
  { "Resource", "Type", N_("Type") },
  { "Resource", "Group", N_("Group") },
  { "Resource", "OwnerNode", N_("Owner") },
  { "Resource", "Reason", N_("Reason") },

  { "ResourceType", "DisplayName", N_("Name") },
  { "ResourceType", "State", N_("State") },
  { "ResourceType", "Resources", N_("Resources") },
  { "ResourceType", "Class", N_("Class") },
  { "ResourceType", "Version", N_("Version") },

  { "Network", "Name", N_("Name") },
  { "Network", "State", N_("State") },
  { "Network", "Address", N_("Subnet") },
  { "Network", "Role", N_("Used By") },
  { "Network", "Metric", N_("Metric") },

  { "NetworkInterface", "Name", N_("Name") },
  { "NetworkInterface", "State", N_("State") },
  { "NetworkInterface", "Node", N_("Node") },
  { "NetworkInterface", "Address", N_("Address") },
  { "NetworkInterface", "Adapter", N_("Adapter") },
  { "NetworkInterface", "LatencyUs", N_("Latency") },

  { "FenceDevice", "Name", N_("Name") },
  { "FenceDevice", "State", N_("State") },
  { "FenceDevice", "Agent", N_("Agent") },
  { "FenceDevice", "Nodes", N_("Can Fence") },
  { "FenceDevice", "LastTest", N_("Last Test") },
  { "Alert", "Name", N_("Name") },
  { "Alert", "State", N_("State") },
  { "Alert", "Target", N_("Destination") },
  { "Alert", "Severity", N_("Lowest Severity") },
  { "Alert", "LastDelivery", N_("Last Delivery") },
};

/* What else says the state that is shown: admin_state_of(). */
static const char *const state_properties[] = { "State", "Unreachable", "Drain", "Problem", "Class", "Problems", NULL };

static const char *
get_interface (GType item_type)
{
  const struct
  {
    GType type;
    const char *interface;
  } kinds[] = {
    { CLUSTER_TYPE_NODE, "Node" },
    { CLUSTER_TYPE_GROUP, "Group" },
    { CLUSTER_TYPE_RESOURCE_OBJECT, "Resource" },
    { CLUSTER_TYPE_RESOURCE_TYPE, "ResourceType" },
    { CLUSTER_TYPE_NETWORK, "Network" },
    { CLUSTER_TYPE_NETWORK_INTERFACE, "NetworkInterface" },
    { CLUSTER_TYPE_FENCE_DEVICE, "FenceDevice" },
    { CLUSTER_TYPE_ALERT, "Alert" },
  };

  for (guint i = 0; i < G_N_ELEMENTS (kinds); i++)
    if (kinds[i].type == item_type)
      return kinds[i].interface;
  g_return_val_if_reached ("");
}

/**
 * admin_column_next:
 * @item_type: class of the objects in the list
 * @previous: (nullable): a column of it; %NULL: give the first
 *
 * Returns: (transfer none) (nullable): the next column
 */
const AdminColumn *
admin_column_next (GType              item_type,
                   const AdminColumn *previous)
{
  const char *interface = get_interface (item_type);

  for (const AdminColumn *column = previous != NULL ? previous + 1 : columns; column < columns + G_N_ELEMENTS (columns); column++)
    if (g_str_equal (column->interface, interface))
      return column;
  return NULL;
}

/**
 * admin_column_get_title:
 * @self: a column
 *
 * Returns: (transfer none): what people read
 */
const char *
admin_column_get_title (const AdminColumn *self)
{
  return _(self->title);
}

/**
 * admin_column_dup_text:
 * @self: a column
 * @object: an object
 *
 * Returns: (transfer full): what stands there
 */
char *
admin_column_dup_text (const AdminColumn *self,
                       ClusterObject     *object)
{
  if (g_str_equal (self->property, "State"))
    return g_strdup (admin_state_get_word (admin_health_get_named_state (object)));
  if (g_str_equal (self->property, "Reason"))
    {
      char *cause = admin_health_dup_details (object);

      if (cause != NULL)
        return cause;
    }
  /* There may be thousands. */
  if (g_str_equal (self->property, "Resources"))
    {
      g_autoptr(GVariant) resources = cluster_object_get_value (object, self->property);

      return g_strdup_printf ("%" G_GSIZE_FORMAT, resources != NULL ? g_variant_n_children (resources) : 0);
    }
  return admin_value_of (object, self->property);
}

/**
 * admin_column_dup_sort_key:
 * @self: a column
 * @object: an object
 *
 * Returns: (transfer full): two of them compare with strcmp() as the objects are to be sorted: the worst state first, numbers by their size, also within names
 */
char *
admin_column_dup_sort_key (const AdminColumn *self,
                           ClusterObject     *object)
{
  g_autoptr(GVariant) value = cluster_object_get_value (object, self->property);
  g_autofree char *text = NULL, *key = NULL;

  if (value != NULL && g_variant_is_of_type (value, G_VARIANT_TYPE_UINT32))
    return g_strdup_printf ("%010u", g_variant_get_uint32 (value));
  text = admin_column_dup_text (self, object);
  key = g_utf8_collate_key_for_filename (text, -1);
  if (g_str_equal (self->property, "State"))
    return g_strdup_printf ("%d%s", ADMIN_SEVERITY_ERROR - admin_health_get_state (object)->severity, key);
  return g_steal_pointer (&key);
}

/**
 * admin_column_is_touched:
 * @self: a column
 * @properties: (array zero-terminated=1): what changed of an object
 *
 * Returns: whether something else may stand there now
 */
gboolean
admin_column_is_touched (const AdminColumn  *self,
                         const char * const *properties)
{
  if (g_str_equal (self->property, "OwnerNode") && g_strv_contains (properties, "InstanceStates"))
    return TRUE;
  if (!g_str_equal (self->property, "State"))
    return g_strv_contains (properties, self->property);
  for (guint i = 0; state_properties[i] != NULL; i++)
    if (g_strv_contains (properties, state_properties[i]))
      return TRUE;
  return FALSE;
}
