/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-failed-starts.h"
#include "cs-jobs.h"
#include "team-clones.h"
#include "team-links.h"
#include "team-problems.h"
#include "team-room.h"

#define PLAN "{'plan': <true>}"

static void
assert_answer (const char *part)
{
  g_autofree char *text = g_variant_print (team->result, FALSE);

  ck_assert_contains (text, part);
}

START_TEST (full_node_is_refused_and_avoided)
{
  team_room_begin (3);
  team_room_add ("a", "app", 1, 6);
  team_room_add ("b", "app", 2, 4);
  ck_assert_refused (team_move ("b", "n1"), CLUSTER_ERROR_NOT_POSSIBLE_OWNER);
  ck_assert_contains (team_last_error (team), "it lacks 2 GiB of memory");
  team_room_add ("c", "app", 1, 3);
  ck_assert_runs_on ("c", "n3");
}
END_TEST

START_TEST (group_waits_until_another_has_stopped)
{
  team_room_begin (1);
  team_room_add ("a", "app", 1, 6);
  team_room_add ("b", "app", 1, 6);
  ck_assert_group ("b", "blocked");
  ck_assert_contains (team_job (team)->message, "lacks 4 GiB of memory");
  team->offline_ms = 5000;
  ck_assert_fine (team_ask ("a", "Offline"));
  team_run (team, 3000);
  ck_assert_group ("b", "pending");
  ck_assert_runs_on ("b", "");
  team_run (team, 3000);
  ck_assert_runs_on ("b", "n1");
}
END_TEST

START_TEST (migration_waits_until_another_has_stopped)
{
  team_room_begin (2);
  team_room_add ("a", "app", 1, 6);
  team_room_add ("b", "guest", 2, 6);
  team->offline_ms = 10000;
  ck_assert_fine (team_ask ("a", "Offline"));
  ck_assert_fine (team_move ("b", "n1"));
  team_run (team, 5000);
  ck_assert_uint_eq (team->nodes[0].orders[CS_ORDER_MIGRATE_PREPARE], 0);
  team_run (team, 30000);
  ck_assert_runs_on ("b", "n1");
  ck_assert_uint_eq (team->guest_boots, 1);
}
END_TEST

START_TEST (group_without_room_stops_no_rival)
{
  team_room_begin (1);
  team_room_add ("a", "app", 1, 2);
  team_room_add ("huge", "app", 1, 9);
  team_set ("group:a", "{'AntiAffinity': <['x']>, 'EnforceAntiAffinity': <true>}");
  team_set ("group:huge", "{'AntiAffinity': <['x']>, 'Priority': <@u 3000>}");
  team_run (team, 5000);
  ck_assert_runs_on ("a", "n1");
  ck_assert_fine (team_ask ("huge", "Offline"));
  team_run (team, 5000);
  ck_assert_fine (team_ask ("huge", "Online"));
  team_run (team, 5000);
  ck_assert_runs_on ("a", "n1");
  ck_assert_uint_eq (team_count_starts (), 1);
}
END_TEST

START_TEST (group_without_provider_lets_its_rival_start)
{
  team_room_begin (1);
  team_room_add ("db", "app", 1, 1);
  team_room_add ("web", "app", 1, 1);
  team_room_add ("test", "app", 1, 1);
  ck_assert_fine (team_depend ("web", "db", NULL));
  team_set ("group:web", "{'AntiAffinity': <['x']>, 'EnforceAntiAffinity': <true>, 'Priority': <@u 3000>}");
  team_set ("group:test", "{'AntiAffinity': <['x']>}");
  team_run (team, 5000);
  ck_assert_group ("test", "blocked");
  ck_assert_fine (team_ask ("db", "Offline"));
  team_run (team, 5000);
  ck_assert_group ("web", "blocked");
  ck_assert_runs_on ("test", "n1");
  ck_assert_fine (team_ask ("db", "Online"));
  team_run (team, 5000);
  ck_assert_runs_on ("web", "n1");
  ck_assert_group ("test", "blocked");
}
END_TEST

