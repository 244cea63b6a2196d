/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-alert-incident.h"
#include "cs-alert-meaning.h"
#include "cs-clients.h"
#include "cs-event.h"

/* What an event means for the people who get it. The engine judges the events about problems. */

/* Routine work causes these for a moment. If the condition lasts, a problem or another event reports it. */
static const char *const passing_kinds[] = {
  "interface-down", "network-down", "node-away", "probe-failed", "probe-unanswered", NULL,
};

/* An update keeps its own reboots quiet, so people are told that it runs. */
static const char *const announced_kinds[] = { "update-cancelled", "update-done", "update-started", NULL };

/* These stop no resource. */
static const char *const harmless_kinds[] = {
  "alert-dropped",       "alert-failed",  "attribute-flapping", "changes-discarded", "database-replaced",
  "fence-device-failed", "invalid-value", "node-down",          "node-drain",        "notify-failed",
  "probe-failed",        "votes-changed", "watchdog",           "watchdog-busy",     NULL,
};

/* Returns: the severity that counts for an alert which names no kinds */
const char *
cs_alert_meaning_weigh (const char *kind, const char *severity)
{
  if (g_strv_contains (announced_kinds, kind))
    return CS_EVENT_WARNING;
  return g_strv_contains (passing_kinds, kind) ? CS_EVENT_NOTICE : severity;
}

/* Returns: one of the CS_CLIENTS_ words, or "" for an event that reports no trouble */
const char *
cs_alert_meaning_judge_clients (GVariant *event)
{
  const char *kind = cs_alert_get_text (event, "kind"), *severity = cs_alert_get_text (event, "severity");
  const char *judged = cs_alert_get_input (event, "clients");

  if (*judged != '\0')
    return judged;
  if (g_strv_contains (announced_kinds, kind) || g_strv_contains (harmless_kinds, kind))
    return CS_CLIENTS_UNAFFECTED;
  if (g_str_equal (severity, CS_EVENT_INFO) || g_str_equal (severity, CS_EVENT_NOTICE)
      || cs_alert_incident_find_resolved (event) != NULL)
    return "";
  return CS_CLIENTS_UNKNOWN;
}
