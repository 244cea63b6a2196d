/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <string.h>

#include "cs-commit.h"
#include "cs-object-keys.h"
#include "team-check.h"

/* Groups that are sent from node to node, and calls that are carried out on another one. */

START_TEST (a_group_moves_where_it_is_told_from_any_node)
{
  g_autofree char *job = NULL;

  team_begin (3);
  team_online ("web", 3);
  ck_assert_fine (team_do (team, 3, "group:web", "Move", team_path (team, "n2"), NULL));
  ck_assert_ptr_nonnull (team_job (team));
  job = g_strdup (team_job (team)->id);
  ck_assert_str_eq (team_job (team)->kind, "move");
  team_run (team, 60);
  ck_assert_int_eq (cs_model_get_job (team->nodes[2].model, job)->state, CS_JOB_RUNNING);
  team_run (team, 2000);
  ck_assert_runs_on ("web-2", "n2");
  ck_assert_int_eq (cs_model_get_job (team->nodes[2].model, job)->state, CS_JOB_DONE);
  ck_assert (team_has_event (team, "group-moved", "web"));
  ck_assert_fine (team_do (team, 1, "group:web", "Move", team_path (team, "n2"), NULL));
  ck_assert_ptr_null (team_job (team));
}
END_TEST

/* How many events there are before the last one that says @text; G_MAXUINT: there is none. */
static guint
find_last_event (const char *text)
{
  guint number = 0, last = G_MAXUINT;

  for (guint i = 0; i < team->log->len; i++)
    {
      GPtrArray *events = ((TeamEntry *) team->log->pdata[i])->transaction->events;

      for (guint j = 0; j < events->len; j++, number++)
        {
          const char *message = "";

          g_variant_lookup (events->pdata[j], "message", "&s", &message);
          if (strstr (message, text) != NULL)
            last = number;
        }
    }
  return last;
}

START_TEST (what_went_offline_is_told_before_the_group_is_handed_over)
{
  guint offline, handed_over;

  team_begin (2);
  team->commit_ms = 200; /* what the first resource says is still on its way when the last one is offline */
  team_online ("web", 3);
  ck_assert_fine (team_do (team, 1, "group:web", "Move", team_path (team, "n2"), NULL));
  team_run (team, 5000);
  ck_assert_runs_on ("web-2", "n2");
  offline = find_last_event ("is offline");
  handed_over = find_last_event ("moved to node");
  ck_assert_uint_ne (offline, G_MAXUINT);
  ck_assert_uint_lt (offline, handed_over);
}
END_TEST

START_TEST (steps_of_a_move_are_recorded_together)
{
  guint before;

  team_begin (3);
  team_online ("web", 5);
  before = team->log->len;
  ck_assert_fine (team_do (team, 1, "group:web", "Move", team_path (team, "n2"), NULL));
  team_run (team, 5000);
  ck_assert_runs_on ("web-4", "n2");
  ck_assert_uint_le (team->log->len - before, 6); /* on its way, given away; and what took longer than events are gathered for */
}
END_TEST

/* With some of these stop times, the last state that the new owner hears from the old one is "pending". */
START_TEST (the_new_owner_batches_its_steps_after_any_stop_time)
{
  team_begin (3);
  team_online ("web", 5);
  team->online_ms = 2;
  for (guint stop_ms = 1; stop_ms <= 30; stop_ms++)
    {
      const char *target = stop_ms % 2 == 1 ? "n2" : "n1";
      guint gossips = team->nodes[stop_ms % 2].gossips;

      team->offline_ms = stop_ms;
      ck_assert_fine (team_do (team, 1, "group:web", "Move", team_path (team, target), NULL));
      team_run (team, 1000);
      ck_assert_runs_on ("web-4", target);
      ck_assert_uint_eq (team->nodes[stop_ms % 2].gossips - gossips, 1);
    }
}
END_TEST

START_TEST (a_quick_handover_sends_no_gossip)
{
  guint gossips;

  team_begin (3);
  team_online ("web", 3);
  team->offline_ms = 2;
  gossips = team->nodes[0].gossips;
  ck_assert_fine (team_do (team, 1, "group:web", "Move", team_path (team, "n2"), NULL));
  team_run (team, 5000);
  ck_assert_runs_on ("web-2", "n2");
  ck_assert_uint_eq (team->nodes[0].gossips, gossips);
  ck_assert_seen (3, "web-2", "online");
}
END_TEST

START_TEST (a_slow_handover_shows_the_group_offline)
{
  team_begin (3);
  team_online ("web", 3);
  team->offline_ms = 10;
  ck_assert_fine (team_do (team, 1, "group:web", "Move", team_path (team, "n2"), NULL));
  team->commit_ms = 1000;
  team_run (team, 100);
  ck_assert_owner ("web", "n1");
  ck_assert_seen (3, "web-0", "offline");
  ck_assert_int_eq (team_group (team, 3, "web")->state, CS_GROUP_OFFLINE);
}
END_TEST

