/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config.h"

#include <errno.h>
#include <glib/gi18n-lib.h>
#include <poll.h>
#include <signal.h>
#include <sys/pidfd.h>
#include <unistd.h>

#include "cluster-error.h"
#include "cluster-proc-stat.h"
#include "cluster-process-cgroup.h"
#include "cluster-process-identity.h"
#include "cluster-process-object.h"
#include "cluster-process-session.h"
#include "cluster-resource-private.h"

/* While a program is waited for, what it orphaned is reaped this often: agents and scripts wait until a process that they ended is gone, and a zombie
 * is not. */
#define REAP_INTERVAL_MS 50
/* Most agents and checks end before this. So long only their end is waited for: what they print fits into the pipe, and each closing of it would wake
 * this thread once more. One that prints more than a pipe holds is held up once, for that long. */
#define QUICK_MS 20

/**
 * cluster_process_new: (skip)
 * @resource: whose process
 *
 * Returns: (transfer full): a handle of no process yet
 */
ClusterProcess *
cluster_process_new (ClusterResource *resource)
{
  ClusterProcess *process = g_new0 (ClusterProcess, 1);

  process->resource = resource;
  process->pidfd = -1;
  return process;
}

/* Without cgroups a daemon that overwrote its environment is still known as a child of this process, the subreaper. */
static gboolean
is_in_tree (ClusterResource              *resource,
            pid_t                         pid,
            const ClusterProcStat        *identity)
{
  char marker[40];
  g_autoptr(GArray) pids = NULL;

  if (cluster_process_cgroup_get_kind () == CLUSTER_PROCESS_CGROUP_NONE)
    return identity->parent == getpid ()
           || (cluster_process_read_variable (pid, "CLUSTER_RESOURCE_ID", marker, sizeof marker) && g_str_equal (marker, resource->id));
  pids = cluster_process_cgroup_list (resource->id);
  for (guint i = 0; i < pids->len; i++)
    if (g_array_index (pids, pid_t, i) == pid)
      return TRUE;
  return FALSE;
}

static gboolean
record_adopted (ClusterResource               *resource,
                pid_t                          pid,
                const ClusterProcStat         *identity,
                GError                       **error)
{
  if (cluster_process_cgroup_get_kind () != CLUSTER_PROCESS_CGROUP_NONE)
    return TRUE;
  if (!cluster_process_session_prepare (resource->run_directory, resource->id, error)
      || !cluster_process_session_record (resource->run_directory, resource->id, pid, error))
    return FALSE;
  /* The session that its parent made before it ended, with the workers that this daemon will start */
  return identity->session == pid || identity->session == getsid (0)
         || cluster_process_session_record (resource->run_directory, resource->id, identity->session, error);
}

/**
 * cluster_process_adopt:
 * @resource: the resource that owns the process
 * @pid: the ID of a process that a program of @resource left running, for example from a PID file
 * @error: %CLUSTER_ERROR_NOT_FOUND if the process does not exist or was not started by @resource
 *
 * Adopts a daemon that has detached from the program that was spawned.
 *
 * Returns: (transfer full): the process; its exit status will not be available
 */
ClusterProcess *
cluster_process_adopt (ClusterResource  *resource,
                       int               pid,
                       GError          **error)
{
  g_autoptr(ClusterProcess) process = cluster_process_new (resource);
  ClusterProcStat identity;

  process->is_adopted = TRUE;
  process->child.pid = pid;
  process->pidfd = pid > 1 ? pidfd_open (pid, 0) : -1;
  if (process->pidfd < 0 || !cluster_proc_stat_read (pid, &identity) || !is_in_tree (resource, pid, &identity))
    {
      g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_NOT_FOUND, _("process %d was not started by resource '%s'; check its PID file"), pid,
                   resource->name);
      return NULL;
    }
  if (!record_adopted (resource, pid, &identity, error))
    return NULL;
  return g_steal_pointer (&process);
}

/**
 * cluster_process_get_pid:
 * @process: a process
 *
 * Returns: the process ID
 */
