/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cluster-review-kind.h"
#include "cs-drift.h"
#include "team-problems.h"

/* What a restarted service knows about the stray copies of an unreachable node, and the copies that may have the only
 * data. */

static void
ask (const char *object, const char *method, guint ms)
{
  ck_assert_fine (team_do (team, 1, object, method, NULL, NULL));
  team_run (team, ms);
}

static void
restart_services (void)
{
  for (guint node = 1; node <= 3; node += 2)
    {
      team_kill_service (team, node);
      team_start_service (team, node);
      team_run (team, 15000);
    }
}

/* The group has run before, so its next start waits for no absent node. */
static void
leave_stuck_copy (void)
{
  team = team_new (3);
  team->has_probes = TRUE;
  team_start_all (team);
  team_make (team, "web", 1);
  ask ("group:web", "Online", 1000);
  ask ("group:web", "Offline", 1000);
  team_stray (team, 2, "web-0", CS_PROBE_RUNNING);
  g_hash_table_add (team->nodes[1].stuck, g_strdup ("web-0"));
  ask ("resource:web-0", "Probe", 3000);
}

static void
lose_node_and_start (void)
{
  team_kill_service (team, 2);
  team_disconnect (team, 2);
  team_run (team, 30000);
  restart_services ();
  ask ("group:web", "Online", 30000);
}

START_TEST (a_copy_on_an_unreachable_node_outlasts_the_other_services)
{
  leave_stuck_copy ();
  lose_node_and_start ();
  ck_assert_uint_eq (team->doubled, 0);
  ck_assert_ptr_nonnull (strstr (team_group (team, 3, "web")->reason, "may be running on unreachable node “n2”"));
  team_power_off (team, 2);
  ck_assert_fine (team_do (team, 1, "node:n2", "ConfirmDown", NULL, TEAM_CONFIRM));
  ask ("group:web", "Offline", 3000);
  restart_services ();
  ask ("group:web", "Online", 3000);
  ck_assert_runs_on ("web-0", "n1");
}
END_TEST

START_TEST (a_copy_that_has_stopped_is_not_remembered)
{
  leave_stuck_copy ();
  g_hash_table_remove_all (team->nodes[1].stuck);
  team_run (team, 20000);
  lose_node_and_start ();
  ck_assert_runs_on ("web-0", "n1");
}
END_TEST

static void
begin_with_traits (const char *traits)
{
  g_autofree char *type = g_strdup_printf (
    "{'Name': <'app'>, 'Module': <'/app.so'>, 'CanProbe': <true>, 'Traits': <{'MayHaveLocalData': 'true'%s}>}", traits);

  team = team_new (3);
  team->has_probes = TRUE;
  team_start_all (team);
  team_make (team, "web", 2);
  team_add_type (team, type);
  team_stray (team, 2, "web-1", CS_PROBE_RUNNING);
}

START_TEST (the_only_copy_with_data_stops_only_on_request)
{
  begin_with_traits ("");
  ck_assert_fine (team_do (team, 3, "group:web", "Online", NULL, NULL));
  team_run (team, 3000);
  ck_assert_int_eq (team_job (team)->state, CS_JOB_FAILED);
  ck_assert (team_has_stray (team, 2, "web-1"));
  ck_assert_runs_on ("web-0", "");
  ask ("group:web", "Offline", 1000);
  ask ("group:web", "Online", 1000);
  ck_assert_runs_on ("web-1", "n1");
}
END_TEST

START_TEST (the_last_of_two_copies_is_not_the_only_one)
{
  begin_with_traits ("");
  team_stray (team, 3, "web-1", CS_PROBE_RUNNING);
  ask ("group:web", "Online", 1000);
  ck_assert_int_eq (team_job (team)->state, CS_JOB_DONE);
  ck_assert_runs_on ("web-1", "n1");
}
END_TEST

START_TEST (a_copy_keeps_its_node_while_its_new_address_fails)
{
  begin_with_traits (", 'ProvidesNoFiles': 'true'");
  g_hash_table_add (team->nodes[1].broken, g_strdup ("web-0"));
  ask ("group:web", "Online", 20000);
  ck_assert_int_eq (team_job (team)->state, CS_JOB_FAILED);
  ck_assert (!team_has_event (team, "failover", "web"));
  g_hash_table_remove_all (team->nodes[1].broken);
  ask ("group:web", "Online", 1000);
  ck_assert_runs_on ("web-1", "n2");
  ck_assert_uint_eq (team->adoptions, 1);
}
END_TEST

