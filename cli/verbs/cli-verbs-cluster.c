/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cli-create.h"
#include "cli-explain.h"
#include "cli-fence-agents.h"
#include "cli-query.h"
#include "cli-saved.h"
#include "cli-setup.h"
#include "cli-snapshot.h"
#include "cli-verbs-private.h"
#include "cli-witness.h"

const CliVerb cli_verbs_cluster[] = {
  { "cluster", "show", NULL, cli_show_run, { { 0 } }, 0, NULL, N_("Show the properties and settings of the cluster."),
    "cluster show\ncluster show -g Name" },
  { "cluster", "rename", "Cluster.Rename", NULL, { TEXT ("NAME") }, CHANGE, NULL, N_("Rename the cluster."),
    "cluster rename Finance" },
  { "cluster", "set", "Cluster.SetProperties", cli_settings_run_set, { PROPERTIES }, CHANGE | CLI_OPTION_PRIVATE, NULL,
    N_("Change cluster settings. NAME= restores the default."), "cluster set Description='Accounting'\ncluster set BackupInterval=12h EventsKept=50000" },
  { "cluster", "access", NULL, cli_query_run_access, { { 0 } }, 0, NULL,
    N_("Show which actions you may perform without a password."), "cluster access" },
  { "cluster", "shutdown", "Cluster.Shutdown", NULL, { { 0 } }, CHANGE | CLI_OPTION_NAME_NEEDED,
    N_("Take every group offline and stop the service on every node?"),
    N_("Take every group offline and stop the service on every node."), "cluster shutdown --confirm=Finance" },
  { "cluster", "raise-level", "Cluster.RaiseProtocolLevel", NULL, { { 0 } }, CHANGE,
    N_("Raise the protocol level? It cannot be lowered again."),
    N_("Raise the protocol level to the highest that all nodes support, after a rolling upgrade."), "cluster raise-level --yes" },
  { "cluster", "rotate-key", "Cluster.RotateKey", NULL, { { 0 } }, CHANGE, NULL,
    N_("Replace the key that protects the traffic between the nodes."), "cluster rotate-key" },
  { NULL },
};

const CliVerb cli_verbs_quorum[] = {
  { "quorum", "show", NULL, cli_show_run, { { 0 } }, 0, NULL, N_("Show the quorum, the votes and the witness."),
    "quorum show\nquorum show -g Quorate" },
  { "quorum", "witness", "Quorum.SetWitness", cli_witness_run,
    { CHOICE ("none,disk,server", "none|disk|server"), MAYBE_PROPERTIES }, CHANGE, NULL,
    N_("Set the witness, a server, shared disk or file that has a tie-breaking vote. A server needs no Token if root can log in to it with ssh."),
    "quorum witness server Host=192.0.2.9 Token=@/root/secret\nquorum witness disk Path=/mnt/share/witness\nquorum witness none" },
  { "quorum", "votes", "Quorum.SetVotes", NULL, { OBJECT ("node", "NODE"), NUMBER ("VOTES") }, CHANGE, NULL,
    N_("Set the number of votes of a node, from 0 to 9."), "quorum votes C 0\nquorum votes A 2 --plan" },
  { "quorum", "force", "Quorum.ForceQuorum", NULL, { OBJECTS ("node", "NODE") }, CHANGE | CLI_OPTION_NAME_NEEDED,
    N_("Are all other nodes powered off? If one is still running, split brain can corrupt data."),
    N_("Let the named nodes run without quorum. Use this only when all other nodes are powered off."), "quorum force A --confirm=Finance" },
  { "quorum", "what-if", NULL, cli_query_run_what_if, { OBJECTS ("node", "NODE") }, 0, NULL,
    N_("Show what would happen if the given nodes failed."), "quorum what-if B C" },
  { NULL },
};

