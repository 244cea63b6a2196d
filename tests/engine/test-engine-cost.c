/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-due.h"
#include "cs-engine-state.h"
#include "cs-jobs.h"
#include "cs-lease.h"
#include "cs-phrase.h"
#include "cs-problem-watch.h"
#include "team-problems.h"

/* A change costs work for the objects that it touches. These tests count that work instead of timing it. */

#define N_GROUPS 40

static CsEngine *
get_engine (guint number)
{
  return team->nodes[number - 1].engine;
}

static void
ask_all (const char *method)
{
  for (guint i = 0; i < N_GROUPS; i++)
    team_call (team, 1, CS_FORMAT ("group:g%u", i), method, NULL, NULL);
}

/* n1 owns all groups, which are offline. */
static void
begin (void)
{
  team_begin (3);
  team_add_fencing ();
  for (guint i = 0; i < N_GROUPS; i++)
    team_make (team, CS_FORMAT ("g%u", i), 2);
}

static void
begin_online (void)
{
  begin ();
  ask_all ("Online");
  for (guint number = 1; number <= 3; number++)
    cs_problem_watch_start (get_engine (number));
  team_run (team, 5000);
}

static void
repeat_status (guint number)
{
  cs_engine_greet (get_engine (number), &team->now);
  team_flush (&team->nodes[number - 1]);
  team_run (team, 1000);
}

START_TEST (a_repeated_status_costs_nothing)
{
  guint64 before;
  guint gossips;

  begin_online ();
  before = cs_problem_watch_count_examined (get_engine (2));
  gossips = team->nodes[0].gossips;
  repeat_status (1);
  ck_assert_uint_gt (team->nodes[0].gossips, gossips);
  ck_assert_uint_eq (cs_problem_watch_count_examined (get_engine (2)), before);
}
END_TEST

START_TEST (a_repeated_status_makes_up_for_a_lost_one)
{
  guint64 before;

  begin_online ();
  team->nodes[0].loses_gossip = TRUE;
  team_fail (team, 1, "g7-1");
  team_run (team, 5000);
  team->nodes[0].loses_gossip = FALSE;
  ck_assert_uint_eq (team_resource (team, 2, "g7-1")->failures->len, 0);
  before = cs_problem_watch_count_examined (get_engine (2));
  repeat_status (1);
  ck_assert_uint_eq (team_resource (team, 2, "g7-1")->failures->len, 1);
  ck_assert_uint_eq (cs_problem_watch_count_examined (get_engine (2)), before + 1);
}
END_TEST

START_TEST (a_move_examines_one_group)
{
  guint64 before;

  begin_online ();
  before = cs_problem_watch_count_examined (get_engine (3));
  g_variant_unref (cs_problem_watch_take_list (get_engine (3)));
  ck_assert_fine (team_do (team, 1, "group:g7", "Move", team_path (team, "n2"), NULL));
  team_run (team, 5000);
  ck_assert_owner ("g7", "n2");
  ck_assert_uint_gt (cs_problem_watch_count_examined (get_engine (3)), before);
  ck_assert_uint_le (cs_problem_watch_count_examined (get_engine (3)), before + 5);
  ck_assert_ptr_null (cs_problem_watch_take_list (get_engine (3)));
}
END_TEST

/* While a promise is in flight, the request for the next one stays visible. */
START_TEST (a_move_leaves_the_lease_promise_alone)
{
  begin_online ();
  get_engine (3)->lease->is_promise_sent = TRUE;
  ck_assert_fine (team_do (team, 1, "group:g7", "Move", team_path (team, "n2"), NULL));
  team_run (team, 5000);
  ck_assert_owner ("g7", "n2");
  ck_assert_fine (team_do (team, 1, "group:g7", "Offline", NULL, NULL));
  ck_assert (!get_engine (3)->due->lease_promise);
  team_set ("resource:g7-1", "{'SafeWithoutFencing': <'no'>}");
  ck_assert (get_engine (3)->due->lease_promise);
}
END_TEST

START_TEST (a_change_of_the_nodes_examines_all_groups)
{
  begin_online ();
  ck_assert_fine (team_do (team, 1, "node:n2", "Pause", NULL, NULL));
  ck_assert_fine (team_do (team, 1, "node:n3", "Pause", NULL, NULL));
  team_run (team, 1000);
  for (guint i = 0; i < N_GROUPS; i++)
    ck_assert_ptr_nonnull (cs_problem_set_find (cs_problem_watch_refresh (get_engine (2)), CS_PROBLEM_NO_STANDBY,
                                                CS_FORMAT ("g%u", i), NULL));
}
END_TEST

/* The starts end at different times, so there are many turns while the jobs wait. */
START_TEST (a_job_waits_for_its_own_group)
{
  begin ();
  team->online_ms = 1000;
  for (guint i = 0; i < N_GROUPS; i++)
    {
      team_call (team, 1, CS_FORMAT ("group:g%u", i), "Online", NULL, NULL);
      team_run (team, 20);
    }
  ck_assert_uint_eq (get_engine (1)->jobs->running->len, N_GROUPS);
  while (get_engine (1)->jobs->running->len > 0)
    {
      guint n_online = 0;

      team_run (team, 10);
      for (guint i = 0; i < N_GROUPS; i++)
        n_online += team_group (team, 1, CS_FORMAT ("g%u", i))->state == CS_GROUP_ONLINE;
      ck_assert_uint_eq (get_engine (1)->jobs->running->len, N_GROUPS - n_online);
    }
  ck_assert_uint_le (get_engine (1)->jobs->n_examined, 40 * N_GROUPS);
}
END_TEST

int
main (void)
{
  const TTest *const tests[] = {
    a_repeated_status_costs_nothing, a_repeated_status_makes_up_for_a_lost_one,
    a_move_examines_one_group,       a_change_of_the_nodes_examines_all_groups,
    a_job_waits_for_its_own_group,   a_move_leaves_the_lease_promise_alone,
  };

  return team_check_run ("engine-cost", tests, G_N_ELEMENTS (tests));
}
