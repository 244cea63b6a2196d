/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <check.h>
#include <string.h>

#include "cluster-error.h"
#include "cluster-resource-private.h"
#include "forged-signal.h"
#include "module-host.h"
#include "systemd-stand-in.h"

/* Against a stand-in for systemd on a private bus; the real one is in the lab. */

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

/* The module keeps its connection for the life of the process, so the bus is stopped without waiting for everybody to leave it. */
static void
teardown (void)
{
  if (systemd != NULL)
    systemd_stand_in_free (systemd);
  g_test_dbus_stop (bus);
  g_object_unref (bus);
}

static ModuleHost *
open_service (const char *name)
{
  g_autofree char *properties = g_strdup_printf ("{'ServiceName': <'%s'>}", name);

  return module_host_new ("generic-service", "generic-service", "service", properties);
}

static void
bring_online (ModuleHost *host)
{
  g_autoptr(GError) error = NULL;
  ClusterResourceResult result = module_host_online (host, &error);

  ck_assert_msg (result == CLUSTER_RESOURCE_DONE, "%s", error != NULL ? error->message : "");
}

static void
fail_online (const char            *name,
             ClusterResourceResult  expected,
             const char            *text)
{
  g_autoptr(ModuleHost) host = open_service (name);
  g_autoptr(GError) error = NULL;
  ClusterResourceResult result = module_host_online (host, &error);

  ck_assert_ptr_nonnull (error);
  ck_assert_msg (result == expected && strstr (error->message, text) != NULL, "%d %s", result, error->message);
}

static void
assert_state (const char *unit,
              const char *expected)
{
  g_autofree char *state = systemd_stand_in_get_state (systemd, unit);

  ck_assert_str_eq (state, expected);
}

START_TEST (it_starts_and_stops)
{
  g_autoptr(ModuleHost) host = open_service ("good");
  g_autoptr(GError) error = NULL;

  bring_online (host);
  assert_state ("good.service", "active");
  ck_assert (module_host_is_alive (host, &error));
  ck_assert (module_host_get_table (host)->looks_alive (module_host_get_resource (host)));
  ck_assert_int_eq (module_host_offline (host, &error), CLUSTER_RESOURCE_DONE);
  assert_state ("good.service", "inactive");
  ck_assert (!module_host_is_alive (host, &error));
  ck_assert_msg (strstr (error->message, "inactive") != NULL, "%s", error->message);
  ck_assert_int_eq (module_host_offline (host, NULL), CLUSTER_RESOURCE_DONE);
}
END_TEST

/* It may have started before the disk was mounted on which its data are. */
START_TEST (what_runs_already_is_restarted)
{
  g_autoptr(ModuleHost) host = open_service ("good");

  systemd_stand_in_set_state (systemd, "good.service", "active");
  bring_online (host);
  ck_assert_uint_eq (systemd_stand_in_count (systemd, "RestartUnit"), 1);
  ck_assert_uint_eq (systemd_stand_in_count (systemd, "StartUnit"), 0);
  ck_assert (module_host_is_alive (host, NULL));
}
END_TEST

START_TEST (the_unit_of_another_resource_is_no_stray_copy)
{
  g_autoptr(ModuleHost) host = open_service ("good"), other = open_service ("good.service");
  ClusterResource *resource = module_host_get_resource (other);
  g_autofree char *finding = NULL;
  char *own_directory = resource->run_directory;
  ClusterProbeResult result;

  bring_online (host);
  resource->run_directory = module_host_get_resource (host)->run_directory; /* as on one node */
  result = module_host_get_table (other)->probe (resource, &finding, NULL);
  resource->run_directory = own_directory;
  ck_assert_int_eq (result, CLUSTER_PROBE_SHARED);
  ck_assert_int_eq (module_host_get_table (host)->probe (module_host_get_resource (host), &finding, NULL), CLUSTER_PROBE_RUNNING);
}
END_TEST

