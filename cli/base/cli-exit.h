/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <gio/gio.h>

G_BEGIN_DECLS

/**
 * CLI_EXIT_ERROR:
 *
 * Error domain of what goes wrong in the command itself; its codes are #CliExit. What the service refuses keeps its own domain, #CLUSTER_ERROR.
 */
#define CLI_EXIT_ERROR (cli_exit_error_quark ())

/**
 * CliExit:
 * @CLI_EXIT_DONE: done
 * @CLI_EXIT_GENERAL: anything else
 * @CLI_EXIT_USAGE: the command line is wrong
 * @CLI_EXIT_NOT_FOUND: no such object
 * @CLI_EXIT_NOT_PERMITTED: polkit said no
 * @CLI_EXIT_REFUSED: it would break a rule, which the message names
 * @CLI_EXIT_CONFIRMATION: needs --yes or --confirm
 * @CLI_EXIT_FAILED: the operation ran and failed
 * @CLI_EXIT_RUNNING: stopped waiting; the operation goes on
 * @CLI_EXIT_UNREACHABLE: the cluster cannot be reached, or the connection was lost
 * @CLI_EXIT_NO_QUORUM: the cluster has no quorum
 * @CLI_EXIT_CONFLICT: the configuration changed meanwhile
 * @CLI_EXIT_PARTLY: done for some of the objects only
 *
 * What the command exits with: part of its interface, documented in cluster(1).
 */
typedef enum
{
  CLI_EXIT_DONE = 0,
  CLI_EXIT_GENERAL = 1,
  CLI_EXIT_USAGE = 2,
  CLI_EXIT_NOT_FOUND = 3,
  CLI_EXIT_NOT_PERMITTED = 4,
  CLI_EXIT_REFUSED = 5,
  CLI_EXIT_CONFIRMATION = 6,
  CLI_EXIT_FAILED = 7,
  CLI_EXIT_RUNNING = 8,
  CLI_EXIT_UNREACHABLE = 9,
  CLI_EXIT_NO_QUORUM = 10,
  CLI_EXIT_CONFLICT = 11,
  CLI_EXIT_PARTLY = 12,
  CLI_N_EXITS,
} CliExit;

GQuark      cli_exit_error_quark     (void);
CliExit     cli_exit_from_error      (const GError *error);
const char *cli_exit_get_error_name  (const GError *error);
const char *cli_exit_get_remedy      (CliExit       code);
const char *cli_exit_get_description (CliExit       code);
gboolean    cli_exit_make_usage_error (GError      **error);

G_END_DECLS
