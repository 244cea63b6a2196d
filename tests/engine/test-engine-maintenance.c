/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-jobs.h"
#include "team-check.h"

/* Nodes that are stopped, shut down, drained or evicted, while something else happens. */

static const char *
path_of (const char *node_id)
{
  return cs_model_get_node (team->nodes[0].model, node_id)->path;
}

static void
move (const char *group,
      const char *node)
{
  ck_assert_fine (team_do (team, 1, group, "Move", team_path (team, node), NULL));
  team_run (team, 1000);
}

/* A group on n2, which can be cut off. */
static void
begin (guint n_nodes)
{
  team_begin (n_nodes);
  team->hears_machines = TRUE;
  ck_assert_fine (team_do (team, 1, "cluster", "CreateFenceDevice", g_variant_new_parsed ("('switch', 'fence_apc', @a{sv} {})"), NULL));
  ck_assert_fine (team_do (team, 1, "node:n2", "SetFenceLevels", g_variant_new_parsed ("([['switch']],)"), NULL));
  team_online ("web", 1);
  move ("group:web", "n2");
}

static void
shut_down_n1 (void)
{
  cs_engine_shut_down (team->nodes[0].engine, TRUE, &team->now);
  team_flush (&team->nodes[0]);
  team_view (team);
}

START_TEST (a_service_may_stay_stopped)
{
  for (guint n_nodes = 2; n_nodes <= 3; n_nodes++)
    {
      begin (n_nodes);
      team_stop_service (team, 2);
      team_run (team, 300000);
      ck_assert_uint_eq (team->fences, 0);
      ck_assert_ptr_nonnull (strstr (team_group (team, 1, "web")->reason, "stopped with its resources left running"));
      ck_assert_refused (team_do (team, 1, "node:n2", "ConfirmDown", NULL, TEAM_CONFIRM), CLUSTER_ERROR_INVALID_STATE);
      team_start_service (team, 2);
      team_run (team, 3000);
      ck_assert_seen (1, "web-0", "online");
      ck_assert_owner ("web", "n2");
      team_kill_service (team, 2); /* that is a failure */
      team_run (team, 60000);
      ck_assert_uint_eq (team->fences, 1);
    }
}
END_TEST

START_TEST (a_machine_without_its_service_can_die_or_be_cut_off)
{
  for (guint is_asked = 0; is_asked < 2; is_asked++)
    {
      begin (3);
      team_stop_service (team, 2);
      team_run (team, 60000);
      if (is_asked)
        ck_assert_fine (team_do (team, 1, "node:n2", "Fence", NULL, NULL));
      else
        team_power_off (team, 2);
      team_run (team, 10000);
      ck_assert_uint_eq (team->fences, 1);
      ck_assert_seen (1, "web-0", "online");
    }
}
END_TEST

START_TEST (nothing_goes_back_to_a_node_that_shuts_down)
{
  team_begin (3);
  team_online ("web", 1);
  team_online ("slow", 1);
  team_prefer ("web", path_of ("1"), NULL);
  team_set ("group:web", "{'AutoFailback': <true>}");
  g_hash_table_add (team->nodes[0].stuck, g_strdup ("slow-0"));
  shut_down_n1 ();
  team_run (team, 10000);
  ck_assert (!team->nodes[0].has_exited);
  ck_assert (!team_has_event (team, "failback", "web"));
  ck_assert_seen (2, "web-0", "online");
}
END_TEST

START_TEST (a_leader_that_shuts_down_slowly_still_leads)
{
  begin (3);
  team_online ("slow", 1);
  g_hash_table_add (team->nodes[0].stuck, g_strdup ("slow-0"));
  shut_down_n1 ();
  team_power_off (team, 2);
  team_run (team, 10000);
  ck_assert (!team->nodes[0].has_exited);
  ck_assert_runs_on ("web-0", "n3");
}
END_TEST

START_TEST (a_drain_ends_though_its_node_dies)
{
  begin (3);
  g_hash_table_add (team->nodes[1].stuck, g_strdup ("web-0"));
  ck_assert_fine (team_do (team, 1, "node:n2", "Pause", NULL, "{'drain': <true>}"));
  team_run (team, 500);
  team_power_off (team, 2);
  team_run (team, 10000);
  ck_assert_int_eq (team_job (team)->state, CS_JOB_DONE);
}
END_TEST