START_TEST (a_group_that_is_offline_moves_without_starting)
{
  team_begin (2);
  team_make (team, "web", 2);
  ck_assert_fine (team_do (team, 1, "group:web", "Move", team_path (team, "n2"), NULL));
  team_run (team, 500);
  ck_assert_owner ("web", "n2");
  ck_assert_uint_eq (team->nodes[1].orders[CS_ORDER_ONLINE], 0);
  ck_assert_seen (1, "web-0", "offline");
}
END_TEST

START_TEST (the_best_node_is_the_first_preferred_one)
{
  team_begin (4);
  team_online ("web", 1);
  team_prefer ("web", "/org/cluster/node/3", "/org/cluster/node/2");
  ck_assert_fine (team_do (team, 1, "group:web", "Move", team_path (team, ""), NULL));
  team_run (team, 1000);
  ck_assert_runs_on ("web-0", "n3");
  ck_assert_fine (team_do (team, 1, "group:web", "TestFailover", team_path (team, ""), NULL));
  team_run (team, 1000);
  ck_assert_runs_on ("web-0", "n2");
}
END_TEST

START_TEST (a_node_that_cannot_own_it_is_refused)
{
  team_begin (3);
  team_online ("web", 1);
  ck_assert_fine (team_do (team, 1, "resource:web-0", "RemovePossibleOwner", team_path (team, "n2"), NULL));
  team_run (team, 50);
  ck_assert_refused (team_do (team, 1, "group:web", "Move", team_path (team, "n2"), NULL), CLUSTER_ERROR_NOT_POSSIBLE_OWNER);
  ck_assert_ptr_nonnull (strstr (team_last_error (team), "not a possible owner"));
  ck_assert_fine (team_do (team, 1, "node:n3", "Pause", NULL, NULL));
  team_run (team, 50);
  ck_assert_refused (team_do (team, 1, "group:web", "Move", team_path (team, ""), NULL), CLUSTER_ERROR_NOT_POSSIBLE_OWNER);
  ck_assert_ptr_nonnull (strstr (team_last_error (team), "paused"));
}
END_TEST

START_TEST (of_two_moves_at_once_the_later_counts)
{
  TeamCall *one, *other;

  team_begin (3);
  team_online ("web", 2);
  one = team_call (team, 1, "group:web", "Move", team_path (team, "n2"), NULL);
  other = team_call (team, 2, "group:web", "Move", team_path (team, "n3"), NULL);
  team_run (team, 3000);
  ck_assert_uint_eq (one->answers, 1);
  ck_assert_uint_eq (other->answers, 1);
  ck_assert (one->error == NULL && other->error == NULL);
  ck_assert_runs_on ("web-1", "n3");
}
END_TEST

START_TEST (a_newer_move_takes_the_place_of_the_one_under_way)
{
  team_begin (3);
  team_online ("web", 2);
  ck_assert_fine (team_do (team, 1, "group:web", "Move", team_path (team, "n2"), NULL));
  team_run (team, 20);
  ck_assert_fine (team_do (team, 1, "group:web", "Move", team_path (team, "n3"), NULL));
  team_run (team, 2000);
  ck_assert_runs_on ("web-1", "n3");
}
END_TEST

START_TEST (a_move_back_in_time_takes_it_back)
{
  team_begin (3);
  team_online ("web", 2);
  ck_assert_fine (team_do (team, 1, "group:web", "Move", team_path (team, "n2"), NULL));
  team_run (team, 20);
  ck_assert_fine (team_do (team, 2, "group:web", "CancelOperation", NULL, NULL) == -1 ? -1 : team_do (team, 1, "group:web", "CancelOperation", NULL, NULL));
  team_run (team, 2000);
  ck_assert_runs_on ("web-1", "n1");
  ck_assert_owner ("web", "n1");
}
END_TEST

START_TEST (when_the_target_dies_the_group_stays)
{
  team_begin (3);
  team_online ("web", 2);
  ck_assert_fine (team_do (team, 1, "group:web", "Move", team_path (team, "n2"), NULL));
  team_run (team, 20);
  team_power_off (team, 2);
  team_run (team, 3000);
  ck_assert_runs_on ("web-1", "n1");
  ck_assert_int_eq (team_job (team)->state, CS_JOB_FAILED);
}
END_TEST

START_TEST (calls_on_another_nodes_resources_are_carried_out_there)
{
  team_begin (2);
  team_online ("web", 2);
  ck_assert_fine (team_do (team, 2, "resource:web-1", "Restart", NULL, NULL));
  ck_assert_ptr_nonnull (team_job (team));
  team_run (team, 2000);
  ck_assert_int_eq (team_job (team)->state, CS_JOB_DONE);
  ck_assert_uint_eq (team->nodes[0].orders[CS_ORDER_ONLINE], 3);
  ck_assert_fine (team_do (team, 2, "resource:web-0", "Fail", NULL, NULL));
  team_run (team, 2000);
  ck_assert_uint_eq (team_resource (team, 2, "web-0")->failures->len, 1);
  ck_assert_runs_on ("web-1", "n1");
  ck_assert_fine (team_do (team, 2, "resource:web-0", "ResetFailures", NULL, NULL));
  team_run (team, 100);
  ck_assert_uint_eq (team_resource (team, 2, "web-0")->failures->len, 0);
  ck_assert_fine (team_do (team, 2, "group:web", "Offline", NULL, NULL));
  team_run (team, 2000);
  ck_assert_int_eq (team_job (team)->state, CS_JOB_DONE);
  ck_assert_runs_on ("web-0", "");
  ck_assert_seen (2, "web-1", "offline");
}
END_TEST