START_TEST (later_of_two_moves_is_turned_back)
{
  guint starts;

  team_room_begin (3);
  team_room_add ("a", "app", 1, 6);
  team_room_add ("b", "app", 2, 6);
  starts = team_count_starts ();
  team_call (team, 1, "group:a", "Move", team_path (team, "n3"), NULL);
  team_call (team, 2, "group:b", "Move", team_path (team, "n3"), NULL);
  team_run (team, 5000);
  ck_assert (team_has_event (team, "move-ended", "b"));
  ck_assert_runs_on ("a", "n3");
  ck_assert_runs_on ("b", "n2");
  ck_assert_uint_eq (team_count_starts (), starts + 1);
}
END_TEST

START_TEST (priority_decides_after_node_loss)
{
  team_room_begin (3);
  team_room_add ("low", "app", 1, 4);
  team_room_add ("tiny", "app", 1, 1);
  team_room_add ("normal", "app", 2, 6);
  team_room_add ("high", "app", 3, 6);
  team_set ("group:low", "{'Priority': <@u 1000>}");
  team_set ("group:tiny", "{'Priority': <@u 500>}");
  team_set ("group:high", "{'Priority': <@u 3000>}");
  team_add_fencing ();
  ck_assert_contains (team_room_get_details (CS_PROBLEM_NO_ROOM, "n3"),
                      "node “n2” would lack 2 GiB of memory for group “low”");
  ck_assert_fine (team_do (team, 1, "quorum", "WhatIfDown",
                           g_variant_new_parsed ("([%o],)", cs_model_get_node (team->nodes[0].model, "3")->path),
                           NULL));
  assert_answer ("“low” is displaced and stops");
  team->fence_boot_ms = 0;
  team_power_off (team, 3);
  team_run (team, 15000);
  ck_assert_runs_on ("high", "n1");
  ck_assert_runs_on ("tiny", "n1");
  ck_assert_runs_on ("normal", "n2");
  ck_assert_group ("low", "blocked");
  team_power_on (team, 3);
  team_run (team, 15000);
  ck_assert_runs_on ("low", "n3");
}
END_TEST

START_TEST (equal_priority_waits_for_room)
{
  team_room_begin (3);
  team_room_add ("a", "app", 1, 5);
  team_room_add ("b", "app", 2, 5);
  ck_assert_str_eq (team_room_get_details (CS_PROBLEM_NO_ROOM, "n1"), "");
  team_room_add ("c", "app", 3, 3);
  ck_assert_fine (
    team_do (team, 1, "group:c", "SetProperties", g_variant_new_parsed ("({'Demands': <{'memory': '5G'}>},)"), PLAN));
  assert_answer ("After this change: If node “n3” fails, 1 group has no room");
  team_set ("group:c", "{'Demands': <{'memory': '5G'}>}");
  team_lose_node (3);
  team_run (team, 15000);
  ck_assert_contains (team_group (team, 1, "c")->reason, "it lacks 2 GiB of memory");
  ck_assert_fine (team_ask ("b", "Offline"));
  team_run (team, 5000);
  ck_assert_runs_on ("c", "n2");
}
END_TEST

START_TEST (large_groups_are_placed_first)
{
  team_room_begin (3);
  team_room_add ("a", "app", 1, 5);
  team_room_add ("b", "app", 2, 5);
  team_room_add ("small", "app", 3, 1);
  team_room_add ("medium", "app", 3, 2);
  team_room_add ("large", "app", 3, 3);
  team_lose_node (3);
  team_run (team, 15000);
  ck_assert_runs_on ("large", "n1");
  ck_assert_runs_on ("medium", "n2");
  ck_assert_runs_on ("small", "n2");
}
END_TEST

