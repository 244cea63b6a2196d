/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config.h"

#include <errno.h>
#include <fcntl.h>
#include <glib/gi18n-lib.h>
#include <glib/gstdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "cluster-error.h"
#include "cluster-proc-stat.h"
#include "cluster-process-scan.h"
#include "cluster-process-session.h"

/* RUN_DIR/resources/ID/PID holds "START-TIME BOOT-ID": one file for each program started there, so that no file is ever rewritten. */

static char *
build_directory (const char *run_directory,
                 const char *resource_id)
{
  return g_build_filename (run_directory, "resources", resource_id, NULL);
}

static char *
build_record (const char *run_directory,
              const char *resource_id,
              pid_t       pid)
{
  char name[32];

  g_snprintf (name, sizeof name, "%d", (int) pid);
  return g_build_filename (run_directory, "resources", resource_id, name, NULL);
}

static gpointer
read_boot_id (gpointer data)
{
  char *text = NULL;

  if (!g_file_get_contents ("/proc/sys/kernel/random/boot_id", &text, NULL, NULL))
    return g_strdup ("-");
  return g_strstrip (text);
}

static const char *
get_boot_id (void)
{
  static GOnce once = G_ONCE_INIT;

  return g_once (&once, read_boot_id, NULL);
}

/**
 * cluster_process_session_prepare: (skip)
 * @run_directory: the service's run directory
 * @resource_id: a resource
 * @error: %CLUSTER_ERROR_FAILED
 *
 * Makes the folder for records: nothing is started that could not be found again.
 *
 * Returns: whether it is there
 */
gboolean
cluster_process_session_prepare (const char  *run_directory,
                                 const char  *resource_id,
                                 GError     **error)
{
  g_autofree char *directory = build_directory (run_directory, resource_id);

  if (g_mkdir_with_parents (directory, 0755) == 0)
    return TRUE;
  g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED,
               _("cannot create the process tracking directory %s: %s; nothing was started"),
               directory, g_strerror (errno));
  return FALSE;
}

/**
 * cluster_process_session_record: (skip)
 * @run_directory: the service's run directory
 * @resource_id: a resource
 * @pid: leader of a session; or, when there is no such process any more, a session whose leader ended before its members
 * @error: %CLUSTER_ERROR_FAILED
 *
 * Returns: whether the process is recorded
 */
gboolean
cluster_process_session_record (const char  *run_directory,
                                const char  *resource_id,
                                pid_t        pid,
                                GError     **error)
{
  g_autofree char *path = build_record (run_directory, resource_id, pid);
  ClusterProcStat identity = { 0 };
  char text[128];
  int size;
  int fd;

  /* A start time of 0 fits no process: the record then holds as long as the number is not given anew. */
  cluster_proc_stat_read (pid, &identity);
  size = g_snprintf (text, sizeof text, "%" G_GUINT64_FORMAT " %s\n", identity.start_time, get_boot_id ());
  fd = open (path, O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC | O_NOFOLLOW, 0644);
  if (fd >= 0 && write (fd, text, size) == size)
    {
      close (fd);
      return TRUE;
    }
  g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED, _("cannot record process %d in %s: %s; the process was killed"), (int) pid, path,
               g_strerror (errno));
  if (fd >= 0)
    close (fd);
  return FALSE;
}

/**
 * cluster_process_session_forget: (skip)
 * @run_directory: the service's run directory
 * @resource_id: a resource
 * @pid: a recorded process with nothing left in its process group
 *
 * Takes back cluster_process_session_record().
 */
void
cluster_process_session_forget (const char *run_directory,
                                const char *resource_id,
                                pid_t       pid)
{
  g_autofree char *path = build_record (run_directory, resource_id, pid);

  unlink (path);
}

/**
 * cluster_process_session_exists: (skip)
 * @run_directory: the service's run directory
 * @resource_id: a resource
 *
 * Returns: whether anything was started for the resource since it was last seen empty
 */
gboolean
cluster_process_session_exists (const char *run_directory,
                                const char *resource_id)
{
  g_autofree char *directory = build_directory (run_directory, resource_id);

  return access (directory, F_OK) == 0;
}

/* Whether the number in the record still means the session of that time: its leader is the same process, or dead (the number is not given
 * anew as long as the session has a member) */
