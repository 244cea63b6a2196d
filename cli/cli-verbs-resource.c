/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cli-create.h"
#include "cli-explain.h"
#include "cli-query.h"
#include "cli-verbs-private.h"

#define RESOURCE SELF ("resource", "RESOURCE")
#define RESOURCES SELVES ("resource", "RESOURCE")

const CliVerb cli_verbs_resource[] = {
  { "resource", "list", NULL, cli_list_run, { { 0 } }, CLI_OPTION_PROBLEMS, NULL, N_("List the resources."),
    "resource list\nresource list --problems\nresource list -o Name,State,OwnerNode" },
  { "resource", "show", NULL, cli_show_run, { RESOURCE }, 0, NULL, N_("Show all properties of a resource."),
    "resource show web\nresource show web --json" },
  { "resource", "create", "Group.CreateResource", cli_create_run_resource, { TEXT ("NAME"), MAYBE_PROPERTIES },
    CHANGE | CLI_OPTION_GROUP | CLI_OPTION_TYPE, NULL,
    N_("Make a resource, offline. “cluster type show TYPE” lists the properties of its type."),
    "resource create web-ip --group=Web --type=ip-address Address=10.1.0.50\n"
    "resource create web --group=Web --type=generic-application CommandLine='busybox httpd -f -p 8080'\n"
    "resource create db --group=SQL --type=generic-service Unit=mariadb.service RestartThreshold=5" },
  { "resource", "delete", "Resource.Delete", NULL, { RESOURCES }, CHANGE, NULL,
    N_("Delete resources that are offline."), "resource delete web" },
  { "resource", "rename", "Resource.Rename", NULL, { RESOURCE, TEXT ("NAME") }, CHANGE, NULL,
    N_("Give a resource another name."), "resource rename web www" },
  { "resource", "set", "Resource.SetProperties", cli_settings_run_set, { RESOURCE, PROPERTIES },
    CHANGE | CLI_OPTION_PRIVATE, NULL,
    N_("Change properties of a resource, those of its type too; NAME= gives the default back. A secret is read from a file: NAME=@FILE, or NAME=- for standard input."),
    "resource set web RestartThreshold=5 RestartPeriod=15min\nresource set db Password=@/root/secret\nresource set web IsAlivePollInterval=" },
  { "resource", "check", NULL, cli_settings_run_check, { RESOURCE, PROPERTIES }, CLI_OPTION_PRIVATE, NULL,
    N_("Have the module check properties of its type without setting them."), "resource check web-ip Address=10.1.0.51" },
  { "resource", "online", "Resource.Online", NULL, { RESOURCES }, CHANGE, NULL,
    N_("Bring resources online, with what they depend on."), "resource online web" },
  { "resource", "offline", "Resource.Offline", NULL, { RESOURCES }, CHANGE | CLI_OPTION_UNTIL, NULL,
    N_("Take resources offline, with what depends on them."), "resource offline web" },
  { "resource", "restart", "Resource.Restart", NULL, { RESOURCES }, CHANGE, NULL,
    N_("Take resources offline and online again, with what depends on them."), "resource restart web" },
  { "resource", "fail", "Resource.Fail", NULL, { RESOURCE }, CHANGE, N_("Make %s fail? It counts as a failure."),
    N_("Make a resource fail, to prove that recovery works."), "resource fail web --yes" },
  { "resource", "move", "Resource.MoveToGroup", NULL, { RESOURCE, OBJECT ("group", "GROUP") }, CHANGE, NULL,
    N_("Put a resource, and all it is bound to by dependencies, into another group."), "resource move web Files" },
  { "resource", "depend", "Resource.AddDependency", NULL, { RESOURCE, OBJECTS ("resource", "PROVIDER") }, CHANGE, NULL,
    N_("Make a resource depend on others."), "resource depend web web-ip" },
  { "resource", "undepend", "Resource.RemoveDependency", NULL, { RESOURCE, OBJECTS ("resource", "PROVIDER") }, CHANGE,
    NULL,
    N_("End dependencies of a resource."), "resource undepend web web-ip" },
  { "resource", "set-dependencies", "Resource.SetDependencyExpression", NULL, { RESOURCE, TEXT ("EXPRESSION") }, CHANGE,
    NULL,
    N_("Replace all dependencies of a resource by an expression with &, | and parentheses; '' for none."), "resource set-dependencies web 'disk & (ip1 | ip2)'" },
  { "resource", "can-depend", NULL, cli_query_run_can_depend, { RESOURCE, OBJECT ("resource", "PROVIDER") }, 0, NULL,
    N_("Tell whether a resource could depend on another."), "resource can-depend web web-ip" },
  { "resource", "add-owner", "Resource.AddPossibleOwner", NULL, { RESOURCE, OBJECTS ("node", "NODE") }, CHANGE, NULL,
    N_("Let nodes run a resource."), "resource add-owner web B" },
  { "resource", "remove-owner", "Resource.RemovePossibleOwner", NULL, { RESOURCE, OBJECTS ("node", "NODE") }, CHANGE,
    NULL,
    N_("Keep nodes from running a resource."), "resource remove-owner web B" },
  { "resource", "add-checkpoint", "Resource.AddCheckpoint", NULL, { RESOURCE, TEXT ("PATH") }, CHANGE, NULL,
    N_("Let a file, or a small folder, go where a resource goes."), "resource add-checkpoint db /etc/db/db.conf" },
  { "resource", "remove-checkpoint", "Resource.RemoveCheckpoint", NULL, { RESOURCE, TEXT ("PATH") }, CHANGE, NULL,
    N_("Let a file follow a resource no more; it stays where it is."), "resource remove-checkpoint db /etc/db/db.conf" },
  { "resource", "maintenance", "Resource.SetMaintenance", NULL, { RESOURCE, SWITCH ("on|off") },
    CHANGE | CLI_OPTION_UNTIL, NULL,
    N_("Make the cluster ignore failures of a resource while people work on it, or end that."),
    "resource maintenance db on --reason 'upgrade' --until 1h\nresource maintenance db off" },
  { "resource", "reset", "Resource.ResetFailures", NULL, { RESOURCES }, CHANGE, NULL,
    N_("Forget the failures that were counted; try again what failed for good."), "resource reset db" },
  { "resource", "confirm-offline", "Resource.ConfirmOffline", NULL, { RESOURCE }, CHANGE | CLI_OPTION_NAME_NEEDED,
    N_("Is %s really off? If it still runs, data may be destroyed."),
    N_("Give your word that a resource that could not be stopped is gone."), "resource confirm-offline db --confirm=Finance" },
  { "resource", "explain", NULL, cli_explain_run, { RESOURCE }, CLI_OPTION_DECISION, NULL,
    N_("Tell why a resource is in its state."), "resource explain db" },
  { "resource", "control", NULL, cli_query_run_control, { RESOURCE, TEXT ("WORD"), MAYBE_PROPERTIES }, CLI_OPTION_NODE,
    NULL,
    N_("Ask the module of a resource for something beyond the contract."), "resource control web check" },
  { NULL },
};
