/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-attribute-watch.h"
#include "cs-attributes.h"
#include "team-check.h"

/* Node attributes, and the placement rules that read them. */

#define REBOOT "{'lifetime': <'reboot'>, 'state': <true>}"
#define DAMPED "{'lifetime': <'reboot'>, 'state': <true>, 'delay-ms': <uint32 5000>}"
#define PRIVATE "{'lifetime': <'private'>, 'state': <true>}"
#define STATE "{'state': <true>}"

static int
try_set (const char *node, const char *name, const char *value, const char *options)
{
  return team_do (team, 1, "cluster", "SetAttribute", g_variant_new ("(sss)", node, name, value), options);
}

static void
set (const char *node, const char *name, const char *value, const char *options)
{
  ck_assert_fine (try_set (node, name, value, options));
  team_run (team, 500);
}

static void
set_all (const char *name, const char *first, const char *second, const char *third)
{
  set ("n1", name, first, REBOOT);
  set ("n2", name, second, REBOOT);
  set ("n3", name, third, REBOOT);
}

static CsModel *
model (void)
{
  return team->nodes[0].model;
}

static const char *
stored (const char *node, const char *name)
{
  return cs_attributes_lookup (model (), node, name).value;
}

static gboolean
says (int code, const char *part)
{
  g_autofree char *text = NULL;

  ck_assert_fine (code);
  text = g_variant_print (team->result, FALSE);
  return strstr (text, part) != NULL;
}

static void
begin_with_rules (const char *rules)
{
  g_autofree char *values = g_strdup_printf ("{'PlacementRules': <%s>}", rules);

  team_begin (3);
  set_all ("pingd", "1", "1", "1");
  team_online ("web", 2);
  team_set ("group:web", values);
  team_run (team, 1000);
  ck_assert_runs_on ("web-0", "n1");
}

START_TEST (a_repeated_value_writes_nothing)
{
  guint64 revision;

  team_begin (3);
  set ("n2", "a", "1", REBOOT);
  set ("n2", "b", "1", NULL);
  set ("", "c", "1", STATE);
  revision = cs_model_get_revision (model ());
  ck_assert_fine (try_set ("n2", "a", "1", DAMPED));
  ck_assert_fine (try_set ("n2", "b", "1", NULL));
  ck_assert_fine (try_set ("", "c", "1", STATE));
  ck_assert_fine (try_set ("n2", "unset", "", STATE));
  ck_assert_uint_eq (cs_model_get_revision (model ()), revision);
  ck_assert_str_eq (cs_attributes_get (team->nodes[2].model, "2", "a"), "1");
  ck_assert_ptr_null (stored ("2", "c"));
}
END_TEST

START_TEST (state_hides_a_configured_value_and_never_deletes_it)
{
  team_begin (3);
  set ("n2", "site", "east", NULL);
  set ("n2", "site", "west", REBOOT);
  ck_assert_str_eq (stored ("2", "site"), "west");
  set ("n2", "site", "", STATE);
  set ("n2", "site", "", STATE);
  ck_assert_str_eq (stored ("2", "site"), "east");
  set ("n2", "site", "secret", PRIVATE);
  ck_assert_str_eq (cs_attributes_get (model (), "2", "site"), "east");
  set ("n2", "site", "", NULL);
  ck_assert_ptr_null (stored ("2", "site"));
  ck_assert_refused (try_set ("n2", "site", "", NULL), CLUSTER_ERROR_NOT_FOUND);
}
END_TEST

START_TEST (concurrent_configuration_loses_nothing)
{
  team_begin (3);
  for (guint i = 0; i < 12; i++)
    {
      g_autofree char *name = g_strdup_printf ("a%u", i);

      team_call (team, i < 10 ? 1 : i - 8, "cluster", "SetAttribute", g_variant_new ("(sss)", "n3", name, "1"), NULL);
    }
  team_run (team, 3000);
  ck_assert_uint_eq (g_variant_n_children (cs_attributes_get_configured (model (), "3")), 12);
}
END_TEST

