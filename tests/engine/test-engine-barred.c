/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-protection.h"
#include "team-check.h"

/* Groups on a node that may not start them: it is paused, hosts none, or is no possible owner. */

/* A group on the second of three nodes. */
static void
begin (void)
{
  team_begin (3);
  team_online ("web", 1);
  ck_assert_fine (team_do (team, 1, "group:web", "Move", team_path (team, "n2"), NULL));
  team_run (team, 1000);
}

START_TEST (what_fails_where_it_may_not_be_any_more_fails_over)
{
  begin ();
  ck_assert_fine (team_do (team, 1, "resource:web-0", "RemovePossibleOwner", team_path (team, "n2"), NULL));
  team_run (team, 500);
  ck_assert_runs_on ("web-0", "n2");
  team_fail (team, 2, "web-0");
  team_run (team, 3000);
  ck_assert_seen (1, "web-0", "online");
  ck_assert_str_ne (team_owner (team, "web"), "n2");
}
END_TEST

START_TEST (what_loses_its_monitor_on_a_paused_node_fails_over)
{
  begin ();
  ck_assert_fine (team_do (team, 1, "node:n2", "Pause", NULL, NULL));
  team_run (team, 500);
  team_lose (team, 2, "web-0", FALSE);
  team_run (team, 3000);
  ck_assert_seen (1, "web-0", "online");
}
END_TEST

START_TEST (what_failed_on_a_paused_node_leaves_when_another_can_have_it)
{
  team_begin (2);
  team_online ("web", 1);
  ck_assert_fine (team_do (team, 1, "node:n1", "Pause", NULL, NULL));
  ck_assert_fine (team_do (team, 1, "node:n2", "Pause", NULL, NULL));
  team_run (team, 500);
  team_fail (team, 1, "web-0");
  team_run (team, 3000);
  ck_assert_runs_on ("web-0", "");
  ck_assert_fine (team_do (team, 1, "node:n2", "Resume", NULL, NULL));
  team_run (team, 3000);
  ck_assert_runs_on ("web-0", "n2");
}
END_TEST

START_TEST (a_new_resource_takes_no_group_off_a_paused_node)
{
  team_begin (2);
  team_online ("web", 1);
  ck_assert_fine (team_do (team, 1, "node:n1", "Pause", NULL, NULL));
  team_run (team, 500);
  ck_assert_fine (team_do (team, 1, "group:web", "CreateResource", g_variant_new_parsed ("('new', 'app', @a{sv} {}, @a{sv} {})"), NULL));
  team_run (team, 3000);
  ck_assert_runs_on ("web-0", "n1");
}
END_TEST

START_TEST (a_node_that_hosts_no_groups_starts_none_and_is_unprotected_while_it_owns_one)
{
  g_autoptr(GPtrArray) before = g_ptr_array_new (), after = g_ptr_array_new ();

  team_begin (3);
  team_make (team, "web", 1);
  team_set ("node:n1", "{'CanHost': <false>}");
  cs_protection_get_state (team->nodes[0].model, before);
  ck_assert_uint_eq (before->len, 3);
  ck_assert_fine (team_do (team, 2, "group:web", "Online", NULL, NULL));
  team_run (team, 2000);
  ck_assert_int_eq (team_job (team)->state, CS_JOB_DONE);
  ck_assert_str_ne (team_owner (team, "web"), "n1");
  cs_protection_get_state (team->nodes[0].model, after);
  ck_assert_uint_eq (after->len, 2);
}
END_TEST

START_TEST (what_waits_for_another_takes_no_group_off_a_paused_node)
{
  team_begin (2);
  team_online ("web", 3);
  team_set ("resource:web-1", "{'RestartAction': <'none'>}");
  team_fail (team, 1, "web-1");
  team_run (team, 1000);
  ck_assert_fine (team_do (team, 1, "node:n1", "Pause", NULL, NULL));
  team_run (team, 3000);
  ck_assert_runs_on ("web-0", "n1");
}
END_TEST

START_TEST (nothing_is_restarted_where_it_could_not_start)
{
  begin ();
  ck_assert_fine (team_do (team, 1, "node:n2", "Pause", NULL, NULL));
  team_run (team, 500);
  ck_assert_refused (team_do (team, 2, "resource:web-0", "Restart", NULL, NULL), CLUSTER_ERROR_INVALID_STATE);
}
END_TEST

/* Its first resource is on its way up when n1 is paused. */
static void
pause_while_it_starts (const char *options)
{
  team_begin (2);
  team->online_ms = team->offline_ms = 1500;
  team_online ("web", 2);
  ck_assert_fine (team_do (team, 1, "node:n1", "Pause", NULL, options));
}

START_TEST (a_node_that_it_has_left_so_is_not_one_where_it_failed)
{
  pause_while_it_starts (NULL);
  team_run (team, 10000);
  ck_assert_runs_on ("web-1", "n2");
  ck_assert_fine (team_do (team, 1, "node:n1", "Resume", NULL, NULL));
  team_break (2, "web-1");
  team_fail (team, 2, "web-1");
  team_run (team, 30000);
  ck_assert_runs_on ("web-1", "n1");
}
END_TEST

START_TEST (a_drain_is_not_overtaken)
{
  pause_while_it_starts ("{'drain': <true>}");
  team_run (team, 10000);
  ck_assert (!team_has_event (team, "failover", "web"));
  ck_assert_fine (team_do (team, 1, "node:n1", "Resume", NULL, "{'failback': <'immediately'>}"));
  team_run (team, 10000);
  ck_assert_runs_on ("web-1", "n1");
}
END_TEST

START_TEST (what_could_not_leave_after_all_starts_when_its_node_is_resumed)
{
  pause_while_it_starts (NULL);
  team_run (team, 1000);
  ck_assert_fine (team_do (team, 1, "node:n2", "Pause", NULL, NULL));
  team_run (team, 10000);
  ck_assert (team_has_event (team, "move-ended", "web"));
  ck_assert_fine (team_do (team, 1, "node:n1", "Resume", NULL, NULL));
  team_run (team, 10000);
  ck_assert_runs_on ("web-1", "n1");
}
END_TEST

int
main (void)
{
  const TTest *const tests[] = {
    what_fails_where_it_may_not_be_any_more_fails_over,
    what_loses_its_monitor_on_a_paused_node_fails_over,
    what_failed_on_a_paused_node_leaves_when_another_can_have_it,
    a_new_resource_takes_no_group_off_a_paused_node,
    a_node_that_hosts_no_groups_starts_none_and_is_unprotected_while_it_owns_one,
    what_waits_for_another_takes_no_group_off_a_paused_node,
    nothing_is_restarted_where_it_could_not_start,
    a_node_that_it_has_left_so_is_not_one_where_it_failed,
    a_drain_is_not_overtaken,
    what_could_not_leave_after_all_starts_when_its_node_is_resumed,
  };

  return team_check_run ("engine-barred", tests, G_N_ELEMENTS (tests));
}
