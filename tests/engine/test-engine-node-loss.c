/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "team-check.h"

/* What becomes of groups when a node dies, comes back, or is cut off. */

/* A group that is online on that node. */
static void
make_online (const char *group,
             guint       n_resources,
             guint       owner)
{
  g_autofree char *object = g_strconcat ("group:", group, NULL);

  team_make (team, group, n_resources);
  if (owner != team->leader)
    {
      g_autofree char *name = g_strdup_printf ("n%u", owner);

      ck_assert_fine (team_do (team, team->leader, object, "Move", team_path (team, name), NULL));
    }
  ck_assert_fine (team_do (team, team->leader, object, "Online", NULL, NULL));
  team_run (team, 1000);
}

static const char *
membership (guint number,
            const char *node)
{
  return cs_properties_get_string (&cs_model_get_node (team->nodes[number - 1].model, node)->properties, CS_NODE_MEMBERSHIP);
}

START_TEST (all_nodes_see_the_same)
{
  team_begin (3);
  ck_assert_str_eq (cs_node_get_state (cs_model_get_node (team->nodes[2].model, "2")), "up");
  make_online ("web", 3, 1);
  ck_assert_runs_on ("web-2", "n1");
  for (guint number = 1; number <= 3; number++)
    {
      ck_assert_seen (number, "web-0", "online");
      ck_assert_seen (number, "web-2", "online");
      ck_assert_int_eq (team_group (team, number, "web")->state, CS_GROUP_ONLINE);
      ck_assert_uint_eq (team_resource (team, number, "web-0")->monitor_process, 4711);
    }
}
END_TEST

START_TEST (a_lost_node_blocks_its_groups_until_it_is_confirmed)
{
  team_begin (3);
  make_online ("web", 2, 2);
  ck_assert_runs_on ("web-1", "n2");
  team_power_off (team, 2);
  team_run (team, 60000);
  ck_assert_str_eq (membership (1, "2"), CS_MEMBERSHIP_LOST);
  ck_assert_str_eq (cs_node_get_state (cs_model_get_node (team->nodes[2].model, "2")), "unclean");
  ck_assert_owner ("web", "n2");
  ck_assert_int_eq (team_group (team, 3, "web")->state, CS_GROUP_BLOCKED);
  ck_assert_ptr_nonnull (strstr (team_group (team, 3, "web")->reason, "fencing of unclean node “n2”"));
  ck_assert_seen (3, "web-0", "unknown");
  ck_assert_refused (team_do (team, 3, "group:web", "Move", team_path (team, "n3"), NULL), CLUSTER_ERROR_NODE_DOWN);
  ck_assert_refused (team_do (team, 3, "node:n2", "ConfirmDown", NULL, NULL), CLUSTER_ERROR_CONFIRMATION_NEEDED);
  ck_assert_fine (team_do (team, 3, "node:n2", "ConfirmDown", NULL, TEAM_CONFIRM));
  team_run (team, 1000);
  ck_assert_str_ne (team_runs_on (team, "web-1"), "");
  ck_assert_str_eq (cs_node_get_state (cs_model_get_node (team->nodes[0].model, "2")), "down");
  ck_assert_int_eq (team_group (team, 3, "web")->state, CS_GROUP_ONLINE);
  ck_assert (team_has_event (team, "node-lost", "n2"));
  ck_assert (team_has_event (team, "failover", "web"));
  ck_assert_refused (team_do (team, 3, "node:n2", "ConfirmDown", NULL, TEAM_CONFIRM), CLUSTER_ERROR_INVALID_STATE);
  ck_assert_refused (team_do (team, 3, "node:n1", "ConfirmDown", NULL, TEAM_CONFIRM), CLUSTER_ERROR_INVALID_STATE);
}
END_TEST

