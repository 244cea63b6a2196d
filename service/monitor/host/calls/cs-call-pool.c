/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-call-pool.h"
#include "cluster-resource-private.h"

/* So many calls run at once as long as they are quick; more than the processors could do brings nothing but memory. */
#define QUICK_MAX 4
/* A call that runs longer waits for something; from then on another may run beside it, so that stuck ones never hold up the rest. */
#define SLOW_US 20000
/* With more calls waiting than this, outcomes are told together, as often as slow calls are looked for. */
#define BACKLOG_MIN (2 * QUICK_MAX)
/* Calls that nobody waits for begin with fewer threads, and are given longer before there are more: to start a program
 * costs the kernel half as much when one of the last few has just ended. */
#define PATIENT_MAX 2
#define PATIENT_US 40000
/* A module that hangs in every call of thousands of resources must not take the machine's threads. */
#define THREADS_MAX 1024
/* With more slow calls than this, no further round of starts is admitted. The other threads remain for stops and checks. */
#define SLOW_STARTS_MAX (THREADS_MAX - 128)

/**
 * CsCallPool:
 *
 * The worker threads of a monitor, grown when needed. Lives as long as the process: threads may be in a vendor's code for ever.
 */
struct _CsCallPool
{
  CsCallBoard *board;
  GThreadPool *threads;
  CsDeadlockFunc tell_deadlock;
  gpointer user_data; /* for @tell_deadlock */
  GSource *watch;     /* looks for calls that take long, while any is under way */
  gint64 busy_at;     /* see cs_call_pool_get_busy_at() */
  GDestroyNotify tell_room; /* (nullable): see cs_call_pool_await_room() */
  gpointer room_data;
  GMutex lock;        /* guards what is below */
  CsPriorityQueue *waiting; /* CsCall, by rank */
  guint n_urgent;     /* so many in @waiting are not patient */
  guint n_workers;    /* threads that take what waits */
  GPtrArray *running; /* CsCall */
  GQueue done;        /* CsCall */
  gboolean is_waking; /* the main loop was told of @done */
  guint n_slow;
};

static gboolean
is_patient (const CsCall *call)
{
  return call->rank == CS_RANK_PATIENT;
}

static guint
count_waiting (CsCallPool *self)
{
  return cs_priority_queue_get_length (self->waiting);
}

static void
note_busy (CsCallPool   *self,
           const CsCall *call)
{
  if (!is_patient (call))
    self->busy_at = g_get_monotonic_time ();
}

/**
 * cs_call_pool_get_busy_at:
 * @self: a pool
 *
 * Returns: when a call that somebody waits for was last asked for or had ended, in monotonic microseconds
 */
gint64
cs_call_pool_get_busy_at (CsCallPool *self)
{
  return self->busy_at;
}

/**
 * cs_call_pool_collect:
 * @self: a pool
 *
 * Calls @done of all calls that have ended, now.
 */
void
cs_call_pool_collect (CsCallPool *self)
{
  GQueue done;
  CsCall *call;
  gboolean has_room;

  g_mutex_lock (&self->lock);
  has_room = self->n_urgent <= BACKLOG_MIN && self->n_slow <= SLOW_STARTS_MAX;
  done = self->done;
  g_queue_init (&self->done);
  self->is_waking = FALSE;
  if (self->running->len == 0 && count_waiting (self) == 0)
    g_source_set_ready_time (self->watch, -1);
  g_mutex_unlock (&self->lock);
  while ((call = g_queue_pop_head (&done)) != NULL)
    {
      note_busy (self, call);
      call->done (call, call->user_data);
      cs_call_free (call);
    }
  if (has_room && self->tell_room != NULL)
    g_steal_pointer (&self->tell_room) (self->room_data);
}

