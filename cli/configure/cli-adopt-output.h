/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cli-context.h"

G_BEGIN_DECLS

void cli_adopt_print_candidates (CliContext *context, GVariant *candidates);
void cli_adopt_print_plan (CliContext *context, GVariant *plan);
void cli_adopt_print_json (CliContext *context, GVariant *plan, gboolean is_done);
GPtrArray *cli_adopt_get_list (GVariant *dictionary, const char *key);
const char *cli_adopt_get_text (GVariant *dictionary, const char *key);

G_END_DECLS
