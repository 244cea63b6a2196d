/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <check.h>
#include <stdio.h>

#include "cable-fixture.h"
#include "module-host.h"

/* What the clients of an address see when it leaves a node whose server keeps running. */

#define WAIT_S 10

static const struct
{
  const char *address;
  const char *own;
  const char *listen;
} cases[] = {
  { "192.0.2.7", "192.0.2.2", "0.0.0.0" },
  { "192.0.2.7", "192.0.2.2", "::" },
  { "2001:db8::7", "2001:db8::2", "::" },
};

static void
setup (void)
{
  ck_assert (
    cable_run ("ip addr flush dev v0 && ip addr add 192.0.2.2/24 dev v0 && ip addr add 2001:db8::2/64 dev v0 nodad"));
  cable_on_peer ("ip addr flush dev v1 && ip link set v1 up && ip addr add 192.0.2.1/24 dev v1"
                 " && ip addr add 2001:db8::1/64 dev v1 nodad");
  ck_assert (cable_run ("until ip link show v0 | grep -q 'state UP'; do sleep 0.01; done"));
}

static ModuleHost *
start_address (const char *address)
{
  g_autofree char *properties = g_strdup_printf ("{'Address': <'%s'>, 'ConflictCheck': <false>}", address);
  ModuleHost *host = module_host_new ("ip-address", "ip-address", "address", properties);

  ck_assert_int_eq (module_host_online (host, NULL), CLUSTER_RESOURCE_DONE);
  return host;
}

static GSocket *
listen_on (const char *text)
{
  g_autoptr (GSocketAddress) address = g_inet_socket_address_new_from_string (text, 0);
  GSocket *server = g_socket_new (g_socket_address_get_family (address), G_SOCKET_TYPE_STREAM, 0, NULL);

  ck_assert (g_socket_bind (server, address, TRUE, NULL) && g_socket_listen (server, NULL));
  g_socket_set_timeout (server, WAIT_S);
  return server;
}

static GSocket *
connect_to (GSocket *server, const char *text)
{
  g_autoptr (GSocketAddress) bound = g_socket_get_local_address (server, NULL);
  g_autoptr (GSocketAddress) address =
    g_inet_socket_address_new_from_string (text, g_inet_socket_address_get_port (G_INET_SOCKET_ADDRESS (bound)));
  GSocket *client = g_socket_new_from_fd (cable_open_peer_socket (g_socket_address_get_family (address)), NULL);

  g_socket_set_timeout (client, WAIT_S);
  ck_assert (g_socket_connect (client, address, NULL, NULL));
  return client;
}

START_TEST (only_the_clients_of_the_address_are_reset)
{
  g_autoptr (ModuleHost) host = start_address (cases[_i].address);
  g_autoptr (GSocket) server = listen_on (cases[_i].listen);
  g_autoptr (GSocket) client = connect_to (server, cases[_i].address);
  G_GNUC_UNUSED g_autoptr (GSocket) served = g_socket_accept (server, NULL, NULL);
  g_autoptr (GSocket) bystander = connect_to (server, cases[_i].own);
  g_autoptr (GSocket) other = g_socket_accept (server, NULL, NULL);
  g_autoptr (GError) error = NULL;
  char byte;

  ck_assert_int_eq (module_host_offline (host, NULL), CLUSTER_RESOURCE_DONE);
  ck_assert_int_eq (g_socket_receive (client, &byte, 1, NULL, &error), -1);
  ck_assert_msg (g_error_matches (error, G_IO_ERROR, G_IO_ERROR_CONNECTION_CLOSED), "%s", error->message);
  ck_assert_int_eq (g_socket_send (other, "x", 1, NULL, NULL), 1);
  ck_assert_int_eq (g_socket_receive (bystander, &byte, 1, NULL, NULL), 1);
  ck_assert (!cable_run ("ip route show table all | grep -qF '%s '", cases[_i].address));
}
END_TEST

/* A monitor has died in the middle of a stop, and the next one is told to start the address. */
START_TEST (an_address_without_its_local_route_is_added_again)
{
  const char *address = cases[_i].address;
  G_GNUC_UNUSED g_autoptr (ModuleHost) dead = start_address (address);
  g_autoptr (ModuleHost) host = NULL;
  g_autoptr (GSocket) server = listen_on (cases[_i].listen);
  g_autoptr (GSocket) client = connect_to (server, address);

  g_clear_object (&client);
  ck_assert (cable_run ("ip route del local %s dev v0 table local", address));
  host = start_address (address);
  client = connect_to (server, address);
  ck_assert_int_eq (module_host_offline (host, NULL), CLUSTER_RESOURCE_DONE);
}
END_TEST

int
main (void)
{
  Suite *suite;
  TCase *tests;
  SRunner *runner;
  int n_failed;

  if (!cable_lay ())
    {
      printf ("cannot create a network namespace, or the program 'ip' is missing\n");
      return 77;
    }
  suite = suite_create ("ip-address-reset");
  tests = tcase_create ("all");
  tcase_add_checked_fixture (tests, setup, NULL);
  tcase_set_timeout (tests, 30);
  tcase_add_loop_test (tests, only_the_clients_of_the_address_are_reset, 0, G_N_ELEMENTS (cases));
  tcase_add_loop_test (tests, an_address_without_its_local_route_is_added_again, 1, G_N_ELEMENTS (cases));
  suite_add_tcase (suite, tests);
  runner = srunner_create (suite);
  srunner_run_all (runner, CK_ENV);
  n_failed = srunner_ntests_failed (runner);
  srunner_free (runner);
  cable_remove ();
  return n_failed == 0 ? 0 : 1;
}
