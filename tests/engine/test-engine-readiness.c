/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-readiness.h"
#include "isolation-fixture.h"
#include "team-problems.h"
#include "team-room.h"

#define DOWNTIME "{'allow-downtime': <true>}"

/* @obstacle is a part of the answer, or NULL if @node must be ready. */
static void
expect (const char *node, const char *options, const char *obstacle)
{
  g_autofree char *object = g_strconcat ("node:", node, NULL), *answer = NULL;

  ck_assert_fine (team_do (team, 1, object, "CheckReadiness", NULL, options));
  answer = g_variant_print (team->result, FALSE);
  if (obstacle == NULL)
    ck_assert_str_eq (answer, "([],)");
  else
    ck_assert_contains (answer, obstacle);
}

static void
set_health (guint number, const char *text)
{
  TeamNode *node = &team->nodes[number - 1];
  const TeamMonitor *monitor = team_find_instance (node, "db-0");
  g_autoptr (CsReport) report = cs_report_new (CS_REPORT_HEALTH, monitor->id, monitor->run);

  report->health = g_variant_parse (G_VARIANT_TYPE (CS_HEALTH_TYPE), text, NULL, NULL, NULL);
  ck_assert_ptr_nonnull (report->health);
  cs_engine_report (node->engine, report, &team->now);
  team_flush (node);
  team_run (team, 2000);
}

START_TEST (an_acknowledgement_does_not_replace_a_vote)
{
  for (guint n_nodes = 3; n_nodes <= 5; n_nodes += 2)
    {
      team_clones_begin (n_nodes);
      expect ("n2", NULL, NULL);
      team_power_off (team, 3);
      team_run (team, 30000);
      expect ("n2", NULL, "cluster acknowledge node-down:n3");
      ck_assert_fine (team_do (team, 1, "cluster", "AcknowledgeProblem", g_variant_new ("(s)", "node-down:n3"),
                               "{'reason': <'repair'>}"));
      expect ("n2", DOWNTIME, n_nodes == 3 ? "lose quorum" : NULL);
    }
}
END_TEST

START_TEST (one_of_two_nodes_needs_no_witness_for_a_clean_shutdown)
{
  g_autofree char *obstacle = NULL, *plan = NULL;

  team_clones_begin (2);
  expect ("n2", NULL, NULL);
  team->has_witness = TRUE;
  team->lacks_witness = 1;
  team_view (team);
  team_run (team, 1000);
  expect ("n2", NULL, NULL);
  ck_assert_fine (team_do (team, 1, "node:n2", "Pause", NULL, "{'plan': <true>}"));
  plan = g_variant_print (team->result, FALSE);
  ck_assert_ptr_null (strstr (plan, "loses quorum"));
  obstacle = cs_readiness_find_obstacle (team->nodes[0].engine, cs_model_get_node (team->nodes[0].model, "2"));
  ck_assert_contains (obstacle, "lose quorum"); /* a fence drill is no clean shutdown */
}
END_TEST

START_TEST (the_groups_must_fit_together)
{
  team_room_begin (2);
  team_room_add ("a", "guest", 1, 3);
  team_room_add ("b", "guest", 2, 3);
  expect ("n1", NULL, NULL);
  team_room_add ("c", "guest", 1, 3);
  expect ("n1", NULL, "memory");
  expect ("n1", DOWNTIME, NULL);
  ck_assert_owner ("a", "n1");
}
END_TEST

START_TEST (a_group_that_cannot_leave_is_an_obstacle_while_it_runs)
{
  team_clones_begin (3);
  team_place ("web", 1, "n2");
  ck_assert_fine (team_ask ("web", "Online"));
  team_allow_only ("web-0", "n2", NULL);
  team_run (team, 1000);
  expect ("n2", NULL, "not a possible owner");
  expect ("n3", NULL, NULL);
  ck_assert_fine (team_ask ("web", "Hold"));
  expect ("n2", DOWNTIME, "on hold");
  ck_assert_fine (team_ask ("web", "Release"));
  ck_assert_fine (team_ask ("web", "Offline"));
  team_run (team, 1000);
  expect ("n2", NULL, NULL);
}
END_TEST

