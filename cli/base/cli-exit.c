/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-error.h"
#include "cli-exit.h"

G_DEFINE_QUARK (cli-exit-error-quark, cli_exit_error)

/* What a refusal of the service means for a script; what is not here is CLI_EXIT_GENERAL. */
static const guint8 cluster_exits[] = {
  [CLUSTER_ERROR_NOT_FOUND] = CLI_EXIT_NOT_FOUND,
  [CLUSTER_ERROR_EXISTS] = CLI_EXIT_REFUSED,
  [CLUSTER_ERROR_INVALID_ARGUMENT] = CLI_EXIT_USAGE,
  [CLUSTER_ERROR_INVALID_STATE] = CLI_EXIT_REFUSED,
  [CLUSTER_ERROR_INVALID_NAME] = CLI_EXIT_USAGE,
  [CLUSTER_ERROR_NOT_AUTHORIZED] = CLI_EXIT_NOT_PERMITTED,
  [CLUSTER_ERROR_NO_QUORUM] = CLI_EXIT_NO_QUORUM,
  [CLUSTER_ERROR_NOT_POSSIBLE_OWNER] = CLI_EXIT_REFUSED,
  [CLUSTER_ERROR_DEPENDENCY_CYCLE] = CLI_EXIT_REFUSED,
  [CLUSTER_ERROR_DEPENDENCY_MISSING] = CLI_EXIT_REFUSED,
  [CLUSTER_ERROR_DEPENDENT_EXISTS] = CLI_EXIT_REFUSED,
  [CLUSTER_ERROR_DIFFERENT_GROUP] = CLI_EXIT_REFUSED,
  [CLUSTER_ERROR_NOT_EMPTY] = CLI_EXIT_REFUSED,
  [CLUSTER_ERROR_CORE_OBJECT] = CLI_EXIT_REFUSED,
  [CLUSTER_ERROR_CONFLICT] = CLI_EXIT_CONFLICT,
  [CLUSTER_ERROR_BUSY] = CLI_EXIT_GENERAL,
  [CLUSTER_ERROR_TIMED_OUT] = CLI_EXIT_FAILED,
  [CLUSTER_ERROR_IN_DOUBT] = CLI_EXIT_RUNNING,
  [CLUSTER_ERROR_NOT_COMMITTED] = CLI_EXIT_FAILED,
  [CLUSTER_ERROR_RESYNC] = CLI_EXIT_GENERAL,
  [CLUSTER_ERROR_WOULD_LOSE_QUORUM] = CLI_EXIT_REFUSED,
  [CLUSTER_ERROR_NODE_DOWN] = CLI_EXIT_REFUSED,
  [CLUSTER_ERROR_MODULE_FAILED] = CLI_EXIT_FAILED,
  [CLUSTER_ERROR_STORAGE_FULL] = CLI_EXIT_FAILED,
  [CLUSTER_ERROR_INCOMPATIBLE] = CLI_EXIT_REFUSED,
  [CLUSTER_ERROR_CONFIRMATION_NEEDED] = CLI_EXIT_CONFIRMATION,
  [CLUSTER_ERROR_UNSUPPORTED] = CLI_EXIT_REFUSED,
  [CLUSTER_ERROR_NOT_READY] = CLI_EXIT_UNREACHABLE,
  [CLUSTER_ERROR_FAILED] = CLI_EXIT_GENERAL,
};

static const struct
{
  const char *name;        /* in JSON, for errors of the command itself */
  const char *description; /* in cluster(1) */
  const char *remedy;      /* what usually helps */
} exits[CLI_N_EXITS] = {
  [CLI_EXIT_DONE] = { "Done", N_("Success"), NULL },
  [CLI_EXIT_GENERAL] = { "General", N_("An error that no other code covers"), NULL },
  [CLI_EXIT_USAGE] = { "Usage", N_("Invalid command line, name or value"), N_("For usage, run: cluster help") },
  [CLI_EXIT_NOT_FOUND] = { "NotFound", N_("The object does not exist"), N_("To list the cluster's objects, run: cluster status") },
  [CLI_EXIT_NOT_PERMITTED] = { "NotPermitted", N_("Permission denied"),
                               N_("Use sudo, or ask to be added to the group cluster-monitor to view, or cluster-admin to make changes.") },
  [CLI_EXIT_REFUSED] = { "Refused", N_("The cluster refused the request; the message gives the reason"), NULL },
  [CLI_EXIT_CONFIRMATION] = { "ConfirmationNeeded", N_("Confirmation is required: use --yes, or --confirm with the "
                                                       "cluster name"),
                              N_("To confirm, add --yes, or --confirm=CLUSTER-NAME if the command requires it.") },
  [CLI_EXIT_FAILED] = { "OperationFailed", N_("The operation ran and failed"),
                        N_("To find the cause, run: cluster status --problems") },
  [CLI_EXIT_RUNNING] = { "StillRunning",
                         N_("The wait timed out or was interrupted; the operation is still running"), N_("To check its progress, run: cluster "
                                                                                                                  "operation list") },
  [CLI_EXIT_UNREACHABLE] = { "Unreachable", N_("The cluster is unreachable, or the connection was lost"),
                             N_("To check the cluster service, run: systemctl status clusterd") },
  [CLI_EXIT_NO_QUORUM] = { "NoQuorum", N_("The cluster has no quorum"),
                           N_("To see which votes are missing, run: cluster quorum show") },
  [CLI_EXIT_CONFLICT] = { "Conflict", N_("The configuration was changed by another request"),
                          N_("Review the current configuration, then repeat the command.") },
  [CLI_EXIT_PARTLY] = { "Partly", N_("The command succeeded for only some of the objects, or converted a configuration with losses"), NULL },
};

