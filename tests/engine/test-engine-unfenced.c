/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-protection.h"
#include "cs-safety.h"
#include "team-check.h"

/* Groups that fail over without fencing. The scenarios 90 to 92 show clones, followers and mixed nodes. */

#define ADDRESS "{'Name': <'address'>, 'Module': <'/a.so'>, 'Traits': <{'SafeWithoutFencing': 'true'}>}"
#define MOUNT "{'Name': <'mount'>, 'Module': <'/m.so'>, 'Traits': <{'Mounts': 'true'}>}"
#define DATABASE(name)                                                                                                 \
  "{'Name': <'" name "'>, 'Module': <'/d.so'>, 'Properties': <["                                                       \
  "('Mode', 's', <''>, int64 0, int64 0, '', '', uint32 0, ''),"                                                       \
  "('Settings', 'a{ss}', <@a{ss} {}>, int64 0, int64 0, '', '', uint32 0, '')]>,"                                      \
  "'Traits': <{'SafeWithoutFencing': 'Type=sql;Mode=|strict;Settings.commit=|on'}>}"

static const char *
get_membership (const char *id)
{
  CsNode *node = cs_model_get_node (team->nodes[0].model, id);

  return cs_properties_get_string (&node->properties, CS_NODE_MEMBERSHIP);
}

static const char *
get_protection (const char *group)
{
  return cs_safety_get_protection (team->nodes[0].model, team_group (team, 1, group));
}

static const char *
get_state (void)
{
  return cs_protection_get_state (team->nodes[0].model, NULL);
}

/* The safe group "vip" runs on n2. */
static void
add_safe_group (void)
{
  team_make (team, "vip", 1);
  team_set ("resource:vip-0", "{'SafeWithoutFencing': <'yes'>}");
  ck_assert_fine (team_do (team, 1, "group:vip", "Move", team_path (team, "n2"), NULL));
  ck_assert_fine (team_do (team, 1, "group:vip", "Online", NULL, NULL));
  team_run (team, 1000);
  ck_assert_runs_on ("vip-0", "n2");
}

static void
begin (void)
{
  team_begin (3);
  add_safe_group ();
}

static void
assert_taken_over (void)
{
  ck_assert_str_ne (team_owner (team, "vip"), "n2");
  ck_assert_runs_on ("vip-0", team_owner (team, "vip"));
}

static void
add_fence_device (void)
{
  ck_assert_fine (team_do (team, 1, "cluster", "CreateFenceDevice",
                           g_variant_new_parsed ("('switch', 'fence_apc', @a{sv} {})"), NULL));
  ck_assert_fine (team_do (team, 1, "node:n2", "SetFenceLevels", g_variant_new_parsed ("([['switch']],)"), NULL));
  team_run (team, 100);
}

/* Creates a resource in a group of its own. Returns whether that group is safe. */
static gboolean
is_safe (const char *type, const char *values, const char *private_values)
{
  g_autofree char *name = g_strdup_printf ("x%u", team->log->len), *group = g_strconcat ("group:", name, NULL);

  team_make (team, name, 0);
  ck_assert_fine (team_do (team, 1, group, "CreateResource",
                           g_variant_new ("(ss@a{sv}@a{sv})", name, type, g_variant_new_parsed (values),
                                          g_variant_new_parsed (private_values)),
                           NULL));
  return cs_safety_is_safe (team->nodes[0].model, team_group (team, 1, name));
}

START_TEST (types_declare_which_new_resources_are_safe)
{
  const char *none = "@a{sv} {}", *yes = "{'SafeWithoutFencing': <'yes'>}";

  team_begin (3);
  team_add_type (team, ADDRESS);
  team_add_type (team, MOUNT);
  team_add_type (team, DATABASE ("sql"));
  team_add_type (team, DATABASE ("cache"));
  ck_assert (is_safe ("address", none, none));
  ck_assert (!is_safe ("address", "{'SafeWithoutFencing': <'no'>}", none));
  ck_assert (!is_safe ("app", none, none));
  ck_assert (!is_safe ("app", "{'SafeWithoutFencing': <'auto'>}", none));
  ck_assert (is_safe ("app", yes, none));
  ck_assert (!is_safe ("mount", yes, none));
  ck_assert (is_safe ("sql", none, none));
  ck_assert (is_safe ("sql", none, "{'Mode': <'strict'>, 'Settings': <{'commit': 'on'}>}"));
  ck_assert (!is_safe ("sql", yes, "{'Mode': <'asynchronous'>}"));
  ck_assert (!is_safe ("sql", none, "{'Settings': <{'COMMIT': 'off'}>}"));
  ck_assert (!is_safe ("cache", none, none));
}
END_TEST

