/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "team-check.h"

/* Copies of a resource that the cluster did not start. */

/* Three nodes, and a group of two resources that n1 owns and that has never run. web-1 depends on web-0. */
static void
begin (void)
{
  team = team_new (3);
  team->has_probes = TRUE;
  team->watchdog_ms = 5000;
  team_start_all (team);
  team_make (team, "web", 2);
}

static void
ask (const char *object, const char *method, guint ms)
{
  ck_assert_fine (team_do (team, 1, object, method, NULL, NULL));
  team_run (team, ms);
}

static guint
count_orders (CsOrderKind kind)
{
  return team->nodes[0].orders[kind] + team->nodes[1].orders[kind] + team->nodes[2].orders[kind];
}

static void
assert_runs_once (const char *node)
{
  ck_assert_runs_on ("web-0", node);
  ck_assert_runs_on ("web-1", node);
  ck_assert_uint_eq (team->doubled, 0);
  for (guint i = 1; i <= 3; i++)
    ck_assert (!team->nodes[i - 1].is_on || (!team_has_stray (team, i, "web-0") && !team_has_stray (team, i, "web-1")));
}

START_TEST (a_single_copy_is_adopted_where_it_runs)
{
  begin ();
  team_stray (team, 2, "web-0", CS_PROBE_RUNNING);
  team_stray (team, 2, "web-1", CS_PROBE_RUNNING);
  ask ("group:web", "Online", 1000);
  assert_runs_once ("n2");
  ck_assert_int_eq (team_job (team)->state, CS_JOB_DONE);
  ck_assert_uint_eq (team->adoptions, 2);
  ck_assert_uint_eq (count_orders (CS_ORDER_OFFLINE), 0);
  ck_assert (team_has_event (team, "resource-adopted", "web-1"));
}
END_TEST

/* The new owner reports that its copy is no longer stray before the old owner has applied its own handover. */
START_TEST (the_old_owner_starts_nothing_during_an_adoption)
{
  begin ();
  team_stray (team, 2, "web-0", CS_PROBE_RUNNING);
  team->commit_ms = 20;
  ask ("group:web", "Online", 0);
  while (team_resource (team, 1, "web-0")->reason == NULL
         || strstr (team_resource (team, 1, "web-0")->reason, "adopt") == NULL)
    team_run (team, 1);
  team->nodes[0].stall_until_us = team->now.steady_us + G_USEC_PER_SEC;
  team_run (team, 3000);
  ck_assert_uint_eq (team->nodes[0].orders[CS_ORDER_ONLINE], 0);
  assert_runs_once ("n2");
}
END_TEST

static gboolean
plan_says (const char *method, const char *words)
{
  g_autofree char *plan = NULL;

  ck_assert_fine (team_do (team, 3, "group:web", method, NULL, "{'plan': <true>}"));
  plan = g_variant_print (team->result, FALSE);
  return strstr (plan, words) != NULL;
}

START_TEST (a_plan_shows_what_happens_to_known_copies)
{
  begin ();
  team_stray (team, 2, "web-0", CS_PROBE_RUNNING);
  team_stray (team, 3, "web-1", CS_PROBE_RUNNING);
  ask ("resource:web-0", "Probe", 1000);
  ask ("resource:web-1", "Probe", 1000);
  ck_assert (plan_says ("Online", "'from': <'n1'>, 'to': <'n2'>"));
  ck_assert (plan_says ("Online", "“web-0” already runs on node “n2” and will be adopted"));
  ck_assert (plan_says ("Online", "copy of “web-1” on node “n3” will be stopped"));
  ck_assert (plan_says ("Offline", "copy of “web-0” on node “n2” will be stopped"));
  ck_assert (!plan_says ("Hold", "will be stopped"));
  ask ("group:web", "Online", 1000);
  assert_runs_once ("n2");
  ck_assert_uint_eq (team->adoptions, 1);
}
END_TEST

