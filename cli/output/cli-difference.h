/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cli-model.h"
#include "cli-terminal.h"

G_BEGIN_DECLS

GHashTable *cli_difference_list_names (GVariant *changes);
char *cli_difference_format (CliModel *model, GHashTable *names, GVariant *change);
void cli_difference_print_line (CliTerminal *terminal, CliColour colour, const char *line);
gboolean cli_difference_print_file (CliTerminal *terminal, GVariant *difference, const char *reference, const char *node, GError **error);

G_END_DECLS
