/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

/* What the primary and its successor do before the cluster starts, stops or demotes an instance. */

#include "replica-instance.h"

/* The nodes that start or stop, or the successor in a demotion. */
char **replica_transition_list_nodes (ClusterResource *resource, ClusterNotifyAction action);
/* How long the action may wait for the end of a round, in microseconds. May be called from any thread. */
gint64 replica_transition_get_patience (ReplicaInstance *self, ClusterNotifyAction action);
void replica_transition_prepare (ReplicaInstance *self, ClusterNotifyAction action, const char *const *nodes);
