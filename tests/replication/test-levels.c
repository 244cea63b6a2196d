/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <check.h>
#include <stdlib.h>
#include <string.h>

#include "fake-team.h"

/* Versions that understand different levels of the protocol, together. */

#define SECOND G_TIME_SPAN_SECOND
#define NEW (CS_MESSAGE_LEVEL + 1)

static void
expect_done (FakeTeam *team,
             guint64   token)
{
  FakeAnswer *answer;

  fake_team_run (team, 3 * SECOND);
  answer = fake_team_answer (team, token);
  ck_assert_ptr_nonnull (answer);
  ck_assert_int_eq (answer->kind, CS_ANSWER_DONE);
}

/* Its service ends, and another version of it starts on the same disk. */
static void
update (FakeTeam *team,
        guint32   node,
        guint     understood)
{
  fake_team_stop (team, node);
  fake_team_divide (team, node == 1 ? "23" : node == 2 ? "13" : "12");
  expect_done (team, fake_team_request (team, node == 1 ? 2 : 1, NULL, "/applications/meanwhile", node));
  team->nodes[node].disk->understood = understood;
  fake_team_start (team, node);
  fake_team_divide (team, "123");
  fake_team_run (team, 3 * SECOND);
}

static FakeTeam *
new_team (void)
{
  FakeTeam *team = fake_team_new (3, 3);

  for (guint32 i = 1; i <= 3; i++)
    fake_team_start (team, i);
  fake_team_divide (team, "123");
  fake_team_run (team, 3 * SECOND);
  return team;
}

/* The followers first, who leads at last. */
static void
update_all (FakeTeam *team)
{
  guint32 leader = fake_team_leader (team);

  for (guint32 i = 1; i <= 3; i++)
    if (i != leader)
      update (team, i, NEW);
  update (team, leader, NEW);
}

START_TEST (nodes_are_updated_one_by_one_then_the_protocol_is_raised)
{
  FakeTeam *team = new_team ();
  guint32 follower;

  update_all (team);
  follower = fake_team_leader (team) == 1 ? 2 : 1;
  for (guint32 i = 1; i <= 3; i++)
    ck_assert_uint_eq (cs_replica_get_level (team->nodes[i].replica), 1);
  expect_done (team, fake_team_raise (team, follower, NEW));
  expect_done (team, fake_team_raise (team, follower, CS_MESSAGE_LEVEL)); /* never falls */
  for (guint32 i = 1; i <= 3; i++)
    ck_assert_uint_eq (cs_replica_get_level (team->nodes[i].replica), NEW);
  fake_team_check (team);
  fake_team_free (team);
}
END_TEST

START_TEST (an_old_version_does_not_come_back_and_loses_nothing)
{
  FakeTeam *team = new_team ();
  guint32 follower;
  guint64 last;

  update_all (team);
  expect_done (team, fake_team_raise (team, 1, NEW));
  follower = fake_team_leader (team) == 1 ? 2 : 1;
  last = fake_disk_get_last (team->nodes[follower].disk);
  fake_team_stop (team, follower);
  team->nodes[follower].disk->understood = CS_MESSAGE_LEVEL;
  fake_team_start (team, follower);
  ck_assert (cs_replica_is_outdated (team->nodes[follower].replica));
  ck_assert (!cs_replica_differs (team->nodes[follower].replica));
  ck_assert_ptr_nonnull (strstr (cs_replica_get_failure (team->nodes[follower].replica), "install"));
  fake_team_stop (team, follower);
  ck_assert_uint_ge (fake_disk_get_last (team->nodes[follower].disk), last);
  update (team, follower, NEW);
  fake_team_check (team);
  fake_team_free (team);
}
END_TEST

START_TEST (who_was_not_updated_stops_where_the_protocol_was_raised)
{
  FakeTeam *team = new_team ();
  guint32 leader = fake_team_leader (team), old = leader == 3 ? 2 : 3;
  guint64 applied;

  for (guint32 i = 1; i <= 3; i++)
    if (i != old && i != leader)
      update (team, i, NEW);
  update (team, leader, NEW);
  applied = cs_replica_get_applied (team->nodes[old].replica);
  expect_done (team, fake_team_raise (team, leader, NEW));
  expect_done (team, fake_team_request (team, leader, NULL, "/applications/later", 1));
  ck_assert (cs_replica_is_outdated (team->nodes[old].replica));
  ck_assert_uint_eq (cs_replica_get_applied (team->nodes[old].replica), applied);
  fake_team_free (team);
}
END_TEST

START_TEST (an_entry_of_an_unknown_kind_is_never_skipped)
{
  static const guint8 zeros[CS_ENTRY_HASH_SIZE];
  g_autoptr(GBytes) payload = cs_entry_payload_new (g_variant_new_uint32 (1));
  g_autoptr(CsTree) tree = cs_tree_new ();
  FakeDisk *disk = fake_disk_new ();
  const CsReplicaTime now = { 1, 1 };
  GQueue answers = G_QUEUE_INIT;
  CsReplica *replica;

  g_ptr_array_add (disk->log, cs_entry_new (1, 1, CS_ENTRY_LEVEL + 1, disk->database, 1, 1, payload, zeros));
  disk->commit = 1;
  replica = fake_disk_start (disk, tree);
  ck_assert_ptr_null (cs_replica_apply_next (replica, &now, tree, &answers));
  ck_assert_uint_eq (cs_replica_get_applied (replica), 0);
  ck_assert (cs_replica_is_outdated (replica));
  cs_replica_free (replica);
  fake_disk_free (disk);
}
END_TEST

int
main (void)
{
  const TTest *const tests[] = { nodes_are_updated_one_by_one_then_the_protocol_is_raised, an_old_version_does_not_come_back_and_loses_nothing,
                                 who_was_not_updated_stops_where_the_protocol_was_raised, an_entry_of_an_unknown_kind_is_never_skipped };
  Suite *suite = suite_create ("levels");
  TCase *tcase = tcase_create ("levels");
  SRunner *runner = srunner_create (suite);
  int failed;

  for (guint i = 0; i < G_N_ELEMENTS (tests); i++)
    tcase_add_test (tcase, tests[i]);
  tcase_set_timeout (tcase, 60);
  suite_add_tcase (suite, tcase);
  srunner_run_all (runner, CK_NORMAL);
  failed = srunner_ntests_failed (runner);
  srunner_free (runner);
  return failed == 0 ? EXIT_SUCCESS : EXIT_FAILURE;
}