/* Calls @answer once, when few calls wait for a thread, or when the next caller takes this one's place. Only in the main loop. */
void
cs_call_pool_await_room (CsCallPool     *self,
                         GDestroyNotify  answer,
                         gpointer        user_data)
{
  if (self->tell_room != NULL)
    self->tell_room (self->room_data);
  self->tell_room = answer;
  self->room_data = user_data;
  cs_call_pool_collect (self);
}

static gboolean
done_cb (gpointer user_data)
{
  cs_call_pool_collect (user_data);
  return G_SOURCE_REMOVE;
}

/* Locked. What has found nothing wrong can wait until the last of the quick calls beside it has ended, or until @watch looks: a hundred checks then wake
 * the main loop a few times and not a hundred. */
static gboolean
must_wake (CsCallPool   *self,
           const CsCall *call)
{
  if (self->is_waking)
    return FALSE;
  /* The next step of its group would wait behind this backlog anyway. */
  if (self->n_urgent > BACKLOG_MIN && call->error == NULL && call->rank <= cs_priority_queue_get_highest (self->waiting))
    return FALSE;
  return !call->is_quiet || (self->running->len <= self->n_slow && count_waiting (self) == 0);
}

static void
watch_from (CsCallPool *self,
            gint64      time)
{
  gint64 ready = g_source_get_ready_time (self->watch);

  if (ready < 0 || time < ready)
    g_source_set_ready_time (self->watch, time);
}

static gint64
get_slow_us (const CsCall *call)
{
  return is_patient (call) ? PATIENT_US : SLOW_US;
}

/* Locked, but not while the call runs. */
static void
work_on (CsCallPool *self,
         CsCall     *call)
{
  gboolean is_waking;

  call->place = NULL;
  call->began = call->since = g_get_monotonic_time ();
  g_ptr_array_add (self->running, call);
  g_mutex_unlock (&self->lock);

  call->run (call);

  g_mutex_lock (&self->lock);
  g_ptr_array_remove_fast (self->running, call);
  if (call->is_slow)
    self->n_slow--;
  is_waking = must_wake (self, call);
  self->is_waking |= is_waking;
  g_queue_push_tail (&self->done, call);
  /* A new source runs after those that the module caused during the call, such as its status. */
  if (is_waking)
    g_idle_add_full (G_PRIORITY_DEFAULT, done_cb, self, NULL);
}

/* One thread: takes what waits, until there is nothing or, because slow calls have ended, a thread too many. */
static void
work (gpointer data,
      gpointer user_data)
{
  CsCallPool *self = data;
  CsCall *call;

  g_mutex_lock (&self->lock);
  while (self->n_workers <= QUICK_MAX + self->n_slow && (call = cs_priority_queue_pop (self->waiting)) != NULL)
    {
      self->n_urgent -= !is_patient (call);
      work_on (self, call);
    }
  self->n_workers--;
  g_mutex_unlock (&self->lock);
}

/* Locked. Lets so many threads at most, beside those with slow calls, take what waits. */
static void
hire (CsCallPool *self,
      guint       n_wanted,
      guint       quick_max)
{
  for (; n_wanted > 0 && self->n_workers < MIN (quick_max + self->n_slow, THREADS_MAX); n_wanted--)
    {
      self->n_workers++;
      g_thread_pool_push (self->threads, self, NULL);
    }
}

/* The lock is held: a call cannot end while it is told. */
static void
tell_stuck (CsCallPool *self,
            GPtrArray  *stuck)
{
  for (guint i = 0; i < stuck->len; i++)
    {
      CsCall *call = g_ptr_array_index (stuck, i);

      self->tell_deadlock (call, call->name, self->user_data);
    }
}

/* Lets others run beside calls that take long, and tells those past their limit. Returns: when to look again, monotonic microseconds;
 * %G_MAXINT64: nothing is under way */
