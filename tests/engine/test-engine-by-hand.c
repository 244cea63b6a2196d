/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "team-by-hand.h"

/* Takeovers, and what an operator did by hand in maintenance mode. */

/* The group runs on n1, in maintenance mode. web-1 depends on web-0. */
static void
begin_web (void)
{
  team_clones_begin (3);
  team_place ("web", 2, "n1");
  ask ("group:web", "Online", NULL);
  set_mode (TRUE);
}

START_TEST (a_group_that_was_moved_by_hand_is_adopted_however_slow_the_probes)
{
  for (guint slow = 0; slow < 3; slow++)
    {
      begin_web ();
      move_by_hand ("web-0", 1, 2);
      move_by_hand ("web-1", 1, 2);
      team->nodes[slow].probe_ms = 40000;
      set_mode (FALSE);
      team_run (team, 100000);
      ck_assert_runs_on ("web-1", "n2");
      ck_assert_uint_eq (team->adoptions, 2);
      ck_assert_uint_eq (team->doubled, 0);
      ck_assert (!team_has_event (team, "restart", "web-0"));
    }
}
END_TEST

START_TEST (a_lost_node_is_awaited_across_a_restart_of_the_service)
{
  g_autofree char *text = NULL;

  begin_web ();
  move_by_hand ("web-1", 1, 2);
  team_disconnect (team, 2);
  team_run (team, 30000);
  set_mode (FALSE);
  team_kill_service (team, 1);
  team_start_service (team, 1);
  team_run (team, 120000);
  ck_assert_runs_on ("web-1", "");
  ck_assert_runs_on ("web-0", "n1");
  text = team_explain (3, "group:web");
  ck_assert_contains (text, "cluster node confirm-down n2");
  team_power_off (team, 2);
  ask ("node:n2", "ConfirmDown", NULL);
  ck_assert_runs_on ("web-1", "n1");
}
END_TEST

START_TEST (a_node_that_owned_nothing_is_fenced_when_the_mode_ends)
{
  begin_web ();
  ask ("cluster", "CreateFenceDevice", g_variant_new_parsed ("('switch', 'fence_apc', @a{sv} {})"));
  ask ("node:n2", "SetFenceLevels", g_variant_new_parsed ("([['switch']],)"));
  move_by_hand ("web-1", 1, 2);
  team_disconnect (team, 2);
  team_run (team, 30000);
  ck_assert_uint_eq (team->fences, 0);
  assert_plan ("fenced");
  set_mode (FALSE);
  team_run (team, 10000);
  ck_assert_uint_eq (team->fences, 1);
  ck_assert_runs_on ("web-1", "n1");
  ck_assert_uint_eq (team->doubled, 0);
}
END_TEST

START_TEST (a_group_in_doubt_is_not_stopped_for_a_move)
{
  begin_web ();
  team_disconnect (team, 2);
  set_mode (FALSE);
  team_run (team, 30000);
  ck_assert_refused (team_move ("web", "n3"), CLUSTER_ERROR_INVALID_STATE);
  ck_assert_fine (team_do (team, 1, "node:n1", "Pause", NULL, "{'drain': <true>}"));
  team_run (team, 30000);
  ck_assert_runs_on ("web-1", "n1");
  team_power_off (team, 2);
  ask ("node:n2", "ConfirmDown", NULL);
  ck_assert_runs_on ("web-1", "n3");
}
END_TEST

START_TEST (a_later_failover_waits_for_no_probe)
{
  begin_web ();
  set_mode (FALSE);
  team->nodes[2].is_mute = TRUE;
  team_kill_service (team, 3);
  team_start_service (team, 3);
  team_run (team, 30000);
  team_lose_node (1);
  team_run (team, 1000);
  ck_assert_runs_on ("web-1", "n2");
}
END_TEST

START_TEST (a_failed_probe_blocks_until_it_works_or_is_overridden)
{
  for (guint overrides = 0; overrides < 2; overrides++)
    {
      team_clones_begin (3);
      team_make (team, "web", 1);
      team->nodes[2].fails_probes = TRUE;
      ask ("group:web", "Online", NULL);
      team_run (team, 60000);
      ck_assert_group ("web", "blocked");
      ck_assert_contains (team_group (team, 2, "web")->reason, "cluster resource confirm-offline web-0 --node=n3");
      if (overrides)
        ck_assert_fine (team_do (team, 1, "resource:web-0", "ConfirmOffline", NULL,
                                 "{'confirm': <'test'>, 'node': <@o '/org/cluster/node/3'>}"));
      else
        team->nodes[2].fails_probes = FALSE;
      team_run (team, 16000);
      ck_assert_group ("web", "online");
    }
}
END_TEST

