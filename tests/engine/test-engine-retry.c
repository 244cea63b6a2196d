/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "team-check.h"

/* A group that has failed on every node comes back without an operator. */

#define MINUTE_MS (60 * 1000)

static guint
count_starts (void)
{
  guint count = 0;

  for (guint i = 0; i < team->n_nodes; i++)
    count += team->nodes[i].orders[CS_ORDER_ONLINE];
  return count;
}

static void
repair (guint number)
{
  g_hash_table_remove_all (team->nodes[number - 1].refused);
}

static void
gain_link (guint number)
{
  cs_engine_machine_changed (team->nodes[number - 1].engine, FALSE, &team->now);
  team_flush (&team->nodes[number - 1]);
}

/* Returns: the number of the node that owns the failed group after @ms */
static guint
fail_everywhere (guint ms)
{
  for (guint i = 0; i < team->n_nodes; i++)
    g_hash_table_add (team->nodes[i].refused, g_strdup ("web-0"));
  team_fail (team, team_runs_on (team, "web-0")[1] - '0', "web-0");
  team_run (team, ms);
  ck_assert_runs_on ("web-0", "");
  return team_owner (team, "web")[1] - '0';
}

static void
begin (guint n_nodes)
{
  team_begin (n_nodes);
  team_online ("web", 1);
}

static void
assert_reason (const char *part)
{
  const char *reason = team_group (team, team->leader, "web")->reason;

  ck_assert_msg (reason != NULL && strstr (reason, part) != NULL, "%s", reason);
}

START_TEST (a_slow_start_has_a_reason)
{
  begin (2);
  team->online_ms = 20000;
  team_fail (team, 1, "web-0");
  team_run (team, 4000);
  ck_assert_int_eq (team_group (team, 2, "web")->state, CS_GROUP_PENDING);
  ck_assert_pstr_eq (team_group (team, 2, "web")->reason, NULL);
  team_run (team, 2000);
  ck_assert_pstr_eq (team_group (team, 2, "web")->reason, "“web-0” is still starting");
  team_run (team, 20000);
  ck_assert_pstr_eq (team_group (team, 2, "web")->reason, NULL);
}
END_TEST

START_TEST (a_threshold_of_zero_is_explained)
{
  g_autofree char *findings = NULL;

  begin (2);
  team_set ("group:web", "{'FailoverThreshold': <uint32 0>}");
  ck_assert_fine (team_do (team, 1, "cluster", "Validate", NULL, NULL));
  findings = g_variant_print (team->result, FALSE);
  ck_assert_ptr_nonnull (strstr (findings, "still fails over with FailoverThreshold=0"));
}
END_TEST

START_TEST (the_wait_doubles_up_to_the_retry_period)
{
  static const guint waits_s[] = { 5, 10, 20, 30, 30 };

  begin (1);
  team_set ("resource:web-0", "{'RetryPeriodOnFailureMs': <uint32 30000>}");
  fail_everywhere (500);
  for (guint i = 0; i < G_N_ELEMENTS (waits_s); i++)
    {
      guint before = count_starts ();

      team_run (team, waits_s[i] * 1000 - 1000);
      ck_assert_uint_eq (count_starts (), before);
      team_run (team, 1100);
      ck_assert_uint_eq (count_starts (), before + 1);
    }
}
END_TEST

START_TEST (a_group_that_fails_everywhere_backs_off)
{
  guint before;

  begin (3);
  team_set ("resource:web-0", "{'RetryPeriodOnFailureMs': <uint32 60000>}");
  fail_everywhere (10 * MINUTE_MS);
  before = count_starts ();
  team_run (team, MINUTE_MS + 500);
  ck_assert_uint_eq (count_starts (), before + 3);
}
END_TEST

START_TEST (a_new_outage_begins_with_the_shortest_wait)
{
  begin (1);
  fail_everywhere (10 * MINUTE_MS);
  repair (1);
  team_run (team, 20 * MINUTE_MS);
  fail_everywhere (1000);
  repair (1);
  team_run (team, 5000);
  ck_assert_runs_on ("web-0", "n1");
}
END_TEST

START_TEST (a_retry_reaches_the_only_healthy_node)
{
  for (guint healthy = 1; healthy <= 3; healthy++)
    {
      begin (3);
      team_set ("group:web", "{'FailoverThreshold': <uint32 0>}");
      fail_everywhere (2000);
      repair (healthy);
      team_run (team, 6000);
      ck_assert_runs_on ("web-0", team->nodes[healthy - 1].name);
    }
}
END_TEST

START_TEST (a_link_on_any_node_triggers_a_retry)
{
  for (guint healthy = 1; healthy <= 3; healthy++)
    {
      begin (3);
      fail_everywhere (9 * MINUTE_MS);
      repair (healthy);
      team_run (team, 2000);
      ck_assert_runs_on ("web-0", "");
      gain_link (healthy);
      team_run (team, 2000);
      ck_assert_runs_on ("web-0", team->nodes[healthy - 1].name);
    }
}
END_TEST