static CliExit
exit_from_bus_error (int code)
{
  switch (code)
    {
    case G_DBUS_ERROR_ACCESS_DENIED:
    case G_DBUS_ERROR_AUTH_FAILED:
      return CLI_EXIT_NOT_PERMITTED;
    case G_DBUS_ERROR_UNKNOWN_OBJECT:
      return CLI_EXIT_NOT_FOUND;
    case G_DBUS_ERROR_INVALID_ARGS:
      return CLI_EXIT_USAGE;
    case G_DBUS_ERROR_TIMEOUT:
    case G_DBUS_ERROR_TIMED_OUT:
      return CLI_EXIT_RUNNING;
    case G_DBUS_ERROR_SERVICE_UNKNOWN:
    case G_DBUS_ERROR_NAME_HAS_NO_OWNER:
    case G_DBUS_ERROR_NO_REPLY:
    case G_DBUS_ERROR_NO_SERVER:
    case G_DBUS_ERROR_DISCONNECTED:
    case G_DBUS_ERROR_SPAWN_SERVICE_NOT_FOUND:
    case G_DBUS_ERROR_SPAWN_EXEC_FAILED:
    case G_DBUS_ERROR_SPAWN_CHILD_EXITED:
      return CLI_EXIT_UNREACHABLE;
    default:
      return CLI_EXIT_GENERAL;
    }
}

/**
 * cli_exit_from_error:
 * @error: any error
 *
 * Returns: what the command exits with because of @error
 */
CliExit
cli_exit_from_error (const GError *error)
{
  if (error->domain == CLI_EXIT_ERROR)
    return error->code;
  if (error->domain == CLUSTER_ERROR && error->code < G_N_ELEMENTS (cluster_exits))
    return cluster_exits[error->code];
  if (error->domain == G_DBUS_ERROR)
    return exit_from_bus_error (error->code);
  if (error->domain == G_OPTION_ERROR)
    return CLI_EXIT_USAGE;
  if (g_error_matches (error, G_IO_ERROR, G_IO_ERROR_TIMED_OUT))
    return CLI_EXIT_RUNNING;
  if (g_error_matches (error, G_IO_ERROR, G_IO_ERROR_CLOSED))
    return CLI_EXIT_UNREACHABLE;
  return CLI_EXIT_GENERAL;
}

/**
 * cli_exit_get_error_name:
 * @error: any error
 *
 * Returns: (transfer none): one word for @error in JSON: that of the bus after `org.cluster.Error.`, or one of the command's own
 */
const char *
cli_exit_get_error_name (const GError *error)
{
  if (error->domain == CLUSTER_ERROR)
    return cluster_error_get_name (error->code) + strlen ("org.cluster.Error.");
  return exits[cli_exit_from_error (error)].name;
}

/**
 * cli_exit_get_remedy:
 * @code: an exit code
 *
 * Returns: (nullable) (transfer none): a sentence that says what usually helps, translated
 */
const char *
cli_exit_get_remedy (CliExit code)
{
  return exits[code].remedy != NULL ? _(exits[code].remedy) : NULL;
}

/**
 * cli_exit_get_description:
 * @code: an exit code
 *
 * Returns: (transfer none): what the code means, translated
 */
const char *
cli_exit_get_description (CliExit code)
{
  return _(exits[code].description);
}

/**
 * cli_exit_make_usage_error:
 * @error: (nullable): an error from reading the command line or a file that it names
 *
 * Turns the error into %CLI_EXIT_USAGE, and keeps its message.
 *
 * Returns: %FALSE
 */
gboolean
cli_exit_make_usage_error (GError **error)
{
  if (error != NULL && *error != NULL)
    {
      (*error)->domain = CLI_EXIT_ERROR;
      (*error)->code = CLI_EXIT_USAGE;
    }
  return FALSE;
}