START_TEST (an_expired_override_does_not_return_with_the_service)
{
  team_clones_begin (3);
  team_make (team, "web", 1);
  team->nodes[2].fails_probes = TRUE;
  ck_assert_fine (team_do (team, 1, "resource:web-0", "ConfirmOffline", NULL,
                           "{'confirm': <'test'>, 'node': <@o '/org/cluster/node/3'>}"));
  ask ("group:web", "Online", NULL);
  team_kill_service (team, 1);
  team_start_service (team, 1);
  team_run (team, 60000);
  ck_assert_group ("web", "blocked");
  ck_assert_fine (team_do (team, 1, "resource:web-0", "ConfirmOffline", NULL,
                           "{'confirm': <'test'>, 'node': <@o '/org/cluster/node/3'>}"));
  team_run (team, 2000);
  ck_assert_group ("web", "online");
}
END_TEST

START_TEST (a_failed_join_blocks_only_a_takeover)
{
  team_clones_begin (3);
  ask ("cluster", "AddNode", g_variant_new_parsed ("('n4', {'Addresses': <['192.0.2.4']>})"));
  team_place ("web", 1, "n1");
  team_place ("old", 1, "n1");
  ask ("group:web", "Online", NULL);
  ck_assert_runs_on ("web-0", "n1");
  set_mode (TRUE);
  team_by_hand (&team->nodes[0], "web-0", FALSE, CS_ROLE_NONE);
  ask ("group:old", "Online", NULL);
  set_mode (FALSE);
  team_place ("new", 1, "n1");
  ask ("group:new", "Online", NULL);
  team_run (team, 60000);
  ck_assert_runs_on ("web-0", "n1");
  ck_assert_runs_on ("new-0", "n1");
  ck_assert_group ("old", "blocked");
}
END_TEST

START_TEST (a_lost_node_says_beforehand_that_it_blocks_first_starts)
{
  g_autofree char *before = NULL, *after = NULL;

  team_clones_begin (3);
  team_power_off (team, 3);
  team_run (team, 60000);
  ck_assert_fine (team_do (team, 1, "cluster", "GetProblems", NULL, NULL));
  before = g_variant_print (team->result, FALSE);
  ck_assert_contains (before, "cluster node confirm-down n3");
  ask ("node:n3", "ConfirmDown", NULL);
  ck_assert_fine (team_do (team, 1, "cluster", "GetProblems", NULL, NULL));
  after = g_variant_print (team->result, FALSE);
  ck_assert_ptr_null (strstr (after, "confirm-down"));
}
END_TEST

START_TEST (a_new_resource_that_waits_does_not_delay_the_others)
{
  begin_web ();
  set_mode (FALSE);
  team_disconnect (team, 3);
  team_run (team, 30000);
  ask ("group:web", "CreateResource", g_variant_new_parsed ("('new', 'app', @a{sv} {}, @a{sv} {})"));
  ask ("resource:new", "Online", NULL);
  team_fail (team, 1, "web-0");
  team_run (team, 2000);
  ck_assert_runs_on ("web-1", "n1");
  ck_assert_runs_on ("new", "");
  team_reconnect (team, 3);
  team_run (team, 5000);
  ck_assert_runs_on ("new", "n1");
}
END_TEST

START_TEST (same_node_groups_are_adopted_together)
{
  begin_web ();
  set_mode (FALSE);
  team_make (team, "app", 1);
  ck_assert_fine (team_depend ("app", "web", SAME_NODE));
  ask ("group:app", "Online", NULL);
  set_mode (TRUE);
  move_by_hand ("web-0", 1, 3);
  move_by_hand ("web-1", 1, 3);
  move_by_hand ("app-0", 1, 3);
  set_mode (FALSE);
  team_run (team, 10000);
  ck_assert_runs_on ("app-0", "n3");
  ck_assert_uint_eq (team->adoptions, 3);
}
END_TEST

START_TEST (a_copy_waits_for_the_attribute_of_its_rule)
{
  team_clones_begin (3);
  team_make (team, "web", 1);
  team_set ("group:web", "{'PlacementRules': <['require pingd > 0']>}");
  team_stray (team, 2, "web-0", CS_PROBE_RUNNING);
  ask ("group:web", "Online", NULL);
  ask ("cluster", "SetAttribute", g_variant_new ("(sss)", "n1", "pingd", "1"));
  ask ("cluster", "SetAttribute", g_variant_new ("(sss)", "n2", "pingd", "1"));
  ck_assert_runs_on ("web-0", "n2");
  ck_assert_uint_eq (team->adoptions, 1);
}
END_TEST

START_TEST (the_plan_starts_what_was_stopped_by_hand)
{
  begin_web ();
  team_by_hand (&team->nodes[0], "web-1", FALSE, CS_ROLE_NONE);
  ask ("resource:web-1", "Probe", NULL);
  assert_plan ("web-1");
}
END_TEST

