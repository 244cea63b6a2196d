/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <check.h>
#include <stdlib.h>

#include "monitor-fixture.h"

/* Promotion, demotion and notifications in a real monitor, with the module mock-roles.c. */

#define CLONE ", 'Clone': <{'MaxInstances': <uint32 3>, 'MaxPrimaries': <uint32 1>}>"
#define IMPATIENT ", 'PendingTimeoutMs': <uint32 1000>"
#define NOTIFICATION(phase)                                                                                            \
  "{'Phase': <'" phase "'>, 'Action': <'promote'>,"                                                                    \
  " 'Clone': <{'MaxInstances': <uint32 3>, 'MaxPrimaries': <uint32 1>, 'Promoting': <['n2']>}>}"

static MonitorFixture *fixture;

static void
setup (void)
{
  fixture = monitor_fixture_new_without_mock ();
  monitor_fixture_add_type (fixture, "roles", "mock-roles", "Types=roles\nRunAs=root\n");
  monitor_fixture_start (fixture);
}

static void
teardown (void)
{
  monitor_fixture_free (fixture);
}

static void
give (CsOrderKind kind, const char *fault, const char *more)
{
  g_autofree char *config = g_strdup_printf (
    "{'Name': <'db'>, 'Type': <'roles'>, 'Node': <'n1'>, 'Private': <{'Trace': <'%s'>, 'Fault': <'%s'>}>%s}",
    fixture->trace, fault, more);

  monitor_fixture_give (fixture, kind, ID_A, config);
}

static void
expect_online_as (CsRole role)
{
  g_autoptr (CsReport) report = monitor_fixture_expect_state (fixture, ID_A, CS_RESOURCE_ONLINE);

  ck_assert_int_eq (report->role, role);
  ck_assert_int_eq (report->wants_notify, role != CS_ROLE_NONE);
}

/* Starts with the default timeout, so that a slow machine cannot fail the start. */
static void
start (const char *fault, const char *more)
{
  give (CS_ORDER_ONLINE, fault, CLONE);
  expect_online_as (CS_ROLE_REPLICA);
  give (CS_ORDER_UPDATE, fault, more);
}

/* @problem: (nullable): part of the message, if the order must fail */
static void
expect_answer (guint64 run, CsRole role, const char *problem)
{
  g_autoptr (CsReport) report = monitor_fixture_expect (fixture, CS_REPORT_ANSWERED, ID_A);

  ck_assert_uint_eq (report->run, run);
  ck_assert_msg (report->succeeded == (problem == NULL), "%s", report->message != NULL ? report->message : "success");
  ck_assert_int_eq (report->role, role);
  if (problem != NULL)
    ck_assert_msg (strstr (report->message, problem) != NULL, "%s", report->message);
}

static void
order (CsOrderKind kind, CsRole role, const char *problem)
{
  expect_answer (monitor_fixture_give (fixture, kind, ID_A, kind == CS_ORDER_NOTIFY ? NOTIFICATION ("pre") : NULL),
                 role, problem);
}

static void
expect_down (CsResourceState state, const char *why)
{
  g_autoptr (CsReport) report = monitor_fixture_expect_state (fixture, ID_A, state);

  if (why != NULL)
    ck_assert_msg (strstr (report->message, why) != NULL, "%s", report->message);
}

static void
write_file (const char *suffix, const char *text)
{
  g_autofree char *path = g_strconcat (fixture->trace, suffix, NULL);

  ck_assert (g_file_set_contents (path, text, -1, NULL));
}

static void
assert_trace (const char *expected)
{
  g_autofree char *text = NULL;
  g_autoptr (GString) calls = NULL;

  ck_assert (g_file_get_contents (fixture->trace, &text, NULL, NULL));
  calls = g_string_new (text);
  g_string_replace (calls, "is_alive\n", "", 0);
  g_string_replace (calls, "\n", ";", 0);
  ck_assert_str_eq (calls->str, expected);
}

static void
restart_clusterd (CsRole role)
{
  g_autoptr (CsReport) report = NULL;

  monitor_fixture_drop_pool (fixture);
  monitor_fixture_start (fixture);
  report = monitor_fixture_expect (fixture, CS_REPORT_ATTACHED, ID_A);
  ck_assert_int_eq (report->state, CS_RESOURCE_ONLINE);
  ck_assert_int_eq (report->role, role);
  ck_assert (report->wants_notify);
}

