/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-word.h"

/* Values that mean something else than they say: words of the contract, and numbers that stand for none. States are in admin-state.c. */
static const struct
{
  const char *property;
  const char *value;
  const char *word;
} words[] = {
  { "Action", "off", N_("Stays off") },
  { "Action", "reboot", N_("Is switched on again") },
  { "Class", "generic", N_("Application") },
  { "Class", "network", N_("Network") },
  { "Class", "storage", N_("Storage") },
  { "ColdStart", "always", N_("Yes") },
  { "ColdStart", "never", N_("No") },
  { "DeadlockTimeoutMs", "0", N_("As its type says") },
  { "FailoverThreshold", "4294967295", N_("One less than there are nodes") },
  { "FencingState", "not-protected", N_("A failed node may go on unnoticed") },
  { "FencingState", "partly-protected", N_("Some nodes can be cut off") },
  { "FencingState", "protected", N_("Every node can be cut off") },
  { "FencingState", "protected-weak", N_("Every node can be cut off, some by a weak watchdog only") },
  { "IsAlivePollIntervalMs", "0", N_("As its type says") },
  { "LinkState", "down", N_("Down") },
  { "LinkState", "unknown", N_("Unknown") },
  { "LinkState", "up", N_("Up") },
  { "LooksAlivePollIntervalMs", "0", N_("As its type says") },
  { "PendingTimeoutMs", "0", N_("As its type says") },
  { "Priority", "0", N_("Does not start by itself") },
  { "Priority", "1000", N_("Low") },
  { "Priority", "2000", N_("Medium") },
  { "Priority", "3000", N_("High") },
  { "RestartAction", "failover", N_("Restart; when it fails again, move the group") },
  { "RestartAction", "none", N_("Nothing") },
  { "RestartAction", "restart", N_("Restart, and never move") },
  { "Role", "both", N_("Nodes and clients") },
  { "Role", "internal", N_("Nodes only") },
  { "StartDelayMs", "0", N_("None") },
  { "TakeoverWaitMs", "0", N_("Not possible: no node has a watchdog that counts") },
  { "Watchdog", "busy", N_("In use by another program") },
  { "Watchdog", "hardware", N_("Hardware") },
  { "Watchdog", "none", N_("None") },
  { "Watchdog", "virtual", N_("Of the virtual machine") },
  { "Watchdog", "weak", N_("Software") },
};

/**
 * admin_word_find:
 * @property: name on the bus
 * @value: a word of the contract, or a number
 *
 * Returns: (transfer none) (nullable): what people read instead; %NULL when the value speaks for itself
 */
const char *
admin_word_find (const char *property,
                 const char *value)
{
  for (guint i = 0; i < G_N_ELEMENTS (words); i++)
    if (g_str_equal (words[i].property, property) && g_str_equal (words[i].value, value))
      return _(words[i].word);
  return NULL;
}
