/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-fencing-intent.h"
#include "cs-sequence.h"
#include "team-clones.h"
#include "team-problems.h"

#define assert_problems(number, expected) team_assert_nodes (team_list_problems (number), expected, __LINE__)
#define LIMIT_US G_TIME_SPAN_HOUR

/* Reads the record on the running node that knows most. */
static CsSequence *
read_drill (void)
{
  const TeamNode *best = NULL;

  for (guint i = 0; i < team->n_nodes; i++)
    if (team->nodes[i].engine != NULL && (best == NULL || team->nodes[i].applied > best->applied))
      best = &team->nodes[i];
  g_assert (best != NULL);
  return cs_sequence_read (cs_model_get_tree (best->model), CS_SEQUENCE_DRILL_KEY);
}

/* Runs until the step with @index has begun, or else until the drill has ended. */
static CsSequence *
run_until (guint index)
{
  for (gint64 until_us = team->now.steady_us + LIMIT_US; team->now.steady_us < until_us;
       team_run (team, index == G_MAXUINT ? 500 : 5))
    {
      g_autoptr (CsSequence) drill = read_drill ();

      if (drill->finished_us != 0
          || (index < drill->steps->len && ((CsStep *) drill->steps->pdata[index])->state != CS_STEP_PENDING))
        return g_steal_pointer (&drill);
    }
  g_error ("the drill does not end");
}

static void
reach (guint index)
{
  g_autoptr (CsSequence) drill = run_until (index);

  ck_assert_str_eq (cs_sequence_get_state (drill), "running");
}

/* @steps has the first letter of each step's state. */
static void
assert_end (const char *state, const char *steps, const char *failure)
{
  g_autoptr (CsSequence) drill = run_until (G_MAXUINT);
  g_autoptr (GString) found = g_string_new (NULL);

  for (guint i = 0; i < drill->steps->len; i++)
    g_string_append_c (found, "prdfs"[((CsStep *) drill->steps->pdata[i])->state]);
  ck_assert_msg (g_str_equal (found->str, steps), "expected %s, found %s: %s", steps, found->str, drill->failure);
  ck_assert_str_eq (cs_sequence_get_state (drill), state);
  ck_assert_contains (drill->failure, failure);
  team_run (team, 100);
}

static int
start_drill (const char *group, const char *options)
{
  return team_do (team, 1, "cluster", "Drill", g_variant_new_parsed ("([%o],)", team_group (team, 1, group)->path),
                  options);
}

static void
begin (guint n_nodes)
{
  team_clones_begin (n_nodes);
  team->hears_machines = TRUE;
  team->fence_ms = 2000;
  team->fence_boot_ms = 20000;
  team_add_fencing ();
  team_online ("web", 2);
}

static void
begin_drill (void)
{
  begin (3);
  ck_assert_fine (start_drill ("web", NULL));
}

static void
begin_fence_drill (guint n_nodes, const char *node)
{
  g_autofree char *object = g_strconcat ("node:", node, NULL);

  begin (n_nodes);
  ck_assert_fine (team_do (team, 1, "group:web", "Move", team_path (team, node), NULL));
  team_run (team, 2000);
  ck_assert_fine (team_do (team, 1, object, "DrillFence", NULL, NULL));
}

static const char *
get_node_state (const char *id)
{
  return cs_node_get_state (cs_model_get_node (team->nodes[team->leader - 1].model, id));
}