START_TEST (orders_run_in_sequence_and_only_once)
{
  gboolean can_promote = FALSE;
  guint64 first;

  g_variant_lookup (monitor_fixture_get_type (fixture, "roles"), "CanPromote", "b", &can_promote);
  ck_assert (can_promote);
  start ("", CLONE);
  order (CS_ORDER_DEMOTE, CS_ROLE_REPLICA, NULL);
  first = monitor_fixture_give (fixture, CS_ORDER_NOTIFY, ID_A, NOTIFICATION ("pre"));
  monitor_fixture_give (fixture, CS_ORDER_PROMOTE, ID_A, NULL);
  monitor_fixture_give (fixture, CS_ORDER_PROMOTE, ID_A, NULL);
  monitor_fixture_give (fixture, CS_ORDER_NOTIFY, ID_A, NOTIFICATION ("post"));
  for (guint i = 0; i < 4; i++)
    expect_answer (first + i, i == 0 ? CS_ROLE_REPLICA : CS_ROLE_PRIMARY, NULL);
  monitor_fixture_wait_trace (fixture, "is_alive", 1);
  order (CS_ORDER_DEMOTE, CS_ROLE_REPLICA, NULL);
  assert_trace ("online;pre-promote n2;notify;promote;post-promote n2;notify;demote;");
}
END_TEST

START_TEST (offline_demotes_first)
{
  start ("", CLONE);
  order (CS_ORDER_PROMOTE, CS_ROLE_PRIMARY, NULL);
  monitor_fixture_give (fixture, CS_ORDER_OFFLINE, ID_A, NULL);
  expect_down (CS_RESOURCE_OFFLINE, NULL);
  assert_trace ("online;promote;demote;offline;");
  order (CS_ORDER_PROMOTE, CS_ROLE_NONE, "not online");
}
END_TEST

START_TEST (a_plain_resource_has_no_role)
{
  order (CS_ORDER_PROMOTE, CS_ROLE_NONE, "not online");
  give (CS_ORDER_ONLINE, "", "");
  expect_online_as (CS_ROLE_NONE);
  order (CS_ORDER_PROMOTE, CS_ROLE_NONE, "not promotable");
  assert_trace ("online;");
}
END_TEST

START_TEST (a_long_start_does_not_hold_up_a_notification)
{
  give (CS_ORDER_ONLINE, "online-hangs", CLONE);
  monitor_fixture_wait_trace (fixture, "online", 1);
  order (CS_ORDER_NOTIFY, CS_ROLE_NONE, "not online");
}
END_TEST

START_TEST (a_start_as_primary_fails)
{
  give (CS_ORDER_ONLINE, "online-promotes", CLONE);
  expect_down (CS_RESOURCE_FAILED, "must start as a replica");
  assert_trace ("online;terminate;");
}
END_TEST

static const struct
{
  const char *fault;
  const char *config;
  CsOrderKind kind;
  const char *problem;
} faults[] = {
  { "promote-fails", CLONE, CS_ORDER_PROMOTE, "mock promote says no" },
  { "promote-fails", CLONE ", 'Maintenance': <true>", CS_ORDER_PROMOTE, "says no" },
  { "promote-hangs", CLONE IMPATIENT, CS_ORDER_PROMOTE, "no progress" },
  { "demote-fails", CLONE, CS_ORDER_DEMOTE, "mock demote says no" },
  { "demote-refuses", CLONE, CS_ORDER_DEMOTE, "says no" },
  { "demote-hangs", CLONE IMPATIENT, CS_ORDER_DEMOTE, "no progress" },
};

START_TEST (a_failed_change_terminates)
{
  start (faults[_i].fault, CLONE);
  if (faults[_i].kind == CS_ORDER_DEMOTE)
    order (CS_ORDER_PROMOTE, CS_ROLE_PRIMARY, NULL);
  give (CS_ORDER_UPDATE, faults[_i].fault, faults[_i].config);
  order (faults[_i].kind, CS_ROLE_UNKNOWN, faults[_i].problem);
  expect_down (CS_RESOURCE_FAILED, faults[_i].problem);
  ck_assert_uint_ge (monitor_fixture_count_trace (fixture, "terminate"), 1);
  start ("", CLONE);
  order (CS_ORDER_PROMOTE, CS_ROLE_PRIMARY, NULL);
}
END_TEST