START_TEST (a_node_without_groups_is_simply_down)
{
  team_begin (3);
  make_online ("web", 1, 1);
  team_power_off (team, 2);
  team_run (team, 1000);
  ck_assert_str_eq (membership (1, "2"), CS_MEMBERSHIP_DOWN);
  team_power_on (team, 2);
  team_run (team, 1000);
  ck_assert_str_eq (membership (1, "2"), CS_MEMBERSHIP_UP);
  ck_assert_str_eq (cs_node_get_state (cs_model_get_node (team->nodes[1].model, "2")), "up");
  ck_assert_seen (2, "web-0", "online");
}
END_TEST

START_TEST (a_service_that_restarts_keeps_its_groups_running)
{
  guint orders;

  team_begin (3);
  make_online ("web", 2, 2);
  orders = team->nodes[1].orders[CS_ORDER_ONLINE];
  team_kill_service (team, 2);
  team_run (team, 1000);
  ck_assert_str_eq (membership (1, "2"), CS_MEMBERSHIP_LOST);
  ck_assert_seen (1, "web-1", "unknown");
  team_start_service (team, 2);
  team_run (team, 2000);
  ck_assert_str_eq (membership (1, "2"), CS_MEMBERSHIP_UP);
  ck_assert_owner ("web", "n2");
  ck_assert_runs_on ("web-1", "n2");
  ck_assert_seen (1, "web-1", "online");
  ck_assert_uint_eq (team->nodes[1].orders[CS_ORDER_ONLINE], orders);
  ck_assert_uint_eq (team->nodes[1].orders[CS_ORDER_TERMINATE], 0);
}
END_TEST

START_TEST (a_machine_that_restarts_proves_that_its_groups_stopped)
{
  team_begin (3);
  make_online ("web", 2, 2);
  team_power_off (team, 2);
  team_run (team, 300);
  ck_assert_owner ("web", "n2");
  team_power_on (team, 2);
  team_run (team, 2000);
  ck_assert_str_eq (membership (1, "2"), CS_MEMBERSHIP_UP);
  ck_assert_str_ne (team_runs_on (team, "web-1"), "");
  ck_assert_seen (3, "web-1", "online");
}
END_TEST

START_TEST (two_hundred_groups_move_in_one_entry)
{
  guint before, most = 0, counts[4] = { 0 };

  team_begin (5);
  for (guint i = 0; i < 200; i++)
    {
      g_autofree char *group = g_strdup_printf ("g%03u", i), *object = g_strconcat ("group:", group, NULL);

      team_make (team, group, 1);
      ck_assert_fine (team_do (team, 1, object, "Online", NULL, NULL));
    }
  team_run (team, 2000);
  ck_assert_runs_on ("g199-0", "n1");
  team_power_off (team, 1);
  team_run (team, 2000);
  before = team->log->len;
  ck_assert_fine (team_do (team, 2, "node:n1", "ConfirmDown", NULL, TEAM_CONFIRM));
  team_run (team, 20);
  ck_assert_uint_le (team->log->len, before + 2);
  team_run (team, 1000);
  for (guint i = 0; i < 200; i++)
    {
      g_autofree char *group = g_strdup_printf ("g%03u", i), *resource = g_strconcat (group, "-0", NULL);
      const char *owner = team_owner (team, group);

      ck_assert_runs_on (resource, owner);
      counts[owner[1] - '2']++;
    }
  for (guint i = 0; i < 4; i++)
    most = MAX (most, counts[i]);
  ck_assert_uint_eq (most, 50);
}
END_TEST

