/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-checkpoint.h"
#include "cs-commit.h"
#include "cs-engine-state.h"
#include "cs-presence.h"
#include "cs-protection.h"
#include "cs-safety.h"
#include "team-clones.h"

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

static gboolean
plan_calls_it_void (const char *type, const char *claim)
{
  g_autofree char *text = NULL;

  ck_assert_fine (team_do (team, 1, "group:web", "CreateResource",
                           g_variant_new_parsed ("('new', %s, {'SafeWithoutFencing': <%s>}, @a{sv} {})", type, claim),
                           "{'plan': <true>}"));
  text = g_variant_print (team->result, FALSE);
  return strstr (text, "SafeWithoutFencing=yes has no effect") != NULL;
}

START_TEST (a_plan_warns_when_the_type_overrules_the_setting)
{
  team_begin (3);
  team_add_type (team, MOUNT);
  team_add_type (team, DATABASE ("sql"));
  team_add_type (team, DATABASE ("cache"));
  team_make (team, "web", 0);
  ck_assert (plan_calls_it_void ("cache", "yes"));
  ck_assert (plan_calls_it_void ("mount", "yes"));
  ck_assert (!plan_calls_it_void ("cache", "auto"));
  ck_assert (!plan_calls_it_void ("sql", "yes"));
  ck_assert (!plan_calls_it_void ("app", "yes"));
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

static void
saved_cb (CsEngine *engine, const char *subject, const GError *error)
{
  ck_assert_ptr_null (error);
}

START_TEST (a_module_can_ask_for_fencing)
{
  g_autofree char *key = NULL;
  CsTransaction *change;

  begin ();
  team_add_type (team, "{'Name': <'volume'>, 'Module': <'/v.so'>,"
                       "'Traits': <{'SafeWithoutFencing': 'true', 'SharesState': 'true'}>}");
  ck_assert_fine (team_do (team, 1, "group:vip", "CreateResource",
                           g_variant_new_parsed ("('data', 'volume', @a{sv} {}, @a{sv} {})"), NULL));
  team_run (team, 1000);
  ck_assert_str_eq (get_protection ("vip"), "safe");
  key = cs_checkpoint_build_key (team_resource (team, 2, "data")->id, "state");
  change = cs_engine_new_change (team->nodes[1].engine, NULL);
  cs_transaction_set (change, key, g_variant_new_parsed ("{'needs-fencing': <true>}"));
  cs_engine_commit_own (team->nodes[1].engine, change, saved_cb, "");
  team_flush (&team->nodes[1]);
  team_run (team, 1000);
  ck_assert_str_eq (get_protection ("vip"), "none");
  team_power_off (team, 2);
  team_run (team, 120000);
  ck_assert_owner ("vip", "n2");
  ck_assert_fine (team_do (team, 1, "node:n2", "ConfirmDown", NULL, TEAM_CONFIRM));
  team_run (team, 5000);
  assert_taken_over ();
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

START_TEST (a_stop_ends_in_the_turn_in_which_the_group_returns)
{
  TeamNode *node;
  TeamMonitor *monitor;
  CsReport *report;

  begin ();
  node = &team->nodes[1];
  monitor = team_monitor (team, 2, "vip-0");
  monitor->terminate_ms = 600000;
  team->is_taken_over = TRUE;
  team_disconnect (team, 2);
  team_run (team, 1000);
  team_reconnect (team, 2);
  team_run (team, 2000);
  ck_assert_int_eq (monitor->state, MONITOR_STOPPING);
  node->stall_until_us = team->now.steady_us + 2 * G_TIME_SPAN_SECOND;
  ck_assert_fine (team_do (team, 1, "group:vip", "Move", team_path (team, "n2"), NULL));
  team_run (team, 1000);
  ck_assert_str_eq (team_owner (team, "vip"), "n2");

  team_apply_at_once (node);
  monitor->state = MONITOR_DOWN;
  report = cs_report_new (CS_REPORT_STATE, monitor->id, monitor->run);
  report->state = CS_RESOURCE_OFFLINE;
  team_report (node, report);
  team_run (team, 2000);
  ck_assert_str_eq (team_state (team, 2, "vip-0"), "online");
  ck_assert_runs_on ("vip-0", "n2");
}
END_TEST

START_TEST (a_slow_fence_device_is_not_awaited)
{
  begin ();
  add_fence_device ();
  team->fence_ms = 3000;
  team_power_off (team, 2);
  team_run (team, 1000);
  ck_assert_uint_eq (team->fences, 1);
  assert_taken_over ();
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

/* Asks n2 while its Corosync lists the first @n_machines of n2, n1 and n3. */
static gboolean
may_be_replaced (const char *group, guint n_machines)
{
  static const char *const ids[] = { "2", "1", "3" };
  GPtrArray *machines = team->nodes[1].engine->presence->membership->machines;

  g_ptr_array_set_size (machines, 0);
  for (guint i = 0; i < n_machines; i++)
    g_ptr_array_add (machines, g_strdup (ids[i]));
  return cs_engine_may_be_replaced (team->nodes[1].engine, team_group (team, 2, group));
}

START_TEST (an_isolated_node_knows_that_a_safe_group_may_run_elsewhere)
{
  begin ();
  team_make (team, "web", 1);
  team_run (team, 1000);
  ck_assert (!may_be_replaced ("vip", 3));
  team->is_taken_over = TRUE;
  team_disconnect (team, 2);
  team_run (team, 1000);
  ck_assert (!may_be_replaced ("vip", 0));
  ck_assert (!may_be_replaced ("vip", 2));
  ck_assert (!may_be_replaced ("web", 1));
  ck_assert (may_be_replaced ("vip", 1));
}
END_TEST

START_TEST (a_group_that_was_left_running_is_not_shown_as_safe)
{
  begin ();
  team_stop_service (team, 2);
  team_run (team, 2000);
  ck_assert_str_eq (get_protection ("vip"), "none");
  team_start_service (team, 2);
  team_run (team, 2000);
  ck_assert_str_eq (get_protection ("vip"), "safe");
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

/* n3 has yet to get its vote back. Once n2 is isolated, it cannot know whether n1 and n3 have become a majority. */
static void
isolate_one_of_a_growing_pair (void)
{
  team_power_off (team, 3);
  team->nodes[2].has_vote = FALSE;
  team_run (team, 1000);
  team_disconnect (team, 2);
  team_run (team, 2 * TEAM_LEASE_MS);
}

START_TEST (a_safe_copy_ends_with_the_lease_if_a_pair_may_grow)
{
  begin ();
  isolate_one_of_a_growing_pair ();
  ck_assert_runs_on ("vip-0", "");
}
END_TEST

START_TEST (a_copy_that_needs_fencing_runs_on_if_a_pair_may_grow)
{
  begin ();
  team_set ("resource:vip-0", "{'SafeWithoutFencing': <'no'>}");
  isolate_one_of_a_growing_pair ();
  ck_assert_runs_on ("vip-0", "n2");
}
END_TEST

START_TEST (a_safe_copy_runs_on_in_a_cluster_of_two)
{
  team_begin (2);
  add_safe_group ();
  team_disconnect (team, 2);
  team_run (team, 2 * TEAM_LEASE_MS);
  ck_assert_runs_on ("vip-0", "n2");
}
END_TEST

int
main (void)
{
  const TTest *const tests[] = {
    types_declare_which_new_resources_are_safe,
    a_plan_warns_when_the_type_overrules_the_setting,
    the_protection_follows_the_groups,
    a_module_can_ask_for_fencing,
    two_nodes_have_no_majority_to_take_over,
    a_node_that_returns_stops_its_copy_and_rejoins,
    a_stop_ends_in_the_turn_in_which_the_group_returns,
    a_slow_fence_device_is_not_awaited,
    a_copy_that_outlives_its_lease_needs_fencing,
    a_restart_of_corosync_moves_nothing,
    an_isolated_node_knows_that_a_safe_group_may_run_elsewhere,
    a_group_that_was_left_running_is_not_shown_as_safe,
    a_blocked_group_can_be_declared_safe,
    a_safe_copy_ends_with_the_lease_if_a_pair_may_grow,
    a_copy_that_needs_fencing_runs_on_if_a_pair_may_grow,
    a_safe_copy_runs_on_in_a_cluster_of_two,
  };

  return team_check_run ("engine-unfenced", tests, G_N_ELEMENTS (tests));
}
