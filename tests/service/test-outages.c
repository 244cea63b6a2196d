/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-outage-recorder.h"
#include "cs-outage-report.h"
#include "cs-reach.h"
#include "outage-fixture.h"
#include "outside-fixture.h"
#include "team-clones.h"

/* The record that n3 keeps of what real engines do. */

#define S(seconds) ((gint64) (seconds) * G_USEC_PER_SEC)

START_TEST (requests_are_planned_and_failures_are_not)
{
  begin ();
  ck_assert_fine (team_do (team, 1, "group:web", "Move", team_path (team, "n1"), NULL));
  run (20);
  team_fail (team, 1, "web-1");
  run (20);
  ck_assert_fine (team_do (team, 1, "group:web", "Offline", NULL, NULL));
  run (20);
  ck_assert_fine (team_do (team, 1, "group:web", "Online", NULL, NULL));
  run (20);
  g_variant_unref (finish ("planned move move;unplanned resource-failed recovery;planned offline start;"));
}
END_TEST

START_TEST (a_clone_without_a_primary_is_down)
{
  g_autoptr (GVariant) availability = NULL;

  team_database ();
  watch ();
  team_power_off (team, 2);
  run (240);
  ck_assert_fine (team_do (team, 1, "node:n2", "ConfirmDown", NULL, TEAM_CONFIRM));
  run (40);
  availability = finish ("unplanned node-lost failover;");
  ck_assert_uint_ge (get_seconds (availability, "unplanned"), 235);
  ck_assert_uint_eq (get_seconds (availability, "planned"), 0);
}
END_TEST

START_TEST (a_lost_replica_is_no_outage)
{
  team_database ();
  watch ();
  team_fail (team, 1, "db-0");
  run (20);
  team_power_off (team, 1);
  run (30);
  g_variant_unref (finish (""));
}
END_TEST

START_TEST (time_without_quorum_is_unknown)
{
  g_autoptr (GVariant) availability = NULL;

  begin ();
  team_disconnect (team, 3);
  run (100);
  team_reconnect (team, 3);
  run (10);
  availability = finish ("");
  ck_assert_uint_le (get_seconds (availability, "online"), 20);
  ck_assert_uint_ge (get_seconds (availability, "unknown"), 30 * 86400 - 21);
}
END_TEST

START_TEST (an_address_without_its_server_does_not_serve)
{
  g_autoptr (GVariant) availability = NULL;

  begin ();
  ck_assert_fine (team_do (team, 1, "resource:web-1", "Offline", NULL, NULL));
  run (60);
  ck_assert_int_eq (team_group (team, 3, "web")->state, CS_GROUP_PARTIAL);
  ck_assert_fine (team_do (team, 1, "group:web", "Online", NULL, NULL));
  run (10);
  availability = finish ("planned offline start;");
  ck_assert_uint_ge (get_seconds (availability, "planned"), 59);
}
END_TEST

/* Adds "helper" beside the server "web-1", and takes first the helper and then the server offline. */
static void
stop_helper_and_server (const char *dependency)
{
  g_autoptr (GVariant) availability = NULL;
  const char *objects[] = { "resource:helper", "resource:web-1" };

  ck_assert_fine (team_do (team, 1, "group:web", "CreateResource",
                           g_variant_new_parsed ("('helper', 'app', @a{sv} {}, @a{sv} {})"), NULL));
  ck_assert_fine (
    team_do (team, 1, "resource:helper", "SetDependencyExpression", g_variant_new ("(s)", dependency), NULL));
  ck_assert_fine (team_do (team, 1, "group:web", "Online", NULL, NULL));
  team_run (team, 5000);
  watch ();
  team->online_ms = 0;
  for (guint i = 0; i < G_N_ELEMENTS (objects); i++)
    {
      ck_assert_fine (team_do (team, 1, objects[i], "Offline", NULL, NULL));
      run (60);
      ck_assert_fine (team_do (team, 1, "group:web", "Online", NULL, NULL));
      run (10);
    }
  availability = finish (NULL);
  ck_assert_uint_ge (get_seconds (availability, "planned"), 59);
  ck_assert_uint_le (get_seconds (availability, "planned"), 65);
  ck_assert_uint_eq (get_seconds (availability, "unplanned"), 0);
}

START_TEST (an_unrelated_resource_does_not_replace_the_server)
{
  team_begin (3);
  team_online ("web", 2);
  stop_helper_and_server ("");
}
END_TEST

START_TEST (a_resource_without_a_check_does_not_replace_the_server)
{
  team_begin (3);
  team_online ("web", 2);
  team_set ("resource:web-1", "{'HealthCheck': <'http://:80/'>}");
  stop_helper_and_server ("web-0");
}
END_TEST