START_TEST (policy_none_takes_what_was_allowed_after_the_wait)
{
  team_begin (3);
  ck_assert_refused (team_do (team, 1, "cluster", "SetProperties", g_variant_new_parsed ("({'FencingPolicy': <'none'>},)"), NULL), CLUSTER_ERROR_CONFIRMATION_NEEDED);
  ck_assert_fine (team_do (team, 1, "cluster", "SetProperties", g_variant_new_parsed ("({'FencingPolicy': <'none'>, 'UnfencedTakeoverDelayMs': <uint32 5000>},)"), TEAM_CONFIRM));
  make_online ("one", 1, 2);
  make_online ("other", 1, 2);
  ck_assert_fine (team_do (team, 1, "group:one", "SetProperties", g_variant_new_parsed ("({'AllowUnfencedTakeover': <true>},)"), NULL));
  team_power_off (team, 2);
  team_run (team, 4500);
  ck_assert_owner ("one", "n2");
  team_run (team, 2000);
  ck_assert_str_ne (team_runs_on (team, "one-0"), "");
  ck_assert_owner ("other", "n2");
  ck_assert_int_eq (team_group (team, 1, "other")->state, CS_GROUP_BLOCKED);
}
END_TEST

START_TEST (policy_none_waits_longer_with_a_quorum_device)
{
  team_begin (3);
  ck_assert_fine (team_do (team, 1, "cluster", "SetProperties", g_variant_new_parsed ("({'FencingPolicy': <'none'>},)"), TEAM_CONFIRM));
  make_online ("one", 1, 2);
  ck_assert_fine (team_do (team, 1, "group:one", "SetProperties", g_variant_new_parsed ("({'AllowUnfencedTakeover': <true>},)"), NULL));
  team->device_wait_ms = 30000;
  team_power_off (team, 2);
  team_run (team, 59000);
  ck_assert_owner ("one", "n2");
  team_run (team, 3000);
  ck_assert_str_ne (team_runs_on (team, "one-0"), "");
}
END_TEST

/* What is allowed to be taken from a lost node is not to be taken from one that is known to run it. */
START_TEST (policy_none_waits_for_a_corosync_that_was_stopped_in_order)
{
  team_begin (3);
  make_online ("web", 1, 2);
  ck_assert_fine (team_do (team, 1, "cluster", "SetProperties", g_variant_new_parsed ("({'FencingPolicy': <'none'>, 'UnfencedTakeoverDelayMs': <uint32 0>},)"), TEAM_CONFIRM));
  ck_assert_fine (team_do (team, 1, "group:web", "SetProperties", g_variant_new_parsed ("({'AllowUnfencedTakeover': <true>},)"), NULL));
  team_leave_ring (team, 2);
  team_run (team, 5000);
  ck_assert_runs_on ("web-0", "n2");
  team_reconnect (team, 2);
  team_run (team, 10000);
  ck_assert_runs_on ("web-0", "n2");
  team_power_off (team, 2);
  team_run (team, 5000);
  ck_assert_str_ne (team_runs_on (team, "web-0"), "n2");
  ck_assert_str_ne (team_runs_on (team, "web-0"), "");
}
END_TEST

START_TEST (a_node_that_is_cut_off_stops_when_its_lease_ends)
{
  team_begin (3);
  make_online ("web", 2, 3);
  team_disconnect (team, 3);
  team_run (team, TEAM_LEASE_MS / 2);
  ck_assert_runs_on ("web-1", "n3");
  team_run (team, TEAM_LEASE_MS);
  ck_assert_runs_on ("web-1", "");
  ck_assert_int_eq (team_group (team, 3, "web")->state, CS_GROUP_BLOCKED);
  ck_assert_ptr_nonnull (strstr (team_resource (team, 3, "web-0")->reason, "lost quorum"));
  ck_assert_int_eq (team_group (team, 1, "web")->state, CS_GROUP_BLOCKED);
  team_reconnect (team, 3);
  team_run (team, 2000);
  ck_assert_runs_on ("web-1", "n3");
  ck_assert_seen (1, "web-1", "online");
}
END_TEST

