/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config.h"

#include <errno.h>
#include <fcntl.h>
#include <gio/gio.h>
#include <glib/gi18n-lib.h>
#include <glib/gstdio.h>
#include <string.h>
#include <sys/mount.h>
#include <sys/stat.h>
#include <unistd.h>

#include "cluster-added.h"
#include "cluster-error.h"
#include "cluster-resource-private.h"
#include "cluster-run.h"
#include "mount-binlog.h"
#include "mount-users.h"

/*
 * MariaDB needs its binary log to recover. A log outside the storage keeps its path, and is mounted from a directory
 * in the system database; directly in the data directory, that would count as a database. The server's user controls
 * these places, so root uses descriptors, and that user makes the copy.
 */

#define OPEN_DIRECTORY (O_RDONLY | O_DIRECTORY | O_NOFOLLOW | O_CLOEXEC)

typedef struct
{
  ClusterResource *resource;
  const char *directory;
  char *parent; /* the system database */
  char *name;
  int parent_fd;
  int local_fd; /* this node's own directory, also when it is covered */
  int stored_fd;
} Log;

static void
log_clear (Log *self)
{
  const int fds[] = { self->parent_fd, self->local_fd, self->stored_fd };

  for (gsize i = 0; i < G_N_ELEMENTS (fds); i++)
    if (fds[i] >= 0)
      close (fds[i]);
  g_free (self->parent);
  g_free (self->name);
}

G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (Log, log_clear)

static gboolean
fail (GError **error, const char *path)
{
  g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED, "'%s': %s", path, g_strerror (errno));
  return FALSE;
}

static char *
build_fd_path (int fd)
{
  return g_strdup_printf ("/proc/self/fd/%d", fd);
}

static gboolean
is_empty (int fd)
{
  g_autofree char *path = build_fd_path (fd);
  g_autoptr (GDir) entries = g_dir_open (path, 0, NULL);

  return entries != NULL && g_dir_read_name (entries) == NULL;
}

/* The server's working directory is its data directory. */
static gboolean
is_server_running (const MountSurvey *survey)
{
  g_autoptr (GArray) users = mount_users_list_covered (survey->data_directory, FALSE);

  for (guint i = 0; i < users->len; i++)
    {
      g_autofree char *path = g_strdup_printf ("/proc/%d/comm", (int) g_array_index (users, pid_t, i)), *name = NULL;

      if (g_file_get_contents (path, &name, NULL, NULL)
          && (g_str_equal (name, "mariadbd\n") || g_str_equal (name, "mysqld\n")))
        return TRUE;
    }
  return FALSE;
}

/* While the server uses this node's files, the stored ones are outdated. They are kept. */
static gboolean
postpone (const Log *self, gboolean is_outdated, GError **error)
{
  g_autofree char *group = g_shell_quote (cluster_resource_get_group_name (self->resource));
  g_autofree char *aside = g_strdup_printf ("%s.%" G_GINT64_FORMAT, self->name, g_get_real_time () / G_USEC_PER_SEC);

  if (is_outdated && renameat (self->parent_fd, self->name, self->parent_fd, aside) == 0)
    fsync (self->parent_fd);
  g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_BUSY,
               _ ("it moves there when the group next starts; run: cluster offline %s && cluster online %s"), group,
               group);
  return FALSE;
}

static void
report_copy_cb (int pid, guint waited_ms, gpointer data)
{
  const Log *self = data;

  cluster_resource_report (self->resource, G_MAXINT + (guint) (g_get_monotonic_time () / G_USEC_PER_SEC),
                           _ ("copying '%s'"), self->directory);
}

static gboolean
copy_files (const Log *self, const struct stat *owner, const char *name, GError **error)
{
  g_autofree char *user = g_strdup_printf ("--reuid=%u", owner->st_uid);
  g_autofree char *group = g_strdup_printf ("--regid=%u", owner->st_gid);
  g_autofree char *source = g_build_filename (self->directory, ".", NULL);
  g_autofree char *target = g_build_filename (self->parent, name, NULL);
  const ClusterRun run = {
    .argv = CLUSTER_ARGV ("setpriv", user, group, "--clear-groups", "cp", "--archive", "--", source, target),
    .name = "cp",
    .resource = self->resource,
    .quote = CLUSTER_RUN_QUOTE_FIRST_LINE,
    .cancellable = cluster_resource_get_cancellable (self->resource),
    .tick = report_copy_cb,
    .tick_data = (gpointer) self,
  };

  return cluster_run (&run, CLUSTER_RUN_UNTIL_CANCELLED, NULL, error);
}

/* An incomplete copy would only take the database's space. */
static void
remove_copy (const Log *self, const char *name)
{
  int fd = openat (self->parent_fd, name, OPEN_DIRECTORY);
  g_autofree char *path = build_fd_path (fd);
  g_autoptr (GDir) entries = fd >= 0 ? g_dir_open (path, 0, NULL) : NULL;

  for (const char *entry; entries != NULL && (entry = g_dir_read_name (entries)) != NULL;)
    unlinkat (fd, entry, 0);
  if (fd >= 0)
    close (fd);
  unlinkat (self->parent_fd, name, AT_REMOVEDIR);
}

