/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <inttypes.h>
#include <string.h>

#include <glib/gi18n-lib.h>

#include "cs-meta.h"

/* All of it goes into one value, with the checksum beside it. Format 1 had none of the last three. */
#define META_TYPE "(usttsttayxttttayta(us)tsb)"
#define META_TYPE_1 "(usttsttayxttttayta(us))"

static GVariant *
to_variant (const CsMeta *self)
{
  guint8 digest[CS_DIGEST_SIZE];

  cs_digest_to_bytes (&self->digest, digest);
  return g_variant_ref_sink (
    g_variant_new ("(usttstt@ayxtttt@ayt@a(us)tsb)", self->node, self->database, self->generation, self->promised, self->lineage,
                   self->base_index, self->base_epoch,
                   g_variant_new_fixed_array (G_VARIANT_TYPE_BYTE, self->base_hash, sizeof self->base_hash, 1), self->base_time_us,
                   self->applied, self->commit, self->feature_level, self->next_event,
                   g_variant_new_fixed_array (G_VARIANT_TYPE_BYTE, digest, sizeof digest, 1), self->history_floor, self->voters,
                   self->incarnation, self->cluster, self->is_learner));
}

static GBytes *
make_checksum (GBytes *box)
{
  g_autoptr(GChecksum) checksum = g_checksum_new (G_CHECKSUM_SHA256);
  guint8 bytes[32];
  gsize length = sizeof bytes;
  gsize size;
  gconstpointer data = g_bytes_get_data (box, &size);

  g_checksum_update (checksum, data, size);
  g_checksum_get_digest (checksum, bytes, &length);
  return g_bytes_new (bytes, sizeof bytes);
}

static gboolean
read_bytes (GVariant *value,
            guint     child,
            guint8   *bytes,
            gsize     size)
{
  g_autoptr(GVariant) array = g_variant_get_child_value (value, child);
  gsize length;
  gconstpointer data = g_variant_get_fixed_array (array, &length, 1);

  if (length == size)
    memcpy (bytes, data, size);
  return length == size;
}

static gboolean
from_variant (CsMeta   *self,
              GVariant *value)
{
  gboolean is_first = g_variant_is_of_type (value, G_VARIANT_TYPE (META_TYPE_1));
  guint8 digest[CS_DIGEST_SIZE];

  if ((!is_first && !g_variant_is_of_type (value, G_VARIANT_TYPE (META_TYPE)))
      || !read_bytes (value, 7, self->base_hash, sizeof self->base_hash) || !read_bytes (value, 13, digest, sizeof digest))
    return FALSE;
  g_variant_get_child (value, 0, "u", &self->node);
  g_variant_get_child (value, 1, "s", &self->database);
  g_variant_get_child (value, 2, "t", &self->generation);
  g_variant_get_child (value, 3, "t", &self->promised);
  g_variant_get_child (value, 4, "s", &self->lineage);
  g_variant_get_child (value, 5, "t", &self->base_index);
  g_variant_get_child (value, 6, "t", &self->base_epoch);
  g_variant_get_child (value, 8, "x", &self->base_time_us);
  g_variant_get_child (value, 9, "t", &self->applied);
  g_variant_get_child (value, 10, "t", &self->commit);
  g_variant_get_child (value, 11, "t", &self->feature_level);
  g_variant_get_child (value, 12, "t", &self->next_event);
  g_variant_get_child (value, 14, "t", &self->history_floor);
  self->voters = g_variant_get_child_value (value, 15);
  cs_digest_from_bytes (&self->digest, digest);
  if (is_first)
    {
      self->cluster = g_strdup ("");
      return TRUE;
    }
  g_variant_get_child (value, 16, "t", &self->incarnation);
  g_variant_get_child (value, 17, "s", &self->cluster);
  g_variant_get_child (value, 18, "b", &self->is_learner);
  return TRUE;
}

/**
 * cs_meta_init:
 * @self: (out): a row
 * @node: this node
 * @database: identity of a new database
 * @base_index: its log begins behind this index
 *
 * Makes the row of an empty database.
 */
