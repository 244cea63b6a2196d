/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cluster-error.h"
#include "cs-clone.h"
#include "team-clones.h"

/* Promotion, switchover and failover of clones with primaries. */

START_TEST (the_best_score_is_promoted_after_all_have_started)
{
  team_clones_begin (3);
  team_clone ("db", 0, 1);
  team_score ("n1", "db-0", "5");
  team_score ("n3", "db-0", "INFINITY");
  team->nodes[2].stall_until_us = team->now.steady_us + 2 * G_USEC_PER_SEC;
  ck_assert_done (team_finish (1, "group:db", "Online", NULL));
  ck_assert_instances ("db-0", "n1 n2 n3");
  ck_assert_primaries ("db-0", "n3");
  ck_assert_runs_on ("db-ip", "n3");
  ck_assert_steps ("n3 start", "n1 pre-promote Active=n1,n2,n3 Promoting=n3\n",
                   "n3 promote Active=n1,n2,n3 Promoting=n3\n", "n2 post-promote");
  team_run (team, 100);
  for (guint i = 1; i <= 3; i++)
    {
      ck_assert_int_eq (team_group (team, i, "db")->state, CS_GROUP_ONLINE);
      ck_assert_str_eq (cs_clone_get_role (cs_clone_get_instance (team_group (team, i, "db"), "3")), "primary");
      ck_assert_str_eq (cs_clone_get_role (cs_clone_get_instance (team_group (team, i, "db"), "1")), "replica");
    }
}
END_TEST

START_TEST (without_a_score_nothing_is_promoted)
{
  g_autofree char *text = NULL;
  CsJob *job;

  team_clones_begin (3);
  team_clone ("db", 0, 1);
  team_score ("n1", "db-0", "-1");
  job = team_finish (1, "group:db", "Online", NULL);
  ck_assert_int_eq (job->state, CS_JOB_FAILED);
  ck_assert_contains (job->message, "no promotion score");
  ck_assert_instances ("db-0", "n1 n2 n3");
  ck_assert_int_eq (team_group (team, 2, "db")->state, CS_GROUP_PARTIAL);
  text = team_explain (2, "group:db");
  ck_assert_contains (text, "score is negative");
  ck_assert_refused (team_do (team, 1, "group:db", "Promote", team_path (team, "n2"), NULL),
                     CLUSTER_ERROR_NOT_POSSIBLE_OWNER);
  ck_assert_primaries ("db-0", "");
  team_score ("n2", "db-0", "0");
  team_run (team, 300);
  ck_assert_primaries ("db-0", "n2");
}
END_TEST

START_TEST (a_switchover_demotes_first_and_waits_for_no_timer)
{
  gint64 began_us;

  team_database ();
  began_us = team->now.steady_us;
  ck_assert_done (team_finish (3, "group:db", "Promote", team_path (team, "n1")));
  ck_assert_int_lt (team->now.steady_us - began_us, 400 * 1000); /* on the virtual clock, the monitors take 240 ms */
  ck_assert_primaries ("db-0", "n1");
  ck_assert_runs_on ("db-ip", "n1");
  ck_assert_steps ("n3 pre-demote Active=n1,n2,n3 Primaries=n2 Promoting=n1 Demoting=n2\n", "n2 demote",
                   "n3 post-demote", "n3 pre-promote",
                   "n1 promote Active=n1,n2,n3 Primaries=n2 Promoting=n1 Demoting=n2\n");
  ck_assert_ptr_null (strstr (team->steps->str, "stop"));
  team_run (team, 60000);
  ck_assert_primaries ("db-0", "n1"); /* n2 still has the better score */
}
END_TEST

START_TEST (a_failover_waits_for_proof)
{
  team_database ();
  team_power_off (team, 2);
  team_run (team, 60000);
  ck_assert_primaries ("db-0", "");
  ck_assert_contains (team_group (team, 1, "db")->reason, "fencing");
  ck_assert_fine (team_do (team, 1, "node:n2", "ConfirmDown", NULL, TEAM_CONFIRM));
  team_run (team, 250);
  ck_assert_primaries ("db-0", "n3");
  ck_assert_runs_on ("db-ip", "n3");
  ck_assert_steps ("n1 post-demote", "n1 post-stop Active=n1,n2,n3 Stopping=n2",
                   "n1 pre-promote Active=n1,n3 Promoting=n3\n");
  team_power_on (team, 2);
  team_run (team, 8000);
  ck_assert_instances ("db-0", "n1 n2 n3");
  ck_assert_steps ("n2 start Active=n1,n3 Primaries=n3 Starting=n2\n");
  ck_assert_primaries ("db-0", "n3");
}
END_TEST

