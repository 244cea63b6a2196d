/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-database-private.h"

/* Between the replica and whoever reaches the witness. */

/* A survivor needs about six answers before its lease ends, to be elected and renew it. */
#define SLOW_US (700 * G_TIME_SPAN_MILLISECOND)
#define SLOW_STREAK 5

/* Asks for what the replica wants of the witness, if somebody listens; one thing at a time. */
void
cs_database_ask_witness (CsDatabase *self)
{
  CsReplicaTime now = cs_database_clock_read ();
  guint id = g_signal_lookup ("witness", CS_TYPE_DATABASE);

  if (self->order != NULL || !g_signal_has_handler_pending (self, id, 0, FALSE))
    return;
  self->ordered_us = now.monotonic_us;
  self->order = cs_replica_ask_witness (self->replica, &now);
  if (self->order != NULL)
    g_signal_emit (self, id, 0, self->order);
}

/**
 * cs_database_witness_answered:
 * @self: a database that emitted `witness`
 * @blocks: (nullable) (element-type CsWitnessBlock): what was on the witness after the order was carried out; %NULL: it is away
 *
 * To be called once for each `witness`, later than that.
 */
void
cs_database_witness_answered (CsDatabase *self,
                              GArray     *blocks)
{
  CsReplicaTime now = cs_database_clock_read ();
  g_autoptr(CsWitnessOrder) order = g_steal_pointer (&self->order);
  gboolean lacks;

  if (order == NULL || self->replica == NULL || self->has_failed)
    return;
  self->slow_answers = now.monotonic_us - self->ordered_us > SLOW_US ? self->slow_answers + 1 : 0;
  cs_replica_hear_witness (self->replica, &now, order, blocks);
  cs_database_pump (self, FALSE);
  lacks = blocks == NULL || cs_database_get_witness_doubt (self) != CS_WITNESS_TRUSTED || cs_database_has_slow_witness (self);
  if (self->lacks_witness == lacks)
    return;
  self->lacks_witness = lacks;
  g_signal_emit_by_name (self, "witness-changed");
}

/* Its answers still count, but the cluster must not promise a failover. */
gboolean
cs_database_has_slow_witness (CsDatabase *self)
{
  return self->slow_answers >= SLOW_STREAK;
}

/* Whether there is a witness, and it is unreachable, doubted or slow. A change emits `witness-changed`. */
gboolean
cs_database_lacks_witness (CsDatabase *self)
{
  return self->lacks_witness && cs_database_get_witness_state (self) != CS_WITNESS_NONE;
}

CsWitnessDoubt
cs_database_get_witness_doubt (CsDatabase *self)
{
  return self->replica != NULL ? cs_replica_get_witness_doubt (self->replica) : CS_WITNESS_TRUSTED;
}

/* See cs_replica_hand_over(). */
void
cs_database_hand_over (CsDatabase *self)
{
  CsReplicaTime now = cs_database_clock_read ();

  if (self->replica == NULL || self->has_failed)
    return;
  cs_replica_hand_over (self->replica, &now);
  cs_database_pump (self, FALSE);
}

gboolean
cs_database_is_handing_over (CsDatabase *self)
{
  return self->replica != NULL && !self->has_failed && cs_replica_is_handing_over (self->replica);
}
