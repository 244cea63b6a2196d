/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-protection.h"
#include "team-check.h"

/* When a fence device counts as protection, and which of two partitioned nodes survives. */

static void
protect (const char *agent)
{
  ck_assert_fine (
    team_do (team, 1, "cluster", "CreateFenceDevice", g_variant_new_parsed ("('pdu', %s, @a{sv} {})", agent), NULL));
  for (guint i = 1; i <= team->n_nodes; i++)
    {
      g_autofree char *node = g_strdup_printf ("node:n%u", i);

      ck_assert_fine (team_do (team, 1, node, "SetFenceLevels", g_variant_new_parsed ("([['pdu']],)"), NULL));
    }
  team_run (team, 100);
}

static int
set_plugs (const char *plugs)
{
  return team_do (team, 1, "fence-device:pdu", "SetProperties",
                  g_variant_new_parsed ("({'Plugs': <%@a{ss}>},)", g_variant_new_parsed (plugs)), NULL);
}

static const char *
get_state (void)
{
  team_run (team, 100);
  return cs_protection_get_state (team->nodes[0].model, NULL);
}

static gboolean
validate_says (const char *words)
{
  g_autofree char *findings = NULL;

  ck_assert_fine (team_do (team, 1, "cluster", "Validate", NULL, NULL));
  findings = g_variant_print (team->result, FALSE);
  return strstr (findings, words) != NULL;
}

START_TEST (misspelled_plugs_are_refused)
{
  team_begin (2);
  protect ("fence_apc");
  ck_assert_refused (set_plugs ("{'N1': '1', 'n2.example.org': '2'}"), CLUSTER_ERROR_INVALID_ARGUMENT);
  ck_assert_ptr_nonnull (strstr (team_last_error (team), "n2.example.org"));
  ck_assert_refused (set_plugs ("{'n1': '', 'n2': '2'}"), CLUSTER_ERROR_INVALID_ARGUMENT);
  ck_assert_fine (set_plugs ("{'n1': '1', 'n2': '2', 'future': '3'}"));
  ck_assert_str_eq (get_state (), "protected");
  ck_assert_fine (set_plugs ("{'n1': '1', 'future': '3'}"));
  ck_assert_str_eq (get_state (), "partly-protected");
  ck_assert (validate_says ("future"));
  ck_assert (validate_says ("No fence level of node “n2” works"));
  ck_assert (!validate_says ("not configured"));
}
END_TEST

START_TEST (nodes_that_share_a_plug_are_not_protected)
{
  team_begin (3);
  protect ("fence_apc");
  ck_assert_fine (set_plugs ("{'n1': '1', 'n2': '1', 'n3': '3'}"));
  ck_assert_str_eq (get_state (), "partly-protected");
  ck_assert (validate_says ("has the same plug"));
  ck_assert_fine (
    team_do (team, 1, "fence-device:pdu", "SetPrivateProperties", g_variant_new_parsed ("({'plug': <'4'>},)"), NULL));
  ck_assert_str_eq (get_state (), "not-protected");
}
END_TEST

static void
add_device (const char *name, const char *agent, const char *parameters, const char *node)
{
  ck_assert_fine (team_do (
    team, 1, "cluster", "CreateFenceDevice",
    g_variant_new_parsed ("(%s, %s, {'PrivateProperties': %v})", name, agent, g_variant_new_parsed (parameters)),
    NULL));
  ck_assert_fine (team_do (team, 1, node, "SetFenceLevels", g_variant_new_parsed ("([[%s]],)", name), NULL));
}

static void
assert_owner_is_not_fenced (const char *reason)
{
  team_online ("web", 1);
  ck_assert_str_eq (get_state (), "not-protected");
  ck_assert_refused (team_do (team, 2, "node:n1", "Fence", NULL, NULL), CLUSTER_ERROR_INVALID_STATE);
  team_power_off (team, 1);
  team_run (team, 60000);
  ck_assert_uint_eq (team->fences, 0);
  ck_assert_ptr_nonnull (strstr (team_group (team, 2, "web")->reason, reason));
}

