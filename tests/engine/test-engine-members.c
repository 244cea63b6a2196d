/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "team-check.h"

/* Nodes that are emptied, added and evicted, and calls on several of them at once. */

START_TEST (a_node_is_drained_and_gets_its_groups_back)
{
  team_begin (3);
  team_online ("one", 2);
  team_online ("two", 1);
  team_online ("three", 1);
  ck_assert_fine (team_do (team, 2, "node:n1", "Pause", NULL, "{'drain': <true>}"));
  ck_assert_str_eq (team_job (team)->kind, "drain");
  team_run (team, 3000);
  ck_assert_int_eq (team_job (team)->state, CS_JOB_DONE);
  ck_assert_str_ne (team_runs_on (team, "one-1"), "n1");
  ck_assert_str_ne (team_runs_on (team, "one-1"), "");
  ck_assert_str_ne (team_runs_on (team, "two-0"), team_runs_on (team, "three-0")[1] == '2' ? "" : "n1");
  ck_assert_str_eq (cs_node_get_state (cs_model_get_node (team->nodes[2].model, "1")), "paused");
  ck_assert_fine (team_do (team, 2, "node:n1", "Resume", NULL, "{'failback': <'immediately'>}"));
  team_run (team, 3000);
  ck_assert_runs_on ("one-1", "n1");
  ck_assert_runs_on ("two-0", "n1");
  ck_assert_runs_on ("three-0", "n1");
}
END_TEST

START_TEST (a_drain_says_what_cannot_go)
{
  team_begin (2);
  team_online ("one", 1);
  team_online ("two", 1);
  ck_assert_fine (team_do (team, 1, "resource:one-0", "RemovePossibleOwner", team_path (team, "n2"), NULL));
  team_run (team, 50);
  ck_assert_fine (team_do (team, 1, "node:n1", "Pause", NULL, "{'drain': <true>}"));
  team_run (team, 3000);
  ck_assert_int_eq (team_job (team)->state, CS_JOB_FAILED);
  ck_assert_runs_on ("one-0", "n1");
  ck_assert_runs_on ("two-0", "n2");
  ck_assert_refused (team_do (team, 2, "node:n1", "Pause", NULL, "{'drain': <true>}"), CLUSTER_ERROR_NOT_POSSIBLE_OWNER);
}
END_TEST

START_TEST (without_failback_they_stay_where_they_are)
{
  team_begin (2);
  team_online ("web", 1);
  team_prefer ("web", "/org/cluster/node/1", NULL);
  team_set ("group:web", "{'AutoFailback': <true>}");
  ck_assert_fine (team_do (team, 1, "node:n1", "Pause", NULL, "{'drain': <true>}"));
  team_run (team, 2000);
  ck_assert_runs_on ("web-0", "n2");
  ck_assert_fine (team_do (team, 1, "node:n1", "Resume", NULL, "{'failback': <'none'>}"));
  team_run (team, 3000);
  ck_assert_runs_on ("web-0", "n2");
  team_kill_service (team, 1);
  team_start_service (team, 1);
  team_run (team, 3000);
  ck_assert_runs_on ("web-0", "n2");
  ck_assert_fine (team_do (team, 1, "node:n1", "Resume", NULL, NULL));
  team_run (team, 3000);
  ck_assert_runs_on ("web-0", "n1");
}
END_TEST

START_TEST (a_node_can_be_evicted_as_soon_as_its_stop_has_ended)
{
  team_begin (3);
  team_online ("web", 1);
  ck_assert_fine (team_do (team, 3, "group:web", "Offline", NULL, NULL));
  team_run (team, 2000);
  ck_assert_fine (team_do (team, 3, "node:n1", "Stop", NULL, NULL));
  ck_assert_ptr_nonnull (team_job (team));
  for (guint ms = 0; ms < 2000 && team_job (team)->state != CS_JOB_DONE; ms++)
    team_run (team, 1);
  ck_assert_int_eq (team_job (team)->state, CS_JOB_DONE);
  ck_assert_fine (team_do (team, 3, "node:n1", "Evict", NULL, TEAM_CONFIRM));
}
END_TEST

