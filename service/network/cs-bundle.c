/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <string.h>

#include "cs-bundle.h"
#include "cs-pieces.h"

static const guint8 magic[] = { 'C', 'L', 'B', '1' };

/* How many of the first fit into one piece. */
static guint
count_fitting (GQueue *frames)
{
  gsize size = sizeof magic;
  guint count = 0;

  for (GList *link = frames->head; link != NULL; link = link->next, count++)
    {
      size += sizeof (guint32) + g_bytes_get_size (link->data);
      if (size > CS_PIECE_DATA_MAX)
        break;
    }
  return count;
}

/**
 * cs_bundle_pack:
 * @frames: (element-type GBytes): what waits; the first ones are taken out
 *
 * Returns: (transfer full) (nullable): a bundle; the first frame itself when no other fits into a piece with it; %NULL: nothing waits
 */
GBytes *
cs_bundle_pack (GQueue *frames)
{
  guint count = count_fitting (frames);
  GByteArray *bundle;

  if (count < 2)
    return g_queue_pop_head (frames);
  bundle = g_byte_array_append (g_byte_array_new (), magic, sizeof magic);
  for (; count > 0; count--)
    {
      g_autoptr(GBytes) frame = g_queue_pop_head (frames);
      guint32 size = GUINT32_TO_LE ((guint32) g_bytes_get_size (frame));

      g_byte_array_append (bundle, (const guint8 *) &size, sizeof size);
      g_byte_array_append (bundle, g_bytes_get_data (frame, NULL), g_bytes_get_size (frame));
    }
  return g_byte_array_free_to_bytes (bundle);
}

/**
 * cs_bundle_unpack:
 * @bundle: a bundle or a single frame, as it came
 * @frames: (element-type GBytes): gets what is in it, in its order
 *
 * Returns: whether it was whole; else @frames has got those before the damage
 */
gboolean
cs_bundle_unpack (GBytes *bundle,
                  GQueue *frames)
{
  gsize length, at = sizeof magic;
  const guint8 *data = g_bytes_get_data (bundle, &length);
  guint32 size;

  if (length < sizeof magic || length > CS_PIECE_DATA_MAX || memcmp (data, magic, sizeof magic) != 0)
    {
      g_queue_push_tail (frames, g_bytes_ref (bundle));
      return TRUE;
    }
  while (length - at > sizeof size)
    {
      memcpy (&size, data + at, sizeof size);
      size = GUINT32_FROM_LE (size);
      at += sizeof size;
      if (size == 0 || size > length - at)
        return FALSE;
      g_queue_push_tail (frames, g_bytes_new_from_bytes (bundle, at, size));
      at += size;
    }
  return at == length;
}
