/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-due.h"
#include "cs-forecast.h"
#include "team-links.h"

/* Primaries that must share a node. The group "app" needs the primaries of the clones "data" and "logs". */

#define ON_PRIMARY "{'same-node': <true>, 'primary': <true>}"
#define BETWEEN_PRIMARIES "{'same-node': <true>, 'primary': <true>, 'for-primary': <true>}"
#define PLAN "{'plan': <true>}"
#define MINUTE_MS 60000

typedef enum
{
  COMMON_DEPENDENT, /* only app connects the primaries */
  DIRECT,           /* the primary of logs needs that of data */
  THROUGH_GROUP,    /* the primary of logs needs the group "ip", which needs that of data */
  CHAIN,            /* the primary of logs needs that of "temp", which needs that of data */
  FORK,             /* the primaries of logs and temp both need that of data */
  N_LAYOUTS,
} Layout;

static const char *const clones[] = { "data", "logs", "temp" };
static const char *const volumes[] = { "data-0", "logs-0", "temp-0" };

static guint
count_clones (Layout layout)
{
  return layout >= CHAIN ? 3 : 2;
}

/* Everything is offline, and the scores fall from n1 to n3. */
static void
create (Layout layout)
{
  team_clones_begin (3);
  for (guint i = count_clones (layout); i-- > 0;)
    {
      team_clone (clones[i], 0, 1);
      team_score ("n1", volumes[i], "100");
      team_score ("n2", volumes[i], "50");
      team_score ("n3", volumes[i], "10");
    }
  team_make (team, "app", 1);
  for (guint i = 0; i < count_clones (layout); i++)
    ck_assert_fine (team_depend ("app", clones[i], ON_PRIMARY));
  if (layout == THROUGH_GROUP)
    {
      team_make (team, "ip", 1);
      ck_assert_fine (team_depend ("ip", "data", ON_PRIMARY));
      ck_assert_fine (team_depend ("logs", "ip", "{'same-node': <true>, 'for-primary': <true>}"));
    }
  else if (layout != COMMON_DEPENDENT)
    ck_assert_fine (team_depend ("logs", layout == CHAIN ? "temp" : "data", BETWEEN_PRIMARIES));
  if (layout >= CHAIN)
    ck_assert_fine (team_depend ("temp", "data", BETWEEN_PRIMARIES));
}

static void
assert_all_on (Layout layout, const char *node)
{
  team_run (team, 4000);
  for (guint i = 0; i < count_clones (layout); i++)
    ck_assert_primaries (volumes[i], node);
  ck_assert_runs_on ("app-0", node);
  ck_assert_pstr_eq (team->violation, NULL);
}

static void
begin (Layout layout)
{
  create (layout);
  ck_assert_done (team_finish (1, "group:app", "Online", NULL));
  assert_all_on (layout, "n1");
  g_string_truncate (team->steps, 0);
}

static guint
count_steps (const char *step)
{
  guint count = 0;

  for (const char *at = team->steps->str; (at = strstr (at, step)) != NULL; at++)
    count++;
  return count;
}

static void
break_volume (guint node, const char *volume)
{
  team_break (node, volume);
  team_fail (team, node, volume);
}

static void
repair (void)
{
  for (guint i = 0; i < team->n_nodes; i++)
    {
      g_hash_table_remove_all (team->nodes[i].broken);
      team->nodes[i].promotion = PROMOTION_WORKS;
    }
}

START_TEST (everything_moves_when_one_volume_fails)
{
  for (Layout layout = 0; layout < N_LAYOUTS; layout++)
    for (guint i = 0; i < count_clones (layout); i++)
      {
        begin (layout);
        break_volume (1, volumes[i]);
        assert_all_on (layout, "n2");
        ck_assert_uint_eq (count_steps (" promote "), count_clones (layout));
      }
}
END_TEST

