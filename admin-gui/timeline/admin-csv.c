/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#include "admin-csv.h"

/* Tables for spreadsheets, as in RFC 4180. Quotes do not stop a spreadsheet from reading a cell as a formula, a number
 * or a date, so such texts get an apostrophe in front. */

/* Without the byte order mark, Excel does not read the file as UTF-8. */
GString *
admin_csv_new (void)
{
  return g_string_new ("\xef\xbb\xbf");
}

/* Whether @letters, in lower case, abbreviate a month in English or in the user's language. */
static gboolean
is_month (const char *letters)
{
  static const char *const english[] = { "january", "february", "march",     "april",   "may",      "june",
                                         "july",    "august",   "september", "october", "november", "december" };

  for (guint i = 0; g_utf8_strlen (letters, -1) >= 3 && i < G_N_ELEMENTS (english); i++)
    {
      g_autoptr (GDateTime) day = g_date_time_new_utc (2001, (int) i + 1, 1, 0, 0, 0);
      g_autofree char *name = g_date_time_format (day, "%B"), *local = g_utf8_strdown (name != NULL ? name : "", -1);

      if (g_str_has_prefix (english[i], letters) || g_str_has_prefix (local, letters))
        return TRUE;
    }
  return FALSE;
}

static gboolean
is_truth_value (const char *word)
{
  /* Translators: how spreadsheets write the two truth values in your language, in lower case */
  g_auto (GStrv) local = g_strsplit (C_ ("spreadsheet", "true false"), " ", -1);

  return g_str_equal (word, "true") || g_str_equal (word, "false")
         || g_strv_contains ((const char *const *) local, word);
}

/* Messages begin with a quoted name. These quotes mean nothing to a spreadsheet. */
static gboolean
begins_with_typographic_quote (const char *text)
{
  return *text != '\0' && g_utf8_strchr ("“„«「", -1, g_utf8_get_char (text)) != NULL;
}

/* A text that begins with a letter is safe, unless it is a truth value or a date such as "dec-1". */
static gboolean
needs_apostrophe (const char *text)
{
  g_autofree char *lower = g_strchomp (g_utf8_strdown (text, -1)), *letters = NULL;
  const char *rest = lower;

  while (g_unichar_isalpha (g_utf8_get_char (rest)))
    rest = g_utf8_next_char (rest);
  if (rest == lower)
    return *text != '\0' && !begins_with_typographic_quote (text);
  letters = g_strndup (lower, (gsize) (rest - lower));
  if (*rest == '\0')
    return is_truth_value (letters);
  return rest[strspn (rest, "0123456789 -./,:")] == '\0' && is_month (letters);
}

/* Where lists are separated by semicolons, a spreadsheet begins a new cell after each, even between quotes. */
static gboolean
begins_formula (const char *text)
{
  text += strspn (text, " \"");
  return *text != '\0' && strchr ("=+-@", *text) != NULL;
}

void
admin_csv_add_text (GString *csv, const char *text)
{
  g_autofree char *line = g_strdelimit (g_strdup (text), "\t\r\n", ' ');

  g_string_append (csv, needs_apostrophe (line) ? "\"'" : "\"");
  for (const char *c = line; *c != '\0'; c++)
    {
      g_string_append_c (csv, *c);
      if (*c == '"')
        g_string_append_c (csv, '"');
      else if (*c == ';' && begins_formula (c + 1))
        g_string_append_c (csv, '\'');
    }
  g_string_append (csv, "\",");
}

void
admin_csv_add_number (GString *csv, double number)
{
  char text[G_ASCII_DTOSTR_BUF_SIZE];

  g_string_append_printf (csv, "%s,", g_ascii_formatd (text, sizeof text, "%.12g", number));
}

/* The time is written in UTC. 0 gives an empty cell. */
void
admin_csv_add_time (GString *csv, guint64 time_us)
{
  g_autoptr (GDateTime) time =
    time_us != 0 ? g_date_time_new_from_unix_utc ((gint64) (time_us / G_USEC_PER_SEC)) : NULL;
  g_autofree char *text = time != NULL ? g_date_time_format (time, "%F %T") : NULL;

  g_string_append_printf (csv, "%s,", text != NULL ? text : "");
}

/* The row must have a cell. */
void
admin_csv_end_row (GString *csv)
{
  g_string_truncate (csv, csv->len - 1);
  g_string_append (csv, "\r\n");
}