START_TEST (scores_are_read_again_after_a_refused_promotion)
{
  team_database ();
  team->nodes[2].promotion = PROMOTION_IS_REFUSED;
  ck_assert_fine (team_do (team, 1, "group:db", "Promote", team_path (team, "n3"), NULL));
  while (strstr (team->steps->str, "n3 promote") == NULL)
    team_run (team, 1);
  team_score ("n1", "db-0", "1000");
  team_run (team, 300);
  ck_assert_primaries ("db-0", "n1");
  ck_assert_instances ("db-0", "n1 n2 n3");
  ck_assert (team_has_event (team, "promote-failed", "db"));
}
END_TEST

START_TEST (promotions_that_always_fail_back_off)
{
  team_database ();
  for (guint i = 0; i < 3; i++)
    team->nodes[i].promotion = PROMOTION_IS_REFUSED;
  ck_assert_int_eq (team_finish (1, "group:db", "Promote", team_path (team, "n3"))->state, CS_JOB_FAILED);
  team_run (team, 120000);
  ck_assert_uint_lt (team->nodes[0].orders[CS_ORDER_PROMOTE], 10);
  team->nodes[0].promotion = PROMOTION_WORKS;
  team_run (team, 61000);
  ck_assert_primaries ("db-0", "n1");
}
END_TEST

START_TEST (a_broken_promotion_or_demotion_ends_the_instance_first)
{
  team_database ();
  team->nodes[1].cannot_demote = TRUE;
  team->nodes[2].promotion = PROMOTION_BREAKS;
  team_score ("n2", "db-0", "1");
  g_hash_table_add (team->nodes[1].stuck, g_strdup ("db-0"));
  ck_assert_fine (team_do (team, 1, "group:db", "Promote", team_path (team, "n3"), NULL));
  team_run (team, 30000);
  ck_assert_uint_eq (team->nodes[2].orders[CS_ORDER_PROMOTE], 0);
  ck_assert_contains (team_resource (team, 1, "db-0")->reason, "cannot be stopped");
  g_hash_table_remove_all (team->nodes[1].stuck);
  team_run (team, 3000);
  ck_assert_primaries ("db-0", "n1");
  ck_assert_instances ("db-0", "n1 n2 n3");
  ck_assert (team_has_event (team, "demote-failed", "db"));
}
END_TEST

START_TEST (a_slow_notification_is_waited_for_and_its_failure_ignored)
{
  team_database ();
  team->nodes[0].notify_ms = 5000;
  ck_assert_fine (team_do (team, 1, "group:db", "Promote", team_path (team, "n3"), NULL));
  team_run (team, 4900);
  ck_assert_primaries ("db-0", "n2");
  team_run (team, 11000);
  ck_assert_primaries ("db-0", "n3");
  ck_assert (team_has_event (team, "notify-failed", "db-0"));
}
END_TEST

START_TEST (a_failed_primary_restarts_and_then_fails_over)
{
  team_database ();
  team_fail (team, 2, "db-0");
  team_run (team, 1000);
  ck_assert_primaries ("db-0", "n2");
  ck_assert_runs_on ("db-ip", "n2");
  team_break (2, "db-0");
  team_fail (team, 2, "db-0");
  team_run (team, 3000);
  ck_assert_primaries ("db-0", "n3");
  ck_assert_int_eq (team_group (team, 1, "db")->state, CS_GROUP_PARTIAL);
}
END_TEST

static void
change_role_by_hand (guint number, CsRole role)
{
  TeamNode *node = &team->nodes[number - 1];
  CsResource *part = cs_resource_get_part_on (team_resource (team, number, "db-0"), node->id);

  ((TeamMonitor *) g_hash_table_lookup (node->monitors, part->id))->role = role;
  team_fail (team, number, "db-0");
}

START_TEST (a_replica_that_was_promoted_by_hand_is_ended_before_a_promotion)
{
  team_database ();
  g_hash_table_add (team->nodes[2].stuck, g_strdup ("db-0"));
  change_role_by_hand (2, CS_ROLE_REPLICA);
  change_role_by_hand (3, CS_ROLE_UNKNOWN);
  team_run (team, 30000);
  ck_assert_runs_on ("db-ip", "");
  g_hash_table_remove_all (team->nodes[2].stuck);
  team_run (team, 30000);
  ck_assert_primaries ("db-0", "n2");
}
END_TEST

START_TEST (what_a_dead_monitor_left_is_ended_before_a_promotion)
{
  team_database ();
  team_score ("n3", "db-0", "500");
  team_lose (team, 2, "db-0", FALSE);
  team_run (team, 2000);
  ck_assert_primaries ("db-0", "n3");
  ck_assert_instances ("db-0", "n1 n2 n3");
}
END_TEST

