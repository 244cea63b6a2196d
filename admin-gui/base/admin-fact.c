/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#include "admin-fact.h"

/* In the order of the pages. Lists of objects are not here: they are shown as lists. */
static const AdminFact facts[] = {
  { "Cluster", N_("Cluster"), "Coordinator", N_("Coordinator") },
  { "Cluster", N_("Cluster"), "LocalNode", N_("Connected To") },
  { "Cluster", N_("Cluster"), "FencingState", N_("Fencing") },
  { "Cluster", N_("Cluster"), "Version", N_("Version") },
  { "Cluster", N_("Cluster"), "Description", N_("Description") },
  { "Cluster", N_("Timing"), "DetectionTimeMs", N_("Node Failure Detection Time") },
  { "Cluster", N_("Timing"), "TakeoverWaitMs", N_("Watchdog Takeover Delay") },

  { "Node", N_("Node"), "CanHost", N_("Can Host Groups") },
  { "Node", N_("Node"), "Votes", N_("Votes") },
  { "Node", N_("Node"), "Description", N_("Description") },
  { "Node", N_("Protection"), "Watchdog", N_("Watchdog") },
  { "Node", N_("Protection"), "FenceLevels", N_("Fence Levels") },
  { "Node", N_("Software"), "Version", N_("Version") },
  { "Node", N_("Software"), "ProtocolLevel", N_("Protocol Level") },

  { "Group", N_("Group"), "OwnerNode", N_("Owner") },
  { "Group", N_("Group"), "PersistentState", N_("Desired State") },
  { "Group", N_("Group"), "Hold", N_("Hold") },
  { "Group", N_("Group"), "Priority", N_("Priority") },
  { "Group", N_("Group"), "PlacementRules", N_("Placement Rules") },
  { "Group", N_("Group"), "PrimaryRules", N_("Rules for the Primary") },
  { "Group", N_("Group"), "Description", N_("Description") },
  { "Group", N_("Failover"), "Failures", N_("Failovers") },
  { "Group", N_("Failover"), "FailoverThreshold", N_("Failover Threshold") },
  { "Group", N_("Failover"), "FailoverPeriodMs", N_("Counting Period") },
  { "Group", N_("Failover"), "AutoFailback", N_("Automatic Failback") },
  { "Group", N_("Failover"), "FailbackWindow", N_("Failback Window") },
  { "Group", N_("Failover"), "AntiAffinity", N_("Anti-Affinity") },
  { "Group", N_("Startup"), "ColdStart", N_("Start with Cluster") },
  { "Group", N_("Startup"), "StartDelayMs", N_("Delay") },

  { "Resource", N_("Resource"), "Type", N_("Type") },
  { "Resource", N_("Resource"), "Group", N_("Group") },
  { "Resource", N_("Resource"), "OwnerNode", N_("Owner") },
  { "Resource", N_("Resource"), "StateDetail", N_("Status") },
  { "Resource", N_("Resource"), "DependencyExpression", N_("Depends On") },
  { "Resource", N_("Resource"), "Checkpoints", N_("Checkpoints") },
  { "Resource", N_("Resource"), "Description", N_("Description") },
  { "Resource", N_("Failures"), "Failures", N_("Failures") },
  { "Resource", N_("Failures"), "RestartAction", N_("On Failure") },
  { "Resource", N_("Failures"), "RestartThreshold", N_("Maximum Restarts") },
  { "Resource", N_("Failures"), "RestartPeriodMs", N_("Counting Period") },
  { "Resource", N_("Failures"), "Maintenance", N_("Maintenance Mode") },
  { "Resource", N_("Failures"), "MaintenanceUntil", N_("Maintenance Ends") },
  { "Resource", N_("Health Checks"), "LooksAlivePollIntervalMs", N_("Quick Check Interval") },
  { "Resource", N_("Health Checks"), "IsAlivePollIntervalMs", N_("Thorough Check Interval") },
  { "Resource", N_("Health Checks"), "PendingTimeoutMs", N_("Pending Timeout") },

  { "ResourceType", N_("Resource Type"), "Name", N_("Name") },
  { "ResourceType", N_("Resource Type"), "Class", N_("Class") },
  { "ResourceType", N_("Resource Type"), "Description", N_("Description") },
  { "ResourceType", N_("Module"), "Module", N_("File") },
  { "ResourceType", N_("Module"), "Version", N_("Version") },
  { "ResourceType", N_("Module"), "RunAs", N_("Run As") },
  { "ResourceType", N_("Health Checks"), "LooksAlivePollIntervalMs", N_("Quick Check Interval") },
  { "ResourceType", N_("Health Checks"), "IsAlivePollIntervalMs", N_("Thorough Check Interval") },
  { "ResourceType", N_("Health Checks"), "PendingTimeoutMs", N_("Pending Timeout") },

  { "Network", N_("Network"), "Address", N_("Subnet") },
  { "Network", N_("Network"), "Role", N_("Used By") },
  { "Network", N_("Network"), "Metric", N_("Metric") },
  { "Network", N_("Network"), "Description", N_("Description") },

  { "NetworkInterface", N_("Interface"), "Node", N_("Node") },
  { "NetworkInterface", N_("Interface"), "Network", N_("Network") },
  { "NetworkInterface", N_("Interface"), "Address", N_("Address") },
  { "NetworkInterface", N_("Interface"), "Adapter", N_("Adapter") },
  { "NetworkInterface", N_("Interface"), "LinkState", N_("Link") },
  { "NetworkInterface", N_("Interface"), "LatencyUs", N_("Latency") },
  { "NetworkInterface", N_("Interface"), "Description", N_("Description") },

  { "FenceDevice", N_("Fence Device"), "Agent", N_("Agent") },
  { "FenceDevice", N_("Fence Device"), "LastTest", N_("Last Test") },
  { "FenceDevice", N_("Fence Device"), "Action", N_("Fence Action") },
  { "FenceDevice", N_("Fence Device"), "DelayMs", N_("Delay") },
  { "FenceDevice", N_("Fence Device"), "Plugs", N_("Plugs") },
  { "FenceDevice", N_("Fence Device"), "Description", N_("Description") },
  { "Alert", N_("Alert"), "Method", N_("Method") },
  { "Alert", N_("Alert"), "Target", N_("Destination") },
  { "Alert", N_("Alert"), "LastDelivery", N_("Last Delivery") },
  { "Alert", N_("Alert"), "Severity", N_("Lowest Severity") },
  { "Alert", N_("Alert"), "Kinds", N_("Kinds of Events") },
  { "Alert", N_("Alert"), "Description", N_("Description") },
};

/**
 * admin_fact_next:
 * @interface: name on the bus, as `org.cluster.Group`
 * @previous: (nullable): a fact of it; %NULL: give the first
 *
 * Returns: (transfer none) (nullable): the next fact to show of such an object; those of one group follow each other
 */
const AdminFact *
admin_fact_next (const char      *interface,
                 const AdminFact *previous)
{
  const char *name = strrchr (interface, '.');

  g_return_val_if_fail (name != NULL, NULL);
  for (const AdminFact *fact = previous != NULL ? previous + 1 : facts; fact < facts + G_N_ELEMENTS (facts); fact++)
    if (g_str_equal (fact->interface, name + 1))
      return fact;
  return NULL;
}

/**
 * admin_fact_get_group:
 * @self: a fact
 *
 * Returns: (transfer none): what it stands under
 */
const char *
admin_fact_get_group (const AdminFact *self)
{
  return _(self->group);
}

/**
 * admin_fact_get_title:
 * @self: a fact
 *
 * Returns: (transfer none): what people read
 */
const char *
admin_fact_get_title (const AdminFact *self)
{
  return _(self->title);
}