START_TEST (maintenance_is_unknown_time)
{
  const char *objects[] = { "cluster", "group:web", "resource:web-1" };
  g_autoptr (GVariant) availability = NULL;

  begin ();
  for (guint i = 0; i < 2 * G_N_ELEMENTS (objects); i++)
    {
      ck_assert_fine (team_do (team, 1, objects[i / 2], "SetMaintenance", g_variant_new ("(b)", i % 2 == 0), NULL));
      run (10);
    }
  availability = finish ("");
  ck_assert_uint_le (get_seconds (availability, "online"), 35);
  ck_assert_uint_ge (get_seconds (availability, "online"), 30);
  ck_assert_uint_eq (get_seconds (availability, "planned"), 0);
}
END_TEST

START_TEST (a_node_lost_in_maintenance_is_an_unplanned_outage)
{
  g_autoptr (GVariant) availability = NULL;

  begin ();
  ck_assert_fine (team_do (team, 1, "group:web", "SetMaintenance", g_variant_new ("(b)", TRUE), NULL));
  run (20);
  team_power_off (team, 2);
  run (30);
  team_power_on (team, 2);
  run (30);
  availability = finish ("unplanned node-lost -;");
  ck_assert_uint_ge (get_seconds (availability, "unplanned"), 59);
  ck_assert_uint_le (get_seconds (availability, "unplanned"), 65);
}
END_TEST

/* Returns the start of the only outage. */
static gint64
get_start_us (void)
{
  const GArray *periods = cs_outage_log_get (record, team_group (team, 3, "web")->id, NULL)->periods;

  return cs_periods_get (periods, (int) periods->len - 2)->start_us;
}

START_TEST (an_outage_starts_with_the_first_missed_check)
{
  gint64 missed_us;

  team_begin (3);
  team->has_checks = TRUE;
  team_online ("web", 1);
  watch ();
  run (10);
  team_monitor (team, 1, "web-0")->is_hung = TRUE;
  while (team_resource (team, 3, "web-0")->check.state == CS_HEALTH_PASSING)
    run (1);
  missed_us = team->now.wall_us;
  run (30);
  ck_assert_int_le (ABS (get_start_us () - missed_us), S (1));
  g_variant_unref (finish ("unplanned resource-failed recovery;"));
}
END_TEST

START_TEST (an_outage_starts_with_the_first_missed_check_from_outside)
{
  gint64 closed_us;

  outside_begin (3, FALSE, FALSE);
  outside_start_web ("{'HealthCheck': <'http://:80/'>}");
  watch ();
  net.closed = N1;
  while (!cs_reach_get_verdict (team->nodes[2].engine, team_group (team, 3, "web"))->is_missed)
    run (1);
  net.closed = 0;
  run (60);
  closed_us = team->now.wall_us;
  net.closed = N1;
  run (40);
  ck_assert_owner ("web", "n2");
  ck_assert_int_ge (get_start_us (), closed_us);
  ck_assert_int_le (get_start_us (), closed_us + S (8));
  g_variant_unref (finish ("unplanned unreachable failover;"));
}
END_TEST

static void
report_check (CsHealthState state, const char *passed)
{
  TeamMonitor *monitor = team_monitor (team, 2, "web-1");
  CsReport *report = cs_report_new (CS_REPORT_CHECK, monitor->id, monitor->run);

  report->health =
    g_variant_ref_sink (cs_health_result_to_wire (&(CsHealthResult){ .state = state, .passed = passed }));
  team_report (&team->nodes[1], report);
  run (10);
}

START_TEST (a_check_that_only_reports_counts_once_it_has_passed)
{
  g_autoptr (GVariant) availability = NULL;

  begin ();
  report_check (CS_HEALTH_FAILING, "");
  report_check (CS_HEALTH_PASSING, "id");
  report_check (CS_HEALTH_MISSED, "id");
  report_check (CS_HEALTH_FAILING, "id");
  report_check (CS_HEALTH_PASSING, "id");
  availability = finish ("unplanned health-check recovery;");
  ck_assert_uint_ge (get_seconds (availability, "unplanned"), 19);
}
END_TEST

/* The team's nodes notice a loss at once, and are told that it takes 8 s. */
START_TEST (an_outage_starts_before_the_loss_is_detected)
{
  gint64 lost_us;

  begin ();
  team->detection_ms = 8000;
  run (20);
  lost_us = team->now.wall_us;
  team_power_off (team, 2);
  run (30);
  ck_assert_fine (team_do (team, 1, "node:n2", "ConfirmDown", NULL, TEAM_CONFIRM));
  run (20);
  ck_assert_int_le (ABS (get_start_us () - (lost_us - S (8))), S (1));
  g_variant_unref (finish ("unplanned node-lost failover;"));
}
END_TEST