int
cluster_process_get_pid (ClusterProcess *process)
{
  return process->child.pid;
}

/**
 * cluster_process_get_pidfd:
 * @process: a process
 *
 * Returns: a file descriptor for an event source, which becomes readable when the process exits; valid as long as
 *   @process
 */
int
cluster_process_get_pidfd (ClusterProcess *process)
{
  return process->pidfd;
}

/**
 * cluster_process_is_running:
 * @process: a process
 *
 * Returns: %TRUE if the process has not exited; never blocks
 */
gboolean
cluster_process_is_running (ClusterProcess *process)
{
  struct pollfd fd = { .fd = process->pidfd, .events = POLLIN };

  if (!process->is_adopted)
    return !process->child.has_ended && !cluster_process_children_collect (&process->child);
  return process->pidfd >= 0 && poll (&fd, 1, 0) == 0;
}

static void
read_captured (ClusterProcess *process)
{
  for (guint i = 0; i < G_N_ELEMENTS (process->captured); i++)
    if (process->captured[i] != NULL && cluster_process_output_get_fd (process->captured[i]) >= 0)
      cluster_process_output_read_captured (process->captured[i]);
}

/* Returns: milliseconds to @deadline, for poll(2) */
static int
get_remaining_ms (gint64 deadline)
{
  gint64 left;

  if (deadline < 0)
    return -1;
  left = (deadline - g_get_monotonic_time () + 999) / 1000;
  return (int) CLAMP (left, 0, G_MAXINT);
}

/* Waits for the end of the process, output, or @cancel_fd. */
static void
wait_for_event (ClusterProcess *process,
                int             cancel_fd,
                int             timeout_ms)
{
  struct pollfd fds[4] = { { .fd = process->pidfd, .events = POLLIN }, { .fd = cancel_fd, .events = POLLIN } };

  for (guint i = 0; i < G_N_ELEMENTS (process->captured); i++)
    {
      fds[2 + i].fd = process->captured[i] != NULL ? cluster_process_output_get_fd (process->captured[i]) : -1;
      fds[2 + i].events = POLLIN;
    }
  poll (fds, G_N_ELEMENTS (fds), timeout_ms);
  read_captured (process);
}

/* Returns: whether the process has ended within a moment */
static gboolean
wait_briefly (ClusterProcess *process,
              gint64          deadline)
{
  struct pollfd fd = { .fd = process->pidfd, .events = POLLIN };
  int left_ms = get_remaining_ms (deadline);

  if (process->child.has_ended)
    return TRUE;
  /* Without a pidfd there is nothing to wait for but the time. */
  if (process->pidfd >= 0)
    poll (&fd, 1, left_ms < 0 ? QUICK_MS : MIN (left_ms, QUICK_MS));
  return !cluster_process_is_running (process);
}

/* Returns: whether the process has ended; otherwise the time is over or it was cancelled */
static gboolean
wait_for_end (ClusterProcess *process,
              gint64          deadline,
              GCancellable   *cancellable)
{
  GPollFD cancel = { .fd = -1 };
  gboolean has_cancel_fd;
  gboolean is_running;

  if (!g_cancellable_is_cancelled (cancellable) && wait_briefly (process, deadline))
    return TRUE;
  has_cancel_fd = cancellable != NULL && g_cancellable_make_pollfd (cancellable, &cancel);
  while ((is_running = cluster_process_is_running (process)) && !g_cancellable_is_cancelled (cancellable))
    {
      int left_ms = get_remaining_ms (deadline);

      if (left_ms == 0)
        break;
      wait_for_event (process, has_cancel_fd ? cancel.fd : -1, left_ms < 0 ? REAP_INTERVAL_MS : MIN (left_ms, REAP_INTERVAL_MS));
      if (process->resource != NULL)
        cluster_process_reap_orphans ();
    }
  if (has_cancel_fd)
    g_cancellable_release_fd (cancellable);
  return !is_running;
}

