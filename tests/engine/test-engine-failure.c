/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "team-check.h"
#include "team-single.h"

static CsResource *
run_one (const char *properties)
{
  team_single_make (team, "g", "r", NULL);
  if (properties != NULL)
    ck_assert_fine (team_do (team, 1, "resource:r", "SetProperties", g_variant_new ("(@a{sv})", g_variant_new_parsed (properties)), NULL));
  ck_assert_fine (team_do (team, 1, "group:g", "Online", NULL, NULL));
  team_run (team, 1000);
  ck_assert_state ("r", "online");
  return team_resource (team, 1, "r");
}

static void
fail_it (guint settle_ms)
{
  team_single_fail (team, team_monitor (team, 1, "r"));
  team_run (team, settle_ms);
}

START_TEST (the_first_failure_is_answered_at_once_the_next_after_a_delay)
{
  run_one ("{'RestartDelayMs': <uint32 2000>}");
  fail_it (115);
  ck_assert_state ("r", "online");
  fail_it (115);
  ck_assert_state ("r", "failed");
  team_run (team, 1880);
  ck_assert_state ("r", "failed");
  team_run (team, 200);
  ck_assert_state ("r", "online");
}
END_TEST

START_TEST (the_threshold_is_how_many_are_tolerated)
{
  CsResource *resource = run_one ("{'RestartThreshold': <uint32 2>, 'RestartDelayMs': <uint32 0>, 'RestartAction': <'restart'>}");

  fail_it (1000);
  ck_assert_state ("r", "online");
  fail_it (1000);
  ck_assert_state ("r", "online");
  fail_it (1000);
  ck_assert_state ("r", "failed");
  ck_assert_ptr_nonnull (resource->reason);
  ck_assert_uint_eq (resource->failures->len, 3);
  ck_assert_uint_eq (team_group (team, 1, "g")->state, CS_GROUP_FAILED);
  team_run (team, 5000);
  ck_assert_state ("r", "online"); /* the first retry */
  ck_assert_ptr_null (resource->reason);
}
END_TEST

START_TEST (old_failures_do_not_count)
{
  run_one ("{'RestartThreshold': <uint32 1>, 'RestartDelayMs': <uint32 0>, 'RestartPeriodMs': <uint32 10000>}");
  for (guint i = 0; i < 5; i++)
    {
      fail_it (1000);
      ck_assert_state ("r", "online");
      team_run (team, 9500);
    }
  fail_it (1000);
  fail_it (1000);
  ck_assert_state ("r", "failed");
}
END_TEST

START_TEST (a_clock_set_back_does_not_keep_failures_for_ever)
{
  CsResource *resource = run_one ("{'RestartThreshold': <uint32 1>, 'RestartDelayMs': <uint32 0>, 'RestartPeriodMs': <uint32 10000>}");

  fail_it (1000);
  team->now.wall_us -= G_GINT64_CONSTANT (365) * 24 * 3600 * G_USEC_PER_SEC;
  team_run (team, 20000);
  fail_it (1000);
  ck_assert_state ("r", "online");
  ck_assert_uint_eq (resource->failures->len, 1);
}
END_TEST

START_TEST (restart_action_none_leaves_it_down)
{
  run_one ("{'RestartAction': <'none'>}");
  fail_it (1000);
  ck_assert_state ("r", "failed");
  team_run (team, 4 * 3600 * 1000);
  ck_assert_state ("r", "failed");
  ck_assert_fine (team_do (team, 1, "resource:r", "Online", NULL, NULL));
  team_run (team, 1000);
  ck_assert_state ("r", "online");
}
END_TEST

START_TEST (retry_never)
{
  run_one ("{'RestartThreshold': <uint32 0>, 'RetryPeriodOnFailureMs': <uint32 4294967295>}");
  fail_it (1000);
  ck_assert_state ("r", "failed");
  ck_assert_int_eq (cs_engine_get_wake (team->nodes->engine) == G_MAXINT64, FALSE); /* the finished job is still shown */
  team_run (team, 100 * 3600 * 1000);
  ck_assert_state ("r", "failed");
  ck_assert_fine (team_do (team, 1, "resource:r", "ResetFailures", NULL, NULL));
  team_run (team, 1000);
  ck_assert_state ("r", "online");
}
END_TEST

static const CsVerdict verdicts[] = { CS_VERDICT_NOT_ON_THIS_NODE, CS_VERDICT_NOT_ON_ANY_NODE };

START_TEST (a_verdict_spares_useless_restarts)
{
  TeamMonitor *fake;

  team_single_make (team, "g", "r", NULL);
  fake = team_monitor (team, 1, "r");
  for (guint i = 0; i < G_N_ELEMENTS (verdicts); i++)
    {
      guint before = team->nodes->orders[CS_ORDER_ONLINE];

      fake->fail_online = 10;
      fake->verdict = verdicts[i];
      ck_assert_fine (team_do (team, 1, "group:g", "Online", NULL, NULL));
      team_run (team, 4000); /* until just before the first retry */
      ck_assert_state ("r", "failed");
      ck_assert_uint_eq (team->nodes->orders[CS_ORDER_ONLINE] - before, 1);
    }
}
END_TEST

