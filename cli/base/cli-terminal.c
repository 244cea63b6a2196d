/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <stdarg.h>
#include <string.h>
#include <sys/ioctl.h>
#include <unistd.h>

#include "cli-exit.h"
#include "cli-terminal.h"

#define DEFAULT_WIDTH 80
#define DEFAULT_HEIGHT 24

static const char *const escapes[] = {
  [CLI_COLOUR_NONE] = "",
  [CLI_COLOUR_BOLD] = "\033[1m",
  [CLI_COLOUR_DIM] = "\033[2m",
  [CLI_COLOUR_SUCCESS] = "\033[32m",
  [CLI_COLOUR_WARNING] = "\033[33m",
  [CLI_COLOUR_ERROR] = "\033[1;31m",
  [CLI_COLOUR_ACCENT] = "\033[36m",
};

static int
ask_size (const CliTerminal *self,
          gboolean           height,
          int                otherwise)
{
  struct winsize size = { 0 };
  const char *text = g_getenv (height ? "LINES" : "COLUMNS");

  if (ioctl (fileno (self->file), TIOCGWINSZ, &size) == 0 && size.ws_col > 0 && size.ws_row > 0)
    return height ? size.ws_row : size.ws_col;
  if (text != NULL && g_ascii_strtoull (text, NULL, 10) > 0)
    return (int) MIN (g_ascii_strtoull (text, NULL, 10), 10000);
  return otherwise;
}

/**
 * cli_terminal_init:
 * @self: to fill
 * @file: a stream
 * @when: (nullable): `auto`, `always` or `never`: when colours are used; %NULL is `auto`: on a terminal, unless the
 *   environment has NO_COLOR (https://no-color.org) or TERM=dumb
 * @error: %CLI_EXIT_USAGE for another word
 *
 * Returns: whether @when was understood
 */
gboolean
cli_terminal_init (CliTerminal  *self,
                   FILE         *file,
                   const char   *when,
                   GError      **error)
{
  const char *no_colour = g_getenv ("NO_COLOR");

  self->file = file;
  self->is_terminal = isatty (fileno (file));
  self->has_unicode = g_get_charset (NULL);
  if (when == NULL || g_str_equal (when, "auto"))
    self->has_colour = self->is_terminal && (no_colour == NULL || *no_colour == '\0') && g_strcmp0 (g_getenv ("TERM"),
                                                                                                    "dumb") != 0;
  else if (g_str_equal (when, "always") || g_str_equal (when, "never"))
    self->has_colour = g_str_equal (when, "always");
  else
    {
      g_set_error (error, CLI_EXIT_ERROR, CLI_EXIT_USAGE, _("--color must be auto, always or never, not “%s”"), when);
      return FALSE;
    }
  return TRUE;
}

/**
 * cli_terminal_get_width:
 * @self: a terminal
 *
 * Returns: columns; 80 where nobody knows
 */
int
cli_terminal_get_width (const CliTerminal *self)
{
  return ask_size (self, FALSE, DEFAULT_WIDTH);
}

/**
 * cli_terminal_get_height:
 * @self: a terminal
 *
 * Returns: lines; 24 where nobody knows
 */
int
cli_terminal_get_height (const CliTerminal *self)
{
  return ask_size (self, TRUE, DEFAULT_HEIGHT);
}

/**
 * cli_terminal_paint:
 * @self: a terminal
 * @colour: a colour
 * @text: text
 *
 * Returns: (transfer full): @text with escape sequences around it, if @self has colours
 */
char *
cli_terminal_paint (const CliTerminal *self,
                    CliColour          colour,
                    const char        *text)
{
  if (!self->has_colour || colour == CLI_COLOUR_NONE)
    return g_strdup (text);
  return g_strconcat (escapes[colour], text, "\033[0m", NULL);
}

/**
 * cli_terminal_print:
 * @self: a terminal
 * @colour: a colour
 * @format: (nullable): as printf takes it
 *
 * Writes text; what the terminal cannot show is shown in another way.
 */
void
cli_terminal_print (const CliTerminal *self,
                    CliColour          colour,
                    const char        *format,
                    ...)
{
  g_autofree char *text = NULL, *painted = NULL;
  va_list arguments;

  va_start (arguments, format);
  text = g_strdup_vprintf (format, arguments);
  va_end (arguments);
  painted = cli_terminal_paint (self, colour, text);
  if (self->has_unicode)
    fputs (painted, self->file);
  else
    {
      g_autofree char *converted = g_convert_with_fallback (painted, -1, "ASCII//TRANSLIT", "UTF-8", "?", NULL, NULL,
                                                            NULL);

      fputs (converted != NULL ? converted : painted, self->file);
    }
}

/**
 * cli_terminal_clean:
 * @self: a terminal
 * @text: what somebody else wrote
 *
 * Makes text harmless for a terminal: control characters, which could move the cursor or change colours, become visible.
 *
 * Returns: (transfer full): one line of text
 */
char *
cli_terminal_clean (const CliTerminal *self,
                    const char        *text)
{
  g_autofree char *valid = g_utf8_make_valid (text, -1);
  GString *clean = g_string_new (NULL);

  for (const char *p = valid; *p != '\0'; p = g_utf8_next_char (p))
    {
      gunichar c = g_utf8_get_char (p);

      if (c == '\n')
        g_string_append (clean, "\\n");
      else if (c == '\t')
        g_string_append (clean, "\\t");
      else if (g_unichar_iscntrl (c) || (c >= 0x202a && c <= 0x202e) || (c >= 0x2066 && c <= 0x2069))
        g_string_append_printf (clean, "\\u%04x", c);
      else
        g_string_append_unichar (clean, c);
    }
  return g_string_free (clean, FALSE);
}

/**
 * cli_terminal_measure:
 * @text: a line without escape sequences
 *
 * Returns: how many columns it fills
 */
int
cli_terminal_measure (const char *text)
{
  int width = 0;

  for (const char *p = text; *p != '\0'; p = g_utf8_next_char (p))
    {
      gunichar c = g_utf8_get_char (p);

      if (!g_unichar_iszerowidth (c))
        width += g_unichar_iswide (c) ? 2 : 1;
    }
  return width;
}

/**
 * cli_terminal_cut:
 * @self: a terminal
 * @text: a line without escape sequences
 * @width: columns, at least 1
 *
 * Returns: (transfer full): @text, ended by a mark if it had to be cut
 */
char *
cli_terminal_cut (const CliTerminal *self,
                  const char        *text,
                  int                width)
{
  const char *p = text;
  int used = 0;

  if (cli_terminal_measure (text) <= width)
    return g_strdup (text);
  for (; *p != '\0'; p = g_utf8_next_char (p))
    {
      gunichar c = g_utf8_get_char (p);
      int next = g_unichar_iszerowidth (c) ? 0 : g_unichar_iswide (c) ? 2 : 1;

      if (used + next > width - 1)
        break;
      used += next;
    }
  return g_strdup_printf ("%.*s%s", (int) (p - text), text, self->has_unicode ? "…" : "~");
}
