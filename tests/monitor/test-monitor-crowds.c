/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <check.h>
#include <signal.h>

#include "cs-monitor-wire.h"
#include "monitor-fixture.h"

/* Many starts and probes at once in a real monitor, with the module mock-roles.c. */

#define ORDINARY ", 'Priority': <uint32 2000>"
#define N_HUNG 300
#define N_PROBES 40

static MonitorFixture *fixture;

/* Has its own role file, so that it is never found running. */
static guint64
give (CsOrderKind kind, const char *id, const char *fault, const char *more)
{
  g_autofree char *config =
    g_strdup_printf ("{'Name': <'db'>, 'Type': <'roles'>, 'Private': <{'Trace': <'%s%s'>, 'Fault': <'%s'>}>%s}",
                     fixture->trace, g_str_equal (id, ID_A) ? ".a" : "", fault, more);

  return monitor_fixture_give (fixture, kind, id, config);
}

/* ID_A keeps the monitor attached, so that its protocol is known. */
static void
setup (void)
{
  fixture = monitor_fixture_new_without_mock ();
  monitor_fixture_add_type (fixture, "roles", "mock-roles", "Types=roles\nRunAs=root\n");
  monitor_fixture_start (fixture);
  give (CS_ORDER_ONLINE, ID_A, "", ORDINARY);
  monitor_fixture_expect_online (fixture, ID_A);
}

static void
teardown (void)
{
  monitor_fixture_free (fixture);
}

static char *
make_id (guint number)
{
  return g_strdup_printf ("%04x%s", number, ID_A + 4);
}

static void
release_calls (void)
{
  g_autofree char *path = g_strconcat (fixture->trace, ".go", NULL);

  ck_assert (g_file_set_contents (path, "", -1, NULL));
}

static void
expect_probed (const char *id, guint64 run, CsProbeResult result, const char *message)
{
  g_autoptr (CsReport) report = monitor_fixture_expect (fixture, CS_REPORT_PROBED, id);

  ck_assert_uint_eq (report->run, run);
  ck_assert_int_eq (report->probe, result);
  if (message != NULL)
    ck_assert_msg (strstr (report->message, message) != NULL, "%s", report->message);
}

/* Hung starts get their threads at 200 a second, so the last start waits for longer than its timeout. */
START_TEST (hung_starts_hold_up_nothing)
{
  for (guint i = 0; i < N_HUNG; i++)
    {
      g_autofree char *id = make_id (i);

      give (CS_ORDER_ONLINE, id, "online-deadlocks", ORDINARY);
    }
  give (CS_ORDER_ONLINE, ID_B, "", ORDINARY ", 'PendingTimeoutMs': <uint32 1000>");
  expect_probed (ID_A, give (CS_ORDER_PROBE, ID_A, "", ", 'HealthCheck': <true>"), CS_PROBE_MANAGED, NULL);
  give (CS_ORDER_OFFLINE, ID_A, "", "");
  cs_report_free (monitor_fixture_expect_state (fixture, ID_A, CS_RESOURCE_OFFLINE));
  monitor_fixture_expect_online (fixture, ID_B);
  monitor_fixture_wait_trace (fixture, "online", N_HUNG + 1);
  monitor_fixture_give (fixture, CS_ORDER_TERMINATE, ID_B, NULL);
  cs_report_free (monitor_fixture_expect_state (fixture, ID_B, CS_RESOURCE_OFFLINE));
}
END_TEST

/* The first probes of the batch hang, on more threads than quick calls share. */
START_TEST (hung_probes_delay_no_other_answer)
{
  guint64 first = fixture->run + 1;

  for (guint i = 0; i < N_PROBES; i++)
    {
      g_autofree char *id = make_id (i);

      give (CS_ORDER_PROBE, id, i < 6 ? "probe-hangs" : "", "");
    }
  for (guint i = N_PROBES; i-- > 0;)
    {
      g_autofree char *id = make_id (i);

      if (i == 5)
        release_calls ();
      expect_probed (id, first + i, CS_PROBE_STOPPED, NULL);
    }
}
END_TEST

/* A separate monitor starts for the probe. Its protocol is not known yet, so it gets the control call of version 2. */
static const char *const wires[] = { "", ", 'SeparateMonitor': <true>" };

