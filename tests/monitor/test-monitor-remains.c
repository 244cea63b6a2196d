/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <check.h>
#include <signal.h>
#include <stdlib.h>

#include "cluster-error.h"
#include "monitor-fixture.h"

/* Nothing of a resource stays behind unknown: not after a change of its properties, nor when it cannot be ended. */

static MonitorFixture *fixture;

static void
setup (void)
{
  fixture = monitor_fixture_new ();
  monitor_fixture_start (fixture);
}

static void
teardown (void)
{
  monitor_fixture_free (fixture);
}

static void
give (CsOrderKind  kind,
      const char  *behaviour,
      guint        count)
{
  g_autofree char *config = g_strdup_printf ("{'Name': <'a'>, 'Type': <'mock'>, 'Private': <{'Trace': <'%s'>, 'Count': <uint32 %u>,"
                                             " 'Behaviour': <['terminate=count', '%s']>}>}", fixture->trace, count, behaviour);

  monitor_fixture_give (fixture, kind, ID_A, config);
}

static void
expect (CsResourceState state)
{
  cs_report_free (monitor_fixture_expect_state (fixture, ID_A, state));
}

static void
lose_monitor (void)
{
  ck_assert_int_eq (kill ((pid_t) cs_monitor_pool_get_process (fixture->pool, ID_A), SIGKILL), 0);
  cs_report_free (monitor_fixture_expect (fixture, CS_REPORT_LOST, ID_A));
}

static void
restart_service (void)
{
  monitor_fixture_drop_pool (fixture);
  monitor_fixture_start (fixture);
}

/* Bits of the round: its monitor dies; the service is started anew; it is taken over. */
START_TEST (it_is_ended_as_it_was_started)
{
  give (CS_ORDER_ONLINE, "", 1);
  expect (CS_RESOURCE_ONLINE);
  give (CS_ORDER_UPDATE, "", 2);
  if (_i & 1)
    lose_monitor ();
  if (_i & 2)
    restart_service ();
  if (_i & 4)
    {
      give (CS_ORDER_ONLINE, "", 2);
      expect (CS_RESOURCE_ONLINE);
    }
  give (CS_ORDER_TERMINATE, "", 2);
  expect (CS_RESOURCE_OFFLINE);
  ck_assert_uint_eq (monitor_fixture_count_trace (fixture, "count 1"), 1);
  give (CS_ORDER_ONLINE, "is_alive=no", 2);
  expect (CS_RESOURCE_FAILED);
  ck_assert_uint_eq (monitor_fixture_count_trace (fixture, "count 2"), 1);
}
END_TEST

START_TEST (only_what_is_online_here_is_arbitrated)
{
  g_autoptr(GError) error = NULL;

  ck_assert_ptr_null (monitor_fixture_control (fixture, "mock", ID_A, "arbitrate", 5000, &error));
  ck_assert (g_error_matches (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_STATE));
}
END_TEST

static void
expect_remains (void)
{
  g_autoptr(CsReport) report = monitor_fixture_expect (fixture, CS_REPORT_STATE, ID_A);

  ck_assert_int_eq (report->state, CS_RESOURCE_OFFLINE_PENDING);
  ck_assert_int_eq (report->verdict, CS_VERDICT_REMAINS);
  ck_assert_str_eq (report->message, "it is busy");
}

START_TEST (what_remains_is_terminated_until_it_is_gone)
{
  g_autoptr(CsReport) attached = NULL;

  monitor_fixture_online (fixture, ID_A, "terminate=remain is_alive=no");
  cs_report_free (monitor_fixture_expect (fixture, CS_REPORT_FAILED, ID_A));
  expect_remains ();
  restart_service ();
  attached = monitor_fixture_expect (fixture, CS_REPORT_ATTACHED, ID_A);
  ck_assert_int_eq (attached->state, CS_RESOURCE_OFFLINE_PENDING);
  expect_remains ();
  give (CS_ORDER_UPDATE, "", 1);
  expect (CS_RESOURCE_FAILED);
}
END_TEST

/* The module's terminate takes longer than DeadlockTimeoutMs. */
START_TEST (a_terminate_with_progress_neither_hangs_nor_remains)
{
  g_autoptr(CsReport) report = NULL;

  monitor_fixture_run (fixture, ID_A, "terminate=progress", NULL, ", 'DeadlockTimeoutMs': <uint32 2000>");
  expect (CS_RESOURCE_ONLINE);
  monitor_fixture_give (fixture, CS_ORDER_TERMINATE, ID_A, NULL);
  report = monitor_fixture_expect (fixture, CS_REPORT_STATE, ID_A);
  ck_assert_int_eq (report->state, CS_RESOURCE_OFFLINE);
}
END_TEST

