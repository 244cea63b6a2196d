/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cluster-review-kind.h"
#include "cs-problem-watch.h"
#include "team-problems.h"

/* Restarts of instances after a package upgrade. The primary is n2, and n3 has the next best score. */

#define MINUTE_MS 60000
#define UPGRADED "[(3, '" CLUSTER_REVIEW_UPGRADED "', 'replaced')]"

static guint starts_seen[3];

static guint
count_steps (guint number, const char *step)
{
  g_autofree char *text = g_strdup_printf ("n%u %s", number, step);
  guint count = 0;

  for (const char *at = team->steps->str; (at = strstr (at, text)) != NULL; at++)
    count++;
  return count;
}

static void
begin (guint n_nodes)
{
  g_clear_pointer (&team, team_free);
  team = team_new (n_nodes);
  team->has_probes = team->has_reviews = TRUE;
  team->steps = g_string_new (NULL);
  team_start_all (team);
  team_clone ("db", 0, 1);
  team_score ("n1", "db-0", "5");
  if (n_nodes > 1)
    team_score ("n2", "db-0", "100");
  if (n_nodes > 2)
    team_score ("n3", "db-0", "10");
  for (guint i = 0; i < n_nodes; i++)
    cs_problem_watch_start (team->nodes[i].engine);
  ck_assert_done (team_finish (1, "group:db", "Online", NULL));
  team_run (team, 6000);
  g_string_truncate (team->steps, 0);
  memset (starts_seen, 0, sizeof starts_seen);
}

static void
install (guint number, const char *items)
{
  team_review_finds (team, number, "db-0", items);
  cs_engine_review_here (team->nodes[number - 1].engine, &team->now);
}

/* A server that has started runs the installed program. Two instances must never be down for a restart at once. */
static void
run (guint ms)
{
  for (guint elapsed = 0; elapsed < ms; elapsed += 50)
    {
      guint stopped = 0;

      team_run (team, 50);
      for (guint i = 0; i < team->n_nodes; i++)
        {
          guint starts = count_steps (i + 1, "start");

          if (starts > starts_seen[i])
            team_review_finds (team, i + 1, "db-0", "[]");
          starts_seen[i] = starts;
          stopped += count_steps (i + 1, "stop") > starts;
        }
      ck_assert_uint_le (stopped, 1);
    }
}

static void
assert_stops (const char *expected)
{
  g_autofree char *found =
    g_strdup_printf ("%u %u %u", count_steps (1, "stop"), count_steps (2, "stop"), count_steps (3, "stop"));

  ck_assert_str_eq (found, expected);
}

static void
assert_waits (const char *reason)
{
  g_autoptr (GVariant) problems =
    g_variant_ref_sink (cs_problem_set_to_variant (cs_problem_watch_refresh (team->nodes[0].engine), 100));
  g_autofree char *text = g_variant_print (problems, FALSE);

  ck_assert_contains (text, reason);
}

START_TEST (an_upgrade_of_all_nodes_restarts_the_replicas_first)
{
  begin (3);
  for (guint number = 1; number <= 3; number++)
    install (number, UPGRADED);
  run (MINUTE_MS);
  assert_stops ("1 1 1");
  ck_assert_steps ("n1 start", "n2 demote", "n3 promote", "n2 stop", "n2 start");
  ck_assert_steps ("n3 start", "n2 demote");
  ck_assert_primaries ("db-0", "n3");
  ck_assert (team_has_event (team, "restart-after-upgrade", "db-0"));
  ck_assert (!team_has_event (team, "restart", "db-0"));
}
END_TEST

START_TEST (only_the_upgraded_node_restarts)
{
  begin (3);
  install (2, UPGRADED);
  run (MINUTE_MS);
  assert_stops ("0 1 0");
  ck_assert_steps ("n2 demote", "n3 promote", "n2 stop", "n2 start");
  install (1, UPGRADED);
  run (MINUTE_MS);
  assert_stops ("1 1 0");
  ck_assert_primaries ("db-0", "n3");
  ck_assert_done (team_finish (1, "resource:db-0", "Restart", NULL));
  assert_stops ("2 2 1");
}
END_TEST

START_TEST (other_pending_changes_restart_nothing)
{
  begin (3);
  install (1, "[(3, '', 'replaced')]");
  run (MINUTE_MS);
  assert_stops ("0 0 0");
  assert_waits ("restart-pending");
}
END_TEST

START_TEST (the_primary_waits_for_a_replica_that_is_still_being_upgraded)
{
  begin (3);
  install (1, "[(3, '" CLUSTER_REVIEW_UPGRADING "', 'replaced')]");
  install (2, UPGRADED);
  run (MINUTE_MS);
  assert_stops ("0 0 0");
  assert_waits ("the package manager has not finished");
  install (1, UPGRADED);
  run (MINUTE_MS);
  ck_assert_steps ("n1 start", "n2 demote", "n2 start");
}
END_TEST

