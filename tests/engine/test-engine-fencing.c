/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "team-check.h"

/* How nodes are cut off. */

#define CONFIRM "{'confirm': <'test'>}"

static void
make_online (const char *group,
             guint       owner)
{
  g_autofree char *object = g_strconcat ("group:", group, NULL), *name = g_strdup_printf ("n%u", owner);

  team_make (team, group, 2);
  if (owner != team->leader)
    ck_assert_fine (team_do (team, team->leader, object, "Move", team_path (team, name), NULL));
  ck_assert_fine (team_do (team, team->leader, object, "Online", NULL, NULL));
  team_run (team, 1000);
}

/* One device for all nodes. */
static void
protect_all (void)
{
  ck_assert_fine (team_do (team, 1, "cluster", "CreateFenceDevice", g_variant_new_parsed ("('switch', 'fence_apc', {'Plugs': <{'n2': '7'}>})"), NULL));
  ck_assert_fine (team_do (team, 1, "fence-device:switch", "SetPrivateProperties", g_variant_new_parsed ("({'ip': <'10.0.0.1'>, 'passwd': <'hush'>},)"), NULL));
  for (guint i = 1; i <= team->n_nodes; i++)
    {
      g_autofree char *node = g_strdup_printf ("node:n%u", i);

      ck_assert_fine (team_do (team, 1, node, "SetFenceLevels", g_variant_new_parsed ("([['switch']],)"), NULL));
    }
  team_run (team, 100);
}

static void
begin (void)
{
  team_begin (3);
  team->fence_ms = 3000;
  protect_all ();
  make_online ("web", 2);
  ck_assert_runs_on ("web-1", "n2");
}

START_TEST (a_lost_node_is_cut_off_and_its_groups_start_elsewhere)
{
  begin ();
  team_power_off (team, 2);
  team_run (team, 2500);
  ck_assert_owner ("web", "n2");
  ck_assert_int_eq (team_group (team, 3, "web")->state, CS_GROUP_BLOCKED);
  ck_assert_ptr_nonnull (strstr (team_group (team, 3, "web")->reason, "fencing is in progress"));
  team_run (team, 2500);
  ck_assert_uint_eq (team->fences, 1);
  ck_assert_str_ne (team_runs_on (team, "web-1"), "");
  ck_assert_str_ne (team_owner (team, "web"), "n2");
  ck_assert (team_has_event (team, "fencing-started", "n2"));
  ck_assert (team_has_event (team, "node-fenced", "n2"));
}
END_TEST

/* Whether one entry of the log has events of both kinds. */
static gboolean
go_together (const char *one,
             const char *other)
{
  for (guint i = 0; i < team->log->len; i++)
    {
      GPtrArray *events = ((TeamEntry *) team->log->pdata[i])->transaction->events;
      gboolean has_one = FALSE, has_other = FALSE;

      for (guint j = 0; j < events->len; j++)
        {
          const char *kind = "";

          g_variant_lookup (events->pdata[j], "kind", "&s", &kind);
          has_one |= g_str_equal (kind, one);
          has_other |= g_str_equal (kind, other);
        }
      if (has_one && has_other)
        return TRUE;
    }
  return FALSE;
}

START_TEST (one_entry_before_it_is_cut_off_and_one_after)
{
  begin ();
  team_power_off (team, 2);
  team_run (team, 5000);
  ck_assert (go_together ("node-lost", "fencing-wanted"));
  ck_assert (go_together ("node-fenced", "failover"));
}
END_TEST

START_TEST (a_node_that_is_only_cut_off_from_the_net_loses_its_power)
{
  begin ();
  team->fence_boot_ms = 2000;
  team_disconnect (team, 2);
  team_run (team, 6000);
  ck_assert_uint_eq (team->fences, 1);
  ck_assert_str_ne (team_runs_on (team, "web-1"), "n2");
  ck_assert_str_ne (team_runs_on (team, "web-1"), "");
  team_reconnect (team, 2);
  team_run (team, 5000);
  ck_assert_str_eq (cs_node_get_state (cs_model_get_node (team->nodes[0].model, "2")), "up");
  ck_assert_uint_eq (team->fences, 1);
  ck_assert (!team_has_event (team, "fencing-suspicious", "n2"));
}
END_TEST

