/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cli-call.h"

G_BEGIN_DECLS

CliExit cli_change_run (CliCommand  *command,
                        GPtrArray   *calls,
                        gboolean     stop_at_error,
                        GError     **error);
CliExit cli_change_run_verb (CliCommand  *command,
                             GError     **error);

G_END_DECLS
