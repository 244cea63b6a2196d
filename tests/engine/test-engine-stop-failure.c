/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-engine-state.h"
#include "cs-fencing.h"
#include "team-check.h"

/* OnStopFailure and FenceOnFailure: when a resource has its node fenced. */

#define FENCE "{'OnStopFailure': <'fence'>}"

static void
begin_with_device (guint n_nodes)
{
  team_begin (n_nodes);
  team_online ("web", 2);
  team->fence_ms = 500;
  ck_assert_fine (team_do (team, 1, "cluster", "CreateFenceDevice",
                           g_variant_new_parsed ("('switch', 'fence_apc', @a{sv} {})"), NULL));
  for (guint i = 0; i < n_nodes; i++)
    {
      g_autofree char *node = g_strconcat ("node:", team->nodes[i].name, NULL);

      ck_assert_fine (team_do (team, 1, node, "SetFenceLevels", g_variant_new_parsed ("([['switch']],)"), NULL));
    }
}

static void
fail_to_stop (void)
{
  g_hash_table_add (team->nodes[0].stuck, g_strdup ("web-0"));
  ck_assert_fine (team_do (team, 1, "group:web", "Move", team_path (team, "n2"), NULL));
  team_run (team, 60000);
}

static void
assert_blocked (void)
{
  ck_assert_uint_eq (team->fences + team->resets, 0);
  ck_assert_owner ("web", "n1");
  ck_assert_int_eq (team_group (team, 2, "web")->state, CS_GROUP_BLOCKED);
}

START_TEST (the_default_blocks_until_the_policy_is_set)
{
  begin_with_device (3);
  fail_to_stop ();
  assert_blocked ();
  team_set ("cluster", FENCE);
  team_run (team, 30000);
  ck_assert_runs_on ("web-1", "n2");
}
END_TEST

START_TEST (the_node_is_fenced_and_the_group_moves)
{
  for (guint n_nodes = 2; n_nodes <= 3; n_nodes++)
    {
      begin_with_device (n_nodes);
      team_set ("resource:web-0", FENCE);
      fail_to_stop ();
      /* The survivor of a pair makes sure with an order of its own. */
      ck_assert_uint_eq (team->fences, n_nodes == 2 ? 2 : 1);
      ck_assert (!team->nodes[0].is_on);
      ck_assert_runs_on ("web-1", "n2");
      ck_assert_ptr_null (team->violation);
    }
}
END_TEST

START_TEST (a_resource_overrides_the_cluster)
{
  begin_with_device (3);
  team_set ("cluster", FENCE);
  team_set ("resource:web-0", "{'OnStopFailure': <'block'>}");
  fail_to_stop ();
  assert_blocked ();
}
END_TEST

START_TEST (a_hold_suspends_it)
{
  begin_with_device (3);
  team_set ("cluster", FENCE);
  ck_assert_fine (team_do (team, 1, "group:web", "Hold", NULL, NULL));
  fail_to_stop ();
  assert_blocked ();
}
END_TEST

START_TEST (without_a_device_the_watchdog_resets_the_node)
{
  team = team_new (3);
  team->watchdog_ms = 5000;
  team_start_all (team);
  team_online ("web", 2);
  team_set ("cluster", FENCE);
  fail_to_stop ();
  ck_assert_uint_eq (team->resets, 1);
  ck_assert_runs_on ("web-1", "n2");
}
END_TEST

START_TEST (without_any_fencing_the_reason_says_so)
{
  team_begin (3);
  team_online ("web", 2);
  team_set ("cluster", FENCE);
  fail_to_stop ();
  assert_blocked ();
  ck_assert_ptr_nonnull (strstr (team_group (team, 2, "web")->reason, "fence device or watchdog"));
}
END_TEST

START_TEST (the_other_groups_leave_before_the_node_is_fenced)
{
  begin_with_device (3);
  team_online ("db", 2);
  team_prefer ("db", "/org/cluster/node/1", NULL);
  team_set ("group:db", "{'AutoFailback': <true>}");
  team_set ("cluster", FENCE);
  team_monitor (team, 1, "db-1")->offline_ms = 10000;
  g_hash_table_add (team->nodes[0].stuck, g_strdup ("web-0"));
  ck_assert_fine (team_do (team, 1, "group:web", "Move", team_path (team, "n2"), NULL));
  team_run (team, 9000);
  ck_assert_uint_eq (team->fences, 0);
  for (guint i = 0; i < 100 && team->fences == 0; i++)
    team_run (team, 50);
  ck_assert_uint_eq (team->fences, 1);
  ck_assert_str_ne (team_owner (team, "db"), "n1");
  team_run (team, 10000);
  ck_assert_runs_on ("web-1", "n2");
}
END_TEST

START_TEST (a_group_that_is_slow_to_leave_does_not_prevent_fencing)
{
  begin_with_device (3);
  team_online ("db", 1);
  team_set ("cluster", FENCE);
  team_monitor (team, 1, "db-0")->offline_ms = 170000;
  fail_to_stop ();
  ck_assert_runs_on ("web-1", "n2");
}
END_TEST

