/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

/* The defaults that depend on how the database came into the cluster. The first primary records them for all nodes, so
 * that neither an upgrade nor a later edit of pg_hba.conf changes them. */

#include "postgresql-server.h"

/* Call before each start. */
gboolean postgresql_terms_load (PostgresqlServer *self, GError **error);
/* Call on the primary, before the replication record is stored. */
gboolean postgresql_terms_record (PostgresqlServer *self, GError **error);