START_TEST (displaced_guest_leaves_live)
{
  team_room_begin (2);
  team_room_add ("a", "guest", 1, 3);
  team_room_add ("b", "guest", 2, 3);
  team_room_add ("high", "app", 1, 7);
  ck_assert_fine (
    team_do (team, 1, "group:high", "SetProperties", g_variant_new_parsed ("({'Priority': <@u 3000>},)"), PLAN));
  assert_answer ("'migrate'");
  team_set ("group:high", "{'Priority': <@u 3000>}");
  team_run (team, 30000);
  ck_assert_runs_on ("high", "n1");
  ck_assert_runs_on ("a", "n2");
  ck_assert_uint_eq (team->guest_boots, 2);
}
END_TEST

START_TEST (failing_migration_does_not_block_higher_priority)
{
  team_room_begin (2);
  team_room_add ("a", "guest", 1, 3);
  team_room_add ("b", "guest", 2, 3);
  team_room_add ("high", "app", 1, 7);
  team->nodes[0].transfer_fault = TRANSFER_BREAKS;
  team_set ("group:high", "{'Priority': <@u 3000>}");
  team_run (team, 60000);
  ck_assert_runs_on ("high", "n1");
  ck_assert_runs_on ("a", "n2");
}
END_TEST

START_TEST (failover_displaces_lower_priority)
{
  team_room_begin (2);
  team_room_add ("high", "app", 1, 6);
  team_room_add ("low", "app", 2, 6);
  team_set ("group:high", "{'Priority': <@u 3000>}");
  ck_assert_refused (team_move ("high", "n2"), CLUSTER_ERROR_NOT_POSSIBLE_OWNER);
  team_break (1, "high");
  team_fail (team, 1, "high");
  team_run (team, 60000);
  ck_assert_runs_on ("high", "n2");
  ck_assert_runs_on ("low", "n1");
}
END_TEST

START_TEST (provider_has_priority_of_its_dependent)
{
  team_room_begin (2);
  team_room_add ("db", "app", 1, 6);
  team_room_add ("web", "app", 2, 6);
  team_set ("group:db", "{'Priority': <@u 1000>}");
  ck_assert_fine (team_depend ("web", "db", NULL));
  team_room_add ("new", "app", 1, 6);
  ck_assert_group ("new", "blocked");
  ck_assert_runs_on ("db", "n1");
}
END_TEST

START_TEST (tie_needs_room_as_a_whole)
{
  team_room_begin (2);
  team_room_add ("db", "app", 1, 3);
  team_room_add ("web", "app", 1, 3);
  team_room_add ("other", "app", 2, 4);
  ck_assert_fine (team_depend ("web", "db", SAME_NODE));
  ck_assert_refused (team_move ("db", "n2"), CLUSTER_ERROR_NOT_POSSIBLE_OWNER);
  ck_assert_contains (team_last_error (team), "2 GiB of memory for the groups that must run together");
  ck_assert_contains (team_room_get_details (CS_PROBLEM_NO_ROOM, "n1"), "“web”");
}
END_TEST

START_TEST (tie_that_fits_only_apart_has_no_reserve)
{
  team_room_begin (3);
  team_room_add ("db", "app", 1, 3);
  team_room_add ("web", "app", 1, 3);
  team_room_add ("a", "app", 2, 4);
  team_room_add ("b", "app", 3, 4);
  ck_assert_fine (team_depend ("web", "db", SAME_NODE));
  ck_assert_contains (team_room_get_details (CS_PROBLEM_NO_ROOM, "n1"), "2 GiB of memory for group “web”");
}
END_TEST

START_TEST (running_groups_survive_a_lower_capacity)
{
  team_room_begin (2);
  team_room_add ("a", "app", 1, 6);
  team_set ("node:n1", "{'Capacity': <{'memory': '4G'}>}");
  team_kill_service (team, 1);
  team_start_service (team, 1);
  team_run (team, 15000);
  ck_assert_runs_on ("a", "n1");
  ck_assert_uint_eq (team_count_starts (), 1);
  ck_assert_contains (team_room_get_details (CS_PROBLEM_OVER_CAPACITY, "n1"), "keep running");
}
END_TEST

