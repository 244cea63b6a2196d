/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cli-create.h"
#include "cli-verbs-private.h"

/* clang-format off */
const CliVerb cli_verbs_alert[] = {
  { "alert", "list", NULL, cli_list_run, { { 0 } }, CLI_OPTION_PROBLEMS, NULL, N_("List the alerts."), "alert list" },
  { "alert", "show", NULL, cli_show_run, { SELF ("alert", "ALERT") }, 0, NULL,
    N_("Show all properties of an alert, and its last delivery."), "alert show ops" },
  { "alert", "create", "Cluster.CreateAlert", cli_create_run_alert, { TEXT ("NAME"), MAYBE_PROPERTIES },
    CHANGE | CLI_OPTION_IF_NOT_EXISTS | CLI_OPTION_ALERT | CLI_OPTION_SEVERITY | CLI_OPTION_EVENT_KIND, NULL,
    N_("Create an alert, which sends events to a program, a webhook or a mail address. By default, it sends events of "
       "severity warning or higher. --kind takes a list."),
    "alert create ops --mail=ops@example.org\n"
    "alert create chat --webhook=https://chat.example.org/hooks/x1 --kind=failover,node-lost\n"
    "alert create snmp --program=/usr/local/bin/alert_snmp.sh --severity=info --kind=node,fencing,resource Recipient=192.0.2.9" },
  { "alert", "set", "Alert.SetProperties", cli_settings_run_set, { SELF ("alert", "ALERT"), PROPERTIES }, CHANGE, NULL,
    N_("Change properties of an alert."), "alert set ops Severity=error\nalert set ops Enabled=no" },
  { "alert", "rename", "Alert.Rename", NULL, { SELF ("alert", "ALERT"), TEXT ("NAME") }, CHANGE, NULL,
    N_("Rename an alert."), "alert rename ops on-call" },
  { "alert", "test", "Alert.Test", NULL, { SELVES ("alert", "ALERT") }, CHANGE, NULL,
    N_("Send a test event from the connected node, and report whether it was delivered."), "alert test ops" },
  { "alert", "delete", "Alert.Delete", NULL, { SELVES ("alert", "ALERT") }, CHANGE | CLI_OPTION_IF_EXISTS, NULL,
    N_("Delete alerts."), "alert delete ops" },
  { NULL },
};
/* clang-format on */
