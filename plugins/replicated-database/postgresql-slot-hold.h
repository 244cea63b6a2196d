/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

/* A replica's copy of a logical slot is a little older than the slot, and needs catalog rows that the slot has
 * released. A temporary slot on the primary keeps vacuum from removing them. It ends with the replica's connection. */

#include "postgresql-server.h"

/* The application_name of that connection, before the MD5 sum of the replica's own. */
#define POSTGRESQL_HOLD_SESSION "cluster-server (slots) "

/* Call after each update of the copies. With @is_behind, one of them could not be renewed. */
gboolean postgresql_slot_hold_update (PostgresqlServer *self, const char *primary, gboolean is_behind, GError **error);
