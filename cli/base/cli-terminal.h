/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <glib.h>
#include <stdio.h>

G_BEGIN_DECLS

/**
 * CliColour:
 *
 * What a colour says, not how it looks. Never the only carrier of a meaning: a word or mark says the same.
 */
typedef enum
{
  CLI_COLOUR_NONE,
  CLI_COLOUR_BOLD,
  CLI_COLOUR_DIM,
  CLI_COLOUR_SUCCESS,
  CLI_COLOUR_WARNING,
  CLI_COLOUR_ERROR,
  CLI_COLOUR_ACCENT,
} CliColour;

/**
 * CliTerminal:
 * @file: where it is written to
 * @is_terminal: a person looks at it
 * @has_colour: colours are wanted
 * @has_unicode: marks beyond ASCII can be shown
 *
 * One stream of output, and what it can show.
 */
typedef struct
{
  FILE *file;
  gboolean is_terminal;
  gboolean has_colour;
  gboolean has_unicode;
} CliTerminal;

gboolean cli_terminal_init       (CliTerminal       *self,
                                  FILE              *file,
                                  const char        *when,
                                  GError           **error);
int      cli_terminal_get_width  (const CliTerminal *self);
int      cli_terminal_get_height (const CliTerminal *self);
void     cli_terminal_print      (const CliTerminal *self,
                                  CliColour          colour,
                                  const char        *format,
                                  ...) G_GNUC_PRINTF (3, 4);
char    *cli_terminal_paint      (const CliTerminal *self,
                                  CliColour          colour,
                                  const char        *text);
char    *cli_terminal_clean      (const CliTerminal *self,
                                  const char        *text);
int      cli_terminal_measure    (const char        *text);
char    *cli_terminal_cut        (const CliTerminal *self,
                                  const char        *text,
                                  int                width);

G_END_DECLS