START_TEST (a_stopped_node_is_empty_until_it_is_started)
{
  team_begin (3);
  team_online ("web", 1);
  ck_assert_fine (team_do (team, 3, "node:n1", "Stop", NULL, NULL));
  team_run (team, 2000);
  ck_assert_int_eq (team_job (team)->state, CS_JOB_DONE);
  ck_assert_str_ne (team_runs_on (team, "web-0"), "n1");
  ck_assert_str_ne (team_runs_on (team, "web-0"), "");
  ck_assert_refused (team_do (team, 2, "group:web", "Move", team_path (team, "n1"), NULL), CLUSTER_ERROR_NOT_POSSIBLE_OWNER);
  ck_assert_fine (team_do (team, 2, "node:n1", "Start", NULL, NULL));
  team_run (team, 100);
  ck_assert_fine (team_do (team, 2, "group:web", "Move", team_path (team, "n1"), NULL));
  team_run (team, 2000);
  ck_assert_runs_on ("web-0", "n1");
}
END_TEST

/* What its owner said before it was asked is no answer. */
START_TEST (what_failed_for_good_comes_online_when_another_node_asks)
{
  team_begin (2);
  team_online ("web", 1);
  team_set ("resource:web-0", "{'RestartAction': <'none'>}");
  ck_assert_runs_on ("web-0", "n1");
  ck_assert_fine (team_do (team, 1, "resource:web-0", "Fail", NULL, NULL));
  team_run (team, 2000);
  ck_assert_str_eq (team_runs_on (team, "web-0"), "");
  ck_assert_fine (team_do (team, 2, "resource:web-0", "Online", NULL, NULL));
  team_run (team, 2000);
  ck_assert_runs_on ("web-0", "n1");
  ck_assert_int_eq (team_job (team)->state, CS_JOB_DONE);
}
END_TEST

START_TEST (groups_that_share_a_word_are_kept_apart)
{
  team_begin (3);
  team_online ("one", 1);
  team_online ("two", 1);
  ck_assert_fine (team_do (team, 1, "group:two", "Move", team_path (team, "n2"), NULL));
  team_run (team, 1000);
  team_set ("group:one", "{'AntiAffinity': <['db']>}");
  team_set ("group:two", "{'AntiAffinity': <['db']>}");
  ck_assert_fine (team_do (team, 1, "group:one", "Move", team_path (team, ""), NULL));
  team_run (team, 1000);
  ck_assert_runs_on ("one-0", "n3");
}
END_TEST

START_TEST (names_are_given_once)
{
  TeamCall *one, *other;

  team_begin (3);
  one = team_call (team, 1, "cluster", "CreateGroup", g_variant_new_parsed ("('web', @a{sv} {})"), NULL);
  other = team_call (team, 2, "cluster", "CreateGroup", g_variant_new_parsed ("('web', @a{sv} {})"), NULL);
  team_run (team, 100);
  ck_assert_int_eq ((one->error == NULL) + (other->error == NULL), 1);
  ck_assert (g_error_matches (one->error != NULL ? one->error : other->error, CLUSTER_ERROR, CLUSTER_ERROR_EXISTS));
  ck_assert_fine (team_do (team, 2, "group:web", "Rename", g_variant_new ("(s)", "site"), NULL));
  team_run (team, 100);
  ck_assert_fine (team_do (team, 3, "cluster", "CreateGroup", g_variant_new_parsed ("('web', @a{sv} {})"), NULL));
  team_run (team, 100);
  ck_assert_fine (team_do (team, 3, "group:web", "Delete", NULL, NULL));
  team_run (team, 100);
  ck_assert_fine (team_do (team, 1, "cluster", "CreateGroup", g_variant_new_parsed ("('web', @a{sv} {})"), NULL));
}
END_TEST

