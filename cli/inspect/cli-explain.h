/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cli-verb.h"

G_BEGIN_DECLS

gboolean cli_explain_print (CliContext       *context,
                            CliModel         *model,
                            const CliObject  *object,
                            guint64           decision,
                            GError          **error);

/* the verbs `explain` */
CliExit  cli_explain_run   (CliCommand       *command,
                            GError          **error);

G_END_DECLS
