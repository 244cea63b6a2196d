/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-problem-watch.h"
#include "team-problems.h"

#define assert_problems(number, expected) team_assert_nodes (team_list_problems (number), expected, __LINE__)

static char events[1024], last_message[1024];

static void
event_cb (TeamNode *author, GVariant *event)
{
  g_autoptr (GVariant) inputs = g_variant_lookup_value (event, "inputs", NULL);
  const char *kind = "", *message = "", *id;

  g_variant_lookup (event, "kind", "&s", &kind);
  if (!g_str_has_prefix (kind, "problem-r") || !g_variant_lookup (inputs, "id", "&s", &id))
    return;
  g_strlcat (events, g_str_equal (kind, "problem-raised") ? " +" : " -", sizeof events);
  g_strlcat (events, id, sizeof events);
  g_variant_lookup (event, "message", "&s", &message);
  g_strlcpy (last_message, message, sizeof last_message);
}

/* "web" runs on n1. */
static void
begin (guint n_nodes, gboolean is_fenced)
{
  team_clones_begin (n_nodes);
  team->fence_boot_ms = 0;
  if (is_fenced)
    team_add_fencing ();
  team_online ("web", 1);
  events[0] = '\0';
  team->on_event = event_cb;
  for (guint i = 0; i < n_nodes; i++)
    cs_problem_watch_start (team->nodes[i].engine);
}

static void
call (const char *object, const char *method, guint wait_ms)
{
  ck_assert_fine (team_do (team, team->leader, object, method, NULL, NULL));
  team_run (team, wait_ms);
}

static int
acknowledge (const char *id, const char *reason)
{
  g_autofree char *options = g_strdup_printf ("{'reason': <'%s'>, 'until': <uint64 %" G_GINT64_FORMAT ">}", reason,
                                              team->now.wall_us + 2 * G_TIME_SPAN_MINUTE);

  return team_do (team, 1, "cluster", "AcknowledgeProblem", g_variant_new ("(s)", id), options);
}

static void
assert_explained (const char *words)
{
  g_autofree char *text = team_explain (1, "group:web");

  ck_assert_contains (text, words);
}

static void
fail_to_move (void)
{
  team_break (2, "web-0");
  ck_assert_fine (team_move ("web", "n2"));
  team_run (team, 60000);
  ck_assert_runs_on ("web-0", "n1");
}

START_TEST (a_single_node_and_a_pinned_group_are_healthy)
{
  begin (1, FALSE);
  assert_problems (1, "");
  begin (3, TRUE);
  team_allow_only ("web-0", "n1", NULL);
  assert_problems (2, "");
}
END_TEST

/* Searches the reply that assert_problems() has just received. */
static void
assert_listed (const char *words)
{
  g_autofree char *text = g_variant_print (team->result, FALSE);

  ck_assert_contains (text, words);
}

static void
ask_what_if_n1_fails (void)
{
  ck_assert_fine (
    team_do (team, 1, "quorum", "WhatIfDown", g_variant_new_parsed ("([objectpath '/org/cluster/node/1'],)"), NULL));
}

START_TEST (an_offline_start_only_provider_prevents_failover)
{
  begin (3, TRUE);
  team_online ("ldap", 1);
  ck_assert_fine (team_depend ("web", "ldap", "{'start-only': <true>}"));
  assert_problems (2, "");
  call ("group:ldap", "Offline", 10000);
  assert_problems (2, "no-standby:web");
  assert_listed ("<'cluster group online ldap'>");
  ask_what_if_n1_fails ();
  assert_listed ("“web” cannot fail over: depends on group “ldap”, which is offline.");
  assert_explained ("“web” cannot fail over automatically: depends on group “ldap”, which is offline.");
  team_power_off (team, 1);
  team_run (team, 60000);
  assert_problems (2, "group-down:web! node-down:n1 >quorum-at-risk");
  assert_listed ("<'cluster group online ldap'>");
}
END_TEST

START_TEST (groups_with_one_common_owner_are_not_pinned)
{
  begin (3, TRUE);
  team_place ("data", 1, "n1");
  call ("group:data", "Online", 10000);
  ck_assert_fine (team_depend ("web", "data", SAME_NODE));
  team_allow_only ("data-0", "n1", "n2");
  team_allow_only ("web-0", "n1", "n3");
  assert_problems (2, "no-standby:web");
}
END_TEST

