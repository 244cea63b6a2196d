/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cli-verb.h"

G_BEGIN_DECLS

CliExit cli_setup_run_create (CliCommand  *command,
                              GError     **error);
CliExit cli_setup_run_join   (CliCommand  *command,
                              GError     **error);
CliExit cli_setup_run_remove (CliCommand  *command,
                              GError     **error);
CliExit cli_setup_run_add    (CliCommand  *command,
                              GError     **error);

G_END_DECLS
