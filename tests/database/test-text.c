/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <check.h>
#include <stdlib.h>
#include <string.h>

#include "cluster-error.h"
#include "cs-text.h"

static CsTree *
make_tree (void)
{
  CsTree *tree = cs_tree_new ();

  cs_tree_set (tree, "/cluster/Name", g_variant_new_string ("demo"), 1);
  cs_tree_set (tree, "/groups/g1/Name", g_variant_new_string ("web, [1] = 'ä'\n2"), 2);
  cs_tree_set (tree, "/groups/g1/Priority", g_variant_new_uint32 (5), 3);
  cs_tree_set (tree, "/groups/g1/with blank/a=b]", g_variant_new_parsed ("[('x', <1>)]"), 3);
  cs_tree_set (tree, "/groups/g1/Zone", g_variant_new_parsed ("@as []"), 3);
  cs_tree_set (tree, "/resources/r1/Name", g_variant_new_string ("address"), 3);
  cs_tree_set (tree, "/resources/r1/private/Password", g_variant_new_string ("sesame"), 3);
  cs_tree_set (tree, "/applications/app/key", g_variant_new_string ("mine"), 3);
  return tree;
}

static gboolean
is_visible (const char *key,
            gpointer    user_data)
{
  return !g_str_has_suffix (key, "/Password");
}

static CsTransaction *
import (CsTree     *tree,
        const char *text,
        gboolean    merge)
{
  g_autoptr(GError) error = NULL;
  CsTransaction *transaction = cs_text_import (tree, NULL, text, merge, is_visible, NULL, NULL, &error);

  ck_assert_msg (transaction != NULL, "%s", error != NULL ? error->message : "");
  return transaction;
}

START_TEST (what_is_exported_comes_back)
{
  g_autoptr(CsTree) tree = make_tree ();
  g_autoptr(CsTree) other = cs_tree_new ();
  g_autofree char *text = cs_text_export (tree, NULL, TRUE, is_visible, NULL);
  g_autofree char *again = NULL;
  g_autoptr(CsTransaction) same = import (tree, text, FALSE);
  g_autoptr(CsTransaction) all = import (other, text, FALSE);

  ck_assert_uint_eq (same->changes->len, 0);
  cs_applied_free (cs_transaction_apply (all, other, 1, 1));
  again = cs_text_export (other, NULL, TRUE, is_visible, NULL);
  ck_assert_ptr_null (strstr (text, "sesame"));
  ck_assert_ptr_nonnull (strstr (text, "# Password is a secret"));
  ck_assert_ptr_null (strstr (text, "/applications"));
  ck_assert_uint_eq (cs_tree_get_size (other), cs_tree_get_size (tree) - 2);
  ck_assert_ptr_nonnull (strstr (again, "Priority = uint32 5"));
}
END_TEST

START_TEST (an_import_makes_the_configuration_equal)
{
  g_autoptr(CsTree) tree = make_tree ();
  g_autoptr(CsTransaction) transaction = import (tree, "format = 1\n[/cluster]\nName = 'other'\n[/resources/r1]\nName = 'address'\n", FALSE);

  cs_applied_free (cs_transaction_apply (transaction, tree, 9, 9));
  ck_assert_str_eq (g_variant_get_string (cs_tree_lookup (tree, "/cluster/Name", NULL), NULL), "other");
  ck_assert_ptr_null (cs_tree_lookup (tree, "/groups/g1/Name", NULL));
  /* the secret of a resource that is still there stays, the applications' data too */
  ck_assert_ptr_nonnull (cs_tree_lookup (tree, "/resources/r1/private/Password", NULL));
  ck_assert_ptr_nonnull (cs_tree_lookup (tree, "/applications/app/key", NULL));
  ck_assert_uint_eq (cs_tree_get_size (tree), 4);
}
END_TEST

START_TEST (a_resource_that_goes_takes_its_secret_with_it)
{
  g_autoptr(CsTree) tree = make_tree ();
  g_autoptr(CsTransaction) transaction = import (tree, "format = 1\n[/cluster]\nName = 'demo'\n", FALSE);

  cs_applied_free (cs_transaction_apply (transaction, tree, 9, 9));
  ck_assert_ptr_null (cs_tree_lookup (tree, "/resources/r1/private/Password", NULL));
}
END_TEST

START_TEST (a_merge_leaves_alone_what_is_not_mentioned)
{
  g_autoptr(CsTree) tree = make_tree ();
  g_autoptr(CsTransaction) transaction = import (tree, "# comment\r\nformat = 1\r\n\r\n[/groups/g1]\r\nPriority = uint32 6\r\n", TRUE);
  g_autoptr(CsTree) before = make_tree ();
  const char *const others[] = { "/cluster/Name", "/groups/g1/Name", "/groups/g1/with blank/a=b]", "/groups/g1/Zone",
                                 "/resources/r1/Name", "/resources/r1/private/Password", "/applications/app/key" };

  ck_assert_uint_eq (transaction->changes->len, 1);
  cs_applied_free (cs_transaction_apply (transaction, tree, 9, 9));
  ck_assert_uint_eq (g_variant_get_uint32 (cs_tree_lookup (tree, "/groups/g1/Priority", NULL)), 6);
  ck_assert_uint_eq (cs_tree_get_size (tree), G_N_ELEMENTS (others) + 1);
  for (guint i = 0; i < G_N_ELEMENTS (others); i++)
    ck_assert_msg (g_variant_equal (cs_tree_lookup (tree, others[i], NULL), cs_tree_lookup (before, others[i], NULL)), "%s changed", others[i]);
}
END_TEST

