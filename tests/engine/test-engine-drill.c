/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-fencing-intent.h"
#include "drill-fixture.h"

START_TEST (a_drill_tries_every_node_and_measures_the_outage)
{
  g_autoptr (CsSequence) drill = NULL;
  guint outage_ms = 0;

  drill_set_up (3);
  team_prefer ("web", "/org/cluster/node/1", NULL);
  team_set ("group:web", "{'AutoFailback': <true>}");
  team->online_ms = 1000;
  ck_assert_fine (drill_start ("web", NULL));
  drill_assert_end ("done", "dddddd", "");
  ck_assert_runs_on ("web-1", "n1");
  ck_assert_uint_eq (team->nodes[0].orders[CS_ORDER_ONLINE], 4);
  ck_assert_uint_eq (team->nodes[2].orders[CS_ORDER_ONLINE], 2);
  ck_assert_str_eq (cs_properties_get_string (&team_group (team, 1, "web")->properties, CS_GROUP_CHOSEN_OWNER), "");
  drill = drill_read ();
  g_variant_dict_lookup (((CsStep *) drill->steps->pdata[2])->data, "outage-ms", "u", &outage_ms);
  ck_assert_uint_ge (outage_ms, 2000);
  ck_assert_uint_le (outage_ms, 2400);
}
END_TEST

START_TEST (plans_and_refusals_change_nothing)
{
  drill_set_up (3);
  team_make (team, "idle", 1);
  ck_assert_fine (drill_start ("web", "{'plan': <true>}"));
  ck_assert_refused (drill_start ("idle", NULL), CLUSTER_ERROR_INVALID_STATE);
  ck_assert_refused (team_do (team, 1, "cluster", "Drill", g_variant_new_parsed ("(@ao [],)"), NULL),
                     CLUSTER_ERROR_INVALID_ARGUMENT);
  ck_assert_refused (team_do (team, 1, "cluster", "Drill", g_variant_new_parsed ("(@ao ['/'],)"), NULL),
                     CLUSTER_ERROR_NOT_FOUND);
  ck_assert_refused (team_do (team, 1, "cluster", "CancelSequence", NULL, NULL), CLUSTER_ERROR_INVALID_STATE);
  team_power_off (team, 3);
  team_run (team, 1000);
  ck_assert_refused (team_do (team, 1, "node:n2", "DrillFence", NULL, NULL), CLUSTER_ERROR_INVALID_STATE);
  ck_assert_ptr_null (drill_read ());
  ck_assert_fine (drill_start ("web", NULL));
  ck_assert_refused (drill_start ("web", NULL), CLUSTER_ERROR_INVALID_STATE);
  drill_assert_end ("done", "ddsdd", "");
}
END_TEST

START_TEST (a_broken_standby_sends_the_group_home)
{
  drill_begin ();
  team_break (2, "web-1");
  drill_assert_end ("failed", "fsssds", "“web-1” failed on node “n2”");
  ck_assert_runs_on ("web-1", "n1");
  g_hash_table_remove_all (team->nodes[1].broken);
  ck_assert_fine (drill_start ("web", NULL));
  drill_assert_end ("done", "dddddd", "");
}
END_TEST

START_TEST (the_check_finds_a_fault_that_monitoring_has_not_seen)
{
  drill_begin ();
  drill_reach (3);
  team_by_hand (&team->nodes[2], "web-1", FALSE, CS_ROLE_NONE);
  drill_assert_end ("failed", "dddfds", "did not pass its health check on node “n3”");
  ck_assert_runs_on ("web-1", "n1");
}
END_TEST

START_TEST (a_check_without_an_answer_times_out)
{
  drill_begin ();
  drill_reach (1);
  team->nodes[1].is_mute = TRUE;
  drill_assert_end ("failed", "dfssds", "timed out");
}
END_TEST

START_TEST (cancel_brings_the_group_home)
{
  drill_begin ();
  drill_reach (2);
  ck_assert_fine (team_do (team, 3, "cluster", "CancelSequence", NULL, NULL));
  drill_assert_end ("cancelled", "ddssds", "");
  ck_assert_runs_on ("web-1", "n1");
}
END_TEST

