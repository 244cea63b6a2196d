/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <gio/gio.h>
#include <poll.h>
#include <ucontext.h>

#include "fake-threads.h"
#include "fake-wraps.h"

#define FIBERS_MAX 64
#define STACK_BYTES (256 << 10)
#define BOOT_TIME SECONDS (1000)
#define WALL_TIME SECONDS (1800000000)

struct _Fiber
{
  ucontext_t context;
  gpointer stack;
  GThreadFunc function;
  gpointer data;
  gpointer owner;
  gint64 deadline;
  FiberCondition condition;
  gconstpointer argument;
  GCond *awaited;
  gboolean is_done;
};

static Fiber first, *current, *fibers[FIBERS_MAX];
static guint n_fibers;
static gint64 now;
static GRand *source;

static Fiber *
choose_next (void)
{
  for (;;)
    {
      Fiber *ready[FIBERS_MAX];
      gint64 earliest = FOREVER;
      guint n_ready = 0;

      for (guint i = 0; i < n_fibers; i++)
        {
          Fiber *fiber = fibers[i];

          earliest = MIN (earliest, fiber->deadline);
          if (fiber->deadline <= now || (fiber->condition != NULL && fiber->condition (fiber->argument)))
            ready[n_ready++] = fiber;
        }
      if (n_ready > 0)
        return ready[draw (0, n_ready - 1)];
      if (earliest == FOREVER)
        g_error ("All threads wait for each other");
      now = earliest;
    }
}

static void
yield (void)
{
  Fiber *previous = current;

  current = choose_next ();
  if (current != previous)
    swapcontext (&previous->context, &current->context);
}

static void
run_fiber (void)
{
  guint i = 0;

  current->function (current->data);
  current->is_done = TRUE;
  while (fibers[i] != current)
    i++;
  fibers[i] = fibers[--n_fibers];
  yield ();
}

static gboolean
is_done (gconstpointer fiber)
{
  return ((const Fiber *) fiber)->is_done;
}

static gboolean
is_signaled (gconstpointer fiber)
{
  return ((const Fiber *) fiber)->awaited == NULL;
}

void
fiber_begin (guint32 seed)
{
  g_assert (n_fibers <= 1);
  current = fibers[0] = &first;
  n_fibers = 1;
  now = BOOT_TIME;
  g_clear_pointer (&source, g_rand_free);
  source = g_rand_new_with_seed (seed);
  g_random_set_seed (seed);
}

Fiber *
fiber_spawn (GThreadFunc function, gpointer data, gpointer owner)
{
  Fiber *fiber = g_new (Fiber, 1);

  g_assert (n_fibers < FIBERS_MAX);
  *fiber = (Fiber){ .function = function, .data = data, .owner = owner, .stack = g_malloc (STACK_BYTES) };
  fibers[n_fibers++] = fiber;
  getcontext (&fiber->context);
  fiber->context.uc_stack = (stack_t){ .ss_sp = fiber->stack, .ss_size = STACK_BYTES };
  makecontext (&fiber->context, run_fiber, 0);
  return fiber;
}

void
fiber_join (Fiber *fiber)
{
  if (!fiber_wait (is_done, fiber, SECONDS (3600)))
    g_error ("A thread has not ended within an hour");
  g_free (fiber->stack);
  g_free (fiber);
}

gpointer
fiber_get_owner (void)
{
  return current->owner;
}

gboolean
fiber_wait (FiberCondition condition, gconstpointer data, gint64 timeout)
{
  current->deadline = now + MIN (timeout, FOREVER - now);
  current->condition = condition;
  current->argument = data;
  yield ();
  return condition != NULL && condition (data);
}

void
fiber_sleep (gint64 duration)
{
  fiber_wait (NULL, NULL, duration);
}

gint64
fiber_now (void)
{
  return now;
}

guint
draw (guint least, guint most)
{
  return least == most ? least : least + g_rand_int (source) % (most - least + 1);
}

gint64
draw_time (guint least_ms, guint most_ms)
{
  return draw (least_ms, most_ms) * G_TIME_SPAN_MILLISECOND;
}

gboolean
chance (guint percent)
{
  return draw (0, 99) < percent;
}

WRAP (gint64, g_get_monotonic_time, void)
{
  return now;
}

WRAP (gint64, g_get_real_time, void)
{
  return WALL_TIME + now;
}

WRAP (void, g_usleep, gulong microseconds)
{
  fiber_sleep ((gint64) microseconds);
}

WRAP (GThread *, g_thread_new, const char *name, GThreadFunc function, gpointer data)
{
  return (GThread *) fiber_spawn (function, data, current->owner);
}

WRAP (gpointer, g_thread_join, GThread *thread)
{
  fiber_join ((Fiber *) thread);
  return NULL;
}

WRAP (void, g_mutex_lock, GMutex *mutex)
{
  while (!g_mutex_trylock (mutex))
    fiber_sleep (G_TIME_SPAN_MILLISECOND);
}

WRAP (gboolean, g_cond_wait_until, GCond *cond, GMutex *mutex, gint64 deadline)
{
  gboolean was_signaled;

  current->awaited = cond;
  g_mutex_unlock (mutex);
  was_signaled = fiber_wait (is_signaled, current, deadline - now);
  wrapped_g_mutex_lock (mutex);
  return was_signaled;
}

WRAP (void, g_cond_wait, GCond *cond, GMutex *mutex)
{
  wrapped_g_cond_wait_until (cond, mutex, FOREVER);
}

WRAP (void, g_cond_broadcast, GCond *cond)
{
  for (guint i = 0; i < n_fibers; i++)
    if (fibers[i]->awaited == cond)
      fibers[i]->awaited = NULL;
}
