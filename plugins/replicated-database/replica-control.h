/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

/* The operator's confirmations. They are attributes, so any instance can take them for any node. */

#include "replica-instance.h"

#define REPLICA_VERB_FORCE "force-promote"
#define REPLICA_VERB_REBUILD "rebuild"

/* May be called from any thread. */
ClusterResourceResult
replica_control_run (ReplicaInstance *self, const char *verb, GVariant *input, GVariant **output, GError **error);
/* Whether the operator has confirmed @verb for this node since the last promotion. */
gboolean replica_control_is_confirmed (ReplicaInstance *self, const char *verb);
gboolean replica_control_withdraw (ReplicaInstance *self, const char *verb, GError **error);