START_TEST (the_protection_follows_the_groups)
{
  team_begin (3);
  ck_assert_str_eq (get_state (), "not-protected");
  add_safe_group ();
  ck_assert_str_eq (get_protection ("vip"), "safe");
  ck_assert_str_eq (get_state (), "protected-by-quorum");
  team_make (team, "web", 1);
  ck_assert_str_eq (get_protection ("web"), "none");
  ck_assert_str_eq (get_state (), "not-protected");
  add_fence_device ();
  ck_assert_str_eq (get_protection ("web"), "partial");
  ck_assert_str_eq (get_protection ("vip"), "safe");
}
END_TEST

START_TEST (two_nodes_have_no_majority_to_take_over)
{
  team_begin (2);
  add_safe_group ();
  ck_assert_str_eq (get_protection ("vip"), "none");
  ck_assert_str_eq (get_state (), "not-protected");
  team_power_off (team, 2);
  team_run (team, 120000);
  ck_assert_runs_on ("vip-0", "");
}
END_TEST

/* The node returns before its lease ends, after that, or resumes from a pause. */
START_TEST (a_node_that_returns_stops_its_copy_and_rejoins)
{
  begin ();
  for (guint round = 0; round < 3; round++)
    {
      team->is_taken_over = TRUE;
      if (round == 2)
        team_freeze (team, 2, TRUE);
      team_disconnect (team, 2);
      team_run (team, round == 0 ? 1000 : 30000);
      ck_assert_str_ne (team_owner (team, "vip"), "n2");
      ck_assert_str_eq (get_membership ("2"), "down");
      if (round == 2)
        team_thaw (team, 2);
      team_reconnect (team, 2);
      team_run (team, 2000);
      team->is_taken_over = FALSE;
      assert_taken_over ();
      ck_assert_str_eq (get_membership ("2"), "up");
      ck_assert_uint_eq (team->resets, 0);
      ck_assert_fine (team_do (team, 1, "group:vip", "Move", team_path (team, "n2"), NULL));
      team_run (team, 1000);
      ck_assert_runs_on ("vip-0", "n2");
    }
}
END_TEST

START_TEST (a_fence_device_is_used_and_its_failure_is_survived)
{
  begin ();
  add_fence_device ();
  team->fence_ms = 3000;
  team->fence = FENCE_FAILS;
  team_power_off (team, 2);
  team_run (team, 2500);
  ck_assert_uint_eq (team->fences, 1);
  ck_assert_owner ("vip", "n2");
  team_run (team, 2000);
  assert_taken_over ();
  ck_assert_str_eq (get_membership ("2"), "lost");
}
END_TEST

START_TEST (a_copy_that_outlives_its_lease_needs_fencing)
{
  begin ();
  team_set ("cluster", "{'OnLeaseLost': <'keep'>}");
  ck_assert_str_eq (get_protection ("vip"), "none");
  team_disconnect (team, 2);
  team_run (team, 120000);
  ck_assert_owner ("vip", "n2");
}
END_TEST

START_TEST (a_restart_of_corosync_moves_nothing)
{
  begin ();
  team_leave_ring (team, 2);
  team_run (team, 5000);
  team_reconnect (team, 2);
  team_run (team, 20000);
  ck_assert_runs_on ("vip-0", "n2");
}
END_TEST

START_TEST (a_blocked_group_can_be_declared_safe)
{
  begin ();
  team_set ("resource:vip-0", "{'SafeWithoutFencing': <'no'>}");
  team_power_off (team, 2);
  team_run (team, 60000);
  ck_assert_owner ("vip", "n2");
  team_set ("resource:vip-0", "{'SafeWithoutFencing': <'yes'>}");
  team_run (team, 1000);
  assert_taken_over ();
}
END_TEST

int
main (void)
{
  const TTest *const tests[] = {
    types_declare_which_new_resources_are_safe,
    the_protection_follows_the_groups,
    two_nodes_have_no_majority_to_take_over,
    a_node_that_returns_stops_its_copy_and_rejoins,
    a_fence_device_is_used_and_its_failure_is_survived,
    a_copy_that_outlives_its_lease_needs_fencing,
    a_restart_of_corosync_moves_nothing,
    a_blocked_group_can_be_declared_safe,
  };

  return team_check_run ("engine-unfenced", tests, G_N_ELEMENTS (tests));
}