START_TEST (what_fails_is_tried_again_from_another_node)
{
  begin ();
  team->fence = FENCE_FAILS;
  team_power_off (team, 2);
  team_run (team, 5000);
  ck_assert_uint_eq (team->fences, 1);
  ck_assert_uint_eq (team->fenced_from, 1);
  ck_assert_ptr_nonnull (strstr (team_group (team, 3, "web")->reason, "it does not answer"));
  team_run (team, 12000);
  ck_assert_uint_eq (team->fences, 2);
  ck_assert_uint_eq (team->fenced_from, 3);
  ck_assert_owner ("web", "n2");
  team->fence = FENCE_WORKS;
  team_run (team, 25000);
  ck_assert_str_ne (team_runs_on (team, "web-1"), "");
  ck_assert (team_has_event (team, "fencing-failed", "n2"));
}
END_TEST

START_TEST (who_was_started_anew_unnoticed_gives_no_answer)
{
  begin ();
  team->fence = FENCE_FAILS;
  team_power_off (team, 2);
  team_run (team, 5000);
  team->fence = FENCE_IS_MUTE;
  team_run (team, 12000);
  ck_assert_uint_eq (team->fenced_from, 3);
  team->fence = FENCE_WORKS;
  g_clear_pointer (&team->nodes[2].engine, cs_engine_free); /* no view is without it */
  team_start_service (team, 3);
  team_run (team, 30000);
  ck_assert_str_ne (team_runs_on (team, "web-1"), "");
}
END_TEST

START_TEST (who_gives_no_answer_has_failed)
{
  begin ();
  team->fence = FENCE_IS_MUTE;
  team_power_off (team, 2);
  team_run (team, 60000);
  ck_assert_uint_eq (team->fences, 1);
  team->fence = FENCE_WORKS;
  team_run (team, 600000);
  ck_assert_str_ne (team_runs_on (team, "web-1"), "");
}
END_TEST

START_TEST (the_next_leader_goes_on)
{
  begin ();
  make_online ("one", 1);
  team_power_off (team, 2);
  team_run (team, 1000);
  ck_assert_uint_eq (team->fences, 1);
  team_kill_service (team, 1);
  team_run (team, 500);
  team_start_service (team, 1);
  team_run (team, 10000);
  ck_assert_uint_le (team->fences, 2);
  ck_assert_str_ne (team_runs_on (team, "web-1"), "");
}
END_TEST

START_TEST (contact_that_is_lost_for_a_moment_begins_nothing_anew)
{
  g_autoptr(CsMembership) nobody = cs_membership_new ();

  begin ();
  team_power_off (team, 2);
  team_run (team, 1000);
  ck_assert_uint_eq (team->fences, 1);
  cs_engine_set_membership (team->nodes[0].engine, nobody, &team->now);
  team_flush (&team->nodes[0]);
  team_run (team, 10000);
  ck_assert_uint_eq (team->fences, 1);
  ck_assert_str_ne (team_runs_on (team, "web-1"), "");
}
END_TEST

START_TEST (an_operator_has_a_node_cut_off)
{
  begin ();
  team->fence_boot_ms = 30000;
  ck_assert_fine (team_do (team, 3, "node:n2", "Fence", NULL, NULL));
  team_run (team, 6000);
  ck_assert_uint_eq (team->fences, 1);
  ck_assert_str_ne (team_runs_on (team, "web-1"), "");
  ck_assert_str_ne (team_owner (team, "web"), "n2");
  team_run (team, 60000);
  ck_assert_str_eq (cs_node_get_state (cs_model_get_node (team->nodes[0].model, "2")), "up");
  ck_assert_uint_eq (team->fences, 1);
}
END_TEST

START_TEST (the_node_that_leads_can_be_cut_off_too)
{
  begin ();
  make_online ("one", 1);
  ck_assert_fine (team_do (team, 3, "node:n1", "Fence", NULL, NULL));
  team_run (team, 10000);
  ck_assert_uint_ne (team->fenced_from, 1);
  ck_assert (!team->nodes[0].is_on);
  ck_assert_str_ne (team_runs_on (team, "one-1"), "");
  ck_assert_uint_eq (team->fences, 1);
}
END_TEST

