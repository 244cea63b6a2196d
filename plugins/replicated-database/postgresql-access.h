/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

/* Who may connect: pg_hba.conf, the replication role and its password. */

#include "postgresql-files.h"
#include "postgresql-server.h"

#define POSTGRESQL_PEER_LINE "local postgres postgres peer" POSTGRESQL_MARK "\n"

/* Whether @client can stand in the address column of pg_hba.conf. */
gboolean postgresql_access_is_client (const char *client);
gboolean postgresql_access_write_password (PostgresqlServer *self, GError **error);
gboolean postgresql_access_update_hba (PostgresqlServer *self);
/* On the primary. Creates the role, and undoes changes that would lock the replicas out. */
gboolean postgresql_access_update_role (PostgresqlServer *self, GError **error);