START_TEST (an_operator_is_not_overruled)
{
  drill_begin ();
  drill_reach (1);
  ck_assert_fine (team_do (team, 1, "group:web", "Move", team_path (team, "n3"), NULL));
  drill_assert_end ("failed", "dfssss", "an operator moved");
  ck_assert_owner ("web", "n3");

  drill_begin ();
  drill_reach (1);
  ck_assert_fine (team_do (team, 1, "group:web", "Hold", NULL, NULL));
  drill_assert_end ("failed", "dfssss", "on hold");
  ck_assert_runs_on ("web-1", "n2");

  drill_begin ();
  drill_reach (1);
  ck_assert_fine (team_do (team, 1, "cluster", "SetMaintenance", g_variant_new ("(b)", TRUE), NULL));
  drill_assert_end ("failed", "dsssss", "maintenance mode");
  ck_assert_runs_on ("web-1", "n2");
}
END_TEST

START_TEST (a_shutdown_ends_the_drill)
{
  drill_begin ();
  drill_reach (1);
  ck_assert_fine (team_do (team, 1, "cluster", "Shutdown", NULL, TEAM_CONFIRM));
  team_run (team, 30000);
  for (guint i = 1; i <= 3; i++)
    team_power_off (team, i);
  team_start_all (team);
  drill_assert_end ("failed", "dsssds", "shut down");
}
END_TEST

START_TEST (forced_quorum_or_a_deletion_ends_the_drill)
{
  drill_begin ();
  drill_reach (1);
  for (guint i = 0; i < 3; i++)
    team->nodes[i].generation++;
  team_view (team);
  drill_assert_end ("failed", "dsssds", "quorum was forced");

  drill_begin ();
  drill_reach (1);
  ck_assert_done (team_finish (1, "group:web", "Offline", NULL));
  ck_assert_fine (team_do (team, 1, "group:web", "Delete", NULL, "{'destroy': <true>, 'confirm': <'test'>}"));
  drill_assert_end ("failed", "dfssfs", "offline");
}
END_TEST

START_TEST (a_primary_visits_every_replica)
{
  team_database ();
  ck_assert_fine (drill_start ("db", NULL));
  drill_reach (3);
  ck_assert_primaries ("db-0", "n3");
  drill_assert_end ("done", "dddddd", "");
  ck_assert_primaries ("db-0", "n2");
  team->nodes[2].promotion = PROMOTION_IS_REFUSED;
  ck_assert_fine (drill_start ("db", NULL));
  drill_assert_end ("failed", "ddfsds", "“n3”");
  ck_assert_primaries ("db-0", "n2");
}
END_TEST

static void
report_replica (const char *health)
{
  const TeamMonitor *monitor = team_find_instance (&team->nodes[0], "db-0");
  CsReport *report = cs_report_new (CS_REPORT_HEALTH, monitor->id, monitor->run);

  report->health = g_variant_parse (G_VARIANT_TYPE (CS_HEALTH_TYPE), health, NULL, NULL, NULL);
  team_report (&team->nodes[0], report);
  team_flush (&team->nodes[0]);
  team_run (team, 1000);
}

START_TEST (a_drill_ends_when_the_replicas_have_followed)
{
  g_autoptr (CsSequence) active = NULL;

  team_database ();
  ck_assert_fine (drill_start ("db", NULL));
  drill_reach (5);
  report_replica ("([], {'replication': <'waiting'>})");
  team_run (team, 15000);
  active = cs_sequence_read_active (cs_model_get_tree (team->nodes[0].model));
  ck_assert_ptr_nonnull (active);
  report_replica ("([], {'replication': <'streaming'>})");
  drill_assert_end ("done", "dddddd", "");
}
END_TEST

static void
begin_with_joining_replica (void)
{
  team_database ();
  team_score ("n1", "db-0", NULL);
  report_replica ("([('not-replicating', 'Copying', '')], {'replication': <'copying'>})");
  ck_assert_fine (drill_start ("db", NULL));
  team_run (team, 30000);
  ck_assert_primaries ("db-0", "n2");
}

START_TEST (a_drill_waits_only_for_a_replica_that_has_just_started)
{
  begin_with_joining_replica ();
  report_replica ("([], {'replication': <'streaming'>})");
  team_score ("n1", "db-0", "5");
  drill_assert_end ("done", "dddddd", "");

  begin_with_joining_replica ();
  drill_assert_end ("failed", "fsssss", "“n1”");
  ck_assert_refused (drill_start ("db", NULL), CLUSTER_ERROR_INVALID_STATE);
}
END_TEST

