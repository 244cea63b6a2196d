/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-corosync-inbox.h"
#include "cs-driver.h"
#include "cs-pieces.h"

#define COMPLAIN_INTERVAL_US (10 * G_TIME_SPAN_SECOND)

struct _CsCorosyncInbox
{
  CsCorosyncPort *port;     /* (owned) */
  CsPieces *pieces;         /* (owned) */
  GQueue early;             /* (element-type CsCorosyncEvent): for the view that is not told yet */

  guint n_lost;             /* since the last complaint */
  gint64 complained_at;
};

/**
 * cs_corosync_inbox_new:
 * @port: where all goes
 *
 * Returns: (transfer full): an empty inbox
 */
CsCorosyncInbox *
cs_corosync_inbox_new (CsCorosyncPort *port)
{
  CsCorosyncInbox *self = g_new0 (CsCorosyncInbox, 1);

  self->port = cs_corosync_port_ref (port);
  self->pieces = cs_pieces_new (CS_DRIVER_FRAME_MAX);
  return self;
}

/**
 * cs_corosync_inbox_free:
 * @self: (transfer full) (nullable): an inbox
 */
void
cs_corosync_inbox_free (CsCorosyncInbox *self)
{
  if (self == NULL)
    return;
  g_queue_clear_full (&self->early, (GDestroyNotify) cs_corosync_event_free);
  cs_pieces_free (self->pieces);
  cs_corosync_port_unref (self->port);
  g_free (self);
}

/**
 * cs_corosync_inbox_add:
 * @self: an inbox
 * @node: who sent it
 * @data: a message as it came
 * @length: its size
 * @is_early: it belongs to the next view
 *
 * A message that is not what it should be is dropped, and counted.
 */
void
cs_corosync_inbox_add (CsCorosyncInbox *self,
                       guint32          node,
                       const guint8    *data,
                       gsize            length,
                       gboolean         is_early)
{
  g_autoptr(GError) error = NULL;
  GBytes *frame = cs_pieces_add (self->pieces, node, data, length, &error);

  if (error != NULL)
    self->n_lost++;
  if (frame == NULL)
    return;
  if (is_early)
    g_queue_push_tail (&self->early, cs_corosync_event_new_message (node, frame));
  else
    cs_corosync_port_put_event (self->port, cs_corosync_event_new_message (node, frame));
}

/**
 * cs_corosync_inbox_forget:
 * @self: an inbox
 * @node: a node that left, or whose process is another one now
 */
void
cs_corosync_inbox_forget (CsCorosyncInbox *self,
                          guint32          node)
{
  cs_pieces_forget (self->pieces, node);
}

/**
 * cs_corosync_inbox_tell:
 * @self: an inbox
 * @view: (transfer full): a view
 *
 * Passes it on, and then what waited for it; not from nodes that are not in it, which came and went meanwhile.
 */
void
cs_corosync_inbox_tell (CsCorosyncInbox *self,
                        CsView          *view)
{
  g_autoptr(CsView) copy = cs_view_copy (view);
  CsCorosyncEvent *event;

  cs_corosync_port_put_event (self->port, cs_corosync_event_new_view (view));
  while ((event = g_queue_pop_head (&self->early)) != NULL)
    if (cs_view_contains (copy, event->node))
      cs_corosync_port_put_event (self->port, event);
    else
      cs_corosync_event_free (event);
}

/**
 * cs_corosync_inbox_complain:
 * @self: an inbox
 * @now: microseconds
 * @n_lost: messages that this node sent, and nobody got
 *
 * Logs what was lost, every now and then.
 */
void
cs_corosync_inbox_complain (CsCorosyncInbox *self,
                            gint64           now,
                            guint            n_lost)
{
  self->n_lost += n_lost;
  if (self->n_lost == 0 || now < self->complained_at + COMPLAIN_INTERVAL_US)
    return;
  g_warning (_("Messages between Corosync and the cluster service were lost or invalid (%u). Messages that are still needed will be resent"),
             self->n_lost);
  self->n_lost = 0;
  self->complained_at = now;
}
