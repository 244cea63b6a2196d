/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <errno.h>
#include <gio/gio.h>
#include <glib/gi18n-lib.h>
#include <sys/eventfd.h>
#include <unistd.h>

#include "cs-corosync-port.h"
#include "cs-trigger.h"

struct _CsCorosyncPort
{
  gatomicrefcount references;
  gsize unread_max;
  int wake_fd;
  CsTrigger *trigger; /* (owned): fired when there are events */

  GMutex mutex;      /* all below */
  GCond ended;
  GQueue events;     /* (element-type CsCorosyncEvent) */
  gsize events_size;
  GQueue frames;     /* (element-type GBytes) */
  gsize frames_size;
  gboolean is_overflowing;
  gboolean is_closing;
  gboolean has_ended;
  gint64 tick;
  CsDriverVote vote;
};

/**
 * cs_corosync_port_new:
 * @unread_max: bytes of messages for the main loop with which it is full
 * @func: called on the thread's default main context when there are events to take, until cs_corosync_port_close()
 * @user_data: for @func
 * @error: no descriptor is left
 *
 * Returns: (transfer full) (nullable): a port
 */
CsCorosyncPort *
cs_corosync_port_new (gsize         unread_max,
                      GSourceFunc   func,
                      gpointer      user_data,
                      GError      **error)
{
  CsCorosyncPort *self;
  int fd = eventfd (0, EFD_CLOEXEC | EFD_NONBLOCK);

  if (fd < 0)
    {
      g_set_error (error, G_IO_ERROR, g_io_error_from_errno (errno), _("Cannot initialize cluster communication: %s. Raise the open file limit of the cluster service"),
                   g_strerror (errno));
      return NULL;
    }
  self = g_new0 (CsCorosyncPort, 1);
  g_atomic_ref_count_init (&self->references);
  g_mutex_init (&self->mutex);
  g_cond_init (&self->ended);
  self->unread_max = unread_max;
  self->wake_fd = fd;
  self->trigger = cs_trigger_new (NULL, "corosync", func, user_data);
  return self;
}

/**
 * cs_corosync_port_ref:
 * @self: a port
 *
 * Returns: (transfer full): the same
 */
CsCorosyncPort *
cs_corosync_port_ref (CsCorosyncPort *self)
{
  g_atomic_ref_count_inc (&self->references);
  return self;
}

/**
 * cs_corosync_port_unref:
 * @self: (transfer full): a port
 */
void
cs_corosync_port_unref (CsCorosyncPort *self)
{
  if (!g_atomic_ref_count_dec (&self->references))
    return;
  cs_trigger_free (self->trigger);
  close (self->wake_fd);
  g_queue_clear_full (&self->events, (GDestroyNotify) cs_corosync_event_free);
  g_queue_clear_full (&self->frames, (GDestroyNotify) g_bytes_unref);
  g_cond_clear (&self->ended);
  g_mutex_clear (&self->mutex);
  g_free (self);
}

static void
wake (CsCorosyncPort *self)
{
  eventfd_write (self->wake_fd, 1);
}

/**
 * cs_corosync_port_send:
 * @self: a port
 * @frame: a frame
 *
 * Queues it; drops it when more than %CS_PORT_OUT_MAX waits.
 */
void
cs_corosync_port_send (CsCorosyncPort *self,
                       GBytes         *frame)
{
  gsize size = g_bytes_get_size (frame);
  gboolean is_new_overflow, is_first;

  g_mutex_lock (&self->mutex);
  is_first = self->frames.length == 0;
  is_new_overflow = self->frames_size + size > CS_PORT_OUT_MAX && !self->is_overflowing;
  if (self->frames_size + size > CS_PORT_OUT_MAX)
    self->is_overflowing = TRUE;
  else
    {
      g_queue_push_tail (&self->frames, g_bytes_ref (frame));
      self->frames_size += size;
    }
  g_mutex_unlock (&self->mutex);
  if (is_new_overflow)
    g_warning (_("The send queue is full because the network cannot keep up. Dropping messages"));
  if (is_first) /* the thread goes on until there is none */
    wake (self);
}

/**
 * cs_corosync_port_set_vote:
 * @self: a port
 * @vote: how the witness votes from now on
 */
void
cs_corosync_port_set_vote (CsCorosyncPort *self,
                           CsDriverVote    vote)
{
  gboolean is_new;

  g_mutex_lock (&self->mutex);
  is_new = vote != self->vote;
  self->vote = vote;
  g_mutex_unlock (&self->mutex);
  if (is_new)
    wake (self);
}

/**
 * cs_corosync_port_get_vote:
 * @self: a port
 *
 * Returns: how the witness votes
 */
CsDriverVote
cs_corosync_port_get_vote (CsCorosyncPort *self)
{
  CsDriverVote vote;

  g_mutex_lock (&self->mutex);
  vote = self->vote;
  g_mutex_unlock (&self->mutex);
  return vote;
}

/**
 * cs_corosync_port_take_event:
 * @self: a port
 *
 * Returns: (transfer full) (nullable): the next thing the thread told
 */
CsCorosyncEvent *
cs_corosync_port_take_event (CsCorosyncPort *self)
{
  CsCorosyncEvent *event;

  g_mutex_lock (&self->mutex);
  event = g_queue_pop_head (&self->events);
  if (event != NULL && event->frame != NULL)
    self->events_size -= g_bytes_get_size (event->frame);
  g_mutex_unlock (&self->mutex);
  return event;
}

