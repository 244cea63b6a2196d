/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <check.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "cluster-process.h"
#include "cluster-resource-private.h"
#include "cs-secret.h"

/* A password stays hidden wherever a program's output is split or cut. */

#define WAIT_MS 30000
#define CAPTURED 65536

static const struct
{
  const char *printed, *shown;
} forms[] = {
  { "password=XYZXYZ", "password=***" },
  { "--password XYZXYZ", "--password ***" },
  { "password = 'XYZ XYZ'", "password = '***'" },
  { "postgres://app:XYZXYZ@db", "postgres://app:***@db" },
  { "Authorization: Basic XYZXYZ", "Authorization: Basic ***" },
  { "known XYZ XYZ", "***" },
};

static GAsyncQueue *logged;
static char *top;
static ClusterResource *resource;

static char *
scrub (ClusterResource *unused, const char *text)
{
  g_autoptr (GPtrArray) known = g_ptr_array_new ();

  g_ptr_array_add (known, (gpointer) "known XYZ XYZ");
  return cs_secret_scrub (text, known);
}

static void
write_log (ClusterResource *unused, GLogLevelFlags level, const char *message)
{
  g_async_queue_push (logged, scrub (NULL, message));
}

static void
setup (void)
{
  static const ClusterResourceHost host = { .log = write_log, .scrub = scrub };

  g_setenv ("CLUSTER_PROCESS_TREE", "session", TRUE);
  top = g_dir_make_tmp ("long-lines-XXXXXX", NULL);
  logged = g_async_queue_new_full (g_free);
  resource = cluster_resource_new (&host, NULL, "0123456789abcdef", "app", "type", "group", "n1", top);
}

static void
teardown (void)
{
  const char *argv[] = { "rm", "-r", top, NULL };

  cluster_resource_free (resource);
  ck_assert (g_spawn_sync (NULL, (char **) argv, NULL, G_SPAWN_SEARCH_PATH, NULL, NULL, NULL, NULL, NULL, NULL));
  g_async_queue_unref (logged);
  g_free (top);
}

/* Returns what was captured. */
static char *
print (const char *text, gboolean capture)
{
  g_autofree char *path = g_build_filename (top, "output", NULL);
  const char *argv[] = { "cat", path, NULL };
  g_autoptr (ClusterProcess) process = NULL;

  ck_assert (g_file_set_contents (path, text, -1, NULL));
  process = cluster_process_spawn (resource, &(ClusterProcessOptions){ .argv = argv, .capture = capture }, NULL);
  ck_assert (process != NULL && cluster_process_wait (process, WAIT_MS, NULL, NULL));
  unlink (path);
  return capture ? cluster_process_dup_output (process, 1) : NULL;
}

/* Returns the parts in which @line is logged, joined again. */
static char *
pass_through_log (const char *line)
{
  g_autofree char *text = g_strconcat (line, "\nend", NULL);
  GString *joined = g_string_new (NULL);

  g_free (print (text, FALSE));
  while (TRUE)
    {
      g_autofree char *part = g_async_queue_timeout_pop (logged, WAIT_MS * G_TIME_SPAN_MILLISECOND);

      ck_assert_ptr_nonnull (part);
      if (g_str_equal (part, "end"))
        return g_string_free (joined, FALSE);
      g_string_append (joined, part);
    }
}

/* The output is read and split in blocks of 4 KiB. */
START_TEST (a_split_line_shows_no_password)
{
  g_autofree char *after = g_strnfill (9000, '+');

  for (gsize boundary = 4096; boundary <= 8192; boundary += 4096)
    for (gsize before = 1; before <= strlen (forms[_i].printed); before += 2)
      {
        g_autofree char *filler = g_strnfill (boundary - before, '+');
        g_autofree char *line = g_strconcat (filler, forms[_i].printed, " ", after, NULL);
        g_autofree char *expected = g_strconcat (filler, forms[_i].shown, " ", after, NULL);
        g_autofree char *shown = pass_through_log (line);

        ck_assert_msg (g_str_equal (shown, expected), "%zu bytes before %zu: %.40s", before, boundary,
                       shown + strspn (shown, "+"));
      }
}
END_TEST

START_TEST (a_password_may_be_longer_than_a_part)
{
  g_autofree char *password = g_strnfill (20000, 'X'), *line = g_strconcat ("token=", password, NULL);
  g_autofree char *shown = pass_through_log (line);

  ck_assert_msg (g_str_equal (shown, "token=***"), "%.40s", shown);
}
END_TEST

START_TEST (a_split_damages_no_character)
{
  g_autoptr (GString) line = g_string_new (NULL);
  g_autofree char *shown = NULL;

  while (line->len < 20000)
    g_string_append (line, "€");
  shown = pass_through_log (line->str);
  ck_assert (g_str_equal (shown, line->str));
}
END_TEST

START_TEST (captured_output_does_not_begin_inside_a_password)
{
  for (gsize kept = 1; kept <= strlen (forms[_i].printed); kept += 4)
    {
      g_autofree char *filler = g_strnfill (CAPTURED - kept - 1, '+');
      g_autofree char *text = g_strconcat (filler, forms[_i].printed, " ", filler, NULL);
      g_autofree char *captured = print (text, TRUE);

      ck_assert_uint_eq (strlen (captured), CAPTURED);
      ck_assert_msg (strpbrk (captured, "XYZ") == NULL, "%.40s", captured);
    }
}
END_TEST

int
main (void)
{
  Suite *suite = suite_create ("long-lines");
  TCase *all = tcase_create ("all");
  SRunner *runner = srunner_create (suite);
  int failed;

  tcase_set_timeout (all, 60);
  tcase_add_checked_fixture (all, setup, teardown);
  tcase_add_loop_test (all, a_split_line_shows_no_password, 0, G_N_ELEMENTS (forms));
  tcase_add_test (all, a_password_may_be_longer_than_a_part);
  tcase_add_test (all, a_split_damages_no_character);
  tcase_add_loop_test (all, captured_output_does_not_begin_inside_a_password, 0, G_N_ELEMENTS (forms));
  suite_add_tcase (suite, all);
  srunner_run_all (runner, CK_ENV);
  failed = srunner_ntests_failed (runner);
  srunner_free (runner);
  return failed == 0 ? EXIT_SUCCESS : EXIT_FAILURE;
}
