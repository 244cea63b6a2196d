/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "postgresql-slot-copies.h"
#include "postgresql-slot-store.h"
#include "postgresql-slots.h"

#define PREFIX POSTGRESQL_SLOT_PREFIX
#define NOT_RETAINING "coalesce(slot_name, '') NOT IN ('" POSTGRESQL_CATCH_UP_SLOT "', '" POSTGRESQL_STORE_SLOT "')"
/* Only the synchronization can drop its copies, so a replica that has any asks for it with this session name. */
#define HAS_COPIES "cluster-server (synchronized slots)"

/* The name of a slot consists of letters, digits and underscores, so the JSON needs no quoting. */
#define PRIMARY_SQL                                                                                                    \
  "SELECT (SELECT coalesce(json_object_agg(slot_name, restart_lsn), '{}') FROM pg_replication_slots "                  \
  "WHERE slot_type = 'physical' AND NOT temporary AND NOT starts_with(slot_name, '" PREFIX "')), "                     \
  "(SELECT slot_name FROM pg_replication_slots WHERE slot_name = '" PREFIX "' || md5('%s')), "                         \
  "EXISTS (SELECT FROM pg_stat_replication WHERE application_name = '%s' AND state = 'streaming')"

/* A slot that is dropped because it cannot advance is created again by MIRROR_SQL. */
#define PRUNE_SQL                                                                                                              \
  "SELECT slot_name, slot_type = 'logical' AND slot_name <> ALL (%s), pg_drop_replication_slot(slot_name) "                    \
  "FROM pg_replication_slots s LEFT JOIN json_each_text('%s') ON key = slot_name "                                             \
  "WHERE (slot_type = 'physical' OR %s) AND NOT active AND to_json(s) ->> 'synced' IS DISTINCT FROM 'true' AND " NOT_RETAINING \
  " AND (key IS NULL OR (value IS NULL) <> (restart_lsn IS NULL) OR s.xmin IS NOT NULL OR wal_status = 'lost')"
#define MIRROR_SQL                                                                                                     \
  "SELECT CASE WHEN slot_name IS NULL THEN pg_create_physical_replication_slot(key, value IS NOT NULL)::text "         \
  "WHEN NOT active AND value IS NOT NULL AND least(value::pg_lsn, pg_last_wal_replay_lsn()) > restart_lsn "            \
  "THEN pg_replication_slot_advance(key, value::pg_lsn)::text END "                                                    \
  "FROM json_each_text('%s') LEFT JOIN pg_replication_slots ON key = slot_name"

/* The replicas in the commit rule keep their slots while they reconnect. */
#define WANTED_SQL                                                                                                     \
  "WITH wanted (name) AS (SELECT '" PREFIX "' || md5(standby) FROM ("                                                  \
  "SELECT (regexp_matches(current_setting('synchronous_standby_names'), '\"([^\" ]+/[0-9]+)\"', 'g'))[1] UNION "       \
  "SELECT application_name FROM pg_stat_replication WHERE usename = '" REPLICA_USER "' "                               \
  "AND application_name LIKE '%/%') standbys (standby) "                                                               \
  "WHERE EXISTS (SELECT FROM pg_replication_slots WHERE failover) "                                                    \
  "OR EXISTS (SELECT FROM pg_stat_activity WHERE application_name = '" HAS_COPIES "')) "
#define PROVIDE_SQL                                                                                                    \
  WANTED_SQL "SELECT CASE WHEN slot_name IS NULL THEN pg_create_physical_replication_slot(name, true)::text "          \
             "WHEN starts_with(slot_name, '" PREFIX "') AND NOT temporary AND (name IS NULL OR wal_status = 'lost') "  \
             "THEN CASE WHEN active THEN pg_terminate_backend(active_pid, 1000)::text ELSE '' END "                    \
             "|| pg_drop_replication_slot(slot_name) END "                                                             \
             "FROM wanted FULL JOIN pg_replication_slots ON name = slot_name::text WHERE " NOT_RETAINING "; "          \
             "SELECT string_agg(slot_name, ',' ORDER BY slot_name) FROM pg_replication_slots "                         \
             "WHERE starts_with(slot_name, '" PREFIX "') AND NOT temporary AND " NOT_RETAINING

