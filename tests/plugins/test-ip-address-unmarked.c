/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <check.h>
#include <sched.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "module-host.h"

/* A kernel before 5.18 passes over IFA_PROTO. It is the module's only attribute of one byte, so this takes the place of libnl's function. */

CLUSTER_RESOURCE_EXPORT int nla_put_u8 (void *message, int type, guint8 value);

int
nla_put_u8 (void   *message,
            int     type,
            guint8  value)
{
  return 0;
}

START_TEST (an_address_without_its_mark_does_not_stay)
{
  g_autoptr(ModuleHost) host = module_host_new ("ip-address", "ip-address", "address",
                                                _i == 0 ? "{'Address': <'192.0.2.80'>, 'Interface': <'lo'>, 'PrefixLength': <uint32 24>}"
                                                        : "{'Address': <'2001:db8::80'>, 'Interface': <'lo'>, 'PrefixLength': <uint32 64>}");
  g_autoptr(GError) error = NULL;
  ClusterResourceResult result = module_host_online (host, &error);

  ck_assert (module_host_terminate (host));
  ck_assert_int_ne (system ("ip address | grep -q 80/"), 0);
  ck_assert_int_eq (result, CLUSTER_RESOURCE_NOT_ON_THIS_NODE);
  ck_assert_msg (strstr (error->message, "5.18") != NULL, "%s", error->message);
}
END_TEST

int
main (void)
{
  Suite *suite = suite_create ("ip-address-unmarked");
  TCase *tests = tcase_create ("all");
  SRunner *runner;
  int n_failed;

  if (unshare (CLONE_NEWNET) != 0 || system ("ip link set lo up") != 0)
    {
      printf ("no network namespace can be made here, or the program 'ip' is missing\n");
      return 77;
    }
  tcase_set_timeout (tests, 30);
  tcase_add_loop_test (tests, an_address_without_its_mark_does_not_stay, 0, 2);
  suite_add_tcase (suite, tests);

  runner = srunner_create (suite);
  srunner_run_all (runner, CK_ENV);
  n_failed = srunner_ntests_failed (runner);
  srunner_free (runner);
  return n_failed == 0 ? 0 : 1;
}
