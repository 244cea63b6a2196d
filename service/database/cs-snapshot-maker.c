/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <string.h>

#include <glib/gi18n-lib.h>

#include "cs-meta.h"
#include "cs-snapshot-maker.h"

struct _CsSnapshotMaker
{
  CsSql *sql;
  CsSnapshotHead *head;
  CsSnapshotWriter *writer;
  guint section; /* which of `sections` */
  char *last_key;
  gint64 last_number;
};

/* Adds one row to @rows and notes it as the last. */
typedef gboolean (*AddRow) (CsSnapshotMaker *self, CsRows *rows, guint row, GVariantBuilder *builder, GError **error);

typedef struct
{
  CsSnapshotSection section;
  CsSqlStatement statement;
  const char *type;
  gboolean is_by_key;
  AddRow add_row;
} Section;

static gboolean
add_tree_row (CsSnapshotMaker  *self,
              CsRows           *rows,
              guint             row,
              GVariantBuilder  *builder,
              GError          **error)
{
  g_autoptr(GVariant) value = cs_rows_get_variant (rows, row, 1, error);

  if (value == NULL)
    return FALSE;
  g_free (self->last_key);
  self->last_key = g_strdup (cs_rows_get_string (rows, row, 0));
  g_variant_builder_add (builder, "(svt)", self->last_key, value, (guint64) cs_rows_get_int64 (rows, row, 2));
  return TRUE;
}

static gboolean
add_dedup_row (CsSnapshotMaker  *self,
               CsRows           *rows,
               guint             row,
               GVariantBuilder  *builder,
               GError          **error)
{
  self->last_number = cs_rows_get_int64 (rows, row, 0);
  g_variant_builder_add (builder, "(tsux)", (guint64) self->last_number, cs_rows_get_string (rows, row, 1),
                         (guint) cs_rows_get_int64 (rows, row, 2), cs_rows_get_int64 (rows, row, 3));
  return TRUE;
}

static gboolean
add_history_row (CsSnapshotMaker  *self,
                 CsRows           *rows,
                 guint             row,
                 GVariantBuilder  *builder,
                 GError          **error)
{
  g_autoptr(GVariant) difference = cs_rows_get_variant (rows, row, 6, error);

  if (difference == NULL)
    return FALSE;
  self->last_number = cs_rows_get_int64 (rows, row, 0);
  g_variant_builder_add (builder, "(txssssv)", (guint64) self->last_number, cs_rows_get_int64 (rows, row, 1),
                         cs_rows_get_string (rows, row, 2), cs_rows_get_string (rows, row, 3), cs_rows_get_string (rows, row, 4),
                         cs_rows_get_string (rows, row, 5), difference);
  return TRUE;
}

static gboolean
add_event_row (CsSnapshotMaker  *self,
               CsRows           *rows,
               guint             row,
               GVariantBuilder  *builder,
               GError          **error)
{
  g_autoptr(GVariant) event = cs_rows_get_variant (rows, row, 5, error);

  if (event == NULL)
    return FALSE;
  self->last_number = cs_rows_get_int64 (rows, row, 0);
  g_variant_builder_add (builder, "(txussv)", (guint64) self->last_number, cs_rows_get_int64 (rows, row, 1),
                         (guint) cs_rows_get_int64 (rows, row, 2), cs_rows_get_string (rows, row, 3), cs_rows_get_string (rows, row, 4),
                         event);
  return TRUE;
}

static const Section sections[] = {
  { CS_SNAPSHOT_TREE, CS_SQL_TREE_READ, "a(svt)", TRUE, add_tree_row },
  { CS_SNAPSHOT_DEDUP, CS_SQL_DEDUP_READ, "a(tsux)", FALSE, add_dedup_row },
  { CS_SNAPSHOT_HISTORY, CS_SQL_HISTORY_NEXT, "a(txssssv)", FALSE, add_history_row },
  { CS_SNAPSHOT_EVENTS, CS_SQL_EVENT_NEXT, "a(txussv)", FALSE, add_event_row },
};

/* Epoch, hash and time of the last entry applied. */
static gboolean
read_last_entry (CsSnapshotMaker  *self,
                 const CsMeta     *meta,
                 GError          **error)
{
  CsSnapshotHead *head = self->head;
  g_autoptr(CsRows) rows = NULL;
  g_autoptr(GBytes) hash = NULL;

  head->epoch = meta->base_epoch;
  head->time_us = meta->base_time_us;
  memcpy (head->hash, meta->base_hash, sizeof head->hash);
  if (meta->applied == meta->base_index)
    return TRUE;
  rows = cs_sql_query (self->sql, CS_SQL_LOG_READ_ONE, error, (gint64) meta->applied);
  if (rows == NULL)
    return FALSE;
  hash = cs_rows_get_count (rows) == 1 ? cs_rows_get_bytes (rows, 0, 7) : NULL;
  if (hash == NULL || g_bytes_get_size (hash) != sizeof head->hash)
    {
      g_set_error (error, CS_SQL_ERROR, CS_SQL_ERROR_DAMAGED, _("the last applied entry is missing from the log"));
      return FALSE;
    }
  head->epoch = cs_rows_get_int64 (rows, 0, 1);
  head->time_us = cs_rows_get_int64 (rows, 0, 5);
  memcpy (head->hash, g_bytes_get_data (hash, NULL), sizeof head->hash);
  return TRUE;
}

