/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "team-check.h"
#include "team-single.h"

Team *team;

void
team_begin (guint n_nodes)
{
  g_clear_pointer (&team, team_free);
  team = team_new (n_nodes);
  if (g_getenv ("TEAM_TRACE") != NULL)
    team->trace = g_string_new (NULL);
  team_start_all (team);
}

/* A group that is online on the first node. */
void
team_online (const char *group,
             guint       n_resources)
{
  g_autofree char *object = g_strconcat ("group:", group, NULL);

  team_make (team, group, n_resources);
  ck_assert_fine (team_do (team, 1, object, "Online", NULL, NULL));
  team_run (team, 1000);
}

void
team_set (const char *object,
          const char *values)
{
  g_autofree char *text = g_strdup_printf ("(%s,)", values);

  ck_assert_fine (team_do (team, 1, object, "SetProperties", g_variant_new_parsed (text), NULL));
  team_run (team, 50);
}

/* @first, @second: (nullable): paths */
void
team_prefer (const char *group,
             const char *first,
             const char *second)
{
  g_autofree char *object = g_strconcat ("group:", group, NULL);
  GVariantBuilder paths;

  g_variant_builder_init (&paths, G_VARIANT_TYPE ("ao"));
  g_variant_builder_add (&paths, "o", first);
  if (second != NULL)
    g_variant_builder_add (&paths, "o", second);
  ck_assert_fine (team_do (team, 1, object, "SetPreferredOwners", g_variant_new ("(ao)", &paths), NULL));
  team_run (team, 50);
}

/* It cannot start there. */
void
team_break (guint       number,
            const char *resource)
{
  g_hash_table_add (team->nodes[number - 1].broken, g_strdup (resource));
}

static void
tear_down (void)
{
  if (team == NULL)
    return;
  if (team->trace != NULL && g_getenv ("TEAM_TRACE") != NULL)
    g_printerr ("%s", team->trace->str);
  ck_assert_msg (team->violation == NULL, "%s", team->violation);
  g_clear_pointer (&team, team_free);
}

static void
set_up_single (void)
{
  team = team_single_new (g_getenv ("TEAM_TRACE") != NULL);
}

static int
run (const char         *name,
     SFun                set_up,
     const TTest *const *tests,
     guint               n_tests)
{
  Suite *suite = suite_create (name);
  TCase *cases = tcase_create (name);
  SRunner *runner;
  int failed;

  tcase_add_checked_fixture (cases, set_up, tear_down);
  tcase_set_timeout (cases, 60);
  for (guint i = 0; i < n_tests; i++)
    tcase_add_test (cases, tests[i]);
  suite_add_tcase (suite, cases);
  runner = srunner_create (suite);
  srunner_run_all (runner, CK_ENV);
  failed = srunner_ntests_failed (runner);
  srunner_free (runner);
  return failed == 0 ? EXIT_SUCCESS : EXIT_FAILURE;
}

int
team_check_run (const char         *name,
                const TTest *const *tests,
                guint               n_tests)
{
  return run (name, NULL, tests, n_tests);
}

/* Each test begins with a running cluster of one node. */
int
team_check_run_single (const char         *name,
                       const TTest *const *tests,
                       guint               n_tests)
{
  return run (name, set_up_single, tests, n_tests);
}
