/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

/* Tests whether the ports of the other nodes accept connections. A replica streams through an outgoing one, so a
 * firewall would otherwise show only after its promotion. */

#include "replica-server.h"

typedef struct _ReplicaReach ReplicaReach;

void replica_reach_free (ReplicaReach *self);
/* Call regularly; it never blocks. Returns the keys of @nodes whose port has been closed for a while; free only the
 * array. @tests maps node names to ReplicaReach, and keeps the state between calls. */
const char **replica_reach_list_blocked (GHashTable *tests, ReplicaServer *server, GHashTable *nodes);
/* The same for every address of the other nodes, if they have several. Updates the detours of @server. @tests maps
 * addresses to ReplicaReach. */
void replica_reach_choose_routes (GHashTable *tests, ReplicaServer *server);