static gint64
look (CsCallPool *self,
      gint64      now)
{
  g_autoptr(GPtrArray) stuck = g_ptr_array_new ();
  gint64 next;

  g_mutex_lock (&self->lock);
  next = count_waiting (self) > 0 ? now + SLOW_US : G_MAXINT64;
  for (guint i = 0; i < self->running->len; i++)
    {
      CsCall *call = g_ptr_array_index (self->running, i);
      gint64 limit = call->since + (gint64) call->deadlock_timeout_ms * 1000;

      if (!call->is_slow && now - call->since >= get_slow_us (call))
        {
          call->is_slow = TRUE;
          self->n_slow++;
        }
      if (!call->is_slow)
        next = MIN (next, call->since + get_slow_us (call));
      else if (call->name != NULL && !call->is_told && now >= limit)
        {
          call->is_told = TRUE;
          g_ptr_array_add (stuck, call);
        }
      else if (!call->is_told)
        next = MIN (next, MAX (limit, now + 1000));
    }
  hire (self, count_waiting (self), QUICK_MAX);
  tell_stuck (self, stuck);
  g_mutex_unlock (&self->lock);
  return next;
}

static gboolean
watch_cb (gpointer user_data)
{
  CsCallPool *self = user_data;
  gint64 next;

  g_source_set_ready_time (self->watch, -1);
  next = look (self, g_get_monotonic_time ());
  if (next != G_MAXINT64)
    watch_from (self, next);
  cs_call_pool_collect (self);
  return G_SOURCE_CONTINUE;
}

static gboolean
dispatch_watch (GSource     *source,
                GSourceFunc  callback,
                gpointer     user_data)
{
  return callback (user_data);
}

/**
 * cs_call_pool_new:
 * @board: where calls are shown
 * @tell_deadlock: called in the main loop for each call that has exceeded its limit, once; it must not start another
 * @user_data: for @tell_deadlock
 *
 * Returns: (transfer full): a pool without threads; never freed
 */
CsCallPool *
cs_call_pool_new (CsCallBoard    *board,
                  CsDeadlockFunc  tell_deadlock,
                  gpointer        user_data)
{
  static GSourceFuncs watch_funcs = { .dispatch = dispatch_watch };
  CsCallPool *self = g_new0 (CsCallPool, 1);

  self->board = board;
  self->tell_deadlock = tell_deadlock;
  self->user_data = user_data;
  self->threads = g_thread_pool_new (work, self, THREADS_MAX, FALSE, NULL);
  /* With GLib's own limit, two, threads would end and begin all the time. */
  g_thread_pool_set_max_unused_threads (QUICK_MAX);
  self->running = g_ptr_array_new ();
  g_mutex_init (&self->lock);
  self->waiting = cs_priority_queue_new ();
  g_queue_init (&self->done);
  self->watch = g_source_new (&watch_funcs, sizeof (GSource));
  g_source_set_callback (self->watch, watch_cb, self, NULL);
  g_source_attach (self->watch, NULL);
  return self;
}

/* Changes the deadlock timeout of a call that waits or runs. */
void
cs_call_pool_set_limit (CsCallPool *self, CsCall *call, guint timeout_ms)
{
  g_mutex_lock (&self->lock);
  call->deadlock_timeout_ms = timeout_ms;
  watch_from (self, 0);
  g_mutex_unlock (&self->lock);
}

/* Locked. */
static void
put (CsCallPool *self,
     CsCall     *call)
{
  call->place = cs_priority_queue_push (self->waiting, call, call->rank);
  self->n_urgent += !is_patient (call);
  hire (self, 1, is_patient (call) ? PATIENT_MAX : QUICK_MAX);
}

/**
 * cs_call_pool_run:
 * @self: a pool
 * @call: (transfer full): what to do
 *
 * Runs it as soon as a thread is free; @done follows in the main loop. Only in the main loop.
 */
void
cs_call_pool_run (CsCallPool *self,
                  CsCall     *call)
{
  call->pool = self;
  note_busy (self, call);
  g_mutex_lock (&self->lock);
  put (self, call);
  g_mutex_unlock (&self->lock);
  watch_from (self, g_get_monotonic_time () + get_slow_us (call));
}