START_TEST (a_drill_tries_every_node_and_measures_the_outage)
{
  g_autoptr (CsSequence) drill = NULL;
  guint outage_ms = 0;

  begin (3);
  team_prefer ("web", "/org/cluster/node/1", NULL);
  team_set ("group:web", "{'AutoFailback': <true>}");
  team->online_ms = 1000;
  ck_assert_fine (start_drill ("web", NULL));
  assert_end ("done", "dddddd", "");
  ck_assert_runs_on ("web-1", "n1");
  ck_assert_uint_eq (team->nodes[0].orders[CS_ORDER_ONLINE], 4);
  ck_assert_uint_eq (team->nodes[2].orders[CS_ORDER_ONLINE], 2);
  ck_assert_str_eq (cs_properties_get_string (&team_group (team, 1, "web")->properties, CS_GROUP_CHOSEN_OWNER), "");
  drill = read_drill ();
  g_variant_dict_lookup (((CsStep *) drill->steps->pdata[2])->data, "outage-ms", "u", &outage_ms);
  ck_assert_uint_ge (outage_ms, 2000);
  ck_assert_uint_le (outage_ms, 2400);
}
END_TEST

START_TEST (plans_and_refusals_change_nothing)
{
  begin (3);
  team_make (team, "idle", 1);
  ck_assert_fine (start_drill ("web", "{'plan': <true>}"));
  ck_assert_refused (start_drill ("idle", NULL), CLUSTER_ERROR_INVALID_STATE);
  ck_assert_refused (team_do (team, 1, "cluster", "Drill", g_variant_new_parsed ("(@ao [],)"), NULL),
                     CLUSTER_ERROR_INVALID_ARGUMENT);
  ck_assert_refused (team_do (team, 1, "cluster", "Drill", g_variant_new_parsed ("(@ao ['/'],)"), NULL),
                     CLUSTER_ERROR_NOT_FOUND);
  ck_assert_refused (team_do (team, 1, "cluster", "CancelSequence", NULL, NULL), CLUSTER_ERROR_INVALID_STATE);
  team_power_off (team, 3);
  team_run (team, 1000);
  ck_assert_refused (team_do (team, 1, "node:n2", "DrillFence", NULL, NULL), CLUSTER_ERROR_INVALID_STATE);
  ck_assert_ptr_null (read_drill ());
  ck_assert_fine (start_drill ("web", NULL));
  ck_assert_refused (start_drill ("web", NULL), CLUSTER_ERROR_INVALID_STATE);
  assert_end ("done", "ddsdd", "");
}
END_TEST

START_TEST (a_broken_standby_sends_the_group_home)
{
  begin_drill ();
  team_break (2, "web-1");
  assert_end ("failed", "fsssds", "“web-1” failed on node “n2”");
  ck_assert_runs_on ("web-1", "n1");
  g_hash_table_remove_all (team->nodes[1].broken);
  ck_assert_fine (start_drill ("web", NULL));
  assert_end ("done", "dddddd", "");
}
END_TEST

START_TEST (the_check_finds_a_fault_that_monitoring_has_not_seen)
{
  begin_drill ();
  reach (3);
  team_by_hand (&team->nodes[2], "web-1", FALSE, CS_ROLE_NONE);
  assert_end ("failed", "dddfds", "did not pass its health check on node “n3”");
  ck_assert_runs_on ("web-1", "n1");
}
END_TEST

START_TEST (a_check_without_an_answer_times_out)
{
  begin_drill ();
  reach (1);
  team->nodes[1].is_mute = TRUE;
  assert_end ("failed", "dfssds", "timed out");
}
END_TEST

START_TEST (cancel_brings_the_group_home)
{
  begin_drill ();
  reach (2);
  ck_assert_fine (team_do (team, 3, "cluster", "CancelSequence", NULL, NULL));
  assert_end ("cancelled", "ddssds", "");
  ck_assert_runs_on ("web-1", "n1");
}
END_TEST

START_TEST (an_operator_is_not_overruled)
{
  begin_drill ();
  reach (1);
  ck_assert_fine (team_do (team, 1, "group:web", "Move", team_path (team, "n3"), NULL));
  assert_end ("failed", "dfssss", "an operator moved");
  ck_assert_owner ("web", "n3");

  begin_drill ();
  reach (1);
  ck_assert_fine (team_do (team, 1, "group:web", "Hold", NULL, NULL));
  assert_end ("failed", "dfssss", "on hold");
  ck_assert_runs_on ("web-1", "n2");

  begin_drill ();
  reach (1);
  ck_assert_fine (team_do (team, 1, "cluster", "SetMaintenance", g_variant_new ("(b)", TRUE), NULL));
  assert_end ("failed", "dsssss", "maintenance mode");
  ck_assert_runs_on ("web-1", "n2");
}
END_TEST