START_TEST (a_rebooted_node_stays_out_until_its_slow_agent_ends)
{
  begin ();
  team->fence = FENCE_FAILS;
  team->fence_ms = 30000;
  team_power_off (team, 2);
  team_run (team, 3000);
  ck_assert_fine (team_do (team, 1, "node:n2", "ConfirmDown", NULL, TEAM_CONFIRM));
  team_power_on (team, 2);
  team_run (team, 20000);
  ck_assert_str_ne (team_runs_on (team, "web-1"), "");
  ck_assert (!cs_node_is_admitted (cs_model_get_node (team->nodes[0].model, "2")));
  team_run (team, 10000);
  ck_assert (cs_node_is_admitted (cs_model_get_node (team->nodes[0].model, "2")));
  ck_assert (!team_has_event (team, "fencing-failed", "n2"));
}
END_TEST

START_TEST (a_node_that_comes_back_in_time_is_let_in)
{
  begin ();
  ck_assert_fine (team_do (team, 1, "cluster", "SetProperties", g_variant_new_parsed ("({'FenceDelayMs': <uint32 5000>},)"), NULL));
  team_disconnect (team, 2);
  team_run (team, 3000);
  ck_assert_uint_eq (team->fences, 0);
  team_reconnect (team, 2);
  team_run (team, 20000);
  ck_assert_uint_eq (team->fences, 0);
  ck_assert_runs_on ("web-1", "n2");
  ck_assert (team_has_event (team, "fencing-cancelled", "n2"));
}
END_TEST

START_TEST (a_node_whose_corosync_is_started_anew_is_not_cut_off)
{
  begin ();
  team_leave_ring (team, 2);
  team_run (team, 3000);
  ck_assert_ptr_nonnull (strstr (team_group (team, 3, "web")->reason, "Corosync was stopped there"));
  team_reconnect (team, 2);
  team_run (team, 60000);
  ck_assert_uint_eq (team->fences, 0);
  ck_assert (team_has_event (team, "node-away", "n2"));
  ck_assert (!team_has_event (team, "node-lost", "n2"));
  ck_assert_runs_on ("web-1", "n2");
  ck_assert_str_eq (cs_node_get_state (cs_model_get_node (team->nodes[0].model, "2")), "up");
}
END_TEST

/* Also when it led: the next leader knows it, too. */
START_TEST (a_node_whose_corosync_stays_away_is_cut_off_in_the_end)
{
  begin ();
  make_online ("one", 1);
  team_leave_ring (team, 1);
  team_run (team, 9500);
  ck_assert_uint_eq (team->fences, 0);
  team_run (team, 1000);
  ck_assert_uint_eq (team->fences, 1);
  team_run (team, 5000);
  ck_assert_str_ne (team_runs_on (team, "one-1"), "");
  ck_assert_str_ne (team_runs_on (team, "one-1"), "n1");
}
END_TEST

START_TEST (a_node_that_does_not_rejoin_is_reported_as_lost)
{
  team_begin (3);
  make_online ("web", 2);
  team_leave_ring (team, 2);
  team_run (team, 9500);
  ck_assert (team_has_event (team, "node-away", "n2"));
  ck_assert (!team_has_event (team, "node-lost", "n2"));
  team_run (team, 1000);
  ck_assert (team_has_event (team, "node-lost", "n2"));
}
END_TEST

/* All lose power, and all but one are up again. */
static void
restart_all_but (guint late)
{
  for (guint i = 1; i <= team->n_nodes; i++)
    team_power_off (team, i);
  team_run (team, 1000);
  for (guint i = 1; i <= team->n_nodes; i++)
    if (i != late)
      team_power_on (team, i);
}

START_TEST (a_node_without_quorum_promises_no_end_of_its_wait)
{
  begin ();
  restart_all_but (2);
  team_power_off (team, 1);
  team_run (team, 60000);
  ck_assert_str_eq (team_group (team, 3, "web")->reason, "owner “n2” is unreachable");
}
END_TEST

