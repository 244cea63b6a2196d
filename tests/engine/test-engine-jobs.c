/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "team-check.h"
#include "team-single.h"

static CsJob *
begin (const char *object,
       const char *method)
{
  ck_assert_fine (team_do (team, 1, object, method, NULL, NULL));
  ck_assert_ptr_nonnull (team_job (team));
  return team_job (team);
}

START_TEST (a_job_comes_to_its_end)
{
  CsJob *job;
  g_autofree char *path = NULL;
  g_autoptr(GPtrArray) jobs = NULL;

  team_single_make (team, "g", "a", NULL);
  team_single_make (team, "g", "b", "a");
  path = team_single_path (team, CS_OBJECT_GROUP, "g");
  job = begin ("group:g", "Online");
  ck_assert_str_eq (job->kind, "online");
  ck_assert_str_eq (job->target, path);
  ck_assert_uint_eq (job->state, CS_JOB_RUNNING);
  ck_assert (job->deadline_us > job->started_us);
  team_run (team, 110);
  ck_assert_double_eq (job->progress, 0.5);
  ck_assert_str_eq (job->phase, "b");
  team_run (team, 110);
  ck_assert_uint_eq (job->state, CS_JOB_DONE);
  ck_assert_double_eq (job->progress, 1);
  ck_assert_ptr_null (job->error);
  team_run (team, 120000);
  jobs = cs_model_list (team->nodes->model, CS_OBJECT_JOB);
  ck_assert_uint_eq (jobs->len, 0); /* shown for a while, then forgotten */
}
END_TEST

START_TEST (nothing_to_do_is_no_job)
{
  team_single_make (team, "g", "a", NULL);
  ck_assert_fine (team_do (team, 1, "group:g", "Offline", NULL, NULL));
  ck_assert_ptr_null (team_job (team));
  begin ("group:g", "Online");
  team_run (team, 1000);
  ck_assert_fine (team_do (team, 1, "group:g", "Online", NULL, NULL));
  ck_assert_ptr_null (team_job (team));
  begin ("resource:a", "Restart");
}
END_TEST

START_TEST (a_job_fails_when_all_is_given_up)
{
  CsJob *job;

  team_single_make (team, "g", "a", NULL);
  team_single_make (team, "g", "b", "a");
  team_monitor (team, 1, "a")->fail_online = 100;
  job = begin ("group:g", "Online");
  team_run (team, 10000);
  ck_assert_uint_eq (job->state, CS_JOB_FAILED);
  ck_assert_str_eq (job->error, "org.cluster.Error.Failed");
  ck_assert_ptr_nonnull (strstr (job->message, "“a”"));
  job = begin ("resource:b", "Online");
  team_run (team, 10000);
  ck_assert_uint_eq (job->state, CS_JOB_FAILED);
}
END_TEST

START_TEST (a_job_fails_at_once_without_a_module)
{
  CsJob *job;

  ck_assert_fine (team_do (team, 1, "cluster", "CreateResourceType", g_variant_new_parsed ("('legacy', 'L', '/l.so', @a{sv} {})"), NULL));
  team_single_make (team, "g", NULL, NULL);
  ck_assert_fine (team_do (team, 1, "group:g", "CreateResource", g_variant_new_parsed ("('old', 'legacy', @a{sv} {}, @a{sv} {})"), NULL));
  job = begin ("group:g", "Online");
  team_run (team, 1000);
  ck_assert_uint_eq (job->state, CS_JOB_FAILED);
  ck_assert_ptr_nonnull (strstr (job->message, "legacy"));
}
END_TEST

START_TEST (a_restart_that_waits_for_dependents_has_not_failed)
{
  CsJob *job;

  team_single_make (team, "g", "a", NULL);
  team_single_make (team, "g", "b", "a");
  team_monitor (team, 1, "b")->offline_ms = 2000;
  begin ("group:g", "Online");
  team_run (team, 1000);
  job = begin ("resource:a", "Restart");
  team_run (team, 500);
  team_monitor_vanish (team->nodes, team_monitor (team, 1, "a"), TRUE);
  team_run (team, 100);
  ck_assert_uint_eq (job->state, CS_JOB_RUNNING);
  team_run (team, 10000);
  ck_assert_uint_eq (job->state, CS_JOB_DONE);
}
END_TEST

START_TEST (a_job_has_a_deadline)
{
  CsJob *job;

  team_single_make (team, "g", "a", NULL);
  ck_assert_fine (team_do (team, 1, "resource:a", "SetProperties", g_variant_new_parsed ("({'PendingTimeoutMs': <uint32 1000>},)"), NULL));
  team_monitor (team, 1, "a")->online_ms = 100000;
  job = begin ("group:g", "Online");
  team_run (team, 11000);
  ck_assert_uint_eq (job->state, CS_JOB_RUNNING);
  team_run (team, 2000);
  ck_assert_uint_eq (job->state, CS_JOB_FAILED);
  ck_assert_str_eq (job->error, "org.cluster.Error.TimedOut");
  team_run (team, 100000);
  ck_assert_state ("a", "online"); /* the work went on */
}
END_TEST

START_TEST (a_newer_request_takes_the_place_of_an_older)
{
  CsJob *first, *second;

  team_single_make (team, "g", "a", NULL);
  first = begin ("group:g", "Online");
  second = begin ("group:g", "Offline");
  ck_assert_uint_eq (first->state, CS_JOB_CANCELLED);
  team_run (team, 1000);
  ck_assert_uint_eq (second->state, CS_JOB_DONE);
}
END_TEST

