/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

/* Turns a replica's copies of logical slots into slots when it is promoted. PostgreSQL reads slots only at a start. */

#include "postgresql-server.h"

/* Fails if a promotion would lose a slot. */
gboolean postgresql_slot_revival_check (PostgresqlServer *self, GError **error);
/* For a running replica that follows nobody. If it has copies, this stops the server and installs them. Sets @reach to
 * a position that no consumer is expected to have passed, or to 0 if none can be ahead of this replica. */
gboolean postgresql_slot_revival_install (PostgresqlServer *self, guint64 *reach, GError **error);
/* On the new primary, before its first commit: moves the end of the log to @reach. */
gboolean postgresql_slot_revival_overtake (PostgresqlServer *self, guint64 reach, GError **error);
/* Adds the options without which the server would refuse to start with the logical slots that it has. */
gboolean
postgresql_slot_revival_add_options (PostgresqlServer *self, const char *config, GStrvBuilder *options, GError **error);
