/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <arpa/inet.h>
#include <check.h>
#include <net/ethernet.h>
#include <stdio.h>
#include <string.h>

#include "cable-fixture.h"
#include "cluster-error.h"
#include "cluster-resource-private.h"
#include "module-host.h"

/* The conflict check of an address that the cluster had a moment ago. Loop tests run for IPv4 and for IPv6. */

#define PEER_MAC "02:00:00:00:00:09"
#define WAIT_MS 20000
/* Longer than any test, so a start that waits for the whole check times out. */
#define ENDLESS_MS 60000

static const char *const addresses[] = { "192.0.2.7", "2001:db8::7" };

/* ARP packets of the peer: an answer for 192.0.2.7, and a probe for it. */
static const guint8 answer[] = { 0, 1, 8, 0, 6, 4, 0, 2, 2, 0, 0, 0, 0, 9, 192, 0, 2, 7, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0 };
static const guint8 claim[] = { 0, 1, 8, 0, 6, 4, 0, 1, 2, 0, 0, 0, 0, 9, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 192, 0, 2, 7 };

static void
setup (void)
{
  ck_assert (
    cable_run ("ip addr flush dev v0 && ip addr add 192.0.2.2/24 dev v0 && ip addr add 2001:db8::2/64 dev v0 nodad"));
  cable_on_peer ("ip addr flush dev v1 && ip link set v1 address " PEER_MAC " up && ip addr add 192.0.2.1/24 dev v1");
  ck_assert (cable_run ("until ip link show v0 | grep -q 'state UP'; do sleep 0.01; done"));
}

static gboolean
is_present (const char *address)
{
  return cable_run ("ip -o addr show | grep -qF ' %s/'", address);
}

/* The kernel answers for an IPv6 address only once it has joined the address's multicast group. */
static void
give_to_peer (int family)
{
  cable_on_peer (
    family == 0
      ? "ip addr add 192.0.2.7/24 dev v1"
      : "ip addr add 2001:db8::7/64 dev v1 nodad && until ip maddr show dev v1 | grep -q 'ff02::1:ff00:7$'; do sleep 0.01; done");
}

static ModuleHost *
open_recent (const char *address, guint check_ms)
{
  g_autofree char *properties =
    g_strdup_printf ("{'Address': <'%s'>, 'ConflictTimeoutMs': <uint32 %u>}", address, check_ms);
  ModuleHost *host = module_host_new ("ip-address", "ip-address", "address", properties);

  ck_assert (cable_run ("ip ntable change name ndisc_cache dev v0 retrans %u", check_ms));
  module_host_get_resource (host)->was_recently_online = TRUE;
  return host;
}

static void
bring_online (ModuleHost *host)
{
  g_autoptr (GError) error = NULL;
  ClusterResourceResult result = module_host_online (host, &error);

  ck_assert_msg (result == CLUSTER_RESOURCE_DONE, "%s", error != NULL ? error->message : "");
}

static void
assert_conflict (const char *message, const char *address)
{
  g_autofree char *expected =
    g_strdup_printf ("%s is in use on 'v0' by the machine with MAC address " PEER_MAC ";", address);

  ck_assert_msg (g_str_has_prefix (message, expected), "%s", message);
  ck_assert (!is_present (address));
}

static void
assert_late_conflict (ModuleHost *host, const char *address)
{
  g_autofree char *message = NULL;

  ck_assert (module_host_wait_failure (host, WAIT_MS, &message));
  assert_conflict (message, address);
  ck_assert (module_host_terminate (host));
}

static pid_t
listen_for_announcement (int family)
{
  static const guint8 gratuitous[] = { 192, 0, 2, 7, 0, 0, 0, 0, 0, 0, 192, 0, 2, 7 };
  guint8 advertisement[20] = { 0x20 }; /* the override flag, then the target */

  inet_pton (AF_INET6, addresses[1], advertisement + 4);
  return family == 0 ? cable_listen (ETH_P_ARP, gratuitous, sizeof gratuitous)
                     : cable_listen (ETH_P_IPV6, advertisement, sizeof advertisement);
}

