/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-phase.h"
#include "team-links.h"

/* Dependencies between groups on any node: the order of starts and stops, failures, and what callers are told. */

#define PLAN "{'plan': <true>}"

/* "app" on n3 depends on "db" on n2. Both are offline. */
static void
begin (const char *options)
{
  team_begin (3);
  team->online_ms = team->offline_ms = 300;
  team_place ("db", 2, "n2");
  team_place ("app", 1, "n3");
  ck_assert_fine (team_depend ("app", "db", options));
  team_run (team, 200);
}

static void
begin_online (const char *options)
{
  begin (options);
  ck_assert_fine (team_ask ("db", "Online"));
  ck_assert_fine (team_ask ("app", "Online"));
  team_run_ordered (3000, "app-0", "db-1");
  ck_assert_runs_on ("app-0", "n3");
}

START_TEST (online_starts_the_provider_first)
{
  begin (NULL);
  ck_assert_fine (team_ask ("app", "Online"));
  team_run_ordered (200, "app-0", "db-1");
  ck_assert_group ("app", "pending");
  team_run_ordered (3000, "app-0", "db-1");
  ck_assert_runs_on ("app-0", "n3");
  ck_assert_int_eq (team_job (team)->state, CS_JOB_DONE);
}
END_TEST

START_TEST (offline_stops_the_dependent_first_and_it_returns)
{
  begin_online (NULL);
  ck_assert_fine (team_ask ("db", "Offline"));
  team_run_ordered (3000, "app-0", "db-1");
  ck_assert_int_eq (team_job (team)->state, CS_JOB_DONE);
  ck_assert_runs_on ("db-0", "");
  ck_assert_group ("app", "blocked");
  ck_assert_contains (team_group (team, 1, "app")->reason,
                      "depends on group “db”, which is offline; run: cluster group online db");
  ck_assert (team_has_event (team, "dependent-stopping", "app"));
  ck_assert_fine (team_ask ("db", "Online"));
  team_run_ordered (3000, "app-0", "db-1");
  ck_assert_runs_on ("app-0", "n3");
}
END_TEST

START_TEST (a_chain_starts_and_stops_in_order)
{
  begin (NULL);
  team_place ("web", 1, "n1");
  ck_assert_fine (team_depend ("web", "app", NULL));
  ck_assert_fine (team_ask ("web", "Online"));
  team_run_ordered (3000, "web-0", "app-0");
  ck_assert_int_eq (team_job (team)->state, CS_JOB_DONE);
  ck_assert_fine (team_move ("db", "n1"));
  team_run_ordered (6000, "web-0", "app-0");
  ck_assert_runs_on ("db-1", "n1");
  ck_assert_runs_on ("web-0", "n1");
}
END_TEST

START_TEST (a_short_failure_restarts_the_dependent)
{
  guint starts;

  begin_online (NULL);
  team->online_ms = 1;
  team->nodes[2].stall_until_us = team->now.steady_us + G_USEC_PER_SEC;
  starts = team_count_starts ();
  team_fail (team, 2, "db-1");
  team_run (team, 3000);
  ck_assert_uint_eq (team_count_starts (), starts + 2);
  ck_assert_runs_on ("app-0", "n3");
}
END_TEST

START_TEST (a_provider_that_cannot_start_fails_the_job)
{
  begin (NULL);
  for (guint i = 1; i <= 3; i++)
    team_break (i, "db-0");
  ck_assert_fine (team_ask ("app", "Online"));
  team_run_ordered (20000, "app-0", "db-1");
  ck_assert_int_eq (team_job (team)->state, CS_JOB_FAILED);
  ck_assert_contains (team_job (team)->message, "depends on group “db”, which is not available");
  for (guint i = 0; i < 3; i++)
    g_hash_table_remove_all (team->nodes[i].broken);
  ck_assert_fine (team_ask ("app", "Online"));
  team_run_ordered (5000, "app-0", "db-1");
  ck_assert_int_eq (team_job (team)->state, CS_JOB_DONE);
}
END_TEST

START_TEST (the_loss_of_the_providers_node_restarts_the_dependent)
{
  begin_online (NULL);
  team_lose_node (2);
  team_run (team, 500);
  ck_assert_runs_on ("app-0", "");
  team_run_ordered (3000, "app-0", "db-1");
  ck_assert_runs_on ("app-0", "n3");
}
END_TEST

START_TEST (a_provider_does_not_wait_for_a_lost_node)
{
  begin_online (NULL);
  team_power_off (team, 3);
  ck_assert_fine (team_ask ("db", "Offline"));
  team_run (team, 3000);
  ck_assert_int_eq (team_job (team)->state, CS_JOB_DONE);
}
END_TEST

START_TEST (the_end_of_the_lease_waits_for_no_dependent)
{
  begin_online (NULL);
  team_disconnect (team, 2);
  team_run (team, TEAM_LEASE_MS + 100);
  ck_assert_runs_on ("db-0", "");
}
END_TEST

