/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cli-verb.h"

G_BEGIN_DECLS

void    cli_help_print_verb (CliContext     *context,
                             const CliVerb  *verb);

/* the verb `help` */
CliExit cli_help_run        (CliCommand     *command,
                             GError        **error);

G_END_DECLS
