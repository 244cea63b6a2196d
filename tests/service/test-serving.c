/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-port-status.h"
#include "cs-serving.h"
#include "drill-fixture.h"

/* ProbePort, the problems and drills follow the judgment from which the outages are recorded. */

static void
report (guint number, const char *resource, CsReportKind kind, GVariant *health)
{
  TeamMonitor *monitor = team_monitor (team, number, resource);
  CsReport *sent = cs_report_new (kind, monitor->id, monitor->run);

  sent->health = g_variant_ref_sink (health);
  team_report (&team->nodes[number - 1], sent);
  team_run (team, 500);
}

static void
degrade (guint number, const char *resource, const char *key)
{
  report (number, resource, CS_REPORT_HEALTH, g_variant_new_parsed ("([(%s, 'It is stuck', '')], @a{sv} {})", key));
}

static void
report_check (guint number, const char *resource, CsHealthResult result)
{
  report (number, resource, CS_REPORT_CHECK, cs_health_result_to_wire (&result));
}

/* @answers has a "+" for each node on which the ports of the group and the resource answer 200, or a "~" if they do
 * so although the server misses its check. */
static void
expect (const char *group, const char *resource, const char *answers)
{
  for (guint i = 0; i < team->n_nodes; i++)
    {
      CsEngine *engine = team->nodes[i].engine;
      CsGroup *judged = team_group (team, i + 1, group);
      CsProbePort of_group = { 1, CS_OBJECT_GROUP, judged->id };
      CsProbePort of_resource = { 2, CS_OBJECT_RESOURCE, team_resource (team, i + 1, resource)->id };

      ck_assert_int_eq (cs_port_status_is_up (engine, &of_group), answers[i] != '-');
      ck_assert_int_eq (cs_port_status_is_up (engine, &of_resource), answers[i] != '-');
      ck_assert_int_eq (cs_serving_is_up (cs_serving_judge (engine, judged)), strchr (answers, '+') != NULL);
    }
}

START_TEST (a_port_follows_the_check_and_the_module)
{
  drill_set_up (3);
  expect ("web", "web-1", "+--");
  report_check (1, "web-1", (CsHealthResult){ .state = CS_HEALTH_FAILING });
  expect ("web", "web-1", "+--");
  report_check (1, "web-1", (CsHealthResult){ .state = CS_HEALTH_FAILING, .passed = "id" });
  expect ("web", "web-1", "---");
  report_check (1, "web-1", (CsHealthResult){ .state = CS_HEALTH_MISSED, .passed = "id" });
  degrade (1, "web-1", "connections-full");
  expect ("web", "web-1", "+--");
  degrade (1, "web-1", "outage");
  expect ("web", "web-1", "---");
  ck_assert_fine (team_do (team, 1, "group:web", "SetMaintenance", g_variant_new ("(b)", TRUE), NULL));
  team_run (team, 500);
  expect ("web", "web-1", "+--");
}
END_TEST

START_TEST (a_busy_server_keeps_its_clients_unless_another_one_serves)
{
  const CsHealthResult busy = { .state = CS_HEALTH_FAILING, .acts = TRUE, .evidence = CS_EVIDENCE_BUSY };

  drill_set_up (3);
  report_check (1, "web-1", busy);
  expect ("web", "web-1", "~--");
  team_clone ("proxy", 0, 0);
  ck_assert_done (team_finish (1, "group:proxy", "Online", NULL));
  report_check (1, "proxy-0", busy);
  report_check (2, "proxy-0", busy);
  expect ("proxy", "proxy-0", "--+");
  degrade (3, "proxy-0", "outage");
  expect ("proxy", "proxy-0", "~~-");
}
END_TEST

START_TEST (only_a_primary_that_serves_answers)
{
  team_database ();
  degrade (1, "db-0", "outage");
  expect ("db", "db-0", "-+-");
  degrade (2, "db-0", "outage");
  expect ("db", "db-0", "---");
}
END_TEST

/* @answers has a "+" for each node on which "db" and its resource serve as replicas. */
static void
expect_replicas (const char *answers)
{
  for (guint i = 0; i < team->n_nodes; i++)
    {
      CsProbePort of_group = { 1, CS_OBJECT_GROUP, team_group (team, i + 1, "db")->id };
      CsProbePort of_resource = { 2, CS_OBJECT_RESOURCE, team_resource (team, i + 1, "db-0")->id };
      CsReplicaStatus status;

      ck_assert_int_eq (cs_port_status_is_replica (team->nodes[i].engine, &of_group, &status), answers[i] == '+');
      ck_assert_int_eq (cs_port_status_is_replica (team->nodes[i].engine, &of_resource, &status), answers[i] == '+');
    }
}

START_TEST (only_a_replica_that_serves_readers_answers_as_one)
{
  team_database ();
  expect_replicas ("+-+");
  degrade (1, "db-0", "lagging");
  expect_replicas ("--+");
  report_check (3, "db-0", (CsHealthResult){ .state = CS_HEALTH_FAILING, .passed = "id" });
  expect_replicas ("---");
}
END_TEST

START_TEST (a_clone_is_down_when_its_instances_fail_in_different_ways)
{
  g_autofree char *problems = NULL;

  team_clones_begin (3);
  team_clone ("proxy", 0, 0);
  ck_assert_done (team_finish (1, "group:proxy", "Online", NULL));
  degrade (1, "proxy-0", "outage");
  expect ("proxy", "proxy-0", "-++");
  degrade (2, "proxy-0", "outage");
  report_check (3, "proxy-0", (CsHealthResult){ .state = CS_HEALTH_FAILING, .acts = TRUE, .window_ms = 6000 });
  expect ("proxy", "proxy-0", "---");
  problems = team_list_problems (1);
  ck_assert_contains (problems, "group-down:proxy");
}
END_TEST

START_TEST (a_drill_fails_where_the_group_does_not_serve)
{
  drill_begin ();
  drill_reach (1);
  degrade (2, "web-1", "outage");
  drill_assert_end ("failed", "dfssds", "“web” does not serve: It is stuck");
}
END_TEST

START_TEST (a_drill_outlasts_a_short_stall)
{
  drill_begin ();
  drill_reach (1);
  degrade (2, "web-1", "outage");
  team_run (team, 15000);
  ck_assert_owner ("web", "n2");
  degrade (2, "web-1", "lagging");
  drill_assert_end ("done", "dddddd", "");
}
END_TEST

int
main (void)
{
  const TTest *const tests[] = {
    a_port_follows_the_check_and_the_module,
    a_busy_server_keeps_its_clients_unless_another_one_serves,
    only_a_primary_that_serves_answers,
    a_clone_is_down_when_its_instances_fail_in_different_ways,
    a_drill_fails_where_the_group_does_not_serve,
    a_drill_outlasts_a_short_stall,
    only_a_replica_that_serves_readers_answers_as_one,
  };

  return team_check_run ("serving", tests, G_N_ELEMENTS (tests));
}
