/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <arpa/inet.h>
#include <check.h>
#include <net/ethernet.h>
#include <poll.h>
#include <stdio.h>
#include <string.h>

#include "cable-fixture.h"
#include "cluster-error.h"
#include "cluster-resource-private.h"
#include "module-host.h"

static gboolean
is_present (const char *address)
{
  return cable_run ("ip -o addr show dev v0 | grep -qF ' %s'", address);
}

static ModuleHost *
open_address (const char *properties)
{
  return module_host_new ("ip-address", "ip-address", "address", properties);
}

static void
bring_online (ModuleHost *host)
{
  g_autoptr(GError) error = NULL;
  ClusterResourceResult result = module_host_online (host, &error);

  ck_assert_msg (result == CLUSTER_RESOURCE_DONE, "%s", error != NULL ? error->message : "");
}

static void
fail_online (const char            *properties,
             ClusterResourceResult  expected,
             const char            *text)
{
  g_autoptr(ModuleHost) host = open_address (properties);
  g_autoptr(GError) error = NULL;
  ClusterResourceResult result = module_host_online (host, &error);

  ck_assert_ptr_nonnull (error);
  ck_assert_msg (result == expected && strstr (error->message, text) != NULL, "%d %s", result, error->message);
}

static void
setup (void)
{
  /* Each test begins with what prepare_network() made, and nothing else. */
  ck_assert (cable_run ("ip addr flush dev v0 && ip addr add 192.0.2.2/24 dev v0 && ip addr add 2001:db8::2/64 dev v0 nodad && ip link set v0 up"));
  cable_on_peer ("ip addr flush dev v1; ip link set v1 up; ip addr add 192.0.2.1/24 dev v1 && ip addr add 2001:db8::1/64 dev v1 nodad");
}

START_TEST (ipv4_comes_and_goes)
{
  g_autoptr(ModuleHost) host = open_address ("{'Address': <'192.0.2.7'>, 'ConflictTimeoutMs': <uint32 100>}");
  /* An ARP request that says 192.0.2.7 is at v0's hardware address, to nobody */
  const guint8 announcement[] = { 192, 0, 2, 7, 0, 0, 0, 0, 0, 0, 192, 0, 2, 7 };
  pid_t listener = cable_listen (ETH_P_ARP, announcement, sizeof announcement);
  g_autoptr(GError) error = NULL;

  bring_online (host);
  ck_assert (is_present ("192.0.2.7/24"));
  ck_assert (module_host_is_alive (host, &error));
  ck_assert (module_host_get_table (host)->looks_alive (module_host_get_resource (host)));
  cable_assert_heard (listener);
  ck_assert_int_eq (module_host_offline (host, &error), CLUSTER_RESOURCE_DONE);
  ck_assert (!is_present ("192.0.2.7"));
  ck_assert (is_present ("192.0.2.2/24"));
  ck_assert_int_eq (module_host_offline (host, &error), CLUSTER_RESOURCE_DONE);
}
END_TEST

START_TEST (ipv6_comes_and_goes)
{
  g_autoptr(ModuleHost) host = open_address ("{'Address': <'2001:db8::7'>}");
  guint8 announcement[24] = { 0x88, 0 };
  pid_t listener;

  /* A neighbour advertisement: type and code, then, after checksum and flags, the target */
  inet_pton (AF_INET6, "2001:db8::7", announcement + 8);
  listener = cable_listen (ETH_P_IPV6, announcement + 8, 16);
  bring_online (host);
  ck_assert (is_present ("2001:db8::7/64"));
  ck_assert (!cable_run ("ip -6 addr show dev v0 tentative | grep -q 2001:db8::7"));
  cable_assert_heard (listener);
  ck_assert (module_host_is_alive (host, NULL));
  ck_assert_int_eq (module_host_offline (host, NULL), CLUSTER_RESOURCE_DONE);
  ck_assert (!is_present ("2001:db8::7"));
}
END_TEST

