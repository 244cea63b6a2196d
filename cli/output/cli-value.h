/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cli-context.h"

G_BEGIN_DECLS

GVariant *cli_value_parse        (const char    *name,
                                  const char    *type,
                                  const char    *unit,
                                  const char    *text,
                                  GError       **error);
char     *cli_value_format       (CliModel      *model,
                                  const char    *name,
                                  GVariant      *value);
char     *cli_value_read_secret  (CliContext    *context,
                                  const char    *name,
                                  const char    *source,
                                  GError       **error);

G_END_DECLS
