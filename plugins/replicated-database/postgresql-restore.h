/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

/* Fetches the WAL that the primary no longer has from the archive. */

#include "postgresql-server.h"

/* The driver's is_stranded. Each call fetches some segments, which the running replica then finds in pg_wal. */
gboolean postgresql_restore_is_stranded (ReplicaServer *server, const char *primary, guint64 position);
/* For a stopped server: fetches all segments from @position on that neither it nor the primary has. */
gboolean postgresql_restore_fill_gap (PostgresqlServer *self, const char *primary, guint64 position, GError **error);
