/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config.h"

#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

#include "cluster-process-children.h"
#include "cluster-process-private.h"

/* A monitor is a subreaper: the orphans of a resource become its children, and somebody must reap them without taking from anybody the end of a
 * program that he started himself. So every child that is waited for is known here. */
static GMutex lock;
static GHashTable *children; /* pid -> ClusterProcessChild */

/* Held for reading from before a child exists until it is known; for writing while orphans are reaped. */
static GRWLock launching;

/**
 * cluster_process_children_begin: (skip)
 *
 * Must come before a child is made; cluster_process_children_end() follows. Waits while orphans are being reaped.
 */
void
cluster_process_children_begin (void)
{
  g_rw_lock_reader_lock (&launching);
}

/**
 * cluster_process_children_end: (skip)
 * @child: (nullable): the child that was made, with its pid; %NULL when none was
 *
 * Makes @child known until cluster_process_children_drop().
 */
void
cluster_process_children_end (ClusterProcessChild *child)
{
  if (child != NULL)
    {
      g_mutex_lock (&lock);
      if (children == NULL)
        children = g_hash_table_new (NULL, NULL);
      g_hash_table_insert (children, GINT_TO_POINTER (child->pid), child);
      g_mutex_unlock (&lock);
    }
  g_rw_lock_reader_unlock (&launching);
}

static void
take_end (ClusterProcessChild *child,
          const siginfo_t     *info)
{
  child->has_ended = TRUE;
  g_hash_table_remove (children, GINT_TO_POINTER (child->pid));
  if (info == NULL)
    child->wait_status = -1;
  else if (info->si_code == CLD_EXITED)
    child->wait_status = W_EXITCODE (info->si_status, 0);
  else
    child->wait_status = info->si_status | (info->si_code == CLD_DUMPED ? WCOREFLAG : 0);
}

/**
 * cluster_process_children_collect: (skip)
 * @child: a known child
 *
 * Reaps it if it has ended. Does not wait.
 *
 * Returns: whether it has ended
 */
gboolean
cluster_process_children_collect (ClusterProcessChild *child)
{
  siginfo_t info = { 0 };
  gboolean has_ended;

  g_mutex_lock (&lock);
  if (!child->has_ended)
    {
      if (waitid (P_PID, child->pid, &info, WEXITED | WNOHANG) != 0)
        take_end (child, NULL);
      else if (info.si_pid == child->pid)
        take_end (child, &info);
    }
  has_ended = child->has_ended;
  g_mutex_unlock (&lock);
  return has_ended;
}

/**
 * cluster_process_children_drop: (skip)
 * @child: a known child
 *
 * Nobody wants to know its end any more: from now on it is reaped with the orphans.
 */
void
cluster_process_children_drop (ClusterProcessChild *child)
{
  g_mutex_lock (&lock);
  if (children != NULL && g_hash_table_lookup (children, GINT_TO_POINTER (child->pid)) == child)
    g_hash_table_remove (children, GINT_TO_POINTER (child->pid));
  g_mutex_unlock (&lock);
}

/**
 * cluster_process_children_has: (skip)
 * @pid: any process
 *
 * Returns: whether it is a known child that has not been reaped, so that no other process can have its ID
 */
gboolean
cluster_process_children_has (pid_t pid)
{
  G_GNUC_UNUSED g_autoptr(GMutexLocker) locker = g_mutex_locker_new (&lock);

  return children != NULL && g_hash_table_contains (children, GINT_TO_POINTER (pid));
}

/* clusterd has none, although it kills what a dead monitor left behind. GLib waits for its children. */
static gboolean
can_have_orphans (void)
{
  int is_subreaper = 0;

  return children != NULL || (prctl (PR_GET_CHILD_SUBREAPER, &is_subreaper, 0, 0, 0) == 0 && is_subreaper);
}

/* Returns: whether a child was reaped */
static gboolean
reap_one (void)
{
  siginfo_t info = { 0 };
  ClusterProcessChild *child;

  if (waitid (P_ALL, 0, &info, WEXITED | WNOHANG | WNOWAIT) != 0 || info.si_pid == 0)
    return FALSE;
  child = children != NULL ? g_hash_table_lookup (children, GINT_TO_POINTER (info.si_pid)) : NULL;
  /* What is in this process's own session was started by other means, and whoever did that waits for it. */
  if (child == NULL && getsid (info.si_pid) == getsid (0))
    return FALSE;
  if (waitid (P_PID, info.si_pid, &info, WEXITED | WNOHANG) != 0)
    return FALSE;
  if (child != NULL)
    take_end (child, &info);
  return TRUE;
}

/**
 * cluster_process_reap_orphans: (skip)
 *
 * Reaps children of this process that nobody waits for: orphans of resources, in a process that is a subreaper. The end of a child known to a
 * #ClusterProcess is kept for it. Children in this process's own session are left to who started them. Never waits.
 *
 * Returns: how many were reaped
 */
guint
cluster_process_reap_orphans (void)
{
  guint n_reaped = 0;

  g_rw_lock_writer_lock (&launching);
  g_mutex_lock (&lock);
  while (can_have_orphans () && reap_one ())
    n_reaped++;
  g_mutex_unlock (&lock);
  g_rw_lock_writer_unlock (&launching);
  return n_reaped;
}
