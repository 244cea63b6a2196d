/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <poll.h>
#include <signal.h>
#include <sys/pidfd.h>
#include <unistd.h>

#include "cluster-process-cgroup.h"
#include "cluster-process-output.h"
#include "cluster-process-private.h"
#include "cluster-process-session.h"
#include "cluster-resource-private.h"

/* A killed process goes at once unless the kernel holds it in an uninterruptible wait. */
#define KILL_LIMIT_MS 10000
/* Members that fork are only seen by looking again; one look costs up to some milliseconds. */
#define LOOK_AGAIN_MS 500
/* So long the recorded sessions alone are waited for, before the whole machine is looked at. */
#define LEADERS_FIRST_MS 100

typedef struct
{
  const char *run_directory;
  const char *resource_id;
  gboolean is_in_cgroup;
} Tree;

static Tree
get_tree (ClusterResource *resource)
{
  return (Tree) {
    .run_directory = resource->run_directory,
    .resource_id = resource->id,
    .is_in_cgroup = cluster_process_cgroup_get_kind () != CLUSTER_PROCESS_CGROUP_NONE,
  };
}

static gboolean
was_used (const Tree *tree)
{
  if (tree->is_in_cgroup)
    return cluster_process_cgroup_exists (tree->resource_id);
  return cluster_process_session_exists (tree->run_directory, tree->resource_id);
}

static GArray *
list_members (const Tree *tree)
{
  if (tree->is_in_cgroup)
    return cluster_process_cgroup_list (tree->resource_id);
  return cluster_process_session_list (tree->run_directory, tree->resource_id);
}

static void
remove_traces (const Tree *tree)
{
  if (tree->is_in_cgroup)
    cluster_process_cgroup_remove (tree->resource_id);
  else
    cluster_process_session_remove (tree->run_directory, tree->resource_id);
}

static gboolean
is_empty (const Tree *tree)
{
  g_autoptr(GArray) members = NULL;

  if (!was_used (tree))
    return TRUE;
  members = list_members (tree);
  return members->len == 0;
}

static void
signal_members (const GArray *members,
                int           signal_number)
{
  for (guint i = 0; i < members->len; i++)
    kill (g_array_index (members, pid_t, i), signal_number);
}

static int
get_remaining_ms (gint64 deadline)
{
  return (int) CLAMP ((deadline - g_get_monotonic_time () + 999) / 1000, 0, G_MAXINT);
}

/* Waits until @pid has ended, @cancel_fd is readable or the time is over. */
static void
wait_for_process (pid_t pid,
                  int   cancel_fd,
                  int   timeout_ms)
{
  struct pollfd fds[2] = { { .events = POLLIN }, { .fd = cancel_fd, .events = POLLIN } };

  fds[0].fd = pidfd_open (pid, 0);
  /* It has ended since it was listed. */
  if (fds[0].fd < 0)
    return;
  poll (fds, G_N_ELEMENTS (fds), timeout_ms);
  close (fds[0].fd);
}

/* Without cgroups: signals the sessions that are recorded and waits a moment for their leaders, so that an ordinary end costs one look at the
 * machine's processes and not several. Returns: (transfer full): the sessions */
static GArray *
signal_leaders (const Tree *tree,
                int         signal_number,
                gboolean    is_awakened)
{
  GArray *leaders = cluster_process_session_list_leaders (tree->run_directory, tree->resource_id);
  gint64 deadline = g_get_monotonic_time () + LEADERS_FIRST_MS * 1000;
  int left_ms;

  for (guint i = 0; i < leaders->len; i++)
    {
      pid_t pid = g_array_index (leaders, pid_t, i);

      kill (-pid, signal_number);
      if (getpgid (pid) != pid)
        kill (pid, signal_number);
      if (is_awakened)
        kill (-pid, SIGCONT);
    }
  for (guint i = 0; i < leaders->len && (left_ms = get_remaining_ms (deadline)) > 0; i++)
    wait_for_process (g_array_index (leaders, pid_t, i), -1, left_ms);
  return leaders;
}