const CliVerb cli_verbs_type[] = {
  { "type", "list", NULL, cli_list_run, { { 0 } }, 0, NULL, N_("List the resource types."),
    "type list\ntype list -o name" },
  { "type", "show", NULL, cli_show_run, { SELF ("type", "TYPE") }, 0, NULL,
    N_("Show a resource type and the properties of its resources, with types, defaults, ranges and units."), "type show ip-address" },
  { "type", "create", "Cluster.CreateResourceType", cli_create_run_type, { TEXT ("NAME"), MAYBE_PROPERTIES },
    CHANGE | CLI_OPTION_IF_NOT_EXISTS | CLI_OPTION_MODULE, NULL,
    N_("Register a module as a resource type."), "type create acme-sql --module=acme-sql.so DisplayName='ACME SQL'" },
  { "type", "delete", "ResourceType.Delete", NULL, { SELVES ("type", "TYPE") }, CHANGE | CLI_OPTION_IF_EXISTS, NULL,
    N_("Delete unused resource types."), "type delete acme-sql" },
  { "type", "set", "ResourceType.SetProperties", cli_settings_run_set, { SELF ("type", "TYPE"), PROPERTIES },
    CHANGE | CLI_OPTION_PRIVATE, NULL,
    N_("Change properties of a resource type. NAME= restores the default."), "type set ip-address IsAlivePollInterval=30s" },
  { "type", "control", NULL, cli_query_run_control, { SELF ("type", "TYPE"), TEXT ("WORD"), MAYBE_PROPERTIES },
    CLI_OPTION_NODE, NULL,
    N_("Send a custom control command to a resource type."), "type control ip-address choices" },
  { NULL },
};

const CliVerb cli_verbs_fence[] = {
  { "fence", "list", NULL, cli_list_run, { { 0 } }, CLI_OPTION_PROBLEMS, NULL, N_("List the fence devices."),
    "fence list" },
  { "fence", "show", NULL, cli_show_run, { SELF ("fence", "DEVICE") }, 0, NULL,
    N_("Show all properties of a fence device."), "fence show ipmi-b" },
  { "fence", "agents", NULL, cli_fence_agents_run_list, { { 0 } }, 0, NULL,
    N_("List the fence agents installed on the connected node."), "fence agents" },
  { "fence", "agent", NULL, cli_fence_agents_run_show, { TEXT ("AGENT") }, 0, NULL,
    N_("Show the parameters of a fence agent."), "fence agent fence_ipmilan" },
  { "fence", "create", "Cluster.CreateFenceDevice", cli_create_run_fence, { TEXT ("NAME"), MAYBE_PROPERTIES },
    CHANGE | CLI_OPTION_IF_NOT_EXISTS | CLI_OPTION_AGENT, NULL,
    N_("Create a fence device."), "fence create ipmi-b --agent=fence_ipmilan ip=10.0.0.12 username=admin password=secret:ipmi-b" },
  { "fence", "delete", "FenceDevice.Delete", NULL, { SELVES ("fence", "DEVICE") }, CHANGE | CLI_OPTION_IF_EXISTS, NULL,
    N_("Delete fence devices."), "fence delete ipmi-b" },
  { "fence", "rename", "FenceDevice.Rename", NULL, { SELF ("fence", "DEVICE"), TEXT ("NAME") }, CHANGE, NULL,
    N_("Rename a fence device."), "fence rename ipmi-b bmc-b" },
  { "fence", "set", "FenceDevice.SetProperties", cli_settings_run_set, { SELF ("fence", "DEVICE"), PROPERTIES },
    CHANGE | CLI_OPTION_PRIVATE, NULL,
    N_("Change properties of a fence device or parameters of its agent."), "fence set ipmi-b DelayMs=5s" },
  { "fence", "test", "FenceDevice.Test", NULL, { SELF ("fence", "DEVICE"), OBJECT ("node", "NODE") }, CHANGE, NULL,
    N_("Test a fence device by querying a node's power status. The node is not fenced."), "fence test ipmi-b B" },
  { NULL },
};

