/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cli-accept.h"
#include "cli-checkpoint.h"
#include "cli-create.h"
#include "cli-drift.h"
#include "cli-explain.h"
#include "cli-query.h"
#include "cli-resource-log.h"
#include "cli-usage.h"
#include "cli-verbs-private.h"

#define RESOURCE SELF ("resource", "RESOURCE")
#define RESOURCES SELVES ("resource", "RESOURCE")

const CliVerb cli_verbs_resource[] = {
  { "resource", "list", NULL, cli_list_run, { { 0 } }, CLI_OPTION_PROBLEMS, NULL, N_("List the resources."),
    "resource list\nresource list --problems\nresource list -o Name,State,OwnerNode" },
  { "resource", "show", NULL, cli_show_run, { RESOURCE }, 0, NULL, N_("Show all properties of a resource."),
    "resource show web\nresource show web --json" },
  { "resource", "create", "Group.CreateResource", cli_create_run_resource, { TEXT ("NAME"), MAYBE_PROPERTIES },
    CHANGE | CLI_OPTION_IF_NOT_EXISTS | CLI_OPTION_GROUP | CLI_OPTION_TYPE, NULL,
    N_("Create a resource. It is offline at first. To list the properties of its type, run “cluster type show TYPE”."),
    "resource create web-ip --group=Web --type=ip-address Address=10.1.0.50\n"
    "resource create web --group=Web --type=generic-application CommandLine='busybox httpd -f -p 8080'\n"
    "resource create db --group=SQL --type=generic-service ServiceName=mariadb.service RestartThreshold=5" },
  { "resource", "delete", "Resource.Delete", NULL, { RESOURCES }, CHANGE | CLI_OPTION_IF_EXISTS, NULL,
    N_("Delete offline resources."), "resource delete web" },
  { "resource", "rename", "Resource.Rename", NULL, { RESOURCE, TEXT ("NAME") }, CHANGE, NULL,
    N_("Rename a resource."), "resource rename web www" },
  { "resource", "set", "Resource.SetProperties", cli_settings_run_set, { RESOURCE, PROPERTIES },
    CHANGE | CLI_OPTION_PRIVATE, NULL,
    N_("Change common or type-specific properties of a resource. NAME= restores the default. For a secret, NAME=@FILE "
       "reads a file and NAME=- reads standard input. NAME.KEY=VALUE changes one entry of a dictionary."),
    "resource set web RestartThreshold=5 RestartPeriod=15min\nresource set web-ip Address=10.1.0.51/24\nresource set web IsAlivePollInterval=" },
  { "resource", "check", NULL, cli_settings_run_check, { RESOURCE, PROPERTIES }, CLI_OPTION_PRIVATE, NULL,
    N_("Validate type-specific properties without setting them."), "resource check web-ip Address=10.1.0.51" },
  { "resource", "online", "Resource.Online", NULL, { RESOURCES }, CHANGE, NULL,
    N_("Bring resources online, including their dependencies."), "resource online web" },
  { "resource", "offline", "Resource.Offline", NULL, { RESOURCES }, CHANGE | CLI_OPTION_UNTIL, NULL,
    N_("Take resources offline, including their dependents."), "resource offline web" },
  { "resource", "restart", "Resource.Restart", NULL, { RESOURCES }, CHANGE, NULL,
    N_("Restart resources and their dependents."), "resource restart web" },
  { "resource", "reload", "Resource.Reload", NULL, { RESOURCE }, CHANGE, NULL,
    N_("Test the configuration of a resource, and reload the service on every node where it runs."), "resource reload web\nresource reload web --plan" },
  { "resource", "usage", NULL, cli_usage_run, { RESOURCE }, 0, NULL,
    N_("Show the measured CPU and memory of a guest. JSON also has the last hour."), "resource usage db" },
  { "resource", "diff", NULL, cli_drift_run_diff, { RESOURCE }, 0, NULL,
    N_("Show how the configuration files, packages and users of a resource differ between nodes. Exit with 1 if there are differences."), "resource diff web" },
  { "resource", "sync", "Resource.Sync", NULL, { RESOURCE }, CHANGE | CLI_OPTION_FROM, NULL,
    N_("Copy the configuration files of a resource from one node to the others, and reload it there. Each node keeps a copy of the files that it replaces."),
    "resource sync web --from=A --plan\nresource sync web --from=A" },
  { "resource", "accept", "Resource.SetProperties", cli_accept_run,
    { RESOURCE, { CLI_ARGUMENT_TEXT, NULL, "NAME", CLI_ARGUMENT_OPTIONAL | CLI_ARGUMENT_MANY } }, CHANGE, NULL,
    N_("Accept that files, packages or users differ between nodes. Without a name, accept all that differ now."),
    "resource accept web /etc/nginx/conf.d/node.conf\nresource accept web package:nginx" },
  { "resource", "fail", "Resource.Fail", NULL, { RESOURCE }, CHANGE, N_("Simulate a failure of %s? It counts as a real "
                                                                        "failure."),
    N_("Simulate a resource failure to test recovery."), "resource fail web --yes" },
  { "resource", "move", "Resource.MoveToGroup", NULL, { RESOURCE, OBJECT ("group", "GROUP") }, CHANGE, NULL,
    N_("Move a resource to another group, along with all resources linked to it by dependencies."), "resource move web Files" },
  { "resource", "depend", "Resource.AddDependency", NULL, { RESOURCE, OBJECTS ("resource", "PROVIDER") }, CHANGE | CLI_OPTION_IF_NOT_EXISTS, NULL,
    N_("Add dependencies to a resource."), "resource depend web web-ip" },
  { "resource", "undepend", "Resource.RemoveDependency", NULL, { RESOURCE, OBJECTS ("resource", "PROVIDER") }, CHANGE | CLI_OPTION_IF_EXISTS,
    NULL,
    N_("Remove dependencies from a resource."), "resource undepend web web-ip" },
  { "resource", "set-dependencies", "Resource.SetDependencyExpression", NULL, { RESOURCE, TEXT ("EXPRESSION") }, CHANGE,
    NULL,
    N_("Replace the dependencies of a resource with an expression that uses &, | and parentheses. Use '' for none."), "resource set-dependencies web 'disk & (ip1 | ip2)'" },
  { "resource", "can-depend", NULL, cli_query_run_can_depend, { RESOURCE, OBJECT ("resource", "PROVIDER") }, 0, NULL,
    N_("Check whether a resource can depend on another."), "resource can-depend web web-ip" },
  { "resource", "add-owner", "Resource.AddPossibleOwner", NULL, { RESOURCE, OBJECTS ("node", "NODE") }, CHANGE | CLI_OPTION_IF_NOT_EXISTS, NULL,
    N_("Add possible owners, the nodes that may run a resource."), "resource add-owner web B" },
  { "resource", "remove-owner", "Resource.RemovePossibleOwner", NULL, { RESOURCE, OBJECTS ("node", "NODE") }, CHANGE | CLI_OPTION_IF_EXISTS,
    NULL,
    N_("Remove possible owners, so that these nodes cannot run a resource."), "resource remove-owner web B" },
  { "resource", "add-checkpoint", "Resource.AddCheckpoint", NULL, { RESOURCE, TEXT ("PATH") }, CHANGE | CLI_OPTION_IF_NOT_EXISTS | CLI_OPTION_FROM, NULL,
    N_("Add a checkpoint: a file or directory that is copied to all possible owners whenever it changes."), "resource add-checkpoint db /etc/db/db.conf" },
  { "resource", "resolve-checkpoint", NULL, cli_checkpoint_run_resolve, { RESOURCE, TEXT ("PATH"), TEXT ("local|cluster") },
    CLI_OPTION_NODE | CLI_OPTION_PLAN | CLI_OPTION_REASON | CLI_OPTION_REQUEST_ID, NULL,
    N_("Decide on a node's own changes to a checkpoint. “local” uses them on all nodes, also if they were replaced. “cluster” uses the cluster's "
       "version, and keeps a copy of the changes."),
    "resource resolve-checkpoint web /etc/nginx local --node B --plan\nresource resolve-checkpoint web /etc/nginx cluster" },
  { "resource", "remove-checkpoint", "Resource.RemoveCheckpoint", NULL, { RESOURCE, TEXT ("PATH") }, CHANGE | CLI_OPTION_IF_EXISTS, NULL,
    N_("Remove a checkpoint. The file is not deleted."), "resource remove-checkpoint db /etc/db/db.conf" },
  { "resource", "maintenance", "Resource.SetMaintenance", NULL, { RESOURCE, SWITCH ("on|off") },
    CHANGE | CLI_OPTION_UNTIL, NULL,
    N_("Turn maintenance mode on or off. In maintenance mode, the cluster ignores failures of the resource."),
    "resource maintenance db on --reason 'upgrade' --until 1h\nresource maintenance db off" },
  { "resource", "reset", "Resource.ResetFailures", NULL, { RESOURCES }, CHANGE, NULL,
    N_("Reset the failure counts of resources and retry those that have failed."), "resource reset db" },
  { "resource", "probe", "Resource.Probe", NULL,
    { { CLI_ARGUMENT_SELF, "resource", "RESOURCE", CLI_ARGUMENT_OPTIONAL | CLI_ARGUMENT_MANY } }, CHANGE, NULL,
    N_("Check every possible owner for resources running outside the cluster's control, and adopt or stop them. Without "
       "a name, probe all resources."),
    "resource probe db\nresource probe" },
  { "resource", "confirm-offline", "Resource.ConfirmOffline", NULL, { RESOURCE }, CHANGE | CLI_OPTION_NAME_NEEDED | CLI_OPTION_NODE,
    N_("Have you verified that %s is down? If it is still running, split brain can corrupt data."),
    N_("Confirm that a resource is not running, after a failed stop or on a node that cannot be probed."), "resource confirm-offline db --confirm=Finance" },
  { "resource", "explain", NULL, cli_explain_run, { RESOURCE }, CLI_OPTION_DECISION | CLI_OPTION_VERBOSE, NULL,
    N_("Explain the state of a resource."), "resource explain db" },
  { "resource", "log", NULL, cli_resource_log_run, { RESOURCE },
    CLI_OPTION_NODE | CLI_OPTION_FOLLOW | CLI_OPTION_SINCE | CLI_OPTION_UNTIL | CLI_OPTION_LIMIT, NULL,
    N_("Show the output of a resource's unit, agent or process on its owner, and of its last failure on each other node."),
    "resource log web\nresource log web --node B --since 10min\nresource log web -f" },
  { "resource", "control", NULL, cli_query_run_control, { RESOURCE, TEXT ("WORD"), MAYBE_PROPERTIES }, CLI_OPTION_NODE,
    NULL,
    N_("Send a custom control command to a resource."), "resource control web check" },
  { NULL },
};
