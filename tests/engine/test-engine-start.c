/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "team-check.h"
#include "team-single.h"

static void
run_group (const char *name,
           const char *properties)
{
  g_autofree char *first = g_strconcat (name, "-a", NULL), *second = g_strconcat (name, "-b", NULL), *object = g_strconcat ("group:", name, NULL);

  team_single_make (team, name, first, NULL);
  team_single_make (team, name, second, first);
  if (properties != NULL)
    ck_assert_fine (team_do (team, 1, object, "SetProperties", g_variant_new ("(@a{sv})", g_variant_new_parsed (properties)), NULL));
  ck_assert_fine (team_do (team, 1, object, "Online", NULL, NULL));
  team_run (team, 1000);
  ck_assert_state (second, "online");
}

START_TEST (nothing_starts_before_all_monitors_are_known)
{
  run_group ("g", NULL);
  team_single_reboot (team);
  team_run (team, 10000);
  ck_assert_state ("g-a", "offline");
  ck_assert_ptr_nonnull (team_resource (team, 1, "g-a")->reason);
  team_single_settle (team);
  team_run (team, 1000);
  ck_assert_state ("g-b", "online");
}
END_TEST

START_TEST (what_runs_is_attached_and_left_alone)
{
  guint before, updates;

  run_group ("g", NULL);
  before = team->nodes->orders[CS_ORDER_ONLINE];
  updates = team->nodes->orders[CS_ORDER_UPDATE];
  team_single_restart (team);
  team_run (team, 10);
  ck_assert_state ("g-b", "online");
  team_single_settle (team);
  team_run (team, 10000);
  ck_assert_uint_eq (team->nodes->orders[CS_ORDER_ONLINE], before);
  ck_assert_uint_eq (team->nodes->orders[CS_ORDER_UPDATE], updates + 2); /* Maintenance, for one, may be another by now */
  ck_assert_uint_eq (team_group (team, 1, "g")->state, CS_GROUP_ONLINE);
  team_single_fail (team, team_monitor (team, 1, "g-b")); /* its reports still count */
  team_run (team, 10000);
  ck_assert_uint_eq (team->nodes->orders[CS_ORDER_ONLINE], before + 1);
}
END_TEST

START_TEST (what_was_under_way_goes_on)
{
  team_single_make (team, "g", "a", NULL);
  team_single_make (team, "g", "b", "a");
  team_monitor (team, 1, "a")->online_ms = 3000;
  ck_assert_fine (team_do (team, 1, "group:g", "Online", NULL, NULL));
  team_run (team, 1000);
  team_single_restart (team);
  team_single_settle (team);
  ck_assert_state ("a", "online-pending");
  team_run (team, 5000);
  ck_assert_state ("b", "online");
  ck_assert_uint_eq (team->nodes->orders[CS_ORDER_ONLINE], 2);
}
END_TEST

START_TEST (what_is_no_longer_wanted_is_stopped)
{
  run_group ("g", NULL);
  ck_assert_fine (team_do (team, 1, "group:g", "Offline", NULL, NULL));
  team_single_restart (team);
  team_single_settle (team);
  team_run (team, 5000);
  ck_assert_uint_eq (team_group (team, 1, "g")->state, CS_GROUP_OFFLINE);
  ck_assert_uint_eq (team_monitor (team, 1, "g-a")->state, MONITOR_DOWN);
}
END_TEST

START_TEST (strangers_are_terminated)
{
  CsReport *report = cs_report_new (CS_REPORT_ATTACHED, "feedfacefeedface", 7);
  TeamMonitor *stranger = team_monitor_of (team->nodes, "feedfacefeedface");

  stranger->state = MONITOR_UP;
  stranger->run = 7;
  report->state = CS_RESOURCE_ONLINE;
  team_report (team->nodes, report);
  team_run (team, 1000);
  ck_assert_uint_eq (stranger->state, MONITOR_DOWN);
  ck_assert_uint_eq (team->nodes->orders[CS_ORDER_TERMINATE], 1);
  ck_assert_uint_eq (team->nodes->orders[CS_ORDER_CLOSE], 1);
}
END_TEST

START_TEST (cold_start)
{
  run_group ("always", NULL);
  run_group ("never", "{'ColdStart': <'never'>}");
  run_group ("zero", "{'Priority': <uint32 0>}");
  run_group ("later", "{'StartDelayMs': <uint32 5000>}");
  team_single_reboot (team);
  team_single_settle (team);
  team_run (team, 4000);
  ck_assert_state ("always-b", "online");
  ck_assert_state ("later-a", "offline");
  team_run (team, 4000);
  ck_assert_state ("later-b", "online");
  ck_assert_state ("never-a", "offline");
  ck_assert_state ("zero-a", "offline");
  ck_assert_fine (team_do (team, 1, "group:never", "Online", NULL, NULL));
  team_run (team, 4000);
  ck_assert_state ("never-b", "online");
}
END_TEST