START_TEST (ipv6_is_not_a_source_address)
{
  g_autoptr(ModuleHost) host = open_address ("{'Address': <'2001:db8::7'>, 'ConflictCheck': <false>}");

  bring_online (host);
  ck_assert (cable_run ("ip -6 route get 2001:db8::6 | grep ' src ' | grep -qv 'src 2001:db8::7 '"));
  ck_assert (cable_run ("ip -6 addr show dev v0 | grep -A 1 2001:db8::7/ | grep -q 'valid_lft forever preferred_lft 0sec'"));
}
END_TEST

START_TEST (ipv6_without_check_does_not_wait)
{
  g_autoptr(ModuleHost) host = open_address ("{'Address': <'2001:db8::7'>, 'ConflictCheck': <false>}");

  bring_online (host);
  ck_assert (is_present ("2001:db8::7/64"));
  ck_assert (cable_run ("ip -6 addr show dev v0 | grep -q '2001:db8::7/64 .*nodad'"));
}
END_TEST

static gboolean
reports_no_link (ModuleHost *host)
{
  g_autoptr(GVariant) health = cluster_resource_dup_health (module_host_get_resource (host));
  g_autofree char *text = health != NULL ? g_variant_print (health, FALSE) : g_strdup ("");

  return strstr (text, "'outage'") != NULL && strstr (text, "'no-link'") != NULL;
}

/* Checks as a monitor does after each suspicion, until the module has repaired or reported the fault. */
#define CHECK_UNTIL(host, condition) \
  while (!(condition)) \
    ck_assert (module_host_is_alive (host, NULL))

START_TEST (an_address_outlasts_a_restart_of_networking)
{
  g_autoptr(ModuleHost) host = open_address (_i == 0 ? "{'Address': <'192.0.2.7'>}" : "{'Address': <'2001:db8::7'>}");
  const char *address = _i == 0 ? "192.0.2.7" : "2001:db8::7";

  bring_online (host);
  ck_assert (cable_run ("ip addr flush dev v0 && ip link set v0 down"));
  ck_assert (module_host_wait_failure (host, 20000, NULL));
  ck_assert (!module_host_is_certain (host));
  CHECK_UNTIL (host, reports_no_link (host));
  setup ();
  CHECK_UNTIL (host, !reports_no_link (host));
  ck_assert (is_present (address));
  module_host_terminate (host);
  ck_assert (!module_host_is_alive (host, NULL));
  ck_assert (!is_present (address));
}
END_TEST

START_TEST (an_address_that_was_moved_by_hand_is_not_added_again)
{
  g_autoptr(ModuleHost) host = open_address ("{'Address': <'192.0.2.7'>}");
  g_autoptr(GError) error = NULL;

  bring_online (host);
  ck_assert (cable_run ("ip addr del 192.0.2.7/24 dev v0"));
  if (_i == 0)
    cable_on_peer ("ip addr add 192.0.2.7/24 dev v1");
  else
    module_host_get_resource (host)->maintained_until_s = G_MAXINT;
  while (module_host_is_alive (host, &error))
    ck_assert (!is_present ("192.0.2.7"));
  ck_assert_int_eq (error->code, _i == 0 ? CLUSTER_ERROR_CONFLICT : CLUSTER_ERROR_NOT_FOUND);
}
END_TEST

START_TEST (a_dead_link_is_an_event)
{
  g_autoptr(ModuleHost) host = open_address ("{'Address': <'192.0.2.7'>, 'ConflictCheck': <false>}");
  g_autofree char *message = NULL;
  g_autoptr(GError) error = NULL;

  bring_online (host);
  /* The other end of the cable: this end loses its carrier. */
  cable_on_peer ("ip link set v1 down");
  ck_assert (module_host_wait_failure (host, 20000, &message));
  ck_assert_msg (!module_host_is_certain (host), "%s", message);
  CHECK_UNTIL (host, reports_no_link (host));
  module_host_terminate (host);
  ck_assert (!is_present ("192.0.2.7"));
  ck_assert_int_eq (module_host_online (host, &error), CLUSTER_RESOURCE_FAILED);
  ck_assert_msg (strstr (error->message, "carrier") != NULL, "%s", error->message);
}
END_TEST