START_TEST (lifetimes_end_with_the_node)
{
  team_begin (3);
  team->hears_machines = TRUE;
  set ("n3", "score", "5", STATE);
  set ("n3", "link", "1", REBOOT);
  set ("n3", "position", "7", PRIVATE);
  team_kill_service (team, 3);
  team_run (team, 1000);
  team_start_service (team, 3);
  team_run (team, 5000);
  ck_assert_str_eq (stored ("3", "link"), "1");

  team_power_off (team, 3);
  team_run (team, 10000);
  ck_assert_ptr_null (stored ("3", "link"));
  ck_assert_ptr_null (stored ("3", "position"));
  set ("n3", "link", "0", REBOOT);
  team_power_on (team, 3);
  team_run (team, 10000);
  ck_assert_ptr_null (stored ("3", "link"));
  ck_assert_str_eq (stored ("3", "score"), "5");

  team_power_off (team, 3);
  team_run (team, 10000);
  ck_assert_fine (team_do (team, 1, "node:n3", "Evict", NULL, TEAM_CONFIRM));
  ck_assert_ptr_null (stored ("3", "score"));
}
END_TEST

START_TEST (a_write_can_require_the_old_value)
{
  team_begin (3);
  set ("", "c", "1", "{'state': <true>, 'expected': <''>}");
  ck_assert_int_eq (try_set ("", "c", "2", "{'state': <true>, 'expected': <''>}"), CLUSTER_ERROR_CONFLICT);
  ck_assert_int_eq (try_set ("", "c", "1", "{'state': <true>, 'expected': <'0'>}"), CLUSTER_ERROR_CONFLICT);
  set ("", "c", "2", "{'state': <true>, 'expected': <'1'>}");
  ck_assert_str_eq (stored ("", "c"), "2");
}
END_TEST

START_TEST (two_nodes_cannot_mark_each_other)
{
  team_begin (3);
  team_call (team, 2, "cluster", "SetAttribute", g_variant_new ("(sss)", "n3", "mark", "1"),
             "{'state': <true>, 'unless-node': <'n2'>}");
  team_call (team, 3, "cluster", "SetAttribute", g_variant_new ("(sss)", "n2", "mark", "1"),
             "{'state': <true>, 'unless-node': <'n3'>}");
  team_run (team, 2000);
  ck_assert_int_eq ((stored ("2", "mark") != NULL) + (stored ("3", "mark") != NULL), 1);
  ck_assert_refused (try_set ("n1", "mark", "1", "{'unless-node': <'n9'>}"), CLUSTER_ERROR_NOT_FOUND);
}
END_TEST

START_TEST (bad_input_is_refused)
{
  g_autofree char *large = g_strnfill (CS_ATTRIBUTE_VALUE_MAX + 1, 'x');
  g_autofree char *last = g_strdup_printf ("a%u", CS_ATTRIBUTES_PER_NODE_MAX - 1);

  team_begin (1);
  ck_assert_refused (try_set ("n9", "a", "1", NULL), CLUSTER_ERROR_NOT_FOUND);
  ck_assert_refused (try_set ("n1", "a/b", "1", NULL), CLUSTER_ERROR_INVALID_NAME);
  ck_assert_refused (try_set ("n1", "", "1", NULL), CLUSTER_ERROR_INVALID_NAME);
  ck_assert_refused (try_set ("n1", "a", "1\n2", NULL), CLUSTER_ERROR_INVALID_ARGUMENT);
  ck_assert_refused (try_set ("n1", "a", large, NULL), CLUSTER_ERROR_INVALID_ARGUMENT);
  ck_assert_refused (try_set ("n1", "a", "1", "{'lifetime': <'short'>}"), CLUSTER_ERROR_INVALID_ARGUMENT);
  ck_assert_refused (try_set ("", "a", "1", REBOOT), CLUSTER_ERROR_INVALID_ARGUMENT);
  ck_assert_refused (
    team_do (team, 1, "node:n1", "SetProperties", g_variant_new_parsed ("({'Attributes': <{'#': '1'}>},)"), NULL),
    CLUSTER_ERROR_INVALID_NAME);
  for (guint i = 0; i < CS_ATTRIBUTES_PER_NODE_MAX; i++)
    {
      g_autofree char *name = g_strdup_printf ("a%u", i);

      ck_assert_fine (try_set ("n1", name, "1", PRIVATE));
    }
  ck_assert_refused (try_set ("n1", "more", "1", PRIVATE), CLUSTER_ERROR_INVALID_ARGUMENT);
  ck_assert_fine (try_set ("n1", last, "2", PRIVATE));
}
END_TEST

