/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <fcntl.h>
#include <glib/gi18n-lib.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "cluster-error.h"
#include "postgresql-config.h"
#include "postgresql-data.h"
#include "replica-file.h"

/* An instance is empty if it has only the objects of initdb, whose IDs are below 16384. */
#define EMPTY_SQL                                                                                                         \
  "SELECT max(id) < 16384 AS is_empty FROM (SELECT oid FROM pg_database UNION ALL SELECT oid FROM pg_authid "             \
  "UNION ALL SELECT oid FROM pg_tablespace UNION ALL SELECT oid FROM pg_namespace UNION ALL SELECT objid FROM pg_depend " \
  "UNION ALL SELECT 16384 FROM pg_largeobject_metadata) objects (id)\n"
#define POLL_MS 50
/* How long a rewound server may replay before it accepts connections. */
#define REWIND_RECOVERY_LIMIT (15 * G_TIME_SPAN_MINUTE)

/* While this file exists, the data directory is inconsistent. */
static char *
name_rewind_flag (ReplicaServer *server)
{
  return g_strconcat (server->directory, ".rewinding", NULL);
}

static gboolean
remove_path (ReplicaServer *server, const char *path, GError **error)
{
  return replica_server_call (server, server->user, REPLICA_ARGV ("rm", "-rf", "--one-file-system", "--", path), error);
}

static gboolean
move_path (ReplicaServer *server, const char *from, const char *to, GError **error)
{
  return replica_server_call (server, server->user, REPLICA_ARGV ("mv", "-T", "--", from, to), error);
}

static gboolean
sync_parent (ReplicaServer *server, GError **error)
{
  g_autofree char *parent = g_path_get_dirname (server->directory);

  return replica_server_call (server, server->user, REPLICA_ARGV ("sync", "--", parent), error);
}

/* At boot, the distribution's service would start a former primary as a writable server. */
static gboolean
disable_service (PostgresqlServer *self, guint version, GError **error)
{
  static const char manual[] = "# Cluster Server starts this instance.\nmanual\n";
  ReplicaServer *server = &self->base;
  g_autofree char *directory = g_path_get_dirname (self->own_config);
  g_autofree char *name = g_path_get_basename (directory);
  g_autofree char *unit = g_strdup_printf ("postgresql@%u-%s.service", version, name);
  g_autofree char *start = replica_file_read (directory, "start.conf", server->uid, NULL);
  gboolean is_changed = g_strcmp0 (start, manual) != 0;

  if (is_changed && !replica_file_write (directory, "start.conf", manual, server->uid, server->gid, error))
    return FALSE;
  return (!is_changed || replica_server_call (server, NULL, REPLICA_ARGV ("systemctl", "daemon-reload"), error))
         && replica_server_call (server, NULL, REPLICA_ARGV ("systemctl", "stop", unit), error);
}

/* A copy is made next to the data directory, and then renamed. */
static gboolean
resolve_directory (ReplicaServer *server, GError **error)
{
  char *real = realpath (server->directory, NULL);
  struct statx status;

  if (real == NULL)
    return TRUE;
  g_free (server->directory);
  server->directory = g_strdup (real);
  free (real);
  if (statx (AT_FDCWD, server->directory, 0, 0, &status) != 0 || (status.stx_attributes & STATX_ATTR_MOUNT_ROOT) == 0)
    return TRUE;
  g_set_error (
    error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT,
    _("The data directory %s is a mount point, so it cannot be replaced by a copy. Move the data into a subdirectory"),
       server->directory);
  return FALSE;
}

/* Single-user mode needs no connection, and recovers from a crash first. */
static gboolean
inspect_database (PostgresqlServer *self, const char *database, gboolean *has_data, GError **error)
{
  g_autofree char *program = postgresql_server_get_program (self, "postgres");
  g_autofree char *option = g_strconcat ("--config-file=", self->own_config, NULL);
  g_autofree char *output = replica_server_run (&self->base, self->base.user,
                                                REPLICA_ARGV (program, "--single", option, database), EMPTY_SQL, error);

  *has_data = output == NULL || strstr (output, "is_empty = \"t\"") == NULL;
  return output != NULL;
}

/* The rewound data is consistent only when the server has replayed the primary's log up to the rewind. */
static gboolean
await_consistency (PostgresqlServer *self, const char *primary, GError **error)
{
  gint64 began = g_get_monotonic_time (), answered_at = began;

  while (!postgresql_server_execute (self, NULL, "SELECT", NULL))
    {
      gint64 now = g_get_monotonic_time ();

      g_cancellable_reset (self->base.hurry);
      if (postgresql_server_execute (self, primary, "SELECT", NULL))
        answered_at = now;
      if (now > replica_server_get_deadline (&self->base, answered_at) || now > began + REWIND_RECOVERY_LIMIT)
        {
          g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED,
                       _("The rewound server did not get its log from %s"), primary);
          return FALSE;
        }
      if (!replica_server_pause (&self->base, POLL_MS, error))
        return FALSE;
    }
  return TRUE;
}

