/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <check.h>

#include "cs-call-pool.h"
#include "cs-outbox.h"

/* The two queues that a start passes: the outbox in clusterd, and the call pool in the monitor. */

#define N_STARTS 250
#define CHAIN 5
#define N_THREADS 4

static CsOutbox *outbox;
static gboolean ends_round;

static void
setup (void)
{
  outbox = cs_outbox_new ();
}

static void
teardown (void)
{
  cs_outbox_free (outbox);
}

static void
add_start (const char *id, guint priority)
{
  cs_outbox_add (outbox, cs_order_new (CS_ORDER_ONLINE, id, 1, g_variant_new_parsed ("{'Priority': <%u>}", priority)));
}

static void
add_starts (const char *prefix, guint count, guint priority)
{
  for (guint i = 0; i < count; i++)
    {
      g_autofree char *id = g_strdup_printf ("%s%u", prefix, i);

      add_start (id, priority);
    }
}

static guint
count_taken (void)
{
  g_autoptr (GPtrArray) orders = cs_outbox_take (outbox, &ends_round);

  return orders->len;
}

static void
assert_taken (const char *expected)
{
  static const char *const verbs[CS_ORDER_N_KINDS] = {
    [CS_ORDER_ONLINE] = "start",  [CS_ORDER_OFFLINE] = "stop", [CS_ORDER_TERMINATE] = "terminate",
    [CS_ORDER_UPDATE] = "update", [CS_ORDER_PROBE] = "probe",
  };
  g_autoptr (GPtrArray) orders = cs_outbox_take (outbox, &ends_round);
  g_autoptr (GString) text = g_string_new (NULL);

  for (guint i = 0; i < orders->len; i++)
    g_string_append_printf (text, "%s %s;", verbs[((CsOrder *) orders->pdata[i])->kind],
                            ((CsOrder *) orders->pdata[i])->resource_id);
  ck_assert_str_eq (text->str, expected);
}

/* Leaves 100 starts waiting, which include "other99". */
static void
fill_round (void)
{
  add_starts ("sent", CS_OUTBOX_ROUND, 2000);
  add_starts ("other", 100, 2000);
  ck_assert_uint_eq (count_taken (), CS_OUTBOX_ROUND);
  ck_assert (ends_round);
}

/* The worst case: the monitor finishes all that it has been sent before the engine orders the next step. */
START_TEST (an_important_chain_is_within_the_first_tenth)
{
  guint n_started = 0, n_steps = 0, n_before = 0;

  add_starts ("other", N_STARTS - CHAIN, 2000);
  add_start ("chain", 3000);
  while (!cs_outbox_is_empty (outbox))
    {
      g_autoptr (GPtrArray) orders = cs_outbox_take (outbox, &ends_round);

      ck_assert_uint_gt (orders->len, 0);
      n_started += orders->len;
      for (guint i = 0; i < orders->len; i++)
        if (g_str_equal (((CsOrder *) orders->pdata[i])->resource_id, "chain") && ++n_steps < CHAIN)
          add_start ("chain", 3000);
      if (n_steps == CHAIN && n_before == 0)
        n_before = n_started;
      if (ends_round)
        cs_outbox_begin_round (outbox);
    }
  ck_assert_uint_eq (n_started, N_STARTS);
  ck_assert_uint_eq (n_steps, CHAIN);
  ck_assert_uint_le (n_before, N_STARTS / 10);
}
END_TEST

START_TEST (only_a_higher_priority_passes_a_full_round)
{
  fill_round ();
  add_start ("equal", 2000);
  add_start ("higher", 3000);
  assert_taken ("start higher;");
  ck_assert (!ends_round);
  add_starts ("crowd", 1000, 3000);
  ck_assert_uint_lt (count_taken (), CS_OUTBOX_ROUND);
  add_start ("highest", 4000);
  assert_taken ("start highest;");
}
END_TEST

START_TEST (rounds_are_short_only_for_a_while)
{
  add_starts ("other", 1000, 2000);
  add_start ("important", 3000);
  ck_assert_uint_eq (count_taken (), 1 + CS_OUTBOX_SHORT_ROUND);
  for (guint i = 0; i <= CS_OUTBOX_N_SHORT_ROUNDS; i++)
    {
      ck_assert (ends_round);
      cs_outbox_begin_round (outbox);
      ck_assert_uint_eq (count_taken (), i < CS_OUTBOX_N_SHORT_ROUNDS ? CS_OUTBOX_SHORT_ROUND : CS_OUTBOX_ROUND);
    }
}
END_TEST

