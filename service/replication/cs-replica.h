/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-message.h"
#include "cs-operation.h"
#include "cs-replica-start.h"
#include "cs-view.h"
#include "cs-witness-block.h"

G_BEGIN_DECLS

/* Beyond this much that is not committed yet, requests are refused as busy. */
#define CS_REPLICA_PENDING_MAX 2048
#define CS_REPLICA_PENDING_BYTES_MAX (8 * 1024 * 1024)

#define CS_REPLICA_CHECK_ENTRIES 256
#define CS_REPLICA_CHECK_US (60 * G_TIME_SPAN_SECOND)
/* The state tables follow the log after so long, or so many entries. */
#define CS_REPLICA_FLUSH_US (1 * G_TIME_SPAN_SECOND)
#define CS_REPLICA_FLUSH_ENTRIES 64
#define CS_REPLICA_RETRY_US (2 * G_TIME_SPAN_SECOND)

/* The basis of a CONFIG entry that was decided without those who are gone begins so: confirmed fencing, or an operator's word. */
#define CS_REPLICA_BASIS_FENCE "fence:"
#define CS_REPLICA_BASIS_FORCE "force:"

/**
 * CsReplicaTime:
 * @monotonic_us: for waiting and leases: CLOCK_BOOTTIME, which goes on while the machine sleeps
 * @wall_us: microseconds UTC, goes into entries; informational only
 */
typedef struct
{
  gint64 monotonic_us;
  gint64 wall_us;
} CsReplicaTime;

/**
 * CsReplicaTiming:
 * @heartbeat_us: between two heartbeats of a leader
 * @state_us: how long the nodes of a new view are waited for
 * @elect_us: how long the best of them is waited for
 * @propose_us: how long a candidate waits for promises
 * @lease_us: a lease, from the time the heartbeat was answered that gave it
 *
 * How long the replica waits for what. Only how soon things go on depends on it, and @lease_us.
 */
typedef struct
{
  gint64 heartbeat_us;
  gint64 state_us;
  gint64 elect_us;
  gint64 propose_us;
  gint64 lease_us;
} CsReplicaTiming;

#define CS_REPLICA_TIMING_DEFAULT \
  ((CsReplicaTiming) { 500 * G_TIME_SPAN_MILLISECOND, 500 * G_TIME_SPAN_MILLISECOND, 1 * G_TIME_SPAN_SECOND, \
                       1 * G_TIME_SPAN_SECOND, 11700 * G_TIME_SPAN_MILLISECOND })

/**
 * CsReplicaRequest:
 * @token: names the request in its answer
 * @kind: %CS_ENTRY_UPDATE, %CS_ENTRY_CANCEL or %CS_ENTRY_LEVEL
 * @request_id: (nullable): for an update: done at most once
 * @payload: of that kind
 * @is_essential: of the service itself: tried with the reserve when the disk is full
 */
typedef struct
{
  guint64 token;
  CsEntryKind kind;
  const char *request_id;
  GBytes *payload;
  gboolean is_essential;
} CsReplicaRequest;

/**
 * CsAnswerKind:
 * @CS_ANSWER_DONE: committed, at @index
 * @CS_ANSWER_CONFLICT: committed, but condition @condition did not hold
 * @CS_ANSWER_CANCELLED: the request id was cancelled before; certainly not done
 * @CS_ANSWER_ALREADY_DONE: of a cancel: too late
 * @CS_ANSWER_BUSY: too much is waiting; certainly not done
 * @CS_ANSWER_FULL: the disk is full; certainly not done
 * @CS_ANSWER_NO_QUORUM: no leader with a majority; certainly not done
 * @CS_ANSWER_IN_DOUBT: the disk failed; it may or may not turn out done
 */
typedef enum
{
  CS_ANSWER_DONE,
  CS_ANSWER_CONFLICT,
  CS_ANSWER_CANCELLED,
  CS_ANSWER_ALREADY_DONE,
  CS_ANSWER_BUSY,
  CS_ANSWER_FULL,
  CS_ANSWER_NO_QUORUM,
  CS_ANSWER_IN_DOUBT,
} CsAnswerKind;

/**
 * CsReplicaAnswer:
 * @token: of the request
 * @kind: the outcome
 * @index: of the entry that decided, 0 without one
 * @condition: number of the condition that did not hold, or -1
 * @key: (nullable): its key, where known
 *
 * What became of a request.
 */
typedef struct
{
  guint64 token;
  CsAnswerKind kind;
  guint64 index;
  int condition;
  char *key;
} CsReplicaAnswer;

/**
 * CsWitnessState:
 * @CS_WITNESS_NONE: there is none
 * @CS_WITNESS_AWAY: this node does not reach it, or doubts it
 * @CS_WITNESS_AHEAD: it vouched for more than this node has: another one must come back first
 * @CS_WITNESS_VOTES: it is one of the voters
 * @CS_WITNESS_SPARE: it votes as soon as the nodes have an even number of votes
 * @CS_WITNESS_WAITS: it votes as soon as all nodes that are there have reached it
 */
typedef enum
{
  CS_WITNESS_NONE,
  CS_WITNESS_AWAY,
  CS_WITNESS_AHEAD,
  CS_WITNESS_VOTES,
  CS_WITNESS_SPARE,
  CS_WITNESS_WAITS,
} CsWitnessState;

