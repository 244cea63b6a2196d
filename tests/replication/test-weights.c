/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <check.h>
#include <stdlib.h>

#include "cs-membership.h"
#include "fake-team.h"

/* Voters with more than one vote. */

#define SECOND G_TIME_SPAN_SECOND

static FakeTeam *team;
static gboolean has_dropped_voters;

static gboolean
is_done (guint64 token)
{
  FakeAnswer *answer;

  fake_team_run (team, 3 * SECOND);
  answer = fake_team_answer (team, token);
  return answer != NULL && answer->kind == CS_ANSWER_DONE;
}

static gboolean
writes (guint32 node)
{
  return is_done (fake_team_request (team, node, NULL, "/applications/a", node));
}

static void
set (guint32     node,
     const char *property,
     guint       value)
{
  g_autofree char *key = g_strdup_printf ("/nodes/%u/%s", node, property);

  ck_assert (is_done (fake_team_request (team, 1, NULL, key, value)));
}

/* For longer than a lease. */
static void
divide (const char *groups)
{
  fake_team_divide (team, groups);
  fake_team_run (team, 30 * SECOND);
}

static void
begin (guint count)
{
  g_autofree char *all = g_strndup ("12345", count);

  team = fake_team_new (count, count);
  for (guint32 i = 1; i <= count; i++)
    fake_team_start (team, i);
  divide (all);
  for (guint32 i = 1; i <= count; i++)
    set (i, "Name", i);
}

static void
end (void)
{
  g_clear_pointer (&team, fake_team_free);
}

static guint
get_total (void)
{
  return cs_voters_get_total (cs_replica_get_voters (team->nodes[1].replica));
}

static gboolean
has_lease (guint32 node)
{
  return cs_replica_get_lease (team->nodes[node].replica, NULL) > team->now.monotonic_us;
}

static gboolean
survives (guint32 node)
{
  GQueue refusals = G_QUEUE_INIT;
  guint64 token = ++team->tokens;

  cs_replica_survive (team->nodes[node].replica, &team->now, "test", token, &refusals);
  g_queue_clear_full (&refusals, (GDestroyNotify) cs_replica_answer_free);
  fake_team_settle (team, node);
  return is_done (token);
}

static gboolean
drop_new_voters (const CsMessage *message,
                 guint32          to)
{
  g_autoptr(GVariant) entries = NULL;

  if (message->type != CS_MESSAGE_APPEND || to != 2)
    return FALSE;
  entries = g_variant_get_child_value (message->payload, 6);
  for (gsize i = 0; i < g_variant_n_children (entries); i++)
    {
      g_autoptr(GVariant) entry = g_variant_get_child_value (entries, i);
      guint32 kind;

      g_variant_get_child (entry, 1, "u", &kind);
      if (kind == CS_ENTRY_CONFIG)
        {
          has_dropped_voters = TRUE;
          return TRUE;
        }
    }
  return FALSE;
}

/* Node 1 has logged the voters with the new @votes of @node, and node 2 has not received that entry. */
static void
part_while_changing (guint32 node,
                     guint   votes)
{
  has_dropped_voters = FALSE;
  team->drops = drop_new_voters;
  set (node, "Votes", votes);
  ck_assert (has_dropped_voters);
  fake_team_divide (team, "1 2");
}

START_TEST (a_voter_is_listed_once_for_each_vote)
{
  g_autoptr(GVariant) list = g_variant_ref_sink (g_variant_new_parsed ("@a(us) [(1, 'a'), (1, 'a'), (2, 'b'), (3, 'c'), (0, 'w')]"));
  g_autoptr(CsVoters) voters = cs_voters_from_variant (list), copy = cs_voters_copy (voters);
  g_autoptr(GVariant) again = g_variant_ref_sink (cs_voters_to_variant (copy));

  ck_assert (g_variant_equal (list, again));
  ck_assert_uint_eq (voters->voters->len, 4);
  ck_assert_uint_eq (cs_voters_get_majority (voters), 3);
  ck_assert (cs_voters_are_even (voters));
  cs_voters_remove (voters, 3);
  ck_assert (!cs_voters_are_even (voters));
  cs_voters_remove (voters, 2);
  ck_assert (!cs_voters_are_even (voters));
}
END_TEST

