/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cli-verb.h"

G_BEGIN_DECLS

CliExit cli_adopt_run_plan (CliCommand *command, GVariant *application, GError **error);
CliExit cli_adopt_run_addition (CliCommand *command, GError **error);
CliExit cli_adopt_run (CliCommand *command, GError **error);

G_END_DECLS
