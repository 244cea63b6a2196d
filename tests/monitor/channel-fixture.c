/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <check.h>
#include <sys/socket.h>
#include <unistd.h>

#include "channel-fixture.h"
#include "cluster-error.h"
#include "cs-monitor-wire.h"

CsChannel *channel;
GDBusConnection *peer;
int bare = -1;
GString *seen;
CsInvocation *invocation;
GError *last_error;
guint n_answers;
int n_peer_signals;

static void
opened_cb (CsChannel *opened, gpointer user_data)
{
  g_string_append (seen, "opened ");
}

static void
received_cb (CsChannel *receiver, GDBusMessage *message, gpointer user_data)
{
  g_string_append_printf (seen, "%s ", g_dbus_message_get_member (message));
  if (g_dbus_message_get_message_type (message) == G_DBUS_MESSAGE_TYPE_METHOD_CALL)
    invocation = cs_invocation_accept (receiver, message);
  if (g_str_equal (g_dbus_message_get_member (message), "Close"))
    cs_channel_close (receiver);
}

static void
closed_cb (CsChannel *closed, gpointer user_data)
{
  g_string_append (seen, "closed ");
}

void
replied_cb (GDBusMessage *reply, const GError *error, gpointer user_data)
{
  GDBusMessage **kept = user_data;

  ck_assert ((reply == NULL) != (error == NULL));
  g_string_append (seen, reply != NULL ? "reply " : "error ");
  g_clear_error (&last_error);
  last_error = error != NULL ? g_error_copy (error) : NULL;
  if (kept != NULL)
    g_set_object (kept, reply);
  n_answers++;
}

void
keep_result_cb (GObject *source, GAsyncResult *result, gpointer user_data)
{
  *(GAsyncResult **) user_data = g_object_ref (result);
}

static void
emit_from (GDBusConnection *connection, const char *name)
{
  ck_assert (g_dbus_connection_emit_signal (connection, NULL, CS_MONITOR_PATH, CS_MONITOR_INTERFACE, name, NULL, NULL));
}

GUnixFDList *
new_descriptor_with (const char *text)
{
  int ends[2];

  ck_assert_int_eq (pipe (ends), 0);
  ck_assert_int_eq (write (ends[1], text, strlen (text)), strlen (text));
  close (ends[1]);
  return g_unix_fd_list_new_from_array (ends, 1);
}

/* Runs in GDBus's thread, so the peer answers even when the main loop does not run. */
static GDBusMessage *
serve_cb (GDBusConnection *connection, GDBusMessage *message, gboolean is_incoming, gpointer user_data)
{
  g_autoptr(GDBusMessage) call = NULL, reply = NULL;
  g_autoptr(GUnixFDList) descriptors = NULL;
  const char *method = g_dbus_message_get_member (message);

  if (is_incoming && g_dbus_message_get_message_type (message) == G_DBUS_MESSAGE_TYPE_SIGNAL)
    g_atomic_int_inc (&n_peer_signals);
  if (!is_incoming || g_dbus_message_get_message_type (message) != G_DBUS_MESSAGE_TYPE_METHOD_CALL)
    return message;
  call = message;
  if (g_str_equal (method, "Ignore"))
    return NULL;
  if (g_str_equal (method, "HangUp"))
    {
      g_dbus_connection_close (connection, NULL, NULL, NULL);
      return NULL;
    }
  if (g_str_equal (method, "Fail"))
    reply = g_dbus_message_new_method_error_literal (call, "org.cluster.Error.NotFound", "no such thing");
  else
    {
      reply = g_dbus_message_new_method_reply (call);
      g_dbus_message_set_body (reply, g_dbus_message_get_body (call));
    }
  if (g_str_equal (method, "Board"))
    {
      descriptors = new_descriptor_with ("board");
      g_dbus_message_set_unix_fd_list (reply, descriptors);
    }
  if (g_str_equal (method, "Surround"))
    emit_from (connection, "Before");
  ck_assert (g_dbus_connection_send_message (connection, reply, G_DBUS_SEND_MESSAGE_FLAGS_NONE, NULL, NULL));
  if (g_str_equal (method, "Surround"))
    emit_from (connection, "After");
  return NULL;
}

static GSocketConnection *
wrap (int fd)
{
  g_autoptr(GSocket) socket = g_socket_new_from_fd (fd, NULL);

  return g_socket_connection_factory_create_connection (socket);
}