START_TEST (a_server_that_would_not_start_keeps_running)
{
  begin (3);
  install (1, "[(0, '', 'broken'), (3, '" CLUSTER_REVIEW_UPGRADED "', 'replaced')]");
  run (MINUTE_MS);
  assert_stops ("0 0 0");
  assert_waits ("the next start on this node would fail");
}
END_TEST

START_TEST (a_failed_restart_leaves_the_other_instances_alone)
{
  begin (3);
  team_break (1, "db-0");
  install (1, UPGRADED);
  run (15000);
  install (2, UPGRADED);
  install (3, UPGRADED);
  team_run (team, 5 * MINUTE_MS);
  ck_assert_uint_eq (count_steps (2, "stop") + count_steps (3, "stop"), 0);
  ck_assert_primaries ("db-0", "n2");
}
END_TEST

START_TEST (the_restart_waits_for_the_operator)
{
  static const struct
  {
    const char *object, *begin, *end, *reason; /* without @end, @begin takes a boolean */
  } cases[] = {
    { "group:db", "Hold", "Release", "on hold" },
    { "group:db", "SetMaintenance", NULL, "maintenance mode" },
    { "node:n1", "Pause", "Resume", "paused" },
  };

  for (guint i = 0; i < G_N_ELEMENTS (cases); i++)
    {
      gboolean is_switch = cases[i].end == NULL;

      begin (3);
      ck_assert_fine (
        team_do (team, 1, cases[i].object, cases[i].begin, is_switch ? g_variant_new ("(b)", TRUE) : NULL, NULL));
      install (1, UPGRADED);
      run (MINUTE_MS);
      assert_stops ("0 0 0");
      assert_waits (cases[i].reason);
      ck_assert_fine (team_do (team, 1, cases[i].object, is_switch ? cases[i].begin : cases[i].end,
                               is_switch ? g_variant_new ("(b)", FALSE) : NULL, NULL));
      run (MINUTE_MS);
      assert_stops ("1 0 0");
    }
}
END_TEST

/* The update's command on its first node never ends here. */
START_TEST (the_restart_waits_for_an_update)
{
  guint stops;

  begin (3);
  team_add_fencing ();
  ck_assert_fine (
    team_do (team, team->leader, "cluster", "Update", NULL, "{'reboot': <'never'>, 'command': <'true'>}"));
  team_run (team, 10000);
  stops = count_steps (2, "stop");
  install (2, UPGRADED);
  team_run (team, MINUTE_MS);
  ck_assert_uint_eq (count_steps (2, "stop"), stops);
  assert_waits ("an update or a drill is running");
}
END_TEST

START_TEST (a_node_that_is_down_delays_nothing_once_it_is_fenced)
{
  begin (3);
  team_power_off (team, 3);
  install (1, UPGRADED);
  install (2, UPGRADED);
  run (MINUTE_MS);
  assert_stops ("0 0 0");
  ck_assert_fine (team_do (team, 1, "node:n3", "ConfirmDown", NULL, TEAM_CONFIRM));
  run (MINUTE_MS);
  ck_assert_steps ("n1 start", "n2 demote", "n1 promote", "n2 start");
}
END_TEST

START_TEST (a_primary_waits_for_a_replica_unless_it_is_meant_to_have_none)
{
  begin (2);
  team_score ("n1", "db-0", NULL);
  install (2, UPGRADED);
  run (MINUTE_MS);
  assert_stops ("0 0 0");
  assert_waits ("no replica can take over");
  team_score ("n1", "db-0", "5");
  run (MINUTE_MS);
  ck_assert_steps ("n1 promote", "n2 stop", "n2 start");

  begin (1);
  install (1, UPGRADED);
  run (MINUTE_MS);
  ck_assert_steps ("n1 demote", "n1 stop", "n1 start", "n1 promote");
  assert_stops ("1 0 0");
}
END_TEST

int
main (void)
{
  const TTest *const tests[] = {
    an_upgrade_of_all_nodes_restarts_the_replicas_first,
    only_the_upgraded_node_restarts,
    other_pending_changes_restart_nothing,
    the_primary_waits_for_a_replica_that_is_still_being_upgraded,
    a_server_that_would_not_start_keeps_running,
    a_failed_restart_leaves_the_other_instances_alone,
    the_restart_waits_for_the_operator,
    the_restart_waits_for_an_update,
    a_node_that_is_down_delays_nothing_once_it_is_fenced,
    a_primary_waits_for_a_replica_unless_it_is_meant_to_have_none,
  };

  return team_check_run ("upgrades", tests, G_N_ELEMENTS (tests));
}
