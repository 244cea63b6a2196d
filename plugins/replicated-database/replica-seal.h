/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

/* Takes the replicas away from a primary that may still be running. elections.md gives the reasoning.
 *
 * A candidate seals the record before its election. The old primary can then no longer change its commit rule. Each
 * replica that reads the sealed record disconnects from that primary for good, and only then does its answer count. */

#include "replica-instance.h"

/* Loads the record, and seals it unless its primary is known to have stopped. */
gboolean replica_seal_place (ReplicaInstance *self, GError **error);
/* Call after loading the record. Returns FALSE if it is sealed and the server has not disconnected yet. */
gboolean replica_seal_obey (ReplicaInstance *self);