void
cs_meta_init (CsMeta     *self,
              guint32     node,
              const char *database,
              guint64     base_index)
{
  memset (self, 0, sizeof *self);
  self->node = node;
  self->database = g_strdup (database);
  self->lineage = g_strdup (database);
  self->cluster = g_strdup ("");
  self->base_index = self->applied = self->commit = self->history_floor = base_index;
  self->feature_level = 1;
  self->next_event = 1;
  self->voters = g_variant_ref_sink (g_variant_new_array (G_VARIANT_TYPE ("(us)"), NULL, 0));
}

/**
 * cs_meta_copy:
 * @self: (out): a row
 * @other: another one
 *
 * Makes @self a copy.
 */
void
cs_meta_copy (CsMeta       *self,
              const CsMeta *other)
{
  *self = *other;
  self->database = g_strdup (other->database);
  self->lineage = g_strdup (other->lineage);
  self->cluster = g_strdup (other->cluster);
  self->voters = other->voters != NULL ? g_variant_ref (other->voters) : NULL;
}

/**
 * cs_meta_clear:
 * @self: a row
 *
 * Frees what @self holds.
 */
void
cs_meta_clear (CsMeta *self)
{
  g_clear_pointer (&self->database, g_free);
  g_clear_pointer (&self->lineage, g_free);
  g_clear_pointer (&self->cluster, g_free);
  g_clear_pointer (&self->voters, g_variant_unref);
}

/**
 * cs_meta_read:
 * @self: (out): the row; free with cs_meta_clear() in any case
 * @sql: an open database
 * @error: %CS_SQL_ERROR_DAMAGED; %CS_SQL_ERROR_FAILED: of another format
 *
 * Reads the row and checks it.
 *
 * Returns: whether it is sound
 */
gboolean
cs_meta_read (CsMeta  *self,
              CsSql   *sql,
              GError **error)
{
  g_autoptr(CsRows) rows = cs_sql_query (sql, CS_SQL_META_READ, error);
  g_autoptr(GBytes) box = NULL, stored = NULL, expected = NULL;
  g_autoptr(GVariant) value = NULL;

  memset (self, 0, sizeof *self);
  if (rows == NULL)
    return FALSE;
  if (cs_rows_get_count (rows) == 1 && cs_rows_get_int64 (rows, 0, 0) > CS_SQL_FORMAT)
    {
      g_set_error (error, CS_SQL_ERROR, CS_SQL_ERROR_FAILED,
                   _("the cluster database has format %" PRId64 ", but this version supports only format %d; install the version that wrote it, or a newer one"),
                   cs_rows_get_int64 (rows, 0, 0), CS_SQL_FORMAT);
      return FALSE;
    }
  if (cs_rows_get_count (rows) == 1)
    {
      box = cs_rows_get_bytes (rows, 0, 1);
      stored = cs_rows_get_bytes (rows, 0, 2);
      expected = make_checksum (box);
      value = cs_rows_get_variant (rows, 0, 1, NULL);
    }
  if (value != NULL && g_bytes_equal (stored, expected) && from_variant (self, value))
    return TRUE;
  g_set_error (error, CS_SQL_ERROR, CS_SQL_ERROR_DAMAGED, _("table “meta” does not match its checksum"));
  return FALSE;
}

/**
 * cs_meta_write:
 * @self: the row
 * @sql: a database, in a transaction
 * @error: a #CsSqlError
 *
 * Writes the row.
 *
 * Returns: whether it was written
 */
gboolean
cs_meta_write (const CsMeta  *self,
               CsSql         *sql,
               GError       **error)
{
  g_autoptr(GVariant) value = to_variant (self);
  g_autoptr(GBytes) box = cs_sql_box (value);
  g_autoptr(GBytes) checksum = make_checksum (box);

  return cs_sql_execute (sql, CS_SQL_META_WRITE, error, (gint64) CS_SQL_FORMAT, box, checksum);
}
