/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cli-call.h"

G_BEGIN_DECLS

void cli_undo_print_origin (CliContext *context, GVariant *revision);
gboolean cli_undo_confirm (CliCommand *command, CliCall *call, GError **error);

G_END_DECLS
