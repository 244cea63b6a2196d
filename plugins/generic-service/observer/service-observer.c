/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <errno.h>
#include <fcntl.h>
#include <gio/gunixmounts.h>
#include <glib/gstdio.h>
#include <string.h>

#include "service-observer-files.h"
#include "service-observer-queue.h"
#include "service-observer-record.h"
#include "service-observer.h"
#include "service-places.h"
#include "service-survey.h"

/* In turns of a second. */
#define SETTLE_TURNS 5
#define FORGET_TURNS 30
/* The reviews of a large cluster are far apart. */
#define REQUEST_LIFE_S (6 * 3600)
#define PROCESSES_MAX 8192

typedef struct
{
  GStrv units;
  GStrv moving; /* mount points */
  ServiceRecord *record;
  gboolean is_requested;
} Watch;

struct _ServiceObserver
{
  char *requests;
  char *records;
  struct timespec requested; /* the last change of @requests */
  GHashTable *watches;       /* file name -> Watch */
  GHashTable *units;         /* name -> GPtrArray of Watch */
  GHashTable *processes;     /* PID -> a value of @units, for events that are read after the process has ended */
  ServicePackages *packages;
  ServiceQueue *queues[2][2]; /* by has_handles and is_write. A flood of reads hides no write */
  GUnixMountMonitor *monitor;
  gboolean are_mounts_stale;
  gboolean has_warned;
  guint turns;
};

static void
watch_free (gpointer data)
{
  Watch *watch = data;

  g_strfreev (watch->units);
  g_strfreev (watch->moving);
  service_record_free (watch->record);
  g_free (watch);
}

static GVariant *
load (const char *path, const char *type)
{
  char *data;
  gsize size;

  if (!g_file_get_contents (path, &data, &size, NULL))
    return NULL;
  return g_variant_ref_sink (g_variant_new_from_data (G_VARIANT_TYPE (type), data, size, FALSE, g_free, data));
}

/* @text is /proc/PID/cgroup. The first unit counts, because a unit may have its own tree below it. */
static gpointer
find_unit (ServiceObserver *self, char *text)
{
  char *rest = NULL;

  for (char *name = strtok_r (text, "/\n", &rest); name != NULL; name = strtok_r (NULL, "/\n", &rest))
    if (g_str_has_suffix (name, ".service") || g_str_has_suffix (name, ".socket"))
      return g_hash_table_lookup (self->units, name + (*name == '_'));
  return NULL;
}

static gpointer
find_cb (int pid, gpointer user_data)
{
  ServiceObserver *self = user_data;
  char path[32], text[4096];
  gpointer watches;
  gssize size = -1;
  int fd;

  g_snprintf (path, sizeof path, "/proc/%d/cgroup", pid);
  fd = open (path, O_RDONLY | O_CLOEXEC);
  if (fd >= 0)
    {
      size = read (fd, text, sizeof text - 1);
      close (fd);
    }
  text[MAX (size, 0)] = '\0';
  /* With cgroup v1, a process that is exiting seems to be in the root. */
  if (strstr (text, ".slice") == NULL)
    return g_hash_table_lookup (self->processes, GINT_TO_POINTER (pid));
  watches = find_unit (self, text);
  if (watches == NULL)
    g_hash_table_remove (self->processes, GINT_TO_POINTER (pid));
  else if (g_hash_table_size (self->processes) < PROCESSES_MAX)
    g_hash_table_insert (self->processes, GINT_TO_POINTER (pid), watches);
  return watches;
}

static gboolean
is_moving (const Watch *watch, const char *path)
{
  for (guint i = 0; watch->moving[i] != NULL; i++)
    if (service_path_is_within (path, watch->moving[i]))
      return TRUE;
  return FALSE;
}

static void
note_cb (gpointer found, const char *path, gboolean is_write, gpointer user_data)
{
  const GPtrArray *watches = found;

  for (guint i = 0; i < watches->len; i++)
    if (!is_moving (watches->pdata[i], path))
      service_record_note (((Watch *) watches->pdata[i])->record, path, is_write);
}

