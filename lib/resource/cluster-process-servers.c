/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config.h"

#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <unistd.h>

#include "cluster-proc-mounts.h"
#include "cluster-process-cgroup.h"
#include "cluster-process-private.h"

/* Finds the processes that serve for a resource outside its process tree. Nothing here waits for another process or for
 * a disk, so a monitor can freeze them in time. */

#define NOTIFY_SOCKET "/run/systemd/notify"

/* Each table has a list of strings for a resource ID. */
static GHashTable *units;
static GHashTable *scopes;
static GHashTable *watched;
static GMutex tables_lock;

static void
signal_one (pid_t pid, int signal_number, GHashTable *signaled)
{
  if (kill (pid, signal_number) == 0 && signaled != NULL)
    g_hash_table_add (signaled, GINT_TO_POINTER (pid));
}

static gboolean
matches_any (const char *const *patterns, const char *name)
{
  while (*patterns != NULL && !g_pattern_match_simple (*patterns, name))
    patterns++;
  return *patterns != NULL;
}

static void
walk_slice (const char *directory, const char *const *names, GArray *pids)
{
  g_autoptr (GDir) folder = g_dir_open (directory, 0, NULL);
  const char *name;

  while (folder != NULL && (name = g_dir_read_name (folder)) != NULL)
    {
      g_autofree char *path = g_build_filename (directory, name, NULL);

      /* systemd puts an underscore before a name that could be a controller's file. */
      if (matches_any (names, name + (*name == '_' ? 1 : 0)))
        cluster_process_cgroup_collect (path, pids);
      else if (g_str_has_suffix (name, ".slice"))
        walk_slice (path, names, pids);
    }
}

static void
set_list (GHashTable **table, ClusterResource *resource, const char *const *list)
{
  G_GNUC_UNUSED g_autoptr (GMutexLocker) locker = g_mutex_locker_new (&tables_lock);

  if (*table == NULL)
    *table = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, (GDestroyNotify) g_strfreev);
  if (list != NULL)
    g_hash_table_insert (*table, g_strdup (cluster_resource_get_id (resource)), g_strdupv ((char **) list));
  else
    g_hash_table_remove (*table, cluster_resource_get_id (resource));
}

/* Joins the lists of @resource in two tables. @second may be NULL. */
static char **
dup_lists (ClusterResource *resource, GHashTable *const *first, GHashTable *const *second)
{
  G_GNUC_UNUSED g_autoptr (GMutexLocker) locker = g_mutex_locker_new (&tables_lock);
  GHashTable *tables[] = { *first, second != NULL ? *second : NULL };
  g_autoptr (GStrvBuilder) all = g_strv_builder_new ();

  for (guint i = 0; i < G_N_ELEMENTS (tables); i++)
    if (tables[i] != NULL && g_hash_table_contains (tables[i], cluster_resource_get_id (resource)))
      g_strv_builder_addv (all, g_hash_table_lookup (tables[i], cluster_resource_get_id (resource)));
  return g_strv_builder_end (all);
}

/* Like `systemd-notify --pid`. sd_pid_notify() would need the socket in the environment, and can block. */
static void
feed_watchdog (pid_t pid)
{
  char text[] = "WATCHDOG=1";
  alignas (struct cmsghdr) char control[CMSG_SPACE (sizeof (struct ucred))] = { 0 };
  struct sockaddr_un address = { AF_UNIX, NOTIFY_SOCKET };
  struct iovec content = { text, strlen (text) };
  const struct msghdr message = { .msg_name = &address,
                                  .msg_namelen = sizeof address,
                                  .msg_iov = &content,
                                  .msg_iovlen = 1,
                                  .msg_control = control,
                                  .msg_controllen = sizeof control };
  struct cmsghdr *header = CMSG_FIRSTHDR (&message);
  int fd = socket (AF_UNIX, SOCK_DGRAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0);

  if (fd < 0)
    return;
  header->cmsg_level = SOL_SOCKET;
  header->cmsg_type = SCM_CREDENTIALS;
  header->cmsg_len = CMSG_LEN (sizeof (struct ucred));
  memcpy (CMSG_DATA (header), &(struct ucred){ pid, getuid (), getgid () }, sizeof (struct ucred));
  sendmsg (fd, &message, MSG_NOSIGNAL);
  close (fd);
}

/* A stopped process cannot answer its unit's watchdog, and systemd would kill it. */
static void
feed_watchdogs (ClusterResource *resource, const GArray *stopped)
{
  g_auto (GStrv) pids = dup_lists (resource, &watched, NULL);

  for (guint i = 0; pids[i] != NULL; i++)
    for (guint j = 0; j < stopped->len; j++)
      if (g_array_index (stopped, pid_t, j) == strtol (pids[i], NULL, 10))
        feed_watchdog (g_array_index (stopped, pid_t, j));
}

