/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

/* The work of the thread that watches an instance. */

#include "replica-instance.h"

/* Takes the data over, and publishes what it is. */
gboolean replica_round_begin (ReplicaInstance *self, GError **error);
/* One round in either role. An error is a failure of the resource. */
gboolean replica_round_run (ReplicaInstance *self, GError **error);
/* One round after a failure. In maintenance mode nothing terminates the resource, and an operator may work on the data.
 * The next election must know of that. */
void replica_round_observe (ReplicaInstance *self);
/* Fails if the data directory has taken no write for CheckTimeoutMs. May be called from any thread. */
gboolean replica_round_check_writes (ReplicaInstance *self, GError **error);
/* In place of the rounds, while the resource is offline. */
ClusterProbeResult replica_round_probe (ReplicaInstance *self, GError **error);
