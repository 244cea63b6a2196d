/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cli-verb.h"

G_BEGIN_DECLS

gboolean cli_snapshot_can_run (const CliVerb *verb);

CliExit cli_snapshot_run_save (CliCommand  *command,
                               GError     **error);
CliExit cli_snapshot_run_show (CliCommand  *command,
                               GError     **error);
CliExit cli_snapshot_run_diff (CliCommand  *command,
                               GError     **error);
CliExit cli_snapshot_run_open (CliCommand  *command,
                               GError     **error);

G_END_DECLS