const CliVerb cli_verbs_setup[] = {
  { "setup", "show", NULL, cli_show_run, { { 0 } }, 0, NULL, N_("Show whether this machine is in a cluster."),
    "setup show" },
  { "setup", "check", NULL, cli_query_run_examine, { MAYBE_PROPERTIES }, CLI_OPTION_STRICT, NULL,
    N_("Check whether this machine is ready to become a cluster node."),
    "setup check name=Finance" },
  { "setup", "create", "Setup.Create", cli_setup_run_create, { TEXT ("NAME") }, CREATING, NULL,
    N_("Create a cluster with this machine as its first node. Nothing is changed unless all checks pass."), "setup create Finance --address=10.0.0.1" },
  { "setup", "join", "Setup.Join", cli_setup_run_join, { MAYBE_TEXT ("HOST") }, JOINING, NULL,
    N_("Join this machine to a cluster, through ssh to one of its nodes or with a join token."), "setup join fin-a\nsetup join debian@fin-a\nsetup join --token-file=/root/token" },
  { "setup", "remove", "Setup.Remove", cli_setup_run_remove, { { 0 } }, CHANGE | CLI_OPTION_NAME_NEEDED,
    N_("Remove this machine from its cluster and discard its cluster configuration?"),
    N_("Remove this machine from its cluster."), "setup remove --confirm=Finance" },
  { NULL },
};

const CliVerb cli_verbs_connection[] = {
  { "connection", "list", NULL, cli_saved_run_list, { { 0 } }, 0, NULL, N_("List the saved connections and their known "
                                                                           "addresses."),
    "connection list" },
  { "connection", "add", NULL, cli_saved_run_add, { TEXT ("NAME"), TEXTS ("HOST") }, 0, NULL,
    N_("Connect to a remote cluster over ssh and save the connection for --connection. The addresses of all nodes are "
       "saved too, in case the given hosts are down."),
    "connection add finance anna@fin-a.example.org\nconnection add lab n1 n2" },
  { "connection", "remove", NULL, cli_saved_run_remove, { { CLI_ARGUMENT_CONNECTION, NULL, "NAME", CLI_ARGUMENT_MANY } }, CLI_OPTION_IF_EXISTS, NULL,
    N_("Delete saved connections."), "connection remove finance" },
  { NULL },
};

const CliVerb cli_verbs_snapshot[] = {
  { "snapshot", "save", NULL, cli_snapshot_run_save, { FILE_NAME ("FILE") }, 0, NULL,
    N_("Save the cluster's objects, configuration and last 10,000 events to a file, without secrets. Cluster "
       "Administrator can open the file."),
    "snapshot save monday.cluster-snapshot" },
  { "snapshot", "show", NULL, cli_snapshot_run_show, { FILE_NAME ("FILE"), { CLI_ARGUMENT_COMMAND, NULL, "COMMAND", CLI_ARGUMENT_OPTIONAL | CLI_ARGUMENT_MANY } },
    CLI_OPTION_PROBLEMS | CLI_OPTION_SINCE | CLI_OPTION_UNTIL | CLI_OPTION_AFTER | CLI_OPTION_LIMIT | CLI_OPTION_SEVERITY | CLI_OPTION_EVENT_KIND, NULL,
    N_("Show the status in a snapshot, or run a read-only command on it: check, events, config export, or list and show "
       "for any kind of object."),
    "snapshot show monday.cluster-snapshot\nsnapshot show monday.cluster-snapshot group list -o wide\nsnapshot show monday.cluster-snapshot events --severity=warning" },
  { "snapshot", "diff", NULL, cli_snapshot_run_diff, { FILE_NAME ("FILE"), MAYBE_FILE_NAME ("FILE") }, 0, NULL,
    N_("Compare a snapshot with a later one, or with the live cluster. Exit with 1 if they differ."),
    "snapshot diff monday.cluster-snapshot\nsnapshot diff monday.cluster-snapshot friday.cluster-snapshot" },
  { "snapshot", "open", NULL, cli_snapshot_run_open, { FILE_NAME ("FILE") }, 0, NULL,
    N_("Open a snapshot in Cluster Administrator."), "snapshot open monday.cluster-snapshot" },
  { NULL },
};
