/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <string.h>

#include <glib/gi18n-lib.h>

#include "cluster-error.h"
#include "cs-snapshot.h"

/*
 * The bytes: MAGIC, then pieces: section and length (32 bits each, little endian) and a serialised GVariant of the section's type,
 * little endian, in normal form. The last piece is the SHA-256 of all before its content.
 */
#define MAGIC "CLSNAP01"
#define MAGIC_SIZE 8
#define FRAME_SIZE 8
#define CHECKSUM_SIZE 32

struct _CsSnapshotWriter
{
  GByteArray *bytes;
};

static const char *const section_types[] = {
  [CS_SNAPSHOT_HEAD] = "(ttayxtstayta(us))",
  [CS_SNAPSHOT_TREE] = "a(svt)",
  [CS_SNAPSHOT_DEDUP] = "a(tsux)",
  [CS_SNAPSHOT_HISTORY] = "a(txssssv)",
  [CS_SNAPSHOT_EVENTS] = "a(txussv)",
};

static void
add_frame (CsSnapshotWriter *self,
           guint32           section,
           guint32           length)
{
  guint32 frame[2] = { GUINT32_TO_LE (section), GUINT32_TO_LE (length) };

  G_STATIC_ASSERT (sizeof frame == FRAME_SIZE);
  g_byte_array_append (self->bytes, (const guint8 *) frame, sizeof frame);
}

static GVariant *
head_to_variant (const CsSnapshotHead *head)
{
  guint8 digest[CS_DIGEST_SIZE];

  cs_digest_to_bytes (&head->digest, digest);
  return g_variant_new ("(tt@ayxtst@ayt@a(us))", head->index, head->epoch,
                        g_variant_new_fixed_array (G_VARIANT_TYPE_BYTE, head->hash, sizeof head->hash, 1), head->time_us,
                        head->generation, head->lineage, head->feature_level,
                        g_variant_new_fixed_array (G_VARIANT_TYPE_BYTE, digest, sizeof digest, 1), head->next_event, head->voters);
}

/**
 * cs_snapshot_writer_new:
 * @head: what it is of
 *
 * Returns: (transfer full): a writer
 */
CsSnapshotWriter *
cs_snapshot_writer_new (const CsSnapshotHead *head)
{
  CsSnapshotWriter *self = g_new0 (CsSnapshotWriter, 1);

  self->bytes = g_byte_array_new ();
  g_byte_array_append (self->bytes, (const guint8 *) MAGIC, MAGIC_SIZE);
  cs_snapshot_writer_add (self, CS_SNAPSHOT_HEAD, head_to_variant (head));
  return self;
}

/**
 * cs_snapshot_writer_free:
 * @self: (transfer full): a writer
 *
 * Frees @self.
 */
void
cs_snapshot_writer_free (CsSnapshotWriter *self)
{
  g_clear_pointer (&self->bytes, g_byte_array_unref);
  g_free (self);
}

/**
 * cs_snapshot_writer_add:
 * @self: a writer
 * @section: not before the one added last
 * @rows: of the type of @section; a floating reference is taken
 *
 * Adds a piece.
 */
void
cs_snapshot_writer_add (CsSnapshotWriter  *self,
                        CsSnapshotSection  section,
                        GVariant          *rows)
{
  g_autoptr(GVariant) owned = g_variant_ref_sink (rows);
  g_autoptr(GVariant) little = G_BYTE_ORDER == G_BIG_ENDIAN ? g_variant_byteswap (owned) : g_variant_ref (owned);
  gsize size = g_variant_get_size (little);

  g_return_if_fail (g_variant_is_of_type (owned, G_VARIANT_TYPE (section_types[section])));
  add_frame (self, section, size);
  g_byte_array_append (self->bytes, g_variant_get_data (little), size);
}

/**
 * cs_snapshot_writer_get_size:
 * @self: a writer
 *
 * Returns: bytes so far
 */
gsize
cs_snapshot_writer_get_size (CsSnapshotWriter *self)
{
  return self->bytes->len;
}

static void
compute_checksum (const guint8 *data,
                  gsize         size,
                  guint8       *result)
{
  g_autoptr(GChecksum) checksum = g_checksum_new (G_CHECKSUM_SHA256);
  gsize length = CHECKSUM_SIZE;

  g_checksum_update (checksum, data, size);
  g_checksum_get_digest (checksum, result, &length);
}

/**
 * cs_snapshot_writer_end:
 * @self: a writer; it can only be freed afterwards
 *
 * Returns: (transfer full): the snapshot
 */
GBytes *
cs_snapshot_writer_end (CsSnapshotWriter *self)
{
  guint8 checksum[CHECKSUM_SIZE];

  add_frame (self, CS_SNAPSHOT_END, sizeof checksum);
  compute_checksum (self->bytes->data, self->bytes->len, checksum);
  g_byte_array_append (self->bytes, checksum, sizeof checksum);
  return g_byte_array_free_to_bytes (g_steal_pointer (&self->bytes));
}

static gboolean
refuse (GError     **error,
        const char  *what)
{
  g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT, _("The cluster database snapshot is invalid: %s"), what);
  return FALSE;
}

