/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-doubt.h"
#include "cs-proof.h"
#include "team-check.h"
#include "team-problems.h"

/* The records of where a group ran and of when a node was fenced, as n3 sees them. */

#define LONG_RUN_MS 90000

static void
begin (void)
{
  team = team_new (3);
  team_start_all (team);
  team_online ("web", 1);
  team_run (team, LONG_RUN_MS);
}

static guint n_fenced;

static void
count_fenced_cb (TeamNode *author, GVariant *event)
{
  const char *kind = "";

  g_variant_lookup (event, "kind", "&s", &kind);
  n_fenced += g_str_equal (kind, "node-fenced");
}

static gint64
last_ran (const char *node)
{
  return (gint64) cs_proof_get_last_ran (team->nodes[2].model, team_group (team, 3, "web"), node).time_us;
}

static gint64
last_fenced (const char *node)
{
  return (gint64) cs_proof_get_last_fenced (team->nodes[2].model, cs_model_get_node (team->nodes[2].model, node));
}

static void
move_to (const char *node)
{
  ck_assert_fine (team_do (team, 3, "group:web", "Move", team_path (team, node), NULL));
  team_run (team, 2000);
  ck_assert_runs_on ("web-0", node);
}

static void
assert_explained (const char *object, const char *words)
{
  g_autofree char *text = NULL;

  ck_assert_fine (team_do (team, 3, object, "Explain", NULL, NULL));
  text = g_variant_print (team->result, FALSE);
  ck_assert_msg (strstr (text, words) != NULL, "%s", text);
}

START_TEST (a_move_records_the_end_of_the_run)
{
  begin ();
  move_to ("n2");
  team_run (team, 2 * 60 * 1000);
  ck_assert_int_gt (last_ran ("2"), last_ran ("1"));
  assert_explained ("group:web", "“web” last ran on node “n1” 2min ago.");
  assert_explained ("group:web", "Node “n3” is an untried standby");
}
END_TEST

START_TEST (only_an_early_failure_ends_the_proof)
{
  begin ();
  team_prefer ("web", "/org/cluster/node/1", "/org/cluster/node/2");
  for (guint number = 1; number <= 2; number++)
    {
      g_hash_table_add (team->nodes[number - 1].refused, g_strdup ("web-0"));
      team_fail (team, number, "web-0");
      team_run (team, 5000);
    }
  ck_assert_runs_on ("web-0", "n3");
  ck_assert_int_ne (last_ran ("1"), 0);
  ck_assert_int_eq (last_ran ("2"), 0);
}
END_TEST

START_TEST (a_restart_does_not_renew_the_proof)
{
  begin ();
  move_to ("n2");
  team_fail (team, 2, "web-0");
  team_run (team, 5000);
  ck_assert_runs_on ("web-0", "n2");
  move_to ("n1");
  ck_assert_int_eq (last_ran ("2"), 0);
}
END_TEST

START_TEST (a_fenced_node_ran_until_it_was_lost)
{
  gint64 lost_us;

  begin ();
  team_add_fencing ();
  assert_explained ("node:n1", "Fencing of node “n1” is untried");
  team->fence_boot_ms = 0;
  lost_us = team->now.wall_us;
  team_power_off (team, 1);
  team_run (team, LONG_RUN_MS);
  ck_assert_int_ge (last_ran ("1"), lost_us);
  ck_assert_int_ge (last_fenced ("1"), last_ran ("1"));
  assert_explained ("node:n1", "was last fenced 1min ago");
}
END_TEST

START_TEST (fencing_an_idle_node_is_recorded)
{
  begin ();
  team_add_fencing ();
  team->fence = FENCE_LIES;
  ck_assert_fine (team_do (team, 3, "node:n2", "Fence", NULL, NULL));
  team_run (team, 25000);
  ck_assert_int_eq (last_fenced ("2"), 0);
  team->fence = FENCE_WORKS;
  team_run (team, LONG_RUN_MS);
  ck_assert_int_ne (last_fenced ("2"), 0);
}
END_TEST

START_TEST (the_agent_may_answer_after_the_node_is_down)
{
  begin ();
  team_add_fencing ();
  team->fence_ms = 10000;
  ck_assert_fine (team_do (team, 3, "node:n2", "Fence", NULL, NULL));
  team_run (team, 1000);
  team_power_off (team, 2);
  team_run (team, 5000);
  ck_assert_int_eq (last_fenced ("2"), 0);
  team_run (team, LONG_RUN_MS);
  ck_assert_int_ne (last_fenced ("2"), 0);
}
END_TEST

