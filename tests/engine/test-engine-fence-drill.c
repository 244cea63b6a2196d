/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-pair.h"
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

/* The drill of n2 stops n1, which has just taken the group. */
static void
hit_wrong_machine (guint n_nodes)
{
  drill_begin_fence (n_nodes, "n2");
  team->fence = FENCE_LIES;
  drill_reach (2);
  ck_assert_owner ("web", "n1");
  team_run (team, 500);
  team_power_off (team, 1);
}

START_TEST (the_wrong_machine_is_fenced_only_on_request)
{
  g_autofree char *problems = NULL;

  hit_wrong_machine (3);
  drill_assert_end ("failed", "ddfsdsss", "node “n1” went down");
  team_run (team, 600000);
  ck_assert_uint_eq (team->fences, 1);
  ck_assert (!team_has_event (team, "node-fenced", "n1"));
  ck_assert_ptr_null (cs_tree_lookup (cs_model_get_tree (team->nodes[2].model), "/nodes/1/LastFenced", NULL));
  problems = team_list_problems (3);
  ck_assert_contains (problems, "fence-device-failed:switch");
  team->fence = FENCE_WORKS;
  ck_assert_fine (team_do (team, 3, "node:n1", "Fence", NULL, NULL));
  team_run (team, 10000);
  ck_assert (team_has_event (team, "node-fenced", "n1"));
}
END_TEST

START_TEST (the_wrong_machine_does_not_keep_a_safe_group)
{
  drill_set_up (3);
  team_set ("resource:web-0", "{'SafeWithoutFencing': <'yes'>}");
  team_set ("resource:web-1", "{'SafeWithoutFencing': <'yes'>}");
  ck_assert_done (team_finish (1, "group:web", "Move", team_path (team, "n2")));
  ck_assert_fine (team_do (team, 1, "node:n2", "DrillFence", NULL, NULL));
  team->fence = FENCE_LIES;
  drill_reach (2);
  ck_assert_owner ("web", "n3");
  team_run (team, 500);
  team_power_off (team, 3);
  team_run (team, 60000);
  ck_assert_uint_eq (team->fences, 1);
  ck_assert_int_eq (team_group (team, 1, "web")->state, CS_GROUP_ONLINE);
  ck_assert_str_ne (team_owner (team, "web"), "n3");
}
END_TEST

START_TEST (one_of_two_fences_the_wrong_machine_with_corrected_plugs)
{
  g_autoptr (CsWhy) why = NULL;

  hit_wrong_machine (2);
  team_run (team, 60000);
  why = cs_pair_why (team->nodes[1].engine);
  ck_assert_contains (cs_why_get_text (why), "during a fence drill");
  team->fence = FENCE_WORKS;
  team_do (team, 2, "fence-device:switch", "SetProperties",
           g_variant_new_parsed ("({'Plugs': <{'n1': '7', 'n2': '8'}>},)"), NULL);
  team_run (team, 50000);
  ck_assert (team_has_event (team, "node-fenced", "n1"));
}
END_TEST

START_TEST (the_wrong_machine_releases_its_groups_when_it_boots)
{
  for (guint n_nodes = 2; n_nodes <= 3; n_nodes++)
    {
      hit_wrong_machine (n_nodes);
      team_run (team, 120000);
      ck_assert_uint_eq (team->fences, 1);
      team_power_on (team, 1);
      team_run (team, 120000);
      ck_assert_msg (team->fences == 1, "%u nodes", n_nodes);
      ck_assert_str_eq (drill_get_node_state ("1"), "up");
      ck_assert_int_eq (team_group (team, 2, "web")->state, CS_GROUP_ONLINE);
    }
}
END_TEST

START_TEST (a_node_that_fails_during_a_good_drill_is_fenced)
{
  drill_set_up (5);
  ck_assert_done (team_finish (1, "group:web", "Move", team_path (team, "n3")));
  ck_assert_fine (team_do (team, 1, "node:n2", "DrillFence", NULL, NULL));
  drill_reach (2);
  team_run (team, 500);
  team_power_off (team, 3);
  team_run (team, 120000);
  ck_assert (team_has_event (team, "node-fenced", "n3"));
}
END_TEST

static int
drill_watchdog (guint n_nodes, guint watchdog_ms)
{
  drill_set_up (n_nodes);
  team->reboot_ms = 20000;
  team->watchdog_ms = watchdog_ms;
  for (guint i = 0; i < n_nodes; i++)
    team->nodes[i].watchdog_ms = watchdog_ms;
  team_run (team, 10000);
  return team_do (team, 1, "node:n1", "DrillFence", NULL, "{'watchdog': <true>}");
}

START_TEST (a_watchdog_drill_resets_the_node_once)
{
  ck_assert_refused (drill_watchdog (2, 5000), CLUSTER_ERROR_INVALID_STATE);
  ck_assert_refused (drill_watchdog (3, 0), CLUSTER_ERROR_INVALID_STATE);
  ck_assert_fine (drill_watchdog (3, 5000));
  drill_assert_end ("done", "dddddddd", "");
  team_run (team, 60000);
  ck_assert_uint_eq (team->resets, 1);
  ck_assert_uint_eq (team->fences, 0);
  ck_assert_runs_on ("web-1", "n1");
  ck_assert_ptr_null (cs_tree_lookup (cs_model_get_tree (team->nodes[2].model), "/nodes/1/LastFenced", NULL));
}
END_TEST

START_TEST (a_watchdog_that_does_not_reset_fails_the_drill)
{
  ck_assert_fine (drill_watchdog (3, 5000));
  team->late_ms = 60000;
  drill_assert_end ("failed", "ddfsdsds", "did not reset the node");
  ck_assert_runs_on ("web-1", "n1");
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
    the_wrong_machine_is_fenced_only_on_request,
    the_wrong_machine_does_not_keep_a_safe_group,
    one_of_two_fences_the_wrong_machine_with_corrected_plugs,
    the_wrong_machine_releases_its_groups_when_it_boots,
    a_node_that_fails_during_a_good_drill_is_fenced,
    a_watchdog_drill_resets_the_node_once,
    a_watchdog_that_does_not_reset_fails_the_drill,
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