START_TEST (two_nodes_do_not_close_a_circle_together)
{
  TeamCall *one, *other;

  team_begin (3);
  team_make (team, "web", 1);
  ck_assert_fine (team_do (team, 1, "group:web", "CreateResource", g_variant_new_parsed ("('app', 'app', @a{sv} {}, @a{sv} {})"), NULL));
  team_run (team, 100);
  one = team_call (team, 1, "resource:web-0", "SetDependencyExpression", g_variant_new ("(s)", "app"), NULL);
  other = team_call (team, 2, "resource:app", "SetDependencyExpression", g_variant_new ("(s)", "web-0"), NULL);
  team_run (team, 100);
  ck_assert_uint_eq (one->answers, 1);
  ck_assert_uint_eq (other->answers, 1);
  ck_assert_int_eq ((one->error == NULL) + (other->error == NULL), 1);
  ck_assert (g_error_matches (one->error != NULL ? one->error : other->error, CLUSTER_ERROR, CLUSTER_ERROR_DEPENDENCY_CYCLE));
}
END_TEST

START_TEST (nodes_are_added_and_evicted)
{
  g_autoptr(GVariant) result = NULL;
  const char *object = "";

  team_begin (3);
  team_online ("web", 1);
  team_prefer ("web", "/org/cluster/node/3", "/org/cluster/node/1");
  ck_assert_refused (team_do (team, 1, "node:n1", "Evict", NULL, TEAM_CONFIRM), CLUSTER_ERROR_NOT_EMPTY);
  ck_assert_refused (team_do (team, 1, "node:n3", "Evict", NULL, NULL), CLUSTER_ERROR_CONFIRMATION_NEEDED);
  team_power_off (team, 2);
  team_run (team, 500);
  ck_assert_refused (team_do (team, 1, "node:n3", "Evict", NULL, TEAM_CONFIRM), CLUSTER_ERROR_WOULD_LOSE_QUORUM);
  ck_assert_fine (team_do (team, 1, "node:n2", "Evict", NULL, TEAM_CONFIRM));
  ck_assert_ptr_null (cs_model_get_node (team->nodes[0].model, "2"));
  ck_assert_fine (team_do (team, 1, "cluster", "AddNode", g_variant_new_parsed ("('n9', {'Addresses': <['10.0.0.9']>})"), NULL));
  g_variant_get_child (team->result, 1, "@a{sv}", &result);
  g_variant_lookup (result, "object", "&o", &object);
  ck_assert_str_eq (object, "/org/cluster/node/4");
  ck_assert_str_eq (cs_node_get_state (cs_model_get_node (team->nodes[0].model, "4")), "down");
  ck_assert_refused (team_do (team, 1, "cluster", "AddNode", g_variant_new_parsed ("('n9', {'Addresses': <['10.0.0.9']>})"), NULL), CLUSTER_ERROR_EXISTS);
  ck_assert_fine (team_do (team, 1, "node:n9", "Evict", NULL, TEAM_CONFIRM));
  ck_assert_fine (team_do (team, 1, "cluster", "AddNode", g_variant_new_parsed ("('n9', {'Addresses': <['10.0.0.9']>})"), NULL));
  ck_assert_ptr_nonnull (cs_model_get_node (team->nodes[0].model, "5"));
}
END_TEST

static gpointer
find_first (CsObjectKind kind)
{
  g_autoptr(GPtrArray) objects = cs_model_list (team->nodes[0].model, kind);

  return objects->pdata[0];
}