static gboolean
read_head (CsSnapshotMaker  *self,
           GError          **error)
{
  CsSnapshotHead *head = self->head;
  CsMeta meta;
  gboolean ok = cs_meta_read (&meta, self->sql, error);

  if (ok)
    {
      head->index = meta.applied;
      head->generation = meta.generation;
      head->lineage = g_strdup (meta.lineage);
      head->feature_level = meta.feature_level;
      head->digest = meta.digest;
      head->next_event = meta.next_event;
      head->voters = g_variant_ref (meta.voters);
      ok = read_last_entry (self, &meta, error);
    }
  cs_meta_clear (&meta);
  return ok;
}

/**
 * cs_snapshot_maker_new:
 * @path: of the database, which is open elsewhere in this thread
 * @error: a #CsSqlError
 *
 * Begins a snapshot of what the tables reflect now. Waits for the disk.
 *
 * Returns: (transfer full): a maker, or %NULL
 */
CsSnapshotMaker *
cs_snapshot_maker_new (const char  *path,
                       GError     **error)
{
  g_autoptr(CsSnapshotMaker) self = g_new0 (CsSnapshotMaker, 1);

  self->head = cs_snapshot_head_new ();
  self->last_key = g_strdup ("");
  self->sql = cs_sql_open (path, error);
  if (self->sql == NULL || !cs_sql_execute (self->sql, CS_SQL_BEGIN_READ, error) || !read_head (self, error))
    return NULL;
  self->writer = cs_snapshot_writer_new (self->head);
  return g_steal_pointer (&self);
}

/**
 * cs_snapshot_maker_free:
 * @self: (transfer full): a maker
 *
 * Frees @self, whether it has come to its end or not.
 */
void
cs_snapshot_maker_free (CsSnapshotMaker *self)
{
  g_clear_pointer (&self->sql, cs_sql_close);
  g_clear_pointer (&self->head, cs_snapshot_head_free);
  g_clear_pointer (&self->writer, cs_snapshot_writer_free);
  g_free (self->last_key);
  g_free (self);
}

static gboolean
begin_section (CsSnapshotMaker  *self,
               GError          **error)
{
  g_autoptr(CsRows) rows = NULL;

  self->last_number = 0;
  if (self->section >= G_N_ELEMENTS (sections) || sections[self->section].section != CS_SNAPSHOT_HISTORY)
    return TRUE;
  rows = cs_sql_query (self->sql, CS_SQL_HISTORY_FROM, error, (gint64) CS_SNAPSHOT_MAKER_REVISIONS);
  if (rows == NULL)
    return FALSE;
  self->last_number = cs_rows_get_int64 (rows, 0, 0);
  return TRUE;
}

static gboolean
add_slice (CsSnapshotMaker  *self,
           const Section    *section,
           CsRows           *rows,
           GError          **error)
{
  GVariantBuilder builder;

  g_variant_builder_init (&builder, G_VARIANT_TYPE (section->type));
  for (guint i = 0; i < cs_rows_get_count (rows); i++)
    if (!section->add_row (self, rows, i, &builder, error))
      {
        g_variant_builder_clear (&builder);
        return FALSE;
      }
  cs_snapshot_writer_add (self->writer, section->section, g_variant_builder_end (&builder));
  if (cs_snapshot_writer_get_size (self->writer) < CS_SNAPSHOT_BYTES_MAX - CS_ENTRY_PAYLOAD_MAX)
    return TRUE;
  g_set_error (error, CS_SQL_ERROR, CS_SQL_ERROR_FAILED, _("the database is too large for a snapshot"));
  return FALSE;
}

/**
 * cs_snapshot_maker_step:
 * @self: a maker
 * @is_done: (out): nothing is left to read
 * @error: a #CsSqlError
 *
 * Reads a slice. Waits for the disk.
 *
 * Returns: whether that went well
 */
gboolean
cs_snapshot_maker_step (CsSnapshotMaker  *self,
                        gboolean         *is_done,
                        GError          **error)
{
  const Section *section = &sections[self->section];
  g_autoptr(CsRows) rows = section->is_by_key ? cs_sql_query (self->sql, section->statement, error, self->last_key)
                                              : cs_sql_query (self->sql, section->statement, error, self->last_number);

  if (rows == NULL)
    return FALSE;
  if (cs_rows_get_count (rows) > 0)
    {
      *is_done = FALSE;
      return add_slice (self, section, rows, error);
    }
  self->section++;
  *is_done = self->section == G_N_ELEMENTS (sections);
  return begin_section (self, error);
}

/**
 * cs_snapshot_maker_end:
 * @self: a maker that is done; it can only be freed afterwards
 * @head: (out): what the snapshot is of
 *
 * Returns: (transfer full): the snapshot
 */
GBytes *
cs_snapshot_maker_end (CsSnapshotMaker  *self,
                       CsSnapshotHead  **head)
{
  *head = g_steal_pointer (&self->head);
  return cs_snapshot_writer_end (self->writer);
}
