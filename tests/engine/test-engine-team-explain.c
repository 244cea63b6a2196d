/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-run.h"
#include "team-check.h"
#include "team-problems.h"

/* What several nodes say of why a group is where it is, who would get it, and what a change would do. */

static const char *
explain (guint       number,
         const char *object)
{
  g_autoptr(GVariant) explanation = NULL;
  const char *text = "";

  ck_assert_fine (team_do (team, number, object, "Explain", NULL, NULL));
  explanation = g_variant_get_child_value (team->result, 0);
  g_variant_lookup (explanation, "text", "&s", &text);
  return text;
}

#define ck_assert_says(number, object, words) ck_assert_msg (strstr (explain (number, object), words) != NULL, "%s", explain (number, object))

/* The steps of a plan, one word for each: -resource@node, +resource@node. */
static char *
steps_of_plan (void)
{
  g_autoptr(GVariant) answer = g_variant_get_child_value (team->result, 1);
  g_autoptr(GVariant) plan = g_variant_lookup_value (answer, "plan", G_VARIANT_TYPE_VARDICT);
  g_autoptr(GVariant) steps = g_variant_lookup_value (plan, "steps", NULL);
  GString *text = g_string_new (NULL);

  for (gsize i = 0; i < g_variant_n_children (steps); i++)
    {
      const char *action, *name, *node;

      g_variant_get_child (steps, i, "(&s&o&s&su)", &action, NULL, &name, &node, NULL);
      if (!g_str_equal (action, "configure"))
        g_string_append_printf (text, "%s%s%s@%s", text->len > 0 ? " " : "", g_str_equal (action, "online") ? "+" : "-", name, node);
    }
  return g_string_free (text, FALSE);
}

static char *
warnings_of_plan (void)
{
  g_autoptr(GVariant) answer = g_variant_get_child_value (team->result, 1);
  g_autoptr(GVariant) plan = g_variant_lookup_value (answer, "plan", G_VARIANT_TYPE_VARDICT);
  g_autofree const char **warnings = NULL;

  g_variant_lookup (plan, "warnings", "^a&s", &warnings);
  return g_strjoinv ("; ", (char **) warnings);
}

START_TEST (who_would_get_it_and_why_not_the_others)
{
  team_begin (4);
  team_add_fencing ();
  team_online ("web", 1);
  ck_assert_fine (team_do (team, 1, "node:n2", "Pause", NULL, NULL));
  ck_assert_fine (team_do (team, 1, "resource:web-0", "RemovePossibleOwner", team_path (team, "n3"), NULL));
  team_run (team, 100);
  for (guint number = 1; number <= 4; number++)
    {
      ck_assert_says (number, "group:web", "Group “web” is online on node “n1”");
      ck_assert_says (number, "group:web", "If “n1” fails, “web” moves to “n4” (fewest groups).");
      ck_assert_says (number, "group:web", "Node “n2” cannot take “web”: it is paused");
      ck_assert_says (number, "group:web", "Node “n3” cannot take “web”: it is not a possible owner of “web-0”");
    }
}
END_TEST

START_TEST (why_it_moved)
{
  team_begin (3);
  team_online ("web", 1);
  g_hash_table_add (team->nodes[0].refused, g_strdup ("web-0"));
  team_fail (team, 1, "web-0");
  team_run (team, 5000);
  for (guint number = 1; number <= 3; number++)
    {
      g_autoptr(GVariant) explanation = NULL, inputs = NULL;
      const char *rule = "", *resource = "";

      ck_assert_says (number, "group:web", "Group “web” is online on node “n2”");
      ck_assert_says (number, "group:web", "has failed over 1 time in the last 6h.");
      explanation = g_variant_get_child_value (team->result, 0);
      g_variant_lookup (explanation, "rule", "&s", &rule);
      inputs = g_variant_lookup_value (explanation, "inputs", G_VARIANT_TYPE_VARDICT);
      g_variant_lookup (inputs, "resource", "&s", &resource);
      ck_assert_str_eq (rule, "NextNode");
      ck_assert_str_eq (resource, "web-0");
    }
}
END_TEST

START_TEST (why_it_waits)
{
  team_begin (3);
  team_online ("web", 1);
  ck_assert_fine (team_do (team, 1, "group:web", "Move", team_path (team, "n2"), NULL));
  team_run (team, 1000);
  team_power_off (team, 2);
  team_run (team, 1000);
  ck_assert_says (3, "group:web", "is waiting for fencing of node “n2”");
  ck_assert_says (3, "resource:web-0", "The state of “web-0” is unknown");
  ck_assert_says (3, "node:n2", "unclean");
  ck_assert_fine (team_do (team, 1, "node:n1", "Pause", NULL, NULL));
  ck_assert_fine (team_do (team, 1, "node:n3", "Pause", NULL, NULL));
  ck_assert_fine (team_do (team, 1, "node:n2", "ConfirmDown", NULL, TEAM_CONFIRM));
  team_run (team, 1000);
  ck_assert_str_eq (team_owner (team, "web"), "");
  ck_assert_int_eq (team_group (team, 3, "web")->state, CS_GROUP_BLOCKED);
  ck_assert_says (3, "group:web", "no node can run the group");
  ck_assert_says (3, "group:web", "Node “n1” cannot take “web”: it is paused");
  ck_assert_says (3, "node:n2", "is confirmed down (operator)");
  ck_assert_fine (team_do (team, 1, "node:n3", "Resume", NULL, NULL));
  team_run (team, 1000);
  ck_assert_runs_on ("web-0", "n3");
}
END_TEST