START_TEST (the_address_is_usable_and_announced_before_the_check_ends)
{
  g_autoptr (ModuleHost) host = open_recent (addresses[_i], ENDLESS_MS);
  pid_t listener = listen_for_announcement (_i);

  bring_online (host);
  cable_assert_heard (listener);
  ck_assert (is_present (addresses[_i]));
  ck_assert (!cable_run ("ip -o addr show tentative | grep -qF ' %s/'", addresses[_i]));
  ck_assert_int_eq (module_host_offline (host, NULL), CLUSTER_RESOURCE_DONE);
  ck_assert (!is_present (addresses[_i]));
}
END_TEST

/* This is also how a lost owner looks that is still alive. */
START_TEST (a_machine_that_answers_at_once_prevents_the_start)
{
  g_autoptr (ModuleHost) host = open_recent (addresses[_i], ENDLESS_MS);
  g_autoptr (GError) error = NULL;

  give_to_peer (_i);
  ck_assert_int_eq (module_host_online (host, &error), CLUSTER_RESOURCE_FAILED);
  assert_conflict (error->message, addresses[_i]);
  ck_assert_uint_eq (module_host_get_checkpoint (host), 0); /* it was never added */
}
END_TEST

START_TEST (a_machine_that_misses_the_first_probe_is_found)
{
  g_autoptr (ModuleHost) host = open_recent (addresses[_i], 7500);

  bring_online (host);
  give_to_peer (_i);
  assert_late_conflict (host, addresses[_i]);
}
END_TEST

START_TEST (a_slow_answer_removes_the_address)
{
  g_autoptr (ModuleHost) host = open_recent (addresses[0], ENDLESS_MS);
  pid_t sender;

  bring_online (host);
  sender = cable_repeat (ETH_P_ARP, answer, sizeof answer);
  assert_late_conflict (host, addresses[0]);
  cable_stop (sender);
}
END_TEST

/* The probe makes the present owner announce the address. The copy stops, is terminated, or loses a conflict. */
START_TEST (every_removal_prompts_the_owner)
{
  g_autoptr (ModuleHost) host = open_recent (addresses[0], ENDLESS_MS);
  pid_t listener, sender;

  bring_online (host);
  listener = cable_listen (ETH_P_ARP, claim + 14, sizeof claim - 14);
  if (_i == 0)
    ck_assert_int_eq (module_host_offline (host, NULL), CLUSTER_RESOURCE_DONE);
  else if (_i == 1)
    ck_assert (module_host_terminate (host));
  else
    {
      sender = cable_repeat (ETH_P_ARP, answer, sizeof answer);
      assert_late_conflict (host, addresses[0]);
      cable_stop (sender);
    }
  cable_assert_heard (listener);
}
END_TEST

START_TEST (a_new_monitor_repeats_the_check)
{
  g_autoptr (ModuleHost) dead =
    module_host_new ("ip-address", "ip-address", "address", "{'Address': <'192.0.2.7'>, 'ConflictCheck': <false>}");
  g_autoptr (ModuleHost) host = open_recent (addresses[0], ENDLESS_MS);

  module_host_get_resource (host)->was_recently_online = FALSE;
  bring_online (dead);
  give_to_peer (0);
  bring_online (host);
  assert_late_conflict (host, addresses[0]);
}
END_TEST

START_TEST (a_later_claim_is_no_conflict)
{
  g_autoptr (ModuleHost) host = open_recent (addresses[0], ENDLESS_MS);
  g_autofree char *message = NULL;
  pid_t sender;

  bring_online (host);
  sender = cable_repeat (ETH_P_ARP, claim, sizeof claim);
  ck_assert_msg (!module_host_wait_failure (host, 100, &message), "%s", message);
  cable_stop (sender);
}
END_TEST

START_TEST (a_stop_ends_the_check)
{
  g_autoptr (ModuleHost) host = open_recent (addresses[0], ENDLESS_MS);
  g_autofree char *message = NULL;
  pid_t sender;

  bring_online (host);
  ck_assert_int_eq (module_host_offline (host, NULL), CLUSTER_RESOURCE_DONE);
  sender = cable_repeat (ETH_P_ARP, answer, sizeof answer); /* the next owner */
  ck_assert_msg (!module_host_wait_failure (host, 100, &message), "%s", message);
  cable_stop (sender);
}
END_TEST