START_TEST (devices_with_one_target_do_not_fire_until_corrected)
{
  team_begin (3);
  add_device ("a", "fence_ipmilan", "{'ip': <'bmc-2'>}", "node:n1");
  add_device ("b", "fence_redfish", "{'ip': <'bmc-2'>}", "node:n2");
  ck_assert_refused (team_do (team, 1, "fence-device:b", "Test", team_path (team, "n2"), NULL), CLUSTER_ERROR_FAILED);
  assert_owner_is_not_fenced ("in device “b”");
  ck_assert_fine (
    team_do (team, 2, "fence-device:a", "SetPrivateProperties", g_variant_new_parsed ("({'ip': <'bmc-1'>},)"), NULL));
  team_run (team, 30000);
  ck_assert_uint_eq (team->fences, 1);
}
END_TEST

START_TEST (a_stored_parameter_can_void_the_proof)
{
  team_begin (3);
  add_device ("a", "fence_vmware", "{'vmware_type': <'server1'>}", "node:n1");
  assert_owner_is_not_fenced ("vmware_type");
}
END_TEST

START_TEST (sbd_counts_only_while_the_node_confirms_it)
{
  team_begin (3);
  protect ("fence_sbd");
  team_run (team, 10000);
  ck_assert_str_eq (get_state (), "protected");
  team->fence = FENCE_ONLY_ANSWERS;
  team_run (team, 10000);
  assert_owner_is_not_fenced ("“pdu” cannot be used");
}
END_TEST

START_TEST (sbd_with_a_weak_watchdog_counts_only_if_that_is_allowed)
{
  team_begin (3);
  team->fence = FENCE_IS_WEAK_SBD;
  protect ("fence_sbd");
  team_run (team, 10000);
  ck_assert_str_eq (get_state (), "not-protected");
  team_set ("cluster", "{'AllowWeakWatchdog': <true>}");
  team_run (team, 1000);
  ck_assert_str_eq (get_state (), "protected");
}
END_TEST

/* The failure outlasts the node's return and the periodic checks. */
static void
fail_attempt (guint n_nodes)
{
  team_begin (n_nodes);
  add_device ("switch", "fence_apc", "@a{sv} {}", "node:n1");
  team_online ("web", 1);
  team->fence = FENCE_ONLY_ANSWERS;
  ck_assert_str_eq (get_state (), "partly-protected");
  team_power_off (team, 1);
  team_run (team, 30000);
  team_power_on (team, 1);
  team_run (team, 700000);
  ck_assert_str_eq (get_state (), "not-protected");
  team->fence = FENCE_WORKS;
}

START_TEST (a_failed_attempt_counts_until_the_device_fences)
{
  fail_attempt (3);
  team->fence_boot_ms = 20000;
  ck_assert_fine (team_do (team, 2, "node:n1", "Fence", NULL, NULL));
  team_run (team, 60000);
  ck_assert_str_eq (get_state (), "partly-protected");
}
END_TEST

START_TEST (a_failed_attempt_without_quorum_counts_until_a_test)
{
  fail_attempt (2);
  ck_assert_fine (team_do (team, 2, "fence-device:switch", "Test", team_path (team, "n1"), NULL));
  ck_assert_str_eq (get_state (), "partly-protected");
}
END_TEST

START_TEST (a_lost_check_is_repeated_and_is_no_failure)
{
  team_begin (3);
  team->fence = FENCE_IS_NOT_ASKED;
  protect ("fence_apc");
  team_run (team, 5000);
  ck_assert_str_eq (get_state (), "protected");
  team->fence = FENCE_FAILS;
  team_run (team, 15000);
  ck_assert_str_eq (get_state (), "not-protected");
}
END_TEST

START_TEST (the_dummy_agent_protects_nothing)
{
  team_begin (2);
  protect ("fence_dummy");
  ck_assert_str_eq (get_state (), "not-protected");
  ck_assert (validate_says ("fence_dummy does not power off"));
}
END_TEST

START_TEST (a_device_is_checked_after_each_change)
{
  team_begin (3);
  team->fence = FENCE_FAILS;
  protect ("fence_apc");
  team_run (team, 5000);
  ck_assert_str_eq (get_state (), "not-protected");
  team->fence = FENCE_WORKS;
  ck_assert_fine (
    team_do (team, 1, "fence-device:pdu", "SetPrivateProperties", g_variant_new_parsed ("({'ip': <'pdu-2'>},)"), NULL));
  team_run (team, 5000);
  ck_assert_str_eq (get_state (), "protected");
}
END_TEST

