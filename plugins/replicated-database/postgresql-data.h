/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

/* The driver's operations on PostgreSQL's data directory. */

#include "postgresql-server.h"

gboolean postgresql_data_prepare (ReplicaServer *server, GError **error);
gboolean postgresql_data_inspect (ReplicaServer *server, gboolean *has_data, GError **error);
gboolean postgresql_data_stop (ReplicaServer *server, GError **error);
gboolean postgresql_data_rewind (ReplicaServer *server, const char *primary, GError **error);
gboolean postgresql_data_copy (ReplicaServer *server, const char *primary, gboolean keep, GError **error);
