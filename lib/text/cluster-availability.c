/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-availability.h"

/* The figures of Cluster.GetOutages for people. */

/* @entry is the availability of one group. It is rounded down, so that no outage reads as 100 %. */
char *
cluster_availability_format (GVariant *entry)
{
  double ratio;

  if (!g_variant_lookup (entry, "availability", "d", &ratio))
    return g_strdup (_ ("unknown"));
  if (ratio >= 1)
    return g_strdup ("100 %");
  return g_strdup_printf ("%.3f %%", (double) (guint) (MAX (ratio, 0) * 100000) / 1000);
}

static char *
join_units (guint large, const char *large_unit, guint small, const char *small_unit)
{
  return small == 0 ? g_strdup_printf ("%u %s", large, large_unit)
                    : g_strdup_printf ("%u %s %u %s", large, large_unit, small, small_unit);
}

/* Gives at most two units. */
char *
cluster_availability_format_time (guint64 duration_us)
{
  guint seconds = (guint) MIN (duration_us / G_USEC_PER_SEC, G_MAXUINT);

  if (duration_us == 0)
    return g_strdup ("0 s");
  if (seconds == 0)
    return g_strdup_printf ("%u ms", (guint) (duration_us + 999) / 1000);
  if (seconds < 10)
    return g_strdup_printf ("%.1f s", (double) duration_us / G_USEC_PER_SEC);
  if (seconds < 60)
    return g_strdup_printf ("%u s", seconds);
  if (seconds < 3600)
    return join_units (seconds / 60, "min", seconds % 60, "s");
  if (seconds < 86400)
    return join_units (seconds / 3600, "h", seconds / 60 % 60, "min");
  return join_units (seconds / 86400, "d", seconds / 3600 % 24, "h");
}
