/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-readiness.h"
#include "update-fixture.h"

START_TEST (each_group_moves_twice)
{
  for (guint n_nodes = 2; n_nodes <= 3; n_nodes++)
    {
      update_begin (n_nodes);
      team_add_fencing ();
      ck_assert_fine (update_start (NULL));
      update_expect_end ("done", n_nodes == 2 ? "c1 r1 c2 r2" : "c3 r3 c1 r1 c2 r2", "");
      update_expect_home ();
      ck_assert_uint_eq (machines.n_moves, 4);
      ck_assert_uint_eq (team->fences, 0);
    }
}
END_TEST

START_TEST (the_primary_comes_last_and_returns)
{
  team_database ();
  team_place ("app", 1, "n2");
  ck_assert_fine (team_depend ("app", "db", "{'same-node': <true>, 'primary': <true>}"));
  ck_assert_fine (team_ask ("app", "Online"));
  team_run (team, 3000);
  ck_assert_fine (update_start (NULL));
  update_expect_end ("done", "c1 r1 c3 r3 c2 r2", "");
  ck_assert_primaries ("db-0", "n2");
  ck_assert_runs_on ("app-0", "n2");
}
END_TEST

static void
accept_obstacle (guint node)
{
  g_autofree char *id = g_strdup_printf ("standby-failed:web:n%u", node);

  team_review_finds (team, node, "web-0", "[(0, '', 'the package is missing')]");
  team_run (team, 60000);
  ck_assert_fine (
    team_do (team, 1, "cluster", "AcknowledgeProblem", g_variant_new ("(s)", id), "{'reason': <'known'>}"));
  team_run (team, 1000);
}

START_TEST (no_group_moves_to_a_known_obstacle)
{
  g_autofree char *plan = NULL;

  team = team_new (3);
  team->has_probes = team->has_reviews = TRUE;
  team_start_all (team);
  team_online ("web", 1);
  accept_obstacle (2);
  ck_assert_fine (update_start ("{'plan': <true>}"));
  plan = g_variant_print (team->result, FALSE);
  ck_assert_contains (plan, "“web” cannot move to node “n2”: “web-0” cannot start there: the package is missing");
  accept_obstacle (3);
  ck_assert_refused (update_start (NULL), CLUSTER_ERROR_INVALID_STATE);
  ck_assert_contains (team_last_error (team), "the package is missing");
  ck_assert_fine (update_start ("{'allow-downtime': <true>, 'reboot': <'never'>}"));
  update_expect_end ("done", "c2 c3 c1", "");
  ck_assert_uint_eq (machines.n_moves, 0);
  ck_assert_runs_on ("web-0", "n1");
}
END_TEST

START_TEST (the_reboot_option_is_obeyed)
{
  update_begin (2);
  ck_assert_fine (update_start ("{'reboot': <'never'>, 'command': <'secret'>}"));
  update_expect_end ("done", "c1 c2", "");
  ck_assert (!g_variant_dict_contains (update->data, "command"));
  ck_assert_fine (update_start (NULL));
  machines.is_current = TRUE;
  update_expect_end ("done", "c1 c2", "");
  ck_assert_fine (update_start ("{'reboot': <'always'>}"));
  machines.is_current = TRUE;
  update_expect_end ("done", "c1 r1 c2 r2", "");
}
END_TEST

START_TEST (bad_options_are_refused)
{
  update_begin (2);
  ck_assert_refused (update_start ("{'reboot': <'yes'>}"), CLUSTER_ERROR_INVALID_ARGUMENT);
  ck_assert_refused (update_start ("{'command': <' '>}"), CLUSTER_ERROR_INVALID_ARGUMENT);
  ck_assert_refused (update_start ("{'reboot-timeout-ms': <@u 0>}"), CLUSTER_ERROR_INVALID_ARGUMENT);
  ck_assert_refused (update_start ("{'command-timeout-ms': <@u 4294967295>}"), CLUSTER_ERROR_INVALID_ARGUMENT);
}
END_TEST

START_TEST (a_failed_update_can_be_repeated)
{
  update_begin (3);
  ck_assert_fine (update_start (NULL));
  machines.fails = 1;
  update_expect_end ("failed", "c3 r3 c1", "1");
  ck_assert_contains (update->failure, "cluster update --log n1");
  ck_assert_fine (update_start (NULL));
  machines.stays_off = 1;
  update_expect_end ("failed", "c1 r1", "1");
  ck_assert_refused (update_start (NULL), CLUSTER_ERROR_INVALID_STATE);
  team_power_on (team, 1);
  team_run (team, 10000);
  ck_assert_fine (update_start (NULL));
  update_expect_end ("done", "c1 r1 c2 r2 c3 r3", "");
  update_expect_home ();
}
END_TEST

