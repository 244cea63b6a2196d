/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib-unix.h>
#include <glib/gi18n-lib.h>
#include <glib/gstdio.h>
#include <signal.h>
#include <sys/pidfd.h>
#include <unistd.h>

#include "application-copy.h"
#include "application-probe.h"
#include "cluster-proc-stat.h"
#include "cluster-resource-private.h"

/*
 * A copy of the application that the cluster did not start is outside the resource's process tree, and it outlives the
 * resource monitor. Its processes are therefore listed in RUN_DIR/adopted-ID, the main process first. A process id and
 * a start time identify a process for good.
 */

/* A killed process ends at once unless it waits for a device. */
#define KILL_MS 10000

typedef struct
{
  gint64 pid;
  guint64 start_time;
} Member;

typedef struct
{
  ClusterResource *resource;
  int pidfd;
} Watch;

static char *
build_path (ClusterResource *resource)
{
  return g_strdup_printf ("%s/adopted-%s", resource->run_directory, resource->id);
}

/* Returns: (transfer full) (element-type Member): empty if no copy was claimed */
static GArray *
load (ClusterResource *resource)
{
  g_autofree char *path = build_path (resource), *data = NULL;
  GArray *members = g_array_new (FALSE, FALSE, sizeof (Member));
  gsize size;

  if (g_file_get_contents (path, &data, &size, NULL))
    g_array_append_vals (members, data, size / sizeof (Member));
  return members;
}

static void
save (ClusterResource *resource, GArray *members)
{
  g_autofree char *path = build_path (resource);
  g_autoptr (GError) error = NULL;

  if (!g_file_set_contents (path, members->data, (gssize) (members->len * sizeof (Member)), &error))
    cluster_resource_log (resource, G_LOG_LEVEL_CRITICAL, "%s", error->message);
}

static gboolean
is_alive (const Member *member)
{
  ClusterProcStat identity;

  return cluster_proc_stat_read ((pid_t) member->pid, &identity) && identity.start_time == member->start_time
         && identity.state != 'Z';
}

/* Returns: a pidfd, or -1 if the process has ended */
static int
open_member (const Member *member)
{
  int pidfd = pidfd_open ((pid_t) member->pid, 0);

  if (pidfd < 0 || is_alive (member))
    return pidfd;
  close (pidfd);
  return -1;
}

static gboolean
contains (GArray *members, pid_t pid)
{
  for (guint i = 0; i < members->len; i++)
    if (g_array_index (members, Member, i).pid == pid && is_alive (&g_array_index (members, Member, i)))
      return TRUE;
  return FALSE;
}

static void
add_descendants (GArray *members)
{
  for (guint known = 0; known != members->len;)
    {
      g_autoptr (GDir) directory = g_dir_open ("/proc", 0, NULL);
      const char *name;

      known = members->len;
      while (directory != NULL && (name = g_dir_read_name (directory)) != NULL)
        {
          Member member = { .pid = g_ascii_strtoll (name, NULL, 10) };
          ClusterProcStat identity;

          if (member.pid <= 1 || !cluster_proc_stat_read ((pid_t) member.pid, &identity) || identity.state == 'Z'
              || !contains (members, identity.parent) || contains (members, (pid_t) member.pid))
            continue;
          member.start_time = identity.start_time;
          g_array_append_val (members, member);
        }
    }
}

/* If a probe has found a copy, records its processes as the resource's. */
void
application_copy_claim (ClusterResource *resource, const ApplicationOptions *options)
{
  int supervised;
  g_autoptr (GArray) pids = options != NULL && cluster_resource_was_found (resource)
                              ? application_probe_find (resource, options, &supervised)
                              : NULL;
  g_autoptr (GArray) members = g_array_new (FALSE, FALSE, sizeof (Member));

  for (guint i = 0; pids != NULL && i < pids->len; i++)
    {
      Member member = { .pid = g_array_index (pids, int, i) };
      ClusterProcStat identity;

      if (!cluster_proc_stat_read ((pid_t) member.pid, &identity))
        continue;
      member.start_time = identity.start_time;
      g_array_append_val (members, member);
    }
  add_descendants (members);
  if (members->len > 0)
    save (resource, members);
}

