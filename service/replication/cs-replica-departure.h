/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-replica.h"

G_BEGIN_DECLS

/* A node that is configured to vote, as the tree describes it. */
typedef struct
{
  guint32 node;
  guint votes;
  gboolean is_up;
  gboolean is_stopped;   /* down or fenced */
  guint64 left;          /* the incarnation that has left cleanly, or 0 */
  gboolean has_released; /* and it has asked to give up its vote */
} CsWanted;

/* See cs-replica-handover.c. */
typedef struct
{
  CsVoters *voters; /* (nullable): the voters before this node became the only one, until it commits data */
  guint64 index;    /* of that change */
  guint64 epoch;    /* the candidacy that carries this node's offer */
  gint64 seen_at;   /* since when the other node's offer has been on the witness, or 0 */
} CsHandover;

/* cs-replica-voters.c */
void cs_replica_voters_due (CsReplica *self);
void cs_replica_voters_look (CsReplica *self, CsTree *tree, const CsApplied *applied);
void cs_replica_append_config (CsReplica *self, CsVoters *voters, const char *basis);

/* cs-replica-departure.c */
void cs_replica_read_departure (CsWanted *wanted, CsTree *tree);
const CsWanted *cs_replica_get_wanted (CsReplica *self, guint32 node);
gboolean cs_replica_has_departed (CsReplica *self, guint32 node);
gboolean cs_replica_is_any_up (CsReplica *self);
gboolean cs_replica_have_all_left (CsReplica *self);

/* cs-replica-handover.c */
void cs_replica_handover_note_voters (CsReplica *self, CsVoters *voters, guint64 index);
void cs_replica_handover_note_changes (CsReplica *self, const CsApplied *applied);
void cs_replica_handover_fill (CsReplica *self, CsWitnessBlock *block);
const CsWitnessBlock *cs_replica_find_offer (CsReplica *self);
gboolean cs_replica_claim_offer (CsReplica *self, gboolean is_granted);

G_END_DECLS