/* A directory of root, such as /var/log, has other programs' files too. */
static gboolean
check_owner (const Log *self, GError **error)
{
  struct stat info;

  if (fstat (self->local_fd, &info) == 0 && info.st_uid != 0)
    return TRUE;
  g_set_error_literal (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT,
                       _ ("set log_bin to a path in a directory that belongs to the server's user"));
  return FALSE;
}

/* The copy gets its name only when it is complete. */
static gboolean
store (Log *self, GError **error)
{
  g_autofree char *name = g_strconcat (self->name, ".new", NULL);
  struct stat info;

  if (fstat (self->local_fd, &info) != 0)
    return fail (error, self->directory);
  remove_copy (self, name);
  mkdirat (self->parent_fd, name, 0700);
  self->stored_fd = openat (self->parent_fd, name, OPEN_DIRECTORY);
  if (self->stored_fd < 0 || fchown (self->stored_fd, info.st_uid, info.st_gid) != 0
      || fchmod (self->stored_fd, info.st_mode & 07777) != 0)
    return fail (error, self->parent);
  if (!is_empty (self->local_fd) && !copy_files (self, &info, name, error))
    {
      remove_copy (self, name);
      return FALSE;
    }
  return (syncfs (self->stored_fd) == 0 && renameat (self->parent_fd, name, self->parent_fd, self->name) == 0
          && fsync (self->parent_fd) == 0)
         || fail (error, self->parent);
}

static gboolean
cover (const Log *self, const char *guard, GError **error)
{
  g_autofree char *source = build_fd_path (self->stored_fd);

  if (g_mkdir_with_parents (self->directory, 0755) != 0
      || (guard != NULL && mount (guard, self->directory, "tmpfs", MS_RDONLY, "size=4k,mode=0") != 0))
    return fail (error, self->directory);
  if (mount (source, self->directory, NULL, MS_BIND, NULL) == 0)
    return TRUE;
  fail (error, self->directory);
  if (guard != NULL)
    umount2 (self->directory, MNT_DETACH | UMOUNT_NOFOLLOW);
  return FALSE;
}

gboolean
mount_binlog_bind (ClusterResource *resource,
                   const MountSurvey *survey,
                   const char *guard,
                   gboolean may_copy,
                   GError **error)
{
  g_auto (Log) self = { resource, survey->log_directory, NULL, NULL, -1, -1, -1 };
  gboolean was_empty, is_used;

  self.parent = g_build_filename (survey->data_directory, "mysql", NULL);
  self.name = g_strdelimit (g_strconcat (CLUSTER_ADDED_BINLOG, self.directory, NULL), "/", '-');
  self.parent_fd = open (self.parent, OPEN_DIRECTORY);
  if (self.parent_fd < 0)
    return fail (error, self.parent);
  self.local_fd = open (self.directory, OPEN_DIRECTORY);
  self.stored_fd = openat (self.parent_fd, self.name, OPEN_DIRECTORY);
  if (self.stored_fd < 0 && !check_owner (&self, error))
    return FALSE;
  /* Without the group's mount points, the log could belong on a disk that is mounted later. */
  if (self.stored_fd < 0 && resource->mount_points == NULL)
    return postpone (&self, FALSE, error);
  was_empty = self.local_fd < 0 || is_empty (self.local_fd);
  is_used = !was_empty && is_server_running (survey);
  if (is_used || (!was_empty && !may_copy))
    return postpone (&self, is_used, error);
  if ((self.stored_fd < 0 && !store (&self, error)) || !cover (&self, guard, error))
    return FALSE;
  if (!was_empty || self.local_fd < 0 || is_empty (self.local_fd))
    return TRUE;
  /* The server was faster. */
  for (guint i = guard != NULL ? 2 : 1; i > 0; i--)
    umount2 (self.directory, MNT_DETACH | UMOUNT_NOFOLLOW);
  return postpone (&self, TRUE, error);
}

gboolean
mount_binlog_is_bind (const MountEntry *entry, const MountEntry *storage)
{
  return entry->device == storage->device && strstr (entry->root, "/mysql/" CLUSTER_ADDED_BINLOG) != NULL
         && mount_path_is_within (entry->root, storage->root);
}

void
mount_binlog_unbind (const char *root)
{
  g_autoptr (GPtrArray) table = mount_table_read (MOUNT_OWN_PROCESS);
  const MountEntry *storage = mount_table_get_own (table, root, NULL, FALSE);

  for (guint i = table->len; storage != NULL && i-- > 0;)
    if (mount_binlog_is_bind (table->pdata[i], storage) && mount_table_get_cover (table, table->pdata[i]) == NULL)
      umount2 (((MountEntry *) table->pdata[i])->target, MNT_DETACH | UMOUNT_NOFOLLOW);
}
