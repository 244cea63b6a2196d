/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cli-fence-levels.h"
#include "cli-explain.h"
#include "cli-query.h"
#include "cli-replace.h"
#include "cli-setup.h"
#include "cli-verbs-private.h"

#define NODE SELF ("node", "NODE")
#define NODES SELVES ("node", "NODE")

const CliVerb cli_verbs_node[] = {
  { "node", "list", NULL, cli_list_run, { { 0 } }, CLI_OPTION_PROBLEMS, NULL, N_("List the nodes."),
    "node list\nnode list -o wide" },
  { "node", "show", NULL, cli_show_run, { NODE }, 0, NULL, N_("Show all properties of a node."), "node show A" },
  { "node", "add", "Cluster.AddNode", cli_setup_run_add, { TEXT ("NAME"), MAYBE_PROPERTIES }, CHANGE | CLI_OPTION_ADDRESS | CLI_OPTION_CLOCK, NULL,
    N_("Take a machine into the list of nodes, and print the token that it joins with, a secret. “cluster join” on the machine does both."),
    "node add fin-c --address=10.0.0.3\nnode add arbiter --address=10.0.0.9 CanHost=no" },
  { "node", "rename", "Node.Rename", NULL, { NODE, TEXT ("NAME") }, CHANGE, NULL, N_("Give a node another name."),
    "node rename A alpha" },
  { "node", "set", "Node.SetProperties", cli_settings_run_set, { NODE, PROPERTIES }, CHANGE | CLI_OPTION_PRIVATE, NULL,
    N_("Change properties of a node; NAME= gives the default back."), "node set A Description='rack 4'" },
  { "node", "pause", "Node.Pause", NULL, { NODES }, CHANGE | CLI_OPTION_UNTIL | CLI_OPTION_DRAIN, NULL,
    N_("Keep groups from coming to nodes."), "node pause B --reason 'new memory' --until 18:00" },
  { "node", "drain", "Node.Pause", NULL, { NODES }, CHANGE | CLI_OPTION_UNTIL, NULL,
    N_("Pause nodes and move their groups away."), "node drain B --plan\nnode drain B" },
  { "node", "resume", "Node.Resume", NULL, { NODES }, CHANGE | CLI_OPTION_FAILBACK, NULL, N_("End a pause."),
    "node resume B" },
  { "node", "stop", "Node.Stop", NULL, { NODE }, CHANGE,
    N_("Stop %s? Its groups move away; the service there goes on voting."),
    N_("Move the groups of a node away and leave its service idle."), "node stop B --yes" },
  { "node", "start", "Node.Start", NULL, { NODE }, CHANGE, NULL, N_("Let a stopped node host groups again."),
    "node start B" },
  { "node", "evict", "Node.Evict", NULL, { NODE }, CHANGE | CLI_OPTION_NAME_NEEDED,
    N_("Take %s out of the cluster? This cannot be undone."),
    N_("Take a node out of the cluster."), "node evict B --confirm=Finance" },
  { "node", "replace", "Node.Replace", cli_replace_run, { NODE }, CHANGE | CLI_OPTION_NAME_NEEDED | CLI_OPTION_ADDRESS,
    N_("Replace %s? Its present machine leaves the cluster."),
    N_("Put another machine in the place of a node, and print its join token. The node keeps its name, owner lists and fence levels."),
    "node replace B --confirm=Finance\nnode replace B --address=10.0.0.7 --confirm=Finance" },
  { "node", "set-address", "Node.Replace", cli_replace_run, { NODE, { CLI_ARGUMENT_TEXT, NULL, "ADDRESS", CLI_ARGUMENT_MANY } },
    CHANGE | CLI_OPTION_NAME_NEEDED, N_("Change the addresses of %s? Unless it is the only node, it must then join again."),
    N_("Give a node other addresses, one for each network, and print the token that it joins with again. It keeps its name, owner lists and fence levels."),
    "node set-address B 10.0.0.7 --confirm=Finance" },
  { "node", "fence", "Node.Fence", NULL, { NODE }, CHANGE, N_("Cut %s off? What runs there is lost."),
    N_("Cut a node off by its fence devices."), "node fence B --yes" },
  { "node", "confirm-down", "Node.ConfirmDown", NULL, { NODE }, CHANGE | CLI_OPTION_NAME_NEEDED,
    N_("Is %s really off? If it still runs, data may be destroyed."),
    N_("Give your word that a node is off, so that its groups are started elsewhere."), "node confirm-down B --confirm=Finance" },
  { "node", "fence-levels", "Node.SetFenceLevels", cli_fence_levels_run,
    { NODE, { CLI_ARGUMENT_TEXT, NULL, "DEVICE[,DEVICE]", CLI_ARGUMENT_OPTIONAL | CLI_ARGUMENT_MANY } }, CHANGE, NULL,
    N_("Choose the fence devices of a node: levels in the order they are tried; in a level, with commas between, all of them."),
    "node fence-levels B ipmi-b pdu-1,pdu-2" },
  { "node", "log", NULL, cli_query_run_log, { NODE },
    CLI_OPTION_SINCE | CLI_OPTION_UNTIL | CLI_OPTION_LIMIT | CLI_OPTION_PRIORITY, NULL,
    N_("Show the log of the cluster service of a node."), "node log B --since 1h" },
  { "node", "control", NULL, cli_query_run_control, { NODE, TEXT ("WORD"), MAYBE_PROPERTIES }, CLI_OPTION_NODE, NULL,
    N_("Ask for something beyond the contract."), "node control A check" },
  { NULL },
};

const CliVerb cli_verbs_network[] = {
  { "network", "list", NULL, cli_list_run, { { 0 } }, CLI_OPTION_PROBLEMS, NULL, N_("List the networks."),
    "network list" },
  { "network", "show", NULL, cli_show_run, { SELF ("network", "NETWORK") }, 0, NULL,
    N_("Show all properties of a network."), "network show client" },
  { "network", "rename", "Network.Rename", NULL, { SELF ("network", "NETWORK"), TEXT ("NAME") }, CHANGE, NULL,
    N_("Give a network another name."), "network rename network-0 client" },
  { "network", "set", "Network.SetProperties", cli_settings_run_set, { SELF ("network", "NETWORK"), PROPERTIES },
    CHANGE | CLI_OPTION_PRIVATE, NULL,
    N_("Change properties of a network; NAME= gives the default back."), "network set client Role=internal" },
  { NULL },
};

const CliVerb cli_verbs_interface[] = {
  { "interface", "list", NULL, cli_list_run, { { 0 } }, CLI_OPTION_PROBLEMS, NULL, N_("List the network interfaces."),
    "interface list -o wide" },
  { "interface", "show", NULL, cli_show_run, { SELF ("interface", "INTERFACE") }, 0, NULL,
    N_("Show all properties of a network interface."), "interface show A:0" },
  { "interface", "rename", "NetworkInterface.Rename", NULL, { SELF ("interface", "INTERFACE"), TEXT ("NAME") }, CHANGE,
    NULL, N_("Give a network interface another name."), "interface rename A:0 a0" },
  { "interface", "set", "NetworkInterface.SetProperties", cli_settings_run_set,
    { SELF ("interface", "INTERFACE"), PROPERTIES }, CHANGE | CLI_OPTION_PRIVATE, NULL,
    N_("Change properties of a network interface; NAME= gives the default back."), "interface set a0 Description='upper port'" },
  { NULL },
};
