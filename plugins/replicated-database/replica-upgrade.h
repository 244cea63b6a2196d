/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

/* Upgrades to another major version. The operator converts the last primary's data, and the other nodes copy it. */

#include "replica-instance.h"

/* Also the name of the flag that the verb sets on its node. */
#define REPLICA_VERB_UPGRADE "prepare-upgrade"

/* Replaces replica_server_locate() at a start. Sets @is_upgraded if this node's data is the result of an upgrade that
 * was prepared after the last promotion. */
gboolean replica_upgrade_locate (ReplicaInstance *self, gboolean *is_upgraded, GError **error);
/* The control verb. @is_running is about the instance on this node. */
ClusterResourceResult replica_upgrade_prepare (const ReplicaDriver *driver,
                                               ClusterResource *resource,
                                               gboolean is_running,
                                               GVariant **output,
                                               GError **error);
