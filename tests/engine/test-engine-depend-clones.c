/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "team-problems.h"

/* Dependencies on clones and their primaries, and dependencies of clones. */

#define ON_PRIMARY "{'same-node': <true>, 'primary': <true>}"

/* "app" depends on the clone "db", whose primary is n2. */
static void
begin (const char *options)
{
  team_database ();
  team_make (team, "app", 1);
  ck_assert_fine (team_depend ("app", "db", options));
  ck_assert_done (team_finish (1, "group:app", "Online", NULL));
  team_run (team, 500);
}

static gboolean
is_down (const char *resource)
{
  for (guint i = 0; i < team->n_nodes; i++)
    {
      TeamMonitor *monitor =
        g_hash_table_lookup (team->nodes[i].monitors, team_resource (team, team->leader, resource)->id);

      if (monitor != NULL && monitor->state != MONITOR_DOWN)
        return FALSE;
    }
  return TRUE;
}

/* Runs for @ms. After every step, "app" must be down unless the address of the primary is up. */
static void
run_after_primary (guint ms)
{
  gint64 until_us = team->now.steady_us + (gint64) ms * 1000;

  while (team_step (team, until_us))
    if (!is_down ("app-0") && *team_runs_on (team, "db-ip") == '\0')
      ck_abort_msg ("app runs without a primary after:\n%.1500s", team->steps->str);
}

static char *
what_if_down (const char *node)
{
  ck_assert_fine (team_do (team, 1, "quorum", "WhatIfDown", g_variant_new_parsed ("([%o],)", node), NULL));
  return g_variant_print (team->result, FALSE);
}

START_TEST (a_follower_stops_before_the_demotion_and_moves_with_the_primary)
{
  begin ("{'same-node': <true>, 'primary': <true>, 'follow-only': <true>}");
  ck_assert_runs_on ("app-0", "n2");
  ck_assert_refused (team_move ("app", "n3"), CLUSTER_ERROR_NOT_POSSIBLE_OWNER);
  ck_assert_contains (team_last_error (team), "needs the primary of “db” on the same node");
  ck_assert_fine (team_do (team, 1, "group:db", "Promote", team_path (team, "n1"), NULL));
  run_after_primary (2000);
  ck_assert_done (team_job (team));
  ck_assert_primaries ("db-0", "n1");
  ck_assert_runs_on ("app-0", "n1");
}
END_TEST

START_TEST (a_follower_fails_over_straight_to_the_new_primary)
{
  g_autofree char *outlook = NULL;

  begin (ON_PRIMARY);
  ck_assert_fine (team_do (team, 1, "cluster", "CreateFenceDevice",
                           g_variant_new_parsed ("('switch', 'fence_apc', @a{sv} {})"), NULL));
  ck_assert_fine (team_do (team, 1, "node:n2", "SetFenceLevels", g_variant_new_parsed ("([['switch']],)"), NULL));
  team_run (team, 100);
  outlook = what_if_down ("/org/cluster/node/2");
  ck_assert_contains (outlook, "“app” fails over to “n3”");
  team_power_off (team, 2);
  run_after_primary (10000);
  ck_assert_primaries ("db-0", "n3");
  ck_assert_runs_on ("app-0", "n3");
  ck_assert (!team_has_event (team, "group-blocked", "app"));
}
END_TEST

START_TEST (a_drain_takes_the_follower_along)
{
  begin (ON_PRIMARY);
  ck_assert_fine (team_do (team, 1, "node:n2", "Pause", NULL, "{'drain': <true>}"));
  run_after_primary (3000);
  ck_assert_done (team_job (team));
  ck_assert_runs_on ("app-0", "n3");
}
END_TEST

START_TEST (a_dependent_on_another_node_restarts_around_a_switchover)
{
  g_autofree char *outlook = NULL, *steps = NULL;
  guint starts;

  begin ("{'primary': <true>}");
  team_add_fencing ();
  outlook = what_if_down ("/org/cluster/node/2");
  ck_assert_contains (outlook, "“app” stops until “db” is available again.");
  ck_assert_fine (team_do (team, 1, "group:db", "Promote", team_path (team, "n3"), "{'plan': <true>}"));
  steps = team_describe_steps ();
  ck_assert_msg (g_str_has_prefix (steps, "offline app-0 n1, ") && g_str_has_suffix (steps, ", online app-0 n1"), "%s",
                 steps);
  starts = team->nodes[0].orders[CS_ORDER_ONLINE];
  ck_assert_fine (team_do (team, 1, "group:db", "Promote", team_path (team, "n3"), NULL));
  run_after_primary (2000);
  ck_assert_runs_on ("app-0", "n1");
  ck_assert_uint_eq (team->nodes[0].orders[CS_ORDER_ONLINE], starts + 1);
}
END_TEST

START_TEST (service_restarts_disturb_no_follower)
{
  guint starts;

  begin (ON_PRIMARY);
  starts = team_count_starts ();
  for (guint i = 1; i <= 3; i++)
    {
      team_kill_service (team, i);
      team_run (team, 500);
      team_start_service (team, i);
      team_run (team, 5000);
    }
  ck_assert_uint_eq (team_count_starts (), starts);
  ck_assert_runs_on ("app-0", "n2");
}
END_TEST