START_TEST (a_negative_or_removed_score_moves_the_primary)
{
  team_database ();
  team_score ("n2", "db-0", NULL);
  team_run (team, 1000);
  ck_assert_primaries ("db-0", "n3");
  team_score ("n1", "db-0", NULL);
  team_score ("n3", "db-0", NULL);
  team_run (team, 1000);
  ck_assert_primaries ("db-0", "n3");
  team_score ("n3", "db-0", "-INFINITY");
  team_run (team, 1000);
  ck_assert_primaries ("db-0", "");
  ck_assert_runs_on ("db-ip", "");
}
END_TEST

START_TEST (restarts_of_the_service_change_nothing)
{
  team_database ();
  team->hears_machines = TRUE;
  for (guint i = 1; i <= 3; i++)
    {
      team_kill_service (team, i);
      team_run (team, 1000);
      team_start_service (team, i);
      team_run (team, 3000);
    }
  ck_assert_str_eq (team->steps->str, "");
  ck_assert_uint_eq (team->nodes[1].orders[CS_ORDER_OFFLINE] + team->nodes[1].orders[CS_ORDER_TERMINATE], 0);
  ck_assert_int_eq (team_group (team, 1, "db")->state, CS_GROUP_ONLINE);
  ck_assert_done (team_finish (1, "group:db", "Promote", team_path (team, "n3")));
}
END_TEST

START_TEST (a_switchover_survives_a_restart_of_either_service_at_any_moment)
{
  for (guint ms = 0; ms < 260; ms += 12)
    {
      guint number = ms < 130 ? 2 : 3;

      team_database ();
      team->hears_machines = TRUE;
      ck_assert_fine (team_do (team, 1, "group:db", "Promote", team_path (team, "n3"), NULL));
      team_run (team, ms);
      team_kill_service (team, number);
      team_run (team, ms % 8 == 0 ? 1 : 500);
      team_start_service (team, number);
      team_run (team, 7000);
      ck_assert_msg (team->violation == NULL, "after %u ms: %s", ms, team->violation);
      ck_assert_msg (team_group (team, 1, "db")->state == CS_GROUP_ONLINE, "after %u ms:\n%.1500s", ms,
                     team->steps->str);
    }
}
END_TEST

START_TEST (running_primaries_are_adopted_and_the_surplus_demoted)
{
  team_clones_begin (3);
  team_clone ("db", 0, 1);
  team_score ("n1", "db-0", "1000");
  team_score ("n3", "db-0", "10");
  for (guint i = 1; i <= 3; i++)
    team_stray (team, i, "db-0", CS_PROBE_RUNNING);
  team->nodes[1].strays_are_primaries = team->nodes[2].strays_are_primaries = TRUE;
  ck_assert_done (team_finish (1, "group:db", "Online", NULL));
  team_run (team, 1000);
  ck_assert_uint_eq (team->adoptions, 3);
  ck_assert_primaries ("db-0", "n3");
  ck_assert_ptr_null (strstr (team->steps->str, " promote"));
  ck_assert (team_has_event (team, "unexpected-role", "db"));
}
END_TEST

START_TEST (a_drain_switches_over_before_the_instance_stops)
{
  team_database ();
  ck_assert_fine (team_do (team, 1, "node:n2", "Pause", NULL, "{'drain': <true>}"));
  team_run (team, 1500);
  ck_assert_done (team_job (team));
  ck_assert_steps ("n2 demote", "n3 promote Active=n1,n2,n3", "n2 stop");
  ck_assert_instances ("db-0", "n1 n3");
  ck_assert_int_eq (team_group (team, 1, "db")->state, CS_GROUP_ONLINE);
  ck_assert_fine (team_do (team, 1, "node:n2", "Resume", NULL, NULL));
  team_run (team, 1000);
  ck_assert_instances ("db-0", "n1 n2 n3");
}
END_TEST

START_TEST (a_restart_rolls_through_the_replicas_first)
{
  team_database ();
  ck_assert_done (team_finish (1, "resource:db-0", "Restart", NULL));
  ck_assert_steps ("n1 stop", "n1 start", "n3 stop Active=n1,n2,n3", "n3 start", "n2 demote Active=n1,n2,n3",
                   "n3 promote", "n2 stop", "n2 start");
  ck_assert_instances ("db-0", "n1 n2 n3");
  ck_assert_primaries ("db-0", "n3");
}
END_TEST

START_TEST (a_rolling_restart_stops_at_the_first_failure)
{
  team_database ();
  team_break (1, "db-0");
  ck_assert_fine (team_do (team, 2, "resource:db-0", "Restart", NULL, NULL));
  team_run (team, 30000);
  ck_assert_int_eq (team_job (team)->state, CS_JOB_FAILED);
  ck_assert_ptr_null (strstr (team->steps->str, "n3 stop"));
  ck_assert_primaries ("db-0", "n2");
}
END_TEST