START_TEST (what_is_to_be_kept_outlives_the_lease)
{
  team_begin (3);
  make_online ("web", 1, 3);
  ck_assert_fine (team_do (team, 1, "cluster", "SetProperties", g_variant_new_parsed ("({'OnLeaseLost': <'keep'>},)"), NULL));
  team_run (team, 100);
  team_disconnect (team, 3);
  team_run (team, 3 * TEAM_LEASE_MS);
  ck_assert_runs_on ("web-0", "n3");
  ck_assert_uint_eq (team->nodes[2].orders[CS_ORDER_TERMINATE], 0);
  team_fail (team, 3, "web-0");
  team_run (team, 5000);
  ck_assert_runs_on ("web-0", ""); /* kept, but nothing is started */
  team_reconnect (team, 3);
  team_run (team, 2000);
  ck_assert_runs_on ("web-0", "n3");
}
END_TEST

START_TEST (a_node_that_is_cut_off_finds_its_groups_gone)
{
  team_begin (3);
  make_online ("web", 2, 3);
  team_disconnect (team, 3);
  team_run (team, 2 * TEAM_LEASE_MS);
  ck_assert_fine (team_do (team, 1, "node:n3", "ConfirmDown", NULL, TEAM_CONFIRM));
  team_run (team, 1000);
  ck_assert_str_ne (team_runs_on (team, "web-1"), "n3");
  ck_assert_str_ne (team_runs_on (team, "web-1"), "");
  team_reconnect (team, 3);
  team_run (team, 2000);
  ck_assert_str_ne (team_runs_on (team, "web-1"), "n3");
  ck_assert_seen (3, "web-1", "online");
  /* counted as stopped, it is not let in as if nothing had been: its service began anew */
  ck_assert_uint_eq (team->nodes[2].incarnation, 2);
  ck_assert_str_eq (cs_node_get_state (cs_model_get_node (team->nodes[0].model, "3")), "up");
}
END_TEST

START_TEST (when_the_node_that_leads_dies_the_next_one_decides)
{
  team_begin (3);
  make_online ("web", 1, 1);
  ck_assert_uint_eq (team->leader, 1);
  team_power_off (team, 1);
  team_run (team, 1000);
  ck_assert_uint_eq (team->leader, 2);
  ck_assert_str_eq (membership (2, "1"), CS_MEMBERSHIP_LOST);
  team_power_on (team, 1);
  team_run (team, 2000);
  ck_assert_str_ne (team_runs_on (team, "web-0"), "");
  ck_assert_seen (3, "web-0", "online");
}
END_TEST

START_TEST (gossip_may_come_late_and_in_any_order)
{
  for (guint64 seed = 1; seed <= 20; seed++)
    {
      team_begin (3);
      team->chaos = seed;
      team->gossip_ms = 40;
      team->apply_ms = 20;
      make_online ("web", 4, 2);
      for (guint i = 0; i < 3; i++)
        {
          ck_assert_fine (team_do (team, 1, "resource:web-1", "Restart", NULL, NULL));
          team_run (team, 30);
          ck_assert_fine (team_do (team, 1, "group:web", "Move", team_path (team, i % 2 == 0 ? "n3" : "n2"), NULL));
          team_run (team, 700);
        }
      team_run (team, 5000);
      ck_assert_owner ("web", "n3");
      for (guint number = 1; number <= 3; number++)
        for (guint i = 0; i < 4; i++)
          {
            g_autofree char *name = g_strdup_printf ("web-%u", i);

            ck_assert_seen (number, name, "online");
          }
      ck_assert_msg (team->violation == NULL, "%s", team->violation);
    }
}
END_TEST