START_TEST (an_ipv4_conflict_is_found)
{
  cable_on_peer ("ip addr add 192.0.2.7/24 dev v1");
  fail_online ("{'Address': <'192.0.2.7'>}", CLUSTER_RESOURCE_FAILED, "MAC address");
  ck_assert (!is_present ("192.0.2.7"));
}
END_TEST

START_TEST (an_ipv6_conflict_is_found)
{
  cable_on_peer ("ip addr add 2001:db8::7/64 dev v1 nodad");
  fail_online ("{'Address': <'2001:db8::7'>}", CLUSTER_RESOURCE_FAILED, "another machine");
  ck_assert (!is_present ("2001:db8::7"));
}
END_TEST

START_TEST (without_check_it_is_taken)
{
  g_autoptr(ModuleHost) host = open_address ("{'Address': <'192.0.2.7'>, 'ConflictCheck': <false>, 'Announce': <uint32 0>}");

  cable_on_peer ("ip addr add 192.0.2.7/24 dev v1");
  bring_online (host);
  ck_assert (is_present ("192.0.2.7/24"));
}
END_TEST

START_TEST (the_nodes_own_address_is_not_touched)
{
  g_autoptr(ModuleHost) host = open_address ("{'Address': <'192.0.2.2'>}");

  fail_online ("{'Address': <'192.0.2.2'>}", CLUSTER_RESOURCE_NOT_ON_THIS_NODE, "but not by the cluster");
  module_host_terminate (host);
  ck_assert_int_eq (module_host_offline (host, NULL), CLUSTER_RESOURCE_DONE);
  ck_assert (is_present ("192.0.2.2/24"));
}
END_TEST

START_TEST (a_broadcast_address_is_refused)
{
  g_autoptr(ModuleHost) host = open_address ("{'Address': <'192.0.2.255'>, 'PrefixLength': <uint32 31>}");

  fail_online ("{'Address': <'192.0.2.255'>}", CLUSTER_RESOURCE_NOT_ON_ANY_NODE, "broadcast address of its /24 subnet");
  fail_online ("{'Address': <'192.0.2.7'>, 'PrefixLength': <uint32 30>}", CLUSTER_RESOURCE_NOT_ON_ANY_NODE, "/30 subnet");
  bring_online (host);
  ck_assert (is_present ("192.0.2.255/31"));
}
END_TEST

/* A monitor died with the address on the interface; the next one goes on with it, or takes it away. */
START_TEST (a_left_address_is_taken_over)
{
  g_autoptr(ModuleHost) first = open_address ("{'Address': <'192.0.2.7'>, 'ConflictCheck': <false>}");
  g_autoptr(ModuleHost) second = open_address ("{'Address': <'192.0.2.7'>}");
  g_autoptr(ModuleHost) third = open_address ("{'Address': <'192.0.2.7'>}");

  bring_online (first);
  bring_online (second);
  ck_assert (module_host_is_alive (second, NULL));
  module_host_terminate (third);
  ck_assert (!is_present ("192.0.2.7"));
}
END_TEST

/* Of several addresses in a subnet of their own the first may go without the others. */
START_TEST (neighbours_stay)
{
  g_autoptr(ModuleHost) first = open_address ("{'Address': <'198.51.100.1'>, 'PrefixLength': <uint32 24>, 'Interface': <'v0'>, 'ConflictCheck': <false>}");
  g_autoptr(ModuleHost) second = open_address ("{'Address': <'198.51.100.2'>, 'ConflictCheck': <false>}");

  bring_online (first);
  bring_online (second);
  ck_assert (is_present ("198.51.100.2/24"));
  ck_assert_int_eq (module_host_offline (first, NULL), CLUSTER_RESOURCE_DONE);
  ck_assert (is_present ("198.51.100.2/24"));
  ck_assert (module_host_is_alive (second, NULL));
}
END_TEST