/* The next monitor finds it as the one that died left it: nobody is interrupted. */
START_TEST (what_the_cluster_started_is_taken_over)
{
  g_autoptr(ModuleHost) host = open_service ("good");

  bring_online (host);
  bring_online (host);
  ck_assert_uint_eq (systemd_stand_in_count (systemd, "RestartUnit"), 0);
  ck_assert (module_host_wait_log (host, "adopting", 0));
  /* Somebody started it anew meanwhile. */
  systemd_stand_in_set_state (systemd, "good.service", "inactive");
  systemd_stand_in_set_state (systemd, "good.service", "active");
  bring_online (host);
  ck_assert_uint_eq (systemd_stand_in_count (systemd, "RestartUnit"), 1);
  /* Stopped by the cluster, and started by somebody else */
  ck_assert_int_eq (module_host_offline (host, NULL), CLUSTER_RESOURCE_DONE);
  systemd_stand_in_set_state (systemd, "good.service", "active");
  bring_online (host);
  ck_assert_uint_eq (systemd_stand_in_count (systemd, "RestartUnit"), 2);
}
END_TEST

START_TEST (an_end_is_an_event)
{
  g_autoptr(ModuleHost) host = open_service ("good.service");
  g_autofree char *message = NULL;

  bring_online (host);
  systemd_stand_in_set_state (systemd, "good.service", "failed");
  ck_assert (module_host_wait_failure (host, 20000, &message));
  ck_assert_msg (strstr (message, "good.service") != NULL && strstr (message, "failed") != NULL, "%s", message);
  module_host_terminate (host);
  ck_assert_uint_eq (systemd_stand_in_count (systemd, "KillUnit"), 1);
  systemd_stand_in_set_state (systemd, "good.service", "failed");
  bring_online (host);
  ck_assert_uint_eq (systemd_stand_in_count (systemd, "ResetFailedUnit"), 1);
}
END_TEST

/* systemd restarting the service by itself counts as its failure too: the cluster decides how often that may happen. */
START_TEST (an_automatic_restart_is_a_failure)
{
  g_autoptr(ModuleHost) host = open_service ("good");

  bring_online (host);
  systemd_stand_in_set_state (systemd, "good.service", "activating");
  ck_assert (module_host_wait_failure (host, 20000, NULL));
}
END_TEST

/* Beyond 32 units, the module stops subscribing to each one. */
START_TEST (many_units_are_watched)
{
  g_autoptr(GPtrArray) hosts = g_ptr_array_new_with_free_func ((GDestroyNotify) module_host_free);

  for (guint i = 0; i < 35; i++)
    {
      g_autofree char *name = g_strdup_printf ("good-%u", i);

      g_ptr_array_add (hosts, open_service (name));
      bring_online (hosts->pdata[i]);
    }
  systemd_stand_in_set_state (systemd, "good-34.service", "failed");
  ck_assert (module_host_wait_failure (hosts->pdata[34], 20000, NULL));
  ck_assert (!module_host_wait_failure (hosts->pdata[0], 0, NULL));
}
END_TEST

START_TEST (a_reload_is_no_failure)
{
  g_autoptr(ModuleHost) host = open_service ("good");
  g_autoptr(ModuleHost) other = open_service ("good-2");

  bring_online (host);
  bring_online (other);
  systemd_stand_in_set_state (systemd, "good.service", "reloading");
  /* Signals come in order: what the second one tells has come after the first. */
  systemd_stand_in_set_state (systemd, "good-2.service", "failed");
  ck_assert (module_host_wait_failure (other, 20000, NULL));
  ck_assert (!module_host_wait_failure (host, 0, NULL));
  ck_assert (module_host_is_alive (host, NULL));
}
END_TEST

START_TEST (what_cannot_start)
{
  fail_online ("bad", CLUSTER_RESOURCE_FAILED, "exit-code");
  fail_online ("oneshot", CLUSTER_RESOURCE_FAILED, "inactive");
  fail_online ("missing", CLUSTER_RESOURCE_NOT_ON_THIS_NODE, "'missing.service' does not exist");
  fail_online ("masked", CLUSTER_RESOURCE_NOT_ON_THIS_NODE, "unmask");
  fail_online ("", CLUSTER_RESOURCE_NOT_ON_ANY_NODE, "ServiceName");
  fail_online ("a b", CLUSTER_RESOURCE_NOT_ON_ANY_NODE, "a b");
  fail_online ("../etc", CLUSTER_RESOURCE_NOT_ON_ANY_NODE, "../etc");
  fail_online ("dïenst", CLUSTER_RESOURCE_NOT_ON_ANY_NODE, "dïenst");
  fail_online ("getty@.service", CLUSTER_RESOURCE_NOT_ON_ANY_NODE, "template");
  fail_online ("srv.mount", CLUSTER_RESOURCE_NOT_ON_ANY_NODE, "file-system");
}
END_TEST

