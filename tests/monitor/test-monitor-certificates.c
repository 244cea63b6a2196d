/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <check.h>
#include <stdlib.h>
#include <string.h>

#include "cluster-certificate.h"
#include "cs-health-request.h"
#include "monitor-fixture.h"

/* The expiry of certificates, in files and in the HTTPS check of a real monitor. */

/* Writes NAME.pem with the key and the certificate. The arguments are NAME, the common name, the end and the issuer. */
#define CERTIFY_SCRIPT                                                                                                 \
  ": >index; echo 01 >serial; "                                                                                        \
  "printf '[ca]\\ndefault_ca=a\\n[a]\\ndatabase=index\\nserial=serial\\nnew_certs_dir=.\\ndefault_md=sha256\\n"        \
  "policy=p\\n[p]\\ncommonName=supplied\\n' >config; "                                                                 \
  "openssl req -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -keyout key -out request -subj /CN=$1; "             \
  "if [ $3 = $0 ]; then by='-selfsign -keyfile key'; else by=\"-cert $3.pem -keyfile $3.pem\"; fi; "                   \
  "openssl ca -batch -notext -config config $by -in request -out new -startdate 200101000000Z "                        \
  "-enddate $(date -u -d \"$2\" +%y%m%d%H%M%SZ); cat key >>new; mv new $0.pem"

/* It takes a renewed certificate without forgetting its sessions. */
#define SERVER_SCRIPT                                                                                                  \
  "import contextlib, socket, ssl, sys\n"                                                                              \
  "context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)\n"                                                                \
  "listener = socket.create_server(('127.0.0.1', 0))\n"                                                                \
  "print(listener.getsockname()[1], flush=True)\n"                                                                     \
  "while True:\n"                                                                                                      \
  "    plain = listener.accept()[0]\n"                                                                                 \
  "    with contextlib.suppress(OSError), plain:\n"                                                                    \
  "        context.load_cert_chain(sys.argv[1] + '/site.pem')\n"                                                       \
  "        with context.wrap_socket(plain, server_side=True) as client:\n"                                             \
  "            client.recv(4096)\n"                                                                                    \
  "            client.sendall(b'HTTP/1.1 200 OK\\r\\n\\r\\n')\n"

#define PLAIN_SERVER_SCRIPT                                                                                            \
  "from http.server import BaseHTTPRequestHandler, HTTPServer\n"                                                       \
  "server = HTTPServer(('127.0.0.1', 0), BaseHTTPRequestHandler)\n"                                                    \
  "print(server.server_port, flush=True)\n"                                                                            \
  "server.serve_forever()\n"

static MonitorFixture *fixture;
static GSubprocess *server;

static void
setup (void)
{
  fixture = monitor_fixture_new ();
}

static void
teardown (void)
{
  if (server != NULL)
    {
      g_subprocess_force_exit (server);
      g_subprocess_wait (server, NULL, NULL);
    }
  g_clear_object (&server);
  monitor_fixture_free (fixture);
}

/* Returns the text of the file. */
static char *
certify (const char *name, const char *subject, const char *end, const char *issuer)
{
  const char *argv[] = { "/bin/sh", "-ec", CERTIFY_SCRIPT, name, subject, end, issuer, NULL };
  g_autofree char *path = g_strdup_printf ("%s/%s.pem", fixture->dir, name), *errors = NULL;
  char *text;
  int status;

  ck_assert (g_spawn_sync (fixture->dir, (char **) argv, NULL, 0, NULL, NULL, NULL, &errors, &status, NULL));
  ck_assert_msg (status == 0, "%s", errors);
  ck_assert (g_file_get_contents (path, &text, NULL, NULL));
  return text;
}

/* Returns the port. */
static char *
run_server (const char *script)
{
  g_autoptr (GDataInputStream) output = NULL;
  char *port;

  server = g_subprocess_new (G_SUBPROCESS_FLAGS_STDOUT_PIPE, NULL, "python3", "-c", script, fixture->dir, NULL);
  ck_assert_ptr_nonnull (server);
  output = g_data_input_stream_new (g_subprocess_get_stdout_pipe (server));
  port = g_data_input_stream_read_line (output, NULL, NULL, NULL);
  ck_assert_ptr_nonnull (port);
  return port;
}

static void
start_server (void)
{
  g_autofree char *port = run_server (SERVER_SCRIPT), *check = NULL;

  check = g_strdup_printf (", 'AwaitCheck': <true>, 'Check': <{'Target': <'https://:%s/?token=hush'>, 'Id': <'one'>, "
                           "'IntervalMs': <@u 100>, 'TimeoutMs': <@u 30000>, 'Misses': <@u 3>, 'Action': <'recover'>}>",
                           port);
  monitor_fixture_start (fixture);
  monitor_fixture_run (fixture, ID_A, "online=done", NULL, check);
}

/* Waits until @key is the only condition, or until there is none. */
static void
await_condition (const char *key, const char *text)
{
  for (;;)
    {
      g_autoptr (CsReport) report = monitor_fixture_expect (fixture, CS_REPORT_HEALTH, ID_A);
      g_autoptr (GVariant) list = report->health != NULL ? g_variant_get_child_value (report->health, 0) : NULL;
      gsize count = list != NULL ? g_variant_n_children (list) : 0;
      const char *found = NULL, *message = "";

      if (count > 0)
        g_variant_get_child (list, 0, "(&s&s&s)", &found, &message, NULL);
      if (count > 1 || g_strcmp0 (found, key) != 0)
        continue;
      ck_assert_msg (strstr (message, text) != NULL && strstr (message, "hush") == NULL, "%s", message);
      return;
    }
}

