/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "team-clones.h"

/* Maintenance mode of a group and of the whole cluster. */

static const char *const scopes[] = { "group:web", "cluster" };

static void
ask (const char *object, const char *method, GVariant *arguments)
{
  ck_assert_fine (team_do (team, 1, object, method, arguments, TEAM_CONFIRM));
  team_run (team, 2000);
}

static void
set_mode (const char *object, gboolean on)
{
  ask (object, "SetMaintenance", g_variant_new ("(b)", on));
}

/* web-1 depends on web-0. */
static void
begin (guint watchdog_ms)
{
  team = team_new (3);
  team->has_probes = TRUE;
  team->watchdog_ms = watchdog_ms;
  team_start_all (team);
  team_make (team, "web", 2);
}

static void
begin_on_n2 (guint watchdog_ms)
{
  begin (watchdog_ms);
  ask ("cluster", "CreateFenceDevice", g_variant_new_parsed ("('switch', 'fence_apc', @a{sv} {})"));
  ask ("node:n2", "SetFenceLevels", g_variant_new_parsed ("([['switch']],)"));
  ask ("group:web", "Move", team_path (team, "n2"));
  ask ("group:web", "Online", NULL);
  ck_assert_runs_on ("web-1", "n2");
}

static guint
count_starts_and_stops (void)
{
  guint count = 0;

  for (guint i = 0; i < team->n_nodes; i++)
    count += team->nodes[i].orders[CS_ORDER_ONLINE] + team->nodes[i].orders[CS_ORDER_OFFLINE]
             + team->nodes[i].orders[CS_ORDER_TERMINATE];
  return count;
}

static gboolean
plan_says (const char *object, const char *method, GVariant *arguments, const char *words)
{
  g_autofree char *plan = NULL;

  ck_assert_fine (team_do (team, 3, object, method, arguments, "{'plan': <true>}"));
  plan = g_variant_print (team->result, FALSE);
  return strstr (plan, words) != NULL;
}

START_TEST (nothing_is_started_stopped_or_moved)
{
  for (guint i = 0; i < G_N_ELEMENTS (scopes); i++)
    {
      guint before;

      g_clear_pointer (&team, team_free);
      begin_on_n2 (0);
      set_mode (scopes[i], TRUE);
      before = count_starts_and_stops ();
      ck_assert_refused (team_do (team, 1, "group:web", "Move", team_path (team, "n3"), NULL),
                         CLUSTER_ERROR_INVALID_STATE);
      ck_assert_refused (team_do (team, 1, "resource:web-0", "Restart", NULL, NULL), CLUSTER_ERROR_INVALID_STATE);
      ck_assert (!plan_says ("group:web", "Offline", NULL, "web-1"));
      ck_assert_fine (team_do (team, 1, "node:n2", "Pause", NULL, "{'drain': <true>}"));
      ask ("node:n2", "Stop", NULL);
      ask ("group:web", "Offline", NULL);
      team_run (team, 60000);
      ck_assert_uint_eq (count_starts_and_stops (), before);
      ck_assert_runs_on ("web-1", "n2");
      ck_assert (plan_says (scopes[i], "SetMaintenance", g_variant_new ("(b)", FALSE), "web-1"));
      set_mode (scopes[i], FALSE);
      ck_assert_seen (1, "web-0", "offline");
    }
}
END_TEST

START_TEST (a_failure_is_handled_when_the_mode_expires)
{
  for (guint i = 0; i < G_N_ELEMENTS (scopes); i++)
    {
      g_autofree char *options = NULL;

      g_clear_pointer (&team, team_free);
      begin_on_n2 (0);
      options =
        g_strdup_printf ("{'until': <uint64 %" G_GINT64_FORMAT ">}", team->now.wall_us + 100 * G_TIME_SPAN_SECOND);
      ck_assert_fine (team_do (team, 1, scopes[i], "SetMaintenance", g_variant_new ("(b)", TRUE), options));
      team_run (team, 1000);
      team_fail (team, 2, "web-0");
      team_run (team, 90000);
      ck_assert_seen (1, "web-0", "failed");
      ck_assert_runs_on ("web-1", "n2");
      team_run (team, 20000);
      ck_assert_seen (1, "web-0", "online");
      ck_assert_seen (1, "web-1", "online");
    }
}
END_TEST

