/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

/* Flags on nodes, which expire with the next promotion: the operator's confirmations, and findings. They are
 * attributes, so any instance can set them for any node. */

#include "replica-instance.h"

#define REPLICA_VERB_FORCE "force-promote"
#define REPLICA_VERB_REBUILD "rebuild"
/* The node may be promoted although it has another collation. */
#define REPLICA_VERB_ACCEPT "accept-collation"
/* The rebuild may delete the old data. */
#define REPLICA_FLAG_DISCARD "discard"
/* See replica_marker_contests(). */
#define REPLICA_FLAG_CONTEST "contest"
/* The primary cannot connect to this node. */
#define REPLICA_FLAG_BLOCKED "blocked"
/* This replica runs and is on record, but cannot connect to the primary. */
#define REPLICA_FLAG_SHUT_OUT "shut-out"
/* The last primary waits to get the role again; see replica-reserve.h. */
#define REPLICA_FLAG_RESERVED "reserved"

/* May be called from any thread. */
ClusterResourceResult
replica_control_run (ReplicaInstance *self, const char *verb, GVariant *input, GVariant **output, GError **error);
/* Whether this node has another collation, and the operator has not allowed its promotion. */
gboolean replica_control_awaits_acceptance (ReplicaInstance *self);
char *replica_control_explain_collation (ReplicaInstance *self);
/* These two are about this node. */
gboolean replica_control_has_flag (ReplicaInstance *self, const char *flag);
gboolean replica_control_set_flag (ReplicaInstance *self, const char *flag, gboolean is_set, GError **error);
/* Sets @node to another node that has @flag, if there is one. */
gboolean replica_control_find_flag (ReplicaInstance *self, const char *flag, char **node, GError **error);
/* Leaves @flag on exactly the @nodes, which may be NULL. */
gboolean
replica_control_assign_flag (ReplicaInstance *self, const char *flag, const char *const *nodes, GError **error);
/* Tells the other nodes whether a server that the cluster did not start runs on this one. They may be unable to connect
 * to it. Unlike a flag, this outlasts a promotion, and ends when the node is down. */
void replica_control_publish_stray (ReplicaInstance *self, gboolean exists);
/* Sets @node to another node that has published such a server and runs no instance, if there is one. */
gboolean replica_control_find_stray (ReplicaInstance *self, char **node, GError **error);
