/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config.h"

#include <fcntl.h>
#include <glib/gi18n-lib.h>
#include <limits.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/sysmacros.h>
#include <unistd.h>

#include "cluster-proc-stat.h"
#include "mount-sockets.h"
#include "mount-users.h"

/* How many are named in a message */
#define DESCRIBED_MAX 5

#define SOCKET_PREFIX "socket:["

/* Where users are looked for: on the mounts of @scope, or else in a directory on which nothing is mounted yet. */
typedef struct
{
  MountScope *scope;
  MountSockets *sockets; /* NULL: they do not count */
  const char *mount_point;
  const struct statx *directory; /* in a container the same path may be something else */
} Place;

/* Asks no server: it might not answer. */
static gboolean
ask_kernel (const char   *path,
            struct statx *status)
{
  return statx (AT_FDCWD, path, AT_STATX_DONT_SYNC | AT_NO_AUTOMOUNT, STATX_TYPE | STATX_INO, status) == 0;
}

static gboolean
is_same_device (const struct statx *one,
                const struct statx *other)
{
  return one->stx_dev_major == other->stx_dev_major && one->stx_dev_minor == other->stx_dev_minor;
}

/* Whether what is open is what has that path here */
static gboolean
is_covered (const char         *link,
            const char         *path,
            const struct statx *directory)
{
  struct statx file;
  struct statx here;

  return ask_kernel (link, &file) && is_same_device (&file, directory) && ask_kernel (path, &here) && is_same_device (&here, &file)
         && here.stx_ino == file.stx_ino;
}

/* @fd: the descriptor that @link stands for, or -1 */
static gboolean
points_into (const char  *link,
             pid_t        pid,
             int          fd,
             const Place *place)
{
  char target[PATH_MAX];
  ssize_t length = readlink (link, target, sizeof target - 1);
  g_autofree char *bound = NULL;
  gboolean is_inside;
  int file;

  if (length <= 0)
    return FALSE;
  target[length] = '\0';
  if (*target == '/' && place->scope == NULL)
    return mount_path_is_within (target, place->mount_point) && is_covered (link, target, place->directory);
  if (*target == '/')
    return mount_scope_has_file (place->scope, link);
  if (place->sockets == NULL || !g_str_has_prefix (target, SOCKET_PREFIX))
    return FALSE;
  target[length - 1] = '\0';
  file = mount_sockets_open_file (place->sockets, pid, fd, target + strlen (SOCKET_PREFIX));
  if (file < 0)
    return FALSE;
  bound = g_strdup_printf (MOUNT_OWN_PROCESS "/fd/%d", file);
  is_inside = points_into (bound, pid, -1, place);
  close (file);
  return is_inside;
}

static gboolean
has_open_file (const char  *process,
               pid_t        pid,
               const Place *place)
{
  g_autofree char *directory = g_build_filename (process, "fd", NULL);
  g_autoptr(GDir) files = g_dir_open (directory, 0, NULL);
  const char *name;

  while (files != NULL && (name = g_dir_read_name (files)) != NULL)
    {
      g_autofree char *link = g_build_filename (directory, name, NULL);

      if (points_into (link, pid, atoi (name), place))
        return TRUE;
    }
  return FALSE;
}

static gboolean
has_mapped_file (const char *process,
                 MountScope *scope)
{
  g_autofree char *path = g_build_filename (process, "maps", NULL);
  g_autofree char *text = NULL;
  g_auto(GStrv) lines = NULL;

  if (!g_file_get_contents (path, &text, NULL, NULL))
    return FALSE;
  lines = g_strsplit (text, "\n", -1);
  for (guint i = 0; lines[i] != NULL; i++)
    {
      g_autofree char *link = NULL;
      unsigned long long begin, end;
      unsigned int major, minor;

      if (strchr (lines[i], '/') == NULL || sscanf (lines[i], "%llx-%llx %*s %*s %x:%x", &begin, &end, &major, &minor) != 4
          || !mount_scope_has_superblock (scope, makedev (major, minor)))
        continue;
      link = g_strdup_printf ("%s/map_files/%llx-%llx", process, begin, end);
      if (mount_scope_has_file (scope, link))
        return TRUE;
    }
  return FALSE;
}

