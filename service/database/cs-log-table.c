/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <inttypes.h>
#include <string.h>

#include "cs-log-table.h"

/**
 * cs_log_table_read_row:
 * @rows: of %CS_SQL_LOG_READ
 * @row: which one
 * @previous_hash: of the entry before
 *
 * Returns: (transfer full): the entry; its hash is computed, not read
 */
CsEntry *
cs_log_table_read_row (CsRows       *rows,
                       guint         row,
                       const guint8 *previous_hash)
{
  g_autoptr(GBytes) payload = cs_rows_get_bytes (rows, row, 6);

  return cs_entry_new (cs_rows_get_int64 (rows, row, 0), cs_rows_get_int64 (rows, row, 1), cs_rows_get_int64 (rows, row, 2),
                       cs_rows_get_string (rows, row, 3), cs_rows_get_int64 (rows, row, 4), cs_rows_get_int64 (rows, row, 5),
                       payload, previous_hash);
}

/* The entry at @index becomes the base of the log: what is up to it is dropped. */
static gboolean
drop_to (CsSql    *sql,
         CsTables *tables,
         guint64   index,
         GError  **error)
{
  g_autoptr(CsRows) size = NULL;
  g_autoptr(CsRows) last = cs_sql_query (sql, CS_SQL_LOG_READ, error, (gint64) (index - 1));
  g_autoptr(GBytes) hash = NULL;
  CsMeta *meta = &tables->meta;

  if (last == NULL || cs_rows_get_count (last) == 0 || cs_rows_get_int64 (last, 0, 0) != (gint64) index)
    return last != NULL;
  size = cs_sql_query (sql, CS_SQL_LOG_SIZE_TO, error, (gint64) index);
  if (size == NULL)
    return FALSE;
  hash = cs_rows_get_bytes (last, 0, 7);
  if (g_bytes_get_size (hash) != sizeof meta->base_hash
      || !cs_sql_execute (sql, CS_SQL_HISTORY_DROP, error, (gint64) meta->history_floor, (gint64) index)
      || !cs_sql_execute (sql, CS_SQL_LOG_DROP, error, (gint64) index))
    return FALSE;
  memcpy (meta->base_hash, g_bytes_get_data (hash, NULL), sizeof meta->base_hash);
  meta->base_epoch = cs_rows_get_int64 (last, 0, 1);
  meta->base_time_us = cs_rows_get_int64 (last, 0, 5);
  tables->log_count -= cs_rows_get_int64 (size, 0, 0);
  tables->log_bytes -= cs_rows_get_int64 (size, 0, 1);
  meta->base_index = meta->history_floor = index;
  return TRUE;
}

/**
 * cs_log_table_is_long:
 * @tables: what is known about a database
 *
 * Returns: whether a slice of its log is to be dropped
 */
gboolean
cs_log_table_is_long (const CsTables *tables)
{
  return tables->meta.applied > tables->meta.base_index
         && (tables->log_count >= CS_LOG_TABLE_KEPT + CS_LOG_TABLE_SLICE || tables->log_bytes > CS_LOG_TABLE_BYTES);
}

/**
 * cs_log_table_compact:
 * @sql: a database, in a transaction
 * @tables: what is known about it
 * @error: a #CsSqlError
 *
 * Drops a slice of the oldest entries: not so many that anybody waits for long, and never what is not applied yet.
 *
 * Returns: whether it was done
 */
gboolean
cs_log_table_compact (CsSql     *sql,
                      CsTables  *tables,
                      GError   **error)
{
  guint64 index = tables->meta.base_index;

  if (tables->log_count >= CS_LOG_TABLE_KEPT + CS_LOG_TABLE_SLICE)
    index += CS_LOG_TABLE_SLICE;
  else if (tables->log_bytes > CS_LOG_TABLE_BYTES)
    index += MAX (tables->log_count / 8, 1);
  index = MIN (index, tables->meta.applied);
  return index == tables->meta.base_index || drop_to (sql, tables, index, error);
}

