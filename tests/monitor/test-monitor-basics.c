/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <check.h>
#include <signal.h>
#include <stdlib.h>

#include "cluster-error.h"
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

START_TEST (types_are_described)
{
  g_autoptr(GVariant) properties = NULL;
  GVariant *description;
  const char *text;
  guint number;

  monitor_fixture_start (fixture);
  description = monitor_fixture_get_type (fixture, "mock");
  ck_assert (!g_variant_lookup (description, "Problem", "&s", &text));
  ck_assert (g_variant_lookup (description, "DisplayName", "&s", &text));
  ck_assert_str_eq (text, "Mock");
  ck_assert (g_variant_lookup (description, "Module", "&s", &text));
  ck_assert_str_eq (text, "libmock-resource.so");
  ck_assert (g_variant_lookup (description, "Class", "&s", &text));
  ck_assert_str_eq (text, "network");
  ck_assert (g_variant_lookup (description, "RunAs", "&s", &text));
  ck_assert_str_eq (text, "root");
  ck_assert (g_variant_lookup (description, "DeadlockTimeoutMs", "u", &number));
  ck_assert_uint_eq (number, 300000);
  properties = g_variant_lookup_value (description, "Properties", G_VARIANT_TYPE ("a(ssvxxssus)"));
  ck_assert_ptr_nonnull (properties);
  ck_assert_uint_eq (g_variant_n_children (properties), 6);
  ck_assert_ptr_nonnull (monitor_fixture_get_type (fixture, "mock-second"));
}
END_TEST

static gboolean
has_no_monitor (gpointer data)
{
  return monitor_fixture_count_monitors (data) == 0;
}

static gboolean
knows_roles (gpointer data)
{
  GPtrArray *types = ((MonitorFixture *) data)->types;
  const char *name;

  return g_variant_lookup (types->pdata[types->len - 1], "Name", "&s", &name) && g_str_equal (name, "roles");
}

START_TEST (a_new_module_is_found)
{
  monitor_fixture_start (fixture);
  monitor_fixture_add_type (fixture, "roles", "mock-roles", "Types=roles\nRunAs=root\n");
  monitor_fixture_wait (knows_roles, fixture, "the new type");
  ck_assert (!g_variant_lookup (monitor_fixture_get_type (fixture, "roles"), "Problem", "&s", NULL));
}
END_TEST

START_TEST (descriptions_are_cached_and_idle_monitors_leave)
{
  monitor_fixture_start (fixture);
  monitor_fixture_wait (has_no_monitor, fixture, "the idle monitor to leave");
  monitor_fixture_drop_pool (fixture);
  g_ptr_array_set_size (fixture->types, 0);
  monitor_fixture_start (fixture);
  ck_assert_uint_eq (monitor_fixture_count_monitors (fixture), 0);
  ck_assert_ptr_nonnull (monitor_fixture_get_type (fixture, "mock"));
}
END_TEST

START_TEST (online_and_offline)
{
  g_autoptr(CsReport) report = NULL;
  g_autoptr(CsReport) stopped = NULL;
  guint64 run;

  monitor_fixture_start (fixture);
  run = monitor_fixture_online (fixture, ID_A, "");
  report = monitor_fixture_expect_state (fixture, ID_A, CS_RESOURCE_ONLINE);
  ck_assert_uint_eq (report->run, run);
  ck_assert_uint_ne (report->process, 0);
  ck_assert_uint_eq (report->process, cs_monitor_pool_get_process (fixture->pool, ID_A));
  run = monitor_fixture_give (fixture, CS_ORDER_OFFLINE, ID_A, NULL);
  stopped = monitor_fixture_expect_state (fixture, ID_A, CS_RESOURCE_OFFLINE);
  ck_assert_uint_eq (stopped->run, run);
  ck_assert_ptr_null (stopped->message);
  ck_assert_uint_eq (monitor_fixture_count_trace (fixture, "open"), 1);
  ck_assert_uint_eq (monitor_fixture_count_trace (fixture, "offline"), 1);
  monitor_fixture_give (fixture, CS_ORDER_CLOSE, ID_A, NULL);
  monitor_fixture_wait_trace (fixture, "close", 1);
}
END_TEST

