/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <string.h>

#include "cs-pieces.h"

#define MAGIC 0x31504c43u /* "CLP1" */

struct _CsPieces
{
  gsize frame_max;
  GHashTable *partial; /* (element-type guint32 Partial): for each sender that was heard of the frame it is in the middle of */
};

typedef struct
{
  guint32 number;
  guint32 total;    /* 0: in the middle of none */
  GByteArray *data; /* (nullable) */
} Partial;

typedef struct
{
  guint32 magic;
  guint32 number;
  guint32 total;
  guint32 offset;
} Header;

G_STATIC_ASSERT (sizeof (Header) == CS_PIECE_HEADER_SIZE);

static void
partial_free (gpointer data)
{
  Partial *partial = data;

  g_clear_pointer (&partial->data, g_byte_array_unref);
  g_free (partial);
}

static void
finish (Partial *partial)
{
  g_clear_pointer (&partial->data, g_byte_array_unref);
  partial->total = 0;
}

static gboolean
read_header (const guint8 *data,
             gsize         length,
             Header       *header)
{
  if (length <= sizeof (Header))
    return FALSE;
  memcpy (header, data, sizeof (Header));
  header->magic = GUINT32_FROM_LE (header->magic);
  header->number = GUINT32_FROM_LE (header->number);
  header->total = GUINT32_FROM_LE (header->total);
  header->offset = GUINT32_FROM_LE (header->offset);
  return header->magic == MAGIC;
}

/**
 * cs_piece_cut:
 * @frame: a frame, not empty
 * @number: its number, one more than that of the sender's last frame
 * @offset: where the piece begins: 0, then what was returned
 * @piece: (out caller-allocates): the piece; its data lives as long as @frame
 *
 * Returns: where the next one begins; the size of the frame: this was the last
 */
gsize
cs_piece_cut (GBytes  *frame,
              guint32  number,
              gsize    offset,
              CsPiece *piece)
{
  gsize size;
  const guint8 *data = g_bytes_get_data (frame, &size);
  Header header = { GUINT32_TO_LE (MAGIC), GUINT32_TO_LE (number), GUINT32_TO_LE ((guint32) size), GUINT32_TO_LE ((guint32) offset) };

  memcpy (piece->header, &header, sizeof (header));
  piece->data = data + offset;
  piece->length = MIN (size - offset, CS_PIECE_DATA_MAX);
  return offset + piece->length;
}

/**
 * cs_piece_identify:
 * @data: a message as it came
 * @length: its size
 * @number: (out): which frame it is of
 * @offset: (out): where in it
 *
 * Returns: whether it is a piece at all
 */
gboolean
cs_piece_identify (const guint8 *data,
                   gsize         length,
                   guint32      *number,
                   guint32      *offset)
{
  Header header;

  if (!read_header (data, length, &header))
    return FALSE;
  *number = header.number;
  *offset = header.offset;
  return TRUE;
}

/**
 * cs_pieces_new:
 * @frame_max: the largest frame that is put together, bytes
 *
 * Returns: (transfer full): nothing yet
 */
CsPieces *
cs_pieces_new (gsize frame_max)
{
  CsPieces *self = g_new0 (CsPieces, 1);

  self->frame_max = frame_max;
  self->partial = g_hash_table_new_full (NULL, NULL, NULL, partial_free);
  return self;
}

/**
 * cs_pieces_free:
 * @self: (transfer full) (nullable): pieces
 */
void
cs_pieces_free (CsPieces *self)
{
  if (self == NULL)
    return;
  g_hash_table_unref (self->partial);
  g_free (self);
}

static gboolean
check_header (CsPieces      *self,
              const Header  *header,
              gsize          length,
              GError       **error)
{
  if (header->total <= self->frame_max && header->offset < header->total && length <= header->total - header->offset)
    return TRUE;
  g_set_error (error, G_IO_ERROR, G_IO_ERROR_INVALID_DATA, "invalid fragment: %" G_GSIZE_FORMAT " bytes at offset %u of a %u-byte frame", length, header->offset, header->total);
  return FALSE;
}

/* Where a piece of several belongs: the frame the sender is in the middle of, or a new one. */
static gboolean
find_place (Partial       *partial,
            const Header  *header,
            GError       **error)
{
  if (header->offset == 0)
    {
      finish (partial);
      partial->number = header->number;
      partial->total = header->total;
      partial->data = g_byte_array_new ();
      return TRUE;
    }
  if (partial->total == header->total && partial->number == header->number && partial->data->len == header->offset)
    return TRUE;
  finish (partial);
  g_set_error (error, G_IO_ERROR, G_IO_ERROR_PARTIAL_INPUT, "frame %u is incomplete: a fragment before offset %u is missing", header->number, header->offset);
  return FALSE;
}

/**
 * cs_pieces_add:
 * @self: pieces
 * @sender: who sent it
 * @data: a message as it came
 * @length: its size
 * @error: %G_IO_ERROR_INVALID_DATA: it is no piece; %G_IO_ERROR_PARTIAL_INPUT: one before it is missing. The frame is dropped
 *
 * The first thing heard of a sender may be the rest of a frame that it began before; that is dropped without an error.
 *
 * Returns: (transfer full) (nullable): the frame, when this was its last piece; else %NULL without @error
 */
GBytes *
cs_pieces_add (CsPieces      *self,
               guint32        sender,
               const guint8  *data,
               gsize          length,
               GError       **error)
{
  Partial *partial;
  Header header;
  GBytes *frame;

  if (!read_header (data, length, &header))
    {
      g_set_error (error, G_IO_ERROR, G_IO_ERROR_INVALID_DATA, "%" G_GSIZE_FORMAT " bytes without a fragment header", length);
      return NULL;
    }
  data += sizeof (Header);
  length -= sizeof (Header);
  if (!check_header (self, &header, length, error))
    return NULL;
  partial = g_hash_table_lookup (self->partial, GUINT_TO_POINTER (sender));
  if (partial == NULL && header.offset != 0)
    return NULL; /* a sender that came when it was in the middle of something */
  if (partial == NULL)
    {
      partial = g_new0 (Partial, 1);
      g_hash_table_insert (self->partial, GUINT_TO_POINTER (sender), partial);
    }
  if (header.offset == 0 && length == header.total)
    {
      finish (partial);
      return g_bytes_new (data, length);
    }
  if (!find_place (partial, &header, error))
    return NULL;
  g_byte_array_append (partial->data, data, length);
  if (partial->data->len < partial->total)
    return NULL;
  frame = g_byte_array_free_to_bytes (g_steal_pointer (&partial->data));
  finish (partial);
  return frame;
}

/**
 * cs_pieces_forget:
 * @self: pieces
 * @sender: a sender that left, or whose process is another one now
 *
 * Drops what it was in the middle of, and that it was heard of.
 */
void
cs_pieces_forget (CsPieces *self,
                  guint32   sender)
{
  g_hash_table_remove (self->partial, GUINT_TO_POINTER (sender));
}
