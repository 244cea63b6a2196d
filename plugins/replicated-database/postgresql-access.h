/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

/* Who may connect: pg_hba.conf, the replication role and its password. */

#include "postgresql-files.h"
#include "postgresql-server.h"

#define POSTGRESQL_PEER_LINE "local postgres postgres peer" POSTGRESQL_MARK "\n"

/* Whether @client is valid in the property Clients. */
gboolean postgresql_access_is_client (const char *client);
/* Whether @client is an address for pg_hba.conf. */
gboolean postgresql_access_is_network (const char *client);
/* Whether no client could reach the virtual address with the site's rules alone. */
gboolean postgresql_access_needs_subnet (const PostgresqlFiles *files);
/* Whether pg_hba.conf admits the network, but the server listens only on loopback. */
gboolean postgresql_access_has_unused_rules (const PostgresqlFiles *files);
gboolean postgresql_access_write_password (PostgresqlServer *self, GError **error);
gboolean postgresql_access_update_hba (PostgresqlServer *self);
/* On the primary. Creates the role, and undoes changes that would lock the replicas out. */
gboolean postgresql_access_update_role (PostgresqlServer *self, GError **error);