START_TEST (a_shutdown_ends_the_drill)
{
  begin_drill ();
  reach (1);
  ck_assert_fine (team_do (team, 1, "cluster", "Shutdown", NULL, TEAM_CONFIRM));
  team_run (team, 30000);
  for (guint i = 1; i <= 3; i++)
    team_power_off (team, i);
  team_start_all (team);
  assert_end ("failed", "dsssds", "shut down");
}
END_TEST

START_TEST (forced_quorum_or_a_deletion_ends_the_drill)
{
  begin_drill ();
  reach (1);
  for (guint i = 0; i < 3; i++)
    team->nodes[i].generation++;
  team_view (team);
  assert_end ("failed", "dsssds", "quorum was forced");

  begin_drill ();
  reach (1);
  ck_assert_done (team_finish (1, "group:web", "Offline", NULL));
  ck_assert_fine (team_do (team, 1, "group:web", "Delete", NULL, "{'destroy': <true>, 'confirm': <'test'>}"));
  assert_end ("failed", "dfssfs", "offline");
}
END_TEST

START_TEST (a_primary_visits_every_replica)
{
  team_database ();
  ck_assert_fine (start_drill ("db", NULL));
  reach (3);
  ck_assert_primaries ("db-0", "n3");
  assert_end ("done", "dddddd", "");
  ck_assert_primaries ("db-0", "n2");
  team->nodes[2].promotion = PROMOTION_IS_REFUSED;
  ck_assert_fine (start_drill ("db", NULL));
  assert_end ("failed", "ddfsds", "“n3”");
  ck_assert_primaries ("db-0", "n2");
}
END_TEST

START_TEST (a_dependent_that_does_not_come_back_fails_the_drill)
{
  begin (3);
  team_online ("app", 1);
  ck_assert_fine (team_depend ("app", "web", NULL));
  ck_assert_fine (start_drill ("web", NULL));
  assert_end ("done", "dddddd", "");
  for (guint i = 1; i <= 3; i++)
    team_break (i, "app-0");
  ck_assert_fine (start_drill ("web", NULL));
  assert_end ("failed", "dfssds", "“app-0” failed");
}
END_TEST

START_TEST (a_fence_drill_reboots_one_node)
{
  for (guint i = 0; i < 4; i++)
    {
      const char *node = i % 2 == 0 ? "n1" : "n2";
      guint n_nodes = i < 2 ? 3 : 2;

      begin_fence_drill (n_nodes, node);
      assert_end ("done", "ddddddd", "");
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
      begin_fence_drill (3, "n2");
      team->fence = faults[i];
      assert_end ("failed", "dfsdsds", "was not fenced");
      team_run (team, 600000);
      ck_assert_uint_eq (team->fences, 1);
      ck_assert_runs_on ("web-1", "n2");
    }
}
END_TEST

START_TEST (a_device_that_hits_the_coordinator_is_not_tried_again)
{
  begin (3);
  ck_assert_done (team_finish (1, "group:web", "Move", team_path (team, "n3")));
  ck_assert_fine (team_do (team, 1, "node:n2", "DrillFence", NULL, NULL));
  reach (1);
  team_run (team, 500);
  team_power_off (team, 1);
  assert_end ("failed", "dfsdsds", "node “n1” went down when node “n2” was fenced");
  ck_assert_uint_eq (team->fences, 1);
  ck_assert_str_eq (get_node_state ("2"), "up");
}
END_TEST

