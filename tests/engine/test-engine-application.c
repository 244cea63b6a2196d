/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "team-check.h"
#include "team-single.h"

/* Cluster.CreateApplication and Cluster.Apply: all or nothing. */

static int
create (const char *name,
        const char *resources,
        const char *options)
{
  return team_do (team, 1, "cluster", "CreateApplication",
                     g_variant_new ("(s@a{sv}@a(sssa{sv}a{sv}))", name, g_variant_new_parsed ("{'Priority': <uint32 3000>}"),
                                    g_variant_new_parsed (resources)), options);
}

static void
assert_nothing_was_made (void)
{
  g_autoptr(GPtrArray) groups = cs_model_list (team->nodes->model, CS_OBJECT_GROUP), resources = cs_model_list (team->nodes->model, CS_OBJECT_RESOURCE);

  ck_assert_uint_eq (groups->len, 0);
  ck_assert_uint_eq (resources->len, 0);
}

START_TEST (all_is_made_in_one_revision)
{
  guint64 before = cs_model_get_revision (team->nodes->model), revision = 0;
  g_autoptr(GVariant) result = NULL;
  const char *path = NULL;
  CsResource *server;

  ck_assert_fine (create ("web", "[('ip', 'app', '', {'RestartThreshold': <uint32 7>}, @a{sv} {}), ('spare ip', 'app', '', @a{sv} {}, @a{sv} {}),"
                          " ('disk', 'app', '', @a{sv} {}, @a{sv} {}), ('server', 'app', 'disk & (ip | \"spare ip\")', @a{sv} {}, @a{sv} {})]", NULL));
  result = g_variant_get_child_value (team->result, 1);
  ck_assert (g_variant_lookup (result, "object", "&o", &path) && g_variant_lookup (result, "revision", "t", &revision));
  ck_assert_str_eq (path, team_group (team, 1, "web")->path);
  ck_assert_uint_eq (cs_model_get_revision (team->nodes->model), revision);
  ck_assert_uint_eq (revision, before + 1);
  server = team_resource (team, 1, "server");
  ck_assert_ptr_eq (server->group, team_group (team, 1, "web"));
  ck_assert_uint_eq (server->expression->clauses->len, 2);
  ck_assert_uint_eq (cs_properties_get_uint (&team_resource (team, 1, "ip")->properties, CS_RESOURCE_RESTART_THRESHOLD), 7);
  ck_assert_uint_eq (cs_properties_get_uint (&server->group->properties, CS_GROUP_PRIORITY), 3000);
  ck_assert_state ("server", "offline");
  ck_assert_fine (team_do (team, 1, "group:web", "Online", NULL, NULL));
  team_run (team, 1000);
  ck_assert_state ("server", "online");
}
END_TEST

START_TEST (nothing_is_made_when_one_thing_is_wrong)
{
  ck_assert_refused (create ("web", "[('a', 'app', '', @a{sv} {}, @a{sv} {}), ('b', 'nonsense', '', {}, {})]", NULL), CLUSTER_ERROR_NOT_FOUND);
  ck_assert_refused (create ("web", "[('a', 'app', '', @a{sv} {}, @a{sv} {}), ('a', 'app', '', {}, {})]", NULL), CLUSTER_ERROR_EXISTS);
  ck_assert_refused (create ("web", "[('a', 'app', '', @a{sv} {}, @a{sv} {}), ('b/c', 'app', '', {}, {})]", NULL), CLUSTER_ERROR_INVALID_NAME);
  ck_assert_refused (create ("web", "[('a', 'app', 'b', @a{sv} {}, @a{sv} {}), ('b', 'app', '', {}, {})]", NULL), CLUSTER_ERROR_NOT_FOUND);
  ck_assert_refused (create ("web", "[('a', 'app', 'a', @a{sv} {}, @a{sv} {})]", NULL), CLUSTER_ERROR_NOT_FOUND);
  ck_assert_refused (create ("web", "[('a', 'app', '(', @a{sv} {}, @a{sv} {})]", NULL), CLUSTER_ERROR_INVALID_ARGUMENT);
  ck_assert_refused (create ("web", "[('a', 'app', '', {'Colour': <'red'>}, @a{sv} {})]", NULL), CLUSTER_ERROR_INVALID_ARGUMENT);
  ck_assert_refused (create ("we/b", "[('a', 'app', '', @a{sv} {}, @a{sv} {})]", NULL), CLUSTER_ERROR_INVALID_NAME);
  assert_nothing_was_made ();
  ck_assert_fine (create ("web", "[('a', 'app', '', @a{sv} {}, @a{sv} {})]", NULL));
  ck_assert_refused (create ("web", "[('b', 'app', '', @a{sv} {}, @a{sv} {})]", NULL), CLUSTER_ERROR_EXISTS);
  ck_assert_refused (create ("other", "[('b', 'app', '', @a{sv} {}, @a{sv} {}), ('a', 'app', '', {}, {})]", NULL), CLUSTER_ERROR_EXISTS);
  ck_assert_ptr_null (team_resource (team, 1, "b"));
}
END_TEST

