/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cli-verb.h"

G_BEGIN_DECLS

void      cli_list_print_cell (CliContext       *context,
                               CliModel         *model,
                               const CliObject  *object,
                               const char       *field,
                               char            **text,
                               CliColour        *colour);
gboolean  cli_list_print_got  (CliContext       *context,
                               CliModel         *model,
                               GPtrArray        *objects,
                               GError          **error);

/* the verb `list` of every noun */
CliExit   cli_list_run        (CliCommand       *command,
                               GError          **error);

/* the verb `show` of every noun */
CliExit   cli_show_run        (CliCommand       *command,
                               GError          **error);

G_END_DECLS