START_TEST (stopping_what_was_never_started)
{
  monitor_fixture_start (fixture);
  monitor_fixture_give (fixture, CS_ORDER_OFFLINE, ID_A, NULL);
  cs_report_free (monitor_fixture_expect_state (fixture, ID_A, CS_RESOURCE_OFFLINE));
  monitor_fixture_give (fixture, CS_ORDER_TERMINATE, ID_A, NULL);
  cs_report_free (monitor_fixture_expect_state (fixture, ID_A, CS_RESOURCE_OFFLINE));
  monitor_fixture_give (fixture, CS_ORDER_CANCEL, ID_A, NULL);
  monitor_fixture_give (fixture, CS_ORDER_CLOSE, ID_A, NULL);
}
END_TEST

/* It says that it has started, and has not; no interval is over within the hour. */
static void
start_liar (const char *id,
            const char *type)
{
  g_autofree char *config = g_strdup_printf ("{'Name': <'liar'>, 'Type': <'%s'>, 'LooksAlivePollIntervalMs': <uint32 36000000>, 'IsAlivePollIntervalMs': <uint32 36000000>,"
                                             " 'Private': <{'Behaviour': <['is_alive=no']>, 'Trace': <'%s'>}>}", type, fixture->trace);

  monitor_fixture_give (fixture, CS_ORDER_ONLINE, id, config);
  monitor_fixture_expect_online (fixture, id);
}

START_TEST (a_start_is_confirmed_where_the_type_asks_for_it)
{
  g_autoptr(CsReport) failed = NULL;

  monitor_fixture_start (fixture);
  start_liar (ID_A, "mock");
  start_liar (ID_B, "mock-second");
  failed = monitor_fixture_expect (fixture, CS_REPORT_FAILED, ID_B);
  ck_assert_ptr_nonnull (strstr (failed->message, "it is dead"));
  ck_assert_uint_eq (monitor_fixture_count_trace (fixture, "is_alive"), 1);
}
END_TEST

START_TEST (pending_reports_checkpoints)
{
  g_autoptr(CsReport) pending = NULL;
  g_autoptr(CsReport) first = NULL;
  g_autoptr(CsReport) second = NULL;

  monitor_fixture_start (fixture);
  monitor_fixture_online (fixture, ID_A, "online=pending");
  pending = monitor_fixture_expect_state (fixture, ID_A, CS_RESOURCE_ONLINE_PENDING);
  first = monitor_fixture_expect (fixture, CS_REPORT_CHECKPOINT, ID_A);
  second = monitor_fixture_expect (fixture, CS_REPORT_CHECKPOINT, ID_A);
  ck_assert_uint_gt (second->checkpoint, first->checkpoint);
  ck_assert_ptr_nonnull (strstr (second->message, "step"));
  monitor_fixture_expect_online (fixture, ID_A);
}
END_TEST

static const struct
{
  const char *behaviour;
  CsVerdict verdict;
  const char *message;
} failures[] = {
  { "online=fail", CS_VERDICT_NONE, "no luck today" },
  { "online=this-node", CS_VERDICT_NOT_ON_THIS_NODE, "impossible" },
  { "online=any-node", CS_VERDICT_NOT_ON_ANY_NODE, "impossible" },
  { "online=rubbish", CS_VERDICT_NONE, "4711" },
  { "online=silent", CS_VERDICT_NONE, "without an error message" },
  { "open=fail", CS_VERDICT_NONE, "will not open" },
  { "open=rubbish", CS_VERDICT_NONE, "without an error message" },
  { "online=pending-fail", CS_VERDICT_NONE, "pending went wrong" },
  { "online=pending-rubbish", CS_VERDICT_NONE, "99" },
};

START_TEST (failures_to_come_online)
{
  g_autoptr(CsReport) report = NULL;
  gboolean is_open = !g_str_has_prefix (failures[_i].behaviour, "open");

  monitor_fixture_start (fixture);
  monitor_fixture_online (fixture, ID_A, failures[_i].behaviour);
  report = monitor_fixture_expect_state (fixture, ID_A, CS_RESOURCE_FAILED);
  ck_assert_int_eq (report->verdict, failures[_i].verdict);
  ck_assert_msg (strstr (report->message, failures[_i].message) != NULL, "%s", report->message);
  ck_assert_uint_eq (monitor_fixture_count_trace (fixture, "terminate"), is_open ? 1 : 0);
}
END_TEST

