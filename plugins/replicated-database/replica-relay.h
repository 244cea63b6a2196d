/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

/* Gets the position of a replica through node attributes, when a firewall keeps the candidate from its port.
 *
 * A position counts only if the replica confirms nothing beyond it. So each election has a random question. A replica
 * that sees it obeys the seal, then reads its server, and repeats the question in its answer.
 *
 * The cluster promotes only a node with a score. While the role is vacant, the replicas therefore publish their
 * positions unasked. Those count for the scores, and never in an election. */

#include "replica-instance.h"

/* These enclose the election in promote. Outside it, nothing is asked. */
void replica_relay_begin (ReplicaInstance *self);
void replica_relay_end (ReplicaInstance *self);
/* Publishes the question. Returns whether @node has answered it, or outside an election, any question. */
gboolean replica_relay_ask (ReplicaInstance *self, const char *node, ReplicaReading *reading);
/* Answers the question of another node, or withdraws the answer when there is none. */
void replica_relay_answer (ReplicaInstance *self);
