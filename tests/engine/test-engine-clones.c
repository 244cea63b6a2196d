/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cluster-error.h"
#include "cs-clone.h"
#include "team-clones.h"

/* Instances of clones, their settings, and what the cluster says about them. */

START_TEST (every_node_runs_an_instance)
{
  g_autoptr (GPtrArray) groups = NULL;

  team_clones_begin (3);
  team_clone ("web", 0, 0);
  ck_assert_done (team_finish (2, "group:web", "Online", NULL));
  ck_assert_instances ("web-0", "n1 n2 n3");
  groups = cs_model_list (team->nodes[0].model, CS_OBJECT_GROUP);
  ck_assert_uint_eq (groups->len, 1);
  ck_assert_refused (team_do (team, 1, "group:web", "Move", team_path (team, "n2"), NULL), CLUSTER_ERROR_INVALID_STATE);
  ck_assert_refused (team_do (team, 1, "group:web", "Delete", NULL, "{'destroy': <true>}"),
                     CLUSTER_ERROR_INVALID_STATE);
  ck_assert_done (team_finish (2, "group:web", "Offline", NULL));
  ck_assert_fine (team_do (team, 2, "group:web", "Delete", NULL, "{'destroy': <true>}"));
  ck_assert_uint_eq (cs_model_get_clones (team->nodes[1].model)->len, 0);
}
END_TEST

START_TEST (a_counted_instance_finds_another_node)
{
  team_clones_begin (4);
  team_clone ("web", 2, 0);
  ck_assert_done (team_finish (1, "group:web", "Online", NULL));
  ck_assert_instances ("web-0", "n1 n2");
  team_break (2, "web-0");
  team_fail (team, 2, "web-0");
  team_run (team, 8000);
  ck_assert_instances ("web-0", "n1 n3");
  g_hash_table_remove_all (team->nodes[1].broken);
  team_power_off (team, 3);
  team_run (team, 5000);
  ck_assert_instances ("web-0", "n1");
  ck_assert_fine (team_do (team, 1, "node:n3", "ConfirmDown", NULL, TEAM_CONFIRM));
  team_run (team, 1000);
  ck_assert_instances ("web-0", "n1 n4"); /* the last start on n2 failed */
  team_set ("group:web", "{'InstanceCount': <@u 4>}");
  team_run (team, 1000);
  ck_assert_instances ("web-0", "n1 n2 n4");
  ck_assert_contains (team_group (team, 1, "web")->reason, "3 of 4");
  team_prefer ("web", "/org/cluster/node/4", NULL);
  team_set ("group:web", "{'InstanceCount': <@u 1>}");
  team_run (team, 1000);
  ck_assert_instances ("web-0", "n4");
}
END_TEST

START_TEST (possible_owners_decide_where_instances_run)
{
  team_database ();
  ck_assert_fine (team_do (team, 1, "resource:db-0", "RemovePossibleOwner", team_path (team, "n2"), NULL));
  team_run (team, 1500);
  ck_assert_instances ("db-0", "n1 n3");
  ck_assert_primaries ("db-0", "n3");
  ck_assert_fine (team_do (team, 1, "resource:db-0", "AddPossibleOwner", team_path (team, "n2"), NULL));
  team_run (team, 1500);
  ck_assert_instances ("db-0", "n1 n2 n3");
}
END_TEST

START_TEST (an_evicted_node_leaves_nothing_behind)
{
  g_autofree char *key = NULL;

  team_database ();
  key = g_strconcat ("/groups/", cs_clone_get_instance (team_group (team, 1, "db"), "3")->id, "/Owner", NULL);
  ck_assert_refused (team_do (team, 1, "node:n3", "Evict", NULL, TEAM_CONFIRM), CLUSTER_ERROR_NOT_EMPTY);
  team_power_off (team, 3);
  team_run (team, 1000);
  ck_assert_fine (team_do (team, 1, "node:n3", "ConfirmDown", NULL, TEAM_CONFIRM));
  team_run (team, 1000);
  ck_assert_fine (team_do (team, 1, "node:n3", "Evict", NULL, TEAM_CONFIRM));
  team_run (team, 1000);
  ck_assert_uint_eq (team_group (team, 1, "db")->instances->len, 2);
  ck_assert_ptr_null (cs_tree_lookup (cs_model_get_tree (team->nodes[0].model), key, NULL));
  ck_assert_int_eq (team_group (team, 1, "db")->state, CS_GROUP_ONLINE);
}
END_TEST

