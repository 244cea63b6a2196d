/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

/* The driver's operations that change PostgreSQL's role. */

#include "postgresql-server.h"

/* Resumes a paused replay, and ends the queries that block it. */
void postgresql_role_release_replay (PostgresqlServer *self);
gboolean postgresql_role_check_inheritance (ReplicaServer *server, GError **error);
gboolean postgresql_role_finish_replay (ReplicaServer *server, GError **error);
gboolean postgresql_role_promote (ReplicaServer *server,
                                  const ReplicaRule *rule,
                                  gboolean is_planned,
                                  guint64 *start,
                                  GError **error);
void postgresql_role_expect_demotion (ReplicaServer *server);
gboolean postgresql_role_demote (ReplicaServer *server, guint64 *end, GError **error);
