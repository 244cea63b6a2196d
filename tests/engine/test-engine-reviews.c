/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cluster-review-kind.h"
#include "cs-problem-watch.h"
#include "team-problems.h"

/* Regular reviews of every resource on every possible owner. */

#define assert_problems(number, expected) team_assert_nodes (team_list_problems (number), expected, __LINE__)

#define MINUTE_MS 60000
#define NOTHING "[]"
#define OBSTACLE "[(0, '', 'the image is missing')]"

static void
begin_empty (guint n_nodes)
{
  g_clear_pointer (&team, team_free);
  team = team_new (n_nodes);
  team->has_probes = team->has_reviews = TRUE;
  team->steps = g_string_new (NULL);
  team_start_all (team);
  team->fence_boot_ms = 0;
  team_add_fencing ();
}

/* "web" runs on n1, and web-1 depends on web-0. */
static void
begin (void)
{
  begin_empty (3);
  for (guint i = 0; i < 3; i++)
    cs_problem_watch_start (team->nodes[i].engine);
  team_online ("web", 2);
  team_run (team, 5000);
}

static void
call (const char *object, const char *method, guint wait_ms)
{
  ck_assert_fine (team_do (team, team->leader, object, method, NULL, NULL));
  team_run (team, wait_ms);
}

static guint
count_orders (CsOrderKind kind)
{
  return team->nodes[0].orders[kind] + team->nodes[1].orders[kind] + team->nodes[2].orders[kind];
}

static char *
validate (guint number)
{
  TeamCall *asked = team_call (team, number, "cluster", "Validate", NULL, NULL);

  for (guint i = 0; i < 200 && asked->answers == 0; i++)
    team_run (team, 100);
  ck_assert_ptr_nonnull (asked->result);
  return g_variant_print (asked->result, FALSE);
}

START_TEST (an_obstacle_is_a_problem_within_a_minute_and_ends_by_itself)
{
  begin ();
  assert_problems (1, "");
  team_review_finds (team, 2, "web-1", OBSTACLE);
  team_run (team, MINUTE_MS);
  assert_problems (3, "standby-failed:web:n2");
  team_review_finds (team, 2, "web-1", NOTHING);
  team_run (team, MINUTE_MS);
  assert_problems (3, "");
}
END_TEST

START_TEST (a_restart_does_not_stop_what_cannot_start_again)
{
  begin ();
  team_clone ("proxy", 0, 0);
  call ("group:proxy", "Online", 5000);
  team_review_finds (team, 1, "web-1", OBSTACLE);
  team_review_finds (team, 3, "proxy-0", OBSTACLE);
  team_run (team, MINUTE_MS);
  for (const char *const *name = (const char *const[]){ "resource:web-0", "resource:web-1", "resource:proxy-0", NULL };
       *name != NULL; name++)
    {
      ck_assert_refused (team_do (team, 2, *name, "Restart", NULL, NULL), CLUSTER_ERROR_INVALID_STATE);
      ck_assert_ptr_nonnull (strstr (team_last_error (team), "the image is missing"));
    }
  ck_assert_uint_eq (count_orders (CS_ORDER_OFFLINE), 0);

  team_review_finds (team, 1, "web-1", NOTHING);
  team_review_finds (team, 2, "web-1", OBSTACLE);
  call ("resource:web-1", "Restart", 5000);
  ck_assert_uint_eq (count_orders (CS_ORDER_OFFLINE), 1);

  team_review_finds (team, 1, "web-1", OBSTACLE);
  ck_assert_refused (team_do (team, 2, "resource:web-1", "Restart", NULL, NULL), CLUSTER_ERROR_INVALID_STATE);
  ck_assert_fine (team_do (team, 1, "resource:web-1", "AddCheckpoint", g_variant_new ("(s)", "/etc/web"), NULL));
  call ("resource:web-1", "Restart", 5000);
}
END_TEST

