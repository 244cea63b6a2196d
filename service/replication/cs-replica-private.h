/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-log.h"
#include "cs-peer.h"
#include "cs-replica-departure.h"
#include "cs-replica-invariants.h"
#include "cs-witness-block.h"

G_BEGIN_DECLS

#define CS_DIGEST_TABLE "tree"

/*
 * CsReplicaRole:
 * @CS_ROLE_IDLE: no majority is near
 * @CS_ROLE_SYNC: the nodes of the view tell each other where they stand
 * @CS_ROLE_FOLLOWER: of @leader; without one it has given a promise and waits what comes of it
 * @CS_ROLE_CANDIDATE: collects promises
 * @CS_ROLE_LEADER: has those of a majority
 */
typedef enum
{
  CS_ROLE_IDLE,
  CS_ROLE_SYNC,
  CS_ROLE_FOLLOWER,
  CS_ROLE_CANDIDATE,
  CS_ROLE_LEADER,
} CsReplicaRole;

/* Why somebody wants to lead. */
enum
{
  CS_REASON_VIEW,     /* nobody leads in this view */
  CS_REASON_SUSPECT,  /* the leader is silent */
  CS_REASON_TRANSFER, /* the leader itself, above a promise that was in its way; or it has resigned */
};

/* Why a promise or an entry was not taken. */
enum
{
  CS_REJECT_STALE,
  CS_REJECT_NEWER_LOG,
  CS_REJECT_LEADER_ALIVE,
  CS_REJECT_STORAGE,
  CS_REJECT_GENERATION,
};

enum
{
  CS_NACK_GAP,
  CS_NACK_CONFLICT,
  CS_NACK_STORAGE,
  CS_NACK_LINEAGE,
};

enum
{
  CS_REPLY_NOT_LEADER,
  CS_REPLY_BUSY,
  CS_REPLY_FULL,
  CS_REPLY_MALFORMED,
};

/* Flags of a node's state. */
enum
{
  CS_STATE_STORAGE = 1 << 0, /* its disk takes something */
  CS_STATE_LEADS = 1 << 1,   /* it may lead */
  CS_STATE_ASKS = 1 << 2,    /* it wants to hear where the others stand */
};

/* One APPEND for all is at most so much; so many may be on the way. */
#define CS_APPEND_ENTRIES 256
#define CS_APPEND_BYTES (48 * 1024)
#define CS_APPEND_WINDOW 4

/* What has not moved for so long is sent again. */
#define CS_RESEND_US (1 * G_TIME_SPAN_SECOND)
#define CS_TRANSFER_US (2 * G_TIME_SPAN_SECOND)

/* A leader not heard of for so many heartbeats is out of contact. */
#define CS_CONTACT_HEARTBEATS 5

/* Who waits for an entry that is not applied yet. */
typedef struct
{
  GArray *tokens; /* guint64 */
  gboolean is_essential;
  gboolean is_retried;
} CsWaiting;

/* A request of this node that is sent to each leader until it is applied here. */
typedef struct
{
  char *id;
  CsEntryKind kind;
  GBytes *payload;
  gboolean is_essential;
  GArray *tokens; /* guint64 */
  gint64 since;
  gint64 sent_at;
  guint64 sent_epoch; /* to the leader of that epoch; 0: not to the present one */
  gboolean was_sent;  /* to any: it may be in a log */
  gboolean is_repeated; /* more than once */
  GList *link;        /* in the order of arrival */
  gboolean is_held;     /* it waits to go together with others; so do all behind it */
} CsPending;

/* A linearizable read of this node, or of @origin. */
typedef struct
{
  guint64 token; /* of the caller; of another node: the number it gave */
  guint32 origin;
  gint64 since;
  gint64 sent_at;
  guint64 asked_epoch; /* of the leader that it was sent to; 0: none yet */
  guint64 heartbeat; /* at the leader: the first round that may decide; 0: none yet */
  guint64 epoch;     /* of that leader */
  guint64 index;     /* known: to be applied */
  gboolean has_index;
} CsReading;

/* A heartbeat answered by this node. */
typedef struct
{
  guint64 number;
  guint64 epoch;
  gint64 answered_at;
  gboolean is_listed; /* the leader counted the answer */
} CsRound;
#define CS_ROUNDS 4

/* The digest of the tree when an index had been applied; a CHECK entry speaks of one of the last few. */
typedef struct
{
  guint64 index;
  CsDigest digest;
} CsPastDigest;

#define CS_PAST_DIGESTS (CS_REPLICA_PENDING_MAX + 1)

