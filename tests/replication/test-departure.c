/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <check.h>
#include <stdlib.h>

#include "cs-replica-private.h"
#include "fake-team.h"

/* Voters that leave, and the last node's handover. The helpers write what the engine would. */

#define SECOND G_TIME_SPAN_SECOND
#define DATA "/applications/test/value"

static void
commit (FakeTeam *team, guint32 node, CsTransaction *change)
{
  g_autoptr (GBytes) payload = cs_entry_payload_new (cs_transaction_to_variant (change));
  CsReplicaRequest request = { ++team->tokens, CS_ENTRY_UPDATE, NULL, payload, FALSE };
  GQueue answers = G_QUEUE_INIT;

  cs_replica_request (team->nodes[node].replica, &team->now, &request, &answers);
  g_queue_clear_full (&answers, (GDestroyNotify) cs_replica_answer_free);
  fake_team_settle (team, node);
  fake_team_run (team, 4 * SECOND);
}

static void
put (CsTransaction *change, guint32 node, const char *name, GVariant *value)
{
  g_autofree char *key = g_strdup_printf ("/nodes/%u/%s", node, name);

  cs_transaction_set (change, key, value);
}

static void
record (FakeTeam *team, guint32 by, guint32 node, const char *membership, gboolean releases)
{
  g_autoptr (CsTransaction) change = cs_transaction_new ();
  guint64 incarnation = team->nodes[node].disk->incarnation;

  put (change, node, "Name", g_variant_new_string ("node"));
  put (change, node, "Membership", g_variant_new_string (membership));
  put (change, node, "Incarnation", g_variant_new_uint64 (incarnation));
  put (change, node, "Ended", g_variant_new_uint64 (releases ? incarnation : 0));
  commit (team, by, change);
}

/* Shows the running nodes to each other, or with @are_apart only to themselves. */
static void
regroup (FakeTeam *team, gboolean are_apart)
{
  g_autoptr (GString) groups = g_string_new (NULL);

  for (guint32 i = 1; i <= team->count; i++)
    if (team->nodes[i].is_up)
      g_string_append_printf (groups, "%s%u", are_apart && groups->len > 0 ? " " : "", i);
  fake_team_divide (team, groups->str);
}

static void
stop (FakeTeam *team, guint32 node)
{
  fake_team_stop (team, node);
  regroup (team, FALSE);
}

static void
start (FakeTeam *team, guint32 node)
{
  fake_team_start (team, node);
  regroup (team, FALSE);
  fake_team_run (team, 25 * SECOND);
}

static void
leave (FakeTeam *team, guint32 node)
{
  record (team, node, node, "down", TRUE);
  cs_replica_hand_over (team->nodes[node].replica, &team->now);
  fake_team_settle (team, node);
  fake_team_run (team, SECOND);
  stop (team, node);
  fake_team_run (team, 4 * SECOND);
}

static gboolean
writes (FakeTeam *team, guint32 node, const char *key)
{
  guint64 token = fake_team_request (team, node, NULL, key, team->tokens);
  FakeAnswer *answer;

  fake_team_run (team, 8 * SECOND);
  answer = fake_team_answer (team, token);
  return answer != NULL && answer->kind == CS_ANSWER_DONE;
}

static guint
count_voters (FakeTeam *team, guint32 node)
{
  return cs_replica_get_voters (team->nodes[node].replica)->voters->len;
}

static void
set_blind (FakeTeam *team, gboolean is_blind)
{
  for (guint32 i = 1; i <= team->count; i++)
    team->nodes[i].is_blind = is_blind;
}