START_TEST (two_copies_are_both_stopped_before_the_start)
{
  begin ();
  team_stray (team, 1, "web-0", CS_PROBE_RUNNING);
  team_stray (team, 3, "web-0", CS_PROBE_RUNNING);
  ask ("group:web", "Online", 1000);
  assert_runs_once ("n1");
  ck_assert_uint_eq (team->adoptions, 0);
  ck_assert (team_has_event (team, "stray-copy", "web-0"));
}
END_TEST

START_TEST (a_copy_without_its_provider_is_restarted)
{
  begin ();
  team_stray (team, 1, "web-1", CS_PROBE_RUNNING);
  ask ("group:web", "Online", 1000);
  assert_runs_once ("n1");
  ck_assert_uint_eq (team->adoptions, 0);
}
END_TEST

START_TEST (a_copy_on_a_paused_node_is_stopped)
{
  begin ();
  ask ("node:n2", "Pause", 100);
  team_stray (team, 2, "web-0", CS_PROBE_RUNNING);
  ask ("group:web", "Online", 1000);
  assert_runs_once ("n1");
}
END_TEST

START_TEST (dependents_stop_first)
{
  begin ();
  ask ("group:web", "Online", 1000);
  team_stray (team, 2, "web-0", CS_PROBE_RUNNING);
  team_stray (team, 2, "web-1", CS_PROBE_RUNNING);
  g_hash_table_add (team->nodes[1].stuck, g_strdup ("web-1"));
  ask ("resource:web-0", "Probe", 3000);
  ck_assert_uint_eq (count_orders (CS_ORDER_OFFLINE), 1);
  ck_assert (team_has_stray (team, 2, "web-0"));
  g_hash_table_remove_all (team->nodes[1].stuck);
  team_run (team, 3000);
  assert_runs_once ("n1");
}
END_TEST

START_TEST (a_node_that_boots_stops_its_copy)
{
  begin ();
  ask ("group:web", "Online", 1000);
  team_power_off (team, 3);
  team_run (team, 2000);
  team_stray (team, 3, "web-1", CS_PROBE_RUNNING);
  team_power_on (team, 3);
  team_run (team, 10000);
  assert_runs_once ("n1");
  ck_assert_uint_eq (count_orders (CS_ORDER_ONLINE), 2);
  ck_assert (team_has_event (team, "stray-copy-stopped", "web-1"));
}
END_TEST

START_TEST (a_rebooted_owner_stops_its_copy_before_the_group_starts)
{
  begin ();
  ask ("group:web", "Online", 1000);
  team_power_off (team, 1);
  team_run (team, 1000);
  team_stray (team, 1, "web-1", CS_PROBE_RUNNING);
  team_power_on (team, 1);
  team_run (team, 10000);
  assert_runs_once (team_owner (team, "web"));
}
END_TEST

START_TEST (a_request_reports_every_node)
{
  begin ();
  ask ("group:web", "Online", 1000);
  team_stray (team, 3, "web-1", CS_PROBE_RUNNING);
  ask ("resource:web-1", "Probe", 1000);
  assert_runs_once ("n1");
  ck_assert_int_eq (team_job (team)->state, CS_JOB_DONE);
  ck_assert_str_eq (team_job (team)->message,
                    "n1: controlled by the cluster; n2: not running; n3: not running (a stray copy was stopped)");
}
END_TEST

START_TEST (a_failover_neither_probes_nor_waits)
{
  guint probes;

  begin ();
  ask ("group:web", "Online", 10000);
  team->nodes[1].is_mute = team->nodes[2].is_mute = TRUE;
  ask ("resource:web-0", "Probe", 100);
  probes = count_orders (CS_ORDER_PROBE);
  team_set ("resource:web-0", "{'RestartThreshold': <uint32 0>}");
  team_fail (team, 1, "web-0");
  team_run (team, 1000);
  assert_runs_once ("n2");
  ck_assert_uint_eq (count_orders (CS_ORDER_PROBE), probes);
}
END_TEST