START_TEST (a_drain_ends_with_its_pause)
{
  g_autofree char *options = NULL;

  begin (3);
  options = g_strdup_printf ("{'drain': <true>, 'until': <uint64 %" G_GINT64_FORMAT ">}", team->now.wall_us + 5 * G_TIME_SPAN_SECOND);
  ck_assert_fine (team_do (team, 1, "node:n2", "Pause", NULL, options));
  team_run (team, 10000);
  ck_assert_str_eq (cs_properties_get_string (&cs_model_get_node (team->nodes[0].model, "2")->properties, CS_NODE_DRAIN), "none");
  ck_assert_str_eq (cs_properties_get_string (&team_group (team, 1, "web")->properties, CS_GROUP_DRAINED_FROM), "");
}
END_TEST

START_TEST (groups_that_avoid_each_other_do_not_go_back_together)
{
  team_begin (3);
  ck_assert_fine (team_do (team, 1, "node:n2", "Pause", NULL, NULL));
  team_online ("one", 1);
  team_online ("two", 1);
  team_prefer ("one", path_of ("2"), NULL);
  team_prefer ("two", path_of ("2"), NULL);
  team_set ("group:one", "{'AutoFailback': <true>, 'AntiAffinity': <['db']>}");
  team_set ("group:two", "{'AutoFailback': <true>, 'AntiAffinity': <['db']>}");
  ck_assert_fine (team_do (team, 1, "node:n2", "Resume", NULL, NULL));
  team_run (team, 5000);
  ck_assert_str_ne (team_owner (team, "one"), team_owner (team, "two"));
}
END_TEST

START_TEST (the_window_for_failback_goes_by_the_clocks_of_most)
{
  g_autofree char *values = NULL;
  int hour;

  team_begin (3);
  team->nodes[1].ahead_us = team->nodes[2].ahead_us = 3 * G_TIME_SPAN_HOUR;
  hour = team->now.wall_us / G_TIME_SPAN_HOUR % 24;
  values = g_strdup_printf ("{'AutoFailback': <true>, 'FailbackWindow': <(%d, %d)>}", hour, (hour + 1) % 24);
  team_online ("web", 1);
  team_prefer ("web", path_of ("2"), NULL);
  team_set ("group:web", values);
  team_run (team, 5000);
  ck_assert_owner ("web", "n1");
  team->nodes[1].ahead_us = team->nodes[2].ahead_us = 0;
  team_run (team, 65000);
  ck_assert_owner ("web", "n2");
}
END_TEST

START_TEST (the_only_possible_owner_is_not_evicted)
{
  begin (3);
  ck_assert_fine (team_do (team, 1, "resource:web-0", "RemovePossibleOwner", team_path (team, "n1"), NULL));
  ck_assert_fine (team_do (team, 1, "resource:web-0", "RemovePossibleOwner", team_path (team, "n3"), NULL));
  team_power_off (team, 2);
  team_run (team, 10000);
  ck_assert_refused (team_do (team, 1, "node:n2", "Evict", NULL, TEAM_CONFIRM), CLUSTER_ERROR_NOT_EMPTY);
  ck_assert_fine (team_do (team, 1, "resource:web-0", "AddPossibleOwner", team_path (team, "n3"), NULL));
  ck_assert_fine (team_do (team, 1, "node:n2", "Evict", NULL, TEAM_CONFIRM));
}
END_TEST

START_TEST (a_node_that_is_renamed_keeps_its_plug)
{
  g_autoptr(GPtrArray) devices = NULL;

  begin (3);
  team_set ("fence-device:switch", "{'Plugs': <{'n2': '7'}>}");
  ck_assert_fine (team_do (team, 1, "node:n2", "Rename", g_variant_new ("(s)", "left"), NULL));
  ck_assert_fine (team_do (team, 1, "node:n3", "Rename", g_variant_new ("(s)", "n2"), NULL));
  devices = cs_model_list (team->nodes[0].model, CS_OBJECT_FENCE_DEVICE);
  ck_assert_str_eq (cs_fence_device_get_plug (devices->pdata[0], "left"), "7");
  ck_assert_str_eq (cs_fence_device_get_plug (devices->pdata[0], "n2"), "n3");
}
END_TEST

