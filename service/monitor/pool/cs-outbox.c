/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-monitor-wire.h"
#include "cs-outbox.h"
#include "cs-priority-queue.h"

/*
 * Starts wait here and leave in rounds, by priority. If thousands were sent at once, the next step of an important
 * group would be behind all of them on the socket. No other order waits.
 */

struct _CsOutbox
{
  GPtrArray *ready;        /* CsOrder */
  GPtrArray *probes;       /* CsOrder; they go last, so that no start of the same turn waits for its probe */
  CsPriorityQueue *starts; /* CsOrder */
  GHashTable *places;      /* resource id → CsQueuePlace in @starts */
  guint n_sent;            /* starts in this round */
  guint size;              /* of this round */
  guint n_short;           /* short rounds to come */
  guint bar;               /* a start with a higher priority does not wait for the next round */
};

static GPtrArray *
new_orders (void)
{
  return g_ptr_array_new_with_free_func ((GDestroyNotify) cs_order_free);
}

/* Returns: (transfer full) (nullable): the waiting start of the resource */
static CsOrder *
take_start (CsOutbox *self, const char *resource_id)
{
  gpointer place;

  if (!g_hash_table_steal_extended (self->places, resource_id, NULL, &place))
    return NULL;
  return cs_priority_queue_remove (self->starts, place);
}

/* The orders of one resource keep their sequence. As in the monitor, a start that has not begun yields to a stop. */
static void
append (CsOutbox *self, CsOrder *order)
{
  g_autoptr (CsOrder) start = take_start (self, order->resource_id);

  if (start != NULL && order->kind != CS_ORDER_OFFLINE && order->kind != CS_ORDER_TERMINATE
      && order->kind != CS_ORDER_CLOSE)
    g_ptr_array_add (self->ready, g_steal_pointer (&start));
  g_ptr_array_add (self->ready, order);
}

static gboolean
may_send_start (const CsOutbox *self)
{
  return cs_priority_queue_get_length (self->starts) > 0
         && (self->n_sent < self->size || cs_priority_queue_get_highest (self->starts) > self->bar);
}

static void
send_start (CsOutbox *self)
{
  guint priority = cs_priority_queue_get_highest (self->starts);
  CsOrder *order = cs_priority_queue_pop (self->starts);

  g_hash_table_remove (self->places, order->resource_id);
  g_ptr_array_add (self->ready, order);
  self->n_sent++;
  if (cs_priority_queue_get_length (self->starts) > 0 && cs_priority_queue_get_highest (self->starts) < priority)
    {
      priority = cs_priority_queue_get_highest (self->starts);
      self->size = MIN (self->size, self->n_sent + CS_OUTBOX_SHORT_ROUND);
      self->n_short = CS_OUTBOX_N_SHORT_ROUNDS;
    }
  /* Raising the bar again keeps a crowd of one priority from passing all at once. */
  if (self->n_sent == self->size || self->n_sent % CS_OUTBOX_ROUND == 0)
    self->bar = priority;
}

CsOutbox *
cs_outbox_new (void)
{
  CsOutbox *self = g_new0 (CsOutbox, 1);

  self->size = CS_OUTBOX_ROUND;
  self->ready = new_orders ();
  self->probes = new_orders ();
  self->starts = cs_priority_queue_new ();
  self->places = g_hash_table_new (g_str_hash, g_str_equal);
  return self;
}

void
cs_outbox_free (CsOutbox *self)
{
  g_ptr_array_unref (self->ready);
  g_ptr_array_unref (self->probes);
  g_hash_table_unref (self->places);
  cs_priority_queue_free (self->starts, (GDestroyNotify) cs_order_free);
  g_free (self);
}

/* @order: (transfer full) */
void
cs_outbox_add (CsOutbox *self, CsOrder *order)
{
  guint priority;

  if (order->kind == CS_ORDER_PROBE)
    g_ptr_array_add (self->probes, order);
  else if (cs_order_lookup_priority (order, &priority) && !g_hash_table_contains (self->places, order->resource_id))
    g_hash_table_insert (self->places, order->resource_id, cs_priority_queue_push (self->starts, order, priority));
  else
    append (self, order);
}

/*
 * @ends_round: (out): whether these orders complete the round. Call cs_outbox_begin_round() when the monitor has room.
 *
 * Returns: (transfer full) (element-type CsOrder): the orders to send now, in sequence
 */
GPtrArray *
cs_outbox_take (CsOutbox *self, gboolean *ends_round)
{
  gboolean was_open = self->n_sent < self->size;
  gsize n_probes;
  g_autofree gpointer *probes = g_ptr_array_steal (self->probes, &n_probes);
  GPtrArray *orders = self->ready;

  while (may_send_start (self))
    send_start (self);
  for (gsize i = 0; i < n_probes; i++)
    append (self, probes[i]);
  *ends_round = was_open && self->n_sent >= self->size;
  self->ready = new_orders ();
  return orders;
}

void
cs_outbox_begin_round (CsOutbox *self)
{
  self->n_sent = 0;
  self->size = self->n_short > 0 ? CS_OUTBOX_SHORT_ROUND : CS_OUTBOX_ROUND;
  self->n_short -= self->n_short > 0 ? 1 : 0;
}

gboolean
cs_outbox_is_empty (const CsOutbox *self)
{
  return self->ready->len + self->probes->len + cs_priority_queue_get_length (self->starts) == 0;
}
