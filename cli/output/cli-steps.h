/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cli-context.h"

G_BEGIN_DECLS

/* Prints drills and updates. A sequence is the value of Cluster.LastDrill or Cluster.LastUpdate. */

const char *cli_steps_get_text (GVariant *sequence_or_step, const char *key);
gboolean cli_steps_are_running (GVariant *sequence);
gboolean cli_steps_take_down (GVariant *sequence, const char *node_path);
char *cli_steps_describe_progress (GVariant *sequence);
void cli_steps_print_heading (const CliTerminal *out, GVariant *sequence);
void cli_steps_print_plan (const CliTerminal *out, GVariant *sequence);
void cli_steps_print_caveats (const CliTerminal *out, CliModel *model, GVariant *sequence);
guint cli_steps_print_results (const CliTerminal *out, GVariant *sequence, guint first, gboolean with_unfinished);
void cli_steps_print_json (CliContext *context, const char *kind, GVariant *sequence);
void cli_steps_print_banner (const CliTerminal *out, const CliObject *cluster, const char *property, const char *verb);

G_END_DECLS