START_TEST (a_failover_avoids_an_obstacle_but_takes_the_last_node)
{
  begin ();
  team_prefer ("web", "/org/cluster/node/1", "/org/cluster/node/2");
  team_review_finds (team, 1, "web-1", OBSTACLE);
  team_review_finds (team, 2, "web-1", OBSTACLE);
  team_run (team, MINUTE_MS);
  ck_assert_runs_on ("web-1", "n1");
  ck_assert_uint_eq (count_orders (CS_ORDER_OFFLINE) + count_orders (CS_ORDER_TERMINATE), 0);
  ck_assert_fine (team_do (team, 1, "node:n1", "Pause", NULL, "{'drain': <true>}"));
  team_run (team, 5000);
  ck_assert_runs_on ("web-1", "n3");
  team_power_off (team, 3);
  team_run (team, MINUTE_MS);
  ck_assert_runs_on ("web-1", "n2");
}
END_TEST

static void
review_finds_fact (guint number, const char *name, const char *value)
{
  g_autofree char *items = g_strdup_printf ("[(%d, '%s', '%s')]", CLUSTER_REVIEW_FACT, name, value);

  team_review_finds (team, number, "web-1", items);
}

START_TEST (a_failover_avoids_other_user_ids_but_not_other_files)
{
  const char *const names[] = { "user:anna", "group:staff", "file:/etc/web.conf" };

  for (guint i = 0; i < G_N_ELEMENTS (names); i++)
    {
      begin ();
      team_prefer ("web", "/org/cluster/node/1", "/org/cluster/node/2");
      for (guint number = 1; number <= 3; number++)
        review_finds_fact (number, names[i], number == 2 ? "2001 100" : "1001 100");
      team_run (team, MINUTE_MS);
      team_power_off (team, 1);
      team_run (team, MINUTE_MS);
      ck_assert_runs_on ("web-1", g_str_has_prefix (names[i], "file:") ? "n2" : "n3");
    }
}
END_TEST

START_TEST (a_failed_start_is_forgotten_with_the_obstacle_that_caused_it)
{
  for (guint variant = 0; variant < 2; variant++)
    {
      begin ();
      team_break (2, "web-0");
      team_review_finds (team, 2, "web-0", variant == 0 ? OBSTACLE : NOTHING);
      ck_assert_fine (team_move ("web", "n2"));
      while (g_strcmp0 (team_owner (team, "web"), "n2") != 0)
        team_run (team, 10);
      while (g_strcmp0 (team_owner (team, "web"), "n2") == 0)
        team_run (team, 10);
      team_run (team, 300);
      assert_problems (1, "standby-failed:web:n2");
      team_review_finds (team, 2, "web-0", NOTHING);
      team_run (team, MINUTE_MS);
      assert_problems (1, variant == 0 ? "" : "standby-failed:web:n2");
    }
}
END_TEST

START_TEST (a_second_copy_is_stopped_within_a_minute)
{
  begin ();
  for (guint i = 0; i < 2; i++)
    {
      team_stray (team, 2, "web-1", CS_PROBE_RUNNING);
      team_run (team, MINUTE_MS);
      ck_assert (!team_has_stray (team, 2, "web-1"));
    }
  ck_assert (team_has_event (team, "stray-copy", "web-1"));
  ck_assert_uint_eq (team->nodes[0].orders[CS_ORDER_OFFLINE], 0);
  assert_problems (1, "");
}
END_TEST

START_TEST (a_watched_path_starts_a_review_at_once)
{
  g_autoptr (CsReport) report = NULL;

  begin ();
  team_stray (team, 2, "web-1", CS_PROBE_RUNNING);
  report = cs_report_new (CS_REPORT_REVIEW_DUE, team_resource (team, 2, "web-1")->id, 0);
  cs_engine_report (team->nodes[1].engine, report, &team->now);
  team_flush (&team->nodes[1]);
  team_run (team, 1500);
  ck_assert (!team_has_stray (team, 2, "web-1"));
}
END_TEST

START_TEST (a_copy_that_returns_after_each_stop_is_only_reported_in_the_end)
{
  begin ();
  for (guint i = 0; i < 1200; i++)
    {
      team_stray (team, 2, "web-1", CS_PROBE_RUNNING);
      team_run (team, 100);
    }
  ck_assert_uint_eq (team->nodes[1].orders[CS_ORDER_OFFLINE], 5);
  assert_problems (1, "stray-copy:web-1:n2");
}
END_TEST

