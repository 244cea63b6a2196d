/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "team-check.h"

/* Groups that go by themselves: after failures, and back to where they prefer to be. */

START_TEST (a_resource_that_fails_again_and_again_takes_its_group_to_the_next_node)
{
  team_begin (3);
  team_online ("web", 2);
  team_break (1, "web-1");
  team_fail (team, 1, "web-1");
  team_run (team, 5000);
  ck_assert_runs_on ("web-1", "n2");
  ck_assert (team_has_event (team, "failover", "web"));
  ck_assert_uint_eq (team_group (team, 3, "web")->failovers->len, 1);
  ck_assert_seen (3, "web-1", "online");
}
END_TEST

START_TEST (each_node_is_tried_once_and_then_it_waits)
{
  team_begin (3);
  team_online ("web", 1);
  for (guint number = 1; number <= 3; number++)
    team_break (number, "web-0");
  team_fail (team, 1, "web-0");
  team_run (team, 8000);
  ck_assert_owner ("web", "n3");
  ck_assert_runs_on ("web-0", "");
  ck_assert_uint_eq (team_group (team, 1, "web")->failovers->len, 2);
  ck_assert_int_eq (team_group (team, 1, "web")->state, CS_GROUP_FAILED);
  ck_assert_ptr_nonnull (strstr (team_resource (team, 1, "web-0")->reason, "no node can run the group"));
  for (guint number = 1; number <= 3; number++)
    g_hash_table_remove_all (team->nodes[number - 1].broken);
  team_run (team, 5000); /* the first retry */
  ck_assert_runs_on ("web-0", "n3");
}
END_TEST

START_TEST (beyond_the_threshold_only_untried_nodes_get_it)
{
  team_begin (3);
  team_online ("web", 1);
  team_set ("group:web", "{'FailoverThreshold': <uint32 1>}");
  for (guint number = 1; number <= 3; number++)
    team_break (number, "web-0");
  team_fail (team, 1, "web-0");
  team_run (team, 8000);
  ck_assert_owner ("web", "n3");
  ck_assert_uint_eq (team_group (team, 1, "web")->failovers->len, 2);
  ck_assert_ptr_nonnull (strstr (team_resource (team, 3, "web-0")->reason, "has reached FailoverThreshold"));
}
END_TEST

/* A disk that stays mounted where it was would be written to by two nodes. */
START_TEST (what_a_dead_monitor_left_is_ended_before_the_group_leaves)
{
  team_begin (2);
  team_online ("web", 2);
  team_set ("resource:web-0", "{'RestartThreshold': <uint32 0>}");
  team_lose (team, 1, "web-0", TRUE);
  team_run (team, 5000);
  ck_assert_runs_on ("web-0", "n2");
  ck_assert_uint_ge (team->nodes[0].orders[CS_ORDER_TERMINATE], 1);
}
END_TEST

START_TEST (a_monitor_that_dies_while_it_stops_something_is_no_end_of_that)
{
  team_begin (2);
  team_online ("web", 1);
  g_hash_table_add (team->nodes[0].stuck, g_strdup ("web-0"));
  ck_assert_fine (team_do (team, 1, "group:web", "Move", team_path (team, "n2"), NULL));
  team_run (team, 3000);
  g_hash_table_remove_all (team->nodes[0].stuck);
  team_lose (team, 1, "web-0", TRUE);
  ck_assert_runs_on ("web-0", "");
  team_run (team, 5000);
  ck_assert_runs_on ("web-0", "n2");
}
END_TEST

/* The file system before its disk, and both before another node has them. */
START_TEST (what_was_left_is_ended_in_order_by_the_next_service)
{
  team_begin (3);
  team_online ("web", 2);
  team_set ("resource:web-0", "{'RestartAction': <'restart'>}");
  ck_assert_fine (team_do (team, 1, "node:n1", "Pause", NULL, NULL));
  team_kill_service (team, 1);
  team_lose (team, 1, "web-0", FALSE);
  team_lose (team, 1, "web-1", FALSE);
  team_start_service (team, 1);
  team_run (team, 1000);
  g_hash_table_add (team->nodes[0].stuck, g_strdup ("web-1"));
  ck_assert_fine (team_do (team, 1, "group:web", "Move", team_path (team, "n2"), NULL));
  team_run (team, 1000);
  ck_assert_seen (1, "web-1", "offline-pending");
  ck_assert_uint_eq (team->nodes[0].orders[CS_ORDER_TERMINATE], 1);
  ck_assert_owner ("web", "n1");
}
END_TEST

