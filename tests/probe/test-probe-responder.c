/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <string.h>

#include "cs-probe-port-wire.h"
#include "cs-probe-responder.h"
#include "model-check.h"

#define REQUEST "OPTIONS / HTTP/1.0\r\n\r\n"

static guint16
find_free_port (void)
{
  g_autoptr (GSocketListener) listener = g_socket_listener_new ();

  return g_socket_listener_add_any_inet_port (listener, NULL, NULL);
}

/* Returns the number of errors. */
static gsize
set_port (CsProbeResponder *responder, guint16 port, gboolean serves, gint64 until_us)
{
  g_autoptr (GVariant) table =
    g_variant_ref_sink (g_variant_new_parsed ("(%x, [(%q, %b, byte 0)])", until_us, port, serves));
  g_autoptr (GVariant) reply = g_variant_ref_sink (cs_probe_responder_set_table (responder, table));

  return g_variant_n_children (reply);
}

static GSocketConnection *
send_request (guint16 port, const char *request)
{
  g_autoptr (GSocketClient) client = g_object_new (G_TYPE_SOCKET_CLIENT, "enable-proxy", FALSE, NULL);
  GSocketConnection *connection = g_socket_client_connect_to_host (client, "127.0.0.1", port, NULL, NULL);

  ck_assert_ptr_nonnull (connection);
  if (*request != '\0')
    g_socket_send (g_socket_connection_get_socket (connection), request, strlen (request), NULL, NULL);
  while (g_main_context_iteration (NULL, FALSE))
    continue;
  return connection;
}

static gint64
read_status (GSocketConnection *connection)
{
  GSocket *socket = g_socket_connection_get_socket (connection);
  char reply[256] = "";

  while (g_socket_receive_with_blocking (socket, reply, sizeof reply - 1, FALSE, NULL, NULL) < 0)
    g_main_context_iteration (NULL, TRUE);
  ck_assert (g_str_has_prefix (reply, "HTTP/1.1 "));
  return g_ascii_strtoll (reply + strlen ("HTTP/1.1 "), NULL, 10);
}

static gint64
ask (guint16 port, const char *request)
{
  g_autoptr (GSocketConnection) connection = send_request (port, request);

  return read_status (connection);
}

START_TEST (it_answers_200_only_while_serving_under_a_lease)
{
  g_autoptr (CsProbeResponder) responder = cs_probe_responder_new ();
  guint16 port = find_free_port ();

  ck_assert_uint_eq (set_port (responder, port, TRUE, G_MAXINT64), 0);
  ck_assert_int_eq (ask (port, REQUEST), 200);
  ck_assert_int_eq (ask (port, "GET /x HTTP/1.1\nHost: a\n\n"), 200);
  set_port (responder, port, FALSE, G_MAXINT64);
  ck_assert_int_eq (ask (port, REQUEST), 503);
  set_port (responder, port, TRUE, 1);
  ck_assert_int_eq (ask (port, REQUEST), 503);
}
END_TEST

/* For a primary, a synchronous replica, a replica that is 3 MiB behind, and a node that does not serve. */
static const char *const paths[][2] = {
  { "/", "+---" },
  { "/primary", "+---" },
  { "/master", "+---" },
  { "/leader", "+---" },
  { "/read-write", "+---" },
  { "/health", "+---" },
  { "/replica", "-++-" },
  { "/replica/", "-++-" },
  { "http://db:8008/replica", "-++-" },
  { "/replica?lag=4MB", "-++-" },
  { "/replica?a=b&lag=2097152", "-+--" },
  { "/replica?lag=0", "-+--" },
  { "/replica?lag=some", "-++-" },
  { "/replica?%zz", "-++-" },
  { "/read-only", "+++-" },
  { "/read-only?lag=16kB", "++--" },
  { "/sync", "-+--" },
  { "/asynchronous", "--+-" },
  { "/read-only-sync", "++--" },
  { "/standby-leader", "----" },
};

