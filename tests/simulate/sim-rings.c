/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <string.h>

#include "sim.h"

/* Who is with whom: rings break, nothing gets through for a while, and new ones form. */

static gboolean
is_there (SimNode *self)
{
  return self->has_power && !self->is_deaf;
}

/* Whether the ring of the node is what it should be: all those, and only those, that it reaches. */
static gboolean
is_sound (SimNode *self)
{
  Sim *sim = self->sim;

  if (self->ring == 0)
    return FALSE;
  for (guint32 i = 1; i <= sim->n_nodes; i++)
    {
      SimNode *other = &sim->nodes[i];
      gboolean is_reached = is_there (other) && other->part == self->part;

      if ((other->ring == self->ring) != is_reached)
        return FALSE;
    }
  return TRUE;
}

/* What was on its way when the ring broke reaches a node or does not; from somebody who went away, the same for all who stay together. */
static void
lose_some (SimNode *self)
{
  Sim *sim = self->sim;

  for (GList *l = self->inbox.head; l != NULL;)
    {
      GList *next = l->next;
      SimItem *item = l->data;

      if (item->packet != NULL && sim->nodes[item->packet->from].part != self->part
          && (item->packet->sequence * 7 + self->part * 3 + sim->rings) % 3 != 0)
        {
          sim_packet_unref (item->packet);
          g_free (item);
          g_queue_delete_link (&self->inbox, l);
        }
      l = next;
    }
}

/* The parts, or the machines, are others now. Those who find out hear nothing until new rings have formed, @us later. */
void
sim_rings_break (Sim    *self,
                 gint64  us)
{
  gboolean is_any = FALSE;

  for (guint32 i = 1; i <= self->n_nodes; i++)
    {
      SimNode *node = &self->nodes[i];

      if (!is_there (node) || is_sound (node))
        continue;
      is_any = TRUE;
      if (!node->is_stalled)
        lose_some (node);
      node->is_stalled = TRUE;
    }
  if (!is_any)
    return;
  self->stall_us = MAX (self->stall_us, us);
  self->ring_at = MAX (self->ring_at, self->now + us);
  sim_queue_push (&self->queue, self->ring_at, SIM_RING, 0, 0);
}

static void
speak_again (SimNode *self)
{
  GQueue waiting = self->outbox;
  SimPacket *packet;

  g_queue_init (&self->outbox);
  self->is_stalled = FALSE;
  while ((packet = g_queue_pop_head (&waiting)) != NULL)
    {
      sim_network_send (self, packet);
      sim_packet_unref (packet);
    }
}

/* Tells all of a ring who is in it now. */
void
sim_rings_tell (Sim   *self,
                guint  ring)
{
  for (guint32 i = 1; i <= self->n_nodes; i++)
    {
      SimNode *node = &self->nodes[i];
      CsView *view;

      if (node->ring != ring || node->replica == NULL || !node->has_power)
        continue;
      view = cs_view_new ();
      for (guint32 k = 1; k <= self->n_nodes; k++)
        if (self->nodes[k].ring == ring && self->nodes[k].has_power)
          {
            cs_view_add_machine (view, k);
            if (self->nodes[k].replica != NULL)
              cs_view_add (view, k);
          }
      view->ring_node = g_array_index (view->machines, guint32, 0);
      view->ring_sequence = ring * 4;
      view->is_quorate = view->machines->len > self->n_nodes / 2;
      view->is_unplugged = view->nodes->len == 1 && (ring + i) % 3 == 0; /* safety must not depend on either */
      view->serves_less = view->nodes->len == 1 && (ring + i) % 2 == 0;
      if (view->nodes->len == 1)
        node->was_alone = TRUE;
      view->was_evicted = node->was_alone && view->is_quorate;
      if (view->is_quorate)
        node->was_alone = FALSE;
      /* Some hear of it later than others. */
      sim_network_put (node, NULL, view, self->now + sim_random_spread (&self->random, 100, self->is_healed ? 10 * SIM_MS : 400 * SIM_MS));
    }
}

static void
form (Sim   *self,
      guint  part)
{
  guint ring = ++self->rings;

  for (guint32 i = 1; i <= self->n_nodes; i++)
    if (is_there (&self->nodes[i]) && self->nodes[i].part == part)
      self->nodes[i].ring = ring;
  sim_rings_tell (self, ring);
}

/* Once the others have left for a new ring, the last part of a partition looks sound, and gets no new view. Safety must not depend
 * on views, so most ways keep that as a fault. Those that judge availability tell every part. */
static gboolean
needs_ring (SimNode *self,
            guint    last_ring)
{
  return !is_sound (self) || ((self->sim->story->way & (SIM_HEALTH | SIM_ISOLATION)) != 0 && self->is_stalled && self->ring <= last_ring);
}

/* What broke has formed anew. */
void
sim_rings_form (Sim *self)
{
  guint last_ring = self->rings;

  if (self->ring_at == 0 || self->now < self->ring_at)
    return;
  self->ring_at = 0;
  sim_note (self, "rings form");
  for (guint32 i = 1; i <= self->n_nodes; i++)
    if (is_there (&self->nodes[i]) && needs_ring (&self->nodes[i], last_ring))
      form (self, self->nodes[i].part);
  for (guint32 i = 1; i <= self->n_nodes; i++)
    if (is_there (&self->nodes[i]) && self->nodes[i].is_stalled)
      speak_again (&self->nodes[i]);
}

/* The ring of the node forms anew at once, with the same machines; the node was gone for all others, and they for it. */
void
sim_rings_blink (SimNode *self)
{
  Sim *sim = self->sim;
  guint old = self->ring;

  if (old == 0 || self->is_stalled || !is_there (self) || !is_sound (self))
    return;
  sim->rings++;
  for (guint32 i = 1; i <= sim->n_nodes; i++)
    if (sim->nodes[i].ring == old)
      sim->nodes[i].ring = sim->rings;
  sim_network_empty (self);
  self->was_alone = TRUE;
  sim_rings_tell (sim, sim->rings);
}