START_TEST (nodes_that_shut_down_together_wait_for_the_slowest)
{
  for (guint by_call = 0; by_call < 2; by_call++)
    {
      begin (3);
      team->offline_ms = 40000;
      if (by_call)
        ck_assert_fine (team_do (team, 3, "cluster", "Shutdown", NULL, TEAM_CONFIRM));
      for (guint i = 0; i < 3 && !by_call; i++)
        cs_engine_shut_down (team->nodes[i].engine, TRUE, &team->now);
      team_view (team);
      team_run (team, 45000);
      ck_assert_uint_eq (team->nodes[1].orders[CS_ORDER_TERMINATE], 0);
      ck_assert (team->nodes[0].has_exited && team->nodes[1].has_exited && team->nodes[2].has_exited);
    }
}
END_TEST

START_TEST (what_is_online_on_a_paused_node_stays_when_asked_for_again)
{
  begin (3);
  ck_assert_fine (team_do (team, 1, "node:n2", "Pause", NULL, NULL));
  ck_assert_fine (team_do (team, 1, "group:web", "Online", NULL, NULL));
  team_run (team, 2000);
  ck_assert_runs_on ("web-0", "n2");
}
END_TEST

START_TEST (a_group_that_is_offline_can_be_moved)
{
  team_begin (3);
  team_make (team, "web", 1);
  move ("group:web", "n2");
  ck_assert_int_eq (team_job (team)->state, CS_JOB_DONE);
}
END_TEST

START_TEST (a_resource_is_asked_for_after_a_cold_start)
{
  begin (3);
  team_set ("group:web", "{'ColdStart': <'never'>}");
  for (guint number = 1; number <= 3; number++)
    team_power_off (team, number);
  for (guint number = 1; number <= 3; number++)
    team_power_on (team, number);
  team_run (team, 5000);
  ck_assert_runs_on ("web-0", "");
  ck_assert_fine (team_do (team, 1, "resource:web-0", "Online", NULL, NULL));
  team_run (team, 2000);
  ck_assert_seen (1, "web-0", "online");
}
END_TEST

START_TEST (nothing_is_put_into_a_group_on_its_way)
{
  team_begin (3);
  team_online ("web", 1);
  team_online ("slow", 1);
  team->offline_ms = 5000;
  move ("group:slow", "n2");
  ck_assert_refused (team_do (team, 1, "resource:web-0", "MoveToGroup", g_variant_new ("(o)", team_group (team, 1, "slow")->path), NULL), CLUSTER_ERROR_BUSY);
}
END_TEST

static gboolean
copy_key (const char *key,
          GVariant   *value,
          guint64     revision,
          gpointer    tree)
{
  cs_tree_set (tree, key, value, revision);
  return TRUE;
}

/* Whether an import or an undo may do that. @value: %NULL: all below the key goes. */
static gboolean
may_become (const char *key,
            const char *value)
{
  g_autoptr(CsTree) tree = cs_tree_new ();
  g_autoptr(CsTransaction) change = cs_transaction_new ();

  cs_tree_visit (cs_model_get_tree (team->nodes[0].model), "", copy_key, tree);
  if (value != NULL)
    cs_transaction_set (change, key, g_variant_new_string (value));
  else
    cs_transaction_delete_tree (change, key);
  cs_applied_free (cs_transaction_apply (change, tree, 1000, 0));
  return cs_engine_check_tree (team->nodes[0].engine, tree, NULL, NULL);
}

START_TEST (an_import_moves_neither_nodes_nor_what_runs)
{
  g_autofree char *key = NULL;

  begin (3);
  team_online ("other", 1);
  key = g_strdup_printf ("/resources/%s/Group", team_resource (team, 1, "web-0")->id);
  ck_assert (may_become ("/nodes/2/Description", "rack 4"));
  ck_assert (!may_become ("/nodes/2", NULL));
  ck_assert (!may_become ("/nodes/4/Name", "n4"));
  ck_assert (!may_become ("/witness/Id", "w"));
  ck_assert (!may_become (key, team_group (team, 1, "other")->id));
  move ("group:other", "n2");
  ck_assert (may_become (key, team_group (team, 1, "other")->id));
}
END_TEST

START_TEST (a_stopped_service_knows_no_later_policy)
{
  begin (3);
  team_set ("group:web", "{'AllowUnfencedTakeover': <true>}");
  team_stop_service (team, 2);
  team_run (team, 90000);
  ck_assert_fine (team_do (team, 1, "cluster", "SetProperties", g_variant_new_parsed ("({'FencingPolicy': <'none'>},)"), TEAM_CONFIRM));
  team_run (team, 90000);
  ck_assert_uint_eq (team->fences, 0);
  ck_assert_owner ("web", "n2");
}
END_TEST