/* A first start completes its check, so only the ongoing detection can see the peer. */
START_TEST (a_conflict_that_begins_later_is_reported_and_the_address_defended)
{
  g_autofree char *properties = g_strdup_printf ("{'Address': <'%s'>, 'Announce': <uint32 1>}", addresses[_i]),
                  *text = NULL;
  g_autoptr (ModuleHost) host = module_host_new ("ip-address", "ip-address", "address", properties);
  guint8 advertisement[64] = { 0x60, [5] = 24, [6] = 58, [7] = 255, [40] = 136 };
  g_autoptr (GVariant) health = NULL;
  pid_t listener, sender;

  inet_pton (AF_INET6, addresses[1], advertisement + 48);
  ck_assert (cable_run ("ip ntable change name ndisc_cache dev v0 retrans 100"));
  bring_online (host);
  ck_assert_ptr_null (cluster_resource_dup_health (module_host_get_resource (host)));
  listener = listen_for_announcement (_i);
  sender = _i == 0 ? cable_repeat (ETH_P_ARP, answer, sizeof answer)
                   : cable_repeat (ETH_P_IPV6, advertisement, sizeof advertisement);
  cable_assert_heard (listener);
  cable_stop (sender);
  health = cluster_resource_dup_health (module_host_get_resource (host));
  ck_assert_ptr_nonnull (health);
  text = g_variant_print (health, FALSE);
  ck_assert_msg (strstr (text, "address-conflict") != NULL && strstr (text, PEER_MAC) != NULL, "%s", text);
  ck_assert (module_host_is_alive (host, NULL));
}
END_TEST

/* w1 receives the probes of w0, and Linux answers them because the node has the address. */
START_TEST (a_second_interface_on_the_segment_is_no_conflict)
{
  g_autoptr (ModuleHost) host = open_recent ("198.51.100.7", 150);
  g_autofree char *message = NULL;

  ck_assert (
    cable_run ("ip link add w0 up type veth peer name w1 && ip link set w1 up && ip addr add 198.51.100.2/24 dev w0"
               " && until ip link show w0 | grep -q 'state UP'; do sleep 0.01; done"));
  bring_online (host);
  ck_assert_msg (!module_host_wait_failure (host, 300, &message), "%s", message);
  ck_assert (is_present ("198.51.100.7"));
  ck_assert_ptr_null (cluster_resource_dup_health (module_host_get_resource (host)));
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
  suite = suite_create ("ip-address-takeover");
  tests = tcase_create ("all");
  tcase_add_checked_fixture (tests, setup, NULL);
  tcase_set_timeout (tests, 30);
  tcase_add_loop_test (tests, the_address_is_usable_and_announced_before_the_check_ends, 0, 2);
  tcase_add_loop_test (tests, a_machine_that_answers_at_once_prevents_the_start, 0, 2);
  tcase_add_loop_test (tests, a_machine_that_misses_the_first_probe_is_found, 0, 2);
  tcase_add_test (tests, a_slow_answer_removes_the_address);
  tcase_add_loop_test (tests, every_removal_prompts_the_owner, 0, 3);
  tcase_add_test (tests, a_new_monitor_repeats_the_check);
  tcase_add_test (tests, a_later_claim_is_no_conflict);
  tcase_add_test (tests, a_stop_ends_the_check);
  tcase_add_test (tests, a_second_interface_on_the_segment_is_no_conflict);
  tcase_add_loop_test (tests, a_conflict_that_begins_later_is_reported_and_the_address_defended, 0, 2);
  suite_add_tcase (suite, tests);
  runner = srunner_create (suite);
  srunner_run_all (runner, CK_ENV);
  n_failed = srunner_ntests_failed (runner);
  srunner_free (runner);
  cable_remove ();
  return n_failed == 0 ? 0 : 1;
}