START_TEST (a_guest_must_not_restart)
{
  team_room_begin (3);
  team_room_add ("vm", "guest", 1, 1);
  team_room_add ("nfs", "app", 2, 1);
  expect ("n2", NULL, NULL);
  ck_assert_fine (team_depend ("vm", "nfs", NULL));
  team_run (team, 1000);
  expect ("n2", NULL, "restart the guest “vm”");
  expect ("n1", NULL, NULL);
  team_set ("resource:vm", "{'AllowMigrate': <'no'>}");
  expect ("n1", NULL, "restart the guest “vm”");
}
END_TEST

START_TEST (replicas_must_have_caught_up)
{
  team_database ();
  expect ("n2", NULL, NULL);
  set_health (3, "([('not-replicating', 'Connecting', '')], @a{sv} {})");
  expect ("n1", NULL, "not-replicating");
  set_health (3, "([], {'lag-seconds': <60.0>})");
  expect ("n1", NULL, "on node “n3” has not caught up");
  set_health (3, "([('set-aside', 'Old data', '')], {'lag-seconds': <0.5>})");
  expect ("n1", NULL, NULL);
  set_health (2, "([], {'synchronous': <true>})");
  expect ("n1", NULL, "on node “n3” has not caught up");
  team_score ("n1", "db-0", NULL);
  team_score ("n3", "db-0", NULL);
  expect ("n2", NULL, "no-replica:db");
}
END_TEST

START_TEST (strict_replication_needs_two_remaining_copies)
{
  team_database ();
  team_add_type (team, "{'Name': <'app'>, 'Module': <'/app.so'>, 'CanPromote': <true>,"
                       "'Traits': <{'NeedsReplica': 'Replication=strict'}>}");
  g_hash_table_insert (team_resource (team, 1, "db-0")->private_properties, g_strdup ("Replication"),
                       g_variant_ref_sink (g_variant_new_string ("strict")));
  expect ("n1", NULL, NULL);
  team_set ("node:n3", "{'CanHost': <false>}");
  team_run (team, 3000);
  expect ("n1", NULL, "writes would stop");
}
END_TEST

#define OBJECTION "([('no-switchover', 'slots would be lost', '')], {})"

START_TEST (a_primary_can_refuse_planned_switchovers)
{
  team_database ();
  set_health (2, OBJECTION);
  expect ("n2", DOWNTIME, "slots would be lost");
  expect ("n1", NULL, NULL);
  ck_assert_int_ge (team_do (team, 1, "group:db", "Move", team_path (team, "n1"), NULL), 0);
  ck_assert_contains (team_last_error (team), "slots would be lost");
  ck_assert_int_ge (team_do (team, 1, "group:db", "Move", g_variant_new ("(o)", "/"), NULL), 0);
  team_set ("group:db", "{'AutoFailback': <true>}");
  ck_assert_fine (team_do (
    team, 1, "group:db", "SetPreferredOwners",
    g_variant_new_parsed ("([%o],)", cs_model_get_node (team->nodes[1].model, team->nodes[0].id)->path), NULL));
  ck_assert_int_ge (team_do (team, 1, "node:n2", "Pause", NULL, "{'drain': <true>}"), 0);
  ck_assert_contains (team_last_error (team), "cannot move: slots would be lost");
  team_run (team, 30000);
  ck_assert_primaries ("db-0", "n2");
  ck_assert_instances ("db-0", "n1 n2 n3");
  set_health (2, "([], {})");
  ck_assert_done (team_finish (1, "group:db", "Move", team_path (team, "n1")));
  ck_assert_primaries ("db-0", "n1");
}
END_TEST