START_TEST (a_node_that_keeps_joining_does_not_block_a_failover)
{
  begin ();
  ask ("group:web", "Online", 10000);
  team_set ("resource:web-0", "{'RestartThreshold': <uint32 0>}");
  team->nodes[2].is_mute = TRUE;
  for (guint second = 0; second < 7; second++)
    {
      team_kill_service (team, 3);
      team_start_service (team, 3);
      if (second == 0)
        team_fail (team, 1, "web-0");
      team_run (team, 1000);
    }
  assert_runs_once ("n2");
}
END_TEST

START_TEST (many_resources_are_probed_once_on_each_node)
{
  begin ();
  for (guint i = 0; i < 150; i++)
    {
      g_autofree char *name = g_strdup_printf ("r%u", i);

      team_call (team, 1, "group:web", "CreateResource",
                 g_variant_new_parsed ("(%s, 'app', @a{sv} {}, @a{sv} {})", name), NULL);
    }
  team_run (team, 5000);
  ask ("group:web", "Online", 5000);
  ck_assert_int_eq (team_group (team, 1, "web")->state, CS_GROUP_ONLINE);
  ck_assert_uint_eq (count_orders (CS_ORDER_PROBE), 3 * 152);
}
END_TEST

START_TEST (a_silent_node_delays_the_first_start_and_is_heard_later)
{
  begin ();
  team->nodes[2].is_mute = TRUE;
  team_stray (team, 3, "web-0", CS_PROBE_RUNNING);
  ask ("group:web", "Online", 5000);
  ck_assert_int_eq (team_group (team, 2, "web")->state, CS_GROUP_PENDING);
  team_run (team, 70000);
  ck_assert_runs_on ("web-0", "");
  team->nodes[2].is_mute = FALSE;
  team_run (team, 2000);
  ck_assert_runs_on ("web-1", "n3");
  ck_assert_uint_eq (team->doubled, 0);
}
END_TEST

START_TEST (a_resource_that_never_ran_is_stopped_only_on_request)
{
  begin ();
  team_stray (team, 2, "web-0", CS_PROBE_RUNNING);
  ask ("resource:web-0", "Probe", 1000);
  ck_assert_int_eq (team_job (team)->state, CS_JOB_DONE);
  ck_assert (team_has_stray (team, 2, "web-0"));
  ck_assert (team_has_event (team, "stray-copy", "web-0"));
  ask ("group:web", "Offline", 1000);
  ck_assert (!team_has_stray (team, 2, "web-0"));
}
END_TEST

START_TEST (a_copy_of_an_offline_resource_is_stopped)
{
  begin ();
  ask ("group:web", "Online", 1000);
  ask ("group:web", "Offline", 1000);
  team_stray (team, 1, "web-0", CS_PROBE_RUNNING);
  ask ("resource:web-0", "Probe", 1000);
  assert_runs_once ("");
}
END_TEST

START_TEST (maintenance_protects_a_copy)
{
  begin ();
  ask ("group:web", "Online", 1000);
  ck_assert_fine (team_do (team, 1, "resource:web-1", "SetMaintenance", g_variant_new ("(b)", TRUE), NULL));
  team_stray (team, 2, "web-1", CS_PROBE_RUNNING);
  ask ("resource:web-1", "Probe", 1000);
  ck_assert (team_has_stray (team, 2, "web-1"));
  ck_assert_fine (team_do (team, 1, "resource:web-1", "SetMaintenance", g_variant_new ("(b)", FALSE), NULL));
  team_run (team, 1000);
  assert_runs_once ("n1");
}
END_TEST

START_TEST (a_copy_that_cannot_be_stopped_blocks_the_start)
{
  begin ();
  team_stray (team, 2, "web-0", CS_PROBE_PARTIAL);
  g_hash_table_add (team->nodes[1].stuck, g_strdup ("web-0"));
  ask ("group:web", "Online", 30000);
  ck_assert_runs_on ("web-0", "");
  ck_assert_int_eq (team_job (team)->state, CS_JOB_FAILED);
  ck_assert_int_eq (team_group (team, 3, "web")->state, CS_GROUP_BLOCKED);
  ck_assert_ptr_nonnull (strstr (team_group (team, 3, "web")->reason, "on node “n2” cannot be stopped"));
  g_hash_table_remove_all (team->nodes[1].stuck);
  team_run (team, 3000);
  assert_runs_once ("n1");
}
END_TEST

