/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <check.h>
#include <stdlib.h>

#include "cs-bus-table.h"

static CsBusTable *first, *second;

static void
setup (void)
{
  first = cs_bus_table_new ();
  second = cs_bus_table_new_sibling (first);
}

static void
teardown (void)
{
  cs_bus_table_free (first);
  cs_bus_table_free (second);
}

static void
fill (CsBusTable *table, const char *state, guint votes)
{
  cs_bus_table_begin (table, "a");
  cs_bus_table_add (table, "State", g_variant_new_string (state));
  cs_bus_table_begin (table, "b");
  cs_bus_table_add (table, "Votes", g_variant_new_uint32 (votes));
}

static void
assert_printed (GVariant *floating, const char *expected)
{
  g_autoptr (GVariant) value = g_variant_ref_sink (floating);
  g_autofree char *text = g_variant_print (value, FALSE);

  ck_assert_str_eq (text, expected);
}

START_TEST (siblings_keep_an_equal_value_once)
{
  fill (first, "online", 1);
  fill (second, "online", 2);
  ck_assert_ptr_eq (cs_bus_table_lookup (first, "a", "State"), cs_bus_table_lookup (second, "a", "State"));
  assert_printed (cs_bus_table_to_variant (first), "{'a': {'State': <'online'>}, 'b': {'Votes': <uint32 1>}}");
  assert_printed (cs_bus_table_to_variant (second), "{'a': {'State': <'online'>}, 'b': {'Votes': <uint32 2>}}");
}
END_TEST

START_TEST (a_change_is_judged_by_the_own_past)
{
  fill (first, "online", 1);
  fill (second, "failed", 2);
  fill (first, "failed", 1);
  assert_printed (cs_bus_table_get_changed (first, "a"), "{'State': <'failed'>}");
  ck_assert_ptr_null (cs_bus_table_get_changed (first, "b"));
  fill (second, "failed", 1);
  ck_assert_ptr_null (cs_bus_table_get_changed (second, "a"));
  assert_printed (cs_bus_table_get_changed (second, "b"), "{'Votes': <uint32 1>}");
}
END_TEST

START_TEST (a_sibling_is_empty_until_it_is_filled)
{
  fill (first, "online", 1);
  ck_assert_ptr_null (cs_bus_table_get_all (second, "a"));
  ck_assert_ptr_null (cs_bus_table_lookup (second, "b", "Votes"));
  ck_assert_ptr_null (cs_bus_table_get_all (first, "c"));
}
END_TEST

START_TEST (equal_bytes_of_another_type_are_not_shared)
{
  cs_bus_table_begin (first, "a");
  cs_bus_table_add (first, "Value", g_variant_new_uint32 (1));
  cs_bus_table_begin (second, "a");
  cs_bus_table_add (second, "Value", g_variant_new_int32 (1));
  assert_printed (cs_bus_table_get_all (second, "a"), "{'Value': <1>}");
}
END_TEST

int
main (void)
{
  Suite *suite = suite_create ("bus-table");
  TCase *tcase = tcase_create ("table");
  SRunner *runner;
  int n_failed;

  tcase_add_checked_fixture (tcase, setup, teardown);
  tcase_add_test (tcase, siblings_keep_an_equal_value_once);
  tcase_add_test (tcase, a_change_is_judged_by_the_own_past);
  tcase_add_test (tcase, a_sibling_is_empty_until_it_is_filled);
  tcase_add_test (tcase, equal_bytes_of_another_type_are_not_shared);
  suite_add_tcase (suite, tcase);
  runner = srunner_create (suite);
  srunner_run_all (runner, CK_ENV);
  n_failed = srunner_ntests_failed (runner);
  srunner_free (runner);
  return n_failed == 0 ? EXIT_SUCCESS : EXIT_FAILURE;
}