START_TEST (what_runs_without_its_file_is_stopped)
{
  const char *unit = _i == 0 ? "masked.service" : "missing.service";
  g_autoptr(ModuleHost) host = open_service (unit);

  ck_assert_int_eq (module_host_offline (host, NULL), CLUSTER_RESOURCE_DONE);
  ck_assert_uint_eq (systemd_stand_in_count (systemd, "StopUnit"), 0);
  systemd_stand_in_set_state (systemd, unit, "active");
  ck_assert (module_host_is_alive (host, NULL));
  ck_assert_int_eq (module_host_offline (host, NULL), CLUSTER_RESOURCE_DONE);
  assert_state (unit, "inactive");
  systemd_stand_in_set_state (systemd, unit, "active");
  module_host_terminate (host);
  assert_state (unit, "inactive");
}
END_TEST

static gpointer
terminate (gpointer data)
{
  while (systemd_stand_in_count (systemd, "StartUnit") == 0)
    g_usleep (1000);
  module_host_terminate (data);
  return NULL;
}

START_TEST (terminate_ends_a_start)
{
  g_autoptr(ModuleHost) host = open_service ("slow");
  GThread *thread = g_thread_new ("terminate", terminate, host);
  g_autoptr(GError) error = NULL;

  ck_assert_int_eq (module_host_online (host, &error), CLUSTER_RESOURCE_FAILED);
  ck_assert (g_error_matches (error, G_IO_ERROR, G_IO_ERROR_CANCELLED));
  g_thread_join (thread);
  ck_assert_uint_eq (systemd_stand_in_count (systemd, "StopUnit"), 1);
}
END_TEST

START_TEST (without_systemd)
{
  g_autoptr(ModuleHost) host = open_service ("good");
  g_autoptr(GError) error = NULL;

  systemd_stand_in_free (systemd);
  systemd = NULL;
  ck_assert_int_eq (module_host_online (host, &error), CLUSTER_RESOURCE_NOT_ON_THIS_NODE);
  ck_assert_msg (strstr (error->message, "systemd is not responding") != NULL, "%s", error->message);
  ck_assert (module_host_terminate (host));
}
END_TEST

START_TEST (it_remains_while_systemd_does_not_answer)
{
  g_autoptr(ModuleHost) host = open_service ("good");

  bring_online (host);
  g_clear_pointer (&systemd, systemd_stand_in_free);
  ck_assert (!module_host_terminate (host));
  systemd = systemd_stand_in_new (g_test_dbus_get_bus_address (bus));
  systemd_stand_in_set_state (systemd, "good.service", "active");
  ck_assert (module_host_terminate (host));
  assert_state ("good.service", "inactive");
}
END_TEST

START_TEST (an_error_is_no_failure)
{
  g_autoptr(ModuleHost) host = open_service ("good");

  bring_online (host);
  systemd_stand_in_refuse (systemd, G_DBUS_ERROR_ACCESS_DENIED, 1);
  ck_assert (module_host_is_alive (host, NULL));
  ck_assert (module_host_wait_log (host, "state is unknown", 0));
  /* A lost call is repeated, so the check still finds a failure. */
  systemd_stand_in_set_state (systemd, "good.service", "failed");
  systemd_stand_in_refuse (systemd, G_DBUS_ERROR_NO_REPLY, 2);
  ck_assert (!module_host_is_alive (host, NULL));
  g_clear_pointer (&systemd, systemd_stand_in_free);
  ck_assert (module_host_is_alive (host, NULL));
}
END_TEST

static gboolean
is_urgent_once_stopping (ClusterResource *resource)
{
  return systemd_stand_in_count (systemd, "StopUnit") > 0;
}

/* 0: the stop ends by itself; 1: PendingTimeoutMs ends it; 2: the end of the lease does. */
START_TEST (a_clean_stop_gets_its_time)
{
  const char *unit = _i == 0 ? "good.service" : "lingering.service";
  g_autoptr(ModuleHost) host = open_service (unit);
  ClusterResource *resource = module_host_get_resource (host);
  const ClusterResourceHost *original = resource->host;
  ClusterResourceHost functions = *original;

  functions.is_urgent = _i == 2 ? is_urgent_once_stopping : NULL;
  resource->host = &functions;
  resource->pending_timeout_ms = _i == 1 ? 200 : G_MAXINT;
  systemd_stand_in_set_state (systemd, unit, "deactivating");
  ck_assert (module_host_terminate (host));
  resource->host = original;
  assert_state (unit, "inactive");
  ck_assert_uint_eq (systemd_stand_in_count (systemd, "KillUnit"), _i == 0 ? 0 : 1);
}
END_TEST

