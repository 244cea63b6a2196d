/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "engine-check.h"

static void
run_group (const char *name,
           const char *properties)
{
  g_autofree char *first = g_strconcat (name, "-a", NULL), *second = g_strconcat (name, "-b", NULL), *object = g_strconcat ("group:", name, NULL);

  fixture_make (fixture, name, first, NULL);
  fixture_make (fixture, name, second, first);
  if (properties != NULL)
    ck_assert_fine (fixture_do (fixture, object, "SetProperties", g_variant_new ("(@a{sv})", g_variant_new_parsed (properties)), NULL));
  ck_assert_fine (fixture_do (fixture, object, "Online", NULL, NULL));
  fixture_run (fixture, 1000);
  ck_assert_state (second, "online");
}

/* The machine was switched off: nothing runs. */
static void
lose_power (void)
{
  GHashTableIter iter;
  gpointer fake;

  g_hash_table_iter_init (&iter, fixture->resources);
  while (g_hash_table_iter_next (&iter, NULL, &fake))
    ((FakeResource *) fake)->state = FAKE_DOWN;
  fixture_restart (fixture);
}

START_TEST (nothing_starts_before_all_monitors_are_known)
{
  run_group ("g", NULL);
  lose_power ();
  fixture_run (fixture, 10000);
  ck_assert_state ("g-a", "offline");
  ck_assert_ptr_nonnull (fixture_resource (fixture, "g-a")->reason);
  fixture_settle (fixture);
  fixture_run (fixture, 1000);
  ck_assert_state ("g-b", "online");
}
END_TEST

START_TEST (what_runs_is_attached_and_left_alone)
{
  guint before, updates;

  run_group ("g", NULL);
  before = fixture->orders[CS_ORDER_ONLINE];
  updates = fixture->orders[CS_ORDER_UPDATE];
  fixture_restart (fixture);
  fixture_run (fixture, 10);
  ck_assert_state ("g-b", "online");
  fixture_settle (fixture);
  fixture_run (fixture, 10000);
  ck_assert_uint_eq (fixture->orders[CS_ORDER_ONLINE], before);
  ck_assert_uint_eq (fixture->orders[CS_ORDER_UPDATE], updates + 2); /* Maintenance, for one, may be another by now */
  ck_assert_uint_eq (fixture_group (fixture, "g")->state, CS_GROUP_ONLINE);
  fake_resource_fail (fixture, fixture_fake (fixture, "g-b"), "died"); /* its reports still count */
  fixture_run (fixture, 10000);
  ck_assert_uint_eq (fixture->orders[CS_ORDER_ONLINE], before + 1);
}
END_TEST

START_TEST (what_was_under_way_goes_on)
{
  fixture_make (fixture, "g", "a", NULL);
  fixture_make (fixture, "g", "b", "a");
  fixture_fake (fixture, "a")->online_ms = 3000;
  ck_assert_fine (fixture_do (fixture, "group:g", "Online", NULL, NULL));
  fixture_run (fixture, 1000);
  fixture_restart (fixture);
  fixture_settle (fixture);
  ck_assert_state ("a", "online-pending");
  fixture_run (fixture, 5000);
  ck_assert_state ("b", "online");
  ck_assert_uint_eq (fixture->orders[CS_ORDER_ONLINE], 2);
}
END_TEST

START_TEST (what_is_no_longer_wanted_is_stopped)
{
  run_group ("g", NULL);
  ck_assert_fine (fixture_do (fixture, "group:g", "Offline", NULL, NULL));
  fixture_restart (fixture);
  fixture_settle (fixture);
  fixture_run (fixture, 5000);
  ck_assert_uint_eq (fixture_group (fixture, "g")->state, CS_GROUP_OFFLINE);
  ck_assert_uint_eq (fixture_fake (fixture, "g-a")->state, FAKE_DOWN);
}
END_TEST

START_TEST (strangers_are_terminated)
{
  CsReport *report = cs_report_new (CS_REPORT_ATTACHED, "feedfacefeedface", 7);
  FakeResource *stranger = fixture_fake_of (fixture, "feedfacefeedface");

  stranger->state = FAKE_UP;
  stranger->told = FAKE_UP;
  stranger->run = 7;
  report->state = CS_RESOURCE_ONLINE;
  fixture_report (fixture, report, 0, FALSE);
  fixture_run (fixture, 1000);
  ck_assert_uint_eq (stranger->state, FAKE_DOWN);
  ck_assert_uint_eq (fixture->orders[CS_ORDER_TERMINATE], 1);
  ck_assert_uint_eq (fixture->orders[CS_ORDER_CLOSE], 1);
}
END_TEST