/* The bits of the index select two nodes, a requested fencing, a slow agent and a node with a group. */
START_TEST (each_fencing_has_one_event)
{
  for (guint i = 0; i < 16; i++)
    {
      gboolean is_pair = (i & 1) != 0, is_requested = (i & 2) != 0;

      team_begin (is_pair ? 2 : 3);
      team_add_fencing ();
      team_online ("web", 1);
      if ((i & 8) != 0)
        ck_assert_fine (team_do (team, 1, "group:web", "Move", team_path (team, "n2"), NULL));
      team_run (team, 5000);
      team->fence_ms = (i & 4) != 0 ? 10000 : 500;
      team->fence_boot_ms = 0;
      team->on_event = count_fenced_cb;
      n_fenced = 0;
      if (is_requested)
        ck_assert_fine (team_do (team, 1, "node:n2", "Fence", NULL, TEAM_CONFIRM));
      team_run (team, 1000);
      if (team->nodes[1].is_on)
        team_power_off (team, 2);
      team_run (team, LONG_RUN_MS);
      ck_assert_msg (n_fenced == MIN (team->fences, 1), "case %u: %u events, %u orders", i, n_fenced, team->fences);
      ck_assert_msg (cs_doubt_is_node_off (team->nodes[0].engine, cs_model_get_node (team->nodes[0].model, "2"))
                       == (team->fences > 0),
                     "case %u: only a fencing proves that the node is off", i);
    }
}
END_TEST

START_TEST (a_failed_record_is_written_again)
{
  gint64 isolated_us;

  begin ();
  move_to ("n2");
  team_run (team, LONG_RUN_MS);
  isolated_us = team->now.wall_us;
  team_disconnect (team, 2);
  team_run (team, LONG_RUN_MS);
  ck_assert_fine (team_do (team, 3, "group:web", "Offline", NULL, NULL));
  ck_assert_int_lt (last_ran ("2"), isolated_us);
  team_reconnect (team, 2);
  team_run (team, 10000);
  ck_assert_int_ge (last_ran ("2"), isolated_us);
}
END_TEST

START_TEST (an_exposed_lie_is_no_fencing)
{
  begin ();
  team_add_fencing ();
  team->fence = FENCE_LIES;
  team->is_taken_over = TRUE;
  team_disconnect (team, 1);
  team_run (team, LONG_RUN_MS);
  ck_assert_int_ne (last_fenced ("1"), 0);
  team_reconnect (team, 1);
  team_run (team, 10000);
  ck_assert_int_eq (last_fenced ("1"), 0);
}
END_TEST

START_TEST (a_confirmation_is_no_fencing)
{
  begin ();
  team_power_off (team, 1);
  team_run (team, LONG_RUN_MS);
  ck_assert_fine (team_do (team, 3, "node:n1", "ConfirmDown", NULL, TEAM_CONFIRM));
  team_run (team, 5000);
  ck_assert_int_eq (last_fenced ("1"), 0);
}
END_TEST

START_TEST (the_records_are_deleted_with_the_group)
{
  g_autofree char *key = NULL;

  begin ();
  key = g_strconcat (CS_LAST_RAN_FOLDER, team_group (team, 3, "web")->id, "/1", NULL);
  ck_assert_fine (team_do (team, 3, "group:web", "Offline", NULL, NULL));
  team_run (team, 2000);
  ck_assert_ptr_nonnull (cs_tree_lookup (cs_model_get_tree (team->nodes[2].model), key, NULL));
  ck_assert_fine (team_do (team, 3, "group:web", "Delete", NULL, "{'destroy': <true>}"));
  team_run (team, 2000);
  ck_assert_ptr_null (cs_tree_lookup (cs_model_get_tree (team->nodes[2].model), key, NULL));
}
END_TEST

int
main (void)
{
  const TTest *const tests[] = { a_move_records_the_end_of_the_run,
                                 only_an_early_failure_ends_the_proof,
                                 a_restart_does_not_renew_the_proof,
                                 a_fenced_node_ran_until_it_was_lost,
                                 an_exposed_lie_is_no_fencing,
                                 a_confirmation_is_no_fencing,
                                 the_records_are_deleted_with_the_group,
                                 fencing_an_idle_node_is_recorded,
                                 the_agent_may_answer_after_the_node_is_down,
                                 a_failed_record_is_written_again,
                                 each_fencing_has_one_event };

  return team_check_run ("engine-proof", tests, G_N_ELEMENTS (tests));
}
