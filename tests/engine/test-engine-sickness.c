/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "sickness-fixture.h"

/* Resources that run but fail their health check. */

START_TEST (a_restart_after_a_failure_is_an_outage_and_a_planned_one_is_not)
{
  begin_web (3);
  team->online_ms = 4000;
  team_fail (team, 1, "web-0");
  team_run (team, 500);
  team_assert_nodes (team_list_problems (1), "group-down:web!", __LINE__);
  team_assert_nodes (team_list_problems (2), "group-down:web!", __LINE__);
  team_run (team, 4000);
  team_assert_nodes (team_list_problems (2), "", __LINE__);
  ck_assert_fine (team_move ("web", "n2"));
  team_run (team, 2000);
  team_assert_nodes (team_list_problems (3), "", __LINE__);
}
END_TEST

START_TEST (a_hang_is_cured_by_a_restart)
{
  begin_web (2);
  team_monitor (team, 1, "web-0")->is_hung = TRUE;
  team_run (team, 3500);
  ck_assert (serves (1, "web-0"));
  ck_assert_uint_eq (n_stops, 1);
  ck_assert_uint_eq (team->nodes[0].orders[CS_ORDER_OFFLINE], 0);
  for (guint i = 0; i < 2; i++)
    {
      team_assert_nodes (team_list_problems (1), "", __LINE__);
      team_monitor (team, 1, "web-0")->is_hung = TRUE;
      team_run (team, 10000);
    }
  team_assert_nodes (team_list_problems (1), "resource-unstable:web-0", __LINE__);
}
END_TEST

START_TEST (a_restart_that_does_not_help_leads_away)
{
  begin_web (3);
  set_evidence (CS_EVIDENCE_NOT_LISTENING);
  sicken (1, "web-0");
  sicken (2, "web-0");
  team_run (team, 3500);
  for (guint i = 0; i < 65 && !serves (3, "web-0"); i++)
    {
      ck_assert (has_outage (1 + i % 3));
      team_run (team, 100);
    }
  ck_assert (serves (3, "web-0"));
  ck_assert_uint_eq (n_stops, 3);
  team_run (team, MINUTE_MS);
  team_assert_nodes (team_list_problems (1), "standby-failed:web >standby-failed:web:n1 >standby-failed:web:n2",
                     __LINE__);
  cure (2);
  ck_assert_fine (team_move ("web", "n2"));
  team_run (team, MINUTE_MS);
  team_assert_nodes (team_list_problems (1), "standby-failed:web:n1", __LINE__);
}
END_TEST

START_TEST (a_fault_on_every_node_leaves_the_service_running)
{
  begin_web (3);
  set_evidence (CS_EVIDENCE_NOT_LISTENING);
  sicken_all ("web-0");
  team_run (team, 9 * MINUTE_MS);
  ck_assert_uint_eq (n_moves, 2);
  ck_assert_uint_eq (n_stops, 3);
  ck_assert_seen (1, "web-0", "online");
  ck_assert (has_outage (1));
  ck_assert_int_eq (team_finish (1, "group:web", "Online", NULL)->state, CS_JOB_FAILED);
  team_run (team, MINUTE_MS);
  for (guint i = 1; i <= 3; i++)
    cure (i);
  n_stops = 0;
  team_run (team, 2000);
  team_assert_nodes (team_list_problems (1), "", __LINE__);
  team_run (team, 60 * MINUTE_MS);
  ck_assert_uint_eq (n_stops, 0);
}
END_TEST

START_TEST (a_repaired_node_is_used_later)
{
  begin_web (2);
  sicken_all ("web-0");
  team_run (team, MINUTE_MS);
  ck_assert_owner ("web", "n2");
  cure (1);
  team_run (team, 10 * MINUTE_MS);
  ck_assert (serves (1, "web-0"));
}
END_TEST

START_TEST (a_node_that_joins_is_tried_at_once)
{
  begin_web (2);
  ck_assert_fine (team_do (team, 1, "node:n2", "Pause", NULL, NULL));
  sicken (1, "web-0");
  team_run (team, MINUTE_MS);
  ck_assert_fine (team_do (team, 1, "node:n2", "Resume", NULL, NULL));
  team_run (team, 2000);
  ck_assert (serves (2, "web-0"));
}
END_TEST