START_TEST (a_scope_bounds_export_and_import)
{
  g_autoptr(CsTree) tree = make_tree ();
  g_autofree char *text = cs_text_export (tree, "/groups/g1", TRUE, is_visible, NULL);
  g_autoptr(CsTransaction) same = import (tree, text, FALSE);
  g_autoptr(CsTransaction) less = import (tree, "format = 1\nscope = /groups/g1\n[/groups/g1]\nName = 'x'\n", FALSE);

  ck_assert_ptr_null (strstr (text, "/cluster"));
  ck_assert_uint_eq (same->changes->len, 0);
  ck_assert_uint_eq (less->changes->len, 4);
}
END_TEST

START_TEST (an_error_names_its_line)
{
  static const struct
  {
    const char *text;
    guint line;
  } cases[] = {
    { "", 1 },
    { "Name = 'x'", 1 },
    { "format = 2\n", 1 },
    { "[/cluster]\n", 1 },
    { "format = 1\n[cluster]\n", 2 },
    { "format = 1\n[/cluster\n", 2 },
    { "format = 1\n[/a//b]\n", 2 },
    { "format = 1\n[/a%zz]\n", 2 },
    { "format = 1\n[/cluster]\nName\n", 3 },
    { "format = 1\n[/cluster]\nName =\n", 3 },
    { "format = 1\n[/cluster]\nName = 'x\n", 3 },
    { "format = 1\n[/cluster]\n\n# c\nName = nonsense\n", 5 },
    { "format = 1\n[/cluster]\nName = 'x'\nName = 'y'\n", 4 },
    { "format = 1\n[/cluster]\na/b = 'x'\n", 3 },
    { "format = 1\n[/cluster]\na%2fb = 'x'\n", 3 },
    { "format = 1\n[/cluster]\n%00 = 'x'\n", 3 },
    { "format = 1\n[/cluster]\n = 'x'\n", 3 },
    { "format = 1\nscope = /groups/a\n[/groups/b]\n", 3 },
    { "format = 1\nformat = 1\n", 2 },
    { "format = 1\n\xff\n", 0 },
  };
  g_autoptr(CsTree) tree = make_tree ();

  for (guint i = 0; i < G_N_ELEMENTS (cases); i++)
    {
      g_autoptr(GError) error = NULL;
      g_autofree char *expected = g_strdup_printf ("Line %u of", cases[i].line);
      CsTransaction *transaction = cs_text_import (tree, NULL, cases[i].text, FALSE, NULL, NULL, NULL, &error);

      ck_assert_msg (transaction == NULL, "%u was taken", i);
      ck_assert (g_error_matches (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT));
      ck_assert_msg (g_str_has_prefix (error->message, expected) || (cases[i].line == 1 && i == 0), "%u: %s", i, error->message);
    }
}
END_TEST

START_TEST (a_value_that_is_too_large_is_refused)
{
  g_autoptr(CsTree) tree = make_tree ();
  g_autofree char *filling = g_strnfill (CS_TREE_VALUE_MAX + 1, 'x');
  g_autofree char *text = g_strdup_printf ("format = 1\n[/cluster]\nName = '%s'\n", filling);
  g_autoptr(GError) error = NULL;

  ck_assert_ptr_null (cs_text_import (tree, NULL, text, FALSE, NULL, NULL, NULL, &error));
  ck_assert_ptr_nonnull (strstr (error->message, "Line 3"));
}
END_TEST

int
main (void)
{
  Suite *suite = suite_create ("text");
  TCase *tcase = tcase_create ("text");
  SRunner *runner;
  int failed;

  tcase_add_test (tcase, what_is_exported_comes_back);
  tcase_add_test (tcase, an_import_makes_the_configuration_equal);
  tcase_add_test (tcase, a_resource_that_goes_takes_its_secret_with_it);
  tcase_add_test (tcase, a_merge_leaves_alone_what_is_not_mentioned);
  tcase_add_test (tcase, a_scope_bounds_export_and_import);
  tcase_add_test (tcase, an_error_names_its_line);
  tcase_add_test (tcase, a_value_that_is_too_large_is_refused);
  suite_add_tcase (suite, tcase);
  runner = srunner_create (suite);
  srunner_run_all (runner, CK_NORMAL);
  failed = srunner_ntests_failed (runner);
  srunner_free (runner);
  return failed == 0 ? EXIT_SUCCESS : EXIT_FAILURE;
}