START_TEST (a_primary_that_refuses_restarts_in_place)
{
  team_database ();
  set_health (2, OBJECTION);
  ck_assert_done (team_finish (1, "resource:db-0", "Restart", NULL));
  team_run (team, 3000);
  ck_assert_steps ("n2 demote", "n2 stop", "n2 start", "n2 promote");
  ck_assert_primaries ("db-0", "n2");

  set_health (2, OBJECTION);
  g_hash_table_add (team->nodes[1].broken, g_strdup ("db-0"));
  ck_assert_fine (team_do (team, 1, "resource:db-0", "Restart", NULL, NULL));
  team_run (team, 10000);
  ck_assert_primaries ("db-0", "n3");
}
END_TEST

START_TEST (a_refusal_holds_up_no_failover_and_no_shutdown)
{
  for (guint way = 0; way < 4; way++)
    {
      team_database ();
      set_health (2, OBJECTION);
      if (way == 0)
        cs_engine_shut_down (team->nodes[1].engine, TRUE, &team->now);
      else if (way == 1)
        ck_assert_fine (team_do (team, 1, "node:n2", "Stop", NULL, NULL));
      else
        {
          g_hash_table_add (team->nodes[1].broken, g_strdup (way == 2 ? "db-0" : "db-ip"));
          team_fail (team, 2, way == 2 ? "db-0" : "db-ip");
        }
      team_flush (&team->nodes[1]);
      team_run (team, 30000);
      ck_assert_primaries ("db-0", "n3");
    }
}
END_TEST

#define UNREPLICATED "([('unreplicated-data', 'tables would be emptied', '')], {'unlogged-tables': <true>})"

static void
expect_refusal (const char *object, const char *method, GVariant *arguments, const char *options)
{
  ck_assert_int_ge (team_do (team, 1, object, method, arguments, options), 0);
  ck_assert_contains (team_last_error (team), "tables would be emptied");
}

START_TEST (no_planned_work_takes_the_role_from_unreplicated_data)
{
  team_database ();
  set_health (2, UNREPLICATED);
  expect ("n2", DOWNTIME, "tables would be emptied");
  expect ("n1", NULL, NULL);
  expect_refusal ("group:db", "Promote", team_path (team, "n1"), NULL);
  expect_refusal ("group:db", "Move", g_variant_new ("(o)", "/"), NULL);
  expect_refusal ("group:db", "TestFailover", g_variant_new ("(o)", "/"), NULL);
  expect_refusal ("node:n2", "Pause", NULL, "{'drain': <true>}");
  expect_refusal ("node:n2", "Stop", NULL, NULL);
  expect_refusal ("cluster", "Update", NULL, NULL);
  expect_refusal ("cluster", "Drill", g_variant_new_parsed ("([%o],)", team_group (team, 1, "db")->path), NULL);
  ck_assert_fine (team_do (team, 1, "resource:db-0", "RemovePossibleOwner", team_path (team, "n2"), NULL));
  team_set ("group:db", "{'PrimaryRules': <['forbid #uname = n2']>}");
  team_run (team, 30000);
  ck_assert_primaries ("db-0", "n2");
  set_health (2, "([], {})");
  team_run (team, 30000);
  ck_assert_primaries ("db-0", "n3");
}
END_TEST

static gboolean was_demoted;

static void
forbid_move_before_demotion (TeamNode *author, GVariant *event)
{
  const char *kind = "";

  g_variant_lookup (event, "kind", "&s", &kind);
  was_demoted |= g_str_equal (kind, "demoted");
  ck_assert (was_demoted || !g_str_equal (kind, "move"));
}

START_TEST (only_a_failure_names_a_successor_for_unreplicated_data)
{
  team_database ();
  set_health (2, UNREPLICATED);
  team->on_event = forbid_move_before_demotion;
  cs_engine_shut_down (team->nodes[1].engine, TRUE, &team->now);
  team_flush (&team->nodes[1]);
  team_run (team, 30000);
  ck_assert (was_demoted);

  team_database ();
  set_health (2, UNREPLICATED);
  g_hash_table_add (team->nodes[1].broken, g_strdup ("db-ip"));
  team_fail (team, 2, "db-ip");
  team_run (team, 30000);
  ck_assert_primaries ("db-0", "n3");
}
END_TEST

