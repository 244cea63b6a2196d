/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <check.h>
#include <stdlib.h>

#include "fake-team.h"

/* A disk that votes, and keeps nothing of the log. */

#define SECOND G_TIME_SPAN_SECOND

static void
ask (FakeTeam     *team,
     guint32       node,
     const char   *key,
     CsAnswerKind  kind)
{
  guint64 token = fake_team_request (team, node, NULL, key, 1);
  FakeAnswer *answer;

  fake_team_run (team, 12 * SECOND);
  answer = fake_team_answer (team, token);
  ck_assert_msg (answer != NULL, "%s was not answered", key);
  ck_assert_msg (answer->kind == kind, "%s was answered with %d, not %d", key, answer->kind, kind);
}

static void
name_witness (FakeTeam   *team,
              const char *id)
{
  g_autoptr(CsTransaction) transaction = cs_transaction_new ();
  g_autoptr(GBytes) payload = NULL;
  GQueue answers = G_QUEUE_INIT;
  CsReplicaRequest request = { ++team->tokens, CS_ENTRY_UPDATE, NULL, NULL, FALSE };

  if (id != NULL)
    cs_transaction_set (transaction, "/witness/Id", g_variant_new_string (id));
  else
    cs_transaction_delete (transaction, "/witness/Id");
  request.payload = payload = cs_entry_payload_new (cs_transaction_to_variant (transaction));
  cs_replica_request (team->nodes[1].replica, &team->now, &request, &answers);
  ck_assert_uint_eq (answers.length, 0);
  fake_team_settle (team, 1);
  fake_team_run (team, 3 * SECOND);
}

static void
check_voters (FakeTeam   *team,
              guint32     node,
              const char *expected)
{
  const CsVoters *voters = cs_replica_get_voters (team->nodes[node].replica);
  g_autoptr(GVariant) list = g_variant_ref_sink (cs_voters_to_variant ((CsVoters *) voters));
  g_autofree char *text = g_variant_print (list, FALSE);

  ck_assert_msg (g_str_equal (text, expected), "node %u: %s, not %s", node, text, expected);
}

/* All nodes run, and are in the tree; the witness is there, and not yet named. */
static FakeTeam *
gather (guint       count,
        const char *all)
{
  FakeTeam *team = fake_team_new (count, count);

  team->witness = fake_witness_new ("w");
  for (guint32 i = 1; i <= count; i++)
    fake_team_start (team, i);
  fake_team_divide (team, all);
  fake_team_run (team, 3 * SECOND);
  for (guint32 i = 1; i <= count; i++)
    {
      g_autofree char *key = g_strdup_printf ("/nodes/%u/Name", i);

      ask (team, 1, key, CS_ANSWER_DONE);
    }
  return team;
}

static FakeTeam *
gather_two (void)
{
  FakeTeam *team = gather (2, "12");

  fake_team_raise (team, 1, CS_MESSAGE_LEVEL);
  name_witness (team, "w");
  check_voters (team, 1, "[(1, 'db1'), (2, 'db2'), (0, 'w')]");
  ck_assert_uint_eq (fake_team_leader (team), 1);
  return team;
}

static void
lose (FakeTeam   *team,
      guint32     node,
      const char *rest)
{
  fake_team_stop (team, node);
  fake_team_divide (team, rest);
}

static void
come_back (FakeTeam   *team,
           guint32     node,
           const char *all)
{
  fake_team_start (team, node);
  fake_team_divide (team, all);
  fake_team_run (team, 5 * SECOND);
}

START_TEST (one_of_two_goes_on)
{
  FakeTeam *team = gather_two ();
  guint32 lost = _i + 1, left = 3 - lost;

  lose (team, lost, left == 1 ? "1" : "2");
  ask (team, left, "/applications/a", CS_ANSWER_DONE);
  ck_assert_uint_eq (fake_team_leader (team), left);
  ck_assert_int_gt (cs_replica_get_lease (team->nodes[left].replica, NULL), team->now.monotonic_us);
  ck_assert (cs_replica_has_contact (team->nodes[left].replica));
  fake_team_run (team, 60 * SECOND);
  ask (team, left, "/applications/b", CS_ANSWER_DONE);
  come_back (team, lost, "12");
  ask (team, lost, "/applications/c", CS_ANSWER_DONE);
  fake_team_run (team, 3 * SECOND);
  fake_team_check (team);
  ck_assert_uint_eq (cs_replica_get_applied (team->nodes[1].replica), cs_replica_get_applied (team->nodes[2].replica));
  fake_team_free (team);
}
END_TEST

