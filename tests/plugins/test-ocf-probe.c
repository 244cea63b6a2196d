/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <check.h>

#include "agent-fixture.h"
#include "cluster-resource-private.h"

static const struct
{
  int code;
  ClusterProbeResult result;
} exits[] = {
  { 0, CLUSTER_PROBE_RUNNING }, { 190, CLUSTER_PROBE_RUNNING }, { 7, CLUSTER_PROBE_STOPPED },
  { 5, CLUSTER_PROBE_STOPPED }, { 2, CLUSTER_PROBE_UNKNOWN },   { 1, CLUSTER_PROBE_PARTIAL },
  { 8, CLUSTER_PROBE_PARTIAL }, { 3, CLUSTER_PROBE_UNKNOWN },   { 6, CLUSTER_PROBE_UNKNOWN },
};

START_TEST (a_probe_is_a_monitor_with_interval_0)
{
  g_autofree char *body =
    g_strdup_printf ("[ \"$1 $OCF_RESKEY_CRM_meta_interval\" = 'monitor 0' ] && exit %d; exit 99", exits[_i].code);
  g_autoptr (ModuleHost) host = agent_fixture_open ("probed", "{'Agent': <'ocf:test:probed'>}");
  g_autofree char *finding = NULL;
  g_autoptr (GError) error = NULL;

  agent_fixture_make ("probed", body);
  ck_assert_int_eq (module_host_get_table (host)->probe (module_host_get_resource (host), &finding, &error),
                    exits[_i].result);
  ck_assert ((error != NULL) == (exits[_i].result == CLUSTER_PROBE_UNKNOWN));
}
END_TEST

static const struct
{
  int stop_code;
  int monitor_code;
  gboolean is_down;
} stops[] = {
  { 1, 8, FALSE }, { 1, 9, FALSE }, { 1, 191, FALSE }, { 6, 8, FALSE },
  { 1, 7, TRUE },  { 1, 1, FALSE }, { 4, 4, FALSE },
};

START_TEST (a_copy_remains_after_a_failed_stop)
{
  g_autofree char *body = g_strdup_printf ("case $1 in stop) exit %d;; monitor) exit %d;; esac; exit 3",
                                           stops[_i].stop_code, stops[_i].monitor_code);
  g_autoptr (ModuleHost) host = agent_fixture_open ("probed", "{'Agent': <'ocf:test:probed'>}");
  ClusterResource *resource = module_host_get_resource (host);
  g_autofree char *remains = NULL;

  agent_fixture_make ("probed", body);
  resource->was_found = TRUE;
  module_host_get_table (host)->terminate (resource);
  remains = cluster_resource_take_remains (resource);
  ck_assert ((remains == NULL) == stops[_i].is_down);
}
END_TEST

START_TEST (live_migration)
{
  const ClusterMigration source = { "n1", "n2", "192.0.2.2", TRUE }, target = { "n1", "n2", "192.0.2.2", FALSE };
  g_autoptr (ModuleHost) host = agent_fixture_open_dummy ();
  const ClusterResourceTable *table = module_host_get_table (host);
  ClusterResource *resource = module_host_get_resource (host);

  agent_fixture_bring_online (host);
  ck_assert_int_eq (table->migrate_settle (resource, &source, NULL), CLUSTER_COPY_RUNNING);
  ck_assert_int_eq (table->migrate_from (resource, &source, NULL), CLUSTER_RESOURCE_DONE);
  ck_assert_int_eq (table->migrate_to (resource, &source, NULL), CLUSTER_RESOURCE_DONE);
  /* Dummy's migrate_from would start it. */
  ck_assert_int_eq (table->migrate_from (resource, &source, NULL), CLUSTER_RESOURCE_FAILED);
  ck_assert_int_eq (table->migrate_prepare (resource, &target, NULL), CLUSTER_RESOURCE_DONE);
  ck_assert_int_eq (table->migrate_settle (resource, &target, NULL), CLUSTER_COPY_ABSENT);
  ck_assert_int_eq (table->migrate_from (resource, &target, NULL), CLUSTER_RESOURCE_DONE);
  ck_assert (module_host_is_alive (host, NULL));
  agent_fixture_take_offline (host);
}
END_TEST

int
main (void)
{
  Suite *suite;
  TCase *tests;
  SRunner *runner;
  int n_failed;

  if (agent_fixture_prepare () != 0)
    return 77;
  suite = suite_create ("ocf-probe");
  tests = tcase_create ("all");
  tcase_add_checked_fixture (tests, agent_fixture_setup, agent_fixture_teardown);
  tcase_set_timeout (tests, 60);
  tcase_add_loop_test (tests, a_probe_is_a_monitor_with_interval_0, 0, G_N_ELEMENTS (exits));
  tcase_add_loop_test (tests, a_copy_remains_after_a_failed_stop, 0, G_N_ELEMENTS (stops));
  tcase_add_test (tests, live_migration);
  suite_add_tcase (suite, tests);
  runner = srunner_create (suite);
  srunner_run_all (runner, CK_ENV);
  n_failed = srunner_ntests_failed (runner);
  srunner_free (runner);
  return n_failed == 0 ? 0 : 1;
}