START_TEST (the_wrong_machine_does_not_count_as_fenced)
{
  begin_fence_drill (3, "n2");
  team->fence = FENCE_LIES;
  reach (1);
  ck_assert_owner ("web", "n1");
  team_run (team, 500);
  team_power_off (team, 1);
  assert_end ("failed", "dfsdsds", "node “n1” went down");
  ck_assert (team_has_event (team, "node-fenced", "n1"));
  ck_assert_ptr_null (cs_tree_lookup (cs_model_get_tree (team->nodes[2].model), "/nodes/1/LastFenced", NULL));
  assert_problems (3, "node-down:n1 >quorum-at-risk "
                      "fence-device-failed:switch >fencing-failed:n1 >fencing-failed:n2 >fencing-failed:n3");
}
END_TEST

START_TEST (a_node_that_was_only_unreachable_does_not_pass)
{
  begin_fence_drill (3, "n2");
  team->fence = FENCE_LIES;
  reach (1);
  team_run (team, 500);
  team_disconnect (team, 2);
  reach (2);
  team_reconnect (team, 2);
  assert_end ("failed", "ddfdsds", "did not reboot");
  ck_assert_refused (team_do (team, 1, "fence-device:switch", "Test", team_path (team, "n2"), NULL),
                     CLUSTER_ERROR_FAILED);
  assert_problems (3, "fence-device-failed:switch >fencing-failed:n1 >fencing-failed:n2 >fencing-failed:n3");
}
END_TEST

START_TEST (a_pause_by_an_operator_outlasts_the_fence_drill)
{
  begin_fence_drill (3, "n2");
  reach (2);
  ck_assert_fine (team_do (team, 1, "node:n2", "Pause", NULL, NULL));
  assert_end ("done", "dddsssd", "");
  ck_assert_str_eq (get_node_state ("2"), "paused");
}
END_TEST

START_TEST (no_drill_passes_with_a_broken_replica)
{
  team_database ();
  team->hears_machines = TRUE;
  team->fence_boot_ms = 20000;
  team_add_fencing ();
  ck_assert_fine (team_do (team, 1, "node:n3", "DrillFence", NULL, NULL));
  reach (2);
  team_break (3, "db-0");
  assert_end ("failed", "ddddfds", "“n3”");
  ck_assert_refused (start_drill ("db", NULL), CLUSTER_ERROR_INVALID_STATE);
  ck_assert_fine (team_do (team, 1, "node:n3", "Pause", NULL, NULL));
  ck_assert_fine (start_drill ("db", NULL));
  assert_end ("done", "ddsdd", "");
}
END_TEST

START_TEST (a_failover_avoids_the_standby_that_failed)
{
  for (guint broken = 2; broken <= 3; broken++)
    {
      guint starts;

      begin_drill ();
      team_break (broken, "web-1");
      assert_end ("failed", broken == 2 ? "fsssds" : "ddfsds", "“web-1” failed");
      starts = team->nodes[broken - 1].orders[CS_ORDER_ONLINE];
      team_power_off (team, 1);
      team_run (team, 15000);
      ck_assert_runs_on ("web-1", broken == 2 ? "n3" : "n2");
      ck_assert_uint_eq (team->nodes[broken - 1].orders[CS_ORDER_ONLINE], starts);
    }
}
END_TEST

START_TEST (a_device_stays_unproven_for_each_node_that_it_missed)
{
  begin_fence_drill (3, "n2");
  team->fence = FENCE_FAILS;
  assert_end ("failed", "dfsdsds", "was not fenced");
  ck_assert_fine (team_do (team, 1, "node:n3", "DrillFence", NULL, NULL));
  assert_end ("failed", "dfsdsds", "was not fenced");
  team->fence = FENCE_WORKS;
  ck_assert_fine (team_do (team, 1, "node:n3", "DrillFence", NULL, NULL));
  assert_end ("done", "ddddddd", "");
  assert_problems (1, "fencing-unproven:switch:n2");
}
END_TEST

