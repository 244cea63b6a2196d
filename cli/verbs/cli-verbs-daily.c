/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cli-adopt.h"
#include "cli-capacity.h"
#include "cli-check.h"
#include "cli-complete.h"
#include "cli-config.h"
#include "cli-create.h"
#include "cli-drill.h"
#include "cli-events.h"
#include "cli-explain.h"
#include "cli-help.h"
#include "cli-maintenance.h"
#include "cli-metrics.h"
#include "cli-outages.h"
#include "cli-plan.h"
#include "cli-query.h"
#include "cli-setup.h"
#include "cli-status.h"
#include "cli-update.h"
#include "cli-verbs-private.h"
#include "cli-watch.h"

const CliVerb cli_verbs_daily[] = {
  { NULL, "status", NULL, cli_status_run, { { 0 } }, CLI_OPTION_FOLLOW | CLI_OPTION_AT | CLI_OPTION_PROBLEMS, NULL,
    N_("Show the cluster's problems, nodes, groups and resources. With --follow, also print each state change."),
    "status\nstatus --problems\nstatus --follow --json=lines" },
  { NULL, "watch", NULL, cli_watch_run, { { 0 } }, CLI_OPTION_PROBLEMS, NULL,
    N_("Show a live, full-screen status. Keys: g group by node, p problems only, / filter by name, e explain problems, "
       "q quit."),
    "watch\nwatch --problems" },
  { NULL, "online", "Online", NULL, { SELVES ("group,resource", "OBJECT") }, CHANGE, NULL,
    N_("Bring groups or resources online, including their dependencies."),
    "online SQL\nonline resource/web-ip --wait=30s\nonline SQL Files --no-wait" },
  { NULL, "offline", "Offline", NULL, { SELVES ("group,resource", "OBJECT") }, CHANGE | CLI_OPTION_UNTIL, NULL,
    N_("Take groups or resources offline, including their dependents, and keep them offline."),
    "offline SQL --plan\noffline SQL --reason 'disk swap' --until 18:00\noffline resource/web" },
  { NULL, "move", "Move", NULL, { SELF ("group", "GROUP"), MAYBE_OBJECT ("node", "NODE") }, CHANGE | CLI_OPTION_BEST | CLI_OPTION_COLD,
    NULL,
    N_("Move a group to a node. Without a node, the cluster chooses one."),
    "move SQL C\nmove SQL --best --plan\nmove 'SQL Server' B --no-wait" },
  { NULL, "adopt", "Cluster.Adopt", cli_adopt_run, { { CLI_ARGUMENT_TEXT, NULL, "UNIT", CLI_ARGUMENT_OPTIONAL | CLI_ARGUMENT_MANY } },
    CLI_OPTION_ADOPT | CLI_OPTION_VOLUME | CLI_OPTION_GUESTS | CLI_OPTION_ADDRESS | CLI_OPTION_GROUP | CLI_OPTION_NODE | CLI_OPTION_PLAN | CLI_OPTION_YES
      | CLI_OPTION_STRICT | CLI_OPTION_REASON, NULL,
    N_("Take over running systemd units as a new group, without restarting them. Without a unit, list the candidates."),
    "adopt\nadopt mosquitto.service --address=192.0.2.10 --data=none --plan\nadopt unbound --clone --address=192.0.2.53 --data=none\n"
    "adopt backup.timer --with=SQL --primary\nadopt --guests" },
  { NULL, "capacity", NULL, cli_capacity_run, { { 0 } }, 0, NULL,
    N_("Show the capacities of the nodes, and how much of them the groups use."),
    "capacity\ncapacity --json" },
  { NULL, "rebalance", "Cluster.Rebalance", NULL, { { 0 } }, CHANGE, NULL,
    N_("Even out the load of the nodes with few live migrations. Nothing is restarted."),
    "rebalance --plan\nrebalance" },
  { NULL, "promote", "Promote", NULL, { SELF ("group", "GROUP"), MAYBE_OBJECT ("node", "NODE") }, CHANGE, NULL,
    N_("Switch the primary of a clone over to a node. Without a node, the cluster chooses one."),
    "promote SQL B\npromote SQL --plan" },
  { NULL, "pause", "Pause", NULL, { SELVES ("node", "NODE") }, CHANGE | CLI_OPTION_UNTIL | CLI_OPTION_DRAIN | CLI_OPTION_COLD, NULL,
    N_("Pause nodes, so that no groups move to them. Running groups stay unless you add --drain."),
    "pause B --drain --reason 'new memory' --until 2h\npause B --plan\npause B" },
  { NULL, "resume", "Resume", NULL, { SELVES ("node", "NODE") }, CHANGE | CLI_OPTION_FAILBACK, NULL,
    N_("Resume paused nodes."), "resume B\nresume B --failback=immediately" },
  { NULL, "maintenance", "SetMaintenance", cli_maintenance_run, { SWITCH ("on|off"), MAYBE_OBJECTS ("group", "GROUP") },
    CHANGE | CLI_OPTION_UNTIL, NULL,
    N_("Turn maintenance mode on or off for groups, or for the whole cluster. In maintenance mode, resources are not "
       "started, stopped or moved. When it ends, they are probed first."),
    "maintenance on --reason 'storage upgrade'\nmaintenance on SQL --until 2h\nmaintenance off" },
  { NULL, "drill", "Cluster.Drill", cli_drill_run, { MAYBE_OBJECTS ("group", "GROUP") }, SEQUENCE | CLI_OPTION_FENCE | CLI_OPTION_COLD,
    N_("Start the drill? Each move interrupts the group's service, unless it is a live migration."),
    N_("Rehearse a failover. Move groups to every node that could take them, check them there, and bring them back. "
       "With --fence, test the fencing of a node."),
    "drill SQL --plan\ndrill SQL Files\ndrill --fence B\ndrill --fence B --watchdog\ndrill --status\ndrill --cancel" },
  { NULL, "update", "Cluster.Update", cli_update_run, { { 0 } }, SEQUENCE | CLI_OPTION_UPDATE | CLI_OPTION_UPDATE_LOG | CLI_OPTION_DOWNTIME, NULL,
    N_("Patch the cluster, one node at a time. Each node is drained, upgraded, rebooted if needed, and resumed."),
    "update --plan\nupdate\nupdate --command=/usr/local/sbin/patch-node --reboot=always\nupdate --status\nupdate --log B" },
  { NULL, "explain", NULL, cli_explain_run, { MAYBE_SELF ("group,resource,node,cluster", "OBJECT") },
    CLI_OPTION_DECISION | CLI_OPTION_VERBOSE, NULL,
    N_("Explain the state of a group, resource or node, or of the cluster. With --decision, explain a past decision."),
    "explain SQL\nexplain resource/web --json\nexplain --decision 4711" },
  { NULL, "plan", NULL, cli_plan_run, { TEXTS ("COMMANDS") }, CLI_OPTION_STRICT, NULL,
    N_("Show the combined effect of several commands, separated by semicolons. Nothing is changed."),
    "plan 'pause node B; move SQL C'\nplan 'offline SQL'" },
  { NULL, "events", NULL, cli_events_run,
    { MAYBE_SELF ("group,resource,node,cluster,type,network,interface,fence,alert", "OBJECT") },
    CLI_OPTION_FOLLOW | CLI_OPTION_SINCE | CLI_OPTION_UNTIL | CLI_OPTION_AFTER | CLI_OPTION_LIMIT | CLI_OPTION_SEVERITY | CLI_OPTION_EVENT_KIND, NULL,
    N_("Show the event log. With -f, keep printing new events."),
    "events --since 2h --severity warning\nevents -f --json=lines\nevents SQL" },
  { NULL, "log", NULL, cli_query_run_log, { MAYBE_SELF ("node", "NODE") },
    CLI_OPTION_SINCE | CLI_OPTION_UNTIL | CLI_OPTION_LIMIT | CLI_OPTION_PRIORITY, NULL,
    N_("Show the log of the cluster service on a node."), "log\nlog B --since 10min\nlog -n 20 --priority=4" },
  { NULL, "problems", NULL, cli_check_run_problems, { { 0 } }, 0, NULL,
    N_("List outages and the known obstacles to a failover, with causes and remedies."), "problems\nproblems --json" },
  { NULL, "outages", NULL, cli_outages_run, { MAYBE_SELF ("group", "GROUP") }, CLI_OPTION_SINCE | CLI_OPTION_UNTIL | CLI_OPTION_LIMIT, NULL,
    N_("List past and current outages with their causes, and each group's availability over 30 days, or from --since to --until."),
    "outages\noutages SQL --since 7d\noutages --since 2026-01-01 --until 2026-02-01\noutages --json" },
  { NULL, "acknowledge", "Cluster.AcknowledgeProblem", NULL, { TEXT ("ID") }, CHANGE | CLI_OPTION_UNTIL, NULL,
    N_("Mark a problem as known, so that “cluster check” ignores it. --reason is required. The default for --until is 24 hours."),
    "acknowledge node-down:B --reason 'new mainboard' --until 8h" },
  { NULL, "unacknowledge", "Cluster.UnacknowledgeProblem", NULL, { TEXT ("ID") }, CHANGE, NULL,
    N_("End the acknowledgement of a problem."), "unacknowledge node-down:B" },
  { NULL, "check", NULL, cli_check_run, { { 0 } }, 0, NULL,
    N_("Run as a Nagios-compatible monitoring plugin. Print one line with performance data, and exit with 0 (OK), 1 "
       "(warning), 2 (critical) or 3 (unknown)."),
    "check" },
  { NULL, "metrics", NULL, cli_metrics_run, { MAYBE_FILE_NAME ("FILE") }, 0, NULL,
    N_("Print metrics in the text format of Prometheus, or replace FILE with them atomically."),
    "metrics\nmetrics --json" },
  { NULL, "validate", NULL, cli_query_run_validate, { MAYBE_SELF ("group,resource,node,type,network,fence,alert", "OBJECT") },
    CLI_OPTION_STRICT, NULL,
    N_("Check the configuration for problems that could prevent recovery from a failure."), "validate\nvalidate SQL\nvalidate --strict" },
  { NULL, "undo", "Cluster.Undo", cli_config_run_undo, { MAYBE_NUMBER ("REVISION") }, CHANGE, NULL,
    N_("Undo a configuration change by creating a new revision. The default is the most recent change."), "undo\nundo 214 --plan" },
  { NULL, "create", "Setup.Create", cli_setup_run_create, { TEXT ("NAME") }, CREATING, NULL,
    N_("Create a cluster with this machine as its first node. Nothing is changed unless all checks pass."), "create Finance --address=10.0.0.1\ncreate Finance --address=10.0.0.1 --address=10.1.0.1 --node=fin-a" },
  { NULL, "join", "Setup.Join", cli_setup_run_join, { MAYBE_TEXT ("HOST") }, JOINING, NULL,
    N_("Join this machine to a cluster, through ssh to one of its nodes or with a token from “cluster node add”."),
    "join root@fin-a.example.org\njoin fin-a --address=10.0.0.2 --address=10.1.0.2\njoin --token-file=/root/token" },
  { NULL, "help", NULL, cli_help_run, { MAYBE_TEXT ("NOUN"), MAYBE_TEXT ("VERB") }, 0, NULL,
    N_("Show help for a noun or verb."), "help\nhelp group\nhelp resource set" },
  { NULL },
};