START_TEST (a_group_is_not_handed_over_before_its_monitors_are_found)
{
  team_begin (3);
  team_online ("web", 2);
  team_kill_service (team, 1);
  team_lose (team, 1, "web-0", FALSE);
  team->nodes[0].attaches_late = TRUE;
  team_start_service (team, 1);
  team_run (team, 1000);
  ck_assert_fine (team_do (team, 2, "group:web", "Move", team_path (team, "n2"), NULL));
  team_run (team, 3000);
  ck_assert_owner ("web", "n1");
  team_attach (&team->nodes[0]);
  team_run (team, 3000);
  ck_assert_runs_on ("web-1", "n2");
}
END_TEST

/* It starts again in its place; what is there is taken over. */
START_TEST (a_monitor_that_dies_interrupts_nothing_that_goes_on)
{
  team_begin (2);
  team_online ("web", 1);
  team_lose (team, 1, "web-0", FALSE);
  team_run (team, 5000);
  ck_assert_runs_on ("web-0", "n1");
  ck_assert_uint_eq (team->nodes[0].orders[CS_ORDER_TERMINATE], 0);
  /* Given up, and then taken offline */
  team_set ("resource:web-0", "{'RestartAction': <'none'>}");
  team_lose (team, 1, "web-0", TRUE);
  team_run (team, 5000);
  ck_assert_uint_eq (team->nodes[0].orders[CS_ORDER_TERMINATE], 0);
  ck_assert_fine (team_do (team, 1, "group:web", "Offline", NULL, NULL));
  team_run (team, 5000);
  ck_assert_uint_eq (team->nodes[0].orders[CS_ORDER_TERMINATE], 1);
  ck_assert_seen (1, "web-0", "offline");
}
END_TEST

START_TEST (a_node_that_refuses_is_passed_over_at_once)
{
  team_begin (3);
  g_hash_table_add (team->nodes[0].refused, g_strdup ("web-0"));
  g_hash_table_add (team->nodes[1].refused, g_strdup ("web-0"));
  team_online ("web", 1);
  team_run (team, 1000);
  ck_assert_runs_on ("web-0", "n3");
  ck_assert_uint_eq (team->nodes[0].orders[CS_ORDER_ONLINE], 1);
  ck_assert_uint_eq (team->nodes[1].orders[CS_ORDER_ONLINE], 1);
}
END_TEST

START_TEST (a_group_on_hold_stays)
{
  team_begin (3);
  team_online ("web", 1);
  ck_assert_fine (team_do (team, 1, "group:web", "Hold", NULL, NULL));
  team_run (team, 50);
  g_hash_table_add (team->nodes[0].refused, g_strdup ("web-0"));
  team_fail (team, 1, "web-0");
  team_run (team, 5000);
  ck_assert_owner ("web", "n1");
  ck_assert_fine (team_do (team, 1, "group:web", "Move", team_path (team, "n2"), NULL));
  team_run (team, 2000);
  ck_assert_runs_on ("web-0", "n2");
}
END_TEST

START_TEST (a_group_goes_back_when_its_node_comes_back)
{
  team_begin (3);
  team_online ("web", 1);
  team_prefer ("web", "/org/cluster/node/1", NULL);
  team_set ("group:web", "{'AutoFailback': <true>}");
  team_power_off (team, 1);
  team_run (team, 1000);
  ck_assert_fine (team_do (team, 2, "node:n1", "ConfirmDown", NULL, TEAM_CONFIRM));
  team_run (team, 1000);
  ck_assert_str_ne (team_runs_on (team, "web-0"), "");
  team_power_on (team, 1);
  team_run (team, 3000);
  ck_assert_runs_on ("web-0", "n1");
  ck_assert (team_has_event (team, "failback", "web"));
}
END_TEST

