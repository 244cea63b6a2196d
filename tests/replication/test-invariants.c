/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-replica-private.h"
#include "expect-abort.h"
#include "fake-team.h"

/* Each case damages a healthy replica in the middle of a step. */

static FakeTeam *team;
static CsReplica *leader, *follower;

static void
start_team (void)
{
  team = fake_team_new (3, 3);
  for (guint32 node = 1; node <= 3; node++)
    fake_team_start (team, node);
  fake_team_divide (team, "123");
  fake_team_run (team, 5 * G_TIME_SPAN_SECOND);
  ck_assert_uint_ne (fake_team_leader (team), 0);
  leader = team->nodes[fake_team_leader (team)].replica;
  follower = team->nodes[fake_team_leader (team) % 3 + 1].replica;
}

static void
stop_team (void)
{
  fake_team_free (team);
}

static void
apply_too_much (void)
{
  follower->applied = follower->commit + 1;
  cs_replica_wake (follower, &team->now);
}

static void
follow_another_node (void)
{
  follower->leader = follower->node;
  cs_replica_wake (follower, &team->now);
}

static void
lead_without_the_disk (void)
{
  leader->durable_promised = 0;
  cs_replica_wake (leader, &team->now);
}

static void
drop_a_voter (void)
{
  cs_voters_remove (leader->voters, follower->node);
  cs_replica_wake (leader, &team->now);
}

static void
acknowledge_too_early (void)
{
  CS_REPLICA_STEP (follower);

  cs_replica_send (follower, CS_MESSAGE_ACK, 0, follower->promised,
                   g_variant_new ("(tts)", follower->log.durable + 1, follower->applied, follower->database));
}

static void
change_a_committed_entry (void)
{
  CS_REPLICA_STEP (follower);

  cs_log_lookup (&follower->log, follower->commit)->hash[0] ^= 1;
}

static void
stretch_the_lease (void)
{
  CS_REPLICA_STEP (follower);

  follower->lease_until++;
}

static const struct
{
  void (*damage) (void);
  const char *invariant;
} cases[] = {
  { apply_too_much, "only committed entries are applied" },
  { follow_another_node, "the leader is the node of the promised epoch" },
  { lead_without_the_disk, "a leader's epoch is on its disk" },
  { drop_a_voter, "the applied voters decide" },
  { acknowledge_too_early, "on the disk before it is acknowledged" },
  { change_a_committed_entry, "a committed entry never changes" },
  { stretch_the_lease, "a lease counts from this node's answer" },
};

START_TEST (a_violated_invariant_aborts_a_test_build)
{
  expect_abort (cases[_i].damage, cases[_i].invariant);
}
END_TEST

int
main (void)
{
  Suite *suite = suite_create ("replica-invariants");
  TCase *tcase = tcase_create ("replica-invariants");
  SRunner *runner = srunner_create (suite);
  int failed;

  tcase_add_checked_fixture (tcase, start_team, stop_team);
  tcase_add_loop_test (tcase, a_violated_invariant_aborts_a_test_build, 0, G_N_ELEMENTS (cases));
  tcase_set_timeout (tcase, 60);
  suite_add_tcase (suite, tcase);
  srunner_run_all (runner, CK_NORMAL);
  failed = srunner_ntests_failed (runner);
  srunner_free (runner);
  return failed == 0 ? EXIT_SUCCESS : EXIT_FAILURE;
}
