/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <check.h>
#include <stdio.h>

#include "cable-fixture.h"
#include "module-host.h"

/* The controls "check-path" and "check-holder". The peer is the gateway. Loop tests run for IPv4 and for IPv6. */

static const struct
{
  const char *address, *own, *peer, *absent, *option, *ignore_pings;
} families[] = {
  { "192.0.2.7", "192.0.2.2", "192.0.2.1", "192.0.2.9", "-4", "ipv4/icmp_echo_ignore_all" },
  { "2001:db8::7", "2001:db8::2", "2001:db8::1", "2001:db8::9", "-6", "ipv6/icmp/echo_ignore_all" },
};

static void
setup (void)
{
  ck_assert (cable_run ("ip addr flush dev v0 && ip -6 route flush default && ip addr add 192.0.2.2/24 dev v0"
                        " && ip addr add 2001:db8::2/64 dev v0 nodad && ip addr add fe80::2/64 dev v0 nodad"));
  cable_on_peer ("ip addr flush dev v1 && ip link set v1 up && ip addr add 192.0.2.1/24 dev v1"
                 " && ip addr add 2001:db8::1/64 dev v1 nodad && ip addr add fe80::1/64 dev v1 nodad"
                 " && until ip maddr show dev v1 | grep -q 'ff02::1:ff00:1\\b'; do sleep 0.01; done");
  ck_assert (cable_run ("until ip link show v0 | grep -q 'state UP'; do sleep 0.01; done"));
}

static GVariant *
check_path (const char *address, const char *peer)
{
  g_autofree char *input = g_strdup_printf ("{'Address': <'%s'>, 'peer': <'%s'>}", address, peer);
  ModuleHost *host = module_host_new ("ip-address", "ip-address", "address", "{'Address': <'192.0.2.7'>}");
  GVariant *output = NULL;

  ck_assert_int_eq (module_host_type_control (host, "check-path", input, &output, NULL), CLUSTER_RESOURCE_DONE);
  module_host_free (host);
  return output;
}

static void
expect (int family, const char *peer, guint level, gboolean peer_answers)
{
  g_autoptr (GVariant) output = check_path (families[family].address, peer);
  gboolean found_answer = FALSE;
  guint found_level = G_MAXUINT;
  const char *own = "";

  g_variant_lookup (output, "own-address", "&s", &own);
  g_variant_lookup (output, "gateway-level", "u", &found_level);
  g_variant_lookup (output, "peer-answers", "b", &found_answer);
  ck_assert_str_eq (own, families[family].own);
  ck_assert_uint_eq (found_level, level);
  ck_assert_int_eq (found_answer, peer_answers);
}

static void
ignore_pings (int family, gboolean ignores)
{
  g_autofree char *command = g_strdup_printf ("echo %d >/proc/sys/net/%s", ignores, families[family].ignore_pings);

  cable_on_peer (command);
}

static gboolean
is_taken (int family, guint level)
{
  g_autofree char *input = g_strdup_printf ("{'Address': <'%s'>}", families[family].address);
  g_autoptr (ModuleHost) host = module_host_new ("ip-address", "ip-address", "address", input);
  g_autoptr (GVariant) output = NULL;
  guint found_level = G_MAXUINT;
  gboolean taken = FALSE;

  ck_assert_int_eq (module_host_type_control (host, "check-holder", input, &output, NULL), CLUSTER_RESOURCE_DONE);
  ck_assert (g_variant_lookup (output, "taken", "b", &taken));
  g_variant_lookup (output, "gateway-level", "u", &found_level);
  ck_assert_uint_eq (found_level, level);
  return taken;
}

START_TEST (only_another_machine_counts_as_a_holder)
{
  g_autofree char *add = g_strdup_printf ("ip addr add %s/%s dev", families[_i].address, _i == 0 ? "24" : "64 nodad");
  g_autofree char *on_peer = g_strconcat (add, " v1", NULL);

  ck_assert (!is_taken (_i, 0));
  ck_assert (cable_run ("%s v0 && ip route add default via 192.0.2.1", add));
  ck_assert (!is_taken (_i, 3));
  cable_on_peer (on_peer);
  ck_assert (is_taken (_i, 3));
}
END_TEST

START_TEST (the_level_says_how_far_the_node_gets)
{
  const char *peer = families[_i].peer, *option = families[_i].option;

  expect (_i, peer, 0, TRUE);
  ck_assert (cable_run ("ip %s route replace default via %s", option, families[_i].absent));
  expect (_i, families[_i].absent, 1, FALSE);
  ck_assert (cable_run ("ip %s route replace default via %s dev v0", option, _i == 0 ? peer : "fe80::1"));
  expect (_i, "", 3, FALSE);
  ignore_pings (_i, TRUE);
  expect (_i, peer, 2, TRUE);
  ignore_pings (_i, FALSE);
}
END_TEST

START_TEST (a_node_in_another_subnet_has_no_answer)
{
  g_autoptr (GVariant) output = check_path ("198.51.100.7", "");

  ck_assert_uint_eq (g_variant_n_children (output), 0);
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
  suite = suite_create ("ip-address-path");
  tests = tcase_create ("all");
  tcase_add_checked_fixture (tests, setup, NULL);
  tcase_set_timeout (tests, 30);
  tcase_add_loop_test (tests, the_level_says_how_far_the_node_gets, 0, 2);
  tcase_add_loop_test (tests, only_another_machine_counts_as_a_holder, 0, 2);
  tcase_add_test (tests, a_node_in_another_subnet_has_no_answer);
  suite_add_tcase (suite, tests);
  runner = srunner_create (suite);
  srunner_run_all (runner, CK_ENV);
  n_failed = srunner_ntests_failed (runner);
  srunner_free (runner);
  cable_remove ();
  return n_failed == 0 ? 0 : 1;
}
