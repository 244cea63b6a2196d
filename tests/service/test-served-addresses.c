/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "outage-fixture.h"
#include "outside-fixture.h"
#include "update-fixture.h"

/* Outages, drills and updates see an address as its clients do. "vip" runs on n2, beside an instance of "proxy". */

#define MS(ms) ((gint64) (ms) * G_TIME_SPAN_MILLISECOND)

static void
begin_balancer (gboolean has_checks)
{
  team_clones_begin (3);
  team->has_checks = has_checks;
  team->hears_machines = TRUE;
  team_clone ("proxy", 0, 0);
  team_set ("resource:proxy-0", "{'HealthCheck': <'http://:80/'>, 'SafeWithoutFencing': <'yes'>}");
  ck_assert_fine (team_ask ("proxy", "Online"));
  team_online ("vip", 1);
  team_set ("resource:vip-0", "{'SafeWithoutFencing': <'yes'>}");
  ck_assert_fine (team_depend ("vip", "proxy", SAME_NODE));
  team_run (team, 5000);
  ck_assert_fine (team_do (team, 1, "group:vip", "Move", team_path (team, "n2"), NULL));
  team_run (team, 60000);
  ck_assert_runs_on ("vip-0", "n2");
}

/* Requires that @group has had exactly one outage, which began within @margin_us of @start_us. Returns its end. */
static gint64
expect_outage (const char *group, CsPeriodKind kind, const char *cause, gint64 start_us, gint64 margin_us)
{
  const GArray *periods = cs_outage_log_get (record, team_group (team, 3, group)->id, NULL)->periods;
  const CsPeriod *outage = cs_periods_get (periods, 1);
  gint64 end_us = cs_periods_get_end (periods, 1, 0);

  ck_assert_int_eq (outage->kind, kind);
  ck_assert_str_eq (outage->cause, cause);
  ck_assert_int_le (ABS (outage->start_us - start_us), margin_us);
  ck_assert_uint_eq (periods->len, 3);
  ck_assert_int_eq (cs_periods_get (periods, 2)->kind, CS_PERIOD_ONLINE);
  if (g_str_equal (cause, "node-lost"))
    ck_assert_contains (outage->text, "“n2”");
  g_variant_unref (finish (NULL));
  return end_us;
}

static gint64
await_miss (void)
{
  while (team_monitor (team, 2, "proxy-0")->check == CS_HEALTH_PASSING)
    {
      team_run (team, 10);
      cs_outage_recorder_look (recorder, team->now.wall_us);
    }
  return team->now.wall_us;
}

static void
sicken (guint number)
{
  g_hash_table_add (team->nodes[number - 1].sick, g_strdup ("proxy-0"));
}

/* A hung server is suspect 1.5 s after the check began. */
START_TEST (leaving_a_hung_proxy_is_unplanned_from_the_start_of_the_check)
{
  gint64 missed_us;

  begin_balancer (TRUE);
  watch ();
  team_monitor (team, 2, "proxy-0")->is_hung = TRUE;
  missed_us = await_miss ();
  run (30);
  expect_outage ("vip", CS_PERIOD_UNPLANNED, "dependency", missed_us - MS (1500), MS (200));
}
END_TEST

START_TEST (leaving_a_proxy_with_errors_is_unplanned_from_the_first_miss)
{
  gint64 missed_us;

  begin_balancer (TRUE);
  watch ();
  sicken (2);
  missed_us = await_miss ();
  run (30);
  expect_outage ("vip", CS_PERIOD_UNPLANNED, "dependency", missed_us, MS (200));
}
END_TEST

START_TEST (leaving_a_crashed_proxy_is_unplanned)
{
  gint64 failed_us;

  begin_balancer (TRUE);
  watch ();
  failed_us = team->now.wall_us;
  team_fail (team, 2, "proxy-0");
  run (30);
  expect_outage ("vip", CS_PERIOD_UNPLANNED, "resource-failed", failed_us, MS (200));
}
END_TEST

START_TEST (the_crash_of_another_proxy_leaves_a_move_planned)
{
  gint64 moved_us;

  begin_balancer (TRUE);
  watch ();
  moved_us = team->now.wall_us;
  team_fail (team, 1, "proxy-0");
  ck_assert_fine (team_do (team, 1, "group:vip", "Move", team_path (team, "n3"), NULL));
  run (30);
  expect_outage ("vip", CS_PERIOD_PLANNED, "move", moved_us, MS (500));
}
END_TEST

START_TEST (leaving_a_proxy_that_a_person_has_stopped_is_planned)
{
  TeamMonitor *monitor;
  CsReport *report;
  gint64 stopped_us;

  begin_balancer (TRUE);
  watch ();
  monitor = team_monitor (team, 2, "proxy-0");
  report = cs_report_new (CS_REPORT_HEALTH, monitor->id, monitor->run);
  report->health = g_variant_ref_sink (g_variant_new_parsed ("([('outage', 'Stopped', '')], {'restarting': <true>})"));
  stopped_us = team->now.wall_us;
  team_report (&team->nodes[1], report);
  run (30);
  expect_outage ("vip", CS_PERIOD_PLANNED, "move", stopped_us, MS (200));
}
END_TEST

START_TEST (an_address_has_the_outage_of_all_proxies)
{
  gint64 missed_us, cured_us, end_us;

  begin_balancer (TRUE);
  watch ();
  for (guint i = 1; i <= 3; i++)
    {
      team->nodes[i - 1].evidence = CS_EVIDENCE_CLOSED;
      sicken (i);
    }
  missed_us = await_miss ();
  run (60);
  for (guint i = 0; i < 3; i++)
    g_hash_table_remove_all (team->nodes[i].sick);
  cured_us = team->now.wall_us;
  run (30);
  end_us = expect_outage ("vip", CS_PERIOD_UNPLANNED, "dependency", missed_us, MS (200));
  ck_assert_int_le (ABS (end_us - cured_us), MS (1200));
}
END_TEST