START_TEST (replicas_outlast_the_demotion)
{
  team_database ();
  ck_assert_done (team_finish (1, "group:db", "Offline", NULL));
  ck_assert_steps ("n2 demote", "n1 stop");
  ck_assert_instances ("db-0", "");
  ck_assert_done (team_finish (1, "group:db", "Online", NULL));
  g_string_truncate (team->steps, 0);
  ck_assert_fine (team_do (team, 1, "cluster", "Shutdown", NULL, TEAM_CONFIRM));
  team_run (team, 15000);
  ck_assert_steps ("n2 demote", "n3 stop");
  for (guint i = 0; i < 3; i++)
    ck_assert_ptr_null (team->nodes[i].engine);
}
END_TEST

START_TEST (after_a_power_cut_the_best_node_is_waited_for)
{
  static const guint orders[][3] = { { 1, 3, 2 }, { 2, 1, 3 }, { 3, 2, 1 } };

  for (guint i = 0; i < G_N_ELEMENTS (orders) * 2; i++)
    {
      team_database ();
      if (i % 2 == 1)
        ck_assert_fine (team_do (team, 1, "cluster", "Shutdown", NULL, TEAM_CONFIRM));
      team_run (team, 15000);
      for (guint j = 1; j <= 3; j++)
        team_power_off (team, j);
      for (guint j = 0; j < 3; j++)
        {
          team_power_on (team, orders[i / 2][j]);
          team_run (team, 8000);
        }
      ck_assert_instances ("db-0", "n1 n2 n3");
      ck_assert_primaries ("db-0", "n2");
    }
}
END_TEST

START_TEST (several_primaries_are_on_different_nodes)
{
  team_clones_begin (4);
  team_clone ("db", 0, 2);
  team_score ("n1", "db-0", "1");
  team_score ("n2", "db-0", "2");
  team_score ("n3", "db-0", "3");
  ck_assert_done (team_finish (1, "group:db", "Online", NULL));
  ck_assert_primaries ("db-0", "n2 n3");
  ck_assert_fine (
    team_do (team, 1, "group:db", "Promote", team_path (team, "n1"), "{'from': <objectpath '/org/cluster/node/2'>}"));
  team_run (team, 1000);
  ck_assert_done (team_job (team));
  ck_assert_primaries ("db-0", "n1 n3");
}
END_TEST

/* n3 has just booted and has no score yet. Then it catches up, never does, or shuts down too. */
START_TEST (a_shutdown_waits_for_a_replica_that_catches_up)
{
  for (guint variant = 0; variant < 3; variant++)
    {
      team_database ();
      ck_assert_fine (team_do (team, 1, "node:n1", "Pause", NULL, "{'drain': <true>}"));
      team_run (team, 2000);
      team_score ("n3", "db-0", NULL);
      team_run (team, 200);
      cs_engine_shut_down (team->nodes[1].engine, TRUE, &team->now);
      team_run (team, 20000);
      ck_assert_primaries ("db-0", "n2");
      ck_assert_runs_on ("db-ip", "n2");
      if (variant == 0)
        team_score ("n3", "db-0", "10");
      if (variant == 2)
        cs_engine_shut_down (team->nodes[2].engine, TRUE, &team->now);
      team_run (team, variant == 1 ? 45000 : 5000);
      ck_assert_primaries ("db-0", variant == 0 ? "n3" : "");
      ck_assert_instances ("db-0", variant == 2 ? "" : "n3");
    }
}
END_TEST

int
main (void)
{
  const TTest *tests[] = {
    the_best_score_is_promoted_after_all_have_started,
    without_a_score_nothing_is_promoted,
    a_switchover_demotes_first_and_waits_for_no_timer,
    a_failover_waits_for_proof,
    scores_are_read_again_after_a_refused_promotion,
    promotions_that_always_fail_back_off,
    a_broken_promotion_or_demotion_ends_the_instance_first,
    a_slow_notification_is_waited_for_and_its_failure_ignored,
    a_failed_primary_restarts_and_then_fails_over,
    a_replica_that_was_promoted_by_hand_is_ended_before_a_promotion,
    what_a_dead_monitor_left_is_ended_before_a_promotion,
    a_negative_or_removed_score_moves_the_primary,
    restarts_of_the_service_change_nothing,
    a_switchover_survives_a_restart_of_either_service_at_any_moment,
    running_primaries_are_adopted_and_the_surplus_demoted,
    a_drain_switches_over_before_the_instance_stops,
    a_restart_rolls_through_the_replicas_first,
    a_rolling_restart_stops_at_the_first_failure,
    replicas_outlast_the_demotion,
    after_a_power_cut_the_best_node_is_waited_for,
    several_primaries_are_on_different_nodes,
    a_shutdown_waits_for_a_replica_that_catches_up,
  };

  return team_check_run ("primaries", tests, G_N_ELEMENTS (tests));
}
