/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-readiness.h"
#include "drill-fixture.h"

#define assert_problems(number, expected) team_assert_nodes (team_list_problems (number), expected, __LINE__)

START_TEST (a_fence_drill_reboots_one_node)
{
  for (guint i = 0; i < 4; i++)
    {
      const char *node = i % 2 == 0 ? "n1" : "n2";
      guint n_nodes = i < 2 ? 3 : 2;

      drill_begin_fence (n_nodes, node);
      drill_assert_end ("done", "dddddddd", "");
      ck_assert_runs_on ("web-1", node);
      ck_assert_uint_eq (team->nodes[i % 2].boots, team->nodes[1 - i % 2].boots + 1);
      ck_assert (n_nodes == 2 || team->fences == 1); /* the survivor of two needs its own proof */
    }
}
END_TEST

START_TEST (a_bad_device_is_tried_once)
{
  static const TeamFence faults[] = { FENCE_FAILS, FENCE_LIES, FENCE_IS_MUTE };

  for (guint i = 0; i < G_N_ELEMENTS (faults); i++)
    {
      drill_begin_fence (3, "n2");
      team->fence = faults[i];
      drill_assert_end ("failed", "ddfsdsds", "was not fenced");
      team_run (team, 600000);
      ck_assert_uint_eq (team->fences, 1);
      ck_assert_runs_on ("web-1", "n2");
    }
}
END_TEST

START_TEST (a_device_that_hits_the_coordinator_is_not_tried_again)
{
  drill_set_up (3);
  ck_assert_done (team_finish (1, "group:web", "Move", team_path (team, "n3")));
  ck_assert_fine (team_do (team, 1, "node:n2", "DrillFence", NULL, NULL));
  drill_reach (2);
  team_run (team, 500);
  team_power_off (team, 1);
  drill_assert_end ("failed", "ddfsdsds", "node “n1” went down when node “n2” was fenced");
  ck_assert_uint_eq (team->fences, 1);
  ck_assert_str_eq (drill_get_node_state ("2"), "up");
}
END_TEST

START_TEST (the_wrong_machine_does_not_count_as_fenced)
{
  drill_begin_fence (3, "n2");
  team->fence = FENCE_LIES;
  drill_reach (2);
  ck_assert_owner ("web", "n1");
  team_run (team, 500);
  team_power_off (team, 1);
  drill_assert_end ("failed", "ddfsdsds", "node “n1” went down");
  ck_assert (team_has_event (team, "node-fenced", "n1"));
  ck_assert_ptr_null (cs_tree_lookup (cs_model_get_tree (team->nodes[2].model), "/nodes/1/LastFenced", NULL));
  assert_problems (3, "node-down:n1 >quorum-at-risk "
                      "fence-device-failed:switch >fencing-failed:n1 >fencing-failed:n2 >fencing-failed:n3");
}
END_TEST

START_TEST (a_node_that_was_only_unreachable_does_not_pass)
{
  drill_begin_fence (3, "n2");
  team->fence = FENCE_LIES;
  drill_reach (2);
  team_run (team, 500);
  team_disconnect (team, 2);
  drill_reach (3);
  team_reconnect (team, 2);
  drill_assert_end ("failed", "dddfdsds", "did not reboot");
  ck_assert_refused (team_do (team, 1, "fence-device:switch", "Test", team_path (team, "n2"), NULL),
                     CLUSTER_ERROR_FAILED);
  assert_problems (3, "fence-device-failed:switch >fencing-failed:n1 >fencing-failed:n2 >fencing-failed:n3");
}
END_TEST

START_TEST (a_pause_by_an_operator_outlasts_the_fence_drill)
{
  drill_begin_fence (3, "n2");
  drill_reach (3);
  ck_assert_fine (team_do (team, 1, "node:n2", "Pause", NULL, NULL));
  drill_assert_end ("done", "ddddsssd", "");
  ck_assert_str_eq (drill_get_node_state ("2"), "paused");
}
END_TEST

