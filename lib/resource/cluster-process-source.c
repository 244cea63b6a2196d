/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config.h"

#include <glib-unix.h>
#include <sys/epoll.h>

#include "cluster-process-source.h"

/*
 * GLib visits every attached source in every iteration of the main loop, which is too slow for thousands of processes.
 * The source of a process therefore waits in one shared epoll set, and is attached only when the process has exited.
 */

typedef struct
{
  GSource source;
  int pidfd;
  gint64 key; /* in the epoll set, where a closed descriptor's last event may outlive the source */
} ProcessSource;

static GMutex lock;
static GHashTable *waiting; /* key -> ProcessSource (unowned) */
static gint64 last_key;
static int epoll_fd = -1;

static gboolean
dispatch (GSource *source, GSourceFunc callback, gpointer user_data)
{
  callback (user_data);
  return G_SOURCE_REMOVE;
}

static GSourceFuncs process_source_funcs = { .dispatch = dispatch };

/* The kernel removes the descriptor from the set when it is closed. By now, its number may belong to another process.
 */
static void
stop_waiting (GSource *source)
{
  g_mutex_lock (&lock);
  g_hash_table_remove (waiting, &((ProcessSource *) source)->key);
  g_mutex_unlock (&lock);
}

/* Returns: (transfer full) (nullable) */
static GSource *
take_waiting (gint64 key)
{
  GSource *source = NULL;

  g_mutex_lock (&lock);
  if (g_hash_table_steal_extended (waiting, &key, NULL, (gpointer *) &source))
    g_source_ref (source);
  g_mutex_unlock (&lock);
  return source;
}

static gboolean
exited_cb (int fd, GIOCondition condition, gpointer user_data)
{
  struct epoll_event events[64];
  int n_events = epoll_wait (fd, events, G_N_ELEMENTS (events), 0);

  for (int i = 0; i < n_events; i++)
    {
      g_autoptr (GSource) source = take_waiting ((gint64) events[i].data.u64);

      if (source != NULL && !g_source_is_destroyed (source))
        g_source_attach (source, NULL);
    }
  return G_SOURCE_CONTINUE;
}

/* Returns: FALSE if the kernel has no room for the set or the descriptor */
static gboolean
start_waiting (ProcessSource *self)
{
  G_GNUC_UNUSED g_autoptr (GMutexLocker) locker = g_mutex_locker_new (&lock);
  struct epoll_event event = { .events = EPOLLIN | EPOLLONESHOT, .data.u64 = (guint64) ++last_key };

  if (waiting == NULL && (epoll_fd = epoll_create1 (EPOLL_CLOEXEC)) >= 0)
    {
      waiting = g_hash_table_new (g_int64_hash, g_int64_equal);
      g_unix_fd_add_full (G_PRIORITY_HIGH, epoll_fd, G_IO_IN, exited_cb, NULL, NULL);
    }
  if (waiting == NULL || epoll_ctl (epoll_fd, EPOLL_CTL_ADD, self->pidfd, &event) != 0)
    return FALSE;
  self->key = last_key;
  g_hash_table_insert (waiting, &self->key, self);
  g_source_set_dispose_function (&self->source, stop_waiting);
  return TRUE;
}

/**
 * cluster_process_source_new: (skip)
 * @process: a process, which must outlive the source's use
 *
 * Returns: (transfer full): a source for cluster_resource_add_source(). Its #GSourceFunc is called once, when @process
 *   has exited.
 */
GSource *
cluster_process_source_new (ClusterProcess *process)
{
  ProcessSource *self = (ProcessSource *) g_source_new (&process_source_funcs, sizeof (ProcessSource));

  self->pidfd = cluster_process_get_pidfd (process);
  g_source_add_unix_fd (&self->source, self->pidfd, G_IO_IN);
  g_source_set_priority (&self->source, G_PRIORITY_HIGH);
  return &self->source;
}

/**
 * cluster_process_source_attach: (skip)
 * @source: any source. The caller keeps a reference, and destroys it only on the main thread.
 *
 * Attaches @source to the default main context. A source of a process is attached when that process has exited.
 */
void
cluster_process_source_attach (GSource *source)
{
  if (source->source_funcs != &process_source_funcs || !start_waiting ((ProcessSource *) source))
    g_source_attach (source, NULL);
}
