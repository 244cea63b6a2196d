/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "sickness-fixture.h"

/* The table of docs/recovery.md, row by row. */

static const CsEvidence harmless[] = { CS_EVIDENCE_BUSY, CS_EVIDENCE_CLOSED, CS_EVIDENCE_FLAKY, CS_EVIDENCE_OUTDATED,
                                       CS_EVIDENCE_STORAGE };

static guint
count_kills (void)
{
  guint count = 0;

  for (guint i = 0; i < team->n_nodes; i++)
    count += team->nodes[i].orders[CS_ORDER_TERMINATE];
  return count;
}

static void
assert_explains (const char *object, const char *part)
{
  for (guint number = 1; number <= team->n_nodes; number++)
    {
      g_autofree char *text = team_explain (number, object);

      ck_assert_contains (text, part);
    }
}

START_TEST (a_server_that_a_restart_would_not_cure_is_only_reported)
{
  for (guint i = 0; i < G_N_ELEMENTS (harmless); i++)
    {
      begin_web (2);
      set_evidence (harmless[i]);
      sicken (1, "web-0");
      team_run (team, 15 * MINUTE_MS);
      ck_assert_uint_eq (n_moves + n_stops, 0);
      ck_assert (has_outage (2));
      assert_explains ("group:web", "Recovery of “web-0” on node “n1”: only reporting.");
      set_evidence (CS_EVIDENCE_NONE);
      cure (1);
      team_run (team, 2000);
      team_assert_nodes (team_list_problems (2), "", __LINE__);
    }
}
END_TEST

START_TEST (a_server_leaves_a_node_that_has_lost_its_storage)
{
  begin_web (2);
  set_evidence (CS_EVIDENCE_STORAGE);
  sicken (1, "web-0");
  team_run (team, MINUTE_MS);
  set_evidence (CS_EVIDENCE_UNFIT_NODE);
  team_run (team, 10000);
  ck_assert (serves (2, "web-0"));
  ck_assert_uint_eq (n_stops, 1);
  ck_assert_uint_eq (count_kills (), 0);
}
END_TEST

static void
report_degradations (const char *resource, const char *list)
{
  TeamMonitor *monitor = team_monitor (team, 1, resource);
  CsReport *report = cs_report_new (CS_REPORT_HEALTH, monitor->id, monitor->run);

  report->health = g_variant_ref_sink (g_variant_new_parsed ("(%*, @a{sv} {})", g_variant_new_parsed (list)));
  team_report (&team->nodes[0], report);
}

START_TEST (a_server_is_not_killed_while_its_disk_has_an_outage)
{
  begin (2);
  team_online ("web", 3);
  settle ();
  report_degradations ("web-0", "[('outage', 'No node reaches it', '')]");
  team_monitor (team, 1, "web-2")->is_hung = TRUE;
  team_run (team, 10 * MINUTE_MS);
  assert_explains ("group:web", "Evidence: it waits for storage");
  report_degradations ("web-0", "@a(sss) []");
  team_run (team, 2000);
  ck_assert_uint_eq (count_kills (), 0);
  team_run (team, 30000);
  ck_assert_uint_eq (count_kills (), 1);
}
END_TEST

START_TEST (errors_that_end_during_the_next_start_leave_no_problem)
{
  begin_web (2);
  sicken_all ("web-0");
  while (team_resource (team, 2, "web-0")->check.state != CS_HEALTH_STARTING)
    team_run (team, 10);
  cure (2);
  team_run (team, MINUTE_MS);
  ck_assert (serves (2, "web-0"));
  team_assert_nodes (team_list_problems (1), "", __LINE__);
}
END_TEST

START_TEST (an_outage_lasts_through_a_restart_by_the_system)
{
  TeamMonitor *monitor;
  CsReport *report;

  begin_web (2);
  set_evidence (CS_EVIDENCE_CLOSED);
  sicken (1, "web-0");
  team_run (team, MINUTE_MS);
  monitor = team_monitor (team, 1, "web-0");
  report = cs_report_new (CS_REPORT_CHECK, monitor->id, monitor->run);
  report->health = g_variant_ref_sink (cs_health_result_to_wire (&(CsHealthResult){ CS_HEALTH_PAUSED, TRUE }));
  team_report (&team->nodes[0], report);
  team_run (team, 20000);
  ck_assert (has_outage (2));
  cure (1);
  team_run (team, 5000);
  ck_assert (!has_outage (2));
}
END_TEST

