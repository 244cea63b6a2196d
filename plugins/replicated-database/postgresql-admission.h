/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

/* Keeps the site's access rules on the replicas the same as those in force on the primary. Each version of them has a
 * number. The cluster stores only the newest number, because the files may hold secrets. */

#include "postgresql-server.h"

/* On the primary: makes a new version if the files have changed, without those that the server rejects. */
void postgresql_admission_offer (PostgresqlServer *self);
/* Before a demotion: gives the replicas time to fetch a version that is only moments old. */
void postgresql_admission_hand_over (PostgresqlServer *self);
/* On a replica: installs the version of @primary, unless it has done so. Sets rules_obstacle. */
gboolean postgresql_admission_follow (PostgresqlServer *self, const char *primary, GError **error);
/* Fails if this replica lacks the last version, and no other node can supply it. */
gboolean postgresql_admission_check (ReplicaServer *server, GError **error);
/* Before a promotion: replaces the edits that only this replica has. */
void postgresql_admission_restore (PostgresqlServer *self);