START_TEST (an_operators_reason_does_not_make_the_pause_a_drills)
{
  drill_begin_fence (3, "n2");
  drill_reach (3);
  ck_assert_fine (team_do (team, 1, "node:n2", "Pause", NULL, "{'reason': <'cluster drill --fence'>}"));
  drill_assert_end ("done", "ddddsssd", "");
  ck_assert_str_eq (drill_get_node_state ("2"), "paused");
}
END_TEST

START_TEST (no_drill_passes_with_a_broken_replica)
{
  team_database ();
  team->hears_machines = TRUE;
  team->fence_boot_ms = 20000;
  team_add_fencing ();
  ck_assert_fine (team_do (team, 1, "node:n3", "DrillFence", NULL, NULL));
  drill_reach (3);
  team_break (3, "db-0");
  drill_assert_end ("failed", "dddddfds", "“n3”");
  ck_assert_refused (drill_start ("db", NULL), CLUSTER_ERROR_INVALID_STATE);
  ck_assert_fine (team_do (team, 1, "node:n3", "Pause", NULL, NULL));
  ck_assert_fine (drill_start ("db", NULL));
  drill_assert_end ("done", "ddsdd", "");
}
END_TEST

START_TEST (a_device_stays_unproven_for_each_node_that_it_missed)
{
  drill_begin_fence (3, "n2");
  team->fence = FENCE_FAILS;
  drill_assert_end ("failed", "ddfsdsds", "was not fenced");
  ck_assert_fine (team_do (team, 1, "node:n3", "DrillFence", NULL, NULL));
  drill_assert_end ("failed", "ddfsdsds", "was not fenced");
  team->fence = FENCE_WORKS;
  ck_assert_fine (team_do (team, 1, "node:n3", "DrillFence", NULL, NULL));
  drill_assert_end ("done", "dddddddd", "");
  assert_problems (1, "fencing-unproven:switch:n2");
}
END_TEST

START_TEST (a_drain_that_breaks_a_dependent_prevents_the_fencing)
{
  drill_set_up (3);
  team_online ("app", 1);
  ck_assert_done (team_finish (1, "group:app", "Move", team_path (team, "n3")));
  ck_assert_fine (team_depend ("app", "web", NULL));
  for (guint i = 1; i <= 3; i++)
    team_break (i, "app-0");
  ck_assert_fine (team_do (team, 1, "node:n1", "DrillFence", NULL, NULL));
  drill_assert_end ("failed", "dfssdsds", "“app-0” failed");
  ck_assert_uint_eq (team->fences, 0);
}
END_TEST

START_TEST (a_refusal_offers_no_option_that_drills_lack)
{
  g_autofree char *obstacle = NULL;

  drill_set_up (3);
  team_allow_only ("web-0", "n1", NULL);
  obstacle = cs_readiness_find_obstacle (team->nodes[0].engine, cs_model_get_node (team->nodes[0].model, "1"));
  ck_assert_contains (obstacle, "“web”");
  ck_assert_ptr_null (strstr (obstacle, "--allow-downtime"));
}
END_TEST

int
main (void)
{
  const TTest *const tests[] = {
    a_fence_drill_reboots_one_node,
    a_bad_device_is_tried_once,
    a_device_that_hits_the_coordinator_is_not_tried_again,
    the_wrong_machine_does_not_count_as_fenced,
    a_node_that_was_only_unreachable_does_not_pass,
    a_pause_by_an_operator_outlasts_the_fence_drill,
    an_operators_reason_does_not_make_the_pause_a_drills,
    no_drill_passes_with_a_broken_replica,
    a_device_stays_unproven_for_each_node_that_it_missed,
    a_drain_that_breaks_a_dependent_prevents_the_fencing,
    a_refusal_offers_no_option_that_drills_lack,
  };

  return team_check_run ("engine-fence-drill", tests, G_N_ELEMENTS (tests));
}
