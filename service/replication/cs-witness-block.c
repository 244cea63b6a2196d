/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-witness-block.h"

/**
 * cs_witness_block_set_lineage:
 * @self: a block
 * @generation: of the database
 * @lineage: of that generation
 *
 * Says whose it is.
 */
void
cs_witness_block_set_lineage (CsWitnessBlock *self,
                              guint64         generation,
                              const char     *lineage)
{
  self->generation = generation;
  g_strlcpy (self->lineage, lineage, sizeof self->lineage);
}

/**
 * cs_witness_block_compare:
 * @self: a block
 * @epoch: of the last entry of a log
 * @index: its index
 *
 * Returns: below 0 when the log goes further than the block's tag, 0 when just as far, above 0 when the tag does
 */
int
cs_witness_block_compare (const CsWitnessBlock *self,
                          guint64               epoch,
                          guint64               index)
{
  if (self->epoch != epoch)
    return self->epoch > epoch ? 1 : -1;
  return (self->index > index) - (self->index < index);
}

/**
 * cs_witness_block_merge:
 * @self: what a node has on the disk
 * @newer: what it has to say now
 *
 * Nothing that was promised or vouched for is ever taken back, but by an operator who overruled a majority: a newer generation.
 * That takes a promise, because readers skip a block without one, and would then vote as if this node had never written.
 */
void
cs_witness_block_merge (CsWitnessBlock       *self,
                        const CsWitnessBlock *newer)
{
  if ((newer->generation > self->generation && newer->promised != 0) || self->promised == 0)
    {
      *self = *newer;
      return;
    }
  if (newer->generation < self->generation)
    return;
  self->promised = MAX (self->promised, newer->promised);
  if (cs_witness_block_compare (newer, self->epoch, self->index) > 0)
    {
      self->epoch = newer->epoch;
      self->index = newer->index;
    }
  self->beat = newer->beat;
}

/**
 * cs_witness_order_new:
 * @number: higher than all before
 * @witness: which witness
 *
 * Returns: (transfer full): an order to read
 */
CsWitnessOrder *
cs_witness_order_new (guint64     number,
                      const char *witness)
{
  CsWitnessOrder *self = g_new0 (CsWitnessOrder, 1);

  self->number = number;
  self->witness = g_strdup (witness);
  return self;
}

/**
 * cs_witness_order_free:
 * @self: (transfer full): an order
 */
void
cs_witness_order_free (CsWitnessOrder *self)
{
  g_free (self->witness);
  g_free (self);
}

/* Whether @self still holds every promise and tag of @earlier, a block of the same node. Beats do not count. */
gboolean
cs_witness_block_covers (const CsWitnessBlock *self, const CsWitnessBlock *earlier)
{
  if (earlier->promised == 0)
    return TRUE;
  if (self->generation != earlier->generation)
    return self->generation > earlier->generation;
  return self->promised >= earlier->promised && cs_witness_block_compare (self, earlier->epoch, earlier->index) >= 0;
}

/* Applies a write on a witness server, or returns FALSE if it is late. The server numbers connections as it accepts
 * them, and a node abandons one before it opens the next. @writer is the connection that wrote @self last. */
gboolean
cs_witness_block_accept (CsWitnessBlock *self, guint64 *writer, const CsWitnessBlock *offered, guint64 connection)
{
  if (connection < *writer)
    return FALSE;
  *writer = connection;
  cs_witness_block_merge (self, offered);
  return TRUE;
}

/* Whether the tag of @self is an offer to the other node: see cs-replica-handover.c. Its epoch belongs to no node. */
gboolean
cs_witness_block_is_offer (const CsWitnessBlock *self)
{
  return self->epoch != 0 && (guint32) self->epoch == 0;
}
