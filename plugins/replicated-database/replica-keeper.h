/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

/* The entry points of a replicated database. While the resource is online, a thread watches the server and keeps its
 * replication in line with the record. Entry points take turns with that thread. */

#include "replica-server.h"

gpointer replica_keeper_open (ClusterResource *resource, const ReplicaDriver *driver);
void replica_keeper_close (ClusterResource *resource);
ClusterResourceResult replica_keeper_online (ClusterResource *resource, GError **error);
ClusterResourceResult replica_keeper_offline (ClusterResource *resource, GError **error);
void replica_keeper_terminate (ClusterResource *resource);
gboolean replica_keeper_is_alive (ClusterResource *resource, GError **error);
ClusterResourceResult replica_keeper_promote (ClusterResource *resource, GError **error);
ClusterResourceResult replica_keeper_demote (ClusterResource *resource, GError **error);
ClusterResourceResult
replica_keeper_notify (ClusterResource *resource, ClusterNotifyPhase phase, ClusterNotifyAction action, GError **error);
ClusterProbeResult replica_keeper_probe (ClusterResource *resource, char **finding, GError **error);
ClusterRole replica_keeper_role (ClusterResource *resource, GError **error);
ClusterResourceResult replica_keeper_control (ClusterResource *resource,
                                              const char *verb,
                                              GVariant *input,
                                              GVariant **output,
                                              GError **error);

typedef gboolean (*ReplicaWork) (ReplicaServer *server, gboolean is_primary, gpointer data, GError **error);

/* Calls @work between two rounds. If @is_last and it succeeds, the server is no longer watched. */
gboolean
replica_keeper_lend (ClusterResource *resource, ReplicaWork work, gpointer data, gboolean is_last, GError **error);
