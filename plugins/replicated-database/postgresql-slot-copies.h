/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

/* Keeps a replica's store of logical slots up to date. */

#include "postgresql-server.h"

/* Sets slots_obstacle. @names gets the primary's logical slots, as an array of SQL. @is_fetching says that some of
 * their log is still to come. Both are set unless the slots cannot be listed. */
gboolean postgresql_slot_copies_update (PostgresqlServer *self,
                                        const char *primary,
                                        char **names,
                                        gboolean *is_fetching,
                                        GError **error);
