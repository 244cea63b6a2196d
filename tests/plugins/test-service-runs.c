/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <check.h>

#include "service-runs.h"

/* A job that is due every day, as its timer goes from node to node. */

#define DAY G_TIME_SPAN_DAY
#define MINUTE G_TIME_SPAN_MINUTE

static ServiceRuns runs;
static ServiceSighting node;
static gboolean has_calendar;
static gboolean was_mixed; /* release 0.5 saves the next state, beside a node that records no runs */

static ServiceStep
decide (void)
{
  return service_runs_decide (&runs, &node);
}

static ServiceStep
take_over_at (gint64 time, guint name, gint64 stamped)
{
  g_autoptr (GVariant) saved = service_runs_dup_state (&runs), state = NULL;
  g_auto (GVariantDict) entries = G_VARIANT_DICT_INIT (saved);

  if (was_mixed)
    g_variant_dict_insert (&entries, "mixed", "b", TRUE);
  was_mixed = FALSE;
  state = g_variant_ref_sink (g_variant_dict_end (&entries));
  node = (ServiceSighting){ .now = time,
                            .node = name,
                            .stamped = stamped,
                            .schedule = node.schedule,
                            .lateness_us = 10 * MINUTE,
                            .interval_us = node.interval_us };
  service_runs_begin (&runs, state, &node);
  node.is_armed = TRUE;
  node.due = node.calendar_due = has_calendar ? (time / DAY + 1) * DAY : 0;
  return decide ();
}

static ServiceStep
move_at (gint64 time)
{
  runs.record.holder = 0;
  return take_over_at (time, node.node + 1, 0);
}

static ServiceStep
start_at (gint64 time, gboolean is_by_timer)
{
  node.now = node.started = node.attempted = time;
  node.triggered = is_by_timer ? time : node.triggered;
  node.is_busy = node.is_at_gate = TRUE;
  return decide ();
}

static void
end_with (const char *result)
{
  node.attempted = ++node.now;
  node.due = (node.now / DAY + 1) * DAY;
  node.is_busy = node.is_at_gate = FALSE;
  g_strlcpy (node.result, result, sizeof node.result);
  ck_assert_int_eq (decide (), SERVICE_STEP_NONE);
}

static void
begin_first_run (void)
{
  runs = (ServiceRuns){ 0 };
  node = (ServiceSighting){ 0 };
  has_calendar = TRUE;
  ck_assert_int_eq (move_at (DAY - MINUTE), SERVICE_STEP_NONE);
  ck_assert_int_eq (start_at (DAY, TRUE), SERVICE_STEP_ADMIT);
}

START_TEST (an_early_run_is_skipped_unless_a_person_starts_it)
{
  end_with ("success");
  ck_assert_int_eq (move_at (DAY + MINUTE), SERVICE_STEP_NONE);
  ck_assert_int_eq (start_at (DAY + 2 * MINUTE, TRUE), SERVICE_STEP_SKIP);
  end_with ("exec-condition");
  ck_assert_int_eq (runs.record.due, 2 * DAY);
  ck_assert_int_eq (start_at (DAY + 3 * MINUTE, FALSE), SERVICE_STEP_ADMIT);
}
END_TEST

START_TEST (a_run_that_is_due_between_two_owners_is_made_up_for_once)
{
  end_with ("success");
  ck_assert_int_eq (move_at (2 * DAY + MINUTE), SERVICE_STEP_START);
  ck_assert_int_eq (move_at (2 * DAY + 2 * MINUTE), SERVICE_STEP_START);
  ck_assert_int_eq (start_at (node.now + 1, FALSE), SERVICE_STEP_ADMIT);
  end_with ("success");
  ck_assert_int_eq (move_at (2 * DAY + 3 * MINUTE), SERVICE_STEP_NONE);
  ck_assert_str_eq (runs.record.trouble, "");
  node.schedule++;
  ck_assert_int_eq (move_at (3 * DAY + MINUTE), SERVICE_STEP_NONE);
}
END_TEST

