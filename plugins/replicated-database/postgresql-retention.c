/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#include "postgresql-retention.h"
#include "postgresql-slots.h"
#include "replica-file.h"
#include "replica-storage.h"

/*
 * One slot per server stays at the position of the node that is furthest behind. Nobody streams through it, so it holds
 * back no vacuum. The module enforces the limit, because max_slot_wal_keep_size would also invalidate the user's slots.
 */

/* The names of the nodes that are waited for. After a restart, the slot itself stands in for their positions. */
#define NODES_FILE "other-copies"

/* The row without a name is the primary. To be rewound later, it needs the log from its last checkpoint. */
#define POSITIONS_SQL                                                                                                  \
  "SELECT '', redo_lsn - '0/0' FROM pg_control_checkpoint() UNION ALL "                                                \
  "SELECT application_name, replay_lsn - '0/0' FROM pg_stat_replication "                                              \
  "WHERE usename = '" REPLICA_USER "' AND replay_lsn IS NOT NULL"

#define OWN_SQL                                                                                                        \
  "SELECT CASE WHEN pg_is_in_recovery() THEN pg_last_wal_replay_lsn() ELSE pg_current_wal_flush_lsn() END - '0/0', "   \
  "slot_name IS NOT NULL, CASE WHEN wal_status <> 'lost' THEN restart_lsn - '0/0' END, "                               \
  "current_setting('max_replication_slots')::int > (SELECT count(*) FROM pg_replication_slots) "                       \
  "FROM (SELECT) one LEFT JOIN pg_replication_slots ON slot_name = '" POSTGRESQL_CATCH_UP_SLOT "'"

#define CREATE_SQL "SELECT pg_create_physical_replication_slot('" POSTGRESQL_CATCH_UP_SLOT "', true)"
#define DROP_SQL "SELECT pg_drop_replication_slot('" POSTGRESQL_CATCH_UP_SLOT "')"
#define ADVANCE_SQL                                                                                                    \
  "SELECT pg_replication_slot_advance('" POSTGRESQL_CATCH_UP_SLOT "', '0/0'::pg_lsn + %" G_GUINT64_FORMAT ")"

static void
load_nodes (PostgresqlServer *self, guint64 position)
{
  g_auto (GStrv) nodes = NULL;

  self->stored_copies = replica_file_read (self->base.state_directory, NODES_FILE, self->base.uid, NULL);
  self->other_copies = replica_positions_new ();
  nodes = g_strsplit (self->stored_copies != NULL ? self->stored_copies : "", "\n", -1);
  for (guint i = 0; nodes[i] != NULL; i++)
    if (*nodes[i] != '\0')
      replica_positions_set (self->other_copies, nodes[i], position);
}

static void
store_nodes (PostgresqlServer *self)
{
  ReplicaServer *server = &self->base;
  g_autoptr (GList) nodes = g_list_sort (g_hash_table_get_keys (self->other_copies), (GCompareFunc) strcmp);
  g_autoptr (GString) text = g_string_new (NULL);

  for (GList *item = nodes; item != NULL; item = item->next)
    g_string_append_printf (text, "%s\n", (char *) item->data);
  if (g_strcmp0 (text->str, self->stored_copies) == 0
      || !replica_file_write (server->state_directory, NODES_FILE, text->str, server->uid, server->gid, NULL))
    return;
  g_free (self->stored_copies);
  self->stored_copies = g_strdup (text->str);
}

/* Returns the other nodes that are connected now, with their positions. */
static GHashTable *
list_present (PostgresqlServer *self, const char *primary, PGresult *positions)
{
  g_auto (GStrv) nodes = cluster_resource_dup_nodes (self->base.resource, CLUSTER_NODES_ALL);
  GHashTable *present = replica_positions_new ();

  for (guint i = 0; nodes[i] != NULL; i++)
    {
      g_autofree char *name = postgresql_server_name_standby (self, nodes[i]);

      for (int row = 0; row < PQntuples (positions); row++)
        if (g_str_equal (PQgetvalue (positions, row, 0), g_strcmp0 (nodes[i], primary) == 0 ? "" : name))
          replica_positions_set (present, nodes[i], postgresql_link_get_number (positions, row, 1));
    }
  g_hash_table_remove (present, cluster_resource_get_node_name (self->base.resource));
  return present;
}

