/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <fcntl.h>
#include <glib-unix.h>
#include <string.h>
#include <sys/fanotify.h>
#include <sys/ioctl.h>
#include <sys/stat.h>
#include <sys/vfs.h>
#include <unistd.h>

#include "service-observer-queue.h"
#include "service-places.h"

/*
 * An event names its file by a handle, or else by a descriptor. Handles are cheaper and keep no mount busy, but not
 * every file system has them. Writes are seen when the file is closed, so a write() costs nothing and mapped files
 * count too. Source: fanotify(7).
 */

/* A queue gets one part in this many of a processor, and can save up CREDIT_MAX_US for the start of a server. */
#define BUDGET_DIVISOR 66
#define CREDIT_MAX_US 100000
/* The kernel's work for an event, which the observed process pays. */
#define EVENT_US 2
#define REST_MS 50
/* Half of what the kernel holds. */
#define WAITING_MAX 8192
/* With little credit, events are collected for this time. Until then they are read at once, before their process ends.
 */
#define BATCH_US 2000

/* The kernel ignores a file or a directory after so many events, until service_queue_forget(). */
#define FILE_EVENTS_MAX 4
#define DIRECTORY_EVENTS_MAX 128
#define REMEMBERED_MAX 4096
/* Most events of other processes are about libraries. One in this many is examined, so that the kernel ignores those.
 */
#define SAMPLE_PERIOD 7

typedef struct
{
  char *path;
  fsid_t id;
} Mount;

struct _ServiceQueue
{
  ServiceQueueListener listener;
  guint64 mask;
  gboolean has_handles;
  GArray *mounts;          /* Mount */
  GHashTable *directories; /* the GBytes of a handle -> its path */
  GHashTable *counts;      /* path -> events */
  int fd;                  /* -1 until the first mount */
  guint source;            /* reads @fd, or waits for credit */
  gboolean is_deaf;        /* the marks are removed until the waiting events have been read */
  guint n_others;          /* the events of processes that are not observed */
  gint64 credit_us;
  gint64 credited_us; /* the monotonic time of @credit_us */
};

static gboolean readable_cb (int fd, GIOCondition condition, gpointer user_data);

static void
clear_mount (gpointer data)
{
  g_free (((Mount *) data)->path);
}

static gint64
get_processor_time (void)
{
  struct timespec time;

  clock_gettime (CLOCK_THREAD_CPUTIME_ID, &time);
  return time.tv_sec * G_USEC_PER_SEC + time.tv_nsec / 1000;
}

static char *
dup_path (int fd)
{
  char link[32];

  g_snprintf (link, sizeof link, "/proc/self/fd/%d", fd);
  return g_file_read_link (link, NULL);
}

/* The mount point is open only during this call, so that it can be unmounted. */
static char *
resolve (const Mount *mount, struct file_handle *handle)
{
  int top = open (mount->path, O_RDONLY | O_DIRECTORY | O_CLOEXEC), fd = -1;
  struct statfs info;
  char *path;

  if (top < 0)
    return NULL;
  if (fstatfs (top, &info) == 0 && memcmp (&info.f_fsid, &mount->id, sizeof mount->id) == 0)
    fd = open_by_handle_at (top, handle, O_PATH | O_CLOEXEC);
  close (top);
  if (fd < 0)
    return NULL;
  path = dup_path (fd);
  close (fd);
  return path;
}

/* A container may forbid handles, and overlayfs cannot usually open them. */
static gboolean
can_resolve (Mount *mount)
{
  g_autofree struct file_handle *handle = g_malloc0 (sizeof *handle + MAX_HANDLE_SZ);
  g_autofree char *path = NULL;
  struct statfs info;
  int id;

  handle->handle_bytes = MAX_HANDLE_SZ;
  if (statfs (mount->path, &info) != 0 || name_to_handle_at (AT_FDCWD, mount->path, handle, &id, 0) != 0)
    return FALSE;
  mount->id = info.f_fsid;
  path = resolve (mount, handle);
  return path != NULL;
}

static char *
read_handle (ServiceQueue *self, const struct fanotify_event_metadata *event, char *record, gboolean is_sample)
{
  struct fanotify_event_info_fid *info = (gpointer) record;
  struct file_handle *handle = (gpointer) info->handle;
  g_autoptr (GBytes) key = NULL;
  char *directory;

  if (event->event_len <= event->metadata_len || info->hdr.info_type != FAN_EVENT_INFO_TYPE_DFID_NAME)
    return NULL;
  key = g_bytes_new (&info->fsid, sizeof info->fsid + sizeof *handle + handle->handle_bytes);
  directory = g_hash_table_lookup (self->directories, key);
  for (guint i = 0; directory == NULL && i < self->mounts->len; i++)
    {
      const Mount *mount = &g_array_index (self->mounts, Mount, i);

      if (memcmp (&mount->id, &info->fsid, sizeof mount->id) != 0
          || (is_sample && !g_str_has_prefix ("/usr", mount->path)) || (directory = resolve (mount, handle)) == NULL)
        continue;
      if (g_hash_table_size (self->directories) >= REMEMBERED_MAX)
        g_hash_table_remove_all (self->directories);
      g_hash_table_insert (self->directories, g_steal_pointer (&key), directory);
    }
  return directory != NULL ? g_build_filename (directory, (char *) handle->f_handle + handle->handle_bytes, NULL)
                           : NULL;
}

