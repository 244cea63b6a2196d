/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

/* The connections to the other nodes' servers, which go through the cluster's tunnel. */

#include "cluster-tunnel.h"
#include "replica-server.h"

/* Begin with all fields zero. */
typedef struct
{
  ClusterTunnel *tunnel; /* NULL until the instance starts */
  char *name;
  gboolean is_required; /* as stored in the cluster-wide attribute tunnel-NAME */
} RedisTunnel;

/* A new database is refused unless it can use the tunnel. An existing one changes over when all nodes answer. */
gboolean redis_tunnel_open (RedisTunnel *self, ReplicaServer *server, gboolean is_new, GError **error);
void redis_tunnel_clear (RedisTunnel *self);
/* Adds the tunnel to the addresses of the server, and stores a change-over. */
void redis_tunnel_update (RedisTunnel *self, ReplicaServer *server);
gboolean redis_tunnel_is_used (RedisTunnel *self);
/* The address at which this node connects to the server of @node. */
char *redis_tunnel_dup_address (RedisTunnel *self, ReplicaServer *server, const char *node, GError **error);
/* Keeps the tunnel for a server that leaves the cluster. */
gboolean redis_tunnel_hand_back (RedisTunnel *self, ReplicaServer *server, GError **error);