START_TEST (a_replica_that_refuses_its_promotion_is_no_failed_standby)
{
  team_database ();
  team_refuse_promotion (3, "db-0");
  team_do (team, 1, "group:db", "Promote", team_path (team, "n3"), NULL);
  team_run (team, 30000);
  ck_assert (team_has_event (team, "promote-failed", "db"));
  expect ("n1", NULL, NULL);
  expect ("n2", NULL, NULL);
}
END_TEST

START_TEST (an_address_that_another_machine_had_is_no_failed_standby)
{
  for (guint is_conflict = 0; is_conflict < 2; is_conflict++)
    {
      g_autofree char *problems = NULL;

      isolation_begin (3, NULL);
      isolation_add_balancer (FALSE);
      team_break (3, "vip");
      team_monitor (team, 3, "vip")->verdict = is_conflict ? CS_VERDICT_CONFLICT : CS_VERDICT_NONE;
      ck_assert_fine (team_move ("front", "n3"));
      team_run (team, 60000);
      ck_assert (team_has_event (team, "resource-failed", "vip"));
      problems = team_list_problems (1);
      ck_assert_int_eq (strstr (problems, "standby-failed:front:n3") == NULL, is_conflict);
    }
}
END_TEST

static gboolean
warns (const char *object, const char *method, GVariant *arguments, const char *options)
{
  g_autofree char *answer = NULL;

  ck_assert_fine (team_do (team, 1, object, method, arguments, options));
  answer = g_variant_print (team->result, FALSE);
  return strstr (answer, "“db-0” has unlogged tables") != NULL;
}

START_TEST (whatever_ends_a_primary_warns_of_its_unlogged_tables)
{
  const char *plan = "{'plan': <true>}", *drain = "{'plan': <true>, 'drain': <true>}";

  team_database ();
  ck_assert (!warns ("group:db", "Promote", team_path (team, "n1"), plan));
  ck_assert (!warns ("cluster", "Update", NULL, plan));
  set_health (2, "([], {'unlogged-tables': <true>})");
  ck_assert (warns ("group:db", "Promote", team_path (team, "n1"), plan));
  ck_assert (warns ("group:db", "Offline", NULL, plan));
  ck_assert (warns ("resource:db-0", "Restart", NULL, plan));
  ck_assert (warns ("node:n2", "Pause", NULL, drain));
  ck_assert (!warns ("node:n1", "Pause", NULL, drain));
  ck_assert (warns ("cluster", "Update", NULL, plan));
  ck_assert (warns ("group:db", "Move", team_path (team, "n1"), NULL));
  team_run (team, 30000);
  ck_assert_primaries ("db-0", "n1");
}
END_TEST

int
main (void)
{
  const TTest *const tests[] = {
    an_acknowledgement_does_not_replace_a_vote,
    one_of_two_nodes_needs_no_witness_for_a_clean_shutdown,
    the_groups_must_fit_together,
    a_group_that_cannot_leave_is_an_obstacle_while_it_runs,
    a_guest_must_not_restart,
    replicas_must_have_caught_up,
    strict_replication_needs_two_remaining_copies,
    a_primary_can_refuse_planned_switchovers,
    a_primary_that_refuses_restarts_in_place,
    a_refusal_holds_up_no_failover_and_no_shutdown,
    no_planned_work_takes_the_role_from_unreplicated_data,
    only_a_failure_names_a_successor_for_unreplicated_data,
    a_replica_that_refuses_its_promotion_is_no_failed_standby,
    an_address_that_another_machine_had_is_no_failed_standby,
    whatever_ends_a_primary_warns_of_its_unlogged_tables,
  };

  return team_check_run ("readiness", tests, G_N_ELEMENTS (tests));
}