START_TEST (a_check_that_passes_everywhere_neither_adopts_nor_blocks)
{
  begin ();
  team_set ("resource:web-0", "{'OnStopFailure': <'fence'>}");
  for (guint i = 1; i <= 3; i++)
    team_stray (team, i, "web-0", CS_PROBE_PRESUMED);
  g_hash_table_add (team->nodes[1].stuck, g_strdup ("web-0"));
  ask ("group:web", "Online", 3000);
  assert_runs_once ("n1");
  ck_assert (!team_has_event (team, "fencing-wanted", "n2"));
  ck_assert_uint_eq (team->adoptions, 0);
}
END_TEST

START_TEST (shared_and_ignored_copies_are_left_alone)
{
  begin ();
  team_set ("resource:web-1", "{'OnStrayCopy': <'ignore'>}");
  team_stray (team, 2, "web-0", CS_PROBE_SHARED);
  team_stray (team, 2, "web-1", CS_PROBE_RUNNING);
  ask ("group:web", "Online", 1000);
  ck_assert_runs_on ("web-1", "n1");
  ck_assert_uint_eq (count_orders (CS_ORDER_OFFLINE), 0);
  ck_assert_refused (team_do (team, 1, "resource:web-1", "Probe", NULL, NULL), CLUSTER_ERROR_INVALID_STATE);
}
END_TEST

/* As with a stray address, which makes the start fail on every node. */
START_TEST (a_retry_finds_a_copy_that_is_in_the_way)
{
  begin ();
  ask ("group:web", "Online", 15000);
  team_stray (team, 2, "web-0", CS_PROBE_RUNNING);
  team_stray (team, 3, "web-0", CS_PROBE_RUNNING);
  team_set ("resource:web-0", "{'RestartAction': <'restart'>}");
  team_break (1, "web-0");
  team_fail (team, 1, "web-0");
  team_run (team, 4000);
  ck_assert (team_has_stray (team, 2, "web-0"));
  team_run (team, 5000);
  ck_assert (!team_has_stray (team, 2, "web-0") && !team_has_stray (team, 3, "web-0"));
}
END_TEST

START_TEST (a_known_copy_outlasts_the_service_of_its_node)
{
  begin ();
  team_stray (team, 2, "web-0", CS_PROBE_PARTIAL);
  g_hash_table_add (team->nodes[1].stuck, g_strdup ("web-0"));
  ask ("group:web", "Online", 10000);
  team_kill_service (team, 2);
  team_run (team, 2000);
  ck_assert_uint_eq (count_orders (CS_ORDER_ONLINE), 0);
  team_start_service (team, 2);
  team_run (team, 20000);
  ck_assert_uint_eq (count_orders (CS_ORDER_ONLINE), 0);
  g_hash_table_remove_all (team->nodes[1].stuck);
  team_run (team, 15000);
  assert_runs_once ("n1");
}
END_TEST

START_TEST (a_copy_on_an_unreachable_node_blocks_until_the_node_is_confirmed_down)
{
  begin ();
  team_stray (team, 2, "web-0", CS_PROBE_RUNNING);
  ask ("resource:web-0", "Probe", 1000);
  team_disconnect (team, 2);
  team_run (team, 10000);
  ask ("group:web", "Online", 30000);
  ck_assert_uint_eq (count_orders (CS_ORDER_ONLINE), 0);
  ck_assert_ptr_nonnull (strstr (team_group (team, 3, "web")->reason, "cluster node confirm-down n2"));
  team_power_off (team, 2);
  ck_assert_fine (team_do (team, 1, "node:n2", "ConfirmDown", NULL, TEAM_CONFIRM));
  team_run (team, 3000);
  assert_runs_once ("n1");
}
END_TEST