START_TEST (a_shutdown_keeps_the_order_of_groups)
{
  begin_web ();
  set_mode (FALSE);
  team_make (team, "app", 3);
  ck_assert_fine (team_depend ("app", "web", SAME_NODE));
  ask ("group:app", "Online", NULL);
  set_mode (TRUE);
  cs_engine_shut_down (team->nodes[0].engine, TRUE, &team->now);
  team_run_ordered (3000, "app-0", "web-1");
  ck_assert_runs_on ("web-0", "");
}
END_TEST

START_TEST (only_the_shutdown_of_the_machine_ends_a_copy)
{
  for (int with_machine = 0; with_machine < 2; with_machine++)
    {
      begin_web ();
      move_by_hand ("web-1", 1, 2);
      cs_engine_shut_down (team->nodes[1].engine, with_machine, &team->now);
      team_run (team, 3000);
      team_power_off (team, 2);
      set_mode (FALSE);
      ck_assert_runs_on ("web-1", with_machine ? "n1" : "");
    }
}
END_TEST

START_TEST (an_override_for_the_old_owner_spares_the_copy)
{
  begin_web ();
  move_by_hand ("web-0", 1, 2);
  move_by_hand ("web-1", 1, 2);
  team->nodes[0].probe_ms = 40000;
  set_mode (FALSE);
  ck_assert_fine (team_do (team, 1, "resource:web-1", "ConfirmOffline", NULL,
                           "{'confirm': <'test'>, 'node': <@o '/org/cluster/node/1'>}"));
  team_run (team, 100000);
  ck_assert_runs_on ("web-1", "n2");
  ck_assert_uint_eq (team->adoptions, 2);
}
END_TEST

START_TEST (a_first_start_remembers_the_yes_of_a_lost_node)
{
  team_clones_begin (3);
  team_make (team, "web", 1);
  team_stray (team, 3, "web-0", CS_PROBE_PRESUMED);
  team->nodes[1].probe_ms = 8000;
  ask ("group:web", "Online", NULL);
  team_disconnect (team, 3);
  team_run (team, 60000);
  ck_assert_group ("web", "blocked");
}
END_TEST

START_TEST (the_release_of_a_hold_probes)
{
  begin_web ();
  set_mode (FALSE);
  ask ("group:web", "Hold", NULL);
  team_fail (team, 1, "web-0");
  team_run (team, 1000);
  team_stray (team, 3, "web-0", CS_PROBE_RUNNING);
  ask ("group:web", "Release", NULL);
  ck_assert_runs_on ("web-1", "n3");
  ck_assert_uint_eq (team->doubled, 0);
}
END_TEST

START_TEST (a_copy_on_a_former_possible_owner_is_stopped)
{
  begin_web ();
  move_by_hand ("web-1", 1, 2);
  team_allow_only ("web-1", "n1", "n3");
  team_run (team, 1000);
  ck_assert_refused (team_do (team, 1, "node:n2", "Evict", NULL, TEAM_CONFIRM), CLUSTER_ERROR_NOT_EMPTY);
  set_mode (FALSE);
  ck_assert_runs_on ("web-1", "n1");
  ck_assert_uint_eq (team->doubled, 0);
}
END_TEST

START_TEST (a_stop_by_hand_is_no_reason_to_fence)
{
  begin_web ();
  ask ("cluster", "CreateFenceDevice", g_variant_new_parsed ("('switch', 'fence_apc', @a{sv} {})"));
  ask ("node:n1", "SetFenceLevels", g_variant_new_parsed ("([['switch']],)"));
  team_set ("resource:web-1", "{'FenceOnFailure': <true>}");
  team_by_hand (&team->nodes[0], "web-1", FALSE, CS_ROLE_NONE);
  set_mode (FALSE);
  ck_assert_uint_eq (team->fences, 0);
  ck_assert_runs_on ("web-1", "n1");
  team_fail (team, 1, "web-1");
  team_run (team, 10000);
  ck_assert_uint_eq (team->fences, 1);
}
END_TEST

START_TEST (a_resource_that_leaves_a_maintained_group_is_probed)
{
  team_clones_begin (3);
  team_place ("web", 1, "n1");
  team_place ("app", 1, "n1");
  ask ("group:web", "Online", NULL);
  ask ("group:app", "Online", NULL);
  ask ("group:web", "SetMaintenance", g_variant_new ("(b)", TRUE));
  move_by_hand ("web-0", 1, 3);
  team->nodes[2].probe_ms = 8000;
  ask ("resource:web-0", "MoveToGroup", g_variant_new ("(o)", team_group (team, 1, "app")->path));
  team_run (team, 20000);
  ck_assert_runs_on ("web-0", "n1");
  ck_assert_uint_eq (team->doubled, 0);
}
END_TEST

