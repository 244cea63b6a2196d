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
  { "cluster", "rename", "Cluster.Rename", NULL, { TEXT ("NAME") }, CHANGE, NULL, N_("Give the cluster another name."),
    "cluster rename Finance" },
  { "cluster", "set", "Cluster.SetProperties", cli_settings_run_set, { PROPERTIES }, CHANGE | CLI_OPTION_PRIVATE, NULL,
    N_("Change settings of the cluster; NAME= gives the default back."), "cluster set Description='the books'" },
  { "cluster", "access", NULL, cli_query_run_access, { { 0 } }, 0, NULL,
    N_("Tell what you may do without being asked for a password."), "cluster access" },
  { "cluster", "shutdown", "Cluster.Shutdown", NULL, { { 0 } }, CHANGE | CLI_OPTION_NAME_NEEDED,
    N_("Take every group offline and stop the service on every node?"),
    N_("Take every group offline and stop the service on every node."), "cluster shutdown --confirm=Finance" },
  { "cluster", "raise-level", "Cluster.RaiseProtocolLevel", NULL, { { 0 } }, CHANGE,
    N_("Raise the protocol? It cannot be lowered again."),
    N_("Raise the protocol between the nodes to what all of them understand."), "cluster raise-level --yes" },
  { "cluster", "rotate-key", "Cluster.RotateKey", NULL, { { 0 } }, CHANGE, NULL,
    N_("Give the cluster a new key for the messages between its nodes."), "cluster rotate-key" },
  { NULL },
};

const CliVerb cli_verbs_quorum[] = {
  { "quorum", "show", NULL, cli_show_run, { { 0 } }, 0, NULL, N_("Show votes, majority and witness."),
    "quorum show\nquorum show -g Quorate" },
  { "quorum", "witness", "Quorum.SetWitness", cli_witness_run,
    { CHOICE ("none,disk", "none|disk"), MAYBE_PROPERTIES }, CHANGE, NULL,
    N_("Choose the witness: a disk or file that all nodes reach, and that votes."), "quorum witness disk Path=/mnt/share/witness\nquorum witness none" },
  { "quorum", "votes", "Quorum.SetVotes", NULL, { OBJECT ("node", "NODE"), NUMBER ("VOTES") }, CHANGE, NULL,
    N_("Set how often a node counts for a majority: 0 to 9 times."), "quorum votes C 0\nquorum votes A 2 --plan" },
  { "quorum", "force", "Quorum.ForceQuorum", NULL, { OBJECTS ("node", "NODE") }, CHANGE | CLI_OPTION_NAME_NEEDED,
    N_("Are all other nodes off? If one still runs, data may be destroyed."),
    N_("Let the named nodes go on without a majority, on your word that all others are off."), "quorum force A --confirm=Finance" },
  { "quorum", "what-if", NULL, cli_query_run_what_if, { OBJECTS ("node", "NODE") }, 0, NULL,
    N_("Tell what would happen if nodes failed."), "quorum what-if B C" },
  { NULL },
};

const CliVerb cli_verbs_type[] = {
  { "type", "list", NULL, cli_list_run, { { 0 } }, 0, NULL, N_("List the resource types."),
    "type list\ntype list -o name" },
  { "type", "show", NULL, cli_show_run, { SELF ("type", "TYPE") }, 0, NULL,
    N_("Show a resource type and explain each property that its resources have: type, default, range, unit."), "type show ip-address" },
  { "type", "create", "Cluster.CreateResourceType", cli_create_run_type, { TEXT ("NAME"), MAYBE_PROPERTIES },
    CHANGE | CLI_OPTION_IF_NOT_EXISTS | CLI_OPTION_MODULE, NULL,
    N_("Make a resource type of a module known to the cluster."), "type create acme-sql --module=acme-sql.so DisplayName='ACME SQL'" },
  { "type", "delete", "ResourceType.Delete", NULL, { SELVES ("type", "TYPE") }, CHANGE | CLI_OPTION_IF_EXISTS, NULL,
    N_("Forget resource types that no resource has."), "type delete acme-sql" },
  { "type", "set", "ResourceType.SetProperties", cli_settings_run_set, { SELF ("type", "TYPE"), PROPERTIES },
    CHANGE | CLI_OPTION_PRIVATE, NULL,
    N_("Change properties of a resource type; NAME= gives the default back."), "type set ip-address IsAlivePollInterval=30s" },
  { "type", "control", NULL, cli_query_run_control, { SELF ("type", "TYPE"), TEXT ("WORD"), MAYBE_PROPERTIES },
    CLI_OPTION_NODE, NULL,
    N_("Ask the module of a type for something beyond the contract."), "type control ip-address choices" },
  { NULL },
};

