/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cli-verb.h"

G_BEGIN_DECLS

CliExit cli_config_run_export   (CliCommand  *command,
                                 GError     **error);
CliExit cli_config_run_diff     (CliCommand  *command,
                                 GError     **error);
CliExit cli_config_run_apply    (CliCommand  *command,
                                 GError     **error);
CliExit cli_config_run_log      (CliCommand  *command,
                                 GError     **error);
CliExit cli_config_run_undo     (CliCommand  *command,
                                 GError     **error);

/* cli-config-commands.c */
CliExit cli_config_run_commands (CliCommand  *command,
                                 GError     **error);

G_END_DECLS
