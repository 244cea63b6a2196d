/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "team-check.h"
#include "team-single.h"

static void
assert_explained (const char *object,
                  const char *words)
{
  g_autoptr(GVariant) answer = NULL;
  const char *text, *state;

  ck_assert_fine (team_do (team, 1, object, "Explain", NULL, NULL));
  answer = g_variant_get_child_value (team->result, 0);
  ck_assert (g_variant_lookup (answer, "text", "&s", &text));
  ck_assert (g_variant_lookup (answer, "state", "&s", &state));
  ck_assert_msg (strstr (text, words) != NULL, "“%s” is not in: %s", words, text);
}

static void
bring (const char *object,
       const char *method)
{
  ck_assert_fine (team_do (team, 1, object, method, NULL, NULL));
  team_run (team, 10000);
}

START_TEST (what_is_as_it_should_be)
{
  team_single_make (team, "g", "r", NULL);
  assert_explained ("resource:r", "“r” is offline because the desired state of group “g” is offline.");
  bring ("group:g", "Online");
  assert_explained ("resource:r", "“r” is online on node “n1”.");
  assert_explained ("group:g", "g");
  assert_explained ("cluster", "All groups are in their desired state.");
  assert_explained ("node:n1", "is up");
  bring ("resource:r", "Offline");
  assert_explained ("resource:r", "“r” was taken offline.");
}
END_TEST

static void
assert_lines (const char *object,
              const char *key,
              const char *expected)
{
  g_autoptr(GVariant) answer = NULL;
  g_autofree char **lines = NULL;
  g_autofree char *joined = NULL;

  ck_assert_fine (team_do (team, 1, object, "Explain", NULL, NULL));
  answer = g_variant_get_child_value (team->result, 0);
  ck_assert (g_variant_lookup (answer, key, "^a&s", &lines));
  joined = g_strjoinv ("|", lines);
  ck_assert_str_eq (joined, expected);
}

START_TEST (the_summary_leads_with_the_cause)
{
  g_autoptr(GVariant) answer = NULL, commands = NULL;
  g_autofree char *printed = NULL;

  team_single_make (team, "g", "my db", NULL);
  team_single_make (team, "g", "b", NULL);
  bring ("group:g", "Online");
  assert_lines ("group:g", "summary", "Group “g” is online on node “n1”.");
  assert_lines ("group:g", "advice", "");
  bring ("group:g", "Offline");
  ck_assert_fine (team_do (team, 1, "resource:my db", "SetProperties", g_variant_new_parsed ("({'RestartAction': <'none'>},)"), NULL));
  team_monitor (team, 1, "my db")->fail_online = 100;
  bring ("group:g", "Online");
  assert_lines ("group:g", "summary", "“my db” failed on node “n1”: cannot start|“my db” is not running: automatic restart is off (RestartAction=none).|Recovery of “my db” on node “n1”: given up. Evidence: it has exited or failed.");
  assert_lines ("group:g", "advice", "Fix the cause, then run: cluster resource online 'my db'|To read its log, run: cluster resource log 'my db'");
  answer = g_variant_get_child_value (team->result, 0);
  commands = g_variant_lookup_value (answer, "commands", G_VARIANT_TYPE ("au"));
  printed = g_variant_print (commands, FALSE);
  ck_assert_str_eq (printed, "[0, 1]");
}
END_TEST

START_TEST (a_shared_cause_is_given_once)
{
  team_single_make (team, "g", "a", NULL);
  team_single_make (team, "g", "b", NULL);
  bring ("group:g", "Online");
  bring ("node:n1", "Pause");
  team_monitor_vanish (team->nodes, team_monitor (team, 1, "a"), FALSE);
  team_monitor_vanish (team->nodes, team_monitor (team, 1, "b"), FALSE);
  team_run (team, 1000);
  assert_lines ("group:g", "advice", "Run: cluster node resume n1");
}
END_TEST

START_TEST (the_cluster_summary_has_three_sentences)
{
  static const char *const names[] = { "g1", "g2", "g3", "g4" };
  g_autoptr(GVariant) answer = NULL;
  g_autofree const char **summary = NULL;

  for (guint i = 0; i < G_N_ELEMENTS (names); i++)
    {
      g_autofree char *group = g_strconcat ("group:", names[i], NULL);

      team_single_make (team, names[i], names[i], NULL);
      team_monitor (team, 1, names[i])->fail_online = 100;
      bring (group, "Online");
    }
  assert_explained ("cluster", "“g4” failed on node “n1”");
  answer = g_variant_get_child_value (team->result, 0);
  ck_assert (g_variant_lookup (answer, "summary", "^a&s", &summary));
  ck_assert_uint_eq (g_strv_length ((char **) summary), 3);
  ck_assert_str_eq (summary[2], "2 more groups are not in their desired state.");
}
END_TEST

START_TEST (what_waits)
{
  team_single_make (team, "g", "a", NULL);
  team_single_make (team, "g", "b", "a");
  team_monitor (team, 1, "a")->online_ms = 60000;
  ck_assert_fine (team_do (team, 1, "group:g", "Online", NULL, NULL));
  assert_explained ("resource:a", "“a” is starting");
  assert_explained ("resource:b", "waiting for “a” to come online");
  assert_explained ("group:g", "waiting for “a”");
}
END_TEST

