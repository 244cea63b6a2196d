/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#include "cluster-error.h"
#include "postgresql-config.h"
#include "postgresql-data.h"
#include "postgresql-driver.h"
#include "replica-file.h"

#define POLL_MS 5
/* The local connection is renewed after this many seconds, to check that the server still accepts new ones. */
#define RECONNECT_S "10"

/* A standby knows its position only when it has replayed the log on its own disk. It has done so once it has asked
 * for more, or waits to ask again. */
#define READ_SQL                                                                                                       \
  "SELECT NOT pg_is_in_recovery(), current_setting('cluster_server.history', true), "                                  \
  "CASE WHEN NOT pg_is_in_recovery() THEN pg_current_wal_flush_lsn() "                                                 \
  "WHEN pg_last_wal_receive_lsn() IS NOT NULL OR EXISTS (SELECT FROM pg_stat_activity "                                \
  "WHERE backend_type = 'startup' AND wait_event = 'RecoveryRetrieveRetryInterval') "                                  \
  "THEN greatest(pg_last_wal_receive_lsn(), pg_last_wal_replay_lsn()) END - '0/0', "                                   \
  "EXISTS (SELECT FROM pg_stat_wal_receiver WHERE status = 'streaming'), "                                             \
  "coalesce(pg_last_wal_receive_lsn() <= pg_last_wal_replay_lsn(), true), "                                            \
  "(SELECT now() - backend_start > '" RECONNECT_S " s' FROM pg_stat_activity WHERE pid = pg_backend_pid())"

/* pg_rewind needs the functions and a checkpoint, and an election needs the statistics. */
#define ROLE_SQL                                                                                                       \
  "DO $$BEGIN IF to_regrole('" REPLICA_USER "') IS NULL THEN CREATE ROLE " REPLICA_USER "; END IF; END$$; "            \
  "ALTER ROLE " REPLICA_USER " LOGIN REPLICATION PASSWORD '%s'; "                                                      \
  "GRANT CONNECT ON DATABASE postgres TO " REPLICA_USER "; "                                                           \
  "GRANT pg_read_all_stats, pg_checkpoint TO " REPLICA_USER "; "                                                       \
  "GRANT EXECUTE ON FUNCTION pg_ls_dir(text, boolean, boolean), pg_stat_file(text, boolean), "                         \
  "pg_read_binary_file(text), pg_read_binary_file(text, bigint, bigint, boolean) TO " REPLICA_USER

static gboolean
is_true (PGresult *result, int column)
{
  return g_strcmp0 (PQgetvalue (result, 0, column), "t") == 0;
}

static guint64
get_number (PGresult *result, int row, int column)
{
  return g_ascii_strtoull (PQgetvalue (result, row, column), NULL, 10);
}

static void
postgresql_clear (ReplicaServer *server)
{
  PostgresqlServer *self = (PostgresqlServer *) server;

  g_free (self->programs);
  g_free (self->own_config);
  g_free (self->hba_file);
  g_free (self->ident_file);
  g_free (self->socket_directory);
  g_free (self->port);
  g_free (self->upstream);
  g_free (self->standby_names);
  g_free (self->written_config);
  g_free (self->written_password);
  g_free (self->role_password);
  g_clear_pointer (&self->connections, g_hash_table_unref);
}

static gboolean
postgresql_start (ReplicaServer *server, GError **error)
{
  return postgresql_config_start ((PostgresqlServer *) server, NULL, error);
}

/* Only the hash of the password reaches the server. */
static gboolean
update_role (PostgresqlServer *self, GError **error)
{
  g_autofree char *sql = NULL;
  char *hash;

  if (g_strcmp0 (self->role_password, self->written_password) == 0)
    return TRUE;
  if (!postgresql_server_execute (self, NULL, "SELECT", error))
    return FALSE;
  hash = PQencryptPasswordConn (g_hash_table_lookup (self->connections, ""), self->written_password, REPLICA_USER,
                                "scram-sha-256");
  if (hash == NULL)
    {
      g_set_error_literal (error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED,
                           _("Cannot compute the hash of the replication password"));
      return FALSE;
    }
  sql = g_strdup_printf (ROLE_SQL, hash);
  PQfreemem (hash);
  if (!postgresql_server_execute (self, NULL, sql, error))
    return FALSE;
  g_free (self->role_password);
  self->role_password = g_strdup (self->written_password);
  return TRUE;
}

