/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <string.h>
#include <unistd.h>

#include "cluster-proc-stat.h"
#include "cs-process-work.h"

/* Tells a server that is at work, as in a crash recovery, from one that waits for nothing. */

/* Below these rates, the work may be only the answers to the health check. */
#define BUSY_PERCENT 10
#define BUSY_BYTES_PER_SECOND (256 * 1024)
#define PROCESSES_MAX 128
#define THREADS_MAX 512

static char *
read_proc (int pid, const char *name)
{
  g_autofree char *path = g_strdup_printf ("/proc/%d/%s", pid, name);
  char *text = NULL;

  return g_file_get_contents (path, &text, NULL, NULL) ? text : g_strdup ("");
}

static guint64
find_number (const char *text, const char *label)
{
  const char *at = strstr (text, label);

  return at != NULL ? g_ascii_strtoull (at + strlen (label), NULL, 10) : 0;
}

static void
add_process (CsProcessWork *sum, int pid)
{
  g_autofree char *io = read_proc (pid, "io");
  ClusterProcStat status;

  if (cluster_proc_stat_read (pid, &status))
    sum->ticks += status.own_time + status.children_time;
  sum->bytes += find_number (io, "\nread_bytes:") + find_number (io, "\nwrite_bytes:");
}

/* Only root can read the stack. Other users see its last function. */
static CsProcessWait
find_wait (int thread)
{
  g_autofree char *stack = read_proc (thread, "stack");
  g_autofree char *last = read_proc (thread, "wchan"), *calls = g_strconcat (stack, " ", last, NULL);
  static const char *const clients[] = { " nfs_",  " nfs4_",     " rpc_wait",           " cifs_",
                                         " ceph_", " fuse_read", " request_wait_answer" };
  ClusterProcStat status = { 0 };

  cluster_proc_stat_read (thread, &status);
  if (g_ascii_toupper (status.state) == 'T' || strstr (calls, "refrigerator") != NULL
      || strstr (calls, "do_freezer_trap") != NULL)
    return CS_WAIT_SUSPENDED;
  for (guint i = 0; i < G_N_ELEMENTS (clients); i++)
    if (strstr (calls, clients[i]) != NULL)
      return CS_WAIT_FILE_SERVER;
  if (status.state == 'D')
    return CS_WAIT_DEVICE;
  return status.state == 'R' ? CS_WAIT_PROCESSOR : CS_WAIT_EVENT;
}

/* Returns: (element-type int): @pid and its first descendants. It is empty if @pid is 0. */
GArray *
cs_process_list_tree (int pid)
{
  GArray *pids = g_array_new (FALSE, FALSE, sizeof (int));

  if (pid > 0)
    g_array_append_val (pids, pid);
  for (guint i = 0; i < pids->len; i++)
    {
      int parent = g_array_index (pids, int, i), child;
      g_autofree char *name = g_strdup_printf ("task/%d/children", parent), *children = read_proc (parent, name);
      char *at = children;

      while (pids->len < PROCESSES_MAX && (child = (int) g_ascii_strtoll (at, &at, 10)) > 0)
        g_array_append_val (pids, child);
    }
  return pids;
}

CsProcessWait
cs_process_find_wait (const GArray *pids)
{
  CsProcessWait found = CS_WAIT_EVENT;

  for (guint i = 0, n_threads = 0; i < pids->len; i++)
    {
      g_autofree char *path = g_strdup_printf ("/proc/%d/task", g_array_index (pids, int, i));
      g_autoptr (GDir) threads = g_dir_open (path, 0, NULL);
      const char *name;

      while (threads != NULL && (name = g_dir_read_name (threads)) != NULL && n_threads++ < THREADS_MAX)
        {
          CsProcessWait wait = find_wait ((int) g_ascii_strtoll (name, NULL, 10));

          found = MAX (found, wait);
        }
    }
  return found;
}

/* Returns what the process tree of @pid has done since the last call. The first call returns %CS_LOAD_IDLE. */
CsLoad
cs_process_work_measure (CsProcessWork *self, int pid, gint64 now)
{
  g_autoptr (GArray) pids = cs_process_list_tree (pid);
  CsProcessWork before = *self;
  double seconds = (double) (now - before.time) / G_USEC_PER_SEC;

  *self = (CsProcessWork){ .time = now };
  for (guint i = 0; i < pids->len; i++)
    add_process (self, g_array_index (pids, int, i));
  if (before.time == 0)
    return CS_LOAD_IDLE;
  if ((double) self->bytes > (double) before.bytes + seconds * BUSY_BYTES_PER_SECOND)
    return CS_LOAD_DISK;
  return (double) self->ticks > (double) before.ticks + seconds * (double) sysconf (_SC_CLK_TCK) * BUSY_PERCENT / 100
           ? CS_LOAD_CPU
           : CS_LOAD_IDLE;
}