START_TEST (a_maintenance_page_survives_a_crash_and_a_hang)
{
  begin_web (2);
  set_evidence (CS_EVIDENCE_CLOSED);
  sicken (1, "web-0");
  team_run (team, 10000);
  team_fail (team, 1, "web-0");
  team_run (team, 10000);
  team_monitor (team, 1, "web-0")->is_hung = TRUE;
  team_run (team, MINUTE_MS);
  ck_assert_uint_eq (count_kills (), 1);
  ck_assert_uint_eq (n_moves, 0);
  ck_assert_seen (2, "web-0", "online");
  assert_explains ("resource:web-0", "Evidence: it is closed on purpose");
}
END_TEST

START_TEST (a_server_with_errors_is_stopped_cleanly_and_tried_elsewhere_once)
{
  begin_web (3);
  team->offline_ms = 40000;
  sicken (1, "web-0");
  sicken (2, "web-0");
  team_run (team, 30000);
  assert_explains ("group:web", "stopping for a failover. Evidence: it answers only with errors.");
  ck_assert (has_outage (1) && has_outage (3));
  team_run (team, 9 * MINUTE_MS);
  ck_assert_uint_eq (n_moves, 1);
  ck_assert_uint_eq (n_stops, 1);
  assert_explains ("group:web", "on node “n2”: kept running.");
  team_run (team, 3 * MINUTE_MS);
  ck_assert (serves (3, "web-0"));
  ck_assert_uint_eq (count_kills (), 0);
}
END_TEST

/* The other nodes never see this evidence while the server is online. */
START_TEST (errors_that_stop_a_server_at_once_get_one_try_too)
{
  begin_web (3);
  set_evidence (CS_EVIDENCE_FLAKY);
  sicken_all ("web-0");
  team_run (team, MINUTE_MS);
  set_evidence (CS_EVIDENCE_ERRORS);
  team_run (team, 5 * MINUTE_MS);
  ck_assert_uint_eq (n_moves, 1);
}
END_TEST

START_TEST (a_planned_move_to_broken_nodes_ends_where_the_server_works)
{
  for (guint i = 0; i < 2; i++)
    {
      begin_web (3);
      set_evidence (i == 0 ? CS_EVIDENCE_ERRORS : CS_EVIDENCE_OUTDATED);
      sicken (2, "web-0");
      sicken (3, "web-0");
      ck_assert_fine (team_move ("web", "n2"));
      team_run (team, MINUTE_MS);
      ck_assert (serves (1, "web-0"));
      ck_assert_uint_eq (count_kills (), 0);
    }
}
END_TEST

START_TEST (errors_that_begin_with_a_move_try_each_node_once)
{
  begin_web (3);
  sicken (2, "web-0");
  sicken (3, "web-0");
  ck_assert_fine (team_move ("web", "n2"));
  while (team_resource (team, 2, "web-0")->check.state != CS_HEALTH_STARTING)
    team_run (team, 10);
  sicken (1, "web-0");
  team_run (team, 9 * MINUTE_MS);
  ck_assert_uint_eq (n_moves, 3);
  ck_assert_uint_eq (count_kills (), 0);
  assert_explains ("group:web", "kept running.");
}
END_TEST

START_TEST (a_start_whose_first_check_is_unanswered_gets_a_clean_stop)
{
  TeamMonitor *monitor;
  CsReport *report;

  begin_web (2);
  sicken (2, "web-0");
  ck_assert_fine (team_move ("web", "n2"));
  while (team_resource (team, 2, "web-0")->check.state != CS_HEALTH_STARTING)
    team_run (team, 10);
  monitor = team_monitor (team, 2, "web-0");
  report = cs_report_new (CS_REPORT_CHECK, monitor->id, monitor->run);
  report->health = g_variant_ref_sink (cs_health_result_to_wire (&(CsHealthResult){ CS_HEALTH_WAITING, TRUE }));
  team_report (&team->nodes[1], report);
  team_run (team, 100);
  ck_assert_int_eq (team_resource (team, 2, "web-0")->check.state, CS_HEALTH_WAITING);
  ck_assert_fine (team_move ("web", "n1"));
  team_run (team, 5000);
  ck_assert (serves (1, "web-0"));
  ck_assert_uint_eq (count_kills (), 0);
}
END_TEST

