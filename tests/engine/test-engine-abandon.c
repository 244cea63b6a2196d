/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <string.h>

#include "team-clones.h"
#include "team-problems.h"

/* Safe groups whose resources do not stop, and the warnings about groups that need fencing. */

static void
begin_safe_database (void)
{
  team_database ();
  team_set ("resource:db-0", "{'SafeWithoutFencing': <'yes'>}");
  team_set ("resource:db-ip", "{'SafeWithoutFencing': <'yes'>}");
  team_run (team, 1000);
}

/* The termination hangs, or keeps failing. */
static void
hang (const char *resource, gboolean does_fail)
{
  if (does_fail)
    g_hash_table_add (team->nodes[1].stuck, g_strdup (resource));
  else
    team_monitor (team, 2, resource)->terminate_ms = 90000;
}

static void
assert_primary_is_replaced (void)
{
  team_run (team, 3000);
  ck_assert_uint_eq (team_roles_count (&team->nodes[2], "db-0"), 0);
  team->is_taken_over = TRUE;
  team_run (team, 8000);
  ck_assert_int_eq (team_find_instance (&team->nodes[2], "db-0")->role, CS_ROLE_PRIMARY);
  ck_assert_int_ne (team_group (team, 1, "db")->state, CS_GROUP_ONLINE);
  g_hash_table_remove_all (team->nodes[1].stuck);
  team_run (team, 120000);
  team->is_taken_over = FALSE;
  ck_assert_primaries ("db-0", "n3");
  ck_assert_int_eq (team_group (team, 1, "db")->state, CS_GROUP_ONLINE);
}

START_TEST (a_safe_primary_whose_termination_hangs_is_replaced)
{
  begin_safe_database ();
  hang ("db-0", FALSE);
  team_fail (team, 2, "db-0");
  assert_primary_is_replaced ();
}
END_TEST

START_TEST (a_safe_primary_that_can_be_neither_demoted_nor_stopped_is_replaced)
{
  begin_safe_database ();
  hang ("db-0", TRUE);
  team->nodes[1].cannot_demote = TRUE;
  ck_assert_fine (team_do (team, 1, "group:db", "Promote", team_path (team, "n3"), NULL));
  assert_primary_is_replaced ();
}
END_TEST

/* The server "web-1" depends on the address "web-0". */
static void
begin_safe_server (void)
{
  team_clones_begin (3);
  team_make (team, "web", 2);
  team_set ("resource:web-0", "{'SafeWithoutFencing': <'yes'>}");
  team_set ("resource:web-1", "{'SafeWithoutFencing': <'yes'>}");
  ck_assert_fine (team_do (team, 1, "group:web", "Move", team_path (team, "n2"), NULL));
  ck_assert_fine (team_do (team, 1, "group:web", "Online", NULL, NULL));
  team_run (team, 1000);
}

static void
assert_server_is_left_behind (void)
{
  team->is_taken_over = TRUE;
  team_run (team, 12000);
  ck_assert_str_ne (team_owner (team, "web"), "n2");
  ck_assert_runs_on ("web-0", team_owner (team, "web"));
  ck_assert_int_eq (team_group (team, 1, "web")->state, CS_GROUP_ONLINE);
  ck_assert_int_eq (team_monitor (team, 2, "web-1")->state, MONITOR_STOPPING);
  team_assert_nodes (team_list_problems (1), "stray-copy:web-1:n2", __LINE__);
  g_hash_table_remove_all (team->nodes[1].stuck);
  team_run (team, 120000);
  team->is_taken_over = FALSE;
  ck_assert_runs_on ("web-1", team_owner (team, "web"));
}

START_TEST (a_safe_group_fails_over_if_a_termination_hangs)
{
  begin_safe_server ();
  hang ("web-1", FALSE);
  team_fail (team, 2, "web-1");
  assert_server_is_left_behind ();
}
END_TEST

START_TEST (a_safe_group_moves_although_a_stop_fails)
{
  begin_safe_server ();
  hang ("web-1", TRUE);
  ck_assert_fine (team_do (team, 1, "group:web", "Move", team_path (team, "n3"), NULL));
  assert_server_is_left_behind ();
}
END_TEST

START_TEST (a_safe_group_waits_for_a_clean_stop)
{
  begin_safe_server ();
  team_monitor (team, 2, "web-1")->offline_ms = 40000;
  ck_assert_fine (team_do (team, 1, "group:web", "Move", team_path (team, "n3"), NULL));
  team_run (team, 30000);
  ck_assert_owner ("web", "n2");
}
END_TEST

START_TEST (a_group_that_needs_fencing_waits_for_a_termination)
{
  begin_safe_server ();
  team_set ("resource:web-0", "{'SafeWithoutFencing': <'no'>}");
  hang ("web-1", FALSE);
  team_fail (team, 2, "web-1");
  team_run (team, 60000);
  ck_assert_owner ("web", "n2");
}
END_TEST

static gboolean
says (int code, const char *part)
{
  g_autofree char *text = NULL;

  ck_assert_fine (code);
  text = g_variant_print (team->result, FALSE);
  return strstr (text, part) != NULL;
}

static gboolean
warns_of_resource (const char *group, const char *values)
{
  return says (team_do (team, 1, group, "CreateResource",
                        g_variant_new ("(ss@a{sv}a{sv})", "new", "app", g_variant_new_parsed (values), NULL),
                        "{'plan': <true>}"),
               "will need fencing");
}

START_TEST (a_plan_warns_when_a_group_stops_being_safe)
{
  begin_safe_database ();
  team_make (team, "vip", 1);
  team_set ("resource:vip-0", "{'SafeWithoutFencing': <'yes'>}");
  ck_assert (warns_of_resource ("group:vip", "{'SafeWithoutFencing': <'no'>}"));
  ck_assert (warns_of_resource ("group:db", "{'SafeWithoutFencing': <'no'>}"));
  ck_assert (!warns_of_resource ("group:vip", "{'SafeWithoutFencing': <'yes'>}"));
  team_add_fencing ();
  ck_assert (!warns_of_resource ("group:vip", "{'SafeWithoutFencing': <'no'>}"));
}
END_TEST

START_TEST (an_empty_cluster_names_what_needs_no_fencing)
{
  team_begin (3);
  team_run (team, 1000);
  ck_assert (says (team_do (team, 1, "cluster", "GetProblems", NULL, NULL), "fail over without it"));
  team_make (team, "web", 1);
  team_run (team, 1000);
  ck_assert (says (team_do (team, 1, "cluster", "GetProblems", NULL, NULL), "its groups are blocked"));
}
END_TEST

int
main (void)
{
  const TTest *const tests[] = {
    a_safe_primary_whose_termination_hangs_is_replaced,
    a_safe_primary_that_can_be_neither_demoted_nor_stopped_is_replaced,
    a_safe_group_fails_over_if_a_termination_hangs,
    a_safe_group_moves_although_a_stop_fails,
    a_safe_group_waits_for_a_clean_stop,
    a_group_that_needs_fencing_waits_for_a_termination,
    a_plan_warns_when_a_group_stops_being_safe,
    an_empty_cluster_names_what_needs_no_fencing,
  };

  return team_check_run ("engine-abandon", tests, G_N_ELEMENTS (tests));
}
