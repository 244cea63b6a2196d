/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cli-fence-levels.h"
#include "cli-explain.h"
#include "cli-query.h"
#include "cli-replace.h"
#include "cli-setup.h"
#include "cli-update.h"
#include "cli-usage.h"
#include "cli-verbs-private.h"

#define NODE SELF ("node", "NODE")
#define NODES SELVES ("node", "NODE")

const CliVerb cli_verbs_node[] = {
  { "node", "list", NULL, cli_list_run, { { 0 } }, CLI_OPTION_PROBLEMS, NULL, N_("List the nodes."),
    "node list\nnode list -o wide" },
  { "node", "show", NULL, cli_show_run, { NODE }, 0, NULL, N_("Show all properties of a node."), "node show A" },
  { "node", "usage", NULL, cli_usage_run, { MAYBE_SELF ("node", "NODE") }, 0, NULL,
    N_("Show the measured CPU, memory and uptime of the nodes. JSON also has the last hour."), "node usage\nnode usage A" },
  { "node", "add", "Cluster.AddNode", cli_setup_run_add, { TEXT ("NAME"), MAYBE_PROPERTIES }, CHANGE | CLI_OPTION_ADDRESS | CLI_OPTION_CLOCK, NULL,
    N_("Add a node and print its secret join token. “cluster join HOST” on the new machine does this for you."),
    "node add fin-c --address=10.0.0.3\nnode add arbiter --address=10.0.0.9 CanHost=no" },
  { "node", "rename", "Node.Rename", NULL, { NODE, TEXT ("NAME") }, CHANGE, NULL, N_("Rename a node."),
    "node rename A alpha" },
  { "node", "set", "Node.SetProperties", cli_settings_run_set, { NODE, PROPERTIES }, CHANGE | CLI_OPTION_PRIVATE, NULL,
    N_("Change properties of a node. NAME= restores the default."), "node set A Description='rack 4'" },
  { "node", "pause", "Node.Pause", NULL, { NODES }, CHANGE | CLI_OPTION_UNTIL | CLI_OPTION_DRAIN | CLI_OPTION_COLD, NULL,
    N_("Pause nodes, so that no groups move to them."), "node pause B --reason 'new memory' --until 18:00" },
  { "node", "ready", "Node.CheckReadiness", cli_update_run_ready, { NODE }, CLI_OPTION_DOWNTIME, NULL,
    N_("Check whether a node can be drained and taken down now. If not, list the obstacles and exit with 5."),
    "node ready B\nnode ready B --allow-downtime --json" },
  { "node", "drain", "Node.Pause", NULL, { NODES }, CHANGE | CLI_OPTION_UNTIL | CLI_OPTION_COLD, NULL,
    N_("Pause nodes and move their groups to other nodes."), "node drain B --plan\nnode drain B" },
  { "node", "resume", "Node.Resume", NULL, { NODES }, CHANGE | CLI_OPTION_FAILBACK, NULL, N_("Resume paused nodes."),
    "node resume B" },
  { "node", "stop", "Node.Stop", NULL, { NODE }, CHANGE,
    N_("Stop %s? Its groups move to other nodes, and it keeps its vote."),
    N_("Move a node's groups to other nodes and stop hosting groups on it. The node keeps its vote."), "node stop B --yes" },
  { "node", "start", "Node.Start", NULL, { NODE }, CHANGE, NULL, N_("Let a stopped node host groups again."),
    "node start B" },
  { "node", "evict", "Node.Evict", NULL, { NODE }, CHANGE | CLI_OPTION_NAME_NEEDED,
    N_("Evict %s from the cluster? This cannot be undone."),
    N_("Remove a node from the cluster permanently."), "node evict B --confirm=Finance" },
  { "node", "replace", "Node.Replace", cli_replace_run, { NODE }, CHANGE | CLI_OPTION_NAME_NEEDED | CLI_OPTION_ADDRESS,
    N_("Replace %s? Its current machine leaves the cluster."),
    N_("Replace a node's machine and print a join token for the new one. The node keeps its name, owner lists and fence "
       "levels."),
    "node replace B --confirm=Finance\nnode replace B --address=10.0.0.7 --confirm=Finance" },
  { "node", "set-address", "Node.Replace", cli_replace_set_address, { NODE, { CLI_ARGUMENT_TEXT, NULL, "ADDRESS", CLI_ARGUMENT_MANY | CLI_ARGUMENT_OPTIONAL } },
    CHANGE | CLI_OPTION_NAME_NEEDED, N_("Change the addresses of %s? It must then rejoin, unless it is the only node."),
    N_("Change a node's addresses, one for each network, and print a token for rejoining. The node keeps its name, "
       "owner lists and fence levels. After a move to another subnet, give NODE=ADDRESS[,ADDRESS…] for all nodes "
       "instead, and run the command on each of them. That needs no quorum and no token."),
    "node set-address B 10.0.0.7 --confirm=Finance\nnode set-address A=10.5.0.1 B=10.5.0.2 --confirm=Finance" },
  { "node", "fence", "Node.Fence", NULL, { NODE }, CHANGE, N_("Fence %s? Everything on it stops without a clean "
                                                              "shutdown."),
    N_("Fence a node with its fence devices."), "node fence B --yes" },
  { "node", "confirm-down", "Node.ConfirmDown", NULL, { NODE }, CHANGE | CLI_OPTION_NAME_NEEDED,
    N_("Have you verified that %s is down? If it is still running, split brain can corrupt data."),
    N_("Confirm that a node is powered off, so that its groups can fail over."), "node confirm-down B --confirm=Finance" },
  { "node", "fence-levels", "Node.SetFenceLevels", cli_fence_levels_run,
    { NODE, { CLI_ARGUMENT_TEXT, NULL, "DEVICE[,DEVICE]", CLI_ARGUMENT_OPTIONAL | CLI_ARGUMENT_MANY } }, CHANGE, NULL,
    N_("Set the fence levels of a node, in the order they are tried. Devices joined by commas form one level and must "
       "all succeed."),
    "node fence-levels B ipmi-b pdu-1,pdu-2" },
  { "node", "log", NULL, cli_query_run_log, { NODE },
    CLI_OPTION_SINCE | CLI_OPTION_UNTIL | CLI_OPTION_LIMIT | CLI_OPTION_PRIORITY, NULL,
    N_("Show the log of the cluster service on a node."), "node log B --since 1h" },
  { "node", "control", NULL, cli_query_run_control, { NODE, TEXT ("WORD"), MAYBE_PROPERTIES }, CLI_OPTION_NODE, NULL,
    N_("Send a custom control command."), "node control A check" },
  { NULL },
};

