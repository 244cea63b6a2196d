/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "team-check.h"

/* Nodes with more than one vote. */

#define PLAN "{'plan': <true>, 'confirm': <'test'>}"
#define ALONE "“n1” has a majority of the votes by itself"

static int
set_votes (guint       node,
           guint       votes,
           const char *options)
{
  g_autofree char *path = g_strdup_printf ("/org/cluster/node/%u", node);

  return team_do (team, 1, "quorum", "SetVotes", g_variant_new ("(ou)", path, votes), options);
}

/* @votes: a digit for each node. All can be cut off, and the first one runs a group. */
static void
begin (const char *votes)
{
  team_begin (strlen (votes));
  team->fence_ms = 1000;
  team_online ("web", 1);
  team_run (team, 1000);
  ck_assert_fine (team_do (team, 1, "cluster", "CreateFenceDevice", g_variant_new_parsed ("('switch', 'fence_apc', @a{sv} {})"), NULL));
  for (guint i = 0; i < team->n_nodes; i++)
    {
      g_autofree char *node = g_strdup_printf ("node:n%u", i + 1);

      ck_assert_fine (team_do (team, 1, node, "SetFenceLevels", g_variant_new_parsed ("([['switch']],)"), NULL));
      ck_assert_fine (set_votes (i + 1, votes[i] - '0', NULL));
      team->nodes[i].weight = votes[i] - '0';
    }
  team_run (team, 1000);
}

/* Whether the answer to a call that went well has that in it. */
static gboolean
says (int         code,
      const char *part)
{
  g_autofree char *text = NULL;

  ck_assert_fine (code);
  text = g_variant_print (team->result, FALSE);
  return strstr (text, part) != NULL;
}

static int
validate (void)
{
  return team_do (team, 1, "cluster", "Validate", NULL, NULL);
}

START_TEST (weights_need_no_quorum_device)
{
  begin ("211");
  team->device_wait_ms = 9000;
  team_run (team, 1000);
  ck_assert_refused (set_votes (2, 2, NULL), CLUSTER_ERROR_UNSUPPORTED);
  ck_assert (says (validate (), "supports only one vote per node"));
  ck_assert_fine (set_votes (1, 1, NULL));
}
END_TEST

START_TEST (an_import_may_bring_weights_but_must_leave_a_vote)
{
  g_autoptr(CsTree) tree = cs_tree_new ();
  g_autoptr(GError) error = NULL;

  team_begin (2);
  cs_tree_set (tree, "/nodes/1/Name", g_variant_new_string ("n1"), 1);
  cs_tree_set (tree, "/nodes/2/Name", g_variant_new_string ("n2"), 1);
  cs_tree_set (tree, "/nodes/1/Votes", g_variant_new_uint32 (2), 1);
  team_run (team, 1000);
  ck_assert (cs_engine_check_tree (team->nodes[0].engine, tree, NULL, NULL));
  cs_tree_set (tree, "/nodes/1/Votes", g_variant_new_uint32 (0), 1);
  ck_assert (cs_engine_check_tree (team->nodes[0].engine, tree, NULL, NULL));
  cs_tree_set (tree, "/nodes/2/Votes", g_variant_new_uint32 (0), 1);
  ck_assert (!cs_engine_check_tree (team->nodes[0].engine, tree, NULL, &error));
  ck_assert_int_eq (error->code, CLUSTER_ERROR_WOULD_LOSE_QUORUM);
}
END_TEST

START_TEST (outlooks_count_votes)
{
  begin ("211");
  ck_assert (!cs_engine_survives_next (team->nodes[0].engine));
  ck_assert (says (team_do (team, 1, "quorum", "WhatIfDown", g_variant_new_parsed ("([objectpath '/org/cluster/node/1'],)"), NULL),
                   "loses quorum (votes: 2 of 4, needed: 3)"));
  ck_assert (says (team_do (team, 1, "node:n1", "Pause", NULL, PLAN), "loses quorum if"));
  ck_assert (!says (team_do (team, 1, "node:n2", "Pause", NULL, PLAN), "loses quorum if"));
  team->has_witness = TRUE;
  team_run (team, 1000);
  ck_assert (cs_engine_survives_next (team->nodes[0].engine));
}
END_TEST

START_TEST (a_majority_of_one_is_warned_of)
{
  begin ("211");
  ck_assert (!says (validate (), ALONE));
  ck_assert (says (team_do (team, 1, "node:n3", "Evict", NULL, PLAN), ALONE));
  ck_assert (says (set_votes (1, 3, PLAN), ALONE));
  ck_assert_fine (set_votes (1, 3, NULL));
  ck_assert (says (validate (), ALONE));
}
END_TEST

static int
plan_newcomer (guint votes)
{
  return team_do (team, 1, "cluster", "AddNode", g_variant_new_parsed ("('n3', {'Addresses': <['10.0.0.3']>, 'Votes': <%u>})", votes), PLAN);
}

START_TEST (the_plan_of_a_new_node_counts_its_votes)
{
  begin ("31");
  ck_assert (says (plan_newcomer (1), ALONE));
  ck_assert (!says (plan_newcomer (2), "has a majority of the votes by itself"));
  ck_assert (!says (plan_newcomer (4), "has a majority of the votes by itself"));
  ck_assert (says (plan_newcomer (5), "“n3” has a majority of the votes by itself"));
}
END_TEST

START_TEST (the_majority_is_not_given_away)
{
  begin ("212");
  team_power_off (team, 3);
  team_run (team, 100);
  ck_assert_refused (set_votes (3, 3, NULL), CLUSTER_ERROR_WOULD_LOSE_QUORUM);
  ck_assert_refused (set_votes (1, 1, NULL), CLUSTER_ERROR_WOULD_LOSE_QUORUM);
  ck_assert_refused (team_do (team, 1, "node:n2", "Evict", NULL, TEAM_CONFIRM), CLUSTER_ERROR_WOULD_LOSE_QUORUM);
}
END_TEST

START_TEST (the_lighter_of_two_cuts_nobody_off_and_keeps_to_its_lease)
{
  begin ("12");
  ck_assert (!cs_engine_survives_next (team->nodes[0].engine));
  team_power_off (team, 2);
  team_run (team, TEAM_LEASE_MS + 2000);
  ck_assert_uint_eq (team->fences, 0);
  ck_assert_uint_gt (team->nodes[0].orders[CS_ORDER_TERMINATE], 0);
}
END_TEST

START_TEST (the_heavier_of_two_takes_over)
{
  begin ("12");
  team_disconnect (team, 1);
  team_run (team, 8000);
  ck_assert_runs_on ("web-0", "n2");
}
END_TEST

START_TEST (two_of_equal_weight_are_a_pair)
{
  begin ("22");
  ck_assert (cs_engine_survives_next (team->nodes[0].engine));
  team_power_off (team, 1);
  team_run (team, 18000);
  ck_assert_runs_on ("web-0", "n2");
}
END_TEST

int
main (void)
{
  const TTest *const tests[] = {
    weights_need_no_quorum_device,
    an_import_may_bring_weights_but_must_leave_a_vote,
    outlooks_count_votes,
    a_majority_of_one_is_warned_of,
    the_plan_of_a_new_node_counts_its_votes,
    the_majority_is_not_given_away,
    the_lighter_of_two_cuts_nobody_off_and_keeps_to_its_lease,
    the_heavier_of_two_takes_over,
    two_of_equal_weight_are_a_pair,
  };

  return team_check_run ("engine-weights", tests, G_N_ELEMENTS (tests));
}