static FakeTeam *
gather (guint count, gboolean has_witness)
{
  FakeTeam *team = fake_team_new (count, count);
  g_autoptr (CsTransaction) change = cs_transaction_new ();

  team->witness = fake_witness_new ("w");
  for (guint32 i = 1; i <= count; i++)
    {
      fake_team_start (team, i);
      put (change, i, "Name", g_variant_new_string ("node"));
      put (change, i, "Membership", g_variant_new_string ("up"));
    }
  regroup (team, FALSE);
  fake_team_run (team, 3 * SECOND);
  if (has_witness)
    cs_transaction_set (change, "/witness/Id", g_variant_new_string ("w"));
  commit (team, 1, change);
  ck_assert_uint_eq (count_voters (team, 1), count + (has_witness && count % 2 == 0));
  return team;
}

START_TEST (a_node_leaves_while_the_witness_is_away)
{
  FakeTeam *team = gather (2, TRUE);

  set_blind (team, TRUE);
  leave (team, _i);
  ck_assert (writes (team, 3 - _i, DATA));
  set_blind (team, FALSE);
  start (team, _i);
  ck_assert_uint_eq (count_voters (team, _i), 3);
  fake_team_check (team);
  fake_team_free (team);
}
END_TEST

/* Only when the node is no longer unclean. */
START_TEST (a_survivor_outlives_the_witness)
{
  FakeTeam *team = gather (2, TRUE);

  stop (team, 2);
  record (team, 1, 2, _i == 1 ? "lost" : "fenced", FALSE);
  set_blind (team, TRUE);
  fake_team_run (team, 30 * SECOND);
  ck_assert_int_eq (writes (team, 1, DATA), _i == 0);
  stop (team, 1);
  set_blind (team, FALSE);
  start (team, 2);
  ck_assert (!writes (team, 2, DATA));
  fake_team_free (team);
}
END_TEST

/* After a power cut, and after a shutdown of both nodes together. */
START_TEST (either_node_starts_after_both_stopped_together)
{
  FakeTeam *team = gather (2, TRUE);
  guint32 first = 1 + _i % 2;

  for (guint32 i = 1; _i >= 2 && i <= 2; i++)
    record (team, i, i, "down", FALSE);
  fake_team_stop (team, first);
  if (_i >= 2)
    {
      regroup (team, FALSE);
      fake_team_run (team, 10 * SECOND);
    }
  fake_team_stop (team, 3 - first);
  start (team, first);
  ck_assert (writes (team, first, DATA));
  ck_assert_uint_eq (cs_replica_get_generation (team->nodes[first].replica), 0);
  fake_team_free (team);
}
END_TEST

START_TEST (either_node_starts_after_a_handover)
{
  FakeTeam *team = gather (2, TRUE);
  guint32 last = 1 + _i / 2, first = 1 + _i % 2;

  leave (team, 3 - last);
  leave (team, last);
  start (team, first);
  ck_assert (writes (team, first, DATA));
  ck_assert_str_eq (
    g_variant_get_string (
      cs_tree_lookup (team->nodes[first].tree, last == 1 ? "/nodes/1/Membership" : "/nodes/2/Membership", NULL), NULL),
    "down");
  stop (team, first);
  start (team, 3 - first);
  ck_assert (!writes (team, 3 - first, DATA));
  start (team, first);
  ck_assert_uint_eq (count_voters (team, 3 - first), 3);
  ck_assert_ptr_nonnull (cs_tree_lookup (team->nodes[3 - first].tree, DATA, NULL));
  fake_team_free (team);
}
END_TEST

START_TEST (a_node_that_missed_data_waits)
{
  static const char *const keys[] = { DATA, "/attributes/cluster/permanent/db-record", "/attributes/1/permanent/a" };
  FakeTeam *team = gather (2, TRUE);

  leave (team, 2);
  ck_assert (writes (team, 1, keys[_i]));
  leave (team, 1);
  start (team, 2);
  ck_assert (!writes (team, 2, DATA));
  ck_assert_int_eq (cs_replica_get_witness_state (team->nodes[2].replica), CS_WITNESS_AHEAD);
  fake_team_free (team);
}
END_TEST