const CliVerb cli_verbs_network[] = {
  { "network", "list", NULL, cli_list_run, { { 0 } }, CLI_OPTION_PROBLEMS, NULL, N_("List the networks."),
    "network list" },
  { "network", "show", NULL, cli_show_run, { SELF ("network", "NETWORK") }, 0, NULL,
    N_("Show all properties of a network."), "network show client" },
  { "network", "add", "Cluster.AddNetwork", NULL, { TEXTS ("NODE=ADDRESS") }, CHANGE, NULL,
    N_("Add a network between the nodes, with one address for each node. Groups keep running."),
    "network add A=10.1.0.1 B=10.1.0.2" },
  { "network", "remove", "Network.Remove", NULL, { SELF ("network", "NETWORK") }, CHANGE,
    N_("Remove %s? The nodes then depend on their other networks."),
    N_("Remove a network between the nodes, except the first. Groups keep running."), "network remove network-0 --yes" },
  { "network", "rename", "Network.Rename", NULL, { SELF ("network", "NETWORK"), TEXT ("NAME") }, CHANGE, NULL,
    N_("Rename a network."), "network rename network-0 client" },
  { "network", "set", "Network.SetProperties", cli_settings_run_set, { SELF ("network", "NETWORK"), PROPERTIES },
    CHANGE | CLI_OPTION_PRIVATE, NULL,
    N_("Change properties of a network. NAME= restores the default."), "network set client Role=internal" },
  { NULL },
};

const CliVerb cli_verbs_interface[] = {
  { "interface", "list", NULL, cli_list_run, { { 0 } }, CLI_OPTION_PROBLEMS, NULL, N_("List the network interfaces."),
    "interface list -o wide" },
  { "interface", "show", NULL, cli_show_run, { SELF ("interface", "INTERFACE") }, 0, NULL,
    N_("Show all properties of a network interface."), "interface show A:0" },
  { "interface", "rename", "NetworkInterface.Rename", NULL, { SELF ("interface", "INTERFACE"), TEXT ("NAME") }, CHANGE,
    NULL, N_("Rename a network interface."), "interface rename A:0 a0" },
  { "interface", "set", "NetworkInterface.SetProperties", cli_settings_run_set,
    { SELF ("interface", "INTERFACE"), PROPERTIES }, CHANGE | CLI_OPTION_PRIVATE, NULL,
    N_("Change properties of a network interface. NAME= restores the default."), "interface set a0 Description='upper port'" },
  { NULL },
};
