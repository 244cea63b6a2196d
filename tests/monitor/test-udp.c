/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <check.h>
#include <netinet/in.h>

#include "cluster-udp.h"
#include "cs-health-request.h"

/* The checks over UDP, and the search for replies from the wrong address, with sockets of this process. */

#define VIRTUAL_ADDRESS "127.0.0.10"
#define PATIENT_MS 30000
#define SILENCE_MS 600

static GSocket *server;
static guint16 port;

/* A server's port is below the ephemeral range. */
static void
listen_at (const char *host)
{
  server = g_socket_new (G_SOCKET_FAMILY_IPV4, G_SOCKET_TYPE_DATAGRAM, G_SOCKET_PROTOCOL_UDP, NULL);
  for (port = 15300; port < 15400; port++)
    {
      g_autoptr (GSocketAddress) address = g_inet_socket_address_new_from_string (host, port);

      if (g_socket_bind (server, address, FALSE, NULL))
        return;
    }
  ck_abort_msg ("no free port");
}

static void
close_server (void)
{
  g_clear_object (&server);
}

static CsHealthAnswer
ask (const char *scheme, const char *name, guint timeout_ms)
{
  g_autofree char *text = g_strdup_printf ("%s://:%u/%s", scheme, port, name), *message = NULL;
  g_autoptr (CsHealthUrl) url = cs_health_url_parse (text, VIRTUAL_ADDRESS, NULL);

  return cs_health_request_run (url, timeout_ms, &message);
}

/* Drops @n_lost datagrams, and answers the next unless it is empty. Returns that one. */
static gpointer
serve (gpointer n_lost)
{
  g_autoptr (GSocketAddress) client = NULL;
  char bytes[512] = { 0 };
  gssize size;

  for (int i = 0; i < GPOINTER_TO_INT (n_lost); i++)
    g_socket_receive (server, bytes, sizeof bytes, NULL, NULL);
  size = g_socket_receive_from (server, &client, bytes, sizeof bytes, NULL, NULL);
  bytes[2] = (char) 0x80;
  if (size > 0)
    g_socket_send_to (server, client, bytes, (gsize) size, NULL, NULL);
  return g_memdup2 (bytes, sizeof bytes);
}

static guint16
find_misdirected (const char *address)
{
  g_autoptr (GArray) pids = g_array_append_vals (g_array_new (FALSE, FALSE, sizeof (int)), &(int){ getpid () }, 1);
  g_autoptr (GArray) ports = cluster_udp_find_misdirected (pids, address);

  return ports->len > 0 ? g_array_index (ports, guint16, 0) : 0;
}

START_TEST (a_lost_query_is_repeated)
{
  static const char question[] = "\3www\4test\0\0\1\0\1";
  g_autofree char *query = NULL;
  GThread *thread;

  listen_at (VIRTUAL_ADDRESS);
  thread = g_thread_new (NULL, serve, GINT_TO_POINTER (1));
  ck_assert_int_eq (ask ("dns", "www.test.", PATIENT_MS), CS_ANSWER_PASSED);
  query = g_thread_join (thread);
  ck_assert_mem_eq (query + 12, question, sizeof question);
  ck_assert_uint_eq (find_misdirected (VIRTUAL_ADDRESS), 0);
}
END_TEST

START_TEST (a_dropped_query_for_the_version_is_repeated_in_another_class)
{
  char question[] = "\7version\4bind\0\0\20\0\3";

  listen_at (VIRTUAL_ADDRESS);
  for (int n_lost = 0; n_lost <= 2; n_lost++)
    {
      GThread *thread = g_thread_new (NULL, serve, GINT_TO_POINTER (n_lost));
      g_autofree char *query = NULL;

      ck_assert_int_eq (ask ("dns", "", PATIENT_MS), CS_ANSWER_PASSED);
      query = g_thread_join (thread);
      question[sizeof question - 2] = n_lost == 1 ? 4 : 3;
      ck_assert_mem_eq (query + 12, question, sizeof question);
      close_server (); /* discards a later repetition */
      listen_at (VIRTUAL_ADDRESS);
    }
}
END_TEST

START_TEST (a_reply_from_the_wrong_address_is_predicted_and_discarded)
{
  GThread *thread;

  listen_at ("0.0.0.0");
  thread = g_thread_new (NULL, serve, NULL);
  ck_assert_int_eq (ask ("dns", "", SILENCE_MS), CS_ANSWER_TIMED_OUT);
  g_free (g_thread_join (thread));
  ck_assert_uint_eq (find_misdirected (VIRTUAL_ADDRESS), port);
  ck_assert_uint_eq (find_misdirected ("127.0.0.1"), 0);
  ck_assert_uint_eq (find_misdirected ("::1"), 0);
  ck_assert (g_socket_set_option (server, IPPROTO_IP, IP_PKTINFO, 1, NULL));
  ck_assert_uint_eq (find_misdirected (VIRTUAL_ADDRESS), 0);
}
END_TEST

START_TEST (a_silent_server_passes_while_it_reads)
{
  GThread *thread;

  listen_at (VIRTUAL_ADDRESS);
  thread = g_thread_new (NULL, serve, NULL);
  ck_assert_int_eq (ask ("udp", "", PATIENT_MS), CS_ANSWER_PASSED);
  g_free (g_thread_join (thread));
  ck_assert_int_eq (ask ("udp", "", SILENCE_MS), CS_ANSWER_TIMED_OUT);
  close_server ();
  ck_assert_int_eq (ask ("udp", "", PATIENT_MS), CS_ANSWER_REFUSED);
  ck_assert_int_eq (ask ("dns", "", PATIENT_MS), CS_ANSWER_REFUSED);
}
END_TEST

int
main (void)
{
  Suite *suite = suite_create ("udp");
  TCase *tests = tcase_create ("all");
  SRunner *runner = srunner_create (suite);
  int n_failed;

  tcase_set_timeout (tests, 60);
  tcase_add_checked_fixture (tests, NULL, close_server);
  tcase_add_test (tests, a_lost_query_is_repeated);
  tcase_add_test (tests, a_dropped_query_for_the_version_is_repeated_in_another_class);
  tcase_add_test (tests, a_reply_from_the_wrong_address_is_predicted_and_discarded);
  tcase_add_test (tests, a_silent_server_passes_while_it_reads);
  suite_add_tcase (suite, tests);
  srunner_run_all (runner, CK_ENV);
  n_failed = srunner_ntests_failed (runner);
  srunner_free (runner);
  return n_failed == 0 ? EXIT_SUCCESS : EXIT_FAILURE;
}
