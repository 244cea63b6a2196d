/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "replica-leader.h"
#include "replica-transition.h"

/* The last moment at which the successor can learn anything from the primary. */
static void
expect_demotion (ReplicaInstance *self)
{
  ReplicaServer *server = self->server;

  if (self->is_primary && server->driver->expect_demotion != NULL)
    server->driver->expect_demotion (server);
  else if (!self->is_primary && replica_state_is_streaming (self->state) && self->record != NULL)
    server->driver->shadow (server, self->record->primary, NULL);
}

char **
replica_transition_list_nodes (ClusterResource *resource, ClusterNotifyAction action)
{
  if (action == CLUSTER_NOTIFY_DEMOTE)
    return cluster_resource_dup_nodes (resource, CLUSTER_NODES_PROMOTING);
  return cluster_resource_dup_nodes (resource,
                                     action == CLUSTER_NOTIFY_STOP ? CLUSTER_NODES_STOPPING : CLUSTER_NODES_STARTING);
}

/* Clients already wait during a demotion. They would begin to wait after a stop without a release. */
gint64
replica_transition_get_patience (ReplicaInstance *self, ClusterNotifyAction action)
{
  return action == CLUSTER_NOTIFY_STOP ? replica_server_get_deadline (self->server, 0) : G_TIME_SPAN_SECOND / 4;
}

void
replica_transition_prepare (ReplicaInstance *self, ClusterNotifyAction action, const char *const *nodes)
{
  if (action == CLUSTER_NOTIFY_DEMOTE)
    expect_demotion (self);
  else if (action == CLUSTER_NOTIFY_START)
    replica_leader_readmit (self, nodes);
  else if (self->is_primary)
    replica_leader_release (self, nodes);
}
