/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "team-check.h"
#include "team-single.h"

/* Calls that arrive while the commits of earlier ones are under way. */

static TeamCall *
ask (const char *object,
     const char *method,
     const char *arguments)
{
  return team_call (team, 1, object, method, g_variant_new_parsed (arguments), NULL);
}

static int
code_of (TeamCall *call)
{
  ck_assert_uint_eq (call->answers, 1);
  return call->error != NULL ? call->error->code : -1;
}

static void
assert_one_wins (TeamCall *first,
                 TeamCall *second,
                 int   loser)
{
  team_run (team, 10000);
  ck_assert_int_eq (code_of (first), -1);
  ck_assert_msg (code_of (second) == loser, "the second: %s", second->error != NULL ? second->error->message : "fine");
}

START_TEST (a_name_is_taken_once)
{
  TeamCall *first, *second;

  team_single_make (team, "old", "thing", NULL);
  team->commit_ms = 100;
  first = ask ("cluster", "CreateGroup", "('a', @a{sv} {})");
  second = ask ("cluster", "CreateGroup", "('a', @a{sv} {})");
  assert_one_wins (first, second, CLUSTER_ERROR_EXISTS);
  first = ask ("group:old", "Rename", "('b',)");
  second = ask ("cluster", "CreateGroup", "('b', @a{sv} {})");
  assert_one_wins (first, second, CLUSTER_ERROR_EXISTS);
  first = ask ("cluster", "CreateGroup", "('c', @a{sv} {})");
  second = ask ("group:a", "Rename", "('c',)");
  assert_one_wins (first, second, CLUSTER_ERROR_EXISTS);
  first = ask ("group:b", "CreateResource", "('r', 'app', @a{sv} {}, @a{sv} {})");
  second = ask ("resource:thing", "Rename", "('r',)");
  assert_one_wins (first, second, CLUSTER_ERROR_EXISTS);
  first = ask ("cluster", "CreateResourceType", "('t', 'T', '/t', @a{sv} {})");
  second = ask ("cluster", "CreateResourceType", "('t', 'T', '/u', @a{sv} {})");
  assert_one_wins (first, second, CLUSTER_ERROR_EXISTS);
}
END_TEST

START_TEST (a_name_is_free_again_when_its_taking_failed)
{
  TeamCall *call;

  team->commit_ms = 100;
  ask ("cluster", "CreateGroup", "('a', @a{sv} {})");
  team_run (team, 1000);
  call = team_call (team, 1, "group:a", "Rename", g_variant_new ("(s)", "b"), "{'expect-revision': <uint64 999>}");
  ck_assert_int_eq (code_of (call), CLUSTER_ERROR_CONFLICT);
  call = ask ("cluster", "CreateGroup", "('b', @a{sv} {})");
  team_run (team, 1000);
  ck_assert_int_eq (code_of (call), -1);
}
END_TEST

START_TEST (no_circle_is_built_at_once)
{
  TeamCall *first, *second;

  team_single_make (team, "g", "a", NULL);
  team_single_make (team, "g", "b", NULL);
  team->commit_ms = 100;
  first = ask ("resource:a", "SetDependencyExpression", "('b',)");
  second = ask ("resource:b", "SetDependencyExpression", "('a',)");
  assert_one_wins (first, second, CLUSTER_ERROR_DEPENDENCY_CYCLE);
}
END_TEST

static void
doubt_first (Team       *self,
             TeamCommit *commit)
{
  if (commit->timeout_ms == 0)
    return;
  commit->fate = COMMIT_IN_DOUBT;
  commit->delay_ms = 1000;
}

START_TEST (no_circle_is_built_while_a_commit_is_in_doubt)
{
  TeamCall *first, *second;

  team_single_make (team, "g", "a", NULL);
  team_single_make (team, "g", "b", NULL);
  team->commit_ms = 100;
  team->on_commit = doubt_first;
  first = team_call (team, 1, "resource:a", "SetDependencyExpression", g_variant_new ("(s)", "b"), "{'timeout-ms': <uint32 10>}");
  team_run (team, 50);
  ck_assert_int_eq (code_of (first), CLUSTER_ERROR_IN_DOUBT);
  second = ask ("resource:b", "SetDependencyExpression", "('a',)");
  team_run (team, 10000);
  ck_assert_int_eq (code_of (second), CLUSTER_ERROR_DEPENDENCY_CYCLE);
}
END_TEST

START_TEST (a_name_in_doubt_is_not_free)
{
  TeamCall *first, *second;

  team->on_commit = doubt_first;
  first = team_call (team, 1, "cluster", "CreateGroup", g_variant_new_parsed ("('a', @a{sv} {})"), "{'timeout-ms': <uint32 10>}");
  team_run (team, 50);
  ck_assert_int_eq (code_of (first), CLUSTER_ERROR_IN_DOUBT);
  second = ask ("cluster", "CreateGroup", "('a', @a{sv} {})");
  ck_assert_int_eq (code_of (second), CLUSTER_ERROR_EXISTS);
  team_run (team, 10000);
}
END_TEST

START_TEST (a_group_is_not_deleted_under_a_new_resource)
{
  TeamCall *made, *deleted;

  team_single_make (team, "g", NULL, NULL);
  team->commit_ms = 100;
  made = ask ("group:g", "CreateResource", "('r', 'app', @a{sv} {}, @a{sv} {})");
  deleted = ask ("group:g", "Delete", "()");
  team_run (team, 1000);
  ck_assert_int_eq (code_of (made), -1);
  ck_assert_int_ne (code_of (deleted), -1);
  ck_assert_ptr_nonnull (team_resource (team, 1, "r")->group);
}
END_TEST

