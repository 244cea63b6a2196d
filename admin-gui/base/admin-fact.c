/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#include "admin-fact.h"

/* In the order of the pages. Lists of objects are not here: they are shown as lists. */
static const AdminFact facts[] = {
  { "Cluster", N_("Cluster"), "Coordinator", N_("Coordinator") },
  { "Cluster", N_("Cluster"), "LocalNode", N_("Connected to") },
  { "Cluster", N_("Cluster"), "FencingState", N_("Fencing") },
  { "Cluster", N_("Cluster"), "Version", N_("Version") },
  { "Cluster", N_("Cluster"), "Description", N_("Description") },
  { "Cluster", N_("Timing"), "DetectionTimeMs", N_("Node failure detection time") },
  { "Cluster", N_("Timing"), "TakeoverWaitMs", N_("Watchdog takeover delay") },

  { "Node", N_("Node"), "CanHost", N_("Can host groups") },
  { "Node", N_("Node"), "Votes", N_("Votes") },
  { "Node", N_("Node"), "Description", N_("Description") },
  { "Node", N_("Protection"), "Watchdog", N_("Watchdog") },
  { "Node", N_("Protection"), "FenceLevels", N_("Fence levels") },
  { "Node", N_("Protection"), "LastFenced", N_("Last fenced") },
  { "Node", N_("Software"), "Version", N_("Version") },
  { "Node", N_("Software"), "ProtocolLevel", N_("Protocol level") },

  { "Group", N_("Group"), "OwnerNode", N_("Owner") },
  { "Group", N_("Group"), "PersistentState", N_("Desired state") },
  { "Group", N_("Group"), "Hold", N_("Hold") },
  { "Group", N_("Group"), "Priority", N_("Priority") },
  { "Group", N_("Group"), "EffectiveDemands", N_("Demands") },
  { "Group", N_("Group"), "PlacementRules", N_("Placement rules") },
  { "Group", N_("Group"), "PrimaryRules", N_("Rules for the primary") },
  { "Group", N_("Group"), "Description", N_("Description") },
  { "Group", N_("Failover"), "FailoverProtection", N_("If its node fails") },
  { "Group", N_("Failover"), "Failures", N_("Failovers") },
  { "Group", N_("Failover"), "FailoverThreshold", N_("Failover threshold") },
  { "Group", N_("Failover"), "FailoverPeriodMs", N_("Counting period") },
  { "Group", N_("Failover"), "AutoFailback", N_("Automatic failback") },
  { "Group", N_("Failover"), "FailbackWindow", N_("Failback window") },
  { "Group", N_("Failover"), "AntiAffinity", N_("Anti-affinity") },
  { "Group", N_("Startup"), "ColdStart", N_("Start with cluster") },
  { "Group", N_("Startup"), "StartDelayMs", N_("Delay") },

  { "Resource", N_("Resource"), "Type", N_("Type") },
  { "Resource", N_("Resource"), "Group", N_("Group") },
  { "Resource", N_("Resource"), "OwnerNode", N_("Owner") },
  { "Resource", N_("Resource"), "StateDetail", N_("Status") },
  { "Resource", N_("Resource"), "DependencyExpression", N_("Depends on") },
  { "Resource", N_("Resource"), "Checkpoints", N_("Checkpoints") },
  { "Resource", N_("Resource"), "Description", N_("Description") },
  { "Resource", N_("Failures"), "Failures", N_("Failures") },
  { "Resource", N_("Failures"), "RestartAction", N_("On failure") },
  { "Resource", N_("Failures"), "RestartThreshold", N_("Maximum restarts") },
  { "Resource", N_("Failures"), "RestartPeriodMs", N_("Counting period") },
  { "Resource", N_("Failures"), "Maintenance", N_("Maintenance mode") },
  { "Resource", N_("Failures"), "MaintenanceUntil", N_("Maintenance ends") },
  { "Resource", N_("Health Checks"), "HealthCheck", N_("Health check") },
  { "Resource", N_("Health Checks"), "Health", N_("Last result") },
  { "Resource", N_("Health Checks"), "OutsideCheck", N_("Check from other nodes") },
  { "Resource", N_("Health Checks"), "LooksAlivePollIntervalMs", N_("Quick check interval") },
  { "Resource", N_("Health Checks"), "IsAlivePollIntervalMs", N_("Thorough check interval") },
  { "Resource", N_("Health Checks"), "PendingTimeoutMs", N_("Pending timeout") },

  { "ResourceType", N_("Resource Type"), "Name", N_("Name") },
  { "ResourceType", N_("Resource Type"), "Class", N_("Class") },
  { "ResourceType", N_("Resource Type"), "Description", N_("Description") },
  { "ResourceType", N_("Module"), "Module", N_("File") },
  { "ResourceType", N_("Module"), "Version", N_("Version") },
  { "ResourceType", N_("Module"), "RunAs", N_("Run as") },
  { "ResourceType", N_("Health Checks"), "LooksAlivePollIntervalMs", N_("Quick check interval") },
  { "ResourceType", N_("Health Checks"), "IsAlivePollIntervalMs", N_("Thorough check interval") },
  { "ResourceType", N_("Health Checks"), "PendingTimeoutMs", N_("Pending timeout") },

  { "Network", N_("Network"), "Address", N_("Subnet") },
  { "Network", N_("Network"), "Role", N_("Used by") },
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
  { "FenceDevice", N_("Fence Device"), "LastTest", N_("Last test") },
  { "FenceDevice", N_("Fence Device"), "Action", N_("Fence action") },
  { "FenceDevice", N_("Fence Device"), "DelayMs", N_("Delay") },
  { "FenceDevice", N_("Fence Device"), "FenceTimeMs", N_("Measured fence time") },
  { "FenceDevice", N_("Fence Device"), "Plugs", N_("Plugs") },
  { "FenceDevice", N_("Fence Device"), "Description", N_("Description") },
  { "Alert", N_("Alert"), "Method", N_("Method") },
  { "Alert", N_("Alert"), "Target", N_("Destination") },
  { "Alert", N_("Alert"), "LastDelivery", N_("Last delivery") },
  { "Alert", N_("Alert"), "Severity", N_("Lowest severity") },
  { "Alert", N_("Alert"), "Kinds", N_("Kinds of events") },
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
