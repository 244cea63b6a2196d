/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

/* Every decision on which the safety of the data rests. These functions are pure, and a simulation tests them.
 * docs/replicated-databases.md gives the reasoning. */

#include "replica-record.h"

/* How a node's data relates to the record, from worst to best. */
typedef enum
{
  REPLICA_DATA_FOREIGN,  /* not a copy of this database; never replaced without confirmation, unless it is empty */
  REPLICA_DATA_DIVERGED, /* may hold acknowledged commits that the primary lacks; it is set aside */
  REPLICA_DATA_OLD,      /* has missed several promotions */
  REPLICA_DATA_PREVIOUS, /* has missed the last promotion */
  REPLICA_DATA_CURRENT,
} ReplicaData;

typedef enum
{
  REPLICA_VERDICT_PROMOTE,  /* the node has every acknowledged commit */
  REPLICA_VERDICT_BEHIND,   /* another node has more */
  REPLICA_VERDICT_UNPROVEN, /* too few nodes have answered */
  REPLICA_VERDICT_UNFIT,    /* the node has no position in the current history */
  REPLICA_VERDICT_CONFLICT, /* before the first promotion: several nodes have data */
} ReplicaVerdict;

/* The primary's next step towards another commit rule. */
typedef enum
{
  REPLICA_STEP_DONE,
  REPLICA_STEP_RECORD,  /* store the given rule in the record */
  REPLICA_STEP_APPLY,   /* configure the server with the target rule, and forget the barrier */
  REPLICA_STEP_MEASURE, /* take the server's position as the barrier */
  REPLICA_STEP_WAIT,    /* too few replicas have reached the barrier */
} ReplicaStep;

/* A table from node names to log positions. */
GHashTable *replica_positions_new (void);
void replica_positions_set (GHashTable *positions, const char *node, guint64 position);

/* @record may be NULL. */
ReplicaData replica_election_classify (const ReplicaRecord *record, const ReplicaMarker *marker, const char *node);

/* Whether data that ends at @position, and receives nothing more, can follow the primary without being rewound. */
gboolean replica_election_may_follow (const ReplicaRecord *record, ReplicaData data, guint64 position);

/* Decides whether @node may be promoted. @positions has the servers that reported the record's history and are not
 * writable. The verdict is binding only if they were read after the old primary had stopped.
 * For REPLICA_VERDICT_BEHIND, @leader is the node to catch up with. */
ReplicaVerdict replica_election_decide (const ReplicaRecord *record,
                                        const char *node,
                                        ReplicaData data,
                                        GHashTable *positions,
                                        const char **leader);

/* Decides the first promotion. @reported of @expected nodes have looked at their data, and @with_data found some. */
ReplicaVerdict replica_election_decide_first (guint expected, guint reported, guint with_data, gboolean has_data);

/* How many of @replicas must confirm a commit, so that a majority of all copies has it. */
guint replica_election_count_copies (guint replicas);

/* @applied is the rule that the server enforces, @barrier is 0 until it is measured, and @positions has what the
 * replicas have confirmed. Sets @next for REPLICA_STEP_RECORD. */
ReplicaStep replica_election_plan_step (const ReplicaRule *recorded,
                                        const ReplicaRule *applied,
                                        const ReplicaRule *target,
                                        guint64 barrier,
                                        GHashTable *positions,
                                        ReplicaRule *next);
