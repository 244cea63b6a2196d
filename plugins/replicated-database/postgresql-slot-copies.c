/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#include "cluster-error.h"
#include "postgresql-segment.h"
#include "postgresql-slot-copies.h"
#include "postgresql-slot-hold.h"
#include "postgresql-slot-problems.h"
#include "postgresql-slot-store.h"
#include "postgresql-slots.h"
#include "replica-file.h"
#include "replica-storage.h"
#include "site-file.h"

#define CHUNK_BYTES (1 << 20)
/* A round begins no further file after this time. */
#define FETCH_TIME (G_TIME_SPAN_SECOND / 2)
/* The primary keeps its log for an older copy, so a replica that stays behind the consumer gives that copy up. */
#define TRAIL_MAX (1 << 30)

#define SLOTS_SQL                                                                                                      \
  "SELECT slot_name, confirmed_flush_lsn - '0/0', "                                                                    \
  "pg_read_binary_file('pg_replslot/' || slot_name || '/state', 0, 4096, true), pg_current_wal_flush_lsn() - '0/0' "   \
  "FROM pg_replication_slots s WHERE " POSTGRESQL_IS_LOGICAL " ORDER BY 1"
#define STAYS_SQL                                                                                                      \
  "SELECT EXISTS (SELECT FROM pg_replication_slots "                                                                   \
  "WHERE slot_name = '%s' AND restart_lsn - '0/0' = %" G_GUINT64_FORMAT ")"
/* Decoding reads a segment from the newest timeline that has it. The nearest segments come first. A mapping is named
 * after the position of its rewrite. */
#define FILES_SQL                                                                                                      \
  "SELECT 'pg_logical/mappings', name, (pg_stat_file('pg_logical/mappings/' || name, true)).size, '' "                 \
  "FROM pg_ls_dir('pg_logical/mappings', true, false) name WHERE translate(substring(name "                            \
  "FROM '^map-\\w+-\\w+-(\\w+)-\\w+-\\w+$'), '_', '/')::pg_lsn - '0/0' <= %" G_GUINT64_FORMAT " UNION ALL "            \
  "SELECT 'pg_wal', max(name COLLATE \"C\"), %" G_GUINT64_FORMAT ", right(name, 16) COLLATE \"C\" "                    \
  "FROM pg_ls_dir('pg_wal', true, false) name WHERE name ~ '^[0-9A-F]{24}$' "                                          \
  "AND right(name, 16) COLLATE \"C\" >= '%s' AND right(name, 16) COLLATE \"C\" < '%s' GROUP BY 4 ORDER BY 1, 4 DESC"
#define KEEP_SQL                                                                                                       \
  "SELECT pg_drop_replication_slot(slot_name) FROM pg_replication_slots WHERE slot_name = '" POSTGRESQL_STORE_SLOT     \
  "'; SELECT pg_create_physical_replication_slot('" POSTGRESQL_STORE_SLOT "', true)"
#define ADVANCE_SQL                                                                                                    \
  "SELECT pg_replication_slot_advance('" POSTGRESQL_STORE_SLOT "', '0/0'::pg_lsn + %" G_GUINT64_FORMAT ") "            \
  "WHERE pg_last_wal_replay_lsn() - '0/0' > %" G_GUINT64_FORMAT

enum
{
  COLUMN_NAME,
  COLUMN_CONFIRMED,
  COLUMN_STATE,
  COLUMN_END,
};

typedef struct
{
  PostgresqlSlotStore store;
  const char *primary;
  GHashTable *needed; /* the names of the files that stay */
  guint64 room;       /* for the log of a slot */
  guint64 oldest;     /* the first position that a copy needs */
  gboolean is_behind; /* a copy is older than the primary's slot */
  gboolean is_fetching;
  GError *error; /* the first one. The update goes on, because the log must be released in any case */
} Update;

static void
update_clear (Update *update)
{
  postgresql_slot_store_clear (&update->store);
  g_hash_table_unref (update->needed);
  g_clear_error (&update->error);
}

G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (Update, update_clear)

static GError **
next_error (Update *update)
{
  return update->error == NULL ? &update->error : NULL;
}

static gsize
append_value (GByteArray *bytes, const PGresult *result, int row, int column)
{
  size_t size = 0;
  guint8 *data = PQunescapeBytea ((const guint8 *) PQgetvalue (result, row, column), &size);

  g_byte_array_append (bytes, data, (guint) size);
  PQfreemem (data);
  return size;
}

