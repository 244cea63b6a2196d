/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <string.h>

#include "cli-contract.h"
#include "cli-interfaces.h"
#include "cluster-spelling.h"

/* The file of an interface as it was at build time. */
static GBytes *
load_text (const CliKind *kind)
{
  g_autofree char *path = g_strdup_printf ("/org/cluster/interfaces/org.cluster.%s.xml", kind->name);

  return g_resource_lookup_data (cli_interfaces_get_resource (), path, G_RESOURCE_LOOKUP_FLAGS_NONE, NULL);
}

/**
 * cli_contract_get_interface:
 * @kind: a kind
 *
 * Returns: (transfer none): its interface; parsed once, kept until the program ends
 */
GDBusInterfaceInfo *
cli_contract_get_interface (const CliKind *kind)
{
  static GHashTable *parsed = NULL;
  GDBusNodeInfo *node;

  if (parsed == NULL)
    parsed = g_hash_table_new_full (NULL, NULL, NULL, (GDestroyNotify) g_dbus_node_info_unref);
  node = g_hash_table_lookup (parsed, kind);
  if (node == NULL)
    {
      g_autoptr(GBytes) text = load_text (kind);

      node = g_dbus_node_info_new_for_xml (g_bytes_get_data (text, NULL), NULL);
      g_hash_table_insert (parsed, (gpointer) kind, node);
    }
  return node->interfaces[0];
}

/**
 * cli_contract_get_method:
 * @kind: a kind
 * @method: a method of it
 *
 * Returns: (nullable) (transfer none): its arguments
 */
GDBusMethodInfo *
cli_contract_get_method (const CliKind *kind,
                         const char    *method)
{
  return g_dbus_interface_info_lookup_method (cli_contract_get_interface (kind), method);
}

/**
 * cli_contract_names_match:
 * @property: name of a property as on the bus, as `FailoverPeriodMs`
 * @written: what somebody wrote, as `failover-period`
 *
 * Returns: whether @written means @property: case, `-` and `_` do not count, and the unit at the end may be left out
 */
gboolean
cli_contract_names_match (const char *property,
                          const char *written)
{
  return cluster_spelling_is_property (property, written);
}

/**
 * cli_contract_find_property:
 * @kind: a kind
 * @name: a property as somebody wrote it
 *
 * Returns: (nullable) (transfer none): the property that is meant
 */
GDBusPropertyInfo *
cli_contract_find_property (const CliKind *kind,
                            const char    *name)
{
  GDBusInterfaceInfo *interface = cli_contract_get_interface (kind);

  for (guint i = 0; interface->properties != NULL && interface->properties[i] != NULL; i++)
    if (cli_contract_names_match (interface->properties[i]->name, name))
      return interface->properties[i];
  return NULL;
}

/**
 * cli_contract_is_settable:
 * @property: a property
 *
 * The contract says of every property that it is read-only, for changes are methods; this tells which SetProperties takes. Only help and
 * completion rely on it: what is written is sent, and the service decides.
 *
 * Returns: whether it is worth offering
 */
gboolean
cli_contract_is_settable (const GDBusPropertyInfo *property)
{
  static const char *const others[] = {
    "Id", "Name", "Type", "Group", "State", "StateDetail", "Reason", "Revision", "PersistentState", "DependencyExpression", "Checkpoints", "MonitorProcess",
    "Maintenance", "MaintenanceUntil", "MaintenanceReason", "InMaintenance", "Drain", "Version", "ProtocolLevel", "StatusInformation", "Watchdog", "Votes", "Agent",
    "Address", "LinkState", "LatencyUs", "Adapter", "Module", "Class", "RunAs", "Epoch", "Stale", "FencingState", "FailoverProtection", "DetectionTimeMs",
    "LeaseMs", "TakeoverWaitMs", "Path", "Digest", "Method", "Target", "CanMigrate", "EffectiveDemands", "ReportedDemands", "LastFenced", "LastRan",
    "Unreachable", "FenceTimeMs", "Traits", "ChosenCheck", NULL,
  };

  if (g_strv_contains (others, property->name))
    return FALSE;
  return *property->signature != 'o' && (*property->signature != 'a' || g_str_equal (property->signature, "as") || g_str_equal (property->signature, "a{ss}"));
}

/**
 * cli_contract_get_doc:
 * @kind: a kind
 * @property: name of a property as on the bus
 *
 * Returns: (nullable) (transfer full): what the contract says of it, one line
 */
char *
cli_contract_get_doc (const CliKind *kind,
                      const char    *property)
{
  g_autofree char *pattern = g_strdup_printf ("<!--[ \\n]+%s: (.*?)[ \\n]*-->", property);
  g_autoptr(GRegex) regex = g_regex_new (pattern, G_REGEX_DOTALL, 0, NULL);
  g_autoptr(GRegex) blanks = g_regex_new ("[ \\n]+", 0, 0, NULL);
  g_autoptr(GMatchInfo) match = NULL;
  g_autoptr(GBytes) text = load_text (kind);
  g_autofree char *doc = NULL;

  if (!g_regex_match_full (regex, g_bytes_get_data (text, NULL), g_bytes_get_size (text), 0, 0, &match, NULL))
    return NULL;
  doc = g_match_info_fetch (match, 1);
  return g_strstrip (g_regex_replace_literal (blanks, doc, -1, 0, " ", 0, NULL));
}