START_TEST (a_start_that_fails_counts)
{
  team_single_make (team, "g", "r", NULL);
  team_monitor (team, 1, "r")->fail_online = 3;
  ck_assert_fine (team_do (team, 1, "group:g", "Online", NULL, NULL));
  team_run (team, 10000);
  ck_assert_state ("r", "online");
  ck_assert_uint_eq (team->nodes->orders[CS_ORDER_ONLINE], 4);
}
END_TEST

START_TEST (a_module_that_goes_offline_instead_of_online_is_given_up)
{
  team_single_make (team, "g", "r", NULL);
  team_monitor (team, 1, "r")->lie_offline = 100000;
  ck_assert_fine (team_do (team, 1, "group:g", "Online", NULL, NULL));
  team_run (team, 5000); /* the restarts, but no retry */
  ck_assert_state ("r", "failed");
  ck_assert_uint_eq (team->nodes->orders[CS_ORDER_ONLINE], 4);
}
END_TEST

START_TEST (a_module_that_says_offline_out_of_nowhere_has_failed)
{
  CsReport *report;
  TeamMonitor *fake;

  run_one (NULL);
  fake = team_monitor (team, 1, "r");
  report = cs_report_new (CS_REPORT_STATE, fake->id, fake->run);
  report->state = CS_RESOURCE_OFFLINE;
  fake->state = MONITOR_DOWN;
  team_report (team->nodes, report);
  team_run (team, 1000);
  ck_assert_state ("r", "online");
  ck_assert_uint_eq (fake->state, MONITOR_UP);
  ck_assert_uint_eq (team_resource (team, 1, "r")->failures->len, 1);
}
END_TEST

START_TEST (what_does_not_stop_is_terminated)
{
  run_one (NULL);
  team_monitor (team, 1, "r")->fail_offline = 1;
  ck_assert_fine (team_do (team, 1, "group:g", "Offline", NULL, NULL));
  team_run (team, 1000);
  ck_assert_state ("r", "offline");
  ck_assert_uint_eq (team->nodes->orders[CS_ORDER_TERMINATE], 1);
}
END_TEST

START_TEST (a_monitor_that_is_lost)
{
  CsResource *resource = run_one (NULL);

  team_monitor_vanish (team->nodes, team_monitor (team, 1, "r"), FALSE);
  team_run (team, 1000);
  ck_assert_state ("r", "online");
  ck_assert_uint_eq (resource->failures->len, 0); /* not its fault */
  ck_assert (!cs_properties_get_boolean (&resource->properties, CS_RESOURCE_SEPARATE_MONITOR));
  team_monitor_vanish (team->nodes, team_monitor (team, 1, "r"), TRUE);
  team_run (team, 1000);
  ck_assert_state ("r", "online");
  ck_assert_uint_eq (resource->failures->len, 1);
  ck_assert (cs_properties_get_boolean (&resource->properties, CS_RESOURCE_SEPARATE_MONITOR));
}
END_TEST

START_TEST (a_start_whose_monitor_is_lost_counts)
{
  TeamMonitor *fake;

  team_single_make (team, "g", "r", NULL);
  fake = team_monitor (team, 1, "r");
  fake->online_ms = 100000;
  ck_assert_fine (team_do (team, 1, "group:g", "Online", NULL, NULL));
  for (guint i = 0; i < 4; i++)
    {
      team_run (team, 1000);
      ck_assert_state ("r", "online-pending");
      team_monitor_vanish (team->nodes, fake, FALSE);
    }
  team_run (team, 4000); /* until just before the first retry */
  ck_assert_state ("r", "failed");
  ck_assert_uint_eq (team->nodes->orders[CS_ORDER_ONLINE], 4);
}
END_TEST

START_TEST (a_hang_is_a_failure)
{
  team_single_make (team, "g", "r", NULL);
  team_monitor (team, 1, "r")->hang_online = 1;
  ck_assert_fine (team_do (team, 1, "group:g", "Online", NULL, NULL));
  team_run (team, 10000);
  ck_assert_state ("r", "online");
  ck_assert_uint_eq (team_resource (team, 1, "r")->failures->len, 1);
}
END_TEST

START_TEST (dependents_of_a_failed_resource_go_down_and_come_back)
{
  run_one (NULL);
  team_single_make (team, "g", "d", "r");
  ck_assert_fine (team_do (team, 1, "resource:d", "Online", NULL, NULL));
  team_run (team, 1000);
  ck_assert_state ("d", "online");
  team_monitor (team, 1, "r")->terminate_ms = 500;
  fail_it (200);
  ck_assert_state ("d", "offline"); /* while what it needs is being terminated */
  team_run (team, 2000);
  ck_assert_state ("r", "online");
  ck_assert_state ("d", "online");
}
END_TEST