/* A snapshot a leader sends; several nodes may take it at once. */
typedef struct
{
  guint64 id; /* 0: there is none */
  CsSnapshotHead *head;
  GBytes *bytes;
  gint64 used_at;
} CsOutgoing;

/* The snapshot this node takes. */
typedef struct
{
  guint64 id; /* 0: there is none */
  guint32 from;
  guint64 leader_epoch;
  guint64 index; /* what it is of */
  guint64 epoch;
  guint8 hash[CS_ENTRY_HASH_SIZE];
  guint64 generation;
  guint64 size;
  guint32 next;
  GByteArray *bytes;
} CsIncoming;

/* A write on the witness, as the leader announced it. */
typedef struct
{
  guint64 epoch;
  guint64 number;
  guint64 commit;
  gboolean wants_reply;
} CsBeat;

/* The witness that the tree names, as this node knows it. */
typedef struct
{
  CsPeer *peer;         /* (nullable): what it has granted this node; NULL: there is none */
  guint64 orders;
  gboolean is_asked;    /* an order is under way */
  gboolean writes;      /* and writes; this is what it is for: */
  gboolean asks_vote;
  guint64 epoch;
  guint64 wanted;
  guint64 heartbeat;
  guint64 asked;        /* the last epoch that its vote was asked for */
  gint64 due_at;
  gint64 waits_since;   /* entries wait for more than this leader; 0: none does */
  guint64 waits_commit;
  gboolean is_suspended; /* the tree says that it must not vote beside two nodes */
  gboolean is_reached;
  gboolean is_overruled; /* somebody has written there whose database is not this one's */
  guint64 generation;   /* the highest in any block */
  CsWitnessBlock own;   /* this node's block on it */
  CsWitnessBlock first; /* the block with the highest epoch */
  CsWitnessBlock tag;   /* the one with the furthest tag */
  gint64 moved_at;      /* when @first changed last */
  GArray *blocks;       /* CsWitnessBlock: the last read */
  guint64 beat;         /* the highest that this service has written */

  CsWitnessDoubt doubt;
  guint64 doubted_beat; /* a reply about this beat or an earlier one ends no doubt */
  CsBeat announced;
  gboolean has_news;    /* no order has looked for @announced yet */
  CsBeat expected;      /* announced before the current order began */
  guint misses;         /* consecutive announcements that were not found */
  guint hits;           /* or found */
} CsReplicaWitness;

struct _CsReplica
{
  guint32 node;
  guint64 incarnation;
  char *database;
  guint64 generation;
  char *lineage;
  gboolean is_founding;    /* without voters: this node alone decides */
  gboolean is_lineage_new; /* @generation and @lineage are to be written */
  char *lineage_before;    /* (nullable): with @generation_before, while a forced one is not on the disk */
  guint64 generation_before;
  CsReplicaTiming timing;
  CsReplicaTime now;

  /* where it stands */
  CsReplicaRole role;
  guint64 promised;
  guint64 durable_promised;
  guint64 seen_epoch;      /* the highest heard of */
  guint64 leader_epoch;    /* of the leader it follows; 0: none */
  guint32 leader;
  guint64 epoch_index;     /* the EPOCH entry of this leader; 0: to be appended */
  gboolean is_open;        /* it is applied */
  guint64 match;           /* follower: the log is the leader's up to here */
  guint64 acked;           /* and that is what it said last */
  gboolean must_ack;       /* say it again */
  guint64 config_index;    /* the last CONFIG entry, as long as it is not applied; 0: none */
  CsVoters *voters;        /* last in the log */
  CsVoters *voters_before; /* (nullable): as long as the last is not applied */
  CsVoters *applied_voters;

  /* the log and what it makes */
  CsLog log;
  guint64 truncate_from;   /* to be dropped on the disk */
  GPtrArray *discarded;    /* what was dropped from the log and is not told to the disk yet */
  guint64 commit;
  guint64 applied;
  gint64 last_time_us;
  CsDigest digest;
  guint64 next_event;
  CsDedup *dedup;
  CsPastDigest *past;
  gboolean is_synced;
  gboolean has_caught_up; /* as is_synced, whether it voted or not */
  gboolean is_voteless;   /* the tree says that it is not to vote */
  GArray *wanted;          /* (nullable) (element-type CsWanted): ascending; NULL: not looked at yet */

