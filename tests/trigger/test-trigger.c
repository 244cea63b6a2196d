/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-trigger.h"
#include "model-check.h"

#define ROUNDS 2000

static CsTrigger *trigger;
static guint calls;

static void
settle (void)
{
  while (g_main_context_iteration (NULL, FALSE))
    continue;
}

static gboolean
count_cb (gpointer answers)
{
  calls++;
  if (answers != NULL)
    g_async_queue_push (answers, &calls);
  return G_SOURCE_CONTINUE;
}

START_TEST (requests_share_one_call_until_it_is_stopped)
{
  calls = 0;
  trigger = cs_trigger_new (NULL, "test", count_cb, NULL);
  settle ();
  cs_trigger_fire (trigger);
  cs_trigger_fire (trigger);
  ck_assert_uint_eq (calls, 0);
  settle ();
  ck_assert_uint_eq (calls, 1);
  cs_trigger_stop (trigger);
  cs_trigger_fire (trigger);
  settle ();
  ck_assert_uint_eq (calls, 1);
  cs_trigger_free (trigger);
}
END_TEST

static gboolean
fire_then_free_cb (gpointer user_data)
{
  cs_trigger_fire (trigger);
  if (++calls == 2)
    cs_trigger_free (trigger);
  return G_SOURCE_CONTINUE;
}

START_TEST (the_callback_may_fire_and_free_it)
{
  calls = 0;
  trigger = cs_trigger_new (NULL, "test", fire_then_free_cb, NULL);
  cs_trigger_fire (trigger);
  settle ();
  ck_assert_uint_eq (calls, 2);
}
END_TEST

static gpointer
fire_repeatedly (gpointer answers)
{
  for (guint i = 0; i < ROUNDS; i++)
    {
      cs_trigger_fire (trigger);
      g_async_queue_pop (answers);
    }
  return NULL;
}

/* A lost wakeup would leave both threads waiting. */
START_TEST (another_thread_always_wakes_the_loop)
{
  g_autoptr (GAsyncQueue) answers = g_async_queue_new ();
  g_autoptr (GMainContext) context = g_main_context_new ();
  GThread *thread;

  calls = 0;
  trigger = cs_trigger_new (context, "test", count_cb, answers);
  thread = g_thread_new ("fire", fire_repeatedly, answers);
  while (calls < ROUNDS)
    g_main_context_iteration (context, TRUE);
  g_thread_join (thread);
  ck_assert (!g_main_context_pending (context));
  cs_trigger_free (trigger);
}
END_TEST

int
main (void)
{
  const TTest *const tests[] = { requests_share_one_call_until_it_is_stopped, the_callback_may_fire_and_free_it,
                                 another_thread_always_wakes_the_loop };

  return model_check_run ("trigger", tests, G_N_ELEMENTS (tests));
}