/* The check has not seen the repair yet. */
START_TEST (resetting_the_failures_after_a_repair_moves_nothing)
{
  begin_web (3);
  set_evidence (CS_EVIDENCE_ERRORS);
  sicken_all ("web-0");
  team_run (team, 2 * MINUTE_MS);
  ck_assert_owner ("web", "n2");
  ck_assert_fine (team_do (team, 1, "group:web", "ClearFailures", NULL, NULL));
  ck_assert_fine (team_do (team, 1, "resource:web-0", "ResetFailures", NULL, NULL));
  for (guint number = 1; number <= 3; number++)
    cure (number);
  team_run (team, MINUTE_MS);
  ck_assert (serves (2, "web-0"));
  team_assert_nodes (team_list_problems (1), "", __LINE__);
}
END_TEST

START_TEST (an_earlier_sickness_bars_no_node)
{
  begin_web (3);
  set_evidence (CS_EVIDENCE_NOT_LISTENING);
  sicken (1, "web-0");
  team_run (team, 10000);
  cure (1);
  sicken (2, "web-0");
  sicken (3, "web-0");
  team_run (team, 11000);
  ck_assert (serves (1, "web-0"));
}
END_TEST

START_TEST (a_flapping_back_end_does_not_keep_the_group_moving)
{
  begin_web (2);
  for (guint i = 0; i < 15; i++)
    {
      sicken_all ("web-0");
      team_run (team, 20000);
      cure (1);
      cure (2);
      team_run (team, 10000);
    }
  ck_assert_uint_le (n_moves, 3);
  ck_assert_uint_le (n_stops, 9);
  team_assert_nodes (team_list_problems (1), "", __LINE__);
}
END_TEST

START_TEST (a_start_that_makes_progress_is_not_interrupted)
{
  begin_web (2);
  team_fail (team, 1, "web-0");
  team_monitor (team, 1, "web-0")->busy_checks = 300;
  team_run (team, 305000);
  ck_assert (serves (1, "web-0"));
  ck_assert_uint_eq (n_stops, 0);
}
END_TEST

START_TEST (the_settings_of_a_user_are_obeyed)
{
  begin_web (2);
  team_set ("resource:web-0", "{'RestartThreshold': <uint32 2>, 'PendingTimeoutMs': <uint32 20000>}");
  sicken (1, "web-0");
  team_run (team, 40000);
  ck_assert_owner ("web", "n1");
  team_run (team, 5000);
  ck_assert (serves (2, "web-0"));

  begin_web (2);
  team_set ("resource:web-0", "{'RestartAction': <'restart'>}");
  sicken (1, "web-0");
  team_run (team, 5 * MINUTE_MS);
  ck_assert_uint_eq (n_moves, 0);
  ck_assert_uint_eq (n_stops, 1);

  begin_web (2);
  ck_assert_fine (team_ask ("web", "Hold"));
  sicken (1, "web-0");
  team_run (team, 5 * MINUTE_MS);
  ck_assert_uint_eq (n_stops, 0);
  ck_assert (has_outage (2));
}
END_TEST

START_TEST (an_address_leaves_a_sick_instance_at_once)
{
  begin_proxy ();
  set_evidence (CS_EVIDENCE_NOT_LISTENING);
  team_monitor (team, 1, "proxy-0")->offline_ms = 20000;
  sicken (1, "proxy-0");
  team_run (team, 2500);
  ck_assert_owner ("vip", "n2");
  ck_assert (serves (2, "vip-0"));
  team_run (team, 5 * MINUTE_MS);
  ck_assert_uint_eq (n_stops, 1);
  ck_assert (!has_outage (1));
  cure (1);
  team_run (team, 5 * MINUTE_MS);
  ck_assert_uint_eq (n_moves, 1);
  team_assert_nodes (team_list_problems (1), "", __LINE__);
}
END_TEST

START_TEST (an_address_does_not_wait_for_a_crashed_instance)
{
  begin_proxy ();
  team_monitor (team, 1, "proxy-0")->online_ms = 20000;
  team_fail (team, 1, "proxy-0");
  team_run (team, 500);
  ck_assert (serves (2, "vip-0"));
}
END_TEST

START_TEST (an_address_does_not_wait_for_an_instance_that_lost_its_lease)
{
  begin_proxy ();
  team_monitor (team, 1, "proxy-0")->terminate_ms = 90000;
  for (guint number = 1; number <= 3; number++)
    team_disconnect (team, number);
  team_run (team, TEAM_LEASE_MS + 2000);
  for (guint number = 1; number <= 3; number++)
    team_reconnect (team, number);
  team_run (team, 3000);
  ck_assert (serves (2, "vip-0") || serves (3, "vip-0"));
}
END_TEST

