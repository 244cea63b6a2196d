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
               ? _("“%s” is not a duration because it contains a comma: write 1.5s or 1500ms")
               : _("“%s” is not a duration: write 10s, 5min, 1h 30min or 250ms"), text);
  return FALSE;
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
  static const struct
  {
    const char *name;
    gint64 us;
  } parts[] = { { "d", G_TIME_SPAN_DAY }, { "h", G_TIME_SPAN_HOUR }, { "min", G_TIME_SPAN_MINUTE } };
  char seconds[G_ASCII_DTOSTR_BUF_SIZE];
  GString *text;
  gint64 rest_ms;

  if (duration_us > 0 && duration_us < G_TIME_SPAN_MILLISECOND)
    return g_strdup_printf ("%" G_GINT64_FORMAT "us", duration_us);
  if (duration_us > 0 && duration_us < G_TIME_SPAN_SECOND)
    return g_strdup_printf ("%" G_GINT64_FORMAT "ms", duration_us / G_TIME_SPAN_MILLISECOND);
  text = g_string_new (NULL);
  for (guint i = 0; i < G_N_ELEMENTS (parts); i++)
    if (duration_us >= parts[i].us)
      {
        g_string_append_printf (text, "%" G_GINT64_FORMAT "%s ", duration_us / parts[i].us, parts[i].name);
        duration_us %= parts[i].us;
      }
  rest_ms = duration_us / G_TIME_SPAN_MILLISECOND;
  if (rest_ms != 0 || text->len == 0)
    g_string_append_printf (text, "%ss", g_ascii_formatd (seconds, sizeof seconds, "%.6g", (double) rest_ms / 1000));
  return g_strchomp (g_string_free (text, FALSE));
}
