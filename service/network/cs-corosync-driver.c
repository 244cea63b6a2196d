/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-boot-time.h"
#include "cs-corosync-driver.h"
#include "cs-corosync-thread.h"
#include "cs-stall.h"

/* The main loop gets back to others after so many messages. */
#define MESSAGES_AT_ONCE 64
#define WATCH_INTERVAL_MS 1000
/* The thread goes round every second at least. */
#define SILENCE_MIN_US (2 * G_TIME_SPAN_SECOND)

struct _CsCorosyncDriver
{
  CsDriver parent_instance;

  char *group;              /* (owned) */
  gsize unread_max;
  CsCorosyncPort *port;     /* (owned) (nullable): it is open */
  CsCorosyncThread *thread; /* (owned) (nullable) */
  GSource *watch;           /* (owned) (nullable) */
  CsView *view;             /* (owned) (nullable): the one told last */
  char *problem;            /* (owned) (nullable): the thread's */
  gboolean is_silent;       /* Corosync keeps the thread waiting; a view without nodes was told in place of @view */
  gboolean is_explained;    /* @problem says why nothing is delivered */
  CsStall stall;
};

G_DEFINE_FINAL_TYPE (CsCorosyncDriver, cs_corosync_driver, CS_TYPE_DRIVER)

static void
tell_problem (CsCorosyncDriver *self)
{
  g_autofree char *text = NULL;

  if (self->stall.is_wedged)
    text = g_strconcat (_("Corosync is hung: it is running on this node but does not respond or deliver messages, so the node has no quorum. The nodes restart Corosync one "
                          "at a time. If this message persists, see “journalctl -u clusterd” and run: systemctl restart corosync"),
                        self->problem != NULL ? "\n" : NULL, self->problem, NULL);
  else if (self->is_silent)
    text = g_strconcat (cs_driver_get_timing (CS_DRIVER (self))->device_wait_ms != 0
                          ? _("Corosync is not responding on this node. It may be waiting for its quorum device. If this persists, check whether it is stopped or hung: "
                              "systemctl status corosync")
                          : _("Corosync is not responding on this node, so the node is not a cluster member. Check whether it is stopped or hung: systemctl status corosync"),
                        self->problem != NULL ? "\n" : NULL, self->problem, NULL);
  cs_driver_tell_problem (CS_DRIVER (self), text != NULL ? text : self->problem);
}

/* A copy, for who listens may close the driver. */
static void
tell_view (CsCorosyncDriver *self)
{
  g_autoptr(CsView) view = self->view != NULL ? cs_view_copy (self->view) : NULL;

  if (view != NULL)
    cs_driver_tell_view (CS_DRIVER (self), view);
}

static void
begin_silence (CsCorosyncDriver *self)
{
  g_autoptr(CsView) nobody = cs_view_new ();

  self->is_silent = TRUE;
  tell_problem (self);
  if (self->view != NULL)
    cs_driver_tell_view (CS_DRIVER (self), nobody);
}

/* Nothing may have changed for Corosync; but this node was not there for a while. */
static void
end_silence (CsCorosyncDriver *self)
{
  self->is_silent = FALSE;
  tell_problem (self);
  if (self->view != NULL)
    self->view->was_evicted |= self->view->nodes->len > 1;
}

static void
take_view (CsCorosyncDriver *self,
           CsCorosyncEvent  *event)
{
  cs_view_free (self->view);
  self->view = g_steal_pointer (&event->view);
  if (self->is_silent)
    end_silence (self);
  tell_view (self);
}

static void
take_message (CsCorosyncDriver *self,
              CsCorosyncEvent  *event)
{
  if (self->is_silent)
    {
      end_silence (self);
      tell_view (self);
    }
  if (self->port != NULL)
    cs_driver_tell_message (CS_DRIVER (self), event->node, event->frame);
}

static void
end_stall (CsCorosyncDriver *self)
{
  gboolean was_wedged = self->stall.is_wedged;

  cs_stall_end (&self->stall);
  if (was_wedged)
    tell_problem (self);
}

static void
take_event (CsCorosyncDriver *self,
            CsCorosyncEvent  *event)
{
  if (event->frame != NULL || (event->view != NULL && event->view->nodes->len > 0))
    end_stall (self);
  if (event->view != NULL)
    take_view (self, event);
  else if (event->frame != NULL)
    take_message (self, event);
  else if (event->facts != NULL)
    cs_driver_tell_facts (CS_DRIVER (self), event->facts);
  else if (event->is_problem)
    {
      g_free (self->problem);
      self->problem = g_steal_pointer (&event->problem);
      self->is_explained = event->explains_silence;
      if (self->is_explained)
        cs_stall_end (&self->stall);
      tell_problem (self);
    }
}

/* Who listens may close the driver at any time. */
static gboolean
take_events (gpointer user_data)
{
  g_autoptr(CsCorosyncDriver) self = g_object_ref (user_data);

  for (guint i = 0; self->port != NULL; i++)
    {
      g_autoptr(CsCorosyncEvent) event = NULL;

      if (i == MESSAGES_AT_ONCE)
        {
          cs_corosync_port_come_again (self->port);
          break;
        }
      event = cs_corosync_port_take_event (self->port);
      if (event == NULL)
        break;
      take_event (self, event);
    }
  return G_SOURCE_CONTINUE;
}