static gboolean
is_user (const char  *process,
         pid_t        pid,
         const Place *place)
{
  static const char *const links[] = { "cwd", "root", "exe" };

  for (gsize i = 0; i < G_N_ELEMENTS (links); i++)
    {
      g_autofree char *link = g_build_filename (process, links[i], NULL);

      if (points_into (link, pid, -1, place))
        return TRUE;
    }
  return has_open_file (process, pid, place) || (place->scope != NULL && has_mapped_file (process, place->scope));
}

/* Whether somebody sits before it, as before a shell */
static gboolean
has_terminal (pid_t pid)
{
  ClusterProcStat status;

  return cluster_proc_stat_read (pid, &status) && status.has_terminal;
}

static GArray *
list_users (const Place *place)
{
  GArray *users = g_array_new (FALSE, FALSE, sizeof (pid_t));
  g_autoptr(GDir) processes = g_dir_open ("/proc", 0, NULL);
  const char *name;

  while (processes != NULL && (name = g_dir_read_name (processes)) != NULL)
    {
      pid_t pid = g_ascii_isdigit (*name) ? atoi (name) : 0;
      g_autofree char *process = NULL;

      if (pid <= 1 || pid == getpid ())
        continue;
      process = g_build_filename ("/proc", name, NULL);
      if (is_user (process, pid, place) && (place->scope != NULL || !has_terminal (pid)))
        g_array_append_val (users, pid);
    }
  return users;
}

/**
 * mount_users_list:
 * @scope: the mounts of a resource; refreshed by this call
 *
 * Looks in all mount namespaces for processes that have an open or mapped file, a directory or a Unix socket on these mounts, under any path.
 * Does not see what the kernel itself does there (swap, NFS exports, loop devices).
 *
 * Returns: (transfer full) (element-type pid_t): the processes; never this one, nor the first
 */
GArray *
mount_users_list (MountScope *scope)
{
  g_autoptr(MountSockets) sockets = mount_sockets_new ();
  const Place place = { .scope = scope, .sockets = sockets };

  mount_scope_refresh (scope);
  return list_users (&place);
}

static gboolean
is_empty (const char *directory)
{
  g_autoptr(GDir) files = g_dir_open (directory, 0, NULL);

  return files == NULL || g_dir_read_name (files) == NULL;
}

/**
 * mount_users_list_covered:
 * @mount_point: full path of a directory on which nothing is mounted yet
 * @with_sockets: whether a Unix socket in the directory counts as a use
 *
 * Looks for programs that use what is in the directory, and would go on doing so under the mount. Those with a terminal do not count: a shell that
 * stands there does no harm.
 *
 * Returns: (transfer full) (element-type pid_t): the processes
 */
GArray *
mount_users_list_covered (const char *mount_point,
                          gboolean    with_sockets)
{
  g_autoptr(MountSockets) sockets = with_sockets ? mount_sockets_new () : NULL;
  struct statx directory;
  const Place place = { .sockets = sockets, .mount_point = mount_point, .directory = &directory };

  if (is_empty (mount_point) || !ask_kernel (mount_point, &directory))
    return g_array_new (FALSE, FALSE, sizeof (pid_t));
  return list_users (&place);
}

/**
 * mount_users_describe:
 * @users: (element-type pid_t): processes
 *
 * Returns: (transfer full): the first of them with their names, for people
 */
char *
mount_users_describe (GArray *users)
{
  g_autoptr(GString) text = g_string_new (NULL);

  for (guint i = 0; i < MIN (users->len, DESCRIBED_MAX); i++)
    {
      pid_t pid = g_array_index (users, pid_t, i);
      g_autofree char *path = g_strdup_printf ("/proc/%d/comm", (int) pid);
      g_autofree char *name = NULL;

      if (g_file_get_contents (path, &name, NULL, NULL))
        g_strchomp (name);
      g_string_append_printf (text, "%s%s (%d)", i > 0 ? ", " : "", name != NULL ? name : "?", (int) pid);
    }
  if (users->len > DESCRIBED_MAX)
    g_string_append (text, ", …");
  return g_string_free (g_steal_pointer (&text), FALSE);
}

/**
 * mount_users_signal:
 * @users: (element-type pid_t): processes
 * @signal_number: a signal
 *
 * Sends it to each.
 */
void
mount_users_signal (GArray *users,
                    int     signal_number)
{
  for (guint i = 0; i < users->len; i++)
    kill (g_array_index (users, pid_t, i), signal_number);
}
