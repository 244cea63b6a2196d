/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cli-verb.h"

G_BEGIN_DECLS

CliExit cli_database_run_get      (CliCommand  *command,
                                   GError     **error);
CliExit cli_database_run_set      (CliCommand  *command,
                                   GError     **error);
CliExit cli_database_run_list     (CliCommand  *command,
                                   GError     **error);
CliExit cli_database_run_snapshot (CliCommand  *command,
                                   GError     **error);
CliExit cli_database_run_changes  (CliCommand  *command,
                                   GError     **error);
CliExit cli_database_run_request  (CliCommand  *command,
                                   GError     **error);
CliExit cli_database_run_flush    (CliCommand  *command,
                                   GError     **error);
CliExit cli_database_run_watch    (CliCommand  *command,
                                   GError     **error);

/* cli-transact.c */
CliExit cli_transact_run          (CliCommand  *command,
                                   GError     **error);

G_END_DECLS
