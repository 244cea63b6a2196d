/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cli-verb.h"

G_BEGIN_DECLS

/* the verbs of `connection` */
CliExit cli_saved_run_list   (CliCommand  *command,
                              GError     **error);
CliExit cli_saved_run_add    (CliCommand  *command,
                              GError     **error);
CliExit cli_saved_run_remove (CliCommand  *command,
                              GError     **error);

G_END_DECLS
