/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <check.h>
#include <glib/gstdio.h>

#include "cluster-bounded-call.h"
#include "cluster-error.h"
#include "cs-monitor-unit.h"
#include "cs-unit-job.h"

/* A peer on a private bus keeps every call until the test answers it. */

#define SYSTEMD "org.freedesktop.systemd1"
#define SYSTEMD_PATH "/org/freedesktop/systemd1"
#define MANAGER SYSTEMD ".Manager"
#define MONITOR_UNIT "cluster-resource-monitor@m-1.service"
#define N_CALLS 200

static GTestDBus *bus;
static GDBusConnection *client, *peer;
static GAsyncQueue *received; /* GDBusMessage */
static guint n_succeeded, n_failed;

static GDBusMessage *
keep_cb (GDBusConnection *connection, GDBusMessage *message, gboolean is_incoming, gpointer user_data)
{
  if (!is_incoming || g_dbus_message_get_message_type (message) != G_DBUS_MESSAGE_TYPE_METHOD_CALL
      || g_strcmp0 (g_dbus_message_get_member (message), "Subscribe") == 0
      || g_strcmp0 (g_dbus_message_get_member (message), "Ping") == 0)
    return message;
  g_async_queue_push (received, message);
  g_main_context_wakeup (NULL);
  return NULL;
}

static void
start_peer (void)
{
  g_autoptr (GVariant) reply = NULL;

  peer = g_dbus_connection_new_for_address_sync (
    g_test_dbus_get_bus_address (bus),
    G_DBUS_CONNECTION_FLAGS_AUTHENTICATION_CLIENT | G_DBUS_CONNECTION_FLAGS_MESSAGE_BUS_CONNECTION, NULL, NULL, NULL);
  g_dbus_connection_add_filter (peer, keep_cb, NULL, NULL);
  /* 3: the next peer may take the name over */
  reply = g_dbus_connection_call_sync (peer, "org.freedesktop.DBus", "/org/freedesktop/DBus", "org.freedesktop.DBus",
                                       "RequestName", g_variant_new ("(su)", SYSTEMD, 3), NULL, 0, -1, NULL, NULL);
  ck_assert_ptr_nonnull (reply);
}

static void
restart_peer (void)
{
  g_autoptr (GDBusConnection) old = peer;

  start_peer ();
  g_dbus_connection_flush_sync (old, NULL, NULL);
  g_dbus_connection_close_sync (old, NULL, NULL);
}

static void
setup (void)
{
  bus = g_test_dbus_new (G_TEST_DBUS_NONE);
  g_test_dbus_up (bus);
  g_setenv ("DBUS_SYSTEM_BUS_ADDRESS", g_test_dbus_get_bus_address (bus), TRUE);
  received = g_async_queue_new_full (g_object_unref);
  client = g_bus_get_sync (G_BUS_TYPE_SYSTEM, NULL, NULL);
  g_dbus_connection_set_exit_on_close (client, FALSE);
  start_peer ();
}

static void
teardown (void)
{
  g_dbus_connection_close_sync (peer, NULL, NULL);
  g_dbus_connection_close_sync (client, NULL, NULL);
  while (g_main_context_iteration (NULL, FALSE))
    continue;
  g_object_unref (peer);
  g_object_unref (client);
  g_async_queue_unref (received);
  g_test_dbus_stop (bus);
  g_object_unref (bus);
}

static void
called_cb (GObject *source, GAsyncResult *result, gpointer user_data)
{
  g_autoptr (GVariant) reply = cluster_bounded_call_finish (result, NULL);

  n_succeeded += reply != NULL;
  n_failed += reply == NULL;
}

static void
job_cb (GObject *source, GAsyncResult *result, gpointer user_data)
{
  ck_assert (cs_unit_job_finish (result, NULL));
  n_succeeded++;
}

static void
call (guint number, guint timeout_ms, GCancellable *cancellable)
{
  cluster_bounded_call (client, SYSTEMD, SYSTEMD_PATH, MANAGER, "Work", g_variant_new ("(u)", number), NULL,
                        G_DBUS_CALL_FLAGS_NONE, timeout_ms, cancellable, called_cb, NULL);
}

/* Messages arrive in order, so the peer has everything that was sent before this ping. */
static int
count_received (void)
{
  g_autoptr (GVariant) reply = g_dbus_connection_call_sync (client, SYSTEMD, "/", "org.freedesktop.DBus.Peer", "Ping",
                                                            NULL, NULL, 0, -1, NULL, NULL);

  ck_assert_ptr_nonnull (reply);
  return g_async_queue_length (received);
}