START_TEST (a_group_that_should_be_offline_fences_only_by_its_own_setting)
{
  begin_with_device (3);
  team_set ("cluster", FENCE);
  g_hash_table_add (team->nodes[0].stuck, g_strdup ("web-0"));
  ck_assert_fine (team_do (team, 1, "group:web", "Offline", NULL, NULL));
  team_run (team, 60000);
  assert_blocked ();
  team_set ("resource:web-0", FENCE);
  team_run (team, 30000);
  ck_assert_uint_eq (team->fences, 1);
}
END_TEST

START_TEST (fencing_waits_for_a_node_that_can_take_the_group)
{
  begin_with_device (2);
  team_set ("cluster", FENCE);
  ck_assert_fine (team_do (team, 1, "node:n2", "Pause", NULL, NULL));
  g_hash_table_add (team->nodes[0].stuck, g_strdup ("web-0"));
  team_fail (team, 1, "web-0");
  team_run (team, 60000);
  assert_blocked ();
  ck_assert_fine (team_do (team, 1, "node:n2", "Resume", NULL, NULL));
  team_run (team, 60000);
  ck_assert_runs_on ("web-1", "n2");
}
END_TEST

START_TEST (fencing_never_costs_the_quorum)
{
  begin_with_device (3);
  team_set ("cluster", FENCE);
  team_power_off (team, 3);
  team_run (team, 60000);
  team->fences = 0;
  fail_to_stop ();
  assert_blocked ();
}
END_TEST

/* Fencing fails at first, and web-0 stops after all. Only another cause keeps the request alive. */
START_TEST (a_failed_fencing_is_not_repeated_after_the_resource_has_stopped)
{
  enum
  {
    NO_CAUSE,
    OTHER_STOP_FAILURE,
    FENCE_ON_FAILURE,
    OPERATOR,
    N_CAUSES
  };

  for (guint cause = 0; cause < N_CAUSES; cause++)
    {
      begin_with_device (3);
      team_set ("cluster", FENCE);
      team->fence = FENCE_FAILS;
      fail_to_stop ();
      ck_assert_uint_gt (team->fences, 0);
      team_make (team, "db", 1);
      ck_assert_fine (team_do (team, 1, "group:db", "Move", team_path (team, "n1"), NULL));
      ck_assert_fine (team_do (team, 1, "group:db", "Online", NULL, NULL));
      team_run (team, 1000);
      ck_assert_runs_on ("db-0", "n1");
      if (cause == OTHER_STOP_FAILURE)
        g_hash_table_add (team->nodes[0].stuck, g_strdup ("db-0"));
      if (cause == FENCE_ON_FAILURE)
        team_set ("resource:db-0", "{'FenceOnFailure': <true>}");
      if (cause == OTHER_STOP_FAILURE || cause == FENCE_ON_FAILURE)
        team_fail (team, 1, "db-0");
      if (cause == OPERATOR)
        ck_assert_fine (team_do (team, 2, "node:n1", "Fence", NULL, NULL));
      team_run (team, 3000);
      g_hash_table_remove (team->nodes[0].stuck, "web-0");
      team_run (team, 15000);
      team->fence = FENCE_WORKS;
      team_run (team, 10 * 60000);
      ck_assert_int_eq (team->nodes[0].is_on, cause == NO_CAUSE);
      ck_assert_runs_on ("web-1", "n2");
    }
}
END_TEST

START_TEST (a_failed_stop_does_not_replace_the_request_of_an_operator)
{
  begin_with_device (3);
  team_set ("cluster", FENCE);
  team->fence = FENCE_FAILS;
  ck_assert_fine (team_do (team, 2, "node:n1", "Fence", NULL, NULL));
  fail_to_stop ();
  g_hash_table_remove (team->nodes[0].stuck, "web-0");
  team_run (team, 15000);
  team->fence = FENCE_WORKS;
  team_run (team, 10 * 60000);
  ck_assert (!team->nodes[0].is_on);
}
END_TEST

START_TEST (fence_on_failure_does_not_rely_on_a_request_that_is_being_withdrawn)
{
  begin_with_device (3);
  team_set ("cluster", FENCE);
  team->fence = FENCE_FAILS;
  fail_to_stop ();
  team_make (team, "db", 1);
  team_set ("resource:db-0", "{'FenceOnFailure': <true>}");
  ck_assert_fine (team_do (team, 1, "group:db", "Move", team_path (team, "n1"), NULL));
  ck_assert_fine (team_do (team, 1, "group:db", "Online", NULL, NULL));
  team_run (team, 1000);
  team->commit_ms = 200;
  g_hash_table_remove (team->nodes[0].stuck, "web-0");
  while (team->nodes[0].engine->fencing->withdrawn_tries == 0)
    team_run (team, 1);
  team_fail (team, 1, "db-0");
  team->fence = FENCE_WORKS;
  team_run (team, 10 * 60000);
  ck_assert (!team->nodes[0].is_on);
}
END_TEST

