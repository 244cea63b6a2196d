/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

/* Replication slots. Every replica has those of the primary, or a copy of them, so they are there after a promotion. */

#include "postgresql-server.h"

/* The slots that the cluster itself uses begin with this. */
#define POSTGRESQL_SLOT_PREFIX "cluster_server_"
/* It belongs to postgresql-retention.c. */
#define POSTGRESQL_CATCH_UP_SLOT POSTGRESQL_SLOT_PREFIX "catch_up"

/* It keeps the log that the copies in postgresql-slot-store.h need. */
#define POSTGRESQL_STORE_SLOT POSTGRESQL_SLOT_PREFIX "copies"
/* For pg_replication_slots s: a complete and valid logical slot. Not every version has the column conflicting. */
#define POSTGRESQL_IS_LOGICAL                                                                                          \
  "slot_type = 'logical' AND NOT temporary AND confirmed_flush_lsn IS NOT NULL AND wal_status <> 'lost' "              \
  "AND to_json(s) ->> 'conflicting' IS DISTINCT FROM 'true'"

/* On a replica: creates, advances and drops slots to match the primary's. */
gboolean postgresql_slots_mirror (PostgresqlServer *self, const char *primary, GError **error);
/* On the primary. PostgreSQL 17 copies logical failover slots itself, if each replica streams through a slot. */
gboolean postgresql_slots_provide (PostgresqlServer *self, GError **error);
/* Keeps the primary from recycling its log until a new copy has caught up. */
void postgresql_slots_anchor (PostgresqlServer *self, const char *primary);
