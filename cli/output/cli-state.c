/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cli-state.h"

static const CliState states[] = {
  { "online", "●", "*", CLI_COLOUR_SUCCESS, 0 },
  { "up", "●", "*", CLI_COLOUR_SUCCESS, 0 },
  { "running", "↻", "~", CLI_COLOUR_ACCENT, 0 },
  { "ready", "●", "*", CLI_COLOUR_SUCCESS, 0 },
  { "done", "●", "*", CLI_COLOUR_SUCCESS, 0 },
  { "offline", "◌", "o", CLI_COLOUR_DIM, 0 },
  { "stopped", "◌", "o", CLI_COLOUR_DIM, 0 },
  { "disabled", "◌", "o", CLI_COLOUR_DIM, 0 },
  { "cancelled", "◌", "o", CLI_COLOUR_DIM, 0 },
  { "failed", "✖", "x", CLI_COLOUR_ERROR, 2 },
  { "down", "✖", "x", CLI_COLOUR_ERROR, 2 },
  { "not serving", "✖", "x", CLI_COLOUR_ERROR, 2 },
  { "unreachable", "✖", "x", CLI_COLOUR_ERROR, 2 },
  { "unclean", "✖", "x", CLI_COLOUR_ERROR, 2 },
  { "partial", "▲", "!", CLI_COLOUR_WARNING, 1 },
  { "partitioned", "▲", "!", CLI_COLOUR_WARNING, 1 },
  { "blocked", "▲", "!", CLI_COLOUR_WARNING, 1 },
  { "pending", "↻", "~", CLI_COLOUR_ACCENT, 0 },
  { "online-pending", "↻", "~", CLI_COLOUR_ACCENT, 0 },
  { "offline-pending", "↻", "~", CLI_COLOUR_ACCENT, 0 },
  { "joining", "↻", "~", CLI_COLOUR_ACCENT, 0 },
  { "paused", "⏸", "=", CLI_COLOUR_WARNING, 1 },
  { "unavailable", "?", "?", CLI_COLOUR_DIM, 0 },
  { "unknown", "?", "?", CLI_COLOUR_DIM, 1 },
};

/* Returns the word for people when @object has @state. Scripts get @state itself. */
const char *
cli_state_get_shown (const CliObject *object,
                     const char      *state)
{
  return g_str_equal (state, "down") && cli_object_get_boolean (object, "Unreachable") ? "unreachable" : state;
}

/**
 * cli_state_find:
 * @name: a state as on the bus
 *
 * Returns: (transfer none): how it is shown; that of `unknown` for a state of a later version
 */
const CliState *
cli_state_find (const char *name)
{
  for (guint i = 0; i < G_N_ELEMENTS (states); i++)
    if (g_str_equal (states[i].name, name))
      return &states[i];
  return &states[G_N_ELEMENTS (states) - 1];
}

/**
 * cli_state_mark:
 * @self: a state
 * @terminal: where it is shown
 *
 * Returns: (transfer none): its mark
 */
const char *
cli_state_mark (const CliState    *self,
                const CliTerminal *terminal)
{
  return terminal->has_unicode ? self->mark : self->ascii;
}

/**
 * cli_state_format:
 * @name: a state as on the bus
 * @terminal: where it is shown
 *
 * Returns: (transfer full): mark and word
 */
char *
cli_state_format (const char        *name,
                  const CliTerminal *terminal)
{
  return g_strdup_printf ("%s %s", cli_state_mark (cli_state_find (name), terminal), name);
}
