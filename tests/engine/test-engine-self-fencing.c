/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-lease-expiry.h"
#include "cs-protection.h"
#include "team-check.h"

/* Nodes without a fence device, whose watchdogs end them. */

#define WATCHDOG_MS 5000
#define TERMINATE_MS 5000
/* A lease, what terminating may take, the watchdog; and a second and a hundredth. */
#define WAIT_MS ((TEAM_LEASE_MS + TERMINATE_MS + WATCHDOG_MS) * 101 / 100 + 1000)

static void
make_online (const char *group,
             guint       owner)
{
  g_autofree char *object = g_strconcat ("group:", group, NULL), *name = g_strdup_printf ("n%u", owner);

  team_make (team, group, 2);
  if (owner != team->leader)
    ck_assert_fine (team_do (team, team->leader, object, "Move", team_path (team, name), NULL));
  ck_assert_fine (team_do (team, team->leader, object, "Online", NULL, NULL));
  team_run (team, 1000);
}

static void
begin_with (const char *watchdog)
{
  g_clear_pointer (&team, team_free);
  team = team_new (3);
  if (g_getenv ("TEAM_TRACE") != NULL)
    team->trace = g_string_new (NULL);
  team->watchdog_ms = WATCHDOG_MS;
  team->watchdog = watchdog;
  team_start_all (team);
  make_online ("web", 2);
  ck_assert_runs_on ("web-1", "n2");
}

static const char *
protection (void)
{
  return cs_protection_get_state (team->nodes[0].model, NULL);
}

/* It comes up elsewhere when that is certain, not a second before, and not much later. */
static void
check_taken_after_wait (gint64 from_us)
{
  team_run (team, WAIT_MS - 500 - (team->now.steady_us - from_us) / 1000);
  ck_assert_owner ("web", "n2");
  team_run (team, 1500);
  ck_assert_str_ne (team_runs_on (team, "web-1"), "n2");
  ck_assert_str_ne (team_runs_on (team, "web-1"), "");
  ck_assert (team_has_event (team, "node-fenced", "n2"));
}

START_TEST (the_groups_of_a_dead_node_wait_for_its_watchdog)
{
  gint64 from_us;

  begin_with ("hardware");
  ck_assert_str_eq (protection (), "protected");
  ck_assert_uint_eq (cs_protection_get_wait_ms (team->nodes[2].model), WAIT_MS);
  from_us = team->now.steady_us;
  team_power_off (team, 2);
  team_run (team, 2000);
  ck_assert_int_eq (team_group (team, 3, "web")->state, CS_GROUP_BLOCKED);
  ck_assert_ptr_nonnull (strstr (team_group (team, 3, "web")->reason, "its watchdog resets it within 22s"));
  check_taken_after_wait (from_us);
}
END_TEST

/* Nothing else would end a mount that has no monitor, when the service dies for good. */
START_TEST (what_a_dead_monitor_left_keeps_the_watchdog_armed)
{
  begin_with ("hardware");
  team_set ("resource:web-0", "{'RestartAction': <'restart'>}");
  ck_assert_fine (team_do (team, 1, "node:n2", "Pause", NULL, NULL));
  team_run (team, 1000);
  team_lose (team, 2, "web-0", FALSE);
  team_run (team, 2000);
  team_kill_service (team, 2);
  team_run (team, 2 * WAIT_MS);
  ck_assert_uint_eq (team->resets, 1);
  ck_assert_str_ne (team_runs_on (team, "web-1"), "");
}
END_TEST

START_TEST (a_node_that_is_cut_off_has_stopped_by_then_and_comes_back)
{
  gint64 from_us;

  begin_with ("hardware");
  from_us = team->now.steady_us;
  team_disconnect (team, 2);
  team_run (team, TEAM_LEASE_MS + 1000);
  ck_assert_runs_on ("web-1", "");
  check_taken_after_wait (from_us);
  ck_assert_uint_eq (team->resets, 0); /* all had stopped in time */
  team_reconnect (team, 2);
  team_run (team, 5000);
  ck_assert_str_eq (cs_node_get_state (cs_model_get_node (team->nodes[0].model, "2")), "up");
  ck_assert_uint_eq (team->resets, 0);
}
END_TEST

START_TEST (what_cannot_be_stopped_costs_the_machine)
{
  gint64 from_us;

  begin_with ("hardware");
  g_hash_table_add (team->nodes[1].stuck, g_strdup ("web-0"));
  team->reboot_ms = 0;
  from_us = team->now.steady_us;
  team_disconnect (team, 2);
  team_run (team, TEAM_LEASE_MS + TERMINATE_MS - 1000);
  ck_assert (team->nodes[1].is_on);
  team_run (team, 1500);
  ck_assert (!team->nodes[1].is_on);
  ck_assert_uint_eq (team->resets, 1);
  check_taken_after_wait (from_us);
}
END_TEST

