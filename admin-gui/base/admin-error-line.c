/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <string.h>

#include "admin-error-line.h"
#include "admin-log-line.h"

/* Finds the application's own error in its log. A line has the form "TIME PROGRAM: MESSAGE". */

/* Earlier lines belong to the time when the application still worked. */
#define MAX_AGE_US (2 * G_TIME_SPAN_MINUTE)

/* Returns: (nullable): the part of @line from PROGRAM on, unless a supervisor wrote it */
static const char *
skip_time (const char *line)
{
  const char *space = strchr (line, ' ');

  if (space == NULL || g_str_has_prefix (space, " systemd: ") || g_str_has_prefix (space, " clusterd: ")
      || g_str_has_prefix (space, " cluster-resource-monitor: "))
    return NULL;
  return space + 1;
}

/* Returns 0 unless @line is an error of the application. A more specific error has a higher rating. */
guint
admin_error_line_rate (const char *line)
{
  static const char *const patterns[] = {
    "\\b(failed|failure|aborting|aborted)\\b",
    "(error|exception)\\b|\\b(cannot|can't|could not|unable to|invalid|unknown|denied|refused|no such|not found|no space"
    "|already in use|bad configuration|out of memory)\\b",
    "\\b(emerg|fatal|panic|crit|critical|syntax error)\\b",
  };
  static GRegex *regexes[G_N_ELEMENTS (patterns)];
  const char *program = skip_time (line), *message = program != NULL ? strstr (program, ": ") : NULL;

  for (guint i = G_N_ELEMENTS (patterns); message != NULL && i > 0; i--)
    {
      if (regexes[i - 1] == NULL)
        regexes[i - 1] = g_regex_new (patterns[i - 1], G_REGEX_CASELESS, 0, NULL);
      if (g_regex_match (regexes[i - 1], message, 0, NULL))
        return i;
    }
  return 0;
}

/* Many programs repeat their name: "nginx: nginx: [emerg] …". */
static char *
dup_quote (const char *line)
{
  const char *program = skip_time (line), *message = strstr (program, ": ") + 2;

  return g_strdup (strncmp (program, message, message - program) == 0 ? message : program);
}

/**
 * admin_error_line_find:
 * @failures: the failures that Resource.ReadLog returns
 * @since_us: when the problem began; failures long before that are ignored
 *
 * Returns: (nullable): the line that best explains the newest failure
 */
char *
admin_error_line_find (GVariant *failures, guint64 since_us)
{
  g_autofree const char **lines = NULL;
  const char *best = NULL;
  guint64 newest_us = 0;
  guint best_rating = 1;

  for (gsize i = 0; i < g_variant_n_children (failures); i++)
    {
      g_autoptr (GVariant) failure = g_variant_get_child_value (failures, i);
      guint64 time_us = 0;

      if (!g_variant_lookup (failure, "time", "t", &time_us) || time_us < newest_us || time_us + MAX_AGE_US < since_us)
        continue;
      newest_us = time_us;
      g_clear_pointer (&lines, g_free);
      g_variant_lookup (failure, "lines", "^a&s", &lines);
    }
  for (guint i = 0; lines != NULL && lines[i] != NULL; i++)
    {
      guint rating = admin_error_line_rate (lines[i]);

      if (rating >= best_rating && admin_log_line_get_time (lines[i]) + MAX_AGE_US >= (gint64) newest_us)
        {
          best = lines[i];
          best_rating = rating;
        }
    }
  return best != NULL ? dup_quote (best) : NULL;
}
