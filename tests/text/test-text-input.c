/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <check.h>
#include <stdlib.h>
#include <string.h>

#include "cluster-key-file.h"
#include "cluster-plain-value.h"
#include "cluster-shell.h"
#include "cluster-spelling.h"
#include "cluster-text-diff.h"
#include "cluster-text-file.h"

#define BYTES(literal) literal, sizeof (literal) - 1

static const struct
{
  const char *data;
  gsize length;
  const char *text;    /* (nullable) */
  const char *problem; /* (nullable) */
} files[] = {
  { BYTES ("\xef\xbb\xbfx\r\ny\r\n"), "x\ny\n" },
  { BYTES ("x\ry"), "x\ny" },
  { BYTES ("\xff\xfex\0\r\0\n\0\xe9\0"), "x\né" },
  { BYTES ("\xfe\xff\0x"), "x" },
  { BYTES (""), "" },
  { BYTES ("x\ncaf\xe9\n"), NULL, "Line 2 is not valid UTF-8" },
  { BYTES ("x\0y\0"), NULL, "UTF-16 without" },
  { BYTES ("\xff\xfex"), NULL, "not valid UTF-16" },
};

START_TEST (files_are_decoded)
{
  g_autoptr (GError) error = NULL;
  g_autofree char *text = cluster_text_decode (files[_i].data, files[_i].length, &error);

  ck_assert_pstr_eq (text, files[_i].text);
  ck_assert (files[_i].problem == NULL || strstr (error->message, files[_i].problem) != NULL);
}
END_TEST

START_TEST (key_files_are_cleaned)
{
  static const char *const words[] = { "Question", "Name", "NamePattern", "Types", NULL };
  g_autoptr (GKeyFile) file = g_key_file_new ();
  g_autofree char *name = NULL, *pattern = NULL, *types = NULL;
  g_auto (GStrv) list = NULL;

  ck_assert (cluster_key_file_load (
    file, BYTES ("\xef\xbb\xbf [ question Who ] \r\n name = CORP\\anna\\s \r\nNAMEPATTERN=x\r\ntypes= a ; b;;\r\n"),
    words, NULL));
  name = g_key_file_get_string (file, "Question Who", "Name", NULL);
  pattern = g_key_file_get_string (file, "Question Who", "NamePattern", NULL);
  list = cluster_key_file_get_list (file, "Question Who", "Types");
  types = g_strjoinv ("+", list);
  ck_assert_pstr_eq (name, "CORP\\anna ");
  ck_assert_pstr_eq (pattern, "x");
  ck_assert_str_eq (types, "a+b");
}
END_TEST

START_TEST (comments_after_values_are_removed)
{
  g_autoptr (GKeyFile) file = g_key_file_new ();
  g_autofree char *text = NULL;

  ck_assert (cluster_key_file_load (file, BYTES ("[s]\na=x  # y\nb=say 'x # y' #1\t# z\nc=x\\s# y\n"), NULL, NULL));
  cluster_key_file_remove_comments (file);
  text = g_key_file_to_data (file, NULL, NULL);
  ck_assert_str_eq (text, "[s]\na=x\nb=say 'x # y' #1\nc=x\\s# y\n");
}
END_TEST

START_TEST (lists_may_have_quotes_and_comments)
{
  static const char *const lines[] = { "a;b; # c;d", "a;b # c", "\"a;b;\"", "\"a\";\"b\" # c" };
  g_autoptr (GKeyFile) file = g_key_file_new ();

  for (guint i = 0; i < G_N_ELEMENTS (lines); i++)
    {
      g_auto (GStrv) list = NULL;
      g_autofree char *joined = NULL;

      g_key_file_set_value (file, "Group", "List", lines[i]);
      list = cluster_key_file_get_list (file, "Group", "List");
      joined = g_strjoinv ("+", list);
      ck_assert_str_eq (joined, "a+b");
    }
}
END_TEST

