/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <check.h>
#include <glib/gstdio.h>
#include <stdlib.h>

#include "monitor-fixture.h"

/* The example of the manual, built against what was installed (vendor-example.sh), in a real monitor. */

START_TEST (the_example_works)
{
  MonitorFixture *fixture = monitor_fixture_new_without_mock ();
  g_autofree char *path = g_build_filename (fixture->dir, "here", NULL);
  g_autofree char *config = g_strdup_printf ("{'Name': <'here'>, 'Type': <'presence-file'>, 'Node': <'n1'>, 'Private': <{'Path': <'%s'>}>}", path);
  g_autofree char *text = NULL;
  g_autoptr(CsReport) failed = NULL;
  const char *problem = "";

  monitor_fixture_add_type (fixture, "presence-file", "presence-file", "Types=presence-file\nRunAs=root\n");
  monitor_fixture_start (fixture);
  ck_assert_msg (!g_variant_lookup (monitor_fixture_get_type (fixture, "presence-file"), "Problem", "&s", &problem), "%s", problem);
  monitor_fixture_give (fixture, CS_ORDER_ONLINE, ID_A, config);
  monitor_fixture_expect_online (fixture, ID_A);
  ck_assert (g_file_get_contents (path, &text, NULL, NULL));
  ck_assert_str_eq (text, "n1");
  g_unlink (path);
  failed = monitor_fixture_expect (fixture, CS_REPORT_FAILED, ID_A);
  ck_assert_ptr_nonnull (strstr (failed->message, "is gone"));
  cs_report_free (monitor_fixture_expect_state (fixture, ID_A, CS_RESOURCE_FAILED));
  monitor_fixture_give (fixture, CS_ORDER_ONLINE, ID_A, config);
  monitor_fixture_expect_online (fixture, ID_A);
  monitor_fixture_give (fixture, CS_ORDER_OFFLINE, ID_A, NULL);
  cs_report_free (monitor_fixture_expect_state (fixture, ID_A, CS_RESOURCE_OFFLINE));
  ck_assert (!g_file_test (path, G_FILE_TEST_EXISTS));
  monitor_fixture_free (fixture);
}
END_TEST

static void
expect_role (MonitorFixture *fixture,
             CsOrderKind     kind,
             const char     *config,
             const char     *expected)
{
  g_autofree char *text = NULL;
  g_autoptr(CsReport) report = NULL;

  monitor_fixture_give (fixture, kind, ID_A, config);
  report = kind == CS_ORDER_ONLINE ? monitor_fixture_expect_state (fixture, ID_A, CS_RESOURCE_ONLINE) : monitor_fixture_expect (fixture, CS_REPORT_ANSWERED, ID_A);
  ck_assert_int_eq (report->role, g_str_equal (expected, "primary") ? CS_ROLE_PRIMARY : CS_ROLE_REPLICA);
  ck_assert (g_file_get_contents (fixture->trace, &text, NULL, NULL));
  ck_assert_str_eq (text, expected);
}

#define CLONE(lists) "'Clone': <{'MaxInstances': <uint32 3>, 'MaxPrimaries': <uint32 1>, " lists "}>"

START_TEST (the_promotable_example_works)
{
  MonitorFixture *fixture = monitor_fixture_new_without_mock ();
  g_autofree char *config = g_strdup_printf ("{'Name': <'db'>, 'Type': <'role-file'>, 'Node': <'n1'>, 'Private': <{'Path': <'%s'>}>, "
                                             CLONE ("'Primaries': <['n2']>") "}", fixture->trace);

  monitor_fixture_add_type (fixture, "role-file", "role-file", "Types=role-file\nRunAs=root\n");
  monitor_fixture_start (fixture);
  expect_role (fixture, CS_ORDER_ONLINE, config, "replica of n2");
  expect_role (fixture, CS_ORDER_NOTIFY, "{'Phase': <'post'>, 'Action': <'promote'>, " CLONE ("'Promoting': <['n3']>") "}", "replica of n3");
  expect_role (fixture, CS_ORDER_PROMOTE, NULL, "primary");
  expect_role (fixture, CS_ORDER_DEMOTE, NULL, "replica of nobody");
  monitor_fixture_give (fixture, CS_ORDER_OFFLINE, ID_A, NULL);
  cs_report_free (monitor_fixture_expect_state (fixture, ID_A, CS_RESOURCE_OFFLINE));
  ck_assert (!g_file_test (fixture->trace, G_FILE_TEST_EXISTS));
  monitor_fixture_free (fixture);
}
END_TEST

int
main (void)
{
  Suite *suite = suite_create ("monitor-vendor");
  TCase *tcase = tcase_create ("vendor");
  SRunner *runner = srunner_create (suite);
  int n_failed;

  tcase_set_timeout (tcase, 60);
  tcase_add_test (tcase, the_example_works);
  tcase_add_test (tcase, the_promotable_example_works);
  suite_add_tcase (suite, tcase);
  srunner_run_all (runner, CK_NORMAL);
  n_failed = srunner_ntests_failed (runner);
  srunner_free (runner);
  return n_failed == 0 ? EXIT_SUCCESS : EXIT_FAILURE;
}