START_TEST (a_restart_on_a_new_port_names_the_new_check)
{
  g_autofree char *text = NULL;

  begin_web (2);
  team_set ("resource:web-0", "{'HealthCheck': <'http://:80/'>}");
  set_evidence (CS_EVIDENCE_OUTDATED);
  sicken (1, "web-0");
  ck_assert_fine (team_do (team, 1, "resource:web-0", "Restart", NULL, NULL));
  team_run (team, MINUTE_MS);
  ck_assert_uint_eq (n_moves + n_stops, 0);
  ck_assert_fine (team_do (team, 2, "cluster", "GetProblems", NULL, NULL));
  text = g_variant_print (team->result, FALSE);
  ck_assert_contains (text, "cluster resource set web-0 HealthCheck=http://:81/");
}
END_TEST

START_TEST (a_threshold_that_is_set_is_the_number_of_restarts)
{
  for (guint threshold = 0; threshold <= 4; threshold++)
    {
      g_autofree char *values = g_strdup_printf ("{'RestartThreshold': <uint32 %u>}", threshold);

      begin_web (2);
      team_set ("resource:web-0", values);
      sicken (1, "web-0");
      team_run (team, MINUTE_MS);
      ck_assert_uint_eq (team->nodes[0].orders[CS_ORDER_ONLINE], 1 + threshold);
      ck_assert (serves (2, "web-0"));
    }
}
END_TEST

START_TEST (recover_acts_on_any_evidence)
{
  for (guint i = 0; i < G_N_ELEMENTS (harmless); i++)
    {
      begin_web (2);
      team_set ("resource:web-0", "{'HealthCheckAction': <'recover'>}");
      set_evidence (harmless[i]);
      sicken (1, "web-0");
      team_run (team, 10000);
      ck_assert_uint_eq (n_stops, 2);
      ck_assert (serves (2, "web-0"));
    }
}
END_TEST

START_TEST (a_check_command_acts_like_recover)
{
  for (guint i = 0; i < G_N_ELEMENTS (harmless); i++)
    {
      begin_web (2);
      team_add_type (team, "{'Name': <'program'>, 'Module': <'/p.so'>, 'Properties': <["
                           "('CheckCommand', 's', <''>, int64 0, int64 0, '', '', uint32 0, '')]>}");
      ck_assert_fine (team_do (team, 1, "group:web", "CreateResource",
                               g_variant_new_parsed ("('app', 'program', @a{sv} {}, {'CheckCommand': <'test'>})"),
                               NULL));
      ck_assert_fine (team_do (team, 1, "resource:app", "Online", NULL, NULL));
      settle ();
      set_evidence (harmless[i]);
      sicken (1, "app");
      team_run (team, 10000);
      ck_assert_uint_eq (n_stops, 2);
      ck_assert (serves (2, "app"));
    }
}
END_TEST

START_TEST (a_proxy_that_answers_only_loses_its_address)
{
  static const CsEvidence kinds[] = { CS_EVIDENCE_ERRORS, CS_EVIDENCE_CLOSED, CS_EVIDENCE_BUSY, CS_EVIDENCE_OUTDATED };

  for (guint i = 0; i < G_N_ELEMENTS (kinds); i++)
    {
      begin_proxy ();
      set_evidence (kinds[i]);
      sicken (1, "proxy-0");
      team_run (team, kinds[i] == CS_EVIDENCE_BUSY ? 5500 : 3000);
      ck_assert_uint_eq (n_moves, kinds[i] != CS_EVIDENCE_OUTDATED);
      team_run (team, 12 * MINUTE_MS);
      ck_assert_uint_eq (n_moves, kinds[i] != CS_EVIDENCE_OUTDATED);
      ck_assert_uint_eq (n_stops, 0);
    }
}
END_TEST

START_TEST (an_address_goes_to_a_flaky_instance_only_after_a_lasting_difference)
{
  begin_proxy ();
  set_evidence (CS_EVIDENCE_FLAKY);
  sicken_all ("proxy-0");
  team_run (team, 1000);
  for (guint i = 0; i < 12; i++)
    {
      for (guint number = 1; number <= 3; number++)
        cure (number);
      sicken (1 + i % 3, "proxy-0");
      team_run (team, 20000);
    }
  ck_assert_uint_eq (n_moves + n_stops, 0);
  cure (3);
  team_run (team, 2000);
  team_assert_nodes (
    team_list_problems (1),
    "check-failing:proxy-0 >check-failing:proxy-0:n1 >check-failing:proxy-0:n2 >check-failing:proxy-0:n3", __LINE__);
  sicken (1, "proxy-0");
  team_run (team, 35000);
  ck_assert_uint_eq (n_moves, 1);
}
END_TEST

