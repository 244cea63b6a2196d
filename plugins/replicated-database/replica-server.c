/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <errno.h>
#include <glib/gi18n-lib.h>
#include <poll.h>
#include <pwd.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "cluster-error.h"
#include "cluster-process-quote.h"
#include "cluster-resource-health.h"
#include "cluster-run.h"
#include "replica-file.h"
#include "replica-server.h"

#define STATE_DIRECTORY "/var/lib/cluster-replicated"
#define STATUS_MAX 1000

static gboolean
find_user (ReplicaServer *server, GError **error)
{
  struct passwd entry, *found = NULL;
  char buffer[4096];

  if (getpwnam_r (server->user, &entry, buffer, sizeof buffer, &found) != 0 || found == NULL)
    {
      g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_NOT_FOUND,
                   _ ("User “%s” does not exist. Install the database server on this node"), server->user);
      return FALSE;
    }
  server->uid = entry.pw_uid;
  server->gid = entry.pw_gid;
  return TRUE;
}

static gboolean
make_directory (ReplicaServer *server, const char *parent, const char *name, char **path, GError **error)
{
  *path = g_build_filename (parent, name, NULL);
  if (g_mkdir_with_parents (*path, 0755) == 0 && chmod (parent, 0755) == 0
      && chown (*path, server->uid, server->gid) == 0)
    return TRUE;
  g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED, _ ("Cannot create %s: %s"), *path, g_strerror (errno));
  return FALSE;
}

static void
show_progress_cb (int pid, guint waited_ms, gpointer data)
{
  ReplicaServer *server = data;

  if (server->copy_source != NULL)
    replica_server_show_copy (server, server->driver->measure_copy (server));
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
  server->detours = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, g_free);
  if (driver->init != NULL)
    driver->init (server);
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
  g_hash_table_unref (server->detours);
  g_free (server->directory);
  g_free (server->run_directory);
  g_free (server->state_directory);
  g_free (server->unit);
  g_free (server->restrictions);
  g_strfreev (server->served);
  g_free (server->obstacle);
  g_free (server);
}

gboolean
replica_server_recall (ReplicaServer *server)
{
  g_autofree char *id = replica_server_dup_id (server);

  server->state_directory = g_build_filename (STATE_DIRECTORY, id, NULL);
  return find_user (server, NULL);
}

gboolean
replica_server_locate (ReplicaServer *server, GError **error)
{
  g_autofree char *id = replica_server_dup_id (server);
  struct stat status;
  char *real;

  if (!find_user (server, error)
      || !make_directory (server, REPLICA_RUN_DIRECTORY, cluster_resource_get_id (server->resource),
                          &server->run_directory, error)
      || !make_directory (server, STATE_DIRECTORY, id, &server->state_directory, error)
      || !server->driver->locate (server, error))
    return FALSE;
  real = realpath (server->directory, NULL);
  if (real == NULL)
    return TRUE;
  g_free (server->directory);
  server->directory = real;
  if (stat (real, &status) == 0 && status.st_uid == server->uid)
    return TRUE;
  g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT,
               _ ("The data directory %s does not belong to user “%s”. Mount its file system, or change its owner"),
               real, server->user);
  return FALSE;
}

void
replica_server_examine (ReplicaServer *server)
{
  server->driver->examine (server, &server->marker, &server->findings);
}

void
replica_server_show (ReplicaServer *server, const char *name, const char *text)
{
  GVariant *value = NULL;

  if (text != NULL && *text != '\0')
    value = g_variant_new_take_string (cluster_resource_quote (server->resource, text, STATUS_MAX));
  cluster_resource_set_status (server->resource, name, value);
}

void
replica_server_show_copy (ReplicaServer *server, double progress)
{
  GVariantDict figures;

  g_variant_dict_init (&figures, NULL);
  g_variant_dict_insert (&figures, "role", "s", "replica");
  g_variant_dict_insert (&figures, "replication", "s", "copying");
  g_variant_dict_insert (&figures, "synchronous", "b", FALSE);
  if (progress >= 0)
    g_variant_dict_insert (&figures, "copy-progress", "d", MIN (progress, 1.0));
  cluster_resource_set_figures (server->resource, g_variant_dict_end (&figures));
}

char *
replica_server_dup_id (ReplicaServer *server)
{
  return replica_server_dup_resource_id (server->resource);
}

char *
replica_server_dup_resource_id (ClusterResource *resource)
{
  g_autofree char *id = cluster_resource_dup_string (resource, "ReplicationId");
  g_autofree char *hash = g_compute_checksum_for_string (
    G_CHECKSUM_SHA256, id != NULL && *id != '\0' ? id : cluster_resource_get_name (resource), -1);

  return g_strndup (hash, 16);
}

char *
replica_server_dup_address (ReplicaServer *server, const char *node, GError **error)
{
  g_auto (GStrv) addresses = cluster_resource_dup_node_addresses (server->resource, node);
  const char *detour = g_hash_table_lookup (server->detours, node);

  if (detour != NULL && g_strv_contains ((const char *const *) addresses, detour))
    return g_strdup (detour);
  if (addresses[0] != NULL && g_hostname_is_ip_address (addresses[0]))
    return g_strdup (addresses[0]);
  g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_NOT_FOUND, _ ("The IP address of node “%s” is unknown"), node);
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
  cluster_resource_report (server->resource, (guint) g_atomic_int_add (&server->checkpoint, 1) + 1, "%s", progress);
}

char *
replica_server_run (ReplicaServer *server, const char *user, const char *const *argv, const char *input, GError **error)
{
  /* A program that is interrupted must not go on writing. */
  const ClusterRun run = { .argv = argv,
                           .resource = server->resource,
                           .user = user,
                           .input = input,
                           .output = CLUSTER_RUN_OUTPUT_TAIL,
                           .accepts_any_status = TRUE,
                           .cancellable = server->ending,
                           .kill_wait_ms = REPLICA_LOCAL_TIMEOUT_MS,
                           .tick = show_progress_cb,
                           .tick_data = server };
  g_auto (ClusterRunResult) result = { 0 };
  const char *errors;

  if (!cluster_run (&run, CLUSTER_RUN_UNTIL_CANCELLED, &result, error))
    return NULL;
  if (result.status == 0)
    return g_steal_pointer (&result.output);
  errors = g_strdelimit (g_strstrip (result.errors), "\n", ' ');
  /* The programs of a script name themselves. */
  if (g_str_equal (argv[0], "sh") && *errors != '\0')
    g_set_error_literal (error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED, errors);
  else
    g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED, _ ("%s failed: %s"), argv[0], errors);
  return NULL;
}

gboolean
replica_server_call (ReplicaServer *server, const char *user, const char *const *argv, GError **error)
{
  g_autofree char *output = replica_server_run (server, user, argv, NULL, error);

  return output != NULL;
}

gboolean
replica_server_spawn (ReplicaServer *server, ClusterProcessOptions options, GError **error)
{
  options.user = server->user;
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
  g_set_error_literal (error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED, _ ("The database server has exited"));
  return FALSE;
}

/* Keeps a finding in the state directory, where a failure must not stop or replace the caller's own result. */
void
replica_server_note (ReplicaServer *self, const char *name, const char *text)
{
  g_autoptr (GError) error = NULL;

  if (!replica_file_update (self->state_directory, name, text, self->uid, self->gid, &error))
    cluster_resource_log (self->resource, G_LOG_LEVEL_WARNING, "%s", error->message);
}