START_TEST (trouble_lasts_until_a_run_succeeds)
{
  ck_assert_int_eq (move_at (DAY + MINUTE), SERVICE_STEP_NONE);
  ck_assert_str_eq (runs.record.trouble, SERVICE_RUN_INTERRUPTED);
  ck_assert_int_eq (move_at (2 * DAY + 11 * MINUTE), SERVICE_STEP_NONE);
  ck_assert_str_eq (runs.record.trouble, SERVICE_RUN_MISSED);
  node.now = node.triggered = 3 * DAY;
  node.due = 4 * DAY;
  ck_assert_int_eq (decide (), SERVICE_STEP_NONE);
  ck_assert_str_eq (runs.record.trouble, SERVICE_RUN_UNSTARTED);
  start_at (4 * DAY, TRUE);
  end_with ("exit-code");
  move_at (4 * DAY + MINUTE);
  ck_assert_str_eq (runs.record.trouble, "exit-code");
  start_at (5 * DAY, TRUE);
  end_with ("success");
  ck_assert_str_eq (runs.record.trouble, "");
}
END_TEST

START_TEST (a_run_that_follows_without_a_pause_is_left_to_the_next_owner)
{
  ck_assert_int_eq (start_at (2 * DAY + MINUTE, TRUE), SERVICE_STEP_NONE);
  ck_assert (!runs.record.is_running);
  ck_assert_int_eq (move_at (2 * DAY + 2 * MINUTE), SERVICE_STEP_START);
}
END_TEST

/* The owner is isolated before a run, and is fenced 0, 20, 40… seconds after it was due. */
START_TEST (exactly_one_node_runs_a_job_that_cannot_be_recorded)
{
  g_autoptr (GVariant) stored = NULL;
  gboolean has_begun;

  end_with ("success");
  stored = service_runs_dup_state (&runs);
  node.now = 2 * DAY + _i * MINUTE / 3;
  has_begun = service_runs_may_go_unrecorded (stored, &node);
  ck_assert_int_eq (has_begun, _i >= 3);
  ck_assert_int_eq (take_over_at (node.now, node.node + 1, 0), has_begun ? SERVICE_STEP_NONE : SERVICE_STEP_START);
  ck_assert_str_eq (runs.record.trouble, has_begun ? SERVICE_RUN_UNCERTAIN : "");
  ck_assert (!service_runs_may_go_unrecorded (stored, &node));
}
END_TEST

START_TEST (after_a_power_cut_the_owner_knows_whether_it_began_a_run)
{
  end_with ("success");
  ck_assert_int_eq (take_over_at (2 * DAY + 5 * MINUTE, node.node, DAY), SERVICE_STEP_START);
  ck_assert_int_eq (take_over_at (2 * DAY + 7 * MINUTE, node.node, 2 * DAY + 6 * MINUTE), SERVICE_STEP_NONE);
}
END_TEST

/* OnBootSec= elapses at once on a new owner. */
static void
assert_next_run_at (gint64 time)
{
  ck_assert_int_eq (start_at (node.now + 1, TRUE), SERVICE_STEP_SKIP);
  end_with ("exec-condition");
  node.due = 0;
  node.now = time - 1;
  ck_assert_int_eq (decide (), SERVICE_STEP_NONE);
  node.now = time;
  ck_assert_int_eq (decide (), SERVICE_STEP_START);
}

/* The first run began at DAY. */
static const struct
{
  gint64 interval_us;
  gboolean has_calendar, has_ended;
  gint64 fenced, next;
  const char *trouble;
} isolations[] = {
  { DAY, FALSE, TRUE, DAY + MINUTE, 2 * DAY, "" },
  { DAY, FALSE, TRUE, 2 * DAY + 2 * MINUTE, 3 * DAY + 2 * MINUTE, SERVICE_RUN_UNCERTAIN },
  { DAY, TRUE, TRUE, 2 * DAY + 2 * MINUTE, 3 * DAY, SERVICE_RUN_UNCERTAIN },
  { 0, TRUE, TRUE, 2 * DAY + 2 * MINUTE, 3 * DAY, SERVICE_RUN_UNCERTAIN },
  { DAY, FALSE, FALSE, DAY + MINUTE, 2 * DAY, SERVICE_RUN_INTERRUPTED },
  { DAY, FALSE, FALSE, 2 * DAY + 1, 3 * DAY + 1, SERVICE_RUN_INTERRUPTED },
};

