/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <check.h>
#include <glib/gstdio.h>
#include <stdlib.h>

#include "cs-clocks.h"
#include "cs-copies.h"

/* Whoever was running before the node was heard last is another machine. */

#define S ((gint64) G_USEC_PER_SEC)

static CsCopies *copies;
static char *path;
static gint64 ahead_us; /* the other nodes' wall clocks have gained this much on the local steady clock */

static gboolean
meet (guint32 node, guint64 incarnation, const char *boot_id, gint64 up_us, gint64 now_us)
{
  return cs_copies_meet (copies, node, incarnation, boot_id, up_us, 1700000000 * S + now_us + ahead_us, now_us);
}

static void
lose_all_and_return (void)
{
  g_autoptr(CsView) view = cs_view_new ();

  view->ring_sequence = 9;
  view->was_evicted = TRUE;
  cs_view_add_machine (view, 2);
  cs_view_add_machine (view, 3);
  cs_copies_view (copies, view, 3 * S);
}

static void
form_ring (guint64 sequence)
{
  g_autoptr(CsView) view = cs_view_new ();

  view->ring_sequence = sequence;
  cs_view_add_machine (view, 2);
  cs_view_add_machine (view, 3);
  cs_copies_view (copies, view, 3 * S);
}

static void
hear_others_until (gint64 until)
{
  for (gint64 now = 501 * S; now <= until; now += S)
    ck_assert (cs_copies_hear (copies, 2, 1, now));
}

static void
setup (void)
{
  g_close (g_file_open_tmp (NULL, &path, NULL), NULL);
  copies = cs_copies_new (path);
  ahead_us = 0;
  form_ring (1);
  ck_assert (meet (3, 7, "first", 20 * S, 100 * S));
  for (gint64 now = 100 * S; now <= 500 * S; now += S)
    ck_assert (cs_copies_hear (copies, 3, 7, now));
}

static void
teardown (void)
{
  cs_copies_free (copies);
  g_unlink (path);
  g_free (path);
}

START_TEST (a_fenced_node_rejoins_although_this_clock_stood_still)
{
  cs_copies_note_fenced (copies, 3, 7);
  ck_assert (meet (3, 8, "second", 70 * S, 540 * S));
}
END_TEST

START_TEST (a_node_that_rebooted_during_a_pause_is_no_copy)
{
  ahead_us = 300 * S;
  lose_all_and_return ();
  if (_i == 1)
    {
      cs_copies_free (copies);
      copies = cs_copies_new (path);
    }
  ck_assert (!meet (3, 8, "older than the pause", 400 * S, 502 * S));
  ck_assert (meet (3, 9, "second", 200 * S, 503 * S));
}
END_TEST

START_TEST (one_sign_of_a_pause_is_not_enough)
{
  if (_i == 0)
    ahead_us = 3600 * S;
  else
    lose_all_and_return ();
  ck_assert (!meet (3, 8, "copy", 30 * S, 505 * S));
}
END_TEST

START_TEST (a_known_copy_does_not_replace_a_fenced_node)
{
  ck_assert (!meet (3, 8, "copy", 70 * S, 540 * S));
  cs_copies_note_fenced (copies, 3, 7);
  ck_assert (!meet (3, 9, "copy", 80 * S, 550 * S));
}
END_TEST

START_TEST (a_machine_that_was_started_anew_is_the_node)
{
  ck_assert (cs_copies_hear (copies, 3, 8, 540 * S));
  ck_assert (meet (3, 8, "second", 38 * S, 540 * S));
  ck_assert (cs_copies_hear (copies, 3, 8, 541 * S));
}
END_TEST

/* This service stood still; what the node said before its machine was started anew is read only now. */
START_TEST (what_is_read_late_was_said_before)
{
  ck_assert (cs_copies_hear (copies, 3, 7, 520 * S));
  ck_assert (cs_copies_hear (copies, 3, 7, 520 * S + 1000));
  ck_assert (meet (3, 8, "second", 12 * S, 520 * S + 2000));
  ck_assert (cs_copies_hear (copies, 3, 8, 521 * S));
}
END_TEST

START_TEST (a_copy_is_not)
{
  ck_assert (cs_copies_hear (copies, 3, 8, 505 * S));
  ck_assert (!meet (3, 8, "copy", 30 * S, 505 * S));
  ck_assert (!cs_copies_hear (copies, 3, 8, 506 * S));
  ck_assert (cs_copies_hear (copies, 3, 7, 507 * S));
  ck_assert (!meet (3, 9, "copy", 60 * S, 535 * S));
}
END_TEST