/* The slot takes at most half of the space that would be free without it. */
static guint64
find_limit (ReplicaServer *server)
{
  g_autofree char *log = g_build_filename (server->directory, "pg_wal", NULL);
  guint64 limit = (guint64) cluster_resource_get_integer (server->resource, "CatchUpLimitMb") << 20;
  guint64 available = replica_storage_get_free_bytes (log);

  return MIN (limit, available);
}

/* Forgets the nodes that were evicted or are beyond the limit, and returns the lowest position of the others. */
static guint64
find_target (PostgresqlServer *self, GHashTable *present, guint64 own)
{
  guint64 limit = find_limit (&self->base), target = own;
  g_autoptr (GString) absent = g_string_new (NULL);
  GHashTableIter iter;
  gpointer node, value;

  for (g_hash_table_iter_init (&iter, present); g_hash_table_iter_next (&iter, &node, &value);)
    replica_positions_set (self->other_copies, node, *(guint64 *) value);
  for (g_hash_table_iter_init (&iter, self->other_copies); g_hash_table_iter_next (&iter, &node, &value);)
    {
      g_autofree char *address = replica_server_dup_address (&self->base, node, NULL);
      guint64 position = MIN (*(guint64 *) value, own);
      gboolean is_absent = !g_hash_table_contains (present, node);

      if (own - position <= limit)
        target = MIN (target, position);
      if (is_absent && own - position > limit)
        cluster_resource_log (self->base.resource, G_LOG_LEVEL_WARNING,
                              _ ("WAL is no longer kept for %s, because it exceeds CatchUpLimitMb or the free space"),
                              (char *) node);
      if (is_absent && (address == NULL || own - position > limit))
        g_hash_table_iter_remove (&iter);
      else if (is_absent)
        g_string_append_printf (absent, absent->len > 0 ? ", %s" : "%s", (char *) node);
    }
  replica_server_show (&self->base, "WAL is kept for", absent->str);
  return target;
}

gboolean
postgresql_retention_update (PostgresqlServer *self, const char *primary, GError **error)
{
  gboolean is_wanted = cluster_resource_get_integer (self->base.resource, "CatchUpLimitMb") > 0;
  g_autoptr (PGresult) positions = postgresql_server_query (self, primary, POSITIONS_SQL, error);
  g_autoptr (PGresult) own = positions != NULL ? postgresql_server_query (self, NULL, OWN_SQL, error) : NULL;
  g_autoptr (GHashTable) present = NULL;
  g_autofree char *sql = NULL;
  guint64 held, target;

  if (own == NULL)
    return FALSE;
  held = postgresql_link_get_number (own, 0, 2);
  if (!postgresql_link_is_true (own, 0, 1))
    {
      gboolean can_create = postgresql_link_is_true (own, 0, 3);

      replica_server_show (&self->base, "WAL is kept for",
                           is_wanted && !can_create ? _ ("no replica, because max_replication_slots is too low")
                                                    : NULL);
      return !is_wanted || !can_create || postgresql_server_execute (self, NULL, CREATE_SQL, error);
    }
  if (!is_wanted || held == 0)
    return postgresql_server_execute (self, NULL, DROP_SQL, error);
  if (self->other_copies == NULL)
    load_nodes (self, held);
  present = list_present (self, primary, positions);
  target = find_target (self, present, postgresql_link_get_number (own, 0, 0));
  store_nodes (self);
  sql = g_strdup_printf (ADVANCE_SQL, target);
  return target <= held || postgresql_server_execute (self, NULL, sql, error);
}