static gboolean
postgresql_maintain (ReplicaServer *server, gboolean is_primary, GError **error)
{
  PostgresqlServer *self = (PostgresqlServer *) server;

  if (!is_primary)
    g_clear_pointer (&self->role_password, g_free);
  return postgresql_config_write (self, error) && (!is_primary || update_role (self, error));
}

static gboolean
postgresql_read (ReplicaServer *server, const char *node, ReplicaReading *reading, GError **error)
{
  PostgresqlServer *self = (PostgresqlServer *) server;
  g_autoptr (PGresult) result = postgresql_server_query (self, node, READ_SQL, error);

  if (result == NULL)
    return FALSE;
  *reading = (ReplicaReading){
    .is_primary = is_true (result, 0),
    .has_position = !PQgetisnull (result, 0, 2),
    .position = get_number (result, 0, 2),
    .is_streaming = is_true (result, 3),
    .is_applied = is_true (result, 4),
  };
  g_strlcpy (reading->history, PQgetvalue (result, 0, 1), sizeof reading->history);
  if (node == NULL && is_true (result, 5))
    g_hash_table_remove (self->connections, "");
  return TRUE;
}

static gboolean
postgresql_follow (ReplicaServer *server, const char *node, GError **error)
{
  PostgresqlServer *self = (PostgresqlServer *) server;
  gint64 deadline = g_get_monotonic_time () + REPLICA_LOCAL_TIMEOUT_MS * G_TIME_SPAN_MILLISECOND;
  gboolean is_receiving = FALSE;

  g_free (self->upstream);
  self->upstream = g_strdup (node);
  if (!postgresql_config_apply (self, error))
    return FALSE;
  while (node == NULL)
    {
      if (!postgresql_server_ask (self, NULL,
                                  "SELECT EXISTS (SELECT FROM pg_stat_activity WHERE backend_type = 'walreceiver')",
                                  &is_receiving, error))
        return FALSE;
      if (!is_receiving)
        break;
      if (g_get_monotonic_time () > deadline)
        {
          g_set_error_literal (error, CLUSTER_ERROR, CLUSTER_ERROR_BUSY,
                               _("Waiting for PostgreSQL to disconnect from the previous primary"));
          return FALSE;
        }
      if (!replica_server_pause (server, POLL_MS, error))
        return FALSE;
    }
  return TRUE;
}

/* The name of a segment is its timeline in 8 digits, and then its position. */
static gboolean
postgresql_is_stranded (ReplicaServer *server, const char *primary, guint64 position)
{
  g_autofree char *sql =
    g_strdup_printf ("SELECT min(substr(f, 9)) > substr(pg_walfile_name('0/1'::pg_lsn + %" G_GUINT64_FORMAT "), 9) "
                     "FROM pg_ls_dir('pg_wal', true, false) f WHERE f ~ '^[0-9A-F]{24}$'",
                     position);
  gboolean is_gone;

  return postgresql_server_ask ((PostgresqlServer *) server, primary, sql, &is_gone, NULL) && is_gone;
}

static gboolean
postgresql_promote (ReplicaServer *server, const ReplicaRule *rule, guint64 *start, GError **error)
{
  PostgresqlServer *self = (PostgresqlServer *) server;

  g_clear_pointer (&self->upstream, g_free);
  postgresql_config_set_rule (self, rule);
  if (!postgresql_config_apply (self, error)
      || !postgresql_server_execute (self, NULL, "SELECT pg_promote(false)", error))
    return FALSE;
  do
    {
      g_autoptr (PGresult) result = postgresql_server_query (
        self, NULL,
        "SELECT CASE WHEN NOT pg_is_in_recovery() THEN pg_last_wal_replay_lsn() - '0/0' END, pg_last_wal_replay_lsn() - '0/0'",
        NULL);

      if (result == NULL)
        continue;
      if (!PQgetisnull (result, 0, 0))
        {
          *start = get_number (result, 0, 0);
          return TRUE;
        }
      if (get_number (result, 0, 1) > *start)
        replica_server_report (server, _("replaying the log"));
      *start = get_number (result, 0, 1);
    }
  while (replica_server_pause (server, POLL_MS, error));
  return FALSE;
}