START_TEST (a_device_is_checked_from_both_of_two_nodes)
{
  g_autoptr (GPtrArray) devices = NULL;
  const char *node = "";

  team_begin (2);
  protect ("fence_apc");
  team_run (team, 5000);
  devices = cs_model_list (team->nodes[0].model, CS_OBJECT_FENCE_DEVICE);
  g_variant_lookup (cs_properties_get (&((CsFenceDevice *) devices->pdata[0])->properties, CS_FENCE_DEVICE_LAST_TEST),
                    "node", "&s", &node);
  ck_assert_uint_eq (team->fence_tests, 2);
  ck_assert_str_eq (node, team->nodes[2 - team->leader].name);
}
END_TEST

START_TEST (a_check_of_the_old_parameters_is_ignored)
{
  team_begin (2);
  team->fence_ms = 30000;
  protect ("fence_apc");
  team_run (team, 5000);
  team->fence_ms = 100;
  ck_assert_fine (
    team_do (team, 1, "fence-device:pdu", "SetPrivateProperties", g_variant_new_parsed ("({'ip': <'pdu-2'>},)"), NULL));
  team_run (team, 5000);
  team->fence = FENCE_FAILS;
  team_run (team, 30000);
  ck_assert_str_eq (get_state (), "protected");
}
END_TEST

START_TEST (a_slow_device_is_not_asked_twice)
{
  team_begin (3);
  protect ("fence_apc");
  ck_assert_fine (team_do (team, 1, "fence-device:pdu", "SetPrivateProperties",
                           g_variant_new_parsed ("({'power_timeout': <'900'>},)"), NULL));
  team_online ("web", 1);
  team->fence_ms = 800000;
  team_power_off (team, 1);
  team_run (team, 810000);
  ck_assert_uint_eq (team->fences, 1);
  ck_assert_str_ne (team_runs_on (team, "web-0"), "");
}
END_TEST

/* n1 owns the only group, so it is first in the race while it is healthy. */
static void
begin_pair (void)
{
  team_begin (2);
  team->fence_ms = 1000;
  team->fence_boot_ms = 0;
  protect ("fence_apc");
  team_online ("web", 1);
  ck_assert_runs_on ("web-0", "n1");
}

static void
fail_group (const char *resource)
{
  g_autofree char *object = g_strconcat ("resource:", resource, NULL);

  team_set (object, "{'RestartAction': <'none'>}");
  ck_assert_fine (team_do (team, 1, object, "Fail", NULL, NULL));
  team_run (team, 500);
}

static void
assert_survivor (guint number)
{
  team_disconnect (team, 2);
  team_run (team, 80000); /* five turns of 15 s */
  ck_assert_uint_eq (team->fences, 1);
  ck_assert (team->nodes[number - 1].is_on);
  ck_assert (!team->nodes[2 - number].is_on);
}

START_TEST (the_healthy_owner_wins)
{
  begin_pair ();
  assert_survivor (1);
}
END_TEST

START_TEST (the_node_without_a_link_loses)
{
  begin_pair ();
  team->nodes[0].is_unplugged = TRUE;
  assert_survivor (2);
}
END_TEST

START_TEST (the_node_whose_groups_have_failed_loses)
{
  begin_pair ();
  fail_group ("web-0");
  assert_survivor (2);
}
END_TEST

START_TEST (a_healthy_group_outweighs_a_failed_one)
{
  begin_pair ();
  team_online ("db", 1);
  if (!g_str_equal (team_owner (team, "db"), "n1"))
    ck_assert_fine (team_do (team, 1, "group:db", "Move", team_path (team, "n1"), NULL));
  team_run (team, 1000);
  fail_group ("web-0");
  assert_survivor (1);
}
END_TEST

START_TEST (no_link_is_worse_than_failed_groups)
{
  begin_pair ();
  fail_group ("web-0");
  team->nodes[1].is_unplugged = TRUE;
  assert_survivor (1);
}
END_TEST

START_TEST (one_of_two_nodes_without_a_link_survives)
{
  begin_pair ();
  team->nodes[0].is_unplugged = team->nodes[1].is_unplugged = TRUE;
  assert_survivor (1);
}
END_TEST

