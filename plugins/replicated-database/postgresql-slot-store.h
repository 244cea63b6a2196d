/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

/*
 * The directory in which a replica keeps the primary's logical slots. The server does not know of them, so they need
 * neither a restart nor hot_standby_feedback. It holds what a slot needs after a crash of its server:
 *
 * NAME.slot  the slot's own file; empty if there is no copy
 * *.snap     the snapshot at which its decoding begins, if transactions were running there
 * map-*      what a rewrite of a catalog has moved
 * segments   the log that this replica did not have; a physical slot keeps the rest in pg_wal
 *
 * It lies in pg_wal, so no backup has it, and a rewind or a new copy removes it.
 */

#include "postgresql-server.h"
#include "postgresql-slot-state.h"

#define POSTGRESQL_STORE "pg_wal/cluster-server.slots"
#define POSTGRESQL_STORE_SUFFIX ".slot"

typedef struct
{
  PostgresqlServer *server;
  char *path;
  guint64 received; /* the end of this replica's log */
  guint64 kept;     /* pg_wal is kept from here on, or 0 */
  guint64 segment_size;
  char **synchronized; /* the slots of which PostgreSQL itself has a usable copy */
} PostgresqlSlotStore;

/* Asks the local server for the other members. */
gboolean postgresql_slot_store_open (PostgresqlSlotStore *self, PostgresqlServer *server, GError **error);
void postgresql_slot_store_clear (PostgresqlSlotStore *self);
/* Reads the file of a logical slot. */
gboolean
postgresql_slot_store_read (ReplicaServer *server, const char *directory, const char *file, PostgresqlSlotState *state);
gboolean postgresql_slot_store_load (const PostgresqlSlotStore *self, const char *name, PostgresqlSlotState *state);
/* The names of the slots in the store, without those in ExpendableSlots. */
GPtrArray *postgresql_slot_store_list (ReplicaServer *server);
/* Whether there is a copy of the slot, with all the log that it needs. */
gboolean postgresql_slot_store_is_usable (const PostgresqlSlotStore *self, const char *name);
/* Returns a message about the slots that a promotion would lose, or NULL. */
char *postgresql_slot_store_describe_loss (const PostgresqlSlotStore *self);
/* Deletes the store and its physical slot, if it exists. */
gboolean postgresql_slot_store_delete (PostgresqlServer *server, GError **error);

G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (PostgresqlSlotStore, postgresql_slot_store_clear)
