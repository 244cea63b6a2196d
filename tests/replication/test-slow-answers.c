/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <check.h>
#include <stdlib.h>

#include "fake-team.h"

/* Leases on an overloaded cluster, where the answer to a heartbeat takes longer than the interval between two. */

#define SECOND G_TIME_SPAN_SECOND
#define STEP_US (100 * G_TIME_SPAN_MILLISECOND)
#define LEASE_US (CS_REPLICA_TIMING_DEFAULT.lease_us)
#define N_NODES 5

typedef struct
{
  CsMessage *message;
  gint64 due_us;
} Delayed;

static FakeTeam *team;
static gint64 delays_us[N_NODES + 1];
static GQueue delayed;               /* Delayed */
static const CsMessage *passing;     /* a delayed answer that is being delivered */
static gint64 least_us[N_NODES + 1]; /* the shortest rest of each node's lease so far */

static gboolean
delay_answers (const CsMessage *message, guint32 to)
{
  Delayed entry = { .due_us = team->now.monotonic_us + delays_us[message->from] };

  if (message->type != CS_MESSAGE_HEARTBEAT_ACK || to != message->to || delays_us[message->from] == 0
      || message == passing)
    return FALSE;
  entry.message = cs_message_ref ((CsMessage *) message);
  g_queue_push_tail (&delayed, g_memdup2 (&entry, sizeof entry));
  return TRUE;
}

static void
delayed_free (gpointer data)
{
  cs_message_unref (((Delayed *) data)->message);
  g_free (data);
}

static void
run (gint64 duration_us)
{
  for (gint64 passed_us = 0; passed_us < duration_us; passed_us += STEP_US)
    {
      fake_team_run (team, STEP_US);
      while (delayed.length > 0 && ((Delayed *) delayed.head->data)->due_us <= team->now.monotonic_us)
        {
          Delayed *entry = g_queue_pop_head (&delayed);

          passing = entry->message;
          g_queue_push_tail (&team->messages, cs_message_ref (entry->message));
          fake_team_run (team, 0);
          passing = NULL;
          delayed_free (entry);
        }
      for (guint i = 1; i <= N_NODES; i++)
        least_us[i] = MIN (least_us[i], cs_replica_get_lease (team->nodes[i].replica, NULL) - team->now.monotonic_us);
    }
}

static void
set_up (void)
{
  team = fake_team_new (N_NODES, N_NODES);
  for (guint i = 1; i <= N_NODES; i++)
    {
      fake_team_start (team, i);
      delays_us[i] = 0;
      least_us[i] = G_MAXINT64;
    }
  fake_team_divide (team, "12345");
  fake_team_run (team, 5 * SECOND);
  ck_assert_uint_eq (fake_team_leader (team), 1);
  team->drops = delay_answers;
  team->counts[CS_MESSAGE_PROPOSE] = team->counts[CS_MESSAGE_SUSPECT] = 0;
}

static void
tear_down (void)
{
  ck_assert_uint_eq (team->counts[CS_MESSAGE_PROPOSE] + team->counts[CS_MESSAGE_SUSPECT], 0);
  g_queue_clear_full (&delayed, delayed_free);
  fake_team_free (team);
}

START_TEST (leases_are_renewed_when_all_answers_are_late)
{
  for (guint i = 1; i <= N_NODES; i++)
    delays_us[i] = 2 * SECOND;
  run (60 * SECOND);
  for (guint i = 1; i <= N_NODES; i++)
    ck_assert_int_gt (least_us[i], 0);
}
END_TEST

START_TEST (a_slow_node_keeps_its_lease)
{
  delays_us[5] = 1200 * G_TIME_SPAN_MILLISECOND;
  run (60 * SECOND);
  ck_assert_int_gt (least_us[5], 0);
}
END_TEST

START_TEST (a_node_that_is_too_slow_leaves_the_others_most_of_their_lease)
{
  delays_us[5] = 4 * SECOND;
  run (60 * SECOND);
  ck_assert_int_lt (least_us[5], 0);
  for (guint i = 1; i < N_NODES; i++)
    ck_assert_int_ge (least_us[i], LEASE_US * 5 / 8 - STEP_US);
}
END_TEST

START_TEST (a_silent_node_is_not_waited_for)
{
  delays_us[5] = 3600 * SECOND;
  run (30 * SECOND);
  for (guint i = 1; i < N_NODES; i++)
    ck_assert_int_ge (least_us[i], LEASE_US - 3 * CS_REPLICA_TIMING_DEFAULT.heartbeat_us);
}
END_TEST

int
main (void)
{
  Suite *suite = suite_create ("slow-answers");
  TCase *tcase = tcase_create ("leases");
  SRunner *runner = srunner_create (suite);
  int failed;

  tcase_set_timeout (tcase, 120);
  tcase_add_checked_fixture (tcase, set_up, tear_down);
  tcase_add_test (tcase, leases_are_renewed_when_all_answers_are_late);
  tcase_add_test (tcase, a_slow_node_keeps_its_lease);
  tcase_add_test (tcase, a_node_that_is_too_slow_leaves_the_others_most_of_their_lease);
  tcase_add_test (tcase, a_silent_node_is_not_waited_for);
  suite_add_tcase (suite, tcase);
  srunner_run_all (runner, CK_NORMAL);
  failed = srunner_ntests_failed (runner);
  srunner_free (runner);
  return failed == 0 ? EXIT_SUCCESS : EXIT_FAILURE;
}
