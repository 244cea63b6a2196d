/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <gio/gio.h>
#include <string.h>

#include "cs-bus-rule.h"

/* Who may call what. A method that is not here is refused, whoever calls it. */

#define NONE CS_BUS_ACTION_NONE
#define VIEW CS_BUS_ACTION_VIEW
#define OPERATE CS_BUS_ACTION_OPERATE
#define CONFIGURE CS_BUS_ACTION_CONFIGURE
#define DATABASE CS_BUS_ACTION_DATABASE
#define ADMINISTER CS_BUS_ACTION_ADMINISTER
#define FORCE CS_BUS_ACTION_FORCE

#define CHANGES CS_BUS_RULE_CHANGES
#define OPTIONS CS_BUS_RULE_OPTIONS
#define HERE CS_BUS_RULE_HERE
#define FENCING_POLICY CS_BUS_RULE_FENCING_POLICY

/* The options of every changing method. */
static const char changing_options[] = "reason:s plan:b expect-revision:t request-id:s timeout-ms:u confirm:s";

static const CsBusRule cluster_rules[] = {
  { "Find", VIEW, 0 },
  { "GetObjects", VIEW, HERE },
  { "Rename", CONFIGURE, CHANGES },
  { "SetProperties", CONFIGURE, CHANGES | FENCING_POLICY, "private:a{sv} reset:as" },
  { "ResetProperties", CONFIGURE, CHANGES },
  { "SetPrivateProperties", CONFIGURE, CHANGES },
  { "CreateGroup", CONFIGURE, CHANGES },
  { "CreateApplication", CONFIGURE, CHANGES },
  { "CreateResourceType", CONFIGURE, CHANGES },
  { "CreateFenceDevice", ADMINISTER, CHANGES },
  { "ListFenceAgents", VIEW, OPTIONS },
  { "DescribeFenceAgent", VIEW, OPTIONS },
  { "AddNode", ADMINISTER, CHANGES },
  { "Plan", VIEW, OPTIONS },
  { "Explain", VIEW, OPTIONS, "decision:t" },
  { "Validate", VIEW, OPTIONS, "object:o" },
  { "Backup", ADMINISTER, CHANGES },
  { "ListBackups", ADMINISTER, OPTIONS },
  { "Restore", ADMINISTER, CHANGES, "skip-invalid:b" },
  { "Export", VIEW, OPTIONS, "object:o format:u proposed:s merge:b" },
  { "Import", CONFIGURE, CHANGES, "merge:b" },
  { "Events", VIEW, OPTIONS, "since:t until:t after:t before:t limit:u object:o severity:s kind:s" },
  { "History", VIEW, OPTIONS, "since:t until:t after:t before:t limit:u object:o" },
  { "StateAt", VIEW, OPTIONS, "object:o" },
  { "Undo", CONFIGURE, CHANGES },
  { "RaiseProtocolLevel", ADMINISTER, CHANGES },
  { "RotateKey", ADMINISTER, CHANGES },
  { "Shutdown", ADMINISTER, CHANGES },
  { "CheckAccess", NONE, HERE },
};

static const CsBusRule database_rules[] = {
  { "Get", DATABASE, OPTIONS, "linearizable:b" },
  { "GetMany", DATABASE, OPTIONS, "linearizable:b" },
  { "List", DATABASE, OPTIONS, "recursive:b values:b linearizable:b" },
  { "Set", DATABASE, CHANGES },
  { "Delete", DATABASE, CHANGES, "recursive:b" },
  { "Transact", DATABASE, CHANGES },
  { "ChangesSince", DATABASE, OPTIONS, "key:s limit:u" },
  { "GetRequest", DATABASE, 0 },
  { "CancelRequest", DATABASE, CHANGES },
  { "Snapshot", DATABASE, OPTIONS, "key:s" },
  { "Flush", DATABASE, OPTIONS, "timeout-ms:u" },
};

static const CsBusRule fence_device_rules[] = {
  { "Rename", ADMINISTER, CHANGES },
  { "SetProperties", ADMINISTER, CHANGES, "private:a{sv} reset:as" },
  { "ResetProperties", ADMINISTER, CHANGES },
  { "SetPrivateProperties", ADMINISTER, CHANGES },
  { "Test", ADMINISTER, CHANGES },
  { "Delete", ADMINISTER, CHANGES },
};