START_TEST (everything_moves_to_the_only_node_that_suits_all)
{
  for (Layout layout = 0; layout < N_LAYOUTS; layout++)
    for (guint i = 0; i < 2; i++)
      {
        begin (layout);
        team_score ("n2", volumes[1 - i], NULL);
        break_volume (1, volumes[i]);
        assert_all_on (layout, "n3");
      }
}
END_TEST

START_TEST (nothing_is_demoted_while_no_node_suits_all)
{
  for (Layout layout = 0; layout < N_LAYOUTS; layout++)
    {
      begin (layout);
      team_score ("n2", "data-0", NULL);
      team_allow_only ("app-0", "n1", "n2");
      break_volume (1, "logs-0");
      team_run (team, 20000);
      ck_assert_primaries ("data-0", "n1");
      ck_assert_uint_eq (count_steps ("n1 demote"), 0);
      ck_assert_runs_on ("app-0", "");
      team_score ("n2", "data-0", "50");
      assert_all_on (layout, "n2");
    }
}
END_TEST

START_TEST (failing_promotions_do_not_move_the_other_primary_back_and_forth)
{
  for (Layout layout = 0; layout < N_LAYOUTS; layout++)
    {
      begin (layout);
      for (guint i = 0; i < team->n_nodes; i++)
        team_refuse_promotion (i + 1, "logs-0");
      team_fail (team, 1, "logs-0");
      team_run (team, 30000);
      ck_assert_uint_le (count_steps (" demote "), layout == COMMON_DEPENDENT ? 0 : 3 * (count_clones (layout) - 1));
      repair ();
      team_run (team, 20000);
      ck_assert_group ("app", "online");
    }
}
END_TEST

START_TEST (a_failed_promotion_moves_everything)
{
  for (Layout layout = 0; layout < N_LAYOUTS; layout++)
    for (guint i = 0; i < 2; i++)
      {
        create (layout);
        team_refuse_promotion (1, volumes[i]);
        ck_assert_fine (team_ask ("app", "Online"));
        assert_all_on (layout, "n2");
        repair ();
        ck_assert_done (team_finish (1, i == 0 ? "group:logs" : "group:data", "Move", team_path (team, "n1")));
        assert_all_on (layout, "n1");
      }
}
END_TEST

START_TEST (clearing_a_failed_promotion_lets_the_application_use_that_node)
{
  for (guint is_down = 0; is_down < 2; is_down++)
    {
      create (COMMON_DEPENDENT);
      team_score ("n3", "logs-0", NULL);
      team_refuse_promotion (1, "logs-0");
      ck_assert_fine (team_ask ("app", "Online"));
      assert_all_on (COMMON_DEPENDENT, "n2");
      repair ();
      ck_assert_refused (team_move ("app", "n1"), CLUSTER_ERROR_NOT_POSSIBLE_OWNER);
      ck_assert_contains (team_last_error (team), "cluster group clear logs");
      ck_assert_fine (team_ask (is_down ? "data" : "logs", "ClearFailures"));
      break_volume (2, "app-0");
      team_run (team, 20000);
      ck_assert_runs_on ("app-0", is_down ? "" : "n1");
      ck_assert_fine (team_ask ("logs", "ClearFailures"));
      team_run (team, 30000); /* until the next retry */
      assert_all_on (COMMON_DEPENDENT, "n1");
    }
}
END_TEST

START_TEST (a_move_of_any_member_is_planned_and_moves_all)
{
  static const char *const objects[] = { "group:data", "group:logs", "group:app" };

  for (Layout layout = 0; layout < N_LAYOUTS; layout++)
    for (guint i = 0; i < G_N_ELEMENTS (objects); i++)
      {
        g_autofree char *steps = NULL;

        begin (layout);
        team_score ("n3", "logs-0", "500");
        ck_assert_fine (team_do (team, 1, objects[i], "Move", team_path (team, ""), PLAN));
        steps = team_describe_steps ();
        ck_assert_contains (steps, "online data-ip n3");
        ck_assert_contains (steps, "online logs-ip n3");
        ck_assert_msg (g_str_has_suffix (steps, "online app-0 n3"), "%s", steps);
        ck_assert_done (team_finish (1, objects[i], "Move", team_path (team, "")));
        assert_all_on (layout, "n3");
        team_score ("n2", volumes[i == 0], NULL);
        ck_assert_refused (team_do (team, 1, objects[i], "Move", team_path (team, "n2"), NULL),
                           CLUSTER_ERROR_NOT_POSSIBLE_OWNER);
      }
}
END_TEST

