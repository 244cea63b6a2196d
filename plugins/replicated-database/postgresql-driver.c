/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <signal.h>
#include <string.h>

#include "cluster-error.h"
#include "cluster-resource-health.h"
#include "cluster-run.h"
#include "postgresql-access.h"
#include "postgresql-admission.h"
#include "postgresql-archive.h"
#include "postgresql-carry.h"
#include "postgresql-clients.h"
#include "postgresql-config.h"
#include "postgresql-copy.h"
#include "postgresql-data.h"
#include "postgresql-diverged.h"
#include "postgresql-driver.h"
#include "postgresql-libraries.h"
#include "postgresql-process.h"
#include "postgresql-restore.h"
#include "postgresql-retention.h"
#include "postgresql-role.h"
#include "postgresql-settings.h"
#include "postgresql-site.h"
#include "postgresql-slot-problems.h"
#include "postgresql-slots.h"
#include "postgresql-terms.h"
#include "postgresql-upgrade.h"
#include "replica-file.h"
#include "replica-storage.h"
#include "replica-stray.h"
#include "site-confinement.h"
#include "site-units.h"

#define POLL_MS 5
#define REVIEW_INTERVAL (G_TIME_SPAN_SECOND * 3 / 2)
#define LOG_PAGE_BYTES 8192
/* The local connection is renewed after this many seconds, to check that the server still accepts new ones. So is
 * that to the primary while nothing streams, which reveals the cause. */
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
  "pg_last_wal_replay_lsn() - '0/0', current_setting('cluster_server.upstream', true) <> '', "                         \
  "(SELECT now() - backend_start > '" RECONNECT_S " s' FROM pg_stat_activity WHERE pid = pg_backend_pid()), "          \
  "CASE WHEN pg_is_in_recovery() THEN pg_is_wal_replay_paused() END, "                                                 \
  "EXISTS (SELECT FROM pg_stat_activity WHERE wait_event_type = 'IO' AND wait_event ~* '^wal(init)?(write|sync)$'), "  \
  "pg_last_wal_receive_lsn() IS NULL, current_setting('cluster_server.sealed', true) = 'off'"

/* The startup process waits for the stream from the moment at which it asks for a WAL receiver. */
#define RECEIVER_SQL                                                                                                   \
  "SELECT count(*) > 0, max(pid) FILTER (WHERE backend_type = 'walreceiver') FROM pg_stat_activity "                   \
  "WHERE backend_type = 'walreceiver' OR (backend_type = 'startup' AND wait_event = 'RecoveryWalStream')"
#define POLLS_BEFORE_SIGNAL 20

#define PENDING_SQL                                                                                                    \
  "SELECT string_agg(name, ', ' ORDER BY name) FROM pg_settings "                                                      \
  "WHERE (pending_restart AND source <> 'command line') OR name = ANY ('{%s}')"

/* The module's own connections come and go, so a few free slots do not count. */
#define FULL_SQL                                                                                                       \
  "SELECT count(*) + 2 >= current_setting('max_connections')::int "                                                    \
  "- current_setting('superuser_reserved_connections')::int "                                                          \
  "- coalesce(current_setting('reserved_connections', true)::int, 0) "                                                 \
  "FROM pg_stat_activity WHERE backend_type = 'client backend'"

/* The first few roles and databases whose sessions do not wait until a replica has stored their commits. */
#define UNWAITED_SQL                                                                                                   \
  "SELECT string_agg(command, ' ') FROM (SELECT format('ALTER %s RESET synchronous_commit;', CASE "                    \
  "WHEN setrole = 0 AND setdatabase <> 0 THEN 'DATABASE ' || quote_ident(datname) "                                    \
  "ELSE 'ROLE ' || coalesce(nullif(setrole, 0)::regrole::text, 'ALL') "                                                \
  "|| coalesce(' IN DATABASE ' || quote_ident(datname), '') END) AS command "                                          \
  "FROM pg_db_role_setting LEFT JOIN pg_database d ON d.oid = setdatabase, unnest(setconfig) AS setting "              \
  "WHERE setting ~* '^synchronous_commit=(?!(on|true|yes|1|remote_apply)$)' ORDER BY 1 LIMIT 5) AS commands"

/* The module's own session overrides the setting. */
#define READ_ONLY_SQL                                                                                                  \
  "SELECT sourcefile FROM pg_file_settings WHERE applied AND lower(name) = 'default_transaction_read_only' AND setting ~* '^(on|[ty1])'"

