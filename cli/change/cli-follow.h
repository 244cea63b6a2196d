/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cli-verb.h"

G_BEGIN_DECLS

GVariant *
cli_follow_sequence (CliCommand *command, const char *property, GVariant *sequence, gint64 limit_us, GError **error);

G_END_DECLS