static gboolean
is_record_valid (const char *path,
                 pid_t       pid)
{
  g_autofree char *text = NULL;
  ClusterProcStat identity;
  const char *boot_id;

  if (!g_file_get_contents (path, &text, NULL, NULL))
    return FALSE;
  g_strchomp (text);
  boot_id = strchr (text, ' ');
  if (boot_id == NULL || !g_str_equal (boot_id + 1, get_boot_id ()))
    return FALSE;
  return !cluster_proc_stat_read (pid, &identity) || identity.start_time == g_ascii_strtoull (text, NULL, 10);
}

/* Returns: (transfer full): sessions as keys */
static GHashTable *
read_records (const char *directory)
{
  GHashTable *sessions = g_hash_table_new (NULL, NULL);
  g_autoptr(GDir) folder = g_dir_open (directory, 0, NULL);
  const char *name;

  while (folder != NULL && (name = g_dir_read_name (folder)) != NULL)
    {
      g_autofree char *path = g_build_filename (directory, name, NULL);
      int pid = atoi (name);

      if (pid > 1 && is_record_valid (path, pid))
        g_hash_table_add (sessions, GINT_TO_POINTER (pid));
    }
  return sessions;
}

static gboolean
is_member (const ClusterProcessSeen *seen,
           GHashTable               *sessions,
           const char               *resource_id)
{
  ClusterProcStat identity;

  if (!g_hash_table_contains (sessions, GINT_TO_POINTER (seen->session)) && !g_hash_table_contains (sessions, GINT_TO_POINTER (seen->pid))
      && !g_str_equal (seen->resource_id, resource_id))
    return FALSE;
  return cluster_proc_stat_read (seen->pid, &identity) && identity.state != 'Z' && identity.state != 'X';
}

/**
 * cluster_process_session_list: (skip)
 * @run_directory: the service's run directory
 * @resource_id: a resource
 *
 * Looks at every process of the machine: those in a recorded session, and those with the resource's marker in their environment.
 *
 * Returns: (transfer full): the processes of the resource, zombies and the caller not
 */
GArray *
cluster_process_session_list (const char *run_directory,
                              const char *resource_id)
{
  GArray *pids = g_array_new (FALSE, FALSE, sizeof (pid_t));
  g_autofree char *directory = build_directory (run_directory, resource_id);
  g_autoptr(GHashTable) sessions = read_records (directory);
  g_autoptr(GArray) seen = cluster_process_scan ();

  for (guint i = 0; i < seen->len; i++)
    {
      const ClusterProcessSeen *process = &g_array_index (seen, ClusterProcessSeen, i);

      if (is_member (process, sessions, resource_id))
        g_array_append_val (pids, process->pid);
    }
  return pids;
}

/**
 * cluster_process_session_list_leaders: (skip)
 * @run_directory: the service's run directory
 * @resource_id: a resource
 *
 * Reads the records alone, which is quick.
 *
 * Returns: (transfer full): the recorded processes that may still run; each is also the number of a session and of a process group
 */
GArray *
cluster_process_session_list_leaders (const char *run_directory,
                                      const char *resource_id)
{
  GArray *pids = g_array_new (FALSE, FALSE, sizeof (pid_t));
  g_autofree char *directory = build_directory (run_directory, resource_id);
  g_autoptr(GHashTable) sessions = read_records (directory);
  GHashTableIter iter;
  gpointer key;

  g_hash_table_iter_init (&iter, sessions);
  while (g_hash_table_iter_next (&iter, &key, NULL))
    {
      pid_t pid = GPOINTER_TO_INT (key);

      g_array_append_val (pids, pid);
    }
  return pids;
}

/**
 * cluster_process_session_remove: (skip)
 * @run_directory: the service's run directory
 * @resource_id: a resource with no process left
 *
 * Removes its records.
 */
void
cluster_process_session_remove (const char *run_directory,
                                const char *resource_id)
{
  g_autofree char *directory = build_directory (run_directory, resource_id);
  g_autoptr(GDir) folder = g_dir_open (directory, 0, NULL);
  const char *name;

  while (folder != NULL && (name = g_dir_read_name (folder)) != NULL)
    {
      g_autofree char *path = g_build_filename (directory, name, NULL);

      unlink (path);
    }
  rmdir (directory);
}