static gboolean
is_signalled (const GArray *leaders,
              pid_t         pid)
{
  for (guint i = 0; leaders != NULL && i < leaders->len; i++)
    {
      pid_t leader = g_array_index (leaders, pid_t, i);

      if (pid == leader || getpgid (pid) == leader)
        return TRUE;
    }
  return FALSE;
}

/* A second signal would tell some programs to make haste: who has it already does not get it again. */
static void
signal_tree (const Tree *tree,
             int         signal_number)
{
  g_autoptr(GArray) leaders = tree->is_in_cgroup ? NULL : signal_leaders (tree, signal_number, TRUE);
  g_autoptr(GArray) members = list_members (tree);

  for (guint i = 0; i < members->len; i++)
    {
      pid_t pid = g_array_index (members, pid_t, i);

      if (is_signalled (leaders, pid))
        continue;
      kill (pid, signal_number);
      /* A stopped process hears nothing until it goes on. */
      kill (pid, SIGCONT);
    }
}

static void
wait_for_members (const GArray *members,
                  int           cancel_fd,
                  gint64        deadline)
{
  gint64 look_again = MIN (deadline, g_get_monotonic_time () + LOOK_AGAIN_MS * 1000);
  int left_ms;

  for (guint i = 0; i < members->len && (left_ms = get_remaining_ms (look_again)) > 0; i++)
    wait_for_process (g_array_index (members, pid_t, i), cancel_fd, left_ms);
}

/* Returns: whether the tree is empty; otherwise the time is over or it was cancelled */
static gboolean
wait_until_empty (const Tree   *tree,
                  int           signal_number,
                  gint64        deadline,
                  GCancellable *cancellable)
{
  GPollFD cancel = { .fd = -1 };
  gboolean has_cancel_fd = cancellable != NULL && g_cancellable_make_pollfd (cancellable, &cancel);
  gboolean is_done = FALSE;

  for (guint round = 0; !g_cancellable_is_cancelled (cancellable) && get_remaining_ms (deadline) > 0; round++)
    {
      g_autoptr(GArray) members = list_members (tree);

      is_done = members->len == 0;
      if (is_done)
        break;
      if (signal_number != 0)
        signal_members (members, signal_number);
      wait_for_members (members, has_cancel_fd ? cancel.fd : -1, deadline);
      /* A member that is listed and ended at the same time must not make this a busy loop. */
      if (round > 0)
        poll (NULL, 0, 1);
      cluster_process_reap_orphans ();
    }
  if (has_cancel_fd)
    g_cancellable_release_fd (cancellable);
  return is_done;
}

/* Returns: whether nothing is left */
static gboolean
kill_tree (const Tree *tree)
{
  gint64 deadline = g_get_monotonic_time () + KILL_LIMIT_MS * 1000;
  gboolean is_killed = tree->is_in_cgroup && cluster_process_cgroup_kill (tree->resource_id);

  if (!tree->is_in_cgroup)
    g_array_unref (signal_leaders (tree, SIGKILL, FALSE));
  /* Where the kernel cannot kill all in one step, what forks meanwhile is killed in the next round. */
  if (!wait_until_empty (tree, is_killed ? 0 : SIGKILL, deadline, NULL))
    return FALSE;
  cluster_process_reap_orphans ();
  remove_traces (tree);
  return TRUE;
}

/**
 * cluster_process_tree_stop:
 * @resource: a resource
 * @signal_number: the signal that asks the processes to exit, usually `SIGTERM`, or 0 if they were asked in another
 *   way
 * @grace_ms: the grace period in milliseconds
 * @cancellable: (nullable): ends the grace period early
 *
 * Signals all processes of @resource, waits for them to exit, and kills those that remain. Blocks for at most
 * @grace_ms plus 10 seconds.
 *
 * Returns: %FALSE if a process had to be killed
 */