/* n1 has the first turn, but notices the loss only when the second turn of n2 has come. */
START_TEST (a_node_that_was_paused_loses)
{
  begin_pair ();
  team->detection_ms = 100;
  team_run (team, 1000);
  team_freeze (team, 1, FALSE);
  team_disconnect (team, 1);
  team_run (team, 4900);
  team_thaw (team, 1);
  assert_survivor (2);
}
END_TEST

/* The node that owns the group loses power, and boots in 20 s. Its fence device takes 23 s. */
static void
outrun_device (guint number)
{
  g_autofree char *name = g_strdup_printf ("n%u", number);

  begin_pair ();
  team_do (team, 1, "group:web", "Move", team_path (team, name), NULL);
  team_run (team, 1000);
  team->fence_ms = 23000;
  team->fence_boot_ms = 20000;
  team_power_off (team, number);
  team_run (team, 20000);
  team_power_on (team, number);
  team_run (team, 2000);
}

static void
assert_fenced_once (void)
{
  team_run (team, 300000);
  ck_assert_uint_eq (team->fences, 1);
  ck_assert_str_ne (team_runs_on (team, "web-0"), "");
  ck_assert (team->nodes[0].is_on && team->nodes[1].is_on);
}

START_TEST (a_node_that_outruns_its_device_hands_over_and_is_fenced_once)
{
  outrun_device (2);
  ck_assert_runs_on ("web-0", "n1");
  assert_fenced_once ();
}
END_TEST

/* It knows nothing of the fencing, and admits itself. */
START_TEST (a_coordinator_that_outruns_its_device_is_fenced_once)
{
  outrun_device (1);
  assert_fenced_once ();
}
END_TEST

/* The node boots before the turn of the survivor comes, and finds the operator's request still in the log. */
START_TEST (a_coordinator_that_an_operator_fences_is_fenced_once)
{
  begin_pair ();
  team->fence_boot_ms = 2000;
  ck_assert_fine (team_do (team, 2, "node:n1", "Fence", NULL, NULL));
  assert_fenced_once ();
}
END_TEST

static void
assert_restart_is_not_fenced (guint n_nodes)
{
  team_begin (n_nodes);
  protect ("fence_apc");
  team_online ("web", 1);
  for (guint i = 0; i < team->n_nodes; i++)
    team->nodes[i].was_wedged = TRUE;
  team_disconnect (team, 1);
  team_run (team, 7000);
  team_reconnect (team, 1);
  team_run (team, 30000);
  ck_assert_uint_eq (team->fences, 0);
  ck_assert_runs_on ("web-0", "n1");
}

START_TEST (one_of_two_nodes_may_restart_a_wedged_corosync)
{
  assert_restart_is_not_fenced (2);
}
END_TEST

START_TEST (one_of_three_nodes_may_restart_a_wedged_corosync)
{
  assert_restart_is_not_fenced (3);
}
END_TEST

int
main (void)
{
  const TTest *const tests[] = {
    misspelled_plugs_are_refused,
    nodes_that_share_a_plug_are_not_protected,
    devices_with_one_target_do_not_fire_until_corrected,
    a_stored_parameter_can_void_the_proof,
    sbd_counts_only_while_the_node_confirms_it,
    sbd_with_a_weak_watchdog_counts_only_if_that_is_allowed,
    a_failed_attempt_counts_until_the_device_fences,
    a_failed_attempt_without_quorum_counts_until_a_test,
    a_lost_check_is_repeated_and_is_no_failure,
    the_dummy_agent_protects_nothing,
    a_device_is_checked_after_each_change,
    a_device_is_checked_from_both_of_two_nodes,
    a_check_of_the_old_parameters_is_ignored,
    a_slow_device_is_not_asked_twice,
    the_healthy_owner_wins,
    the_node_without_a_link_loses,
    the_node_whose_groups_have_failed_loses,
    a_healthy_group_outweighs_a_failed_one,
    no_link_is_worse_than_failed_groups,
    one_of_two_nodes_without_a_link_survives,
    a_node_that_was_paused_loses,
    a_node_that_outruns_its_device_hands_over_and_is_fenced_once,
    a_coordinator_that_outruns_its_device_is_fenced_once,
    a_coordinator_that_an_operator_fences_is_fenced_once,
    one_of_two_nodes_may_restart_a_wedged_corosync,
    one_of_three_nodes_may_restart_a_wedged_corosync,
  };

  return team_check_run ("engine-protection", tests, G_N_ELEMENTS (tests));
}
