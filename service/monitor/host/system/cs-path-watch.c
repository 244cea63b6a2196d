/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib-unix.h>
#include <sys/inotify.h>
#include <unistd.h>

#include "cs-path-watch.h"

/* GFileMonitor would resolve the paths in the main loop, which a file server that hangs could then stop. */

#define EVENTS (IN_CREATE | IN_DELETE | IN_MOVE | IN_CLOSE_WRITE | IN_ONLYDIR)

struct _CsPathWatch
{
  CsPathWatchFunc changed;
  gpointer user_data;
  GMutex lock;
  int fd;               /* -1 until a path is watched */
  GHashTable *wanted;   /* "WATCH/NAME" -> set of resource ids */
  GHashTable *reminded; /* set of the resource ids that have a Reminder */
};

typedef struct
{
  CsPathWatch *watch;
  char *resource_id;
} Reminder;

static char *
build_key (int watch, const char *name)
{
  return g_strdup_printf ("%d/%s", watch, name);
}

static void
take_change (CsPathWatch *self, int watch, const char *name)
{
  g_autofree char *key = build_key (watch, name), *stored = NULL;
  g_autoptr (GHashTable) ids = NULL;
  GHashTableIter iter;
  gpointer id;

  g_mutex_lock (&self->lock);
  g_hash_table_steal_extended (self->wanted, key, (gpointer *) &stored, (gpointer *) &ids);
  g_mutex_unlock (&self->lock);
  if (ids == NULL)
    return;
  g_hash_table_iter_init (&iter, ids);
  while (g_hash_table_iter_next (&iter, &id, NULL))
    self->changed (id, self->user_data);
}

static gboolean
readable_cb (int fd, GIOCondition condition, gpointer user_data)
{
  alignas (struct inotify_event) char buffer[4096];
  ssize_t length = read (fd, buffer, sizeof buffer);

  for (ssize_t offset = 0; offset < length;)
    {
      const struct inotify_event *event = (gconstpointer) (buffer + offset);

      take_change (user_data, event->wd, event->len > 0 ? event->name : "");
      take_change (user_data, event->wd, "*");
      offset += (ssize_t) (sizeof *event + event->len);
    }
  return G_SOURCE_CONTINUE;
}

static int
get_fd (CsPathWatch *self)
{
  G_GNUC_UNUSED g_autoptr (GMutexLocker) locker = g_mutex_locker_new (&self->lock);

  if (self->fd >= 0)
    return self->fd;
  self->fd = inotify_init1 (IN_NONBLOCK | IN_CLOEXEC);
  if (self->fd >= 0)
    g_unix_fd_add (self->fd, G_IO_IN, readable_cb, self);
  return self->fd;
}

static void
add_path (CsPathWatch *self, const char *resource_id, const char *path)
{
  g_autofree char *directory = g_path_get_dirname (path), *name = g_path_get_basename (path), *key = NULL;
  int watch = inotify_add_watch (get_fd (self), directory, EVENTS);
  G_GNUC_UNUSED g_autoptr (GMutexLocker) locker = g_mutex_locker_new (&self->lock);
  GHashTable *ids;

  if (watch < 0)
    return;
  key = build_key (watch, name);
  ids = g_hash_table_lookup (self->wanted, key);
  if (ids == NULL)
    {
      ids = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
      g_hash_table_insert (self->wanted, g_steal_pointer (&key), ids);
    }
  g_hash_table_add (ids, g_strdup (resource_id));
}

static gboolean
remind_cb (gpointer user_data)
{
  g_autofree Reminder *reminder = user_data;
  g_autofree char *id = reminder->resource_id;
  CsPathWatch *self = reminder->watch;

  g_mutex_lock (&self->lock);
  g_hash_table_remove (self->reminded, id);
  g_mutex_unlock (&self->lock);
  self->changed (id, self->user_data);
  return G_SOURCE_REMOVE;
}

CsPathWatch *
cs_path_watch_new (CsPathWatchFunc changed, gpointer user_data)
{
  CsPathWatch *self = g_new0 (CsPathWatch, 1);

  self->changed = changed;
  self->user_data = user_data;
  self->fd = -1;
  self->wanted = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, (GDestroyNotify) g_hash_table_unref);
  self->reminded = g_hash_table_new (g_str_hash, g_str_equal);
  g_mutex_init (&self->lock);
  return self;
}

/* Watches each of @paths until its next change. The name "*" stands for every file of its directory. It may block, so
 * call it on a worker thread. */
void
cs_path_watch_set (CsPathWatch *self, const char *resource_id, const GPtrArray *paths)
{
  for (guint i = 0; i < paths->len; i++)
    add_path (self, resource_id, paths->pdata[i]);
}

/* Reports a change after @delay_ms, unless such a report is due already. Any thread may call it. */
void
cs_path_watch_remind (CsPathWatch *self, const char *resource_id, guint delay_ms)
{
  G_GNUC_UNUSED g_autoptr (GMutexLocker) locker = g_mutex_locker_new (&self->lock);
  Reminder *reminder;

  if (g_hash_table_contains (self->reminded, resource_id))
    return;
  reminder = g_new (Reminder, 1);
  *reminder = (Reminder){ self, g_strdup (resource_id) };
  g_hash_table_add (self->reminded, reminder->resource_id);
  g_timeout_add (delay_ms, remind_cb, reminder);
}