START_TEST (required_properties)
{
  g_autoptr(CsReport) report = NULL;

  monitor_fixture_start (fixture);
  monitor_fixture_give (fixture, CS_ORDER_ONLINE, ID_A, "{'Type': <'mock'>, 'Private': <{'Needed': <''>}>}");
  report = monitor_fixture_expect_state (fixture, ID_A, CS_RESOURCE_FAILED);
  ck_assert_int_eq (report->verdict, CS_VERDICT_NOT_ON_ANY_NODE);
  ck_assert_ptr_nonnull (strstr (report->message, "Needed"));
}
END_TEST

START_TEST (unknown_type)
{
  g_autoptr(CsReport) report = NULL;

  monitor_fixture_start (fixture);
  monitor_fixture_give (fixture, CS_ORDER_ONLINE, ID_A, "{'Type': <'no-such'>}");
  report = monitor_fixture_expect_state (fixture, ID_A, CS_RESOURCE_FAILED);
  ck_assert_int_eq (report->verdict, CS_VERDICT_NOT_ON_THIS_NODE);
  ck_assert_ptr_nonnull (strstr (report->message, "no-such"));
}
END_TEST

static const char *const ungraceful[] = { "offline=fail", "offline=rubbish" };

START_TEST (ungraceful_stops_end_offline)
{
  g_autoptr(CsReport) report = NULL;

  monitor_fixture_start (fixture);
  monitor_fixture_run (fixture, ID_A, ungraceful[_i], "exec sleep 1000", NULL);
  monitor_fixture_expect_online (fixture, ID_A);
  monitor_fixture_give (fixture, CS_ORDER_OFFLINE, ID_A, NULL);
  report = monitor_fixture_expect_state (fixture, ID_A, CS_RESOURCE_OFFLINE);
  ck_assert_ptr_nonnull (strstr (report->message, "terminated"));
  ck_assert_uint_eq (monitor_fixture_count_marked (ID_A), 0);
}
END_TEST

/* The module says it is stopped and leaves its processes: they are ended all the same. */
START_TEST (a_lie_about_offline)
{
  monitor_fixture_start (fixture);
  monitor_fixture_run (fixture, ID_A, "offline=lie", "sleep 1000 & sleep 1000", NULL);
  monitor_fixture_expect_online (fixture, ID_A);
  monitor_fixture_wait_marked (ID_A, 2);
  monitor_fixture_give (fixture, CS_ORDER_OFFLINE, ID_A, NULL);
  cs_report_free (monitor_fixture_expect_state (fixture, ID_A, CS_RESOURCE_OFFLINE));
  ck_assert_uint_eq (monitor_fixture_count_marked (ID_A), 0);
}
END_TEST

START_TEST (status_and_quorum)
{
  g_autoptr(GVariant) lost = NULL;
  g_autoptr(GVariant) forgotten = NULL;
  g_autoptr(CsReport) online = NULL;
  g_autoptr(CsReport) changed = NULL;

  monitor_fixture_start (fixture);
  monitor_fixture_online (fixture, ID_A, "");
  online = monitor_fixture_expect_state (fixture, ID_A, CS_RESOURCE_ONLINE);
  ck_assert_str_eq (online->message, "Count: 7");
  lost = monitor_fixture_control (fixture, "mock", ID_A, "quorum-lost", 5000, NULL);
  ck_assert_ptr_nonnull (lost);
  ck_assert_str_eq (fixture->quorum_message, "the disk is gone");
  forgotten = monitor_fixture_control (fixture, "mock", ID_A, "forget-count", 5000, NULL);
  ck_assert_ptr_nonnull (forgotten);
  changed = monitor_fixture_expect (fixture, CS_REPORT_CHECKPOINT, ID_A);
  ck_assert_int_eq (changed->state, CS_RESOURCE_ONLINE);
  ck_assert_ptr_null (changed->message);
}
END_TEST

