/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

/* The changes of role. The cluster calls promote only when no other primary can be running. */

#include "replica-instance.h"

ClusterResourceResult replica_promotion_promote (ReplicaInstance *self, GError **error);
gboolean replica_promotion_demote (ReplicaInstance *self, GError **error);