START_TEST (an_old_offer_is_void)
{
  FakeTeam *team = gather (2, TRUE);

  leave (team, 2);
  leave (team, 1);
  set_blind (team, TRUE);
  start (team, 1);
  start (team, 2);
  record (team, 1, 1, "up", FALSE);
  leave (team, 2);
  ck_assert (writes (team, 1, DATA));
  stop (team, 1);
  set_blind (team, FALSE);
  start (team, 2);
  ck_assert (!writes (team, 2, DATA));
  fake_team_free (team);
}
END_TEST

/* Node 2 boots alone, and finds the offer of node 1 on a slow witness. */
static FakeTeam *
begin_claim (void)
{
  FakeTeam *team = gather (2, TRUE);

  leave (team, 2);
  leave (team, 1);
  team->witness_us = SECOND / 5;
  fake_team_start (team, 2);
  regroup (team, TRUE);
  return team;
}

/* The last node boots, out of the other's reach, at any moment of the claim. */
START_TEST (an_offer_is_used_once)
{
  FakeTeam *team = begin_claim ();

  fake_team_run (team, 13 * SECOND + _i * SECOND / 10);
  fake_team_start (team, 1);
  regroup (team, TRUE);
  fake_team_run (team, 10 * SECOND);
  ck_assert_int_le (writes (team, 1, DATA) + writes (team, 2, DATA), 1);
  regroup (team, FALSE);
  fake_team_run (team, 20 * SECOND);
  ck_assert (writes (team, 1, DATA) && writes (team, 2, DATA));
  fake_team_free (team);
}
END_TEST

/* The service restarts before the witness knows its new generation, and waits for its first view. */
START_TEST (a_claim_outlasts_a_restart)
{
  FakeTeam *team = begin_claim ();

  for (guint i = 0; i < 3000 && cs_replica_get_generation (team->nodes[2].replica) == 0; i++)
    fake_team_run (team, SECOND / 100);
  stop (team, 2);
  start (team, 1);
  fake_team_start (team, 2);
  fake_team_settle (team, 2);
  fake_team_run (team, 10 * SECOND);
  ck_assert_uint_eq (cs_replica_get_generation (team->nodes[2].replica), 1);
  ck_assert (!writes (team, 1, DATA));
  fake_team_free (team);
}
END_TEST

START_TEST (the_witness_stops_an_overruled_last_voter)
{
  FakeTeam *team = gather (2, TRUE);
  GQueue answers = G_QUEUE_INIT;

  leave (team, 2);
  stop (team, 1);
  start (team, 2);
  cs_replica_force (team->nodes[2].replica, &team->now, ++team->tokens, &answers);
  fake_team_settle (team, 2);
  fake_team_run (team, 2 * SECOND);
  ck_assert (writes (team, 2, DATA));
  stop (team, 2);
  start (team, 1);
  ck_assert_int_lt (cs_replica_get_lease (team->nodes[1].replica, NULL), team->now.monotonic_us);
  fake_team_free (team);
}
END_TEST

/* The first of three nodes keeps its vote, since two voters would survive no more than two of three. */
START_TEST (larger_clusters_shrink_when_it_helps)
{
  static const guint expected[][4] = { { 3, 1 }, { 3, 3, 1 }, { 5, 3, 3, 1 } };
  FakeTeam *team = gather (_i, FALSE);

  for (guint32 node = _i; node > 1; node--)
    {
      leave (team, node);
      ck_assert_uint_eq (count_voters (team, 1), expected[_i - 3][_i - node]);
      ck_assert (writes (team, 1, DATA));
    }
  for (guint32 node = 2; node <= team->count; node++)
    start (team, node);
  ck_assert_uint_eq (count_voters (team, 1), _i);
  fake_team_check (team);
  fake_team_free (team);
}
END_TEST

