/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config.h"

#include <gio/gio.h>
#include <unistd.h>

#include "cluster-run.h"
#include "cluster-text-diff.h"

#define LIMIT_MS 30000
#define EXIT_DIFFERENT 1

/* Returns the difference between nothing and @text. A node can lack thousands of files, so this starts no program. */
static char *
list_all_lines (const char *our_label, const char *their_label, const char *text, gboolean is_ours)
{
  g_auto (GStrv) lines = g_strsplit (text, "\n", -1);
  gboolean is_complete = g_str_has_suffix (text, "\n");
  guint count = g_strv_length (lines) - is_complete;
  g_autofree char *range = count == 1 ? g_strdup ("1") : g_strdup_printf ("1,%u", count);
  GString *output = g_string_new (NULL);

  g_string_printf (output, "--- %s\n+++ %s\n@@ -%s +%s @@\n", our_label, their_label, is_ours ? range : "0,0",
                   is_ours ? "0,0" : range);
  for (guint i = 0; i < count; i++)
    g_string_append_printf (output, "%c%s\n", is_ours ? '-' : '+', lines[i]);
  if (!is_complete)
    g_string_append (output, "\\ No newline at end of file\n");
  return g_string_free (output, FALSE);
}

static char *
run_diff (const char *our_label, const char *ours, const char *their_label, const char *theirs, GError **error)
{
  g_autofree char *name = NULL;
  int fd = g_file_open_tmp ("cluster-XXXXXX", &name, error);
  g_autofree char *path = fd >= 0 ? g_canonicalize_filename (name, NULL) : NULL; /* TMPDIR may be relative */
  ClusterRun run = { .argv = CLUSTER_ARGV ("diff", "-u", "--label", our_label, "--label", their_label, "--", path, "-"),
                     .input = theirs };
  g_auto (ClusterRunResult) result = { 0 };
  g_autoptr (GError) problem = NULL;

  if (fd < 0)
    return NULL;
  close (fd);
  if (g_file_set_contents_full (name, ours, -1, G_FILE_SET_CONTENTS_NONE, 0600, &problem))
    cluster_run (&run, LIMIT_MS, &result, &problem);
  unlink (name);
  if (problem == NULL || result.exit_code == EXIT_DIFFERENT)
    return g_steal_pointer (&result.output);
  g_propagate_error (error, g_steal_pointer (&problem));
  return NULL;
}

/* Returns the difference of two texts as diff -u writes it, which is empty if they are equal. */
char *
cluster_text_diff (const char *our_label, const char *ours, const char *their_label, const char *theirs, GError **error)
{
  if (g_str_equal (ours, theirs))
    return g_strdup ("");
  if (*ours == '\0' || *theirs == '\0')
    return list_all_lines (our_label, their_label, *ours != '\0' ? ours : theirs, *ours != '\0');
  return run_diff (our_label, ours, their_label, theirs, error);
}
