/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <check.h>
#include <gio/gio.h>
#include <glib/gstdio.h>
#include <signal.h>
#include <string.h>

#include "monitor-fixture.h"

/* Health checks in a real monitor, with the module generic-application and a web server in this process. */

#define AWAIT ", 'AwaitCheck': <true>"

static MonitorFixture *fixture;
static GSocketService *server;
static guint port, timeout_ms = 5000;
static int status;                        /* (atomic): 0 makes the server hang; negative: for 3 of 4 requests */
static int delay_ms, n_requests, n_pokes; /* (atomic) */
static CsHealthResult result;

static gboolean
serve_cb (GThreadedSocketService *service, GSocketConnection *connection, GObject *source, gpointer user_data)
{
  GSocket *socket = g_socket_connection_get_socket (connection);
  char request[1024] = "";
  g_autofree char *reply = NULL;
  int wait_ms = g_atomic_int_get (&delay_ms); /* first, because a test that changes both sets the status first */
  int code = g_atomic_int_get (&status);
  gboolean is_poke;

  g_socket_receive (socket, request, sizeof request - 1, NULL, NULL);
  if (strstr (request, " HTTP/") == NULL)
    return TRUE;
  is_poke = strstr (request, "Content-Length") != NULL;
  g_atomic_int_inc (is_poke ? &n_pokes : &n_requests);
  if (code < 0)
    code = g_atomic_int_get (&n_requests) % 4 == 0 ? 200 : -code;
  if (code == 0)
    return g_socket_condition_wait (socket, G_IO_IN, NULL, NULL);
  g_usleep (is_poke ? 0 : (gulong) wait_ms * 1000);
  reply = g_strdup_printf ("HTTP/1.1 %d X\r\n\r\n", is_poke ? 400 : code);
  g_socket_send (socket, reply, strlen (reply), NULL, NULL);
  return TRUE;
}

static void
setup (void)
{
  g_autoptr (GSocketAddress) address = g_inet_socket_address_new_from_string ("127.0.0.1", 0), bound = NULL;

  fixture = monitor_fixture_new ();
  monitor_fixture_add_type (fixture, "generic-application", "generic-application",
                            "Types=generic-application\nRunAs=root\n");
  monitor_fixture_start (fixture);
  status = 200;
  server = g_threaded_socket_service_new (-1);
  ck_assert (g_socket_listener_add_address (G_SOCKET_LISTENER (server), address, G_SOCKET_TYPE_STREAM,
                                            G_SOCKET_PROTOCOL_TCP, NULL, &bound, NULL));
  port = g_inet_socket_address_get_port (G_INET_SOCKET_ADDRESS (bound));
  g_signal_connect (server, "run", G_CALLBACK (serve_cb), NULL);
}

static void
teardown (void)
{
  monitor_fixture_free (fixture);
  g_socket_service_stop (server);
  g_clear_object (&server);
  cs_health_result_set (&result, NULL);
}

/* @more and @private_values are entries of the configuration, and begin with a comma. DIR in them is the test's folder.
 */
static void
give (CsOrderKind kind, const char *more, const char *private_values)
{
  g_autoptr (GString) config = g_string_new (NULL);

  g_string_printf (
    config,
    "{'Name': <'app'>, 'Type': <'generic-application'>, 'Group': <'g'>, 'Node': <'n1'>%s, 'Private': <{'CommandLine': <'sleep 600'>%s}>}",
    more, private_values);
  g_string_replace (config, "DIR", fixture->dir, 0);
  if (strstr (private_values, "CommandLine") != NULL)
    g_string_replace (config, "'CommandLine': <'sleep 600'>, ", "", 1);
  monitor_fixture_give (fixture, kind, ID_A, config->str);
}

/* @target: (nullable): instead of the test's server */
static void
give_check (CsOrderKind kind, const char *target, const char *action, const char *more)
{
  g_autofree char *url = g_strdup_printf ("http://:%u/?token=hush", port);
  g_autofree char *check = g_strdup_printf (
    ", 'Check': <{'Target': <'%s'>, 'IntervalMs': <@u 100>, 'TimeoutMs': <@u %u>, 'Misses': <@u 3>, 'Action': <'%s'>, 'Id': <'one'>}>%s",
    target != NULL ? target : url, timeout_ms, action, more);

  give (kind, check, "");
}

static CsHealthState
take_result (void)
{
  g_autoptr (CsReport) report = monitor_fixture_expect (fixture, CS_REPORT_CHECK, ID_A);

  cs_health_result_set (&result, report->health);
  return result.state;
}

static void
await_result (CsHealthState state)
{
  while (take_result () != state)
    ;
}

static gboolean
has_two_more_requests (gpointer before)
{
  return g_atomic_int_get (&n_requests) >= GPOINTER_TO_INT (before) + 2;
}

