/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <string.h>

#include "cs-engine-state.h"
#include "cs-migration-record.h"
#include "cs-probe-triggers.h"
#include "cs-probe-wait.h"
#include "cs-problem-watch.h"
#include "cs-run.h"
#include "team-check.h"

/* The jobs, plans and refusals of live migration. The scenarios cover its decisions. */

static void
add_resource (const char *name, const char *type)
{
  ck_assert_fine (team_do (team, 1, "group:vm", "CreateResource",
                           g_variant_new_parsed ("(%s, %s, @a{sv} {}, @a{sv} {})", name, type), NULL));
  ck_assert_fine (team_do (team, 1, "group:vm", "Online", NULL, NULL));
  team_run (team, 1000);
}

static void
expect_unharmed (const char *node)
{
  team_run (team, 3000);
  ck_assert_owner ("vm", node);
  ck_assert_runs_on ("guest", node);
  ck_assert_uint_eq (team->guest_boots, 1);
  ck_assert (!cs_migration_is_active (team_group (team, 3, "vm")));
}

static void
expect_failure (const char *text)
{
  expect_unharmed ("n1");
  ck_assert_int_eq (team_job (team)->state, CS_JOB_FAILED);
  ck_assert_msg (strstr (team_job (team)->message, text) != NULL, "%s", team_job (team)->message);
}

static void
begin (void)
{
  g_clear_pointer (&team, team_free);
  team = team_new (3);
  team->has_guests = TRUE;
  team_start_all (team);
  team_make (team, "vm", 0);
  add_resource ("guest", "guest");
  team_set ("resource:guest", "{'PendingTimeoutMs': <uint32 5000>}");
  expect_unharmed ("n1");
}

static int
move (const char *options)
{
  return team_do (team, 3, "group:vm", "Move", team_path (team, "n2"), options);
}

static CsJob *
begin_endless_move (void)
{
  begin ();
  team->nodes[0].transfer_fault = TRANSFER_IS_ENDLESS;
  ck_assert_fine (move (NULL));
  team_run (team, 1000);
  return team_job (team);
}

static gboolean
result_has (const char *text)
{
  g_autofree char *result = g_variant_print (team->result, FALSE);

  return strstr (result, text) != NULL;
}

START_TEST (a_long_transfer_shows_progress_elsewhere_and_can_be_canceled)
{
  CsJob *job = begin_endless_move ();
  g_autofree char *object = g_strconcat ("job:", job->id, NULL);
  gint64 deadline_us = job->deadline_us;

  ck_assert_str_eq (job->phase, "migrating live to node “n2”");
  ck_assert (job->progress > 0 && job->progress < 1);
  team_run (team, (guint) ((deadline_us - team->now.wall_us) / 1000) + 1000);
  ck_assert_int_eq (job->state, CS_JOB_RUNNING);
  ck_assert_int_gt (job->deadline_us, deadline_us);
  ck_assert_fine (team_do (team, 3, object, "Cancel", NULL, NULL));
  expect_unharmed ("n1");
  ck_assert_fine (team_do (team, 3, "group:vm", "Explain", NULL, NULL));
  ck_assert (result_has ("the migration was canceled"));
}
END_TEST

START_TEST (jobs_report_why_a_guest_stayed)
{
  begin ();
  team->nodes[0].transfer_fault = TRANSFER_BREAKS;
  ck_assert_fine (move (NULL));
  expect_failure ("cluster move vm n2 --cold");
  ck_assert_fine (team_do (team, 3, "node:n1", "Pause", NULL, "{'drain': <true>}"));
  expect_failure ("the transfer failed");
  ck_assert_fine (team_do (team, 3, "node:n1", "Stop", NULL, NULL));
  expect_failure ("the transfer failed");
  team->nodes[0].transfer_fault = TRANSFER_WORKS;
  ck_assert_fine (team_do (team, 3, "node:n1", "Stop", NULL, NULL));
  expect_unharmed ("n2");
  ck_assert_int_eq (team_job (team)->state, CS_JOB_DONE);
}
END_TEST

START_TEST (a_move_succeeds_if_only_the_monitor_dies_after_the_arrival)
{
  g_autoptr (CsReport) lost = NULL;
  CsResource *guest;
  CsEngine *target;

  begin ();
  guest = team_group (team, 2, "vm")->resources->pdata[0];
  target = team->nodes[1].engine;
  ck_assert_fine (move (NULL));
  for (guint ms = 0; ms < 3000 && cs_migration_read (guest->group).state != CS_MIGRATION_RELEASING; ms++)
    team_run (team, 1);
  ck_assert_int_eq (team_job (team)->state, CS_JOB_RUNNING);
  lost = cs_report_new (CS_REPORT_LOST, guest->id, cs_engine_resource_run (guest)->run);
  ((TeamMonitor *) g_hash_table_lookup (team->nodes[1].monitors, guest->id))->state = MONITOR_LOST;
  cs_engine_report (target, lost, &target->now);
  team_flush (&team->nodes[1]);
  expect_unharmed ("n2");
  ck_assert (team_has_event (team, "resource-failed", "guest"));
  ck_assert_int_eq (team_job (team)->state, CS_JOB_DONE);
}
END_TEST