START_TEST (a_drain_moves_all_to_a_node_that_suits_all)
{
  for (Layout layout = 0; layout < N_LAYOUTS; layout++)
    {
      begin (layout);
      team_score ("n2", "logs-0", NULL);
      ck_assert_fine (team_do (team, 1, "node:n1", "Pause", NULL, "{'drain': <true>}"));
      assert_all_on (layout, "n3");
      ck_assert_uint_eq (count_steps (" promote "), count_clones (layout));
    }
}
END_TEST

START_TEST (after_a_node_loss_equal_scores_need_no_switchover)
{
  for (Layout layout = 0; layout < N_LAYOUTS; layout++)
    {
      begin (layout);
      for (guint i = 0; i < count_clones (layout); i++)
        team_score ("n3", volumes[i], "50");
      team_score ("n2", "logs-0", NULL);
      team_lose_node (1);
      assert_all_on (layout, "n3");
      ck_assert_uint_eq (count_steps (" promote "), count_clones (layout));
    }
}
END_TEST

/* A replica with a lower score may lack data, so it gets the role only by a switchover. */
START_TEST (each_clone_is_first_promoted_where_its_score_is_best)
{
  for (Layout layout = 0; layout < N_LAYOUTS; layout++)
    {
      create (layout);
      team_score ("n3", "logs-0", "1000");
      ck_assert_done (team_finish (1, "group:app", "Online", NULL));
      assert_all_on (layout, "n3");
      ck_assert_steps ("n1 promote", "n1 demote", "n3 promote");
      team_score ("n2", "logs-0", "500");
      g_string_truncate (team->steps, 0);
      team_lose_node (3);
      assert_all_on (layout, "n2");
      ck_assert_steps ("n1 promote", "n1 demote", "n2 promote");
    }
}
END_TEST

START_TEST (a_provider_stays_for_follow_only_and_a_hold)
{
  for (guint i = 0; i < 2; i++)
    {
      begin (DIRECT);
      if (i == 0)
        ck_assert_fine (team_depend (
          "logs", "data", "{'same-node': <true>, 'primary': <true>, 'for-primary': <true>, 'follow-only': <true>}"));
      if (i == 1)
        ck_assert_fine (team_ask ("data", "Hold"));
      break_volume (1, "logs-0");
      team_run (team, 5000);
      ck_assert_primaries ("data-0", "n1");
      ck_assert_primaries ("logs-0", "");
    }
}
END_TEST

START_TEST (explain_names_the_other_primary)
{
  g_autofree char *healthy = NULL, *stuck = NULL;

  begin (DIRECT);
  ck_assert_fine (team_do (team, 1, "cluster", "SetProperties", g_variant_new_parsed ("({'FencingPolicy': <'none'>},)"),
                           TEAM_CONFIRM));
  for (guint i = 0; i < 2; i++)
    ck_assert_fine (team_do (team, 1, i == 0 ? "group:data" : "group:logs", "SetProperties",
                             g_variant_new_parsed ("({'AllowUnfencedTakeover': <true>},)"), TEAM_CONFIRM));
  team_score ("n2", "data-0", NULL);
  healthy = team_explain (1, "group:logs");
  ck_assert_contains (healthy, "If “n1” fails, “n3” is promoted");
  ck_assert_contains (healthy, "The primaries of “logs” and “data” move together");
  team_score ("n3", "data-0", NULL);
  break_volume (1, "logs-0");
  team_run (team, 5000);
  stuck = team_explain (1, "group:logs");
  ck_assert_contains (stuck, "the primary of “data” must run on the same node, but it has no promotion score");
}
END_TEST

