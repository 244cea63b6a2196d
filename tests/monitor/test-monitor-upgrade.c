/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <check.h>
#include <stdlib.h>
#include <string.h>

#include "cluster-error.h"
#include "monitor-fixture.h"

/* A service attaches to a monitor of an earlier release. */

#define CONFIG "{'Name': <'res'>, 'Type': <'mock'>}"

static const guint versions[] = { 0, 5, 6 };

static MonitorFixture *fixture;

static void
setup (void)
{
  fixture = monitor_fixture_new ();
}

static void
teardown (void)
{
  monitor_fixture_free (fixture);
}

/* Returns the process of the earlier monitor, in which ID_A is still online. */
static guint
upgrade_from (guint version)
{
  g_autofree char *current = g_strdup (g_getenv ("MONITOR_PROGRAM"));
  g_autofree char *earlier = g_strdup_printf ("%s/earlier-monitor-%u", g_getenv ("MONITOR_TEST_DIR"), version);
  g_autoptr (CsReport) report = NULL;
  guint monitor;

  g_setenv ("MONITOR_PROGRAM", earlier, TRUE);
  monitor_fixture_start (fixture);
  monitor_fixture_online (fixture, ID_A, "");
  monitor_fixture_expect_online (fixture, ID_A);
  monitor = cs_monitor_pool_get_process (fixture->pool, ID_A);
  monitor_fixture_drop_pool (fixture);
  g_setenv ("MONITOR_PROGRAM", current, TRUE);
  monitor_fixture_start (fixture);
  report = monitor_fixture_expect (fixture, CS_REPORT_ATTACHED, ID_A);
  ck_assert_int_eq (report->state, CS_RESOURCE_ONLINE);
  ck_assert_uint_eq (report->process, monitor);
  return monitor;
}

START_TEST (a_resource_stays_in_its_monitor_until_it_restarts)
{
  guint monitor = upgrade_from (versions[_i]);

  monitor_fixture_online (fixture, ID_B, "");
  monitor_fixture_expect_online (fixture, ID_B);
  ck_assert_uint_ne (cs_monitor_pool_get_process (fixture->pool, ID_B), monitor);
  ck_assert_uint_eq (cs_monitor_pool_get_process (fixture->pool, ID_A), monitor);

  monitor_fixture_give (fixture, CS_ORDER_OFFLINE, ID_A, NULL);
  cs_report_free (monitor_fixture_expect_state (fixture, ID_A, CS_RESOURCE_OFFLINE));
  g_variant_unref (monitor_fixture_control (fixture, "mock", ID_A, "check", 5000, NULL));
  monitor_fixture_online (fixture, ID_A, "");
  monitor_fixture_expect_online (fixture, ID_A);
  ck_assert_uint_ne (cs_monitor_pool_get_process (fixture->pool, ID_A), monitor);
  ck_assert_uint_eq (monitor_fixture_count_trace (fixture, "offline"), 1);
  ck_assert_uint_eq (monitor_fixture_count_trace (fixture, "terminate"), 0);
}
END_TEST

START_TEST (a_monitor_of_release_0_5_gets_calls)
{
  g_autoptr (GError) error = NULL;
  g_autoptr (GVariant) output = NULL;

  upgrade_from (6);
  output = monitor_fixture_control (fixture, "mock", ID_A, "check", 5000, &error);
  ck_assert_msg (output != NULL, "%s", error != NULL ? error->message : "");
}
END_TEST

/* No answer may say that the resource has stopped, because it would then be started elsewhere. */
START_TEST (an_unsupported_monitor_is_left_alone)
{
  guint monitor = upgrade_from (versions[_i]);
  g_autoptr (CsReport) probed = NULL, refusal = NULL;
  g_autoptr (GError) error = NULL;

  ck_assert_ptr_null (monitor_fixture_control (fixture, "mock", ID_A, "check", 5000, &error));
  ck_assert (g_error_matches (error, CLUSTER_ERROR, CLUSTER_ERROR_INCOMPATIBLE));
  ck_assert_ptr_nonnull (strstr (error->message, "drain its node"));

  monitor_fixture_give (fixture, CS_ORDER_PROBE, ID_A, CONFIG);
  probed = monitor_fixture_expect (fixture, CS_REPORT_PROBED, ID_A);
  ck_assert_int_eq (probed->probe, CS_PROBE_UNKNOWN);
  ck_assert_str_eq (probed->message, error->message);

  monitor_fixture_give (fixture, CS_ORDER_MIGRATE_TO, ID_A, CONFIG);
  refusal = monitor_fixture_expect (fixture, CS_REPORT_MIGRATION_ANSWERED, ID_A);
  ck_assert (!refusal->succeeded);
  ck_assert_int_eq (refusal->copy, CS_COPY_RUNNING);
  ck_assert_str_eq (refusal->message, error->message);

  ck_assert (monitor_fixture_is_process (monitor));
  ck_assert_uint_eq (monitor_fixture_count_trace (fixture, "terminate"), 0);
}
END_TEST

int
main (void)
{
  Suite *suite = suite_create ("monitor-upgrade");
  TCase *tcase = tcase_create ("all");
  SRunner *runner = srunner_create (suite);
  int n_failed;

  tcase_set_timeout (tcase, 60);
  tcase_add_checked_fixture (tcase, setup, teardown);
  tcase_add_loop_test (tcase, a_resource_stays_in_its_monitor_until_it_restarts, 0, G_N_ELEMENTS (versions));
  tcase_add_test (tcase, a_monitor_of_release_0_5_gets_calls);
  tcase_add_loop_test (tcase, an_unsupported_monitor_is_left_alone, 0, 2);
  suite_add_tcase (suite, tcase);
  srunner_run_all (runner, CK_NORMAL);
  n_failed = srunner_ntests_failed (runner);
  srunner_free (runner);
  return n_failed == 0 ? EXIT_SUCCESS : EXIT_FAILURE;
}