START_TEST (a_flapping_attribute_is_recorded_again_after_a_rest)
{
  CsEngine *engine;

  team_begin (1);
  engine = team->nodes[0].engine;
  for (guint i = 0; i < CS_ATTRIBUTE_RECORDED_MAX; i++)
    set ("n1", "a", i % 2 ? "1" : "2", REBOOT);
  ck_assert (!team_has_event (team, "attribute-flapping", "n1"));
  for (guint i = 0; i < 200; i++)
    set ("n1", "a", i % 2 ? "1" : "2", REBOOT);
  ck_assert (team_has_event (team, "attribute-flapping", "n1"));
  ck_assert_int_eq (cs_attribute_watch_count (engine, "1", "a"), CS_ATTRIBUTE_PACE_FAST);
  team_run (team, 61000);
  set ("n1", "a", "3", REBOOT);
  ck_assert_int_eq (cs_attribute_watch_count (engine, "1", "a"), CS_ATTRIBUTE_PACE_NORMAL);
}
END_TEST

START_TEST (a_group_follows_a_mandatory_rule)
{
  begin_with_rules ("['require pingd > 0']");
  set ("n2", "pingd", "0", REBOOT);
  ck_assert (says (team_do (team, 1, "group:web", "Explain", NULL, NULL), "attribute “pingd” is “0”"));
  ck_assert_refused (team_do (team, 1, "group:web", "Move", g_variant_new ("(o)", "/org/cluster/node/2"), NULL),
                     CLUSTER_ERROR_NOT_POSSIBLE_OWNER);
  ck_assert (says (try_set ("n1", "pingd", "0", "{'lifetime': <'reboot'>, 'plan': <true>}"), "n3"));
  ck_assert_str_eq (stored ("1", "pingd"), "1");
  set ("n1", "pingd", "0", REBOOT);
  ck_assert_runs_on ("web-0", "n3");

  set ("n3", "pingd", "", REBOOT);
  ck_assert_runs_on ("web-0", "");
  ck_assert_int_eq (team_group (team, 1, "web")->state, CS_GROUP_BLOCKED);
  ck_assert_ptr_nonnull (strstr (team_group (team, 1, "web")->reason, "attribute “pingd” is not set"));
  ck_assert (says (team_do (team, 1, "cluster", "Validate", NULL, NULL), "No node satisfies"));
  set ("n2", "pingd", "3", REBOOT);
  ck_assert_runs_on ("web-1", "n2");
}
END_TEST

START_TEST (a_group_leaves_an_unhealthy_node)
{
  begin_with_rules ("['forbid #health-cpu = red']");
  ck_assert_refused (try_set ("n1", "#uname", "n2", REBOOT), CLUSTER_ERROR_INVALID_NAME);
  set_all ("#health-cpu", "green", "red", "green");
  set ("n1", "#health-cpu", "red", REBOOT);
  ck_assert_runs_on ("web-0", "n3");
  ck_assert (says (team_do (team, 1, "group:web", "Explain", NULL, NULL), "attribute “#health-cpu” is “red”"));
}
END_TEST

static gboolean
without_n1 (const char *part)
{
  GVariant *nodes = g_variant_new_parsed ("([objectpath '/org/cluster/node/1'],)");

  return says (team_do (team, 1, "quorum", "WhatIfDown", nodes, NULL), part);
}

START_TEST (what_if_respects_the_rules)
{
  begin_with_rules ("['require pingd > 0', 'prefer highest pingd']");
  ck_assert_fine (team_do (team, 1, "cluster", "CreateFenceDevice",
                           g_variant_new_parsed ("('switch', 'fence_apc', @a{sv} {})"), NULL));
  ck_assert_fine (team_do (team, 1, "node:n1", "SetFenceLevels", g_variant_new_parsed ("([['switch']],)"), NULL));
  ck_assert (without_n1 ("“web” fails over to “n2”"));
  set ("n3", "pingd", "2", REBOOT);
  ck_assert (without_n1 ("“web” fails over to “n3”"));
  team_prefer ("web", "/org/cluster/node/1", "/org/cluster/node/3");
  set ("n3", "pingd", "0", REBOOT);
  ck_assert (without_n1 ("“web” fails over to “n2”"));
  set ("n2", "pingd", "0", REBOOT);
  ck_assert (without_n1 ("“web” cannot fail over"));
  ck_assert (without_n1 ("require pingd > 0"));
}
END_TEST