START_TEST (a_timer_continues_after_the_last_run_that_an_isolated_node_may_have_begun)
{
  if (isolations[_i].has_ended)
    end_with ("success");
  node.interval_us = isolations[_i].interval_us;
  has_calendar = isolations[_i].has_calendar;
  ck_assert_int_eq (take_over_at (isolations[_i].fenced, node.node + 1, 0), SERVICE_STEP_NONE);
  ck_assert_str_eq (runs.record.trouble, isolations[_i].trouble);
  assert_next_run_at (isolations[_i].next);
}
END_TEST

START_TEST (a_run_that_an_earlier_release_may_have_begun_is_not_repeated)
{
  end_with ("success");
  was_mixed = TRUE;
  node.interval_us = DAY;
  has_calendar = FALSE;
  ck_assert_int_eq (move_at (2 * DAY + 1), SERVICE_STEP_NONE);
  ck_assert_str_eq (runs.record.trouble, SERVICE_RUN_UNRECORDED);
  assert_next_run_at (3 * DAY + 1);
  ck_assert_int_eq (move_at (3 * DAY + 2), SERVICE_STEP_START);
}
END_TEST

START_TEST (a_requested_run_that_a_move_overtakes_is_made_up_for)
{
  end_with ("success");
  node.now = node.started = DAY + MINUTE;
  node.is_busy = node.is_at_gate = TRUE;
  ck_assert_int_eq (service_runs_decide_last (&runs, &node), SERVICE_STEP_SKIP);
  ck_assert_int_eq (move_at (DAY + 2 * MINUTE), SERVICE_STEP_START);
}
END_TEST

START_TEST (a_new_monitor_continues_with_the_state_of_0_5)
{
  g_autoptr (GVariant) state = g_variant_ref_sink (g_variant_new_parsed (
    "{'schedule': <@u 0>, 'due': <@x 0>, 'started': <@x 86400000000>, 'running': <true>, 'trouble': <('timeout', @x 7)>, 'holder': <@u 1>}"));

  service_runs_begin (&runs, state, &node);
  ck_assert (runs.record.is_running);
  ck_assert_str_eq (runs.record.trouble, "timeout");
}
END_TEST

int
main (void)
{
  Suite *suite = suite_create ("service-runs");
  TCase *tests = tcase_create ("all");
  SRunner *runner = srunner_create (suite);
  int n_failed;

  tcase_add_checked_fixture (tests, begin_first_run, NULL);
  tcase_add_test (tests, an_early_run_is_skipped_unless_a_person_starts_it);
  tcase_add_test (tests, a_run_that_is_due_between_two_owners_is_made_up_for_once);
  tcase_add_test (tests, trouble_lasts_until_a_run_succeeds);
  tcase_add_test (tests, a_run_that_follows_without_a_pause_is_left_to_the_next_owner);
  tcase_add_loop_test (tests, exactly_one_node_runs_a_job_that_cannot_be_recorded, 0, 6);
  tcase_add_test (tests, after_a_power_cut_the_owner_knows_whether_it_began_a_run);
  tcase_add_loop_test (tests, a_timer_continues_after_the_last_run_that_an_isolated_node_may_have_begun, 0,
                       G_N_ELEMENTS (isolations));
  tcase_add_test (tests, a_run_that_an_earlier_release_may_have_begun_is_not_repeated);
  tcase_add_test (tests, a_requested_run_that_a_move_overtakes_is_made_up_for);
  tcase_add_test (tests, a_new_monitor_continues_with_the_state_of_0_5);
  suite_add_tcase (suite, tests);
  srunner_run_all (runner, CK_ENV);
  n_failed = srunner_ntests_failed (runner);
  srunner_free (runner);
  return n_failed == 0 ? EXIT_SUCCESS : EXIT_FAILURE;
}