START_TEST (private_properties_are_those_of_the_type)
{
  team_add_type (team, "{'Name': <'web'>, 'Module': <'/w.so'>, 'Properties': <[('Port', 'u', <uint32 80>, int64 1, int64 65535, '', '', uint32 1, 'Where')]>}");
  ck_assert_refused (create ("g", "[('w', 'web', '', @a{sv} {}, {'Port': <uint32 0>})]", NULL), CLUSTER_ERROR_INVALID_ARGUMENT);
  ck_assert_refused (create ("g", "[('w', 'web', '', @a{sv} {}, {'Prot': <uint32 1>})]", NULL), CLUSTER_ERROR_INVALID_ARGUMENT);
  assert_nothing_was_made ();
  ck_assert_fine (create ("g", "[('w', 'web', '', @a{sv} {}, {'Port': <uint32 1>})]", NULL));
}
END_TEST

START_TEST (a_plan_makes_nothing)
{
  ck_assert_fine (create ("web", "[('a', 'app', '', @a{sv} {}, @a{sv} {})]", "{'plan': <true>}"));
  assert_nothing_was_made ();
  ck_assert_refused (create ("web", "[('a', 'nonsense', '', @a{sv} {}, @a{sv} {})]", "{'plan': <true>}"), CLUSTER_ERROR_NOT_FOUND);
}
END_TEST

START_TEST (a_group_alone_is_an_application_too)
{
  ck_assert_fine (create ("web", "@a(sssa{sv}a{sv}) []", NULL));
  ck_assert_ptr_nonnull (team_group (team, 1, "web"));
}
END_TEST

static int
create_with_dependents (const char *dependents)
{
  return team_do (team, 1, "cluster", "CreateApplication",
                     g_variant_new_parsed ("('db', {'Dependents': <%*>}, [('a', 'app', '', @a{sv} {}, @a{sv} {})])", g_variant_new_parsed (dependents)), NULL);
}

#define DEPENDENT(name, words, resource) "[('" name "', '" words "', @a{sv} {}, [('" resource "', 'app', '', @a{sv} {}, @a{sv} {})])]"

START_TEST (dependent_groups_follow_the_application)
{
  ck_assert_refused (create_with_dependents ("'readers'"), CLUSTER_ERROR_INVALID_ARGUMENT);
  ck_assert_refused (create_with_dependents (DEPENDENT ("readers", "sideways", "b")), CLUSTER_ERROR_INVALID_ARGUMENT);
  ck_assert_refused (create_with_dependents (DEPENDENT ("db", "same-node", "b")), CLUSTER_ERROR_EXISTS);
  ck_assert_refused (create_with_dependents (DEPENDENT ("readers", "same-node", "a")), CLUSTER_ERROR_EXISTS);
  assert_nothing_was_made ();
  ck_assert_fine (create_with_dependents (DEPENDENT ("readers", "same-node", "b")));
  ck_assert_ptr_eq (team_resource (team, 1, "b")->group, team_group (team, 1, "readers"));
  team_run (team, 1000);
  ck_assert_state ("b", "offline");
  ck_assert_fine (team_do (team, 1, "group:db", "Online", NULL, NULL));
  team_run (team, 1000);
  ck_assert_state ("b", "online");
}
END_TEST

