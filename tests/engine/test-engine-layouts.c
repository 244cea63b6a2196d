/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "team-links.h"

/* The limits of followers, displacement and preferred providers. The scenarios show the ordinary cases. */

#define ON_PRIMARY "{'same-node': <true>, 'primary': <true>}"
#define PREFER "{'prefer-node': <true>}"
#define PLAN "{'plan': <true>}"

static void
assert_together (const char *node)
{
  team_run (team, 3000);
  ck_assert_primaries ("db-0", node);
  ck_assert_runs_on ("app-0", node);
}

static void
begin_follower (void)
{
  team_database ();
  team_make (team, "app", 1);
  ck_assert_fine (team_depend ("app", "db", ON_PRIMARY));
  ck_assert_fine (team_ask ("app", "Online"));
  assert_together ("n2");
}

static void
ban_follower (const char *node)
{
  team_set ("group:app", "{'PlacementRules': <['forbid link = down']>}");
  ck_assert_fine (team_do (team, 1, "cluster", "SetAttribute", g_variant_new ("(sss)", node, "link", "down"), NULL));
  team_run (team, 3000);
}

/* "prod" runs on n1. "test" has a lower priority, and can run only on n2. */
static void
add_rivals (void)
{
  team_online ("prod", 1);
  team_place ("test", 1, "n2");
  team_allow_only ("test-0", "n2", NULL);
  team_set ("group:prod", "{'AntiAffinity': <['x']>, 'Priority': <@u 3000>}");
  team_set ("group:test", "{'AntiAffinity': <['x']>, 'EnforceAntiAffinity': <true>}");
  ck_assert_done (team_finish (1, "group:test", "Online", NULL));
  team_run (team, 1000);
}

START_TEST (a_move_of_the_follower_is_a_planned_switchover)
{
  g_autofree char *steps = NULL;

  begin_follower ();
  ck_assert_fine (team_do (team, 1, "group:app", "Move", team_path (team, ""), PLAN));
  steps = team_describe_steps ();
  ck_assert_msg (g_str_has_prefix (steps, "offline app-0 n2, ")
                   && g_str_has_suffix (steps, "online db-ip n3, online app-0 n3"),
                 "%s", steps);
  ck_assert_done (team_finish (1, "group:app", "Move", team_path (team, "")));
  assert_together ("n3");
}
END_TEST

START_TEST (a_switchover_that_would_strand_the_follower_is_refused)
{
  begin_follower ();
  team_allow_only ("app-0", "n1", "n2");
  ck_assert_refused (team_move ("db", "n3"), CLUSTER_ERROR_NOT_POSSIBLE_OWNER);
  ck_assert_done (team_finish (1, "group:app", "Offline", NULL));
  ck_assert_done (team_finish (1, "group:db", "Move", team_path (team, "n3")));
  ck_assert_done (team_finish (1, "group:app", "Online", NULL));
  assert_together ("n2");
}
END_TEST

START_TEST (the_primary_waits_until_the_agent_allows_a_promotion)
{
  begin_follower ();
  team_score ("n1", "db-0", NULL);
  team_score ("n3", "db-0", "-1");
  ban_follower ("n2");
  ck_assert_primaries ("db-0", "n2");
  ck_assert_group ("app", "blocked");
  team_score ("n1", "db-0", "1");
  assert_together ("n1");
}
END_TEST

START_TEST (a_failed_promotion_is_not_repeated_for_ten_minutes)
{
  begin_follower ();
  team_allow_only ("app-0", "n2", "n3");
  team->nodes[2].promotion = PROMOTION_IS_REFUSED;
  ban_follower ("n2");
  team_run (team, 9 * 60000);
  ck_assert_uint_eq (team->nodes[2].orders[CS_ORDER_PROMOTE], 1);
  ck_assert_primaries ("db-0", "n2");
  team->nodes[2].promotion = PROMOTION_WORKS;
  team_run (team, 60000);
  assert_together ("n3");
}
END_TEST

START_TEST (a_follower_of_two_primaries_brings_them_together)
{
  begin_follower ();
  team_clone ("log", 0, 1);
  team_score ("n1", "log-0", "100");
  team_score ("n3", "log-0", "10");
  ck_assert_done (team_finish (1, "group:log", "Online", NULL));
  ck_assert_fine (team_depend ("app", "log", ON_PRIMARY));
  assert_together ("n1"); /* only one primary has to move */
  ck_assert_primaries ("log-0", "n1");
  team_lose_node (1);
  assert_together ("n3");
  ck_assert_primaries ("log-0", "n3");
}
END_TEST

START_TEST (another_provider_fails_over_without_the_primary)
{
  begin_follower ();
  team_online ("disk", 1);
  ck_assert_fine (team_depend ("app", "disk", SAME_NODE));
  assert_together ("n2");
  team_score ("n1", "db-0", "-1");
  team_score ("n3", "db-0", "-1");
  team_break (2, "disk-0");
  team_fail (team, 2, "disk-0");
  team_run (team, 60000);
  ck_assert_uint_le (team->nodes[1].orders[CS_ORDER_ONLINE], 40);
  ck_assert_str_ne (team_runs_on (team, "disk-0"), "");
  ck_assert_primaries ("db-0", "n2");
}
END_TEST

START_TEST (a_provider_is_not_pulled_straight_back_to_where_it_failed)
{
  team_begin (2);
  team_online ("disk", 1);
  team_online ("app", 1);
  team_allow_only ("app-0", "n1", NULL);
  ck_assert_fine (team_depend ("app", "disk", SAME_NODE));
  team_break (1, "disk-0");
  team_fail (team, 1, "disk-0");
  team_run (team, 60000);
  ck_assert_runs_on ("disk-0", "n2");
  g_hash_table_remove_all (team->nodes[0].broken);
  team_run (team, 10 * 60000);
  ck_assert_runs_on ("app-0", "n1");
}
END_TEST