/* An offline that fails keeps what it could not stop, as the lock of a disk; the terminate beside it has not seen that. */
START_TEST (what_an_interrupted_offline_leaves_is_terminated)
{
  give (CS_ORDER_ONLINE, "offline=block", 1);
  expect (CS_RESOURCE_ONLINE);
  give (CS_ORDER_OFFLINE, "offline=block", 1);
  monitor_fixture_wait_trace (fixture, "offline", 1);
  give (CS_ORDER_TERMINATE, "offline=block", 1);
  expect (CS_RESOURCE_OFFLINE);
  ck_assert_uint_eq (monitor_fixture_count_trace (fixture, "terminate"), 2);
}
END_TEST

static void
confirm (void)
{
  monitor_fixture_give (fixture, CS_ORDER_TERMINATE, ID_A, "{'Type': <'mock'>, 'Confirmed': <true>, 'Private': <{'Behaviour': <['terminate=crash']>}>}");
  expect (CS_RESOURCE_OFFLINE);
  restart_service ();
  for (GList *link = fixture->reports.head; link != NULL; link = link->next)
    ck_assert_int_ne (((CsReport *) link->data)->kind, CS_REPORT_LEFT);
}

START_TEST (the_word_of_an_operator_ends_it)
{
  give (CS_ORDER_ONLINE, "", 1);
  expect (CS_RESOURCE_ONLINE);
  lose_monitor ();
  give (CS_ORDER_TERMINATE, "terminate=remain", 1);
  expect_remains ();
  confirm ();
}
END_TEST

START_TEST (the_word_of_an_operator_needs_no_monitor)
{
  give (CS_ORDER_ONLINE, "", 1);
  expect (CS_RESOURCE_ONLINE);
  lose_monitor ();
  confirm ();
}
END_TEST

static guint
come_online_apart (void)
{
  /* A shell that executes another program has no mark meanwhile, so this one blocks in a builtin. */
  monitor_fixture_run (fixture, ID_A, "", "read line <>/dev/ptmx", ", 'SeparateMonitor': <true>");
  monitor_fixture_expect_online (fixture, ID_A);
  monitor_fixture_wait_marked (ID_A, 1);
  return cs_monitor_pool_get_process (fixture->pool, ID_A);
}

static gboolean
continue_cb (gpointer process)
{
  kill (GPOINTER_TO_INT (process), SIGCONT);
  return G_SOURCE_REMOVE;
}

/* The shared one comes back first. */
START_TEST (the_monitor_that_runs_it_counts_not_one_that_was_asked_about_it)
{
  g_autoptr(GVariant) answer = NULL;
  guint own;

  monitor_fixture_online (fixture, ID_B, "");
  monitor_fixture_expect_online (fixture, ID_B);
  answer = monitor_fixture_control (fixture, "mock", ID_A, "anything", 5000, NULL);
  own = come_online_apart ();
  kill (own, SIGSTOP);
  g_timeout_add (2000, continue_cb, GINT_TO_POINTER (own));
  restart_service ();
  ck_assert_uint_eq (cs_monitor_pool_get_process (fixture->pool, ID_A), own);
}
END_TEST

START_TEST (it_does_not_end_with_a_monitor_that_it_has_left)
{
  guint shared;

  monitor_fixture_online (fixture, ID_B, "");
  monitor_fixture_expect_online (fixture, ID_B);
  give (CS_ORDER_ONLINE, "", 1);
  expect (CS_RESOURCE_ONLINE);
  shared = cs_monitor_pool_get_process (fixture->pool, ID_A);
  give (CS_ORDER_OFFLINE, "", 1);
  expect (CS_RESOURCE_OFFLINE);
  come_online_apart ();
  kill (shared, SIGKILL);
  cs_report_free (monitor_fixture_expect (fixture, CS_REPORT_LOST, ID_B));
  ck_assert_uint_eq (monitor_fixture_count_marked (ID_A), 1);
}
END_TEST

START_TEST (a_monitor_that_never_came_has_left_nothing)
{
  cs_monitor_pool_set_program (fixture->pool, "/bin/false");
  monitor_fixture_run (fixture, ID_A, "", NULL, ", 'SeparateMonitor': <true>");
  expect (CS_RESOURCE_FAILED);
  restart_service ();
  for (GList *link = fixture->reports.head; link != NULL; link = link->next)
    ck_assert (((CsReport *) link->data)->kind != CS_REPORT_LEFT && ((CsReport *) link->data)->kind != CS_REPORT_LOST);
}
END_TEST

