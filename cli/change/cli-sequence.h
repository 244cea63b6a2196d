/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cli-call.h"

G_BEGIN_DECLS

/* What “cluster drill” and “cluster update” share. @property is LastDrill or LastUpdate. */

CliExit cli_sequence_start (CliCommand *command,
                            const char *property,
                            const CliCall *call,
                            const char *question,
                            GError **error);
CliExit cli_sequence_attend (CliCommand *command, const char *property, GError **error);

G_END_DECLS