START_TEST (a_displaced_group_needs_a_node_too)
{
  begin (3, TRUE);
  team_place ("data", 1, "n2");
  call ("group:data", "Online", 10000);
  team_set ("group:web", "{'AntiAffinity': <['x']>, 'EnforceAntiAffinity': <true>, 'Priority': <@u 3000>}");
  team_set ("group:data", "{'AntiAffinity': <['x']>}");
  team_allow_only ("web-0", "n1", "n2");
  assert_problems (2, "");
  ask_what_if_n1_fails ();
  assert_listed ("“data” is displaced to “n3”");
  team_allow_only ("data-0", "n2", NULL);
  assert_problems (2, "no-standby:data");
  ask_what_if_n1_fails ();
  assert_listed ("“data” is displaced and stops");
}
END_TEST

START_TEST (a_node_does_not_test_its_own_fencing)
{
  begin (2, TRUE);
  team->fence = FENCE_FAILS;
  ck_assert_refused (team_do (team, 2, "fence-device:switch", "Test", team_path (team, "n2"), NULL),
                     CLUSTER_ERROR_FAILED);
  team_run (team, 1000);
  assert_problems (2, "fence-device-failed:switch >fencing-failed:n1 >fencing-failed:n2");
  assert_listed ("tested from node “n1”");
}
END_TEST

START_TEST (a_standby_must_reach_the_witness)
{
  begin (2, TRUE);
  team->has_witness = TRUE;
  team->lacks_witness = 2;
  team_run (team, 1000);
  assert_problems (1, "witness-failed:n2 >quorum-at-risk");
  assert_listed ("Node “n2” cannot use the witness");
}
END_TEST

START_TEST (a_quorum_device_conflicts_with_a_witness)
{
  begin (2, TRUE);
  team->has_witness = TRUE;
  team->device_wait_ms = 9000;
  team_run (team, 1000);
  assert_problems (1, "witness-failed");
  assert_listed ("Remove the quorum device");
}
END_TEST

static void
begin_with_watchdogs (void)
{
  g_clear_pointer (&team, team_free);
  team = team_new (3);
  team->watchdog_ms = 5000;
  team_start_all (team);
  team_run (team, 5000);
  assert_problems (1, "");
}

START_TEST (a_missing_watchdog_is_named)
{
  begin_with_watchdogs ();
  team_power_off (team, 3);
  team_run (team, 60000);
  team->watchdog_ms = 0;
  team_power_on (team, 3);
  team_run (team, 30000);
  assert_problems (1, "no-fencing");
  assert_listed ("watchdog driver");
}
END_TEST

static gboolean
eviction_warns (void)
{
  g_autofree char *plan = NULL;

  team_run (team, 1000);
  ck_assert_fine (team_do (team, 1, "node:n3", "Evict", NULL, "{'plan': <true>}"));
  plan = g_variant_print (team->result, FALSE);
  return strstr (plan, "loss of quorum") != NULL;
}

START_TEST (an_eviction_warns_that_failover_ends)
{
  begin_with_watchdogs ();
  ck_assert (eviction_warns ());
  team->has_witness = TRUE;
  ck_assert (!eviction_warns ());
  team->lacks_witness = 2;
  ck_assert (eviction_warns ());
}
END_TEST

START_TEST (maintenance_mode_suspends_watchdogs)
{
  begin_with_watchdogs ();
  ck_assert_fine (team_do (team, 1, "cluster", "SetMaintenance", g_variant_new ("(b)", TRUE), NULL));
  team_run (team, 5000);
  assert_problems (1, "maintenance >no-fencing");
  assert_listed ("Watchdogs are suspended");
}
END_TEST

START_TEST (two_unfenced_nodes_foretell_their_outage)
{
  begin (2, FALSE);
  assert_problems (2, "no-fencing >quorum-at-risk");
  assert_listed ("<'cluster quorum witness server Host=HOST'>");
  assert_explained ("cannot fail over automatically: the node cannot be fenced");
  team_power_off (team, 1);
  team_run (team, 60000);
  assert_problems (2, "no-quorum! >group-down:web! >node-down:n1 no-fencing");
}
END_TEST

START_TEST (a_failed_device_is_the_cause_of_missing_protection)
{
  begin (2, TRUE);
  team->fence = FENCE_FAILS;
  ck_assert_refused (team_do (team, 1, "fence-device:switch", "Test", team_path (team, "n2"), NULL),
                     CLUSTER_ERROR_FAILED);
  team_run (team, 1000);
  assert_problems (2, "fence-device-failed:switch >fencing-failed:n1 >fencing-failed:n2");
}
END_TEST