static gboolean
is_common_cb (const char *path, gpointer user_data)
{
  return service_packages_have (((ServiceObserver *) user_data)->packages, path) || !service_place_may_be_shared (path);
}

static void
read_request (ServiceObserver *self, const char *name)
{
  g_autofree char *path = g_build_filename (self->requests, name, NULL);
  g_autofree char *record = g_build_filename (self->records, name, NULL);
  g_autoptr (GVariant) request = load (path, SERVICE_OBSERVER_REQUEST_TYPE), saved = NULL;
  Watch *watch = g_hash_table_lookup (self->watches, name);
  struct stat info;

  if (request == NULL || stat (path, &info) != 0)
    return;
  if (info.st_mtime < g_get_real_time () / G_USEC_PER_SEC - REQUEST_LIFE_S)
    {
      g_unlink (path);
      g_unlink (record);
      return;
    }
  if (watch == NULL)
    {
      saved = load (record, SERVICE_OBSERVER_RECORD_TYPE);
      watch = g_new0 (Watch, 1);
      watch->record = service_record_new (self->packages, saved);
      g_hash_table_insert (self->watches, g_strdup (name), watch);
    }
  g_strfreev (watch->units);
  g_strfreev (watch->moving);
  g_variant_get (request, "(^as^as)", &watch->units, &watch->moving);
  watch->is_requested = TRUE;
}

/* Returns TRUE if the watch has lost its request. */
static gboolean
index_watch_cb (gpointer name, gpointer value, gpointer user_data)
{
  ServiceObserver *self = user_data;
  Watch *watch = value;

  if (!watch->is_requested)
    return TRUE;
  watch->is_requested = FALSE;
  for (guint i = 0; watch->units[i] != NULL; i++)
    {
      if (!g_hash_table_contains (self->units, watch->units[i]))
        g_hash_table_insert (self->units, g_strdup (watch->units[i]), g_ptr_array_new ());
      g_ptr_array_add (g_hash_table_lookup (self->units, watch->units[i]), watch);
    }
  return FALSE;
}

static void
read_requests (ServiceObserver *self)
{
  g_autoptr (GDir) directory = g_dir_open (self->requests, 0, NULL);
  const char *name;

  while (directory != NULL && (name = g_dir_read_name (directory)) != NULL)
    if (strchr (name, '.') == NULL) /* or it is still being written */
      read_request (self, name);
  g_hash_table_remove_all (self->processes);
  g_hash_table_remove_all (self->units);
  g_hash_table_foreach_remove (self->watches, index_watch_cb, self);
}

static gboolean
have_requests_changed (ServiceObserver *self)
{
  struct timespec before = self->requested;
  struct stat info = { 0 };

  (void) stat (self->requests, &info);
  self->requested = info.st_mtim;
  return before.tv_sec != info.st_mtim.tv_sec || before.tv_nsec != info.st_mtim.tv_nsec;
}

static gboolean
moves_cb (gpointer name, gpointer watch, gpointer path)
{
  return is_moving (watch, path);
}

/* Whether @mount is a whole local file system, of which no part moves with a group. */
static gboolean
stays_behind (ServiceObserver *self, GList *mounts, GUnixMountEntry *mount)
{
  const char *device = g_unix_mount_get_device_path (mount), *type = g_unix_mount_get_fs_type (mount);

  if ((!g_str_has_prefix (device, "/dev/") && !g_str_equal (type, "zfs")) || g_str_has_prefix (type, "fuse")
      || g_strcmp0 (g_unix_mount_get_root_path (mount), "/") != 0)
    return FALSE;
  for (GList *item = mounts; item != NULL; item = item->next)
    if (g_str_equal (g_unix_mount_get_device_path (item->data), device)
        && g_hash_table_find (self->watches, moves_cb, (gpointer) g_unix_mount_get_mount_path (item->data)) != NULL)
      return FALSE;
  return TRUE;
}

static gboolean
add_mount (ServiceObserver *self, const char *path, gboolean has_handles)
{
  return service_queue_add_mount (self->queues[has_handles][0], path)
         && service_queue_add_mount (self->queues[has_handles][1], path);
}

