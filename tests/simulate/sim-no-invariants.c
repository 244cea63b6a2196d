/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-invariants.h"
#include "cs-replica-invariants.h"

/* Replaces the invariant checks in simulate-mutants. That test measures the rules of the simulation, and an invariant
 * would abort on many mutants before those rules see them. */

void
cs_invariants_check (CsEngine *self, GHashTable *group_ids)
{
}

CsReplicaStep
cs_replica_step_begin (CsReplica *self)
{
  return (CsReplicaStep){ .replica = self };
}

void
cs_replica_step_check (const CsReplicaStep *step)
{
}