START_TEST (a_record_from_before_a_loss_of_quorum_starts_nothing)
{
  begin_online (NULL);
  team_disconnect (team, 2);
  team_disconnect (team, 3);
  team_run (team, TEAM_LEASE_MS + 1000);
  ck_assert_runs_on ("app-0", "");
  team_reconnect (team, 2);
  team_reconnect (team, 3);
  team_run_ordered (5000, "app-0", "db-1");
  ck_assert_runs_on ("app-0", "n3");
}
END_TEST

START_TEST (nothing_restarts_without_a_reason)
{
  guint starts, entries;

  begin_online (NULL);
  starts = team_count_starts ();
  for (guint i = 2; i <= 3; i++)
    {
      team_kill_service (team, i);
      team_run (team, 500);
      team_start_service (team, i);
      team_run (team, 3000);
    }
  ck_assert_fine (team_undepend ("app", "db"));
  team_run (team, 500);
  ck_assert_int_eq (cs_phase_read (team->nodes[0].engine, team_group (team, 1, "db")).kind, CS_PHASE_UNKNOWN);
  ck_assert_fine (team_depend ("app", "db", NULL));
  ck_assert_fine (team_do (team, 1, "group:db", "CreateResource",
                           g_variant_new_parsed ("('extra', 'app', @a{sv} {}, @a{sv} {})"), NULL));
  ck_assert_fine (team_do (team, 1, "resource:extra", "Online", NULL, NULL));
  team_run (team, 1000);
  ck_assert_fine (team_do (team, 1, "resource:extra", "Offline", NULL, NULL));
  team_run (team, 3000);
  ck_assert_uint_eq (team_count_starts (), starts + 1);
  entries = team->log->len;
  team_run (team, 60000);
  ck_assert_uint_eq (team->log->len, entries);
}
END_TEST

START_TEST (a_failure_in_maintenance_leaves_the_dependent_running)
{
  begin_online (NULL);
  ck_assert_fine (team_do (team, 1, "resource:db-1", "SetMaintenance", g_variant_new ("(b)", TRUE), NULL));
  team_run (team, 100);
  team_fail (team, 2, "db-1");
  team_run (team, 3000);
  ck_assert_runs_on ("db-1", "");
  ck_assert_runs_on ("app-0", "n3");
}
END_TEST

static void
set_maintenance (const char *group, gboolean is_on)
{
  ck_assert_fine (team_do (team, 1, group, "SetMaintenance", g_variant_new ("(b)", is_on), NULL));
  team_run (team, 200);
}

START_TEST (maintenance_mode_of_the_provider_leaves_the_dependent_running)
{
  begin_online (NULL);
  set_maintenance ("group:db", TRUE);
  team_fail (team, 2, "db-1");
  ck_assert_fine (team_ask ("db", "Offline"));
  team_run (team, 3000);
  ck_assert_runs_on ("app-0", "n3");
  set_maintenance ("group:db", FALSE);
  team_run_ordered (3000, "app-0", "db-0");
  ck_assert_runs_on ("db-0", "");
}
END_TEST

START_TEST (a_dependent_in_maintenance_mode_is_not_awaited)
{
  begin_online (NULL);
  set_maintenance ("group:app", TRUE);
  ck_assert_fine (team_ask ("db", "Offline"));
  team_run (team, 3000);
  ck_assert_int_eq (team_job (team)->state, CS_JOB_DONE);
  ck_assert_runs_on ("app-0", "n3");
  set_maintenance ("group:app", FALSE);
  team_run (team, 3000);
  ck_assert_runs_on ("app-0", "");
}
END_TEST

START_TEST (an_optional_dependency_only_orders)
{
  guint starts;

  begin_online (OPTIONAL);
  starts = team_count_starts ();
  team_fail (team, 2, "db-1");
  team_run (team, 2000);
  ck_assert_fine (team_ask ("db", "Offline"));
  team_run (team, 2000);
  ck_assert_runs_on ("db-0", "");
  ck_assert_runs_on ("app-0", "n3");
  ck_assert_uint_eq (team_count_starts (), starts + 1);
  ck_assert_fine (team_ask ("app", "Offline"));
  team_run (team, 1000);
  ck_assert_fine (team_ask ("app", "Online"));
  team_run (team, 1000);
  ck_assert_runs_on ("app-0", "n3");
  ck_assert_runs_on ("db-0", "");
}
END_TEST

START_TEST (a_start_only_provider_is_needed_only_to_start)
{
  begin_online ("{'start-only': <true>}");
  ck_assert_done (team_finish (1, "group:db", "Offline", NULL));
  team_fail (team, 3, "app-0");
  team_run (team, 2000);
  ck_assert_runs_on ("app-0", "n3");
  ck_assert_int_eq (team_finish (1, "group:app", "Move", team_path (team, "n1"))->state, CS_JOB_FAILED);
  ck_assert_runs_on ("app-0", "");
  ck_assert_fine (team_ask ("db", "Online"));
  team_run_ordered (3000, "app-0", "db-1");
  ck_assert_runs_on ("app-0", "n1");
}
END_TEST

