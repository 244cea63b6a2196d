/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "team-check.h"

/* Fence devices that say that a node is off when it is not. */

/* A group on n2, whose device takes three seconds. */
static void
begin (void)
{
  team_begin (3);
  team->fence_ms = 3000;
  ck_assert_fine (team_do (team, 1, "cluster", "CreateFenceDevice", g_variant_new_parsed ("('switch', 'fence_apc', @a{sv} {})"), NULL));
  ck_assert_fine (team_do (team, 1, "node:n2", "SetFenceLevels", g_variant_new_parsed ("([['switch']],)"), NULL));
  team_online ("web", 2);
  ck_assert_fine (team_do (team, 1, "group:web", "Move", team_path (team, "n2"), NULL));
  team_run (team, 1000);
  ck_assert_runs_on ("web-1", "n2");
}

START_TEST (a_last_word_of_a_node_that_is_being_cut_off_lets_it_in_no_more)
{
  begin ();
  team->fence = FENCE_LIES; /* as if the power went only later */
  team_disconnect (team, 2);
  team_run (team, 2000);
  team_reconnect (team, 2);
  team_run (team, 4000);
  ck_assert_uint_eq (team->fences, 1);
  ck_assert_str_ne (cs_node_get_state (cs_model_get_node (team->nodes[0].model, "2")), "up");
  team_power_off (team, 2);
  team_run (team, 3000);
  ck_assert_uint_eq (team->fences, 1);
  ck_assert_str_ne (team_runs_on (team, "web-1"), "");
  ck_assert (!team_has_event (team, "fencing-cancelled", "n2"));
}
END_TEST

START_TEST (who_is_still_there_when_cutting_off_has_failed_is_let_in)
{
  begin ();
  team->fence = FENCE_LIES;
  team_disconnect (team, 2);
  team_run (team, 1000);
  team_reconnect (team, 2);
  team_run (team, 30000);
  ck_assert_uint_eq (team->fences, 1);
  ck_assert (team_has_event (team, "fencing-suspicious", "n2"));
  ck_assert_str_eq (cs_node_get_state (cs_model_get_node (team->nodes[0].model, "2")), "up");
  ck_assert_runs_on ("web-1", "n2");
}
END_TEST

START_TEST (a_lie_is_not_believed_by_a_later_leader)
{
  begin ();
  team->fence = FENCE_LIES;
  team_disconnect (team, 2);
  team_run (team, 1000);
  team_reconnect (team, 2);
  team_run (team, 30000);
  team->fence = FENCE_WORKS;
  team->leader = 3;
  team_disconnect (team, 2);
  team_run (team, 6000);
  ck_assert_uint_eq (team->fences, 2);
  ck_assert_str_ne (team_owner (team, "web"), "n2");
}
END_TEST

START_TEST (a_node_that_still_answers_was_not_cut_off)
{
  begin ();
  team->fence = FENCE_LIES;
  ck_assert_fine (team_do (team, 1, "node:n2", "Fence", NULL, NULL));
  team_run (team, 40000);
  ck_assert (team_has_event (team, "fencing-suspicious", "n2"));
  ck_assert_runs_on ("web-1", "n2");
  ck_assert_owner ("web", "n2");
}
END_TEST

static void
lie_of_a_node_that_nobody_hears (void)
{
  team->fence = FENCE_LIES;
  team->is_taken_over = TRUE;
  team_run (team, 100);
  team_disconnect (team, 2);
  team_run (team, 30000);
  ck_assert_str_ne (team_owner (team, "web"), "n2");
  ck_assert (!team_has_event (team, "fencing-suspicious", "n2"));
  team_reconnect (team, 2);
  team_run (team, 30000);
  ck_assert (team_has_event (team, "fencing-suspicious", "n2"));
}

START_TEST (a_lie_comes_to_light_when_the_node_is_heard_again)
{
  begin ();
  lie_of_a_node_that_nobody_hears ();
  ck_assert_uint_eq (team->resets, 0);
  ck_assert_str_eq (cs_node_get_state (cs_model_get_node (team->nodes[0].model, "2")), "up");
}
END_TEST

START_TEST (a_lie_comes_to_light_before_the_node_ends_itself)
{
  begin ();
  team_set ("cluster", "{'OnLeaseLost': <'keep'>}");
  lie_of_a_node_that_nobody_hears ();
  ck_assert_uint_eq (team->resets, 1);
}
END_TEST

int
main (void)
{
  const TTest *const tests[] = {
    a_last_word_of_a_node_that_is_being_cut_off_lets_it_in_no_more, who_is_still_there_when_cutting_off_has_failed_is_let_in, a_lie_is_not_believed_by_a_later_leader,
    a_node_that_still_answers_was_not_cut_off, a_lie_comes_to_light_when_the_node_is_heard_again, a_lie_comes_to_light_before_the_node_ends_itself,
  };

  return team_check_run ("engine-lies", tests, G_N_ELEMENTS (tests));
}