/* All units stay `deactivating` without a process. The second has not run its ExecStopPost= yet. */
START_TEST (a_killed_unit_without_processes_has_stopped)
{
  g_autoptr(ModuleHost) host = open_service (_i == 0 ? "stuck-empty.service" : _i == 1 ? "stuck.service" : "stuck-mixed.service");

  bring_online (host);
  ck_assert_int_eq (module_host_terminate (host), _i != 1);
}
END_TEST

static guint first_checkpoint;
static gboolean has_progressed;

static gboolean
note_progress (ClusterResource *resource,
               guint            checkpoint,
               const char      *message)
{
  if (first_checkpoint == 0)
    first_checkpoint = checkpoint;
  has_progressed |= checkpoint > first_checkpoint;
  return TRUE;
}

static gboolean
is_urgent_after_progress (ClusterResource *resource)
{
  return has_progressed;
}

/* One call of terminate waits for the whole stop, and its progress keeps DeadlockTimeoutMs away. */
START_TEST (a_long_clean_stop_reports_progress)
{
  g_autoptr(ModuleHost) host = open_service ("lingering");
  ClusterResource *resource = module_host_get_resource (host);
  const ClusterResourceHost *original = resource->host;
  ClusterResourceHost functions = *original;

  functions.report = note_progress;
  functions.is_urgent = is_urgent_after_progress;
  resource->host = &functions;
  systemd_stand_in_set_state (systemd, "lingering.service", "deactivating");
  ck_assert (module_host_terminate (host));
  resource->host = original;
  ck_assert (has_progressed);
}
END_TEST

/* app.service wants worker.service, which is a part of it. */
START_TEST (a_part_may_be_another_resource)
{
  g_autoptr(ModuleHost) app = open_service ("app");
  g_autoptr(ModuleHost) worker = open_service ("worker");
  g_autofree char *message = NULL;

  g_free (module_host_get_resource (worker)->run_directory);
  module_host_get_resource (worker)->run_directory = g_strdup (module_host_get_run_dir (app));
  bring_online (app);
  bring_online (worker);
  ck_assert (module_host_wait_failure (app, 20000, &message));
  ck_assert_msg (strstr (message, "belongs to another resource") != NULL, "%s", message);
  ck_assert_int_eq (module_host_offline (worker, NULL), CLUSTER_RESOURCE_DONE);
  ck_assert (module_host_is_alive (app, NULL));
  /* Deleting the worker's resource does not fail the application. From its next start on, the worker is vital again. */
  g_clear_pointer (&worker, module_host_free);
  ck_assert (module_host_is_alive (app, NULL));
  ck_assert_int_eq (module_host_offline (app, NULL), CLUSTER_RESOURCE_DONE);
  bring_online (app);
  systemd_stand_in_set_state (systemd, "worker.service", "failed");
  ck_assert (!module_host_is_alive (app, NULL));
}
END_TEST

/* As at `systemctl daemon-reexec` */
START_TEST (systemd_starts_anew)
{
  g_autoptr(ModuleHost) host = open_service ("good");
  g_autofree char *message = NULL;

  bring_online (host);
  systemd_stand_in_free (systemd);
  systemd = systemd_stand_in_new (g_test_dbus_get_bus_address (bus));
  ck_assert (module_host_wait_failure (host, 20000, &message));
  ck_assert_msg (strstr (message, "systemd was restarted") != NULL, "%s", message);
  bring_online (host);
  ck_assert_uint_eq (systemd_stand_in_count (systemd, "Subscribe"), 1);
}
END_TEST

