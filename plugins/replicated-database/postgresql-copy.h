/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

/* The driver's operations that replace PostgreSQL's data. */

#include "postgresql-server.h"

gboolean postgresql_copy_rewind (ReplicaServer *server, const char *primary, GError **error);
gboolean postgresql_copy_replace (ReplicaServer *server, const char *primary, ReplicaDisposal disposal, GError **error);
/* Deletes what a copy with REPLICA_DISPOSAL_OUTDATED has kept. */
void postgresql_copy_delete_outdated (ReplicaServer *server);
double postgresql_copy_measure (ReplicaServer *server);