/* The team's nodes notice a loss at once, and are told that it takes 8 s. */
START_TEST (a_failover_without_fencing_includes_the_detection_time)
{
  gint64 lost_us;

  begin_balancer (TRUE);
  team->detection_ms = 8000;
  watch ();
  run (20);
  lost_us = team->now.wall_us;
  team_power_off (team, 2);
  run (30);
  expect_outage ("vip", CS_PERIOD_UNPLANNED, "node-lost", lost_us - MS (8000), MS (1000));
}
END_TEST

/* The simulated request times out after 1.5 s, and is made every 5 s. */
START_TEST (a_closed_port_counts_from_the_start_of_the_first_request)
{
  gint64 closed_us;
  guint before;

  outside_begin (3, FALSE, FALSE);
  outside_start_web ("{'HealthCheck': <'http://:80/'>}");
  watch ();
  net.closed = N1;
  closed_us = team->now.wall_us;
  before = net.n_moves;
  run (40);
  ck_assert_uint_eq (net.n_moves, before + 1);
  expect_outage ("web", CS_PERIOD_UNPLANNED, "unreachable", closed_us + MS (2500), MS (2600));
}
END_TEST

/* The check only reports, so the cluster itself does nothing about it. */
static void
report_check (guint number, CsHealthState state, const char *passed)
{
  TeamMonitor *monitor = team_monitor (team, number, "proxy-0");
  CsReport *report = cs_report_new (CS_REPORT_CHECK, monitor->id, monitor->run);

  report->health = g_variant_ref_sink (
    cs_health_result_to_wire (&(CsHealthResult){ .state = state, .passed = passed, .message = "connection refused" }));
  team_report (&team->nodes[number - 1], report);
  team_run (team, 500);
}

START_TEST (a_drill_moves_nothing_while_the_check_has_never_passed)
{
  begin_balancer (FALSE);
  for (guint i = 1; i <= 3; i++)
    report_check (i, CS_HEALTH_FAILING, "");
  ck_assert_fine (drill_start ("vip", NULL));
  drill_assert_end ("failed", "fsssss", "“proxy-0” on node “n2” has never passed: connection refused");
  ck_assert_runs_on ("vip-0", "n2");
}
END_TEST

START_TEST (a_drill_fails_beside_a_standby_that_fails_its_check)
{
  begin_balancer (FALSE);
  report_check (3, CS_HEALTH_FAILING, "id");
  ck_assert_fine (drill_start ("vip", NULL));
  drill_assert_end ("failed", "ddfsds", "“proxy-0” did not pass its health check on node “n3”");
  ck_assert_runs_on ("vip-0", "n2");
}
END_TEST

START_TEST (a_drill_waits_for_the_first_pass)
{
  begin_balancer (FALSE);
  report_check (2, CS_HEALTH_WAITING, "");
  ck_assert_fine (drill_start ("vip", NULL));
  team_run (team, 10000);
  ck_assert_runs_on ("vip-0", "n2");
  report_check (2, CS_HEALTH_PASSING, "id");
  drill_assert_end ("done", "dddddd", "");
}
END_TEST

START_TEST (an_update_needs_passing_checks_or_an_acknowledgement)
{
  g_auto (GStrv) words = NULL;

  begin_balancer (FALSE);
  report_check (1, CS_HEALTH_FAILING, "");
  ck_assert_refused (update_start (NULL), CLUSTER_ERROR_INVALID_STATE);
  ck_assert_contains (team_last_error (team), "cluster acknowledge check-unproven");
  words = g_strsplit (strstr (team_last_error (team), "check-unproven"), " ", 2);
  ck_assert_fine (
    team_do (team, 1, "cluster", "AcknowledgeProblem", g_variant_new ("(s)", words[0]), "{'reason': <'no site yet'>}"));
  ck_assert_fine (update_start ("{'reboot': <'never'>}"));
  update_expect_end ("done", "c1 c3 c2", "");
}
END_TEST

START_TEST (an_update_ends_at_a_proxy_that_no_longer_answers)
{
  begin_balancer (FALSE);
  ck_assert_fine (update_start ("{'reboot': <'never'>}"));
  update_run_until ("health", "1");
  report_check (1, CS_HEALTH_FAILING, "");
  update_expect_end ("failed", "c1", "");
  ck_assert_contains (update->failure, "has never passed");
}
END_TEST

int
main (void)
{
  const TTest *const tests[] = {
    leaving_a_hung_proxy_is_unplanned_from_the_start_of_the_check,
    leaving_a_proxy_with_errors_is_unplanned_from_the_first_miss,
    leaving_a_crashed_proxy_is_unplanned,
    the_crash_of_another_proxy_leaves_a_move_planned,
    leaving_a_proxy_that_a_person_has_stopped_is_planned,
    an_address_has_the_outage_of_all_proxies,
    a_failover_without_fencing_includes_the_detection_time,
    a_closed_port_counts_from_the_start_of_the_first_request,
    a_drill_moves_nothing_while_the_check_has_never_passed,
    a_drill_fails_beside_a_standby_that_fails_its_check,
    a_drill_waits_for_the_first_pass,
    an_update_needs_passing_checks_or_an_acknowledgement,
    an_update_ends_at_a_proxy_that_no_longer_answers,
  };

  return team_check_run ("served-addresses", tests, G_N_ELEMENTS (tests));
}