static gboolean
has_reported (CsReportKind kind, int state)
{
  for (const GList *link = fixture->reports.head; link != NULL; link = link->next)
    if (((CsReport *) link->data)->kind == kind && (state < 0 || (int) ((CsReport *) link->data)->state == state))
      return TRUE;
  return FALSE;
}

static void
await_requests (void)
{
  monitor_fixture_wait (has_two_more_requests, GINT_TO_POINTER (g_atomic_int_get (&n_requests)), "two requests");
}

static void
start_passing (void)
{
  give_check (CS_ORDER_ONLINE, NULL, "recover", AWAIT);
  await_result (CS_HEALTH_PASSING);
  monitor_fixture_expect_online (fixture, ID_A);
}

static void
expect_failure (const char *text)
{
  g_autoptr (CsReport) report = monitor_fixture_expect_state (fixture, ID_A, CS_RESOURCE_FAILED);

  ck_assert_msg (strstr (report->message, text) != NULL, "%s", report->message);
}

static void
set_file (const char *name, gboolean exists)
{
  g_autofree char *path = g_build_filename (fixture->dir, name, NULL);

  ck_assert (exists ? g_file_set_contents (path, "", 0, NULL) : g_unlink (path) == 0);
}

START_TEST (misses_in_a_row_are_reported_and_the_resource_runs_on)
{
  start_passing ();
  ck_assert (result.acts && !result.is_settling);
  g_atomic_int_set (&status, 502);
  ck_assert_int_eq (take_result (), CS_HEALTH_MISSED);
  ck_assert_int_eq (take_result (), CS_HEALTH_SUSPECT);
  ck_assert_int_eq (take_result (), CS_HEALTH_FAILING);
  ck_assert_msg (g_str_has_suffix (result.message, "/: HTTP 502"), "%s", result.message);
  ck_assert_int_eq (result.evidence, CS_EVIDENCE_ERRORS);
  await_requests ();
  ck_assert (!has_reported (CS_REPORT_CHECK, -1) && !has_reported (CS_REPORT_FAILED, -1));
  g_atomic_int_set (&status, 302);
  ck_assert_int_eq (take_result (), CS_HEALTH_PASSING);
}
END_TEST

START_TEST (a_default_check_acts_only_after_it_has_passed)
{
  g_atomic_int_set (&status, 403);
  give_check (CS_ORDER_ONLINE, NULL, _i == 0 ? "auto" : "report", "");
  monitor_fixture_expect_online (fixture, ID_A);
  await_result (CS_HEALTH_FAILING);
  ck_assert (!result.acts && *result.passed == '\0');
  g_atomic_int_set (&status, 200);
  await_result (CS_HEALTH_PASSING);
  ck_assert_int_eq (result.acts, _i == 0);
  ck_assert_str_eq (result.passed, "one");
}
END_TEST

START_TEST (a_slow_back_end_passes_and_a_hung_server_is_suspect)
{
  start_passing ();
  g_atomic_int_set (&delay_ms, 1600);
  await_requests ();
  ck_assert (!has_reported (CS_REPORT_CHECK, -1));
  ck_assert_int_eq (g_atomic_int_get (&n_pokes), 1);
  g_atomic_int_set (&status, 0);
  ck_assert_int_eq (take_result (), CS_HEALTH_SUSPECT);
  ck_assert (result.has_timed_out);
  g_atomic_int_set (&n_requests, 0);
  await_result (CS_HEALTH_FAILING);
  ck_assert_int_eq (result.evidence, CS_EVIDENCE_HUNG);
  ck_assert_int_lt (g_atomic_int_get (&n_requests), 2);
}
END_TEST

START_TEST (a_failed_check_comes_with_its_evidence)
{
  static const CsEvidence expected[] = { CS_EVIDENCE_CLOSED, CS_EVIDENCE_BUSY, CS_EVIDENCE_NOT_LISTENING };

  timeout_ms = _i == 1 ? 1000 : timeout_ms;
  start_passing ();
  if (_i == 2)
    {
      g_socket_service_stop (server);
      g_socket_listener_close (G_SOCKET_LISTENER (server));
    }
  else
    g_atomic_int_set (_i == 0 ? &status : &delay_ms, _i == 0 ? 503 : 30000);
  await_result (CS_HEALTH_FAILING);
  ck_assert_int_eq (result.evidence, expected[_i]);
  if (_i == 2)
    return;
  /* The earlier misses do not count as errors. */
  g_atomic_int_set (&status, 502);
  g_atomic_int_set (&delay_ms, 0);
  take_result ();
  ck_assert_int_eq (result.evidence, CS_EVIDENCE_FLAKY);
}
END_TEST

