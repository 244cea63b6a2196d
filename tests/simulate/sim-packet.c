/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "sim.h"

/* With either a message or a frame. */
SimPacket *
sim_packet_new (guint32    from,
                guint64    sequence,
                CsMessage *message,
                GBytes    *frame)
{
  SimPacket *self = g_rc_box_new (SimPacket);

  *self = (SimPacket) { from, sequence, message != NULL ? cs_message_ref (message) : NULL, frame != NULL ? g_bytes_ref (frame) : NULL };
  return self;
}

static void
clear (gpointer data)
{
  SimPacket *self = data;

  g_clear_pointer (&self->message, cs_message_unref);
  g_clear_pointer (&self->frame, g_bytes_unref);
}

void
sim_packet_unref (SimPacket *self)
{
  g_rc_box_release_full (self, clear);
}

/* A frame comes to all, its sender too. Replicas alone are spared what they would pass over. */
gboolean
sim_packet_is_for (const SimPacket *self,
                   guint32          node)
{
  const CsMessage *message = self->message;

  return message == NULL || ((message->to == 0 || message->to == node) && (node != self->from || message->type == CS_MESSAGE_PROBE));
}
