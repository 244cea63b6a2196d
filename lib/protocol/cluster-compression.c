/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-compression.h"

/* The zlib format, in memory. A result of more than size_max bytes is the error %G_IO_ERROR_MESSAGE_TOO_LARGE. */

#define FASTEST_LEVEL 1

static GBytes *
convert (GConverter *converter, GBytes *input, gsize size_max, GError **error)
{
  g_autoptr (GByteArray) output = g_byte_array_new ();
  GConverterResult result = G_CONVERTER_CONVERTED;
  gsize left, n_read, n_written;
  const guint8 *next = g_bytes_get_data (input, &left);
  guint8 buffer[16384];

  for (; result != G_CONVERTER_FINISHED; next += n_read, left -= n_read)
    {
      result = g_converter_convert (converter, next, left, buffer, sizeof buffer, G_CONVERTER_INPUT_AT_END, &n_read,
                                    &n_written, error);
      if (result == G_CONVERTER_ERROR)
        return NULL;
      if (output->len + n_written > size_max)
        {
          g_set_error (error, G_IO_ERROR, G_IO_ERROR_MESSAGE_TOO_LARGE, _ ("The reply is larger than %zu bytes"),
                       size_max);
          return NULL;
        }
      g_byte_array_append (output, buffer, n_written);
    }
  return g_byte_array_free_to_bytes (g_steal_pointer (&output));
}

GBytes *
cluster_compress (GBytes *plain, gsize size_max, GError **error)
{
  g_autoptr (GZlibCompressor) compressor = g_zlib_compressor_new (G_ZLIB_COMPRESSOR_FORMAT_ZLIB, FASTEST_LEVEL);

  return convert (G_CONVERTER (compressor), plain, size_max, error);
}

GBytes *
cluster_expand (GBytes *compressed, gsize size_max, GError **error)
{
  g_autoptr (GZlibDecompressor) decompressor = g_zlib_decompressor_new (G_ZLIB_COMPRESSOR_FORMAT_ZLIB);

  return convert (G_CONVERTER (decompressor), compressed, size_max, error);
}