/* A new probe clears the resource that a group waits for, until the engine's next turn. */
START_TEST (problems_can_be_listed_while_a_probe_is_renewed)
{
  CsGroup *group;

  team = team_new (3);
  team->has_probes = TRUE;
  team_start_all (team);
  team_online ("web", 1);
  group = team_group (team, 1, "web");
  ck_assert_fine (team_do (team, 1, "cluster", "SetMaintenance", g_variant_new ("(b)", TRUE), NULL));
  team->nodes[1].is_mute = TRUE;
  ck_assert_fine (team_do (team, 1, "cluster", "SetMaintenance", g_variant_new ("(b)", FALSE), NULL));
  team_run (team, 30000);
  cs_probes_end_maintenance (team->nodes[0].engine, group->resources->pdata[0]);
  ck_assert_ptr_null (cs_probe_wait_get (team->nodes[0].engine, group)->awaited_resource);
  ck_assert_ptr_null (cs_problem_set_find (cs_problem_watch_refresh (team->nodes[0].engine),
                                           CS_PROBLEM_PROBE_UNANSWERED, "web",
                                           cs_model_get_node (team->nodes[0].model, "2")));
}
END_TEST

START_TEST (a_move_fails_if_the_guest_dies_on_the_way)
{
  const CsJob *job = begin_endless_move ();

  team_fail (team, 1, "guest");
  team_run (team, 3000);
  ck_assert_runs_on ("guest", "n2");
  ck_assert_int_eq (job->state, CS_JOB_FAILED);
  ck_assert_str_eq (job->message,
                    "“vm” was restarted on node “n2”, because its live migration failed: the transfer failed");
  ck_assert_fine (team_do (team, 3, "group:vm", "Move", team_path (team, "n3"), NULL));
  team_run (team, 3000);
  ck_assert_int_eq (team_job (team)->state, CS_JOB_DONE);
}
END_TEST

START_TEST (a_cold_move_replaces_a_live_one)
{
  begin_endless_move ();
  ck_assert_fine (move ("{'cold': <true>}"));
  team_run (team, 3000);
  ck_assert_runs_on ("guest", "n2");
  ck_assert_int_eq (team_job (team)->state, CS_JOB_DONE);
}
END_TEST

START_TEST (a_drain_tries_another_node_when_the_target_refuses)
{
  begin ();
  team->nodes[1].is_hypervisor_down = TRUE;
  ck_assert_fine (team_do (team, 3, "node:n1", "Pause", NULL, "{'drain': <true>}"));
  expect_unharmed ("n3");
  ck_assert (team_has_event (team, "migration-failed", "vm"));
  ck_assert_int_eq (team_job (team)->state, CS_JOB_DONE);
}
END_TEST

START_TEST (a_shutdown_tries_every_node_before_it_stops_a_guest)
{
  begin ();
  team->nodes[1].is_hypervisor_down = TRUE;
  cs_engine_shut_down (team->nodes[0].engine, TRUE, &team->now);
  team_flush (&team->nodes[0]);
  expect_unharmed ("n3");

  begin ();
  team->nodes[0].transfer_fault = TRANSFER_BREAKS;
  cs_engine_shut_down (team->nodes[0].engine, TRUE, &team->now);
  team_flush (&team->nodes[0]);
  team_run (team, 3000);
  ck_assert_runs_on ("guest", "n2");
  ck_assert_uint_eq (team->guest_boots, 2);
}
END_TEST

START_TEST (a_move_back_to_the_source_cancels)
{
  begin_endless_move ();
  ck_assert_fine (team_do (team, 3, "group:vm", "Move", team_path (team, "n1"), NULL));
  expect_unharmed ("n1");
  ck_assert_int_eq (team_job (team)->state, CS_JOB_DONE);
}
END_TEST

START_TEST (the_plan_says_how_the_guest_moves)
{
  begin ();
  ck_assert_fine (move ("{'plan': <true>}"));
  ck_assert (result_has ("'migrate'") && !result_has ("'offline'"));
  ck_assert_fine (move ("{'plan': <true>, 'cold': <true>}"));
  ck_assert (!result_has ("'migrate'") && result_has ("'offline'"));
  team->nodes[0].transfer_fault = TRANSFER_BREAKS;
  ck_assert_fine (move (NULL));
  expect_unharmed ("n1");
  ck_assert_fine (team_do (team, 3, "node:n1", "Pause", NULL, "{'drain': <true>, 'plan': <true>}"));
  ck_assert (result_has ("'migrate'") && !result_has ("'offline'"));
  add_resource ("disk", "app");
  ck_assert_fine (move ("{'plan': <true>}"));
  ck_assert (!result_has ("'migrate'") && result_has ("cannot migrate live"));
}
END_TEST

