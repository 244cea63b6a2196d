/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <check.h>

#include "cluster-resource-private.h"
#include "module-host.h"
#include "systemd-stand-in.h"

static GTestDBus *bus;

static void
start_bus (void)
{
  bus = g_test_dbus_new (G_TEST_DBUS_NONE);
  g_test_dbus_up (bus);
  g_setenv ("DBUS_SYSTEM_BUS_ADDRESS", g_test_dbus_get_bus_address (bus), TRUE);
}

static void
stop_bus (void)
{
  g_test_dbus_stop (bus);
  g_object_unref (bus);
}

/* 0: the test shortens the default of StopGraceMs, which a user cannot do. 1: it is set. */
START_TEST (a_stopped_unit_fails_only_after_a_grace_that_was_set)
{
  g_autoptr (ModuleHost) host =
    module_host_new ("generic-service", "generic-service", "service", "{'ServiceName': <'good'>}");
  ClusterResource *resource = module_host_get_resource (host);
  SystemdStandIn *systemd = systemd_stand_in_new (g_getenv ("DBUS_SYSTEM_BUS_ADDRESS"));
  g_autofree char *state = NULL;
  gboolean is_alive = TRUE;

  ck_assert_int_eq (module_host_online (host, NULL), CLUSTER_RESOURCE_DONE);
  module_host_set (host, "{'ServiceName': <'good'>, 'StopGraceMs': <@u 0>}");
  if (_i == 0)
    g_clear_pointer (&resource->stored, g_variant_unref);
  resource->pending_timeout_ms = 1000; /* limits the wait for a dpkg that runs on this machine */
  systemd_stand_in_set_state (systemd, "good.service", "deactivating");
  systemd_stand_in_set_state (systemd, "good.service", "inactive");
  while (cluster_resource_get_restart_count (resource) == 0)
    g_main_context_iteration (NULL, FALSE);
  for (guint checks = 0; is_alive && (_i == 1 || checks < 20); checks++)
    is_alive = module_host_is_alive (host, NULL);
  ck_assert (is_alive == (_i == 0));
  state = systemd_stand_in_get_state (systemd, "good.service");
  ck_assert_str_eq (state, "inactive");
  g_clear_pointer (&host, module_host_free);
  systemd_stand_in_free (systemd);
}
END_TEST

int
main (void)
{
  Suite *suite = suite_create ("service-grace");
  TCase *tests = tcase_create ("all");
  SRunner *runner = srunner_create (suite);
  int n_failed;

  tcase_add_checked_fixture (tests, start_bus, stop_bus);
  tcase_set_timeout (tests, 30);
  tcase_add_loop_test (tests, a_stopped_unit_fails_only_after_a_grace_that_was_set, 0, 2);
  suite_add_tcase (suite, tests);
  srunner_run_all (runner, CK_ENV);
  n_failed = srunner_ntests_failed (runner);
  srunner_free (runner);
  return n_failed == 0 ? 0 : 1;
}
