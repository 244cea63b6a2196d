/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <string.h>

#include "cs-event.h"
#include "cs-log-table.h"
#include "cs-severity.h"
#include "cs-tables.h"

/* Writing: one operation of the replica is one transaction, and so one sync of the disk. */

static gboolean
write_entries (CsSql             *sql,
               const CsOperation *operation,
               GError           **error)
{
  for (guint i = 0; i < operation->entries->len; i++)
    {
      CsEntry *entry = operation->entries->pdata[i];
      g_autoptr(GBytes) hash = g_bytes_new (entry->hash, sizeof entry->hash);

      if (!cs_sql_insert (sql, CS_SQL_LOG_INSERT, error, (gint64) entry->index, (gint64) entry->epoch, (gint64) entry->kind,
                           entry->origin, (gint64) entry->sequence, entry->time_us, entry->payload, hash))
        return FALSE;
    }
  return TRUE;
}

static GVariant *
make_difference (CsApplied *applied)
{
  GVariantBuilder builder;

  g_variant_builder_init (&builder, G_VARIANT_TYPE ("a(smvmv)"));
  for (guint i = 0; i < applied->changes->len; i++)
    {
      CsAppliedChange *change = applied->changes->pdata[i];
      GVariant *before = change->before != NULL ? g_variant_new_variant (change->before) : NULL;
      GVariant *after = change->after != NULL ? g_variant_new_variant (change->after) : NULL;

      g_variant_builder_add (&builder, "(s@mv@mv)", change->key, g_variant_new_maybe (G_VARIANT_TYPE_VARIANT, before),
                             g_variant_new_maybe (G_VARIANT_TYPE_VARIANT, after));
    }
  return g_variant_ref_sink (g_variant_builder_end (&builder));
}

static gboolean
write_change (CsSql           *sql,
              CsAppliedChange *change,
              guint64          index,
              GError         **error)
{
  g_autoptr(GBytes) value = change->after != NULL ? cs_sql_box (change->after) : NULL;

  return value != NULL ? cs_sql_execute (sql, CS_SQL_TREE_SET, error, change->key, value, (gint64) index)
                       : cs_sql_execute (sql, CS_SQL_TREE_DELETE, error, change->key);
}

/* From the last change on: of a key that was changed several times only that is written. */
static gboolean
write_tree (CsSql             *sql,
            const CsOperation *operation,
            GError           **error)
{
  g_autoptr(GHashTable) written = g_hash_table_new (g_str_hash, g_str_equal);

  for (guint i = operation->effects->len; i > 0; i--)
    {
      CsApplied *applied = ((CsEffect *) operation->effects->pdata[i - 1])->applied;

      for (guint j = applied->changes->len; j > 0; j--)
        {
          CsAppliedChange *change = applied->changes->pdata[j - 1];

          if (g_hash_table_add (written, change->key) && !write_change (sql, change, applied->index, error))
            return FALSE;
        }
    }
  return TRUE;
}

static gboolean
write_history (CsSql          *sql,
               const CsEffect *effect,
               GError        **error)
{
  CsApplied *applied = effect->applied;
  g_autoptr(GVariant) difference = NULL;
  g_autoptr(GBytes) box = NULL;

  if (applied->changes->len == 0)
    return TRUE;
  difference = make_difference (applied);
  box = cs_sql_box (difference);
  return cs_sql_insert (sql, CS_SQL_HISTORY_INSERT, error, (gint64) applied->index, applied->time_us, effect->author, effect->host,
                         effect->reason, effect->summary, box);
}

static gboolean
write_events (CsSql          *sql,
              const CsEffect *effect,
              GError        **error)
{
  for (guint i = 0; i < effect->applied->events->len; i++)
    {
      GVariant *event = effect->applied->events->pdata[i];
      g_autoptr(GBytes) box = cs_sql_box (event);
      const char *kind = "", *object = "", *severity = CS_EVENT_INFO;
      gint64 time_us = effect->applied->time_us;

      g_variant_lookup (event, "kind", "&s", &kind);
      g_variant_lookup (event, "object", "&o", &object);
      g_variant_lookup (event, "severity", "&s", &severity);
      g_variant_lookup (event, "time", "t", &time_us);
      if (!cs_sql_insert (sql, CS_SQL_EVENT_INSERT, error, (gint64) (effect->first_event + i), time_us,
                           (gint64) cs_severity_from_string (severity), kind, object, box))
        return FALSE;
    }
  return TRUE;
}

