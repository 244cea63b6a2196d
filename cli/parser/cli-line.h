/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cli-verb.h"

G_BEGIN_DECLS

gboolean cli_line_parse (CliContext  *context,
                         char       **words,
                         CliCommand  *command,
                         GError     **error);

G_END_DECLS