START_TEST (who_missed_something_does_not_go_on)
{
  FakeTeam *team = gather_two ();

  lose (team, 2, "1");
  ask (team, 1, "/applications/a", CS_ANSWER_DONE);
  lose (team, 1, "");
  fake_team_start (team, 2);
  fake_team_divide (team, "2");
  ask (team, 2, "/applications/b", CS_ANSWER_NO_QUORUM);
  fake_team_run (team, 60 * SECOND);
  ck_assert_uint_eq (fake_team_leader (team), 0);
  /* The one that has it all may, after a restart, too. */
  fake_team_stop (team, 2);
  fake_team_start (team, 1);
  fake_team_divide (team, "1");
  fake_team_run (team, 1 * SECOND);
  ask (team, 1, "/applications/c", CS_ANSWER_DONE);
  come_back (team, 2, "12");
  ask (team, 2, "/applications/d", CS_ANSWER_DONE);
  fake_team_check (team);
  fake_team_free (team);
}
END_TEST

/* Parted, and both reach the witness: the one that led goes on, the other one does not disturb it. */
START_TEST (the_leader_goes_on)
{
  FakeTeam *team = gather_two ();
  guint64 epoch = cs_replica_get_epoch (team->nodes[1].replica);

  fake_team_divide (team, "1 2");
  ask (team, 1, "/applications/a", CS_ANSWER_DONE);
  ask (team, 2, "/applications/b", CS_ANSWER_NO_QUORUM);
  fake_team_run (team, 60 * SECOND);
  ck_assert_uint_eq (fake_team_leader (team), 1);
  ck_assert_uint_eq (cs_replica_get_epoch (team->nodes[1].replica), epoch);
  fake_team_divide (team, "12");
  ask (team, 2, "/applications/c", CS_ANSWER_DONE);
  fake_team_check (team);
  fake_team_free (team);
}
END_TEST

/* Parted, and only the other one reaches the witness. */
START_TEST (who_reaches_it_goes_on)
{
  FakeTeam *team = gather_two ();

  team->nodes[1].is_blind = TRUE;
  fake_team_divide (team, "1 2");
  ask (team, 2, "/applications/b", CS_ANSWER_DONE);
  ck_assert_uint_eq (fake_team_leader (team), 2);
  ck_assert (!cs_replica_leads (team->nodes[1].replica));
  team->nodes[1].is_blind = FALSE;
  fake_team_run (team, 30 * SECOND);
  ck_assert_uint_eq (fake_team_leader (team), 2);
  fake_team_divide (team, "12");
  ask (team, 1, "/applications/c", CS_ANSWER_DONE);
  fake_team_check (team);
  fake_team_free (team);
}
END_TEST

/* While both are there the witness need not vouch for anything: so the loss of either costs nothing. */
START_TEST (both_do_without_it)
{
  FakeTeam *team = gather_two ();

  ask (team, 1, "/applications/a", CS_ANSWER_DONE);
  for (guint i = 0; i < team->witness->blocks->len; i++)
    ck_assert_uint_eq (g_array_index (team->witness->blocks, CsWitnessBlock, i).index, 0);
  team->nodes[1].is_blind = team->nodes[2].is_blind = TRUE;
  fake_team_run (team, 60 * SECOND);
  ask (team, 2, "/applications/b", CS_ANSWER_DONE);
  check_voters (team, 1, "[(1, 'db1'), (2, 'db2'), (0, 'w')]");
  lose (team, 2, "1");
  ask (team, 1, "/applications/c", CS_ANSWER_NO_QUORUM);
  team->nodes[1].is_blind = FALSE;
  fake_team_run (team, 1 * SECOND);
  ask (team, 1, "/applications/d", CS_ANSWER_DONE);
  fake_team_free (team);
}
END_TEST

