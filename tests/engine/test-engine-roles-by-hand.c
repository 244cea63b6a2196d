/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "team-by-hand.h"
#include "team-problems.h"

/* Clones adopt the instances and roles that exist. */

static void
start_slowly_on_n2 (TeamNode *node, const CsOrder *order)
{
  team->online_ms = node->number == 2 ? 30000 : 100;
}

START_TEST (a_switchover_by_hand_is_adopted_with_its_dependents)
{
  for (guint slow = 0; slow < 4; slow++)
    {
      team_database ();
      team_make (team, "web", 1);
      ck_assert_fine (team_depend ("web", "db", "{'same-node': <true>, 'primary': <true>}"));
      ask ("group:web", "Online", NULL);
      ck_assert_runs_on ("web-0", "n2");
      set_mode (TRUE);
      team_by_hand (&team->nodes[1], "db-0", TRUE, CS_ROLE_REPLICA);
      team_by_hand (&team->nodes[0], "db-0", TRUE, CS_ROLE_PRIMARY);
      move_by_hand ("db-ip", 2, 1);
      move_by_hand ("web-0", 2, 1);
      if (slow < 3)
        team->nodes[slow].probe_ms = 20000;
      else
        {
          ask ("resource:db-0", "Probe", NULL);
          ask ("resource:db-ip", "Probe", NULL);
          assert_plan ("is a primary on node “n1”");
          assert_plan ("“db-ip” already runs on node “n1”");
        }
      set_mode (FALSE);
      team_run (team, 90000);
      ck_assert_primaries ("db-0", "n1");
      ck_assert_str_eq (team->steps->str, "");
      ck_assert_runs_on ("db-ip", "n1");
      ck_assert_runs_on ("web-0", "n1");
      ck_assert_uint_eq (team->adoptions, 2);
    }
}
END_TEST

START_TEST (a_promotion_by_hand_outlasts_the_old_primary)
{
  team_database ();
  set_mode (TRUE);
  team_power_off (team, 2);
  team_run (team, 10000);
  team_by_hand (&team->nodes[0], "db-0", TRUE, CS_ROLE_PRIMARY);
  set_mode (FALSE);
  team_run (team, 30000);
  ask ("node:n2", "ConfirmDown", NULL);
  ck_assert_runs_on ("db-ip", "n1");
  ck_assert_msg (strstr (team->steps->str, " demote") == NULL, "%s", team->steps->str);
}
END_TEST

START_TEST (a_limited_clone_is_adopted_where_it_runs)
{
  for (guint in_mode = 0; in_mode < 2; in_mode++)
    {
      team_clones_begin (3);
      set_mode (in_mode);
      team_clone ("db", 2, 1);
      team_score ("n1", "db-0", "100");
      team_score ("n2", "db-0", "100");
      team_by_hand (&team->nodes[1], "db-0", TRUE, CS_ROLE_REPLICA);
      team_by_hand (&team->nodes[2], "db-0", TRUE, CS_ROLE_PRIMARY);
      team->nodes[2].probe_ms = 15000;
      ask ("group:db", "Online", NULL);
      set_mode (FALSE);
      team_run (team, 60000);
      ck_assert_instances ("db-0", "n2 n3");
      ck_assert_runs_on ("db-ip", "n3");
      ck_assert_uint_eq (team->adoptions, 2);
      ck_assert_uint_eq (team->nodes[0].orders[CS_ORDER_ONLINE], 0);
      ck_assert_ptr_null (strstr (team->steps->str, "mote"));
    }
}
END_TEST

START_TEST (a_promotion_waits_for_the_last_primary)
{
  team_database ();
  ask ("group:db", "Offline", NULL);
  team_score ("n2", "db-0", NULL);
  team->on_order = start_slowly_on_n2;
  ask ("group:db", "Online", NULL);
  team_run (team, 20000);
  ck_assert_instances ("db-0", "n1 n3");
  ck_assert_primaries ("db-0", "");
  team_score ("n2", "db-0", "100");
  team_run (team, 20000);
  ck_assert_primaries ("db-0", "n2");
}
END_TEST

START_TEST (a_failover_checks_the_roles_of_a_resource_in_maintenance)
{
  for (int is_promoted = 0; is_promoted < 2; is_promoted++)
    {
      team_database ();
      ask ("resource:db-0", "SetMaintenance", g_variant_new ("(b)", TRUE));
      team->nodes[0].probe_ms = 8000;
      team_by_hand (&team->nodes[1], "db-0", TRUE, CS_ROLE_REPLICA);
      team_by_hand (&team->nodes[0], "db-0", TRUE, is_promoted ? CS_ROLE_PRIMARY : CS_ROLE_REPLICA);
      team_lose_node (2);
      team_run (team, 30000);
      ck_assert_primaries ("db-0", is_promoted ? "n1" : "n3");
      ask ("resource:db-0", "SetMaintenance", g_variant_new ("(b)", FALSE));
      team_run (team, 30000);
      ck_assert_runs_on ("db-ip", is_promoted ? "n1" : "n3");
    }
}
END_TEST