START_TEST (a_check_announces_the_expiry_and_sees_the_renewal)
{
  g_free (certify ("site", "shop.test", "20 days", "site"));
  start_server ();
  await_condition ("certificate-expiring", "“CN=shop.test” for https://127.0.0.1:");
  g_free (certify ("site", "shop.test", "2021-02-03 04:05", "site"));
  await_condition ("certificate-expired", "expired on 2021-02-03 04:05 UTC");
  g_free (certify ("site", "shop.test", "22 days", "site"));
  await_condition (NULL, "");
  ck_assert_uint_eq (monitor_fixture_count_trace (fixture, "terminate"), 0);
}
END_TEST

START_TEST (a_removed_check_leaves_no_condition)
{
  g_autofree char *config = NULL;

  g_free (certify ("site", "shop.test", "1 day ago", "site"));
  start_server ();
  await_condition ("certificate-expired", "");
  config = g_strdup_printf ("{'Name': <'res-%s'>, 'Type': <'mock'>, 'Group': <'g'>, 'Node': <'n1'>}", ID_A);
  monitor_fixture_give (fixture, CS_ORDER_UPDATE, ID_A, config);
  await_condition (NULL, "");
}
END_TEST

static void
poked_cb (CsHealthAnswer answer, const char *message, gpointer user_data)
{
  *(CsHealthAnswer *) user_data = answer;
}

/* The poke tells a port that has changed to HTTPS from a sick server. With _i == 1, the port has not changed. */
START_TEST (a_node_without_tls_names_the_package_and_still_recognizes_https)
{
  g_autofree char *port = NULL, *text = NULL, *message = NULL;
  g_autoptr (CsHealthUrl) url = NULL;
  CsHealthAnswer answer = CS_ANSWER_PENDING;

  g_setenv ("GIO_USE_TLS", "dummy", TRUE);
  g_free (certify ("site", "shop.test", "30 days", "site"));
  port = run_server (_i == 0 ? SERVER_SCRIPT : PLAIN_SERVER_SCRIPT);
  text = g_strdup_printf ("https://:%s/", port);
  url = cs_health_url_parse (text, "127.0.0.1", NULL);
  ck_assert_int_eq (cs_health_request_run (url, 30000, &message), CS_ANSWER_UNKNOWN);
  ck_assert_msg (strstr (message, "install the package glib-networking") != NULL, "%s", message);
  cs_health_request_poke (url, 30000, poked_cb, &answer);
  while (answer == CS_ANSWER_PENDING)
    g_main_context_iteration (NULL, TRUE);
  ck_assert_int_eq (answer, _i == 0 ? CS_ANSWER_PASSED : CS_ANSWER_MISSED);
}
END_TEST

static void
assert_first (const char *chain, const char *authorities, const char *subject)
{
  ClusterExpiry expiry = { 0 };

  cluster_expiry_add_pem (&expiry, chain, authorities);
  ck_assert_int_eq (expiry.is_known, *subject != '\0');
  ck_assert_str_eq (expiry.subject, subject);
}

START_TEST (only_the_issuers_in_a_bundle_count)
{
  g_autofree char *root = certify ("root", "root", "10 days", "root");
  g_autofree char *renewed = certify ("renewed", "root", "900 days", "renewed");
  g_autofree char *other = certify ("other", "other", "1 day ago", "other");
  g_autofree char *middle = certify ("middle", "middle", "50 days", "root");
  g_autofree char *node = certify ("node", "node", "100 days", "middle");
  g_autofree char *chain = g_strconcat (node, middle, NULL), *bundle = g_strconcat (other, root, NULL);
  g_autofree char *longer = g_strconcat (bundle, renewed, NULL);

  assert_first (node, NULL, "CN=node");
  assert_first (chain, NULL, "CN=middle");
  assert_first (chain, bundle, "CN=root");
  assert_first (chain, longer, "CN=middle");
  assert_first (other, other, "CN=other");
  assert_first ("-----BEGIN CERTIFICATE-----\nx\n-----END CERTIFICATE-----\n-----BEGIN CERTIFICATE-----", bundle, "");
}
END_TEST

int
main (void)
{
  Suite *suite = suite_create ("monitor-certificates");
  TCase *tests = tcase_create ("certificates");
  SRunner *runner = srunner_create (suite);
  int n_failed;

  tcase_set_timeout (tests, 60);
  tcase_add_checked_fixture (tests, setup, teardown);
  tcase_add_test (tests, a_check_announces_the_expiry_and_sees_the_renewal);
  tcase_add_test (tests, a_removed_check_leaves_no_condition);
  tcase_add_loop_test (tests, a_node_without_tls_names_the_package_and_still_recognizes_https, 0, 2);
  tcase_add_test (tests, only_the_issuers_in_a_bundle_count);
  suite_add_tcase (suite, tests);
  srunner_run_all (runner, CK_ENV);
  n_failed = srunner_ntests_failed (runner);
  srunner_free (runner);
  return n_failed == 0 ? EXIT_SUCCESS : EXIT_FAILURE;
}