START_TEST (a_doubtful_or_held_copy_is_only_reported)
{
  for (guint variant = 0; variant < 2; variant++)
    {
      begin ();
      if (variant == 1)
        call ("group:web", "Hold", 1000);
      team_stray (team, 2, "web-1", variant == 0 ? CS_PROBE_PRESUMED : CS_PROBE_RUNNING);
      team_run (team, 3 * MINUTE_MS);
      ck_assert (team_has_stray (team, 2, "web-1"));
      assert_problems (3, variant == 0 ? "stray-copy:web-1:n2" : "group-held:web stray-copy:web-1:n2");
      team_by_hand (&team->nodes[1], "web-1", FALSE, CS_ROLE_NONE);
      team_run (team, MINUTE_MS);
      assert_problems (3, variant == 0 ? "" : "group-held:web");
    }
}
END_TEST

START_TEST (work_by_hand_on_an_offline_or_maintained_resource_is_left_alone)
{
  for (guint variant = 0; variant < 2; variant++)
    {
      begin ();
      if (variant == 0)
        call ("group:web", "Offline", 5000);
      else
        ck_assert_fine (team_do (team, 1, "resource:web-1", "SetMaintenance", g_variant_new ("(b)", TRUE), NULL));
      team_stray (team, 2, "web-1", CS_PROBE_RUNNING);
      team_run (team, 3 * MINUTE_MS);
      g_free (validate (1));
      team_run (team, 3 * MINUTE_MS);
      ck_assert (team_has_stray (team, 2, "web-1"));
    }
}
END_TEST

START_TEST (moves_during_slow_reviews_are_neither_delayed_nor_taken_for_copies)
{
  begin ();
  team->online_ms = team->offline_ms = 300;
  for (guint i = 0; i < 3; i++)
    team->nodes[i].probe_ms = 700 + 900 * i;
  for (guint i = 1; i <= 40; i++)
    {
      const char *target = team->nodes[i % 3].name;

      ck_assert_fine (team_move ("web", target));
      team_run (team, 1400);
      ck_assert_runs_on ("web-1", target);
      team_run (team, i * 97);
    }
  ck_assert (!team_has_event (team, "stray-copy", "web-0") && !team_has_event (team, "stray-copy", "web-1"));
  ck_assert (!team_has_event (team, "problem-raised", "web-1"));
}
END_TEST

START_TEST (an_unchanged_answer_causes_no_commit_and_no_message)
{
  guint gossips, entries, reviews;

  begin ();
  team_review_finds (team, 2, "web-1", "[(0, '', '10:00:00 process 1 failed'), (4, 'user', '33')]");
  team_run (team, 2 * MINUTE_MS);
  team_review_finds (team, 2, "web-1", "[(0, '', '10:00:40 process 22 failed'), (4, 'user', '33')]");
  gossips = team->nodes[1].gossips, entries = team->log->len, reviews = team->nodes[1].n_reviews;
  team_run (team, 4 * MINUTE_MS);
  ck_assert_uint_eq (team->nodes[1].n_reviews - reviews, 12);
  ck_assert_uint_eq (team->nodes[1].gossips, gossips);
  ck_assert_uint_eq (team->log->len, entries);
}
END_TEST

START_TEST (a_review_that_keeps_failing_keeps_its_answer_and_is_a_problem)
{
  begin ();
  team_review_finds (team, 2, "web-1", OBSTACLE);
  team_run (team, MINUTE_MS);
  team->nodes[1].fails_probes = TRUE;
  team_run (team, 2 * MINUTE_MS);
  assert_problems (1, "standby-failed:web:n2 resource-at-risk:web-0:n2 resource-at-risk:web-1:n2");
  team->nodes[1].fails_probes = FALSE;
  team_run (team, MINUTE_MS);
  assert_problems (1, "standby-failed:web:n2");
}
END_TEST

START_TEST (a_review_that_fails_without_quorum_is_no_problem)
{
  g_autofree char *problems = NULL;

  begin ();
  team_power_off (team, 1);
  team_power_off (team, 3);
  team->nodes[1].fails_probes = TRUE;
  team_run (team, 3 * MINUTE_MS);
  problems = team_list_problems (2);
  ck_assert_contains (problems, "no-quorum");
  ck_assert_ptr_null (strstr (problems, "resource-at-risk"));
}
END_TEST