/* A node whose disk takes nothing, but that answers, holds nobody up for long. */
START_TEST (a_stuck_disk_is_not_waited_for)
{
  FakeTeam *team = gather_two ();

  team->nodes[2].is_slow = TRUE;
  ask (team, 1, "/applications/a", CS_ANSWER_DONE);
  team->nodes[2].is_slow = FALSE;
  fake_team_run (team, 5 * SECOND);
  fake_team_check (team);
  fake_team_free (team);
}
END_TEST

/* It would only be one more that can fail. */
START_TEST (it_does_not_vote_with_three)
{
  FakeTeam *team = gather (3, "123");

  name_witness (team, "w");
  check_voters (team, 1, "[(1, 'db1'), (2, 'db2'), (3, 'db3')]");
  fake_team_free (team);
}
END_TEST

START_TEST (four_survive_the_loss_of_two)
{
  FakeTeam *team = gather (4, "1234");

  name_witness (team, "w");
  check_voters (team, 1, "[(1, 'db1'), (2, 'db2'), (3, 'db3'), (4, 'db4'), (0, 'w')]");
  fake_team_divide (team, "34 12");
  ask (team, 2, "/applications/a", CS_ANSWER_DONE);
  ask (team, 3, "/applications/b", CS_ANSWER_NO_QUORUM);
  fake_team_divide (team, "1234");
  fake_team_run (team, 5 * SECOND);
  fake_team_stop (team, 1);
  fake_team_stop (team, 2);
  fake_team_divide (team, "34");
  ask (team, 3, "/applications/c", CS_ANSWER_DONE);
  fake_team_check (team);
  fake_team_free (team);
}
END_TEST

/* One that not all can write on is no witness: each may have a file of that name. */
START_TEST (all_must_see_it)
{
  FakeTeam *team = gather (2, "12");

  team->nodes[2].is_blind = TRUE;
  name_witness (team, "w");
  check_voters (team, 1, "[(1, 'db1'), (2, 'db2')]");
  team->nodes[2].is_blind = FALSE;
  fake_team_run (team, 3 * SECOND);
  check_voters (team, 1, "[(1, 'db1'), (2, 'db2'), (0, 'w')]");
  name_witness (team, NULL);
  check_voters (team, 1, "[(1, 'db1'), (2, 'db2')]");
  fake_team_free (team);
}
END_TEST

/* An operator overrules the node that is off, and the witness with it. */
START_TEST (force_overrules_it)
{
  FakeTeam *team = gather_two ();
  GQueue answers = G_QUEUE_INIT;

  lose (team, 2, "1");
  ask (team, 1, "/applications/a", CS_ANSWER_DONE);
  lose (team, 1, "");
  fake_team_start (team, 2);
  fake_team_divide (team, "2");
  fake_team_run (team, 5 * SECOND);
  cs_replica_force (team->nodes[2].replica, &team->now, ++team->tokens, &answers);
  fake_team_settle (team, 2);
  fake_team_run (team, 2 * SECOND);
  ck_assert_int_eq (fake_team_answer (team, team->tokens)->kind, CS_ANSWER_DONE);
  ask (team, 2, "/applications/b", CS_ANSWER_DONE);
  /* The other one is back, and hears nothing but the witness. */
  fake_team_start (team, 1);
  fake_team_divide (team, "1 2");
  ask (team, 1, "/applications/c", CS_ANSWER_NO_QUORUM);
  fake_team_divide (team, "12");
  fake_team_run (team, 10 * SECOND);
  ask (team, 1, "/applications/d", CS_ANSWER_DONE);
  check_voters (team, 2, "[(2, 'db2'), (1, 'db1'), (0, 'w')]");
  fake_team_free (team);
}
END_TEST

static void
run_with_lease (FakeTeam *team,
                guint32   node)
{
  for (guint i = 0; i < 200; i++)
    {
      fake_team_run (team, SECOND / 10);
      ck_assert_int_gt (cs_replica_get_lease (team->nodes[node].replica, NULL), team->now.monotonic_us);
    }
}