gboolean
cluster_process_tree_stop (ClusterResource *resource,
                           int              signal_number,
                           guint            grace_ms,
                           GCancellable    *cancellable)
{
  const Tree tree = get_tree (resource);
  gint64 deadline = g_get_monotonic_time () + (gint64) grace_ms * 1000;

  if (!was_used (&tree))
    return TRUE;
  signal_tree (&tree, signal_number);
  if (wait_until_empty (&tree, 0, deadline, cancellable))
    {
      cluster_process_reap_orphans ();
      remove_traces (&tree);
      return TRUE;
    }
  cluster_process_tree_kill (resource);
  return FALSE;
}

/**
 * cluster_process_tree_kill:
 * @resource: a resource
 *
 * Kills all processes of @resource and waits up to 10 seconds for them to exit. Processes that still exist then are
 * logged. Returns quickly if none was started.
 */
void
cluster_process_tree_kill (ClusterResource *resource)
{
  const Tree tree = get_tree (resource);

  if (tree.is_in_cgroup && cluster_process_cgroup_remove_empty (tree.resource_id))
    cluster_process_reap_orphans ();
  else if (was_used (&tree) && !kill_tree (&tree))
    cluster_resource_log (resource, G_LOG_LEVEL_CRITICAL,
                          _("processes of '%s' have not exited %u ms after they were killed; they are blocked on an unresponsive device or file server"),
                          resource->name, (guint) KILL_LIMIT_MS);
}

/**
 * cluster_process_tree_is_empty:
 * @resource: a resource
 *
 * Returns: %TRUE if no process of @resource is running
 */
gboolean
cluster_process_tree_is_empty (ClusterResource *resource)
{
  const Tree tree = get_tree (resource);

  return !was_used (&tree) || is_empty (&tree);
}

/* Sends a signal to all processes of @resource, and does not wait. */
void
cluster_process_tree_signal (ClusterResource *resource, int signal_number)
{
  const Tree tree = get_tree (resource);
  g_autoptr(GArray) members = was_used (&tree) ? list_members (&tree) : NULL;

  if (members != NULL)
    signal_members (members, signal_number);
}

/**
 * cluster_process_tree_sweep: (skip)
 * @run_directory: the service's run directory
 * @resource_id: a resource whose monitor is dead
 *
 * Kills what a dead monitor left of a resource. May wait up to 10 seconds. Where monitors have cgroups of units of their own, the unit's end has done it.
 */
void
cluster_process_tree_sweep (const char *run_directory,
                            const char *resource_id)
{
  /* A monitor with fewer rights than this process may have kept records where this process would have used a cgroup. */
  for (guint is_in_cgroup = 0; is_in_cgroup < 2; is_in_cgroup++)
    {
      const Tree tree = { run_directory, resource_id, is_in_cgroup };

      if (was_used (&tree) && !kill_tree (&tree))
        g_warning (_("processes of resource %s have not exited %u ms after they were killed"), resource_id, (guint) KILL_LIMIT_MS);
    }
}

/**
 * cluster_process_tree_delegate: (skip)
 * @uid: the user that the monitor is about to become
 * @gid: its group
 * @error: %CLUSTER_ERROR_FAILED
 *
 * Lets a monitor that drops its rights go on dividing its cgroup. Call it before the rights are dropped.
 *
 * Returns: whether it may
 */
gboolean
cluster_process_tree_delegate (uid_t    uid,
                               gid_t    gid,
                               GError **error)
{
  return cluster_process_cgroup_delegate (uid, gid, error);
}

/**
 * cluster_process_forget: (skip)
 * @resource: a resource that is about to be freed
 *
 * Ends the logging of what its processes print. When this returns no thread uses @resource any more.
 */
void
cluster_process_forget (ClusterResource *resource)
{
  cluster_process_output_forget (resource);
}