START_TEST (a_node_that_was_rebooted_is_used_within_a_minute)
{
  begin_web (3);
  set_evidence (CS_EVIDENCE_NOT_LISTENING);
  sicken_all ("web-0");
  team_run (team, MINUTE_MS);
  ck_assert_owner ("web", "n3");
  team_power_off (team, 1);
  team_run (team, 30000);
  cure (1);
  team_power_on (team, 1);
  team_run (team, MINUTE_MS);
  ck_assert (serves (1, "web-0"));
}
END_TEST

START_TEST (a_server_that_is_kept_running_is_restarted_when_it_hangs)
{
  begin_web (2);
  sicken_all ("web-0");
  team_run (team, MINUTE_MS);
  cure (2);
  team_monitor (team, 2, "web-0")->is_hung = TRUE;
  team_run (team, 5000);
  ck_assert (serves (2, "web-0"));
}
END_TEST

START_TEST (a_server_that_is_kept_running_is_restarted_once_when_it_refuses_connections)
{
  guint starts;

  begin_web (2);
  sicken_all ("web-0");
  team_run (team, MINUTE_MS);
  assert_explains ("group:web", "on node “n2”: kept running.");
  starts = team->nodes[1].orders[CS_ORDER_ONLINE];
  set_evidence (CS_EVIDENCE_NOT_LISTENING);
  team_run (team, 5000);
  ck_assert_uint_eq (team->nodes[1].orders[CS_ORDER_ONLINE], starts + 1);
  team_run (team, MINUTE_MS);
  n_stops = 0;
  team_run (team, 5 * MINUTE_MS);
  ck_assert_uint_eq (n_stops, 0);
  ck_assert_uint_eq (count_kills (), 0);
}
END_TEST

START_TEST (an_address_avoids_an_instance_that_has_just_missed_its_check)
{
  begin_proxy ();
  team_set ("resource:proxy-0", "{'HealthCheck': <'http://:80/'>}");
  settle ();
  sicken (1, "proxy-0");
  while (team_monitor (team, 1, "proxy-0")->check != CS_HEALTH_MISSED)
    team_run (team, 10);
  team_run (team, 100);
  sicken (2, "proxy-0");
  team_run (team, 10000);
  ck_assert (serves (3, "vip-0"));
  ck_assert_uint_eq (n_moves, 1);
}
END_TEST

int
main (void)
{
  const TTest *const tests[] = {
    a_server_that_a_restart_would_not_cure_is_only_reported,
    a_server_leaves_a_node_that_has_lost_its_storage,
    a_server_is_not_killed_while_its_disk_has_an_outage,
    errors_that_end_during_the_next_start_leave_no_problem,
    an_outage_lasts_through_a_restart_by_the_system,
    a_maintenance_page_survives_a_crash_and_a_hang,
    a_server_with_errors_is_stopped_cleanly_and_tried_elsewhere_once,
    errors_that_stop_a_server_at_once_get_one_try_too,
    a_planned_move_to_broken_nodes_ends_where_the_server_works,
    errors_that_begin_with_a_move_try_each_node_once,
    a_start_whose_first_check_is_unanswered_gets_a_clean_stop,
    a_restart_on_a_new_port_names_the_new_check,
    a_threshold_that_is_set_is_the_number_of_restarts,
    recover_acts_on_any_evidence,
    a_check_command_acts_like_recover,
    a_proxy_that_answers_only_loses_its_address,
    an_address_goes_to_a_flaky_instance_only_after_a_lasting_difference,
    a_node_that_was_rebooted_is_used_within_a_minute,
    a_server_that_is_kept_running_is_restarted_when_it_hangs,
    a_server_that_is_kept_running_is_restarted_once_when_it_refuses_connections,
    an_address_avoids_an_instance_that_has_just_missed_its_check,
  };

  return team_check_run ("engine-recovery", tests, G_N_ELEMENTS (tests));
}