/* Links decide, then groups, then who leads. A change that is pending before the new view makes no difference. */
START_TEST (the_node_that_can_serve_wins)
{
  static const guint32 winners[3][4] = { { 1, 2, 1, 1 }, { 2, 2, 1, 2 }, { 1, 2, 1, 1 } };
  FakeTeam *team = gather_two ();
  guint32 lighter = _i / 4, unplugged = _i % 4, winner = winners[lighter][unplugged];

  for (guint32 i = 1; i <= 2; i++)
    {
      team->nodes[i].serves_less = i == lighter;
      team->nodes[i].is_unplugged = (unplugged & i) != 0;
    }
  team->nodes[2].is_mute = TRUE;
  fake_team_request (team, 1, NULL, "/applications/pending", 1);
  fake_team_run (team, 4 * SECOND);
  fake_team_divide (team, "1 2");
  run_with_lease (team, winner);
  ask (team, winner, "/applications/a", CS_ANSWER_DONE);
  ask (team, 3 - winner, "/applications/b", CS_ANSWER_NO_QUORUM);
  fake_team_free (team);
}
END_TEST

START_TEST (the_worse_node_outlives_a_dead_one)
{
  FakeTeam *team = gather_two ();

  team->nodes[_i].is_unplugged = team->nodes[_i].serves_less = TRUE;
  lose (team, 3 - _i, _i == 1 ? "1" : "2");
  run_with_lease (team, _i);
  ask (team, _i, "/applications/a", CS_ANSWER_DONE);
  fake_team_free (team);
}
END_TEST

/* With _i == 1, the copy is a cloned server, whose beats have jumped. */
START_TEST (a_copy_does_not_count)
{
  FakeTeam *team = gather_two ();
  FakeNode *follower = &team->nodes[2];

  follower->copy = fake_witness_copy (team->witness);
  for (guint i = 0; i < follower->copy->blocks->len; i++)
    g_array_index (follower->copy->blocks, CsWitnessBlock, i).beat <<= 20 * _i;
  fake_team_run (team, 4 * SECOND);
  ck_assert_int_eq (cs_replica_get_witness_doubt (follower->replica), CS_WITNESS_COPIED);
  fake_team_divide (team, "1 2");
  ask (team, 1, "/applications/a", CS_ANSWER_DONE);
  ask (team, 2, "/applications/b", CS_ANSWER_NO_QUORUM);
  g_clear_pointer (&follower->copy, fake_witness_free);
  fake_team_divide (team, "12");
  fake_team_run (team, 5 * SECOND);
  lose (team, 1, "2");
  ask (team, 2, "/applications/c", CS_ANSWER_DONE);
  fake_team_free (team);
}
END_TEST

START_TEST (a_blind_leader_raises_no_doubt)
{
  FakeTeam *team = gather_two ();

  team->nodes[1].is_blind = TRUE;
  fake_team_run (team, 60 * SECOND);
  lose (team, 1, "2");
  ask (team, 2, "/applications/a", CS_ANSWER_DONE);
  fake_team_free (team);
}
END_TEST

/* With _i == 1, it is emptied. */
START_TEST (a_restored_witness_does_not_count)
{
  FakeTeam *team = gather_two ();
  FakeWitness *backup = _i == 0 ? fake_witness_copy (team->witness) : fake_witness_new ("w");

  fake_team_divide (team, "1 2");
  ask (team, 1, "/applications/a", CS_ANSWER_DONE);
  team->nodes[1].is_blind = TRUE;
  fake_witness_free (team->witness);
  team->witness = backup;
  ask (team, 2, "/applications/b", CS_ANSWER_NO_QUORUM);
  ck_assert_int_eq (cs_replica_get_witness_doubt (team->nodes[2].replica), CS_WITNESS_RESTORED);
  /* Node 1 writes its tag again, which also stops a service that remembers nothing. */
  team->nodes[1].is_blind = FALSE;
  ask (team, 1, "/applications/c", CS_ANSWER_NO_QUORUM);
  fake_team_stop (team, 2);
  come_back (team, 2, "1 2");
  ck_assert_int_eq (cs_replica_get_witness_state (team->nodes[2].replica), CS_WITNESS_AHEAD);
  fake_team_divide (team, "12");
  fake_team_run (team, 6 * SECOND);
  for (guint32 i = 1; i <= 2; i++)
    ck_assert_int_eq (cs_replica_get_witness_state (team->nodes[i].replica), CS_WITNESS_VOTES);
  fake_team_check (team);
  fake_team_free (team);
}
END_TEST