START_TEST (a_service_that_hangs_or_is_gone_costs_the_machine)
{
  for (guint i = 0; i < 3; i++)
    {
      begin_with ("hardware");
      team->reboot_ms = 0;
      if (i == 0)
        team_kill_service (team, 2);
      else
        team_freeze (team, 2, i == 1);
      team_run (team, TEAM_LEASE_MS + TERMINATE_MS + WATCHDOG_MS);
      ck_assert_uint_eq (team->resets, 1);
      team_run (team, 40000);
      ck_assert_str_ne (team_runs_on (team, "web-1"), "");
    }
}
END_TEST

START_TEST (a_node_that_runs_nothing_is_left_alone)
{
  begin_with ("hardware");
  team_kill_service (team, 3);
  team_run (team, 60000);
  ck_assert_uint_eq (team->resets, 0);
  ck_assert (team->nodes[2].is_on);
}
END_TEST

/* The lease has grown, but the log still has the shorter promise. The idle node's device would be fed too late for it. */
START_TEST (nothing_starts_close_to_the_deadline)
{
  const gint64 last_start_us = (TEAM_LEASE_MS + TERMINATE_MS - CS_PROTECTION_LEAD_MS) * G_TIME_SPAN_MILLISECOND;
  CsEngine *engine;
  g_autoptr(CsWhy) late = NULL;
  CsClock now;

  begin_with ("hardware");
  engine = team->nodes[2].engine;
  now = team->now;
  now.steady_us += last_start_us - 1000;
  cs_engine_set_lease (engine, team->now.steady_us, team->now.steady_us + 2 * last_start_us, TRUE, &now);
  ck_assert (cs_lease_may_start (engine, NULL));
  now.steady_us += 2000;
  cs_engine_set_lease (engine, team->now.steady_us, team->now.steady_us + 2 * last_start_us, TRUE, &now);
  ck_assert (!cs_lease_may_start (engine, &late));
  ck_assert_pstr_eq (late->text, "this node is waiting for its lease to be renewed");
}
END_TEST

START_TEST (a_short_terminate_timeout_leaves_time_to_feed_the_device)
{
  guint stops_ms = cs_protection_make_promise (5000, 100, 250);

  ck_assert_uint_eq (stops_ms, 11352);
  ck_assert_int_eq (cs_protection_get_deadline_ms (stops_ms, 250), 9999);
}
END_TEST

START_TEST (a_weak_watchdog_counts_only_where_it_is_allowed)
{
  begin_with ("weak");
  ck_assert_str_eq (protection (), "not-protected");
  team_power_off (team, 2);
  team_run (team, 2 * WAIT_MS);
  ck_assert_owner ("web", "n2");
  ck_assert_ptr_nonnull (strstr (team_group (team, 3, "web")->reason, "no fence device"));
  ck_assert_fine (team_do (team, 1, "cluster", "SetProperties", g_variant_new_parsed ("({'AllowWeakWatchdog': <true>},)"), NULL));
  team_run (team, 1000);
  ck_assert_str_eq (protection (), "protected-weak");
  ck_assert_str_ne (team_runs_on (team, "web-1"), "");
}
END_TEST

START_TEST (who_keeps_its_groups_is_not_counted_on)
{
  begin_with ("hardware");
  ck_assert_fine (team_do (team, 1, "cluster", "SetProperties", g_variant_new_parsed ("({'OnLeaseLost': <'keep'>},)"), NULL));
  team_run (team, 1000);
  ck_assert_str_eq (protection (), "not-protected");
  team_disconnect (team, 2);
  team_run (team, 3 * WAIT_MS);
  ck_assert_runs_on ("web-1", "n2");
  ck_assert_owner ("web", "n2");
  ck_assert_uint_eq (team->resets, 0);
}
END_TEST

