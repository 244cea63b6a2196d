/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <string.h>

#include "cs-timers.h"

struct _CsTimers
{
  GTree *by_time;      /* Timer -> itself, the order in which they go off */
  GHashTable *by_name; /* Timer -> itself; one for each kind and id */
};

typedef struct
{
  gint64 when_us;
  CsTimerKind kind;
  char *id;
} Timer;

static void
timer_free (gpointer data)
{
  Timer *timer = data;

  g_free (timer->id);
  g_free (timer);
}

static int
compare_names (const Timer *a,
               const Timer *b)
{
  return a->kind != b->kind ? (a->kind < b->kind ? -1 : 1) : strcmp (a->id, b->id);
}

static int
compare_times (gconstpointer a,
               gconstpointer b,
               gpointer      user_data)
{
  const Timer *first = a, *second = b;

  if (first->when_us != second->when_us)
    return first->when_us < second->when_us ? -1 : 1;
  return compare_names (first, second);
}

static guint
hash_name (gconstpointer data)
{
  const Timer *timer = data;

  return g_str_hash (timer->id) * 31 + timer->kind;
}

static gboolean
equal_names (gconstpointer a,
             gconstpointer b)
{
  return compare_names (a, b) == 0;
}

/**
 * cs_timers_new:
 *
 * Returns: (transfer full): no timers yet
 */
CsTimers *
cs_timers_new (void)
{
  CsTimers *self = g_new0 (CsTimers, 1);

  self->by_time = g_tree_new_full (compare_times, NULL, NULL, NULL);
  self->by_name = g_hash_table_new_full (hash_name, equal_names, timer_free, NULL);
  return self;
}

/**
 * cs_timers_free:
 * @self: (transfer full): timers
 *
 * Frees @self.
 */
void
cs_timers_free (CsTimers *self)
{
  g_tree_unref (self->by_time);
  g_hash_table_unref (self->by_name);
  g_free (self);
}

/**
 * cs_timers_set:
 * @self: timers
 * @kind: purpose
 * @id: of the object
 * @when_us: microseconds of the steady clock
 *
 * Sets a timer; one that was set for the same purpose and object is moved.
 */
void
cs_timers_set (CsTimers    *self,
               CsTimerKind  kind,
               const char  *id,
               gint64       when_us)
{
  Timer *timer = g_new0 (Timer, 1);

  cs_timers_clear (self, kind, id);
  timer->kind = kind;
  timer->id = g_strdup (id);
  timer->when_us = when_us;
  g_hash_table_add (self->by_name, timer);
  g_tree_insert (self->by_time, timer, timer);
}

/**
 * cs_timers_clear:
 * @self: timers
 * @kind: purpose
 * @id: of the object
 *
 * Unsets a timer, if it was set.
 */
void
cs_timers_clear (CsTimers    *self,
                 CsTimerKind  kind,
                 const char  *id)
{
  Timer key = { 0, kind, (char *) id };
  Timer *timer = g_hash_table_lookup (self->by_name, &key);

  if (timer == NULL)
    return;
  g_tree_remove (self->by_time, timer);
  g_hash_table_remove (self->by_name, timer);
}

/* Returns the steady time at which a timer expires, or G_MAXINT64 if it is not set. */
gint64
cs_timers_get (CsTimers    *self,
               CsTimerKind  kind,
               const char  *id)
{
  Timer key = { 0, kind, (char *) id };
  const Timer *timer = g_hash_table_lookup (self->by_name, &key);

  return timer != NULL ? timer->when_us : G_MAXINT64;
}

/**
 * cs_timers_get_next:
 * @self: timers
 *
 * Returns: when the next goes off, microseconds of the steady clock; %G_MAXINT64: none is set
 */
gint64
cs_timers_get_next (CsTimers *self)
{
  GTreeNode *node = g_tree_node_first (self->by_time);

  return node != NULL ? ((Timer *) g_tree_node_key (node))->when_us : G_MAXINT64;
}

/**
 * cs_timers_pop:
 * @self: timers
 * @now_us: microseconds of the steady clock
 * @kind: (out): purpose
 * @id: (out) (transfer full): of the object
 *
 * Returns: %FALSE when none has gone off by now
 */
gboolean
cs_timers_pop (CsTimers    *self,
               gint64       now_us,
               CsTimerKind *kind,
               char       **id)
{
  GTreeNode *node = g_tree_node_first (self->by_time);
  Timer *timer = node != NULL ? g_tree_node_key (node) : NULL;

  if (timer == NULL || timer->when_us > now_us)
    return FALSE;
  *kind = timer->kind;
  *id = g_strdup (timer->id);
  cs_timers_clear (self, *kind, *id);
  return TRUE;
}