/* The path is that in the mount namespace of the process, and may mean another file here. */
static char *
read_descriptor (int fd)
{
  g_autofree char *path = dup_path (fd);
  struct stat theirs, ours;

  if (path == NULL || fstat (fd, &theirs) != 0 || theirs.st_nlink == 0
      || (lstat (path, &ours) == 0 && ours.st_ino != theirs.st_ino))
    return NULL;
  return g_steal_pointer (&path);
}

static void
count (ServiceQueue *self, const char *path, guint limit, guint64 mask)
{
  guint events = GPOINTER_TO_UINT (g_hash_table_lookup (self->counts, path)) + 1;

  if (events == 1 && g_hash_table_size (self->counts) >= REMEMBERED_MAX)
    return;
  g_hash_table_insert (self->counts, g_strdup (path), GUINT_TO_POINTER (events));
  if (events >= limit)
    fanotify_mark (self->fd, FAN_MARK_ADD | FAN_MARK_IGNORE_SURV | FAN_MARK_EVICTABLE | FAN_MARK_DONT_FOLLOW, mask,
                   AT_FDCWD, path);
}

/* The kernel ignores a path for all processes. So a directory such as /etc is never ignored as a whole. */
static void
mute_if_busy (ServiceQueue *self, const char *path)
{
  g_autofree char *directory = g_path_get_dirname (path), *tree = service_place_dup_tree (path);

  if (!g_str_equal (tree, path))
    count (self, directory, DIRECTORY_EVENTS_MAX, self->mask | FAN_EVENT_ON_CHILD);
  count (self, path, FILE_EVENTS_MAX, self->mask);
}

/* Returns the number of events in @buffer. */
static guint
take_events (ServiceQueue *self, char *buffer, gssize size)
{
  g_autoptr (GHashTable) processes = g_hash_table_new (NULL, NULL);
  struct fanotify_event_metadata event;
  guint n_events = 0;

  /* An event with a name is aligned to only four bytes. */
  for (gssize at = 0; at + (gssize) sizeof event <= size; at += event.event_len, n_events++)
    {
      g_autofree char *path = NULL;
      gpointer found = NULL;
      gboolean is_sample;

      memcpy (&event, buffer + at, sizeof event);
      if (event.pid > 0 && !g_hash_table_lookup_extended (processes, GINT_TO_POINTER (event.pid), NULL, &found))
        {
          found = self->listener.find (event.pid, self->listener.user_data);
          g_hash_table_insert (processes, GINT_TO_POINTER (event.pid), found);
        }
      is_sample = found == NULL && self->mask == FAN_OPEN && ++self->n_others % SAMPLE_PERIOD == 0;
      if (found != NULL || is_sample)
        path = event.fd >= 0 ? read_descriptor (event.fd)
                             : read_handle (self, &event, buffer + at + event.metadata_len, is_sample);
      if (event.fd >= 0)
        close (event.fd);
      if (path == NULL || *path != '/')
        continue;
      if (!is_sample)
        {
          self->listener.note (found, path, self->mask == FAN_CLOSE_WRITE, self->listener.user_data);
          mute_if_busy (self, path);
        }
      else if (self->listener.is_common (path, self->listener.user_data))
        count (self, path, 1, self->mask);
    }
  return n_events;
}

static gboolean
mark (ServiceQueue *self, const Mount *mount)
{
  if (self->fd < 0)
    {
      self->fd =
        fanotify_init (FAN_CLASS_NOTIF | FAN_CLOEXEC | FAN_NONBLOCK | (self->has_handles ? FAN_REPORT_DFID_NAME : 0),
                       O_RDONLY | O_NONBLOCK | O_LARGEFILE | O_CLOEXEC);
      if (self->fd < 0)
        return FALSE;
      self->source = g_unix_fd_add (self->fd, G_IO_IN, readable_cb, self);
    }
  return fanotify_mark (self->fd, FAN_MARK_ADD | FAN_MARK_FILESYSTEM, self->mask, AT_FDCWD, mount->path) == 0;
}

