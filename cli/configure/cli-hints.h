/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cli-context.h"

G_BEGIN_DECLS

gboolean
cli_hints_check_unit (CliContext *context, const char *name, const char *written, const char *text, GError **error);
gboolean cli_hints_check_settable (const CliKind *kind,
                                   const CliObject *object,
                                   const char *name,
                                   const char *type,
                                   GError **error);
void cli_hints_suggest_property (const CliKind *kind,
                                 const CliObject *object,
                                 const CliObject *type,
                                 const char *written,
                                 GError **error);

G_END_DECLS