START_TEST (running_resources_are_adopted_when_the_mode_ends)
{
  begin (0);
  set_mode ("cluster", TRUE);
  ask ("group:web", "Online", NULL);
  ck_assert_uint_eq (count_starts_and_stops (), 0);
  /* No probe has seen these copies yet. */
  team_stray (team, 3, "web-0", CS_PROBE_RUNNING);
  team_stray (team, 3, "web-1", CS_PROBE_RUNNING);
  set_mode ("cluster", FALSE);
  ck_assert_runs_on ("web-1", "n3");
  ck_assert_uint_eq (team->adoptions, 2);
  ck_assert_uint_eq (count_starts_and_stops (), 2);
}
END_TEST

START_TEST (a_resource_that_was_moved_by_hand_never_runs_twice)
{
  begin_on_n2 (0);
  set_mode ("group:web", TRUE);
  team_stray (team, 3, "web-1", CS_PROBE_RUNNING);
  team->nodes[2].is_mute = TRUE;
  set_mode ("group:web", FALSE);
  team_fail (team, 2, "web-1"); /* the first check after the mode, before n3 has answered */
  team_run (team, 2000);
  team->nodes[2].is_mute = FALSE;
  team_run (team, 5000);
  ck_assert_uint_eq (team->doubled, 0);
  ck_assert (!team_has_stray (team, 3, "web-1"));
  ck_assert_seen (1, "web-1", "online");
}
END_TEST

START_TEST (an_isolated_node_keeps_running_until_the_mode_ends)
{
  begin_on_n2 (5000);
  set_mode ("cluster", TRUE);
  team_disconnect (team, 2);
  team_run (team, 120000);
  ck_assert_runs_on ("web-1", "n2");
  ck_assert_uint_eq (team->fences + team->resets, 0);
  set_mode ("cluster", FALSE);
  team_run (team, 10000);
  ck_assert_uint_eq (team->fences, 1);
  ck_assert_seen (1, "web-1", "online");
  ck_assert_str_ne (team_owner (team, "web"), "n2");
}
END_TEST

START_TEST (an_isolated_node_stops_if_others_need_no_proof)
{
  begin_on_n2 (0);
  ask ("cluster", "SetProperties", g_variant_new_parsed ("({'FencingPolicy': <'none'>},)"));
  set_mode ("cluster", TRUE);
  team_disconnect (team, 2);
  team_run (team, 60000);
  ck_assert_seen (2, "web-0", "offline");
}
END_TEST

START_TEST (a_shutdown_leaves_the_resources_running)
{
  guint before;

  begin_on_n2 (0);
  set_mode ("cluster", TRUE);
  before = count_starts_and_stops ();
  ck_assert (!plan_says ("cluster", "Shutdown", NULL, "web-1"));
  ask ("cluster", "Shutdown", NULL);
  for (guint i = 0; i < 3; i++)
    ck_assert (team->nodes[i].has_exited);
  ck_assert_uint_eq (count_starts_and_stops (), before);
}
END_TEST

START_TEST (roles_change_only_after_the_mode)
{
  for (guint i = 0; i < 2; i++)
    {
      const char *scope = i == 0 ? "group:db" : "cluster";

      team_database ();
      set_mode (scope, TRUE);
      set_mode (scope, FALSE);
      set_mode (scope, TRUE);
      ck_assert_refused (team_do (team, 1, "group:db", "Promote", team_path (team, "n1"), NULL),
                         CLUSTER_ERROR_INVALID_STATE);
      team_score ("n2", "db-0", "-INFINITY");
      team_fail (team, 1, "db-0");
      team_run (team, 60000);
      ck_assert_str_eq (team->steps->str, "");
      ck_assert_primaries ("db-0", "n2");
      set_mode (scope, FALSE);
      team_run (team, 15000);
      ck_assert_primaries ("db-0", "n3");
      ck_assert_instances ("db-0", "n1 n2 n3");
    }
}
END_TEST

int
main (void)
{
  const TTest *const tests[] = {
    nothing_is_started_stopped_or_moved,
    a_failure_is_handled_when_the_mode_expires,
    running_resources_are_adopted_when_the_mode_ends,
    a_resource_that_was_moved_by_hand_never_runs_twice,
    an_isolated_node_keeps_running_until_the_mode_ends,
    an_isolated_node_stops_if_others_need_no_proof,
    a_shutdown_leaves_the_resources_running,
    roles_change_only_after_the_mode,
  };

  return team_check_run ("maintenance mode", tests, G_N_ELEMENTS (tests));
}
