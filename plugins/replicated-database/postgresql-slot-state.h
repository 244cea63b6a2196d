/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

/* The file in which PostgreSQL stores a replication slot. These functions are pure. */

#include <glib.h>

#define POSTGRESQL_SLOT_HEADER_SIZE 16
#define POSTGRESQL_SLOT_SIZE_MAX 512

typedef struct
{
  guint8 bytes[POSTGRESQL_SLOT_SIZE_MAX];
  gsize size;
  guint64 restart;   /* decoding begins here */
  guint64 confirmed; /* the consumer has the commits up to here */
} PostgresqlSlotState;

/* The size of the file that begins with @header, or 0. */
gsize postgresql_slot_state_measure (const guint8 *header);
/* Fails unless @bytes is the undamaged file of a complete, permanent logical slot. */
gboolean postgresql_slot_state_parse (PostgresqlSlotState *self, const guint8 *bytes, gsize size);
/* PostgreSQL writes the file only now and then. This moves it forward as a confirmation of the consumer does. */
void postgresql_slot_state_confirm (PostgresqlSlotState *self, guint64 position);
