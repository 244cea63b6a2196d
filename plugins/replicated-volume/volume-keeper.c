/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <poll.h>
#include <sys/eventfd.h>
#include <unistd.h>

#include "volume-chores.h"
#include "volume-keeper.h"
#include "volume-netlink.h"
#include "volume-network.h"
#include "volume-notes.h"
#include "volume-round.h"
#include "volume-tool.h"

/* The record sends no events. After a change, the pause between rounds starts short and grows. */
#define PAUSE_MIN_MS 50
#define PAUSE_SUSPENDED_MS 200
#define PAUSE_MAX_MS 1000
#define PAUSE_STEADY_MS 2000

struct _VolumeKeeper
{
  VolumeInstance *instance;
  int lock_fd;
  int round_fd;
  int chore_fd;
  int is_stopping; /* atomic */
  GThread *rounds;
  GThread *chores;
};

/* While both copies are current and connected, not even a change of the roles needs a round. */
static int
get_longest_pause (VolumeInstance *instance)
{
  VOLUME_LOCK (instance);
  const VolumeView *view = &instance->view;

  if (!volume_instance_observe (instance, NULL) || g_cancellable_is_cancelled (instance->ending))
    return PAUSE_MAX_MS;
  if (view->record.current == VOLUME_BOTH && volume_rules_is_in_sync (view) && !instance->is_in_doubt)
    return PAUSE_STEADY_MS;
  return view->state.is_suspended ? PAUSE_SUSPENDED_MS : PAUSE_MAX_MS;
}

/* Returns whether something has happened. */
static gboolean
rest (VolumeKeeper *self, int events, int pause_ms)
{
  struct pollfd fds[] = { { self->round_fd, POLLIN, 0 }, { events, POLLIN, 0 } };
  gint64 end_ms = g_get_monotonic_time () / 1000 + pause_ms;
  eventfd_t count;

  while (pause_ms > 0 && poll (fds, G_N_ELEMENTS (fds), pause_ms) > 0)
    {
      gboolean has_event = fds[1].revents != 0 && volume_netlink_drain (events);

      if (eventfd_read (self->round_fd, &count) == 0
          || (has_event && get_longest_pause (self->instance) != PAUSE_STEADY_MS))
        return TRUE;
      pause_ms = (int) (end_ms - g_get_monotonic_time () / 1000);
    }
  return FALSE;
}

static gpointer
run_rounds (gpointer data)
{
  VolumeKeeper *self = data;
  int events = -1, pause_ms = PAUSE_MIN_MS;

  while (!g_atomic_int_get (&self->is_stopping))
    {
      gboolean is_done;
      int longest_ms;

      if (events < 0)
        events = volume_netlink_watch ();
      is_done = volume_round_run (self->instance, NULL);
      eventfd_write (self->chore_fd, 1);
      longest_ms = get_longest_pause (self->instance);
      pause_ms = is_done && longest_ms == PAUSE_STEADY_MS ? longest_ms : MIN (pause_ms * 3, longest_ms);
      if (rest (self, events, pause_ms))
        pause_ms = PAUSE_MIN_MS;
    }
  if (events >= 0)
    close (events);
  return NULL;
}

static gpointer
run_chores (gpointer data)
{
  VolumeKeeper *self = data;
  eventfd_t count;

  while (!g_atomic_int_get (&self->is_stopping))
    if (eventfd_read (self->chore_fd, &count) == 0 && volume_chores_run (self->instance))
      volume_keeper_wake (self);
  return NULL;
}

/* A device that outlives its monitor still needs the tunnel. */
static void
close_tunnel (VolumeInstance *instance)
{
  VOLUME_LOCK (instance);

  if (!instance->view.state.exists || instance->is_handed_back)
    volume_network_leave_tunnel (instance->tunnel, instance->name);
  g_clear_pointer (&instance->tunnel, cluster_tunnel_free);
}

VolumeKeeper *
volume_keeper_new (VolumeInstance *instance, GError **error)
{
  int lock_fd = volume_notes_lock (instance->name, error);
  VolumeKeeper *self;

  if (lock_fd < 0)
    return NULL;
  self = g_new0 (VolumeKeeper, 1);
  self->instance = volume_instance_ref (instance);
  self->lock_fd = lock_fd;
  self->round_fd = eventfd (0, EFD_CLOEXEC | EFD_NONBLOCK);
  self->chore_fd = eventfd (0, EFD_CLOEXEC);
  if (self->round_fd >= 0 && self->chore_fd >= 0)
    return self;
  volume_fail_on_path (error, "eventfd");
  volume_keeper_free (self);
  return NULL;
}

void
volume_keeper_start (VolumeKeeper *self)
{
  if (self->rounds != NULL)
    return;
  if (!g_cancellable_is_cancelled (self->instance->ending))
    self->instance->tunnel = volume_network_open_tunnel (self->instance->resource, self->instance->name);
  self->rounds = g_thread_new ("volume-rounds", run_rounds, self);
  self->chores = g_thread_new ("volume-chores", run_chores, self);
}

void
volume_keeper_free (VolumeKeeper *self)
{
  g_atomic_int_set (&self->is_stopping, TRUE);
  volume_keeper_wake (self);
  g_clear_pointer (&self->rounds, g_thread_join);
  g_cancellable_cancel (self->instance->ending);
  eventfd_write (self->chore_fd, 1);
  g_clear_pointer (&self->chores, g_thread_join);
  close_tunnel (self->instance);
  close (self->round_fd);
  close (self->chore_fd);
  volume_notes_unlock (self->lock_fd);
  volume_instance_unref (self->instance);
  g_free (self);
}

void
volume_keeper_wake (VolumeKeeper *self)
{
  eventfd_write (self->round_fd, 1);
}
