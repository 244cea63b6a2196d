/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <check.h>
#include <sched.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/mount.h>

#include "cluster-run.h"
#include "tunnel-checks.h"
#include "tunnel-device.h"

/* Each test has a network of its own, with the real nftables. Scripts stand in for the programs that need WireGuard. */

#define SH(script) ck_assert_msg (run (script), "%s", script)
#define OWN "169.254.212.1"

static gboolean
run (const char *script)
{
  return cluster_run (&(ClusterRun){ .argv = CLUSTER_ARGV ("sh", "-ec", script) }, 30000, NULL, NULL);
}

static void
set_up (void)
{
  ck_assert (unshare (CLONE_NEWNET | CLONE_NEWNS) == 0 && mount (NULL, "/", NULL, MS_REC | MS_PRIVATE, NULL) == 0);
  SH ("ip link set lo up; ip address add " OWN " dev lo");
}

static void
set_firewall (const char *rule)
{
  g_autofree char *script =
    g_strdup_printf ("nft 'table inet site { chain input { type filter hook input priority 0; %s; }; }'", rule);

  SH (script);
}

static const struct
{
  const char *address;
  const char *rule;
  gboolean is_open;
} ports[] = {
  { "127.0.0.1", "udp dport 5415 reject", TRUE },
  { "::1", "udp dport 5415 reject", TRUE },
  { "127.0.0.1", "udp dport 5414 reject", FALSE },
  { "::1", "udp dport 5414 reject", FALSE },
  { "127.0.0.1", "udp dport 5414 reject with icmpx admin-prohibited", FALSE },
  { "127.0.0.1", "udp dport 5414 drop", FALSE },
};

START_TEST (only_a_datagram_that_arrives_shows_an_open_port)
{
  g_autoptr (GError) error = NULL;

  set_firewall (ports[_i].rule);
  ck_assert (tunnel_device_send_receipts (NULL) && tunnel_device_send_receipts (NULL));
  SH ("[ $(nft list table inet cluster-tunnel | grep -c reject) = 2 ]");
  ck_assert_int_eq (tunnel_checks_reach_udp (ports[_i].address, &error), ports[_i].is_open);
  ck_assert (ports[_i].is_open || strstr (error->message, "ufw allow 5414/udp") != NULL);
}
END_TEST

static const char *const verdicts[] = { "tcp dport 5414 drop", "tcp dport 5414 reject",
                                        "tcp dport 5414 reject with tcp reset" };

START_TEST (only_a_connection_shows_an_open_interface)
{
  g_autoptr (GSocket) first = tunnel_checks_listen (OWN, NULL), second = tunnel_checks_listen (OWN, NULL);

  ck_assert (first != NULL && second != NULL);
  ck_assert (tunnel_checks_reach_listener (OWN, 10, NULL));
  tunnel_checks_drain (first);
  tunnel_checks_drain (second);
  g_clear_object (&first);
  g_clear_object (&second);
  first = tunnel_checks_listen (OWN, NULL);
  ck_assert (tunnel_checks_reach_listener (OWN, 10, NULL));
  set_firewall (verdicts[_i]);
  ck_assert (!tunnel_checks_reach_listener (OWN, 1, NULL));
}
END_TEST

/* The interface has the peers 2 and 3, and an earlier key of 2. `wg` lists the keys that it removes in /run/removed. */
static void
mock_programs (void)
{
  g_autofree char *path = g_strconcat ("/run/bin:", g_getenv ("PATH"), NULL);

  SH ("mount -t tmpfs none /run; mkdir /run/bin /run/upper /run/work; cd /run/bin\n"
      "mount -t overlay -o lowerdir=/etc,upperdir=/run/upper,workdir=/run/work none /etc\n"
      "for each in ip modprobe systemctl; do printf '#!/bin/sh\\ncat\\n' >$each; done\n"
      "cat >wg <<'END'\n#!/bin/sh\ncase $* in\n"
      "  *remove) echo $4 >>/run/removed ;;\n"
      "  show\\ *) printf 'two\\t169.254.212.2/32\\nthree\\t169.254.212.3/32\\nearlier\\t(none)\\n' ;;\n"
      "  *) cat; echo key ;;\nesac\nEND\nchmod +x *");
  g_setenv ("PATH", path, TRUE);
}

static void
apply (const char *name, const char *const *members, TunnelPeer *peer)
{
  g_autoptr (GPtrArray) peers = g_ptr_array_new ();
  g_autoptr (GError) error = NULL;
  g_autofree char *key = NULL;

  if (peer != NULL)
    g_ptr_array_add (peers, peer);
  SH (": >/run/removed");
  key = tunnel_device_apply (&(TunnelUser){ name, OWN, "127.0.0.1", members, peers }, &error);
  ck_assert_msg (key != NULL, "%s", error != NULL ? error->message : "");
}

START_TEST (an_eviction_leaves_the_peers_of_a_server_that_was_handed_back)
{
  TunnelPeer peer = { (char *) "n2", (char *) "169.254.212.2", (char *) "two", (char **) CLUSTER_ARGV ("127.0.0.2") };

  mock_programs ();
  apply ("redis", CLUSTER_ARGV (OWN, "169.254.212.2", "169.254.212.3"), &peer);
  ck_assert (tunnel_checks_reach_udp ("127.0.0.1", NULL));
  apply ("volume", CLUSTER_ARGV (OWN), NULL);
  SH ("[ \"$(xargs </run/removed)\" = 'two three earlier' ]");
  ck_assert (tunnel_device_hand_back ("redis", OWN, NULL, NULL));
  tunnel_device_leave ("redis");
  apply ("volume", CLUSTER_ARGV (OWN), NULL);
  SH ("[ \"$(xargs </run/removed)\" = 'three earlier' ]");
}
END_TEST

int
main (void)
{
  Suite *suite = suite_create ("tunnel-device");
  TCase *tcase = tcase_create ("all");
  SRunner *runner = srunner_create (suite);
  int status = 77;

  tcase_set_timeout (tcase, 60);
  tcase_add_checked_fixture (tcase, set_up, NULL);
  tcase_add_loop_test (tcase, only_a_datagram_that_arrives_shows_an_open_port, 0, G_N_ELEMENTS (ports));
  tcase_add_loop_test (tcase, only_a_connection_shows_an_open_interface, 0, G_N_ELEMENTS (verdicts));
  tcase_add_test (tcase, an_eviction_leaves_the_peers_of_a_server_that_was_handed_back);
  suite_add_tcase (suite, tcase);
  if (run ("unshare --net nft list ruleset"))
    {
      srunner_run_all (runner, CK_NORMAL);
      status = srunner_ntests_failed (runner) == 0 ? EXIT_SUCCESS : EXIT_FAILURE;
    }
  else
    puts ("needs root and nftables");
  srunner_free (runner);
  return status;
}