static int
count_waiting (ServiceQueue *self)
{
  int size = 0;

  ioctl (self->fd, FIONREAD, &size);
  return size / (int) FAN_EVENT_METADATA_LEN;
}

static void
earn_credit (ServiceQueue *self)
{
  gint64 now_us = g_get_monotonic_time ();

  self->credit_us = MIN (self->credit_us + (now_us - self->credited_us) / BUDGET_DIVISOR, CREDIT_MAX_US);
  self->credited_us = now_us;
}

/* Without credit, events wait in the kernel. Once these are many, all processes are spared the cost of more. */
static gboolean
rest_cb (gpointer user_data)
{
  ServiceQueue *self = user_data;

  if (!self->is_deaf && count_waiting (self) > WAITING_MAX)
    {
      fanotify_mark (self->fd, FAN_MARK_FLUSH | FAN_MARK_FILESYSTEM, 0, AT_FDCWD, NULL);
      self->is_deaf = TRUE;
    }
  earn_credit (self);
  if (self->credit_us < 0)
    return G_SOURCE_CONTINUE;
  self->source = g_unix_fd_add (self->fd, G_IO_IN, readable_cb, self);
  return G_SOURCE_REMOVE;
}

static gboolean
readable_cb (int fd, GIOCondition condition, gpointer user_data)
{
  ServiceQueue *self = user_data;
  gint64 began_us = get_processor_time ();
  alignas (struct fanotify_event_metadata) char buffer[16384];
  guint n_events;

  earn_credit (self);
  if (self->credit_us < CREDIT_MAX_US * 3 / 4)
    g_usleep (BATCH_US);
  /* A descriptor is opened for each event of 24 bytes. */
  n_events = take_events (self, buffer, read (fd, buffer, self->has_handles ? sizeof buffer : 4096));
  if (self->is_deaf && g_poll (&(GPollFD){ fd, G_IO_IN }, 1, 0) == 0)
    {
      for (guint i = 0; i < self->mounts->len; i++)
        mark (self, &g_array_index (self->mounts, Mount, i));
      self->is_deaf = FALSE;
    }
  self->credit_us -= (gint64) EVENT_US * n_events + get_processor_time () - began_us;
  if (self->credit_us >= 0)
    return G_SOURCE_CONTINUE;
  self->source = g_timeout_add (REST_MS, rest_cb, self);
  return G_SOURCE_REMOVE;
}

/* The queue reports the files that were opened, or with @is_write those that were open for writing. */
ServiceQueue *
service_queue_new (gboolean is_write, gboolean has_handles, const ServiceQueueListener *listener)
{
  ServiceQueue *self = g_new (ServiceQueue, 1);

  *self = (ServiceQueue){
    .listener = *listener,
    .mask = is_write ? FAN_CLOSE_WRITE : FAN_OPEN,
    .has_handles = has_handles,
    .mounts = g_array_new (FALSE, FALSE, sizeof (Mount)),
    .directories = g_hash_table_new_full (g_bytes_hash, g_bytes_equal, (GDestroyNotify) g_bytes_unref, g_free),
    .counts = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL),
    .fd = -1,
    .credit_us = CREDIT_MAX_US,
  };
  g_array_set_clear_func (self->mounts, clear_mount);
  return self;
}

void
service_queue_free (ServiceQueue *self)
{
  g_clear_handle_id (&self->source, g_source_remove);
  if (self->fd >= 0)
    close (self->fd);
  g_array_unref (self->mounts);
  g_hash_table_unref (self->directories);
  g_hash_table_unref (self->counts);
  g_free (self);
}

/* Watches the file system at @path, in all mount namespaces. Sets errno if it cannot. */
gboolean
service_queue_add_mount (ServiceQueue *self, const char *path)
{
  Mount mount = { (char *) path };

  if ((self->has_handles && !can_resolve (&mount)) || !mark (self, &mount))
    return FALSE;
  mount.path = g_strdup (path);
  g_array_append_val (self->mounts, mount);
  return TRUE;
}

/* Events that are waiting stay in the queue. */
void
service_queue_remove_mounts (ServiceQueue *self)
{
  if (self->fd >= 0)
    fanotify_mark (self->fd, FAN_MARK_FLUSH | FAN_MARK_FILESYSTEM, 0, AT_FDCWD, NULL);
  g_array_set_size (self->mounts, 0);
  self->is_deaf = FALSE;
  service_queue_forget (self);
}

/* Listens to busy files again, and forgets the paths of directories, which may have been renamed. */
void
service_queue_forget (ServiceQueue *self)
{
  if (self->fd >= 0)
    fanotify_mark (self->fd, FAN_MARK_FLUSH, 0, AT_FDCWD, NULL);
  g_hash_table_remove_all (self->counts);
  g_hash_table_remove_all (self->directories);
}
