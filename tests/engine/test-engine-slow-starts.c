/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "team-links.h"

/* How long a start that may just be slow waits for its health check. */

static void
begin (void)
{
  team_clones_begin (2);
  team->has_checks = TRUE;
  team_place ("web", 1, "n1");
}

static void
sicken (guint number)
{
  g_hash_table_add (team->nodes[number - 1].sick, g_strdup ("web-0"));
}

static gboolean
serves (guint number)
{
  const TeamMonitor *monitor = team_monitor (team, number, "web-0");

  return monitor->state == MONITOR_UP && monitor->check == CS_HEALTH_PASSING;
}

static gboolean
was_killed (void)
{
  return team_has_event (team, "resource-failing", "web-0");
}

START_TEST (an_idle_first_start_gives_way_to_another_node)
{
  begin ();
  sicken (1);
  ck_assert_fine (team_ask ("web", "Online"));
  team_run (team, 29000);
  ck_assert (!was_killed ());
  team_run (team, 4000);
  ck_assert (serves (2));
}
END_TEST

/* n2 is idle, recovers from a crash, has a monitor that does not see its work, or is the last node. */
START_TEST (a_long_timeout_is_for_a_start_that_may_be_working)
{
  for (guint variant = 0; variant < 4; variant++)
    {
      begin ();
      ck_assert_fine (team_ask ("web", "Online"));
      team_run (team, 5000);
      team_set ("resource:web-0", "{'PendingTimeoutMs': <uint32 900000>}");
      ck_assert_fine (team_move ("web", "n2"));
      while (team_monitor (team, 2, "web-0")->state != MONITOR_STARTING)
        team_run (team, 1);
      if (variant == 1)
        team_monitor (team, 2, "web-0")->busy_checks = 120;
      else
        sicken (2);
      team_monitor (team, 2, "web-0")->is_blind = variant == 2;
      if (variant == 3)
        ck_assert_fine (team_do (team, 1, "node:n1", "Pause", NULL, NULL));
      team_run (team, variant == 0 ? 33000 : 120000);
      g_hash_table_remove_all (team->nodes[1].sick);
      team_run (team, 3000);
      ck_assert_msg (serves (variant == 0 ? 1 : 2) && was_killed () == (variant == 0), "variant %u", variant);
    }
}
END_TEST

START_TEST (a_request_to_come_online_waits_for_the_retry)
{
  for (guint number = 1; number <= 2; number++)
    {
      begin ();
      ck_assert_int_eq (team_finish (1, "group:web", "Online", NULL)->state, CS_JOB_DONE);
      sicken (1);
      sicken (2);
      team_run (team, 60000);
      ck_assert_owner ("web", "n2");
      g_hash_table_remove_all (team->nodes[0].sick);
      ck_assert_int_eq (team_finish (number, "group:web", "Online", NULL)->state, CS_JOB_DONE);
      ck_assert (serves (1));
    }
}
END_TEST

int
main (void)
{
  const TTest *const tests[] = {
    an_idle_first_start_gives_way_to_another_node,
    a_long_timeout_is_for_a_start_that_may_be_working,
    a_request_to_come_online_waits_for_the_retry,
  };

  return team_check_run ("engine-slow-starts", tests, G_N_ELEMENTS (tests));
}