START_TEST (a_broken_optional_provider_is_not_awaited)
{
  begin (OPTIONAL);
  for (guint i = 1; i <= 3; i++)
    team_break (i, "db-0");
  ck_assert_fine (team_ask ("db", "Online"));
  ck_assert_fine (team_ask ("app", "Online"));
  team_run (team, 20000);
  ck_assert_int_eq (team_job (team)->state, CS_JOB_DONE);
}
END_TEST

START_TEST (a_cluster_shutdown_keeps_the_order)
{
  static const char *const kinds[] = { NULL, OPTIONAL };

  for (guint i = 0; i < G_N_ELEMENTS (kinds); i++)
    {
      begin_online (kinds[i]);
      ck_assert_fine (team_do (team, 1, "cluster", "Shutdown", NULL, TEAM_CONFIRM));
      team_run_ordered (500, "app-0", "db-1");
      team_run (team, 20000);
      for (guint j = 0; j < 3; j++)
        ck_assert (team->nodes[j].has_exited);
    }
}
END_TEST

START_TEST (bad_requests_are_refused)
{
  begin (NULL);
  team_make (team, "web", 1);
  ck_assert_fine (team_depend ("web", "app", OPTIONAL));
  ck_assert_refused (team_depend ("db", "web", NULL), CLUSTER_ERROR_DEPENDENCY_CYCLE);
  ck_assert_contains (team_last_error (team), "“db” → “web” → “app” → “db”");
  ck_assert_refused (team_depend ("db", "db", NULL), CLUSTER_ERROR_DEPENDENCY_CYCLE);
  ck_assert_refused (team_depend ("app", "db", NULL), CLUSTER_ERROR_EXISTS);
  ck_assert_refused (team_depend ("app", "db", "{'primary': <true>}"), CLUSTER_ERROR_INVALID_ARGUMENT);
  ck_assert_refused (team_undepend ("db", "app"), CLUSTER_ERROR_DEPENDENCY_MISSING);
  ck_assert_refused (team_do (team, 1, "group:db", "Delete", NULL, "{'destroy': <true>}"), CLUSTER_ERROR_NOT_EMPTY);
  ck_assert_contains (team_last_error (team), "cluster group undepend app db");
  ck_assert_fine (team_ask ("web", "Online"));
  team_run (team, 1000);
  ck_assert_refused (team_depend ("web", "app", NULL), CLUSTER_ERROR_INVALID_STATE);
}
END_TEST

START_TEST (plans_include_the_other_groups)
{
  g_autofree char *online = NULL, *move = NULL, *offline = NULL;

  begin (NULL);
  ck_assert_fine (team_do (team, 1, "group:app", "Online", NULL, PLAN));
  online = team_describe_steps ();
  ck_assert_str_eq (online, "online db-0 n2, online db-1 n2, online app-0 n3");
  ck_assert_fine (team_ask ("app", "Online"));
  team_run (team, 3000);
  ck_assert_fine (team_do (team, 1, "group:db", "Move", team_path (team, "n1"), PLAN));
  move = team_describe_steps ();
  ck_assert_str_eq (
    move, "offline app-0 n3, offline db-1 n2, offline db-0 n2, online db-0 n1, online db-1 n1, online app-0 n3");
  ck_assert_fine (team_do (team, 1, "group:db", "Offline", NULL, PLAN));
  offline = team_describe_steps ();
  ck_assert_str_eq (offline, "offline app-0 n3, offline db-1 n2, offline db-0 n2");
}
END_TEST

int
main (void)
{
  const TTest *const tests[] = {
    online_starts_the_provider_first,
    offline_stops_the_dependent_first_and_it_returns,
    a_chain_starts_and_stops_in_order,
    a_short_failure_restarts_the_dependent,
    a_provider_that_cannot_start_fails_the_job,
    the_loss_of_the_providers_node_restarts_the_dependent,
    a_provider_does_not_wait_for_a_lost_node,
    the_end_of_the_lease_waits_for_no_dependent,
    a_record_from_before_a_loss_of_quorum_starts_nothing,
    nothing_restarts_without_a_reason,
    a_failure_in_maintenance_leaves_the_dependent_running,
    maintenance_mode_of_the_provider_leaves_the_dependent_running,
    a_dependent_in_maintenance_mode_is_not_awaited,
    an_optional_dependency_only_orders,
    a_start_only_provider_is_needed_only_to_start,
    a_broken_optional_provider_is_not_awaited,
    a_cluster_shutdown_keeps_the_order,
    bad_requests_are_refused,
    plans_include_the_other_groups,
  };

  return team_check_run ("depend", tests, G_N_ELEMENTS (tests));
}