START_TEST (a_link_that_works_only_later_is_not_missed)
{
  guint owner;

  begin (2);
  owner = fail_everywhere (9 * MINUTE_MS);
  gain_link (owner);
  team_run (team, 2000);
  repair (owner);
  team_run (team, 6000);
  ck_assert_runs_on ("web-0", team->nodes[owner - 1].name);
}
END_TEST

START_TEST (a_flapping_link_is_rate_limited)
{
  guint before = 0;

  begin (1);
  fail_everywhere (1000);
  for (guint second = 0; second < 600; second++)
    {
      before = second == 300 ? count_starts () : before;
      gain_link (1);
      team_run (team, 1000);
    }
  ck_assert_uint_le (count_starts () - before, 11);
}
END_TEST

START_TEST (a_new_possible_owner_gets_the_group)
{
  begin (3);
  ck_assert_fine (team_do (team, 1, "node:n3", "Pause", NULL, NULL));
  fail_everywhere (9 * MINUTE_MS);
  assert_reason ("it is paused");
  repair (3);
  ck_assert_fine (team_do (team, 1, "node:n3", "Resume", NULL, NULL));
  team_run (team, 1000);
  ck_assert_runs_on ("web-0", "n3");
}
END_TEST

START_TEST (a_corrected_property_triggers_a_retry)
{
  begin (1);
  fail_everywhere (9 * MINUTE_MS);
  repair (1);
  team_set ("resource:web-0", "{'RetryPeriodOnFailureMs': <uint32 4294967295>}");
  gain_link (1);
  team_run (team, 30 * MINUTE_MS);
  assert_reason ("cluster resource online web-0");
  team_set ("resource:web-0", "{'RetryPeriodOnFailureMs': <uint32 60000>}");
  team_run (team, 500);
  ck_assert_runs_on ("web-0", "n1");
}
END_TEST

START_TEST (a_paused_owner_hands_back_to_a_node_that_failed_before)
{
  begin (2);
  g_hash_table_add (team->nodes[0].refused, g_strdup ("web-0"));
  team_fail (team, 1, "web-0");
  team_run (team, 2000);
  repair (1);
  ck_assert_fine (team_do (team, 1, "node:n2", "Pause", NULL, NULL));
  team_run (team, 100);
  team_fail (team, 2, "web-0");
  team_run (team, 2000);
  ck_assert_runs_on ("web-0", "n1");
}
END_TEST

START_TEST (no_restart_is_recorded_on_hold)
{
  begin (1);
  ck_assert_fine (team_do (team, 1, "group:web", "Hold", NULL, NULL));
  team_fail (team, 1, "web-0");
  team_run (team, MINUTE_MS);
  ck_assert (team_has_event (team, "restart-held", "web-0"));
  ck_assert (!team_has_event (team, "restart", "web-0"));
  assert_reason ("on hold");
  ck_assert_fine (team_do (team, 1, "group:web", "Release", NULL, NULL));
  team_run (team, 500);
  ck_assert_runs_on ("web-0", "n1");
}
END_TEST

START_TEST (priority_0_is_the_reason_after_a_node_loss)
{
  begin (3);
  team_set ("group:web", "{'Priority': <uint32 0>}");
  team_power_off (team, 1);
  team_run (team, 1000);
  ck_assert_fine (team_do (team, 2, "node:n1", "ConfirmDown", NULL, TEAM_CONFIRM));
  team_run (team, 1000);
  ck_assert_runs_on ("web-0", "");
  assert_reason ("Priority=0");
}
END_TEST

START_TEST (a_resource_that_is_found_online_has_no_reason)
{
  begin (3);
  team_kill_service (team, 1);
  team->nodes[0].attaches_late = TRUE;
  team_start_service (team, 1);
  team_run (team, 1000);
  ck_assert_ptr_nonnull (team_resource (team, 1, "web-0")->reason);
  team_attach (&team->nodes[0]);
  team_run (team, 1000);
  ck_assert_seen (2, "web-0", "online");
  ck_assert_ptr_null (team_resource (team, 2, "web-0")->reason);
}
END_TEST

int
main (void)
{
  const TTest *const tests[] = {
    a_slow_start_has_a_reason,
    a_threshold_of_zero_is_explained,
    the_wait_doubles_up_to_the_retry_period,
    a_group_that_fails_everywhere_backs_off,
    a_new_outage_begins_with_the_shortest_wait,
    a_retry_reaches_the_only_healthy_node,
    a_link_on_any_node_triggers_a_retry,
    a_link_that_works_only_later_is_not_missed,
    a_flapping_link_is_rate_limited,
    a_new_possible_owner_gets_the_group,
    a_corrected_property_triggers_a_retry,
    a_paused_owner_hands_back_to_a_node_that_failed_before,
    no_restart_is_recorded_on_hold,
    priority_0_is_the_reason_after_a_node_loss,
    a_resource_that_is_found_online_has_no_reason,
  };

  return team_check_run ("engine-retry", tests, G_N_ELEMENTS (tests));
}