START_TEST (both_wires_give_the_same_answers)
{
  g_autofree char *impatient = g_strconcat (wires[_i], ", 'DeadlockTimeoutMs': <uint32 300>", NULL);
  g_autofree char *slow_id = make_id (0), *fatal_id = make_id (1);

  expect_probed (ID_B, give (CS_ORDER_PROBE, ID_B, "", wires[_i]), CS_PROBE_STOPPED, NULL);
  expect_probed (fatal_id, give (CS_ORDER_PROBE, fatal_id, "probe-exits", wires[_i]), CS_PROBE_UNKNOWN, NULL);
  expect_probed (slow_id, give (CS_ORDER_PROBE, slow_id, "probe-hangs", impatient), CS_PROBE_UNKNOWN, NULL);
}
END_TEST

START_TEST (an_unanswered_probe_is_unknown)
{
  ck_assert_int_eq (kill ((pid_t) cs_monitor_pool_get_process (fixture->pool, ID_A), SIGSTOP), 0);
  expect_probed (ID_B, give (CS_ORDER_PROBE, ID_B, "", ", 'DeadlockTimeoutMs': <uint32 50>"), CS_PROBE_UNKNOWN,
                 "did not respond in time");
}
END_TEST

/* Both probes have the same number on the wire, and only the first one reads the role file. */
START_TEST (an_answer_for_the_previous_service_is_dropped)
{
  g_autofree char *role = g_strconcat (fixture->trace, ".role", NULL);
  guint64 run;

  ck_assert (g_file_set_contents (role, "replica", -1, NULL));
  give (CS_ORDER_PROBE, ID_B, "probe-hangs", "");
  monitor_fixture_wait_trace (fixture, "probe", 1);
  monitor_fixture_drop_pool (fixture);
  monitor_fixture_start (fixture);
  run = monitor_fixture_give (fixture, CS_ORDER_PROBE, ID_B,
                              "{'Name': <'db'>, 'Type': <'roles'>, 'Private': <{'Trace': <'/nonexistent'>}>}");
  release_calls ();
  expect_probed (ID_B, run, CS_PROBE_STOPPED, NULL);
}
END_TEST

/* Entries of the signal Probed, as version 5 sends them. */
static const struct
{
  const char *wire;
  CsProbeResult result;
  CsRole role;
} answers[] = {
  { "('00000000000000ab', 7, 2, 2, 'process 5')", CS_PROBE_RUNNING, CS_ROLE_PRIMARY },
  { "('00000000000000ab', 7, 0, 2, '')", CS_PROBE_UNKNOWN, CS_ROLE_NONE },
  { "('00000000000000ab', 7, 99, 2, '')", CS_PROBE_UNKNOWN, CS_ROLE_NONE },
};

START_TEST (answers_of_version_5_are_read)
{
  g_autoptr (GVariant) wire = g_variant_parse (G_VARIANT_TYPE ("(stuus)"), answers[_i].wire, NULL, NULL, NULL);
  g_autoptr (CsReport) report = cs_report_from_wire (wire, NULL);

  ck_assert_int_eq (report->kind, CS_REPORT_PROBED);
  ck_assert_str_eq (report->resource_id, "00000000000000ab");
  ck_assert_uint_eq (report->run, 7);
  ck_assert_int_eq (report->probe, answers[_i].result);
  ck_assert_int_eq (report->role, answers[_i].role);
}
END_TEST

int
main (void)
{
  Suite *suite = suite_create ("monitor-crowds");
  TCase *tests = tcase_create ("monitor"), *wire = tcase_create ("wire");
  SRunner *runner = srunner_create (suite);
  int n_failed;

  tcase_set_timeout (tests, 60);
  tcase_add_checked_fixture (tests, setup, teardown);
  tcase_add_test (tests, hung_starts_hold_up_nothing);
  tcase_add_test (tests, hung_probes_delay_no_other_answer);
  tcase_add_loop_test (tests, both_wires_give_the_same_answers, 0, G_N_ELEMENTS (wires));
  tcase_add_test (tests, an_unanswered_probe_is_unknown);
  tcase_add_test (tests, an_answer_for_the_previous_service_is_dropped);
  suite_add_tcase (suite, tests);
  tcase_add_loop_test (wire, answers_of_version_5_are_read, 0, G_N_ELEMENTS (answers));
  suite_add_tcase (suite, wire);
  srunner_run_all (runner, CK_ENV);
  n_failed = srunner_ntests_failed (runner);
  srunner_free (runner);
  return n_failed == 0 ? 0 : 1;
}
