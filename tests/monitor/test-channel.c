/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <check.h>
#include <unistd.h>

#include "channel-fixture.h"
#include "cluster-error.h"
#include "cs-monitor-wire.h"

#define LARGE_BYTES (3 * 1024 * 1024)
#define N_THREADS 8

static void
assert_descriptor_has (GUnixFDList *descriptors, const char *expected)
{
  char text[32] = "";

  ck_assert_ptr_nonnull (descriptors);
  ck_assert_int_eq (g_unix_fd_list_get_length (descriptors), 1);
  ck_assert_int_gt (read (g_unix_fd_list_peek_fds (descriptors, NULL)[0], text, sizeof text - 1), 0);
  ck_assert_str_eq (text, expected);
}

START_TEST (a_reply_keeps_its_place_among_signals)
{
  connect_peer (_i);
  cs_channel_call (channel, &(CsChannelCall){ "Surround", NULL, "" }, replied_cb, NULL);
  AWAIT (strstr (seen->str, "After") != NULL);
  ck_assert_str_eq (seen->str, "Before reply After ");
}
END_TEST

START_TEST (descriptors_pass_both_ways)
{
  g_autoptr(GUnixFDList) sent = new_descriptor_with ("ours"), received = NULL;
  g_autoptr(GAsyncResult) result = NULL;
  g_autoptr(GDBusMessage) reply = NULL;
  g_autoptr(GVariant) answer = NULL;

  connect_peer (_i);
  cs_channel_call (channel, &(CsChannelCall){ "Board", g_variant_new ("(h)", 0), "h" }, replied_cb, &reply);
  call_from_peer ("Attach", NULL, &result);
  AWAIT (reply != NULL && invocation != NULL);
  assert_descriptor_has (g_dbus_message_get_unix_fd_list (reply), "board");
  cs_invocation_return_with_descriptors (invocation, g_variant_new ("(h)", 0), sent);
  AWAIT (result != NULL);
  answer = g_dbus_connection_call_with_unix_fd_list_finish (peer, &received, result, NULL);
  assert_descriptor_has (received, "ours");
}
END_TEST

START_TEST (messages_larger_than_the_socket_arrive_whole_and_in_order)
{
  g_autofree char *text = g_strnfill (LARGE_BYTES, 'x');
  g_autoptr(GDBusMessage) large = NULL, small = NULL;

  connect_peer (_i);
  text[LARGE_BYTES - 1] = 'y';
  cs_channel_call (channel, &(CsChannelCall){ "Echo", g_variant_new ("(s)", text), "s" }, replied_cb, &large);
  cs_channel_emit (channel, "Reported", NULL);
  cs_channel_call (channel, &(CsChannelCall){ "Echo", g_variant_new ("(s)", "last"), "s" }, replied_cb, &small);
  AWAIT (small != NULL);
  ck_assert_ptr_nonnull (large);
  ck_assert (g_str_equal (g_dbus_message_get_arg0 (large), text));
  ck_assert_str_eq (g_dbus_message_get_arg0 (small), "last");
  ck_assert_int_eq (g_atomic_int_get (&n_peer_signals), 1);
  run_pending (); /* never returns if the channel still waits for room in the socket */
}
END_TEST

START_TEST (a_failed_call_gets_its_error)
{
  connect_peer (CS_STREAM_SERVER);
  cs_channel_call (channel, &(CsChannelCall){ "Fail", NULL, "" }, replied_cb, NULL);
  AWAIT (n_answers == 1);
  ck_assert (g_error_matches (last_error, CLUSTER_ERROR, CLUSTER_ERROR_NOT_FOUND));
  cs_channel_call (channel, &(CsChannelCall){ "Echo", g_variant_new ("(s)", "text"), "u" }, replied_cb, NULL);
  AWAIT (n_answers == 2);
  ck_assert (g_error_matches (last_error, G_IO_ERROR, G_IO_ERROR_INVALID_ARGUMENT));
  cs_channel_call (channel, &(CsChannelCall){ "HangUp", NULL, "" }, replied_cb, NULL);
  AWAIT (n_answers == 3);
  ck_assert (g_error_matches (last_error, G_IO_ERROR, G_IO_ERROR_CLOSED));
  ck_assert_str_eq (seen->str, "error error closed error ");
}
END_TEST

