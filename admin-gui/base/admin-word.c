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
  { "Action", "off", N_("Power off") },
  { "Action", "reboot", N_("Reboot") },
  { "Class", "generic", N_("Application") },
  { "Class", "network", N_("Network") },
  { "Class", "storage", N_("Storage") },
  { "ColdStart", "always", N_("Yes") },
  { "ColdStart", "never", N_("No") },
  { "DeadlockTimeoutMs", "0", N_("Resource type default") },
  { "FailoverThreshold", "4294967295", N_("Automatic") },
  { "FailoverProtection", "fencing", N_("Fails over after fencing") },
  { "FailoverProtection", "none", N_("No automatic failover") },
  { "FailoverProtection", "partial", N_("Fails over only from nodes with fencing") },
  { "FailoverProtection", "safe", N_("Fails over without fencing") },
  { "FailoverProtection", "unfenced", N_("Fails over at the risk of split brain") },
  { "FenceTimeMs", "0", N_("Not measured yet") },
  { "FencingState", "not-protected", N_("No node is protected") },
  { "FencingState", "partly-protected", N_("Some nodes") },
  { "FencingState", "protected", N_("All nodes") },
  { "FencingState", "protected-by-quorum", N_("No group needs fencing") },
  { "FencingState", "protected-weak", N_("All nodes (some only by a weak watchdog)") },
  { "IsAlivePollIntervalMs", "0", N_("Resource type default") },
  { "LinkState", "down", N_("Down") },
  { "LinkState", "unknown", N_("Unknown") },
  { "LinkState", "up", N_("Up") },
  { "LooksAlivePollIntervalMs", "0", N_("Resource type default") },
  { "Method", "mail", N_("Mail") },
  { "Method", "program", N_("Program") },
  { "Method", "webhook", N_("Webhook") },
  { "PendingTimeoutMs", "0", N_("Resource type default") },
  { "PersistentState", "false", N_("Offline") },
  { "PersistentState", "true", N_("Online") },
  { "Priority", "0", N_("No automatic start") },
  { "Priority", "1000", N_("Low (1000)") },
  { "Priority", "2000", N_("Medium (2000)") },
  { "Priority", "3000", N_("High (3000)") },
  { "RestartAction", "failover", N_("Restart, then fail over") },
  { "RestartAction", "none", N_("Do not restart") },
  { "RestartAction", "restart", N_("Restart without failover") },
  { "Role", "both", N_("Nodes and clients") },
  { "Role", "internal", N_("Nodes only") },
  { "Severity", "critical", N_("Critical") },
  { "Severity", "error", N_("Error") },
  { "Severity", "info", N_("Information") },
  { "Severity", "notice", N_("Notice") },
  { "Severity", "warning", N_("Warning") },
  { "StartDelayMs", "0", N_("None") },
  { "TakeoverWaitMs", "0", N_("Unavailable: no node has a trusted watchdog") },
  { "Watchdog", "busy", N_("In use by another program") },
  { "Watchdog", "hardware", N_("Hardware") },
  { "Watchdog", "none", N_("None") },
  { "Watchdog", "virtual", N_("Virtual") },
  { "Watchdog", "weak", N_("Software") },
  { "check", "failed", N_("Failed") },
  { "check", "failing", N_("Failing") },
  { "check", "missed", N_("Missed") },
  { "check", "passing", N_("Passing") },
  { "check", "paused", N_("Paused") },
  { "check", "starting", N_("Starting") },
  { "check", "suspect", N_("Suspect") },
  { "check", "unknown", N_("Unknown") },
  { "check", "waiting", N_("Waiting") },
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
