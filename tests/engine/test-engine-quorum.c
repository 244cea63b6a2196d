/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "team-check.h"

/* Votes: what they are worth, what is left when nodes fail, and going on without a majority. */

static void
protect_all (void)
{
  ck_assert_fine (team_do (team, 1, "cluster", "CreateFenceDevice", g_variant_new_parsed ("('switch', 'fence_apc', @a{sv} {})"), NULL));
  for (guint i = 1; i <= team->n_nodes; i++)
    {
      g_autofree char *node = g_strdup_printf ("node:n%u", i);

      ck_assert_fine (team_do (team, 1, node, "SetFenceLevels", g_variant_new_parsed ("([['switch']],)"), NULL));
    }
  team_run (team, 100);
}

/* @node runs a group. */
static void
begin (guint n_nodes,
       guint node)
{
  g_autofree char *name = g_strdup_printf ("n%u", node);

  team_begin (n_nodes);
  team->fence_ms = 1000;
  team_online ("web", 1);
  if (node != 1)
    ck_assert_fine (team_do (team, 1, "group:web", "Move", team_path (team, name), NULL));
  team_run (team, 1000);
  ck_assert_runs_on ("web-0", name);
}

static GVariant *
new_votes (const char *node,
           guint       votes)
{
  g_autofree char *path = g_strconcat ("/org/cluster/node/", node, NULL);

  return g_variant_new ("(ou)", path, votes);
}

static gboolean
survives_next (guint node)
{
  return cs_engine_survives_next (team->nodes[node - 1].engine);
}

/* What WhatIfDown answers: `quorate`, and the text. */
static gboolean
what_if (const char  *nodes,
         const char **text)
{
  g_autoptr(GVariant) answer = NULL;
  gboolean is_quorate = FALSE;

  ck_assert_fine (team_do (team, 1, "quorum", "WhatIfDown", g_variant_new_parsed (nodes), NULL));
  answer = g_variant_get_child_value (team->result, 0);
  ck_assert (g_variant_lookup (answer, "quorate", "b", &is_quorate));
  ck_assert (g_variant_lookup (answer, "text", "&s", text));
  return is_quorate;
}

START_TEST (it_is_said_what_is_left)
{
  const char *text;

  begin (3, 2);
  ck_assert (survives_next (1));
  ck_assert (what_if ("([objectpath '/org/cluster/node/2'],)", &text));
  ck_assert_msg (strstr (text, "is blocked until an operator confirms") != NULL, "%s", text);
  ck_assert (!what_if ("([objectpath '/org/cluster/node/2', '/org/cluster/node/3'],)", &text));
  ck_assert_msg (strstr (text, "loses quorum (votes: 1 of 3, needed: 2)") != NULL, "%s", text);
  protect_all ();
  ck_assert (what_if ("([objectpath '/org/cluster/node/2'],)", &text));
  ck_assert_msg (strstr (text, "“web” fails over to “n") != NULL, "%s", text);
  ck_assert_refused (team_do (team, 1, "quorum", "WhatIfDown", g_variant_new_parsed ("([objectpath '/org/cluster/node/9'],)"), NULL), CLUSTER_ERROR_NOT_FOUND);
  team_power_off (team, 3);
  team_run (team, 100);
  ck_assert (!survives_next (1));
}
END_TEST

START_TEST (of_two_one_is_enough_only_when_the_other_can_be_cut_off)
{
  const char *text;

  begin (2, 2);
  ck_assert (!survives_next (1));
  ck_assert (!what_if ("([objectpath '/org/cluster/node/2'],)", &text));
  protect_all ();
  ck_assert (survives_next (1));
  ck_assert (what_if ("([objectpath '/org/cluster/node/2'],)", &text));
  ck_assert_msg (strstr (text, "as soon as the other node is fenced") != NULL, "%s", text);
}
END_TEST