START_TEST (a_call_ends_once_without_its_reply)
{
  static const int codes[] = { G_IO_ERROR_TIMED_OUT, G_IO_ERROR_CANCELLED, G_IO_ERROR_CLOSED };
  g_autoptr(GCancellable) cancellable = g_cancellable_new ();
  int code = codes[_i];

  open_bare ();
  cs_channel_call (channel, &(CsChannelCall){ "Ping", NULL, "", code == G_IO_ERROR_TIMED_OUT ? 1 : 0, cancellable },
                   replied_cb, NULL);
  if (code == G_IO_ERROR_CANCELLED)
    g_cancellable_cancel (cancellable);
  if (code == G_IO_ERROR_CLOSED)
    cs_channel_close (channel);
  ck_assert_uint_eq (n_answers, 0);
  AWAIT (n_answers > 0);
  ck_assert (g_error_matches (last_error, G_IO_ERROR, code));
  if (code != G_IO_ERROR_CLOSED)
    write_reply ();
  run_pending ();
  ck_assert_str_eq (seen->str, "error ");
}
END_TEST

/* Otherwise a clusterd that was stalled would kill a monitor that had answered its ping. */
START_TEST (a_reply_that_arrived_during_a_stall_beats_the_timeout)
{
  gint64 expiry;

  open_bare ();
  cs_channel_call (channel, &(CsChannelCall){ "Ping", NULL, "", 1 }, replied_cb, NULL);
  expiry = g_get_monotonic_time () + 2000;
  write_reply ();
  while (g_get_monotonic_time () < expiry)
    g_thread_yield ();
  run_pending ();
  ck_assert_str_eq (seen->str, "reply ");
}
END_TEST

START_TEST (calls_are_checked_against_the_interface)
{
  g_autoptr(GAsyncResult) unknown = NULL, mistyped = NULL;
  g_autoptr(GError) unknown_error = NULL, mistyped_error = NULL;

  connect_peer (CS_STREAM_CLIENT);
  call_from_peer ("FromTheFuture", NULL, &unknown);
  unknown_error = await_peer_error (&unknown);
  ck_assert (g_error_matches (unknown_error, G_DBUS_ERROR, G_DBUS_ERROR_UNKNOWN_METHOD));
  call_from_peer ("Ask", g_variant_new ("(s)", "ListAttributes"), &mistyped);
  mistyped_error = await_peer_error (&mistyped);
  ck_assert (g_error_matches (mistyped_error, G_DBUS_ERROR, G_DBUS_ERROR_INVALID_ARGS));
  ck_assert_ptr_null (invocation);
}
END_TEST

START_TEST (the_peer_gets_the_error_of_a_call)
{
  g_autoptr(GError) sent = g_error_new_literal (CLUSTER_ERROR, CLUSTER_ERROR_NOT_FOUND, "no \xff file"), error = NULL;
  g_autoptr(GAsyncResult) result = NULL;

  connect_peer (CS_STREAM_CLIENT);
  call_from_peer ("Ping", NULL, &result);
  AWAIT (invocation != NULL);
  cs_invocation_return_error (invocation, sent);
  error = await_peer_error (&result);
  g_dbus_error_strip_remote_error (error);
  ck_assert (g_error_matches (error, CLUSTER_ERROR, CLUSTER_ERROR_NOT_FOUND));
  ck_assert_str_eq (error->message, "no \ufffd file");
}
END_TEST

START_TEST (a_result_that_dbus_cannot_express_becomes_an_error)
{
  g_autoptr(GAsyncResult) result = NULL;
  g_autoptr(GError) error = NULL;

  connect_peer (CS_STREAM_CLIENT);
  call_from_peer ("Ping", NULL, &result);
  AWAIT (invocation != NULL);
  cs_invocation_return (invocation, g_variant_new_parsed ("(<@ms 'maybe'>,)"));
  error = await_peer_error (&result);
  ck_assert (g_error_matches (error, G_IO_ERROR, G_IO_ERROR_INVALID_ARGUMENT));
}
END_TEST

