/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <errno.h>
#include <glib/gi18n-lib.h>
#include <locale.h>
#include <signal.h>
#include <stdlib.h>
#include <time.h>

#include "cs-lease-record.h"
#include "cs-runs-here-file.h"

/* cluster-runs-here: tells any user whether a group runs on this node. It only reads two files. */

typedef enum
{
  ANSWER_YES,
  ANSWER_NO,
  ANSWER_ERROR,
} Answer;

/* A clusterd that hangs or has died cannot say that the lease has ended. */
static gboolean
is_valid (const char *text)
{
  pid_t keeper = (pid_t) g_ascii_strtoll (text, NULL, 10);
  struct timespec now;

  clock_gettime (CLOCK_BOOTTIME, &now);
  return now.tv_sec * G_TIME_SPAN_SECOND + now.tv_nsec / 1000 < cs_lease_record_load_end (CLUSTER_RUN_DIR)
         || (keeper > 0 && (kill (keeper, 0) == 0 || errno == EPERM));
}

static Answer
look_up (const char *name, gboolean is_group)
{
  g_autofree char *composed = g_utf8_validate (name, -1, NULL) ? g_utf8_normalize (name, -1, G_NORMALIZE_NFC) : NULL;
  g_autofree char *key = g_strconcat (is_group ? "\n" CS_RUNS_HERE_GROUP " " : "\n" CS_RUNS_HERE_RESOURCE " ",
                                      composed != NULL ? composed : name, "\t", NULL);
  g_autoptr (GError) error = NULL;
  g_autofree char *text = NULL;
  const char *line;

  if (!g_file_get_contents (CLUSTER_RUN_DIR "/" CS_RUNS_HERE_FILE, &text, NULL, &error))
    {
      if (g_error_matches (error, G_FILE_ERROR, G_FILE_ERROR_NOENT))
        return ANSWER_NO;
      g_printerr ("cluster-runs-here: %s\n", error->message);
      return ANSWER_ERROR;
    }
  line = strpbrk (name, "\t\n") == NULL ? strstr (text, key) : NULL;
  if (line == NULL && is_group)
    {
      g_printerr (_ ("cluster-runs-here: there is no group '%s'. To list the groups, run: cluster group list\n"), name);
      return ANSWER_ERROR;
    }
  return line != NULL && line[strlen (key)] == '1' && is_valid (text) ? ANSWER_YES : ANSWER_NO;
}

int
main (int argc, char **argv)
{
  const char *usage =
    N_ ("Usage: cluster-runs-here GROUP\n"
        "Exits with 0 if the group is online on this node, with 1 if not, and with 2 after an error.\n");

  (void) setlocale (LC_ALL, "");
  bindtextdomain (GETTEXT_PACKAGE, CLUSTER_LOCALE_DIR);
  bind_textdomain_codeset (GETTEXT_PACKAGE, "UTF-8");
  if (argc == 2 && argv[1][0] != '-')
    return look_up (argv[1], TRUE);
  if (argc == 3 && g_str_equal (argv[1], "--"))
    return look_up (argv[2], TRUE);
  if (argc == 4 && (g_str_equal (argv[1], "--job") || g_str_equal (argv[1], "--copied-job")))
    return look_up (argv[2], FALSE);
  if (argc == 2 && g_str_equal (argv[1], "--help"))
    {
      g_print ("%s", _ (usage));
      return EXIT_SUCCESS;
    }
  g_printerr ("%s", _ (usage));
  return ANSWER_ERROR;
}
