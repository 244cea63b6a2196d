/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

/* The defaults that depend on how the database came into the cluster. The first primary records them for all nodes, so
 * that neither an upgrade nor a later edit of pg_hba.conf changes them. */

#include "cluster-review.h"
#include "postgresql-server.h"

/* Call before each start, and before the first connection to another node. */
gboolean postgresql_terms_load (PostgresqlServer *self, GError **error);
/* Call on the primary, before the replication record is stored. */
gboolean postgresql_terms_record (PostgresqlServer *self, GError **error);
/* In a group from before release 0.6: announces that this node offers TLS, and learns which others do. */
void postgresql_terms_follow_tls (PostgresqlServer *self);
/* On a replica: records a client of such a release's primary that would be locked out by its successor. */
void postgresql_terms_watch_clients (PostgresqlServer *self, const char *primary);
/* Says that the default of Clients has become narrower, until the property is set. */
void postgresql_terms_review (PostgresqlServer *self, ClusterReview *review);