START_TEST (a_pending_resource_says_what_it_waits_for)
{
  CsReport *report;

  team_single_make (team, "g", "a", NULL);
  team_monitor (team, 1, "a")->online_ms = 60000;
  ck_assert_fine (team_do (team, 1, "group:g", "Online", NULL, NULL));
  team_run (team, 1000);
  report = cs_report_new (CS_REPORT_CHECKPOINT, team_monitor (team, 1, "a")->id, team_monitor (team, 1, "a")->run);
  report->checkpoint = 1;
  report->message = g_strdup ("the disk is busy; run: fuser /dev/sdb");
  team_report (team->nodes, report);
  team_run (team, 1000);
  assert_lines ("resource:a", "summary", "“a” is starting on node “n1”.|Last status message of “a”: the disk is busy; run: fuser /dev/sdb");
}
END_TEST

START_TEST (no_period_follows_the_command_in_a_failure)
{
  g_autoptr(GVariant) answer = NULL;
  const char *text;
  CsReport *report;

  team_single_make (team, "g", "a", NULL);
  ck_assert_fine (team_do (team, 1, "resource:a", "SetProperties", g_variant_new_parsed ("({'RestartAction': <'none'>},)"), NULL));
  bring ("group:g", "Online");
  report = cs_report_new (CS_REPORT_STATE, team_monitor (team, 1, "a")->id, team_monitor (team, 1, "a")->run);
  report->state = CS_RESOURCE_FAILED;
  report->message = g_strdup ("the disk is busy; run: fuser /dev/sdb");
  team_report (team->nodes, report);
  team_run (team, 5000);
  ck_assert_fine (team_do (team, 1, "resource:a", "Explain", NULL, NULL));
  answer = g_variant_get_child_value (team->result, 0);
  ck_assert (g_variant_lookup (answer, "text", "&s", &text));
  ck_assert_msg (g_str_has_prefix (text, "“a” failed on node “n1”: the disk is busy; run: fuser /dev/sdb\n"), "%s", text);
}
END_TEST

START_TEST (what_failed)
{
  team_single_make (team, "g", "r", NULL);
  team_monitor (team, 1, "r")->fail_online = 100;
  bring ("group:g", "Online");
  assert_explained ("resource:r", "failed 5 times"); /* the start, three restarts and a retry */
  assert_explained ("resource:r", "cannot start");
  assert_explained ("resource:r", "next retry is in");
  assert_explained ("cluster", "failed 5 times");
}
END_TEST

START_TEST (what_somebody_holds_back)
{
  team_single_make (team, "g", "r", NULL);
  bring ("group:g", "Online");
  ck_assert_fine (team_do (team, 1, "group:g", "Hold", NULL, NULL));
  team_monitor_vanish (team->nodes, team_monitor (team, 1, "r"), FALSE);
  team_run (team, 1000);
  assert_explained ("resource:r", "on hold");
  ck_assert_fine (team_do (team, 1, "group:g", "Release", NULL, NULL));
  team_run (team, 1000);
  ck_assert_fine (team_do (team, 1, "resource:r", "SetMaintenance", g_variant_new ("(b)", TRUE), NULL));
  team_monitor_vanish (team->nodes, team_monitor (team, 1, "r"), FALSE);
  team_run (team, 1000);
  assert_explained ("resource:r", "maintenance");
  ck_assert_fine (team_do (team, 1, "node:n1", "Pause", NULL, "{'reason': <'cables'>}"));
  ck_assert_fine (team_do (team, 1, "resource:r", "SetMaintenance", g_variant_new ("(b)", FALSE), NULL));
  team_run (team, 1000);
  assert_explained ("resource:r", "is paused");
  assert_explained ("node:n1", "cables");
}
END_TEST

START_TEST (what_was_cancelled)
{
  team_single_make (team, "g", "r", NULL);
  ck_assert_fine (team_do (team, 1, "group:g", "Online", NULL, NULL));
  bring ("group:g", "CancelOperation");
  assert_explained ("resource:r", "canceled");
}
END_TEST

START_TEST (a_group_says_why)
{
  CsGroup *group;

  team_single_make (team, "g", "a", NULL);
  team_single_make (team, "g", "b", "a");
  group = team_group (team, 1, "g");
  team_monitor (team, 1, "a")->fail_online = 100;
  bring ("group:g", "Online");
  ck_assert_uint_eq (group->state, CS_GROUP_FAILED);
  ck_assert_ptr_nonnull (strstr (group->reason, "“a”: failed 5 times"));
  team_monitor (team, 1, "a")->fail_online = 0;
  bring ("group:g", "Online");
  ck_assert_uint_eq (group->state, CS_GROUP_ONLINE);
  ck_assert_ptr_null (group->reason);
  bring ("group:g", "Offline");
  ck_assert_ptr_null (group->reason);
}
END_TEST

