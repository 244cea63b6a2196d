/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

/* The configuration that the module writes for PostgreSQL. */

#include "postgresql-server.h"

/* A name that no replica has: commits wait. */
#define POSTGRESQL_NO_STANDBY "\"no replica\""

/* Whether @client can stand in the address column of pg_hba.conf. */
gboolean postgresql_config_is_client (const char *client);
/* Writes the files that have changed, and tells a running server to reload them. */
gboolean postgresql_config_write (PostgresqlServer *self, GError **error);
/* Also waits until the server uses them. Removes settings of ALTER SYSTEM that prevent this. */
gboolean postgresql_config_apply (PostgresqlServer *self, GError **error);
void postgresql_config_set_rule (PostgresqlServer *self, const ReplicaRule *rule);
/* Starts a standby that streams from @upstream, or from nobody. */
gboolean postgresql_config_start (PostgresqlServer *self, const char *upstream, GError **error);