START_TEST (an_address_does_not_wait_for_a_slow_start_after_a_lost_lease)
{
  begin_proxy ();
  team_monitor (team, 1, "proxy-0")->online_ms = 90000;
  for (guint number = 1; number <= 3; number++)
    team_disconnect (team, number);
  team_run (team, TEAM_LEASE_MS + 2000);
  for (guint number = 1; number <= 3; number++)
    team_reconnect (team, number);
  team_run (team, 3000);
  ck_assert (serves (2, "vip-0") || serves (3, "vip-0"));
}
END_TEST

START_TEST (an_address_does_not_wait_for_a_stop_that_began_before_the_service)
{
  begin_proxy ();
  team_monitor (team, 1, "proxy-0")->terminate_ms = 90000;
  team_disconnect (team, 1);
  team_disconnect (team, 2);
  team_run (team, TEAM_LEASE_MS + 2000);
  team_kill_service (team, 1);
  team_reconnect (team, 1);
  team_start_service (team, 1);
  team_reconnect (team, 2);
  team_run (team, 5000);
  ck_assert (serves (2, "vip-0") || serves (3, "vip-0"));
}
END_TEST

START_TEST (a_failed_primary_that_does_not_stop_is_an_outage)
{
  team_database ();
  team_add_fencing ();
  team_monitor (team, 2, "db-0")->terminate_ms = 90000;
  team_fail (team, 2, "db-0");
  team_run (team, 20000);
  for (guint number = 1; number <= 3; number++)
    team_assert_nodes (team_list_problems (number), "no-primary:db!", __LINE__);
  team_run (team, 2 * MINUTE_MS);
  team_assert_nodes (team_list_problems (1), "", __LINE__);
}
END_TEST

START_TEST (an_address_leaves_an_instance_that_reports_an_outage)
{
  CsReport *report;

  begin_proxy ();
  report = cs_report_new (CS_REPORT_HEALTH, team_monitor (team, 1, "proxy-0")->id, 0);
  report->health = g_variant_ref_sink (g_variant_new_parsed ("([('outage', 'restarting', '')], @a{sv} {})"));
  team_report (&team->nodes[0], report);
  team_flush (&team->nodes[0]);
  team_run (team, 500);
  ck_assert (serves (2, "vip-0"));
  ck_assert_uint_eq (n_stops, 0);
}
END_TEST

START_TEST (nothing_happens_when_all_instances_are_sick)
{
  begin_proxy ();
  sicken_all ("proxy-0");
  team_run (team, 30 * MINUTE_MS);
  ck_assert (has_outage (2));
  ck_assert (serves (1, "vip-0"));
  cure (2);
  cure (3);
  team_run (team, 1000);
  cure (1);
  team_run (team, MINUTE_MS);
  ck_assert_uint_eq (n_moves + n_stops, 0);
  team_assert_nodes (team_list_problems (1), "", __LINE__);
}
END_TEST

/* A busy server looks hung at first, and the nodes notice it one after another. */
START_TEST (an_address_does_not_hop_between_instances_that_fall_silent)
{
  for (int is_shared = TRUE; is_shared >= FALSE; is_shared--)
    {
      begin_proxy ();
      set_evidence (CS_EVIDENCE_HUNG);
      sicken (1, "proxy-0");
      while (team_monitor (team, 1, "proxy-0")->check != CS_HEALTH_SUSPECT)
        team_run (team, 10);
      team_run (team, 500);
      ck_assert_owner ("vip", "n2");
      team->nodes[0].evidence = CS_EVIDENCE_BUSY;
      sicken (2, "proxy-0");
      while (team_monitor (team, 2, "proxy-0")->check != CS_HEALTH_SUSPECT)
        team_run (team, 10);
      if (is_shared)
        sicken (3, "proxy-0");
      team_run (team, 3500);
      ck_assert (serves (is_shared ? 2 : 3, "vip-0"));
      ck_assert_uint_eq (n_moves, is_shared ? 1 : 2);
    }
}
END_TEST

START_TEST (the_first_instance_that_recovers_gets_the_address)
{
  begin_proxy ();
  sicken_all ("proxy-0");
  team_run (team, MINUTE_MS);
  cure (3);
  team_run (team, 5000);
  ck_assert (serves (3, "vip-0"));
}
END_TEST