START_TEST (a_cold_start_holds_back_who_is_not_to_start)
{
  team_begin (3);
  make_online ("always", 1, 1);
  make_online ("never", 1, 2);
  make_online ("later", 1, 3);
  ck_assert_fine (team_do (team, 1, "group:never", "SetProperties", g_variant_new_parsed ("({'ColdStart': <'never'>},)"), NULL));
  ck_assert_fine (team_do (team, 1, "group:later", "SetProperties", g_variant_new_parsed ("({'StartDelayMs': <uint32 5000>},)"), NULL));
  team_run (team, 100);
  for (guint number = 1; number <= 3; number++)
    team_power_off (team, number);
  team_run (team, 20000);
  for (guint number = 1; number <= 3; number++)
    team_power_on (team, number);
  team_run (team, 3000);
  ck_assert_runs_on ("always-0", "n1");
  ck_assert_runs_on ("never-0", "");
  ck_assert_runs_on ("later-0", "");
  team_run (team, 5000);
  ck_assert_runs_on ("later-0", "n3");
  ck_assert_runs_on ("never-0", "");
  ck_assert_fine (team_do (team, 1, "group:never", "Online", NULL, NULL));
  team_run (team, 1000);
  ck_assert_runs_on ("never-0", "n2");
}
END_TEST

/* Shuts the cluster down and starts it again, while the database of n3 does not catch up. */
static void
restart_with_n3_behind (void)
{
  team_begin (3);
  make_online ("web", 1, 2);
  make_online ("db", 1, 3);
  ck_assert_fine (team_do (team, 1, "cluster", "Shutdown", NULL, TEAM_CONFIRM));
  team_run (team, 5000);
  team->nodes[2].is_behind = TRUE;
  for (guint number = 3; number >= 1; number--)
    team_start_service (team, number);
}

START_TEST (a_cold_start_waits_for_a_node_that_is_catching_up)
{
  restart_with_n3_behind ();
  team_run (team, 5000);
  ck_assert_runs_on ("db-0", "");
  team->nodes[2].is_behind = FALSE;
  team_view (team);
  team_run (team, 1000);
  ck_assert_runs_on ("web-0", "n2");
  ck_assert_runs_on ("db-0", "n3");
}
END_TEST

START_TEST (a_cold_start_waits_ten_seconds_at_most)
{
  restart_with_n3_behind ();
  team_run (team, 11000);
  ck_assert_runs_on ("web-0", "n2");
  ck_assert_runs_on ("db-0", "n1");
}
END_TEST

START_TEST (a_service_that_ends_hands_its_groups_over)
{
  team_begin (3);
  make_online ("web", 2, 2);
  make_online ("held", 1, 2);
  ck_assert_fine (team_do (team, 1, "group:held", "Hold", NULL, NULL));
  team_run (team, 100);
  cs_engine_shut_down (team->nodes[1].engine, TRUE, &team->now);
  team_run (team, 3000);
  ck_assert_ptr_null (team->nodes[1].engine);
  ck_assert_str_eq (membership (1, "2"), CS_MEMBERSHIP_DOWN);
  ck_assert_str_ne (team_runs_on (team, "web-1"), "");
  ck_assert_runs_on ("held-0", "");
  ck_assert_int_eq (team_group (team, 1, "held")->state, CS_GROUP_BLOCKED);
  ck_assert_ptr_nonnull (strstr (team_group (team, 1, "held")->reason, "on hold"));
}
END_TEST

START_TEST (the_whole_cluster_is_shut_down_from_one_node)
{
  team_begin (3);
  make_online ("web", 2, 2);
  ck_assert_fine (team_do (team, 3, "cluster", "Shutdown", NULL, TEAM_CONFIRM));
  team_run (team, 5000);
  for (guint number = 1; number <= 3; number++)
    ck_assert_ptr_null (team->nodes[number - 1].engine);
  ck_assert_runs_on ("web-0", "");
  for (guint number = 1; number <= 3; number++)
    team_start_service (team, number);
  team_run (team, 3000);
  ck_assert_runs_on ("web-1", "n2");
}
END_TEST

/* The node's tree is replaced by one that lacks all below these keys. */
static void
replace_tree (TeamNode          *node,
              const char *const *lacking,
              guint64            revision)
{
  g_autoptr(CsTransaction) change = cs_transaction_new ();

  for (guint i = 0; lacking[i] != NULL; i++)
    cs_transaction_delete_tree (change, lacking[i]);
  cs_applied_free (cs_transaction_apply (change, cs_model_get_tree (node->model), node->applied + 1, 0));
  cs_engine_reload (node->engine, revision, &team->now);
  team_flush (node);
}

