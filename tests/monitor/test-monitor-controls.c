/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <check.h>
#include <stdlib.h>

#include "cluster-error.h"
#include "monitor-fixture.h"

/* Modules that crash or hang where it is seldom tried: in what somebody asks of a resource, and in what ends it. */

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

static const struct
{
  const char *entry_point;
  const char *verb;
} asked[] = {
  { "resource_control", "check" },
  { "arbitrate", "arbitrate" },
  { "release", "release" },
};

static gboolean
has_ended (gpointer data)
{
  return !monitor_fixture_is_process (GPOINTER_TO_UINT (data));
}

/* At the end of a shutdown, the signal is sent only once. */
START_TEST (sigterm_ends_only_an_idle_monitor_without_a_service)
{
  g_autoptr(CsReport) online = NULL;
  guint monitor;

  monitor_fixture_start (fixture);
  monitor_fixture_run (fixture, ID_A, "", "exec sleep 1000", NULL);
  online = monitor_fixture_expect_state (fixture, ID_A, CS_RESOURCE_ONLINE);
  monitor = online->process;
  ck_assert_uint_gt (monitor, 1);
  kill ((pid_t) monitor, SIGTERM);
  monitor_fixture_give (fixture, CS_ORDER_OFFLINE, ID_A, NULL);
  cs_report_free (monitor_fixture_expect_state (fixture, ID_A, CS_RESOURCE_OFFLINE));
  ck_assert (monitor_fixture_is_process (monitor));
  monitor_fixture_drop_pool (fixture);
  monitor_fixture_wait (has_ended, GUINT_TO_POINTER (monitor), "the end of the monitor");
}
END_TEST

START_TEST (an_answer_that_dbus_cannot_carry)
{
  g_autoptr(GError) error = NULL;

  monitor_fixture_start (fixture);
  ck_assert_ptr_null (monitor_fixture_control (fixture, "mock", NULL, "unsendable", 20000, &error));
  ck_assert_msg (strstr (error->message, "cannot be sent over D-Bus") != NULL, "%s", error->message);
}
END_TEST

/* The configuration that comes with the control no longer tells the module to answer with rubbish. */
START_TEST (a_control_of_an_offline_resource_has_the_current_properties)
{
  g_autoptr(GVariant) answer = NULL;

  monitor_fixture_start (fixture);
  monitor_fixture_online (fixture, ID_A, "resource_control=rubbish");
  monitor_fixture_expect_online (fixture, ID_A);
  ck_assert_ptr_null (monitor_fixture_control (fixture, "mock", ID_A, "check", 20000, NULL));
  monitor_fixture_give (fixture, CS_ORDER_OFFLINE, ID_A, NULL);
  cs_report_free (monitor_fixture_expect_state (fixture, ID_A, CS_RESOURCE_OFFLINE));
  answer = monitor_fixture_control (fixture, "mock", ID_A, "check", 20000, NULL);
  ck_assert_ptr_nonnull (answer);
}
END_TEST

/* Of entry points that are called while a resource is online because somebody asks. */
START_TEST (a_control_of_a_resource_that_is_online)
{
  const gboolean hangs = (guint) _i >= G_N_ELEMENTS (asked);
  const char *entry_point = asked[_i % G_N_ELEMENTS (asked)].entry_point;
  g_autofree char *behaviour = g_strdup_printf ("%s=%s", entry_point, hangs ? "hang" : "crash");
  g_autoptr(CsReport) culprit = NULL;
  g_autoptr(CsReport) other = NULL;
  g_autoptr(GError) error = NULL;

  monitor_fixture_start (fixture);
  monitor_fixture_run (fixture, ID_B, "", "exec sleep 1000", NULL);
  monitor_fixture_expect_online (fixture, ID_B);
  monitor_fixture_run (fixture, ID_A, behaviour, "exec sleep 1000", ", 'DeadlockTimeoutMs': <uint32 500>");
  monitor_fixture_expect_online (fixture, ID_A);
  ck_assert_ptr_null (monitor_fixture_control (fixture, "mock", ID_A, asked[_i % G_N_ELEMENTS (asked)].verb, 20000, &error));
  ck_assert_msg (g_error_matches (error, CLUSTER_ERROR, CLUSTER_ERROR_MODULE_FAILED), "%s", error->message);
  culprit = monitor_fixture_expect (fixture, CS_REPORT_LOST, ID_A);
  ck_assert (culprit->culprit);
  ck_assert_msg (strstr (culprit->message, entry_point) != NULL, "%s", culprit->message);
  other = monitor_fixture_expect (fixture, CS_REPORT_LOST, ID_B);
  ck_assert (!other->culprit);
  ck_assert_uint_eq (monitor_fixture_count_marked (ID_A) + monitor_fixture_count_marked (ID_B), 0);
}
END_TEST

static const char *const ends[] = { "cancel=crash", "cancel=hang", "close=crash", "close=hang" };

/* Of entry points that end something: what shares the monitor is restarted, and the resource itself can come online again. */
START_TEST (an_end_that_goes_wrong)
{
  const gboolean is_cancel = g_str_has_prefix (ends[_i], "cancel");
  g_autofree char *behaviour = g_strdup_printf ("%s%s", is_cancel ? "online=block online=rising " : "", ends[_i]);
  g_autoptr(CsReport) other = NULL;

  monitor_fixture_start (fixture);
  monitor_fixture_run (fixture, ID_B, "", "exec sleep 1000", NULL);
  monitor_fixture_expect_online (fixture, ID_B);
  monitor_fixture_run (fixture, ID_A, behaviour, NULL, ", 'DeadlockTimeoutMs': <uint32 500>");
  if (is_cancel)
    cs_report_free (monitor_fixture_expect_state (fixture, ID_A, CS_RESOURCE_ONLINE_PENDING));
  else
    monitor_fixture_expect_online (fixture, ID_A);
  monitor_fixture_give (fixture, CS_ORDER_OFFLINE, ID_A, NULL);
  if (!is_cancel)
    {
      cs_report_free (monitor_fixture_expect_state (fixture, ID_A, CS_RESOURCE_OFFLINE));
      monitor_fixture_give (fixture, CS_ORDER_CLOSE, ID_A, NULL);
    }
  other = monitor_fixture_expect (fixture, CS_REPORT_LOST, ID_B);
  ck_assert (!other->culprit);
  ck_assert_uint_eq (monitor_fixture_count_marked (ID_B), 0);
  monitor_fixture_online (fixture, ID_A, "");
  monitor_fixture_expect_online (fixture, ID_A);
}
END_TEST

int
main (void)
{
  Suite *suite = suite_create ("monitor");
  TCase *tcase = tcase_create ("controls");
  SRunner *runner = srunner_create (suite);
  int failed;

  tcase_set_timeout (tcase, 60);
  tcase_add_checked_fixture (tcase, setup, teardown);
  tcase_add_test (tcase, an_answer_that_dbus_cannot_carry);
  tcase_add_test (tcase, a_control_of_an_offline_resource_has_the_current_properties);
  tcase_add_test (tcase, sigterm_ends_only_an_idle_monitor_without_a_service);
  tcase_add_loop_test (tcase, a_control_of_a_resource_that_is_online, 0, 2 * G_N_ELEMENTS (asked));
  tcase_add_loop_test (tcase, an_end_that_goes_wrong, 0, G_N_ELEMENTS (ends));
  suite_add_tcase (suite, tcase);
  srunner_run_all (runner, CK_ENV);
  failed = srunner_ntests_failed (runner);
  srunner_free (runner);
  return failed == 0 ? EXIT_SUCCESS : EXIT_FAILURE;
}
