/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#include "cluster-duration.h"
#include "cluster-error.h"
#include "cluster-spelling.h"

#define DIGITS "0123456789"

static const struct
{
  const char *names;
  gint64 us;
} units[] = {
  { "us|µs|usec", 1 },
  { "ms|msec|millisecond|milliseconds", G_TIME_SPAN_MILLISECOND },
  { "s|sec|secs|second|seconds", G_TIME_SPAN_SECOND },
  { "m|min|mins|minute|minutes", G_TIME_SPAN_MINUTE },
  { "h|hr|hrs|hour|hours", G_TIME_SPAN_HOUR },
  { "d|day|days", G_TIME_SPAN_DAY },
  { "w|week|weeks", 7 * G_TIME_SPAN_DAY },
};

/* Returns 0 for an unknown unit. "M" is one, because systemd reads it as months. */
static gint64
find_unit (const char *name)
{
  for (guint i = 0; i < G_N_ELEMENTS (units) && !g_str_equal (name, "M"); i++)
    {
      g_autofree char *found = cluster_spelling_find_choice (units[i].names, name);

      if (found != NULL)
        return units[i].us;
    }
  return 0;
}

/* Adds the number and unit at *@at to @sum_us. Only a number that stands alone may lack its unit: "1h 30" is ambiguous.
 */
static gboolean
add_part (const char **at, gint64 default_unit_us, double *sum_us)
{
  gsize length = strspn (*at, DIGITS);
  g_autofree char *number = NULL, *unit = NULL;
  gint64 unit_us;

  if (length == 0)
    return FALSE;
  if ((*at)[length] == '.')
    length += 1 + strspn (*at + length + 1, DIGITS);
  number = g_strndup (*at, length);
  *at += length;
  unit = g_strndup (*at, strcspn (*at, DIGITS));
  *at += strlen (unit);
  unit_us = *unit == '\0' && **at == '\0' ? default_unit_us : find_unit (unit);
  *sum_us += g_ascii_strtod (number, NULL) * (double) unit_us;
  return unit_us != 0;
}

/**
 * cluster_duration_parse:
 * @text: such as `10s`, `5 min`, `1h 30min`, `1.5s`, or a number without a unit
 * @unit_us: the unit of such a number, in microseconds; 0 if a unit is required
 * @duration_us: (out): the duration in microseconds
 * @error: %CLUSTER_ERROR_INVALID_ARGUMENT
 *
 * Returns: whether @text is a duration
 */
gboolean
cluster_duration_parse (const char *text, gint64 unit_us, gint64 *duration_us, GError **error)
{
  g_autofree char *trimmed = cluster_spelling_trim (text);
  const char *at = trimmed;
  double sum_us = 0.5; /* rounds to the nearest microsecond */
  gboolean is_valid = add_part (&at, unit_us, &sum_us);

  while (is_valid && *at != '\0')
    is_valid = add_part (&at, 0, &sum_us);
  if (is_valid && sum_us < (double) G_MAXINT64)
    {
      *duration_us = (gint64) sum_us;
      return TRUE;
    }
  g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT,
               strchr (text, ',') != NULL
                 ? _ ("“%s” is not a duration because it contains a comma. Use a form such as 1.5s or 1500ms")
                 : _ ("“%s” is not a duration. Use a form such as 10s, 5min, 1h 30min or 250ms"),
               text);
  return FALSE;
}

/* Appends the whole units in *@rest_ms, from days down to @smallest_ms, and leaves the remainder there. */
static void
append_units (GString *text, guint64 *rest_ms, guint64 smallest_ms, const char *gap)
{
  static const struct
  {
    const char *name;
    guint64 ms;
  } parts[] = { { "d", 86400000 }, { "h", 3600000 }, { "min", 60000 }, { "s", 1000 }, { "ms", 1 } };

  for (guint i = 0; i < G_N_ELEMENTS (parts) && parts[i].ms >= smallest_ms; i++)
    if (*rest_ms >= parts[i].ms)
      {
        g_string_append_printf (text, "%" G_GUINT64_FORMAT "%s%s ", *rest_ms / parts[i].ms, gap, parts[i].name);
        *rest_ms %= parts[i].ms;
      }
}

/**
 * cluster_duration_format:
 * @duration_us: microseconds
 *
 * Returns: (transfer full): text such as `15min`, `1h 30min` or `1.5s`, exact to the millisecond
 */
char *
cluster_duration_format (gint64 duration_us)
{
  char seconds[G_ASCII_DTOSTR_BUF_SIZE];
  guint64 rest_ms = (guint64) ABS (duration_us / G_TIME_SPAN_MILLISECOND);
  GString *text;

  if (duration_us > 0 && duration_us < G_TIME_SPAN_MILLISECOND)
    return g_strdup_printf ("%" G_GINT64_FORMAT "us", duration_us);
  text = g_string_new (duration_us < 0 && rest_ms > 0 ? "-" : "");
  append_units (text, &rest_ms, rest_ms < 1000 ? 1 : 60000, "");
  if (rest_ms != 0 || text->len == 0)
    g_string_append_printf (text, "%ss", g_ascii_formatd (seconds, sizeof seconds, "%.6g", (double) rest_ms / 1000));
  return g_strchomp (g_string_free (text, FALSE));
}

/**
 * cluster_duration_format_spaced:
 * @duration_ms: milliseconds
 *
 * Returns: (transfer full): text for a graphical interface, such as `1 h 30 min` or `1 s 500 ms`
 */
char *
cluster_duration_format_spaced (guint64 duration_ms)
{
  GString *text = g_string_new (duration_ms == 0 ? "0 s" : "");

  append_units (text, &duration_ms, 1, " ");
  return g_strchomp (g_string_free (text, FALSE));
}

/**
 * cluster_duration_parse_entry:
 * @text: the text of an entry field. Every number except `0` needs a unit, and a comma is a decimal point
 * @duration_ms: (out): the duration in milliseconds
 *
 * Returns: whether @text is a whole number of milliseconds
 */
gboolean
cluster_duration_parse_entry (const char *text, guint64 *duration_ms)
{
  g_autofree char *plain = g_strdelimit (cluster_spelling_trim (text), ",", '.');
  gint64 duration_us = 0;

  /* In “1,500 s” and “60.000 ms”, the separator may stand between thousands. */
  if (g_regex_match_simple ("(?<![0-9])[1-9][0-9]{0,2}(,[0-9]{3}(?![0-9])|\\.[0-9]{3} *ms)", text, 0, 0))
    return FALSE;
  /* A tiny fraction is rounded to zero, which the user did not mean. */
  if (!g_str_equal (plain, "0")
      && (!cluster_duration_parse (plain, 0, &duration_us, NULL) || duration_us % G_TIME_SPAN_MILLISECOND != 0
          || (duration_us == 0 && strpbrk (plain, "123456789") != NULL)))
    return FALSE;
  *duration_ms = (guint64) (duration_us / G_TIME_SPAN_MILLISECOND);
  return TRUE;
}