START_TEST (monitors_hear_what_a_snapshot_has_changed)
{
  g_autofree char *key = NULL;
  TeamNode *node;
  guint updates;

  team_begin (3);
  make_online ("one", 2, 2);
  node = &team->nodes[1];
  updates = node->orders[CS_ORDER_UPDATE];
  key = g_strconcat ("/resources/", team_resource (team, 2, "one-1")->id, NULL);
  replace_tree (node, (const char *[]) { key, NULL }, node->applied + 1);
  ck_assert_uint_eq (node->orders[CS_ORDER_CLOSE], 1);
  ck_assert_uint_eq (node->orders[CS_ORDER_UPDATE], updates + 1);
}
END_TEST

START_TEST (what_runs_stays_known_while_the_database_is_fetched_anew)
{
  g_autofree char *key = NULL;

  team_begin (3);
  make_online ("one", 1, 2);
  replace_tree (&team->nodes[1], (const char *[]) { "/nodes", "/groups", "/resources", NULL }, 0);
  /* The log is replayed into the tree without the engine, and names a former owner. */
  key = g_strconcat ("/groups/", team_group (team, 2, "one")->id, "/Owner", NULL);
  cs_tree_set (cs_model_get_tree (team->nodes[1].model), key, g_variant_new_string ("1"), 1);
  ck_assert_str_eq (team_runs_on (team, "one-0"), "n2");
  team_disconnect (team, 2);
  team_run (team, 2 * TEAM_LEASE_MS);
  ck_assert_str_eq (team_runs_on (team, "one-0"), "");
}
END_TEST

START_TEST (a_group_without_priority_is_taken_over_and_waits_to_be_asked_for)
{
  team_begin (3);
  team_online ("web", 1);
  team_set ("group:web", "{'Priority': <uint32 0>}");
  team_power_off (team, 1);
  team_run (team, 2000);
  ck_assert_fine (team_do (team, 2, "node:n1", "ConfirmDown", NULL, TEAM_CONFIRM));
  team_run (team, 2000);
  ck_assert_str_ne (team_owner (team, "web"), "n1");
  ck_assert_runs_on ("web-0", "");
  ck_assert_fine (team_do (team, 2, "group:web", "Online", NULL, NULL));
  team_run (team, 2000);
  ck_assert_str_ne (team_runs_on (team, "web-0"), "");
}
END_TEST

int
main (void)
{
  const TTest *const tests[] = {
    all_nodes_see_the_same, a_lost_node_blocks_its_groups_until_it_is_confirmed, a_node_without_groups_is_simply_down, a_service_that_restarts_keeps_its_groups_running,
    a_machine_that_restarts_proves_that_its_groups_stopped, two_hundred_groups_move_in_one_entry, policy_none_takes_what_was_allowed_after_the_wait,
    policy_none_waits_longer_with_a_quorum_device, policy_none_waits_for_a_corosync_that_was_stopped_in_order,
    a_node_that_is_cut_off_stops_when_its_lease_ends, what_is_to_be_kept_outlives_the_lease, a_node_that_is_cut_off_finds_its_groups_gone, when_the_node_that_leads_dies_the_next_one_decides,
    gossip_may_come_late_and_in_any_order, a_cold_start_holds_back_who_is_not_to_start, a_service_that_ends_hands_its_groups_over,
    the_whole_cluster_is_shut_down_from_one_node, monitors_hear_what_a_snapshot_has_changed, what_runs_stays_known_while_the_database_is_fetched_anew,
    a_group_without_priority_is_taken_over_and_waits_to_be_asked_for, a_cold_start_waits_for_a_node_that_is_catching_up,
    a_cold_start_waits_ten_seconds_at_most,
  };

  return team_check_run ("engine-node-loss", tests, G_N_ELEMENTS (tests));
}