START_TEST (what_a_dead_monitor_left_is_probed)
{
  team_database ();
  set_mode (TRUE);
  team_lose (team, 1, "db-0", FALSE);
  team_run (team, 1000);
  team_by_hand (&team->nodes[1], "db-0", TRUE, CS_ROLE_REPLICA);
  team_by_hand (&team->nodes[0], "db-0", TRUE, CS_ROLE_PRIMARY);
  set_mode (FALSE);
  team_run (team, 30000);
  ck_assert_primaries ("db-0", "n1");
  ck_assert_ptr_null (strstr (team->steps->str, " promote"));
}
END_TEST

static guint accepting; /* a bit for each node whose monitor of db-0 accepts a role */

static void
note_acceptance (TeamNode *node, const CsOrder *order)
{
  if (order->kind != CS_ORDER_UPDATE || !g_variant_lookup (order->config, "Clone", "@a{sv}", NULL))
    return;
  accepting &= ~(1U << (node->number - 1));
  accepting |= (guint) g_variant_lookup (order->config, "AcceptRole", "b", NULL) << (node->number - 1);
}

/* The monitors notice the roles in either order, or not before the hold ends. */
START_TEST (a_switchover_during_a_hold_is_adopted)
{
  for (guint variant = 0; variant < 9; variant++)
    {
      team_database ();
      team->on_order = note_acceptance;
      ask ("group:db", "Hold", NULL);
      ck_assert_uint_eq (accepting, 7);
      team_by_hand (&team->nodes[1], "db-0", TRUE, CS_ROLE_REPLICA);
      team_by_hand (&team->nodes[0], "db-0", TRUE, CS_ROLE_PRIMARY);
      if (variant % 3 < 2)
        team->nodes[variant % 3].probe_ms = 4000;
      for (guint i = 0; i < 2 && variant < 6; i++)
        {
          team_poll (&team->nodes[(variant / 3 + i) % 2], "db-0");
          team_run (team, 30000);
        }
      ask ("group:db", "Release", NULL);
      team_run (team, 90000);
      ck_assert_primaries ("db-0", "n1");
      ck_assert_runs_on ("db-ip", "n1");
      ck_assert_msg (strstr (team->steps->str, "mote") == NULL, "%u: %s", variant, team->steps->str);
      ck_assert (!team_has_event (team, "resource-failed", "db-0"));
      ck_assert_uint_eq (accepting, 0);
    }
}
END_TEST

START_TEST (a_hold_does_not_protect_a_second_primary)
{
  team_database ();
  ask ("group:db", "Hold", NULL);
  team_by_hand (&team->nodes[0], "db-0", TRUE, CS_ROLE_PRIMARY);
  team_poll (&team->nodes[0], "db-0");
  team_run (team, 3000);
  g_clear_pointer (&team->violation, g_free); /* the operator has made the second primary */
  team_run (team, 3000);
  ck_assert_primaries ("db-0", "n2");
}
END_TEST

START_TEST (a_demotion_during_a_hold_is_an_outage)
{
  g_autofree char *problems = NULL;

  team_database ();
  ask ("group:db", "Hold", NULL);
  team_by_hand (&team->nodes[1], "db-0", TRUE, CS_ROLE_REPLICA);
  team_poll (&team->nodes[1], "db-0");
  team_run (team, 30000);
  problems = team_list_problems (3);
  ck_assert_contains (problems, "no-primary:db");
  ask ("group:db", "Release", NULL);
  team_run (team, 30000);
  ck_assert_primaries ("db-0", "n2");
}
END_TEST

int
main (void)
{
  const TTest *const tests[] = {
    what_a_dead_monitor_left_is_probed,           a_switchover_by_hand_is_adopted_with_its_dependents,
    a_promotion_by_hand_outlasts_the_old_primary, a_limited_clone_is_adopted_where_it_runs,
    a_promotion_waits_for_the_last_primary,       a_failover_checks_the_roles_of_a_resource_in_maintenance,
    a_switchover_during_a_hold_is_adopted,        a_hold_does_not_protect_a_second_primary,
    a_demotion_during_a_hold_is_an_outage,
  };

  return team_check_run ("engine-roles-by-hand", tests, G_N_ELEMENTS (tests));
}