START_TEST (running_copy_is_adopted_on_a_full_node)
{
  team_room_begin (2);
  team_room_add ("a", "app", 2, 6);
  team_make (team, "b", 1);
  team_set ("group:b", "{'Demands': <{'memory': '6G'}>}");
  team_stray (team, 2, "b-0", CS_PROBE_RUNNING);
  ck_assert_fine (team_ask ("b", "Online"));
  team_run (team, 15000);
  ck_assert_runs_on ("b-0", "n2");
  ck_assert_uint_eq (team->adoptions, 1);
}
END_TEST

START_TEST (instance_waits_on_a_full_node)
{
  team_room_begin (2);
  team_room_add ("a", "app", 2, 6);
  team_clone ("c", 0, 0);
  ck_assert_fine (team_ask ("c", "Offline"));
  team_run (team, 5000);
  team_set ("group:c", "{'Demands': <{'memory': '4G'}>}");
  ck_assert_fine (team_ask ("c", "Online"));
  team_run (team, 15000);
  ck_assert_instances ("c-0", "n1");
  ck_assert_fine (team_ask ("a", "Offline"));
  team_run (team, 5000);
  ck_assert_group ("c", "online");
}
END_TEST

START_TEST (sizes_are_detected_and_reported)
{
  team_begin (2);
  cs_engine_set_size (team->nodes[0].engine, 4096, 1);
  cs_engine_set_size (team->nodes[1].engine, 8192, 1);
  team_make (team, "a", 1);
  for (guint i = 0; i < 2; i++)
    ck_assert_fine (team_do (team, 1, "resource:a-0", "ReportDemands",
                             g_variant_new_parsed ("({'memory': '4096', 'cpu': '16'},)"), NULL));
  assert_answer ("'changed': <false>");
  ck_assert_fine (team_ask ("a", "Online"));
  team_run (team, 5000);
  ck_assert_runs_on ("a-0", "n2");
  ck_assert_refused (team_move ("a", "n1"), CLUSTER_ERROR_NOT_POSSIBLE_OWNER);
  ck_assert_contains (team_last_error (team), "256 MiB");
  team_set ("node:n2", "{'Capacity': <{'gpu': '1'}>}");
  team_set ("group:a", "{'Demands': <{'memory': '1G', 'gpu': '1'}>}");
  ck_assert_refused (team_move ("a", "n1"), CLUSTER_ERROR_NOT_POSSIBLE_OWNER);
  ck_assert_contains (team_last_error (team), "1 of the capacity “gpu”");
}
END_TEST

START_TEST (invalid_amounts_are_refused)
{
  static const char *const pairs[][2] = { { "cpu", "2G" },        { "cpu", "-1" },      { "cpu", "" },
                                          { "cpu", "unlimited" }, { "memory", "1.5G" }, { "memory", "99999999999T" },
                                          { "a b", "1" } };

  team_room_begin (1);
  team_make (team, "a", 1);
  for (guint i = 0; i < G_N_ELEMENTS (pairs); i++)
    ck_assert_refused (team_do (team, 1, "group:a", "SetProperties",
                                g_variant_new_parsed ("({'Demands': <{%s: %s}>},)", pairs[i][0], pairs[i][1]), NULL),
                       CLUSTER_ERROR_INVALID_ARGUMENT);
  team_set ("group:a", "{'Demands': <{'memroy': '1'}>}");
  ck_assert_fine (team_do (team, 1, "cluster", "Validate", NULL, NULL));
  assert_answer ("“memroy” of group “a” has no effect");
}
END_TEST