START_TEST (online_waits_for_a_late_election_and_fails_without_one)
{
  CsJob *job;

  team_clones_begin (3);
  team_clone ("db", 0, 1);
  team_make (team, "app", 1);
  ck_assert_fine (team_depend ("app", "db", ON_PRIMARY));
  job = team_finish (1, "group:app", "Online", NULL);
  ck_assert_int_eq (job->state, CS_JOB_FAILED);
  ck_assert_contains (job->message, "depends on the primary of group “db”");
  ck_assert_done (team_finish (1, "group:db", "Offline", NULL));
  ck_assert_fine (team_ask ("app", "Online"));
  job = team_job (team);
  team_run (team, 20000);
  team_score ("n3", "db-0", "1");
  run_after_primary (3000);
  ck_assert_done (job);
  ck_assert_runs_on ("app-0", "n3");
}
END_TEST

START_TEST (online_waits_for_an_attribute_while_the_provider_forms)
{
  CsJob *job;

  team_clones_begin (3);
  team_clone ("db", 0, 1);
  team_make (team, "app", 1);
  team_set ("group:app", "{'PlacementRules': <['require role = replica']>}");
  ck_assert_fine (team_depend ("app", "db", "{'same-node': <true>}"));
  ck_assert_int_eq (team_finish (1, "group:app", "Online", NULL)->state, CS_JOB_FAILED);
  ck_assert_done (team_finish (1, "group:db", "Offline", NULL));
  ck_assert_fine (team_ask ("app", "Online"));
  job = team_job (team);
  team_run (team, 20000);
  team_score ("n2", "db-0", "1");
  team_run (team, 3000);
  ck_assert_primaries ("db-0", "n2");
  ck_assert_fine (team_do (team, 1, "cluster", "SetAttribute", g_variant_new ("(sss)", "n3", "role", "replica"), NULL));
  team_run (team, 3000);
  ck_assert_done (job);
  ck_assert_runs_on ("app-0", "n3");
}
END_TEST

START_TEST (any_instance_satisfies_a_dependency_on_the_clone)
{
  guint starts;

  begin (NULL);
  starts = team->nodes[0].orders[CS_ORDER_ONLINE];
  team_lose_node (3);
  team_power_on (team, 3);
  team_run (team, 5000);
  ck_assert_done (team_finish (1, "resource:db-0", "Restart", NULL));
  team_run (team, 1000);
  ck_assert_runs_on ("app-0", "n1");
  ck_assert_uint_le (team->nodes[0].orders[CS_ORDER_ONLINE], starts + 2); /* its instance, and perhaps the address */
  ck_assert (!team_has_event (team, "dependent-stopping", "app"));
  ck_assert_done (team_finish (1, "group:db", "Offline", NULL));
  ck_assert (is_down ("app-0"));
}
END_TEST

START_TEST (a_group_leaves_a_node_whose_instance_has_failed)
{
  team_clones_begin (3);
  team_clone ("fs", 0, 0);
  team_make (team, "app", 1);
  team_break (1, "fs-0");
  ck_assert_fine (team_depend ("app", "fs", SAME_NODE));
  team_prefer ("app", "/org/cluster/node/1", "/org/cluster/node/3");
  ck_assert_done (team_finish (1, "group:app", "Online", NULL));
  ck_assert_runs_on ("app-0", "n3");
}
END_TEST

START_TEST (two_clones_are_ordered_instance_by_instance)
{
  team_clones_begin (3);
  team_clone ("lock", 0, 0);
  team_clone ("fs", 0, 0);
  team_break (3, "lock-0");
  ck_assert_fine (team_depend ("fs", "lock", SAME_NODE));
  ck_assert_fine (team_ask ("fs", "Online"));
  team_run (team, 4000);
  ck_assert_instances ("fs-0", "n1 n2");
  ck_assert_int_eq (team_job (team)->state, CS_JOB_FAILED);
  g_hash_table_remove_all (team->nodes[2].broken);
  team_run (team, 20000);
  ck_assert_instances ("fs-0", "n1 n2 n3");
  ck_assert_fine (team_do (team, 1, "node:n2", "Pause", NULL, "{'drain': <true>}"));
  team_run (team, 2000);
  ck_assert_done (team_job (team));
  ck_assert_instances ("fs-0", "n1 n3");
  ck_assert_done (team_finish (1, "group:lock", "Offline", NULL));
  ck_assert_instances ("fs-0", "");
}
END_TEST

START_TEST (instances_go_where_their_provider_is)
{
  team_clones_begin (3);
  team_clone ("fs", 1, 0);
  team_clone ("lock", 0, 0);
  team_allow_only ("lock-0", "n3", NULL);
  ck_assert_fine (team_depend ("fs", "lock", SAME_NODE));
  team_run (team, 500);
  ck_assert_done (team_finish (1, "group:fs", "Online", NULL));
  ck_assert_instances ("fs-0", "n3");
}
END_TEST