START_TEST (the_node_may_return_once_the_copy_is_off)
{
  ck_assert (!meet (3, 8, "copy", 30 * S, 505 * S));
  ck_assert (meet (3, 8, "first", 600 * S, 600 * S));
  ck_assert (cs_copies_hear (copies, 3, 8, 601 * S));
}
END_TEST

START_TEST (the_next_service_knows_whom_this_one_heard)
{
  cs_copies_free (copies);
  copies = cs_copies_new (path);
  ck_assert (!meet (3, 8, "copy", 10 * S, 505 * S));
  ck_assert (meet (3, 8, "second", 38 * S, 540 * S));
}
END_TEST

/* As one stops it to copy its disk; its resources run on. */
START_TEST (a_node_whose_service_is_stopped_still_runs)
{
  form_ring (1);
  hear_others_until (600 * S);
  form_ring (2);
  ck_assert (!meet (3, 8, "copy", 30 * S, 601 * S));
  ck_assert (meet (3, 8, "second", 5 * S, 602 * S));
}
END_TEST

/* It was started anew so quickly that no ring was without it; its service comes much later. */
START_TEST (in_another_ring_it_may_be_another_boot)
{
  form_ring (2);
  hear_others_until (600 * S);
  form_ring (2);
  ck_assert (meet (3, 8, "second", 100 * S, 601 * S));
}
END_TEST

START_TEST (who_never_heard_the_node_is_told)
{
  ck_assert (!cs_copies_learn (copies, 3, "copy"));
  ck_assert (meet (4, 8, "copy", 30 * S, 501 * S));
  ck_assert (cs_copies_learn (copies, 4, "copy"));
  ck_assert (!cs_copies_hear (copies, 4, 8, 502 * S));
  ck_assert (!meet (4, 9, "copy", 32 * S, 503 * S));
  ck_assert (meet (4, 7, "first", 400 * S, 504 * S));
}
END_TEST

/* Started by hand long after the boot, on a machine whose clock runs a little faster. */
START_TEST (clocks_may_run_unevenly)
{
  const gint64 month = 30 * 24 * 3600 * S;

  ck_assert (meet (3, 8, "second", month + month / 10000, 500 * S + month));
}
END_TEST

START_TEST (a_clock_that_is_off_is_noticed)
{
  g_autoptr(CsModel) model = cs_model_new ("1");
  g_autoptr(GHashTable) skewed = g_hash_table_new (NULL, NULL);
  const gint64 offsets[] = { 0, 3600 * S, -3600 * S, 5 * S };

  for (guint i = 0; i < G_N_ELEMENTS (offsets); i++)
    {
      g_autoptr(GVariant) facts = g_variant_ref_sink (g_variant_new_parsed ("{'clock': <%x>}", g_get_real_time () + offsets[i]));

      ck_assert_int_eq (cs_clocks_compare (skewed, model, 2, facts), ABS (offsets[i]) <= 5 * S);
    }
  ck_assert_uint_eq (g_hash_table_size (skewed), 0);
}
END_TEST

int
main (void)
{
  Suite *suite = suite_create ("copies");
  TCase *tcase = tcase_create ("copies");
  SRunner *runner = srunner_create (suite);
  int n_failed;

  tcase_add_checked_fixture (tcase, setup, teardown);
  tcase_add_test (tcase, a_machine_that_was_started_anew_is_the_node);
  tcase_add_test (tcase, what_is_read_late_was_said_before);
  tcase_add_test (tcase, a_copy_is_not);
  tcase_add_loop_test (tcase, a_node_that_rebooted_during_a_pause_is_no_copy, 0, 2);
  tcase_add_loop_test (tcase, one_sign_of_a_pause_is_not_enough, 0, 2);
  tcase_add_test (tcase, a_fenced_node_rejoins_although_this_clock_stood_still);
  tcase_add_test (tcase, a_known_copy_does_not_replace_a_fenced_node);
  tcase_add_test (tcase, the_node_may_return_once_the_copy_is_off);
  tcase_add_test (tcase, the_next_service_knows_whom_this_one_heard);
  tcase_add_test (tcase, a_node_whose_service_is_stopped_still_runs);
  tcase_add_test (tcase, in_another_ring_it_may_be_another_boot);
  tcase_add_test (tcase, who_never_heard_the_node_is_told);
  tcase_add_test (tcase, clocks_may_run_unevenly);
  tcase_add_test (tcase, a_clock_that_is_off_is_noticed);
  suite_add_tcase (suite, tcase);
  srunner_run_all (runner, CK_NORMAL);
  n_failed = srunner_ntests_failed (runner);
  srunner_free (runner);
  return n_failed == 0 ? EXIT_SUCCESS : EXIT_FAILURE;
}
