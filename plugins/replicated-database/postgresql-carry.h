/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

/* Carries the site's configuration files to a new replica. Debian keeps them outside the data directory, where neither
 * a base backup nor the replication user reaches them. So each server keeps a copy in its data directory. */

#include "postgresql-bundle.h"
#include "postgresql-server.h"

/* Renews that copy, unless the files have an error. Also reports files of this node that were replaced. */
void postgresql_carry_offer (PostgresqlServer *self);
/* An installation on this node, and the report of what it has replaced. */
PostgresqlInstallation postgresql_carry_begin (PostgresqlServer *self);
void postgresql_carry_report (ReplicaServer *server, const PostgresqlInstallation *done, const char *primary);
/* Installs the files of @primary, unless the cluster has already run a server with this node's files. */
gboolean postgresql_carry_fetch (PostgresqlServer *self, const char *primary, GError **error);