  /* who waits */
  GHashTable *waiting;     /* index -> CsWaiting */
  GHashTable *pending_ids; /* request id -> index, as pointer to guint64 */
  GHashTable *pendings;    /* request id -> CsPending */
  GQueue pending_order;
  gsize pending_bytes;
  guint64 requests;
  gint64 request_at;       /* they are looked at again */
  gint64 stirred_at;       /* one came, or was answered */
  gint64 answered_at;      /* the latter */
  guint crowd;             /* so many were there at once lately */
  GQueue readings;         /* CsReading */
  GQueue late;             /* (element-type CsReplicaAnswer): told with the next answers */

  /* the disk */
  guint64 operations;
  gboolean is_in_flight;
  gboolean is_reading;
  gboolean is_snapshotting;
  gboolean is_installing;
  guint installs_without_room;
  GPtrArray *effects;      /* (element-type CsEffect): applied, not yet handed to the disk */
  gint64 flush_at;
  guint unchecked;         /* updates applied since the last CHECK */
  guint32 disputant;       /* a voter that differs from this leader while neither has a majority; 0: none */
  gint64 check_at;
  gboolean is_full;
  gint64 retry_at;
  guint level;               /* of the protocol, as applied */
  guint understood;
  char *failure;
  gboolean is_outdated;      /* @failure: the log holds what only a newer version understands */
  gboolean differs;

  /* the others */
  guint n_nodes;           /* in the tree, with or without a vote */
  CsView *view;            /* (nullable): none heard of yet */
  GPtrArray *peers;        /* (element-type CsPeer), by node */
  GPtrArray *outbox;       /* (element-type CsMessage) */
  guint64 sequence;
  gint64 stated_at;        /* when it said where it stands */

  CsReplicaWitness witness;
  CsHandover handover;

  /* elections */
  guint reason;
  gint64 state_at;         /* SYNC: then it is judged by who has answered; 0: not waiting */
  gint64 elect_at;         /* SYNC: then this node tries; 0: it does not */
  gint64 propose_at;       /* CANDIDATE: then it has waited enough; follower without a leader, IDLE: then it asks again */
  guint64 proposed;        /* that PROPOSE is sent */
  guint64 promise_epoch;   /* to be answered with a PROMISE when it is durable; 0: none */
  guint32 promise_to;
  gboolean cannot_lead;    /* has resigned */
  gint64 established;
  gint64 transferred_at;

  /* heartbeats */
  guint64 heartbeat;       /* leader: number of the last sent; follower: of the last answered */
  guint64 heartbeat_epoch; /* of that leader */
  gint64 heartbeat_at;     /* leader: when the next is due */
  gint64 heartbeat_sent_at;
  gint64 round_decided_at; /* leader: when a majority had answered the last heartbeat; 0: not yet */
  gint64 majority_at;      /* leader: when the last heartbeat was sent that a majority answered */
  gint64 contact_at;       /* follower: when the leader was heard last */
  guint64 probe;
  guint64 probe_first;     /* the first one since then */
  guint probes_back;
  gint64 probe_at;
  CsRound rounds[CS_ROUNDS];
  gint64 lease_until;
  gint64 lease_from;
  guint64 lease_commit;
  gboolean is_evicted;
  gint64 evicted_at;

  /* leader: bringing up the others */
  guint64 issued;          /* the last entry that was handed to the disk */
  guint64 streamed;        /* everything up to this was sent to all */
  guint64 window[CS_APPEND_WINDOW]; /* the last entry of each APPEND on the way; 0: none */
  gint64 streamed_at;
  GPtrArray *old;          /* (nullable) (element-type CsEntry): read back from the disk */
  guint64 old_wanted;      /* to be read from here; 0: nothing */
  gboolean old_missing;    /* the disk does not go back so far */
  gboolean wants_snapshot;
  CsOutgoing outgoing;
  CsIncoming incoming;
};

/* cs-replica.c */
void     cs_replica_answer           (GQueue *answers, guint64 token, CsAnswerKind kind, guint64 index, int condition, const char *key);
void     cs_replica_answer_all       (CsReplica *self, guint64 entry, GQueue *answers, CsAnswerKind kind, guint64 index, int condition,
                                      const char *key);
gboolean cs_replica_is_alone         (CsReplica *self);
void     cs_replica_restart          (CsReplica *self, CsReplicaStart *start);
void     cs_replica_fail             (CsReplica *self, gboolean differs, char *message);
void     cs_replica_fail_outdated    (CsReplica *self, guint level);