START_TEST (wizards_are_answered)
{
  g_autoptr(ModuleHost) host = open_service ("good");
  g_autoptr(GVariant) choices = NULL;
  g_autoptr(GVariant) good = NULL;
  g_autoptr(GVariant) enabled = NULL;
  g_autoptr(GVariant) generated = NULL;
  g_autoptr(GVariant) wrong = NULL;
  g_autofree char *text = NULL;
  g_autofree char *enabled_text = NULL;
  g_autofree char *generated_text = NULL;
  g_autofree char *wrong_text = NULL;

  ck_assert_int_eq (module_host_type_control (host, "choices", "{}", &choices, NULL), CLUSTER_RESOURCE_DONE);
  text = g_variant_print (choices, FALSE);
  ck_assert_str_eq (text, "{'choices': <[{'value': <'good.service'>, 'description': <'A good service'>, 'state': <'running'>},"
                          " {'value': <'idle.service'>, 'description': <''>, 'state': <'stopped, starts at boot'>},"
                          " {'value': <'x.timer'>, 'description': <''>, 'state': <'stopped, starts at boot'>}]>}");
  ck_assert_int_eq (module_host_type_control (host, "check", "{'ServiceName': <'enabled'>}", &enabled, NULL), CLUSTER_RESOURCE_DONE);
  enabled_text = g_variant_print (enabled, FALSE);
  ck_assert_str_eq (enabled_text, "{'problems': <@aa{sv} []>}");
  ck_assert_int_eq (module_host_type_control (host, "check", "{'ServiceName': <'generated'>}", &generated, NULL), CLUSTER_RESOURCE_DONE);
  generated_text = g_variant_print (generated, FALSE);
  ck_assert_str_eq (generated_text, enabled_text);
  ck_assert_int_eq (module_host_type_control (host, "validate", "{'ServiceName': <'a/b'>}", &wrong, NULL), CLUSTER_RESOURCE_DONE);
  wrong_text = g_variant_print (wrong, FALSE);
  ck_assert_msg (strstr (wrong_text, "a/b") != NULL, "%s", wrong_text);
  ck_assert_int_eq (module_host_type_control (host, "fly", "{}", &good, NULL), CLUSTER_RESOURCE_UNKNOWN_VERB);
}
END_TEST

START_TEST (nobody_else_speaks_for_the_bus)
{
  g_autoptr(ModuleHost) host = open_service ("good");

  bring_online (host);
  forged_signal_send ("/org/freedesktop/DBus", "org.freedesktop.DBus", "NameOwnerChanged", "('org.freedesktop.systemd1', '', ':1.1')");
  ck_assert_int_eq (module_host_offline (host, NULL), CLUSTER_RESOURCE_DONE);
  ck_assert_uint_eq (systemd_stand_in_count (systemd, "Subscribe"), 1);
}
END_TEST

int
main (void)
{
  Suite *suite = suite_create ("generic-service");
  TCase *tests = tcase_create ("all");
  SRunner *runner;
  int n_failed;

  tcase_add_checked_fixture (tests, setup, teardown);
  tcase_set_timeout (tests, 30);
  tcase_add_test (tests, it_starts_and_stops);
  tcase_add_test (tests, what_runs_already_is_restarted);
  tcase_add_test (tests, what_the_cluster_started_is_taken_over);
  tcase_add_test (tests, the_unit_of_another_resource_is_no_stray_copy);
  tcase_add_test (tests, an_end_is_an_event);
  tcase_add_test (tests, an_automatic_restart_is_a_failure);
  tcase_add_test (tests, many_units_are_watched);
  tcase_add_test (tests, a_reload_is_no_failure);
  tcase_add_test (tests, what_cannot_start);
  tcase_add_loop_test (tests, what_runs_without_its_file_is_stopped, 0, 2);
  tcase_add_test (tests, terminate_ends_a_start);
  tcase_add_test (tests, without_systemd);
  tcase_add_test (tests, it_remains_while_systemd_does_not_answer);
  tcase_add_test (tests, an_error_is_no_failure);
  tcase_add_loop_test (tests, a_clean_stop_gets_its_time, 0, 3);
  tcase_add_test (tests, a_long_clean_stop_reports_progress);
  tcase_add_test (tests, a_part_may_be_another_resource);
  tcase_add_loop_test (tests, a_killed_unit_without_processes_has_stopped, 0, 3);
  tcase_add_test (tests, systemd_starts_anew);
  tcase_add_test (tests, wizards_are_answered);
  tcase_add_test (tests, nobody_else_speaks_for_the_bus);
  suite_add_tcase (suite, tests);

  runner = srunner_create (suite);
  srunner_run_all (runner, CK_ENV);
  n_failed = srunner_ntests_failed (runner);
  srunner_free (runner);
  return n_failed == 0 ? 0 : 1;
}