/* With logging_collector, the first line of current_logfiles names the file that has the server's messages. */
#define LOG_TAIL_SCRIPT                                                                                                \
  "exec 2>/dev/null; cd \"$0\" && read -r kind file <current_logfiles && exec tail -n 12 -- \"$file\""
#define LOG_TAIL_MS 300

static gboolean
postgresql_locate (ReplicaServer *server, GError **error)
{
  PostgresqlServer *self = (PostgresqlServer *) server;
  g_autofree char *instance = cluster_resource_dup_string (server->resource, "Instance");
  g_autofree char *rivals = postgresql_server_dup_rivals (instance);

  if (postgresql_server_locate (server, error))
    return site_units_check_rivals (server, rivals, "patroni.dynamic.json", error)
           && site_confinement_load (server, error) && postgresql_terms_load (self, error)
           && postgresql_clients_check_takeover (self, error);
  /* The cause may be an earlier value of Settings. */
  if (self->own_config != NULL && replica_file_exists (server->state_directory, REPLICA_DIRECTORY_FILE))
    postgresql_settings_share (self);
  return FALSE;
}

static gboolean
postgresql_start (ReplicaServer *server, GError **error)
{
  gboolean is_backup = server->findings.is_restored && server->marker.state != REPLICA_COPY_INTACT;

  return postgresql_process_start (
    (PostgresqlServer *) server,
    is_backup || *server->marker.database == '\0' ? POSTGRESQL_MODE_BACKUP : POSTGRESQL_MODE_STANDBY, NULL, error);
}

/* The disk may hang, so the failure does not wait for long. */
static void
postgresql_forward_log (ReplicaServer *server)
{
  const ClusterRun run = { .argv = CLUSTER_ARGV ("sh", "-c", LOG_TAIL_SCRIPT, server->directory),
                           .resource = server->resource,
                           .user = server->user,
                           .output = CLUSTER_RUN_OUTPUT_JOURNAL,
                           .cancellable = server->ending };

  cluster_run (&run, LOG_TAIL_MS, NULL, NULL);
}

static void
show_pending_restart (ReplicaServer *server, const char *settings)
{
  g_autofree char *message = g_strdup_printf (_ ("These settings take effect only after a restart: %s"), settings);

  replica_server_show (server, "pending restart", settings);
  cluster_resource_set_degraded (server->resource, "pending-restart", *settings != '\0' ? message : NULL, NULL);
}

static void
show_connections (PostgresqlServer *self)
{
  const char *message = _ ("PostgreSQL is running out of connection slots. Close sessions or raise max_connections");
  g_autoptr (PGresult) full = postgresql_server_query (self, NULL, FULL_SQL, NULL);

  if (full != NULL)
    cluster_resource_set_degraded (self->base.resource, "connections-full",
                                   postgresql_link_is_true (full, 0, 0) ? message : NULL, NULL);
}

/* ALTER ROLE and ALTER DATABASE override the synchronous_commit that the cluster sets. */
static void
show_unwaited_commits (PostgresqlServer *self, gboolean is_primary)
{
  gboolean applies = is_primary && !replica_server_has_mode (&self->base, "asynchronous");
  g_autoptr (PGresult) found = applies ? postgresql_server_query (self, NULL, UNWAITED_SQL, NULL) : NULL;
  g_autofree char *message = NULL;

  if (applies && found == NULL)
    return;
  if (applies && !PQgetisnull (found, 0, 0))
    message = g_strdup_printf (_ ("A role or database has its own synchronous_commit, so a failover can lose its "
                                  "acknowledged commits. To prevent that, run in psql: %s"),
                               PQgetvalue (found, 0, 0));
  cluster_resource_set_degraded (self->base.resource, "asynchronous-commits", message, NULL);
}

static void
show_read_only (PostgresqlServer *self, gboolean is_primary)
{
  g_autoptr (PGresult) found = is_primary ? postgresql_server_query (self, NULL, READ_ONLY_SQL, NULL) : NULL;
  g_autofree char *message = NULL;

  /* The generated file has it from the property Settings, which applies to all nodes. */
  if (PQntuples (found) > 0 && !g_str_has_prefix (PQgetvalue (found, 0, 0), REPLICA_RUN_DIRECTORY))
    message = g_strdup_printf (
      _ (
        "%s sets default_transaction_read_only, so this primary refuses writes. Remove the setting, or apply it to all nodes with the property Settings"),
      PQgetvalue (found, 0, 0));
  if (found != NULL || !is_primary)
    cluster_resource_set_degraded (self->base.resource, "read-only", message, NULL);
}

