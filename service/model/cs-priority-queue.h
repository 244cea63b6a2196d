/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <glib.h>

/* Every so many turns go to the item that has waited longest, so that no priority starves. */
#define CS_PRIORITY_QUEUE_FAIR_TURN 16

/* A queue that returns the highest priority first, and equal priorities in the order of their arrival. */
typedef struct _CsPriorityQueue CsPriorityQueue;

/* The place of one item. It is valid until the item leaves the queue. */
typedef struct _CsQueuePlace CsQueuePlace;

CsPriorityQueue *cs_priority_queue_new (void);
void cs_priority_queue_free (CsPriorityQueue *self, GDestroyNotify free_item);
CsQueuePlace *cs_priority_queue_push (CsPriorityQueue *self, gpointer item, guint priority);
gpointer cs_priority_queue_remove (CsPriorityQueue *self, CsQueuePlace *place);
gpointer cs_priority_queue_pop (CsPriorityQueue *self);
guint cs_priority_queue_get_length (const CsPriorityQueue *self);
guint cs_priority_queue_get_highest (const CsPriorityQueue *self);
