/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <string.h>

#include "cs-checksum.h"

/* Of each value of four bits, for the polynomial 0x1edc6f41, reflected. */
static const guint32 table[16] = {
  0x00000000, 0x105ec76f, 0x20bd8ede, 0x30e349b1, 0x417b1dbc, 0x5125dad3, 0x61c69362, 0x7198540d,
  0x82f63b78, 0x92a8fc17, 0xa24bb5a6, 0xb21572c9, 0xc38d26c4, 0xd3d3e1ab, 0xe330a81a, 0xf36e6f75,
};

#if defined (__x86_64__)
/* The processor knows this very polynomial. */
static guint32 __attribute__ ((target ("sse4.2")))
update_by_words (guint32       checksum,
                 const guint8 *bytes,
                 gsize         size)
{
  guint64 word;

  for (gsize i = 0; i < size; i += sizeof word)
    {
      memcpy (&word, bytes + i, sizeof word);
      checksum = (guint32) __builtin_ia32_crc32di (checksum, word);
    }
  return checksum;
}
#endif

/**
 * cs_checksum_update:
 * @checksum: of what comes before; 0 at the beginning
 * @data: bytes
 * @size: how many
 *
 * Returns: the CRC32C (Castagnoli, as in iSCSI) of everything up to here
 */
guint32
cs_checksum_update (guint32       checksum,
                    gconstpointer data,
                    gsize         size)
{
  const guint8 *bytes = data;
  gsize done = 0;

  checksum = ~checksum;
#if defined (__x86_64__)
  if (__builtin_cpu_supports ("sse4.2"))
    {
      done = size - size % sizeof (guint64);
      checksum = update_by_words (checksum, bytes, done);
    }
#endif
  for (gsize i = done; i < size; i++)
    {
      checksum ^= bytes[i];
      checksum = checksum >> 4 ^ table[checksum & 15];
      checksum = checksum >> 4 ^ table[checksum & 15];
    }
  return ~checksum;
}
