/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cli-verb.h"

G_BEGIN_DECLS

CliExit cli_query_run_log        (CliCommand  *command,
                                  GError     **error);
CliExit cli_query_run_validate   (CliCommand  *command,
                                  GError     **error);
CliExit cli_query_run_examine    (CliCommand  *command,
                                  GError     **error);
CliExit cli_query_run_access     (CliCommand  *command,
                                  GError     **error);
CliExit cli_query_run_can_depend (CliCommand  *command,
                                  GError     **error);
CliExit cli_query_run_what_if    (CliCommand  *command,
                                  GError     **error);
CliExit cli_query_run_control    (CliCommand  *command,
                                  GError     **error);

G_END_DECLS
