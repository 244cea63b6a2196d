/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <errno.h>
#include <fcntl.h>
#include <glib/gi18n-lib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/statvfs.h>
#include <unistd.h>

#include "cluster-free-space.h"
#include "cluster-resource-health.h"
#include "replica-file.h"
#include "replica-storage.h"

/* A log grows in steps of 16 MiB, which is more than 5 % of a small file system. */
#define LEAST_FREE_BYTES (64 << 20)
/* How long the leftovers of an ordinary failover are a problem. */

static gboolean
has_suffix (gconstpointer path, gconstpointer suffix)
{
  return g_str_has_suffix (path, suffix);
}

char *
replica_storage_dup_suffix (ReplicaServer *server)
{
  g_autoptr (GPtrArray) existing = replica_storage_list_set_aside (server);

  for (gint64 second = g_get_real_time () / G_TIME_SPAN_SECOND;; second++)
    {
      g_autoptr (GDateTime) time = g_date_time_new_from_unix_utc (second);
      g_autofree char *suffix = g_date_time_format (time, ".replaced-%Y%m%d-%H%M%S");

      if (!g_ptr_array_find_with_equal_func (existing, suffix, has_suffix, NULL))
        return g_steal_pointer (&suffix);
    }
}

GPtrArray *
replica_storage_list_set_aside (ReplicaServer *server)
{
  g_autoptr (GPtrArray) places = server->driver->list_places (server);
  GPtrArray *paths = g_ptr_array_new_null_terminated (1, g_free, TRUE);

  for (guint i = 0; i < places->len; i++)
    {
      g_autofree char *parent = g_path_get_dirname (places->pdata[i]);
      g_autofree char *base = g_path_get_basename (places->pdata[i]);
      g_autofree char *prefix = g_strconcat (base, ".replaced-", NULL);
      g_autoptr (GPtrArray) names = replica_file_list (parent, "");

      for (guint j = 0; j < names->len; j++)
        if (g_str_has_prefix (names->pdata[j], prefix) && g_ascii_isdigit (((char *) names->pdata[j])[strlen (prefix)]))
          g_ptr_array_add (paths, g_build_filename (parent, names->pdata[j], NULL));
    }
  return paths;
}

/* du fails if a file disappears while it runs, but its sum is still good. */
guint64
replica_storage_measure (ReplicaServer *server, const char *path)
{
  g_autofree char *output =
    replica_server_run (server, server->user, CLUSTER_ARGV ("sh", "-c", "du -s -B1 -- \"$0\"; true", path), NULL, NULL);

  return output != NULL ? g_ascii_strtoull (output, NULL, 10) : 0;
}

gboolean
replica_storage_is_mount_point (const char *path)
{
  struct statx status;

  return statx (AT_FDCWD, path, AT_SYMLINK_NOFOLLOW, 0, &status) == 0
         && (status.stx_attributes & STATX_ATTR_MOUNT_ROOT) != 0;
}

gboolean
replica_storage_check_mounted (ReplicaServer *server, GError **error)
{
  g_autoptr (GPtrArray) places = server->driver->list_places (server);
  g_autofree char *missing = NULL, *quoted = NULL;

  for (guint i = 0; i < places->len && missing == NULL; i++)
    missing = replica_file_find_unmounted ("/etc/fstab", places->pdata[i]);
  if (missing == NULL)
    return TRUE;
  quoted = g_shell_quote (missing);
  g_set_error (
    error, G_IO_ERROR, G_IO_ERROR_NOT_MOUNTED,
    _ ("%s is in /etc/fstab but is not mounted, so the database is not started there. To mount it, run: mount %s"),
    missing, quoted);
  return FALSE;
}

gboolean
replica_storage_check_room (const char *path, guint64 needed, GError **error)
{
  g_autofree char *size = g_format_size (needed);

  if (replica_storage_get_free_bytes (path) >= needed)
    return TRUE;
  g_set_error (error, G_IO_ERROR, G_IO_ERROR_NO_SPACE, _ ("The file system of %s needs %s of free space"), path, size);
  return FALSE;
}