/* Why a node does not count a witness that it reaches. */
typedef enum
{
  CS_WITNESS_TRUSTED,
  CS_WITNESS_COPIED,   /* the leader's writes do not appear on it */
  CS_WITNESS_RESTORED, /* it has lost a promise or a tag */
} CsWitnessDoubt;

/**
 * CsReplica:
 *
 * The Fenced Epoch Log of one node: one sequence of entries, decided by a majority of the voters, each on their disks before it counts.
 * Pure: no disk, network, clock, thread or randomness; it is told what happened and the time, and answers with what to do.
 *
 * After each event the caller applies what was committed (cs_replica_apply_next() until %NULL), carries out the answers, hands the
 * operations that cs_replica_collect() gives (until %NULL) to the disk, sends what cs_replica_take_messages() gives, and arranges to
 * wake it at cs_replica_get_wake(). The network brings a node what it sends itself, too.
 */
typedef struct _CsReplica CsReplica;

CsReplica      *cs_replica_new         (CsReplicaStart *start);
void            cs_replica_free        (CsReplica *self);
void            cs_replica_set_timing  (CsReplica *self, const CsReplicaTiming *timing);

void            cs_replica_propose     (CsReplica *self);
void            cs_replica_resign      (CsReplica *self, const CsReplicaTime *now);
void            cs_replica_hand_over   (CsReplica *self, const CsReplicaTime *now);
gboolean        cs_replica_is_handing_over (CsReplica *self);
void            cs_replica_view        (CsReplica *self, const CsReplicaTime *now, const CsView *view, GQueue *answers);
void            cs_replica_message     (CsReplica *self, const CsReplicaTime *now, const CsMessage *message, GQueue *answers);
void            cs_replica_request     (CsReplica *self, const CsReplicaTime *now, const CsReplicaRequest *request, GQueue *answers);
void            cs_replica_read        (CsReplica *self, const CsReplicaTime *now, guint64 token, GQueue *answers);
void            cs_replica_survive     (CsReplica *self, const CsReplicaTime *now, const char *basis, guint64 token, GQueue *answers);
void            cs_replica_force       (CsReplica *self, const CsReplicaTime *now, guint64 token, GQueue *answers);
gboolean        cs_replica_has_lost_vote (CsReplica *self, guint32 node);
void            cs_replica_stored      (CsReplica *self, const CsReplicaTime *now, CsOperation *operation, CsOutcome outcome,
                                        GQueue *answers);
void            cs_replica_wake        (CsReplica *self, const CsReplicaTime *now);
CsWitnessOrder *cs_replica_ask_witness (CsReplica *self, const CsReplicaTime *now);
void            cs_replica_hear_witness (CsReplica *self, const CsReplicaTime *now, const CsWitnessOrder *order, GArray *blocks);
const CsEffect *cs_replica_apply_next  (CsReplica *self, const CsReplicaTime *now, CsTree *tree, GQueue *answers);
CsOperation    *cs_replica_collect     (CsReplica *self, const CsReplicaTime *now, gboolean flush);
GPtrArray      *cs_replica_take_messages (CsReplica *self);

gint64          cs_replica_get_wake    (CsReplica *self);
gboolean        cs_replica_is_open     (CsReplica *self);
gboolean        cs_replica_is_full     (CsReplica *self);
gboolean        cs_replica_differs     (CsReplica *self);
guint32         cs_replica_get_disputant (CsReplica *self);
gboolean        cs_replica_is_outdated (CsReplica *self);
guint           cs_replica_get_level   (CsReplica *self);
const char     *cs_replica_get_failure (CsReplica *self);
guint64         cs_replica_get_epoch   (CsReplica *self);
guint64         cs_replica_get_applied (CsReplica *self);
guint64         cs_replica_get_commit  (CsReplica *self);
const CsDigest *cs_replica_get_digest  (CsReplica *self);
const CsVoters *cs_replica_get_voters  (CsReplica *self);
guint32         cs_replica_get_leader  (CsReplica *self);
gboolean        cs_replica_leads       (CsReplica *self);
gboolean        cs_replica_has_contact (CsReplica *self);
gboolean        cs_replica_is_synced   (CsReplica *self);
gboolean        cs_replica_is_evicted  (CsReplica *self);
gint64          cs_replica_get_lease   (CsReplica *self, guint64 *commit);
gint64          cs_replica_get_lease_start (CsReplica *self);
guint64         cs_replica_get_generation (CsReplica *self);
guint32         cs_replica_get_foremost (CsReplica *self);
gint64          cs_replica_get_established (CsReplica *self);
gint64          cs_replica_get_last_heard (CsReplica *self, guint32 node);
gboolean        cs_replica_is_pending  (CsReplica *self, const char *request_id);
const CsDedupItem *cs_replica_find_request (CsReplica *self, const char *request_id);

CsWitnessState  cs_replica_get_witness_state (CsReplica *self);
CsWitnessDoubt  cs_replica_get_witness_doubt (CsReplica *self);

void            cs_replica_answer_free (CsReplicaAnswer *answer);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (CsReplica, cs_replica_free)

G_END_DECLS
