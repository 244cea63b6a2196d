/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <check.h>
#include <stdlib.h>

#include "cs-stall.h"

/* When Corosync counts as wedged, and when each node restarts it. */

static CsDriverFacts *
make_facts (guint32 node, guint device_wait_ms)
{
  CsDriverFacts *facts = cs_driver_facts_new ();

  facts->node = node;
  facts->timing = (CsDriverTiming){ .detection_ms = 2860, .device_wait_ms = device_wait_ms };
  for (guint32 id = 1; id <= 5; id += 2)
    cs_driver_facts_add_peer (facts, id);
  return facts;
}

/* Returns 0 if no restart is requested within an hour. */
static guint
count_seconds_to_restart (CsStall *stall, CsDriverFacts *facts)
{
  for (guint seconds = 1; seconds <= 3600; seconds++)
    if (cs_stall_tick (stall, facts))
      return seconds;
  return 0;
}

static const struct
{
  guint32 node;
  guint device_wait_ms, seconds;
} turns[] = { { 1, 0, 12 }, { 3, 0, 18 }, { 5, 0, 24 }, { 1, 30000, 42 } };

START_TEST (nodes_restart_in_turn_and_back_off)
{
  g_autoptr (CsDriverFacts) facts = make_facts (turns[_i].node, turns[_i].device_wait_ms);
  CsStall stall = { 0 };

  cs_stall_expect (&stall);
  ck_assert_uint_eq (count_seconds_to_restart (&stall, facts), turns[_i].seconds);
  ck_assert (stall.is_wedged);
  ck_assert_uint_eq (count_seconds_to_restart (&stall, facts), 30);
  ck_assert_uint_eq (count_seconds_to_restart (&stall, facts), 60);
}
END_TEST

START_TEST (two_regroups_in_a_row_are_no_wedge)
{
  g_autoptr (CsDriverFacts) facts = make_facts (1, 0);
  CsStall stall = { 0 };

  cs_stall_expect (&stall);
  for (guint i = 0; i < 7; i++)
    ck_assert (!cs_stall_tick (&stall, facts));
  ck_assert (!stall.is_wedged);
  ck_assert_uint_eq (stall.recovering_s, 0);
}
END_TEST

START_TEST (a_delivery_ends_the_wedge)
{
  g_autoptr (CsDriverFacts) facts = make_facts (1, 0);
  CsStall stall = { 0 };

  cs_stall_expect (&stall);
  count_seconds_to_restart (&stall, facts);
  cs_stall_end (&stall);
  ck_assert (!stall.is_wedged);
  ck_assert_uint_gt (stall.recovering_s, 0);
  ck_assert_uint_eq (count_seconds_to_restart (&stall, facts), 0);
  ck_assert_uint_eq (stall.recovering_s, 0);
}
END_TEST

int
main (void)
{
  Suite *suite = suite_create ("network-stall");
  TCase *tcase = tcase_create ("network-stall");
  SRunner *runner = srunner_create (suite);
  int n_failed;

  tcase_add_loop_test (tcase, nodes_restart_in_turn_and_back_off, 0, G_N_ELEMENTS (turns));
  tcase_add_test (tcase, two_regroups_in_a_row_are_no_wedge);
  tcase_add_test (tcase, a_delivery_ends_the_wedge);
  suite_add_tcase (suite, tcase);
  srunner_run_all (runner, CK_ENV);
  n_failed = srunner_ntests_failed (runner);
  srunner_free (runner);
  return n_failed == 0 ? EXIT_SUCCESS : EXIT_FAILURE;
}
