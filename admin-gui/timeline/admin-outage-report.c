/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-csv.h"
#include "admin-moment.h"
#include "admin-outage-report.h"
#include "cluster-availability.h"

/* The two tables of the Outages page, for the screen and as CSV. A row for the screen is a GStrv: the path of its
 * group, then its cells. */

static const char *const times[] = { "unplanned", "planned", "unknown" };

static guint64
get_number (GVariant *entry, const char *key)
{
  guint64 number = 0;

  g_variant_lookup (entry, key, "t", &number);
  return number;
}

static const char *
get_name (GVariant *entry)
{
  const char *name = "";

  g_variant_lookup (entry, "name", "&s", &name);
  return name;
}

static guint
get_count (GVariant *entry)
{
  guint count = 0;

  g_variant_lookup (entry, "count", "u", &count);
  return count;
}

static const char *
describe_kind (ClusterOutage *outage)
{
  const char *kind = cluster_outage_get_kind (outage);

  return g_str_equal (kind, "planned")   ? _ ("Planned")
         : g_str_equal (kind, "unknown") ? _ ("Unknown")
                                         : _ ("Unplanned");
}

static const char *
describe_ending (ClusterOutage *outage)
{
  return cluster_outage_get_end_us (outage) == 0 ? _ ("Ongoing") : cluster_outage_get_ended_text (outage);
}

static int
compare_entries (gconstpointer first, gconstpointer second)
{
  GVariant *a = *(GVariant *const *) first, *b = *(GVariant *const *) second;
  double ratio_a = 2, ratio_b = 2;

  g_variant_lookup (a, "availability", "d", &ratio_a);
  g_variant_lookup (b, "availability", "d", &ratio_b);
  return ratio_a < ratio_b ? -1 : ratio_a > ratio_b ? 1 : g_utf8_collate (get_name (a), get_name (b));
}

/* The least available group comes first, and those without a figure come last. */
static GPtrArray *
sort_entries (GVariant *availability)
{
  GPtrArray *entries = g_ptr_array_new_with_free_func ((GDestroyNotify) g_variant_unref);

  for (gsize i = 0; i < g_variant_n_children (availability); i++)
    g_ptr_array_add (entries, g_variant_get_child_value (availability, i));
  g_ptr_array_sort (entries, compare_entries);
  return entries;
}

GPtrArray *
admin_outage_report_list_outages (GPtrArray *outages)
{
  GPtrArray *rows = g_ptr_array_new_with_free_func ((GDestroyNotify) g_strfreev);

  for (guint i = 0; i < outages->len; i++)
    {
      ClusterOutage *outage = outages->pdata[i];
      g_autofree char *start = admin_moment_format (cluster_outage_get_start_us (outage));
      g_autofree char *duration =
        cluster_availability_format_time (get_number (cluster_outage_get_fields (outage), "duration"));
      const char *row[] = { cluster_outage_get_group_path (outage),
                            cluster_outage_get_name (outage),
                            start,
                            duration,
                            describe_kind (outage),
                            cluster_outage_get_cause_text (outage),
                            describe_ending (outage),
                            NULL };

      g_ptr_array_add (rows, g_strdupv ((char **) row));
    }
  return rows;
}

GPtrArray *
admin_outage_report_list_availability (GVariant *availability)
{
  g_autoptr (GPtrArray) entries = sort_entries (availability);
  GPtrArray *rows = g_ptr_array_new_with_free_func ((GDestroyNotify) g_strfreev);

  for (guint i = 0; i < entries->len; i++)
    {
      char **row = g_new0 (char *, 5 + G_N_ELEMENTS (times));
      const char *path = "/";

      g_variant_lookup (entries->pdata[i], "group", "&o", &path);
      row[0] = g_strdup (path);
      row[1] = g_strdup (get_name (entries->pdata[i]));
      row[2] = cluster_availability_format (entries->pdata[i]);
      row[3] = g_strdup_printf ("%u", get_count (entries->pdata[i]));
      for (guint j = 0; j < G_N_ELEMENTS (times); j++)
        row[4 + j] = cluster_availability_format_time (get_number (entries->pdata[i], times[j]));
      g_ptr_array_add (rows, row);
    }
  return rows;
}

static GString *
begin_csv (const char *const *headings)
{
  GString *csv = admin_csv_new ();

  for (guint i = 0; headings[i] != NULL; i++)
    admin_csv_add_text (csv, headings[i]);
  admin_csv_end_row (csv);
  return csv;
}

static void
add_seconds (GString *csv, GVariant *entry, const char *key)
{
  admin_csv_add_number (csv, (double) get_number (entry, key) / G_USEC_PER_SEC);
}

char *
admin_outage_report_export_outages (GPtrArray *outages)
{
  GString *csv = begin_csv ((const char *[]){ _ ("Group"), _ ("Start (UTC)"), _ ("End (UTC)"), _ ("Duration (s)"),
                                              _ ("Kind"), _ ("Node"), _ ("Cause"), _ ("Ended By"), NULL });

  for (guint i = 0; i < outages->len; i++)
    {
      ClusterOutage *outage = outages->pdata[i];

      admin_csv_add_text (csv, cluster_outage_get_name (outage));
      admin_csv_add_time (csv, cluster_outage_get_start_us (outage));
      admin_csv_add_time (csv, cluster_outage_get_end_us (outage));
      add_seconds (csv, cluster_outage_get_fields (outage), "duration");
      admin_csv_add_text (csv, describe_kind (outage));
      admin_csv_add_text (csv, cluster_outage_get_node (outage));
      admin_csv_add_text (csv, cluster_outage_get_cause_text (outage));
      admin_csv_add_text (csv, describe_ending (outage));
      admin_csv_end_row (csv);
    }
  return g_string_free (csv, FALSE);
}

char *
admin_outage_report_export_availability (GVariant *availability)
{
  g_autoptr (GPtrArray) entries = sort_entries (availability);
  GString *csv = begin_csv ((const char *[]){ _ ("Group"), _ ("Availability (%)"), _ ("Outages"), _ ("Online (s)"),
                                              _ ("Unplanned (s)"), _ ("Planned (s)"), _ ("Unknown (s)"), NULL });

  for (guint i = 0; i < entries->len; i++)
    {
      GVariant *entry = entries->pdata[i];
      double ratio;

      admin_csv_add_text (csv, get_name (entry));
      if (g_variant_lookup (entry, "availability", "d", &ratio))
        admin_csv_add_number (csv, ratio * 100);
      else
        admin_csv_add_text (csv, "");
      admin_csv_add_number (csv, get_count (entry));
      add_seconds (csv, entry, "online");
      for (guint j = 0; j < G_N_ELEMENTS (times); j++)
        add_seconds (csv, entry, times[j]);
      admin_csv_end_row (csv);
    }
  return g_string_free (csv, FALSE);
}