START_TEST (a_move_probes_a_resource_in_maintenance)
{
  begin_web ();
  set_mode (FALSE);
  ask ("resource:web-1", "SetMaintenance", g_variant_new ("(b)", TRUE));
  move_by_hand ("web-1", 1, 2);
  ask ("group:web", "Move", team_path (team, "n3"));
  ck_assert_group ("web", "blocked");
  ck_assert_uint_eq (team->doubled, 0);
}
END_TEST

START_TEST (a_failure_just_after_a_hold_waits_for_the_probes)
{
  begin_web ();
  set_mode (FALSE);
  ask ("group:web", "Hold", NULL);
  team_stray (team, 3, "web-0", CS_PROBE_RUNNING);
  team->nodes[2].probe_ms = 30000;
  ask ("group:web", "Release", NULL);
  team_run (team, 15000);
  team_fail (team, 1, "web-0");
  team_run (team, 60000);
  ck_assert_runs_on ("web-1", "n3");
  ck_assert_uint_eq (team->doubled, 0);
}
END_TEST

START_TEST (a_restart_probes_a_resource_in_maintenance)
{
  for (guint to = 1; to <= 2; to++)
    {
      begin_web ();
      set_mode (FALSE);
      ask ("resource:web-1", "SetMaintenance", g_variant_new ("(b)", TRUE));
      move_by_hand ("web-1", 1, to);
      team_fail (team, 1, "web-0");
      team_run (team, 10000);
      ck_assert_runs_on ("web-1", to == 1 ? "n1" : "");
      ck_assert_uint_eq (team->doubled, 0);
    }
}
END_TEST

START_TEST (a_dead_monitor_does_not_prevent_an_adoption_elsewhere)
{
  begin_web ();
  move_by_hand ("web-0", 1, 2);
  move_by_hand ("web-1", 1, 2);
  team_lose (team, 1, "web-0", FALSE);
  team_lose (team, 1, "web-1", FALSE);
  set_mode (FALSE);
  ck_assert_runs_on ("web-1", "n2");
  ck_assert_uint_eq (team->adoptions, 2);
}
END_TEST

START_TEST (an_agent_that_failed_every_action_is_probed_again)
{
  team_clones_begin (3);
  team_make (team, "web", 1);
  team_stray (team, 2, "web-0", CS_PROBE_PARTIAL);
  g_hash_table_add (team->nodes[1].stuck, g_strdup ("web-0"));
  ask ("group:web", "Online", NULL);
  team_run (team, 30000);
  ck_assert_group ("web", "blocked");
  ask ("resource:web-0", "Probe", NULL);
  ck_assert_group ("web", "online");
  ck_assert_uint_eq (team->nodes[1].orders[CS_ORDER_PROBE], 2);
}
END_TEST

int
main (void)
{
  const TTest *const tests[] = {
    a_group_that_was_moved_by_hand_is_adopted_however_slow_the_probes,
    a_lost_node_is_awaited_across_a_restart_of_the_service,
    a_node_that_owned_nothing_is_fenced_when_the_mode_ends,
    a_group_in_doubt_is_not_stopped_for_a_move,
    a_later_failover_waits_for_no_probe,
    a_failed_probe_blocks_until_it_works_or_is_overridden,
    an_expired_override_does_not_return_with_the_service,
    a_failed_join_blocks_only_a_takeover,
    a_lost_node_says_beforehand_that_it_blocks_first_starts,
    a_new_resource_that_waits_does_not_delay_the_others,
    same_node_groups_are_adopted_together,
    a_copy_waits_for_the_attribute_of_its_rule,
    the_plan_starts_what_was_stopped_by_hand,
    only_the_shutdown_of_the_machine_ends_a_copy,
    an_override_for_the_old_owner_spares_the_copy,
    a_first_start_remembers_the_yes_of_a_lost_node,
    the_release_of_a_hold_probes,
    a_copy_on_a_former_possible_owner_is_stopped,
    a_stop_by_hand_is_no_reason_to_fence,
    a_resource_that_leaves_a_maintained_group_is_probed,
    a_move_probes_a_resource_in_maintenance,
    a_failure_just_after_a_hold_waits_for_the_probes,
    a_restart_probes_a_resource_in_maintenance,
    a_dead_monitor_does_not_prevent_an_adoption_elsewhere,
    an_agent_that_failed_every_action_is_probed_again,
    a_shutdown_keeps_the_order_of_groups,
  };

  return team_check_run ("engine-by-hand", tests, G_N_ELEMENTS (tests));
}