START_TEST (a_refused_promotion_leaves_a_replica)
{
  start ("promote-refuses", CLONE);
  order (CS_ORDER_PROMOTE, CS_ROLE_REPLICA, "mock promote says no");
  order (CS_ORDER_NOTIFY, CS_ROLE_REPLICA, NULL);
}
END_TEST

START_TEST (a_failed_notification_is_harmless)
{
  const char *fault = _i == 0 ? "notify-fails" : "notify-hangs";

  start (fault, _i == 0 ? CLONE : CLONE IMPATIENT);
  order (CS_ORDER_NOTIFY, CS_ROLE_REPLICA, _i == 0 ? "mock notify says no" : "no progress");
  give (CS_ORDER_UPDATE, fault, CLONE);
  order (CS_ORDER_PROMOTE, CS_ROLE_PRIMARY, NULL);
}
END_TEST

START_TEST (progress_extends_the_timeout)
{
  guint64 run;

  start ("promote-works", CLONE ", 'PendingTimeoutMs': <uint32 4000>");
  run = monitor_fixture_give (fixture, CS_ORDER_PROMOTE, ID_A, NULL);
  monitor_fixture_wait_trace (fixture, "has waited long", 1);
  write_file (".go", "");
  expect_answer (run, CS_ROLE_PRIMARY, NULL);
}
END_TEST

START_TEST (terminate_answers_all_orders)
{
  guint64 first;

  start ("promote-hangs", CLONE);
  first = monitor_fixture_give (fixture, CS_ORDER_PROMOTE, ID_A, NULL);
  monitor_fixture_give (fixture, CS_ORDER_NOTIFY, ID_A, NOTIFICATION ("post"));
  monitor_fixture_wait_trace (fixture, "promote", 1);
  monitor_fixture_give (fixture, CS_ORDER_TERMINATE, ID_A, NULL);
  expect_answer (first, CS_ROLE_UNKNOWN, "being stopped");
  expect_answer (first + 1, CS_ROLE_UNKNOWN, "being stopped");
  expect_down (CS_RESOURCE_OFFLINE, NULL);
  assert_trace ("online;promote;terminate;terminate;");
}
END_TEST

START_TEST (a_dead_monitor_is_answered_for)
{
  guint64 run;

  start (_i == 0 ? "promote-exits" : "promote-deadlocks", CLONE ", 'DeadlockTimeoutMs': <uint32 500>");
  run = monitor_fixture_give (fixture, CS_ORDER_PROMOTE, ID_A, NULL);
  cs_report_free (monitor_fixture_expect (fixture, CS_REPORT_LOST, ID_A));
  expect_answer (run, CS_ROLE_UNKNOWN, "resource monitor");
}
END_TEST

START_TEST (a_check_finds_a_wrong_role)
{
  g_autoptr (CsReport) failed = NULL;

  start ("promote-hurries", _i == 0 ? CLONE ", 'IsAlivePollIntervalMs': <uint32 50>" : CLONE);
  if (_i == 1)
    order (CS_ORDER_PROMOTE, CS_ROLE_PRIMARY, NULL);
  monitor_fixture_wait_trace (fixture, "is_alive", 2);
  write_file (".role", _i == 0 ? "primary" : "replica");
  failed = monitor_fixture_expect (fixture, CS_REPORT_FAILED, ID_A);
  ck_assert_int_eq (failed->role, CS_ROLE_UNKNOWN);
  expect_down (CS_RESOURCE_FAILED, _i == 0 ? "has not promoted it" : "has lost the role");
}
END_TEST

START_TEST (a_check_during_a_hold_reports_the_other_role)
{
  start ("promote-hurries", CLONE ", 'IsAlivePollIntervalMs': <uint32 50>, 'AcceptRole': <true>");
  monitor_fixture_wait_trace (fixture, "is_alive", 2);
  write_file (".role", "primary");
  expect_online_as (CS_ROLE_PRIMARY);
  write_file (".role", "replica");
  expect_online_as (CS_ROLE_REPLICA);
}
END_TEST