START_TEST (errors_that_come_and_go_are_flaky)
{
  start_passing ();
  g_atomic_int_set (&status, -500);
  while (take_result () != CS_HEALTH_PASSING || !result.is_flaky)
    ;
  g_atomic_int_set (&status, 500);
  await_result (CS_HEALTH_FAILING);
  ck_assert_int_eq (result.evidence, CS_EVIDENCE_FLAKY);
}
END_TEST

START_TEST (a_stall_of_the_monitor_is_no_miss)
{
  give (CS_ORDER_ONLINE, AWAIT, ", 'CheckCommand': <'true'>");
  monitor_fixture_expect_online (fixture, ID_A);
  give (
    CS_ORDER_UPDATE, AWAIT,
    ", 'CheckCommand': <'sh -c \"kill -STOP $PPID; sleep 2; kill -CONT $PPID; sleep 0.1\"'>, 'CheckTimeoutMs': <@u 1500>");
  ck_assert_int_eq (take_result (), CS_HEALTH_WAITING);
  ck_assert_int_eq (take_result (), CS_HEALTH_PASSING);
}
END_TEST

START_TEST (a_start_waits_until_the_check_passes_or_is_no_longer_awaited)
{
  g_atomic_int_set (&status, 503);
  give_check (CS_ORDER_ONLINE, NULL, "recover", AWAIT);
  await_result (CS_HEALTH_STARTING);
  await_requests ();
  ck_assert (!has_reported (CS_REPORT_STATE, CS_RESOURCE_ONLINE));
  if (_i == 2)
    {
      monitor_fixture_give (fixture, CS_ORDER_OFFLINE, ID_A, NULL);
      cs_report_free (monitor_fixture_expect_state (fixture, ID_A, CS_RESOURCE_OFFLINE));
      return;
    }
  if (_i == 0)
    g_atomic_int_set (&status, 200);
  else
    {
      fixture->run--; /* an update has the number of the start */
      give_check (CS_ORDER_UPDATE, NULL, "recover", ", 'AwaitCheck': <false>");
    }
  await_result (_i == 0 ? CS_HEALTH_PASSING : CS_HEALTH_FAILING);
  monitor_fixture_expect_online (fixture, ID_A);
}
END_TEST

START_TEST (a_start_that_waits_ends)
{
  static const char *const cases[][3] = {
    { ", 'PendingTimeoutMs': <@u 1000>", ", 'CheckCommand': <'false'>",
      "did not pass within 1000 ms (PendingTimeoutMs): 'false' exited with code 1" },
    { "", ", 'CommandLine': <'sh -c \"sleep 0.2; exit 4\"'>, 'CheckCommand': <'false'>", "exited with code 4" },
  };

  give (CS_ORDER_ONLINE, cases[_i][0], cases[_i][1]);
  expect_failure (cases[_i][2]);
}
END_TEST

START_TEST (a_busy_start_reports_progress)
{
  give (CS_ORDER_ONLINE, AWAIT, ", 'CommandLine': <'sh -c \"while :; do :; done\"'>, 'CheckCommand': <'false'>");
  await_result (CS_HEALTH_STARTING);
  cs_report_free (monitor_fixture_expect (fixture, CS_REPORT_CHECKPOINT, ID_A));
  cs_report_free (monitor_fixture_expect (fixture, CS_REPORT_CHECKPOINT, ID_A));
  monitor_fixture_give (fixture, CS_ORDER_CANCEL, ID_A, NULL);
  expect_failure ("canceled");
}
END_TEST

START_TEST (check_command_keeps_its_meaning)
{
  static const char *const cases[][2] = {
    { "sh -c \"test -e $FILE || { echo not up >&2; exit 3; }\"", "exited with code 3: not up" },
    { "sh -c \"test -e up || sleep 60\"", "did not exit within 1000 ms" },
  };
  g_autofree char *values = g_strdup_printf (
    ", 'CheckCommand': <'%s'>, 'CheckTimeoutMs': <@u 1000>, 'Environment': <['FILE=up']>, 'CurrentDirectory': <'DIR'>",
    cases[_i][0]);

  set_file ("up", TRUE);
  give (CS_ORDER_ONLINE, AWAIT ", 'IsAlivePollIntervalMs': <@u 100>", values);
  monitor_fixture_expect_online (fixture, ID_A);
  set_file ("up", FALSE);
  ck_assert_int_eq (take_result (), CS_HEALTH_FAILING);
  ck_assert_ptr_nonnull (strstr (result.message, cases[_i][1]));
}
END_TEST

START_TEST (a_check_command_that_cannot_be_run_is_unknown)
{
  give (CS_ORDER_ONLINE, AWAIT, ", 'CheckCommand': <'/missing'>");
  await_result (CS_HEALTH_UNKNOWN);
  monitor_fixture_expect_online (fixture, ID_A);
}
END_TEST