/* The shutdown then has little left to write. */
static void
postgresql_expect_demotion (ReplicaServer *server)
{
  postgresql_server_checkpoint ((PostgresqlServer *) server, NULL, NULL);
}

/* PostgreSQL cannot turn a running primary into a standby. The last record of a clean shutdown is its checkpoint. */
static gboolean
postgresql_demote (ReplicaServer *server, guint64 *end, GError **error)
{
  g_autofree char *control = NULL;
  g_autofree char *state = NULL;
  g_autofree char *location = NULL;
  g_auto (GStrv) halves = NULL;

  if (!postgresql_data_stop (server, error)
      || !replica_file_write (server->directory, "standby.signal", "", server->uid, server->gid, error))
    return FALSE;
  control = postgresql_server_read_control ((PostgresqlServer *) server, NULL);
  state = postgresql_server_find_control_value (control, "Database cluster state:");
  location = postgresql_server_find_control_value (control, "Latest checkpoint location:");
  halves = g_strsplit (location != NULL ? location : "", "/", -1);
  if (g_strcmp0 (state, "shut down") == 0 && g_strv_length (halves) == 2)
    *end = (g_ascii_strtoull (halves[0], NULL, 16) << 32) + g_ascii_strtoull (halves[1], NULL, 16);
  return TRUE;
}

static gboolean
postgresql_enforce (ReplicaServer *server, const ReplicaRule *rule, GError **error)
{
  PostgresqlServer *self = (PostgresqlServer *) server;

  postgresql_config_set_rule (self, rule);
  if (!postgresql_config_apply (self, error))
    return FALSE;
  /* The postmaster accepts the next connection only after it has passed the reload on to all its processes. */
  g_hash_table_remove (self->connections, "");
  if (!self->was_asynchronous || *self->standby_names == '\0')
    return postgresql_server_execute (self, NULL, "SELECT", error);
  /* Commits begin to wait only when the checkpointer has reloaded, which it may put off during a checkpoint. */
  if (!postgresql_server_checkpoint (self, NULL, error))
    return FALSE;
  self->was_asynchronous = FALSE;
  return TRUE;
}

static gboolean
postgresql_list_replicas (ReplicaServer *server, GHashTable *positions, gboolean *is_enforced, GError **error)
{
  PostgresqlServer *self = (PostgresqlServer *) server;
  g_auto (GStrv) nodes = cluster_resource_dup_nodes (server->resource, CLUSTER_NODES_ALL);
  g_autoptr (PGresult) result = postgresql_server_query (
    self, NULL,
    "SELECT current_setting('synchronous_standby_names'), application_name, flush_lsn - '0/0' "
    "FROM (SELECT) one LEFT JOIN pg_stat_replication ON state = 'streaming' AND usename = '" REPLICA_USER "'",
    error);

  if (result == NULL)
    return FALSE;
  *is_enforced = g_str_equal (PQgetvalue (result, 0, 0), self->standby_names);
  for (guint i = 0; nodes[i] != NULL; i++)
    {
      g_autofree char *name = postgresql_server_name_standby (self, nodes[i]);

      for (int row = 0; row < PQntuples (result); row++)
        if (g_str_equal (PQgetvalue (result, row, 1), name))
          replica_positions_set (positions, nodes[i], get_number (result, row, 2));
    }
  return TRUE;
}

const ReplicaDriver postgresql_driver = {
  .size = sizeof (PostgresqlServer),
  .user = "postgres",
  .can_catch_up = TRUE,
  .prepare = postgresql_data_prepare,
  .clear = postgresql_clear,
  .inspect = postgresql_data_inspect,
  .start = postgresql_start,
  .stop = postgresql_data_stop,
  .maintain = postgresql_maintain,
  .read = postgresql_read,
  .follow = postgresql_follow,
  .is_stranded = postgresql_is_stranded,
  .rewind = postgresql_data_rewind,
  .copy = postgresql_data_copy,
  .promote = postgresql_promote,
  .expect_demotion = postgresql_expect_demotion,
  .demote = postgresql_demote,
  .enforce = postgresql_enforce,
  .list_replicas = postgresql_list_replicas,
};
