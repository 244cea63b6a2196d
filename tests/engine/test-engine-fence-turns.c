/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-fence-turns.h"
#include "team-problems.h"

/* Two nodes that fence each other, and what they say about it. */

static guint
get_turn_ms (guint number)
{
  return cs_fence_turns_get_length_ms (team->nodes[number - 1].engine);
}

static gboolean
warns_of_unknown_time (void)
{
  g_autofree char *findings = NULL;

  ck_assert_fine (team_do (team, 1, "cluster", "Validate", NULL, NULL));
  findings = g_variant_print (team->result, FALSE);
  return strstr (findings, "can power each other off") != NULL;
}

static void
begin_pair (void)
{
  team_begin (2);
  team_online ("web", 1);
  team_add_fencing ();
}

static void
add_device (const char *name, const char *agent, const char *node, const char *levels)
{
  ck_assert_fine (
    team_do (team, 1, "cluster", "CreateFenceDevice", g_variant_new_parsed ("(%s, %s, @a{sv} {})", name, agent), NULL));
  ck_assert_fine (team_do (team, 1, node, "SetFenceLevels", g_variant_new_parsed (levels), NULL));
  team_run (team, 1000);
}

static void
check_drill (const char *node)
{
  begin_pair ();
  ck_assert (warns_of_unknown_time ());
  team->fence_ms = 8000;
  team->fence_boot_ms = 20000;
  ck_assert_fine (team_do (team, 1, node, "DrillFence", NULL, TEAM_CONFIRM));
  team_run (team, 180000);
  ck_assert (!warns_of_unknown_time ());
  ck_assert_uint_eq (get_turn_ms (1), get_turn_ms (2));
  ck_assert_uint_ge (get_turn_ms (1), 14000);
  ck_assert_uint_le (get_turn_ms (1), 16000);
  team->fences = team->fence_boot_ms = 0;
  team_disconnect (team, 2);
  team_run (team, 60000);
  ck_assert_uint_eq (team->fences, 1);
  ck_assert_runs_on ("web-0", "n1");
}

START_TEST (a_drill_of_the_coordinator_stretches_the_turns)
{
  check_drill ("node:n1");
}
END_TEST

START_TEST (a_drill_of_the_other_node_stretches_the_turns)
{
  check_drill ("node:n2");
}
END_TEST

/* The device would complete a second order even after its sender has lost power. */
START_TEST (a_slow_device_that_was_never_timed_gets_one_order)
{
  begin_pair ();
  team->fence_ms = 12000;
  team_disconnect (team, 2);
  team_run (team, 60000);
  ck_assert_uint_eq (team->fences, 1);
  ck_assert_runs_on ("web-0", "n1");
}
END_TEST

START_TEST (a_drill_of_a_fast_device_shortens_the_turns)
{
  begin_pair ();
  ck_assert_uint_eq (get_turn_ms (1), 15000);
  team->fence_ms = 500;
  team->fence_boot_ms = 20000;
  ck_assert_fine (team_do (team, 1, "node:n2", "DrillFence", NULL, TEAM_CONFIRM));
  team_run (team, 180000);
  ck_assert_uint_eq (get_turn_ms (1), 5000);
}
END_TEST

START_TEST (a_node_that_was_off_already_proves_no_time)
{
  begin_pair ();
  team->fence_ms = 4000;
  team_power_off (team, 2);
  team_run (team, 20000);
  team_power_on (team, 2);
  team_run (team, 20000);
  ck_assert_uint_eq (get_turn_ms (2), 15000);
  ck_assert (warns_of_unknown_time ());
  ck_assert_fine (
    team_do (team, 1, "cluster", "SetProperties", g_variant_new_parsed ("({'FenceDelayMs': <@u 6000>},)"), NULL));
  ck_assert_uint_eq (get_turn_ms (1), 9000);
  ck_assert (!warns_of_unknown_time ());
}
END_TEST

START_TEST (the_delay_of_one_device_does_not_make_the_turns_meet)
{
  begin_pair ();
  add_device ("slow", "fence_wti", "node:n2", "([['slow']],)");
  ck_assert_fine (
    team_do (team, 1, "fence-device:slow", "SetProperties", g_variant_new_parsed ("({'DelayMs': <@u 5000>},)"), NULL));
  ck_assert_uint_eq (get_turn_ms (1), 20000);
}
END_TEST

/* The turns of n1 begin at 0, 10 and 20 s. Without them, it would retry at 15 s, together with n2. */
START_TEST (a_retry_waits_for_the_own_turn)
{
  begin_pair ();
  ck_assert_fine (
    team_do (team, 1, "cluster", "SetProperties", g_variant_new_parsed ("({'FenceDelayMs': <@u 5000>},)"), NULL));
  team_run (team, 5000);
  team->fence = FENCE_FAILS;
  team->fence_ms = 5000;
  team_power_off (team, 2);
  team_run (team, 19000);
  ck_assert_uint_eq (team->fences, 1);
  team_run (team, 2000);
  ck_assert_uint_eq (team->fences, 2);
}
END_TEST

