/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#include "postgresql-segment.h"
#include "postgresql-slot-problems.h"
#include "postgresql-slot-store.h"
#include "postgresql-slots.h"
#include "replica-file.h"

/* The columns synced and invalidation_reason do not exist in every version. */
#define OPEN_SQL                                                                                                       \
  "SELECT greatest(pg_last_wal_receive_lsn(), pg_last_wal_replay_lsn()) - '0/0', "                                     \
  "(SELECT restart_lsn - '0/0' FROM pg_replication_slots "                                                             \
  "WHERE slot_name = '" POSTGRESQL_STORE_SLOT "' AND wal_status <> 'lost'), "                                          \
  "pg_size_bytes(current_setting('wal_segment_size')), "                                                               \
  "(SELECT string_agg(slot_name, ',') FROM pg_replication_slots s WHERE NOT temporary "                                \
  "AND to_json(s) ->> 'synced' = 'true' AND to_json(s) ->> 'invalidation_reason' IS NULL)"
#define DROP_SQL                                                                                                       \
  "SELECT pg_drop_replication_slot(slot_name) FROM pg_replication_slots WHERE slot_name = '" POSTGRESQL_STORE_SLOT "'"

gboolean
postgresql_slot_store_open (PostgresqlSlotStore *self, PostgresqlServer *server, GError **error)
{
  g_autoptr (PGresult) result = postgresql_server_query (server, NULL, OPEN_SQL, error);

  if (result == NULL)
    return FALSE;
  postgresql_slot_store_clear (self);
  *self = (PostgresqlSlotStore){ .server = server,
                                 .path = g_build_filename (server->base.directory, POSTGRESQL_STORE, NULL),
                                 .received = postgresql_link_get_number (result, 0, 0),
                                 .kept = postgresql_link_get_number (result, 0, 1),
                                 .segment_size = postgresql_link_get_number (result, 0, 2),
                                 .synchronized = g_strsplit (PQgetvalue (result, 0, 3), ",", -1) };
  return TRUE;
}

void
postgresql_slot_store_clear (PostgresqlSlotStore *self)
{
  g_clear_pointer (&self->path, g_free);
  g_clear_pointer (&self->synchronized, g_strfreev);
}

gboolean
postgresql_slot_store_read (ReplicaServer *server, const char *directory, const char *file, PostgresqlSlotState *state)
{
  guint8 bytes[POSTGRESQL_SLOT_SIZE_MAX];
  gsize size = replica_file_read_at (directory, file, server->uid, 0, bytes, POSTGRESQL_SLOT_HEADER_SIZE)
                 ? postgresql_slot_state_measure (bytes)
                 : 0;

  return size > 0 && replica_file_read_at (directory, file, server->uid, 0, bytes, size)
         && postgresql_slot_state_parse (state, bytes, size);
}

gboolean
postgresql_slot_store_load (const PostgresqlSlotStore *self, const char *name, PostgresqlSlotState *state)
{
  g_autofree char *file = g_strconcat (name, POSTGRESQL_STORE_SUFFIX, NULL);

  return postgresql_slot_store_read (&self->server->base, self->path, file, state);
}

GPtrArray *
postgresql_slot_store_list (ReplicaServer *server)
{
  g_autofree char *path = g_build_filename (server->directory, POSTGRESQL_STORE, NULL);
  GPtrArray *names = replica_file_list (path, "^[a-z0-9_]+\\" POSTGRESQL_STORE_SUFFIX "$");

  for (guint i = names->len; i-- > 0;)
    {
      *strchr (names->pdata[i], '.') = '\0';
      if (postgresql_slot_problems_is_expendable (server->resource, names->pdata[i]))
        g_ptr_array_remove_index (names, i);
    }
  return names;
}

gboolean
postgresql_slot_store_is_usable (const PostgresqlSlotStore *self, const char *name)
{
  g_autoptr (GPtrArray) segments = replica_file_list (self->path, "^[0-9A-F]{24}$");
  g_autoptr (GHashTable) numbers = g_hash_table_new_full (g_int64_hash, g_int64_equal, g_free, NULL);
  PostgresqlSlotState state;

  if (self->kept == 0 || !postgresql_slot_store_load (self, name, &state))
    return FALSE;
  for (guint i = 0; i < segments->len; i++)
    {
      guint64 number = postgresql_segment_parse_number (segments->pdata[i], self->segment_size);

      g_hash_table_add (numbers, g_memdup2 (&number, sizeof number));
    }
  for (guint64 number = state.restart / self->segment_size; number < self->kept / self->segment_size; number++)
    if (!g_hash_table_contains (numbers, &number))
      return FALSE;
  return TRUE;
}

/* A former primary keeps its own slots until it has copies. */
char *
postgresql_slot_store_describe_loss (const PostgresqlSlotStore *self)
{
  ReplicaServer *server = &self->server->base;
  g_autoptr (GPtrArray) names = postgresql_slot_store_list (server);
  g_autofree char *list = NULL, *command = NULL;
  PostgresqlSlotState state;

  for (guint i = names->len; i-- > 0;)
    {
      g_autofree char *own = g_build_filename (server->directory, "pg_replslot", names->pdata[i], NULL);

      if (postgresql_slot_store_is_usable (self, names->pdata[i])
          || postgresql_slot_store_read (server, own, "state", &state))
        g_ptr_array_remove_index (names, i);
    }
  if (names->len == 0)
    return NULL;
  list = postgresql_slot_problems_join (names);
  command = postgresql_slot_problems_format_acceptance (server->resource, names);
  return g_strdup_printf (g_dngettext (GETTEXT_PACKAGE,
                                       "%s is still copying the WAL of the logical slot %s, or has no space for it. "
                                       "To give the slot up, run: %s",
                                       "%s is still copying the WAL of the logical slots %s, or has no space for it. "
                                       "To give the slots up, run: %s",
                                       names->len),
                          cluster_resource_get_node_name (server->resource), list, command);
}

gboolean
postgresql_slot_store_delete (PostgresqlServer *server, GError **error)
{
  g_autofree char *path = g_build_filename (server->base.directory, POSTGRESQL_STORE, NULL);

  g_clear_pointer (&server->holder, PQfinish);
  return !replica_file_exists (server->base.directory, POSTGRESQL_STORE)
         || (postgresql_server_execute (server, NULL, DROP_SQL, error)
             && replica_server_call (&server->base, server->base.user, CLUSTER_ARGV ("rm", "-rf", "--", path), error));
}