static guint
findings (const char *object)
{
  g_autofree char *options = object != NULL ? g_strdup_printf ("{'object': <objectpath '%s'>}", object) : NULL;
  g_autoptr(GVariant) list = NULL;

  ck_assert_fine (team_do (team, 1, "cluster", "Validate", NULL, options));
  list = g_variant_get_child_value (team->result, 0);
  return g_variant_n_children (list);
}

START_TEST (validation_finds_what_would_hurt)
{
  g_autofree char *path = NULL;

  ck_assert_uint_eq (findings (NULL), 1); /* one node */
  team_single_make (team, "g", NULL, NULL);
  ck_assert_uint_eq (findings (NULL), 2); /* an empty group */
  team_single_make (team, "g", "r", NULL);
  ck_assert_uint_eq (findings (NULL), 1);
  path = team_single_path (team, CS_OBJECT_RESOURCE, "r");
  ck_assert_uint_eq (findings (path), 0);
  ck_assert_fine (team_do (team, 1, "resource:r", "SetProperties", g_variant_new_parsed ("({'RestartAction': <'none'>},)"), NULL));
  ck_assert_uint_eq (findings (path), 1);
  ck_assert_fine (team_do (team, 1, "resource:r", "SetMaintenance", g_variant_new ("(b)", TRUE), NULL));
  ck_assert_uint_eq (findings (path), 2);
  ck_assert_fine (team_do (team, 1, "group:g", "Hold", NULL, NULL));
  ck_assert_fine (team_do (team, 1, "node:n1", "Pause", NULL, NULL));
  ck_assert_uint_eq (findings (NULL), 5);
}
END_TEST

/* A tree as it would be, with one key changed. */
static int
check_with (const char *key,
            GVariant   *value)
{
  g_autoptr(CsTree) tree = cs_tree_new ();
  g_autoptr(GError) error = NULL;
  static const char *const keys[] = {
    "/cluster/Name", "/nodes/1/Name", "/groups/g1/Name", "/groups/g2/Name", "/resources/r1/Name", "/resources/r2/Name",
  };

  for (guint i = 0; i < G_N_ELEMENTS (keys); i++)
    cs_tree_set (tree, keys[i], g_variant_new_string (keys[i]), 1);
  cs_tree_set (tree, "/resources/r1/Group", g_variant_new_string ("g1"), 1);
  cs_tree_set (tree, "/resources/r2/Group", g_variant_new_string ("g1"), 1);
  cs_tree_set (tree, "/resources/r2/DependencyExpression", g_variant_new_string ("r1"), 1);
  if (value != NULL)
    cs_tree_set (tree, key, value, 1);
  else if (key != NULL)
    cs_tree_remove (tree, key);
  return cs_engine_check_tree (team->nodes->engine, tree, NULL, &error) ? -1 : error->code;
}

START_TEST (a_whole_configuration_is_checked)
{
  ck_assert_int_eq (check_with (NULL, NULL), -1);
  ck_assert_int_eq (check_with ("/nodes/1/Name", NULL), CLUSTER_ERROR_CORE_OBJECT);
  ck_assert_int_eq (check_with ("/groups/g2/Name", g_variant_new_string ("/groups/g1/Name")), CLUSTER_ERROR_EXISTS);
  ck_assert_int_eq (check_with ("/groups/g2/Name", g_variant_new_string ("")), CLUSTER_ERROR_EXISTS);
  ck_assert_int_eq (check_with ("/groups/g1/Name", NULL), CLUSTER_ERROR_INVALID_ARGUMENT);
  ck_assert_int_eq (check_with ("/resources/r1/Group", g_variant_new_string ("g2")), CLUSTER_ERROR_DIFFERENT_GROUP);
  ck_assert_int_eq (check_with ("/resources/r1/DependencyExpression", g_variant_new_string ("r2")), CLUSTER_ERROR_DEPENDENCY_CYCLE);
  ck_assert_int_eq (check_with ("/resources/r1/DependencyExpression", g_variant_new_string ("r1")), CLUSTER_ERROR_DEPENDENCY_CYCLE);
  ck_assert_int_eq (check_with ("/resources/r1/DependencyExpression", g_variant_new_string ("((")), CLUSTER_ERROR_INVALID_ARGUMENT);
  ck_assert_int_eq (check_with ("/resources/r1/DependencyExpression", g_variant_new_string ("r9")), CLUSTER_ERROR_NOT_FOUND);
  team_single_make (team, "g", "running", NULL);
  bring ("group:g", "Online");
  ck_assert_int_eq (check_with (NULL, NULL), CLUSTER_ERROR_INVALID_STATE);
}
END_TEST

int
main (void)
{
  const TTest *const tests[] = {
    what_is_as_it_should_be, what_waits, a_pending_resource_says_what_it_waits_for, no_period_follows_the_command_in_a_failure,
    what_failed, what_somebody_holds_back, what_was_cancelled, a_group_says_why, validation_finds_what_would_hurt,
    a_whole_configuration_is_checked, the_summary_leads_with_the_cause, a_shared_cause_is_given_once, the_cluster_summary_has_three_sentences,
  };

  return team_check_run_single ("engine-explain", tests, G_N_ELEMENTS (tests));
}