START_TEST (a_job_that_is_overtaken_is_not_done)
{
  CsJob *job;

  team_single_make (team, "g", "a", NULL);
  job = begin ("resource:a", "Online");
  begin ("group:g", "Offline");
  team_run (team, 1000);
  ck_assert_state ("a", "offline");
  ck_assert_uint_eq (job->state, CS_JOB_CANCELLED);
}
END_TEST

START_TEST (cancelling_leaves_things_as_they_are)
{
  CsJob *job;
  g_autofree char *object = NULL;

  team_single_make (team, "g", "a", NULL);
  team_single_make (team, "g", "b", "a");
  job = begin ("group:g", "Online");
  team_run (team, 150);
  object = g_strdup_printf ("job:%s", job->id);
  ck_assert_fine (team_do (team, 1, object, "Cancel", NULL, NULL));
  ck_assert_str_eq (g_variant_get_type_string (team->result), "()");
  team_run (team, 5000);
  ck_assert_uint_eq (job->state, CS_JOB_CANCELLED);
  ck_assert_state ("a", "online");
  ck_assert_state ("b", "offline");
  ck_assert_refused (team_do (team, 1, object, "Cancel", NULL, NULL), CLUSTER_ERROR_INVALID_STATE);
  ck_assert_refused (team_do (team, 1, "group:g", "CancelOperation", NULL, NULL), CLUSTER_ERROR_INVALID_STATE);
  begin ("group:g", "Online");
  team_run (team, 1000);
  ck_assert_state ("b", "online");
}
END_TEST

START_TEST (a_plan_of_cancelling_cancels_nothing)
{
  CsJob *job;
  g_autofree char *path = NULL, *job_path = NULL;

  team_single_make (team, "g", "a", NULL);
  path = team_single_path (team, CS_OBJECT_GROUP, "g");
  job = begin ("group:g", "Online");
  job_path = cs_path_build (CS_OBJECT_JOB, job->id);
  ck_assert_fine (team_do (team, 1, "group:g", "CancelOperation", NULL, "{'plan': <true>}"));
  ck_assert_fine (team_do (team, 1, "cluster", "Plan", g_variant_new_parsed ("([(%o, 'CancelOperation', @av [])],)", path), NULL));
  ck_assert_refused (team_do (team, 1, "cluster", "Plan", g_variant_new_parsed ("([(%o, 'Cancel', @av [])],)", job_path), NULL), CLUSTER_ERROR_INVALID_ARGUMENT);
  ck_assert_uint_eq (job->state, CS_JOB_RUNNING);
  ck_assert_fine (team_do (team, 1, "group:g", "CancelOperation", NULL, NULL));
  ck_assert_uint_eq (job->state, CS_JOB_CANCELLED);
}
END_TEST

START_TEST (what_was_left_running_goes_down_with_what_it_needs)
{
  team_single_make (team, "g", "a", NULL);
  team_single_make (team, "g", "b", "a");
  team_monitor (team, 1, "b")->offline_ms = 1000;
  begin ("group:g", "Online");
  team_run (team, 1000);
  begin ("group:g", "Offline");
  ck_assert_fine (team_do (team, 1, "group:g", "CancelOperation", NULL, NULL));
  team_run (team, 5000);
  ck_assert_state ("a", "online"); /* left as it was */
  ck_assert_fine (team_do (team, 1, "node:n1", "Stop", NULL, NULL));
  team_run (team, 5000);
  ck_assert_state ("a", "offline");
}
END_TEST

START_TEST (shutdown_takes_down_what_was_left_running)
{
  team_single_make (team, "g", "a", NULL);
  team_single_make (team, "g", "b", "a");
  begin ("group:g", "Online");
  team_run (team, 1000);
  begin ("group:g", "Offline");
  ck_assert_fine (team_do (team, 1, "group:g", "CancelOperation", NULL, NULL));
  team_run (team, 1000);
  cs_engine_shut_down (team->nodes->engine, TRUE, &team->now);
  team_flush (team->nodes);
  team_run (team, 5000);
  ck_assert (team->nodes->has_exited);
}
END_TEST

/* So many jobs are examined with pauses. The last resources report during a pause, and nothing happens after that. */
START_TEST (many_jobs_all_end_soon_after_their_resources)
{
  CsJob *jobs[300];

  for (guint i = 0; i < G_N_ELEMENTS (jobs); i++)
    {
      g_autofree char *name = g_strdup_printf ("g%u", i), *resource = g_strdup_printf ("r%u", i);

      team_single_make (team, name, resource, NULL);
    }
  for (guint i = 0; i < G_N_ELEMENTS (jobs); i++)
    {
      g_autofree char *object = g_strdup_printf ("group:g%u", i);

      jobs[i] = begin (object, "Online");
      if (i % 150 == 0)
        team_run (team, 1);
    }
  team_run (team, 110);
  for (guint i = 0; i < G_N_ELEMENTS (jobs); i++)
    ck_assert_uint_eq (jobs[i]->state, CS_JOB_DONE);
}
END_TEST

int
main (void)
{
  const TTest *const tests[] = {
    a_job_comes_to_its_end, nothing_to_do_is_no_job, a_job_fails_when_all_is_given_up, a_job_fails_at_once_without_a_module,
    a_restart_that_waits_for_dependents_has_not_failed, a_job_has_a_deadline, a_newer_request_takes_the_place_of_an_older,
    a_job_that_is_overtaken_is_not_done, cancelling_leaves_things_as_they_are, a_plan_of_cancelling_cancels_nothing,
    what_was_left_running_goes_down_with_what_it_needs, shutdown_takes_down_what_was_left_running, many_jobs_all_end_soon_after_their_resources,
  };

  return team_check_run_single ("engine-jobs", tests, G_N_ELEMENTS (tests));
}
