/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <check.h>
#include <signal.h>
#include <stdlib.h>

#include "monitor-fixture.h"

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

/* Entry points that are called while the resource comes online or is online, and the ways they end the monitor. */
static const char *const deadly[] = {
  "open=crash", "open=abort", "open=exit", "online=crash", "online=abort", "online=exit", "looks_alive=crash", "is_alive=crash", "is_alive=exit",
};

START_TEST (a_crash_is_blamed_and_isolated)
{
  g_autoptr(CsReport) culprit = NULL;
  g_autoptr(CsReport) other = NULL;
  g_autofree char *way = g_strdup (deadly[_i]);
  g_autofree char *slow_poll = g_strdup (", 'IsAlivePollIntervalMs': <uint32 100000>, 'LooksAlivePollIntervalMs': <uint32 100000>");
  guint monitor;

  *strchr (way, '=') = '\0';
  monitor_fixture_start (fixture);
  monitor_fixture_run (fixture, ID_B, "", "exec sleep 1000", slow_poll);
  monitor_fixture_expect_online (fixture, ID_B);
  monitor_fixture_online (fixture, ID_A, deadly[_i]);
  culprit = monitor_fixture_expect (fixture, CS_REPORT_LOST, ID_A);
  ck_assert_msg (culprit->culprit, "%s", culprit->message);
  ck_assert_msg (strstr (culprit->message, way) != NULL, "%s", culprit->message);
  ck_assert_uint_eq (culprit->process, 0);
  other = monitor_fixture_expect (fixture, CS_REPORT_LOST, ID_B);
  ck_assert (!other->culprit);
  ck_assert_uint_eq (monitor_fixture_count_marked (ID_B), 0);
  /* The next time it is alone in its monitor. */
  monitor_fixture_run (fixture, ID_B, "", NULL, slow_poll);
  monitor_fixture_expect_online (fixture, ID_B);
  monitor = cs_monitor_pool_get_process (fixture->pool, ID_B);
  monitor_fixture_online (fixture, ID_A, "");
  monitor_fixture_expect_online (fixture, ID_A);
  ck_assert_uint_ne (cs_monitor_pool_get_process (fixture->pool, ID_A), monitor);
}
END_TEST

static const char *const deadly_stops[] = { "offline=crash", "offline=abort", "offline=exit" };

START_TEST (a_crash_while_stopping_leaves_nothing)
{
  g_autoptr(CsReport) report = NULL;

  monitor_fixture_start (fixture);
  monitor_fixture_run (fixture, ID_A, deadly_stops[_i], "sleep 1000 & sleep 1000", NULL);
  monitor_fixture_expect_online (fixture, ID_A);
  monitor_fixture_give (fixture, CS_ORDER_OFFLINE, ID_A, NULL);
  report = monitor_fixture_expect (fixture, CS_REPORT_LOST, ID_A);
  ck_assert (report->culprit);
  ck_assert_uint_eq (monitor_fixture_count_marked (ID_A), 0);
}
END_TEST

START_TEST (a_crash_in_terminate_or_close)
{
  g_autoptr(CsReport) report = NULL;

  monitor_fixture_start (fixture);
  monitor_fixture_run (fixture, ID_A, "terminate=crash close=crash", "exec sleep 1000", NULL);
  monitor_fixture_expect_online (fixture, ID_A);
  monitor_fixture_give (fixture, CS_ORDER_TERMINATE, ID_A, NULL);
  report = monitor_fixture_expect (fixture, CS_REPORT_LOST, ID_A);
  ck_assert (report->culprit);
  ck_assert_uint_eq (monitor_fixture_count_marked (ID_A), 0);
  monitor_fixture_online (fixture, ID_A, "close=crash");
  monitor_fixture_expect_online (fixture, ID_A);
  monitor_fixture_give (fixture, CS_ORDER_OFFLINE, ID_A, NULL);
  cs_report_free (monitor_fixture_expect_state (fixture, ID_A, CS_RESOURCE_OFFLINE));
  monitor_fixture_give (fixture, CS_ORDER_CLOSE, ID_A, NULL);
  monitor_fixture_online (fixture, ID_B, "");
  monitor_fixture_expect_online (fixture, ID_B);
}
END_TEST

static const char *const hanging[] = { "open=hang", "online=hang", "looks_alive=hang", "is_alive=hang" };