static const CsBusRule group_rules[] = {
  { "Rename", CONFIGURE, CHANGES },
  { "SetProperties", CONFIGURE, CHANGES, "private:a{sv} reset:as" },
  { "ResetProperties", CONFIGURE, CHANGES },
  { "SetPrivateProperties", CONFIGURE, CHANGES },
  { "Online", OPERATE, CHANGES },
  { "Offline", OPERATE, CHANGES, "until:t" },
  { "Move", OPERATE, CHANGES },
  { "TestFailover", OPERATE, CHANGES },
  { "Delete", CONFIGURE, CHANGES, "destroy:b" },
  { "SetPreferredOwners", CONFIGURE, CHANGES },
  { "CreateResource", CONFIGURE, CHANGES },
  { "Hold", OPERATE, CHANGES, "until:t" },
  { "Release", OPERATE, CHANGES },
  { "CancelOperation", OPERATE, CHANGES },
  { "Explain", VIEW, OPTIONS, "decision:t" },
  { "Plan", VIEW, OPTIONS, "until:t destroy:b" },
  { "Control", OPERATE, OPTIONS, "node:o timeout-ms:u" },
};

static const CsBusRule job_rules[] = {
  { "Cancel", OPERATE, OPTIONS, "reason:s" },
};

static const CsBusRule network_rules[] = {
  { "Rename", CONFIGURE, CHANGES },
  { "SetProperties", CONFIGURE, CHANGES, "private:a{sv} reset:as" },
  { "ResetProperties", CONFIGURE, CHANGES },
  { "SetPrivateProperties", CONFIGURE, CHANGES },
  { "Control", OPERATE, OPTIONS, "node:o timeout-ms:u" },
};

static const CsBusRule network_interface_rules[] = {
  { "Rename", CONFIGURE, CHANGES },
  { "SetProperties", CONFIGURE, CHANGES, "private:a{sv} reset:as" },
  { "ResetProperties", CONFIGURE, CHANGES },
  { "SetPrivateProperties", CONFIGURE, CHANGES },
  { "Control", OPERATE, OPTIONS, "node:o timeout-ms:u" },
};

static const CsBusRule node_rules[] = {
  { "Rename", CONFIGURE, CHANGES },
  { "SetProperties", CONFIGURE, CHANGES, "private:a{sv} reset:as" },
  { "ResetProperties", CONFIGURE, CHANGES },
  { "SetPrivateProperties", CONFIGURE, CHANGES },
  { "Pause", OPERATE, CHANGES, "drain:b until:t" },
  { "Resume", OPERATE, CHANGES, "failback:s" },
  { "Evict", ADMINISTER, CHANGES },
  { "Replace", ADMINISTER, CHANGES },
  { "Stop", ADMINISTER, CHANGES },
  { "Start", ADMINISTER, CHANGES },
  { "Fence", FORCE, CHANGES },
  { "ConfirmDown", FORCE, CHANGES },
  { "SetFenceLevels", ADMINISTER, CHANGES },
  { "Explain", VIEW, OPTIONS, "decision:t" },
  { "ReadLog", OPERATE, OPTIONS, "since:t until:t limit:u priority:u" },
  { "Control", OPERATE, OPTIONS, "node:o timeout-ms:u" },
};

static const CsBusRule quorum_rules[] = {
  { "SetWitness", ADMINISTER, CHANGES },
  { "SetVotes", ADMINISTER, CHANGES },
  { "ForceQuorum", FORCE, CHANGES },
  { "WhatIfDown", VIEW, 0 },
};

static const CsBusRule resource_rules[] = {
  { "Rename", CONFIGURE, CHANGES },
  { "SetProperties", CONFIGURE, CHANGES, "private:a{sv} reset:as" },
  { "ResetProperties", CONFIGURE, CHANGES },
  { "SetPrivateProperties", CONFIGURE, CHANGES },
  { "Online", OPERATE, CHANGES },
  { "Offline", OPERATE, CHANGES, "until:t" },
  { "Restart", OPERATE, CHANGES },
  { "Fail", OPERATE, CHANGES },
  { "Delete", CONFIGURE, CHANGES },
  { "MoveToGroup", CONFIGURE, CHANGES },
  { "AddDependency", CONFIGURE, CHANGES },
  { "RemoveDependency", CONFIGURE, CHANGES },
  { "SetDependencyExpression", CONFIGURE, CHANGES },
  { "CanDependOn", VIEW, 0 },
  { "AddPossibleOwner", CONFIGURE, CHANGES },
  { "RemovePossibleOwner", CONFIGURE, CHANGES },
  { "AddCheckpoint", CONFIGURE, CHANGES },
  { "RemoveCheckpoint", CONFIGURE, CHANGES },
  { "ValidatePrivateProperties", VIEW, 0 },
  { "SetMaintenance", OPERATE, CHANGES, "until:t" },
  { "ResetFailures", OPERATE, CHANGES },
  { "Probe", OPERATE, CHANGES },
  { "ConfirmOffline", FORCE, CHANGES },
  { "Explain", VIEW, OPTIONS, "decision:t" },
  { "Control", OPERATE, OPTIONS, "node:o timeout-ms:u" },
};