static void
review_storage (PostgresqlServer *self, gboolean is_primary)
{
  g_autoptr (GPtrArray) places = postgresql_data_list_places (&self->base);

  if (is_primary || self->is_streaming)
    postgresql_copy_delete_outdated (&self->base);
  g_ptr_array_add (places, g_build_filename (self->base.directory, "pg_wal", NULL));
  replica_storage_report_space (&self->base, places);
  postgresql_diverged_report (&self->base);
}

/* Nothing here may hold up replication, so problems are only shown. */
static void
review (PostgresqlServer *self, gboolean is_primary)
{
  g_autofree char *raised = postgresql_process_list_raised_limits (self);
  g_autofree char *sql = g_strdup_printf (PENDING_SQL, raised);
  g_autoptr (PGresult) pending = postgresql_server_query (self, NULL, sql, NULL);
  g_autoptr (GError) error = NULL;

  self->reviewed_at = g_get_monotonic_time ();
  postgresql_libraries_compare (self, is_primary);
  postgresql_site_review (self);
  postgresql_site_read_network (self, NULL);
  site_confinement_update (&self->base);
  postgresql_terms_follow_tls (self);
  postgresql_site_follow_access (self);
  postgresql_site_report_certificate (self);
  postgresql_site_restore_pid_file (self);
  postgresql_carry_offer (self);
  show_connections (self);
  show_unwaited_commits (self, is_primary);
  show_read_only (self, is_primary);
  if (pending != NULL)
    show_pending_restart (&self->base, PQgetvalue (pending, 0, 0));
  review_storage (self, is_primary);
  if (!is_primary)
    {
      cluster_resource_set_degraded (self->base.resource, POSTGRESQL_ARCHIVER_KEY, NULL, NULL);
      return;
    }
  postgresql_data_search_unlogged (self);
  if (postgresql_access_update_role (self, &error) && postgresql_slots_provide (self, &error)
      && postgresql_retention_update (self, NULL, &error) && postgresql_archive_check (self, &error))
    postgresql_archive_complete (self, &error);
  replica_server_show (&self->base, "problem", error != NULL ? error->message : NULL);
}

static gboolean
postgresql_maintain (ReplicaServer *server, gboolean is_primary, GError **error)
{
  PostgresqlServer *self = (PostgresqlServer *) server;

  postgresql_clients_update (self);
  if (!postgresql_config_write (self, error))
    return FALSE;
  if (is_primary && !self->is_version_recorded
      && (!postgresql_version_record (server, error) || !postgresql_terms_record (self, error)))
    return FALSE;
  self->is_version_recorded = is_primary;
  if (is_primary)
    postgresql_admission_offer (self);
  postgresql_slot_problems_update (self, is_primary);
  if (g_get_monotonic_time () - self->reviewed_at > REVIEW_INTERVAL || (is_primary && self->difference != NULL))
    review (self, is_primary);
  return TRUE;
}

/* A primary whose log disk hangs still answers queries. */
static gboolean
note_own_reading (PostgresqlServer *self, PGresult *result, const ReplicaReading *reading, GError **error)
{
  const char *paused =
    _ ("Replay is paused, so readers get old data. To resume it, run: SELECT pg_wal_replay_resume()");
  guint64 before = self->waiting_at;

  if (reading->has_position)
    postgresql_process_note_recovered (self);
  self->is_streaming = reading->is_streaming;
  self->is_paused = postgresql_link_is_true (result, 0, 7);
  cluster_resource_set_degraded (self->base.resource, "replay-paused", self->is_paused ? paused : NULL, NULL);
  self->waiting_at = reading->is_primary && postgresql_link_is_true (result, 0, 8) ? reading->position : 0;
  if (before == 0 || before != self->waiting_at)
    return TRUE;
  g_set_error_literal (error, CLUSTER_ERROR, CLUSTER_ERROR_TIMED_OUT,
                       _ ("PostgreSQL is waiting for the disk of its log"));
  return FALSE;
}

