/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-problem-watch.h"
#include "team-problems.h"

/* Objects that an earlier release has stored. */

#define assert_problems(expected) team_assert_nodes (team_list_problems (1), expected, __LINE__)

static void
begin (void)
{
  team_clones_begin (3);
  team->fence_boot_ms = 0;
  team_add_fencing ();
  team_online ("web", 1);
  cs_problem_watch_start (team->nodes[0].engine);
}

static void
call (const char *object, const char *method)
{
  ck_assert_fine (team_do (team, team->leader, object, method, NULL, NULL));
  team_run (team, 1000);
}

static void
reset (const char *object, const char *names)
{
  ck_assert_fine (team_do (team, 1, object, "ResetProperties", g_variant_new_parsed (names), NULL));
}

START_TEST (old_defaults_are_listed_until_a_value_is_chosen)
{
  begin ();
  team_add_type (team, "{'Name': <'address'>, 'Module': <'/a.so'>, 'Traits': <{'SafeWithoutFencing': 'true'}>}");
  ck_assert_fine (team_do (team, 1, "group:web", "CreateResource",
                           g_variant_new_parsed ("('vip', 'address', @a{sv} {}, @a{sv} {})"), NULL));
  reset ("resource:vip", "(['SafeWithoutFencing'],)");
  call ("group:web", "Online");
  assert_problems ("");
  team_set ("resource:web-0", "{'SafeWithoutFencing': <'yes'>}");
  reset ("cluster", "(['OnLeaseLost', 'OnStopFailure'],)");
  assert_problems ("old-default old-default:web");
  team_set ("resource:vip", "{'SafeWithoutFencing': <'no'>}");
  team_set ("cluster", "{'OnLeaseLost': <'terminate'>}");
  assert_problems ("old-default");
  team_set ("cluster", "{'OnStopFailure': <'fence'>}");
  assert_problems ("");
}
END_TEST

START_TEST (a_stored_choice_gets_its_present_name)
{
  begin ();
  team_add_type (team, "{'Name': <'cache'>, 'Module': <'/c.so'>, 'Properties': <["
                       "('Mode', 's', <'old'>, int64 0, int64 0, 'old|other', '', uint32 0, '')]>}");
  ck_assert_fine (team_do (team, 1, "group:web", "CreateResource",
                           g_variant_new_parsed ("('cache', 'cache', @a{sv} {}, {'Mode': <'old'>})"), NULL));
  team_add_type (team, "{'Name': <'cache'>, 'Module': <'/c.so'>, 'Traits': <{'RenamedChoice': 'old:new'}>, "
                       "'Properties': <[('Mode', 's', <'new'>, int64 0, int64 0, 'new|other', '', uint32 0, '')]>}");
  call ("node:n3", "Pause");
  ck_assert_str_eq (
    g_variant_get_string (g_hash_table_lookup (team_resource (team, 2, "cache")->private_properties, "Mode"), NULL),
    "new");
}
END_TEST

int
main (void)
{
  const TTest *tests[] = { old_defaults_are_listed_until_a_value_is_chosen, a_stored_choice_gets_its_present_name };

  return team_check_run ("old-values", tests, G_N_ELEMENTS (tests));
}