/* A disk (db-0) fails and stays busy while its database (db-2) and then its file system (db-1) stop slowly. */
static void
fail_busy_disk (void)
{
  begin_with_device (3);
  team_online ("db", 3);
  team_set ("cluster", FENCE);
  team->offline_ms = 60000;
  g_hash_table_add (team->nodes[0].stuck, g_strdup ("db-0"));
  team_fail (team, 1, "db-0");
}

/* 0: the disk is free once its dependents have stopped; 1: it stays busy. */
START_TEST (fencing_waits_for_the_dependents)
{
  for (guint stays_busy = 0; stays_busy <= 1; stays_busy++)
    {
      fail_busy_disk ();
      for (guint i = 0; i < 3000 && !g_str_equal (team_state (team, 1, "db-1"), "offline"); i++)
        {
          team_run (team, 100);
          ck_assert_uint_eq (team->fences, 0);
        }
      ck_assert_seen (1, "db-1", "offline");
      if (!stays_busy)
        g_hash_table_remove_all (team->nodes[0].stuck);
      team_run (team, 60000);
      ck_assert_uint_eq (team->fences, stays_busy);
      ck_assert_str_ne (team_runs_on (team, "db-2"), "");
      ck_assert_ptr_null (team->violation);
    }
}
END_TEST

START_TEST (a_dependent_that_cannot_stop_decides)
{
  fail_busy_disk ();
  g_hash_table_add (team->nodes[0].stuck, g_strdup ("db-2"));
  team_set ("resource:db-2", "{'OnStopFailure': <'block'>}");
  team_run (team, 200000);
  ck_assert_uint_eq (team->fences, 0);
  team_set ("resource:db-2", FENCE);
  team_run (team, 35000); /* “web” gets 30 s to leave */
  ck_assert_uint_eq (team->fences, 1);
}
END_TEST

static void
fail_with_fencing (void)
{
  team_set ("resource:web-0", "{'FenceOnFailure': <true>}");
  team_fail (team, 1, "web-0");
  team_run (team, 200000); /* longer than five attempts to fence */
}

START_TEST (fence_on_failure_fences_one_of_two_nodes)
{
  begin_with_device (2);
  fail_with_fencing ();
  ck_assert (!team->nodes[0].is_on);
  ck_assert_runs_on ("web-1", "n2");
}
END_TEST

START_TEST (fence_on_failure_uses_the_watchdog)
{
  team = team_new (3);
  team->watchdog_ms = 5000;
  team_start_all (team);
  team_online ("web", 2);
  fail_with_fencing ();
  ck_assert_uint_eq (team->resets, 1);
  ck_assert_str_ne (team_runs_on (team, "web-1"), "");
}
END_TEST

START_TEST (fence_on_failure_restarts_if_fencing_is_impossible)
{
  team_begin (3);
  team_online ("web", 2);
  fail_with_fencing ();
  ck_assert_runs_on ("web-1", "n1");
  begin_with_device (3);
  team->fence = FENCE_FAILS;
  fail_with_fencing ();
  ck_assert_uint_gt (team->fences, 0);
  ck_assert_runs_on ("web-1", "n1");
}
END_TEST

START_TEST (fence_on_failure_respects_a_hold)
{
  begin_with_device (3);
  ck_assert_fine (team_do (team, 1, "group:web", "Hold", NULL, NULL));
  fail_with_fencing ();
  ck_assert_uint_eq (team->fences, 0);
}
END_TEST

int
main (void)
{
  const TTest *const tests[] = {
    fence_on_failure_fences_one_of_two_nodes,
    fence_on_failure_uses_the_watchdog,
    fence_on_failure_restarts_if_fencing_is_impossible,
    fence_on_failure_respects_a_hold,
    the_default_blocks_until_the_policy_is_set,
    the_node_is_fenced_and_the_group_moves,
    a_resource_overrides_the_cluster,
    a_hold_suspends_it,
    the_other_groups_leave_before_the_node_is_fenced,
    a_group_that_is_slow_to_leave_does_not_prevent_fencing,
    a_group_that_should_be_offline_fences_only_by_its_own_setting,
    fencing_waits_for_a_node_that_can_take_the_group,
    fencing_never_costs_the_quorum,
    a_failed_fencing_is_not_repeated_after_the_resource_has_stopped,
    a_failed_stop_does_not_replace_the_request_of_an_operator,
    fence_on_failure_does_not_rely_on_a_request_that_is_being_withdrawn,
    fencing_waits_for_the_dependents,
    a_dependent_that_cannot_stop_decides,
    without_a_device_the_watchdog_resets_the_node,
    without_any_fencing_the_reason_says_so,
  };

  return team_check_run ("engine-stop-failure", tests, G_N_ELEMENTS (tests));
}