START_TEST (a_move_is_planned)
{
  g_autofree char *steps = NULL;

  team_begin (3);
  team_online ("web", 2);
  ck_assert_fine (team_do (team, 2, "group:web", "Move", team_path (team, "n3"), "{'plan': <true>}"));
  steps = steps_of_plan ();
  ck_assert_str_eq (steps, "-web-1@n1 -web-0@n1 +web-0@n3 +web-1@n3");
  team_run (team, 1000);
  ck_assert_owner ("web", "n1");
}
END_TEST

START_TEST (a_drain_is_planned)
{
  g_autofree char *steps = NULL, *warnings = NULL;

  team_begin (2);
  team_online ("one", 1);
  team_online ("two", 1);
  ck_assert_fine (team_do (team, 1, "resource:one-0", "RemovePossibleOwner", team_path (team, "n2"), NULL));
  team_run (team, 100);
  ck_assert_fine (team_do (team, 2, "node:n1", "Pause", NULL, "{'drain': <true>, 'plan': <true>}"));
  steps = steps_of_plan ();
  warnings = warnings_of_plan ();
  ck_assert_str_eq (steps, "-two-0@n1 +two-0@n2");
  ck_assert_ptr_nonnull (strstr (warnings, "“one” cannot move"));
  team_run (team, 1000);
  ck_assert_str_eq (cs_node_get_state (cs_model_get_node (team->nodes[0].model, "1")), "up");
}
END_TEST

/* What node 1 finds that would hurt, as text. */
static const char *
validate (void)
{
  static char text[8192];
  g_autoptr(GVariant) findings = NULL;
  g_autofree char *printed = NULL;

  ck_assert_fine (team_do (team, 1, "cluster", "Validate", NULL, NULL));
  findings = g_variant_get_child_value (team->result, 0);
  printed = g_variant_print (findings, FALSE);
  g_strlcpy (text, printed, sizeof text);
  return text;
}

#define ck_assert_finds(words) ck_assert_msg (strstr (validate (), words) != NULL, "%s", validate ())
#define ck_assert_finds_no(words) ck_assert_msg (strstr (validate (), words) == NULL, "%s", validate ())

START_TEST (who_cannot_be_cut_off_is_told)
{
  team_begin (2);
  ck_assert_says (1, "node:n2", "Node “n2” is up");
  ck_assert_finds ("Fencing is not configured");
}
END_TEST

START_TEST (what_nodes_lack_together_is_found)
{
  team_begin (2);
  ck_assert_finds ("next node failure can cause loss of quorum");
  ck_assert_finds_no ("different versions");
  g_free (cs_model_get_node (team->nodes[0].model, "2")->version);
  cs_model_get_node (team->nodes[0].model, "2")->version = g_strdup ("9.1");
  ck_assert_finds ("n2 9.1");
  ck_assert_fine (team_do (team, 1, "cluster", "CreateFenceDevice", g_variant_new_parsed ("('switch', 'fence_apc', @a{sv} {})"), NULL));
  team->fence = FENCE_FAILS;
  ck_assert_refused (team_do (team, 1, "fence-device:switch", "Test", team_path (team, "n2"), NULL), CLUSTER_ERROR_FAILED);
  team_run (team, 1000);
  ck_assert_finds ("Fence device “switch” failed its last test");
}
END_TEST

START_TEST (three_nodes_go_on)
{
  team_begin (3);
  ck_assert_finds_no ("next node failure can cause loss of quorum");
}
END_TEST

START_TEST (a_plan_for_another_group_keeps_the_cold_start_hold)
{
  CsGroupRun *run;

  team = team_new (3);
  team->has_probes = TRUE;
  team_start_all (team);
  team_make (team, "web", 1);
  team_make (team, "mail", 1);
  team_stray (team, 2, "web-0", CS_PROBE_RUNNING);
  ck_assert_fine (team_do (team, 1, "resource:web-0", "Probe", NULL, NULL));
  team_run (team, 1000);
  run = cs_engine_group_run (team_group (team, 1, "web"));
  run->is_cold_held = TRUE;
  ck_assert_fine (team_do (team, 1, "resource:mail-0", "SetProperties",
                           g_variant_new_parsed ("({'Description': <'x'>},)"), "{'plan': <true>}"));
  ck_assert (run->is_cold_held);
}
END_TEST

int
main (void)
{
  const TTest *const tests[] = { who_would_get_it_and_why_not_the_others, why_it_moved, why_it_waits, a_move_is_planned, a_drain_is_planned,
                                 who_cannot_be_cut_off_is_told, what_nodes_lack_together_is_found, three_nodes_go_on,
                                 a_plan_for_another_group_keeps_the_cold_start_hold };

  return team_check_run ("engine-team-explain", tests, G_N_ELEMENTS (tests));
}