static const struct
{
  const char *name;
  const char *type;
  const char *text;
  const char *value; /* GVariant text; NULL if it is refused */
} values[] = {
  { "A", "u", "024", "24" },
  { "A", "u", " 089\r", "89" },
  { "A", "i", "-010", "-10" },
  { "A", "(ii)", "(022, 08)", "(22, 8)" },
  { "A", "(sdau)", "('a\\' 007', 01.05, [010, 0x010])", "(\"a' 007\", 1.05, [10, 16])" },
  { "AMs", "u", "60.000", NULL },
  { "A", "u", "+7", "7" },
  { "A", "u", "0x10", "16" },
  { "A", "u", "000", "0" },
  { "A", "u", "Never", "4294967295" },
  { "A", "u", "1,000", NULL },
  { "A", "b", "\u00a0On ", "true" },
  { "AMs", "u", "030 S", "30000" },
  { "AMs", "u", "0500", "500" },
  { "AMs", "u", "1min 0.5s", "60500" },
  { "AMs", "u", "1h 30", NULL },
  { "AMs", "u", "1 500", NULL },
  { "AMs", "u", "1,5s", NULL },
  { "AMs", "u", "2M", NULL },
  { "AMs", "u", "500us", NULL },
  { "AMs", "u", "50d", NULL },
  { "A", "as", "CORP\\anna", "['CORP\\\\anna']" },
  { "A", "as", "\\\\host\\share\\", "['\\\\\\\\host\\\\share\\\\']" },
  { "A", "as", "a\\\\,b\\,c", "['a\\\\', 'b,c']" },
  { "A", "as", " a , b ,", "['a', 'b']" },
  { "A", "as", "['', ' a', '[']", "['', ' a', '[']" },
  { "A", "a{ss}", "o=rw\\,noatime, p = a=b", "{'o': 'rw,noatime', 'p': 'a=b'}" },
  { "A", "a{ss}", "o=rw,noatime", NULL },
  { "A", "a{ss}", "a=1,a=2", NULL },
  { "A", "aas", "a; b, c", "[['a'], ['b', 'c']]" },
  { "A", "(ii)", "08:00 - 09:00", "(8, 9)" },
  { "A", "(ii)", "8:30-9", NULL },
  { "A", "(ii)", "8", NULL },
};

START_TEST (values_are_read_and_written)
{
  g_autoptr (GError) error = NULL;
  g_autoptr (GVariant) value =
    cluster_plain_value_parse (values[_i].name, values[_i].type, NULL, values[_i].text, &error);
  g_autofree char *printed = value != NULL ? g_variant_print (value, FALSE) : NULL;
  g_autofree char *text = value != NULL ? cluster_plain_value_format (values[_i].name, NULL, value) : NULL;
  g_autoptr (GVariant) again =
    text != NULL ? cluster_plain_value_parse (values[_i].name, values[_i].type, NULL, text, NULL) : NULL;

  ck_assert_pstr_eq (printed, values[_i].value);
  ck_assert (value != NULL ? again != NULL && g_variant_equal (again, value) : error != NULL);
}
END_TEST

static const struct
{
  const char *name;
  const char *written;
  const char *text;
  gboolean is_accepted;
  gboolean has_warning;
} units[] = {
  { "PendingTimeoutMs", "PendingTimeout", "300", FALSE, FALSE },
  { "PendingTimeoutMs", "pending-timeout", "30000", TRUE, TRUE },
  { "PendingTimeoutMs", "pending_timeout_ms", "30", TRUE, FALSE },
  { "PendingTimeoutMs", "PendingTimeout", "30ms", TRUE, FALSE },
  { "PendingTimeoutMs", "PendingTimeout", "0", TRUE, FALSE },
  { "RestartDelayMs", "RestartDelay", "500", TRUE, TRUE },
  { "RestartDelayMs", "RestartDelay", "5", FALSE, FALSE },
  { "Priority", "Priority", "5", TRUE, FALSE },
};

START_TEST (missing_units_are_noticed)
{
  g_autofree char *warning = NULL;

  ck_assert_int_eq (cluster_plain_value_check_unit (units[_i].name, units[_i].written, units[_i].text, &warning, NULL),
                    units[_i].is_accepted);
  ck_assert_int_eq (warning != NULL, units[_i].has_warning);
}
END_TEST

