/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <check.h>
#include <stdlib.h>
#include <string.h>

#include "cs-drift.h"
#include "cs-loaded-files.h"

/* The age of files: whether a server has loaded them, and which node has edited them last. */

static char *top;
static CsLoadedFiles *loaded;

/* The pauses exceed the resolution of a file's time. */
static void
shell (const char *script)
{
  g_autofree char *command = g_strdup_printf ("cd '%s' && sleep 0.03 && %s && sleep 0.03", top, script);

  /* NOLINTNEXTLINE(bugprone-command-processor): it is a shell script */
  ck_assert_msg (system (command) == 0, "%s", script);
}

static void
setup (void)
{
  top = g_dir_make_tmp ("loaded-XXXXXX", NULL);
  loaded = cs_loaded_files_new ();
  shell ("echo 1 >a; echo 1 >target; echo 2 >other; ln -s target link");
}

static void
teardown (void)
{
  shell ("rm -r \"$PWD\"");
  cs_loaded_files_free (loaded);
  g_free (top);
}

/* Returns the name of the file that changed first, or "". */
static const char *
compare (gint64 loaded_us)
{
  g_autoptr (GPtrArray) paths = g_ptr_array_new_with_free_func (g_free);
  g_autofree char *path = NULL;
  CsUnloaded unloaded = { 0 };

  g_ptr_array_add (paths, g_build_filename (top, "a", NULL));
  g_ptr_array_add (paths, g_build_filename (top, "new", NULL));
  g_ptr_array_add (paths, g_build_filename (top, "link", NULL));
  cs_loaded_files_compare (loaded, paths, loaded_us, &unloaded);
  path = unloaded.path;
  return path != NULL ? g_intern_string (strrchr (path, '/') + 1) : "";
}

static const char *const edits[][2] = {
  { "touch a; chmod 600 a", "" }, { "cp a b; mv b a", "" },
  { "echo 2 >a", "a" },           { "echo 2 >b; touch -d 2001-01-01 b; mv b a", "a" },
  { "touch new", "new" },         { "rm a", "a" },
  { "echo 2 >target", "link" },   { "ln -sf other link", "link" },
};

START_TEST (a_change_counts_until_the_next_load)
{
  gint64 loaded_us = g_get_real_time ();

  ck_assert_str_eq (compare (loaded_us), "");
  shell (edits[_i][0]);
  ck_assert_str_eq (compare (loaded_us), edits[_i][1]);
  ck_assert_str_eq (compare (loaded_us), edits[_i][1]);
  ck_assert_str_eq (compare (g_get_real_time ()), "");
}
END_TEST

/* With _i == 1, the server has loaded the edit in between. */
START_TEST (an_edit_that_is_undone_is_no_change)
{
  gint64 loaded_us = g_get_real_time ();

  ck_assert_str_eq (compare (loaded_us), "");
  shell ("echo 2 >a");
  ck_assert_str_eq (compare (loaded_us), "a");
  if (_i == 1)
    loaded_us = g_get_real_time ();
  shell ("echo 1 >a");
  ck_assert_str_eq (compare (loaded_us), _i == 1 ? "a" : "");
}
END_TEST

START_TEST (a_server_may_be_older_than_its_first_review)
{
  gint64 loaded_us = g_get_real_time ();

  shell ("echo 2 >a");
  ck_assert_str_eq (compare (loaded_us), "a");
}
END_TEST

static GVariant *
parse (const char *text)
{
  return g_variant_parse (G_VARIANT_TYPE ("a{ss}"), text, NULL, NULL, NULL);
}

#define FILE_A(digest) "'file:/etc/a': 'f:0644:root:root:" digest "'"
#define FILE_B "'file:/etc/b': 'f:0644:root:root:1'"

/* The facts and notes of two nodes, the number of differences, and the times of their last edits. */
static const struct
{
  const char *facts[2];
  const char *notes[2];
  guint count;
  gint64 edited_ms[2];
} pairs[] = {
  { { "{" FILE_A ("1") "," FILE_B "}", "{" FILE_A ("2") "," FILE_B "}" },
    { "{'file:/etc/a': '1', 'file:/etc/b': '9'}", "{'file:/etc/a': '2'}" },
    1,
    { 1, 2 } },
  { { "{" FILE_B "}", "{}" }, { "{'file:/etc/b': '1', 'file:/etc': '9'}", "{'file:/etc': '2'}" }, 1, { 1, 2 } },
  { { "{" FILE_A ("1") "," FILE_B "}", "{" FILE_A ("2") "}" },
    { "{'file:/etc/a': '1', 'file:/etc/b': '5'}", "{'file:/etc/a': '2', 'file:/etc': '9'}" },
    2,
    { 5, 2 } },
  { { "{" FILE_A ("1") "}", "{" FILE_A ("2") "}" },
    { "{'file:/etc/a': 'fixed'}", "{'file:': 'fixed', 'file:/etc/a': '2'}" },
    1,
    { 0, 0 } },
  /* Only the contents of a file that cannot be read are unknown. */
  { { "{" FILE_A ("?") "}", "{" FILE_A ("2") "}" }, { "{}", "{}" }, 0, { 0, 0 } },
  { { "{" FILE_A ("?") "}", "{}" }, { "{}", "{}" }, 1, { 0, 0 } },
  { { "{" FILE_A ("?") "}", "{'file:/etc/a': 'f:0600:root:root:?'}" }, { "{}", "{}" }, 1, { 0, 0 } },
};

START_TEST (only_files_that_differ_date_a_node)
{
  g_autoptr (GVariant) first = parse (pairs[_i].facts[0]), second = parse (pairs[_i].facts[1]);
  g_autoptr (GArray) differences = cs_drift_compare (first, second, NULL);

  ck_assert_uint_eq (differences->len, pairs[_i].count);
  for (guint side = 0; side < 2; side++)
    {
      g_autoptr (GVariant) notes = parse (pairs[_i].notes[side]);

      ck_assert_int_eq (cs_drift_find_last_edit (differences, side == 0 ? first : second, notes),
                        pairs[_i].edited_ms[side]);
    }
}
END_TEST

int
main (void)
{
  Suite *suite = suite_create ("loaded-files");
  TCase *all = tcase_create ("all");
  SRunner *runner = srunner_create (suite);
  int failed;

  tcase_set_timeout (all, 60);
  tcase_add_checked_fixture (all, setup, teardown);
  tcase_add_loop_test (all, a_change_counts_until_the_next_load, 0, G_N_ELEMENTS (edits));
  tcase_add_loop_test (all, an_edit_that_is_undone_is_no_change, 0, 2);
  tcase_add_test (all, a_server_may_be_older_than_its_first_review);
  tcase_add_loop_test (all, only_files_that_differ_date_a_node, 0, G_N_ELEMENTS (pairs));
  suite_add_tcase (suite, all);
  srunner_run_all (runner, CK_ENV);
  failed = srunner_ntests_failed (runner);
  srunner_free (runner);
  return failed == 0 ? EXIT_SUCCESS : EXIT_FAILURE;
}
