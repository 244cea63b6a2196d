/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-priority-queue.h"

struct _CsQueuePlace
{
  gpointer item;
  guint priority;
  guint64 serial;
  GList arrival;
  GSequenceIter *rank;
};

struct _CsPriorityQueue
{
  GSequence *by_priority; /* CsQueuePlace */
  GQueue by_arrival;      /* the same places */
  guint64 last_serial;
  guint n_turns; /* since the queue was last empty */
};

static int
compare_places (gconstpointer a, gconstpointer b, gpointer user_data)
{
  const CsQueuePlace *one = a, *other = b;

  if (one->priority != other->priority)
    return one->priority > other->priority ? -1 : 1;
  return (one->serial > other->serial) - (one->serial < other->serial);
}

static CsQueuePlace *
get_highest (const CsPriorityQueue *self)
{
  return g_sequence_get (g_sequence_get_begin_iter (self->by_priority));
}

CsPriorityQueue *
cs_priority_queue_new (void)
{
  CsPriorityQueue *self = g_new0 (CsPriorityQueue, 1);

  self->by_priority = g_sequence_new (g_free);
  return self;
}

/* @free_item: (nullable): called for each item that still waits */
void
cs_priority_queue_free (CsPriorityQueue *self, GDestroyNotify free_item)
{
  for (GList *link = self->by_arrival.head; link != NULL && free_item != NULL; link = link->next)
    free_item (((CsQueuePlace *) link->data)->item);
  g_sequence_free (self->by_priority);
  g_free (self);
}

CsQueuePlace *
cs_priority_queue_push (CsPriorityQueue *self, gpointer item, guint priority)
{
  CsQueuePlace *place = g_new (CsQueuePlace, 1);

  *place = (CsQueuePlace){ .item = item, .priority = priority, .serial = ++self->last_serial, .arrival.data = place };
  place->rank = g_sequence_insert_sorted (self->by_priority, place, compare_places, NULL);
  g_queue_push_tail_link (&self->by_arrival, &place->arrival);
  return place;
}

/* Returns: (transfer full): the item at @place */
gpointer
cs_priority_queue_remove (CsPriorityQueue *self, CsQueuePlace *place)
{
  gpointer item = place->item;

  g_queue_unlink (&self->by_arrival, &place->arrival);
  g_sequence_remove (place->rank);
  if (self->by_arrival.length == 0)
    self->n_turns = 0;
  return item;
}

/* Returns: (transfer full) (nullable): the item whose turn it is */
gpointer
cs_priority_queue_pop (CsPriorityQueue *self)
{
  if (self->by_arrival.length == 0)
    return NULL;
  if (++self->n_turns % CS_PRIORITY_QUEUE_FAIR_TURN == 0)
    return cs_priority_queue_remove (self, self->by_arrival.head->data);
  return cs_priority_queue_remove (self, get_highest (self));
}

guint
cs_priority_queue_get_length (const CsPriorityQueue *self)
{
  return self->by_arrival.length;
}

/* Returns: the highest priority that waits; 0 if the queue is empty */
guint
cs_priority_queue_get_highest (const CsPriorityQueue *self)
{
  return self->by_arrival.length > 0 ? get_highest (self)->priority : 0;
}