static void
watch_stall (CsCorosyncDriver *self)
{
  gboolean needs_restart;

  if (self->is_explained && !self->is_silent)
    cs_stall_end (&self->stall);
  else if (self->is_silent || self->view == NULL || self->view->nodes->len == 0)
    cs_stall_expect (&self->stall);
  needs_restart = cs_stall_tick (&self->stall, cs_driver_get_facts (CS_DRIVER (self)));
  tell_problem (self);
  cs_driver_tell_wedged (CS_DRIVER (self), self->stall.recovering_s > 0, needs_restart && self->port != NULL);
}

/* A Corosync that was stopped keeps its clients waiting without a word, while the others go on without this node. */
static gboolean
watch_cb (gpointer user_data)
{
  g_autoptr(CsCorosyncDriver) self = g_object_ref (user_data);
  gint64 detection_us = cs_driver_get_timing (CS_DRIVER (self))->detection_ms * G_TIME_SPAN_MILLISECOND;
  gint64 tick = cs_corosync_port_get_tick (self->port);
  gboolean is_late = tick != 0 && cs_boot_time_get () - tick > MAX (detection_us, SILENCE_MIN_US);

  if (is_late && !self->is_silent)
    begin_silence (self);
  else if (!is_late && self->is_silent)
    {
      end_silence (self);
      tell_view (self);
    }
  if (self->port != NULL)
    watch_stall (self);
  return G_SOURCE_CONTINUE;
}

static gboolean
cs_corosync_driver_open (CsDriver  *driver,
                         GError   **error)
{
  CsCorosyncDriver *self = CS_COROSYNC_DRIVER (driver);

  self->port = cs_corosync_port_new (self->unread_max, take_events, self, error);
  if (self->port == NULL)
    return FALSE;
  self->thread = cs_corosync_thread_new (self->port, self->group, error);
  if (self->thread == NULL)
    {
      cs_corosync_port_close (self->port, 0);
      g_clear_pointer (&self->port, cs_corosync_port_unref);
      return FALSE;
    }
  self->watch = g_timeout_source_new (WATCH_INTERVAL_MS);
  g_source_set_static_name (self->watch, "corosync watch");
  g_source_set_callback (self->watch, watch_cb, self, NULL);
  g_source_attach (self->watch, g_main_context_get_thread_default ());
  return TRUE;
}

static void
cs_corosync_driver_send (CsDriver *driver,
                         GBytes   *frame)
{
  cs_stall_expect (&CS_COROSYNC_DRIVER (driver)->stall);
  cs_corosync_port_send (CS_COROSYNC_DRIVER (driver)->port, frame);
}

static void
cs_corosync_driver_vote (CsDriver     *driver,
                         CsDriverVote  vote)
{
  cs_corosync_port_set_vote (CS_COROSYNC_DRIVER (driver)->port, vote);
}

static void
cs_corosync_driver_close (CsDriver *driver)
{
  CsCorosyncDriver *self = CS_COROSYNC_DRIVER (driver);

  g_source_destroy (self->watch);
  g_clear_pointer (&self->watch, g_source_unref);
  g_clear_pointer (&self->thread, cs_corosync_thread_free);
  g_clear_pointer (&self->port, cs_corosync_port_unref);
  g_clear_pointer (&self->view, cs_view_free);
  g_clear_pointer (&self->problem, g_free);
  self->is_silent = self->is_explained = FALSE;
  self->stall = (CsStall) { 0 };
}

static void
cs_corosync_driver_finalize (GObject *object)
{
  CsCorosyncDriver *self = CS_COROSYNC_DRIVER (object);

  g_free (self->group);
  G_OBJECT_CLASS (cs_corosync_driver_parent_class)->finalize (object);
}

static void
cs_corosync_driver_class_init (CsCorosyncDriverClass *class)
{
  CsDriverClass *driver_class = CS_DRIVER_CLASS (class);

  G_OBJECT_CLASS (class)->finalize = cs_corosync_driver_finalize;
  driver_class->open = cs_corosync_driver_open;
  driver_class->send = cs_corosync_driver_send;
  driver_class->vote = cs_corosync_driver_vote;
  driver_class->close = cs_corosync_driver_close;
}

static void
cs_corosync_driver_init (CsCorosyncDriver *self)
{
}

/**
 * cs_corosync_driver_new:
 * @options: (nullable): options
 *
 * Returns: (transfer full): a driver
 */
CsDriver *
cs_corosync_driver_new (const CsCorosyncDriverOptions *options)
{
  CsCorosyncDriver *self = g_object_new (CS_TYPE_COROSYNC_DRIVER, NULL);

  self->unread_max = options != NULL && options->unread_max != 0 ? options->unread_max : CS_COROSYNC_UNREAD_MAX;
  self->group = g_strdup (options != NULL && options->group != NULL ? options->group : CS_COROSYNC_GROUP);
  return CS_DRIVER (self);
}
