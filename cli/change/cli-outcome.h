/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cli-call.h"

G_BEGIN_DECLS

/**
 * CliOutcome:
 * @call: the call
 * @job: (nullable): its operation, `/` for none
 * @result: (nullable): its second answer, a{sv}
 * @error: (nullable): why it was refused, failed, or is no longer waited for
 *
 * What became of a changing call.
 */
typedef struct
{
  CliCall *call;
  char *job;
  GVariant *result;
  GError *error;
} CliOutcome;

CliOutcome *cli_outcome_new         (CliCall          *call);
void        cli_outcome_free        (CliOutcome       *self);
void        cli_outcome_report      (GPtrArray        *outcomes,
                                     CliContext       *context);
void        cli_outcome_print_error (const CliOutcome *self,
                                     CliContext       *context);

G_END_DECLS
