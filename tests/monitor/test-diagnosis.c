/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <check.h>
#include <gio/gio.h>
#include <glib/gstdio.h>
#include <signal.h>
#include <sys/wait.h>
#include <unistd.h>

#include "cluster-proc-mounts.h"
#include "cluster-resource-private.h"
#include "cs-diagnosis.h"
#include "cs-file-servers.h"

/* What the processes of a server show. The tests supply the time. */

#define AT(seconds) ((1000 + (seconds)) * G_TIME_SPAN_SECOND)

static CsDiagnosis diagnosis;
static int child;

static void
teardown (void)
{
  if (child > 0 && kill (child, SIGKILL) == 0)
    waitpid (child, NULL, 0);
  cs_diagnosis_clear (&diagnosis);
}

/* The child has this process's sockets. */
static void
start_child (gboolean spins)
{
  g_autoptr (GArray) pids = NULL;

  child = fork ();
  ck_assert_int_ge (child, 0);
  for (; child == 0; g_thread_yield ())
    if (!spins)
      pause ();
  pids = cs_process_list_tree (child);
  while (cs_process_find_wait (pids) != (spins ? CS_WAIT_PROCESSOR : CS_WAIT_EVENT))
    g_thread_yield ();
}

static GSocket *
open_socket (const char *host)
{
  GSocket *socket = g_socket_new (G_SOCKET_FAMILY_IPV4, G_SOCKET_TYPE_STREAM, G_SOCKET_PROTOCOL_TCP, NULL);
  g_autoptr (GSocketAddress) address = g_inet_socket_address_new_from_string (host, 0);

  ck_assert (g_socket_bind (socket, address, FALSE, NULL));
  return socket;
}

static GSocket *
open_listener (guint16 *port)
{
  GSocket *socket = open_socket ("127.0.0.1");
  g_autoptr (GSocketAddress) address = g_socket_get_local_address (socket, NULL);

  ck_assert (g_socket_listen (socket, NULL));
  *port = g_inet_socket_address_get_port (G_INET_SOCKET_ADDRESS (address));
  return socket;
}

static GSocket *
accept_client (GSocket *listener, GSocket *client)
{
  g_autoptr (GSocketAddress) address = g_socket_get_local_address (listener, NULL);

  ck_assert (g_socket_connect (client, address, NULL, NULL));
  return g_socket_accept (listener, NULL, NULL);
}

START_TEST (a_client_that_waits_gives_an_idle_server_ten_minutes)
{
  guint16 port;
  g_autoptr (GSocket) listener = open_listener (&port), client = open_socket (_i == 0 ? "127.0.0.2" : "127.0.0.1");
  G_GNUC_UNUSED g_autoptr (GSocket) accepted = accept_client (listener, client);
  CsEvidence expected = _i == 0 ? CS_EVIDENCE_BUSY : CS_EVIDENCE_HUNG; /* the second client is the check itself */

  start_child (FALSE);
  ck_assert_int_eq (cs_diagnosis_judge_silence (&diagnosis, child, port, AT (0)), expected);
  ck_assert_int_eq (cs_diagnosis_judge_silence (&diagnosis, child, port, AT (599)), expected);
  ck_assert_int_eq (cs_diagnosis_judge_silence (&diagnosis, child, port, AT (600)), CS_EVIDENCE_HUNG);
  cs_diagnosis_note_answer (&diagnosis);
  ck_assert_int_eq (cs_diagnosis_judge_silence (&diagnosis, child, port, AT (601)), expected);
}
END_TEST

START_TEST (a_download_is_progress)
{
  static const char block[16384];
  guint16 port;
  g_autoptr (GSocket) listener = open_listener (&port), client = open_socket ("127.0.0.2");
  g_autoptr (GSocket) accepted = accept_client (listener, client);

  start_child (FALSE);
  ck_assert_int_eq (cs_diagnosis_judge_silence (&diagnosis, child, port, AT (0)), CS_EVIDENCE_BUSY);
  while (g_socket_send_with_blocking (accepted, block, sizeof block, FALSE, NULL, NULL) > 0)
    continue;
  ck_assert_int_eq (cs_diagnosis_judge_silence (&diagnosis, child, port, AT (700)), CS_EVIDENCE_BUSY);
}
END_TEST

START_TEST (a_server_that_finishes_requests_is_never_hung)
{
  guint16 port;
  g_autoptr (GSocket) listener = open_listener (&port);

  for (int seconds = 0; seconds < 600; seconds += 50)
    {
      g_autoptr (GSocket) client = open_socket ("127.0.0.2");
      G_GNUC_UNUSED g_autoptr (GSocket) accepted = accept_client (listener, client);

      ck_assert_int_eq (cs_diagnosis_judge_silence (&diagnosis, getpid (), port, AT (seconds)), CS_EVIDENCE_BUSY);
    }
}
END_TEST

