/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <sys/types.h>

#include "cluster-resource.h"

G_BEGIN_DECLS

/* The use of the node's tunnel by one instance of a clone. Any thread may call these functions. */
typedef struct _ClusterTunnel ClusterTunnel;

typedef struct
{
  const char *name; /* the same on all nodes, and fit for a file */
  /* Returns this node's address in a network that the user has named, or NULL. May be NULL. */
  char *(*dup_endpoint) (ClusterResource *resource);
  uid_t uid; /* the user and port of a server, or 0 for the kernel */
  guint port;
} ClusterTunnelOptions;

/* Starts a thread that keeps the tunnel up while it is enabled, and reports the condition `tunnel`. */
ClusterTunnel *cluster_tunnel_new (ClusterResource *resource, ClusterTunnelOptions options);
/* Ends the thread, and gives up the tunnel. The other functions remain usable. */
void cluster_tunnel_leave (ClusterTunnel *self);
/* By itself, this leaves the tunnel up for a resource that still runs. */
void cluster_tunnel_free (ClusterTunnel *self);

/* Whether the cluster has protocol level 7 and EncryptReplication. */
gboolean cluster_tunnel_is_enabled (ClusterResource *resource);
/* The address of @node in the tunnel, or NULL if that is not enabled or the node is unknown. */
char *cluster_tunnel_dup_address (ClusterResource *resource, const char *node);
/* Whether to replicate through the tunnel: from the moment that it @is_required or all peers answer, until it is
 * disabled. The caller must store a positive answer, and require the tunnel after a restart. */
gboolean cluster_tunnel_choose (ClusterTunnel *self, gboolean is_required);
/* Whether this node's side is set up. Until then, packets to the tunnel's addresses could leave in clear text. */
gboolean cluster_tunnel_is_up (ClusterTunnel *self);

G_END_DECLS
