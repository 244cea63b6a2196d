/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "postgresql-slot-hold.h"
#include "postgresql-slots.h"

/* A replica that hangs must not fill the primary's disk. */
#define SESSION_SQL                                                                                                    \
  "SET application_name = '" POSTGRESQL_HOLD_SESSION "%s'; SET idle_session_timeout = '5 min'; "                       \
  "SET tcp_keepalives_idle = 60"

/* The hold is a copy of the oldest slot. It leaves two free slots to the site, which is what a new subscription needs.
 */
#define FACTS_SQL                                                                                                      \
  "WITH own AS (SELECT slot_name, row_number() OVER (ORDER BY age(catalog_xmin), restart_lsn DESC) AS rank "           \
  "FROM pg_replication_slots WHERE temporary AND active_pid = pg_backend_pid()), "                                     \
  "next AS (SELECT slot_name AS source, '" POSTGRESQL_SLOT_PREFIX "hold_' || pg_backend_pid() || '_' || "              \
  "left(md5(concat(catalog_xmin, restart_lsn)), 8) AS name, current_setting('max_replication_slots')::int "            \
  "- (SELECT count(*) FROM pg_replication_slots) AS free "                                                             \
  "FROM pg_replication_slots s WHERE " POSTGRESQL_IS_LOGICAL " ORDER BY age(catalog_xmin) DESC, restart_lsn LIMIT 1) "
/* The copies are at least as new as the newest hold, which the last round has made. */
#define RELEASE_SQL                                                                                                    \
  FACTS_SQL "SELECT pg_drop_replication_slot(slot_name) FROM own, next "                                               \
            "WHERE rank > 1 OR free < 2 OR (free = 2 AND slot_name <> name)"
#define TAKE_SQL                                                                                                       \
  FACTS_SQL "SELECT pg_copy_logical_replication_slot(source, name, true, 'pgoutput') FROM next "                       \
            "WHERE free > 2 AND NOT EXISTS (SELECT FROM own WHERE slot_name = name)"

static gboolean
run (PostgresqlServer *self, const char *sql, GError **error)
{
  g_autoptr (PGresult) result =
    postgresql_link_query (self->holder, sql, REPLICA_PEER_TIMEOUT_MS, self->base.ending, error);

  if (result == NULL)
    g_clear_pointer (&self->holder, PQfinish);
  return result != NULL;
}

gboolean
postgresql_slot_hold_update (PostgresqlServer *self, const char *primary, gboolean is_behind, GError **error)
{
  g_autofree char *own = postgresql_server_name_standby (self, cluster_resource_get_node_name (self->base.resource));
  g_autofree char *name = g_compute_checksum_for_string (G_CHECKSUM_MD5, own, -1);
  g_autofree char *session = g_strdup_printf (SESSION_SQL, name);

  /* The name has the generation, so it changes with the primary. */
  if (self->holder != NULL && !g_str_has_suffix (PQparameterStatus (self->holder, "application_name"), name))
    g_clear_pointer (&self->holder, PQfinish);
  if (self->holder == NULL)
    {
      self->holder = postgresql_server_connect (self, primary, error);
      if (self->holder == NULL || !run (self, session, error))
        return FALSE;
    }
  return run (self, is_behind ? "SELECT" : RELEASE_SQL "; " TAKE_SQL, error);
}