static const CsBusRule resource_type_rules[] = {
  { "SetProperties", CONFIGURE, CHANGES, "private:a{sv} reset:as" },
  { "ResetProperties", CONFIGURE, CHANGES },
  { "SetPrivateProperties", CONFIGURE, CHANGES },
  { "Delete", CONFIGURE, CHANGES },
  { "Control", OPERATE, OPTIONS, "node:o timeout-ms:u" },
};

static const CsBusRule setup_rules[] = {
  { "Check", ADMINISTER, 0 },
  { "Create", ADMINISTER, CHANGES },
  { "Join", ADMINISTER, CHANGES },
  { "Remove", ADMINISTER, CHANGES },
};

static const CsBusRule object_manager_rules[] = {
  { "GetManagedObjects", VIEW, HERE },
};

static const CsBusRule properties_rules[] = {
  { "Get", VIEW, HERE },
  { "GetAll", VIEW, HERE },
};

static const struct
{
  const char *interface;
  const CsBusRule *rules;
  guint n_rules;
} interfaces[] = {
  { "org.cluster.Cluster", cluster_rules, G_N_ELEMENTS (cluster_rules) },
  { "org.cluster.Database", database_rules, G_N_ELEMENTS (database_rules) },
  { "org.cluster.FenceDevice", fence_device_rules, G_N_ELEMENTS (fence_device_rules) },
  { "org.cluster.Group", group_rules, G_N_ELEMENTS (group_rules) },
  { "org.cluster.Job", job_rules, G_N_ELEMENTS (job_rules) },
  { "org.cluster.Network", network_rules, G_N_ELEMENTS (network_rules) },
  { "org.cluster.NetworkInterface", network_interface_rules, G_N_ELEMENTS (network_interface_rules) },
  { "org.cluster.Node", node_rules, G_N_ELEMENTS (node_rules) },
  { "org.cluster.Quorum", quorum_rules, G_N_ELEMENTS (quorum_rules) },
  { "org.cluster.Resource", resource_rules, G_N_ELEMENTS (resource_rules) },
  { "org.cluster.ResourceType", resource_type_rules, G_N_ELEMENTS (resource_type_rules) },
  { "org.cluster.Setup", setup_rules, G_N_ELEMENTS (setup_rules) },
  { "org.freedesktop.DBus.ObjectManager", object_manager_rules, G_N_ELEMENTS (object_manager_rules) },
  { "org.freedesktop.DBus.Properties", properties_rules, G_N_ELEMENTS (properties_rules) },
};

/**
 * cs_bus_rule_lookup:
 * @interface: name of an interface
 * @method: name of a method
 *
 * Returns: (transfer none) (nullable): the rule; %NULL: refuse
 */
const CsBusRule *
cs_bus_rule_lookup (const char *interface,
                    const char *method)
{
  for (guint i = 0; i < G_N_ELEMENTS (interfaces); i++)
    {
      if (!g_str_equal (interfaces[i].interface, interface))
        continue;
      for (guint j = 0; j < interfaces[i].n_rules; j++)
        if (g_str_equal (interfaces[i].rules[j].method, method))
          return &interfaces[i].rules[j];
    }
  return NULL;
}

static gboolean
find_in (const char  *list,
         const char  *name,
         char       **type)
{
  g_auto(GStrv) words = g_strsplit (list, " ", 0);
  gsize length = strlen (name);

  for (guint i = 0; words[i] != NULL; i++)
    if (strncmp (words[i], name, length) == 0 && words[i][length] == ':')
      {
        *type = g_strdup (words[i] + length + 1);
        return TRUE;
      }
  return FALSE;
}

/**
 * cs_bus_rule_find_option:
 * @self: a rule
 * @name: name of an option
 * @type: (out) (transfer full): the D-Bus signature of its value
 *
 * Returns: whether the method takes the option
 */
gboolean
cs_bus_rule_find_option (const CsBusRule  *self,
                         const char       *name,
                         char            **type)
{
  if ((self->flags & CS_BUS_RULE_CHANGES) != 0 && find_in (changing_options, name, type))
    return TRUE;
  return self->options != NULL && find_in (self->options, name, type);
}
