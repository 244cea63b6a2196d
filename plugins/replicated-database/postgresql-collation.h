/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

/* Compares the versions of the collations that the data was sorted with and those of this node's libraries. A replica
 * has the primary's catalog, so this also finds a difference between two copies. */

#include "cluster-review.h"
#include "postgresql-link.h"

/* Both queries return the database, the object, its recorded version and its actual one. This one covers the default
 * collations of all databases. */
#define POSTGRESQL_DEFAULT_COLLATIONS_SQL                                                                              \
  "SELECT quote_ident(datname), NULL, datcollversion, pg_database_collation_actual_version(oid) FROM pg_database "     \
  "WHERE datallowconn AND datconnlimit <> -2 AND datcollversion <> pg_database_collation_actual_version(oid) "         \
  "ORDER BY oid DESC"
/* The other collations that the current database uses. Hundreds of unused ones are outdated after every upgrade. */
#define POSTGRESQL_USED_COLLATIONS_SQL                                                                                 \
  "WITH used AS MATERIALIZED (SELECT oid, collversion FROM pg_collation WHERE collversion IS NOT NULL "                \
  "AND oid IN (SELECT refobjid FROM pg_depend WHERE refclassid = 'pg_collation'::regclass)) "                          \
  "SELECT quote_ident(current_database()), oid::regcollation, collversion, pg_collation_actual_version(oid) "          \
  "FROM used WHERE collversion <> pg_collation_actual_version(oid) ORDER BY oid"

/* Adds the repair for each row of @result, which may be NULL, to @findings. */
void postgresql_collation_collect (const PGresult *result, GPtrArray *findings);
void postgresql_collation_report (const GPtrArray *findings, ClusterReview *review);
