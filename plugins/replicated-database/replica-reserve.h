/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

/* Unlogged tables exist only on the primary, and its server empties them when it starts as a replica. Until the user
 * has accepted their loss, a primary that has stopped cleanly therefore reserves the role: its server stays stopped
 * until the next promotion, and no other node stands for election. */

#include "replica-instance.h"

/* Shows the condition that makes the cluster refuse planned moves of the primary. Returns whether it applies. */
gboolean replica_reserve_report (ReplicaInstance *self);
/* Call when the demotion has stopped the server. */
void replica_reserve_begin (ReplicaInstance *self);
/* Call before the server is started as a replica. Returns whether it must stay stopped instead. */
gboolean replica_reserve_update (ReplicaInstance *self);
/* Lets the server start as a replica. */
void replica_reserve_end (ReplicaInstance *self);
/* If the role is reserved for this node, sets @reading to what its stopped server would answer. */
gboolean replica_reserve_read (ReplicaInstance *self, ReplicaReading *reading);
/* Fails if the server has run since the role was reserved. */
gboolean replica_reserve_check (ReplicaInstance *self, GError **error);
/* Returns why this node must leave the role to the last primary, or NULL. */
char *replica_reserve_find_obstacle (ReplicaInstance *self);