START_TEST (other_orders_do_not_wait)
{
  fill_round ();
  cs_outbox_add (outbox, cs_order_new (CS_ORDER_PROBE, "a", 1, NULL));
  cs_outbox_add (outbox, cs_order_new (CS_ORDER_OFFLINE, "b", 1, NULL));
  cs_outbox_add (outbox, cs_order_new (CS_ORDER_TERMINATE, "c", 1, NULL));
  cs_outbox_add (outbox, cs_order_new (CS_ORDER_ONLINE, "guest", 1,
                                       g_variant_new_parsed ("{'Priority': <uint32 1>, 'Resume': <true>}")));
  assert_taken ("stop b;terminate c;start guest;probe a;");
}
END_TEST

START_TEST (the_orders_of_a_resource_keep_their_sequence)
{
  fill_round ();
  cs_outbox_add (outbox, cs_order_new (CS_ORDER_UPDATE, "other99", 1, NULL));
  cs_outbox_add (outbox, cs_order_new (CS_ORDER_TERMINATE, "other0", 2, NULL));
  cs_outbox_add (outbox, cs_order_new (CS_ORDER_PROBE, "other50", 1, NULL));
  assert_taken ("start other99;update other99;terminate other0;start other50;probe other50;");
  for (guint left = 97; left > 0; left -= MIN (left, CS_OUTBOX_ROUND))
    {
      cs_outbox_begin_round (outbox);
      ck_assert_uint_eq (count_taken (), MIN (left, CS_OUTBOX_ROUND));
    }
  ck_assert (cs_outbox_is_empty (outbox));
}
END_TEST

START_TEST (a_low_priority_does_not_starve)
{
  g_autoptr (GPtrArray) orders = NULL;

  add_start ("low", 1);
  add_starts ("high", 1000, 4000);
  orders = cs_outbox_take (outbox, &ends_round);
  ck_assert_str_eq (((CsOrder *) orders->pdata[CS_PRIORITY_QUEUE_FAIR_TURN - 1])->resource_id, "low");
}
END_TEST

static GAsyncQueue *entered, *permits;

static void
block (CsCall *call)
{
  g_async_queue_push (entered, call->user_data);
  g_async_queue_pop (permits);
}

static void
note (CsCall *call)
{
  g_async_queue_push (entered, call->user_data);
}

static void
done_cb (CsCall *call, gpointer user_data)
{
}

static CsCall *
submit (CsCallPool *pool, void (*run) (CsCall *call), const char *name, guint rank)
{
  CsCall *call = cs_call_new (run, done_cb, (gpointer) name);

  call->rank = rank;
  cs_call_pool_run (pool, call);
  return call;
}

/* The main loop never runs, so no call counts as slow, and one released thread takes all waiting calls in turn. */
START_TEST (threads_take_calls_by_rank)
{
  static CsCallPool *pool;
  g_autoptr (GString) sequence = g_string_new (NULL);
  gint64 released_us;
  CsCall *first;

  entered = g_async_queue_new ();
  permits = g_async_queue_new ();
  pool = cs_call_pool_new (NULL, NULL, NULL);
  for (guint i = 0; i < N_THREADS; i++)
    {
      submit (pool, block, "", CS_RANK_URGENT);
      g_async_queue_pop (entered);
    }
  first = submit (pool, note, "c", CS_RANK_PATIENT);
  for (guint i = 0; i < 16; i++)
    submit (pool, note, "s", CS_RANK_START + 2000);
  submit (pool, note, "S", CS_RANK_START + 3000);
  submit (pool, note, "T", CS_RANK_URGENT);
  cs_call_pool_hurry (pool, submit (pool, note, "H", CS_RANK_START + 1000));
  released_us = g_get_monotonic_time ();
  ck_assert_int_ge (cs_call_get_began (first), released_us);
  g_async_queue_push (permits, pool);
  for (guint i = 0; i < 20; i++)
    g_string_append (sequence, g_async_queue_pop (entered));
  ck_assert_str_eq (sequence->str, "THSsssssssssssscssss");
  ck_assert_int_ge (cs_call_get_began (first), released_us);
}
END_TEST

int
main (void)
{
  Suite *suite = suite_create ("start-order");
  TCase *tests = tcase_create ("all");
  SRunner *runner = srunner_create (suite);
  int n_failed;

  tcase_set_timeout (tests, 60);
  tcase_add_checked_fixture (tests, setup, teardown);
  tcase_add_test (tests, an_important_chain_is_within_the_first_tenth);
  tcase_add_test (tests, only_a_higher_priority_passes_a_full_round);
  tcase_add_test (tests, rounds_are_short_only_for_a_while);
  tcase_add_test (tests, other_orders_do_not_wait);
  tcase_add_test (tests, the_orders_of_a_resource_keep_their_sequence);
  tcase_add_test (tests, a_low_priority_does_not_starve);
  tcase_add_test (tests, threads_take_calls_by_rank);
  suite_add_tcase (suite, tests);
  srunner_run_all (runner, CK_ENV);
  n_failed = srunner_ntests_failed (runner);
  srunner_free (runner);
  return n_failed == 0 ? 0 : 1;
}