/* cs-replica-log.c */
void     cs_replica_append           (CsReplica *self, CsEntryKind kind, const char *request_id, gint64 wall_us, GBytes *payload);
void     cs_replica_append_own       (CsReplica *self, CsEntryKind kind, GVariant *payload);
void     cs_replica_take_entry       (CsReplica *self, CsEntry *entry);
GPtrArray *cs_replica_truncate       (CsReplica *self, guint64 from);
void     cs_replica_note_tail        (CsReplica *self);
void     cs_replica_commit_to        (CsReplica *self, guint64 index);
void     cs_replica_count            (CsReplica *self);
guint64  cs_replica_get_acknowledged (const CsVoter *voter, gpointer replica);
gsize    cs_replica_get_waiting_bytes (CsReplica *self);

/* cs-replica-collect.c */
gboolean cs_replica_may_drop_tail    (CsReplica *self);

/* cs-replica-peers.c */
CsPeer  *cs_replica_get_peer         (CsReplica *self, guint32 node);
CsPeer  *cs_replica_ensure_peer      (CsReplica *self, guint32 node);
gboolean cs_replica_has_company      (CsReplica *self);
void     cs_replica_send             (CsReplica *self, CsMessageType type, guint32 to, guint64 epoch, GVariant *payload);
guint64  cs_replica_get_decided      (CsReplica *self, CsAcknowledged acknowledged);
gboolean cs_replica_is_me            (CsReplica *self, const CsVoter *voter);
CsPeer  *cs_replica_get_voter_peer   (CsReplica *self, const CsVoter *voter);
gboolean cs_replica_outweighs        (CsReplica *self);
gboolean cs_replica_is_voter         (CsReplica *self, guint32 node, const char *database);
gboolean cs_replica_view_decides     (CsReplica *self);

/* cs-replica-force.c */
gboolean cs_replica_outlive          (CsReplica *self, CsPeer *peer);
void     cs_replica_begin_generation (CsReplica *self);

/* cs-replica-elect.c */
void     cs_replica_sync             (CsReplica *self, guint reason, gboolean keeps);
void     cs_replica_judge            (CsReplica *self, gboolean is_final);
void     cs_replica_candidate        (CsReplica *self, guint reason);
void     cs_replica_step_down        (CsReplica *self);
void     cs_replica_adopt            (CsReplica *self, guint64 epoch, guint32 leader);
void     cs_replica_transfer         (CsReplica *self);
void     cs_replica_lead             (CsReplica *self);
void     cs_replica_count_votes      (CsReplica *self);
void     cs_replica_elect_stored     (CsReplica *self);
void     cs_replica_elect_tick       (CsReplica *self);
gint64   cs_replica_elect_get_wake   (CsReplica *self);

/* cs-replica-promise.c */
void     cs_replica_reject_stale     (CsReplica *self, const CsMessage *message);
gboolean cs_replica_accepts          (CsReplica *self, guint64 generation, const char *lineage);

/* cs-replica-view.c */
void     cs_replica_send_state       (CsReplica *self, guint32 flags);
gboolean cs_replica_knows_state      (CsReplica *self, CsPeer *peer);

/* cs-replica-feed.c: the leader's side of APPEND */
void     cs_replica_feed             (CsReplica *self, CsPeer *peer);
void     cs_replica_stream           (CsReplica *self);
void     cs_replica_feed_moved       (CsReplica *self, CsPeer *peer);
void     cs_replica_feed_read        (CsReplica *self, CsOperation *operation, CsOutcome outcome);
void     cs_replica_feed_tick        (CsReplica *self);

/* cs-replica-follow.c: the follower's */
void     cs_replica_follow_stored    (CsReplica *self);
void     cs_replica_nack             (CsReplica *self, guint code);

/* cs-replica-heartbeat.c */
void     cs_replica_heartbeat        (CsReplica *self);
gboolean cs_replica_heartbeat_may_hurry (CsReplica *self);
gboolean cs_replica_has_listener     (CsReplica *self);
gboolean cs_replica_is_suspected     (CsReplica *self);
void     cs_replica_witness_answered (CsReplica *self, guint64 heartbeat);
void     cs_replica_heartbeat_tick   (CsReplica *self);
gint64   cs_replica_heartbeat_get_wake (CsReplica *self);

/* cs-replica-request.c */
void     cs_replica_request_answer   (CsReplica *self, const char *id, GQueue *answers, CsAnswerKind kind, guint64 index, int condition,
                                      const char *key);
gboolean cs_replica_is_busy          (CsReplica *self, gsize size);
void     cs_replica_request_lead     (CsReplica *self);
void     cs_replica_request_release  (CsReplica *self);
void     cs_replica_wait_for_last    (CsReplica *self, guint64 token);
void     cs_replica_request_installed (CsReplica *self);
void     cs_replica_request_failed   (CsReplica *self, GQueue *answers);
void     cs_replica_request_tick     (CsReplica *self);
gint64   cs_replica_request_get_wake (CsReplica *self);
void     cs_replica_pending_free     (gpointer pending);