START_TEST (a_slow_witness_keeps_the_survivor_going)
{
  FakeTeam *team = gather_two ();
  guint32 lost = _i % 2 + 1, left = 3 - lost;
  CsReplica *replica = team->nodes[left].replica;

  team->witness_us = _i / 2 * SECOND / 10;
  fake_team_run (team, 10 * SECOND);
  lose (team, lost, left == 1 ? "1" : "2");
  fake_team_run (team, 15 * SECOND);
  for (guint i = 0; i < 200; i++)
    {
      if (i < 100)
        fake_team_request (team, left, NULL, "/applications/load", i);
      fake_team_run (team, SECOND / 7);
      ck_assert (cs_replica_has_contact (replica));
      ck_assert_int_gt (cs_replica_get_lease (replica, NULL), team->now.monotonic_us);
    }
  ask (team, left, "/applications/a", CS_ANSWER_DONE);
  fake_team_free (team);
}
END_TEST

static gboolean
is_proposal (const CsMessage *message,
             guint32          to)
{
  return message->type == CS_MESSAGE_PROPOSE;
}

START_TEST (a_candidate_repeats_a_lost_proposal)
{
  FakeTeam *team = gather (4, "1234");

  name_witness (team, "w");
  team->drops = is_proposal;
  fake_team_stop (team, 1);
  fake_team_divide (team, "234");
  fake_team_run (team, 60 * SECOND);
  ck_assert_uint_eq (fake_team_leader (team), 0);
  team->drops = NULL;
  fake_team_run (team, 3 * SECOND);
  ck_assert_uint_ne (fake_team_leader (team), 0);
  fake_team_free (team);
}
END_TEST

int
main (void)
{
  Suite *suite = suite_create ("witness");
  TCase *tcase = tcase_create ("witness");
  SRunner *runner;
  int failed;

  tcase_add_loop_test (tcase, one_of_two_goes_on, 0, 2);
  tcase_add_test (tcase, who_missed_something_does_not_go_on);
  tcase_add_test (tcase, the_leader_goes_on);
  tcase_add_test (tcase, who_reaches_it_goes_on);
  tcase_add_test (tcase, both_do_without_it);
  tcase_add_test (tcase, a_stuck_disk_is_not_waited_for);
  tcase_add_test (tcase, it_does_not_vote_with_three);
  tcase_add_test (tcase, four_survive_the_loss_of_two);
  tcase_add_test (tcase, a_candidate_repeats_a_lost_proposal);
  tcase_add_test (tcase, all_must_see_it);
  tcase_add_test (tcase, force_overrules_it);
  tcase_add_loop_test (tcase, the_node_that_can_serve_wins, 0, 12);
  tcase_add_loop_test (tcase, the_worse_node_outlives_a_dead_one, 1, 3);
  tcase_add_loop_test (tcase, a_copy_does_not_count, 0, 2);
  tcase_add_test (tcase, a_blind_leader_raises_no_doubt);
  tcase_add_loop_test (tcase, a_restored_witness_does_not_count, 0, 2);
  tcase_add_loop_test (tcase, a_slow_witness_keeps_the_survivor_going, 2, 22);
  tcase_set_timeout (tcase, 100);
  suite_add_tcase (suite, tcase);
  runner = srunner_create (suite);
  srunner_run_all (runner, CK_NORMAL);
  failed = srunner_ntests_failed (runner);
  srunner_free (runner);
  return failed == 0 ? EXIT_SUCCESS : EXIT_FAILURE;
}