void
connect_bare (CsStreamRole role)
{
  static const CsChannelEvents events = { opened_cb, received_cb, closed_cb };
  g_autoptr(GSocketConnection) connection = NULL;
  int ends[2];

  ck_assert_int_eq (socketpair (AF_UNIX, SOCK_STREAM, 0, ends), 0);
  connection = wrap (ends[0]);
  channel = cs_channel_new (connection, role, &events, NULL);
  bare = ends[1];
}

void
connect_peer (CsStreamRole role)
{
  g_autofree char *guid = role == CS_STREAM_CLIENT ? g_dbus_generate_guid () : NULL;
  g_autoptr(GSocketConnection) connection = NULL;
  g_autoptr(GAsyncResult) result = NULL;

  connect_bare (role);
  connection = wrap (g_steal_fd (&bare));
  g_dbus_connection_new (G_IO_STREAM (connection), guid,
                         guid != NULL ? G_DBUS_CONNECTION_FLAGS_AUTHENTICATION_SERVER
                                      : G_DBUS_CONNECTION_FLAGS_AUTHENTICATION_CLIENT,
                         NULL, NULL, keep_result_cb, &result);
  AWAIT (result != NULL && seen->len > 0);
  peer = g_dbus_connection_new_finish (result, NULL);
  ck_assert_ptr_nonnull (peer);
  ck_assert_str_eq (seen->str, "opened ");
  g_string_truncate (seen, 0);
  g_dbus_connection_add_filter (peer, serve_cb, NULL, NULL);
}

void
run_pending (void)
{
  while (g_main_context_iteration (NULL, FALSE))
    continue;
}

void
write_bare (gconstpointer data, gsize size)
{
  ck_assert_int_eq (write (bare, data, size), size);
}

void
open_bare (void)
{
  static const char handshake[] = "\0AUTH EXTERNAL 30\r\nBEGIN\r\n";

  connect_bare (CS_STREAM_SERVER);
  write_bare (handshake, sizeof handshake - 1);
  AWAIT (seen->len > 0);
  ck_assert_str_eq (seen->str, "opened ");
  g_string_truncate (seen, 0);
}

/* Takes @message. */
guchar *
encode (GDBusMessage *message, gsize *size)
{
  g_autoptr(GDBusMessage) owned = message;

  g_dbus_message_set_serial (owned, 1);
  return g_dbus_message_to_blob (owned, size, G_DBUS_CAPABILITY_FLAGS_NONE, NULL);
}

void
write_signal (const char *name)
{
  gsize size;
  g_autofree guchar *data = encode (g_dbus_message_new_signal (CS_MONITOR_PATH, CS_MONITOR_INTERFACE, name), &size);

  write_bare (data, size);
}

/* Answers the first message that the channel has sent. */
void
write_reply (void)
{
  GDBusMessage *reply = g_dbus_message_new ();
  g_autofree guchar *data = NULL;
  gsize size;

  g_dbus_message_set_message_type (reply, G_DBUS_MESSAGE_TYPE_METHOD_RETURN);
  g_dbus_message_set_reply_serial (reply, 1);
  data = encode (reply, &size);
  write_bare (data, size);
}

void
call_from_peer (const char *method, GVariant *parameters, GAsyncResult **result)
{
  g_dbus_connection_call_with_unix_fd_list (peer, NULL, CS_MONITOR_PATH, CS_MONITOR_INTERFACE, method, parameters, NULL,
                                            G_DBUS_CALL_FLAGS_NONE, -1, NULL, NULL, keep_result_cb, result);
}

GError *
await_peer_error (GAsyncResult **result)
{
  GError *error = NULL;

  AWAIT (*result != NULL);
  ck_assert_ptr_null (g_dbus_connection_call_with_unix_fd_list_finish (peer, NULL, *result, &error));
  return error;
}

void
set_up (void)
{
  cluster_error_quark ();
  seen = g_string_new (NULL);
}

void
tear_down (void)
{
  cs_channel_close (channel);
  g_clear_object (&channel);
  if (peer != NULL)
    g_dbus_connection_close_sync (peer, NULL, NULL);
  g_clear_object (&peer);
  run_pending ();
  if (bare >= 0)
    close (bare);
  g_clear_error (&last_error);
  g_string_free (seen, TRUE);
}
