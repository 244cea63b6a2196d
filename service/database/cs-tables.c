/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <inttypes.h>
#include <string.h>

#include <glib/gi18n-lib.h>

#include "cs-log-table.h"
#include "cs-tables.h"

/* A check of everything takes a second for so many pages of 4 KiB; above, only what the quick one finds. */
#define FULL_CHECK_PAGES 12800

static gboolean G_GNUC_PRINTF (2, 3)
damaged (GError     **error,
         const char  *format,
         ...)
{
  va_list arguments;

  va_start (arguments, format);
  if (error != NULL)
    *error = g_error_new_valist (CS_SQL_ERROR, CS_SQL_ERROR_DAMAGED, format, arguments);
  va_end (arguments);
  return FALSE;
}

/**
 * cs_tables_create:
 * @sql: an empty database
 * @meta: its row
 * @error: a #CsSqlError
 *
 * Makes the tables, in one transaction. Waits for the disk.
 *
 * Returns: whether it was done
 */
gboolean
cs_tables_create (CsSql         *sql,
                  const CsMeta  *meta,
                  GError       **error)
{
  if (!cs_sql_execute (sql, CS_SQL_BEGIN, error))
    return FALSE;
  for (guint i = 0; cs_sql_schema[i] != NULL; i++)
    if (!cs_sql_run (sql, cs_sql_schema[i], error))
      return FALSE;
  return cs_meta_write (meta, sql, error) && cs_sql_execute (sql, CS_SQL_COMMIT, error);
}

/**
 * cs_tables_rebase:
 * @sql: a database whose log is applied to the end
 * @tables: what is known about it; not afterwards
 * @database: its new identity
 * @base_index: its log begins anew behind this index
 * @error: a #CsSqlError
 *
 * Makes a database that lost its newest part (an old copy, a backup) into another one: what it promised before counts no more,
 * and no revision that was given out is given out again. Waits for the disk.
 *
 * Returns: whether it was done
 */
gboolean
cs_tables_rebase (CsSql       *sql,
                  CsTables    *tables,
                  const char  *database,
                  guint64      base_index,
                  GError     **error)
{
  CsMeta *old = &tables->meta;
  gboolean ok;
  CsMeta meta;

  cs_meta_init (&meta, old->node, database, base_index);
  meta.generation = old->generation + 1;
  meta.promised = old->promised;
  meta.base_time_us = old->base_time_us;
  meta.digest = old->digest;
  meta.next_event = old->next_event;
  meta.incarnation = old->incarnation;
  g_free (meta.cluster);
  meta.cluster = g_strdup (old->cluster);
  ok = cs_sql_execute (sql, CS_SQL_BEGIN, error) && cs_sql_execute (sql, CS_SQL_LOG_TRUNCATE, error, (gint64) 0)
       && cs_meta_write (&meta, sql, error) && cs_sql_execute (sql, CS_SQL_COMMIT, error);
  cs_meta_clear (&meta);
  return ok;
}

static gboolean
check_file (CsSql   *sql,
            GError **error)
{
  g_autofree char *pages = cs_sql_pragma (sql, "PRAGMA page_count", error);
  g_autofree char *answer = NULL;
  gboolean is_large;

  if (pages == NULL)
    return FALSE;
  is_large = g_ascii_strtoull (pages, NULL, 10) > FULL_CHECK_PAGES;
  answer = cs_sql_pragma (sql, is_large ? "PRAGMA quick_check(3)" : "PRAGMA integrity_check(3)", error);
  if (answer == NULL)
    return FALSE;
  return g_str_equal (answer, "ok") || damaged (error, _("SQLite integrity check failed: %s"), answer);
}

static gboolean
load_meta (CsSql           *sql,
           CsTables        *tables,
           CsReplicaStart  *start,
           GError         **error)
{
  CsMeta *meta = &tables->meta;

  cs_meta_clear (meta);
  if (!cs_meta_read (meta, sql, error))
    return FALSE;
  memcpy (start->applied_hash, meta->base_hash, sizeof start->applied_hash);
  start->node = meta->node;
  start->database = g_strdup (meta->database);
  start->promised = meta->promised;
  start->commit = meta->commit;
  start->applied = meta->applied;
  start->applied_epoch = meta->base_epoch;
  start->applied_time_us = meta->base_time_us;
  start->digest = meta->digest;
  start->next_event = meta->next_event;
  start->voters = cs_voters_from_variant (meta->voters);
  start->generation = meta->generation;
  start->lineage = meta->lineage[0] != '\0' ? g_strdup (meta->lineage) : NULL;
  start->incarnation = meta->incarnation;
  start->level = meta->feature_level;
  return TRUE;
}