START_TEST (input_may_arrive_byte_by_byte)
{
  static const char handshake[] = "\0AUTH\r\nAUTH EXTERNAL 30\r\nNEGOTIATE_UNIX_FD\r\nBEGIN\r\n";
  GDBusMessage *message = g_dbus_message_new_signal (CS_MONITOR_PATH, CS_MONITOR_INTERFACE, "Saved");
  g_autoptr(GByteArray) input = g_byte_array_new ();
  g_autofree guchar *data = NULL;
  gsize size;

  g_dbus_message_set_body (message, g_variant_new ("(s)", "text"));
  data = encode (message, &size);
  g_byte_array_append (input, (const guchar *) handshake, sizeof handshake - 1);
  g_byte_array_append (g_byte_array_append (input, data, size), data, size);
  connect_bare (CS_STREAM_SERVER);
  for (guint i = 0; i < input->len; i++)
    {
      write_bare (input->data + i, 1);
      run_pending ();
    }
  ck_assert_str_eq (seen->str, "opened Saved Saved ");
}
END_TEST

START_TEST (the_last_messages_of_a_dead_peer_are_delivered)
{
  open_bare ();
  write_signal ("Saved");
  write_signal ("Reported");
  close (g_steal_fd (&bare));
  cs_channel_post (channel, "Leave", NULL);
  AWAIT (strstr (seen->str, "closed") != NULL);
  ck_assert_str_eq (seen->str, "Saved Reported closed ");
}
END_TEST

START_TEST (no_event_follows_a_close)
{
  open_bare ();
  write_signal ("Close");
  write_signal ("Reported");
  run_pending ();
  ck_assert_str_eq (seen->str, "Close ");
}
END_TEST

static const char invalid_headers[][17] = {
  "this is no D-Bus",                        /* the byte order */
  "l\4\0\1\0\0\0\x10\1\0\0\0\0\0\0\0",       /* a body of 256 MiB */
  "l\4\0\1\xf0\xff\xff\xff\1\0\0\0\0\0\0\0", /* a length that wraps around */
  "l\4\0\1\0\0\0\0\1\0\0\0\0\0\0\0",         /* a signal without a name */
};

START_TEST (an_invalid_message_closes_the_channel)
{
  open_bare ();
  write_signal ("Reported");
  write_bare (invalid_headers[_i], 16);
  run_pending ();
  ck_assert_str_eq (seen->str, "Reported closed ");
}
END_TEST

START_TEST (an_invalid_handshake_closes_the_channel)
{
  g_autofree char *endless = g_strnfill (2000, 'A');
  const char *text = _i == 0 ? "GET / HTTP/1.0\r\n" : _i == 1 ? endless : "REJECTED ANONYMOUS\r\n";

  connect_bare (_i < 2 ? CS_STREAM_SERVER : CS_STREAM_CLIENT);
  write_bare (text, strlen (text));
  run_pending ();
  ck_assert_str_eq (seen->str, "closed ");
}
END_TEST

/* The format is fixed: a monitor of this release must work with every later clusterd. */
static const char compact_give[] = "G\0\0\0"
                                   "\4\0\0\0"
                                   "\13\0\0\0"
                                   "\0\0\0\0"
                                   "Give"
                                   "a(usta{sv})";
static const char compact_signal[] = "G\1\0\0"
                                     "\12\0\0\0"
                                     "\2\0\0\0"
                                     "\10\0\0\0"
                                     "QuorumLost"
                                     "ss"
                                     "id\0why\0\3";

static void
open_compact (void)
{
  static const char handshake[] = "\0AUTH EXTERNAL 30\r\nEXTENSION_LATER\r\nEXTENSION_COMPACT_FRAMES\r\nBEGIN\r\n";
  char answer[256] = "";

  connect_bare (CS_STREAM_SERVER);
  write_bare (handshake, sizeof handshake - 1);
  run_pending ();
  ck_assert_int_gt (read (bare, answer, sizeof answer - 1), 0);
  ck_assert (g_str_has_suffix (answer, "\r\nERROR\r\nEXTENSION_COMPACT_FRAMES\r\n"));
}

static void
assert_written (const char *expected, gsize size)
{
  char written[256];

  ck_assert_int_eq (read (bare, written, sizeof written), size);
  ck_assert_mem_eq (written, expected, size);
}

START_TEST (one_way_messages_are_compact_once_both_sides_agree)
{
  open_compact ();
  cs_channel_post (channel, "Give", g_variant_new_parsed ("(@a(usta{sv}) [],)"));
  assert_written (compact_give, sizeof compact_give - 1);
  cs_channel_emit (channel, "QuorumLost", g_variant_new ("(ss)", "id", "why"));
  assert_written (compact_signal, sizeof compact_signal - 1);

  write_bare (compact_signal, sizeof compact_signal - 1);
  write_signal ("Plain");
  write_bare (compact_give, sizeof compact_give - 1);
  run_pending ();
  ck_assert_str_eq (seen->str, "opened QuorumLost Plain Give ");
  ck_assert_str_eq (g_variant_get_type_string (cs_invocation_get_parameters (invocation)), "(a(usta{sv}))");
  cs_invocation_return (invocation, NULL);
}
END_TEST

