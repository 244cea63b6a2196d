/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

/* What releases before 0.5 left of a PostgreSQL database. */

#include "replica-server.h"

/* Turns release 0.2's flag of an interrupted rewind, beside the data directory, into today's. */
[[nodiscard]] gboolean postgresql_migrate_rewind_flag (ReplicaServer *server, GError **error);
/* Returns the line of a former default that the database keeps, or NULL. The arguments are its attributes of these
 * names, and NULL if it has none. */
const char *postgresql_migrate_get_senders (const char *record, const char *clients);