static void
send_health (const char *health)
{
  TeamNode *node = &team->nodes[1];
  TeamMonitor *monitor = team_monitor (team, 2, "web-1");
  CsReport *report = cs_report_new (CS_REPORT_HEALTH, monitor->id, monitor->run);

  report->health = g_variant_ref_sink (g_variant_new_parsed (health));
  team_report (node, report);
}

static void
report_health (const char *health)
{
  send_health (health);
  run (10);
}

START_TEST (a_stall_that_the_module_reports_is_an_outage)
{
  g_autoptr (GVariant) availability = NULL;

  begin ();
  report_health ("([('lagging', 'Slow', '')], @a{sv} {})");
  report_health ("([('outage', 'Writes have stopped', '')], @a{sv} {})");
  report_health ("(@a(sss) [], @a{sv} {})");
  report_health ("(@a(sss) [], {'stalled-seconds': <uint32 5>})");
  report_health ("(@a(sss) [], @a{sv} {})");
  availability = finish ("unplanned stalled recovery;unplanned stalled recovery;");
  ck_assert_uint_ge (get_seconds (availability, "unplanned"), 24);
}
END_TEST

START_TEST (a_move_right_after_a_failure_belongs_to_its_outage)
{
  begin ();
  report_health ("([('outage', 'Writes have stopped', '')], @a{sv} {})");
  send_health ("(@a(sss) [], @a{sv} {})");
  team_run (team, 300);
  cs_outage_recorder_review (recorder);
  cs_outage_recorder_look (recorder, team->now.wall_us);
  ck_assert_fine (team_do (team, 1, "group:web", "Move", team_path (team, "n3"), NULL));
  run (10);
  g_variant_unref (finish ("unplanned stalled failover;"));
}
END_TEST

START_TEST (a_full_server_that_refuses_writes_is_an_outage)
{
  begin ();
  report_health ("([('memory-full', 'Writes are refused', '')], @a{sv} {})");
  report_health ("(@a(sss) [], @a{sv} {})");
  g_variant_unref (finish ("unplanned stalled recovery;"));
}
END_TEST

START_TEST (a_server_without_room_for_clients_is_not_online_time)
{
  g_autoptr (GVariant) availability = NULL;

  begin ();
  report_health ("([('connections-full', 'No slots', '')], @a{sv} {})");
  report_health ("(@a(sss) [], @a{sv} {})");
  ck_assert_str_eq (
    cs_periods_get (cs_outage_log_get (record, team_group (team, 3, "web")->id, NULL)->periods, 1)->cause,
    "connections-full");
  availability = finish ("");
  ck_assert_uint_le (get_seconds (availability, "online"), 15);
}
END_TEST

START_TEST (a_loss_of_quorum_starts_before_it_is_detected)
{
  g_autoptr (GVariant) availability = NULL;

  begin ();
  team->detection_ms = 8000;
  run (20);
  team_power_off (team, 1);
  team_power_off (team, 2);
  run (30);
  availability = finish ("");
  ck_assert_uint_le (get_seconds (availability, "online"), 25 - 8);
  ck_assert_uint_ge (get_seconds (availability, "online"), 25 - 9);
}
END_TEST

START_TEST (a_power_failure_of_the_majority_is_an_outage)
{
  g_autoptr (GVariant) availability = NULL;

  begin ();
  team_power_off (team, 1);
  team_power_off (team, 2);
  run (100);
  team_power_on (team, 1);
  team_power_on (team, 2);
  run (60);
  ck_assert_int_eq (team_group (team, 3, "web")->state, CS_GROUP_ONLINE);
  availability = finish ("unplanned interrupted recovery;");
  ck_assert_uint_ge (get_seconds (availability, "unplanned"), 99);
}
END_TEST

START_TEST (a_partition_of_all_nodes_is_an_outage)
{
  g_autoptr (GVariant) availability = NULL;

  begin ();
  team->gossip_ms = 100;
  for (guint i = 1; i <= 3; i++)
    team_disconnect (team, i);
  run (100);
  for (guint i = 1; i <= 3; i++)
    team_reconnect (team, i);
  run (60);
  ck_assert_int_eq (team_group (team, 3, "web")->state, CS_GROUP_ONLINE);
  availability = finish ("unplanned interrupted recovery;");
  ck_assert_uint_ge (get_seconds (availability, "unplanned"), 99);
}
END_TEST

START_TEST (a_restart_of_the_service_is_no_outage)
{
  begin ();
  team->hears_machines = TRUE;
  team_kill_service (team, 2);
  run (8);
  team->nodes[1].attaches_late = TRUE;
  team_start_service (team, 2);
  run (2);
  team_attach (&team->nodes[1]);
  run (10);
  g_variant_unref (finish (""));
}
END_TEST