START_TEST (a_clone_is_demoted_and_stopped_before_its_provider)
{
  team_database ();
  team_online ("san", 1);
  ck_assert_fine (team_depend ("db", "san", NULL));
  team_run (team, 1000);
  ck_assert_str_eq (team->steps->str, "");
  ck_assert_done (team_finish (1, "group:san", "Offline", NULL));
  ck_assert_steps ("n2 demote", "n2 stop");
  ck_assert_instances ("db-0", "");
  ck_assert_done (team_finish (1, "group:san", "Online", NULL));
  team_run (team, 3000);
  ck_assert_instances ("db-0", "n1 n2 n3");
  ck_assert_primaries ("db-0", "n2");
}
END_TEST

START_TEST (for_primary_binds_only_the_primary)
{
  team_database ();
  team_online ("vip", 1);
  ck_assert_refused (team_depend ("vip", "db", "{'for-primary': <true>}"), CLUSTER_ERROR_INVALID_ARGUMENT);
  ck_assert_fine (team_depend ("db", "vip", "{'same-node': <true>, 'for-primary': <true>}"));
  team_run (team, 2000);
  ck_assert_primaries ("db-0", "n1");
  ck_assert_done (team_finish (1, "group:vip", "Move", team_path (team, "n3")));
  team_run (team, 2000);
  ck_assert_primaries ("db-0", "n3");
  ck_assert_done (team_finish (1, "group:vip", "Offline", NULL));
  ck_assert_primaries ("db-0", "");
  ck_assert_instances ("db-0", "n1 n2 n3");
  ck_assert_ptr_null (strstr (team->steps->str, "stop"));
}
END_TEST

START_TEST (anti_affinity_keeps_only_the_primaries_apart)
{
  team_database ();
  team_clone ("log", 0, 1);
  team_score ("n2", "log-0", "100");
  team_score ("n1", "log-0", "10");
  team_set ("group:db", "{'AntiAffinity': <['x']>}");
  team_set ("group:log", "{'AntiAffinity': <['x']>, 'EnforceAntiAffinity': <true>}");
  ck_assert_done (team_finish (1, "group:log", "Online", NULL));
  ck_assert_instances ("log-0", "n1 n2 n3");
  ck_assert_primaries ("log-0", "n1");
  ck_assert_primaries ("db-0", "n2");
}
END_TEST

START_TEST (a_clone_keeps_the_primaries_that_a_group_needs)
{
  team_clones_begin (3);
  team_clone ("fs", 0, 0);
  team_make (team, "app", 1);
  team_set ("group:fs", "{'PrimaryCount': <@u 1>}");
  ck_assert_fine (team_depend ("app", "fs", ON_PRIMARY));
  ck_assert_refused (
    team_do (team, 1, "group:fs", "ResetProperties", g_variant_new_parsed ("(['PrimaryCount'],)"), NULL),
    CLUSTER_ERROR_INVALID_ARGUMENT);
  ck_assert_contains (team_last_error (team), "“app” cannot depend on the primary");
}
END_TEST

START_TEST (what_if_names_a_sick_instance_on_the_new_node)
{
  g_autofree char *healthy = NULL, *sick = NULL;

  team_clones_begin (3);
  team->has_checks = TRUE;
  team_add_fencing ();
  team_clone ("proxy", 0, 0);
  ck_assert_fine (team_ask ("proxy", "Online"));
  team_online ("vip", 1);
  ck_assert_fine (team_depend ("vip", "proxy", "{'same-node': <true>}"));
  team_run (team, 60000);
  healthy = what_if_down ("/org/cluster/node/1");
  ck_assert_contains (healthy, "“vip” fails over to");
  ck_assert_ptr_null (strstr (healthy, "health check"));

  for (guint i = 1; i < 3; i++)
    g_hash_table_add (team->nodes[i].sick, g_strdup ("proxy-0"));
  team_run (team, 120000);
  sick = what_if_down ("/org/cluster/node/1");
  ck_assert_contains (sick, "“proxy” does not pass its health check on node “n");
}
END_TEST

int
main (void)
{
  const TTest *const tests[] = {
    a_follower_stops_before_the_demotion_and_moves_with_the_primary,
    a_follower_fails_over_straight_to_the_new_primary,
    a_drain_takes_the_follower_along,
    a_dependent_on_another_node_restarts_around_a_switchover,
    service_restarts_disturb_no_follower,
    online_waits_for_a_late_election_and_fails_without_one,
    online_waits_for_an_attribute_while_the_provider_forms,
    any_instance_satisfies_a_dependency_on_the_clone,
    a_group_leaves_a_node_whose_instance_has_failed,
    two_clones_are_ordered_instance_by_instance,
    instances_go_where_their_provider_is,
    a_clone_is_demoted_and_stopped_before_its_provider,
    for_primary_binds_only_the_primary,
    anti_affinity_keeps_only_the_primaries_apart,
    a_clone_keeps_the_primaries_that_a_group_needs,
    what_if_names_a_sick_instance_on_the_new_node,
  };

  return team_check_run ("depend-clones", tests, G_N_ELEMENTS (tests));
}
