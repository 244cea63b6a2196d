/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cli-verb.h"

G_BEGIN_DECLS

CliExit cli_attributes_run_change (CliCommand *command, GError **error);
CliExit cli_attributes_run_get (CliCommand *command, GError **error);
CliExit cli_attributes_run_list (CliCommand *command, GError **error);

G_END_DECLS