/* n3 has a plug, a fence level and a description; "web" prefers it and can run only there and on n1. */
static void
begin_with_references (void)
{
  CsGroup *group;
  g_autofree char *resource = NULL;

  team_begin (3);
  team_online ("web", 1);
  team_prefer ("web", "/org/cluster/node/3", "/org/cluster/node/1");
  group = find_first (CS_OBJECT_GROUP);
  resource = g_strconcat ("resource:", cs_resource_get_name (group->resources->pdata[0]), NULL);
  ck_assert_fine (team_do (team, 1, resource, "RemovePossibleOwner", g_variant_new ("(o)", "/org/cluster/node/2"), NULL));
  ck_assert_fine (team_do (team, 1, "cluster", "CreateFenceDevice", g_variant_new_parsed ("('switch', 'fence_apc', {'Plugs': <{'n1': '1', 'n3': '3'}>})"), NULL));
  ck_assert_fine (team_do (team, 1, "node:n3", "SetFenceLevels", g_variant_new_parsed ("([['switch']],)"), NULL));
  team_set ("node:n3", "{'Description': <'rack 4'>, 'Attributes': <{'site': 'east'}>}");
  team_power_off (team, 3);
  team_run (team, 500);
}

static void
assert_value (const CsProperties *properties,
              guint               property,
              const char         *expected)
{
  g_autofree char *text = g_variant_print (cs_properties_get (properties, property), FALSE);

  ck_assert_str_eq (text, expected);
}

static gboolean
plan_warns (const char *node,
            const char *words)
{
  g_autofree char *text = NULL;

  ck_assert_fine (team_do (team, 1, node, "Evict", NULL, "{'plan': <true>}"));
  text = g_variant_print (team->result, FALSE);
  return strstr (text, words) != NULL;
}

START_TEST (evict_warns_and_leaves_no_reference)
{
  begin_with_references ();
  ck_assert (plan_warns ("node:n3", "only “n1” can still run group “web”"));
  ck_assert_fine (team_do (team, 1, "node:n3", "Evict", NULL, TEAM_CONFIRM));
  assert_value (&((CsGroup *) find_first (CS_OBJECT_GROUP))->properties, CS_GROUP_PREFERRED_OWNERS, "['1']");
  assert_value (&((CsResource *) find_first (CS_OBJECT_RESOURCE))->properties, CS_RESOURCE_POSSIBLE_OWNERS, "['1']");
  assert_value (&((CsFenceDevice *) find_first (CS_OBJECT_FENCE_DEVICE))->properties, CS_FENCE_DEVICE_PLUGS, "{'n1': '1'}");
  ck_assert (!plan_warns ("node:n2", "web"));
}
END_TEST

START_TEST (a_replaced_node_keeps_its_settings)
{
  GVariant *address = g_variant_ref_sink (g_variant_new_parsed ("({'Addresses': <['10.0.0.9']>},)"));
  g_autofree char *id = NULL;
  CsNode *node;

  begin_with_references ();
  ck_assert_refused (team_do (team, 2, "node:n1", "Replace", address, TEAM_CONFIRM), CLUSTER_ERROR_NOT_EMPTY);
  ck_assert_refused (team_do (team, 1, "node:n3", "Replace", address, NULL), CLUSTER_ERROR_CONFIRMATION_NEEDED);
  ck_assert_fine (team_do (team, 1, "node:n3", "Replace", address, TEAM_CONFIRM));
  g_variant_unref (address);
  ck_assert_ptr_null (cs_model_get_node (team->nodes[0].model, "3"));
  id = cs_model_find (team->nodes[0].model, CS_OBJECT_NODE, "n3");
  ck_assert_str_eq (id, "4");
  node = cs_model_get_node (team->nodes[0].model, id);
  assert_value (&node->properties, CS_NODE_ADDRESSES, "['10.0.0.9']");
  assert_value (&node->properties, CS_NODE_DESCRIPTION, "'rack 4'");
  assert_value (&node->properties, CS_NODE_ATTRIBUTES, "{'site': 'east'}");
  assert_value (&node->properties, CS_NODE_INCARNATION, "0");
  ck_assert_uint_eq (g_variant_n_children (cs_properties_get (&node->properties, CS_NODE_FENCE_LEVELS)), 1);
  assert_value (&((CsGroup *) find_first (CS_OBJECT_GROUP))->properties, CS_GROUP_PREFERRED_OWNERS, "['4', '1']");
  assert_value (&((CsResource *) find_first (CS_OBJECT_RESOURCE))->properties, CS_RESOURCE_POSSIBLE_OWNERS, "['1', '4']");
  assert_value (&((CsFenceDevice *) find_first (CS_OBJECT_FENCE_DEVICE))->properties, CS_FENCE_DEVICE_PLUGS, "{'n1': '1', 'n3': '3'}");
  ck_assert_fine (team_do (team, 1, "node:n3", "Replace", g_variant_new_parsed ("(@a{sv} {},)"), TEAM_CONFIRM));
  assert_value (&cs_model_get_node (team->nodes[0].model, "5")->properties, CS_NODE_ADDRESSES, "['10.0.0.9']");
}
END_TEST