/* Returns whether the fault is one that a drill of a group must ride out. */
static gboolean
disturb (GRand *random)
{
  guint victim = MAX (team->leader, 1), fault = g_rand_int_range (random, 0, 5);
  const TeamNode *node = &team->nodes[victim - 1];

  if (node->engine == NULL)
    return TRUE;
  if (fault == 0)
    team_call (team, victim, "cluster", "CancelSequence", NULL, NULL);
  else if (fault == 1)
    team_power_off (team, victim);
  else
    team_kill_service (team, victim);
  team_run (team, g_rand_int_range (random, 100, 3000));
  if (!node->is_on)
    team_power_on (team, victim);
  else if (node->engine == NULL)
    team_start_service (team, victim);
  return fault > 1;
}

static void
simulate (guint seed)
{
  g_autoptr (GRand) random = g_rand_new_with_seed (seed);
  g_autoptr (CsSequence) drill = NULL;
  g_autoptr (GPtrArray) intents = NULL;
  gboolean must_pass = seed % 2 == 0;

  if (must_pass)
    begin_drill ();
  else
    begin_fence_drill (3, seed % 4 == 1 ? "n1" : "n2");
  team->chaos = seed;
  for (guint i = 0; i < 2; i++)
    {
      cs_sequence_free (run_until (g_rand_int_range (random, 0, 5)));
      team_run (team, g_rand_int_range (random, 0, g_rand_boolean (random) ? 300 : 3500));
      must_pass &= disturb (random);
      team_run (team, 500);
    }
  drill = run_until (G_MAXUINT);
  team_run (team, 120000);
  intents = cs_fencing_list_intents (team->nodes[0].engine);
  ck_assert_msg (team->violation == NULL, "seed %u: %s", seed, team->violation);
  ck_assert_msg (intents->len == 0, "seed %u: a fencing request is left", seed);
  ck_assert_msg (*team_runs_on (team, "web-1") != '\0', "seed %u: the group is down", seed);
  for (guint i = 0; i < team->n_nodes; i++)
    ck_assert_msg (g_str_equal (get_node_state (team->nodes[i].id), "up"), "seed %u: n%u is not up", seed, i + 1);
  ck_assert_msg (!must_pass || (*drill->failure == '\0' && g_str_equal (team_runs_on (team, "web-1"), "n1")),
                 "seed %u: %s", seed, drill->failure);
}

START_TEST (drills_survive_their_coordinators)
{
  const char *count = g_getenv ("CLUSTER_SIMULATION_SEEDS");

  for (guint seed = 1; seed <= (count != NULL ? g_ascii_strtoull (count, NULL, 10) : 20); seed++)
    simulate (seed);
}
END_TEST

int
main (void)
{
  const TTest *const tests[] = {
    a_drill_tries_every_node_and_measures_the_outage,
    plans_and_refusals_change_nothing,
    a_broken_standby_sends_the_group_home,
    the_check_finds_a_fault_that_monitoring_has_not_seen,
    a_check_without_an_answer_times_out,
    cancel_brings_the_group_home,
    an_operator_is_not_overruled,
    a_shutdown_ends_the_drill,
    forced_quorum_or_a_deletion_ends_the_drill,
    a_primary_visits_every_replica,
    a_dependent_that_does_not_come_back_fails_the_drill,
    a_fence_drill_reboots_one_node,
    a_bad_device_is_tried_once,
    a_device_that_hits_the_coordinator_is_not_tried_again,
    the_wrong_machine_does_not_count_as_fenced,
    a_node_that_was_only_unreachable_does_not_pass,
    a_pause_by_an_operator_outlasts_the_fence_drill,
    no_drill_passes_with_a_broken_replica,
    a_failover_avoids_the_standby_that_failed,
    a_device_stays_unproven_for_each_node_that_it_missed,
    drills_survive_their_coordinators,
  };

  return team_check_run ("engine-drill", tests, G_N_ELEMENTS (tests));
}
