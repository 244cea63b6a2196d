/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

/* The choice of the major version. The primary records its version and port in the cluster database. */

#include "cluster-review.h"
#include "replica-server.h"

#define POSTGRESQL_VERSION_MIN 15

/* For a resource without a recorded version: @wanted unless that is 0, or else the only version that has @instance, or
 * the one that the cluster has used last. Returns 0 on failure. */
guint postgresql_version_find (const char *instance, guint wanted, GError **error);
/* The version that the database has. It changes nothing, and returns 0 on failure. */
guint postgresql_version_choose (ClusterResource *resource, GError **error);
gboolean postgresql_version_record (ReplicaServer *server, GError **error);
/* The driver's choose_version. */
gboolean postgresql_version_adopt (ReplicaServer *server, gboolean may_change, gboolean *is_upgraded, GError **error);
void postgresql_version_review (ClusterResource *resource, ClusterReview *review);
char *postgresql_version_dup_directory (guint version, const char *instance);
gboolean postgresql_version_has_instance (guint version, const char *instance);
gboolean postgresql_version_check_installed (guint version, GError **error);