/* @hash is the running hash of the chain, @last the last index. */
static gboolean
load_entry (CsRows          *rows,
            guint            row,
            CsTables        *tables,
            CsReplicaStart  *start,
            guint64         *last,
            guint8          *hash,
            GError         **error)
{
  g_autoptr(CsEntry) entry = cs_log_table_read_row (rows, row, hash);

  if (entry->index != *last + 1)
    return damaged (error, _("log entry %" PRIu64 " is missing"), *last + 1);
  if (!cs_log_table_check_row (rows, row, entry, error))
    return FALSE;
  memcpy (hash, entry->hash, sizeof entry->hash);
  *last = entry->index;
  tables->log_count++;
  tables->log_bytes += g_bytes_get_size (entry->payload);
  if (entry->index > start->applied)
    g_ptr_array_add (start->tail, cs_entry_ref (entry));
  else if (entry->index == start->applied)
    {
      memcpy (start->applied_hash, entry->hash, sizeof entry->hash);
      start->applied_epoch = entry->epoch;
      start->applied_time_us = entry->time_us;
    }
  return TRUE;
}

static gboolean
load_log (CsSql           *sql,
          CsTables        *tables,
          CsReplicaStart  *start,
          GError         **error)
{
  guint8 hash[CS_ENTRY_HASH_SIZE];
  guint64 last = tables->meta.base_index;
  guint count;

  memcpy (hash, start->applied_hash, sizeof hash); /* still the base's */
  start->tail = g_ptr_array_new_with_free_func ((GDestroyNotify) cs_entry_unref);
  tables->log_count = tables->log_bytes = 0;
  do
    {
      g_autoptr(CsRows) rows = cs_sql_query (sql, CS_SQL_LOG_READ, error, (gint64) last);

      if (rows == NULL)
        return FALSE;
      count = cs_rows_get_count (rows);
      for (guint i = 0; i < count; i++)
        if (!load_entry (rows, i, tables, start, &last, hash, error))
          return FALSE;
    }
  while (count > 0);
  if (start->applied < tables->meta.base_index || start->applied > last)
    return damaged (error, _("the last applied entry is %" PRIu64 ", but the log contains entries %" PRIu64 " to %" PRIu64),
                    start->applied, tables->meta.base_index + 1, last);
  return TRUE;
}

static gboolean
load_tree (CsSql           *sql,
           CsReplicaStart  *start,
           CsTree          *tree,
           GError         **error)
{
  g_autofree char *last = g_strdup ("");
  CsDigest digest = { { 0 } };
  guint count;

  do
    {
      g_autoptr(CsRows) rows = cs_sql_query (sql, CS_SQL_TREE_READ, error, last);

      if (rows == NULL)
        return FALSE;
      count = cs_rows_get_count (rows);
      for (guint i = 0; i < count; i++)
        {
          g_autoptr(GVariant) value = cs_rows_get_variant (rows, i, 1, error);
          const char *key = cs_rows_get_string (rows, i, 0);

          if (value == NULL || !cs_tree_key_check (key, NULL))
            return value != NULL && damaged (error, _("table “tree” contains an invalid key"));
          cs_digest_add (&digest, "tree", key, value);
          cs_tree_set (tree, key, value, cs_rows_get_int64 (rows, i, 2));
          g_free (last);
          last = g_strdup (key);
        }
    }
  while (count > 0);
  return cs_digest_equal (&digest, &start->digest) || damaged (error, _("table “tree” does not match its digest"));
}

static gboolean
load_dedup (CsSql           *sql,
            CsReplicaStart  *start,
            GError         **error)
{
  gint64 last = 0;
  guint count;

  start->dedup = cs_dedup_new ();
  do
    {
      g_autoptr(CsRows) rows = cs_sql_query (sql, CS_SQL_DEDUP_READ, error, last);

      if (rows == NULL)
        return FALSE;
      count = cs_rows_get_count (rows);
      for (guint i = 0; i < count; i++)
        {
          const char *request_id = cs_rows_get_string (rows, i, 1);

          last = cs_rows_get_int64 (rows, i, 0);
          if (cs_dedup_lookup (start->dedup, request_id) != NULL)
            return damaged (error, _("table “dedup” contains a duplicate request"));
          cs_dedup_add (start->dedup, request_id, last, cs_rows_get_int64 (rows, i, 2), cs_rows_get_int64 (rows, i, 3));
        }
    }
  while (count > 0);
  return TRUE;
}

/**
 * cs_tables_load:
 * @sql: an open database
 * @tables: (out): what is known about it then
 * @start: (out): what a replica begins with; free with cs_replica_start_clear() in any case
 * @tree: an empty tree, filled
 * @error: %CS_SQL_ERROR_DAMAGED, with what does not fit; %CS_SQL_ERROR_FAILED
 *
 * Reads and checks everything: the file's structure, the hash chain of the log, the digest of the tree. Waits for the disk.
 *
 * Returns: whether it is sound
 */
gboolean
cs_tables_load (CsSql           *sql,
                CsTables        *tables,
                CsReplicaStart  *start,
                CsTree          *tree,
                GError         **error)
{
  memset (start, 0, sizeof *start);
  return check_file (sql, error)
         && load_meta (sql, tables, start, error)
         && load_log (sql, tables, start, error)
         && load_tree (sql, start, tree, error)
         && load_dedup (sql, start, error);
}