START_TEST (the_primary_fails_back_with_its_follower)
{
  begin_follower ();
  team_prefer ("app", "/org/cluster/node/1", NULL);
  team_set ("group:app", "{'AutoFailback': <true>}");
  team_score ("n3", "db-0", "1");
  assert_together ("n2"); /* n1 is far below the primary */
  team_score ("n3", "db-0", "50");
  team_score ("n1", "db-0", "40");
  assert_together ("n2"); /* n1 is below another replica */
  team_score ("n1", "db-0", "50");
  assert_together ("n1");
}
END_TEST

START_TEST (a_stray_copy_of_a_follower_moves_no_primary)
{
  begin_follower ();
  ck_assert_done (team_finish (1, "group:app", "Offline", NULL));
  team_stray (team, 3, "app-0", CS_PROBE_RUNNING);
  ck_assert_fine (team_do (team, 1, "resource:app-0", "Probe", NULL, NULL));
  team_run (team, 500);
  ck_assert_fine (team_ask ("app", "Online"));
  assert_together ("n2");
}
END_TEST

START_TEST (a_displacement_is_planned)
{
  g_autofree char *steps = NULL;

  team_begin (3);
  add_rivals ();
  ck_assert_fine (team_do (team, 1, "group:prod", "Move", team_path (team, "n2"), PLAN));
  steps = team_describe_steps ();
  ck_assert_str_eq (steps, "offline test-0 n2, offline prod-0 n1, online prod-0 n2");
  ck_assert_done (team_finish (1, "group:prod", "Move", team_path (team, "n2")));
  team_run (team, 3000);
  ck_assert_runs_on ("prod-0", "n2");
  ck_assert_group ("test", "blocked");
}
END_TEST

START_TEST (a_group_that_starts_nowhere_displaces_its_rival_once)
{
  team_begin (3);
  add_rivals ();
  ck_assert_fine (team_do (team, 1, "resource:test-0", "AddPossibleOwner", team_path (team, "n1"), NULL));
  for (guint i = 1; i <= 3; i++)
    team_break (i, "prod-0");
  team_fail (team, 1, "prod-0");
  team_run (team, 30000);
  ck_assert_runs_on ("test-0", "n1");
  for (guint i = 0; i < 3000; i++)
    {
      team_run (team, 100);
      ck_assert_runs_on ("test-0", "n1");
    }
}
END_TEST

START_TEST (a_group_moves_on_if_its_rival_cannot_stop)
{
  for (guint has_refuge = 0; has_refuge < 2; has_refuge++)
    {
      team_begin (3);
      add_rivals ();
      team_allow_only ("prod-0", "n1", "n2");
      if (has_refuge)
        ck_assert_fine (team_do (team, 1, "resource:test-0", "AddPossibleOwner", team_path (team, "n1"), NULL));
      g_hash_table_add (team->nodes[1].stuck, g_strdup ("test-0"));
      ck_assert_fine (team_move ("prod", "n2"));
      team_run (team, 30000);
      ck_assert_runs_on ("prod-0", "n1");
      ck_assert_refused (team_move ("prod", "n2"), CLUSTER_ERROR_NOT_POSSIBLE_OWNER);
      g_hash_table_remove_all (team->nodes[1].stuck);
      team_run (team, 30000);
      ck_assert_runs_on ("test-0", "n2");
      ck_assert_ptr_null (team->violation);
    }
}
END_TEST

START_TEST (a_held_group_and_a_provider_are_not_displaced)
{
  team_begin (3);
  add_rivals ();
  ck_assert_fine (team_ask ("test", "Hold"));
  ck_assert_refused (team_move ("prod", "n2"), CLUSTER_ERROR_NOT_POSSIBLE_OWNER);
  ck_assert_fine (team_ask ("test", "Release"));
  ck_assert_fine (team_depend ("prod", "test", NULL));
  ck_assert_refused (team_move ("prod", "n2"), CLUSTER_ERROR_NOT_POSSIBLE_OWNER);
}
END_TEST

START_TEST (a_move_overrides_a_preference_until_the_provider_moves)
{
  team_begin (3);
  team_online ("db", 1);
  team_online ("vip", 1);
  ck_assert_fine (team_depend ("vip", "db", PREFER));
  ck_assert_done (team_finish (1, "group:vip", "Move", team_path (team, "n2")));
  team_run (team, 3000);
  ck_assert_runs_on ("vip-0", "n2");
  ck_assert_done (team_finish (1, "group:db", "Move", team_path (team, "n3")));
  team_run (team, 3000);
  ck_assert_runs_on ("vip-0", "n3");
}
END_TEST

int
main (void)
{
  const TTest *const tests[] = {
    a_move_of_the_follower_is_a_planned_switchover,
    a_switchover_that_would_strand_the_follower_is_refused,
    the_primary_waits_until_the_agent_allows_a_promotion,
    a_failed_promotion_is_not_repeated_for_ten_minutes,
    a_follower_of_two_primaries_brings_them_together,
    another_provider_fails_over_without_the_primary,
    a_provider_is_not_pulled_straight_back_to_where_it_failed,
    the_primary_fails_back_with_its_follower,
    a_stray_copy_of_a_follower_moves_no_primary,
    a_displacement_is_planned,
    a_group_that_starts_nowhere_displaces_its_rival_once,
    a_group_moves_on_if_its_rival_cannot_stop,
    a_held_group_and_a_provider_are_not_displaced,
    a_move_overrides_a_preference_until_the_provider_moves,
  };

  return team_check_run ("layouts", tests, G_N_ELEMENTS (tests));
}