START_TEST (a_server_that_computes_gets_three_minutes_unless_it_is_suspended)
{
  start_child (TRUE);
  ck_assert_int_eq (cs_diagnosis_judge_silence (&diagnosis, child, 0, AT (0)), CS_EVIDENCE_BUSY);
  ck_assert_int_eq (cs_diagnosis_judge_silence (&diagnosis, child, 0, AT (179)), CS_EVIDENCE_BUSY);
  ck_assert_int_eq (cs_diagnosis_judge_silence (&diagnosis, child, 0, AT (180)), CS_EVIDENCE_HUNG);
  cs_diagnosis_note_answer (&diagnosis);
  kill (child, SIGSTOP);
  waitpid (child, NULL, WUNTRACED);
  ck_assert_int_eq (cs_diagnosis_judge_silence (&diagnosis, getpid (), 0, AT (200)), CS_EVIDENCE_HUNG);
}
END_TEST

START_TEST (only_a_reload_or_restart_outdates_the_check)
{
  guint16 checked, other, added;
  g_autoptr (GSocket) first = open_listener (&checked);
  G_GNUC_UNUSED g_autoptr (GSocket) second = open_listener (&other);
  GSocket *third;

  cs_diagnosis_note_pass (&diagnosis, getpid ());
  g_socket_close (first, NULL);
  ck_assert_uint_eq (cs_diagnosis_find_new_port (&diagnosis, getpid ()), 0);
  start_child (FALSE);
  ck_assert_uint_eq (cs_diagnosis_find_new_port (&diagnosis, getpid ()), other);
  third = open_listener (&added);
  ck_assert_uint_eq (cs_diagnosis_find_new_port (&diagnosis, getpid ()), added);
  ck_assert_uint_eq (cs_diagnosis_find_new_port (&diagnosis, 0), 0);
  g_object_unref (third);
}
END_TEST

static GVariant *
answer_poll (gpointer standbys,
             const char *method,
             GVariant *arguments,
             GVariant *options,
             GCancellable *cancellable,
             GError **error)
{
  return g_variant_parse (G_VARIANT_TYPE_STRING_ARRAY, standbys, NULL, NULL, NULL);
}

START_TEST (storage_is_lost_if_only_a_standby_reaches_it_for_30_s)
{
  guint16 port;
  g_autoptr (GSocket) listener = open_listener (&port);
  g_autofree char *table =
    g_strdup_printf ("/dev/sda / ext4 rw 0 0\nnas:/a /a %s rw,port=%u,mountport=1,addr=127.0.0.1 0 0\n",
                     _i == 0 ? "nfs4" : "cifs", port);
  g_autoptr (GCancellable) cancellable = g_cancellable_new ();
  ClusterResource resource = {
    .id = (char *) "1", .type_name = (char *) "app", .cancellable = cancellable, .ask = answer_poll
  };
  const struct
  {
    int seconds;
    const char *standbys;
    gboolean answers, is_lost;
  } steps[] = {
    { -99, "['n2']", TRUE },
    { -60, "['n2']", TRUE },
    { -30, "['n2']" },
    { -1, "['n2']" },
    { 0, "['n2']", FALSE, TRUE },
    /* After an outage of the server, this node gets two minutes to reconnect. */
    { 0, "[]" },
    { 10, "['n2']" },
    { 110, "['n2']" },
    { 160, "['n2']" },
    { 190, "['n2']", FALSE, TRUE },
  };
  gint64 now = g_get_monotonic_time ();
  CsFileServers servers = { .excused_until = G_MININT64 };
  g_autoptr (GPtrArray) mounts = NULL;
  g_autofree char *path = NULL;

  g_close (g_file_open_tmp (NULL, &path, NULL), NULL);
  ck_assert (g_file_set_contents (path, table, -1, NULL));
  mounts = cluster_proc_mounts_read (path);
  g_remove (path);
  for (guint i = 0; i < G_N_ELEMENTS (steps); i++)
    {
      if (!steps[i].answers)
        g_socket_close (listener, NULL);
      resource.ask_data = (gpointer) steps[i].standbys;
      ck_assert_int_eq (
        cs_file_servers_compare (&servers, &resource, mounts, now + steps[i].seconds * G_TIME_SPAN_SECOND),
        steps[i].is_lost);
    }
}
END_TEST

int
main (void)
{
  Suite *suite = suite_create ("diagnosis");
  TCase *tests = tcase_create ("processes");
  SRunner *runner = srunner_create (suite);
  int n_failed;

  tcase_set_timeout (tests, 30);
  tcase_add_checked_fixture (tests, NULL, teardown);
  tcase_add_loop_test (tests, a_client_that_waits_gives_an_idle_server_ten_minutes, 0, 2);
  tcase_add_test (tests, a_download_is_progress);
  tcase_add_test (tests, a_server_that_finishes_requests_is_never_hung);
  tcase_add_test (tests, a_server_that_computes_gets_three_minutes_unless_it_is_suspended);
  tcase_add_test (tests, only_a_reload_or_restart_outdates_the_check);
  tcase_add_loop_test (tests, storage_is_lost_if_only_a_standby_reaches_it_for_30_s, 0, 2);
  suite_add_tcase (suite, tests);
  srunner_run_all (runner, CK_ENV);
  n_failed = srunner_ntests_failed (runner);
  srunner_free (runner);
  return n_failed == 0 ? EXIT_SUCCESS : EXIT_FAILURE;
}
