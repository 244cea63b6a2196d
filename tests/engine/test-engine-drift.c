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

#define FUTURE "9000000000000"

/* The version of /etc/app/main and its note on n1 and on n2, and the remedies in their order. */
static const char *const edits[][5] = {
  { "f:0644:root:root:1", "1", "f:0644:root:root:2", "default", "n1 diff" },
  { "f:0644:root:root:1", "default", "f:0644:root:root:2", "default", "diff n1" },
  { "f:0644:root:root:1", "1", "f:0644:root:root:2", FUTURE, "n2 n1 diff" },
  { "f:0644:root:root:1", "default", "f:0644:root:root:2", FUTURE, "n2 n1 diff" },
  /* The standby's file is older than the running server, so it may have been installed by hand. */
  { "f:0644:root:root:1", "1", "f:0644:root:root:2", "2", "diff n1 n2" },
};

static void
assert_remedies (const char *const *row)
{
  g_autoptr (GString) found = g_string_new (NULL);
  g_autoptr (GVariant) problems = NULL, problem = NULL, remedies = NULL;

  for (guint i = 0; i < team->n_nodes; i++)
    for (guint j = 0; j < team->n_nodes; j++)
      {
        g_autofree char *id = cs_model_find (team->nodes[i].model, CS_OBJECT_RESOURCE, "web-0");
        const char *const *file = row + (j == 1 ? 2 : 0);

        cs_reviews_set (team->nodes[i].engine, team->nodes[j].id, id,
                        g_variant_new_parsed ("[(%y, 'file:/etc/app/main', %s), (%y, 'file:/etc/app/main', %s)]",
                                              (guchar) CLUSTER_REVIEW_FACT, file[0], (guchar) CLUSTER_REVIEW_FILE,
                                              file[1]));
      }
  team_run (team, 2000);
  assert_problems ("configuration-differs:web-0:n2");
  problems = g_variant_get_child_value (team->result, 0);
  problem = g_variant_get_child_value (problems, 0);
  remedies = g_variant_lookup_value (problem, "remedies", NULL);
  for (gsize i = 0; i < g_variant_n_children (remedies); i++)
    {
      g_autoptr (GVariant) remedy = g_variant_get_child_value (remedies, i);
      const char *command = "";

      g_variant_lookup (remedy, "command", "&s", &command);
      if (strstr (command, "--from=") != NULL || strstr (command, " diff ") != NULL)
        g_string_append_printf (found, "%s%s", found->len > 0 ? " " : "",
                                strchr (command, '=') != NULL ? strchr (command, '=') + 1 : "diff");
    }
  ck_assert_str_eq (found->str, row[4]);
}

START_TEST (no_remedy_copies_defaults_to_the_owner)
{
  begin ();
  for (guint i = 0; i < G_N_ELEMENTS (edits); i++)
    assert_remedies (edits[i]);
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
    no_remedy_copies_defaults_to_the_owner,
    declarations_that_would_compare_nothing_are_refused,
  };

  return team_check_run ("drift", tests, G_N_ELEMENTS (tests));
}
