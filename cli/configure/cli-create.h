/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cli-verb.h"

G_BEGIN_DECLS

CliExit cli_create_run_group    (CliCommand  *command,
                                 GError     **error);
CliExit cli_create_run_resource (CliCommand  *command,
                                 GError     **error);
CliExit cli_create_run_type     (CliCommand  *command,
                                 GError     **error);
CliExit cli_create_run_alert    (CliCommand  *command,
                                 GError     **error);
CliExit cli_create_run_fence    (CliCommand  *command,
                                 GError     **error);

G_END_DECLS
