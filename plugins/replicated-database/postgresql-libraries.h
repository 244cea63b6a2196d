/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

/* A replica has the primary's indexes, which are wrong for it if its libc or ICU sorts text differently. The primary
 * publishes its versions, so that a replica can also compare them when the primary is lost. */

#include "postgresql-server.h"

/* Updates other_collation. While that is set, the server admits no clients. */
void postgresql_libraries_compare (PostgresqlServer *self, gboolean is_primary);
