/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cli-model.h"
#include "cli-terminal.h"

G_BEGIN_DECLS

/**
 * CliState:
 * @name: as on the bus
 * @mark: its mark
 * @ascii: its mark where only ASCII can be shown
 * @colour: its colour
 * @severity: 0: well, 1: somebody should look, 2: something does not work
 *
 * How a state is shown. One table for all kinds of objects, so that a mark means one thing everywhere.
 */
typedef struct
{
  const char *name;
  const char *mark;
  const char *ascii;
  CliColour colour;
  int severity;
} CliState;

const char     *cli_state_get_shown (const CliObject *object, const char *state);
const CliState *cli_state_find   (const char        *name);
const char     *cli_state_mark   (const CliState    *self,
                                  const CliTerminal *terminal);
char           *cli_state_format (const char        *name,
                                  const CliTerminal *terminal);

G_END_DECLS
