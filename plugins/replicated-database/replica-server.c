/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <errno.h>
#include <glib/gi18n-lib.h>
#include <poll.h>
#include <pwd.h>
#include <signal.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "cluster-error.h"
#include "replica-file.h"
#include "replica-server.h"

#define MARKER_FILE "cluster-server.marker"
#define RUN_DIRECTORY "/run/cluster-replicated"

static gboolean
find_user (ReplicaServer *server, GError **error)
{
  struct passwd entry, *found = NULL;
  char buffer[4096];

  if (getpwnam_r (server->user, &entry, buffer, sizeof buffer, &found) != 0 || found == NULL)
    {
      g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_NOT_FOUND,
                   _("User “%s” does not exist. Install the database server on this node"), server->user);
      return FALSE;
    }
  server->uid = entry.pw_uid;
  server->gid = entry.pw_gid;
  return TRUE;
}

static gboolean
make_run_directory (ReplicaServer *server, GError **error)
{
  server->run_directory = g_build_filename (RUN_DIRECTORY, cluster_resource_get_id (server->resource), NULL);
  if (g_mkdir_with_parents (server->run_directory, 0755) == 0 && chmod (RUN_DIRECTORY, 0755) == 0
      && chown (server->run_directory, server->uid, server->gid) == 0)
    return TRUE;
  g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED,
               _("Cannot create %s: %s"), server->run_directory, g_strerror (errno));
  return FALSE;
}

static gboolean
read_marker (ReplicaServer *server, GError **error)
{
  g_autoptr (GError) problem = NULL;
  g_autofree char *text = replica_file_read (server->directory, MARKER_FILE, server->uid, &problem);
  g_auto (GStrv) words = g_strsplit (text != NULL ? g_strstrip (text) : "", " ", -1);

  if (text == NULL && !g_error_matches (problem, G_FILE_ERROR, G_FILE_ERROR_NOENT))
    {
      g_propagate_error (error, g_steal_pointer (&problem));
      return FALSE;
    }
  if (g_strv_length (words) >= 2 && g_uuid_string_is_valid (words[0])
      && g_ascii_string_to_unsigned (words[1], 10, 0, G_MAXINT64, &server->marker.generation, NULL))
    g_strlcpy (server->marker.database, words[0], sizeof server->marker.database);
  return TRUE;
}

/* A program that is interrupted must not go on writing. */
static gboolean
await_exit (ReplicaServer *server, ClusterProcess *process, GError **error)
{
  if (cluster_process_wait (process, G_MAXUINT, server->ending, error))
    return TRUE;
  cluster_process_signal_group (process, SIGKILL);
  cluster_process_wait (process, REPLICA_LOCAL_TIMEOUT_MS, NULL, NULL);
  return FALSE;
}

ReplicaServer *
replica_server_new (const ReplicaDriver *driver, ClusterResource *resource)
{
  ReplicaServer *server = g_malloc0 (driver->size);

  server->driver = driver;
  server->resource = resource;
  server->user = driver->user;
  server->ending = g_cancellable_new ();
  server->hurry = g_cancellable_new ();
  return server;
}

void
replica_server_free (ReplicaServer *server)
{
  server->driver->clear (server);
  if (server->process != NULL)
    cluster_process_wait (server->process, 0, NULL, NULL);
  g_clear_pointer (&server->process, cluster_process_free);
  g_object_unref (server->ending);
  g_object_unref (server->hurry);
  g_free (server->directory);
  g_free (server->run_directory);
  g_free (server);
}

gboolean
replica_server_prepare (ReplicaServer *server, GError **error)
{
  return find_user (server, error) && make_run_directory (server, error) && server->driver->prepare (server, error)
         && read_marker (server, error);
}

char *
replica_server_dup_id (ReplicaServer *server)
{
  g_autofree char *id = cluster_resource_dup_string (server->resource, "ReplicationId");
  g_autofree char *hash = g_compute_checksum_for_string (
    G_CHECKSUM_SHA256, id != NULL && *id != '\0' ? id : cluster_resource_get_name (server->resource), -1);

  return g_strndup (hash, 16);
}