START_TEST (when_all_start_who_boots_last_is_not_cut_off)
{
  begin ();
  restart_all_but (2);
  team_run (team, 25000);
  ck_assert (!team_has_event (team, "node-lost", "n2"));
  ck_assert_ptr_nonnull (strstr (team_group (team, 3, "web")->reason, "waits up to 30 seconds for owner"));
  team_power_on (team, 2);
  team_run (team, 10000);
  ck_assert_uint_eq (team->fences, 0);
  ck_assert_runs_on ("web-1", "n2");
  /* It was heard of: whatever becomes of it now is dealt with at once. */
  team_power_off (team, 2);
  team_run (team, 5000);
  ck_assert_uint_eq (team->fences, 1);
  ck_assert_str_ne (team_runs_on (team, "web-1"), "");
}
END_TEST

/* Also when another node leads meanwhile. */
START_TEST (when_all_start_who_does_not_boot_is_cut_off_in_the_end)
{
  team_begin (5);
  team->fence_ms = 3000;
  protect_all ();
  make_online ("web", 5);
  restart_all_but (5);
  team_run (team, 10000);
  ck_assert_uint_eq (team->leader, 1);
  team_power_off (team, 1);
  team_run (team, 19000);
  ck_assert_uint_eq (team->leader, 2);
  ck_assert_uint_eq (team->fences, 0);
  team_run (team, 6000);
  ck_assert_uint_eq (team->fences, 1);
  ck_assert (team_has_event (team, "node-fenced", "n5"));
  ck_assert_str_ne (team_runs_on (team, "web-1"), "");
}
END_TEST

START_TEST (who_was_to_be_cut_off_before_all_start_is_not)
{
  begin ();
  team_power_off (team, 2);
  team_run (team, 1000);
  ck_assert_uint_eq (team->fences, 1);
  restart_all_but (2);
  team_run (team, 25000);
  ck_assert_uint_eq (team->fences, 1);
  ck_assert_ptr_nonnull (strstr (team_group (team, 3, "web")->reason, "unless the node boots"));
  /* It has booted, and is yet to be admitted when its time is over. */
  team->commit_ms = 10000;
  team_power_on (team, 2);
  team_run (team, 20000);
  ck_assert_uint_eq (team->fences, 1);
  ck_assert_str_eq (cs_node_get_state (cs_model_get_node (team->nodes[0].model, "2")), "up");
  ck_assert_str_ne (team_runs_on (team, "web-1"), "");
}
END_TEST

START_TEST (without_devices_nothing_is_done)
{
  team_begin (3);
  make_online ("web", 2);
  ck_assert_refused (team_do (team, 1, "node:n2", "Fence", NULL, NULL), CLUSTER_ERROR_INVALID_STATE);
  team_power_off (team, 2);
  team_run (team, 60000);
  ck_assert_uint_eq (team->fences, 0);
  ck_assert_ptr_nonnull (strstr (team_group (team, 3, "web")->reason, "has no fence device"));
}
END_TEST

START_TEST (fencing_a_lost_idle_node_is_refused_with_advice)
{
  begin ();
  team_power_off (team, 3);
  team_run (team, 60000);
  ck_assert_refused (team_do (team, 1, "node:n3", "Fence", NULL, NULL), CLUSTER_ERROR_INVALID_STATE);
  ck_assert_ptr_nonnull (strstr (team_last_error (team), "cluster node confirm-down n3"));
  ck_assert_fine (team_do (team, 1, "node:n3", "ConfirmDown", NULL, CONFIRM));
  team_run (team, 1000);
  ck_assert_refused (team_do (team, 1, "node:n3", "Fence", NULL, NULL), CLUSTER_ERROR_INVALID_STATE);
  ck_assert_ptr_nonnull (strstr (team_last_error (team), "already down"));
  ck_assert_uint_eq (team->fences, 0);
}
END_TEST