START_TEST (what_runs_on_without_the_service_is_not_counted_on)
{
  CsEngine *engine;

  begin_with ("hardware");
  engine = team->nodes[1].engine;
  ck_assert (!cs_engine_leaves_running (engine));
  cs_engine_withdraw (engine, &team->now);
  ck_assert (!cs_engine_leaves_running (engine)); /* the others do not know yet */
  team_run (team, 1000);
  ck_assert (cs_engine_leaves_running (engine));
  ck_assert_fine (team_do (team, 1, "cluster", "SetProperties", g_variant_new_parsed ("({'FencingPolicy': <'none'>},)"), TEAM_CONFIRM));
  team_run (team, 1000);
  ck_assert (!cs_engine_leaves_running (engine));
  ck_assert_fine (team_do (team, 1, "cluster", "SetProperties", g_variant_new_parsed ("({'OnLeaseLost': <'keep'>},)"), NULL));
  team_run (team, 1000);
  ck_assert (cs_engine_leaves_running (engine));
}
END_TEST

START_TEST (the_next_leader_counts_from_when_it_was_made)
{
  gint64 from_us;

  begin_with ("hardware");
  ck_assert_uint_eq (team->leader, 1);
  team_power_off (team, 2);
  team_run (team, 10000);
  from_us = team->now.steady_us;
  team_freeze (team, 1, FALSE); /* 3 alone has no majority: nobody leads */
  team_run (team, 5000);
  team_thaw (team, 1);
  team_run (team, WAIT_MS - 5000);
  ck_assert_owner ("web", "n2");
  ck_assert_int_ge (team->leads_since_us, from_us);
  team_run (team, 8000);
  ck_assert_str_ne (team_owner (team, "web"), "n2");
}
END_TEST

START_TEST (a_node_whose_watchdog_is_gone_says_so_before_it_starts_anything)
{
  begin_with ("hardware");
  team_power_off (team, 2);
  team->watchdog_ms = 0; /* its firmware has another setting now */
  team_power_on (team, 2);
  team_run (team, 3000);
  ck_assert_str_eq (protection (), "partly-protected");
  ck_assert_str_ne (team_runs_on (team, "web-1"), "");
}
END_TEST

static void
confirm_down_wrongly (const char *on_fenced)
{
  team_begin (3);
  make_online ("web", 2);
  ck_assert_fine (team_do (team, 1, "cluster", "SetProperties", g_variant_new_parsed ("({'OnLeaseLost': <'keep'>, 'OnFenced': <%s>},)", on_fenced), NULL));
  team->is_taken_over = TRUE; /* the operator is wrong */
  team_run (team, 100);
  team_disconnect (team, 2);
  team_run (team, 1000);
  ck_assert_fine (team_do (team, 1, "node:n2", "ConfirmDown", NULL, TEAM_CONFIRM));
  team_run (team, 1000);
  team_reconnect (team, 2);
}

START_TEST (who_is_counted_as_stopped_and_still_runs_something_ends_at_once)
{
  confirm_down_wrongly ("panic");
  team_run (team, 100);
  ck_assert_uint_eq (team->resets, 1);
  team_run (team, 10000);
  ck_assert_str_eq (cs_node_get_state (cs_model_get_node (team->nodes[0].model, "2")), "up");
}
END_TEST

START_TEST (who_is_counted_as_stopped_and_still_runs_something_may_end_in_order)
{
  confirm_down_wrongly ("stop");
  team_run (team, 20000);
  ck_assert_uint_eq (team->resets, 0);
  ck_assert (team->nodes[1].has_exited);
  ck_assert_str_ne (team_runs_on (team, "web-1"), "n2");
}
END_TEST

START_TEST (who_has_stopped_in_time_comes_back_whatever_it_would_do_otherwise)
{
  begin_with ("hardware");
  ck_assert_fine (team_do (team, 1, "cluster", "SetProperties", g_variant_new_parsed ("({'OnFenced': <'stop'>},)"), NULL));
  team_run (team, 100);
  team_disconnect (team, 2);
  team_run (team, 2 * WAIT_MS);
  team_reconnect (team, 2);
  team_run (team, 10000);
  ck_assert (!team->nodes[1].has_exited);
  ck_assert_str_eq (cs_node_get_state (cs_model_get_node (team->nodes[0].model, "2")), "up");
}
END_TEST

START_TEST (what_remains_keeps_the_watchdog_armed)
{
  begin_with ("hardware");
  g_hash_table_add (team->nodes[1].stuck, g_strdup ("web-0"));
  ck_assert_fine (team_do (team, 1, "group:web", "Offline", NULL, NULL));
  team_run (team, 3000);
  team_kill_service (team, 2);
  team_run (team, 2 * WAIT_MS);
  ck_assert_uint_eq (team->resets, 1);
}
END_TEST