static gboolean
check_all (GBytes  *bytes,
           GError **error)
{
  guint8 checksum[CHECKSUM_SIZE];
  gsize size;
  const guint8 *data = g_bytes_get_data (bytes, &size);

  if (size < MAGIC_SIZE + FRAME_SIZE + CHECKSUM_SIZE || size > CS_SNAPSHOT_BYTES_MAX || memcmp (data, MAGIC, MAGIC_SIZE) != 0)
    return refuse (error, _("its size or signature is invalid"));
  compute_checksum (data, size - CHECKSUM_SIZE, checksum);
  return memcmp (checksum, data + size - CHECKSUM_SIZE, CHECKSUM_SIZE) == 0 || refuse (error, _("its checksum does not match"));
}

static gboolean
read_fixed (GVariant *value,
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

static CsSnapshotHead *
head_from_variant (GVariant  *value,
                   GError   **error)
{
  g_autoptr(CsSnapshotHead) head = cs_snapshot_head_new ();
  guint8 digest[CS_DIGEST_SIZE];

  if (!read_fixed (value, 2, head->hash, sizeof head->hash) || !read_fixed (value, 7, digest, sizeof digest))
    {
      refuse (error, _("its header is too short"));
      return NULL;
    }
  cs_digest_from_bytes (&head->digest, digest);
  g_variant_get (value, "(tt@ayxtst@ayt@a(us))", &head->index, &head->epoch, NULL, &head->time_us, &head->generation, &head->lineage,
                 &head->feature_level, NULL, &head->next_event, &head->voters);
  return g_steal_pointer (&head);
}

/**
 * cs_snapshot_reader_init:
 * @self: (out): a reader; clear with cs_snapshot_reader_clear() in any case
 * @bytes: the snapshot
 * @error: %CLUSTER_ERROR_INVALID_ARGUMENT: it is none, or not as it was made
 *
 * Begins to read, and checks the checksum over all of it.
 *
 * Returns: (transfer full): what it is of, or %NULL
 */
CsSnapshotHead *
cs_snapshot_reader_init (CsSnapshotReader  *self,
                         GBytes            *bytes,
                         GError           **error)
{
  g_autoptr(GVariant) head = NULL;

  *self = (CsSnapshotReader) { .bytes = g_bytes_ref (bytes), .offset = MAGIC_SIZE, .section = CS_SNAPSHOT_HEAD };
  if (!check_all (bytes, error))
    return NULL;
  head = cs_snapshot_reader_next (self, error);
  if (head != NULL && self->section == CS_SNAPSHOT_HEAD)
    return head_from_variant (head, error);
  if (head != NULL || self->section == CS_SNAPSHOT_END)
    refuse (error, _("it has no header"));
  return NULL;
}

static GVariant *
read_piece (CsSnapshotReader  *self,
            guint32            section,
            guint32            length,
            GError           **error)
{
  g_autoptr(GBytes) piece = g_bytes_new_from_bytes (self->bytes, self->offset, length);
  g_autoptr(GVariant) value = g_variant_ref_sink (g_variant_new_from_bytes (G_VARIANT_TYPE (section_types[section]), piece, FALSE));

  self->offset += length;
  self->section = section;
  if (g_variant_is_normal_form (value))
    return G_BYTE_ORDER == G_BIG_ENDIAN ? g_variant_byteswap (value) : g_steal_pointer (&value);
  refuse (error, _("it contains a malformed chunk"));
  return NULL;
}

/**
 * cs_snapshot_reader_next:
 * @self: a reader
 * @error: %CLUSTER_ERROR_INVALID_ARGUMENT: it is not well formed
 *
 * Reads the next piece; its section is then in @self.
 *
 * Returns: (transfer full): the piece; %NULL: with section %CS_SNAPSHOT_END all was read, else @error says what is wrong
 */
GVariant *
cs_snapshot_reader_next (CsSnapshotReader  *self,
                         GError           **error)
{
  gsize size;
  const guint8 *data = g_bytes_get_data (self->bytes, &size);
  guint32 frame[2];
  guint32 section, length;

  if (size - self->offset < FRAME_SIZE)
    {
      refuse (error, _("it is truncated"));
      return NULL;
    }
  memcpy (frame, data + self->offset, sizeof frame);
  section = GUINT32_FROM_LE (frame[0]);
  length = GUINT32_FROM_LE (frame[1]);
  self->offset += FRAME_SIZE;
  if (section == CS_SNAPSHOT_END && length == CHECKSUM_SIZE && size - self->offset == CHECKSUM_SIZE)
    {
      self->section = CS_SNAPSHOT_END;
      return NULL;
    }
  if (section < (guint32) self->section || section >= G_N_ELEMENTS (section_types) || length > size - self->offset)
    {
      refuse (error, _("its chunks are inconsistent"));
      return NULL;
    }
  return read_piece (self, section, length, error);
}

/**
 * cs_snapshot_reader_clear:
 * @self: a reader
 *
 * Frees what @self holds.
 */
void
cs_snapshot_reader_clear (CsSnapshotReader *self)
{
  g_clear_pointer (&self->bytes, g_bytes_unref);
}

/**
 * cs_snapshot_head_new:
 *
 * Returns: (transfer full): an empty head
 */
CsSnapshotHead *
cs_snapshot_head_new (void)
{
  return g_new0 (CsSnapshotHead, 1);
}

/**
 * cs_snapshot_head_free:
 * @self: (transfer full): a head
 *
 * Frees @self.
 */
void
cs_snapshot_head_free (CsSnapshotHead *self)
{
  g_free (self->lineage);
  g_clear_pointer (&self->voters, g_variant_unref);
  g_free (self);
}