/* The primary is on n2, and the only other copy has been resynchronizing for a while. */
static void
begin_resynchronization (void)
{
  team_database ();
  ck_assert_fine (
    team_do (team, 1, "resource:db-0", "RemovePossibleOwner", g_variant_new ("(o)", "/org/cluster/node/3"), NULL));
  team_score ("n1", "db-0", NULL);
  report_replica ("([], {'replication': <'copying'>, 'resync-percent': <@u 5>})");
  team_run (team, 200000);
}

static void
end_resynchronization (void)
{
  ck_assert_primaries ("db-0", "n2");
  report_replica ("([], {'replication': <'streaming'>, 'disk': <'up-to-date'>})");
  team_run (team, 5000);
  team_score ("n1", "db-0", "5");
}

START_TEST (a_drill_waits_for_a_long_resynchronization)
{
  begin_resynchronization ();
  ck_assert_fine (drill_start ("db", NULL));
  team_run (team, 1500000);
  end_resynchronization ();
  drill_assert_end ("done", "ddsdd", "");
}
END_TEST

static const char *
get_drain (void)
{
  return cs_properties_get_string (&cs_model_get_node (team->nodes[0].model, "2")->properties, CS_NODE_DRAIN);
}

START_TEST (a_drain_waits_for_a_resynchronization_unless_it_breaks_off)
{
  for (guint succeeds = 0; succeeds <= 1; succeeds++)
    {
      begin_resynchronization ();
      ck_assert_fine (team_do (team, 1, "node:n2", "Pause", NULL, "{'drain': <true>}"));
      team_run (team, 300000);
      ck_assert_str_eq (get_drain (), "draining");
      if (succeeds)
        end_resynchronization ();
      else
        report_replica ("([], {'replication': <'streaming'>, 'disk': <'failed'>})");
      team_run (team, 10000);
      ck_assert_str_eq (get_drain (), succeeds ? "drained" : "failed");
      ck_assert_primaries ("db-0", succeeds ? "n1" : "n2");
    }
}
END_TEST

START_TEST (a_group_is_pending_during_an_import)
{
  team_clones_begin (3);
  team_clone ("db", 0, 1);
  ck_assert_fine (team_ask ("db", "Online"));
  team_run (team, 3000);
  report_replica ("([], {'imported': <false>})");
  for (guint node = 1; node <= 3; node++)
    ck_assert_int_eq (team_group (team, node, "db")->state, CS_GROUP_PENDING);
  ck_assert_refused (drill_start ("db", NULL), CLUSTER_ERROR_INVALID_STATE);
  report_replica ("([('import-failed', 'No space', '')], {'imported': <false>})");
  for (guint node = 1; node <= 3; node++)
    ck_assert_int_eq (team_group (team, node, "db")->state, CS_GROUP_PARTIAL);
}
END_TEST

START_TEST (a_dependent_that_does_not_come_back_fails_the_drill)
{
  drill_set_up (3);
  team_online ("app", 1);
  ck_assert_fine (team_depend ("app", "web", NULL));
  ck_assert_fine (drill_start ("web", NULL));
  drill_assert_end ("done", "dddddd", "");
  for (guint i = 1; i <= 3; i++)
    team_break (i, "app-0");
  ck_assert_fine (drill_start ("web", NULL));
  drill_assert_end ("failed", "dfssds", "“app-0” failed");
}
END_TEST

START_TEST (a_slow_dependent_is_observed_after_its_start)
{
  drill_set_up (3);
  team_online ("app", 1);
  ck_assert_fine (team_depend ("app", "web", NULL));
  team->online_ms = 10000;
  ck_assert_fine (drill_start ("web", NULL));
  drill_reach (5);
  team_run (team, team->online_ms + 2000);
  ck_assert_group ("app", "online");
  team_fail (team, team_runs_on (team, "app-0")[1] - '0', "app-0");
  drill_assert_end ("failed", "dddddf", "“app-0” failed");
}
END_TEST

START_TEST (a_dependent_clone_must_regain_its_primary)
{
  team_database ();
  team_online ("web", 1);
  ck_assert_fine (team_depend ("db", "web", NULL));
  ck_assert_fine (drill_start ("web", NULL));
  drill_assert_end ("done", "dddddd", "");
  ck_assert_primaries ("db-0", "n2");
  ck_assert_fine (drill_start ("web", NULL));
  for (guint i = 0; i < 3; i++)
    team_score (team->nodes[i].name, "db-0", "-1");
  drill_assert_end ("failed", "dfssds", "“db”");
  ck_assert_primaries ("db-0", "");
}
END_TEST