START_TEST (what_cannot_come_online)
{
  static const struct
  {
    const char *properties;
    ClusterResourceResult result;
    const char *text;
  } cases[] = {
    { "{}", CLUSTER_RESOURCE_NOT_ON_ANY_NODE, "Address is empty" },
    { "{'Address': <'192.0.2.300'>}", CLUSTER_RESOURCE_NOT_ON_ANY_NODE, "192.0.2.300" },
    { "{'Address': <'192.0.2.7/24'>}", CLUSTER_RESOURCE_NOT_ON_ANY_NODE, "PrefixLength" },
    { "{'Address': <'ädress'>}", CLUSTER_RESOURCE_NOT_ON_ANY_NODE, "ädress" },
    { "{'Address': <'224.0.0.1'>}", CLUSTER_RESOURCE_NOT_ON_ANY_NODE, "unicast host address" },
    { "{'Address': <'::'>}", CLUSTER_RESOURCE_NOT_ON_ANY_NODE, "unicast host address" },
    { "{'Address': <'192.0.2.7'>, 'PrefixLength': <uint32 33>}", CLUSTER_RESOURCE_NOT_ON_ANY_NODE, "33" },
    { "{'Address': <'192.0.2.7'>, 'Interface': <'a-name-that-is-too-long'>}", CLUSTER_RESOURCE_NOT_ON_ANY_NODE, "15" },
    { "{'Address': <'192.0.2.7'>, 'Interface': <'eth99'>}", CLUSTER_RESOURCE_NOT_ON_THIS_NODE, "eth99" },
    { "{'Address': <'203.0.113.7'>}", CLUSTER_RESOURCE_NOT_ON_THIS_NODE, "subnet" },
    { "{'Address': <'203.0.113.7'>, 'Interface': <'v0'>}", CLUSTER_RESOURCE_NOT_ON_THIS_NODE, "PrefixLength" },
    { "{'Address': <'fe80::7'>}", CLUSTER_RESOURCE_NOT_ON_ANY_NODE, "link-local" },
  };

  for (gsize i = 0; i < G_N_ELEMENTS (cases); i++)
    fail_online (cases[i].properties, cases[i].result, cases[i].text);
}
END_TEST

typedef struct
{
  ModuleHost *host;
  pid_t listener;
} Termination;

/* Waits for the first probe on the cable and then terminates. */
static gpointer
terminate (gpointer data)
{
  Termination *termination = data;

  cable_assert_heard (termination->listener);
  module_host_terminate (termination->host);
  return NULL;
}

START_TEST (terminate_ends_a_probe)
{
  g_autoptr(ModuleHost) host = open_address ("{'Address': <'192.0.2.7'>, 'ConflictTimeoutMs': <uint32 20000>}");
  const guint8 probe[] = { 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 192, 0, 2, 7 };
  Termination termination = { host, cable_listen (ETH_P_ARP, probe, sizeof probe) };
  gint64 before = g_get_monotonic_time ();
  g_autoptr(GError) error = NULL;
  GThread *thread = g_thread_new ("terminate", terminate, &termination);

  ck_assert_int_eq (module_host_online (host, &error), CLUSTER_RESOURCE_FAILED);
  ck_assert (g_error_matches (error, G_IO_ERROR, G_IO_ERROR_CANCELLED));
  ck_assert_int_lt (g_get_monotonic_time () - before, 15 * G_USEC_PER_SEC);
  g_thread_join (thread);
  ck_assert (!is_present ("192.0.2.7"));
}
END_TEST

static char *
ask (ModuleHost *host,
     const char *verb,
     const char *input)
{
  g_autoptr(GVariant) output = NULL;
  g_autoptr(GError) error = NULL;

  ck_assert_msg (module_host_type_control (host, verb, input, &output, &error) == CLUSTER_RESOURCE_DONE, "%s", error != NULL ? error->message : "");
  return g_variant_print (output, FALSE);
}