START_TEST (a_service_without_its_database_leaves_the_watchdog_armed_until_all_has_ended)
{
  for (guint is_stuck = 0; is_stuck <= 1; is_stuck++)
    {
      g_autoptr(CsModel) model = cs_model_new ("2");
      g_autoptr(CsMembership) nobody = cs_membership_new ();
      CsEngine *engine = cs_engine_new (model);
      CsClock now = { .steady_us = G_USEC_PER_SEC };
      CsReport report = { .kind = CS_REPORT_ATTACHED, .resource_id = (char *) "unknown", .state = CS_RESOURCE_ONLINE };

      cs_engine_set_membership (engine, nobody, &now);
      cs_engine_set_watchdog (engine, "hardware", WATCHDOG_MS, &now);
      cs_engine_start (engine, &now);
      ck_assert_int_eq (cs_engine_get_deadline (engine), 0);
      cs_engine_set_lease (engine, 0, 2 * now.steady_us, FALSE, &now);
      cs_engine_report (engine, &report, &now);
      cs_engine_report (engine, &(CsReport) { .kind = CS_REPORT_SETTLED }, &now);
      report.kind = CS_REPORT_STATE;
      report.state = is_stuck ? CS_RESOURCE_OFFLINE_PENDING : CS_RESOURCE_OFFLINE;
      cs_engine_report (engine, &report, &now);
      g_ptr_array_unref (cs_engine_take_actions (engine, &now));
      ck_assert_int_eq (cs_engine_get_deadline (engine), is_stuck ? 0 : G_MAXINT64);
      cs_engine_free (engine);
    }
}
END_TEST

/* The service of n2 restarts without quorum. Its database lacks db-0, of which a dead monitor has left something. */
START_TEST (an_unknown_leftover_keeps_the_watchdog_armed_and_is_terminated_later)
{
  g_autofree char *id = NULL;

  begin_with ("hardware");
  ck_assert_fine (team_do (team, 1, "group:web", "Offline", NULL, NULL));
  team_run (team, 1000);
  team_kill_service (team, 2);
  team_disconnect (team, 2);
  team_make (team, "db", 1);
  id = g_strdup (team_resource (team, 1, "db-0")->id);
  team_monitor_of (&team->nodes[1], id)->state = MONITOR_LOST;
  team_start_service (team, 2);
  team_run (team, 1000);
  ck_assert_ptr_null (cs_model_get_resource (team->nodes[1].model, id));
  ck_assert_int_eq (cs_engine_get_deadline (team->nodes[1].engine), 0);
  team_reconnect (team, 2);
  team_run (team, 5000);
  ck_assert_int_eq (team_monitor (team, 2, "db-0")->state, MONITOR_DOWN);
  ck_assert_int_eq (cs_engine_get_deadline (team->nodes[1].engine), G_MAXINT64);
}
END_TEST

START_TEST (the_leftover_of_a_deleted_resource_does_not_keep_the_watchdog_armed)
{
  begin_with ("hardware");
  team_kill_service (team, 3);
  team_monitor_of (&team->nodes[2], "feedfacefeedface")->state = MONITOR_LOST;
  team_start_service (team, 3);
  team_run (team, 5000);
  team_disconnect (team, 3);
  team_run (team, 2 * WAIT_MS);
  ck_assert_uint_eq (team->resets, 0);
}
END_TEST

int
main (void)
{
  const TTest *const tests[] = {
    what_a_dead_monitor_left_keeps_the_watchdog_armed, a_service_without_its_database_leaves_the_watchdog_armed_until_all_has_ended,
    the_groups_of_a_dead_node_wait_for_its_watchdog, a_node_that_is_cut_off_has_stopped_by_then_and_comes_back, what_cannot_be_stopped_costs_the_machine,
    a_service_that_hangs_or_is_gone_costs_the_machine, a_node_that_runs_nothing_is_left_alone, a_weak_watchdog_counts_only_where_it_is_allowed,
    who_keeps_its_groups_is_not_counted_on, what_runs_on_without_the_service_is_not_counted_on, the_next_leader_counts_from_when_it_was_made,
    a_node_whose_watchdog_is_gone_says_so_before_it_starts_anything, who_is_counted_as_stopped_and_still_runs_something_ends_at_once,
    who_is_counted_as_stopped_and_still_runs_something_may_end_in_order, who_has_stopped_in_time_comes_back_whatever_it_would_do_otherwise,
    an_unknown_leftover_keeps_the_watchdog_armed_and_is_terminated_later,
    the_leftover_of_a_deleted_resource_does_not_keep_the_watchdog_armed,
    what_remains_keeps_the_watchdog_armed, nothing_starts_close_to_the_deadline, a_short_terminate_timeout_leaves_time_to_feed_the_device,
  };

  return team_check_run ("engine-self-fencing", tests, G_N_ELEMENTS (tests));
}