START_TEST (only_close_words_are_suggested)
{
  static const char *const known[] = { "list", "status", "FailoverPeriodMs", "FailoverThreshold" };
  static const char *const cases[][2] = { { "lsit", "list" },
                                          { "failover-perod", "FailoverPeriodMs" },
                                          { "threshold", "FailoverThreshold" },
                                          { "banana", NULL },
                                          { "", NULL } };

  for (guint i = 0; i < G_N_ELEMENTS (cases); i++)
    {
      ClusterSuggestion suggestion = { cases[i][0] };

      for (guint j = 0; j < G_N_ELEMENTS (known); j++)
        cluster_suggestion_consider (&suggestion, known[j]);
      ck_assert_pstr_eq (suggestion.best, cases[i][1]);
    }
}
END_TEST

static const char *const differences[][3] = {
  { "a\n", "a\n", "" },
  { "a\n", "b\n", "--- x\n+++ y\n@@ -1 +1 @@\n-a\n+b\n" },
  { "a\n\nb\n", "", "--- x\n+++ y\n@@ -1,3 +0,0 @@\n-a\n-\n-b\n" },
  { "", "a", "--- x\n+++ y\n@@ -0,0 +1 @@\n+a\n\\ No newline at end of file\n" },
};

START_TEST (a_missing_text_is_compared_like_any_other)
{
  g_autofree char *output = cluster_text_diff ("x", differences[_i][0], "y", differences[_i][1], NULL);

  ck_assert_str_eq (output, differences[_i][2]);
}
END_TEST

START_TEST (a_diff_that_fails_is_an_error)
{
  g_autofree char *directory = g_dir_make_tmp ("diff-XXXXXX", NULL), *path = g_build_filename (directory, "diff", NULL);
  g_autofree char *search_path = g_strdup (g_getenv ("PATH"));
  g_autoptr (GError) error = NULL;

  ck_assert (g_file_set_contents_full (path, "#!/bin/sh\necho memory exhausted >&2; exit 2", -1, 0, 0755, NULL));
  g_setenv ("PATH", directory, TRUE);
  ck_assert_ptr_null (cluster_text_diff ("x", "a", "y", "b", &error));
  g_setenv ("PATH", search_path, TRUE);
  ck_assert_ptr_nonnull (strstr (error->message, "memory exhausted"));
  ck_assert (remove (path) == 0 && remove (directory) == 0);
}
END_TEST

static const char *const shell_words[][2] = {
  { "Limit=90%,a+b@c:/d_e.f-g", "Limit=90%,a+b@c:/d_e.f-g" },
  { "", "''" },
  { "two words", "'two words'" },
  { "it's", "'it'\\''s'" },
  { "~", "'~'" },
  { "#1", "'#1'" },
  { "$HOME", "'$HOME'" },
  { "a*", "'a*'" },
  { "a\n", "'a\n'" },
};

START_TEST (a_word_is_quoted_only_if_a_shell_would_change_it)
{
  g_autofree char *quoted = cluster_shell_quote (shell_words[_i][0]);

  ck_assert_str_eq (quoted, shell_words[_i][1]);
}
END_TEST

int
main (void)
{
  Suite *suite = suite_create ("text-input");
  TCase *tcase = tcase_create ("input");
  SRunner *runner = srunner_create (suite);
  int failed;

  tcase_add_loop_test (tcase, files_are_decoded, 0, G_N_ELEMENTS (files));
  tcase_add_test (tcase, key_files_are_cleaned);
  tcase_add_test (tcase, comments_after_values_are_removed);
  tcase_add_test (tcase, lists_may_have_quotes_and_comments);
  tcase_add_loop_test (tcase, values_are_read_and_written, 0, G_N_ELEMENTS (values));
  tcase_add_loop_test (tcase, missing_units_are_noticed, 0, G_N_ELEMENTS (units));
  tcase_add_test (tcase, only_close_words_are_suggested);
  tcase_add_loop_test (tcase, a_missing_text_is_compared_like_any_other, 0, G_N_ELEMENTS (differences));
  tcase_add_test (tcase, a_diff_that_fails_is_an_error);
  tcase_add_loop_test (tcase, a_word_is_quoted_only_if_a_shell_would_change_it, 0, G_N_ELEMENTS (shell_words));
  suite_add_tcase (suite, tcase);
  srunner_run_all (runner, CK_ENV);
  failed = srunner_ntests_failed (runner);
  srunner_free (runner);
  return failed == 0 ? EXIT_SUCCESS : EXIT_FAILURE;
}
