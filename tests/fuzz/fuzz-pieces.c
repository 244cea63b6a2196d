/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-bundle.h"
#include "cs-pieces.h"

/*
 * Pieces in any order, from several senders, with rubbish between them. Each byte of the input gives one: of three frames, any piece, from one of two
 * senders; 0xff: the next byte says how many that follow are given as they are. What comes out is one of the frames, whole.
 */

int LLVMFuzzerTestOneInput (const guint8 *data, gsize size);

#define N_FRAMES 3
#define FRAME_MAX (5 * CS_PIECE_DATA_MAX)

static GBytes *
make_frame (guint number)
{
  gsize size = number == 0 ? 100 : number == 1 ? CS_PIECE_DATA_MAX + 1 : 4 * CS_PIECE_DATA_MAX;
  guint8 *content = g_malloc (size);

  for (gsize i = 0; i < size; i++)
    content[i] = (guint8) (i * 7 + i / 253 + number);
  return g_bytes_new_take (content, size);
}

static void
give_piece (CsPieces *pieces,
            GBytes   *frame,
            guint     number,
            gsize     offset,
            guint32   sender)
{
  g_autoptr(GByteArray) message = g_byte_array_new ();
  g_autoptr(GError) error = NULL;
  g_autoptr(GBytes) whole = NULL;
  CsPiece piece;

  if (offset >= g_bytes_get_size (frame))
    return;
  cs_piece_cut (frame, number, offset, &piece);
  g_byte_array_append (message, piece.header, sizeof (piece.header));
  g_byte_array_append (message, piece.data, piece.length);
  whole = cs_pieces_add (pieces, sender, message->data, message->len, &error);
  g_assert_true (whole == NULL || (error == NULL && g_bytes_equal (whole, frame)));
  /* A first piece that is the whole never fails. */
  g_assert_true (whole != NULL || offset > 0 || g_bytes_get_size (frame) > CS_PIECE_DATA_MAX);
}

/* The input as the inside of a bundle: what is whole is packed to the same again. */
static void
give_bundle (const guint8 *data,
             gsize         size)
{
  g_autoptr(GBytes) bundle = g_string_free_to_bytes (g_string_append_len (g_string_new ("CLB1"), (const char *) data, (gssize) size));
  GQueue frames = G_QUEUE_INIT;

  if (cs_bundle_unpack (bundle, &frames) && frames.length > 1)
    {
      g_autoptr(GBytes) again = cs_bundle_pack (&frames);

      g_assert_true (g_bytes_equal (again, bundle));
    }
  g_queue_clear_full (&frames, (GDestroyNotify) g_bytes_unref);
}

int
LLVMFuzzerTestOneInput (const guint8 *data,
                        gsize         size)
{
  g_autoptr(CsPieces) pieces = cs_pieces_new (FRAME_MAX);
  static GBytes *frames[N_FRAMES]; /* made once: they are large */

  for (guint i = 0; i < N_FRAMES && frames[i] == NULL; i++)
    frames[i] = make_frame (i);
  for (gsize i = 0; i < size; i++)
    {
      if (data[i] == 0xff && i + 1 < size)
        {
          gsize length = MIN (data[i + 1], size - i - 2);
          /* From a sender of its own: what it makes of its own frames is its own affair. */
          g_autoptr(GBytes) whole = cs_pieces_add (pieces, 9, data + i + 2, length, NULL);

          g_assert_true (whole == NULL || g_bytes_get_size (whole) <= FRAME_MAX);
          i += length + 1;
        }
      else if (data[i] == 0xfe)
        cs_pieces_forget (pieces, 1);
      else
        give_piece (pieces, frames[data[i] % N_FRAMES], data[i] % N_FRAMES, (data[i] / 8 % 5) * CS_PIECE_DATA_MAX, data[i] / 64 % 2);
    }
  give_bundle (data, size);
  return 0;
}