static void
note_own_refusal (PostgresqlServer *self, GError **error)
{
  if (self->needs_peer_line && postgresql_access_update_hba (self) && self->base.process != NULL)
    cluster_process_signal (self->base.process, SIGHUP);
  /* Unlike a recovery, this wait never ends. */
  if (error != NULL && g_error_matches (*error, CLUSTER_ERROR, CLUSTER_ERROR_NOT_READY)
      && self->mode == POSTGRESQL_MODE_STANDBY && self->upstream == NULL
      && replica_stray_exists (&self->base, "startup waiting for"))
    {
      g_clear_error (error);
      g_set_error_literal (error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED,
                           _ ("PostgreSQL is waiting for WAL that it needs to start"));
    }
}

/* The reading itself renews the local connection, because only its failure counts against the server. */
static PGresult *
query_state (PostgresqlServer *self, const char *node, GError **error)
{
  g_autoptr (PGresult) result = postgresql_server_query (self, node, READ_SQL, error);

  if (result == NULL || !postgresql_link_is_true (result, 0, 6) || (node != NULL && self->is_streaming))
    return g_steal_pointer (&result);
  g_hash_table_remove (self->connections, node != NULL ? node : "");
  return node != NULL ? g_steal_pointer (&result) : postgresql_server_query (self, NULL, READ_SQL, error);
}

static gboolean
postgresql_read (ReplicaServer *server, const char *node, ReplicaReading *reading, GError **error)
{
  PostgresqlServer *self = (PostgresqlServer *) server;
  g_autoptr (PGresult) result = postgresql_access_write_password (self, error) ? query_state (self, node, error) : NULL;

  if (result == NULL)
    {
      if (node == NULL)
        note_own_refusal (self, error);
      return FALSE;
    }
  *reading = (ReplicaReading){
    .is_primary = postgresql_link_is_true (result, 0, 0),
    .has_position = !PQgetisnull (result, 0, 2),
    .position = postgresql_link_get_number (result, 0, 2),
    .is_streaming = postgresql_link_is_true (result, 0, 3),
    .replayed = postgresql_link_get_number (result, 0, 4),
    .has_restarted = postgresql_link_is_true (result, 0, 9),
    .is_attached = postgresql_link_is_true (result, 0, 5),
    .may_confirm = postgresql_link_is_true (result, 0, 10),
  };
  g_strlcpy (reading->history, PQgetvalue (result, 0, 1), sizeof reading->history);
  reading->replayed = MIN (reading->replayed, reading->position);
  /* The log is flushed and sent up to the end of a record, or of a page. */
  reading->durable = reading->position % LOG_PAGE_BYTES != 0 ? reading->position : reading->replayed;
  return node != NULL || note_own_reading (self, result, reading, error);
}

static gboolean
postgresql_shadow (ReplicaServer *server, const char *primary, GError **error)
{
  PostgresqlServer *self = (PostgresqlServer *) server;
  gboolean is_done =
    postgresql_admission_follow (self, primary, error) && postgresql_archive_watch (self, primary, error)
    && postgresql_retention_update (self, primary, error) && postgresql_slots_mirror (self, primary, error);

  postgresql_terms_watch_clients (self, primary);
  server->has_old_rules = self->rules_obstacle != NULL;
  g_free (server->obstacle);
  server->obstacle = g_strdup (self->rules_obstacle != NULL ? self->rules_obstacle : self->slots_obstacle);
  return is_done;
}

/* After a change of network, the upstream keeps the old WAL sender until wal_sender_timeout. That one holds this
 * replica's slot, and PostgreSQL would count what both have confirmed as two copies. */
static gboolean
end_old_sender (PostgresqlServer *self, const char *node, GError **error)
{
  g_autofree char *conninfo = postgresql_server_dup_conninfo (self, node, NULL);
  g_autofree char *name = postgresql_server_name_standby (self, cluster_resource_get_node_name (self->base.resource));
  g_autofree char *sql = g_strdup_printf (
    "SELECT count(pg_terminate_backend(pid, 1000)) FROM pg_stat_replication WHERE application_name = '%s'", name);

  return g_strcmp0 (node, self->upstream) != 0 || g_strcmp0 (conninfo, self->upstream_conninfo) == 0
         || postgresql_server_execute (self, node, sql, error);
}

/* The startup process stops the WAL receiver only when it has replayed all that it has, and its replay may be paused.
 */