const CliVerb cli_verbs_fence[] = {
  { "fence", "list", NULL, cli_list_run, { { 0 } }, CLI_OPTION_PROBLEMS, NULL, N_("List the fence devices."),
    "fence list" },
  { "fence", "show", NULL, cli_show_run, { SELF ("fence", "DEVICE") }, 0, NULL,
    N_("Show all properties of a fence device."), "fence show ipmi-b" },
  { "fence", "agents", NULL, cli_fence_agents_run_list, { { 0 } }, 0, NULL,
    N_("List the fence agents on the node that answers."), "fence agents" },
  { "fence", "agent", NULL, cli_fence_agents_run_show, { TEXT ("AGENT") }, 0, NULL,
    N_("Show the parameters that a fence agent takes."), "fence agent fence_ipmilan" },
  { "fence", "create", "Cluster.CreateFenceDevice", cli_create_run_fence, { TEXT ("NAME"), MAYBE_PROPERTIES },
    CHANGE | CLI_OPTION_IF_NOT_EXISTS | CLI_OPTION_AGENT, NULL,
    N_("Make a fence device."), "fence create ipmi-b --agent=fence_ipmilan ip=10.0.0.12 username=admin password=secret:ipmi-b" },
  { "fence", "delete", "FenceDevice.Delete", NULL, { SELVES ("fence", "DEVICE") }, CHANGE | CLI_OPTION_IF_EXISTS, NULL,
    N_("Delete fence devices."), "fence delete ipmi-b" },
  { "fence", "rename", "FenceDevice.Rename", NULL, { SELF ("fence", "DEVICE"), TEXT ("NAME") }, CHANGE, NULL,
    N_("Give a fence device another name."), "fence rename ipmi-b bmc-b" },
  { "fence", "set", "FenceDevice.SetProperties", cli_settings_run_set, { SELF ("fence", "DEVICE"), PROPERTIES },
    CHANGE | CLI_OPTION_PRIVATE, NULL,
    N_("Change properties of a fence device; those of its agent are private ones."), "fence set ipmi-b DelayMs=5s" },
  { "fence", "test", "FenceDevice.Test", NULL, { SELF ("fence", "DEVICE"), OBJECT ("node", "NODE") }, CHANGE, NULL,
    N_("Ask a device for the state of a node. Cuts nothing off."), "fence test ipmi-b B" },
  { NULL },
};

const CliVerb cli_verbs_setup[] = {
  { "setup", "show", NULL, cli_show_run, { { 0 } }, 0, NULL, N_("Tell whether this machine belongs to a cluster."),
    "setup show" },
  { "setup", "check", NULL, cli_query_run_examine, { MAYBE_PROPERTIES }, CLI_OPTION_STRICT, NULL,
    N_("Examine whether this machine is fit for a cluster."),
    "setup check name=Finance" },
  { "setup", "create", "Setup.Create", cli_setup_run_create, { TEXT ("NAME") }, CREATING, NULL,
    N_("Make a cluster of this machine. Nothing is changed unless all checks pass."), "setup create Finance --address=10.0.0.1" },
  { "setup", "join", "Setup.Join", cli_setup_run_join, { MAYBE_TEXT ("HOST") }, JOINING, NULL,
    N_("Join this machine to the cluster that a host belongs to, over ssh; or by a token."), "setup join fin-a\nsetup join --token-file=/root/token" },
  { "setup", "remove", "Setup.Remove", cli_setup_run_remove, { { 0 } }, CHANGE | CLI_OPTION_NAME_NEEDED,
    N_("Take this machine out of its cluster and forget the cluster here?"),
    N_("Take this machine out of its cluster."), "setup remove --confirm=Finance" },
  { NULL },
};

const CliVerb cli_verbs_connection[] = {
  { "connection", "list", NULL, cli_saved_run_list, { { 0 } }, 0, NULL, N_("List the saved connections, with what else leads to the same cluster."),
    "connection list" },
  { "connection", "add", NULL, cli_saved_run_add, { TEXT ("NAME"), TEXTS ("HOST") }, 0, NULL,
    N_("Connect to a cluster on other machines, over ssh, and keep the way there for --connection. It learns the addresses of all nodes, for when the named ones are dead."),
    "connection add finance anna@fin-a.example.org\nconnection add lab n1 n2" },
  { "connection", "remove", NULL, cli_saved_run_remove, { { CLI_ARGUMENT_CONNECTION, NULL, "NAME", CLI_ARGUMENT_MANY } }, CLI_OPTION_IF_EXISTS, NULL,
    N_("Forget saved connections."), "connection remove finance" },
  { NULL },
};

const CliVerb cli_verbs_snapshot[] = {
  { "snapshot", "save", NULL, cli_snapshot_run_save, { FILE_NAME ("FILE") }, 0, NULL,
    N_("Write all that can be seen of the cluster into a file: objects, the last 10,000 events, the configuration; no secrets. Cluster Administrator opens it too."),
    "snapshot save monday.cluster-snapshot" },
  { "snapshot", "show", NULL, cli_snapshot_run_show, { FILE_NAME ("FILE"), { CLI_ARGUMENT_COMMAND, NULL, "COMMAND", CLI_ARGUMENT_OPTIONAL | CLI_ARGUMENT_MANY } },
    CLI_OPTION_PROBLEMS | CLI_OPTION_SINCE | CLI_OPTION_UNTIL | CLI_OPTION_AFTER | CLI_OPTION_LIMIT | CLI_OPTION_SEVERITY | CLI_OPTION_EVENT_KIND, NULL,
    N_("Show the cluster in a file as status does, or as another command that only looks: check, events, config export, and list and show of every kind of objects."),
    "snapshot show monday.cluster-snapshot\nsnapshot show monday.cluster-snapshot group list -o wide\nsnapshot show monday.cluster-snapshot events --severity=warning" },
  { "snapshot", "diff", NULL, cli_snapshot_run_diff, { FILE_NAME ("FILE"), MAYBE_FILE_NAME ("FILE") }, 0, NULL,
    N_("List what is different between a snapshot and a later one or, without a second one, the cluster as it is; exits with 1 when something is."),
    "snapshot diff monday.cluster-snapshot\nsnapshot diff monday.cluster-snapshot friday.cluster-snapshot" },
  { "snapshot", "open", NULL, cli_snapshot_run_open, { FILE_NAME ("FILE") }, 0, NULL,
    N_("Show a snapshot in a window of Cluster Administrator."), "snapshot open monday.cluster-snapshot" },
  { NULL },
};