START_TEST (online_finds_a_node_when_its_own_is_paused)
{
  team_begin (3);
  team_make (team, "web", 1);
  ck_assert_fine (team_do (team, 1, "node:n1", "Pause", NULL, NULL));
  team_run (team, 100);
  ck_assert_fine (team_do (team, 2, "group:web", "Online", NULL, NULL));
  team_run (team, 2000);
  ck_assert_int_eq (team_job (team)->state, CS_JOB_DONE);
  ck_assert_str_ne (team_runs_on (team, "web-0"), "n1");
  ck_assert_str_ne (team_runs_on (team, "web-0"), "");
}
END_TEST

START_TEST (a_group_goes_only_where_its_modules_are)
{
  team_begin (3);
  team->nodes[1].types = g_strsplit ("other", " ", -1);
  team_run (team, 1000);
  team_online ("web", 1);
  ck_assert_refused (team_do (team, 1, "group:web", "Move", team_path (team, "n2"), NULL), CLUSTER_ERROR_NOT_POSSIBLE_OWNER);
  ck_assert_fine (team_do (team, 1, "group:web", "Move", team_path (team, ""), NULL));
  team_run (team, 1000);
  ck_assert_runs_on ("web-0", "n3");
}
END_TEST

START_TEST (a_group_is_spoken_of_only_when_there_is_news)
{
  guint gossips;

  team_begin (3);
  team_online ("web", 3);
  ck_assert_runs_on ("web-2", "n1");
  gossips = team->nodes[0].gossips;
  ck_assert_fine (team_do (team, 2, "group:web", "SetProperties", g_variant_new_parsed ("({'Description': <'shop'>},)"), NULL));
  team_run (team, 1000);
  ck_assert_uint_eq (team->nodes[0].gossips, gossips);
  ck_assert_int_eq (team_group (team, 3, "web")->state, CS_GROUP_ONLINE);
}
END_TEST

START_TEST (a_resource_is_heard_of_in_an_older_group)
{
  team_begin (2);
  team_online ("old", 1);
  team_online ("new", 1);
  ck_assert_fine (team_do (team, 1, "resource:new-0", "MoveToGroup", g_variant_new ("(o)", team_group (team, 1, "old")->path), NULL));
  team_run (team, 2000);
  ck_assert_seen (2, "new-0", "online");
}
END_TEST

START_TEST (a_resource_that_joins_a_group_on_another_node_is_handed_over)
{
  CsTransaction *change;

  team_begin (2);
  team_online ("old", 1);
  team_online ("new", 1);
  ck_assert_fine (team_do (team, 1, "group:new", "Move", team_path (team, "n2"), NULL));
  team_run (team, 2000);
  ck_assert_owner ("old", "n1");
  ck_assert_owner ("new", "n2");
  team->nodes[0].loses_gossip = TRUE;
  ck_assert_fine (team_do (team, 1, "group:old", "Offline", NULL, NULL));
  team_run (team, 2000);
  ck_assert_seen (2, "old-0", "online");

  change = cs_engine_new_change (team->nodes[0].engine, NULL);
  cs_engine_set (change, CS_OBJECT_RESOURCE, team_resource (team, 1, "old-0")->id, "Group",
                 g_variant_new_string (team_group (team, 1, "new")->id));
  cs_engine_commit (team->nodes[0].engine, change, NULL);
  team_flush (&team->nodes[0]);
  team_run (team, 2000);
  ck_assert_runs_on ("old-0", "n2");
}
END_TEST

int
main (void)
{
  const TTest *const tests[] = {
    a_group_moves_where_it_is_told_from_any_node, what_went_offline_is_told_before_the_group_is_handed_over, steps_of_a_move_are_recorded_together, a_group_that_is_offline_moves_without_starting, the_best_node_is_the_first_preferred_one,
    a_node_that_cannot_own_it_is_refused, of_two_moves_at_once_the_later_counts, a_newer_move_takes_the_place_of_the_one_under_way, a_move_back_in_time_takes_it_back,
    when_the_target_dies_the_group_stays, calls_on_another_nodes_resources_are_carried_out_there, online_finds_a_node_when_its_own_is_paused,
    a_group_goes_only_where_its_modules_are, a_group_is_spoken_of_only_when_there_is_news,
    a_resource_is_heard_of_in_an_older_group,
    a_resource_that_joins_a_group_on_another_node_is_handed_over, a_quick_handover_sends_no_gossip, a_slow_handover_shows_the_group_offline,
    the_new_owner_batches_its_steps_after_any_stop_time,
  };

  return team_check_run ("engine-moves", tests, G_N_ELEMENTS (tests));
}
