/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cli-add-checks.h"
#include "cli-create.h"
#include "cli-explain.h"
#include "cli-query.h"
#include "cli-template.h"
#include "cli-verbs-private.h"

const CliVerb cli_verbs_group[] = {
  { "group", "list", NULL, cli_list_run, { { 0 } }, CLI_OPTION_PROBLEMS, NULL, N_("List the groups."),
    "group list\ngroup list -o wide\ngroup list -g Name,State" },
  { "group", "show", NULL, cli_show_run, { SELF ("group", "GROUP") }, 0, NULL, N_("Show all properties of a group."),
    "group show SQL\ngroup show SQL -g State" },
  { "group", "create", "Cluster.CreateGroup", cli_create_run_group, { TEXT ("NAME"), MAYBE_PROPERTIES }, CHANGE | CLI_OPTION_IF_NOT_EXISTS | CLI_OPTION_TEMPLATE | CLI_OPTION_CLONE, NULL,
    N_("Create a group, either empty or from a template. The new group is offline, unless it gets a replicated volume."),
    "group create SQL\ngroup create Files Priority=3000 AutoFailback=yes FailbackWindow=22-6\n"
    "group create proxy --clone\ngroup create db --clone --primaries=1\n"
    "group create web --template=web-server --set=address=192.0.2.10 --set=unit=nginx.service" },
  { "group", "delete", "Group.Delete", NULL, { SELVES ("group", "GROUP") }, CHANGE | CLI_OPTION_IF_EXISTS | CLI_OPTION_DESTROY,
    N_("Delete %s and all its resources?"),
    N_("Delete groups. A group with resources requires --destroy and must be offline, or requires --keep-running."),
    "group delete SQL\ngroup delete SQL --destroy --yes\ngroup delete Web --keep-running --plan" },
  { "group", "rename", "Group.Rename", NULL, { SELF ("group", "GROUP"), TEXT ("NAME") }, CHANGE, NULL,
    N_("Rename a group."),
    "group rename SQL 'SQL Server'" },
  { "group", "set", "Group.SetProperties", cli_settings_run_set, { SELF ("group", "GROUP"), PROPERTIES },
    CHANGE | CLI_OPTION_PRIVATE, NULL,
    N_("Change properties of a group. NAME= restores the default."),
    "group set SQL FailoverThreshold=2 FailoverPeriod=6h\ngroup set SQL Description='Accounting' AutoFailback=\ngroup set SQL --private ticket=4711" },
  { "group", "add-checks", "Resource.SetProperties", cli_add_checks_run, { SELVES ("group", "GROUP") }, CHANGE, NULL,
    N_("Give existing groups the health checks and reviews of the matching templates. Nothing is restarted."),
    "group add-checks SQL" },
  { "group", "online", "Group.Online", NULL, { SELVES ("group", "GROUP") }, CHANGE, NULL, N_("Bring groups online."),
    "group online SQL" },
  { "group", "offline", "Group.Offline", NULL, { SELVES ("group", "GROUP") }, CHANGE | CLI_OPTION_UNTIL, NULL,
    N_("Take groups offline and keep them offline."), "group offline SQL --until 18:00" },
  { "group", "move", "Group.Move", NULL, { SELF ("group", "GROUP"), MAYBE_OBJECT ("node", "NODE") },
    CHANGE | CLI_OPTION_BEST | CLI_OPTION_COLD, NULL,
    N_("Move a group to a node. Without a node, the cluster chooses one."), "group move SQL C\ngroup move SQL" },
  { "group", "promote", "Group.Promote", NULL, { SELF ("group", "GROUP"), MAYBE_OBJECT ("node", "NODE") }, CHANGE, NULL,
    N_("Switch the primary of a clone over to a node. Without a node, the cluster chooses one."),
    "group promote SQL B\ngroup promote SQL" },
  { "group", "hold", "Group.Hold", NULL, { SELVES ("group", "GROUP") }, CHANGE | CLI_OPTION_UNTIL, NULL,
    N_("Put groups on hold, which suspends automatic restarts and moves."), "group hold SQL --reason 'end of month' --until 8h" },
  { "group", "release", "Group.Release", NULL, { SELVES ("group", "GROUP") }, CHANGE, NULL, N_("Release groups from hold."),
    "group release SQL" },
  { "group", "clear", "Group.ClearFailures", NULL, { SELVES ("group", "GROUP") }, CHANGE | CLI_OPTION_NODE, NULL,
    N_("Clear the failed starts of groups, after you have repaired the cause."), "group clear SQL" },
  { "group", "cancel", "Group.CancelOperation", NULL, { SELF ("group", "GROUP") }, CHANGE, NULL,
    N_("Cancel the operation in progress on a group."), "group cancel SQL" },
  { "group", "test", "Group.TestFailover", NULL, { SELF ("group", "GROUP"), MAYBE_OBJECT ("node", "NODE") }, CHANGE,
    N_("Fail over %s as if its node had failed?"), N_("Test failover by moving a group as if its node had failed."), "group test SQL C --yes" },
  { "group", "owners", "Group.SetPreferredOwners", NULL, { SELF ("group", "GROUP"), MAYBE_OBJECTS ("node", "NODE") },
    CHANGE, NULL,
    N_("Set the preferred owners of a group, in order. Without nodes, clear the list."), "group owners SQL A B\ngroup owners SQL" },
  { "group", "depend", "Group.AddDependency", NULL, { SELF ("group", "GROUP"), OBJECTS ("group", "PROVIDER") },
    CHANGE | CLI_OPTION_IF_NOT_EXISTS | CLI_OPTION_DEPENDENCY, NULL,
    N_("Make a group depend on other groups. It starts after them, stops before them, and stops when they fail."),
    "group depend Web SQL\ngroup depend Web Files --same-node\ngroup depend Web SQL --optional" },
  { "group", "undepend", "Group.RemoveDependency", NULL, { SELF ("group", "GROUP"), OBJECTS ("group", "PROVIDER") },
    CHANGE | CLI_OPTION_IF_EXISTS, NULL, N_("Remove dependencies on other groups."), "group undepend Web SQL" },
  { "group", "explain", NULL, cli_explain_run, { SELF ("group", "GROUP") }, CLI_OPTION_DECISION | CLI_OPTION_VERBOSE, NULL,
    N_("Explain the state of a group."), "group explain SQL" },
  { "group", "control", NULL, cli_query_run_control, { SELF ("group", "GROUP"), TEXT ("WORD"), MAYBE_PROPERTIES },
    CLI_OPTION_NODE, NULL,
    N_("Send a custom control command."), "group control SQL check" },
  { NULL },
};

const CliVerb cli_verbs_template[] = {
  { "template", "list", NULL, cli_template_run_list, { { 0 } }, 0, NULL, N_("List the templates installed on this "
                                                                            "machine."), "template list" },
  { "template", "show", NULL, cli_template_run_show, { { CLI_ARGUMENT_TEMPLATE, NULL, "TEMPLATE", 0 } }, 0, NULL,
    N_("Show the questions of a template. Answer them with --set in “cluster group create”."), "template show web-server" },
  { NULL },
};