/**
 * cs_call_pool_hurry:
 * @self: a pool
 * @call: a call given to it, not done yet
 *
 * Somebody waits for it now: it goes before starts and patient calls. Only in the main loop.
 */
void
cs_call_pool_hurry (CsCallPool *self,
                    CsCall     *call)
{
  g_mutex_lock (&self->lock);
  if (call->place != NULL && call->rank != CS_RANK_URGENT)
    {
      cs_priority_queue_remove (self->waiting, call->place);
      self->n_urgent -= !is_patient (call);
      call->rank = CS_RANK_URGENT;
      put (self, call);
    }
  g_mutex_unlock (&self->lock);
}

/**
 * cs_call_pool_forget:
 * @self: a pool
 *
 * Tells deadlocks anew: to a clusterd that has not heard of them. Only in the main loop.
 */
void
cs_call_pool_forget (CsCallPool *self)
{
  g_mutex_lock (&self->lock);
  for (guint i = 0; i < self->running->len; i++)
    ((CsCall *) g_ptr_array_index (self->running, i))->is_told = FALSE;
  g_mutex_unlock (&self->lock);
  watch_from (self, g_get_monotonic_time ());
}

/**
 * cs_call_new:
 * @run: what is done on a worker thread
 * @done: called in the main loop afterwards; the call is freed behind it
 * @user_data: for @done
 *
 * Returns: (transfer full): a call, for cs_call_pool_run()
 */
CsCall *
cs_call_new (void (*run) (CsCall *call),
             void (*done) (CsCall *call, gpointer user_data),
             gpointer user_data)
{
  CsCall *self = g_new0 (CsCall, 1);

  self->run = run;
  self->done = done;
  self->user_data = user_data;
  self->rank = CS_RANK_URGENT;
  self->deadlock_timeout_ms = 300000;
  return self;
}

/**
 * cs_call_enter:
 * @self: a call, on its thread
 * @name: the entry point that is about to be called
 *
 * From now on the entry point's limit counts, and the call is on the board.
 */
void
cs_call_enter (CsCall     *self,
               const char *name)
{
  self->slot = cs_call_board_enter (self->pool->board, self->instance != NULL ? self->instance->resource->id : "-", name);
  g_mutex_lock (&self->pool->lock);
  self->name = name;
  self->since = g_get_monotonic_time ();
  g_mutex_unlock (&self->pool->lock);
}

/**
 * cs_call_leave:
 * @self: a call, on its thread
 *
 * The entry point has returned.
 */
void
cs_call_leave (CsCall *self)
{
  g_mutex_lock (&self->pool->lock);
  self->name = NULL;
  g_mutex_unlock (&self->pool->lock);
  cs_call_board_leave (self->pool->board, self->slot);
  self->slot = NULL;
}

/**
 * cs_call_touch:
 * @self: a call that runs
 *
 * It has made progress: its limit counts anew.
 */
void
cs_call_touch (CsCall *self)
{
  g_mutex_lock (&self->pool->lock);
  self->since = g_get_monotonic_time ();
  g_mutex_unlock (&self->pool->lock);
}

/* Returns: when a call that was given to the pool got its thread, in monotonic microseconds; the current time while it waits */
gint64
cs_call_get_began (CsCall *self)
{
  G_GNUC_UNUSED g_autoptr(GMutexLocker) locker = g_mutex_locker_new (&self->pool->lock);

  return self->place != NULL ? g_get_monotonic_time () : self->began;
}

/**
 * cs_call_free:
 * @self: (transfer full): a call that does not run
 *
 * Frees @self.
 */
void
cs_call_free (CsCall *self)
{
  g_free (self->verb);
  g_clear_pointer (&self->input, g_variant_unref);
  g_clear_pointer (&self->output, g_variant_unref);
  g_clear_error (&self->error);
  g_free (self);
}