START_TEST (an_offline_group_waits_for_the_successor)
{
  CsGroup *group;

  begin_with_references ();
  ck_assert_fine (team_do (team, 1, "node:n3", "Evict", NULL, TEAM_CONFIRM));
  ck_assert_fine (team_do (team, 1, "group:web", "Offline", NULL, NULL));
  team_run (team, 2000);
  ck_assert_fine (team_do (team, 2, "node:n1", "Replace", g_variant_new_parsed ("({'Addresses': <['10.0.0.9']>},)"), TEAM_CONFIRM));
  group = cs_model_get_group (team->nodes[1].model, ((CsGroup *) find_first (CS_OBJECT_GROUP))->id);
  assert_value (&group->properties, CS_GROUP_OWNER, "''");
  assert_value (&((CsResource *) group->resources->pdata[0])->properties, CS_RESOURCE_POSSIBLE_OWNERS, "['4']");
}
END_TEST

/* Whether Validate on n1 names that node, when the clock of n2 is an hour ahead. */
static gboolean
is_clock_named (const char *node)
{
  g_autofree char *part = g_strdup_printf ("The clock of node “%s” differs from the other nodes by 1h,", node), *text = NULL;

  team->nodes[1].ahead_us = G_TIME_SPAN_HOUR;
  team_run (team, 1000);
  ck_assert_fine (team_do (team, 1, "cluster", "Validate", NULL, NULL));
  text = g_variant_print (team->result, FALSE);
  return strstr (text, part) != NULL;
}

START_TEST (of_two_clocks_that_differ_both_are_named)
{
  team_begin (3);
  ck_assert (!is_clock_named ("n1") && is_clock_named ("n2"));
  team_power_off (team, 3);
  ck_assert (is_clock_named ("n1") && is_clock_named ("n2"));
}
END_TEST

START_TEST (what_has_not_left_yet_stays_when_all_is_to_come_back)
{
  team_begin (2);
  team_online ("web", 1);
  team->offline_ms = 3000;
  ck_assert_fine (team_do (team, 1, "node:n1", "Pause", NULL, "{'drain': <true>}"));
  team_run (team, 1000);
  ck_assert_fine (team_do (team, 1, "node:n1", "Resume", NULL, "{'failback': <'immediately'>}"));
  team_run (team, 10000);
  ck_assert_runs_on ("web-0", "n1");
}
END_TEST

int
main (void)
{
  const TTest *const tests[] = {
    a_node_is_drained_and_gets_its_groups_back, a_drain_says_what_cannot_go, without_failback_they_stay_where_they_are, a_stopped_node_is_empty_until_it_is_started,
    what_failed_for_good_comes_online_when_another_node_asks,
    groups_that_share_a_word_are_kept_apart, names_are_given_once, two_nodes_do_not_close_a_circle_together, nodes_are_added_and_evicted,
    evict_warns_and_leaves_no_reference, a_replaced_node_keeps_its_settings, an_offline_group_waits_for_the_successor,
    of_two_clocks_that_differ_both_are_named, a_node_can_be_evicted_as_soon_as_its_stop_has_ended,
    what_has_not_left_yet_stays_when_all_is_to_come_back,
  };

  return team_check_run ("engine-members", tests, G_N_ELEMENTS (tests));
}