START_TEST (a_lost_answer_and_a_restarted_service_catch_up)
{
  begin ();
  team->nodes[1].loses_gossip = TRUE;
  team_review_finds (team, 2, "web-1", OBSTACLE);
  team_run (team, MINUTE_MS);
  team->nodes[1].loses_gossip = FALSE;
  assert_problems (1, "");
  cs_engine_greet (team->nodes[1].engine, &team->now);
  team_flush (&team->nodes[1]);
  team_run (team, 1000);
  assert_problems (1, "standby-failed:web:n2");
  team_kill_service (team, 3);
  team_start_service (team, 3);
  team_run (team, 20000);
  assert_problems (3, "standby-failed:web:n2");
}
END_TEST

START_TEST (a_clone_is_reviewed_on_every_node)
{
  begin_empty (3);
  team_clone ("proxy", 2, 0);
  call ("group:proxy", "Online", 5000);
  team_review_finds (team, 1, "proxy-0", "[(3, '', 'the port has changed')]");
  team_review_finds (team, 3, "proxy-0", OBSTACLE);
  team_run (team, MINUTE_MS);
  assert_problems (2, "standby-failed:proxy:n3 restart-pending:proxy-0:n1");
}
END_TEST

/* The promotion may bring what db-ip, of the type "app", needs. It brings no interface. */
START_TEST (the_addresses_of_a_clone_are_reviewed_on_its_replicas)
{
  const char *const resources[] = { "db-ip", "write", "read" };
  const char *const expected[] = { "", "standby-failed:db:n3", "standby-failed:readers:n3" };

  g_clear_pointer (&team, team_free);
  team = team_new (3);
  team->has_probes = team->has_reviews = team->nodes[2].reviews_devices = TRUE;
  team_add_type (team, "{'Name': <'vip'>, 'Module': <'/v.so'>, 'Class': <'network'>}");
  for (guint i = 0; i < 3; i++)
    {
      g_strfreev (team->nodes[i].types);
      team->nodes[i].types = g_strsplit ("app vip", " ", -1);
    }
  team_start_all (team);
  team_add_fencing ();
  team_clone ("db", 0, 1);
  team_score ("n1", "db-0", "100");
  team_score ("n2", "db-0", "10");
  team_make (team, "readers", 0);
  ck_assert_fine (team_do (team, 1, "group:db", "CreateResource",
                           g_variant_new_parsed ("('write', 'vip', {'PrimaryOnly': <true>}, @a{sv} {})"), NULL));
  ck_assert_fine (team_do (team, 1, "group:readers", "CreateResource",
                           g_variant_new_parsed ("('read', 'vip', @a{sv} {}, @a{sv} {})"), NULL));
  team_set ("group:readers", "{'PlacementRules': <['prefer master-db-0 = 10']>}");
  ck_assert_fine (team_depend ("readers", "db", "{'same-node': <true>}"));
  call ("group:readers", "Online", 10000);
  for (guint i = 0; i < G_N_ELEMENTS (resources); i++)
    {
      g_hash_table_remove_all (team->nodes[2].reviews);
      team_review_finds (team, 3, resources[i], OBSTACLE);
      team_run (team, MINUTE_MS);
      assert_problems (1, expected[i]);
    }
}
END_TEST

/* Whatever the reviews find, and whichever node is asked: Validate shows each finding at once, and so does the list. */
START_TEST (validate_and_problems_agree)
{
  g_autoptr (GRand) random = g_rand_new_with_seed (47);

  begin ();
  for (guint round = 0; round < 30; round++)
    {
      guint asked = (guint) g_rand_int_range (random, 1, 4);
      g_autofree char *findings = NULL, *problems = NULL;
      int kinds[6];

      for (guint i = 0; i < G_N_ELEMENTS (kinds); i++)
        {
          g_autofree char *items = NULL;

          kinds[i] = g_rand_int_range (random, 0, 5);
          items = g_strdup_printf (kinds[i] < 2 ? "[(%d, '', 'finding %u')]" : NOTHING, kinds[i], i);
          team_review_finds (team, i / 2 + 1, i % 2 == 0 ? "web-0" : "web-1", items);
        }
      findings = validate (asked);
      ck_assert_fine (team_do (team, asked, "cluster", "GetProblems", NULL, NULL));
      problems = g_variant_print (team->result, FALSE);
      for (guint i = 0; i < G_N_ELEMENTS (kinds); i++)
        {
          g_autofree char *text = g_strdup_printf ("finding %u", i);

          ck_assert_msg ((strstr (findings, text) != NULL) == (kinds[i] < 2), "%s in: %s", text, findings);
          ck_assert_msg ((strstr (problems, text) != NULL) == (kinds[i] < 2), "%s in: %s", text, problems);
        }
      team_run (team, (guint) g_rand_int_range (random, 0, 30000));
    }
}
END_TEST