START_TEST (rebalance_makes_few_live_moves)
{
  team_room_begin (3);
  team_room_add ("cold", "app", 1, 2);
  team_room_add ("a", "guest", 1, 3);
  team_room_add ("b", "guest", 1, 2);
  team_room_add ("c", "guest", 1, 1);
  ck_assert_fine (team_do (team, 2, "cluster", "Rebalance", NULL, PLAN));
  assert_answer ("'migrate'");
  ck_assert_fine (team_do (team, 2, "cluster", "Rebalance", NULL, NULL));
  team_run (team, 30000);
  ck_assert_done (team_job (team));
  ck_assert_runs_on ("cold", "n1");
  ck_assert_runs_on ("c", "n1");
  ck_assert_runs_on ("a", "n3");
  ck_assert_runs_on ("b", "n2");
  ck_assert_uint_eq (team->guest_boots, 3);
  ck_assert_fine (team_do (team, 2, "cluster", "Rebalance", NULL, NULL));
  assert_answer ("'changed': <false>");
}
END_TEST

START_TEST (failed_rebalance_restarts_nothing)
{
  team_room_begin (2);
  team_room_add ("a", "guest", 1, 3);
  team_room_add ("b", "guest", 1, 3);
  team->nodes[0].transfer_fault = TRANSFER_BREAKS;
  ck_assert_fine (team_do (team, 2, "cluster", "Rebalance", NULL, NULL));
  team_run (team, 30000);
  ck_assert_int_eq (team_job (team)->state, CS_JOB_FAILED);
  team->nodes[0].transfer_fault = TRANSFER_IS_ENDLESS;
  ck_assert_fine (team_do (team, 2, "cluster", "Rebalance", NULL, NULL));
  team_run (team, 5000);
  ck_assert (cs_jobs_stop (team->nodes[1].engine, team_job (team)->id, "canceled"));
  team_flush (&team->nodes[1]);
  team->nodes[0].transfer_fault = TRANSFER_WORKS;
  team_run (team, 30000);
  ck_assert_runs_on ("a", "n1");
  ck_assert_runs_on ("b", "n1");
  ck_assert_uint_eq (team->guest_boots, 2);
}
END_TEST

START_TEST (no_restart_is_advised_on_a_node_without_the_disk)
{
  g_autofree char *explanation = NULL;

  team_room_begin (2);
  team_room_add ("a", "guest", 1, 3);
  team->nodes[0].transfer_fault = TRANSFER_BREAKS;
  cs_failed_starts_note_missing (team->nodes[1].engine, team_group (team, 2, "a")->resources->pdata[0], "2", "no disk");
  team_flush (&team->nodes[1]);
  ck_assert_fine (team_move ("a", "n2"));
  team_run (team, 30000);
  ck_assert_contains (team_job (team)->message, "no disk");
  ck_assert_ptr_null (strstr (team_job (team)->message, "--cold"));
  explanation = team_explain (1, "group:a");
  ck_assert_contains (explanation, "cannot start on node “n2”: no disk");
}
END_TEST

int
main (void)
{
  const TTest *tests[] = {
    full_node_is_refused_and_avoided,
    group_waits_until_another_has_stopped,
    group_without_room_stops_no_rival,
    group_without_provider_lets_its_rival_start,
    migration_waits_until_another_has_stopped,
    later_of_two_moves_is_turned_back,
    priority_decides_after_node_loss,
    equal_priority_waits_for_room,
    large_groups_are_placed_first,
    displaced_guest_leaves_live,
    failing_migration_does_not_block_higher_priority,
    failover_displaces_lower_priority,
    provider_has_priority_of_its_dependent,
    tie_needs_room_as_a_whole,
    tie_that_fits_only_apart_has_no_reserve,
    running_groups_survive_a_lower_capacity,
    running_copy_is_adopted_on_a_full_node,
    instance_waits_on_a_full_node,
    sizes_are_detected_and_reported,
    invalid_amounts_are_refused,
    rebalance_makes_few_live_moves,
    failed_rebalance_restarts_nothing,
    no_restart_is_advised_on_a_node_without_the_disk,
  };

  return team_check_run ("capacity", tests, G_N_ELEMENTS (tests));
}
