/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <check.h>
#include <stdlib.h>
#include <unistd.h>

#include "cluster-resource-private.h"
#include "site-network.h"
#include "site-sandbox.h"

/* Which settings of a unit a replicated server keeps, and which subnets need a list of clients. */

static const struct
{
  const char *unit, *kept, *refused, *dropped;
} units[] = {
  { "[Unit]\nAfter=a\n[Service]\nType=forking\nOOMScoreAdjust=-900\nTimeoutStopSec=1h\n[Install]\nAlias=b", "", "",
    "" },
  { "[Service]\n MemoryMax = 1G \n#ProtectHome=yes\nFutureSetting=%i\nUser=redis\nOOMScoreAdjust=5",
    "MemoryMax=1G\nFutureSetting=%i\nOOMScoreAdjust=5\n", "", "" },
  { "[Service]\nIPAddressAllow=a\\\n# b\n c\nIPAddressAllow=\n", "IPAddressAllow=a c\nIPAddressAllow=\n", "", "" },
  { "[Service]\nExecStart=\nExecStart=/a \\\n LimitCORE=0\nExecStopPost=/b\nExecPaths=/c", "ExecPaths=/c\n", "",
    "ExecStart=, ExecStopPost=" },
  { "[Service]\nPrivateNetwork=True\nUser=other\nRootDirectory=/a", "",
    "PrivateNetwork=True, User=other, RootDirectory=/a", "" },
  { "[Service]\nPrivateNetwork=yes\nPrivateNetwork=no\nUser=other\nUser=redis", "PrivateNetwork=no\n", "", "" },
};

START_TEST (settings_are_sorted)
{
  g_autofree char *path = g_strdup ("/tmp/unit-XXXXXX");
  g_autoptr (SiteSandbox) sandbox = NULL;

  close (g_mkstemp (path));
  ck_assert (g_file_set_contents (path, units[_i].unit, -1, NULL));
  sandbox = site_sandbox_read ((const char *const[]){ path, NULL }, "redis");
  unlink (path);
  ck_assert_str_eq (sandbox->kept->str, units[_i].kept);
  ck_assert_str_eq (sandbox->refused->str, units[_i].refused);
  ck_assert_str_eq (sandbox->dropped->str, units[_i].dropped);
}
END_TEST

static const struct
{
  const char *subnet;
  gboolean is_public;
} subnets[] = {
  { "10.77.1.0/24", FALSE }, { "192.0.2.0/24", FALSE }, { "172.31.0.0/16", FALSE }, { "fd00:1::/64", FALSE },
  { "172.32.0.0/16", TRUE }, { "10.0.0.0/7", TRUE },    { "2a00:1::/64", TRUE },    { "0.0.0.0/0", TRUE },
};

START_TEST (public_subnets_are_recognized)
{
  ck_assert_int_eq (site_network_is_public (subnets[_i].subnet), subnets[_i].is_public);
}
END_TEST

START_TEST (a_server_stays_reachable_until_its_virtual_addresses_are_known)
{
  static const ClusterResourceHost host = { 0 };
  ClusterResource *resource = cluster_resource_new (&host, NULL, "1", "db", "type", "group", "n1", "/run");
  g_auto (GStrv) addresses = site_network_list_addresses (resource, (const char *const[]){ "127.0.0.1", NULL });
  g_autofree char *list = g_strjoinv (" ", addresses);

  ck_assert_str_eq (list, "0.0.0.0 ::");
  cluster_resource_free (resource);
}
END_TEST

int
main (void)
{
  Suite *suite = suite_create ("site-confinement");
  TCase *all = tcase_create ("all");
  SRunner *runner = srunner_create (suite);
  int failed;

  tcase_add_loop_test (all, settings_are_sorted, 0, G_N_ELEMENTS (units));
  tcase_add_loop_test (all, public_subnets_are_recognized, 0, G_N_ELEMENTS (subnets));
  tcase_add_test (all, a_server_stays_reachable_until_its_virtual_addresses_are_known);
  suite_add_tcase (suite, all);
  srunner_run_all (runner, CK_ENV);
  failed = srunner_ntests_failed (runner);
  srunner_free (runner);
  return failed == 0 ? EXIT_SUCCESS : EXIT_FAILURE;
}
