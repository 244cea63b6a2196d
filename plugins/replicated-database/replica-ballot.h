/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

/* Collects the facts for an election on behalf of this node, and explains the verdict. */

#include "replica-instance.h"

typedef struct
{
  ReplicaVerdict verdict;
  gboolean is_forced; /* the verdict is to promote only because the operator has confirmed it */
  char *leader;       /* for REPLICA_VERDICT_BEHIND */
  char *source;       /* the most advanced server that is ahead and within reach, or NULL */
  char *reason;       /* why the node cannot be promoted, and what the operator can do */
  guint64 required;   /* as in ReplicaOutcome */
  ReplicaTail tail;
  guint64 epoch;
  gboolean has_enough;   /* it is behind, but has every acknowledged commit; required and tail are set for that */
  gboolean is_early;     /* a node that is starting may still change the verdict */
  gboolean is_blocked;   /* waiting a little will not change it */
  gboolean has_writer;   /* another server is writable, which no confirmation overrides */
  gboolean is_deferring; /* the role is reserved for another node */
} ReplicaBallot;

/* @own is the reading of the local server, or NULL if it does not run or respond. */
void replica_ballot_hold (ReplicaBallot *ballot, ReplicaInstance *self, const ReplicaReading *own);
void replica_ballot_clear (ReplicaBallot *ballot);

G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (ReplicaBallot, replica_ballot_clear)