START_TEST (the_loss_of_another_node_prevents_the_reboot)
{
  update_begin_until_command_on_n1 ();
  team_power_off (team, 3);
  update_expect_end ("failed", "c3 r3 c1", "1");
  ck_assert_contains (update->failure, "“n3”");
}
END_TEST

START_TEST (a_node_may_leave_briefly_during_its_command)
{
  update_begin_until_command_on_n1 ();
  team_kill_service (team, 1);
  team_run (team, 60000);
  team_start_service (team, 1);
  update_run_until ("command", "2");
  machines.is_slow = TRUE;
  team_power_off (team, 2);
  update_expect_end ("failed", "c3 r3 c1 r1 c2", "2");
  ck_assert_contains (update->failure, "left the cluster");
}
END_TEST

START_TEST (a_node_that_was_resumed_is_not_rebooted)
{
  update_begin_until_command_on_n1 ();
  ck_assert_fine (team_do (team, 2, "node:n1", "Resume", NULL, "{'failback': <'immediately'>}"));
  update_expect_end ("failed", "c3 r3 c1", "");
  team_run (team, 1000);
  update_expect_home ();
}
END_TEST

START_TEST (a_cancellation_waits_for_the_command)
{
  update_begin_until_command_on_n1 ();
  ck_assert_fine (team_do (team, 2, "cluster", "CancelSequence", NULL, NULL));
  team_run (team, 60000);
  ck_assert_runs_on ("web", "n3");
  update_expect_end ("cancelled", "c3 r3 c1", "");
  update_expect_home ();
}
END_TEST

START_TEST (a_failed_migration_leaves_the_node_in_service)
{
  update_begin (2);
  ck_assert_fine (update_start ("{'reboot': <'never'>}"));
  team->nodes[1].transfer_fault = TRANSFER_BREAKS;
  update_expect_end ("failed", "c1", "");
  team->nodes[1].transfer_fault = TRANSFER_WORKS;
  ck_assert_fine (update_start ("{'reboot': <'never'>}"));
  update_expect_end ("done", "c1 c2", "");
  update_expect_home ();
}
END_TEST

START_TEST (an_update_that_breaks_a_group_goes_no_further)
{
  update_begin_until_command_on_n1 ();
  team_break (1, "web");
  update_expect_end ("failed", "c3 r3 c1 r1", "");
  ck_assert_contains (update->failure, "“web”");
  team_run (team, 60000);
  ck_assert_group ("web", "online");
}
END_TEST

/* n3 has no group of its own, so only the next drain shows what the update did to it. */
START_TEST (a_broken_standby_stops_the_update)
{
  update_begin (3);
  ck_assert_fine (update_start ("{'reboot': <'never'>}"));
  update_run_until ("command", "3");
  team_break (3, "web");
  update_expect_end ("failed", "c3", "");
  ck_assert_contains (update->failure, "“web” failed on node “n3”");
  update_expect_home ();
}
END_TEST

START_TEST (a_fault_that_monitoring_has_not_seen_stops_the_update)
{
  update_begin_until_command_on_n1 ();
  update_run_until ("return", "1");
  team_run (team, 1500);
  ck_assert_runs_on ("web", "n1");
  team_by_hand (&team->nodes[0], "web", FALSE, CS_ROLE_NONE);
  update_expect_end ("failed", "c3 r3 c1 r1", "");
  ck_assert_contains (update->failure, "did not pass its health check on node “n1”");
}
END_TEST

START_TEST (a_service_that_was_started_on_a_paused_node_is_stopped)
{
  update_begin (3);
  ck_assert_fine (update_start ("{'reboot': <'never'>}"));
  update_run_until ("command", "3");
  team_by_hand (&team->nodes[2], "web", TRUE, CS_ROLE_NONE);
  machines.fails = 3;
  update_expect_end ("failed", "c3", "3");
  team_run (team, 3000);
  ck_assert (!team_has_stray (team, 3, "web"));
  team_by_hand (&team->nodes[2], "web", TRUE, CS_ROLE_NONE);
  ck_assert (team_has_stray (team, 3, "web"));
  ck_assert_fine (team_do (team, 1, "node:n3", "Resume", NULL, NULL));
  team_run (team, 3000);
  ck_assert (!team_has_stray (team, 3, "web"));
  update_expect_home ();
}
END_TEST

START_TEST (an_outage_prevents_the_reboot)
{
  g_auto (GStrv) obstacles = NULL;

  team_database ();
  ck_assert_fine (update_start (NULL));
  update_run_until ("command", "1");
  obstacles = cs_readiness_list_obstacles (team->nodes[1].engine, cs_model_get_node (team->nodes[1].model, "1"), FALSE);
  ck_assert_contains (obstacles[0], "An update is working on node “n1”");
  team->nodes[1].promotion = team->nodes[2].promotion = PROMOTION_IS_REFUSED;
  team_call (team, 2, "group:db", "Move", team_path (team, "n3"), NULL);
  team_run (team, 30000);
  ck_assert_primaries ("db-0", "");
  update_expect_end ("failed", "c1", "1");
  ck_assert_contains (update->failure, "“db”");
}
END_TEST