START_TEST (the_next_service_hears_of_an_order_that_waits)
{
  g_autoptr(CsReport) attached = NULL;
  g_autoptr(GVariant) answer = NULL;
  guint64 run;

  monitor_fixture_run (fixture, ID_A, "is_alive=hang", NULL, ", 'IsAlivePollIntervalMs': <uint32 50>");
  monitor_fixture_wait_trace (fixture, "is_alive", 1);
  run = monitor_fixture_give (fixture, CS_ORDER_OFFLINE, ID_A, NULL);
  answer = monitor_fixture_control (fixture, "mock", ID_A, "anything", 200, NULL); /* the order has arrived by then */
  restart_service ();
  attached = monitor_fixture_expect (fixture, CS_REPORT_ATTACHED, ID_A);
  ck_assert_int_eq (attached->state, CS_RESOURCE_OFFLINE_PENDING);
  ck_assert_uint_eq (attached->run, run);
}
END_TEST

/* A missing secret, then a missing property. */
START_TEST (a_copy_that_cannot_be_adopted_is_terminated)
{
  g_autofree char *config = g_strdup_printf ("{'Name': <'a'>, 'Type': <'mock'>, 'Found': <true>, 'Private': <{'Trace': <'%s'>, %s}>}",
                                             fixture->trace, _i == 0 ? "'Password': <'secret:missing'>" : "'Needed': <''>");

  monitor_fixture_give (fixture, CS_ORDER_ONLINE, ID_A, config);
  expect (CS_RESOURCE_FAILED);
  ck_assert_uint_eq (monitor_fixture_count_trace (fixture, "online"), 0);
  ck_assert_uint_eq (monitor_fixture_count_trace (fixture, "terminate"), 1);
}
END_TEST

START_TEST (the_hint_of_a_recent_run_applies_to_one_start)
{
  static const char *const hints[] = { "'RecentlyOnline': <true>,", "" };

  for (gsize i = 0; i < G_N_ELEMENTS (hints); i++)
    {
      g_autofree char *config = g_strdup_printf ("{'Name': <'a'>, 'Type': <'mock'>, %s 'Private': <{'Trace': <'%s'>}>}", hints[i], fixture->trace);

      monitor_fixture_give (fixture, CS_ORDER_ONLINE, ID_A, config);
      expect (CS_RESOURCE_ONLINE);
      ck_assert_uint_eq (monitor_fixture_count_trace (fixture, "recent"), 1);
      monitor_fixture_give (fixture, CS_ORDER_OFFLINE, ID_A, NULL);
      expect (CS_RESOURCE_OFFLINE);
    }
}
END_TEST

int
main (void)
{
  Suite *suite = suite_create ("monitor-remains");
  TCase *tcase = tcase_create ("remains");
  SRunner *runner = srunner_create (suite);
  int n_failed;

  tcase_set_timeout (tcase, 60);
  tcase_add_checked_fixture (tcase, setup, teardown);
  tcase_add_loop_test (tcase, it_is_ended_as_it_was_started, 0, 8);
  tcase_add_test (tcase, only_what_is_online_here_is_arbitrated);
  tcase_add_test (tcase, what_remains_is_terminated_until_it_is_gone);
  tcase_add_test (tcase, a_terminate_with_progress_neither_hangs_nor_remains);
  tcase_add_test (tcase, what_an_interrupted_offline_leaves_is_terminated);
  tcase_add_test (tcase, the_word_of_an_operator_ends_it);
  tcase_add_test (tcase, the_word_of_an_operator_needs_no_monitor);
  tcase_add_test (tcase, the_monitor_that_runs_it_counts_not_one_that_was_asked_about_it);
  tcase_add_test (tcase, it_does_not_end_with_a_monitor_that_it_has_left);
  tcase_add_test (tcase, a_monitor_that_never_came_has_left_nothing);
  tcase_add_test (tcase, the_next_service_hears_of_an_order_that_waits);
  tcase_add_loop_test (tcase, a_copy_that_cannot_be_adopted_is_terminated, 0, 2);
  tcase_add_test (tcase, the_hint_of_a_recent_run_applies_to_one_start);
  suite_add_tcase (suite, tcase);
  srunner_run_all (runner, CK_NORMAL);
  n_failed = srunner_ntests_failed (runner);
  srunner_free (runner);
  return n_failed == 0 ? EXIT_SUCCESS : EXIT_FAILURE;
}