/* cs-replica-read.c */
void     cs_replica_read_answered    (CsReplica *self);
void     cs_replica_read_applied     (CsReplica *self, GQueue *answers);
void     cs_replica_read_tick        (CsReplica *self);

/* cs-replica-snapshot.c */
void     cs_replica_snapshot_begin   (CsReplica *self, CsPeer *peer);
void     cs_replica_snapshot_made    (CsReplica *self, CsOperation *operation, CsOutcome outcome);
void     cs_replica_snapshot_tick    (CsReplica *self);
guint64  cs_replica_snapshot_keeps   (CsReplica *self);
void     cs_replica_snapshot_clear   (CsReplica *self);

/* cs-replica-install.c */
void     cs_replica_install_drop     (CsReplica *self);
void     cs_replica_installed        (CsReplica *self, CsOperation *operation, CsOutcome outcome);

/* cs-replica-witness.c */
void     cs_replica_set_witness      (CsReplica *self, const char *witness);
void     cs_replica_clear_witness    (CsReplica *self);
gboolean cs_replica_witness_votes    (CsReplica *self);
gboolean cs_replica_witness_is_usable (CsReplica *self);
gboolean cs_replica_witness_is_there (CsReplica *self);
gboolean cs_replica_witness_can_promise (CsReplica *self);
gboolean cs_replica_witness_is_needed (CsReplica *self);
gboolean cs_replica_witness_is_ready (CsReplica *self, CsVoters *voters);
gint64   cs_replica_witness_get_wake (CsReplica *self);

/* cs-replica-yield.c */
gboolean cs_replica_witness_is_taken (CsReplica *self);
gboolean cs_replica_offers_witness   (CsReplica *self);
gboolean cs_replica_withholds_tag    (CsReplica *self);

/* cs-replica-trust.c */
void     cs_replica_check_witness    (CsReplica *self, const GArray *blocks);

/* Messages, by type. */
typedef void (*CsReplicaHear) (CsReplica *self, CsPeer *peer, const CsMessage *message);

void     cs_replica_hear_state         (CsReplica *self, CsPeer *peer, const CsMessage *message);
void     cs_replica_hear_propose       (CsReplica *self, CsPeer *peer, const CsMessage *message);
void     cs_replica_hear_promise       (CsReplica *self, CsPeer *peer, const CsMessage *message);
void     cs_replica_hear_reject        (CsReplica *self, CsPeer *peer, const CsMessage *message);
void     cs_replica_hear_append        (CsReplica *self, CsPeer *peer, const CsMessage *message);
void     cs_replica_hear_ack           (CsReplica *self, CsPeer *peer, const CsMessage *message);
void     cs_replica_hear_nack          (CsReplica *self, CsPeer *peer, const CsMessage *message);
void     cs_replica_hear_heartbeat     (CsReplica *self, CsPeer *peer, const CsMessage *message);
void     cs_replica_hear_heartbeat_ack (CsReplica *self, CsPeer *peer, const CsMessage *message);
void     cs_replica_hear_request       (CsReplica *self, CsPeer *peer, const CsMessage *message);
void     cs_replica_hear_reply         (CsReplica *self, CsPeer *peer, const CsMessage *message);
void     cs_replica_hear_probe         (CsReplica *self, CsPeer *peer, const CsMessage *message);
void     cs_replica_hear_read          (CsReplica *self, CsPeer *peer, const CsMessage *message);
void     cs_replica_hear_read_index    (CsReplica *self, CsPeer *peer, const CsMessage *message);
void     cs_replica_hear_suspect       (CsReplica *self, CsPeer *peer, const CsMessage *message);
void     cs_replica_hear_resign        (CsReplica *self, CsPeer *peer, const CsMessage *message);
void     cs_replica_hear_begin         (CsReplica *self, CsPeer *peer, const CsMessage *message);
void     cs_replica_hear_chunk         (CsReplica *self, CsPeer *peer, const CsMessage *message);
void     cs_replica_hear_snapshot_ack  (CsReplica *self, CsPeer *peer, const CsMessage *message);
void     cs_replica_hear_end           (CsReplica *self, CsPeer *peer, const CsMessage *message);
void     cs_replica_hear_beat          (CsReplica *self, CsPeer *peer, const CsMessage *message);

G_END_DECLS