static gboolean
write_effect (CsSql          *sql,
              CsTables       *tables,
              const CsEffect *effect,
              GError        **error)
{
  if (effect->voters != NULL)
    {
      g_variant_unref (tables->meta.voters);
      tables->meta.voters = g_variant_ref (effect->voters);
    }
  if (effect->level != 0)
    tables->meta.feature_level = effect->level;
  return write_history (sql, effect, error)
         && write_events (sql, effect, error)
         && (effect->request_id == NULL
             || cs_sql_insert (sql, CS_SQL_DEDUP_INSERT, error, (gint64) effect->applied->index, effect->request_id,
                                (gint64) effect->status, effect->applied->time_us));
}

static gboolean
write_effects (CsSql             *sql,
               CsTables          *tables,
               const CsOperation *operation,
               GError           **error)
{
  gboolean has_events = FALSE;
  guint64 forget_to = 0;

  for (guint i = 0; i < operation->effects->len; i++)
    {
      const CsEffect *effect = operation->effects->pdata[i];

      has_events = has_events || effect->applied->events->len > 0;
      forget_to = MAX (forget_to, effect->forget_requests_to);
      if (!write_effect (sql, tables, effect, error))
        return FALSE;
    }
  if (!write_tree (sql, operation, error) || !cs_sql_insert_rest (sql, error))
    return FALSE;
  if (forget_to != 0 && !cs_sql_execute (sql, CS_SQL_DEDUP_FORGET, error, (gint64) forget_to))
    return FALSE;
  return !has_events || operation->next_event <= tables->events_kept
         || cs_sql_execute (sql, CS_SQL_EVENT_DROP, error, (gint64) (operation->next_event - 1 - tables->events_kept));
}

/* What is dropped was never acknowledged. */
static gboolean
truncate_log (CsSql     *sql,
              CsTables  *tables,
              guint64    from,
              GError   **error)
{
  g_autoptr(CsRows) status = NULL;

  if (!cs_sql_execute (sql, CS_SQL_LOG_TRUNCATE, error, (gint64) from))
    return FALSE;
  status = cs_sql_query (sql, CS_SQL_LOG_STATUS, error);
  if (status == NULL)
    return FALSE;
  tables->log_count = cs_rows_get_int64 (status, 0, 0);
  tables->log_bytes = cs_rows_get_int64 (status, 0, 2);
  return TRUE;
}

static gboolean
append (CsSql             *sql,
        CsTables          *tables,
        const CsOperation *operation,
        GError           **error)
{
  if (!write_entries (sql, operation, error) || !cs_sql_insert_rest (sql, error))
    return FALSE;
  for (guint i = 0; i < operation->entries->len; i++)
    tables->log_bytes += g_bytes_get_size (((CsEntry *) operation->entries->pdata[i])->payload);
  tables->log_count += operation->entries->len;
  return TRUE;
}

static gboolean
write_all (CsSql             *sql,
           CsTables          *tables,
           const CsOperation *operation,
           GError           **error)
{
  CsMeta *meta = &tables->meta;

  if (operation->truncate_from != 0 && !truncate_log (sql, tables, operation->truncate_from, error))
    return FALSE;
  meta->promised = MAX (meta->promised, operation->promised);
  if (operation->generation != 0)
    meta->generation = operation->generation;
  if (operation->lineage != NULL)
    {
      g_free (meta->lineage);
      meta->lineage = g_strdup (operation->lineage);
    }
  meta->applied = operation->applied;
  meta->commit = operation->commit;
  meta->digest = operation->digest;
  meta->next_event = operation->next_event;
  return append (sql, tables, operation, error)
         && write_effects (sql, tables, operation, error)
         && cs_meta_write (meta, sql, error);
}

