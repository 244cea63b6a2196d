/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-action.h"
#include "cs-commit.h"
#include "cs-engine-state.h"
#include "cs-lease.h"
#include "cs-run.h"
#include "expect-abort.h"
#include "team-check.h"

/* Each case damages the state of a healthy cluster, in which node 1 runs the group "web". */

static CsEngine *
get_engine (guint number)
{
  return team->nodes[number - 1].engine;
}

static void
step (guint number)
{
  cs_engine_touch_group (get_engine (number), team_group (team, number, "web"));
  g_ptr_array_unref (cs_engine_take_actions (get_engine (number), &team->now));
}

static void
order_start (guint number)
{
  cs_action_add_order (get_engine (number), CS_ORDER_ONLINE, team_resource (team, number, "web-0")->id, 1, NULL);
  step (number);
}

static void
start_on_another_node (void)
{
  order_start (2);
}

static void
start_without_a_lease (void)
{
  get_engine (1)->lease->until_us = team->now.steady_us;
  order_start (1);
}

static void
run_on_another_node (void)
{
  cs_engine_resource_run (team_resource (team, 2, "web-0"))->here = CS_RESOURCE_ONLINE;
  step (2);
}

static void
outlive_the_lease (void)
{
  CsLease *lease = get_engine (1)->lease;

  lease->is_over = TRUE;
  lease->until_us = lease->terminated_us = team->now.steady_us;
  step (1);
}

static void
extend_the_lease_without_a_timer (void)
{
  get_engine (1)->lease->until_us++;
  step (1);
}

static void
show_another_state (void)
{
  team_resource (team, 1, "web-0")->state = CS_RESOURCE_OFFLINE;
  step (1);
}

static void
delay_a_restart_without_a_timer (void)
{
  cs_engine_resource_run (team_resource (team, 1, "web-0"))->recovery.due_us = team->now.steady_us + 1;
  step (1);
}

static void
lose_a_touched_resource (void)
{
  cs_engine_resource_run (team_resource (team, 1, "web-0"))->is_touched = TRUE;
  step (1);
}

static void
keep_an_old_token (void)
{
  cs_engine_group_run (team_group (team, 1, "web"))->token = 1;
  step (1);
}

static void
await_no_commit (void)
{
  cs_engine_group_run (team_group (team, 1, "web"))->is_change_asked = TRUE;
  step (1);
}

static void
keep_the_structure_reserved (void)
{
  get_engine (1)->commits->is_exclusive_busy = TRUE;
  step (1);
}

START_TEST (a_violated_invariant_aborts_a_test_build)
{
  team_begin (3);
  team_online ("web", 1);
  ck_assert_runs_on ("web-0", "n1");
  expect_abort (start_on_another_node, "only a host of the group starts a resource");
  expect_abort (start_without_a_lease, "nothing is started without a lease");
  expect_abort (run_on_another_node, "only a host of the group keeps a resource running");
  expect_abort (outlive_the_lease, "the end of the lease terminates every resource");
  expect_abort (extend_the_lease_without_a_timer, "the end of the lease has a timer");
  expect_abort (show_another_state, "the owner shows the state that the resource has there");
  expect_abort (delay_a_restart_without_a_timer, "a delayed restart or a retry has a timer");
  expect_abort (lose_a_touched_resource, "a touched resource is in a dirty group");
  expect_abort (keep_an_old_token, "the ownership token is the revision of Owner");
  expect_abort (await_no_commit, "a group waits only for a commit that is in flight");
  expect_abort (keep_the_structure_reserved, "only a commit in flight reserves");
}
END_TEST

int
main (void)
{
  const TTest *tests[] = { a_violated_invariant_aborts_a_test_build };

  return team_check_run ("engine-invariants", tests, G_N_ELEMENTS (tests));
}
