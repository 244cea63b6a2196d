/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-period.h"

/* The period of the Outages page. */

static gint64
to_us (GDateTime *time)
{
  return MAX (g_date_time_to_unix (time), 0) * G_USEC_PER_SEC;
}

/* @kind is not the custom one. Months begin in the time zone of @now. */
AdminPeriod
admin_period_of_kind (AdminPeriodKind kind, GDateTime *now)
{
  static const int days[] = { 1, 7, 30, 90 };
  g_autoptr (GDateTime) month = NULL, since = NULL, until = NULL;

  if (kind < ADMIN_PERIOD_THIS_MONTH)
    return (AdminPeriod){ .span_us = days[kind] * G_TIME_SPAN_DAY };
  month = g_date_time_new (g_date_time_get_timezone (now), g_date_time_get_year (now), g_date_time_get_month (now), 1,
                           0, 0, 0);
  since = g_date_time_add_months (month, kind == ADMIN_PERIOD_LAST_MONTH ? -1 : 0);
  until = g_date_time_add_months (since, 1);
  return (AdminPeriod){ .since_us = to_us (since), .until_us = to_us (until) };
}

static GDateTime *
parse_day (const char *text, GTimeZone *zone)
{
  g_autofree char *day = g_strstrip (g_strdup (text)), *midnight = g_strconcat (day, "T00:00:00", NULL);

  return g_pattern_match_simple ("????"
                                 "-??"
                                 "-??",
                                 day)
           ? g_date_time_new_from_iso8601 (midnight, zone)
           : NULL;
}

/* Sets @period to the days from @first to @last, which both belong to it.
 * Returns: (nullable): what is wrong with them */
const char *
admin_period_parse (const char *first, const char *last, GTimeZone *zone, AdminPeriod *period)
{
  g_autoptr (GDateTime) since = parse_day (first, zone), last_day = parse_day (last, zone);
  g_autoptr (GDateTime) until = last_day != NULL ? g_date_time_add_days (last_day, 1) : NULL;

  if (since == NULL || until == NULL)
    return _ ("Enter both days as year, month and day, such as 2026-01-31.");
  if (g_date_time_compare (since, last_day) > 0)
    return _ ("The last day is before the first day.");
  *period = (AdminPeriod){ .since_us = to_us (since), .until_us = to_us (until) };
  return NULL;
}