START_TEST (cold_start)
{
  run_group ("always", NULL);
  run_group ("never", "{'ColdStart': <'never'>}");
  run_group ("zero", "{'Priority': <uint32 0>}");
  run_group ("later", "{'StartDelayMs': <uint32 5000>}");
  lose_power ();
  fixture_settle (fixture);
  fixture_run (fixture, 4000);
  ck_assert_state ("always-b", "online");
  ck_assert_state ("later-a", "offline");
  fixture_run (fixture, 4000);
  ck_assert_state ("later-b", "online");
  ck_assert_state ("never-a", "offline");
  ck_assert_state ("zero-a", "offline");
  ck_assert_fine (fixture_do (fixture, "group:never", "Online", NULL, NULL));
  fixture_run (fixture, 4000);
  ck_assert_state ("never-b", "online");
}
END_TEST

START_TEST (cold_start_is_not_a_restart_of_the_service)
{
  run_group ("never", "{'ColdStart': <'never'>, 'StartDelayMs': <uint32 5000>}");
  fixture_restart (fixture);
  fixture_settle (fixture);
  fake_resource_fail (fixture, fixture_fake (fixture, "never-b"), "died");
  fixture_run (fixture, 1000);
  ck_assert_state ("never-b", "online");
}
END_TEST

START_TEST (higher_priorities_start_first)
{
  run_group ("low", "{'Priority': <uint32 1000>}");
  run_group ("high", "{'Priority': <uint32 3000>}");
  run_group ("mean", NULL);
  lose_power ();
  fixture->trace = fixture->trace != NULL ? fixture->trace : g_string_new (NULL);
  g_string_truncate (fixture->trace, 0);
  fixture_settle (fixture);
  ck_assert_ptr_nonnull (strstr (fixture->trace->str, fixture_fake (fixture, "high-a")->id));
  ck_assert (strstr (fixture->trace->str, fixture_fake (fixture, "high-a")->id) < strstr (fixture->trace->str, fixture_fake (fixture, "mean-a")->id));
  ck_assert (strstr (fixture->trace->str, fixture_fake (fixture, "mean-a")->id) < strstr (fixture->trace->str, fixture_fake (fixture, "low-a")->id));
}
END_TEST

START_TEST (a_paused_node_starts_nothing)
{
  run_group ("g", NULL);
  ck_assert_refused (fixture_do (fixture, "node:n1", "Pause", NULL, "{'drain': <true>}"), CLUSTER_ERROR_NOT_POSSIBLE_OWNER);
  ck_assert_fine (fixture_do (fixture, "node:n1", "Pause", NULL, "{'reason': <'cables'>}"));
  ck_assert_state ("g-b", "online");
  ck_assert_fine (fixture_do (fixture, "group:g", "Offline", NULL, NULL));
  fixture_run (fixture, 1000);
  ck_assert_refused (fixture_do (fixture, "group:g", "Online", NULL, NULL), CLUSTER_ERROR_INVALID_STATE);
  ck_assert_refused (fixture_do (fixture, "node:n1", "Resume", NULL, "{'failback': <'perhaps'>}"), CLUSTER_ERROR_INVALID_ARGUMENT);
  ck_assert_fine (fixture_do (fixture, "node:n1", "Resume", NULL, NULL));
  ck_assert_fine (fixture_do (fixture, "group:g", "Online", NULL, NULL));
  fixture_run (fixture, 1000);
  ck_assert_state ("g-b", "online");
}
END_TEST

START_TEST (a_group_that_waits_for_a_paused_node_is_blocked)
{
  run_group ("g", NULL);
  ck_assert_fine (fixture_do (fixture, "resource:g-b", "Restart", NULL, NULL));
  ck_assert_fine (fixture_do (fixture, "node:n1", "Pause", NULL, NULL)); /* while it stops */
  fixture_run (fixture, 1000);
  ck_assert_uint_eq (fixture_group (fixture, "g")->state, CS_GROUP_BLOCKED);
  ck_assert_ptr_nonnull (strstr (fixture_group (fixture, "g")->reason, "paused"));
  ck_assert_fine (fixture_do (fixture, "node:n1", "Resume", NULL, NULL));
  fixture_run (fixture, 1000);
  ck_assert_uint_eq (fixture_group (fixture, "g")->state, CS_GROUP_ONLINE);
}
END_TEST

