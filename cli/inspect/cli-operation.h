/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cli-verb.h"

G_BEGIN_DECLS

CliExit cli_operation_run_wait   (CliCommand  *command,
                                  GError     **error);
CliExit cli_operation_run_cancel (CliCommand  *command,
                                  GError     **error);

G_END_DECLS