/* ARP probes for 192.0.2.7: of a machine that is about to take it, and of a node that only checks it. */
#define PROBE(...) { 0, 1, 8, 0, 6, 4, 0, 1, 2, 0, 0, 0, 0, 9, 0, 0, 0, 0, __VA_ARGS__, 192, 0, 2, 7 }
static const guint8 claim[] = PROBE (0, 0, 0, 0, 0, 0), inquiry[] = PROBE (2, 'c', 'h', 'e', 'c', 'k');

START_TEST (a_check_ignores_probes)
{
  g_autoptr(ModuleHost) host = open_address ("{'Address': <'192.0.2.9'>}");
  pid_t sender = cable_repeat (ETH_P_ARP, claim, sizeof claim), listener = cable_listen (ETH_P_ARP, inquiry + 14, sizeof inquiry - 14);
  g_autofree char *answer = ask (host, "check", "{'Address': <'192.0.2.7'>, 'ConflictTimeoutMs': <uint32 100>}");

  ck_assert_msg (strstr (answer, "'free': <true>") != NULL, "%s", answer);
  cable_assert_heard (listener);
  fail_online ("{'Address': <'192.0.2.7'>, 'ConflictTimeoutMs': <uint32 5000>}", CLUSTER_RESOURCE_FAILED, "02:00:00:00:00:09");
  cable_stop (sender);
}
END_TEST

START_TEST (a_check_on_another_node_does_not_stop_a_start)
{
  g_autoptr(ModuleHost) host = open_address ("{'Address': <'192.0.2.7'>, 'ConflictTimeoutMs': <uint32 100>}");
  pid_t sender = cable_repeat (ETH_P_ARP, inquiry, sizeof inquiry);

  bring_online (host);
  cable_stop (sender);
}
END_TEST

START_TEST (wizards_are_answered)
{
  g_autoptr(ModuleHost) host = open_address ("{'Address': <'192.0.2.9'>}");
  g_autofree char *interfaces = ask (host, "choices", "{'property': <'Interface'>}");
  g_autofree char *subnets = ask (host, "choices", "{'property': <'Address'>}");
  g_autofree char *is_free = ask (host, "check", "{'Address': <'192.0.2.7'>, 'ConflictTimeoutMs': <uint32 100>}");
  g_autofree char *is_taken = ask (host, "check", "{'Address': <'192.0.2.1'>}");
  g_autofree char *is_own = ask (host, "check", "{'Address': <'192.0.2.2'>}");
  g_autofree char *is_wrong = ask (host, "validate", "{'Address': <'nonsense'>}");
  g_autofree char *is_right = ask (host, "validate", "{'Address': <'203.0.113.1'>}");

  ck_assert_msg (strstr (interfaces, "'v0'") != NULL && strstr (interfaces, "192.0.2.0/24") != NULL, "%s", interfaces);
  ck_assert_msg (strstr (subnets, "2001:db8::/64") != NULL, "%s", subnets);
  ck_assert_msg (strstr (is_free, "'free': <true>") != NULL, "%s", is_free);
  ck_assert_msg (strstr (is_taken, "'free': <false>") != NULL && strstr (is_taken, "MAC address") != NULL, "%s", is_taken);
  ck_assert_msg (strstr (is_own, "'free': <false>") != NULL && strstr (is_own, "'property': <'Address'>") != NULL, "%s", is_own);
  ck_assert_msg (strstr (is_wrong, "nonsense") != NULL, "%s", is_wrong);
  ck_assert_str_eq (is_right, "{'problems': <@aa{sv} []>}");
}
END_TEST