START_TEST (cold_start_is_not_a_restart_of_the_service)
{
  run_group ("never", "{'ColdStart': <'never'>, 'StartDelayMs': <uint32 5000>}");
  team_single_restart (team);
  team_single_settle (team);
  team_single_fail (team, team_monitor (team, 1, "never-b"));
  team_run (team, 1000);
  ck_assert_state ("never-b", "online");
}
END_TEST

START_TEST (higher_priorities_start_first)
{
  run_group ("low", "{'Priority': <uint32 1000>}");
  run_group ("high", "{'Priority': <uint32 3000>}");
  run_group ("mean", NULL);
  team_single_reboot (team);
  team->trace = team->trace != NULL ? team->trace : g_string_new (NULL);
  g_string_truncate (team->trace, 0);
  team_single_settle (team);
  ck_assert_ptr_nonnull (strstr (team->trace->str, team_monitor (team, 1, "high-a")->id));
  ck_assert (strstr (team->trace->str, team_monitor (team, 1, "high-a")->id) < strstr (team->trace->str, team_monitor (team, 1, "mean-a")->id));
  ck_assert (strstr (team->trace->str, team_monitor (team, 1, "mean-a")->id) < strstr (team->trace->str, team_monitor (team, 1, "low-a")->id));
}
END_TEST

START_TEST (a_paused_node_starts_nothing)
{
  run_group ("g", NULL);
  ck_assert_refused (team_do (team, 1, "node:n1", "Pause", NULL, "{'drain': <true>}"), CLUSTER_ERROR_NOT_POSSIBLE_OWNER);
  ck_assert_fine (team_do (team, 1, "node:n1", "Pause", NULL, "{'reason': <'cables'>}"));
  ck_assert_state ("g-b", "online");
  ck_assert_fine (team_do (team, 1, "group:g", "Offline", NULL, NULL));
  team_run (team, 1000);
  ck_assert_refused (team_do (team, 1, "group:g", "Online", NULL, NULL), CLUSTER_ERROR_INVALID_STATE);
  ck_assert_refused (team_do (team, 1, "node:n1", "Resume", NULL, "{'failback': <'perhaps'>}"), CLUSTER_ERROR_INVALID_ARGUMENT);
  ck_assert_fine (team_do (team, 1, "node:n1", "Resume", NULL, NULL));
  ck_assert_fine (team_do (team, 1, "group:g", "Online", NULL, NULL));
  team_run (team, 1000);
  ck_assert_state ("g-b", "online");
}
END_TEST

START_TEST (a_group_that_waits_for_a_paused_node_is_blocked)
{
  run_group ("g", NULL);
  ck_assert_fine (team_do (team, 1, "resource:g-b", "Restart", NULL, NULL));
  ck_assert_fine (team_do (team, 1, "node:n1", "Pause", NULL, NULL)); /* while it stops */
  team_run (team, 1000);
  ck_assert_uint_eq (team_group (team, 1, "g")->state, CS_GROUP_BLOCKED);
  ck_assert_ptr_nonnull (strstr (team_group (team, 1, "g")->reason, "paused"));
  ck_assert_fine (team_do (team, 1, "node:n1", "Resume", NULL, NULL));
  team_run (team, 1000);
  ck_assert_uint_eq (team_group (team, 1, "g")->state, CS_GROUP_ONLINE);
}
END_TEST

START_TEST (the_only_node_owns_what_it_cannot_run)
{
  run_group ("g", NULL);
  ck_assert_fine (team_do (team, 1, "node:n1", "Pause", NULL, NULL));
  team_single_make (team, "new", "r", NULL);
  ck_assert_refused (team_do (team, 1, "group:new", "Online", NULL, NULL), CLUSTER_ERROR_INVALID_STATE);
  team_single_reboot (team);
  team_single_settle (team);
  team_run (team, 1000);
  ck_assert_owner ("g", "n1");
  ck_assert_state ("g-a", "offline");
  ck_assert_fine (team_do (team, 1, "node:n1", "Resume", NULL, NULL));
  team_run (team, 1000);
  ck_assert_state ("g-b", "online");
}
END_TEST

