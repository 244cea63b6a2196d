/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

/* Threads and time of the simulation. One fiber runs at a time, until it waits. The seed chooses the next one, and the
 * clock jumps when all of them wait. The linker sends the module's calls for threads, locks and time here. */

#include <glib.h>

#define SECONDS(n) ((gint64) (n) * G_TIME_SPAN_SECOND)
#define FOREVER (G_MAXINT64 / 2)

typedef struct _Fiber Fiber;
typedef gboolean (*FiberCondition) (gconstpointer data);

/* The caller becomes the first fiber. All fibers of an earlier run must have been joined. */
void fiber_begin (guint32 seed);
/* The threads that the new fiber starts inherit @owner. */
Fiber *fiber_spawn (GThreadFunc function, gpointer data, gpointer owner);
void fiber_join (Fiber *fiber);
gpointer fiber_get_owner (void);
/* Returns FALSE if @timeout has passed and @condition does not hold. */
gboolean fiber_wait (FiberCondition condition, gconstpointer data, gint64 timeout);
void fiber_sleep (gint64 duration);
gint64 fiber_now (void);

/* From @least to @most, both included. */
guint draw (guint least, guint most);
/* A duration between two numbers of milliseconds. */
gint64 draw_time (guint least_ms, guint most_ms);
gboolean chance (guint percent);