START_TEST (a_check_that_cannot_be_run_is_unknown)
{
  static const char *const targets[] = { "/missing", "sh -c /missing", "gopher://:70" };

  give_check (CS_ORDER_ONLINE, targets[_i], "recover", "");
  await_result (CS_HEALTH_UNKNOWN);
  monitor_fixture_expect_online (fixture, ID_A);
}
END_TEST

START_TEST (maintenance_pauses_the_check_and_a_new_service_hears_of_it)
{
  start_passing ();
  give_check (CS_ORDER_UPDATE, NULL, "recover", AWAIT ", 'Maintenance': <true>");
  ck_assert_int_eq (take_result (), CS_HEALTH_PAUSED);
  monitor_fixture_drop_pool (fixture);
  monitor_fixture_start (fixture);
  cs_report_free (monitor_fixture_expect (fixture, CS_REPORT_ATTACHED, ID_A));
  ck_assert_int_eq (take_result (), CS_HEALTH_PAUSED);
  give_check (CS_ORDER_UPDATE, NULL, "recover", AWAIT);
  await_result (CS_HEALTH_PASSING);
  give (CS_ORDER_UPDATE, AWAIT, "");
  await_result (CS_HEALTH_NONE);
}
END_TEST

START_TEST (a_drill_makes_the_request_itself)
{
  start_passing ();
  for (guint i = 0; i < 2; i++)
    {
      g_autoptr (CsReport) report = NULL;

      g_atomic_int_set (&status, i == 0 ? 200 : 500);
      give (CS_ORDER_PROBE, ", 'HealthCheck': <true>", "");
      report = monitor_fixture_expect (fixture, CS_REPORT_PROBED, ID_A);
      ck_assert_int_eq (report->probe, i == 0 ? CS_PROBE_MANAGED : CS_PROBE_UNKNOWN);
    }
}
END_TEST

START_TEST (a_new_process_is_online_before_it_has_settled)
{
  give (CS_ORDER_ONLINE, AWAIT, "");
  take_result ();
  ck_assert (result.is_settling);
  monitor_fixture_expect_online (fixture, ID_A);
  take_result ();
  ck_assert (!result.is_settling);
}
END_TEST

START_TEST (any_module_gets_a_check)
{
  g_autofree char *check = g_strdup_printf (
    ", 'Check': <{'Target': <'tcp://:%u'>, 'IntervalMs': <@u 100>, 'TimeoutMs': <@u 5000>, 'Misses': <@u 1>, 'Action': <'recover'>}>",
    port);

  monitor_fixture_run (fixture, ID_A, "online=done", NULL, check);
  await_result (CS_HEALTH_PASSING);
  g_socket_service_stop (server);
  g_socket_listener_close (G_SOCKET_LISTENER (server));
  await_result (CS_HEALTH_FAILING);
  ck_assert_ptr_nonnull (strstr (result.message, "connection refused"));
}
END_TEST

int
main (void)
{
  Suite *suite = suite_create ("monitor-checks");
  TCase *tests = tcase_create ("checks");
  SRunner *runner = srunner_create (suite);
  int n_failed;

  tcase_set_timeout (tests, 60);
  tcase_add_checked_fixture (tests, setup, teardown);
  tcase_add_test (tests, misses_in_a_row_are_reported_and_the_resource_runs_on);
  tcase_add_loop_test (tests, a_default_check_acts_only_after_it_has_passed, 0, 2);
  tcase_add_test (tests, a_slow_back_end_passes_and_a_hung_server_is_suspect);
  tcase_add_loop_test (tests, a_failed_check_comes_with_its_evidence, 0, 3);
  tcase_add_test (tests, errors_that_come_and_go_are_flaky);
  tcase_add_test (tests, a_stall_of_the_monitor_is_no_miss);
  tcase_add_loop_test (tests, a_start_waits_until_the_check_passes_or_is_no_longer_awaited, 0, 3);
  tcase_add_loop_test (tests, a_start_that_waits_ends, 0, 2);
  tcase_add_test (tests, a_busy_start_reports_progress);
  tcase_add_loop_test (tests, check_command_keeps_its_meaning, 0, 2);
  tcase_add_test (tests, a_check_command_that_cannot_be_run_is_unknown);
  tcase_add_loop_test (tests, a_check_that_cannot_be_run_is_unknown, 0, 3);
  tcase_add_test (tests, maintenance_pauses_the_check_and_a_new_service_hears_of_it);
  tcase_add_test (tests, a_drill_makes_the_request_itself);
  tcase_add_test (tests, a_new_process_is_online_before_it_has_settled);
  tcase_add_test (tests, any_module_gets_a_check);
  suite_add_tcase (suite, tests);
  srunner_run_all (runner, CK_ENV);
  n_failed = srunner_ntests_failed (runner);
  srunner_free (runner);
  return n_failed == 0 ? EXIT_SUCCESS : EXIT_FAILURE;
}