guint64
replica_storage_get_free_bytes (const char *path)
{
  struct statvfs status;

  return statvfs (path, &status) == 0 ? (guint64) status.f_bavail * status.f_frsize : G_MAXUINT64;
}

/* The reserve is twice the space at which cluster_free_space_is_low() begins to warn. */
gboolean
replica_storage_check_spare_room (const char *path, guint64 needed, GError **error)
{
  struct statvfs status;
  guint64 size = statvfs (path, &status) == 0 ? (guint64) status.f_blocks * status.f_frsize : 0;

  return replica_storage_check_room (path, needed + CLAMP (size / 10, (guint64) 256 << 20, (guint64) 20 << 30), error);
}

static gboolean
is_same_device (const char *path, const char *other)
{
  struct stat a, b;

  return stat (path, &a) == 0 && stat (other, &b) == 0 && a.st_dev == b.st_dev;
}

/* The node itself reports the file systems of / and /var. */
static gboolean
is_nearly_full (const char *path)
{
  struct statvfs status;

  if (is_same_device (path, "/") || is_same_device (path, "/var") || statvfs (path, &status) != 0)
    return FALSE;
  return cluster_free_space_is_low (path)
         || (status.f_bavail < status.f_blocks / 4 && (guint64) status.f_bavail * status.f_frsize < LEAST_FREE_BYTES);
}

void
replica_storage_report_space (ReplicaServer *server, GPtrArray *places)
{
  g_autofree char *message = NULL;

  for (guint i = 0; i < places->len && message == NULL; i++)
    if (is_nearly_full (places->pdata[i]))
      message = g_strdup_printf (_ ("The file system of %s is nearly full, and the database fails when it is full. "
                                    "Free some space"),
                                 (char *) places->pdata[i]);
  cluster_resource_set_degraded (server->resource, "disk-nearly-full", message, NULL);
}

/* The user may have no right to write to the parent directory. */
void
replica_storage_delete (ReplicaServer *server, const char *path)
{
  if (g_file_test (path, G_FILE_TEST_IS_DIR)
      && replica_server_call (server, server->user, CLUSTER_ARGV ("find", path, "-xdev", "-mindepth", "1", "-delete"),
                              NULL))
    rmdir (path);
}

gboolean
replica_storage_is_writable (ReplicaServer *server)
{
  g_autoptr (GPtrArray) places = server->driver->list_places (server);
  struct statvfs status;

  for (guint i = 0; i < places->len; i++)
    if (statvfs (places->pdata[i], &status) == 0 ? (status.f_flag & ST_RDONLY) != 0 : errno == EIO)
      return FALSE;
  return TRUE;
}

static char *
name_mark (ReplicaLeftover kind, const char *path)
{
  static const char *const names[] = { "empty", "lost" };

  return g_strconcat (names[kind], g_strrstr (path, ".replaced-"), NULL);
}

void
replica_storage_mark (ReplicaServer *server, GPtrArray *known, ReplicaLeftover kind)
{
  g_autoptr (GPtrArray) paths = replica_storage_list_set_aside (server);

  for (guint i = 0; i < paths->len; i++)
    {
      g_autofree char *name = name_mark (kind, paths->pdata[i]);

      if (!g_ptr_array_find_with_equal_func (known, paths->pdata[i], g_str_equal, NULL))
        replica_server_note (server, name, "");
    }
}

gboolean
replica_storage_is_marked (ReplicaServer *server, const char *path, ReplicaLeftover kind)
{
  g_autofree char *name = name_mark (kind, path);

  return replica_file_exists (server->state_directory, name);
}

gboolean
replica_storage_needs_attention (ReplicaServer *server, const char *path)
{
  return !replica_storage_is_marked (server, path, REPLICA_LEFTOVER_EMPTY);
}