START_TEST (the_path_selects_the_role)
{
  const guint8 replicas[] = { 0, CS_PROBE_REPLICA | CS_PROBE_SYNCHRONOUS,
                              CS_PROBE_REPLICA | cs_probe_port_encode_lag (3 << 20), 0 };
  g_autoptr (CsProbeResponder) responder = cs_probe_responder_new ();
  guint16 port = find_free_port ();

  for (guint i = 0; i < G_N_ELEMENTS (replicas); i++)
    {
      g_autoptr (GVariant) table =
        g_variant_ref_sink (g_variant_new_parsed ("(%x, [(%q, %b, %y)])", G_MAXINT64, port, i == 0, replicas[i]));

      g_variant_unref (g_variant_ref_sink (cs_probe_responder_set_table (responder, table)));
      for (guint j = 0; j < G_N_ELEMENTS (paths); j++)
        {
          g_autofree char *request = g_strdup_printf ("GET %s HTTP/1.1\r\n\r\n", paths[j][0]);

          ck_assert_msg (ask (port, request) == (paths[j][1][i] == '+' ? 200 : 503), "%s on node %u", paths[j][0], i);
        }
    }
}
END_TEST

START_TEST (release_0_4_reads_the_table)
{
  g_autoptr (GVariant) table =
    g_variant_ref_sink (g_variant_new_parsed ("(int64 7, [(uint16 1, false, byte 0xff), (2, true, 0)])"));
  g_autoptr (GBytes) data = g_variant_get_data_as_bytes (table);
  g_autoptr (GVariant) old = g_variant_ref_sink (g_variant_new_from_bytes (G_VARIANT_TYPE ("(xa(qb))"), data, FALSE));
  g_autofree char *text = g_variant_print (old, FALSE);

  ck_assert_str_eq (g_variant_get_type_string (table), CS_PROBE_PORT_TABLE_TYPE);
  ck_assert_str_eq (text, "(7, [(1, false), (2, true)])");
}
END_TEST

START_TEST (bad_requests_are_refused)
{
  g_autoptr (CsProbeResponder) responder = cs_probe_responder_new ();
  g_autofree char *large = g_strnfill (CS_PROBE_RESPONDER_REQUEST_MAX, 'a');
  guint16 port = find_free_port ();

  set_port (responder, port, TRUE, G_MAXINT64);
  ck_assert_int_eq (ask (port, "hello\r\n\r\n"), 400);
  ck_assert_int_eq (ask (port, large), 431);
  ck_assert_int_eq (ask (port, "GET / HTTP/1.1\r\nHost:"), 408);
}
END_TEST

START_TEST (idle_connections_do_not_keep_a_probe_out)
{
  g_autoptr (CsProbeResponder) responder = cs_probe_responder_new ();
  g_autoptr (GPtrArray) idle = g_ptr_array_new_with_free_func (g_object_unref);
  guint16 port = find_free_port ();

  set_port (responder, port, TRUE, G_MAXINT64);
  while (idle->len <= CS_PROBE_RESPONDER_CLIENTS_MAX)
    g_ptr_array_add (idle, send_request (port, ""));
  ck_assert_int_eq (ask (port, REQUEST), 200);
  ck_assert_int_eq (read_status (idle->pdata[0]), 408);
}
END_TEST

START_TEST (a_port_in_use_is_reported_and_opened_later)
{
  g_autoptr (CsProbeResponder) responder = cs_probe_responder_new ();
  g_autoptr (GSocketListener) other = g_socket_listener_new ();
  guint16 port = g_socket_listener_add_any_inet_port (other, NULL, NULL);

  ck_assert_uint_eq (set_port (responder, port, TRUE, G_MAXINT64), 1);
  g_socket_listener_close (other);
  ck_assert_uint_eq (set_port (responder, port, TRUE, G_MAXINT64), 0);
  ck_assert_int_eq (ask (port, REQUEST), 200);
}
END_TEST

int
main (void)
{
  const TTest *const tests[] = { it_answers_200_only_while_serving_under_a_lease,
                                 bad_requests_are_refused,
                                 the_path_selects_the_role,
                                 release_0_4_reads_the_table,
                                 idle_connections_do_not_keep_a_probe_out,
                                 a_port_in_use_is_reported_and_opened_later };

  return model_check_run ("probe-responder", tests, G_N_ELEMENTS (tests));
}
