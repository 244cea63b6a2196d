/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cli-backups.h"
#include "cli-config.h"
#include "cli-database.h"
#include "cli-pacemaker.h"
#include "cli-events.h"
#include "cli-explain.h"
#include "cli-operation.h"
#include "cli-verbs-private.h"

const CliVerb cli_verbs_database[] = {
  { "database", "show", NULL, cli_show_run, { { 0 } }, 0, NULL, N_("Show the revision, file and digest of the database."),
    "database show" },
  { "database", "get", NULL, cli_database_run_get, { KEYS ("KEY") }, CLI_OPTION_LINEARIZABLE, NULL, N_("Print the values of keys."),
    "database get /applications/shop/color\ndatabase get /cluster/Name --json" },
  { "database", "set", "Database.Set", cli_database_run_set, { KEY ("KEY"), TEXT ("VALUE") },
    CHANGE | CLI_OPTION_SIGNATURE, NULL,
    N_("Set the value of a key. The value is a string unless --signature gives another D-Bus type."),
    "database set /applications/shop/color blue\ndatabase set /applications/shop/limit 12 --signature=u" },
  { "database", "delete", "Database.Delete", NULL, { KEY ("KEY") }, CHANGE | CLI_OPTION_IF_EXISTS | CLI_OPTION_RECURSIVE,
    N_("Delete the key and all its subkeys?"),
    N_("Delete a key. With --recursive, also delete its subkeys."), "database delete /applications/shop --recursive --yes" },
  { "database", "list", NULL, cli_database_run_list, { MAYBE_KEY ("KEY") },
    CLI_OPTION_RECURSIVE | CLI_OPTION_VALUES | CLI_OPTION_LINEARIZABLE, NULL,
    N_("List the subkeys of a key."), "database list /applications\ndatabase list / -r --values" },
  { "database", "transact", "Database.Transact", cli_transact_run,
    { TEXT ("WORD"), KEY ("KEY"), { CLI_ARGUMENT_TEXT, NULL, "WORD KEY",
                                    CLI_ARGUMENT_OPTIONAL | CLI_ARGUMENT_MANY } }, CHANGE, NULL,
    N_("Apply several changes atomically if all conditions hold. Changes: set KEY=VALUE, delete KEY, delete-tree KEY. "
       "Conditions: exists KEY, absent KEY, equal KEY=VALUE, not-equal KEY=VALUE, revision KEY=N, unchanged-since "
       "KEY=N. Use KEY:TYPE=VALUE for a value that is not a string."),
    "database transact absent /applications/shop/lock set /applications/shop/lock=me" },
  { "database", "changes", NULL, cli_database_run_changes, { NUMBER ("REVISION"), MAYBE_KEY ("KEY") }, CLI_OPTION_LIMIT,
    NULL,
    N_("List the changes made after a revision."), "database changes 214" },
  { "database", "snapshot", NULL, cli_database_run_snapshot, { MAYBE_KEY ("KEY") }, 0, NULL,
    N_("Show keys and values from a single, consistent revision."), "database snapshot /applications" },
  { "database", "watch", NULL, cli_database_run_watch, { MAYBE_KEY ("KEY") }, 0, NULL,
    N_("Print each key that changes, until you press Ctrl-C."), "database watch /applications/shop" },
  { "database", "request", NULL, cli_database_run_request, { TEXT ("REQUEST") }, 0, NULL,
    N_("Show the result of a request that was sent with --request-id."), "database request nightly-1" },
  { "database", "cancel-request", "Database.CancelRequest", NULL, { TEXT ("REQUEST") }, CHANGE, NULL,
    N_("Cancel a request, so that it cannot be applied later."), "database cancel-request nightly-1" },
  { "database", "flush", NULL, cli_database_run_flush, { { 0 } }, 0, NULL,
    N_("Wait until this node has applied all committed changes."), "database flush" },
  { "database", "backup", "Cluster.Backup", NULL, { MAYBE_FILE_NAME ("DIRECTORY") }, CHANGE, NULL,
    N_("Back up the cluster database on the connected node. The service is sandboxed, so DIRECTORY must be under "
       "/var/lib/cluster."), "database backup\ndatabase backup /var/lib/cluster" },
  { "database", "backups", NULL, cli_backups_run, { MAYBE_FILE_NAME ("DIRECTORY") }, 0, NULL,
    N_("List the backups on the connected node, newest first. Without DIRECTORY, list the default backup directory."), "database backups\ndatabase backups /var/lib/cluster" },
  { "database", "restore", "Cluster.Restore", NULL, { FILE_NAME ("PATH") }, CHANGE | CLI_OPTION_NAME_NEEDED | CLI_OPTION_SKIP_INVALID,
    N_("Replace the current configuration with the backup?"),
    N_("Restore the configuration from a backup, as a new revision."), "database restore /var/lib/cluster/backup/cluster-20260102T030405Z-r214.db --confirm=Finance" },
  { NULL },
};