START_TEST (of_two_one_is_enough_with_a_witness)
{
  const char *text;

  begin (2, 2);
  team->has_witness = TRUE;
  team_run (team, 1000);
  ck_assert (survives_next (1));
  ck_assert (what_if ("([objectpath '/org/cluster/node/2'],)", &text));
  ck_assert (!what_if ("([objectpath '/org/cluster/node/1', '/org/cluster/node/2'],)", &text));
  ck_assert_msg (strstr (text, "loses quorum (votes: 1 of 3, needed: 2)") != NULL, "%s", text);
  team->lacks_witness = 2;
  team_run (team, 1000);
  ck_assert (!survives_next (1));
  ck_assert (!what_if ("([objectpath '/org/cluster/node/1'],)", &text));
  ck_assert (what_if ("([objectpath '/org/cluster/node/2'],)", &text));
}
END_TEST

START_TEST (votes_are_given_and_taken)
{
  begin (3, 1);
  ck_assert_refused (team_do (team, 1, "quorum", "SetVotes", new_votes ("3", 10), NULL), CLUSTER_ERROR_INVALID_ARGUMENT);
  ck_assert_fine (team_do (team, 1, "quorum", "SetVotes", new_votes ("3", 0), NULL));
  ck_assert_uint_eq (cs_properties_get_uint (&cs_model_get_node (team->nodes[0].model, "3")->properties, CS_NODE_VOTES), 0);
  ck_assert_fine (team_do (team, 2, "quorum", "SetVotes", new_votes ("3", 1), NULL));
  team_power_off (team, 3);
  team_run (team, 100);
  ck_assert_refused (team_do (team, 1, "quorum", "SetVotes", new_votes ("2", 0), NULL), CLUSTER_ERROR_WOULD_LOSE_QUORUM);
  ck_assert (team_has_event (team, "votes-changed", "test"));
}
END_TEST

START_TEST (the_survivor_of_two_has_the_other_cut_off_and_takes_over)
{
  begin (2, 2);
  protect_all ();
  team_power_off (team, 2);
  team_run (team, 14000);
  ck_assert_uint_eq (team->fences, 0); /* it ran less: were the other one alive, that one would be first */
  ck_assert_ptr_nonnull (strstr (team_group (team, 1, "web")->reason, "is fenced, which is in progress"));
  team_run (team, 4000);
  ck_assert_uint_eq (team->fences, 1);
  ck_assert_runs_on ("web-0", "n1");
  ck_assert (team_has_event (team, "node-fenced", "n2"));
  team_power_on (team, 2);
  team_run (team, 3000);
  ck_assert_str_eq (cs_node_get_state (cs_model_get_node (team->nodes[0].model, "2")), "up");
  ck_assert_runs_on ("web-0", "n1");
  /* And the other way round. */
  team_power_off (team, 1);
  team_run (team, 18000);
  ck_assert_runs_on ("web-0", "n2");
  ck_assert_uint_eq (team->fences, 2);
}
END_TEST

/* Nobody else can have taken over what runs here, however long the devices take. */
START_TEST (the_survivor_of_two_runs_on_while_the_other_is_being_cut_off)
{
  guint orders;

  begin (2, 1);
  protect_all ();
  team_run (team, 1000);
  orders = team->nodes[0].orders[CS_ORDER_TERMINATE] + team->nodes[0].orders[CS_ORDER_ONLINE];
  team->fence_ms = 3 * TEAM_LEASE_MS;
  team_power_off (team, 2);
  for (guint i = 0; i < 45; i++)
    {
      team_run (team, 1000);
      ck_assert_runs_on ("web-0", "n1");
    }
  ck_assert_uint_eq (team->fences, 1);
  ck_assert_uint_eq (team->nodes[0].orders[CS_ORDER_TERMINATE] + team->nodes[0].orders[CS_ORDER_ONLINE], orders);
  ck_assert_uint_eq (team->leader, 1);
}
END_TEST

