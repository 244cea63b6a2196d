/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <glib.h>

G_BEGIN_DECLS

#define CS_WITNESS_LINEAGE_SIZE 40

/**
 * CsWitnessBlock:
 * @node: who writes it: nobody else does
 * @generation, @lineage: of that node's database
 * @promised: the highest epoch in which it asked the witness for its vote, or led
 * @epoch, @index: the last entry that the witness was to vouch for: its tag
 * @beat: rises as long as the node leads, or wants to; 0: it does not
 *
 * What one node has written on a witness. All blocks together are the witness: it has promised the highest epoch in any of them, and its log
 * goes as far as the furthest tag.
 */
typedef struct
{
  guint32 node;
  guint64 generation;
  char lineage[CS_WITNESS_LINEAGE_SIZE];
  guint64 promised;
  guint64 epoch;
  guint64 index;
  guint64 beat;
} CsWitnessBlock;

/**
 * CsWitnessOrder:
 * @number: rises
 * @incarnation: of the service that wants it
 * @witness: which witness is meant
 * @writes: @block is written, and on the disk, before anything is read
 * @block: this node's own
 *
 * One step of a witness: perhaps writes the block of this node, then reads those of all.
 */
typedef struct
{
  guint64 number;
  guint64 incarnation;
  char *witness;
  gboolean writes;
  CsWitnessBlock block;
} CsWitnessOrder;

void            cs_witness_block_set_lineage (CsWitnessBlock *self, guint64 generation, const char *lineage);
void            cs_witness_block_merge       (CsWitnessBlock *self, const CsWitnessBlock *newer);
int             cs_witness_block_compare     (const CsWitnessBlock *self, guint64 epoch, guint64 index);
gboolean cs_witness_block_covers (const CsWitnessBlock *self, const CsWitnessBlock *earlier);
gboolean cs_witness_block_is_offer (const CsWitnessBlock *self);
gboolean cs_witness_block_accept (CsWitnessBlock *self, guint64 *writer, const CsWitnessBlock *offered,
                                  guint64 connection);

CsWitnessOrder *cs_witness_order_new         (guint64 number, const char *witness);
void            cs_witness_order_free        (CsWitnessOrder *self);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (CsWitnessOrder, cs_witness_order_free)

G_END_DECLS
