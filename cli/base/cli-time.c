/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <stdio.h>
#include <string.h>

#include "cli-exit.h"
#include "cli-time.h"
#include "cluster-duration.h"

#define MILLISECOND ((gint64) 1000)
#define SECOND (1000 * MILLISECOND)

/**
 * cli_time_parse_duration:
 * @text: `10s`, `5min`, `1h 30min`, `250ms`, or a plain number
 * @unit_us: what a plain number counts, in microseconds
 * @duration_us: (out): the duration in microseconds
 * @error: %CLI_EXIT_USAGE
 *
 * Returns: whether it is a duration
 */
gboolean
cli_time_parse_duration (const char  *text,
                         gint64       unit_us,
                         gint64      *duration_us,
                         GError     **error)
{
  return cluster_duration_parse (text, unit_us, duration_us, error) || cli_exit_make_usage_error (error);
}

/**
 * cli_time_format_duration:
 * @duration_us: microseconds
 *
 * Returns: (transfer full): it for people, and such that cli_time_parse_duration() gives it back: `15min`, `1h 30min`, `1.5s`
 */
char *
cli_time_format_duration (gint64 duration_us)
{
  return cluster_duration_format (duration_us);
}

/* `18:00` or `18:00:30` of the day that is nearest in the wanted direction. */
static gboolean
parse_clock (const char *text,
             gint64      now_us,
             gboolean    ahead,
             gint64     *time_us)
{
  g_autoptr(GDateTime) now = g_date_time_new_from_unix_local (now_us / SECOND);
  g_autoptr(GDateTime) today = NULL, other = NULL;
  int hour, minute, second = 0, length = 0;

  if ((sscanf (text, "%2d:%2d%n", &hour, &minute, &length) != 2 || text[length] != '\0')
      && (sscanf (text, "%2d:%2d:%2d%n", &hour, &minute, &second, &length) != 3 || text[length] != '\0'))
    return FALSE;
  today = g_date_time_new_local (g_date_time_get_year (now), g_date_time_get_month (now),
                                 g_date_time_get_day_of_month (now),
                                 hour, minute, second);
  if (today == NULL)
    return FALSE;
  *time_us = g_date_time_to_unix (today) * SECOND;
  if (ahead == (*time_us > now_us))
    return TRUE;
  other = g_date_time_add_days (today, ahead ? 1 : -1);
  *time_us = g_date_time_to_unix (other) * SECOND;
  return TRUE;
}

static gboolean
parse_date (const char *text,
            gint64     *time_us)
{
  g_autofree char *full = NULL;
  g_autoptr(GTimeZone) zone = g_time_zone_new_local ();
  g_autoptr(GDateTime) time = NULL;
  gsize length = strlen (text);

  full = length == 10 ? g_strconcat (text, "T00:00:00", NULL) : length == 16 ? g_strconcat (text, ":00",
                                                                                            NULL) : g_strdup (text);
  time = g_date_time_new_from_iso8601 (full, zone);
  if (time == NULL)
    return FALSE;
  *time_us = g_date_time_to_unix (time) * SECOND + g_date_time_get_microsecond (time);
  return TRUE;
}

/**
 * cli_time_parse:
 * @text: `18:00`, `2026-11-22 18:00`, ISO 8601, `now`, or a duration from now: `2h`
 * @now_us: now, microseconds UTC
 * @ahead: whether a clock time or a duration means the future, as for --until
 * @time_us: (out): microseconds UTC
 * @error: %CLI_EXIT_USAGE
 *
 * Returns: whether it is a time
 */
gboolean
cli_time_parse (const char  *text,
                gint64       now_us,
                gboolean     ahead,
                gint64      *time_us,
                GError     **error)
{
  gint64 duration_us;

  if (g_str_equal (text, "now"))
    {
      *time_us = now_us;
      return TRUE;
    }
  if (parse_clock (text, now_us, ahead, time_us) || parse_date (text, time_us))
    return TRUE;
  if (*text != '\0' && cli_time_parse_duration (*text == '+' || *text == '-' ? text + 1 : text, 0, &duration_us, NULL)
      && duration_us <= G_MAXINT64 - now_us)
    {
      *time_us = (*text == '+' || (*text != '-' && ahead)) ? now_us + duration_us : now_us - duration_us;
      return TRUE;
    }
  g_set_error (error, CLI_EXIT_ERROR, CLI_EXIT_USAGE, _("“%s” is not a valid time. Use a form such as 18:00, "
                                                        "“2026-01-31 18:00” or 2h"),
               text);
  return FALSE;
}

/**
 * cli_time_format:
 * @time_us: microseconds UTC
 * @now_us: now
 *
 * Returns: (transfer full): local time for people; the date only when it is another day
 */
char *
cli_time_format (gint64 time_us,
                 gint64 now_us)
{
  g_autoptr(GDateTime) time = g_date_time_new_from_unix_local (time_us / SECOND);
  g_autoptr(GDateTime) now = g_date_time_new_from_unix_local (now_us / SECOND);

  if (time == NULL || now == NULL)
    return g_strdup ("-");
  if (g_date_time_get_year (time) == g_date_time_get_year (now)
      && g_date_time_get_day_of_year (time) == g_date_time_get_day_of_year (now))
    return g_date_time_format (time, "%H:%M:%S");
  return g_date_time_format (time, "%Y-%m-%d %H:%M:%S");
}

/**
 * cli_time_format_iso:
 * @time_us: microseconds UTC
 *
 * Returns: (transfer full) (nullable): it in ISO 8601 with milliseconds, UTC; %NULL for a year that no calendar has
 */
char *
cli_time_format_iso (gint64 time_us)
{
  g_autoptr(GDateTime) seconds = g_date_time_new_from_unix_utc (time_us / SECOND);
  g_autofree char *text = NULL;

  if (seconds == NULL)
    return NULL;
  text = g_date_time_format (seconds, "%Y-%m-%dT%H:%M:%S");
  return g_strdup_printf ("%s.%03dZ", text, (int) (time_us % SECOND / MILLISECOND));
}

/* Reads a past time, and returns the last second that it names: the end of a day or of a minute. */
gboolean
cli_time_parse_end (const char  *text,
                    gint64       now_us,
                    gint64      *time_us,
                    GError     **error)
{
  g_autoptr(GDateTime) now = g_date_time_new_from_unix_local (now_us / SECOND), before = g_date_time_add_days (now, -1);
  g_autofree char *full = NULL;

  if (g_str_equal (text, "yesterday") || g_str_equal (text, "today"))
    full = g_date_time_format (*text == 'y' ? before : now, "%F 23:59:59");
  else if (g_regex_match_simple ("^\\d{4}-\\d\\d-\\d\\d\\z", text, 0, 0))
    full = g_strconcat (text, " 23:59:59", NULL);
  if (!cli_time_parse (full != NULL ? full : text, now_us, FALSE, time_us, error))
    return FALSE;
  if (g_regex_match_simple ("^([\\d-]{10}[ T])?\\d?\\d:\\d\\d\\z", text, 0, 0))
    *time_us += 59 * SECOND;
  return TRUE;
}