const CliVerb cli_verbs_event[] = {
  { "event", "list", NULL, cli_events_run,
    { MAYBE_SELF ("group,resource,node,cluster,type,network,interface,fence,alert", "OBJECT") },
    CLI_OPTION_FOLLOW | CLI_OPTION_SINCE | CLI_OPTION_UNTIL | CLI_OPTION_AFTER | CLI_OPTION_LIMIT | CLI_OPTION_SEVERITY | CLI_OPTION_EVENT_KIND, NULL,
    N_("Show the event log."), "event list --since 1h\nevent list SQL -n 5" },
  { "event", "explain", NULL, cli_explain_run, { NUMBER ("N") }, 0, NULL,
    N_("Explain the decision recorded in an event."), "event explain 4711" },
  { NULL },
};

const CliVerb cli_verbs_config[] = {
  { "config", "export", NULL, cli_config_run_export,
    { MAYBE_SELF ("group,resource,node,type,network,fence,alert", "OBJECT") }, CLI_OPTION_FORMAT, NULL,
    N_("Print the configuration, without secrets."), "config export > cluster.conf\nconfig export --format=3 > cluster.conf\nconfig export SQL" },
  { "config", "diff", NULL, cli_config_run_diff, { FILE_NAME ("FILE") }, CLI_OPTION_MERGE, NULL,
    N_("Show what applying a file would change. Exit with 1 if there are differences."), "config diff cluster.conf" },
  { "config", "apply", "Cluster.Import", cli_config_run_apply, { FILE_NAME ("FILE") }, CHANGE | CLI_OPTION_MERGE,
    N_("Change the configuration to match the file?"),
    N_("Change the configuration to match a file, in one transaction."), "config apply cluster.conf --plan\nconfig apply cluster.conf --merge --yes" },
  { "config", "from-pacemaker", NULL, cli_pacemaker_run_convert, { FILE_NAME ("CIB") }, CLI_OPTION_NATIVE, NULL,
    N_("Convert a Pacemaker configuration for “config apply”, and report what changes. Exit with 12 if something is lost."),
    "config from-pacemaker cib.xml > cluster.conf\nconfig from-pacemaker --native --json cib.xml" },
  { "config", "commands", NULL, cli_config_run_commands, { { 0 } }, 0, NULL,
    N_("Print the commands that recreate this configuration."), "config commands" },
  { "config", "log", NULL, cli_config_run_log, { MAYBE_SELF ("group,resource,node,type,network,fence,alert", "OBJECT") },
    CLI_OPTION_SINCE | CLI_OPTION_UNTIL | CLI_OPTION_AFTER | CLI_OPTION_LIMIT, NULL, N_("List the revisions of the configuration, newest first."), "config log -n 5\nconfig log SQL" },
  { "config", "undo", "Cluster.Undo", cli_config_run_undo, { MAYBE_NUMBER ("REVISION") }, CHANGE, NULL,
    N_("Undo a configuration change by creating a new revision."), "config undo 214" },
  { NULL },
};

const CliVerb cli_verbs_operation[] = {
  { "operation", "list", NULL, cli_list_run, { { 0 } }, 0, NULL,
    N_("List running and recently finished operations."), "operation list" },
  { "operation", "show", NULL, cli_show_run, { SELF ("operation", "N") }, 0, NULL, N_("Show an operation."),
    "operation show 12" },
  { "operation", "wait", NULL, cli_operation_run_wait, { SELF ("operation", "N") }, CLI_OPTION_WAIT, NULL,
    N_("Wait for an operation to finish."), "operation wait 12 --wait=1min" },
  { "operation", "cancel", NULL, cli_operation_run_cancel, { SELF ("operation", "N") }, CLI_OPTION_REASON, NULL,
    N_("Cancel an operation. Completed steps are not rolled back."), "operation cancel 12" },
  { NULL },
};
