/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "team-clones.h"

/* Placement rules for the instances and the primary of a clone. */

static void
set (const char *node, const char *name, const char *value)
{
  ck_assert_fine (team_do (team, 1, "cluster", "SetAttribute", g_variant_new ("(sss)", node, name, value),
                           "{'lifetime': <'reboot'>}"));
  team_run (team, 2000);
}

START_TEST (instances_follow_a_mandatory_rule)
{
  team_clones_begin (3);
  team_clone ("web", 0, 0);
  set ("n3", "disk", "none");
  team_set ("group:web", "{'PlacementRules': <['forbid disk = none']>}");
  ck_assert_done (team_finish (1, "group:web", "Online", NULL));
  ck_assert_instances ("web-0", "n1 n2");
  set ("n2", "disk", "none");
  ck_assert_instances ("web-0", "n1");
  set ("n3", "disk", "ssd");
  ck_assert_instances ("web-0", "n1 n3");
  ck_assert_int_eq (team_group (team, 1, "web")->state, CS_GROUP_ONLINE);
}
END_TEST

START_TEST (counted_instances_go_to_preferred_nodes)
{
  team_clones_begin (4);
  team_clone ("web", 1, 0);
  team_set ("group:web", "{'PlacementRules': <['prefer highest speed', 'forbid speed = 0']>}");
  set ("n3", "speed", "5");
  set ("n4", "speed", "9");
  ck_assert_done (team_finish (1, "group:web", "Online", NULL));
  team_set ("group:web", "{'InstanceCount': <@u 2>}");
  team_run (team, 2000);
  ck_assert_instances ("web-0", "n1 n4");
  set ("n1", "speed", "0");
  ck_assert_instances ("web-0", "n3 n4");
}
END_TEST

START_TEST (the_primary_leaves_an_excluded_node)
{
  g_autofree char *text = NULL;

  team_database ();
  ck_assert_primaries ("db-0", "n2");
  team_set ("group:db", "{'PrimaryRules': <['forbid defined isolated']>}");
  ck_assert_fine (team_do (team, 1, "cluster", "SetAttribute", g_variant_new ("(sss)", "n2", "isolated", "1"),
                           "{'lifetime': <'reboot'>, 'plan': <true>}"));
  text = g_variant_print (team->result, FALSE);
  ck_assert_contains (text, "n3");
  set ("n2", "isolated", "1");
  ck_assert_primaries ("db-0", "n3");
  ck_assert_instances ("db-0", "n1 n2 n3");
  ck_assert (team_do (team, 1, "group:db", "Promote", team_path (team, "n2"), NULL) != -1);
  ck_assert_contains (team_last_error (team), "forbid defined isolated");

  set ("n1", "isolated", "1");
  set ("n3", "isolated", "1");
  ck_assert_primaries ("db-0", "");
  ck_assert_instances ("db-0", "n1 n2 n3");
  ck_assert_contains (team_group (team, 1, "db")->reason, "forbid defined isolated");
  set ("n1", "isolated", "");
  ck_assert_primaries ("db-0", "n1");
}
END_TEST

START_TEST (the_primary_leaves_with_its_instance)
{
  team_database ();
  team_set ("group:db", "{'PlacementRules': <['forbid defined isolated']>}");
  set ("n2", "isolated", "1");
  ck_assert_primaries ("db-0", "n3");
  ck_assert_instances ("db-0", "n1 n3");
}
END_TEST

START_TEST (a_preference_only_breaks_a_tie_of_promotion_scores)
{
  team_database ();
  team_set ("group:db", "{'PrimaryRules': <['prefer #uname = n1 weight 1000000']>}");
  ck_assert_done (team_finish (1, "group:db", "Promote", g_variant_new ("(o)", "/")));
  ck_assert_primaries ("db-0", "n3");

  team_set ("group:db", "{'PrimaryRules': <['prefer #uname = n2 weight 1']>}");
  team_score ("n1", "db-0", "7");
  team_score ("n2", "db-0", "7");
  ck_assert_done (team_finish (1, "group:db", "Promote", g_variant_new ("(o)", "/")));
  ck_assert_primaries ("db-0", "n2");
}
END_TEST

int
main (void)
{
  const TTest *const tests[] = {
    instances_follow_a_mandatory_rule,
    counted_instances_go_to_preferred_nodes,
    the_primary_leaves_an_excluded_node,
    the_primary_leaves_with_its_instance,
    a_preference_only_breaks_a_tie_of_promotion_scores,
  };

  return team_check_run ("engine-clone-rules", tests, G_N_ELEMENTS (tests));
}
