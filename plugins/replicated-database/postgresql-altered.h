/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

/* The settings of ALTER SYSTEM. They belong to one node, but their file is in the data directory. */

#include "cluster-review.h"
#include "postgresql-files.h"
#include "postgresql-server.h"

/* Call these before and after the primary's files replace this node's. The saved file outlasts a failed attempt. */
gboolean postgresql_altered_save (ReplicaServer *server, GError **error);
gboolean postgresql_altered_restore (ReplicaServer *server, GError **error);

/* Adds the settings to @files. Returns those that all nodes should share, sorted by name. */
GTree *postgresql_altered_read (ReplicaServer *server, PostgresqlFiles *files);
/* Adds the fact by which the nodes are compared, and the command that moves the settings into the property Settings. */
void postgresql_altered_review (ReplicaServer *server, GTree *altered, ClusterReview *review);