/* A new server runs on all nodes. n1 would own it, and @node has data. */
static void
begin_with_copies (guint node)
{
  team = team_new (3);
  team->has_probes = team->has_reviews = TRUE;
  team_start_all (team);
  team_make (team, "web", 1);
  team_add_type (team, "{'Name': <'app'>, 'Module': <'/app.so'>, 'CanProbe': <true>, "
                       "'Traits': <{'MayHaveLocalData': 'true', 'Inspectable': 'true'}>}");
  for (guint i = 1; i <= 3; i++)
    {
      g_autofree char *items = g_strdup_printf ("[(%d, '%s', 'written')]", CLUSTER_REVIEW_FACT,
                                                i == node ? CS_FACT_STANDBY_DATA "/var/lib/web" : "package:web");

      team_stray (team, i, "web-0", CS_PROBE_RUNNING);
      team_review_finds (team, i, "web-0", items);
    }
  ask ("group:web", "Online", 20000);
}

START_TEST (of_several_new_copies_the_one_with_data_is_kept)
{
  begin_with_copies (1);
  ck_assert_runs_on ("web-0", "n1");
  ck_assert_uint_eq (team->adoptions, 1);
  ck_assert (!team_has_stray (team, 2, "web-0") && !team_has_stray (team, 3, "web-0"));
  g_clear_pointer (&team, team_free);

  begin_with_copies (3);
  ck_assert_int_eq (team_job (team)->state, CS_JOB_FAILED);
  ck_assert_contains (team_group (team, 1, "web")->reason, "node “n3” has data of its own in /var/lib/web");
  for (guint i = 1; i <= 3; i++)
    ck_assert (team_has_stray (team, i, "web-0"));
}
END_TEST

/* n3 has never been up, and comes with a copy or without one. */
static void
join_late (gboolean has_copy)
{
  team = team_new (3);
  team->has_probes = TRUE;
  team_add_type (
    team, "{'Name': <'app'>, 'Module': <'/app.so'>, 'CanProbe': <true>, 'Traits': <{'MayHaveLocalData': 'true'}>}");
  team_start_some (team, 2);
  team_online ("web", 1);
  ck_assert_runs_on ("web-0", "n1");
  team_power_on (team, 3);
  if (has_copy)
    team_stray (team, 3, "web-0", CS_PROBE_RUNNING);
  team_run (team, 20000);
}

static gboolean
lists_own_server (void)
{
  g_autofree char *problems = team_list_problems (1);

  return strstr (problems, "own-server:web-0:n3") != NULL;
}

/* An operator makes the node a standby with 1, and confirms with 0 that it is none. */
START_TEST (a_machine_that_joins_keeps_its_own_copy)
{
  for (guint adds = 0; adds < 2; adds++)
    {
      g_clear_pointer (&team, team_free);
      join_late (TRUE);
      restart_services ();
      ask ("resource:web-0", "Probe", 3000);
      ck_assert (team_has_stray (team, 3, "web-0"));
      ck_assert (lists_own_server ());
      ck_assert_fine (team_do (team, 1, "resource:web-0", adds ? "AddPossibleOwner" : "RemovePossibleOwner",
                               team_path (team, "n3"), NULL));
      team_run (team, 20000);
      ck_assert_int_eq (team_has_stray (team, 3, "web-0"), !adds);
      ck_assert (!lists_own_server ());
    }
}
END_TEST

START_TEST (a_copy_after_the_join_is_a_stray)
{
  join_late (FALSE);
  team_stray (team, 3, "web-0", CS_PROBE_RUNNING);
  ask ("resource:web-0", "Probe", 3000);
  ck_assert (!team_has_stray (team, 3, "web-0"));
  ck_assert (!lists_own_server ());
}
END_TEST

int
main (void)
{
  const TTest *const tests[] = {
    the_only_copy_with_data_stops_only_on_request,
    the_last_of_two_copies_is_not_the_only_one,
    of_several_new_copies_the_one_with_data_is_kept,
    a_copy_keeps_its_node_while_its_new_address_fails,
    a_copy_on_an_unreachable_node_outlasts_the_other_services,
    a_copy_that_has_stopped_is_not_remembered,
    a_machine_that_joins_keeps_its_own_copy,
    a_copy_after_the_join_is_a_stray,
  };

  return team_check_run ("engine-stray-record", tests, G_N_ELEMENTS (tests));
}