/* Hash of the entry before @index; %FALSE without an error: that is not in the log. */
static gboolean
read_hash_before (CsSql           *sql,
                  const CsTables  *tables,
                  guint64          index,
                  guint8          *hash,
                  GError         **error)
{
  g_autoptr(CsRows) rows = NULL;
  g_autoptr(GBytes) stored = NULL;

  memcpy (hash, tables->meta.base_hash, CS_ENTRY_HASH_SIZE);
  if (index <= tables->meta.base_index + 1)
    return index == tables->meta.base_index + 1;
  rows = cs_sql_query (sql, CS_SQL_LOG_READ_ONE, error, (gint64) (index - 1));
  if (rows == NULL || cs_rows_get_count (rows) != 1)
    return FALSE;
  stored = cs_rows_get_bytes (rows, 0, 7);
  if (g_bytes_get_size (stored) != CS_ENTRY_HASH_SIZE)
    return FALSE;
  memcpy (hash, g_bytes_get_data (stored, NULL), CS_ENTRY_HASH_SIZE);
  return TRUE;
}

/* The first one is what the node has already, however large it is. */
static gboolean
is_enough (GPtrArray *entries,
           gsize      bytes)
{
  return entries->len >= 2 && bytes >= CS_LOG_TABLE_READ_BYTES;
}

/**
 * cs_log_table_check_row:
 * @rows: of the log
 * @row: which
 * @entry: what cs_log_table_read_row() made of it
 * @error: %CS_SQL_ERROR_DAMAGED
 *
 * Returns: whether it is what was written
 */
gboolean
cs_log_table_check_row (CsRows         *rows,
                        guint           row,
                        const CsEntry  *entry,
                        GError        **error)
{
  g_autoptr(GBytes) stored = cs_rows_get_bytes (rows, row, 7);

  if (g_bytes_get_size (stored) == sizeof entry->hash && memcmp (g_bytes_get_data (stored, NULL), entry->hash, sizeof entry->hash) == 0)
    return TRUE;
  g_set_error (error, CS_SQL_ERROR, CS_SQL_ERROR_DAMAGED, _("log entry %" PRIu64 " does not match its hash"), entry->index);
  return FALSE;
}

/**
 * cs_log_table_read:
 * @sql: an open database
 * @tables: what is known about it
 * @from: first index wanted
 * @to: last index wanted
 * @error: a #CsSqlError
 *
 * Reads entries for another node: from the first one wanted without a hole, as many as are there and are not too much at once.
 *
 * Returns: (transfer full) (element-type CsEntry): the entries, none when the first is not there any more; %NULL with @error
 */
GPtrArray *
cs_log_table_read (CsSql           *sql,
                   const CsTables  *tables,
                   guint64          from,
                   guint64          to,
                   GError         **error)
{
  g_autoptr(GPtrArray) entries = g_ptr_array_new_with_free_func ((GDestroyNotify) cs_entry_unref);
  g_autoptr(GError) cause = NULL;
  guint8 hash[CS_ENTRY_HASH_SIZE];
  guint64 next = from;
  gsize bytes = 0;

  if (!read_hash_before (sql, tables, from, hash, &cause))
    {
      if (cause == NULL)
        return g_steal_pointer (&entries);
      g_propagate_error (error, g_steal_pointer (&cause));
      return NULL;
    }
  while (next <= to && !is_enough (entries, bytes))
    {
      g_autoptr(CsRows) rows = cs_sql_query (sql, CS_SQL_LOG_READ, error, (gint64) (next - 1));

      if (rows == NULL)
        return NULL;
      if (cs_rows_get_count (rows) == 0)
        break;
      for (guint i = 0; i < cs_rows_get_count (rows) && next <= to && !is_enough (entries, bytes); i++)
        {
          CsEntry *entry = cs_log_table_read_row (rows, i, hash);

          g_ptr_array_add (entries, entry);
          if (!cs_log_table_check_row (rows, i, entry, error))
            return NULL;
          memcpy (hash, entry->hash, sizeof hash);
          bytes += cs_entry_get_size (entry);
          next = entry->index + 1;
        }
    }
  return g_steal_pointer (&entries);
}