START_TEST (a_paused_node_is_left_out_once_acknowledged)
{
  update_begin (3);
  ck_assert_fine (team_do (team, 1, "node:n3", "Pause", NULL, NULL));
  ck_assert_refused (update_start (NULL), CLUSTER_ERROR_INVALID_STATE);
  ck_assert_fine (team_do (team, 1, "cluster", "AcknowledgeProblem", g_variant_new ("(s)", "node-paused:n3"),
                           "{'reason': <'repair'>}"));
  ck_assert_fine (update_start (NULL));
  update_expect_end ("done", "c1 r1 c2 r2", "3");
}
END_TEST

START_TEST (an_acknowledged_group_may_keep_crashing)
{
  update_begin (3);
  team_room_add ("app", "app", 3, 1);
  for (guint i = 1; i <= 3; i++)
    team_break (i, "app");
  update_crash ("app");
  team_run (team, 12000);
  ck_assert_fine (team_do (team, 1, "cluster", "AcknowledgeProblem", g_variant_new ("(s)", "group-down:app"),
                           "{'reason': <'repair'>}"));
  ck_assert_fine (update_start ("{'reboot': <'never'>}"));
  for (guint i = 0; i < 3; i++)
    g_hash_table_remove_all (team->nodes[i].broken);
  machines.crashes = "app";
  update_run_until (NULL, NULL);
  ck_assert_str_eq (update->failure, "");
  update_expect_home ();
}
END_TEST

static void
begin_with_cache (guint n_instances)
{
  team_clones_begin (3);
  team_clone ("cache", n_instances, 0);
  ck_assert_done (team_finish (1, "group:cache", "Online", NULL));
  team_place ("app", 1, "n2");
  ck_assert_fine (team_depend ("app", "cache", "{'same-node': <true>}"));
  ck_assert_done (team_finish (1, "group:app", "Online", NULL));
  ck_assert_runs_on ("app-0", "n2");
  ck_assert_fine (update_start ("{'reboot': <'never'>}"));
}

START_TEST (a_group_returns_to_an_instance_that_starts_slowly)
{
  begin_with_cache (0);
  team->online_ms = 60000;
  update_expect_end ("done", "c1 c3 c2", "");
  ck_assert_runs_on ("app-0", "n2");
}
END_TEST

START_TEST (a_group_stays_with_an_instance_that_has_moved)
{
  begin_with_cache (2);
  update_expect_end ("done", "c3 c1 c2", "");
  ck_assert_instances ("cache-0", "n1 n3");
  ck_assert_contains (cs_sequence_find (update, "return", "2")->message, "“app” needs “cache” on the same node");
  ck_assert (g_variant_dict_contains (update->data, "notes"));
  ck_assert_group ("app", "online");
}
END_TEST

START_TEST (downtime_needs_consent)
{
  for (guint n_nodes = 1; n_nodes <= 2; n_nodes++)
    {
      update_begin (n_nodes);
      team_allow_only ("web", "n1", NULL);
      team_room_add ("app", "app", n_nodes, 1);
      ck_assert_fine (team_depend ("app", "web", NULL));
      team_run (team, 1000);
      ck_assert_refused (update_start (NULL), CLUSTER_ERROR_INVALID_STATE);
      ck_assert_fine (update_start ("{'allow-downtime': <true>}"));
      update_expect_end ("done", n_nodes == 1 ? "c1 r1" : "c1 r1 c2 r2", "");
      ck_assert_group ("app", "online");
    }
}
END_TEST

int
main (void)
{
  const TTest *const tests[] = {
    each_group_moves_twice,
    the_primary_comes_last_and_returns,
    no_group_moves_to_a_known_obstacle,
    the_reboot_option_is_obeyed,
    bad_options_are_refused,
    a_failed_update_can_be_repeated,
    the_loss_of_another_node_prevents_the_reboot,
    a_node_may_leave_briefly_during_its_command,
    a_node_that_was_resumed_is_not_rebooted,
    a_cancellation_waits_for_the_command,
    a_failed_migration_leaves_the_node_in_service,
    an_update_that_breaks_a_group_goes_no_further,
    a_broken_standby_stops_the_update,
    a_fault_that_monitoring_has_not_seen_stops_the_update,
    a_service_that_was_started_on_a_paused_node_is_stopped,
    an_outage_prevents_the_reboot,
    a_paused_node_is_left_out_once_acknowledged,
    an_acknowledged_group_may_keep_crashing,
    a_group_returns_to_an_instance_that_starts_slowly,
    a_group_stays_with_an_instance_that_has_moved,
    downtime_needs_consent,
  };

  return team_check_run ("update", tests, G_N_ELEMENTS (tests));
}