START_TEST (after_a_power_cut_a_stopped_service_is_not_waited_for)
{
  begin (3);
  team_stop_service (team, 2);
  for (guint number = 1; number <= 3; number++)
    team_power_off (team, number);
  team->nodes[1].is_on = team->nodes[1].is_connected = TRUE;
  team_power_on (team, 1);
  team_power_on (team, 3);
  team_run (team, 60000);
  ck_assert_seen (1, "web-0", "online");
}
END_TEST

START_TEST (a_wish_to_cut_off_does_not_wait_for_a_mended_device)
{
  for (guint is_cancelled = 0; is_cancelled < 2; is_cancelled++)
    {
      begin (3);
      team->fence = FENCE_FAILS;
      ck_assert_fine (team_do (team, 1, "node:n2", "Fence", NULL, NULL));
      team_run (team, is_cancelled ? 5000 : 170000);
      if (is_cancelled)
        cs_jobs_stop (team->nodes[0].engine, team_job (team)->id, "cancelled");
      ck_assert_int_eq (team_job (team)->state, is_cancelled ? CS_JOB_CANCELLED : CS_JOB_FAILED);
      team->fence = FENCE_WORKS;
      team_run (team, 600000);
      ck_assert_runs_on ("web-0", "n2");
    }
}
END_TEST

START_TEST (what_fails_on_a_paused_node_fails_over)
{
  begin (3);
  ck_assert_fine (team_do (team, 1, "node:n2", "Pause", NULL, NULL));
  team_run (team, 500);
  team_fail (team, 2, "web-0");
  team_run (team, 3000);
  ck_assert_seen (1, "web-0", "online");
}
END_TEST

START_TEST (overruled_nodes_can_be_evicted)
{
  team_begin (3);
  team_power_off (team, 2);
  team_power_off (team, 3);
  team->nodes[1].has_vote = team->nodes[2].has_vote = FALSE;
  team_run (team, 2000);
  ck_assert_fine (team_do (team, 1, "node:n2", "Evict", NULL, TEAM_CONFIRM));
  ck_assert_fine (team_do (team, 1, "node:n3", "Evict", NULL, TEAM_CONFIRM));
}
END_TEST

START_TEST (what_a_dead_monitor_has_left_is_not_deleted)
{
  begin (3);
  team_set ("resource:web-0", "{'RestartAction': <'none'>}");
  team_lose (team, 2, "web-0", TRUE);
  team_run (team, 1000);
  ck_assert_seen (1, "web-0", "failed");
  for (guint number = 1; number <= 2; number++)
    ck_assert_refused (team_do (team, number, "resource:web-0", "Delete", NULL, NULL), CLUSTER_ERROR_INVALID_STATE);
  ck_assert_fine (team_do (team, 1, "resource:web-0", "Offline", NULL, NULL));
  team_run (team, 1000);
  ck_assert_fine (team_do (team, 1, "resource:web-0", "Delete", NULL, NULL));
}
END_TEST

int
main (void)
{
  const TTest *const tests[] = {
    a_service_may_stay_stopped, a_machine_without_its_service_can_die_or_be_cut_off, nothing_goes_back_to_a_node_that_shuts_down,
    a_leader_that_shuts_down_slowly_still_leads, a_drain_ends_though_its_node_dies, a_drain_ends_with_its_pause,
    groups_that_avoid_each_other_do_not_go_back_together, the_window_for_failback_goes_by_the_clocks_of_most, the_only_possible_owner_is_not_evicted,
    a_node_that_is_renamed_keeps_its_plug, nodes_that_shut_down_together_wait_for_the_slowest, what_is_online_on_a_paused_node_stays_when_asked_for_again,
    a_group_that_is_offline_can_be_moved, a_resource_is_asked_for_after_a_cold_start, nothing_is_put_into_a_group_on_its_way,
    an_import_moves_neither_nodes_nor_what_runs, a_stopped_service_knows_no_later_policy, after_a_power_cut_a_stopped_service_is_not_waited_for,
    a_wish_to_cut_off_does_not_wait_for_a_mended_device, what_fails_on_a_paused_node_fails_over, overruled_nodes_can_be_evicted,
    what_a_dead_monitor_has_left_is_not_deleted,
  };

  return team_check_run ("engine-maintenance", tests, G_N_ELEMENTS (tests));
}