START_TEST (only_fencing_proves_a_device_that_has_failed_to_fence)
{
  begin (3, TRUE);
  team->fence = FENCE_FAILS;
  team_power_off (team, 1);
  team_run (team, 60000);
  ck_assert_fine (team_do (team, 2, "node:n1", "ConfirmDown", NULL, "{'confirm': <'test'>}"));
  team_run (team, 1000);
  team_power_on (team, 1);
  team_run (team, 30000);
  team->fence = FENCE_WORKS;
  ck_assert_refused (team_do (team, 2, "fence-device:switch", "Test", team_path (team, "n3"), NULL),
                     CLUSTER_ERROR_FAILED);
  ck_assert_fine (team_do (team, 2, "fence-device:switch", "Test", team_path (team, "n1"), NULL));
  team_run (team, 700000);
  assert_problems (2, "fencing-unproven:switch:n1");
  ck_assert_fine (team_do (team, 2, "node:n1", "Fence", NULL, "{'confirm': <'test'>}"));
  team_run (team, 60000);
  assert_problems (2, "node-down:n1 >quorum-at-risk");
}
END_TEST

START_TEST (a_crash_loop_is_one_lasting_problem)
{
  begin (1, FALSE);
  for (guint i = 0; i < 3; i++)
    {
      TeamNode *node = &team->nodes[0];

      team_run (team, 4000);
      assert_problems (1, "");
      team_monitor_fail (node, g_hash_table_lookup (node->monitors, team_resource (team, 1, "web-0")->id));
      team_run (team, 20000);
    }
  assert_problems (1, "resource-unstable:web-0");
  team_run (team, 360000);
  ck_assert_str_eq (events, " +resource-unstable:web-0 -resource-unstable:web-0");
}
END_TEST

START_TEST (an_outage_ranks_first_under_its_cause)
{
  begin (3, FALSE);
  team_power_off (team, 1);
  team_run (team, 60000);
  assert_problems (3, "node-unclean:n1! >group-down:web! >quorum-at-risk no-fencing");
}
END_TEST

START_TEST (a_failed_start_stays_until_it_is_cleared_or_succeeds)
{
  begin (2, TRUE);
  fail_to_move ();
  assert_explained ("where it may not start");
  team->hears_machines = TRUE;
  team_kill_service (team, 2);
  team_start_service (team, 2);
  team_run (team, 60000);
  assert_problems (2, "standby-failed:web:n2");
  ck_assert_fine (
    team_do (team, 1, "group:web", "ClearFailures", NULL, "{'node': <objectpath '/org/cluster/node/1'>}"));
  assert_problems (1, "standby-failed:web:n2");
  assert_listed ("<'cluster group clear web --node=n2'>");
  ck_assert_fine (
    team_do (team, 1, "group:web", "ClearFailures", NULL, "{'node': <objectpath '/org/cluster/node/2'>}"));
  team_run (team, 100);
  assert_problems (2, "");
  assert_explained ("If “n1” fails, “web” moves to “n2”");

  fail_to_move ();
  assert_problems (1, "standby-failed:web:n2");
  g_hash_table_remove_all (team->nodes[1].broken);
  ck_assert_done (team_finish (1, "group:web", "Move", team_path (team, "n2")));
  ck_assert_done (team_finish (1, "group:web", "Move", team_path (team, "n1")));
  team_run (team, 1000);
  assert_problems (1, "");
}
END_TEST

START_TEST (an_outage_lasts_through_its_retries)
{
  begin (2, TRUE);
  team->online_ms = 3000;
  team_break (1, "web-0");
  team_break (2, "web-0");
  team_fail (team, 1, "web-0");
  team_run (team, 5000);
  for (guint i = 0; i < 400; i++)
    {
      g_autofree char *problems = team_list_problems (1 + i % 2);

      ck_assert_msg (g_str_has_prefix (problems, "group-down:web!"), "step %u: %s", i, problems);
      team_run (team, 330);
    }
  ck_assert_str_eq (events, " +group-down:web");
  ck_assert_contains (last_message, "“web-0”: cannot start");
}
END_TEST

START_TEST (a_database_needs_a_replica_that_can_be_promoted)
{
  team_database ();
  team_add_fencing ();
  assert_problems (1, "");
  team_score ("n1", "db-0", NULL);
  team_score ("n3", "db-0", "-1");
  team_run (team, 1000);
  assert_problems (1, "no-replica:db");
  team->fence_boot_ms = 0;
  team_power_off (team, 2);
  team_run (team, 60000);
  assert_problems (1, "no-primary:db! node-down:n2 >quorum-at-risk");
}
END_TEST

