/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-error.h"
#include "postgresql-admission.h"
#include "postgresql-config.h"
#include "postgresql-data.h"
#include "postgresql-process.h"
#include "postgresql-role.h"
#include "postgresql-slot-revival.h"
#include "replica-file.h"

#define POLL_MS 5

#define REPLAY_SQL                                                                                                     \
  "SELECT pg_last_wal_replay_lsn() - '0/0', "                                                                          \
  "pg_last_wal_receive_lsn() <= pg_last_wal_replay_lsn() OR bool_or(wait_event = 'RecoveryRetrieveRetryInterval'), "   \
  "pg_is_wal_replay_paused(), "                                                                                        \
  "bool_or(wait_event_type IN ('Lock', 'BufferPin') OR wait_event LIKE 'RecoveryConflict%') "                          \
  "FROM pg_stat_activity WHERE backend_type = 'startup'"
#define END_QUERIES_SQL                                                                                                \
  "SELECT count(pg_terminate_backend(pid)) FROM pg_stat_activity WHERE backend_type = 'client backend' "               \
  "AND state <> 'idle' AND pid <> pg_backend_pid() AND usename <> '" REPLICA_USER "'"

/* Waits until the server is a primary, or without @start until it answers. A recovery may take any time. Any other
 * state must end within CheckTimeoutMs. */
static gboolean
await_server (PostgresqlServer *self, guint64 *start, GError **error)
{
  gint64 limit = cluster_resource_get_integer (self->base.resource, "CheckTimeoutMs") * G_TIME_SPAN_MILLISECOND;
  gint64 began = g_get_monotonic_time (), busy_at = began;

  do
    {
      g_autoptr (GError) problem = NULL;
      g_autoptr (PGresult) result = postgresql_server_query (
        self, NULL, "SELECT NOT pg_is_in_recovery(), pg_last_wal_replay_lsn() - '0/0'", &problem);

      if (result != NULL && start == NULL)
        return TRUE;
      if (result != NULL && postgresql_link_is_true (result, 0, 0))
        {
          *start = MAX (*start, postgresql_link_get_number (result, 0, 1));
          return TRUE;
        }
      if (g_error_matches (problem, CLUSTER_ERROR, CLUSTER_ERROR_NOT_READY))
        {
          busy_at = g_get_monotonic_time ();
          replica_server_report (&self->base, _ ("replaying the log"));
        }
      else if (g_get_monotonic_time () > busy_at + limit)
        {
          g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED, _ ("PostgreSQL has not become writable. %s"),
                       problem != NULL ? problem->message : "");
          return FALSE;
        }
      else if (problem != NULL && !postgresql_config_write (self, error))
        return FALSE;
    }
  while (replica_server_pause (&self->base,
                               (guint) CLAMP ((busy_at - began) / G_TIME_SPAN_MILLISECOND / 8, POLL_MS, 1000), error));
  return FALSE;
}

/* Neither a paused replay nor a long query on the replica may keep all other clients waiting. @state is the result of
 * REPLAY_SQL. */
static gboolean
release_replay (PostgresqlServer *self, const PGresult *state, GError **error)
{
  return (!postgresql_link_is_true (state, 0, 2)
          || postgresql_server_execute (self, NULL, "SELECT pg_wal_replay_resume()", error))
         && (!postgresql_link_is_true (state, 0, 3) || postgresql_server_execute (self, NULL, END_QUERIES_SQL, error));
}

void
postgresql_role_release_replay (PostgresqlServer *self)
{
  g_autoptr (PGresult) state = postgresql_server_query (self, NULL, REPLAY_SQL, NULL);

  if (state != NULL)
    release_replay (self, state, NULL);
}

