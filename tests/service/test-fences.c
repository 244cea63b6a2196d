/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <check.h>
#include <stdlib.h>

#include "cs-fence-executor.h"
#include "cs-fences.h"

/* Node 1 has node 2 carry out an order, over a network that loses things. The linker puts this file in the place of the executor. */

typeof (cs_fence_executor_run_async) __wrap_cs_fence_executor_run_async;

static CsFences *leader, *executor;
static gboolean is_losing;
static guint n_questions, n_runs, n_repetitions_done;
static GTask *run;
static const char *outcome;

void
__wrap_cs_fence_executor_run_async (CsFenceClient       *client,
                                    GVariant            *order,
                                    GCancellable        *withdrawal,
                                    GAsyncReadyCallback  callback,
                                    gpointer             user_data)
{
  if (n_runs++ == 0)
    run = g_task_new (NULL, NULL, callback, user_data);
}

static void
send_cb (guint32   node,
         gboolean  is_result,
         GVariant *payload,
         gpointer  user_data)
{
  g_autoptr(GVariant) message = g_variant_ref_sink (payload);

  n_questions += node == 2 && is_result;
  if (!is_losing)
    (is_result ? cs_fences_told : cs_fences_ordered) (node == 2 ? executor : leader, message);
}

static void
done_cb (const char *id,
         gboolean    ok,
         const char *device,
         const char *const *failed,
         const char *message,
         gpointer    user_data)
{
  if (g_str_equal (id, "3-1/2-1"))
    n_repetitions_done += ok && user_data == &executor && g_str_equal (device, "board");
  else
    ck_assert_str_eq (id, "3-1/1-1");
  if (ok)
    ck_assert_pstr_eq (failed[0], "ipmi");
  if (user_data == &leader)
    outcome = ok ? "done" : "failed";
  else
    g_clear_object (&run);
}

static void
setup (void)
{
  leader = cs_fences_new (NULL, "1", send_cb, done_cb, &leader);
  executor = cs_fences_new (NULL, "2", send_cb, done_cb, &executor);
}

static void
teardown (void)
{
  cs_fences_free (leader);
  cs_fences_free (executor);
}

static void
give (CsFences *giver, const char *id, const char *verb, const char *levels)
{
  g_autoptr(GVariant) order = g_variant_ref_sink (g_variant_new_parsed ("{'id': <%s>, 'verb': <%s>, 'levels': <%s>, 'executor': <'2'>}", id, verb, levels));

  cs_fences_give (giver, order);
}

static void
give_order (void)
{
  give (leader, "3-1/1-1", "fence", "board");
}

static void
let_devices_answer (void)
{
  g_task_return_pointer (run, g_variant_ref_sink (g_variant_new_parsed ("{'id': <'3-1/1-1'>, 'ok': <true>, 'device': <'board'>, 'failed': <['ipmi']>, 'message': <''>}")), NULL);
  while (run != NULL)
    g_main_context_iteration (NULL, TRUE);
}

static void
await_question (void)
{
  is_losing = FALSE;
  while (n_questions == 0)
    g_main_context_iteration (NULL, TRUE);
}

START_TEST (a_lost_order_has_failed)
{
  is_losing = TRUE;
  give_order ();
  await_question ();
  ck_assert_pstr_eq (outcome, "failed");
  ck_assert_uint_eq (n_runs, 0);
}
END_TEST

START_TEST (a_lost_result_is_told_again)
{
  give_order ();
  is_losing = TRUE;
  let_devices_answer ();
  ck_assert_ptr_null (outcome);
  await_question ();
  ck_assert_pstr_eq (outcome, "done");
  ck_assert_uint_eq (n_runs, 1);
}
END_TEST

START_TEST (slow_devices_are_waited_for)
{
  give_order ();
  await_question ();
  ck_assert_ptr_null (outcome);
  let_devices_answer ();
  ck_assert_pstr_eq (outcome, "done");
  while (g_main_context_find_source_by_user_data (NULL, leader) != NULL)
    g_main_context_iteration (NULL, TRUE);
  ck_assert_uint_eq (n_questions, 1);
}
END_TEST

START_TEST (the_next_leader_does_not_cut_the_power_again)
{
  give_order ();
  give (executor, "3-1/2-1", "fence", "board");
  ck_assert_uint_eq (n_repetitions_done, 0);
  let_devices_answer ();
  ck_assert_uint_eq (n_runs, 1);
  ck_assert_uint_eq (n_repetitions_done, 1);
}
END_TEST

START_TEST (other_orders_and_retries_do_not_wait)
{
  give_order ();
  give (executor, "3-12/2-2", "fence", "board");
  give (executor, "4-1/2-3", "fence", "board");
  give (executor, "3-1/2-4", "status", "board");
  give (executor, "3-1/2-5", "fence", "corrected");
  ck_assert_uint_eq (n_runs, 5);
  give (executor, "3-1/2-1", "fence", "board");
  give (executor, "3-1/2-6", "fence", "board");
  ck_assert_uint_eq (n_runs, 6);
}
END_TEST

int
main (void)
{
  Suite *suite = suite_create ("fences");
  TCase *tcase = tcase_create ("fences");
  SRunner *runner = srunner_create (suite);
  int n_failed;

  tcase_set_timeout (tcase, 20);
  tcase_add_checked_fixture (tcase, setup, teardown);
  tcase_add_test (tcase, a_lost_order_has_failed);
  tcase_add_test (tcase, a_lost_result_is_told_again);
  tcase_add_test (tcase, slow_devices_are_waited_for);
  tcase_add_test (tcase, the_next_leader_does_not_cut_the_power_again);
  tcase_add_test (tcase, other_orders_and_retries_do_not_wait);
  suite_add_tcase (suite, tcase);
  srunner_run_all (runner, CK_NORMAL);
  n_failed = srunner_ntests_failed (runner);
  srunner_free (runner);
  return n_failed == 0 ? EXIT_SUCCESS : EXIT_FAILURE;
}