START_TEST (devices_are_asked_from_time_to_time)
{
  CsFenceDevice *device;
  g_autofree char *id = NULL;

  begin ();
  team_run (team, 700000);
  ck_assert_uint_ge (team->fence_tests, 1);
  id = cs_model_find (team->nodes[2].model, CS_OBJECT_FENCE_DEVICE, "switch");
  device = cs_model_get_fence_device (team->nodes[2].model, id);
  ck_assert_str_eq (cs_fence_device_get_state (device), "ready");
  ck_assert_str_eq (cs_fence_device_get_plug (device, "n2"), "7");
  ck_assert_str_eq (cs_fence_device_get_plug (device, "n3"), "n3");
  team->fence = FENCE_FAILS;
  ck_assert_refused (team_do (team, 3, "fence-device:switch", "Test", team_path (team, "n2"), NULL), CLUSTER_ERROR_FAILED);
  team_run (team, 1000);
  ck_assert_str_eq (cs_fence_device_get_state (device), "failed");
  ck_assert (team_has_event (team, "fence-device-failed", "switch"));
  team->fence = FENCE_WORKS;
  ck_assert_fine (team_do (team, 3, "fence-device:switch", "Test", team_path (team, "n2"), NULL));
  team_run (team, 100);
  ck_assert_str_eq (cs_fence_device_get_state (device), "ready");
  ck_assert_runs_on ("web-1", "n2");
}
END_TEST

START_TEST (devices_are_checked)
{
  begin ();
  ck_assert_refused (team_do (team, 1, "cluster", "CreateFenceDevice", g_variant_new_parsed ("('x', '../bin/sh', @a{sv} {})"), NULL), CLUSTER_ERROR_INVALID_ARGUMENT);
  ck_assert_refused (team_do (team, 1, "cluster", "CreateFenceDevice", g_variant_new_parsed ("('x', 'fence_scsi', @a{sv} {})"), NULL), CLUSTER_ERROR_UNSUPPORTED);
  ck_assert_refused (team_do (team, 1, "cluster", "CreateFenceDevice", g_variant_new_parsed ("('switch', 'fence_apc', @a{sv} {})"), NULL), CLUSTER_ERROR_EXISTS);
  ck_assert_refused (team_do (team, 1, "node:n1", "SetFenceLevels", g_variant_new_parsed ("([['nothing']],)"), NULL), CLUSTER_ERROR_NOT_FOUND);
  ck_assert_refused (team_do (team, 1, "node:n1", "SetFenceLevels", g_variant_new_parsed ("(@aas [[]],)"), NULL), CLUSTER_ERROR_INVALID_ARGUMENT);
  ck_assert_refused (team_do (team, 1, "fence-device:switch", "Delete", NULL, NULL), CLUSTER_ERROR_NOT_EMPTY);
  for (guint i = 1; i <= 3; i++)
    {
      g_autofree char *node = g_strdup_printf ("node:n%u", i);

      ck_assert_fine (team_do (team, 1, node, "SetFenceLevels", g_variant_new_parsed ("(@aas [],)"), NULL));
    }
  ck_assert_fine (team_do (team, 1, "fence-device:switch", "Rename", g_variant_new ("(s)", "other"), NULL));
  ck_assert_fine (team_do (team, 1, "fence-device:other", "Delete", NULL, NULL));
  team_run (team, 100);
  ck_assert_ptr_null (cs_model_find (team->nodes[2].model, CS_OBJECT_FENCE_DEVICE, "other"));
}
END_TEST

int
main (void)
{
  const TTest *const tests[] = {
    a_lost_node_is_cut_off_and_its_groups_start_elsewhere, one_entry_before_it_is_cut_off_and_one_after, a_node_that_is_only_cut_off_from_the_net_loses_its_power, what_fails_is_tried_again_from_another_node,
    who_gives_no_answer_has_failed, the_next_leader_goes_on, contact_that_is_lost_for_a_moment_begins_nothing_anew,
    an_operator_has_a_node_cut_off, a_rebooted_node_stays_out_until_its_slow_agent_ends,
    the_node_that_leads_can_be_cut_off_too, a_node_that_comes_back_in_time_is_let_in,
    a_node_whose_corosync_is_started_anew_is_not_cut_off, a_node_whose_corosync_stays_away_is_cut_off_in_the_end, a_node_without_quorum_promises_no_end_of_its_wait, when_all_start_who_boots_last_is_not_cut_off,
    when_all_start_who_does_not_boot_is_cut_off_in_the_end, who_was_to_be_cut_off_before_all_start_is_not, without_devices_nothing_is_done, devices_are_asked_from_time_to_time,
    a_node_that_does_not_rejoin_is_reported_as_lost, devices_are_checked, who_was_started_anew_unnoticed_gives_no_answer,
    fencing_a_lost_idle_node_is_refused_with_advice,
  };

  return team_check_run ("engine-fencing", tests, G_N_ELEMENTS (tests));
}