START_TEST (a_sick_instance_is_better_than_none)
{
  begin_proxy ();
  sicken (2, "proxy-0");
  sicken (3, "proxy-0");
  team_run (team, MINUTE_MS);
  n_stops = 0;
  team_monitor (team, 1, "proxy-0")->is_hung = TRUE;
  team_run (team, 5000);
  ck_assert_uint_eq (n_stops, 1);
  ck_assert (serves (1, "vip-0") && serves (1, "proxy-0"));
  team_power_off (team, 1);
  team_run (team, MINUTE_MS);
  ck_assert_str_ne (team_runs_on (team, "vip-0"), "");
}
END_TEST

START_TEST (a_sick_primary_gives_way_to_a_replica)
{
  begin (3);
  team_clone ("db", 0, 1);
  team_score ("n1", "db-0", "5");
  team_score ("n2", "db-0", "100");
  ck_assert_fine (team_ask ("db", "Online"));
  settle ();
  ck_assert_primaries ("db-0", "n2");
  sicken (2, "db-0");
  team_run (team, 10000);
  ck_assert_primaries ("db-0", "n1");
  team_run (team, 5 * MINUTE_MS);
  ck_assert_primaries ("db-0", "n1");
  ck_assert_uint_eq (n_stops, 1);
  ck_assert (!has_outage (1));
}
END_TEST

/* Whatever has happened, the cluster serves and is at rest soon after the faults have ended. */
START_TEST (random_sickness_always_ends)
{
  static const char *const names[] = { "web-0", "proxy-0", "vip-0" };

  for (guint seed = 0; seed < 10; seed++)
    {
      g_autoptr (GRand) random = g_rand_new_with_seed (seed);

      begin_proxy ();
      team_online ("web", 2);
      for (guint i = 0; i < 40; i++)
        {
          guint number = g_rand_int_range (random, 1, 4), what = g_rand_int_range (random, 0, 5);
          const char *name = names[g_rand_int_range (random, 0, G_N_ELEMENTS (names))];

          if (what < 2)
            sicken (number, name);
          else if (what == 2)
            cure (number);
          else if (what == 3 && team_monitor (team, number, name)->state == MONITOR_UP)
            team_fail (team, number, name);
          else
            team_move ("web", team->nodes[number - 1].name);
          team_run (team, g_rand_int_range (random, 10, 8000));
        }
      for (guint i = 1; i <= 3; i++)
        cure (i);
      team_run (team, 3 * MINUTE_MS);
      settle ();
      ck_assert_msg (!has_outage (1) && team->violation == NULL, "seed %u", seed);
      ck_assert_instances ("proxy-0", "n1 n2 n3");
    }
}
END_TEST

int
main (void)
{
  const TTest *const tests[] = {
    a_restart_after_a_failure_is_an_outage_and_a_planned_one_is_not,
    a_hang_is_cured_by_a_restart,
    a_restart_that_does_not_help_leads_away,
    a_fault_on_every_node_leaves_the_service_running,
    a_repaired_node_is_used_later,
    a_node_that_joins_is_tried_at_once,
    resetting_the_failures_after_a_repair_moves_nothing,
    an_earlier_sickness_bars_no_node,
    a_flapping_back_end_does_not_keep_the_group_moving,
    a_start_that_makes_progress_is_not_interrupted,
    the_settings_of_a_user_are_obeyed,
    an_address_leaves_a_sick_instance_at_once,
    an_address_does_not_wait_for_a_crashed_instance,
    an_address_does_not_wait_for_an_instance_that_lost_its_lease,
    an_address_does_not_wait_for_a_slow_start_after_a_lost_lease,
    an_address_does_not_wait_for_a_stop_that_began_before_the_service,
    a_failed_primary_that_does_not_stop_is_an_outage,
    an_address_leaves_an_instance_that_reports_an_outage,
    nothing_happens_when_all_instances_are_sick,
    an_address_does_not_hop_between_instances_that_fall_silent,
    the_first_instance_that_recovers_gets_the_address,
    a_sick_instance_is_better_than_none,
    a_sick_primary_gives_way_to_a_replica,
    random_sickness_always_ends,
  };

  return team_check_run ("engine-sickness", tests, G_N_ELEMENTS (tests));
}
