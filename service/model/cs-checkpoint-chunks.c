/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <string.h>

#include "cs-checkpoint-chunks.h"

/* A version is stored as its little-endian serialization, cut into chunks. The contents decide where a chunk ends, so
 * a small edit leaves the other chunks as they are. */

#define CHUNK_MIN (16UL * 1024)
#define WINDOW 64

/* A gear hash: its upper 16 bits depend on the last 64 bytes. */
static gsize
measure_chunk (const guint8 *data, gsize size)
{
  guint64 rolling = 0;

  size = MIN (size, CS_CHECKPOINT_CHUNK_MAX);
  for (gsize i = CHUNK_MIN - WINDOW; i < size; i++)
    {
      guint64 mixed = (data[i] + 1) * G_GUINT64_CONSTANT (0x9e3779b97f4a7c15);

      rolling = (rolling << 1) + (mixed ^ mixed >> 29) * G_GUINT64_CONSTANT (0xbf58476d1ce4e5b9);
      if (i >= CHUNK_MIN && rolling >> 48 == 0)
        return i;
    }
  return size;
}

static GVariant *
convert_order (GVariant *files)
{
  return G_BYTE_ORDER == G_LITTLE_ENDIAN ? g_variant_ref (files) : g_variant_byteswap (files);
}

/* Returns: (nullable): the digest of the chunk in @stored (nullable) that has @data. The search begins at @next. */
static char *
find_stored (GVariant *stored, gsize *next, const guint8 *data, gsize size)
{
  gsize count = stored != NULL ? g_variant_n_children (stored) : 0;

  for (gsize i = 0; i < count; i++, ++*next)
    {
      g_autoptr (GVariant) content = NULL;
      g_autofree char *digest = NULL;

      g_variant_get_child (stored, *next % count, "(s@ay)", &digest, &content);
      if (g_variant_get_size (content) == size && memcmp (g_variant_get_data (content), data, size) == 0)
        return g_steal_pointer (&digest);
    }
  return NULL;
}

/* The chunks that are among those of @current (nullable) get only their digest, and no contents.
 * Returns: (transfer full): %CS_CHECKPOINT_CHUNKS_TYPE */
GVariant *
cs_checkpoint_chunks_split (GVariant *files, GVariant *current)
{
  g_auto (GVariantBuilder) chunks = G_VARIANT_BUILDER_INIT (G_VARIANT_TYPE (CS_CHECKPOINT_CHUNKS_TYPE));
  g_autoptr (GVariant) stored = convert_order (files);
  const guint8 *data = g_variant_get_data (stored);
  gsize size = g_variant_get_size (stored), length, next = 0;

  for (gsize at = 0; at < size; at += length)
    {
      g_autofree char *digest = NULL;
      gsize sent;

      length = measure_chunk (data + at, size - at);
      digest = find_stored (current, &next, data + at, length);
      sent = digest != NULL ? 0 : length;
      if (digest == NULL)
        digest = g_compute_checksum_for_data (G_CHECKSUM_SHA256, data + at, length);
      g_variant_builder_add (&chunks, "(s@ay)", digest,
                             g_variant_new_fixed_array (G_VARIANT_TYPE_BYTE, data + at, sent, 1));
    }
  return g_variant_ref_sink (g_variant_builder_end (&chunks));
}

/* Returns: (transfer full): %CS_CHECKPOINT_FILES_TYPE */
GVariant *
cs_checkpoint_chunks_join (GVariant *chunks)
{
  GByteArray *data = g_byte_array_new ();
  g_auto (GVariantBuilder) entries = G_VARIANT_BUILDER_INIT (G_VARIANT_TYPE (CS_CHECKPOINT_FILES_TYPE));
  g_autoptr (GVariant) stored = NULL, files = NULL;
  g_autoptr (GBytes) bytes = NULL;

  for (gsize i = 0; i < g_variant_n_children (chunks); i++)
    {
      g_autoptr (GVariant) chunk = NULL;

      g_variant_get_child (chunks, i, "(s@ay)", NULL, &chunk);
      g_byte_array_append (data, g_variant_get_data (chunk), g_variant_get_size (chunk));
    }
  bytes = g_byte_array_free_to_bytes (data);
  stored = g_variant_ref_sink (g_variant_new_from_bytes (G_VARIANT_TYPE (CS_CHECKPOINT_FILES_TYPE), bytes, FALSE));
  files = convert_order (stored);
  /* GLib checks all earlier offsets at each access to data that is not trusted, so the list is taken apart once. */
  for (gsize i = 0; i < g_variant_n_children (files); i++)
    {
      g_autoptr (GVariant) entry = g_variant_get_child_value (files, i);

      g_variant_builder_add_value (&entries, entry);
    }
  return g_variant_ref_sink (g_variant_builder_end (&entries));
}
