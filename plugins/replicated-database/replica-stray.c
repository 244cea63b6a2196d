/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <signal.h>
#include <string.h>
#include <sys/stat.h>

#include "cluster-error.h"
#include "cluster-proc-stat.h"
#include "cluster-run.h"
#include "replica-file.h"
#include "replica-stray.h"

#define POLL_MS 20
#define ABORT_MS 1000

static char *
read_proc (const char *pid, const char *name)
{
  g_autofree char *path = g_build_filename ("/proc", pid, name, NULL);
  char *text = NULL;

  return g_file_get_contents (path, &text, NULL, NULL) ? text : g_strdup ("");
}

static gboolean
is_server (ReplicaServer *server, const char *pid, const struct stat *directory)
{
  g_autofree char *name = g_strchomp (read_proc (pid, "comm"));
  g_autofree char *path = g_build_filename ("/proc", pid, "cwd", NULL);
  struct stat status;

  return g_regex_match_simple (server->driver->process_name, name, G_REGEX_RAW, 0) && stat (path, &status) == 0
         && status.st_dev == directory->st_dev && status.st_ino == directory->st_ino;
}

static GPtrArray *
list_processes (ReplicaServer *server)
{
  GPtrArray *pids = replica_file_list ("/proc", "^[0-9]+$");
  struct stat directory = { 0 };

  stat (server->directory, &directory);
  for (guint i = pids->len; i-- > 0;)
    if (!is_server (server, pids->pdata[i], &directory))
      g_ptr_array_remove_index (pids, i);
  return pids;
}

/* A server passes the signal on to its own children. */
static void
signal_servers (ReplicaServer *server, int signal_number)
{
  g_autoptr (GPtrArray) pids = list_processes (server);

  for (guint i = 0; i < pids->len; i++)
    {
      pid_t pid = (pid_t) g_ascii_strtoll (pids->pdata[i], NULL, 10);
      ClusterProcStat status;
      g_autofree char *parent = cluster_proc_stat_read (pid, &status) ? g_strdup_printf ("%d", status.parent) : NULL;

      if (parent != NULL && !g_ptr_array_find_with_equal_func (pids, parent, g_str_equal, NULL))
        kill (pid, signal_number);
    }
}

static gboolean
await_exit (ReplicaServer *server, gint64 deadline, GCancellable *cancellable)
{
  while (replica_stray_exists (server, NULL))
    {
      if (g_get_monotonic_time () > deadline || g_cancellable_is_cancelled (cancellable))
        return FALSE;
      g_usleep (POLL_MS * G_TIME_SPAN_MILLISECOND);
    }
  return TRUE;
}

/* systemd would restart a server that is only signaled. */
static void
stop_unit (ReplicaServer *server, guint timeout_ms, GCancellable *cancellable)
{
  const ClusterRun run = { .argv = CLUSTER_ARGV ("systemctl", "stop", "--", server->unit),
                           .resource = server->resource,
                           .output = CLUSTER_RUN_OUTPUT_JOURNAL,
                           .cancellable = cancellable };

  if (server->unit != NULL)
    cluster_run (&run, timeout_ms, NULL, NULL);
}

gboolean
replica_stray_exists (ReplicaServer *server, const char *title)
{
  g_autoptr (GHashTable) titles = replica_stray_list_titles (server, title);

  return g_hash_table_size (titles) > 0;
}

GHashTable *
replica_stray_list_titles (ReplicaServer *server, const char *title)
{
  g_autoptr (GPtrArray) pids = list_processes (server);
  GHashTable *titles = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, g_free);

  for (guint i = 0; i < pids->len; i++)
    {
      g_autofree char *line = read_proc (pids->pdata[i], "cmdline");

      if (title == NULL || strstr (line, title) != NULL)
        g_hash_table_insert (titles, g_strdup (pids->pdata[i]), g_steal_pointer (&line));
    }
  return titles;
}

gboolean
replica_stray_has_other_owner (ReplicaServer *server)
{
  g_autoptr (GPtrArray) pids = list_processes (server);

  for (guint i = 0; i < pids->len; i++)
    {
      g_autofree char *cgroup = read_proc (pids->pdata[i], "cgroup");

      if (strstr (cgroup, "/cluster-resource-") != NULL
          && strstr (cgroup, cluster_resource_get_id (server->resource)) == NULL)
        return TRUE;
    }
  return FALSE;
}

gboolean
replica_stray_stop (ReplicaServer *server, guint grace_ms, GCancellable *cancellable, GError **error)
{
  const ReplicaDriver *driver = server->driver;
  gint64 deadline = g_get_monotonic_time () + grace_ms * G_TIME_SPAN_MILLISECOND;

  if (replica_stray_exists (server, NULL))
    {
      cluster_resource_log (server->resource, G_LOG_LEVEL_MESSAGE,
                            _ ("Stopping a server in %s that the cluster did not start"), server->directory);
      if (driver->save_stray != NULL && !driver->save_stray (server, error))
        return FALSE;
    }
  stop_unit (server, grace_ms, cancellable);
  signal_servers (server, driver->stop_signal);
  if (!await_exit (server, deadline, cancellable) && !g_cancellable_is_cancelled (cancellable)
      && driver->abort_signal != 0)
    signal_servers (server, driver->abort_signal);
  if (await_exit (server, g_get_monotonic_time () + ABORT_MS * G_TIME_SPAN_MILLISECOND, cancellable))
    return TRUE;
  g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED,
               _ ("A server that the cluster did not start is still running in %s. Stop it"), server->directory);
  return FALSE;
}
