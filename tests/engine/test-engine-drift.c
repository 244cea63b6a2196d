/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-reviews.h"
#include "team-problems.h"

#define assert_problems(expected) team_assert_nodes (team_list_problems (2), expected, __LINE__)

/* "web" runs on n1. */
static void
begin (void)
{
  team_clones_begin (3);
  team_add_fencing ();
  team_online ("web", 1);
}

/* Every node learns the version of a package on every node, which is one character of @versions. */
static void
set_versions (const char *versions)
{
  for (guint i = 0; i < team->n_nodes; i++)
    for (guint j = 0; j < team->n_nodes; j++)
      {
        g_autofree char *id = cs_model_find (team->nodes[i].model, CS_OBJECT_RESOURCE, "web-0");
        g_autofree char *version = g_strndup (versions + j, 1);

        cs_reviews_set (team->nodes[i].engine, team->nodes[j].id, id,
                        g_variant_new_parsed ("[(%y, 'package:app', %s)]", (guchar) CLUSTER_REVIEW_FACT, version));
      }
  team_run (team, 2000);
}

START_TEST (standbys_are_compared_with_the_owner)
{
  begin ();
  set_versions ("111");
  assert_problems ("");
  set_versions ("112");
  assert_problems ("configuration-differs:web-0:n3");
  set_versions ("211");
  assert_problems ("configuration-differs:web-0 >configuration-differs:web-0:n2 >configuration-differs:web-0:n3");
  team_set ("resource:web-0", "{'AcceptedDifferences': <['package:app']>}");
  assert_problems ("");
}
END_TEST

START_TEST (versions_may_differ_during_an_update)
{
  g_autofree char *problems = NULL;

  begin ();
  set_versions ("112");
  ck_assert_fine (team_do (team, team->leader, "cluster", "Update", NULL, NULL));
  team_run (team, 2000);
  problems = team_list_problems (2);
  ck_assert_msg (strstr (problems, "configuration-differs") == NULL, "%s", problems);
}
END_TEST

START_TEST (declarations_that_would_compare_nothing_are_refused)
{
  static const char *const values[] = {
    "({'ConfigurationPaths': <['etc/app']>},)",
    "({'ConfigurationPaths': <['/etc/..']>},)",
    "({'ConfigurationPaths': <['/proc/1']>},)",
    "({'Packages': <['nginx haproxy']>},)",
    "({'Packages': <['--root']>},)",
    "({'Users': <['@']>},)",
    "({'Users': <['smb:']>},)",
  };

  begin ();
  for (guint i = 0; i < G_N_ELEMENTS (values); i++)
    ck_assert_int_eq (team_do (team, 1, "resource:web-0", "SetProperties", g_variant_new_parsed (values[i]), NULL),
                      CLUSTER_ERROR_INVALID_ARGUMENT);
  team_set ("resource:web-0", "{'ConfigurationPaths': <['/etc/app/', 'unit:a@b']>, 'Users': <['@a', 'samba:']>}");
}
END_TEST

int
main (void)
{
  const TTest *const tests[] = {
    standbys_are_compared_with_the_owner,
    versions_may_differ_during_an_update,
    declarations_that_would_compare_nothing_are_refused,
  };

  return team_check_run ("drift", tests, G_N_ELEMENTS (tests));
}
