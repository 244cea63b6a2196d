/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <check.h>
#include <gio/gio.h>
#include <string.h>

#include "cs-health-request.h"
#include "cs-observation.h"
#include "cs-outside-request.h"

static GSocket *
bind_port (guint *port)
{
  GSocket *socket = g_socket_new (G_SOCKET_FAMILY_IPV4, G_SOCKET_TYPE_STREAM, G_SOCKET_PROTOCOL_TCP, NULL);
  g_autoptr (GSocketAddress) wanted = g_inet_socket_address_new_from_string ("127.0.0.1", 0), bound = NULL;

  ck_assert (g_socket_bind (socket, wanted, FALSE, NULL));
  bound = g_socket_get_local_address (socket, NULL);
  *port = g_inet_socket_address_get_port (G_INET_SOCKET_ADDRESS (bound));
  return socket;
}

static guint
ask (const char *scheme, guint port, guint timeout_ms)
{
  g_autofree char *url = g_strdup_printf ("%s://:%u", scheme, port);
  g_autoptr (GVariant) input = g_variant_ref_sink (
    g_variant_new_parsed ("{'url': <%s>, 'address': <'127.0.0.1'>, 'timeout-ms': <%u>}", url, timeout_ms));
  g_autoptr (GVariant) output = cs_outside_request_run (input, NULL);
  guint result = CS_REQUEST_UNKNOWN;

  g_variant_lookup (output, "result", "u", &result);
  return result;
}

#define REDIRECT "HTTP/1.0 302 Found\r\nLocation: /app\r\n\r\n"

/* The server's replies to successive requests, and the result. An empty reply closes the connection. */
static const struct
{
  const char *replies[6];
  guint result;
} dialogs[] = {
  { { "HTTP/1.0 403 Forbidden\r\n\r\n" }, CS_REQUEST_ERROR },
  { { REDIRECT, "HTTP/1.0 502 Bad Gateway\r\n\r\n" }, CS_REQUEST_ERROR },
  { { REDIRECT, "HTTP/1.0 403 Forbidden\r\n\r\n" }, CS_REQUEST_PASSED },
  { { REDIRECT, "" }, CS_REQUEST_PASSED },
  { { REDIRECT, REDIRECT, REDIRECT, REDIRECT, REDIRECT }, CS_REQUEST_PASSED },
};

static const char *const *next_reply;

static gpointer
serve_cb (gpointer listener)
{
  char request[512];

  while (*next_reply != NULL)
    {
      g_autoptr (GSocket) client = g_socket_accept (listener, NULL, NULL);

      if (g_socket_receive (client, request, sizeof request, NULL, NULL) <= 0)
        continue;
      g_socket_send (client, *next_reply, strlen (*next_reply), NULL, NULL);
      next_reply++;
    }
  return NULL;
}

START_TEST (a_slow_server_is_told_from_a_closed_port)
{
  guint port;
  g_autoptr (GSocket) listener = bind_port (&port);

  ck_assert_uint_eq (ask ("http", port, 100), CS_REQUEST_RESET);
  ck_assert (g_socket_listen (listener, NULL));
  ck_assert_uint_eq (ask ("tcp", port, 100), CS_REQUEST_PASSED);
  ck_assert_uint_eq (ask ("http", port, 100), CS_REQUEST_SLOW);
}
END_TEST

START_TEST (the_last_reply_decides)
{
  guint port;
  g_autoptr (GSocket) listener = bind_port (&port);
  GThread *server;

  ck_assert (g_socket_listen (listener, NULL));
  next_reply = dialogs[_i].replies;
  server = g_thread_new ("server", serve_cb, listener);
  ck_assert_uint_eq (ask ("http", port, 20000), dialogs[_i].result);
  g_thread_join (server);
}
END_TEST

START_TEST (a_request_without_an_address_is_refused)
{
  g_autoptr (GVariant) input = g_variant_ref_sink (g_variant_new_parsed ("{'url': <'http://:80/'>}"));
  g_autoptr (GError) error = NULL;

  ck_assert_ptr_null (cs_outside_request_run (input, &error));
  ck_assert_ptr_nonnull (error);
}
END_TEST

static gpointer
close_late (gpointer server)
{
  g_usleep (G_USEC_PER_SEC / 2);
  g_socket_close (server, NULL);
  return NULL;
}

static guint
count_descriptors (void)
{
  g_autoptr (GDir) directory = g_dir_open ("/proc/self/fd", 0, NULL);
  guint count = 0;

  while (g_dir_read_name (directory) != NULL)
    count++;
  return count;
}

/* A full backlog drops the first SYN, and the next is refused. So the error comes after GSocketClient has looked for
 * another address, as it does for an unreachable host. */
START_TEST (a_request_ends_when_its_connection_fails_late)
{
  guint port;
  g_autoptr (GSocket) server = bind_port (&port);
  g_autoptr (GSocket) waiting = g_socket_new (G_SOCKET_FAMILY_IPV4, G_SOCKET_TYPE_STREAM, G_SOCKET_PROTOCOL_TCP, NULL);
  g_autoptr (GSocketAddress) address = g_socket_get_local_address (server, NULL);
  g_autofree char *text = g_strdup_printf ("tcp://:%u", port), *message = NULL;
  g_autoptr (CsHealthUrl) url = cs_health_url_parse (text, "127.0.0.1", NULL);
  GThread *closer;
  guint n_open;

  cs_health_request_run (url, 20000, &message); /* GLib opens its own descriptors */
  g_clear_pointer (&message, g_free);
  n_open = count_descriptors ();
  g_socket_set_listen_backlog (server, 0);
  ck_assert (g_socket_listen (server, NULL) && g_socket_connect (waiting, address, NULL, NULL));
  ck_assert (g_socket_condition_wait (server, G_IO_IN, NULL, NULL));
  closer = g_thread_new ("closer", close_late, server);
  ck_assert_int_eq (cs_health_request_run (url, 20000, &message), CS_ANSWER_REFUSED);
  g_thread_join (closer);
  ck_assert_uint_eq (count_descriptors (), n_open - 1);
}
END_TEST

int
main (void)
{
  Suite *suite = suite_create ("outside-request");
  TCase *tests = tcase_create ("all");
  SRunner *runner;
  int n_failed;

  tcase_set_timeout (tests, 30);
  tcase_add_test (tests, a_slow_server_is_told_from_a_closed_port);
  tcase_add_loop_test (tests, the_last_reply_decides, 0, G_N_ELEMENTS (dialogs));
  tcase_add_test (tests, a_request_without_an_address_is_refused);
  tcase_add_test (tests, a_request_ends_when_its_connection_fails_late);
  suite_add_tcase (suite, tests);
  runner = srunner_create (suite);
  srunner_run_all (runner, CK_ENV);
  n_failed = srunner_ntests_failed (runner);
  srunner_free (runner);
  return n_failed == 0 ? 0 : 1;
}