static gboolean
write_file (const Update *update, const char *name, const void *data, gsize size, GError **error)
{
  ReplicaServer *server = &update->store.server->base;

  return replica_file_write_bytes (update->store.path, name, data, size, server->uid, server->gid, error);
}

/* A file that the primary does not have is no error. */
static gboolean
fetch_file (const Update *update, const char *directory, const char *name, GError **error)
{
  g_autoptr (GByteArray) bytes = g_byte_array_new ();

  for (;;)
    {
      g_autofree char *sql =
        g_strdup_printf ("SELECT pg_read_binary_file('%s/%s', %u, %d, true)", directory, name, bytes->len, CHUNK_BYTES);
      g_autoptr (PGresult) chunk = postgresql_server_query (update->store.server, update->primary, sql, error);

      if (chunk == NULL || PQgetisnull (chunk, 0, 0))
        return chunk != NULL;
      if (append_value (bytes, chunk, 0, 0) < CHUNK_BYTES)
        return write_file (update, name, bytes->data, bytes->len, error);
    }
}

static char *
name_snapshot (guint64 position)
{
  return g_strdup_printf ("%X-%X.snap", (guint32) (position >> 32), (guint32) position);
}

/* Without its snapshot, a slot would silently skip the commits until it has built another one. A snapshot may be
 * missing because none is needed, or because the slot has moved on. */
static gboolean
fetch_snapshot (Update *update, const char *name, guint64 position)
{
  g_autofree char *file = name_snapshot (position), *sql = g_strdup_printf (STAYS_SQL, name, position);
  gboolean stays;

  return fetch_file (update, "pg_logical/snapshots", file, next_error (update))
         && (replica_file_exists (update->store.path, file)
             || (postgresql_server_ask (update->store.server, update->primary, sql, &stays, next_error (update))
                 && stays));
}

/* A copy must not refer to log that this replica may never get. */
static void
update_slot (Update *update, const PGresult *slots, int row)
{
  const PostgresqlSlotStore *store = &update->store;
  const char *name = PQgetvalue (slots, row, COLUMN_NAME);
  g_autofree char *file = g_strconcat (name, POSTGRESQL_STORE_SUFFIX, NULL);
  guint64 confirmed = postgresql_link_get_number (slots, row, COLUMN_CONFIRMED);
  g_autoptr (GByteArray) bytes = g_byte_array_new ();
  PostgresqlSlotState old, new;
  gboolean has_old = postgresql_slot_store_load (store, name, &old), has_new;
  const PostgresqlSlotState *state = NULL;

  append_value (bytes, slots, row, COLUMN_STATE);
  has_new = postgresql_slot_state_parse (&new, bytes->data, bytes->len) && new.confirmed <= store->received
            && store->received - new.restart <= update->room
            && ((has_old && old.restart == new.restart) || fetch_snapshot (update, name, new.restart));
  if (has_new)
    {
      postgresql_slot_state_confirm (&new, MIN (confirmed, store->received));
      state = &new;
    }
  else if (has_old && confirmed <= old.confirmed + TRAIL_MAX && store->received <= old.restart + update->room)
    state = &old;
  g_hash_table_add (update->needed, g_strdup (file));
  if (state == NULL && (has_old || !replica_file_exists (store->path, file)))
    write_file (update, file, "", 0, next_error (update));
  if (state == NULL)
    return;
  if (has_old && (old.size != state->size || memcmp (old.bytes, state->bytes, old.size) != 0)
      && !write_file (update, file, state->bytes, state->size, next_error (update)))
    state = &old;
  else if (!has_old)
    write_file (update, file, state->bytes, state->size, next_error (update));
  update->is_behind |= state == &old;
  g_hash_table_add (update->needed, name_snapshot (state->restart));
  update->oldest = MIN (update->oldest, state->restart);
}

static gboolean
update_files (Update *update, GError **error)
{
  const PostgresqlSlotStore *store = &update->store;
  guint64 size = store->segment_size;
  g_autofree char *first = postgresql_segment_format (0, MIN (update->oldest, store->kept) / size, size);
  g_autofree char *end = postgresql_segment_format (0, store->kept / size, size);
  g_autofree char *sql = g_strdup_printf (FILES_SQL, store->received, size, first + 8, end + 8);
  g_autoptr (PGresult) files = postgresql_server_query (store->server, update->primary, sql, error);
  gint64 deadline = g_get_monotonic_time () + FETCH_TIME;

  for (int row = 0; row < PQntuples (files); row++)
    {
      const char *name = PQgetvalue (files, row, 1);
      g_autofree char *path = g_build_filename (store->path, name, NULL);
      struct stat status;

      g_hash_table_add (update->needed, g_strdup (name));
      if (lstat (path, &status) == 0 && (guint64) status.st_size == postgresql_link_get_number (files, row, 2))
        continue;
      update->is_fetching |= g_get_monotonic_time () > deadline;
      if (!update->is_fetching && !fetch_file (update, PQgetvalue (files, row, 0), name, error))
        return FALSE;
    }
  return files != NULL;
}