START_TEST (a_link_local_address_is_another_one_on_each_interface)
{
  g_autoptr(ModuleHost) one = open_address ("{'Address': <'fe80::47'>, 'PrefixLength': <uint32 64>, 'Interface': <'v0'>}");
  g_autoptr(ModuleHost) other = open_address ("{'Address': <'fe80::47'>, 'PrefixLength': <uint32 64>, 'Interface': <'w0'>}");

  ck_assert (cable_run ("ip link add w0 up type veth peer name w1 && ip link set w1 up"));
  bring_online (one);
  bring_online (other);
  ck_assert_int_eq (module_host_offline (one, NULL), CLUSTER_RESOURCE_DONE);
  ck_assert (module_host_is_alive (other, NULL));
  ck_assert_int_eq (module_host_offline (other, NULL), CLUSTER_RESOURCE_DONE);
  ck_assert (cable_run ("ip link del w0"));
}
END_TEST

/* The kernel gives a long list in parts, and says when it has changed between them. */
START_TEST (other_addresses_may_come_and_go)
{
  g_autoptr(ModuleHost) host = open_address ("{'Address': <'192.0.2.7'>}");
  g_autoptr(GError) error = NULL;
  FILE *changing;

  ck_assert (cable_run ("for i in $(seq 250); do echo addr add 10.1.0.$i/32 dev v0; echo addr add 10.1.1.$i/32 dev v0; done | ip -batch -"));
  bring_online (host);
  changing = popen ("for i in $(seq 300); do ip addr add 10.2.0.1/32 dev v0; ip addr del 10.2.0.1/32 dev v0; done", "r");
  while (poll (&(struct pollfd) { .fd = fileno (changing), .events = POLLIN }, 1, 0) == 0)
    ck_assert_msg (module_host_is_alive (host, &error), "%s", error != NULL ? error->message : "");
  pclose (changing);
}
END_TEST

int
main (void)
{
  Suite *suite = suite_create ("ip-address");
  TCase *tests = tcase_create ("all");
  SRunner *runner;
  int n_failed;

  if (!cable_lay ())
    {
      printf ("no network namespace can be made here, or the program 'ip' is missing\n");
      return 77;
    }
  tcase_add_checked_fixture (tests, setup, NULL);
  tcase_set_timeout (tests, 30);
  tcase_add_test (tests, ipv4_comes_and_goes);
  tcase_add_test (tests, ipv6_comes_and_goes);
  tcase_add_test (tests, ipv6_is_not_a_source_address);
  tcase_add_test (tests, ipv6_without_check_does_not_wait);
  tcase_add_loop_test (tests, an_address_outlasts_a_restart_of_networking, 0, 2);
  tcase_add_loop_test (tests, an_address_that_was_moved_by_hand_is_not_added_again, 0, 2);
  tcase_add_test (tests, a_dead_link_is_an_event);
  tcase_add_test (tests, an_ipv4_conflict_is_found);
  tcase_add_test (tests, a_check_ignores_probes);
  tcase_add_test (tests, a_check_on_another_node_does_not_stop_a_start);
  tcase_add_test (tests, an_ipv6_conflict_is_found);
  tcase_add_test (tests, without_check_it_is_taken);
  tcase_add_test (tests, the_nodes_own_address_is_not_touched);
  tcase_add_test (tests, a_broadcast_address_is_refused);
  tcase_add_test (tests, a_left_address_is_taken_over);
  tcase_add_test (tests, neighbours_stay);
  tcase_add_test (tests, what_cannot_come_online);
  tcase_add_test (tests, terminate_ends_a_probe);
  tcase_add_test (tests, wizards_are_answered);
  tcase_add_test (tests, a_link_local_address_is_another_one_on_each_interface);
  tcase_add_test (tests, other_addresses_may_come_and_go);
  suite_add_tcase (suite, tests);

  runner = srunner_create (suite);
  srunner_run_all (runner, CK_ENV);
  n_failed = srunner_ntests_failed (runner);
  srunner_free (runner);
  cable_remove ();
  return n_failed == 0 ? 0 : 1;
}