/**
 * cluster_process_wait:
 * @process: a process
 * @timeout_ms: the timeout in milliseconds, or %G_MAXUINT for none
 * @cancellable: (nullable): cancels the wait
 * @error: %CLUSTER_ERROR_TIMED_OUT; %G_IO_ERROR_CANCELLED
 *
 * Waits for the process to exit, but not for its descendants. After a timeout or cancellation, the process keeps
 * running.
 *
 * Returns: %TRUE if the process has exited
 */
gboolean
cluster_process_wait (ClusterProcess  *process,
                      guint            timeout_ms,
                      GCancellable    *cancellable,
                      GError         **error)
{
  gint64 deadline = timeout_ms == G_MAXUINT ? -1 : g_get_monotonic_time () + (gint64) timeout_ms * 1000;
  gboolean has_ended = wait_for_end (process, deadline, cancellable);

  read_captured (process);
  if (has_ended)
    return TRUE;
  if (!g_cancellable_set_error_if_cancelled (cancellable, error))
    g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_TIMED_OUT, _("process %d did not exit within %u ms"), (int) process->child.pid, timeout_ms);
  return FALSE;
}

/**
 * cluster_process_get_wait_status:
 * @process: a process that has exited
 *
 * Returns: the wait status as from waitpid(2), or -1 if the process is still running or was adopted
 */
int
cluster_process_get_wait_status (ClusterProcess *process)
{
  return process->child.has_ended ? process->child.wait_status : -1;
}

/**
 * cluster_process_dup_output:
 * @process: a process that was spawned with @capture
 * @fd: 1 for standard output, 2 for standard error
 *
 * Returns: (transfer full): the last 64 KiB that cluster_process_wait() has read, as valid UTF-8, beginning with
 *   “…” if there was more; empty without @capture
 */
char *
cluster_process_dup_output (ClusterProcess *process,
                            int             fd)
{
  g_return_val_if_fail (fd == 1 || fd == 2, NULL);
  if (process->captured[fd - 1] == NULL)
    return g_strdup ("");
  return cluster_process_output_dup_text (process->captured[fd - 1]);
}

/**
 * cluster_process_signal:
 * @process: a process
 * @signal_number: a signal
 *
 * Sends a signal to this process only. Does nothing if it has exited.
 */
void
cluster_process_signal (ClusterProcess *process,
                        int             signal_number)
{
  if (process->pidfd >= 0)
    pidfd_send_signal (process->pidfd, signal_number, NULL, 0);
}

/**
 * cluster_process_signal_group:
 * @process: a process
 * @signal_number: a signal
 *
 * Sends a signal to the process and its process group, such as the commands of a script. Does nothing if the
 * process has exited. For an adopted process, only the process itself is signaled.
 */
void
cluster_process_signal_group (ClusterProcess *process,
                              int             signal_number)
{
  if (process->is_adopted)
    cluster_process_signal (process, signal_number);
  else if (cluster_process_is_running (process))
    kill (-process->child.pid, signal_number);
}

/**
 * cluster_process_free:
 * @process: (transfer full): a process
 *
 * Frees the handle. A running program continues in the resource's process tree, and its output goes to the journal.
 */
void
cluster_process_free (ClusterProcess *process)
{
  gboolean was_started = process->child.pid > 0 && !process->is_adopted;

  if (was_started && !cluster_process_is_running (process) && process->resource != NULL
      && cluster_process_cgroup_get_kind () == CLUSTER_PROCESS_CGROUP_NONE && kill (-process->child.pid, 0) != 0 && errno == ESRCH)
    cluster_process_session_forget (process->resource->run_directory, process->resource->id, process->child.pid);
  if (was_started)
    cluster_process_children_drop (&process->child);
  for (guint i = 0; i < G_N_ELEMENTS (process->captured); i++)
    if (process->captured[i] != NULL && was_started)
      cluster_process_output_send_to_log (process->captured[i]);
    else if (process->captured[i] != NULL)
      cluster_process_output_free (process->captured[i]);
  if (process->pidfd >= 0)
    close (process->pidfd);
  g_free (process);
}