static void
release_log (Update *update)
{
  const PostgresqlSlotStore *store = &update->store;
  guint64 target = MIN (update->oldest, store->received);
  g_autofree char *sql = g_strdup_printf (ADVANCE_SQL, target, store->kept);

  if (target > store->kept)
    postgresql_server_execute (store->server, NULL, sql, next_error (update));
}

static void
remove_unneeded (Update *update)
{
  const PostgresqlSlotStore *store = &update->store;
  g_autoptr (GPtrArray) names = replica_file_list (store->path, "");

  for (guint i = 0; i < names->len; i++)
    if (!g_hash_table_contains (update->needed, names->pdata[i]))
      replica_file_remove (store->path, names->pdata[i], store->server->base.uid, next_error (update));
}

/* The copies leave a quarter of the space that would be free without them. */
static guint64
measure_room (const PostgresqlSlotStore *store)
{
  g_autoptr (GPtrArray) segments = replica_file_list (store->path, "^[0-9A-F]{24}$");
  guint64 used =
    (store->kept != 0 ? store->received - MIN (store->kept, store->received) : 0) + segments->len * store->segment_size;

  return (MIN (replica_storage_get_free_bytes (store->path), G_MAXUINT64 / 4) + used) / 4 * 3;
}

static void
update_store (Update *update, const PGresult *slots, GArray *rows)
{
  PostgresqlSlotStore *store = &update->store;
  PostgresqlServer *self = store->server;

  if (!replica_file_exists (self->base.directory, POSTGRESQL_STORE))
    site_file_make_directory (store->path, self->base.user);
  if (store->kept == 0 && postgresql_server_execute (self, NULL, KEEP_SQL, next_error (update)))
    postgresql_slot_store_open (store, self, next_error (update));
  update->room = measure_room (store);
  for (guint i = 0; i < rows->len; i++)
    update_slot (update, slots, g_array_index (rows, int, i));
  if (store->kept == 0)
    return;
  release_log (update);
  if (update_files (update, next_error (update)))
    remove_unneeded (update);
  update->is_fetching |= update->error != NULL;
  postgresql_slot_hold_update (self, update->primary, update->is_behind, next_error (update));
}

gboolean
postgresql_slot_copies_update (PostgresqlServer *self,
                               const char *primary,
                               char **names,
                               gboolean *is_fetching,
                               GError **error)
{
  g_autoptr (PGresult) slots = postgresql_server_query (self, primary, SLOTS_SQL, error);
  g_auto (Update) update = { .primary = primary,
                             .needed = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL),
                             .oldest = G_MAXUINT64 };
  g_autoptr (GArray) rows = g_array_new (FALSE, FALSE, sizeof (int));
  g_autoptr (GString) list = g_string_new (NULL);

  if (slots == NULL || (PQntuples (slots) > 0 && !postgresql_slot_store_open (&update.store, self, error)))
    return FALSE;
  for (int row = 0; row < PQntuples (slots); row++)
    {
      const char *name = PQgetvalue (slots, row, COLUMN_NAME);

      self->primary_end = postgresql_link_get_number (slots, row, COLUMN_END);
      if (postgresql_slot_problems_is_expendable (self->base.resource, name))
        continue;
      g_string_append_printf (list, list->len > 0 ? ",'%s'" : "'%s'", name);
      if (!g_strv_contains ((const char *const *) update.store.synchronized, name))
        g_array_append_val (rows, row);
    }
  *names = g_strdup_printf ("ARRAY[%s]::name[]", list->str);
  if (rows->len > 0)
    update_store (&update, slots, rows);
  else
    postgresql_slot_store_delete (self, &update.error);
  *is_fetching = update.is_fetching;
  g_free (self->slots_obstacle);
  self->slots_obstacle = rows->len > 0 ? postgresql_slot_store_describe_loss (&update.store) : NULL;
  if (update.error == NULL)
    return TRUE;
  g_propagate_error (error, g_steal_pointer (&update.error));
  return FALSE;
}
