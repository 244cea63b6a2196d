/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cli-call.h"

G_BEGIN_DECLS

gboolean  cli_plan_has_warnings  (GVariant     *plan);
void      cli_plan_print         (CliContext   *context,
                                  GVariant     *plan);
void      cli_plan_print_warnings (CliTerminal *terminal,
                                  GVariant     *plan);
CliExit   cli_plan_run_calls     (CliContext   *context,
                                  GPtrArray    *calls,
                                  GVariant     *options,
                                  GError      **error);
GVariant *cli_plan_fetch         (CliContext   *context,
                                  GPtrArray    *calls,
                                  GVariant     *options,
                                  GError      **error);

/* the verb `plan` */
CliExit   cli_plan_run           (CliCommand   *command,
                                  GError      **error);
GVariant *cli_plan_fetch_one (CliContext  *context,
                              CliCall     *call,
                              GVariant    *options,
                              GError     **error);
void cli_plan_print_notes (CliTerminal *terminal, GVariant *result);

G_END_DECLS
