/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "team-check.h"

/* Calls whose transaction collides with a handover. */

/* Drains n1, and lets n3 fall behind while the group is still on its way. n3 decides the next call from that state. */
static void
begin_handover (void)
{
  team_begin (3);
  team_online ("web", 1);
  ck_assert_runs_on ("web-0", "n1");
  team->offline_ms = 500;
  ck_assert_fine (team_do (team, 1, "node:n1", "Pause", NULL, "{'drain': <true>}"));
  team_run (team, 200);
  team->nodes[2].stall_until_us = team->now.steady_us + 2 * G_TIME_SPAN_SECOND;
  team_run (team, 1000);
  ck_assert_str_eq (team_owner (team, "web"), "n2");
  ck_assert_str_eq (cs_group_get_owner (team_group (team, 3, "web")), "1");
}

START_TEST (resume_is_decided_again)
{
  begin_handover ();
  ck_assert_fine (team_do (team, 3, "node:n1", "Resume", NULL, "{'failback': <'immediately'>}"));
  team_run (team, 5000);
  ck_assert_runs_on ("web-0", "n1");
}
END_TEST

START_TEST (a_move_is_decided_again)
{
  begin_handover ();
  ck_assert_fine (team_do (team, 3, "group:web", "Move", team_path (team, "n3"), NULL));
  team_run (team, 5000);
  ck_assert_runs_on ("web-0", "n3");
}
END_TEST

START_TEST (a_call_with_a_request_id_is_decided_once)
{
  begin_handover ();
  ck_assert_refused (team_do (team, 3, "node:n1", "Resume", NULL, "{'failback': <'immediately'>, 'request-id': <'a'>}"),
                     CLUSTER_ERROR_CONFLICT);
  team_run (team, 5000);
  ck_assert_runs_on ("web-0", "n2");
}
END_TEST

int
main (void)
{
  const TTest *const tests[] = {
    resume_is_decided_again,
    a_move_is_decided_again,
    a_call_with_a_request_id_is_decided_once,
  };

  return team_check_run ("engine-conflicts", tests, G_N_ELEMENTS (tests));
}
