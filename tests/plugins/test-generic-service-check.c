/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <check.h>
#include <string.h>

#include "module-host.h"
#include "systemd-stand-in.h"

static GTestDBus *bus;
static SystemdStandIn *systemd;

static void
setup (void)
{
  bus = g_test_dbus_new (G_TEST_DBUS_NONE);
  g_test_dbus_up (bus);
  g_setenv ("DBUS_SYSTEM_BUS_ADDRESS", g_test_dbus_get_bus_address (bus), TRUE);
  systemd = systemd_stand_in_new (g_test_dbus_get_bus_address (bus));
}

static void
teardown (void)
{
  systemd_stand_in_free (systemd);
  g_test_dbus_stop (bus);
  g_object_unref (bus);
}

START_TEST (a_failed_check_leaves_the_unit_running)
{
  static const char *const checks[][2] = { { "false", "exited with code 1" },
                                           { "sleep 60", "'sleep'" },
                                           { "/missing", "/missing" } };
  g_autofree char *properties = g_strdup_printf (
    "{'ServiceName': <'good'>, 'CheckCommand': <'%s'>, 'CheckTimeoutMs': <uint32 2000>}", checks[_i][0]);
  g_autoptr(ModuleHost) host = module_host_new ("generic-service", "generic-service", "service",
                                                 "{'ServiceName': <'good'>, 'CheckCommand': <'true'>}");
  g_autoptr(GError) error = NULL;
  g_autofree char *finding = NULL;

  ck_assert_int_eq (module_host_online (host, NULL), CLUSTER_RESOURCE_DONE);
  ck_assert (module_host_is_alive (host, NULL));
  module_host_set (host, properties);
  ck_assert (!module_host_is_alive (host, &error));
  ck_assert_msg (strstr (error->message, checks[_i][1]) != NULL, "%s", error->message);
  ck_assert (module_host_get_table (host)->looks_alive (module_host_get_resource (host)));
  ck_assert_int_eq (module_host_get_table (host)->probe (module_host_get_resource (host), &finding, NULL),
                    CLUSTER_PROBE_RUNNING);
}
END_TEST

int
main (void)
{
  Suite *suite = suite_create ("generic-service-check");
  TCase *tests = tcase_create ("all");
  SRunner *runner;
  int n_failed;

  tcase_add_checked_fixture (tests, setup, teardown);
  tcase_set_timeout (tests, 30);
  tcase_add_loop_test (tests, a_failed_check_leaves_the_unit_running, 0, 3);
  suite_add_tcase (suite, tests);

  runner = srunner_create (suite);
  srunner_run_all (runner, CK_ENV);
  n_failed = srunner_ntests_failed (runner);
  srunner_free (runner);
  return n_failed == 0 ? 0 : 1;
}
