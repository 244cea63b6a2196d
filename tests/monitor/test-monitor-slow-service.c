/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <check.h>
#include <signal.h>
#include <stdlib.h>

#include "monitor-fixture.h"

/* A service whose own main loop is slow must not kill a healthy monitor. */

static MonitorFixture *fixture;
static guint n_stalls;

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

static gboolean
stall_cb (gpointer user_data)
{
  g_usleep (GPOINTER_TO_UINT (user_data) * G_TIME_SPAN_MILLISECOND);
  return --n_stalls > 0;
}

static void
stall (guint n_iterations, guint each_ms)
{
  n_stalls = n_iterations;
  g_idle_add_full (G_PRIORITY_DEFAULT, stall_cb, GUINT_TO_POINTER (each_ms), NULL);
}

/* The orders fill many socket buffers, and the ping is behind them. They must flow while the main loop stalls. */
START_TEST (a_ping_may_wait_behind_orders)
{
  g_autofree char *filler = g_strnfill (1024 * 1024, 'x');
  g_autofree char *config = g_strdup_printf ("{'Name': <'res'>, 'Type': <'mock'>, 'Filler': <'%s'>}", filler);
  guint monitor;

  fixture->limits.ping_timeout_ms = 1000;
  fixture->limits.idle_ms = 60000; /* the resource goes offline during the stall, and an idle monitor would leave */
  monitor_fixture_start (fixture);
  monitor_fixture_online (fixture, ID_A, "");
  monitor_fixture_expect_online (fixture, ID_A);
  monitor = cs_monitor_pool_get_process (fixture->pool, ID_A);
  for (guint i = 0; i < 6; i++)
    monitor_fixture_give (fixture, CS_ORDER_UPDATE, ID_A, config);
  monitor_fixture_give (fixture, CS_ORDER_OFFLINE, ID_A, NULL);
  stall (8, 200);
  while (n_stalls > 0)
    g_main_context_iteration (NULL, TRUE);
  cs_report_free (monitor_fixture_expect_state (fixture, ID_A, CS_RESOURCE_OFFLINE));
  ck_assert (monitor_fixture_is_process (monitor));
}
END_TEST

static gboolean
resume_monitor_cb (gpointer user_data)
{
  ck_assert_int_eq (kill (GPOINTER_TO_INT (user_data), SIGCONT), 0);
  stall (4, 1500);
  return G_SOURCE_REMOVE;
}

/* The monitor connects within the attach timeout, but its handshake ends after it. */
START_TEST (a_handshake_has_its_own_timeout)
{
  g_autoptr (CsReport) report = NULL;
  guint monitor;

  fixture->limits.attach_timeout_ms = 7000;
  monitor_fixture_start (fixture);
  monitor_fixture_online (fixture, ID_A, "");
  monitor_fixture_expect_online (fixture, ID_A);
  monitor = cs_monitor_pool_get_process (fixture->pool, ID_A);
  ck_assert_int_eq (kill ((pid_t) monitor, SIGSTOP), 0);
  monitor_fixture_drop_pool (fixture);
  g_timeout_add (3000, resume_monitor_cb, GUINT_TO_POINTER (monitor));
  monitor_fixture_start (fixture);
  ck_assert (monitor_fixture_is_process (monitor));
  report = monitor_fixture_expect (fixture, CS_REPORT_ATTACHED, ID_A);
  ck_assert_int_eq (report->state, CS_RESOURCE_ONLINE);
}
END_TEST

int
main (void)
{
  Suite *suite = suite_create ("monitor-slow-service");
  TCase *tcase = tcase_create ("all");
  SRunner *runner = srunner_create (suite);
  int n_failed;

  tcase_set_timeout (tcase, 60);
  tcase_add_checked_fixture (tcase, setup, teardown);
  tcase_add_test (tcase, a_ping_may_wait_behind_orders);
  tcase_add_test (tcase, a_handshake_has_its_own_timeout);
  suite_add_tcase (suite, tcase);
  srunner_run_all (runner, CK_NORMAL);
  n_failed = srunner_ntests_failed (runner);
  srunner_free (runner);
  return n_failed == 0 ? EXIT_SUCCESS : EXIT_FAILURE;
}