START_TEST (the_order_is_withdrawn_when_the_node_returns)
{
  begin_pair ();
  team->fence_ms = 30000;
  team_power_off (team, 2);
  team_run (team, 10000);
  ck_assert_uint_eq (team->fence_withdrawals, 0);
  team_power_on (team, 2);
  team_run (team, 5000);
  ck_assert_uint_eq (team->fence_withdrawals, 1);
}
END_TEST

/* The device completes the withdrawn order, and the node is powered on again. */
START_TEST (a_late_power_off_needs_no_operator)
{
  g_autofree char *problems = NULL;

  begin_pair ();
  team->fence_ms = 30000;
  team->fence_boot_ms = 20000;
  team_power_off (team, 2);
  team_run (team, 10000);
  team_power_on (team, 2);
  team_run (team, 25000);
  ck_assert (!team->nodes[1].is_on);
  ck_assert_runs_on ("web-0", "n1");
  team_run (team, 120000);
  problems = team_list_problems (1);
  ck_assert_str_eq (problems, "");
}
END_TEST

START_TEST (a_device_that_may_be_slow_is_a_problem_until_it_is_timed)
{
  g_autofree char *before = NULL, *after = NULL;

  team_begin (2);
  team_online ("web", 1);
  add_device ("pdu", "fence_wti", "node:n1", "([['pdu']],)");
  add_device ("switch", "fence_aws", "node:n2", "([['switch']],)");
  before = team_list_problems (1);
  ck_assert_str_eq (before, "fencing-untimed:switch:n2");
  team->fence_ms = 40000;
  team->fence_boot_ms = 20000;
  ck_assert_fine (team_do (team, 1, "node:n2", "DrillFence", NULL, TEAM_CONFIRM));
  team_run (team, 180000);
  after = team_list_problems (1);
  ck_assert_str_eq (after, "");
  team->fences = team->fence_boot_ms = 0;
  team_disconnect (team, 2);
  team_run (team, 180000);
  ck_assert_uint_eq (team->fences, 1);
}
END_TEST

START_TEST (a_controller_alone_does_not_cover_a_power_failure)
{
  g_autofree char *alone = NULL, *together = NULL, *covered = NULL;

  team_begin (3);
  team_online ("web", 1);
  team_add_fencing ();
  add_device ("bmc", "fence_ipmilan", "node:n2", "([['bmc']],)");
  alone = team_list_problems (1);
  ck_assert_str_eq (alone, "fencing-needs-power");
  add_device ("a", "fence_wti", "node:n2", "([['bmc', 'a']],)");
  together = team_list_problems (1);
  ck_assert_str_eq (together, "fencing-needs-power");
  ck_assert_fine (team_do (team, 1, "node:n2", "SetFenceLevels", g_variant_new_parsed ("([['bmc'], ['a']],)"), NULL));
  team_run (team, 1000);
  covered = team_list_problems (1);
  ck_assert_str_eq (covered, "");
}
END_TEST

START_TEST (only_a_majority_calls_a_node_down)
{
  CsNode *third;

  team_begin (3);
  team_power_off (team, 3);
  team_run (team, 30000);
  third = cs_model_get_node (team->nodes[0].model, "3");
  ck_assert_str_eq (cs_node_describe_state (third), "down");
  team_disconnect (team, 2);
  team_run (team, 30000);
  ck_assert_str_eq (cs_node_describe_state (third), "unreachable");
  ck_assert_str_eq (cs_node_get_state (third), "down");
  ck_assert (cs_node_is_unreachable (cs_model_get_node (team->nodes[0].model, "2")));
  team_reconnect (team, 2);
  team_run (team, 30000);
  ck_assert_str_eq (cs_node_describe_state (cs_model_get_node (team->nodes[0].model, "3")), "down");
}
END_TEST

int
main (void)
{
  const TTest *const tests[] = {
    a_drill_of_the_coordinator_stretches_the_turns,
    a_drill_of_the_other_node_stretches_the_turns,
    a_slow_device_that_was_never_timed_gets_one_order,
    a_drill_of_a_fast_device_shortens_the_turns,
    a_node_that_was_off_already_proves_no_time,
    the_delay_of_one_device_does_not_make_the_turns_meet,
    a_retry_waits_for_the_own_turn,
    the_order_is_withdrawn_when_the_node_returns,
    a_late_power_off_needs_no_operator,
    a_device_that_may_be_slow_is_a_problem_until_it_is_timed,
    a_controller_alone_does_not_cover_a_power_failure,
    only_a_majority_calls_a_node_down,
  };

  return team_check_run ("fence-turns", tests, G_N_ELEMENTS (tests));
}
