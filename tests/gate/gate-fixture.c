/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <stdlib.h>

#include "cs-text.h"
#include "gate-fixture.h"

/* Stores the values of a configuration file without checking them, as release 0.1 did. */
void
gate_tree_fill (CsTree *tree, const char *sections)
{
  g_autofree char *text = g_strconcat ("format = 1\n", sections, NULL);
  g_autoptr (GError) error = NULL;
  g_autoptr (CsTransaction) change = cs_text_import (tree, NULL, text, TRUE, NULL, NULL, NULL, &error);

  ck_assert_msg (change != NULL, "%s", error != NULL ? error->message : "");
  cs_applied_free (cs_transaction_apply (change, tree, 1, 0));
}

CsTree *
gate_tree_new (const char *sections)
{
  CsTree *tree = cs_tree_new ();

  gate_tree_fill (tree, sections);
  return tree;
}

/* @expected: the value as text, or "absent". */
void
gate_assert_value (CsTree *tree, const char *key, const char *expected)
{
  GVariant *value = cs_tree_lookup (tree, key, NULL);
  g_autofree char *text = value != NULL ? g_variant_print (value, TRUE) : g_strdup ("absent");

  ck_assert_msg (g_str_equal (text, expected), "%s is %s, expected %s", key, text, expected);
}

int
gate_check_run (const char *name, const TTest *const *tests, gsize n_tests)
{
  Suite *suite = suite_create (name);
  TCase *group = tcase_create (name);
  SRunner *runner = srunner_create (suite);
  int failed;

  g_log_set_always_fatal (G_LOG_LEVEL_CRITICAL);
  tcase_set_timeout (group, 100);
  for (gsize i = 0; i < n_tests; i++)
    tcase_add_test (group, tests[i]);
  suite_add_tcase (suite, group);
  srunner_run_all (runner, CK_ENV);
  failed = srunner_ntests_failed (runner);
  srunner_free (runner);
  return failed == 0 ? EXIT_SUCCESS : EXIT_FAILURE;
}