START_TEST (a_drain_does_not_wait_for_a_promotion_that_is_blocked)
{
  begin (DIRECT);
  for (guint i = team->n_nodes; i-- > 0;)
    team_score (team->nodes[i].name, "data-0", "-1");
  team_run (team, 2000);
  ck_assert_primaries ("logs-0", "");
  ck_assert_fine (team_do (team, 1, "node:n3", "Pause", NULL, "{'drain': <true>}"));
  team_run (team, 2000);
  ck_assert_instances ("logs-0", "n1 n2");
}
END_TEST

/* @unfit has a bit for each clone that has no score on the node. */
static void
take_random_step (GRand *rand, Layout layout, guint *unfit)
{
  static const char *const scores[] = { NULL, "-1", "5", "10", "10", "100" };
  guint at = g_rand_int (rand) % count_clones (layout), score = g_rand_int (rand) % G_N_ELEMENTS (scores);
  TeamNode *node = &team->nodes[g_rand_int (rand) % team->n_nodes];
  g_autofree char *object = g_strconcat ("node:", node->name, NULL);
  g_autofree char *primary = team_list_primaries (team, volumes[at]);
  guint step = g_rand_int (rand) % 8;

  if (step < 2 && (scores[score] != NULL || (unfit[node->number - 1] & 1U << at) == 0))
    {
      team_score (node->name, volumes[at], scores[score]);
      unfit[node->number - 1] = (unfit[node->number - 1] & ~(1U << at)) | (guint) (score < 2) << at;
    }
  else if (step == 2)
    team_move (score < 2 ? "app" : clones[at], node->name);
  else if (step == 3)
    team_do (team, team->leader, object, "Pause", NULL, "{'drain': <true>}");
  else if (step == 4 && score == 0)
    node->promotion = PROMOTION_BREAKS;
  else if (step == 4)
    team_refuse_promotion (node->number, volumes[at]);
  else if (step == 5)
    {
      team_lose_node (node->number);
      team_run (team, g_rand_int (rand) % 2000);
      team_power_on (team, node->number);
      team_run (team, 2000);
    }
  else if (step > 5 && *primary != '\0')
    break_volume (primary[1] - '0', volumes[at]);
  team_run (team, g_rand_int (rand) % (score < 3 ? 100 : 3000));
}

static void
assert_recovery (guint seed, const guint *unfit)
{
  gboolean can_run = FALSE;
  guint promotions;

  repair ();
  for (guint i = 0; i < team->n_nodes; i++)
    {
      g_autofree char *object = g_strconcat ("node:", team->nodes[i].name, NULL);

      team_do (team, team->leader, object, "Resume", NULL, NULL);
      can_run |= unfit[i] == 0;
    }
  team_run (team, MINUTE_MS);
  ck_assert_msg (!can_run || *team_runs_on (team, "app-0") != '\0', "seed %u: app is down: %s", seed,
                 team_group (team, team->leader, "app")->reason);
  promotions = count_steps (" promote ");
  for (guint i = 0; i < team->n_nodes; i++)
    {
      cs_engine_look (team->nodes[i].engine, &team->now);
      cs_due_mark_all (team->nodes[i].engine);
    }
  team_run (team, 10000);
  ck_assert_msg (count_steps (" promote ") == promotions, "seed %u: the cluster is not at rest", seed);
  ck_assert_msg (team->violation == NULL, "seed %u: %s", seed, team->violation);
}

static guint
count_seeds (void)
{
  const char *seeds = g_getenv ("CLUSTER_SIMULATION_SEEDS");

  return seeds != NULL ? g_ascii_strtoull (seeds, NULL, 10) : N_LAYOUTS;
}