static gboolean
announce_copies (PostgresqlServer *self, const char *primary, GError **error)
{
  gboolean has_copies;

  return postgresql_server_ask (self, NULL, "SELECT count(*) > 0 FROM pg_replication_slots WHERE synced", &has_copies,
                                error)
         && postgresql_server_execute (
           self, primary, has_copies ? "SET application_name = '" HAS_COPIES "'" : "SET application_name = ''", error);
}

/* @physical has the primary's physical slots, as JSON, and @logical its others. A former primary keeps its own logical
 * slots until it has fetched the log for their copies. */
static gboolean
prune (PostgresqlServer *self, const char *physical, const char *logical, gboolean is_fetching, GError **error)
{
  g_autofree char *sql = g_strdup_printf (PRUNE_SQL, logical, physical, is_fetching ? "false" : "true");
  g_autoptr (PGresult) dropped = postgresql_server_query (self, NULL, sql, error);

  for (int row = 0; row < PQntuples (dropped); row++)
    if (postgresql_link_is_true (dropped, row, 1))
      cluster_resource_log (self->base.resource, G_LOG_LEVEL_WARNING,
                            _ ("The logical slot %s was dropped, because this node is a replica. Create it on the "
                               "primary, and synchronize its consumer again"),
                            PQgetvalue (dropped, row, 0));
  return dropped != NULL;
}

gboolean
postgresql_slots_mirror (PostgresqlServer *self, const char *primary, GError **error)
{
  g_autofree char *name = postgresql_server_name_standby (self, cluster_resource_get_node_name (self->base.resource));
  g_autofree char *question = g_strdup_printf (PRIMARY_SQL, name, name);
  g_autoptr (PGresult) result = postgresql_server_query (self, primary, question, error);
  g_autofree char *sql = NULL, *logical = NULL;
  gboolean is_copied, is_fetching;

  if (result == NULL)
    return FALSE;
  g_clear_pointer (&self->standby_slots, g_free);
  g_free (self->own_slot);
  self->own_slot = PQgetisnull (result, 0, 1) ? NULL : g_strdup (PQgetvalue (result, 0, 1));
  if (postgresql_link_is_true (result, 0, 2))
    g_clear_pointer (&self->anchor, PQfinish);
  sql = g_strdup_printf (MIRROR_SQL, PQgetvalue (result, 0, 0));
  /* A failure must not keep the other slots from advancing. */
  is_copied = postgresql_slot_copies_update (self, primary, &logical, &is_fetching, error);
  if (!is_copied)
    error = NULL;
  return logical != NULL && prune (self, PQgetvalue (result, 0, 0), logical, is_fetching, error)
         && postgresql_server_execute (self, NULL, sql, error)
         && (self->version < 17 || announce_copies (self, primary, error)) && is_copied;
}

gboolean
postgresql_slots_provide (PostgresqlServer *self, GError **error)
{
  g_autoptr (PGresult) result = NULL;

  /* Until the promotion is complete, the node can become a replica again. */
  if (self->base.promoted_generation == 0 && !postgresql_slot_store_delete (self, error))
    return FALSE;
  result = self->version >= 17 ? postgresql_server_query (self, NULL, PROVIDE_SQL, error) : NULL;
  if (result == NULL)
    return self->version < 17;
  g_free (self->standby_slots);
  self->standby_slots = g_strdup (PQgetvalue (result, 0, 0));
  return TRUE;
}

/* A temporary slot goes away with its connection. Without it, the copy relies on wal_keep_size. */
void
postgresql_slots_anchor (PostgresqlServer *self, const char *primary)
{
  PQfinish (self->anchor);
  self->anchor = postgresql_server_connect (self, primary, NULL);
  if (self->anchor != NULL)
    PQclear (postgresql_link_query (self->anchor,
                                    "SET tcp_keepalives_idle = 60; "
                                    "SELECT pg_create_physical_replication_slot('" PREFIX
                                    "' || pg_backend_pid(), true, true)",
                                    REPLICA_LOCAL_TIMEOUT_MS, self->base.ending, NULL));
}