START_TEST (a_resource_joins_a_running_clone_without_a_demotion)
{
  team_database ();
  ck_assert_fine (team_do (team, 1, "group:db", "CreateResource",
                           g_variant_new_parsed ("('exporter', 'app', {'Promotable': <false>}, @a{sv} {})"), NULL));
  ck_assert_done (team_finish (1, "resource:exporter", "Online", NULL));
  ck_assert_instances ("exporter", "n1 n2 n3");
  team_fail (team, 2, "exporter");
  team_run (team, 1000);
  ck_assert_done (team_finish (1, "resource:exporter", "Offline", NULL));
  ck_assert_fine (team_do (team, 1, "resource:exporter", "Delete", NULL, NULL));
  team_run (team, 1000);
  ck_assert_ptr_null (strstr (team->steps->str, "demote"));
  ck_assert_runs_on ("db-ip", "n2");
}
END_TEST

START_TEST (settings_that_contradict_each_other_are_refused)
{
  static const struct
  {
    const char *object, *values;
    int code;
  } refused[] = {
    { "group:plain", "({'PrimaryCount': <@u 1>},)", CLUSTER_ERROR_INVALID_ARGUMENT },
    { "resource:plain-0", "({'PrimaryOnly': <true>},)", CLUSTER_ERROR_INVALID_ARGUMENT },
    { "group:plain", "({'Clone': <true>},)", CLUSTER_ERROR_INVALID_STATE },
    { "group:db", "({'InstanceCount': <@u 2>, 'PrimaryCount': <@u 3>},)", CLUSTER_ERROR_INVALID_ARGUMENT },
    { "group:db", "({'PrimaryCount': <@u 0>},)", CLUSTER_ERROR_INVALID_STATE },
    { "resource:db-ip", "({'PrimaryOnly': <false>},)", CLUSTER_ERROR_INVALID_STATE },
  };

  team_database ();
  team_online ("plain", 1);
  for (guint i = 0; i < G_N_ELEMENTS (refused); i++)
    ck_assert_refused (
      team_do (team, 1, refused[i].object, "SetProperties", g_variant_new_parsed (refused[i].values), NULL),
      refused[i].code);
  ck_assert_refused (
    team_do (team, 1, "resource:db-0", "SetDependencyExpression", g_variant_new ("(s)", "db-ip"), NULL),
    CLUSTER_ERROR_INVALID_ARGUMENT);
  ck_assert_fine (team_do (team, 1, "resource:db-0", "AddCheckpoint", g_variant_new ("(s)", "/srv/state"), NULL));
  ck_assert_refused (team_do (team, 1, "group:plain", "Promote", team_path (team, "n2"), NULL),
                     CLUSTER_ERROR_INVALID_STATE);
}
END_TEST

START_TEST (names_stay_while_scores_are_written_under_them)
{
  team_database ();
  ck_assert_refused (team_do (team, 1, "resource:db-0", "Rename", g_variant_new ("(s)", "server"), NULL),
                     CLUSTER_ERROR_INVALID_STATE);
  ck_assert_refused (team_do (team, 1, "node:n3", "Rename", g_variant_new ("(s)", "third"), NULL),
                     CLUSTER_ERROR_INVALID_STATE);
  ck_assert_fine (team_do (team, 1, "resource:db-ip", "Rename", g_variant_new ("(s)", "address"), NULL));

  ck_assert_fine (team_do (team, 1, "node:n3", "Pause", NULL, "{'drain': <true>}"));
  team_run (team, 3000);
  ck_assert_fine (team_do (team, 1, "node:n3", "Rename", g_variant_new ("(s)", "third"), NULL));
  ck_assert_done (team_finish (1, "group:db", "Offline", NULL));
  team_run (team, 1000);
  ck_assert_fine (team_do (team, 1, "resource:db-0", "Rename", g_variant_new ("(s)", "server"), NULL));
}
END_TEST

START_TEST (an_offline_group_becomes_a_clone_and_back)
{
  team_clones_begin (3);
  team_make (team, "web", 2);
  team_set ("group:web", "{'Clone': <true>}");
  ck_assert_done (team_finish (1, "group:web", "Online", NULL));
  ck_assert_instances ("web-1", "n1 n2 n3");
  ck_assert_done (team_finish (1, "group:web", "Offline", NULL));
  team_set ("group:web", "{'Clone': <false>}");
  ck_assert_done (team_finish (1, "group:web", "Online", NULL));
  ck_assert_instances ("web-1", "");
  ck_assert_runs_on ("web-1", "n1");
}
END_TEST

int
main (void)
{
  const TTest *tests[] = {
    every_node_runs_an_instance,
    a_counted_instance_finds_another_node,
    possible_owners_decide_where_instances_run,
    an_evicted_node_leaves_nothing_behind,
    a_resource_joins_a_running_clone_without_a_demotion,
    settings_that_contradict_each_other_are_refused,
    names_stay_while_scores_are_written_under_them,
    an_offline_group_becomes_a_clone_and_back,
  };

  return team_check_run ("clones", tests, G_N_ELEMENTS (tests));
}
