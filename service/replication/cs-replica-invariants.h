/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-entry.h"
#include "cs-replica.h"

G_BEGIN_DECLS

/* One call that changes a replica, with the values from its beginning that the invariants compare with. */
typedef struct
{
  CsReplica *replica;
  guint64 promised;
  guint64 applied;
  guint64 commit;
  guint8 commit_hash[CS_ENTRY_HASH_SIZE];
  guint64 generation;
  gint64 lease_until;
  gboolean was_alone;
  guint n_messages;
} CsReplicaStep;

CsReplicaStep cs_replica_step_begin (CsReplica *self);
void cs_replica_step_check (const CsReplicaStep *step);

G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (CsReplicaStep, cs_replica_step_check)

/* Declare this in a function that changes the replica. A test build then checks the invariants when it returns. */
#if CLUSTER_TEST_BUILD
#define CS_REPLICA_STEP(self) G_GNUC_UNUSED g_auto (CsReplicaStep) checked_step = cs_replica_step_begin (self)
#else
#define CS_REPLICA_STEP(self) G_GNUC_UNUSED const CsReplica *checked_step = (self)
#endif

G_END_DECLS