START_TEST (the_role_survives_a_restart_of_clusterd)
{
  guint64 run;

  start ("promote-hangs", CLONE);
  restart_clusterd (CS_ROLE_REPLICA);
  monitor_fixture_give (fixture, CS_ORDER_PROMOTE, ID_A, NULL);
  monitor_fixture_give (fixture, CS_ORDER_DEMOTE, ID_A, NULL);
  monitor_fixture_wait_trace (fixture, "promote", 1);
  restart_clusterd (CS_ROLE_UNKNOWN);
  run = monitor_fixture_give (fixture, CS_ORDER_PROMOTE, ID_A, NULL);
  write_file (".go", "");
  expect_answer (run, CS_ROLE_PRIMARY, NULL);
  restart_clusterd (CS_ROLE_PRIMARY);
  ck_assert_uint_eq (monitor_fixture_count_trace (fixture, "promote"), 1);
  ck_assert_uint_eq (monitor_fixture_count_trace (fixture, "demote"), 0);
}
END_TEST

START_TEST (a_stray_primary_is_adopted_or_demoted)
{
  g_autoptr (CsReport) report = NULL;

  write_file (".role", "primary");
  give (CS_ORDER_PROBE, "", CLONE);
  report = monitor_fixture_expect (fixture, CS_REPORT_PROBED, ID_A);
  ck_assert_int_eq (report->probe, CS_PROBE_RUNNING);
  ck_assert_int_eq (report->role, CS_ROLE_PRIMARY);
  give (_i == 0 ? CS_ORDER_ONLINE : CS_ORDER_OFFLINE, "", CLONE ", 'Found': <true>");
  if (_i == 0)
    expect_online_as (CS_ROLE_PRIMARY);
  else
    expect_down (CS_RESOURCE_OFFLINE, NULL);
  assert_trace (_i == 0 ? "online;" : "demote;offline;");
}
END_TEST

START_TEST (a_probe_reports_a_missing_secret)
{
  g_autoptr (CsReport) report = NULL;

  give (CS_ORDER_PROBE, "secret:absent", CLONE);
  report = monitor_fixture_expect (fixture, CS_REPORT_PROBED, ID_A);
  ck_assert_int_eq (report->probe, CS_PROBE_STOPPED);
  ck_assert_ptr_nonnull (g_strrstr (report->message, "absent"));
}
END_TEST

int
main (void)
{
  Suite *suite = suite_create ("monitor-roles");
  TCase *tests = tcase_create ("roles");
  SRunner *runner = srunner_create (suite);
  int n_failed;

  tcase_set_timeout (tests, 60);
  tcase_add_checked_fixture (tests, setup, teardown);
  tcase_add_test (tests, orders_run_in_sequence_and_only_once);
  tcase_add_test (tests, offline_demotes_first);
  tcase_add_test (tests, a_plain_resource_has_no_role);
  tcase_add_test (tests, a_long_start_does_not_hold_up_a_notification);
  tcase_add_test (tests, a_start_as_primary_fails);
  tcase_add_loop_test (tests, a_failed_change_terminates, 0, G_N_ELEMENTS (faults));
  tcase_add_test (tests, a_refused_promotion_leaves_a_replica);
  tcase_add_loop_test (tests, a_failed_notification_is_harmless, 0, 2);
  tcase_add_test (tests, progress_extends_the_timeout);
  tcase_add_test (tests, terminate_answers_all_orders);
  tcase_add_loop_test (tests, a_dead_monitor_is_answered_for, 0, 2);
  tcase_add_loop_test (tests, a_check_finds_a_wrong_role, 0, 2);
  tcase_add_test (tests, a_check_during_a_hold_reports_the_other_role);
  tcase_add_test (tests, the_role_survives_a_restart_of_clusterd);
  tcase_add_loop_test (tests, a_stray_primary_is_adopted_or_demoted, 0, 2);
  tcase_add_test (tests, a_probe_reports_a_missing_secret);
  suite_add_tcase (suite, tests);
  srunner_run_all (runner, CK_NORMAL);
  n_failed = srunner_ntests_failed (runner);
  srunner_free (runner);
  return n_failed == 0 ? EXIT_SUCCESS : EXIT_FAILURE;
}
