/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-commit.h"
#include "cs-level.h"
#include "cs-migrate.h"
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

/* Removes @key on every node, as if an earlier release had created the object. */
static void
drop (const char *key)
{
  CsTransaction *change = cs_transaction_new ();

  cs_transaction_delete (change, key);
  cs_engine_commit_own (team->nodes[0].engine, change, NULL, "");
  team_flush (&team->nodes[0]);
  team_run (team, 1000);
}

static void
reset (const char *object, const char *names)
{
  ck_assert_fine (team_do (team, 1, object, "ResetProperties", g_variant_new_parsed (names), NULL));
  team_run (team, 1000);
}

static const char *
get_setting (guint property)
{
  return cs_properties_get_string (cs_model_get_cluster (team->nodes[1].model), property);
}

START_TEST (old_defaults_are_listed_until_a_value_is_chosen)
{
  g_autofree char *key = NULL;

  begin ();
  team_add_type (team, "{'Name': <'address'>, 'Module': <'/a.so'>, 'Traits': <{'SafeWithoutFencing': 'true'}>}");
  ck_assert_fine (team_do (team, 1, "group:web", "CreateResource",
                           g_variant_new_parsed ("('vip', 'address', @a{sv} {}, @a{sv} {})"), NULL));
  key = g_strdup_printf ("/resources/%s/SafeWithoutFencing", team_resource (team, 1, "vip")->id);
  drop (key);
  call ("group:web", "Online");
  assert_problems ("");
  team_set ("resource:web-0", "{'SafeWithoutFencing': <'yes'>}");
  drop ("/cluster/OnLeaseLost");
  drop ("/cluster/OnStopFailure");
  assert_problems ("old-default old-default:web");
  cs_engine_commit_own (team->nodes[0].engine, cs_migrate_former_defaults (team->nodes[0].model), NULL, "");
  team_flush (&team->nodes[0]);
  team_run (team, 1000);
  ck_assert_ptr_null (cs_migrate_former_defaults (team->nodes[1].model));
  ck_assert_str_eq (g_variant_get_string (cs_tree_lookup (cs_model_get_tree (team->nodes[1].model), key, NULL), NULL),
                    "no");
  ck_assert_str_eq (get_setting (CS_CLUSTER_ON_LEASE_LOST), "terminate");
  ck_assert_str_eq (get_setting (CS_CLUSTER_ON_STOP_FAILURE), "block");
  assert_problems ("old-default old-default:web");
  team_set ("resource:vip", "{'SafeWithoutFencing': <'no'>}");
  team_set ("cluster", "{'OnLeaseLost': <'terminate'>}");
  assert_problems ("old-default");
  reset ("cluster", "(['OnStopFailure'],)");
  assert_problems ("");
  ck_assert_str_eq (get_setting (CS_CLUSTER_ON_STOP_FAILURE), "fence");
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

static void
set_level (guint level)
{
  for (guint i = 0; i < 3; i++)
    cs_level_set (team->nodes[i].model, level);
}

static void
assert_kinds (const char *expected)
{
  g_autoptr (GPtrArray) alerts = cs_model_list (team->nodes[1].model, CS_OBJECT_ALERT);
  g_autofree char *kinds =
    g_variant_print (cs_properties_get (&((CsAlert *) alerts->pdata[0])->properties, CS_ALERT_KINDS), FALSE);

  ck_assert_str_eq (kinds, expected);
}

START_TEST (a_stored_filter_gets_its_present_name_at_level_7)
{
  begin ();
  set_level (6);
  ck_assert_fine (team_do (
    team, 1, "cluster", "CreateAlert",
    g_variant_new_parsed ("('ops', {'Program': <'/bin/true'>, 'Kinds': <['owner-assigned', 'failover']>})"), NULL));
  call ("node:n3", "Pause");
  assert_kinds ("['owner-assigned', 'failover']");
  set_level (7);
  call ("node:n3", "Resume");
  assert_kinds ("['failover', 'group-placed']");
}
END_TEST

int
main (void)
{
  const TTest *tests[] = { old_defaults_are_listed_until_a_value_is_chosen, a_stored_choice_gets_its_present_name,
                           a_stored_filter_gets_its_present_name_at_level_7 };

  return team_check_run ("old-values", tests, G_N_ELEMENTS (tests));
}