START_TEST (a_hang_is_a_deadlock)
{
  g_autoptr(CsReport) culprit = NULL;
  g_autoptr(CsReport) other = NULL;
  guint monitor;

  monitor_fixture_start (fixture);
  monitor_fixture_run (fixture, ID_B, "", "exec sleep 1000", NULL);
  monitor_fixture_expect_online (fixture, ID_B);
  monitor = cs_monitor_pool_get_process (fixture->pool, ID_B);
  monitor_fixture_run (fixture, ID_A, hanging[_i], NULL, ", 'DeadlockTimeoutMs': <uint32 300>");
  culprit = monitor_fixture_expect (fixture, CS_REPORT_LOST, ID_A);
  ck_assert (culprit->culprit);
  ck_assert_msg (strstr (culprit->message, "300 ms") != NULL, "%s", culprit->message);
  other = monitor_fixture_expect (fixture, CS_REPORT_LOST, ID_B);
  ck_assert (!other->culprit);
  ck_assert (!monitor_fixture_is_process (monitor));
  ck_assert_uint_eq (monitor_fixture_count_marked (ID_B), 0);
}
END_TEST

static const char *const hanging_stops[] = { "offline=hang", "offline=hang terminate=hang" };

START_TEST (a_hang_while_stopping)
{
  g_autoptr(CsReport) report = NULL;

  monitor_fixture_start (fixture);
  monitor_fixture_run (fixture, ID_A, hanging_stops[_i], "exec sleep 1000", ", 'DeadlockTimeoutMs': <uint32 500>, 'PendingTimeoutMs': <uint32 200>");
  monitor_fixture_expect_online (fixture, ID_A);
  monitor_fixture_give (fixture, CS_ORDER_OFFLINE, ID_A, NULL);
  report = monitor_fixture_expect (fixture, CS_REPORT_LOST, ID_A);
  ck_assert (report->culprit);
  ck_assert_uint_eq (monitor_fixture_count_marked (ID_A), 0);
}
END_TEST

/* Ten that hang do not hold up an eleventh. */
START_TEST (stuck_calls_block_nobody)
{
  monitor_fixture_start (fixture);
  for (guint i = 0; i < 10; i++)
    {
      g_autofree char *id = g_strdup_printf ("%016x", 0x100 + i);

      monitor_fixture_online (fixture, id, "online=hang");
    }
  monitor_fixture_online (fixture, ID_A, "");
  monitor_fixture_expect_online (fixture, ID_A);
}
END_TEST

static const struct
{
  const char *behaviour;
  guint terminates;
} stuck[] = {
  { "online=pending-stuck", 1 },
  { "online=block", 2 }, /* beside it, and when it has returned */
};

START_TEST (pending_without_progress_fails)
{
  g_autoptr(CsReport) report = NULL;

  monitor_fixture_start (fixture);
  monitor_fixture_run (fixture, ID_A, stuck[_i].behaviour, NULL, ", 'PendingTimeoutMs': <uint32 200>");
  report = monitor_fixture_expect_state (fixture, ID_A, CS_RESOURCE_FAILED);
  ck_assert_msg (strstr (report->message, "PendingTimeoutMs") != NULL, "%s", report->message);
  ck_assert_uint_eq (monitor_fixture_count_trace (fixture, "terminate"), stuck[_i].terminates);
}
END_TEST

static const char *const endless[] = { "online=pending-endless", "online=block online=rising" };

/* Progress keeps it alive beyond every limit; terminate ends it all the same. */
START_TEST (pending_with_progress_goes_on)
{
  g_autoptr(CsReport) report = NULL;
  guint n = 0;

  monitor_fixture_start (fixture);
  monitor_fixture_run (fixture, ID_A, endless[_i], NULL, ", 'PendingTimeoutMs': <uint32 200>, 'DeadlockTimeoutMs': <uint32 300>");
  for (; n < 6; n++)
    cs_report_free (monitor_fixture_expect (fixture, CS_REPORT_CHECKPOINT, ID_A));
  monitor_fixture_give (fixture, CS_ORDER_TERMINATE, ID_A, NULL);
  report = monitor_fixture_expect_state (fixture, ID_A, CS_RESOURCE_OFFLINE);
  ck_assert_uint_eq (report->run, fixture->run);
}
END_TEST

