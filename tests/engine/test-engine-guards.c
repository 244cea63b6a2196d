/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-unit-guards.h"
#include "team-clones.h"
#include "team-problems.h"

/* The units that each node keeps from starting outside the cluster. */

static void
add_type (void)
{
  team_add_type (team,
                 "{'Name': <'app'>, 'Module': <'/app.so'>, 'CanPromote': <true>, 'Traits': <{'UnitProperty': 'Unit'}>, "
                 "'Properties': <[('Unit', 's', <''>, @x 0, @x 0, '', '', @u 0, '')]>}");
}

static void
begin (void)
{
  g_clear_pointer (&team, team_free);
  team = team_new (3);
  team_start_all (team);
  add_type ();
  team_make (team, "web", 1);
  team_prefer ("web", "/org/cluster/node/1", "/org/cluster/node/2");
  ck_assert_fine (team_do (team, 1, "resource:web-0", "SetPrivateProperties",
                           g_variant_new_parsed ("({'Unit': <'web.service'>},)"), NULL));
  team_run (team, 1000);
}

/* Asserts the flags that are set for the only guard of @node, or "none". */
static void
assert_guard (guint node, const char *expected)
{
  static const char *const flags[] = { "may-own", "exclusive", "free", "ran-here", "by-hand" };
  g_autoptr (GVariant) list = g_variant_ref_sink (cs_unit_guards_list (team->nodes[node - 1].engine));
  g_autoptr (GVariant) entry = g_variant_n_children (list) > 0 ? g_variant_get_child_value (list, 0) : NULL;
  g_autoptr (GString) found = g_string_new (entry == NULL ? "none" : "");
  gboolean is_set;

  for (guint i = 0; entry != NULL && i < G_N_ELEMENTS (flags); i++)
    if (g_variant_lookup (entry, flags[i], "b", &is_set) && is_set)
      g_string_append_printf (found, "%s%s", found->len > 0 ? " " : "", flags[i]);
  ck_assert_str_eq (found->str, expected);
}

START_TEST (a_unit_is_guarded_from_its_first_start)
{
  begin ();
  assert_guard (1, "none");
  ck_assert_fine (team_ask ("web", "Online"));
  team_run (team, 5000);
  assert_guard (1, "may-own exclusive ran-here");
  assert_guard (2, "may-own exclusive");
  ck_assert_fine (team_ask ("web", "Offline"));
  team_run (team, 5000);
  team_power_off (team, 2);
  team_power_on (team, 2);
  add_type ();
  team_run (team, 30000);
  assert_guard (1, "may-own exclusive ran-here");
  assert_guard (2, "may-own exclusive");
}
END_TEST

START_TEST (maintenance_and_ignored_copies_lift_the_guard)
{
  begin ();
  ck_assert_fine (team_ask ("web", "Online"));
  team_run (team, 5000);
  ck_assert_fine (team_do (team, 1, "group:web", "SetMaintenance", g_variant_new_parsed ("(true,)"), NULL));
  team_run (team, 1000);
  assert_guard (3, "may-own exclusive by-hand");
  ck_assert_fine (team_do (team, 1, "group:web", "SetMaintenance", g_variant_new_parsed ("(false,)"), NULL));
  team_set ("resource:web-0", "{'OnStrayCopy': <'ignore'>}");
  team_run (team, 1000);
  assert_guard (3, "may-own free by-hand");
}
END_TEST

START_TEST (a_primary_only_unit_ran_on_the_last_primary)
{
  team_database ();
  add_type ();
  ck_assert_fine (team_do (team, 1, "resource:db-ip", "SetPrivateProperties",
                           g_variant_new_parsed ("({'Unit': <'web.service'>},)"), NULL));
  team_run (team, 30000);
  assert_guard (1, "may-own exclusive");
  assert_guard (2, "may-own exclusive ran-here");
  ck_assert_fine (team_ask ("db", "Offline"));
  team_run (team, 30000);
  assert_guard (1, "may-own exclusive");
  assert_guard (2, "may-own exclusive ran-here");
}
END_TEST

int
main (void)
{
  const TTest *const tests[] = {
    a_unit_is_guarded_from_its_first_start,
    maintenance_and_ignored_copies_lift_the_guard,
    a_primary_only_unit_ran_on_the_last_primary,
  };

  return team_check_run ("engine-guards", tests, G_N_ELEMENTS (tests));
}