START_TEST (a_migrating_guest_cannot_be_changed)
{
  begin_endless_move ();
  ck_assert_refused (
    team_do (team, 1, "resource:guest", "SetProperties", g_variant_new_parsed ("({'SeparateMonitor': <true>},)"), NULL),
    CLUSTER_ERROR_INVALID_STATE);
  ck_assert_refused (team_do (team, 1, "group:vm", "Delete", NULL, "{'destroy': <true>, 'confirm': <'test'>}"),
                     CLUSTER_ERROR_INVALID_STATE);
  team->nodes[0].transfer_fault = TRANSFER_WORKS;
  expect_unharmed ("n2");
}
END_TEST

START_TEST (a_drain_tries_another_node_when_the_target_is_lost)
{
  begin ();
  team->nodes[0].transfer_fault = TRANSFER_IS_ENDLESS;
  ck_assert_fine (team_do (team, 3, "node:n1", "Pause", NULL, "{'drain': <true>}"));
  team_run (team, 1000);
  team_power_off (team, 2);
  team_run (team, 1000);
  team->nodes[0].transfer_fault = TRANSFER_WORKS;
  ck_assert_fine (team_do (team, 3, "node:n2", "ConfirmDown", NULL, TEAM_CONFIRM));
  expect_unharmed ("n3");
}
END_TEST

static gboolean
is_listed_as_waiting (void)
{
  return cs_problem_set_find (cs_problem_watch_refresh (team->nodes[2].engine), CS_PROBLEM_GROUP_WAITING, "vm", NULL)
         != NULL;
}

START_TEST (a_stuck_step_is_a_problem_but_a_long_copy_is_not)
{
  begin_endless_move ();
  team_run (team, 30000);
  ck_assert (!is_listed_as_waiting ());
  team_disconnect (team, 2);
  team_run (team, 30000);
  ck_assert (is_listed_as_waiting ());
  team_reconnect (team, 2);
  team_run (team, 30000);
  ck_assert (!is_listed_as_waiting ());
}
END_TEST

START_TEST (canceling_an_online_job_spares_a_resuming_guest)
{
  g_autofree char *object = NULL;

  begin_endless_move ();
  ck_assert_fine (team_do (team, 2, "group:vm", "Online", NULL, NULL));
  object = g_strconcat ("job:", team_job (team)->id, NULL);
  team->online_ms = 2000;
  team->nodes[0].transfer_fault = TRANSFER_WORKS;
  team_run (team, 1000);
  ck_assert_int_eq (cs_migration_read (team_group (team, 2, "vm")).state, CS_MIGRATION_RESUMING);
  ck_assert_fine (team_do (team, 2, object, "Cancel", NULL, NULL));
  expect_unharmed ("n2");
}
END_TEST

static void
request_move (const char *nodes, const char *degradation)
{
  CsReport *report = cs_report_new (CS_REPORT_HEALTH, team_monitor (team, 1, "guest")->id, 0);

  report->health =
    g_variant_ref_sink (g_variant_new_parsed ("([(%s, 'no uplink', '')], {'move-to': <%s>})", degradation, nodes));
  team_report (&team->nodes[0], report);
  team_flush (&team->nodes[0]);
}

START_TEST (a_guest_migrates_only_to_a_node_that_its_module_names)
{
  begin ();
  request_move ("n7", "outage");
  expect_unharmed ("n1");
  ck_assert_fine (team_do (team, 1, "group:vm", "Hold", NULL, NULL));
  request_move ("n7/n3", "uplink");
  expect_unharmed ("n1");
  ck_assert_fine (team_do (team, 1, "group:vm", "Release", NULL, NULL));
  expect_unharmed ("n3");
}
END_TEST

START_TEST (a_requested_move_reboots_only_after_two_failed_migrations_in_an_outage)
{
  begin ();
  team->nodes[0].transfer_fault = TRANSFER_BREAKS;
  request_move ("n3", "outage");
  team_run (team, 60000);
  expect_unharmed ("n1");
  request_move ("n3", "uplink");
  team_run (team, 300000);
  expect_unharmed ("n1");
  request_move ("n3", "outage");
  team_run (team, 3000);
  ck_assert_runs_on ("guest", "n3");
  ck_assert_uint_eq (team->guest_boots, 2);
}
END_TEST

int
main (void)
{
  const TTest *const tests[] = {
    a_long_transfer_shows_progress_elsewhere_and_can_be_canceled,
    jobs_report_why_a_guest_stayed,
    a_stuck_step_is_a_problem_but_a_long_copy_is_not,
    a_move_fails_if_the_guest_dies_on_the_way,
    a_move_succeeds_if_only_the_monitor_dies_after_the_arrival,
    problems_can_be_listed_while_a_probe_is_renewed,
    a_cold_move_replaces_a_live_one,
    a_drain_tries_another_node_when_the_target_refuses,
    a_shutdown_tries_every_node_before_it_stops_a_guest,
    a_move_back_to_the_source_cancels,
    canceling_an_online_job_spares_a_resuming_guest,
    the_plan_says_how_the_guest_moves,
    a_migrating_guest_cannot_be_changed,
    a_drain_tries_another_node_when_the_target_is_lost,
    a_guest_migrates_only_to_a_node_that_its_module_names,
    a_requested_move_reboots_only_after_two_failed_migrations_in_an_outage,
  };

  return team_check_run ("live-moves", tests, G_N_ELEMENTS (tests));
}
