/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-database-private.h"
#include "cs-replica-fork.h"

/* Replica state that the other files of the database read. Nothing here calls back into them. */

/**
 * cs_database_is_synced:
 * @self: a database
 *
 * Returns: whether this node has, since its start, applied what was committed with it as one of the voters (unless it
 * is not to vote): it may host groups
 */
gboolean
cs_database_is_synced (CsDatabase *self)
{
  return self->replica != NULL && self->had_revision == 0 && cs_replica_is_synced (self->replica);
}

/**
 * cs_database_get_generation:
 * @self: a database
 *
 * Returns: how often an operator overruled the majority of this cluster
 */
guint64
cs_database_get_generation (CsDatabase *self)
{
  return self->replica != NULL ? cs_replica_get_generation (self->replica) : 0;
}

/**
 * cs_database_get_witness_state:
 * @self: a database
 *
 * Returns: how the witness stands, as this node sees it
 */
CsWitnessState
cs_database_get_witness_state (CsDatabase *self)
{
  return self->replica != NULL ? cs_replica_get_witness_state (self->replica) : CS_WITNESS_NONE;
}

/* Returns a reachable node whose database has another history, or 0. A change emits `leader-changed`. */
guint32
cs_database_get_rival (CsDatabase *self)
{
  return self->replica != NULL ? cs_replica_get_rival (self->replica) : 0;
}
