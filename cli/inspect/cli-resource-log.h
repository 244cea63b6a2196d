/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cli-verb.h"

void cli_resource_log_remark_cut (CliContext *context, GVariant *lines);
CliExit cli_resource_log_run (CliCommand *command, GError **error);