/* SQLite may have rolled back on its own already: that is told as an error, too, and is as good. */
static void
roll_back (CsSql   *sql,
           GError **error)
{
  g_autoptr(GError) second = NULL;

  cs_sql_insert_nothing (sql);
  if (cs_sql_execute (sql, CS_SQL_ROLLBACK, &second) || g_strrstr (second->message, "no transaction is active"))
    return;
  g_clear_error (error);
  g_propagate_error (error, g_steal_pointer (&second));
}

/* One transaction, after which @tables is as it was unless it was done. */
static gboolean
in_transaction (CsSql     *sql,
                CsTables  *tables,
                gboolean (*function) (CsSql *sql, CsTables *tables, const CsOperation *operation, GError **error),
                const CsOperation *operation,
                GError   **error)
{
  CsTables before = *tables;

  if (!cs_sql_execute (sql, CS_SQL_BEGIN, error))
    return FALSE;
  cs_meta_copy (&before.meta, &tables->meta);
  if (function (sql, tables, operation, error) && cs_sql_execute (sql, CS_SQL_COMMIT, error))
    {
      cs_meta_clear (&before.meta);
      return TRUE;
    }
  cs_meta_clear (&tables->meta);
  *tables = before;
  roll_back (sql, error);
  return FALSE;
}

/**
 * cs_tables_write:
 * @sql: an open database
 * @tables: what is known about it
 * @operation: what to write
 * @error: a #CsSqlError; after %CS_SQL_ERROR_FULL nothing of it was written, after any other the file must not be written any more
 *
 * Writes an operation in one transaction. Waits until it is on the disk.
 *
 * Returns: whether it is
 */
gboolean
cs_tables_write (CsSql             *sql,
                 CsTables          *tables,
                 const CsOperation *operation,
                 GError           **error)
{
  if (!cs_operation_only_appends (operation) || operation->applied != tables->meta.applied || operation->commit > tables->meta.commit)
    return in_transaction (sql, tables, write_all, operation, error);
  /* BEGIN and COMMIT would take libgda longer than the insert. */
  if (cs_sql_insert_is_atomic (operation->entries->len))
    return append (sql, tables, operation, error);
  return in_transaction (sql, tables, append, operation, error);
}

static gboolean
write_meta (CsSql             *sql,
            CsTables          *tables,
            const CsOperation *operation,
            GError           **error)
{
  return cs_meta_write (&tables->meta, sql, error);
}

/**
 * cs_tables_begin:
 * @sql: a database just loaded
 * @tables: what is known about it
 * @incarnation: of the service that begins now
 * @cluster: (nullable): identity of the cluster, where it is known
 * @error: a #CsSqlError
 *
 * Notes who uses the database from now on. Waits until it is on the disk.
 *
 * Returns: whether it is
 */
gboolean
cs_tables_begin (CsSql       *sql,
                 CsTables    *tables,
                 guint64      incarnation,
                 const char  *cluster,
                 GError     **error)
{
  tables->meta.incarnation = incarnation;
  if (cluster != NULL)
    {
      g_free (tables->meta.cluster);
      tables->meta.cluster = g_strdup (cluster);
    }
  return in_transaction (sql, tables, write_meta, NULL, error);
}

static gboolean
compact_log (CsSql             *sql,
             CsTables          *tables,
             const CsOperation *operation,
             GError           **error)
{
  return cs_log_table_compact (sql, tables, error) && cs_meta_write (&tables->meta, sql, error);
}

/**
 * cs_tables_compact:
 * @sql: an open database
 * @tables: what is known about it; its log is too long
 * @error: as for cs_tables_write()
 *
 * Drops a slice of the oldest entries of the log. Waits until that is on the disk.
 *
 * Returns: whether it is
 */
gboolean
cs_tables_compact (CsSql     *sql,
                   CsTables  *tables,
                   GError   **error)
{
  return in_transaction (sql, tables, compact_log, NULL, error);
}