/* A waiting event with a descriptor keeps its mount busy, so these are only for the system's own file systems. */
static void
watch_mounts (ServiceObserver *self)
{
  static const char *const permanent[] = { "/", "/usr", "/var", NULL };
  GList *mounts = g_unix_mounts_get (NULL);

  for (guint i = 0; i < 4; i++)
    service_queue_remove_mounts (self->queues[i / 2][i % 2]);
  for (GList *item = mounts; item != NULL; item = item->next)
    {
      const char *path = g_unix_mount_get_mount_path (item->data);
      gboolean is_permanent = g_strv_contains (permanent, path);

      if ((!is_permanent && !stays_behind (self, mounts, item->data)) || add_mount (self, path, TRUE)
          || (is_permanent && add_mount (self, path, FALSE)) || self->has_warned)
        continue;
      g_message ("Cannot observe %s: %s. Data there is found only by open files and the configuration.", path,
                 g_strerror (errno));
      self->has_warned = TRUE;
    }
  g_list_free_full (mounts, (GDestroyNotify) g_unix_mount_free);
}

static void
mounts_changed_cb (ServiceObserver *self)
{
  self->are_mounts_stale = TRUE;
}

static void
save_cb (gpointer name, gpointer watch, gpointer user_data)
{
  GVariant *news = service_record_settle (((Watch *) watch)->record);
  g_autoptr (GVariant) record = news != NULL ? g_variant_ref_sink (news) : NULL;
  g_autofree char *path = g_build_filename (((ServiceObserver *) user_data)->records, name, NULL);
  g_autoptr (GError) error = NULL;

  if (record != NULL
      && !g_file_set_contents_full (path, g_variant_get_data (record), (gssize) g_variant_get_size (record),
                                    G_FILE_SET_CONTENTS_CONSISTENT, 0600, &error))
    g_message ("%s", error->message);
}

ServiceObserver *
service_observer_new (const char *folder)
{
  ServiceObserver *self = g_new0 (ServiceObserver, 1);
  const ServiceQueueListener listener = { find_cb, note_cb, is_common_cb, self };

  self->requests = g_build_filename (folder, SERVICE_OBSERVER_REQUESTS, NULL);
  self->records = g_build_filename (folder, SERVICE_OBSERVER_RECORDS, NULL);
  g_mkdir_with_parents (self->records, 0700);
  self->watches = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, watch_free);
  self->units = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, (GDestroyNotify) g_ptr_array_unref);
  self->processes = g_hash_table_new (NULL, NULL);
  self->packages = service_packages_new ();
  for (guint i = 0; i < 4; i++)
    self->queues[i / 2][i % 2] = service_queue_new (i % 2 != 0, i / 2 != 0, &listener);
  self->monitor = g_unix_mount_monitor_get ();
  g_signal_connect_swapped (self->monitor, "mounts-changed", G_CALLBACK (mounts_changed_cb), self);
  return self;
}

void
service_observer_free (ServiceObserver *self)
{
  g_signal_handlers_disconnect_by_data (self->monitor, self);
  g_object_unref (self->monitor);
  for (guint i = 0; i < 4; i++)
    service_queue_free (self->queues[i / 2][i % 2]);
  g_hash_table_unref (self->processes);
  g_hash_table_unref (self->units);
  g_hash_table_unref (self->watches);
  service_packages_free (self->packages);
  g_free (self->requests);
  g_free (self->records);
  g_free (self);
}

/* Call it once a second. Returns whether any unit is observed. */
gboolean
service_observer_turn (ServiceObserver *self)
{
  gboolean has_changed = have_requests_changed (self), must_forget = ++self->turns % FORGET_TURNS == 0;

  if (self->turns % SETTLE_TURNS == 0)
    g_hash_table_foreach (self->watches, save_cb, self);
  if (has_changed || must_forget)
    read_requests (self);
  if (has_changed || self->are_mounts_stale)
    watch_mounts (self);
  self->are_mounts_stale = FALSE;
  for (guint i = 0; must_forget && i < 4; i++)
    service_queue_forget (self->queues[i / 2][i % 2]);
  return g_hash_table_size (self->watches) > 0;
}
