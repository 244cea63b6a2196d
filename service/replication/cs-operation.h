/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-digest.h"
#include "cs-entry.h"
#include "cs-replica-start.h"
#include "cs-snapshot.h"
#include "cs-transaction.h"

G_BEGIN_DECLS

/**
 * CsEffect:
 * @applied: what the entry did to the tree, with its events
 * @first_event: id of the first of these events; the others follow
 * @author: (nullable): who asked
 * @host: (nullable): where
 * @reason: (nullable): why
 * @summary: (nullable): the change in a line; %NULL: not a revision of the configuration
 * @request_id: (nullable): to remember with @status
 * @status: see cs-dedup.h
 * @forget_requests_to: forget request ids up to this index; 0: none
 * @voters: (nullable): a(us): the voters from here on
 * @level: of the protocol from here on; 0: as it was
 *
 * What an applied entry changes in the state tables.
 */
typedef struct
{
  CsApplied *applied;
  guint64 first_event;
  char *author;
  char *host;
  char *reason;
  char *summary;
  char *request_id;
  guint status;
  guint64 forget_requests_to;
  GVariant *voters;
  guint level;
} CsEffect;

/**
 * CsOperationKind:
 * @CS_OPERATION_WRITE: the log, the state tables, the promise: all of it or nothing
 * @CS_OPERATION_PROBE: nothing but: find out whether there is room again
 * @CS_OPERATION_READ: entries of the log that are no longer in memory
 * @CS_OPERATION_SNAPSHOT: the whole state, for a node that is too far behind
 * @CS_OPERATION_INSTALL: a snapshot takes the place of everything
 *
 * What a disk is asked for. A read and a snapshot may be under way beside a write, at most one of each kind; an install is alone.
 */
typedef enum
{
  CS_OPERATION_WRITE,
  CS_OPERATION_PROBE,
  CS_OPERATION_READ,
  CS_OPERATION_SNAPSHOT,
  CS_OPERATION_INSTALL,
} CsOperationKind;

/* A read answers with at most so much. */
#define CS_OPERATION_READ_BYTES (4 * 1024 * 1024)

/**
 * CsOperation:
 * @number: rises; writes are done in this order, one at a time
 * @kind: a #CsOperationKind
 * @promised: the epoch promised from here on; 0: as it was
 * @generation, @lineage: (nullable): of the database from here on; 0 and %NULL: as they were
 * @truncate_from: drop what the log holds from this index on; 0: nothing
 * @entries: (element-type CsEntry): append; of a read: filled in by the disk, from @read_from without a hole, at most
 *   %CS_OPERATION_READ_BYTES but one in any case; none: the log does not go back so far
 * @discarded: (element-type CsEntry): what @truncate_from drops, as far as it was in memory: never acknowledged to anybody
 * @effects: (element-type CsEffect): apply to the state tables, in order
 * @applied: the state tables then reflect the entries up to this
 * @commit: an index known to be committed, @applied at least
 * @digest: of the tree at @applied
 * @next_event: id of the next event
 * @read_from, @read_to: of a read: the indices wanted
 * @head: (nullable) (owned): of a snapshot: filled in by the disk: what it is of
 * @snapshot: (nullable) (owned): its bytes: filled in by the disk, or to be installed
 * @is_new_database: of an install: this database did not merely lag: it gets a new identity
 * @start: (nullable) (owned): of an install: filled in by the disk: what is there now, as at a start
 * @is_probe: @kind is %CS_OPERATION_PROBE
 *
 * One step of the disk. It is answered when it is done, a write when it is on the disk.
 */
typedef struct
{
  guint64 number;
  CsOperationKind kind;
  guint64 promised;
  guint64 generation;
  char *lineage;
  guint64 truncate_from;
  GPtrArray *entries;
  GPtrArray *discarded;
  GPtrArray *effects;
  guint64 applied;
  guint64 commit;
  CsDigest digest;
  guint64 next_event;
  guint64 read_from;
  guint64 read_to;
  CsSnapshotHead *head;
  GBytes *snapshot;
  gboolean is_new_database;
  CsReplicaStart *start;
  gboolean is_probe;
} CsOperation;

/**
 * CsOutcome:
 * @CS_OUTCOME_STORED: all of it is on the disk
 * @CS_OUTCOME_FULL: the disk is full; certainly nothing of it is on the disk
 * @CS_OUTCOME_FAILED: the disk failed; what is on it is not known
 * @CS_OUTCOME_REFUSED: the snapshot to install is not sound, or what was to be read or made cannot be: certainly nothing was changed
 *
 * What became of an operation.
 */
typedef enum
{
  CS_OUTCOME_STORED,
  CS_OUTCOME_FULL,
  CS_OUTCOME_FAILED,
  CS_OUTCOME_REFUSED,
} CsOutcome;

CsEffect    *cs_effect_new             (CsApplied *applied, guint64 first_event);
void         cs_effect_free            (CsEffect *self);
CsOperation *cs_operation_new          (guint64 number);
void         cs_operation_free         (CsOperation *self);
gboolean     cs_operation_only_appends (const CsOperation *self);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (CsOperation, cs_operation_free)

G_END_DECLS