static gboolean
survives (FakeTeam *team, guint32 node)
{
  GQueue answers = G_QUEUE_INIT;

  stop (team, 3 - node);
  cs_replica_survive (team->nodes[node].replica, &team->now, "switch", ++team->tokens, &answers);
  g_queue_clear_full (&answers, (GDestroyNotify) cs_replica_answer_free);
  fake_team_settle (team, node);
  fake_team_run (team, 4 * SECOND);
  return writes (team, node, DATA);
}

static void
suspend_witness (FakeTeam *team, guint32 by)
{
  g_autoptr (CsTransaction) change = cs_transaction_new ();

  cs_transaction_set (change, "/witness/Suspended", g_variant_new_boolean (TRUE));
  commit (team, by, change);
}

START_TEST (a_survivor_needs_the_witness_unless_it_is_suspended)
{
  FakeTeam *team = gather (2, TRUE);
  gboolean is_suspended = _i / 2;

  set_blind (team, TRUE);
  if (is_suspended)
    suspend_witness (team, 1);
  ck_assert_int_eq (survives (team, 1 + _i % 2), is_suspended);
  fake_team_free (team);
}
END_TEST

static CsReplica *leading;

static gboolean
is_changing_voters (const CsMessage *message, guint32 to)
{
  return leading->config_index != 0 && to != message->from;
}

START_TEST (a_suspension_counts_only_when_it_is_committed)
{
  FakeTeam *team = gather (2, TRUE);
  guint32 leader = fake_team_leader (team);

  set_blind (team, TRUE);
  leading = team->nodes[leader].replica;
  team->drops = is_changing_voters;
  suspend_witness (team, leader);
  team->drops = NULL;
  ck_assert_uint_eq (leading->voters->voters->len, 2);
  ck_assert_uint_eq (count_voters (team, leader), 3);
  ck_assert (!survives (team, leader));
  fake_team_free (team);
}
END_TEST

START_TEST (a_suspension_leaves_a_witness_that_is_needed)
{
  FakeTeam *team = gather (2, TRUE);
  guint32 leader = fake_team_leader (team);

  team->nodes[3 - leader].is_mute = TRUE;
  suspend_witness (team, leader);
  fake_team_run (team, 10 * SECOND);
  stop (team, 3 - leader);
  ck_assert (writes (team, leader, DATA));
  fake_team_free (team);
}
END_TEST

int
main (void)
{
  Suite *suite = suite_create ("departure");
  TCase *tcase = tcase_create ("departure");
  SRunner *runner;
  int failed;

  tcase_add_loop_test (tcase, a_node_leaves_while_the_witness_is_away, 1, 3);
  tcase_add_loop_test (tcase, a_survivor_outlives_the_witness, 0, 2);
  tcase_add_loop_test (tcase, either_node_starts_after_both_stopped_together, 0, 4);
  tcase_add_loop_test (tcase, either_node_starts_after_a_handover, 0, 4);
  tcase_add_loop_test (tcase, a_node_that_missed_data_waits, 0, 3);
  tcase_add_test (tcase, an_old_offer_is_void);
  tcase_add_loop_test (tcase, an_offer_is_used_once, 0, 40);
  tcase_add_test (tcase, a_claim_outlasts_a_restart);
  tcase_add_test (tcase, the_witness_stops_an_overruled_last_voter);
  tcase_add_loop_test (tcase, larger_clusters_shrink_when_it_helps, 3, 6);
  tcase_add_loop_test (tcase, a_survivor_needs_the_witness_unless_it_is_suspended, 0, 4);
  tcase_add_test (tcase, a_suspension_counts_only_when_it_is_committed);
  tcase_add_test (tcase, a_suspension_leaves_a_witness_that_is_needed);
  tcase_set_timeout (tcase, 100);
  suite_add_tcase (suite, tcase);
  runner = srunner_create (suite);
  srunner_run_all (runner, CK_NORMAL);
  failed = srunner_ntests_failed (runner);
  srunner_free (runner);
  return failed == 0 ? EXIT_SUCCESS : EXIT_FAILURE;
}
