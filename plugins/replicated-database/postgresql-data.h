/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

/* What PostgreSQL's data directory holds. */

#include "postgresql-server.h"

/* While this file is in the data directory, the rest is an unfinished copy or rewind. pg_rewind would delete it, so
 * during a rewind it is in the state directory. */
#define POSTGRESQL_INCOMPLETE_FILE "cluster-server.incomplete"

/* Whether a primary has written its shutdown checkpoint. */
gboolean postgresql_data_is_shut_down (ReplicaServer *server);
/* Whether it is writing that checkpoint. */
gboolean postgresql_data_is_shutting_down (ReplicaServer *server);
/* Where pg_wal points to, also if the link was lost. NULL if it is a plain directory. */
char *postgresql_data_dup_log_directory (ReplicaServer *server);
/* The links to tablespaces and the log, relative to the data directory -> their targets. */
GHashTable *postgresql_data_list_links (ReplicaServer *server);
/* Marks the data as incomplete if a rewind has not finished. */
gboolean postgresql_data_abandon_rewind (ReplicaServer *server, GError **error);
gboolean postgresql_data_keeps_unlogged (ReplicaServer *server);
/* Updates has_unlogged. With many files, most calls do nothing. */
void postgresql_data_search_unlogged (PostgresqlServer *self);

/* Operations of the driver */
void postgresql_data_examine (ReplicaServer *server, const ReplicaMarker *marker, ReplicaFindings *findings);
guint64 postgresql_data_seal (ReplicaServer *server, guint64 extent);
gboolean postgresql_data_is_occupied (ReplicaServer *server);
gboolean postgresql_data_prepare (ReplicaServer *server, GError **error);
GPtrArray *postgresql_data_list_places (ReplicaServer *server);
gboolean postgresql_data_inspect (ReplicaServer *server, gboolean *has_data, GError **error);
guint64 postgresql_data_find_end (ReplicaServer *server);
gboolean postgresql_data_check_room (ReplicaServer *server, GError **error);