START_TEST (offline_cancels_a_pending_online)
{
  monitor_fixture_start (fixture);
  monitor_fixture_online (fixture, ID_A, "online=block online=rising");
  cs_report_free (monitor_fixture_expect_state (fixture, ID_A, CS_RESOURCE_ONLINE_PENDING));
  monitor_fixture_give (fixture, CS_ORDER_OFFLINE, ID_A, NULL);
  cs_report_free (monitor_fixture_expect_state (fixture, ID_A, CS_RESOURCE_OFFLINE));
  monitor_fixture_wait_trace (fixture, "cancel", 1);
}
END_TEST

static const struct
{
  const char *behaviour;
  const char *message;
} dead[] = {
  { "is_alive=no", "it is dead" },
  { "is_alive=silent", "without an error message" },
  { "looks_alive=no is_alive=no", "it is dead" },
};

START_TEST (a_check_that_fails)
{
  g_autoptr(CsReport) failed = NULL;
  g_autoptr(CsReport) state = NULL;

  monitor_fixture_start (fixture);
  monitor_fixture_online (fixture, ID_A, dead[_i].behaviour);
  monitor_fixture_expect_online (fixture, ID_A);
  failed = monitor_fixture_expect (fixture, CS_REPORT_FAILED, ID_A);
  ck_assert_ptr_nonnull (strstr (failed->message, dead[_i].message));
  state = monitor_fixture_expect_state (fixture, ID_A, CS_RESOURCE_FAILED);
  ck_assert_ptr_nonnull (strstr (state->message, dead[_i].message));
  ck_assert_uint_eq (monitor_fixture_count_trace (fixture, "terminate"), 1);
}
END_TEST

/* The end of a check that found nothing wrong is told to the main loop late, but not only when the slowest of its neighbours has ended. */
START_TEST (checks_go_on_beside_one_that_hangs)
{
  monitor_fixture_start (fixture);
  monitor_fixture_online (fixture, ID_B, "is_alive=hang");
  monitor_fixture_expect_online (fixture, ID_B);
  monitor_fixture_online (fixture, ID_A, "");
  monitor_fixture_expect_online (fixture, ID_A);
  monitor_fixture_wait_trace (fixture, "is_alive", 8);
  monitor_fixture_give (fixture, CS_ORDER_OFFLINE, ID_A, NULL);
  cs_report_free (monitor_fixture_expect_state (fixture, ID_A, CS_RESOURCE_OFFLINE));
}
END_TEST

/* LooksAlive raises suspicion, IsAlive clears it. */
START_TEST (a_suspicion_that_is_wrong)
{
  monitor_fixture_start (fixture);
  monitor_fixture_online (fixture, ID_A, "looks_alive=no");
  monitor_fixture_expect_online (fixture, ID_A);
  monitor_fixture_wait_trace (fixture, "is_alive", 3);
  ck_assert_uint_eq (monitor_fixture_count_trace (fixture, "terminate"), 0);
}
END_TEST

START_TEST (a_death_is_noticed_by_event)
{
  g_autoptr(CsReport) failed = NULL;

  monitor_fixture_start (fixture);
  /* Its poll is later than the fixture waits. */
  monitor_fixture_run (fixture, ID_A, "", "exec sleep 1000", ", 'IsAlivePollIntervalMs': <uint32 100000>");
  monitor_fixture_expect_online (fixture, ID_A);
  monitor_fixture_wait_marked (ID_A, 1);
  monitor_fixture_kill_marked (ID_A);
  failed = monitor_fixture_expect (fixture, CS_REPORT_FAILED, ID_A);
  ck_assert_ptr_nonnull (strstr (failed->message, "the process ended"));
  cs_report_free (monitor_fixture_expect_state (fixture, ID_A, CS_RESOURCE_FAILED));
  /* A source was handed over: no quick checks. */
  ck_assert_uint_eq (monitor_fixture_count_trace (fixture, "looks_alive"), 0);
}
END_TEST

