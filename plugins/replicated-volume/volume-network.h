/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cluster-tunnel.h"
#include "volume-drbd.h"

G_BEGIN_DECLS

/* The address and the secret of a volume's connection. */

ClusterTunnel *volume_network_open_tunnel (ClusterResource *resource, const char *name);
/* Gives up the tunnel, also if an earlier monitor had opened it. @tunnel may be NULL. */
void volume_network_leave_tunnel (ClusterTunnel *tunnel, const char *name);
/* This node's address in the tunnel. In clear text, it is that in the subnet Network, or else in the first cluster
 * network that reaches the node @peer; without @peer, or in the subnet, the known one stays while this node has it. */
char *volume_network_dup_address (ClusterResource *resource,
                                  ClusterTunnel *tunnel,
                                  const VolumeConnection *known,
                                  const char *peer,
                                  GError **error);
/* Whether both ends of @connection are in the tunnel and that is set up, or neither is. */
gboolean volume_network_is_usable (ClusterTunnel *tunnel, const VolumeConnection *connection);
/* The secret is in the resource's saved state, which nobody can view. The first caller creates it. */
char *volume_network_dup_secret (ClusterResource *resource, GError **error);
guint volume_network_get_detection_ms (ClusterResource *resource);

G_END_DECLS