/* A property that is reset leaves no key behind; the revision of its object must not fall at the next start all the same. */
START_TEST (a_revision_never_falls)
{
  guint64 revision;

  run_group ("g", NULL);
  ck_assert_fine (fixture_do (fixture, "group:g", "SetProperties", g_variant_new_parsed ("({'Priority': <uint32 3000>},)"), NULL));
  ck_assert_fine (fixture_do (fixture, "group:g", "ResetProperties", g_variant_new_parsed ("(['Priority'],)"), NULL));
  revision = fixture_group (fixture, "g")->revision;
  fixture_restart (fixture);
  ck_assert_uint_eq (fixture_group (fixture, "g")->revision, revision);
}
END_TEST

START_TEST (a_stopped_node_hosts_nothing)
{
  CsJob *job;

  run_group ("g", NULL);
  ck_assert_fine (fixture_do (fixture, "node:n1", "Stop", NULL, NULL));
  job = fixture_job (fixture);
  fixture_run (fixture, 1000);
  ck_assert_uint_eq (job->state, CS_JOB_DONE);
  ck_assert_state ("g-a", "offline");
  ck_assert_refused (fixture_do (fixture, "group:g", "Online", NULL, NULL), CLUSTER_ERROR_INVALID_STATE);
  fixture_restart (fixture);
  fixture_settle (fixture);
  fixture_run (fixture, 1000);
  ck_assert_state ("g-a", "offline");
  ck_assert_fine (fixture_do (fixture, "node:n1", "Start", NULL, NULL));
  fixture_run (fixture, 1000);
  ck_assert_state ("g-b", "online"); /* as it was meant to be */
}
END_TEST

START_TEST (shutdown_is_in_order_and_final)
{
  run_group ("g", NULL);
  ck_assert_refused (fixture_do (fixture, "cluster", "Shutdown", NULL, NULL), CLUSTER_ERROR_CONFIRMATION_NEEDED);
  ck_assert_refused (fixture_do (fixture, "cluster", "Shutdown", NULL, "{'confirm': <'other'>}"), CLUSTER_ERROR_CONFIRMATION_NEEDED);
  ck_assert_fine (fixture_do (fixture, "cluster", "Shutdown", NULL, "{'confirm': <'test'>}"));
  fixture_run (fixture, 1000);
  ck_assert (fixture->has_exited);
  fixture_run (fixture, 100000);
  ck_assert_uint_eq (fixture_fake (fixture, "g-a")->state, FAKE_DOWN);
  fixture_restart (fixture);
  fixture_settle (fixture);
  fixture_run (fixture, 1000);
  ck_assert_state ("g-b", "online"); /* what is to be online is so again */
}
END_TEST

static void
refuse (Fixture *self,
        Commit  *commit)
{
  commit->fate = COMMIT_REFUSED;
  commit->code = CLUSTER_ERROR_BUSY;
}

START_TEST (a_group_without_an_owner_gets_one)
{
  g_autofree char *key = NULL;

  run_group ("g", NULL);
  ck_assert_fine (fixture_do (fixture, "group:g", "Offline", NULL, NULL));
  fixture_run (fixture, 1000);
  key = g_strdup_printf ("/groups/%s/Owner", fixture_group (fixture, "g")->id);
  cs_tree_remove (cs_model_get_tree (fixture->model), key);
  fixture->on_commit = refuse;
  fixture_restart (fixture);
  fixture_settle (fixture);
  fixture_run (fixture, 1000);
  ck_assert_str_eq (cs_group_get_owner (fixture_group (fixture, "g")), "");
  fixture->on_commit = NULL;
  fixture_run (fixture, 60000);
  ck_assert_str_eq (cs_group_get_owner (fixture_group (fixture, "g")), "1");
}
END_TEST

int
main (void)
{
  const TTest *const tests[] = {
    nothing_starts_before_all_monitors_are_known, what_runs_is_attached_and_left_alone, what_was_under_way_goes_on, what_is_no_longer_wanted_is_stopped,
    strangers_are_terminated, cold_start, cold_start_is_not_a_restart_of_the_service, higher_priorities_start_first, a_paused_node_starts_nothing,
    a_group_that_waits_for_a_paused_node_is_blocked, a_revision_never_falls, a_stopped_node_hosts_nothing, shutdown_is_in_order_and_final, a_group_without_an_owner_gets_one,
  };

  return engine_check_run ("engine-start", tests, G_N_ELEMENTS (tests));
}
