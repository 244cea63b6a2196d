/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-moment.h"
#include "admin-settings.h"

/* Moments, as the user wants to read them. */

/* Returns the date and time, without the year if that is obvious. 0 means never, and gives a dash. */
char *
admin_moment_format (guint64 time_us)
{
  gboolean has_year = time_us > G_MAXINT64 || ABS (g_get_real_time () - (gint64) time_us) > 150 * G_TIME_SPAN_DAY;
  gboolean is_utc = admin_settings_get_one ("times") == ADMIN_TIMES_UTC;
  g_autoptr(GDateTime) utc = time_us != 0 ? g_date_time_new_from_unix_utc ((gint64) (time_us / G_USEC_PER_SEC)) : NULL;
  g_autoptr(GDateTime) local = utc != NULL && !is_utc ? g_date_time_to_local (utc) : NULL;
  /* Translators: a date without its year, and a time; see g_date_time_format() */
  /* xgettext:no-c-format */
  g_autofree char *pattern = g_strconcat (has_year ? "%x %X" : _("%b %-d, %H:%M:%S"), is_utc ? " UTC" : "", NULL);

  return utc != NULL ? g_date_time_format (is_utc ? utc : local, pattern) : g_strdup ("—");
}

static char *
format_age (gint64 age_us)
{
  guint seconds = (guint) CLAMP (age_us / G_USEC_PER_SEC, 0, G_MAXINT32);

  if (seconds < 60)
    return g_strdup (_("Just now"));
  if (seconds < 3600)
    return g_strdup_printf (_("%u min ago"), seconds / 60);
  if (seconds < 86400)
    return g_strdup_printf (_("%u h ago"), seconds / 3600);
  return g_strdup_printf (_("%u d ago"), seconds / 86400);
}

/**
 * admin_moment_format_age:
 * @time_us: microseconds UTC
 * @now_us: the time, the same way
 *
 * Returns: (transfer full): when it was, with how long ago that is unless the user wants only the time
 */
char *
admin_moment_format_age (guint64 time_us,
                         gint64  now_us)
{
  g_autofree char *absolute = admin_moment_format (time_us), *relative = NULL;

  if (admin_settings_get_one ("times") != ADMIN_TIMES_RELATIVE)
    return g_steal_pointer (&absolute);
  relative = format_age (now_us - (gint64) time_us);
  return g_strdup_printf ("%s · %s", relative, absolute);
}