/* In @calls and @options, $a and $b are the paths of the resources a and b. */
static int
apply (const char *calls,
       const char *options)
{
  g_autoptr(GString) text = g_string_new (calls), more = g_string_new (options);

  g_string_replace (text, "$a", team_resource (team, 1, "a")->path, 0);
  g_string_replace (text, "$b", team_resource (team, 1, "b")->path, 0);
  g_string_replace (more, "$a", team_resource (team, 1, "a")->path, 0);
  g_string_append (g_string_prepend (text, "(@a(osav) ["), "],)");
  return team_do (team, 1, "cluster", "Apply", g_variant_new_parsed (text->str), options != NULL ? more->str : NULL);
}

#define THRESHOLD "('$a', 'SetProperties', [<{'RestartThreshold': <uint32 7>}>])"
#define NEEDS_B "('$a', 'SetDependencyExpression', [<'b'>])"

START_TEST (settings_are_applied_together)
{
  guint64 before;

  ck_assert_fine (create ("web", "[('a', 'app', '', @a{sv} {}, @a{sv} {}), ('b', 'app', '', {}, {})]", NULL));
  before = cs_model_get_revision (team->nodes->model);
  ck_assert_refused (apply ("", NULL), CLUSTER_ERROR_INVALID_ARGUMENT);
  ck_assert_refused (apply (THRESHOLD ", ('$a', 'Online', [])", NULL), CLUSTER_ERROR_INVALID_ARGUMENT);
  ck_assert_refused (apply (THRESHOLD ", ('$a', 'Rename', [<1>])", NULL), CLUSTER_ERROR_INVALID_ARGUMENT);
  ck_assert_refused (apply (THRESHOLD ", ('/org/cluster/Cluster', 'Rename', [<'c'>])", NULL), CLUSTER_ERROR_INVALID_ARGUMENT);
  ck_assert_refused (apply (NEEDS_B ", ('$a', 'Rename', [<'b'>])", NULL), CLUSTER_ERROR_EXISTS);
  ck_assert_refused (apply (NEEDS_B ", ('$b', 'SetDependencyExpression', [<'a'>])", NULL), CLUSTER_ERROR_INVALID_ARGUMENT);
  ck_assert_refused (apply (THRESHOLD, "{'revisions': <@a{ot} {'$a': 1}>}"), CLUSTER_ERROR_CONFLICT);
  ck_assert_fine (apply (THRESHOLD ", " NEEDS_B, "{'plan': <true>}"));
  ck_assert_uint_eq (cs_model_get_revision (team->nodes->model), before);

  ck_assert_fine (apply (THRESHOLD ", " NEEDS_B ", ('$a', 'Rename', [<'c'>])", NULL));
  ck_assert_uint_eq (cs_model_get_revision (team->nodes->model), before + 1);
  ck_assert_uint_eq (team_resource (team, 1, "c")->expression->clauses->len, 1);
  ck_assert_uint_eq (cs_properties_get_uint (&team_resource (team, 1, "c")->properties, CS_RESOURCE_RESTART_THRESHOLD), 7);
}
END_TEST

int
main (void)
{
  const TTest *const tests[] = {
    all_is_made_in_one_revision, nothing_is_made_when_one_thing_is_wrong, private_properties_are_those_of_the_type, a_plan_makes_nothing,
    a_group_alone_is_an_application_too, dependent_groups_follow_the_application, settings_are_applied_together,
  };

  return team_check_run_single ("engine-application", tests, G_N_ELEMENTS (tests));
}