gboolean
postgresql_role_finish_replay (ReplicaServer *server, GError **error)
{
  PostgresqlServer *self = (PostgresqlServer *) server;
  gint64 limit = cluster_resource_get_integer (server->resource, "CheckTimeoutMs") * G_TIME_SPAN_MILLISECOND;
  gint64 moved_at = g_get_monotonic_time ();
  guint64 position = 0;

  do
    {
      g_autoptr (PGresult) result = postgresql_server_query (self, NULL, REPLAY_SQL, error);

      if (result == NULL || postgresql_link_is_true (result, 0, 1))
        return result != NULL;
      if (postgresql_link_get_number (result, 0, 0) > position)
        {
          position = postgresql_link_get_number (result, 0, 0);
          moved_at = g_get_monotonic_time ();
          replica_server_report (server, _ ("replaying the log"));
        }
      else if (g_get_monotonic_time () > moved_at + limit)
        {
          g_set_error_literal (error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED,
                               _ ("PostgreSQL has stopped replaying its log"));
          return FALSE;
        }
      else if (!release_replay (self, result, error))
        return FALSE;
    }
  while (replica_server_pause (server, POLL_MS, error));
  return FALSE;
}

gboolean
postgresql_role_check_inheritance (ReplicaServer *server, GError **error)
{
  return postgresql_admission_check (server, error)
         && postgresql_slot_revival_check ((PostgresqlServer *) server, error);
}

/* The slots must exist before the server can remove a catalog row, or accept a consumer. */
static gboolean
revive_slots (PostgresqlServer *self, guint64 *reach, GError **error)
{
  if (!postgresql_slot_revival_install (self, reach, error))
    return FALSE;
  return self->base.process != NULL
         || (postgresql_process_start (self, POSTGRESQL_MODE_STANDBY, NULL, error) && await_server (self, NULL, error)
             && postgresql_role_finish_replay (&self->base, error));
}

/* A server that starts as a primary keeps its unlogged tables, and only such a server can lower its limits. */
gboolean
postgresql_role_promote (ReplicaServer *server,
                         const ReplicaRule *rule,
                         gboolean is_planned,
                         guint64 *start,
                         GError **error)
{
  PostgresqlServer *self = (PostgresqlServer *) server;
  g_autofree char *raised = NULL;
  gboolean has_begun;
  guint64 reach = 0;

  postgresql_admission_restore (self);
  if (server->process != NULL && !revive_slots (self, &reach, error))
    return FALSE;
  postgresql_config_set_upstream (self, NULL);
  postgresql_config_set_rule (self, rule->copies > 0 ? rule : NULL);
  if (server->process == NULL)
    has_begun = postgresql_process_start (
      self, server->findings.wants_recovery ? POSTGRESQL_MODE_RECOVERY : POSTGRESQL_MODE_PRIMARY, NULL, error);
  else
    has_begun = postgresql_config_apply (self, error)
                && postgresql_server_execute (self, NULL, "SELECT pg_promote(false)", error);
  if (!has_begun || !await_server (self, start, error) || !postgresql_slot_revival_overtake (self, reach, error))
    return FALSE;
  raised = postgresql_process_list_raised_limits (self);
  if (self->mode != POSTGRESQL_MODE_RECOVERY && (*raised == '\0' || !is_planned))
    return TRUE;
  return postgresql_process_stop (server, error)
         && postgresql_process_start (self, POSTGRESQL_MODE_PRIMARY, NULL, error) && await_server (self, start, error);
}

/* The shutdown then has little left to write. */
void
postgresql_role_expect_demotion (ReplicaServer *server)
{
  postgresql_server_checkpoint ((PostgresqlServer *) server, NULL, NULL);
}

/* PostgreSQL cannot turn a running primary into a standby. The last record of a clean shutdown is its checkpoint,
 * and a copy has that record if it has replayed beyond its start. */
gboolean
postgresql_role_demote (ReplicaServer *server, guint64 *end, GError **error)
{
  g_autofree char *control = NULL;

  postgresql_admission_hand_over ((PostgresqlServer *) server);
  if (!postgresql_process_stop (server, error)
      || !replica_file_write (server->directory, "standby.signal", "", server->uid, server->gid, error))
    return FALSE;
  control = postgresql_server_read_control ((PostgresqlServer *) server, NULL);
  if (control != NULL && postgresql_data_is_shut_down (server))
    *end = postgresql_server_find_control_position (control, "Latest checkpoint location:") + 1;
  return TRUE;
}