/* Whether the main process of a claimed copy runs. */
gboolean
application_copy_is_running (ClusterResource *resource)
{
  g_autoptr (GArray) members = load (resource);

  return members->len > 0 && is_alive (&g_array_index (members, Member, 0));
}

static gboolean
ended_cb (int fd, GIOCondition condition, gpointer user_data)
{
  cluster_resource_signal_failure (((Watch *) user_data)->resource, _ ("the application exited"));
  return G_SOURCE_REMOVE;
}

static void
watch_free (gpointer data)
{
  close (((Watch *) data)->pidfd);
  g_free (data);
}

/* Returns: whether a claimed copy runs. Its end then fails the resource */
gboolean
application_copy_watch (ClusterResource *resource)
{
  g_autoptr (GArray) members = load (resource);
  Watch watch = { resource, members->len > 0 ? open_member (&g_array_index (members, Member, 0)) : -1 };
  g_autoptr (GSource) source = NULL;

  if (watch.pidfd < 0)
    return FALSE;
  source = g_unix_fd_source_new (watch.pidfd, G_IO_IN);
  g_source_set_callback (source, G_SOURCE_FUNC (ended_cb), g_memdup2 (&watch, sizeof watch), watch_free);
  cluster_resource_add_source (resource, source);
  return TRUE;
}

static void
signal_members (GArray *members, int signal_number)
{
  for (guint i = 0; i < members->len; i++)
    {
      int pidfd = open_member (&g_array_index (members, Member, i));

      if (pidfd < 0)
        continue;
      pidfd_send_signal (pidfd, signal_number, NULL, 0);
      close (pidfd);
    }
}

/* Does nothing unless a copy was claimed. */
void
application_copy_signal_main (ClusterResource *resource, int signal_number)
{
  g_autoptr (GArray) members = load (resource);

  g_array_set_size (members, MIN (members->len, 1));
  signal_members (members, signal_number);
}

/* Returns: whether all have ended */
static gboolean
wait_for_members (GArray *members, guint timeout_ms, GCancellable *cancellable)
{
  gint64 deadline = g_get_monotonic_time () + timeout_ms * G_TIME_SPAN_MILLISECOND;
  GPollFD fds[2] = { { .events = G_IO_IN }, { .fd = -1 } };
  gboolean has_cancel_fd = g_cancellable_make_pollfd (cancellable, &fds[1]);
  guint ended = 0;

  while (ended < members->len)
    {
      gint64 left_ms = (deadline - g_get_monotonic_time ()) / G_TIME_SPAN_MILLISECOND;

      fds[0].fd = open_member (&g_array_index (members, Member, ended));
      if (fds[0].fd < 0)
        {
          ended++;
          continue;
        }
      g_poll (fds, G_N_ELEMENTS (fds), (int) CLAMP (left_ms, 0, G_MAXINT));
      close (fds[0].fd);
      if (left_ms <= 0 || g_cancellable_is_cancelled (cancellable))
        break;
    }
  if (has_cancel_fd)
    g_cancellable_release_fd (cancellable);
  return ended == members->len;
}

/* Stops a claimed copy like cluster_process_tree_stop(). Returns: whether nothing of it is left */
gboolean
application_copy_stop (ClusterResource *resource, int signal_number, guint grace_ms, GCancellable *cancellable)
{
  g_autoptr (GArray) members = load (resource);
  g_autofree char *path = build_path (resource);

  if (members->len == 0)
    return TRUE;
  add_descendants (members);
  save (resource, members);
  signal_members (members, signal_number);
  if (!wait_for_members (members, grace_ms, cancellable))
    {
      add_descendants (members);
      signal_members (members, SIGKILL);
      if (!wait_for_members (members, KILL_MS, NULL))
        return FALSE;
    }
  g_unlink (path);
  return TRUE;
}
