/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

/* What an instance does while it is the primary. */

#include "replica-instance.h"

/* Sets @rule to what the property Replication asks of @nodes. */
void replica_leader_make_rule (ReplicaInstance *self, const char *const *nodes, ReplicaRule *rule);
/* Gives the server @rule. With strict replication, it needs one copy even if the rule names no replica. */
gboolean replica_leader_enforce (ReplicaInstance *self, const ReplicaRule *rule, GError **error);
/* Counts @node as streaming for the next ReplicaTimeoutMs. */
void replica_leader_expect (ReplicaInstance *self, const char *node);
/* Takes @nodes, which are about to stop, out of the commit rule. Strict replication keeps the last one. */
void replica_leader_release (ReplicaInstance *self, const char *const *nodes);
/* Lets @nodes, which are about to start, into the rule again when they stream. */
void replica_leader_readmit (ReplicaInstance *self, const char *const *nodes);
/* One round: checks the server, and moves the commit rule towards the replicas that stream. */
gboolean replica_leader_step (ReplicaInstance *self, GError **error);
