/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "team-clones.h"

/* The resource type can be probed. */
void
team_clones_begin (guint n_nodes)
{
  g_clear_pointer (&team, team_free);
  team = team_new (n_nodes);
  team->has_probes = TRUE;
  team->steps = g_string_new (NULL);
  if (g_getenv ("TEAM_TRACE") != NULL)
    team->trace = g_string_new (NULL);
  team_start_all (team);
}

/* The clone is offline. */
void
team_clone (const char *name, guint instances, guint primaries)
{
  g_autofree char *object = g_strconcat ("group:", name, NULL), *first = g_strconcat (name, "-0", NULL),
                  *address = g_strconcat (name, "-ip", NULL);

  ck_assert_fine (team_do (team, 1, "cluster", "CreateGroup",
                           g_variant_new_parsed ("(%s, {'Clone': <true>, 'InstanceCount': <%u>, 'PrimaryCount': <%u>})",
                                                 name, instances, primaries),
                           NULL));
  ck_assert_fine (team_do (team, 1, object, "CreateResource",
                           g_variant_new_parsed ("(%s, 'app', @a{sv} {}, @a{sv} {})", first), NULL));
  if (primaries > 0)
    ck_assert_fine (team_do (team, 1, object, "CreateResource",
                             g_variant_new_parsed ("(%s, 'app', {'PrimaryOnly': <true>}, @a{sv} {})", address), NULL));
  team_run (team, 50);
}

/* Sets a permanent promotion score. NULL removes it. */
void
team_score (const char *node, const char *resource, const char *score)
{
  g_autofree char *name = g_strconcat ("master-", resource, NULL);

  if (score != NULL)
    ck_assert_fine (
      team_do (team, team->leader, "cluster", "SetAttribute", g_variant_new ("(sss)", node, name, score), NULL));
  else
    ck_assert_fine (
      team_do (team, team->leader, "cluster", "DeleteAttribute", g_variant_new ("(ss)", node, name), NULL));
}

/* Promotions of only this resource fail on the node, until its set of broken resources is emptied. */
void
team_refuse_promotion (guint number, const char *resource)
{
  g_hash_table_add (team->nodes[number - 1].broken, g_strconcat ("promote ", resource, NULL));
}

/* Begins a cluster of three nodes with the clone "db". n2 is its primary, and n3 has the next best score. */
void
team_database (void)
{
  team_clones_begin (3);
  team_clone ("db", 0, 1);
  team_score ("n1", "db-0", "5");
  team_score ("n2", "db-0", "100");
  team_score ("n3", "db-0", "10");
  ck_assert_done (team_finish (1, "group:db", "Online", NULL));
  team_run (team, 6000);
  ck_assert_primaries ("db-0", "n2");
  g_string_truncate (team->steps, 0);
}

/* Calls a method and returns its job once that has ended. */
CsJob *
team_finish (guint number, const char *object, const char *method, GVariant *arguments)
{
  CsJob *job;

  ck_assert_fine (team_do (team, number, object, method, arguments, NULL));
  job = team_job (team);
  ck_assert_ptr_nonnull (job);
  while (job->state == CS_JOB_RUNNING)
    team_run (team, 5);
  return job;
}

/* Frees @found. */
void
team_assert_nodes (char *found, const char *expected, int line)
{

  ck_assert_msg (g_str_equal (found, expected), "line %d: expected “%s”, found “%s” after:\n%.1500s", line, expected,
                 found, team->steps->str);
  g_free (found);
}

void
team_assert_steps (const char *const *steps, int line)
{
  const char *at = team->steps->str;

  for (guint i = 0; steps[i] != NULL; i++)
    {
      at = strstr (at, steps[i]);
      ck_assert_msg (at != NULL, "line %d: “%s” does not follow in:\n%.1800s", line, steps[i], team->steps->str);
    }
}

/* Returns the text and the advice of an explanation. */
char *
team_explain (guint number, const char *object)
{
  ck_assert_fine (team_do (team, number, object, "Explain", NULL, NULL));
  return g_variant_print (team->result, FALSE);
}
