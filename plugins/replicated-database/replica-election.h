/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

/* Every decision on which the safety of the data rests. These functions are pure, and a simulation tests them.
 * elections.md gives the reasoning. */

#include "replica-marker.h"

/* How a node's data relates to the record, from worst to best. */
typedef enum
{
  REPLICA_DATA_FOREIGN,  /* not a copy of this database; never replaced without confirmation, unless it is empty */
  REPLICA_DATA_DIVERGED, /* may hold acknowledged commits that the primary lacks; it is set aside */
  REPLICA_DATA_ELECTED,  /* its promotion was interrupted, and no other node has been promoted since */
  REPLICA_DATA_EARLIER,  /* has missed one or more promotions */
  REPLICA_DATA_CURRENT,
} ReplicaData;

typedef enum
{
  REPLICA_VERDICT_PROMOTE,   /* the node has every acknowledged commit */
  REPLICA_VERDICT_BEHIND,    /* another node has more */
  REPLICA_VERDICT_UNPROVEN,  /* too few nodes have answered */
  REPLICA_VERDICT_UNFIT,     /* the node has no position in the current history */
  REPLICA_VERDICT_CONFLICT,  /* before the first promotion: several nodes have data */
  REPLICA_VERDICT_CONTESTED, /* another copy was changed outside the cluster */
  REPLICA_VERDICT_OUTDATED,  /* quorum was forced, so the record may have missed commits and promotions */
} ReplicaVerdict;

typedef enum
{
  REPLICA_JOIN_FOLLOW,    /* the primary has everything that the copy has */
  REPLICA_JOIN_REWIND,    /* what only the copy has was never acknowledged */
  REPLICA_JOIN_SET_ASIDE, /* neither is proven */
} ReplicaJoin;

typedef struct
{
  const ReplicaRecord *record;
  const char *node; /* the candidate */
  const ReplicaMarker *marker;
  GHashTable *positions;     /* what the read-only servers of the record's history have received */
  guint64 replayed;          /* the most that one of them has replayed, or is sure to be able to */
  guint64 replayed_behind;   /* the same, of those that are not ahead of the candidate */
  guint n_answers;           /* with or without a position */
  guint n_copies;            /* how many copies the clone should have */
  guint64 epoch;             /* the last forced quorum */
  gboolean is_contested;     /* by another node; see replica_marker_contests() */
  gboolean forgets_position; /* this kind of server has no position after a restart */
} ReplicaElection;

typedef struct
{
  ReplicaVerdict verdict;
  const char *leader; /* for REPLICA_VERDICT_BEHIND: the node that is furthest ahead */
  guint64 required;   /* the candidate must have replayed this much before it is promoted */
  ReplicaTail tail;
} ReplicaOutcome;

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
/* How many nodes of @rule have reached @least. */
guint replica_positions_count (GHashTable *positions, const ReplicaRule *rule, guint64 least);

/* @record may be NULL. */
ReplicaData replica_election_classify (const ReplicaRecord *record, const ReplicaMarker *marker);

/* How a copy of an earlier generation joins the primary. It ends at @position, or 0 if that is unknown, and receives
 * nothing more. */
ReplicaJoin replica_election_plan_join (const ReplicaRecord *record, const ReplicaMarker *marker, guint64 position);

/* Whether a copy that ends at @position, or 0 if that is unknown, proves that a rollback has cost the primary
 * acknowledged commits. A loss that an operator has accepted with force-promote does not count. */
gboolean replica_election_proves_loss (const ReplicaRecord *record, const ReplicaMarker *marker, guint64 position);

/* Whether the cluster has promoted or replicated this copy after the record was written, so that the record was rolled
 * back. */
gboolean replica_election_outdates_record (const ReplicaRecord *record, const ReplicaMarker *marker);

/* The verdict is binding only if the servers that gave the positions confirm nothing more for the old primary. */
ReplicaOutcome replica_election_decide (const ReplicaElection *election);

/* For a candidate that is behind and cannot catch up. It wins if what it lacks cannot have been acknowledged. */
ReplicaOutcome replica_election_decide_without_tail (const ReplicaElection *election);

/* What a winner that has @received must have replayed. Its log may end in an incomplete entry of up to @slack. */
guint64 replica_election_get_required (guint64 required, guint64 received, guint64 slack);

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
