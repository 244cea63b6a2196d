/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <stddef.h>
#include <string.h>

#include "postgresql-slot-state.h"

#define MAGIC 0x1051CA1
/* Of PostgreSQL 15. Later formats have a shorter field before the confirmed position. */
#define FORMAT_15 2
#define PERMANENT 0

/* The file is a structure in the machine's own layout, and begins like this in every version. */
typedef struct
{
  guint32 magic;
  guint32 checksum; /* of all that follows */
  guint32 format;
  guint32 length; /* of all that follows */
  char name[64];
  guint32 database;
  guint32 persistence;
  guint32 xmin;
  guint32 catalog_xmin;
  guint64 restart;
  union
  {
    struct
    {
      guint64 invalidated;
      guint64 confirmed;
    } old;
    struct
    {
      guint32 invalidated;
      guint64 confirmed;
    } new;
  };
} Layout;

/* CRC-32C */
static guint32
compute_checksum (const guint8 *bytes, gsize size)
{
  guint32 sum = G_MAXUINT32;

  for (gsize i = offsetof (Layout, format); i < size; i++)
    {
      sum ^= bytes[i];
      for (guint bit = 0; bit < 8; bit++)
        sum = (sum >> 1) ^ ((sum & 1) != 0 ? 0x82F63B78 : 0);
    }
  return ~sum;
}

gsize
postgresql_slot_state_measure (const guint8 *header)
{
  Layout layout;

  memcpy (&layout, header, POSTGRESQL_SLOT_HEADER_SIZE);
  return layout.magic == MAGIC && layout.length <= POSTGRESQL_SLOT_SIZE_MAX - POSTGRESQL_SLOT_HEADER_SIZE
           ? layout.length + POSTGRESQL_SLOT_HEADER_SIZE
           : 0;
}

gboolean
postgresql_slot_state_parse (PostgresqlSlotState *self, const guint8 *bytes, gsize size)
{
  Layout layout;
  gboolean is_old;

  if (size < sizeof layout || postgresql_slot_state_measure (bytes) != size)
    return FALSE;
  memcpy (&layout, bytes, sizeof layout);
  memcpy (self->bytes, bytes, size);
  is_old = layout.format == FORMAT_15;
  self->size = size;
  self->restart = layout.restart;
  self->confirmed = is_old ? layout.old.confirmed : layout.new.confirmed;
  return layout.checksum == compute_checksum (bytes, size) && layout.database != 0 && layout.persistence == PERMANENT
         && (is_old ? layout.old.invalidated : layout.new.invalidated) == 0 && self->restart != 0
         && self->confirmed != 0;
}

void
postgresql_slot_state_confirm (PostgresqlSlotState *self, guint64 position)
{
  guint32 format, checksum;

  self->confirmed = MAX (self->confirmed, position);
  memcpy (&format, self->bytes + offsetof (Layout, format), sizeof format);
  memcpy (self->bytes + (format == FORMAT_15 ? offsetof (Layout, old.confirmed) : offsetof (Layout, new.confirmed)),
          &self->confirmed, sizeof self->confirmed);
  checksum = compute_checksum (self->bytes, self->size);
  memcpy (self->bytes + offsetof (Layout, checksum), &checksum, sizeof checksum);
}