START_TEST (the_only_node_is_drained_when_nothing_runs)
{
  team_single_make (team, "g", "r", NULL);
  ck_assert_fine (team_do (team, 1, "node:n1", "Pause", NULL, "{'drain': <true>}"));
  team_run (team, 1000);
  ck_assert_uint_eq (team_job (team)->state, CS_JOB_DONE);
}
END_TEST

/* A property that is reset leaves no key behind; the revision of its object must not fall at the next start all the same. */
START_TEST (a_revision_never_falls)
{
  guint64 revision;

  run_group ("g", NULL);
  ck_assert_fine (team_do (team, 1, "group:g", "SetProperties", g_variant_new_parsed ("({'Priority': <uint32 3000>},)"), NULL));
  ck_assert_fine (team_do (team, 1, "group:g", "ResetProperties", g_variant_new_parsed ("(['Priority'],)"), NULL));
  revision = team_group (team, 1, "g")->revision;
  team_single_restart (team);
  ck_assert_uint_eq (team_group (team, 1, "g")->revision, revision);
}
END_TEST

START_TEST (a_stopped_node_hosts_nothing)
{
  CsJob *job;

  run_group ("g", NULL);
  ck_assert_fine (team_do (team, 1, "node:n1", "Stop", NULL, NULL));
  job = team_job (team);
  team_run (team, 1000);
  ck_assert_uint_eq (job->state, CS_JOB_DONE);
  ck_assert_state ("g-a", "offline");
  ck_assert_refused (team_do (team, 1, "group:g", "Online", NULL, NULL), CLUSTER_ERROR_INVALID_STATE);
  team_single_restart (team);
  team_single_settle (team);
  team_run (team, 1000);
  ck_assert_state ("g-a", "offline");
  ck_assert_fine (team_do (team, 1, "node:n1", "Start", NULL, NULL));
  team_run (team, 1000);
  ck_assert_state ("g-b", "online"); /* as it was meant to be */
}
END_TEST

START_TEST (shutdown_is_in_order_and_final)
{
  run_group ("g", NULL);
  ck_assert_refused (team_do (team, 1, "cluster", "Shutdown", NULL, NULL), CLUSTER_ERROR_CONFIRMATION_NEEDED);
  ck_assert_refused (team_do (team, 1, "cluster", "Shutdown", NULL, "{'confirm': <'other'>}"), CLUSTER_ERROR_CONFIRMATION_NEEDED);
  ck_assert_fine (team_do (team, 1, "cluster", "Shutdown", NULL, "{'confirm': <'test'>}"));
  team_run (team, 1000);
  ck_assert (team->nodes->has_exited);
  team_run (team, 100000);
  ck_assert_uint_eq (team_monitor (team, 1, "g-a")->state, MONITOR_DOWN);
  team_single_restart (team);
  team_single_settle (team);
  team_run (team, 1000);
  ck_assert_state ("g-b", "online"); /* what is to be online is so again */
}
END_TEST

static void
refuse (Team       *self,
        TeamCommit *commit)
{
  commit->fate = COMMIT_REFUSED;
  commit->code = CLUSTER_ERROR_BUSY;
}

START_TEST (a_group_without_an_owner_gets_one)
{
  g_autofree char *key = NULL;

  run_group ("g", NULL);
  ck_assert_fine (team_do (team, 1, "group:g", "Offline", NULL, NULL));
  team_run (team, 1000);
  key = g_strdup_printf ("/groups/%s/Owner", team_group (team, 1, "g")->id);
  cs_tree_remove (cs_model_get_tree (team->nodes->model), key);
  team->on_commit = refuse;
  team_single_restart (team);
  team_single_settle (team);
  team_run (team, 1000);
  ck_assert_str_eq (cs_group_get_owner (team_group (team, 1, "g")), "");
  team->on_commit = NULL;
  team_run (team, 60000);
  ck_assert_str_eq (cs_group_get_owner (team_group (team, 1, "g")), "1");
}
END_TEST

int
main (void)
{
  const TTest *const tests[] = {
    nothing_starts_before_all_monitors_are_known, what_runs_is_attached_and_left_alone, what_was_under_way_goes_on, what_is_no_longer_wanted_is_stopped,
    strangers_are_terminated, cold_start, cold_start_is_not_a_restart_of_the_service, higher_priorities_start_first, a_paused_node_starts_nothing,
    a_group_that_waits_for_a_paused_node_is_blocked, a_revision_never_falls, a_stopped_node_hosts_nothing, shutdown_is_in_order_and_final, a_group_without_an_owner_gets_one,
    the_only_node_owns_what_it_cannot_run, the_only_node_is_drained_when_nothing_runs,
  };

  return team_check_run_single ("engine-start", tests, G_N_ELEMENTS (tests));
}
