/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "sim-machine.h"

/*
 * A network as bad as Corosync's group messages can be, and a little worse: one order for all in a ring; but what was said while a ring
 * broke may reach some and not others, or come in the next ring; and some messages are lost, doubled, very late, or overtaken.
 */

#define CLUSTER_TAG 1

static void
item_free (gpointer data)
{
  SimItem *item = data;

  g_clear_pointer (&item->packet, sim_packet_unref);
  g_clear_pointer (&item->view, cs_view_free);
  g_free (item);
}

static void
arrange (SimNode *self)
{
  SimItem *first = g_queue_peek_head (&self->inbox);

  if (first == NULL || self->inbox_at != 0)
    return;
  self->inbox_at = MAX (first->at, self->sim->now);
  sim_queue_push (&self->sim->queue, self->inbox_at, SIM_INBOX, self->number, self->life);
}

/* Puts something behind all that is on its way to the node. */
void
sim_network_put (SimNode   *self,
                 SimPacket *packet,
                 CsView    *view,
                 gint64     at)
{
  SimItem *last = g_queue_peek_tail (&self->inbox);
  SimItem *item = g_new0 (SimItem, 1);

  item->at = MAX (at, last != NULL ? last->at : 0);
  item->packet = packet != NULL ? g_rc_box_acquire (packet) : NULL;
  item->view = view;
  g_queue_push_tail (&self->inbox, item);
  arrange (self);
}

void
sim_network_empty (SimNode *self)
{
  g_queue_clear_full (&self->inbox, item_free);
  g_queue_clear_full (&self->outbox, (GDestroyNotify) sim_packet_unref);
  self->inbox_at = 0;
}

/* What is on its way comes now. */
void
sim_network_hurry (SimNode *self)
{
  for (GList *l = self->inbox.head; l != NULL; l = l->next)
    ((SimItem *) l->data)->at = MIN (((SimItem *) l->data)->at, self->sim->now);
  self->inbox_at = 0;
  arrange (self);
}

/* It comes some time, to somebody. */
static void
go_astray (Sim       *sim,
           SimPacket *packet,
           guint32    node,
           gint64     at)
{
  g_ptr_array_add (sim->strays, g_rc_box_acquire (packet));
  sim_queue_push (&sim->queue, at, SIM_STRAY, node, sim->strays->len - 1);
}

static void
send_to (SimNode   *from,
         SimNode   *to,
         SimPacket *packet)
{
  Sim *sim = from->sim;
  const SimStory *story = sim->story;
  gint64 at = sim->now + 100 + (gint64) sim_random_draw (&sim->random, sim->is_healed ? 300 : story->delay_us) + to->lag_us;

  if (sim->is_healed)
    sim_network_put (to, packet, NULL, at);
  else if (sim->now < from->unheard_until && to != from && (from->unheard_by >> to->number) % 2 != 0)
    sim->counts[SIM_COUNT_ONE_WAY]++;
  else if (story->loss > 0 && sim_random_hits (&sim->random, story->loss))
    return;
  else if (story->disorder > 0 && sim_random_hits (&sim->random, story->disorder))
    go_astray (sim, packet, to->number, at + (gint64) sim_random_draw (&sim->random, 20 * story->delay_us));
  else
    sim_network_put (to, packet, NULL, at);
}

/* Says something to all, or to one. */
void
sim_network_send (SimNode   *from,
                  SimPacket *packet)
{
  Sim *sim = from->sim;
  const SimStory *story = sim->story;

  if (from->ring == 0 || from->is_stalled)
    {
      if (from->outbox.length < 1000)
        g_queue_push_tail (&from->outbox, g_rc_box_acquire (packet));
      return;
    }
  sim->sent++;
  if (!sim->is_healed && story->drop > 0 && sim_random_hits (&sim->random, story->drop))
    return;
  for (guint32 i = 1; i <= sim->n_nodes; i++)
    {
      SimNode *to = &sim->nodes[i];

      if (to->replica != NULL && to->ring == from->ring && sim_packet_is_for (packet, i))
        send_to (from, to, packet);
    }
  if (!sim->is_healed && story->repeat > 0 && sim_random_hits (&sim->random, story->repeat))
    go_astray (sim, packet, 1 + sim_random_draw (&sim->random, sim->n_nodes),
               sim->now + sim_random_spread (&sim->random, SIM_MS, 60 * SIM_S));
}

static void
give_message (SimNode   *self,
              CsMessage *message)
{
  g_autoptr(CsMessage) received = NULL;
  GQueue answers = G_QUEUE_INIT;
  CsReplicaTime now;

  if (message->to != 0 && message->to != self->number)
    return;
  /* Now and then it goes the whole way, through a frame. */
  if (message->sequence % 32 == 0)
    {
      g_autoptr(GBytes) frame = cs_message_to_frame (message, CLUSTER_TAG);
      g_autoptr(GError) error = NULL;

      received = cs_message_from_frame (frame, CLUSTER_TAG, message->from, &error);
      g_assert_no_error (error);
    }
  sim_node_read_clock (self, &now);
  cs_replica_message (self->replica, &now, received != NULL ? received : message, &answers);
  sim_node_answers (self, &answers);
  sim_node_settle (self);
}

static void
give_view (SimNode *self,
           CsView  *view)
{
  GQueue answers = G_QUEUE_INIT;
  CsReplicaTime now;

  sim_node_read_clock (self, &now);
  cs_replica_view (self->replica, &now, view, &answers);
  sim_node_answers (self, &answers);
  sim_node_settle (self);
}

/* The node gets what is next for it. */
void
sim_network_deliver (SimNode *self)
{
  SimItem *item = g_queue_pop_head (&self->inbox);

  self->inbox_at = 0;
  if (item == NULL)
    return;
  arrange (self);
  sim_mix (self->sim, self->number);
  self->sim->counts[SIM_COUNT_EVICTED] += item->view != NULL && item->view->was_evicted;
  if (self->machine != NULL)
    sim_service_receive (self->machine, item->packet, item->view);
  else if (item->packet != NULL)
    give_message (self, item->packet->message);
  else
    give_view (self, item->view);
  item_free (item);
}

void
sim_network_stray (SimNode *self,
                   guint64  tag)
{
  SimPacket *packet = self->sim->strays->pdata[tag];
  g_autoptr(CsMessage) message = packet->frame != NULL && self->sim->is_healed ? sim_driver_peek (packet) : NULL;

  /* What a member said last counts until it speaks again: a network that still brings older words is not mended. */
  if (packet->from == self->number || (message != NULL && message->type == CS_MESSAGE_MEMBER))
    return;
  self->sim->counts[SIM_COUNT_LATE]++;
  if (self->machine != NULL)
    sim_service_receive (self->machine, packet, NULL);
  else
    give_message (self, packet->message);
}
