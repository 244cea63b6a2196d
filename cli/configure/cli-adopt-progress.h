/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cli-context.h"

G_BEGIN_DECLS

void cli_adopt_show_progress (CliContext *context, const char *activity, int percent, char **shown);
GVariant *cli_adopt_call_with_progress (CliContext *context,
                                        const char *group,
                                        const char *path,
                                        const char *interface,
                                        const char *method,
                                        GVariant *parameters,
                                        GError **error);

G_END_DECLS
