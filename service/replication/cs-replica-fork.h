/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-peer.h"
#include "cs-replica.h"

G_BEGIN_DECLS

/* Returns a reachable node with another history, or 0. */
guint32 cs_replica_get_rival (CsReplica *self);
/* If the replica has failed because another history has won, returns the revision of that history. Otherwise 0. */
guint64 cs_replica_get_winning_revision (CsReplica *self);

/* The rest is for the replica's own files. */
gboolean cs_replica_fork_drops (CsReplica *self, CsPeer *peer, const CsMessage *message);
void cs_replica_fork_compare (CsReplica *self, CsPeer *peer, GVariant *commit_hash);
void cs_replica_fork_prove (CsReplica *self, CsPeer *peer);
gboolean cs_replica_fork_doubts (CsReplica *self, CsPeer *peer);
void cs_replica_fork_tick (CsReplica *self);
void cs_replica_hear_fork (CsReplica *self, CsPeer *peer, const CsMessage *message);

G_END_DECLS