/* An order can contain data from a damaged file. As a compact frame it would make the peer close the connection. */
START_TEST (a_body_that_is_not_in_normal_form_is_sent_as_a_dbus_message)
{
  char first;

  open_compact ();
  cs_channel_emit (channel, "QuorumLost",
                   g_variant_new_from_data (G_VARIANT_TYPE ("(ss)"), "cut", 3, FALSE, NULL, NULL));
  ck_assert_int_eq (read (bare, &first, 1), 1);
  ck_assert_int_eq (first, G_BYTE_ORDER == G_LITTLE_ENDIAN ? 'l' : 'B');
}
END_TEST

START_TEST (a_peer_of_an_earlier_release_gets_dbus_messages)
{
  connect_peer (_i);
  cs_channel_emit (channel, "QuorumLost", g_variant_new ("(ss)", "id", "why"));
  cs_channel_call (channel, &(CsChannelCall){ "Echo", NULL, "" }, replied_cb, NULL);
  AWAIT (n_answers == 1);
  ck_assert_str_eq (seen->str, "reply ");
  ck_assert_int_eq (g_atomic_int_get (&n_peer_signals), 1);
}
END_TEST

static const struct
{
  guint position;
  char byte;
} damages[] = {
  { 5, 1 },    /* the length of the name */
  { 15, 16 },  /* a body of 256 MiB */
  { 16, '.' }, /* the name */
  { 26, 'm' }, /* a type that D-Bus lacks */
  { 30, 'x' }, /* a string without its terminator */
};

START_TEST (a_damaged_compact_frame_closes_the_channel)
{
  g_autofree char *frame = g_memdup2 (compact_signal, sizeof compact_signal);

  open_compact ();
  frame[damages[_i].position] = damages[_i].byte;
  write_bare (frame, sizeof compact_signal - 1);
  run_pending ();
  ck_assert_str_eq (seen->str, "opened closed ");
}
END_TEST

/* A module's event source may be waiting for a lock that the calling thread holds. */
START_TEST (a_blocking_call_does_not_need_the_main_loop)
{
  g_autofree char *text = g_strnfill (LARGE_BYTES, 'x');
  g_autoptr(GDBusMessage) reply = NULL;

  connect_peer (CS_STREAM_CLIENT);
  reply = cs_channel_call_sync (channel, &(CsChannelCall){ "Surround", g_variant_new ("(s)", text), "s" }, NULL);
  ck_assert (reply != NULL && g_str_equal (g_dbus_message_get_arg0 (reply), text));
  ck_assert_str_eq (seen->str, "");
  AWAIT (strstr (seen->str, "After") != NULL);
  ck_assert_str_eq (seen->str, "Before After ");
}
END_TEST

static void
echo_thread (GTask *task, gpointer source, gpointer data, GCancellable *cancellable)
{
  guint wrong = 0;

  for (guint i = 0; i < 200; i++)
    {
      g_autofree char *text = g_strdup_printf ("%p %u", task, i);
      g_autoptr(GDBusMessage) reply =
                   cs_channel_call_sync (channel, &(CsChannelCall){ "Echo", g_variant_new ("(s)", text), "s" }, NULL);

      wrong += reply == NULL || !g_str_equal (g_dbus_message_get_arg0 (reply), text);
    }
  g_task_return_int (task, wrong);
}

START_TEST (each_thread_gets_its_own_replies)
{
  GAsyncResult *results[N_THREADS] = { NULL };

  connect_peer (CS_STREAM_CLIENT);
  for (guint i = 0; i < N_THREADS; i++)
    {
      g_autoptr(GTask) task = g_task_new (NULL, NULL, keep_result_cb, &results[i]);

      g_task_run_in_thread (task, echo_thread);
    }
  for (guint i = 0; i < N_THREADS; i++)
    {
      AWAIT (results[i] != NULL);
      ck_assert_int_eq (g_task_propagate_int (G_TASK (results[i]), NULL), 0);
      g_object_unref (results[i]);
    }
}
END_TEST