START_TEST (a_simulated_failure)
{
  CsResource *resource = run_one (NULL);

  ck_assert_fine (team_do (team, 1, "resource:r", "Fail", NULL, NULL));
  team_run (team, 5);
  ck_assert_state ("r", "offline-pending");
  team_run (team, 1000);
  ck_assert_state ("r", "online");
  ck_assert_uint_eq (resource->failures->len, 1);
  ck_assert_fine (team_do (team, 1, "group:g", "Offline", NULL, NULL));
  team_run (team, 1000);
  ck_assert_refused (team_do (team, 1, "resource:r", "Fail", NULL, NULL), CLUSTER_ERROR_INVALID_STATE);
}
END_TEST

START_TEST (maintenance_notes_and_does_not_act)
{
  CsResource *resource = run_one (NULL);

  ck_assert_fine (team_do (team, 1, "resource:r", "SetMaintenance", g_variant_new ("(b)", TRUE), NULL));
  team_run (team, 100);
  ck_assert (team_monitor (team, 1, "r")->is_maintained);
  fail_it (60000);
  ck_assert_state ("r", "online");
  team_monitor_vanish (team->nodes, team_monitor (team, 1, "r"), FALSE);
  team_run (team, 60000);
  ck_assert_state ("r", "failed");
  ck_assert_fine (team_do (team, 1, "resource:r", "SetMaintenance", g_variant_new ("(b)", FALSE), NULL));
  team_run (team, 1000);
  ck_assert_state ("r", "online");
  ck_assert_uint_eq (resource->failures->len, 0);
}
END_TEST

START_TEST (hold_holds_restarts)
{
  run_one (NULL);
  ck_assert_fine (team_do (team, 1, "group:g", "Hold", NULL, "{'reason': <'cables'>}"));
  fail_it (60000);
  ck_assert_state ("r", "failed");
  ck_assert_fine (team_do (team, 1, "group:g", "Release", NULL, NULL));
  team_run (team, 1000);
  ck_assert_state ("r", "online");
}
END_TEST

START_TEST (offline_forgets_what_failed)
{
  CsResource *resource = run_one ("{'RestartAction': <'none'>}");

  fail_it (1000);
  ck_assert_state ("r", "failed");
  ck_assert_fine (team_do (team, 1, "group:g", "Offline", NULL, NULL));
  team_run (team, 1000);
  ck_assert_state ("r", "offline");
  ck_assert_uint_eq (team_group (team, 1, "g")->state, CS_GROUP_OFFLINE);
  ck_assert_ptr_null (resource->reason);
}
END_TEST

START_TEST (stale_and_doubled_reports_change_nothing)
{
  TeamMonitor *fake;

  run_one (NULL);
  fake = team_monitor (team, 1, "r");
  for (guint state = CS_RESOURCE_OFFLINE; state <= CS_RESOURCE_UNKNOWN; state++)
    {
      CsReport *old = cs_report_new (CS_REPORT_STATE, fake->id, fake->run - 1);
      CsReport *again = cs_report_new (CS_REPORT_STATE, fake->id, fake->run);

      old->state = state;
      again->state = CS_RESOURCE_ONLINE;
      team_report (team->nodes, old);
      team_report (team->nodes, again);
    }
  team_report (team->nodes, cs_report_new (CS_REPORT_CHECKPOINT, fake->id, fake->run));
  team_run (team, 1000);
  ck_assert_state ("r", "online");
  ck_assert_uint_eq (team->nodes->orders[CS_ORDER_ONLINE], 1);
}
END_TEST

int
main (void)
{
  const TTest *const tests[] = {
    the_first_failure_is_answered_at_once_the_next_after_a_delay, the_threshold_is_how_many_are_tolerated, old_failures_do_not_count,
    a_clock_set_back_does_not_keep_failures_for_ever, restart_action_none_leaves_it_down, retry_never, a_verdict_spares_useless_restarts,
    a_start_that_fails_counts, a_module_that_goes_offline_instead_of_online_is_given_up, a_module_that_says_offline_out_of_nowhere_has_failed,
    what_does_not_stop_is_terminated, a_monitor_that_is_lost, a_start_whose_monitor_is_lost_counts,
    a_hang_is_a_failure, dependents_of_a_failed_resource_go_down_and_come_back,
    a_simulated_failure, maintenance_notes_and_does_not_act, hold_holds_restarts, offline_forgets_what_failed, stale_and_doubled_reports_change_nothing,
  };

  return team_check_run_single ("engine-failure", tests, G_N_ELEMENTS (tests));
}