static GDBusMessage *
receive (const char *arguments)
{
  g_autofree char *text = NULL;
  GDBusMessage *message;

  while ((message = g_async_queue_try_pop (received)) == NULL)
    g_main_context_iteration (NULL, TRUE);
  text = g_variant_print (g_dbus_message_get_body (message), FALSE);
  ck_assert_str_eq (text, arguments);
  return message;
}

static void
answer (const char *arguments, GVariant *body)
{
  g_autoptr (GDBusMessage) message = receive (arguments);
  g_autoptr (GDBusMessage) reply = g_dbus_message_new_method_reply (message);

  g_dbus_message_set_body (reply, body);
  ck_assert (g_dbus_connection_send_message (peer, reply, G_DBUS_SEND_MESSAGE_FLAGS_NONE, NULL, NULL));
}

static void
answer_number (guint number)
{
  g_autofree char *arguments = g_strdup_printf ("(%u,)", number);

  answer (arguments, NULL);
}

static void
refuse (const char *arguments, const char *name)
{
  g_autoptr (GDBusMessage) message = receive (arguments);
  g_autoptr (GDBusMessage) reply = g_dbus_message_new_method_error_literal (message, name, "no");

  ck_assert (g_dbus_connection_send_message (peer, reply, G_DBUS_SEND_MESSAGE_FLAGS_NONE, NULL, NULL));
}

static void
wait_for_results (guint succeeded, guint failed)
{
  while (n_succeeded + n_failed < succeeded + failed)
    g_main_context_iteration (NULL, TRUE);
  ck_assert_uint_eq (n_succeeded, succeeded);
  ck_assert_uint_eq (n_failed, failed);
}

static void
finish_job (const char *arguments)
{
  answer (arguments, g_variant_new ("(o)", "/job/2"));
  count_received ();
  g_dbus_connection_emit_signal (peer, NULL, SYSTEMD_PATH, MANAGER, "JobRemoved",
                                 g_variant_new ("(uoss)", 2, "/job/2", "m.service", "done"), NULL);
  wait_for_results (1, 0);
}

START_TEST (calls_are_queued_in_order)
{
  g_autoptr (GVariant) other = NULL;

  for (guint i = 0; i < N_CALLS; i++)
    call (i, G_MAXINT, NULL);
  ck_assert_int_eq (count_received (), CLUSTER_BOUNDED_CALL_MAX);
  other = cluster_bounded_call_sync (client, "org.freedesktop.DBus", "/", "org.freedesktop.DBus", "GetId", NULL,
                                     G_VARIANT_TYPE ("(s)"), G_DBUS_CALL_FLAGS_NONE, G_MAXINT, NULL, NULL);
  ck_assert_ptr_nonnull (other);
  for (guint i = 0; i < N_CALLS; i++)
    answer_number (i);
  wait_for_results (N_CALLS, 0);
}
END_TEST

START_TEST (abandoned_calls_keep_their_slots)
{
  g_autoptr (GCancellable) cancellable = g_cancellable_new ();

  for (guint i = 0; i < N_CALLS; i++)
    call (i, i % 2 == 0 ? 1 : G_MAXINT, i % 2 == 0 ? NULL : cancellable);
  g_cancellable_cancel (cancellable);
  wait_for_results (0, N_CALLS);
  call (N_CALLS, G_MAXINT, NULL);
  ck_assert_int_eq (count_received (), CLUSTER_BOUNDED_CALL_MAX);
  for (guint i = 0; i < CLUSTER_BOUNDED_CALL_MAX; i++)
    answer_number (i);
  answer_number (N_CALLS);
  wait_for_results (1, N_CALLS);
}
END_TEST

START_TEST (closing_fails_all_calls)
{
  for (guint i = 0; i < N_CALLS; i++)
    call (i, G_MAXINT, NULL);
  g_dbus_connection_close_sync (client, NULL, NULL);
  wait_for_results (0, N_CALLS);
}
END_TEST

START_TEST (a_job_survives_errors_of_the_bus)
{
  cs_unit_job_async ("StartUnit", "m.service", G_MAXINT, NULL, job_cb, NULL);
  refuse ("('m.service', 'replace')", "org.freedesktop.DBus.Error.LimitsExceeded");
  g_object_unref (receive ("('m.service', 'replace')"));
  restart_peer ();
  answer ("('m.service', 'replace')", g_variant_new ("(o)", "/job/1"));
  count_received ();
  restart_peer ();
  finish_job ("('m.service', 'replace')");
}
END_TEST

START_TEST (a_monitor_starts_during_shutdown)
{
  cs_unit_job_async ("StartUnit", "m.service", G_MAXINT, NULL, job_cb, NULL);
  refuse ("('m.service', 'replace')", SYSTEMD ".TransactionIsDestructive");
  finish_job ("('m.service', 'ignore-dependencies')");
}
END_TEST