START_TEST (maintenance_only_notes)
{
  monitor_fixture_start (fixture);
  monitor_fixture_run (fixture, ID_A, "is_alive=no", NULL, ", 'Maintenance': <true>");
  monitor_fixture_expect_online (fixture, ID_A);
  monitor_fixture_run (fixture, ID_B, "looks_alive=no", NULL, NULL);
  monitor_fixture_expect_online (fixture, ID_B);
  /* By then the first would have been checked and failed as well. */
  monitor_fixture_wait_trace (fixture, "is_alive", 8);
  ck_assert_uint_eq (monitor_fixture_count_trace (fixture, "terminate"), 0);
  monitor_fixture_give (fixture, CS_ORDER_UPDATE, ID_A,
                        "{'Name': <'res'>, 'Type': <'mock'>, 'Maintenance': <false>, 'Private': <{'Behaviour': <['is_alive=no']>}>}");
  cs_report_free (monitor_fixture_expect (fixture, CS_REPORT_FAILED, ID_A));
}
END_TEST

START_TEST (a_stopped_monitor_is_killed)
{
  g_autoptr(CsReport) report = NULL;
  guint monitor;

  fixture->limits.ping_timeout_ms = 300;
  monitor_fixture_start (fixture);
  monitor_fixture_run (fixture, ID_A, "", "exec sleep 1000", NULL);
  monitor_fixture_expect_online (fixture, ID_A);
  monitor = cs_monitor_pool_get_process (fixture->pool, ID_A);
  kill ((pid_t) monitor, SIGSTOP);
  report = monitor_fixture_expect (fixture, CS_REPORT_LOST, ID_A);
  ck_assert_ptr_nonnull (strstr (report->message, "did not respond"));
  ck_assert (!monitor_fixture_is_process (monitor));
  ck_assert_uint_eq (monitor_fixture_count_marked (ID_A), 0);
}
END_TEST

START_TEST (a_monitor_that_dies_too_often)
{
  g_autoptr(CsReport) report = NULL;

  fixture->limits.crash_limit = 2;
  monitor_fixture_start (fixture);
  for (guint i = 0; i < 3; i++)
    {
      monitor_fixture_online (fixture, ID_A, "online=crash");
      cs_report_free (monitor_fixture_expect (fixture, CS_REPORT_LOST, ID_A));
    }
  monitor_fixture_online (fixture, ID_A, "");
  report = monitor_fixture_expect_state (fixture, ID_A, CS_RESOURCE_FAILED);
  ck_assert_msg (strstr (report->message, "libmock-resource.so") != NULL, "%s", report->message);
}
END_TEST

static const struct
{
  const char *type;
  const char *problem;
} refused[] = {
  { "broken-abi", "ABI" },
  { "broken-size", "bytes" },
  { "broken-property-type", "(ii)" },
  { "broken-default", "default" },
  { "broken-property-name", "CamelCase" },
  { "broken-entry", "is missing one of" },
  { "broken-name", "another" },
  { "broken-null", "gave no reason" },
};

START_TEST (modules_that_are_refused)
{
  g_autofree char *config = g_strdup_printf ("{'Type': <'%s'>}", refused[_i].type);
  g_autofree char *text = g_strdup_printf ("Types=%s\nRunAs=root\n", refused[_i].type);
  g_autoptr(CsReport) report = NULL;
  const char *problem = "";

  monitor_fixture_add_type (fixture, "broken", "broken-resource", text);
  monitor_fixture_start (fixture);
  ck_assert (g_variant_lookup (monitor_fixture_get_type (fixture, refused[_i].type), "Problem", "&s", &problem));
  ck_assert_msg (strstr (problem, refused[_i].problem) != NULL, "%s", problem);
  monitor_fixture_give (fixture, CS_ORDER_ONLINE, ID_A, config);
  report = monitor_fixture_expect_state (fixture, ID_A, CS_RESOURCE_FAILED);
  ck_assert_int_eq (report->verdict, CS_VERDICT_NOT_ON_THIS_NODE);
  ck_assert_ptr_nonnull (strstr (report->message, refused[_i].problem));
}
END_TEST

static const struct
{
  const char *module;
  const char *type;
  const char *problem;
} unloadable[] = {
  { "no-symbol", "symbol-less", "cannot load the module" },
  { "broken-resource", "broken-crash", "signal 11 while listing" },
  { "broken-resource", "broken-hang", "startup timed out" },
};

