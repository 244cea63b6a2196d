/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

/* Tells the replicas of an existing primary from databases in their own right. */

#include "replica-instance.h"

/* Publishes whether this node has data that no other node has, and updates has_data. */
void replica_takeover_publish (ReplicaInstance *self);
/* Whether the data is a read-only copy of the record's database that the cluster did not make. */
gboolean replica_takeover_is_former_replica (ReplicaInstance *self);
/* Fails if this node has come to an existing database with one of its own. Call it before the directory is taken. */
gboolean replica_takeover_check_vacant (ReplicaInstance *self, GError **error);