static void
check_survivor_keeps_groups (void)
{
  ck_assert (!cs_engine_serves_less (team->nodes[0].engine) && cs_engine_serves_less (team->nodes[1].engine));
  team_power_off (team, 2);
  team_run (team, 6 * TEAM_LEASE_MS);
  ck_assert_runs_on ("web-0", "n1");
  ck_assert_fine (team_do (team, 1, "node:n2", "ConfirmDown", NULL, TEAM_CONFIRM));
  team_run (team, 2000);
  ck_assert_runs_on ("web-0", "n1");
  ck_assert_uint_eq (team->nodes[0].orders[CS_ORDER_TERMINATE], 0);
}

START_TEST (the_survivor_of_two_without_devices_keeps_its_groups)
{
  begin (2, 1);
  check_survivor_keeps_groups ();
}
END_TEST

/* Even an unfenced takeover needs quorum. */
START_TEST (the_survivor_of_two_keeps_its_groups_with_policy_none)
{
  begin (2, 1);
  ck_assert_fine (team_do (team, 1, "cluster", "SetProperties", g_variant_new_parsed ("({'FencingPolicy': <'none'>},)"), TEAM_CONFIRM));
  check_survivor_keeps_groups ();
}
END_TEST

START_TEST (of_two_that_do_not_hear_each_other_the_busier_one_lives)
{
  begin (2, 1);
  protect_all ();
  team_disconnect (team, 2);
  team_run (team, 8000);
  ck_assert_uint_eq (team->fences, 1);
  ck_assert (team->nodes[0].is_on && !team->nodes[1].is_on);
  ck_assert_runs_on ("web-0", "n1");
}
END_TEST

START_TEST (of_two_the_one_whose_corosync_is_started_anew_lives)
{
  begin (2, 1);
  protect_all ();
  team_leave_ring (team, 2);
  team_run (team, 3000);
  team_reconnect (team, 2);
  team_run (team, 20000);
  ck_assert_uint_eq (team->fences, 0);
  ck_assert_runs_on ("web-0", "n1");
  /* And when it stays away, the other one goes on before its own lease ends. */
  team_leave_ring (team, 2);
  team_run (team, 6000);
  ck_assert_uint_eq (team->fences, 1);
  ck_assert (team->nodes[0].is_on && !team->nodes[1].is_on);
  ck_assert_runs_on ("web-0", "n1");
}
END_TEST

START_TEST (who_was_started_anew_cuts_nobody_off)
{
  begin (2, 1);
  protect_all ();
  team_power_off (team, 1);
  team_kill_service (team, 2);
  team_start_service (team, 2);
  team_run (team, 60000);
  ck_assert_uint_eq (team->fences, 0);
  ck_assert_ptr_nonnull (strstr (team_group (team, 2, "web")->reason, "may have newer data"));
  ck_assert_refused (team_do (team, 2, "node:n1", "ConfirmDown", NULL, TEAM_CONFIRM), CLUSTER_ERROR_NO_QUORUM);
  ck_assert_refused (team_do (team, 2, "quorum", "ForceQuorum", g_variant_new_parsed ("([objectpath '/org/cluster/node/2'],)"), NULL), CLUSTER_ERROR_CONFIRMATION_NEEDED);
  ck_assert_fine (team_do (team, 2, "quorum", "ForceQuorum", g_variant_new_parsed ("([objectpath '/org/cluster/node/2'],)"), TEAM_CONFIRM));
  team_run (team, 2000);
  ck_assert_runs_on ("web-0", "n2");
  ck_assert (team_has_event (team, "quorum-forced", "test"));
}
END_TEST

START_TEST (an_operator_says_that_the_other_one_is_off)
{
  begin (2, 2);
  team_power_off (team, 2);
  team_run (team, 60000);
  ck_assert_ptr_nonnull (strstr (team_group (team, 1, "web")->reason, "has no fence device"));
  ck_assert_owner ("web", "n2");
  ck_assert_refused (team_do (team, 1, "node:n2", "ConfirmDown", NULL, NULL), CLUSTER_ERROR_CONFIRMATION_NEEDED);
  ck_assert_fine (team_do (team, 1, "node:n2", "ConfirmDown", NULL, TEAM_CONFIRM));
  team_run (team, 2000);
  ck_assert_runs_on ("web-0", "n1");
}
END_TEST