gboolean
postgresql_data_prepare (ReplicaServer *server, GError **error)
{
  PostgresqlServer *self = (PostgresqlServer *) server;
  g_autofree char *flag = NULL;
  guint version = 0;

  self->connections = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, (GDestroyNotify) PQfinish);
  self->standby_names = g_strdup (POSTGRESQL_NO_STANDBY);
  if (!postgresql_server_find (self, &version, error) || !resolve_directory (server, error)
      || !disable_service (self, version, error))
    return FALSE;
  flag = name_rewind_flag (server);
  server->is_usable = replica_file_exists (server->directory, "PG_VERSION") && !g_file_test (flag, G_FILE_TEST_EXISTS);
  server->was_writable = !replica_file_exists (server->directory, "standby.signal");
  return postgresql_config_write (self, error);
}

gboolean
postgresql_data_inspect (ReplicaServer *server, gboolean *has_data, GError **error)
{
  PostgresqlServer *self = (PostgresqlServer *) server;

  /* Neither a standby nor a damaged directory can be opened in single-user mode. */
  if (!server->is_usable || !server->was_writable)
    {
      g_autoptr (GDir) directory = g_dir_open (server->directory, 0, NULL);

      *has_data = directory != NULL && g_dir_read_name (directory) != NULL;
      return TRUE;
    }
  return inspect_database (self, "template1", has_data, error)
         && (*has_data || inspect_database (self, "postgres", has_data, error));
}

/* A fast shutdown: it ends the sessions, and waits until the connected replicas have the whole log. */
gboolean
postgresql_data_stop (ReplicaServer *server, GError **error)
{
  g_hash_table_remove (((PostgresqlServer *) server)->connections, "");
  return replica_server_end (server, SIGINT, error);
}

gboolean
postgresql_data_rewind (ReplicaServer *server, const char *primary, GError **error)
{
  PostgresqlServer *self = (PostgresqlServer *) server;
  g_autofree char *program = postgresql_server_get_program (self, "pg_rewind");
  g_autofree char *conninfo = postgresql_server_dup_conninfo (self, primary, error);
  g_autofree char *flag = name_rewind_flag (server);
  g_autofree char *option = g_strconcat ("--config-file=", self->own_config, NULL);

  /* pg_rewind learns the primary's timeline from its last checkpoint. */
  if (conninfo == NULL || !postgresql_server_checkpoint (self, primary, error) || !postgresql_data_stop (server, error)
      || !replica_server_call (server, server->user, REPLICA_ARGV ("touch", "--", flag), error)
      || !sync_parent (server, error))
    return FALSE;
  server->is_usable =
    replica_server_call (
      server, server->user,
      REPLICA_ARGV (program, "--target-pgdata", server->directory, "--source-server", conninfo, option), error)
    && postgresql_config_start (self, primary, error) && await_consistency (self, primary, error)
    && remove_path (server, flag, error) && sync_parent (server, error);
  if (!server->is_usable)
    replica_server_end (server, SIGQUIT, NULL);
  return server->is_usable;
}

/* The old data stays in place, and can vote in an election, until the copy is complete. */
gboolean
postgresql_data_copy (ReplicaServer *server, const char *primary, gboolean keep, GError **error)
{
  PostgresqlServer *self = (PostgresqlServer *) server;
  g_autofree char *program = postgresql_server_get_program (self, "pg_basebackup");
  g_autofree char *conninfo = postgresql_server_dup_conninfo (self, primary, error);
  g_autofree char *fresh = g_strconcat (server->directory, ".copying", NULL);
  g_autofree char *old =
    keep ? replica_server_name_replaced (server->directory) : g_strconcat (server->directory, ".outdated", NULL);
  g_autofree char *flag = name_rewind_flag (server);
  gboolean exists = g_file_test (server->directory, G_FILE_TEST_EXISTS);

  if (conninfo == NULL || !postgresql_config_write (self, error) || !remove_path (server, fresh, error)
      || !replica_server_call (server, server->user,
                               REPLICA_ARGV (program, "--pgdata", fresh, "--dbname", conninfo, "--wal-method=stream",
                                             "--checkpoint=fast", "--no-password", "--no-manifest"),
                               error)
      || !replica_file_write (fresh, "standby.signal", "", server->uid, server->gid, error)
      || !postgresql_data_stop (server, error) || (!keep && !remove_path (server, old, error)))
    return FALSE;
  server->is_usable = server->was_writable = FALSE;
  if ((exists && !move_path (server, server->directory, old, error))
      || !move_path (server, fresh, server->directory, error) || !remove_path (server, flag, error)
      || !sync_parent (server, error))
    return FALSE;
  server->is_usable = TRUE;
  if (keep && exists)
    cluster_resource_log (server->resource, G_LOG_LEVEL_MESSAGE, _("The previous data was moved to %s"), old);
  return keep || remove_path (server, old, error);
}