START_TEST (the_availability_covers_a_chosen_period)
{
  g_autoptr (GVariant) filter = NULL, reply = NULL, outages = NULL, groups = NULL, availability = NULL;
  guint64 since_us;

  begin ();
  ck_assert_fine (team_do (team, 1, "group:web", "Offline", NULL, NULL));
  run (20);
  since_us = (guint64) team->now.wall_us;
  run (10);
  ck_assert_fine (team_do (team, 1, "group:web", "Online", NULL, NULL));
  run (30);
  team_fail (team, 2, "web-1");
  run (10);
  filter = g_variant_ref_sink (g_variant_new_parsed ("{'since': <%t>, 'until': <%t>}", since_us, since_us + S (8)));
  reply = g_variant_ref_sink (cs_outage_report_make (record, team->nodes[2].model, filter, team->now.wall_us));
  g_variant_get (reply, "(@aa{sv}@aa{sv})", &outages, &groups);
  availability = g_variant_get_child_value (groups, 0);
  ck_assert_uint_eq (g_variant_n_children (outages), 1);
  ck_assert_uint_eq (get_seconds (availability, "planned"), 8);
  ck_assert_uint_eq (get_seconds (availability, "online") + get_seconds (availability, "unknown"), 0);
  g_variant_unref (finish ("planned offline start;unplanned resource-failed recovery;"));
}
END_TEST

/* Group N has an outage at the seconds N, N + 100 and N + 200. */
START_TEST (a_limit_keeps_the_newest_outages_of_all_groups)
{
  g_autoptr (GVariant) filter =
    g_variant_ref_sink (g_variant_new_parsed ("{'limit': <@u 4>, 'availability': <false>}"));
  g_autoptr (GVariant) reply = NULL, outages = NULL, groups = NULL;

  begin ();
  for (int i = 0; i < 3 * 50; i++)
    {
      g_autofree char *id = g_strdup_printf ("%d", 1 + i % 50);
      int start_s = 1 + i % 50 + i / 50 * 100;
      gint64 start_us = start_s * G_TIME_SPAN_SECOND;

      cs_periods_paint (cs_outage_log_get (record, id, id)->periods,
                        CS_PERIOD (start_us, CS_PERIOD_UNPLANNED, "", "failover", ""), start_us + 1);
      cs_periods_paint (cs_outage_log_get (record, id, id)->periods,
                        CS_PERIOD (start_us + 1, CS_PERIOD_ONLINE, "", "", ""), G_MAXINT64);
    }
  reply = g_variant_ref_sink (cs_outage_report_make (record, team->nodes[2].model, filter, team->now.wall_us));
  g_variant_get (reply, "(@aa{sv}@aa{sv})", &outages, &groups);
  ck_assert_uint_eq (g_variant_n_children (groups), 0);
  ck_assert_uint_eq (g_variant_n_children (outages), 4);
  for (guint i = 0; i < 4; i++)
    {
      g_autoptr (GVariant) outage = g_variant_get_child_value (outages, i);

      ck_assert_uint_eq (get_seconds (outage, "start"), 250 - i);
    }
  cs_outage_recorder_free (recorder);
  cs_outage_log_free (record);
}
END_TEST

int
main (void)
{
  const TTest *const tests[] = {
    requests_are_planned_and_failures_are_not,
    a_clone_without_a_primary_is_down,
    a_lost_replica_is_no_outage,
    time_without_quorum_is_unknown,
    an_address_without_its_server_does_not_serve,
    an_unrelated_resource_does_not_replace_the_server,
    a_resource_without_a_check_does_not_replace_the_server,
    maintenance_is_unknown_time,
    a_move_right_after_a_failure_belongs_to_its_outage,
    a_node_lost_in_maintenance_is_an_unplanned_outage,
    a_server_without_room_for_clients_is_not_online_time,
    a_loss_of_quorum_starts_before_it_is_detected,
    an_outage_starts_with_the_first_missed_check,
    an_outage_starts_with_the_first_missed_check_from_outside,
    a_check_that_only_reports_counts_once_it_has_passed,
    an_outage_starts_before_the_loss_is_detected,
    a_stall_that_the_module_reports_is_an_outage,
    a_full_server_that_refuses_writes_is_an_outage,
    a_power_failure_of_the_majority_is_an_outage,
    a_partition_of_all_nodes_is_an_outage,
    a_restart_of_the_service_is_no_outage,
    the_availability_covers_a_chosen_period,
    a_limit_keeps_the_newest_outages_of_all_groups,
  };

  return team_check_run ("outages", tests, G_N_ELEMENTS (tests));
}