static struct libmnt_fs *
find_mount (const GPtrArray *mounts, const char *target)
{
  for (guint i = mounts->len; i-- > 0;)
    if (mnt_fs_streq_target (mounts->pdata[i], target))
      return mounts->pdata[i];
  return NULL;
}

/* Whether the process with @mounts has a root of its own, and a file system that the @host has at one of @paths. */
static gboolean
is_container_on (const GPtrArray *mounts, const GPtrArray *host, const char *const *paths)
{
  struct libmnt_fs *root = find_mount (mounts, "/"), *host_root = find_mount (host, "/");

  if (root == NULL || host_root == NULL
      || (mnt_fs_get_devno (root) == mnt_fs_get_devno (host_root)
          && g_strcmp0 (mnt_fs_get_root (root), mnt_fs_get_root (host_root)) == 0))
    return FALSE;
  for (guint i = 0; paths[i] != NULL; i++)
    {
      struct libmnt_fs *served = find_mount (host, paths[i]);

      for (guint j = 0; served != NULL && j < mounts->len; j++)
        if (mnt_fs_get_devno (mounts->pdata[j]) == mnt_fs_get_devno (served))
          return TRUE;
    }
  return FALSE;
}

/* Makes the systemd units with these @names (nullable) the servers of @resource, in place of earlier ones. A name may
 * have the wildcard `*`. NULL also ends the effect of the next two functions. */
void
cluster_process_set_units (ClusterResource *resource, const char *const *names)
{
  set_list (&units, resource, names);
  if (names != NULL)
    return;
  set_list (&scopes, resource, NULL);
  set_list (&watched, resource, NULL);
}

/* The same for the units of its containers, which change at other times. */
void
cluster_process_set_scopes (ClusterResource *resource, const char *const *names)
{
  set_list (&scopes, resource, names);
}

/* @pids are the main processes of those units that have WatchdogSec. Each SIGSTOP for the servers feeds their
 * watchdogs. */
void
cluster_process_set_watched (ClusterResource *resource, const char *const *pids)
{
  set_list (&watched, resource, pids);
}

/* Signals the process tree of @resource and its units. The IDs of the units' processes join the set @signaled
 * (nullable). */
void
cluster_process_signal_servers (ClusterResource *resource, int signal_number, GHashTable *signaled)
{
  g_auto (GStrv) names = dup_lists (resource, &units, &scopes);
  g_autofree char *root = names[0] != NULL ? cluster_process_cgroup_dup_root () : NULL;

  /* The second round finds the children that were forked during the first. */
  for (guint round = 0; round < 2; round++)
    {
      g_autoptr (GArray) pids = g_array_new (FALSE, FALSE, sizeof (pid_t));

      if (root != NULL)
        walk_slice (root, (const char *const *) names, pids);
      cluster_process_tree_signal (resource, signal_number);
      for (guint i = 0; i < pids->len; i++)
        signal_one (g_array_index (pids, pid_t, i), signal_number, signaled);
      if (round == 1 && signal_number == SIGSTOP)
        feed_watchdogs (resource, pids);
    }
}

/* Signals the containers that have mounted a file system from @paths, whichever engine has started them. */
void
cluster_process_signal_containers (const char *const *paths, int signal_number, GHashTable *signaled)
{
  g_autoptr (GPtrArray) host = *paths != NULL ? cluster_proc_mounts_read ("/proc/self/mountinfo") : NULL;
  g_autoptr (GDir) processes = host != NULL ? g_dir_open ("/proc", 0, NULL) : NULL;
  g_autoptr (GHashTable) verdicts = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  const char *pid;

  while (processes != NULL && (pid = g_dir_read_name (processes)) != NULL)
    {
      g_autofree char *link = g_build_filename ("/proc", pid, "ns/mnt", NULL);
      g_autofree char *name = g_ascii_isdigit (*pid) ? g_file_read_link (link, NULL) : NULL;

      if (name != NULL && !g_hash_table_contains (verdicts, name))
        {
          g_autofree char *file = g_build_filename ("/proc", pid, "mountinfo", NULL);
          g_autoptr (GPtrArray) mounts = cluster_proc_mounts_read (file);

          /* A process that has exited or changed its root says nothing about the others. */
          if (find_mount (mounts, "/") != NULL)
            g_hash_table_insert (verdicts, g_strdup (name), GINT_TO_POINTER (is_container_on (mounts, host, paths)));
        }
      if (name != NULL && g_hash_table_lookup (verdicts, name) != NULL)
        signal_one ((pid_t) strtol (pid, NULL, 10), signal_number, signaled);
    }
}
