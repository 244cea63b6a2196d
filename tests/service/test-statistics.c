/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-statistics.h"
#include "team-clones.h"

/* The counters that n1 derives from the events of real engines. */

static CsStatistics *statistics;
static guint replayed;

static void
begin (void)
{
  team_begin (3);
  ck_assert_fine (team_do (team, 1, "cluster", "CreateFenceDevice",
                           g_variant_new_parsed ("('switch', 'fence_apc', @a{sv} {})"), NULL));
  ck_assert_fine (team_do (team, 1, "node:n2", "SetFenceLevels", g_variant_new_parsed ("([['switch']],)"), NULL));
  team_online ("web", 2);
  ck_assert_fine (team_do (team, 1, "group:web", "Move", team_path (team, "n2"), NULL));
  team_run (team, 2000);
  team->online_ms = 1000;
  team->fence_ms = 3000;
  statistics = cs_statistics_new (team->nodes[0].engine);
  replayed = team->log->len;
}

static void
run (guint seconds)
{
  for (guint i = 0; i < seconds * 100; i++)
    for (team_run (team, 10); replayed < team->nodes[0].applied; replayed++)
      {
        GPtrArray *events = ((TeamEntry *) team->log->pdata[replayed])->transaction->events;

        for (guint j = 0; j < events->len; j++)
          cs_statistics_add_event (statistics, events->pdata[j]);
      }
}

/* Checks that @activity has happened @count times, and took @seconds in all (rounded down). */
static void
assert_counted (const char *activity, guint count, guint seconds)
{
  g_autoptr (GVariant) list = g_variant_ref_sink (cs_statistics_list (statistics));
  guint64 found = 0, completed = 0, duration_us = 0;

  for (gsize i = 0; i < g_variant_n_children (list); i++)
    {
      g_autoptr (GVariant) counter = g_variant_get_child_value (list, i);
      const char *name = "";

      if (!g_variant_lookup (counter, "activity", "&s", &name) || !g_str_equal (name, activity))
        continue;
      g_variant_lookup (counter, "count", "t", &found);
      g_variant_lookup (counter, "duration", "t", &duration_us);
      g_variant_lookup (counter, "completed", "t", &completed);
    }
  ck_assert_uint_eq (found, count);
  ck_assert_uint_eq (completed, g_str_equal (activity, "failure") ? 0 : count);
  ck_assert_uint_eq (duration_us / G_USEC_PER_SEC, seconds);
}

START_TEST (a_failover_is_timed_from_the_loss_of_the_node)
{
  begin ();
  team_power_off (team, 2);
  run (30);
  assert_counted ("fencing", 1, 3);
  assert_counted ("failover", 1, 3 + 2);
  assert_counted ("restart", 0, 0);
  cs_statistics_free (statistics);
}
END_TEST

START_TEST (a_restart_and_a_failover_are_timed_from_the_failure)
{
  begin ();
  team_fail (team, 2, "web-1");
  run (30);
  assert_counted ("restart", 1, 1);
  team_set ("resource:web-1", "{'RestartThreshold': <uint32 0>}");
  team_fail (team, 2, "web-1");
  run (30);
  assert_counted ("failure", 2, 0);
  assert_counted ("restart", 1, 1);
  assert_counted ("failover", 1, 2);
  cs_statistics_free (statistics);
}
END_TEST

static void
report_health (guint number, const char *health)
{
  TeamMonitor *monitor = team_monitor (team, number, "web-0");
  CsReport *report = cs_report_new (CS_REPORT_HEALTH, monitor->id, monitor->run);

  report->health = g_variant_ref_sink (g_variant_new_parsed (health));
  team_report (&team->nodes[number - 1], report);
}

START_TEST (a_failover_lasts_until_the_group_serves)
{
  begin ();
  team->online_ms = 2000;
  team_set ("resource:web-1", "{'RestartThreshold': <uint32 0>}");
  team_fail (team, 2, "web-1");
  run (3);
  ck_assert_owner ("web", "n3");
  report_health (3, "([('outage', 'Writes have stopped', '')], @a{sv} {})");
  run (17);
  team_run (team, 500);
  report_health (3, "(@a(sss) [], @a{sv} {})");
  run (5);
  assert_counted ("failover", 1, 20);
  cs_statistics_free (statistics);
}
END_TEST

START_TEST (a_new_primary_is_a_failover_unless_it_was_requested)
{
  team_database ();
  statistics = cs_statistics_new (team->nodes[0].engine);
  replayed = team->log->len;
  team_fail (team, 1, "db-0");
  run (10);
  ck_assert_fine (team_do (team, 1, "group:db", "Promote", team_path (team, "n3"), NULL));
  run (10);
  assert_counted ("failover", 0, 0);
  team_fail (team, 3, "db-0");
  run (30);
  ck_assert_primaries ("db-0", "n2");
  assert_counted ("failover", 1, 0);
  cs_statistics_free (statistics);
}
END_TEST

int
main (void)
{
  const TTest *const tests[] = {
    a_failover_is_timed_from_the_loss_of_the_node,
    a_restart_and_a_failover_are_timed_from_the_failure,
    a_failover_lasts_until_the_group_serves,
    a_new_primary_is_a_failover_unless_it_was_requested,
  };

  return team_check_run ("statistics", tests, G_N_ELEMENTS (tests));
}