START_TEST (a_presumed_copy_is_not_stopped_while_the_owner_runs_the_resource)
{
  begin ();
  ask ("group:web", "Online", 1000);
  team_stray (team, 2, "web-0", CS_PROBE_RUNNING);
  team_stray (team, 2, "web-1", CS_PROBE_PRESUMED);
  ask ("resource:web-1", "Probe", 1000);
  ck_assert_int_eq (team_job (team)->state, CS_JOB_DONE);
  ck_assert (team_has_event (team, "stray-copy", "web-1"));
  ck_assert (!team_has_stray (team, 2, "web-0"));
  team_kill_service (team, 1);
  team_run (team, 1000);
  team_start_service (team, 1);
  team_run (team, 10000);
  ck_assert (team_has_stray (team, 2, "web-1"));
  ask ("group:web", "Offline", 1000);
  assert_runs_once ("");
}
END_TEST

START_TEST (a_presumed_copy_on_a_node_that_is_down_does_not_block)
{
  begin ();
  ask ("group:web", "Online", 1000);
  team_stray (team, 2, "web-1", CS_PROBE_PRESUMED);
  ask ("resource:web-1", "Probe", 1000);
  team_power_off (team, 2);
  team_run (team, 10000);
  team_fail (team, 1, "web-1");
  team_run (team, 5000);
  ck_assert_runs_on ("web-1", "n1");
}
END_TEST

START_TEST (an_alternative_provider_stops_under_a_copy_that_is_adopted)
{
  begin ();
  ck_assert_fine (team_do (team, 1, "group:web", "CreateResource",
                           g_variant_new_parsed ("('ip', 'app', @a{sv} {}, @a{sv} {})"), NULL));
  ck_assert_fine (
    team_do (team, 1, "resource:web-1", "SetDependencyExpression", g_variant_new ("(s)", "web-0 or ip"), NULL));
  team_stray (team, 1, "web-0", CS_PROBE_RUNNING);
  team_stray (team, 1, "web-1", CS_PROBE_RUNNING);
  team_stray (team, 1, "ip", CS_PROBE_PARTIAL);
  ask ("group:web", "Online", 3000);
  assert_runs_once ("n1");
  ck_assert_runs_on ("ip", "n1");
  ck_assert_uint_eq (team->adoptions, 2);
}
END_TEST

int
main (void)
{
  const TTest *const tests[] = {
    a_single_copy_is_adopted_where_it_runs,
    the_old_owner_starts_nothing_during_an_adoption,
    a_plan_shows_what_happens_to_known_copies,
    two_copies_are_both_stopped_before_the_start,
    a_copy_without_its_provider_is_restarted,
    a_copy_on_a_paused_node_is_stopped,
    dependents_stop_first,
    a_node_that_boots_stops_its_copy,
    a_rebooted_owner_stops_its_copy_before_the_group_starts,
    a_request_reports_every_node,
    a_failover_neither_probes_nor_waits,
    a_retry_finds_a_copy_that_is_in_the_way,
    a_node_that_keeps_joining_does_not_block_a_failover,
    many_resources_are_probed_once_on_each_node,
    a_silent_node_delays_the_first_start_and_is_heard_later,
    a_resource_that_never_ran_is_stopped_only_on_request,
    a_copy_of_an_offline_resource_is_stopped,
    maintenance_protects_a_copy,
    a_copy_that_cannot_be_stopped_blocks_the_start,
    a_check_that_passes_everywhere_neither_adopts_nor_blocks,
    shared_and_ignored_copies_are_left_alone,
    a_known_copy_outlasts_the_service_of_its_node,
    a_copy_on_an_unreachable_node_blocks_until_the_node_is_confirmed_down,
    a_presumed_copy_is_not_stopped_while_the_owner_runs_the_resource,
    a_presumed_copy_on_a_node_that_is_down_does_not_block,
    an_alternative_provider_stops_under_a_copy_that_is_adopted,
  };

  return team_check_run ("engine-probe", tests, G_N_ELEMENTS (tests));
}