/**
 * cs_corosync_port_come_again:
 * @self: a port
 *
 * There are more events than the main loop is to take in one turn.
 */
void
cs_corosync_port_come_again (CsCorosyncPort *self)
{
  cs_trigger_fire (self->trigger);
}

/**
 * cs_corosync_port_get_tick:
 * @self: a port
 *
 * Returns: when the thread was last seen to go round, microseconds of CLOCK_BOOTTIME; 0: not yet
 */
gint64
cs_corosync_port_get_tick (CsCorosyncPort *self)
{
  gint64 tick;

  g_mutex_lock (&self->mutex);
  tick = self->tick;
  g_mutex_unlock (&self->mutex);
  return tick;
}

/**
 * cs_corosync_port_close:
 * @self: a port
 * @timeout_ms: how long to wait
 *
 * Asks the thread to end; @func is not called any more.
 *
 * Returns: whether the thread has ended
 */
gboolean
cs_corosync_port_close (CsCorosyncPort *self,
                        guint           timeout_ms)
{
  gint64 until = g_get_monotonic_time () + timeout_ms * G_TIME_SPAN_MILLISECOND;
  gboolean has_ended;

  cs_trigger_stop (self->trigger);
  g_mutex_lock (&self->mutex);
  self->is_closing = TRUE;
  wake (self);
  while (!self->has_ended && g_cond_wait_until (&self->ended, &self->mutex, until))
    ;
  has_ended = self->has_ended;
  g_mutex_unlock (&self->mutex);
  return has_ended;
}

/**
 * cs_corosync_port_get_fd:
 * @self: a port
 *
 * Returns: readable when there is something for the thread
 */
int
cs_corosync_port_get_fd (CsCorosyncPort *self)
{
  return self->wake_fd;
}

/**
 * cs_corosync_port_awake:
 * @self: a port
 * @now: microseconds of CLOCK_BOOTTIME
 *
 * The thread goes round; the descriptor is not readable any more.
 */
void
cs_corosync_port_awake (CsCorosyncPort *self,
                        gint64          now)
{
  eventfd_t count;

  eventfd_read (self->wake_fd, &count);
  g_mutex_lock (&self->mutex);
  self->tick = now;
  g_mutex_unlock (&self->mutex);
}

/**
 * cs_corosync_port_is_closing:
 * @self: a port
 *
 * Returns: whether the thread is to end
 */
gboolean
cs_corosync_port_is_closing (CsCorosyncPort *self)
{
  gboolean is_closing;

  g_mutex_lock (&self->mutex);
  is_closing = self->is_closing;
  g_mutex_unlock (&self->mutex);
  return is_closing;
}

/**
 * cs_corosync_port_take_frame:
 * @self: a port
 *
 * Returns: (transfer full) (nullable): the next frame to be sent
 */
GBytes *
cs_corosync_port_take_frame (CsCorosyncPort *self)
{
  GBytes *frame;

  g_mutex_lock (&self->mutex);
  frame = g_queue_pop_head (&self->frames);
  if (frame != NULL)
    self->frames_size -= g_bytes_get_size (frame);
  else
    self->is_overflowing = FALSE;
  g_mutex_unlock (&self->mutex);
  return frame;
}

/**
 * cs_corosync_port_put_event:
 * @self: a port
 * @event: (transfer full): an event; a message waits for cs_corosync_port_hand_over()
 */
void
cs_corosync_port_put_event (CsCorosyncPort  *self,
                            CsCorosyncEvent *event)
{
  g_mutex_lock (&self->mutex);
  if (self->is_closing)
    cs_corosync_event_free (event);
  else
    {
      g_queue_push_tail (&self->events, event);
      if (event->frame != NULL)
        self->events_size += g_bytes_get_size (event->frame);
      else
        cs_trigger_fire (self->trigger);
    }
  g_mutex_unlock (&self->mutex);
}

/**
 * cs_corosync_port_hand_over:
 * @self: a port
 *
 * Wakes the main loop, once for all messages that were put.
 */
void
cs_corosync_port_hand_over (CsCorosyncPort *self)
{
  gboolean has_events;

  g_mutex_lock (&self->mutex);
  has_events = self->events.length > 0;
  g_mutex_unlock (&self->mutex);
  if (has_events)
    cs_trigger_fire (self->trigger);
}

static gsize
count_unread (CsCorosyncPort *self)
{
  gsize size;

  g_mutex_lock (&self->mutex);
  size = self->events_size;
  g_mutex_unlock (&self->mutex);
  return size;
}

/**
 * cs_corosync_port_is_read:
 * @self: a port
 *
 * Returns: whether the main loop has taken all messages
 */
gboolean
cs_corosync_port_is_read (CsCorosyncPort *self)
{
  return count_unread (self) == 0;
}

/**
 * cs_corosync_port_is_full:
 * @self: a port
 *
 * Returns: whether more messages wait for the main loop than may
 */
gboolean
cs_corosync_port_is_full (CsCorosyncPort *self)
{
  return count_unread (self) > self->unread_max;
}

/**
 * cs_corosync_port_end:
 * @self: a port
 *
 * The thread has ended.
 */
void
cs_corosync_port_end (CsCorosyncPort *self)
{
  g_mutex_lock (&self->mutex);
  self->has_ended = TRUE;
  g_cond_signal (&self->ended);
  g_mutex_unlock (&self->mutex);
}
