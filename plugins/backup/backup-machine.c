/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "backup-job.h"
#include "backup-machine.h"
#include "backup-record.h"
#include "cluster-error.h"
#include "cluster-run.h"

#define TIMEOUT_MS 60000

/* Returns the lines of the output. A query that finds only some of its names exits with an error. */
static GStrv
read_lines (const char *const *argv)
{
  g_autofree char *output =
    cluster_run_for_output (&(ClusterRun){ .argv = argv, .accepts_any_status = TRUE }, TIMEOUT_MS, NULL);

  return g_strsplit (output != NULL ? output : "", "\n", -1);
}

GVariant *
backup_machine_list_packages (const char *const *packages)
{
  GVariantBuilder versions = G_VARIANT_BUILDER_INIT (G_VARIANT_TYPE ("a{ss}"));
  g_autoptr (GStrvBuilder) builder = g_strv_builder_new ();
  g_auto (GStrv) argv = NULL, lines = NULL;

  g_strv_builder_add_many (builder, "dpkg-query", "--show", "--showformat=${db:Status-Status} ${Package} ${Version}\n",
                           "--", NULL);
  g_strv_builder_addv (builder, (const char **) packages);
  argv = g_strv_builder_end (builder);
  lines = *packages != NULL ? read_lines ((const char *const *) argv) : g_new0 (char *, 1);
  for (guint i = 0; lines[i] != NULL; i++)
    {
      g_auto (GStrv) words = g_strsplit (lines[i], " ", 3);

      if (g_strv_length (words) == 3 && g_str_equal (words[0], "installed"))
        g_variant_builder_add (&versions, "{ss}", words[1], words[2]);
    }
  return g_variant_builder_end (&versions);
}

GVariant *
backup_machine_list_accounts (void)
{
  static const char *const databases[][2] = { { "passwd", "user:" }, { "group", "group:" } };
  GVariantBuilder accounts = G_VARIANT_BUILDER_INIT (G_VARIANT_TYPE ("a{su}"));

  for (guint i = 0; i < G_N_ELEMENTS (databases); i++)
    {
      g_auto (GStrv) lines = read_lines (CLUSTER_ARGV ("getent", "--service=files", databases[i][0]));

      for (guint j = 0; lines[j] != NULL; j++)
        {
          g_auto (GStrv) fields = g_strsplit (lines[j], ":", 4);
          g_autofree char *key = g_strv_length (fields) == 4 ? g_strconcat (databases[i][1], fields[0], NULL) : NULL;

          if (key != NULL)
            g_variant_builder_add (&accounts, "{su}", key, (guint) g_ascii_strtoull (fields[2], NULL, 10));
        }
    }
  return g_variant_builder_end (&accounts);
}

/* A line is like "ExecStart={ path=/bin/sh ; argv[]=/bin/sh /opt/run.sh ; ... }". */
GStrv
backup_machine_list_programs (const char *unit)
{
  g_auto (GStrv) lines = read_lines (CLUSTER_ARGV (
    "systemctl", "show",
    "--property=ExecCondition,ExecStartPre,ExecStart,ExecStartPost,ExecReload,ExecStop,ExecStopPost", "--", unit));
  g_autoptr (GStrvBuilder) programs = g_strv_builder_new ();

  for (guint i = 0; lines[i] != NULL; i++)
    {
      g_auto (GStrv) words = g_regex_split_simple ("^\\w+={ path=(.*?) ; |[\\s;&|'\"=]+", lines[i], 0, 0);

      for (char **word = words; *word != NULL; word++)
        if (**word == '/'
            && (g_file_test (*word, G_FILE_TEST_IS_EXECUTABLE)
                || g_regex_match_simple ("\\.(sh|py|pl|rb|php|[cm]?js|jar)$", *word, 0, 0)))
          g_strv_builder_add (programs, *word);
    }
  return g_strv_builder_end (programs);
}

gboolean
backup_machine_has_program (const char *name)
{
  g_autofree char *path = g_find_program_in_path (name);

  return path != NULL;
}

gboolean
backup_machine_find_next (const char *schedule, gint64 after, gint64 *next, GError **error)
{
  /* Only the line with the next elapse in UTC has a weekday, a full date and that zone. */
  g_autoptr (GRegex) regex = g_regex_new (
    "(?:Next elapse|\\(in UTC\\)): \\S+ (\\d{4}-\\d\\d-\\d\\d \\d\\d:\\d\\d:\\d\\d) UTC$", G_REGEX_MULTILINE, 0, NULL);
  g_autofree char *base = g_strdup_printf ("--base-time=@%" G_GINT64_FORMAT, after), *output = NULL, *text = NULL;
  g_autoptr (GTimeZone) utc = g_time_zone_new_utc ();
  g_autoptr (GMatchInfo) match = NULL;
  g_autoptr (GDateTime) time = NULL;

  *next = BACKUP_NEVER;
  if (g_str_equal (schedule, "never"))
    return TRUE;
  output = cluster_run_for_output (
    &(ClusterRun){ .argv = CLUSTER_ARGV ("systemd-analyze", "calendar", base, "--", schedule) }, TIMEOUT_MS, error);
  if (output == NULL)
    return FALSE;
  if (g_regex_match (regex, output, 0, &match))
    text = g_match_info_fetch (match, 1);
  time = text != NULL ? g_date_time_new_from_iso8601 (text, utc) : NULL;
  if (time == NULL)
    return backup_fail (error, CLUSTER_ERROR_INVALID_ARGUMENT, _ ("The schedule “%s” has no time in the future"),
                        schedule);
  *next = g_date_time_to_unix (time);
  return TRUE;
}