START_TEST (weights_have_a_limit)
{
  begin (3);
  set (2, "Votes", 1000);
  ck_assert_uint_eq (get_total (), 2 + CS_MEMBERSHIP_VOTES_MAX);
}
END_TEST

START_TEST (the_heavier_half_goes_on)
{
  begin (4);
  set (4, "Votes", 2);
  divide ("12 34");
  ck_assert (writes (3) && has_lease (3));
  ck_assert (!writes (1) && !has_lease (1));
  divide ("1234");
  fake_team_check (team);
}
END_TEST

START_TEST (one_that_outweighs_all_needs_nobody)
{
  guint64 epoch;

  begin (3);
  set (3, "Votes", 3);
  fake_team_stop (team, 3);
  fake_team_start (team, 3);
  divide ("12 3");
  epoch = team->nodes[3].disk->promised;
  ck_assert (writes (3) && has_lease (3) && is_done (fake_team_read (team, 3)));
  ck_assert (!writes (1) && !has_lease (1));
  ck_assert_uint_eq (team->nodes[3].disk->promised, epoch);
  divide ("123");
  set (3, "Votes", 0);
  ck_assert_uint_eq (get_total (), 2);
  set (3, "Votes", 9);
  ck_assert_uint_eq (get_total (), 11);
  fake_team_check (team);
}
END_TEST

START_TEST (a_change_waits_for_those_whom_it_needs)
{
  begin (3);
  set (1, "Votes", 3);
  divide ("1 23");
  set (2, "Votes", 5);
  set (1, "Votes", 1);
  ck_assert (writes (1));
  ck_assert_uint_eq (get_total (), 5);
  divide ("123");
  ck_assert_uint_eq (get_total (), 7);
}
END_TEST

START_TEST (nobody_makes_itself_a_majority)
{
  begin (2);
  part_while_changing (1, 9);
  divide ("1 2");
  ck_assert (!writes (1) && !has_lease (1));
}
END_TEST

START_TEST (of_two_the_lighter_one_does_not_survive)
{
  begin (2);
  set (2, "Votes", 2);
  divide ("1 2");
  ck_assert (writes (2));
  ck_assert (!survives (1));
  divide ("12");
  set (1, "Votes", 2);
  fake_team_stop (team, 2);
  divide ("1");
  ck_assert (survives (1) && writes (1));
}
END_TEST

START_TEST (nor_while_it_becomes_the_lighter_one_or_ceases_to_be)
{
  begin (2);
  set (2, "Votes", 1 + _i);
  part_while_changing (2, 2 - _i);
  ck_assert (!survives (1));
}
END_TEST

int
main (void)
{
  Suite *suite = suite_create ("weights");
  TCase *tcase = tcase_create ("weights");
  SRunner *runner;
  int failed;

  tcase_set_timeout (tcase, 60);
  tcase_add_checked_fixture (tcase, NULL, end);
  tcase_add_test (tcase, a_voter_is_listed_once_for_each_vote);
  tcase_add_test (tcase, weights_have_a_limit);
  tcase_add_test (tcase, the_heavier_half_goes_on);
  tcase_add_test (tcase, one_that_outweighs_all_needs_nobody);
  tcase_add_test (tcase, a_change_waits_for_those_whom_it_needs);
  tcase_add_test (tcase, nobody_makes_itself_a_majority);
  tcase_add_test (tcase, of_two_the_lighter_one_does_not_survive);
  tcase_add_loop_test (tcase, nor_while_it_becomes_the_lighter_one_or_ceases_to_be, 0, 2);
  suite_add_tcase (suite, tcase);
  runner = srunner_create (suite);
  srunner_run_all (runner, CK_NORMAL);
  failed = srunner_ntests_failed (runner);
  srunner_free (runner);
  return failed == 0 ? EXIT_SUCCESS : EXIT_FAILURE;
}
