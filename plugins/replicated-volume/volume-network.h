/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cluster-resource.h"

G_BEGIN_DECLS

/* The address and the secret of a volume's connection. */

/* This node's address in the subnet Network, or else in the first cluster network that reaches the node @peer.
 * Without @peer, or in the subnet, @known stays while this node has it. */
char *volume_network_dup_address (ClusterResource *resource, const char *known, const char *peer, GError **error);
/* The secret is in the resource's saved state, which nobody can view. The first caller creates it. */
char *volume_network_dup_secret (ClusterResource *resource, GError **error);
guint volume_network_get_detection_ms (ClusterResource *resource);

G_END_DECLS