START_TEST (modules_that_cannot_be_loaded)
{
  g_autofree char *text = g_strdup_printf ("Types=%s\nRunAs=root\n", unloadable[_i].type);
  const char *problem = "";

  fixture->limits.start_timeout_ms = 1000;
  monitor_fixture_add_type (fixture, "bad", unloadable[_i].module, text);
  monitor_fixture_start (fixture);
  ck_assert (g_variant_lookup (monitor_fixture_get_type (fixture, unloadable[_i].type), "Problem", "&s", &problem));
  ck_assert_msg (strstr (problem, unloadable[_i].problem) != NULL, "%s", problem);
  monitor_fixture_online (fixture, ID_A, "");
  monitor_fixture_expect_online (fixture, ID_A);
}
END_TEST

static gboolean
is_mock_usable (gpointer data)
{
  GVariant *type = monitor_fixture_get_type (fixture, "mock");

  return type != NULL && !g_variant_lookup (type, "Problem", "&s", NULL);
}

/* As when systemd refuses, because polkit reads its rules just then. */
START_TEST (a_monitor_that_cannot_be_started_at_first)
{
  g_autofree char *program = g_build_filename (fixture->dir, "monitor", NULL);
  g_autofree char *real = g_strdup (g_getenv ("MONITOR_PROGRAM"));
  const char *problem = "";

  g_setenv ("MONITOR_PROGRAM", program, TRUE);
  fixture->limits.again_ms = 50;
  monitor_fixture_start (fixture);
  ck_assert (g_variant_lookup (monitor_fixture_get_type (fixture, "mock"), "Problem", "&s", &problem));
  ck_assert_msg (strstr (problem, "retrying automatically") != NULL, "%s", problem);
  ck_assert_int_eq (symlink (real, program), 0);
  monitor_fixture_wait (is_mock_usable, NULL, "the type to be usable");
  monitor_fixture_online (fixture, ID_A, "");
  monitor_fixture_expect_online (fixture, ID_A);
}
END_TEST

int
main (void)
{
  Suite *suite = suite_create ("monitor-faults");
  TCase *tcase = tcase_create ("faults");
  SRunner *runner = srunner_create (suite);
  int n_failed;

  tcase_set_timeout (tcase, 60);
  tcase_add_checked_fixture (tcase, setup, teardown);
  tcase_add_loop_test (tcase, a_crash_is_blamed_and_isolated, 0, G_N_ELEMENTS (deadly));
  tcase_add_loop_test (tcase, a_crash_while_stopping_leaves_nothing, 0, G_N_ELEMENTS (deadly_stops));
  tcase_add_test (tcase, a_crash_in_terminate_or_close);
  tcase_add_loop_test (tcase, a_hang_is_a_deadlock, 0, G_N_ELEMENTS (hanging));
  tcase_add_loop_test (tcase, a_hang_while_stopping, 0, G_N_ELEMENTS (hanging_stops));
  tcase_add_test (tcase, stuck_calls_block_nobody);
  tcase_add_loop_test (tcase, pending_without_progress_fails, 0, G_N_ELEMENTS (stuck));
  tcase_add_loop_test (tcase, pending_with_progress_goes_on, 0, G_N_ELEMENTS (endless));
  tcase_add_test (tcase, offline_cancels_a_pending_online);
  tcase_add_loop_test (tcase, a_check_that_fails, 0, G_N_ELEMENTS (dead));
  tcase_add_test (tcase, checks_go_on_beside_one_that_hangs);
  tcase_add_test (tcase, a_suspicion_that_is_wrong);
  tcase_add_test (tcase, a_death_is_noticed_by_event);
  tcase_add_test (tcase, maintenance_only_notes);
  tcase_add_test (tcase, a_stopped_monitor_is_killed);
  tcase_add_test (tcase, a_monitor_that_dies_too_often);
  tcase_add_loop_test (tcase, modules_that_are_refused, 0, G_N_ELEMENTS (refused));
  tcase_add_loop_test (tcase, modules_that_cannot_be_loaded, 0, G_N_ELEMENTS (unloadable));
  tcase_add_test (tcase, a_monitor_that_cannot_be_started_at_first);
  suite_add_tcase (suite, tcase);
  srunner_run_all (runner, CK_NORMAL);
  n_failed = srunner_ntests_failed (runner);
  srunner_free (runner);
  return n_failed == 0 ? EXIT_SUCCESS : EXIT_FAILURE;
}