/* Returns the nodes that would run app and each primary after the loss of n1, separated by commas. */
static char *
forecast_loss (Layout layout)
{
  const TeamNode *n1 = &team->nodes[0];
  g_autoptr (CsForecast) forecast =
    cs_forecast_new_for_node (n1->engine, cs_model_get_node (n1->model, n1->id), NULL, CS_FORECAST_ATTENDED);
  GString *text = g_string_new (NULL);

  for (guint i = 0; i <= count_clones (layout); i++)
    {
      CsGroup *group = i == 0 ? team_group (team, 1, "app") : team_group (team, 1, clones[i - 1])->primaries->pdata[0];
      CsNode *node = cs_forecast_get_node (forecast, group);

      g_string_append_printf (text, "%s%s", i > 0 ? "," : "", node != NULL ? cs_node_get_name (node) : "");
    }
  return g_string_free (text, FALSE);
}

START_TEST (the_forecast_of_a_node_loss_comes_true)
{
  static const char *const scores[] = { NULL, "5", "10", "10", "20", "50" };

  for (guint seed = 0; seed < count_seeds (); seed++)
    {
      g_autoptr (GRand) rand = g_rand_new_with_seed (seed);
      g_autoptr (GString) outcome = NULL;
      g_autofree char *expected = NULL;
      Layout layout = seed % N_LAYOUTS;

      begin (layout);
      for (guint i = 0; i < 2 * count_clones (layout); i++)
        team_score (i % 2 == 0 ? "n2" : "n3", volumes[i / 2], scores[g_rand_int (rand) % G_N_ELEMENTS (scores)]);
      team_run (team, 100);
      expected = forecast_loss (layout);
      team_lose_node (1);
      team_run (team, 5000);
      outcome = g_string_new (team_runs_on (team, "app-0"));
      for (guint i = 0; i < count_clones (layout); i++)
        {
          g_autofree char *primary = team_list_primaries (team, volumes[i]);

          g_string_append_printf (outcome, ",%s", primary);
        }
      ck_assert_msg (g_str_equal (outcome->str, expected), "seed %u: forecast %s, outcome %s", seed, expected,
                     outcome->str);
    }
}
END_TEST

START_TEST (the_application_runs_after_random_faults_if_a_node_suits_all)
{
  for (guint seed = 0; seed < count_seeds (); seed++)
    {
      g_autoptr (GRand) rand = g_rand_new_with_seed (seed);
      guint unfit[TEAM_MAX] = { 0 };

      begin (seed % N_LAYOUTS);
      for (guint i = 0; i < count_clones (seed % N_LAYOUTS); i++)
        {
          g_autofree char *group = g_strconcat ("group:", clones[i], NULL);

          team_set (group, "{'FailoverPeriodMs': <@t 30000>}"); /* also ends the wait after a failed promotion */
        }
      for (guint i = 0; i < 8; i++)
        take_random_step (rand, seed % N_LAYOUTS, unfit);
      assert_recovery (seed, unfit);
    }
}
END_TEST

int
main (void)
{
  const TTest *const tests[] = {
    everything_moves_when_one_volume_fails,
    everything_moves_to_the_only_node_that_suits_all,
    nothing_is_demoted_while_no_node_suits_all,
    failing_promotions_do_not_move_the_other_primary_back_and_forth,
    a_failed_promotion_moves_everything,
    clearing_a_failed_promotion_lets_the_application_use_that_node,
    a_move_of_any_member_is_planned_and_moves_all,
    a_drain_moves_all_to_a_node_that_suits_all,
    after_a_node_loss_equal_scores_need_no_switchover,
    each_clone_is_first_promoted_where_its_score_is_best,
    a_provider_stays_for_follow_only_and_a_hold,
    explain_names_the_other_primary,
    a_drain_does_not_wait_for_a_promotion_that_is_blocked,
    the_forecast_of_a_node_loss_comes_true,
    the_application_runs_after_random_faults_if_a_node_suits_all,
  };

  return team_check_run ("tied-primaries", tests, G_N_ELEMENTS (tests));
}