static void
failed_job_cb (GObject *source, GAsyncResult *result, gpointer user_data)
{
  ck_assert (!cs_unit_job_finish (result, user_data));
  n_failed++;
}

START_TEST (a_stop_that_times_out_reports_the_last_rejection)
{
  g_autoptr (GDBusMessage) message = NULL, reply = NULL;
  g_autoptr (GError) error = NULL;

  cs_unit_job_async ("StopUnit", "m.service", 5000, NULL, failed_job_cb, &error);
  message = receive ("('m.service', 'ignore-dependencies')");
  reply = g_dbus_message_new_method_error_literal (
    message, "org.freedesktop.DBus.Error.InteractiveAuthorizationRequired", "Interactive authentication required.");
  ck_assert (g_dbus_connection_send_message (peer, reply, G_DBUS_SEND_MESSAGE_FLAGS_NONE, NULL, NULL));
  wait_for_results (0, 1);
  ck_assert (g_error_matches (error, CLUSTER_ERROR, CLUSTER_ERROR_TIMED_OUT));
  ck_assert_str_eq (error->message, "systemd rejected StopUnit for 'm.service': Interactive authentication required");
}
END_TEST

static void
count_exit_cb (guint *n_exits)
{
  (*n_exits)++;
}

static void
started_cb (GObject *source, GAsyncResult *result, gpointer user_data)
{
  ck_assert (cs_monitor_process_start_finish (CS_MONITOR_PROCESS (source), result, NULL));
  n_succeeded++;
}

static void
emit_state (const char *state)
{
  g_dbus_connection_emit_signal (
    peer, NULL, SYSTEMD_PATH "/unit/cluster_2dresource_2dmonitor_40m_2d1_2eservice", "org.freedesktop.DBus.Properties",
    "PropertiesChanged", g_variant_new_parsed ("(%s, {'ActiveState': <%s>}, @as [])", SYSTEMD ".Unit", state), NULL);
}

/* A new monitor can get the unit name of a monitor that has just exited. */
START_TEST (a_monitor_ignores_the_previous_run_of_its_unit)
{
  g_autofree char *run_dir = g_dir_make_tmp ("cluster-unit-XXXXXX", NULL);
  g_autofree char *records = g_build_filename (run_dir, "monitor", NULL);
  g_autoptr (CsMonitorProcess) process = cs_monitor_unit_new (cs_monitor_record_new ("m-1", "m", "/", NULL), run_dir);
  guint n_exits = 0;

  g_mkdir (records, 0700);
  g_signal_connect_swapped (process, "exited", G_CALLBACK (count_exit_cb), &n_exits);
  cs_monitor_process_start_async (process, started_cb, NULL);
  answer ("('" MONITOR_UNIT "', 'replace')", g_variant_new ("(o)", "/job/2"));
  while (g_main_context_iteration (NULL, FALSE))
    continue;
  count_received ();
  emit_state ("inactive");
  emit_state ("failed");
  emit_state ("active");
  g_dbus_connection_emit_signal (peer, NULL, SYSTEMD_PATH, MANAGER, "JobRemoved",
                                 g_variant_new ("(uoss)", 2, "/job/2", MONITOR_UNIT, "done"), NULL);
  wait_for_results (1, 0);
  ck_assert_uint_eq (n_exits, 0);

  emit_state ("failed");
  while (n_exits == 0)
    g_main_context_iteration (NULL, TRUE);
  cs_monitor_record_remove (cs_monitor_process_get_record (process), run_dir);
  g_rmdir (records);
  g_rmdir (run_dir);
}
END_TEST

int
main (void)
{
  Suite *suite = suite_create ("bounded-call");
  TCase *tests = tcase_create ("all");
  SRunner *runner;
  int failures;

  tcase_add_checked_fixture (tests, setup, teardown);
  tcase_set_timeout (tests, 60);
  tcase_add_test (tests, calls_are_queued_in_order);
  tcase_add_test (tests, abandoned_calls_keep_their_slots);
  tcase_add_test (tests, closing_fails_all_calls);
  tcase_add_test (tests, a_job_survives_errors_of_the_bus);
  tcase_add_test (tests, a_monitor_starts_during_shutdown);
  tcase_add_test (tests, a_stop_that_times_out_reports_the_last_rejection);
  tcase_add_test (tests, a_monitor_ignores_the_previous_run_of_its_unit);
  suite_add_tcase (suite, tests);

  runner = srunner_create (suite);
  srunner_run_all (runner, CK_ENV);
  failures = srunner_ntests_failed (runner);
  srunner_free (runner);
  return failures == 0 ? 0 : 1;
}