START_TEST (it_goes_back_only_in_its_window)
{
  team_begin (2);
  team_online ("web", 1);
  team_prefer ("web", "/org/cluster/node/2", NULL);
  /* it is 22:13 UTC, 23:13 here */
  for (guint number = 1; number <= 2; number++)
    cs_engine_set_utc_offset (team->nodes[number - 1].engine, 3600);
  team_set ("group:web", "{'AutoFailback': <true>, 'FailbackWindow': <(1, 5)>}");
  team_run (team, 1800 * 1000);
  ck_assert_runs_on ("web-0", "n1");
  team_run (team, 2 * 3600 * 1000);
  ck_assert_runs_on ("web-0", "n2");
}
END_TEST

START_TEST (it_stays_where_an_operator_sent_it_until_its_node_comes_back)
{
  team_begin (3);
  team_online ("web", 1);
  team_prefer ("web", "/org/cluster/node/1", NULL);
  team_set ("group:web", "{'AutoFailback': <true>}");
  ck_assert_fine (team_do (team, 1, "group:web", "Move", team_path (team, "n2"), NULL));
  team_run (team, 24 * 3600 * 1000);
  ck_assert_runs_on ("web-0", "n2");
  team_power_off (team, 1);
  team_run (team, 60 * 1000);
  team_power_on (team, 1);
  team_run (team, 3000);
  ck_assert_runs_on ("web-0", "n1");
}
END_TEST

/* An update of the software on the node that it prefers is no reason to interrupt it. */
START_TEST (it_stays_there_when_the_service_of_its_node_is_started_anew)
{
  team_begin (3);
  team_online ("web", 1);
  team_prefer ("web", "/org/cluster/node/1", NULL);
  team_set ("group:web", "{'AutoFailback': <true>}");
  ck_assert_fine (team_do (team, 1, "group:web", "Move", team_path (team, "n2"), NULL));
  team_run (team, 2000);
  team->hears_machines = TRUE;
  team_kill_service (team, 1);
  team_run (team, 2000);
  team_start_service (team, 1);
  team_run (team, 3600 * 1000);
  ck_assert_runs_on ("web-0", "n2");
}
END_TEST

/* Where it was sent once is nothing special when it comes there by itself later. */
START_TEST (a_choice_ends_when_it_leaves)
{
  team_begin (3);
  team_online ("web", 1);
  team_prefer ("web", "/org/cluster/node/1", NULL);
  team_set ("group:web", "{'AutoFailback': <true>}");
  ck_assert_fine (team_do (team, 1, "group:web", "Move", team_path (team, "n2"), NULL));
  team_run (team, 2000);
  team_power_off (team, 1);
  team_run (team, 60 * 1000);
  team_power_on (team, 1);
  team_run (team, 3000);
  ck_assert_runs_on ("web-0", "n1");
  team_break (1, "web-0");
  team_break (3, "web-0");
  team_fail (team, 1, "web-0");
  team_run (team, 5000);
  ck_assert_runs_on ("web-0", "n2");
  g_hash_table_remove_all (team->nodes[0].broken);
  team_run (team, 7 * 3600 * 1000); /* FailoverPeriod is 6 h */
  team_set ("group:web", "{'FailbackWindow': <(0, 23)>}");
  team_run (team, 2000);
  ck_assert_runs_on ("web-0", "n1");
}
END_TEST

START_TEST (it_goes_back_when_its_node_is_resumed)
{
  team_begin (2);
  team_online ("web", 1);
  team_prefer ("web", "/org/cluster/node/1", NULL);
  team_set ("group:web", "{'AutoFailback': <true>}");
  ck_assert_fine (team_do (team, 1, "group:web", "Move", team_path (team, "n2"), NULL));
  team_run (team, 2000);
  ck_assert_fine (team_do (team, 1, "node:n1", "Pause", NULL, NULL));
  team_run (team, 60 * 1000);
  ck_assert_runs_on ("web-0", "n2");
  ck_assert_fine (team_do (team, 1, "node:n1", "Resume", NULL, NULL));
  team_run (team, 2000);
  ck_assert_runs_on ("web-0", "n1");
}
END_TEST

