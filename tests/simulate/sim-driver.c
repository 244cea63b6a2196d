/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-identity.h"
#include "sim-machine.h"

/* The Cluster Network Driver of a simulated service: sim-network.c carries its frames, sim-rings.c makes its views. */

G_DECLARE_FINAL_TYPE (SimDriver, sim_driver, SIM, DRIVER, CsDriver)

struct _SimDriver
{
  CsDriver parent_instance;

  SimNode *node;
  guint64 sequence;
};

G_DEFINE_FINAL_TYPE (SimDriver, sim_driver, CS_TYPE_DRIVER)

static void
note_frame (SimNode         *node,
            const SimPacket *packet)
{
  g_autoptr(CsMessage) message = sim_driver_peek (packet);

  if (message != NULL && message->type >= CS_MESSAGE_STATUS)
    sim_rules_sent (node, message);
}

static gboolean
sim_driver_open (CsDriver  *driver,
                 GError   **error)
{
  return TRUE;
}

static void
sim_driver_send (CsDriver *driver,
                 GBytes   *frame)
{
  SimDriver *self = SIM_DRIVER (driver);
  g_autoptr(SimPacket) packet = sim_packet_new (self->node->number, ++self->sequence, NULL, frame);

  if (self->node->sim->trace != NULL)
    note_frame (self->node, packet);
  sim_mix (self->node->sim, g_bytes_get_size (frame));
  sim_network_send (self->node, packet);
}

static void
sim_driver_close (CsDriver *driver)
{
  sim_network_empty (SIM_DRIVER (driver)->node);
}

static void
sim_driver_class_init (SimDriverClass *class)
{
  CS_DRIVER_CLASS (class)->open = sim_driver_open;
  CS_DRIVER_CLASS (class)->send = sim_driver_send;
  CS_DRIVER_CLASS (class)->close = sim_driver_close;
}

static void
sim_driver_init (SimDriver *self)
{
}

CsDriver *
sim_driver_new (SimNode *node)
{
  SimDriver *self = g_object_new (sim_driver_get_type (), NULL);
  g_autoptr(CsDriverFacts) facts = cs_driver_facts_new ();

  self->node = node;
  facts->node = node->number;
  /* Rings take more or less than that: one that is very quick looks like a Corosync that was stopped in order. */
  facts->timing = (CsDriverTiming) { .token_ms = 1000, .consensus_ms = 1200, .detection_ms = 2200 };
  cs_driver_tell_facts (CS_DRIVER (self), facts);
  return CS_DRIVER (self);
}

/* Returns: (transfer full) (nullable): what a frame says; %NULL: it is a bundle, which only replicas send */
CsMessage *
sim_driver_peek (const SimPacket *packet)
{
  return cs_message_from_frame (packet->frame, cs_identity_get_tag (SIM_CLUSTER_ID), packet->from, NULL);
}