static gboolean
await_disconnection (PostgresqlServer *self, GError **error)
{
  ReplicaServer *server = &self->base;
  gint64 deadline = g_get_monotonic_time () + REPLICA_LOCAL_TIMEOUT_MS * G_TIME_SPAN_MILLISECOND;

  for (guint polls = 1; g_get_monotonic_time () <= deadline; polls++)
    {
      g_autoptr (PGresult) result = postgresql_server_query (self, NULL, RECEIVER_SQL, error);

      if (result == NULL || !postgresql_link_is_true (result, 0, 0))
        return result != NULL;
      if (polls == POLLS_BEFORE_SIGNAL && !PQgetisnull (result, 0, 1))
        replica_server_call (server, server->user, CLUSTER_ARGV ("sh", "-c", "kill \"$0\"", PQgetvalue (result, 0, 1)),
                             NULL);
      if (!replica_server_pause (server, POLL_MS, error))
        return FALSE;
    }
  g_set_error_literal (error, CLUSTER_ERROR, CLUSTER_ERROR_BUSY,
                       _ ("Waiting for PostgreSQL to disconnect from the previous primary"));
  return FALSE;
}

static gboolean
postgresql_follow (ReplicaServer *server, const char *node, GError **error)
{
  PostgresqlServer *self = (PostgresqlServer *) server;

  if (node != NULL && !end_old_sender (self, node, error))
    return FALSE;
  postgresql_config_set_upstream (self, node);
  if (!postgresql_config_apply (self, error))
    return FALSE;
  if (node == NULL)
    return await_disconnection (self, error);
  /* PostgreSQL connects to its upstream only when it has replayed all that it has, and commits may wait for that. */
  if (!self->is_streaming)
    postgresql_role_release_replay (self);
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
  *is_enforced = !self->was_overridden && g_str_equal (PQgetvalue (result, 0, 0), self->standby_names);
  for (guint i = 0; nodes[i] != NULL; i++)
    {
      g_autofree char *name = postgresql_server_name_standby (self, nodes[i]);

      for (int row = 0; row < PQntuples (result); row++)
        if (g_str_equal (PQgetvalue (result, row, 1), name))
          replica_positions_set (positions, nodes[i], postgresql_link_get_number (result, row, 2));
    }
  return TRUE;
}

static gboolean
postgresql_copy (ReplicaServer *server, const char *primary, ReplicaDisposal disposal, GError **error)
{
  return postgresql_carry_fetch ((PostgresqlServer *) server, primary, error)
         && postgresql_copy_replace (server, primary, disposal, error);
}

const ReplicaDriver postgresql_driver = {
  .size = sizeof (PostgresqlServer),
  .user = "postgres",
  .process_name = "^post(gres|master)$",
  .stop_signal = SIGINT,
  .abort_signal = SIGQUIT,
  .has_log = TRUE,
  .choose_version = postgresql_version_adopt,
  .prepare_upgrade = postgresql_upgrade_prepare,
  .locate = postgresql_locate,
  .disconnect = postgresql_server_disconnect,
  .clear = postgresql_server_clear,
  .examine = postgresql_data_examine,
  .seal = postgresql_data_seal,
  .is_occupied = postgresql_data_is_occupied,
  .prepare = postgresql_data_prepare,
  .list_places = postgresql_data_list_places,
  .inspect = postgresql_data_inspect,
  .find_end = postgresql_data_find_end,
  .keeps_unlogged = postgresql_data_keeps_unlogged,
  .start = postgresql_start,
  .stop = postgresql_process_stop,
  .needs_restart = postgresql_process_needs_restart,
  .forward_log = postgresql_forward_log,
  .maintain = postgresql_maintain,
  .read = postgresql_read,
  .follow = postgresql_follow,
  .shadow = postgresql_shadow,
  .is_stranded = postgresql_restore_is_stranded,
  .keep_log = postgresql_diverged_keep,
  .rewind = postgresql_copy_rewind,
  .copy = postgresql_copy,
  .measure_copy = postgresql_copy_measure,
  .check_room = postgresql_data_check_room,
  .check_inheritance = postgresql_role_check_inheritance,
  .finish_replay = postgresql_role_finish_replay,
  .promote = postgresql_role_promote,
  .expect_demotion = postgresql_role_expect_demotion,
  .demote = postgresql_role_demote,
  .enforce = postgresql_enforce,
  .list_replicas = postgresql_list_replicas,
};