START_TEST (it_goes_where_it_prefers_when_that_is_said_after_a_move)
{
  team_begin (2);
  team_online ("web", 1);
  team_set ("group:web", "{'AutoFailback': <true>}");
  ck_assert_fine (team_do (team, 1, "group:web", "Move", team_path (team, "n2"), NULL));
  team_run (team, 2000);
  team_prefer ("web", "/org/cluster/node/1", NULL);
  team_run (team, 2000);
  ck_assert_runs_on ("web-0", "n1");
}
END_TEST

START_TEST (it_goes_back_to_where_it_failed_when_the_period_is_over)
{
  team_begin (2);
  team_online ("web", 1);
  team_prefer ("web", "/org/cluster/node/1", NULL);
  team_set ("group:web", "{'AutoFailback': <true>, 'FailoverPeriodMs': <uint64 3630000>}");
  g_hash_table_add (team->nodes[0].refused, g_strdup ("web-0"));
  team_fail (team, 1, "web-0");
  team_run (team, 10000);
  ck_assert_runs_on ("web-0", "n2");
  g_hash_table_remove_all (team->nodes[0].refused);
  team_run (team, 3619000);
  ck_assert_runs_on ("web-0", "n2");
  team_run (team, 5000);
  ck_assert_runs_on ("web-0", "n1");
}
END_TEST

START_TEST (what_is_not_to_affect_its_group_does_not_when_a_node_refuses_it)
{
  team_begin (2);
  team_make (team, "web", 2);
  team_set ("resource:web-1", "{'RestartAction': <'restart'>}");
  g_hash_table_add (team->nodes[0].refused, g_strdup ("web-1"));
  ck_assert_fine (team_do (team, 1, "group:web", "Online", NULL, NULL));
  team_run (team, 3000);
  ck_assert_runs_on ("web-0", "n1");
  ck_assert_seen (1, "web-1", "failed");
}
END_TEST

START_TEST (a_failover_that_came_to_nothing_does_not_count)
{
  team_begin (3);
  team_online ("web", 2);
  team_set ("group:web", "{'FailoverThreshold': <uint32 1>}");
  team_set ("resource:web-1", "{'RestartThreshold': <uint32 0>}");
  team->offline_ms = 3000;
  team_fail (team, 1, "web-1");
  for (guint i = 0; i < 100 && !team_has_event (team, "failover", "web"); i++)
    team_run (team, 100);
  team_power_off (team, 2);
  team_run (team, 20000);
  ck_assert (team_has_event (team, "move-ended", "web"));
  ck_assert_runs_on ("web-1", "n3");
}
END_TEST

int
main (void)
{
  const TTest *const tests[] = {
    a_resource_that_fails_again_and_again_takes_its_group_to_the_next_node, each_node_is_tried_once_and_then_it_waits, beyond_the_threshold_only_untried_nodes_get_it,
    a_node_that_refuses_is_passed_over_at_once, a_group_on_hold_stays, a_group_goes_back_when_its_node_comes_back, it_goes_back_only_in_its_window,
    it_goes_back_to_where_it_failed_when_the_period_is_over, it_stays_where_an_operator_sent_it_until_its_node_comes_back, it_goes_back_when_its_node_is_resumed,
    what_a_dead_monitor_left_is_ended_before_the_group_leaves, a_monitor_that_dies_while_it_stops_something_is_no_end_of_that,
    what_was_left_is_ended_in_order_by_the_next_service, a_group_is_not_handed_over_before_its_monitors_are_found,
    a_monitor_that_dies_interrupts_nothing_that_goes_on, it_goes_where_it_prefers_when_that_is_said_after_a_move,
    it_stays_there_when_the_service_of_its_node_is_started_anew, a_choice_ends_when_it_leaves,
    what_is_not_to_affect_its_group_does_not_when_a_node_refuses_it, a_failover_that_came_to_nothing_does_not_count,
  };

  return team_check_run ("engine-failover", tests, G_N_ELEMENTS (tests));
}