static gpointer
wait_thread (gpointer call)
{
  GError *error = NULL;

  ck_assert_ptr_null (cs_channel_call_sync (channel, call, &error));
  return error;
}

START_TEST (a_blocking_call_ends_without_its_reply)
{
  static const int codes[] = { G_IO_ERROR_TIMED_OUT, G_IO_ERROR_CANCELLED, G_IO_ERROR_CLOSED, G_IO_ERROR_CLOSED };
  g_autoptr(GCancellable) cancellable = g_cancellable_new ();
  CsChannelCall call = { "Ask", NULL, "", _i == 0 ? 1 : 0, cancellable };
  g_autoptr(GError) error = NULL;
  GThread *thread;
  char answer[256];

  open_bare ();
  ck_assert_int_gt (read (bare, answer, sizeof answer), 0); /* the handshake */
  thread = g_thread_new ("module", wait_thread, &call);
  ck_assert_int_gt (read (bare, answer, sizeof answer), 0); /* the call */
  if (_i == 1)
    g_cancellable_cancel (cancellable);
  else if (_i == 2)
    cs_channel_close (channel);
  else if (_i == 3)
    close (g_steal_fd (&bare));
  error = g_thread_join (thread);
  ck_assert (g_error_matches (error, G_IO_ERROR, codes[_i]));
  run_pending ();
  ck_assert_str_eq (seen->str, _i == 3 ? "closed " : "");
}
END_TEST

int
main (void)
{
  Suite *suite = suite_create ("channel");
  TCase *tests = tcase_create ("all");
  SRunner *runner;
  int n_failed;

  tcase_set_timeout (tests, 30);
  tcase_add_checked_fixture (tests, set_up, tear_down);
  tcase_add_loop_test (tests, a_reply_keeps_its_place_among_signals, CS_STREAM_CLIENT, CS_STREAM_SERVER + 1);
  tcase_add_loop_test (tests, descriptors_pass_both_ways, CS_STREAM_CLIENT, CS_STREAM_SERVER + 1);
  tcase_add_loop_test (tests, messages_larger_than_the_socket_arrive_whole_and_in_order, CS_STREAM_CLIENT,
                       CS_STREAM_SERVER + 1);
  tcase_add_test (tests, a_failed_call_gets_its_error);
  tcase_add_loop_test (tests, a_call_ends_once_without_its_reply, 0, 3);
  tcase_add_test (tests, a_reply_that_arrived_during_a_stall_beats_the_timeout);
  tcase_add_test (tests, calls_are_checked_against_the_interface);
  tcase_add_test (tests, the_peer_gets_the_error_of_a_call);
  tcase_add_test (tests, a_result_that_dbus_cannot_express_becomes_an_error);
  tcase_add_test (tests, input_may_arrive_byte_by_byte);
  tcase_add_test (tests, the_last_messages_of_a_dead_peer_are_delivered);
  tcase_add_test (tests, no_event_follows_a_close);
  tcase_add_loop_test (tests, an_invalid_message_closes_the_channel, 0, G_N_ELEMENTS (invalid_headers));
  tcase_add_loop_test (tests, an_invalid_handshake_closes_the_channel, 0, 3);
  tcase_add_loop_test (tests, a_peer_of_an_earlier_release_gets_dbus_messages, CS_STREAM_CLIENT, CS_STREAM_SERVER + 1);
  tcase_add_test (tests, a_body_that_is_not_in_normal_form_is_sent_as_a_dbus_message);
  if (G_BYTE_ORDER == G_LITTLE_ENDIAN)
    {
      tcase_add_test (tests, one_way_messages_are_compact_once_both_sides_agree);
      tcase_add_loop_test (tests, a_damaged_compact_frame_closes_the_channel, 0, G_N_ELEMENTS (damages));
    }
  tcase_add_test (tests, a_blocking_call_does_not_need_the_main_loop);
  tcase_add_test (tests, each_thread_gets_its_own_replies);
  tcase_add_loop_test (tests, a_blocking_call_ends_without_its_reply, 0, 4);
  suite_add_tcase (suite, tests);

  runner = srunner_create (suite);
  srunner_run_all (runner, CK_ENV);
  n_failed = srunner_ntests_failed (runner);
  srunner_free (runner);
  return n_failed == 0 ? 0 : 1;
}
