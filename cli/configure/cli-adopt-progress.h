/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cli-context.h"

G_BEGIN_DECLS

GVariant *cli_adopt_call_with_progress (CliContext *context,
                                        const char *group,
                                        const char *method,
                                        GVariant *parameters,
                                        GError **error);

G_END_DECLS