START_TEST (a_group_on_hold_stays)
{
  begin_with_rules ("['forbid pingd = 0']");
  ck_assert_fine (team_do (team, 1, "group:web", "Hold", NULL, NULL));
  set ("n1", "pingd", "0", REBOOT);
  ck_assert_runs_on ("web-0", "n1");
  ck_assert_fine (team_do (team, 1, "group:web", "Release", NULL, NULL));
  team_run (team, 1000);
  ck_assert_str_ne (team_owner (team, "web"), "n1");
  ck_assert_runs_on ("web-0", team_owner (team, "web"));
}
END_TEST

START_TEST (damped_changes_take_effect_together)
{
  begin_with_rules ("['require defined pingd', 'prefer highest pingd']");
  team_set ("group:web", "{'AutoFailback': <true>}");
  set ("n1", "pingd", "0", DAMPED);
  ck_assert_str_eq (stored ("1", "pingd"), "0");
  team_run (team, 3000);
  set ("n2", "pingd", "0", DAMPED);
  set ("n3", "pingd", "0", DAMPED);
  ck_assert_str_eq (cs_attributes_get (model (), "1", "pingd"), "1");
  team_run (team, 1500);
  ck_assert_str_eq (cs_attributes_get (model (), "3", "pingd"), "0");
  ck_assert (!team_has_event (team, "group-moved", "web"));

  set ("n1", "pingd", "", DAMPED);
  set ("n1", "pingd", "0", DAMPED);
  team_run (team, 10000);
  ck_assert (!team_has_event (team, "group-moved", "web"));
  set ("n3", "pingd", "2", DAMPED);
  team_power_off (team, 2);
  team_run (team, 20000);
  ck_assert_runs_on ("web-0", "n3");
}
END_TEST

START_TEST (a_preference_chooses_but_does_not_move)
{
  begin_with_rules ("['prefer site = east', 'avoid #uname = n2 weight 5']");
  team_prefer ("web", "/org/cluster/node/1", "/org/cluster/node/2");
  set ("n2", "site", "east", NULL);
  set ("n3", "site", "east", NULL);
  ck_assert_runs_on ("web-0", "n1");
  ck_assert (says (team_do (team, 1, "group:web", "Explain", NULL, NULL), "moves to “n3” (placement rules)"));
  team_set ("group:web", "{'AutoFailback': <true>}");
  team_run (team, 120000);
  ck_assert_runs_on ("web-0", "n3");
}
END_TEST

START_TEST (a_group_without_a_node_waits_for_the_attribute)
{
  begin_with_rules ("['require pingd > 0']");
  set_all ("pingd", "0", "0", "1");
  ck_assert_runs_on ("web-0", "n3");
  team_power_off (team, 3);
  team_run (team, 10000);
  team_power_on (team, 3);
  team_run (team, 10000);
  ck_assert_runs_on ("web-0", "");
  set ("n2", "pingd", "1", DAMPED);
  team_run (team, 6000);
  ck_assert_runs_on ("web-0", "n2");
}
END_TEST

int
main (void)
{
  const TTest *const tests[] = {
    a_repeated_value_writes_nothing,
    state_hides_a_configured_value_and_never_deletes_it,
    concurrent_configuration_loses_nothing,
    lifetimes_end_with_the_node,
    a_write_can_require_the_old_value,
    two_nodes_cannot_mark_each_other,
    bad_input_is_refused,
    a_flapping_attribute_is_recorded_again_after_a_rest,
    a_group_follows_a_mandatory_rule,
    a_group_leaves_an_unhealthy_node,
    what_if_respects_the_rules,
    a_group_on_hold_stays,
    damped_changes_take_effect_together,
    a_preference_chooses_but_does_not_move,
    a_group_without_a_node_waits_for_the_attribute,
  };

  return team_check_run ("engine-attributes", tests, G_N_ELEMENTS (tests));
}
