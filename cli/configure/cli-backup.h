/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cli-verb.h"

G_BEGIN_DECLS

/* The verbs of `cluster backup`. Each starts a job of the resource type "backup", and follows it. */

CliExit cli_backup_run_set (CliCommand *command, GError **error);
CliExit cli_backup_run_confirm (CliCommand *command, GError **error);
CliExit cli_backup_run_now (CliCommand *command, GError **error);
CliExit cli_backup_run_exec (CliCommand *command, GError **error);
CliExit cli_backup_run_list (CliCommand *command, GError **error);
CliExit cli_backup_run_files (CliCommand *command, GError **error);
CliExit cli_backup_run_restore (CliCommand *command, GError **error);

G_END_DECLS