char *
replica_server_dup_address (ReplicaServer *server, const char *node, GError **error)
{
  g_autofree char *address = cluster_resource_dup_node_address (server->resource, node);

  if (address != NULL && g_hostname_is_ip_address (address))
    return g_steal_pointer (&address);
  g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_NOT_FOUND, _("The IP address of node “%s” is unknown"), node);
  return NULL;
}

gboolean
replica_server_has_mode (ReplicaServer *server, const char *mode)
{
  g_autofree char *value = cluster_resource_dup_string (server->resource, "Replication");

  return g_strcmp0 (value, mode) == 0;
}

gint64
replica_server_get_deadline (ReplicaServer *server, gint64 since)
{
  return since + cluster_resource_get_integer (server->resource, "ReplicaTimeoutMs") * G_TIME_SPAN_MILLISECOND;
}

gboolean
replica_server_pause (ReplicaServer *server, guint ms, GError **error)
{
  struct pollfd ending = { .fd = g_cancellable_get_fd (server->ending), .events = POLLIN };

  poll (&ending, 1, (int) ms);
  g_cancellable_release_fd (server->ending);
  return !g_cancellable_set_error_if_cancelled (server->ending, error) && replica_server_check_running (server, error);
}

void
replica_server_report (ReplicaServer *server, const char *progress)
{
  cluster_resource_report (server->resource, ++server->checkpoint, "%s", progress);
}

char *
replica_server_run (ReplicaServer *server, const char *user, const char *const *argv, const char *input, GError **error)
{
  ClusterProcessOptions options = { .argv = argv, .user = user, .input = input, .capture = TRUE };
  g_autoptr (ClusterProcess) process = NULL;
  g_autofree char *errors = NULL;

  if (g_cancellable_set_error_if_cancelled (server->ending, error))
    return NULL;
  process = cluster_process_spawn (server->resource, &options, error);
  if (process == NULL || !await_exit (server, process, error))
    return NULL;
  if (cluster_process_get_wait_status (process) == 0)
    return cluster_process_dup_output (process, 1);
  errors = cluster_process_dup_output (process, 2);
  g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED,
               _("%s failed: %s"), argv[0], g_strdelimit (g_strstrip (errors), "\n", ' '));
  return NULL;
}

gboolean
replica_server_call (ReplicaServer *server, const char *user, const char *const *argv, GError **error)
{
  g_autofree char *output = replica_server_run (server, user, argv, NULL, error);

  return output != NULL;
}

gboolean
replica_server_spawn (ReplicaServer *server, const char *const *argv, GError **error)
{
  ClusterProcessOptions options = { .argv = argv, .user = server->user };

  if (g_cancellable_set_error_if_cancelled (server->ending, error))
    return FALSE;
  server->process = cluster_process_spawn (server->resource, &options, error);
  return server->process != NULL;
}

gboolean
replica_server_end (ReplicaServer *server, int signal_number, GError **error)
{
  if (server->process == NULL)
    return TRUE;
  cluster_process_signal (server->process, signal_number);
  if (!cluster_process_wait (server->process, cluster_resource_get_pending_timeout_ms (server->resource),
                             server->ending, error))
    return FALSE;
  g_clear_pointer (&server->process, cluster_process_free);
  return TRUE;
}

gboolean
replica_server_check_running (ReplicaServer *server, GError **error)
{
  if (server->process == NULL || cluster_process_is_running (server->process))
    return TRUE;
  g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED,
               _("The database server has exited. Read its log with: journalctl CLUSTER_RESOURCE_ID=%s"),
                  cluster_resource_get_id (server->resource));
  return FALSE;
}

gboolean
replica_server_write_marker (ReplicaServer *server, const char *database, guint64 generation, GError **error)
{
  g_autofree char *text = g_strdup_printf ("%s %" G_GUINT64_FORMAT "\n", database, generation);
  ReplicaMarker marker = { .generation = generation };

  if (!replica_file_write (server->directory, MARKER_FILE, text, server->uid, server->gid, error))
    return FALSE;
  g_strlcpy (marker.database, database, sizeof marker.database);
  server->marker = marker;
  return TRUE;
}

char *
replica_server_name_replaced (const char *path)
{
  g_autoptr (GDateTime) now = g_date_time_new_now_utc ();
  g_autofree char *time = g_date_time_format (now, "%Y%m%d-%H%M%S");

  return g_strconcat (path, ".replaced-", time, NULL);
}
