/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

/* "auto" in the property Clients, for a server whose own rules admit nobody from the network. It admits the private
 * subnets of the virtual addresses, over TLS, and no superuser. */

#include "postgresql-server.h"

/* Whether a group from before release 0.6 still admits what it did then, because a client needs that. */
gboolean postgresql_clients_stay_wide (PostgresqlServer *self);
/* Refuses to take over a database in use whose clients would not be admitted. */
gboolean postgresql_clients_check_takeover (PostgresqlServer *self, GError **error);
/* Asks the running server for its superusers, and reports subnets that are not admitted. */
void postgresql_clients_update (PostgresqlServer *self);
/* Appends the last lines of pg_hba.conf. @old is the present file. */
void postgresql_clients_append (PostgresqlServer *self, const char *old, GString *text);