START_TEST (validate_finds_a_shared_identity_offline_and_online)
{
  begin ();
  for (guint node = 1; node <= 3; node++)
    team_review_finds (team, node, "web-0", node == 2 ? "[(5, 'b', 'same ID')]" : "[(5, 'a', 'same ID')]");
  for (guint i = 0; i < 2; i++)
    {
      g_autofree char *findings = NULL;

      call ("group:web", i == 0 ? "Offline" : "Online", 5000);
      findings = validate (2);
      ck_assert (g_regex_match_simple ("'severity': <'error'>[^}]*Nodes “n1” and “n3”: same ID", findings, 0, 0));
      ck_assert_ptr_eq (strstr (findings, "same ID"), g_strrstr (findings, "same ID"));
      assert_problems (1, i == 0 ? "" : "identity-shared:web-0:n3");
    }
}
END_TEST

START_TEST (validate_names_a_node_that_does_not_answer)
{
  g_autofree char *findings = NULL;

  begin ();
  team->nodes[2].is_mute = TRUE;
  findings = validate (1);
  ck_assert_contains (findings, "Not all resources on node “n3”");
}
END_TEST

START_TEST (a_large_cluster_slows_down_and_begins_with_the_next_target)
{
  guint reviews;

  begin_empty (3);
  team_online ("a", 215);
  team_online ("b", 5);
  team_run (team, 20000);
  team_prefer ("a", "/org/cluster/node/1", "/org/cluster/node/2");
  team_prefer ("b", "/org/cluster/node/1", "/org/cluster/node/3");
  team_run (team, 10000);
  team_review_finds (team, 3, "b-4", OBSTACLE);
  cs_engine_review_here (team->nodes[2].engine, &team->now);
  team_flush (&team->nodes[2]);
  reviews = team->nodes[2].n_reviews;
  while (team->nodes[2].n_reviews < reviews + 6)
    team_run (team, 10);
  team_run (team, 100);
  assert_problems (1, "standby-failed:b:n3");
  team_run (team, 10000);
  reviews = team->nodes[2].n_reviews;
  team_run (team, 40000);
  ck_assert_uint_gt (team->nodes[2].n_reviews, reviews);
  ck_assert_uint_lt (team->nodes[2].n_reviews - reviews, 25);
}
END_TEST

int
main (void)
{
  const TTest *const tests[] = {
    an_obstacle_is_a_problem_within_a_minute_and_ends_by_itself,
    a_restart_does_not_stop_what_cannot_start_again,
    a_failover_avoids_an_obstacle_but_takes_the_last_node,
    a_failover_avoids_other_user_ids_but_not_other_files,
    a_failed_start_is_forgotten_with_the_obstacle_that_caused_it,
    a_second_copy_is_stopped_within_a_minute,
    a_watched_path_starts_a_review_at_once,
    a_copy_that_returns_after_each_stop_is_only_reported_in_the_end,
    a_doubtful_or_held_copy_is_only_reported,
    work_by_hand_on_an_offline_or_maintained_resource_is_left_alone,
    moves_during_slow_reviews_are_neither_delayed_nor_taken_for_copies,
    an_unchanged_answer_causes_no_commit_and_no_message,
    a_review_that_keeps_failing_keeps_its_answer_and_is_a_problem,
    a_review_that_fails_without_quorum_is_no_problem,
    a_lost_answer_and_a_restarted_service_catch_up,
    a_clone_is_reviewed_on_every_node,
    the_addresses_of_a_clone_are_reviewed_on_its_replicas,
    validate_and_problems_agree,
    validate_finds_a_shared_identity_offline_and_online,
    validate_names_a_node_that_does_not_answer,
    a_large_cluster_slows_down_and_begins_with_the_next_target,
  };

  return team_check_run ("engine-reviews", tests, G_N_ELEMENTS (tests));
}