START_TEST (a_resource_is_not_made_in_a_group_that_goes)
{
  TeamCall *made, *deleted;

  team_single_make (team, "g", NULL, NULL);
  team->commit_ms = 100;
  deleted = ask ("group:g", "Delete", "()");
  made = ask ("group:g", "CreateResource", "('r', 'app', @a{sv} {}, @a{sv} {})");
  team_run (team, 1000);
  ck_assert_int_eq (code_of (deleted), -1);
  ck_assert_int_ne (code_of (made), -1);
  ck_assert_ptr_null (team_resource (team, 1, "r"));
}
END_TEST

START_TEST (deleting_and_starting_at_once_leaves_nothing_running)
{
  TeamCall *deleted, *online;
  TeamMonitor *fake;

  team_single_make (team, "g", "r", NULL);
  fake = team_monitor (team, 1, "r");
  team->commit_ms = 100;
  online = ask ("group:g", "Online", "()");
  deleted = ask ("resource:r", "Delete", "()");
  team_run (team, 5000);
  code_of (online);
  if (code_of (deleted) == -1)
    ck_assert_uint_eq (fake->state, MONITOR_DOWN);
  else
    ck_assert_state ("r", "online");
}
END_TEST

START_TEST (expect_revision)
{
  static const char *const objects[] = { "cluster", "node:n1", "group:g", "resource:r", "resource_type:app" };

  team_single_make (team, "g", "r", NULL);
  for (guint i = 0; i < G_N_ELEMENTS (objects); i++)
    {
      g_autofree char *options = NULL;
      guint64 revision;
      g_autoptr(GVariant) result = NULL;
      TeamCall *first, *second;

      team->commit_ms = 0;
      ck_assert_fine (team_do (team, 1, objects[i], "SetProperties", g_variant_new_parsed ("({'Description': <'a'>},)"), NULL));
      g_variant_get (team->result, "(&o@a{sv})", NULL, &result);
      ck_assert (g_variant_lookup (result, "revision", "t", &revision));
      options = g_strdup_printf ("{'expect-revision': <uint64 %" G_GUINT64_FORMAT ">}", revision);
      team->commit_ms = 100;
      first = team_call (team, 1, objects[i], "SetProperties", g_variant_new_parsed ("({'Description': <'b'>},)"), options);
      second = team_call (team, 1, objects[i], "SetProperties", g_variant_new_parsed ("({'Description': <'c'>},)"), options);
      assert_one_wins (first, second, CLUSTER_ERROR_CONFLICT);
      second = team_call (team, 1, objects[i], "SetProperties", g_variant_new_parsed ("({'Description': <'c'>},)"), options);
      ck_assert_int_eq (code_of (second), CLUSTER_ERROR_CONFLICT);
    }
}
END_TEST

static void
refuse (Team       *self,
        TeamCommit *commit)
{
  commit->fate = COMMIT_REFUSED;
  commit->code = CLUSTER_ERROR_STORAGE_FULL;
}

static guint n_conflicts;

static void
conflict (Team       *self,
          TeamCommit *commit)
{
  commit->fate = COMMIT_REFUSED;
  commit->code = CLUSTER_ERROR_CONFLICT;
  n_conflicts++;
}

START_TEST (endless_conflicts_end_the_call)
{
  team_single_make (team, "g", "r", NULL);
  team_run (team, 1000);
  team->on_commit = conflict;
  ck_assert_refused (team_do (team, 1, "group:g", "Online", NULL, NULL), CLUSTER_ERROR_CONFLICT);
  ck_assert_uint_eq (n_conflicts, 21);
  team->on_commit = NULL;
}
END_TEST

START_TEST (a_full_disk_is_told_and_changes_nothing)
{
  team_single_make (team, "g", "r", NULL);
  team->on_commit = refuse;
  ck_assert_refused (team_do (team, 1, "group:g", "Online", NULL, NULL), CLUSTER_ERROR_STORAGE_FULL);
  ck_assert_refused (team_do (team, 1, "cluster", "CreateGroup", g_variant_new_parsed ("('h', @a{sv} {})"), NULL), CLUSTER_ERROR_STORAGE_FULL);
  team_run (team, 1000);
  ck_assert_state ("r", "offline");
  team->on_commit = NULL;
  ck_assert_fine (team_do (team, 1, "cluster", "CreateGroup", g_variant_new_parsed ("('h', @a{sv} {})"), NULL));
}
END_TEST

int
main (void)
{
  const TTest *const tests[] = {
    a_name_is_taken_once, a_name_is_free_again_when_its_taking_failed, no_circle_is_built_at_once, no_circle_is_built_while_a_commit_is_in_doubt,
    a_name_in_doubt_is_not_free, a_group_is_not_deleted_under_a_new_resource, a_resource_is_not_made_in_a_group_that_goes,
    deleting_and_starting_at_once_leaves_nothing_running, expect_revision, a_full_disk_is_told_and_changes_nothing,
    endless_conflicts_end_the_call,
  };

  return team_check_run_single ("engine-pipeline", tests, G_N_ELEMENTS (tests));
}