START_TEST (a_failover_avoids_the_standby_that_failed)
{
  for (guint broken = 2; broken <= 3; broken++)
    {
      guint starts;

      drill_begin ();
      team_break (broken, "web-1");
      drill_assert_end ("failed", broken == 2 ? "fsssds" : "ddfsds", "“web-1” failed");
      starts = team->nodes[broken - 1].orders[CS_ORDER_ONLINE];
      team_power_off (team, 1);
      team_run (team, 15000);
      ck_assert_runs_on ("web-1", broken == 2 ? "n3" : "n2");
      ck_assert_uint_eq (team->nodes[broken - 1].orders[CS_ORDER_ONLINE], starts);
    }
}
END_TEST

START_TEST (a_follower_that_does_not_come_back_fails_the_drill)
{
  drill_set_up (3);
  team_online ("app", 1);
  ck_assert_fine (team_depend ("app", "web", "{'prefer-node': <true>, 'optional': <true>}"));
  team_run (team, 5000);
  ck_assert_fine (drill_start ("web", NULL));
  drill_assert_end ("done", "dddddd", "");
  ck_assert_runs_on ("app-0", "n1");
  team_break (3, "app-0");
  ck_assert_fine (drill_start ("web", NULL));
  drill_assert_end ("failed", "dddfds", "“app-0” failed on node “n3”");
}
END_TEST

START_TEST (a_drill_displaces_no_rival)
{
  drill_set_up (3);
  team_online ("app", 1);
  ck_assert_done (team_finish (1, "group:app", "Move", team_path (team, "n2")));
  team_set ("group:app", "{'AntiAffinity': <['y']>}");
  team_set ("group:web", "{'AntiAffinity': <['y']>, 'EnforceAntiAffinity': <true>, 'Priority': <uint32 3000>}");
  ck_assert_fine (drill_start ("web", NULL));
  drill_assert_end ("done", "sdddd", "");
  ck_assert_runs_on ("app-0", "n2");
  ck_assert_uint_eq (team->nodes[1].orders[CS_ORDER_ONLINE], 1);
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
    drill_begin ();
  else
    drill_begin_fence (3, seed % 4 == 1 ? "n1" : "n2");
  team->chaos = seed;
  for (guint i = 0; i < 2; i++)
    {
      cs_sequence_free (drill_run_until (g_rand_int_range (random, 0, seed % 2 == 0 ? 5 : 6)));
      team_run (team, g_rand_int_range (random, 0, g_rand_boolean (random) ? 300 : 3500));
      must_pass &= disturb (random);
      team_run (team, 500);
    }
  drill = drill_run_until (G_MAXUINT);
  team_run (team, 120000);
  intents = cs_fencing_list_intents (team->nodes[0].engine);
  ck_assert_msg (team->violation == NULL, "seed %u: %s", seed, team->violation);
  ck_assert_msg (intents->len == 0, "seed %u: a fencing request is left", seed);
  ck_assert_msg (*team_runs_on (team, "web-1") != '\0', "seed %u: the group is down", seed);
  for (guint i = 0; i < team->n_nodes; i++)
    ck_assert_msg (g_str_equal (drill_get_node_state (team->nodes[i].id), "up"), "seed %u: n%u is not up", seed, i + 1);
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
    a_drill_ends_when_the_replicas_have_followed,
    a_drill_waits_only_for_a_replica_that_has_just_started,
    a_drill_waits_for_a_long_resynchronization,
    a_drain_waits_for_a_resynchronization_unless_it_breaks_off,
    a_group_is_pending_during_an_import,
    a_dependent_that_does_not_come_back_fails_the_drill,
    a_slow_dependent_is_observed_after_its_start,
    a_dependent_clone_must_regain_its_primary,
    a_failover_avoids_the_standby_that_failed,
    a_follower_that_does_not_come_back_fails_the_drill,
    a_drill_displaces_no_rival,
    drills_survive_their_coordinators,
  };

  return team_check_run ("engine-drill", tests, G_N_ELEMENTS (tests));
}