START_TEST (who_leaves_in_order_is_not_cut_off)
{
  begin (2, 2);
  protect_all ();
  cs_engine_shut_down (team->nodes[1].engine, TRUE, &team->now);
  team_run (team, 3000);
  ck_assert_ptr_null (team->nodes[1].engine);
  ck_assert_uint_eq (team->fences, 0);
  ck_assert_runs_on ("web-0", "n1");
  ck_assert_fine (team_do (team, 1, "cluster", "CreateGroup", g_variant_new_parsed ("('new', @a{sv} {})"), NULL));
}
END_TEST

START_TEST (whose_successor_was_met_has_not_left)
{
  begin (2, 1);
  protect_all ();
  cs_engine_shut_down (team->nodes[1].engine, TRUE, &team->now);
  team_run (team, 3000);
  ck_assert_ptr_null (team->nodes[1].engine);
  team->commit_ms = 5000; /* nothing comes into the log before they lose each other */
  team_start_service (team, 2);
  team_run (team, 1000);
  ck_assert (team->nodes[1].has_met && team->nodes[1].has_vote);
  team_disconnect (team, 2);
  team->commit_ms = 2;
  team_run (team, 8000);
  ck_assert_uint_eq (team->fences, 1); /* it goes on alone, but not before: see team_go_on() */
  ck_assert (!team->nodes[1].is_on);
}
END_TEST

START_TEST (a_majority_is_overruled_only_where_there_is_none)
{
  GVariant *one = g_variant_ref_sink (g_variant_new_parsed ("([objectpath '/org/cluster/node/1'],)"));

  begin (3, 3);
  ck_assert_refused (team_do (team, 1, "quorum", "ForceQuorum", one, TEAM_CONFIRM), CLUSTER_ERROR_INVALID_STATE);
  team_power_off (team, 3);
  team_power_off (team, 2);
  team_run (team, 15000);
  ck_assert_refused (team_do (team, 1, "quorum", "ForceQuorum", g_variant_new_parsed ("([objectpath '/org/cluster/node/2'],)"), TEAM_CONFIRM), CLUSTER_ERROR_INVALID_ARGUMENT);
  ck_assert_fine (team_do (team, 1, "quorum", "ForceQuorum", one, TEAM_CONFIRM));
  team_run (team, 2000);
  ck_assert_runs_on ("web-0", "n1");
  team_power_on (team, 2);
  team_run (team, 2000);
  ck_assert_str_eq (cs_node_get_state (cs_model_get_node (team->nodes[0].model, "2")), "up");
  g_variant_unref (one);
}
END_TEST

int
main (void)
{
  const TTest *const tests[] = {
    it_is_said_what_is_left, of_two_one_is_enough_only_when_the_other_can_be_cut_off, of_two_one_is_enough_with_a_witness, votes_are_given_and_taken, the_survivor_of_two_has_the_other_cut_off_and_takes_over,
    the_survivor_of_two_runs_on_while_the_other_is_being_cut_off, the_survivor_of_two_without_devices_keeps_its_groups,
    the_survivor_of_two_keeps_its_groups_with_policy_none,
    of_two_that_do_not_hear_each_other_the_busier_one_lives, of_two_the_one_whose_corosync_is_started_anew_lives, who_was_started_anew_cuts_nobody_off, an_operator_says_that_the_other_one_is_off,
    who_leaves_in_order_is_not_cut_off, whose_successor_was_met_has_not_left, a_majority_is_overruled_only_where_there_is_none,
  };

  return team_check_run ("engine-quorum", tests, G_N_ELEMENTS (tests));
}