START_TEST (events_skip_short_problems_and_survive_the_coordinator)
{
  begin (3, TRUE);
  ck_assert_done (team_finish (1, "group:web", "Move", team_path (team, "n3")));
  call ("group:web", "Hold", 5000);
  call ("group:web", "Release", 30000);
  ck_assert_str_eq (events, "");
  call ("group:web", "Hold", 30000);
  ck_assert_uint_eq (team->leader, 1);
  team_power_off (team, 1);
  team_run (team, 60000);
  call ("group:web", "Release", 30000);
  ck_assert_str_eq (events, " +group-held:web +node-down:n1 -group-held:web");
}
END_TEST

START_TEST (an_acknowledgement_ends_with_its_time_or_its_problem)
{
  begin (2, TRUE);
  call ("node:n2", "Pause", 100);
  ck_assert_refused (acknowledge ("node-paused:n1", "memory"), CLUSTER_ERROR_NOT_FOUND);
  ck_assert_refused (acknowledge ("node-paused:n2", ""), CLUSTER_ERROR_INVALID_ARGUMENT);
  ck_assert_fine (acknowledge ("node-paused:n2", "memory"));
  team_run (team, 60000);
  assert_problems (2, "node-paused:n2~ >no-standby:web~");
  ck_assert_str_eq (events, "");
  team_run (team, 90000);
  ck_assert_str_eq (events, " +node-paused:n2");
  ck_assert_fine (acknowledge ("node-paused:n2", "more memory"));
  call ("node:n2", "Resume", 30000);
  call ("node:n2", "Pause", 100);
  assert_problems (2, "node-paused:n2 >no-standby:web");
}
END_TEST

START_TEST (an_acknowledged_warning_does_not_hide_an_outage)
{
  g_autofree char *problems = NULL;

  begin (3, TRUE);
  team_allow_only ("web-0", "n1", "n2");
  call ("node:n2", "Pause", 100);
  ck_assert_fine (acknowledge ("node-paused:n2", "memory"));
  team_power_off (team, 1);
  team_run (team, 60000);
  problems = team_list_problems (3);
  ck_assert_contains (problems, "group-down:web! ");
}
END_TEST

START_TEST (a_missing_probe_is_a_problem_of_an_online_group)
{
  begin (3, TRUE);
  ck_assert_fine (team_do (team, 1, "cluster", "SetMaintenance", g_variant_new ("(b)", TRUE), NULL));
  assert_problems (1, "maintenance");
  team->nodes[1].is_mute = TRUE;
  ck_assert_fine (team_do (team, 1, "cluster", "SetMaintenance", g_variant_new ("(b)", FALSE), NULL));
  team_run (team, 30000);
  for (guint number = 1; number <= 3; number++)
    assert_problems (number, "probe-unanswered:web:n2");
  assert_explained ("cannot fail over automatically: a node has not been probed");
  team->nodes[1].is_mute = FALSE;
  team_run (team, 60000);
  ck_assert_str_eq (events, " +probe-unanswered:web:n2 -probe-unanswered:web:n2");
}
END_TEST

START_TEST (an_idle_cluster_runs_no_rules)
{
  begin (3, TRUE);
  team_run (team, 60000);
  g_variant_unref (cs_problem_watch_take_list (team->nodes[0].engine));
  team_run (team, 60000);
  ck_assert_ptr_null (cs_problem_watch_take_list (team->nodes[0].engine));
}
END_TEST

int
main (void)
{
  const TTest *tests[] = {
    a_single_node_and_a_pinned_group_are_healthy,
    an_offline_start_only_provider_prevents_failover,
    groups_with_one_common_owner_are_not_pinned,
    a_displaced_group_needs_a_node_too,
    a_node_does_not_test_its_own_fencing,
    a_standby_must_reach_the_witness,
    a_quorum_device_conflicts_with_a_witness,
    a_missing_watchdog_is_named,
    an_eviction_warns_that_failover_ends,
    maintenance_mode_suspends_watchdogs,
    two_unfenced_nodes_foretell_their_outage,
    a_failed_device_is_the_cause_of_missing_protection,
    only_fencing_proves_a_device_that_has_failed_to_fence,
    a_crash_loop_is_one_lasting_problem,
    an_outage_ranks_first_under_its_cause,
    a_failed_start_stays_until_it_is_cleared_or_succeeds,
    an_outage_lasts_through_its_retries,
    a_database_needs_a_replica_that_can_be_promoted,
    events_skip_short_problems_and_survive_the_coordinator,
    an_acknowledgement_ends_with_its_time_or_its_problem,
    an_acknowledged_warning_does_not_hide_an_outage,
    a_missing_probe_is_a_problem_of_an_online_group,
    an_idle_cluster_runs_no_rules,
  };

  return team_check_run ("problems", tests, G_N_ELEMENTS (tests));
}