START_TEST (controls)
{
  g_autoptr(GVariant) choices = NULL;
  g_autoptr(GVariant) offline = NULL;
  g_autoptr(GVariant) online = NULL;
  g_autoptr(GError) unknown = NULL;
  g_autoptr(GError) failed = NULL;
  g_autoptr(GError) rubbish = NULL;
  const char *text;

  monitor_fixture_start (fixture);
  choices = monitor_fixture_control (fixture, "mock-second", NULL, "choices", 5000, NULL);
  ck_assert (g_variant_lookup (choices, "type", "&s", &text));
  ck_assert_str_eq (text, "mock-second");
  offline = monitor_fixture_control (fixture, "mock", ID_A, "check", 5000, NULL);
  ck_assert (g_variant_lookup (offline, "name", "&s", &text));
  ck_assert_str_eq (text, "offline one");
  ck_assert_ptr_null (monitor_fixture_control (fixture, "mock", NULL, "no-verb", 5000, &unknown));
  ck_assert (g_error_matches (unknown, CLUSTER_ERROR, CLUSTER_ERROR_UNSUPPORTED));
  ck_assert_ptr_null (monitor_fixture_control (fixture, "mock", NULL, "fail", 5000, &failed));
  ck_assert (g_error_matches (failed, CLUSTER_ERROR, CLUSTER_ERROR_MODULE_FAILED));
  ck_assert_ptr_nonnull (strstr (failed->message, "no choices"));
  monitor_fixture_online (fixture, ID_A, "resource_control=rubbish");
  monitor_fixture_expect_online (fixture, ID_A);
  ck_assert_ptr_null (monitor_fixture_control (fixture, "mock", ID_A, "check", 5000, &rubbish));
  ck_assert (g_error_matches (rubbish, CLUSTER_ERROR, CLUSTER_ERROR_MODULE_FAILED));
  monitor_fixture_online (fixture, ID_B, "");
  monitor_fixture_expect_online (fixture, ID_B);
  online = monitor_fixture_control (fixture, "mock", ID_B, "check", 5000, NULL);
  ck_assert (g_variant_lookup (online, "name", "&s", &text));
  ck_assert (g_str_has_prefix (text, "res-") && g_str_has_suffix (text, ID_B));
}
END_TEST

START_TEST (a_control_that_hangs_is_given_up)
{
  g_autoptr(GError) error = NULL;

  monitor_fixture_start (fixture);
  ck_assert_ptr_null (monitor_fixture_control (fixture, "mock", NULL, "hang", 300, &error));
  ck_assert (g_error_matches (error, CLUSTER_ERROR, CLUSTER_ERROR_TIMED_OUT));
  monitor_fixture_online (fixture, ID_A, "");
  monitor_fixture_expect_online (fixture, ID_A);
}
END_TEST

START_TEST (a_control_that_crashes_fails)
{
  g_autoptr(GError) error = NULL;

  monitor_fixture_start (fixture);
  ck_assert_ptr_null (monitor_fixture_control (fixture, "mock", NULL, "crash", 5000, &error));
  ck_assert (g_error_matches (error, CLUSTER_ERROR, CLUSTER_ERROR_MODULE_FAILED));
}
END_TEST

int
main (void)
{
  Suite *suite = suite_create ("monitor-basics");
  TCase *tcase = tcase_create ("basics");
  SRunner *runner = srunner_create (suite);
  int n_failed;

  tcase_set_timeout (tcase, 60);
  tcase_add_checked_fixture (tcase, setup, teardown);
  tcase_add_test (tcase, types_are_described);
  tcase_add_test (tcase, a_new_module_is_found);
  tcase_add_test (tcase, descriptions_are_cached_and_idle_monitors_leave);
  tcase_add_test (tcase, online_and_offline);
  tcase_add_test (tcase, stopping_what_was_never_started);
  tcase_add_test (tcase, a_start_is_confirmed_where_the_type_asks_for_it);
  tcase_add_test (tcase, pending_reports_checkpoints);
  tcase_add_loop_test (tcase, failures_to_come_online, 0, G_N_ELEMENTS (failures));
  tcase_add_test (tcase, required_properties);
  tcase_add_test (tcase, unknown_type);
  tcase_add_loop_test (tcase, ungraceful_stops_end_offline, 0, G_N_ELEMENTS (ungraceful));
  tcase_add_test (tcase, a_lie_about_offline);
  tcase_add_test (tcase, status_and_quorum);
  tcase_add_test (tcase, controls);
  tcase_add_test (tcase, a_control_that_hangs_is_given_up);
  tcase_add_test (tcase, a_control_that_crashes_fails);
  suite_add_tcase (suite, tcase);
  srunner_run_all (runner, CK_NORMAL);
  n_failed = srunner_ntests_failed (runner);
  srunner_free (runner);
  return n_failed == 0 ? EXIT_SUCCESS : EXIT_FAILURE;
}
