/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <fcntl.h>
#include <string.h>
#include <sys/mman.h>
#include <unistd.h>

#include "sim-machine.h"

/*
 * The witness of a whole cluster is written by the product, into a file in memory, so that a write can be torn. It is read from there after
 * each tear only, for that takes long; else from the copy in FakeWitness.
 */

#define SECTOR 4096
/* About so much of a sector is in use, and a little more. */
#define TORN_MAX 256

SIM_WRAPS (open64);

/* Memory has no cache to get past, and older kernels refuse to try. */
int
__wrap_open64 (const char *path,
               int         flags,
               ...)
{
  return __real_open64 (path, flags & ~O_DIRECT, 0600);
}

/* As cluster-witness does after whatever went wrong. */
static void
open_anew (Sim *self)
{
  g_autofree char *path = g_strdup_printf ("/proc/self/fd/%d", self->sectors_fd);
  g_autoptr(GError) error = NULL;

  if (self->sectors == NULL)
    g_assert_true (cs_witness_disk_create (path, SIM_CLUSTER_ID, self->witness->id, NULL));
  g_clear_pointer (&self->sectors, cs_witness_disk_free);
  self->sectors = cs_witness_disk_open (path, SIM_CLUSTER_ID, self->witness->id, &error);
  g_assert_no_error (error);
}

void
sim_sectors_open (Sim *self)
{
  if (!self->story->has_witness || (self->story->way & SIM_ENGINES) == 0)
    return;
  self->sectors_fd = memfd_create ("witness", MFD_CLOEXEC);
  open_anew (self);
}

void
sim_sectors_close (Sim *self)
{
  if (self->sectors != NULL)
    close (self->sectors_fd);
  g_clear_pointer (&self->sectors, cs_witness_disk_free);
}

void
sim_sectors_write (Sim                  *self,
                   const CsWitnessOrder *order)
{
  fake_witness_write (self->witness, order);
  if (self->sectors != NULL && order->writes)
    g_assert_true (cs_witness_disk_write (self->sectors, &order->block, NULL));
}

/* The beginning of the sector gets there, or its end. */
static void
write_part (Sim                  *self,
            const CsWitnessBlock *block)
{
  char before[2 * SECTOR], after[2 * SECTOR];
  off_t place = block->node * sizeof before;
  gsize cut = sim_random_draw (&self->random, TORN_MAX);
  gsize from = sim_random_hits (&self->random, 700) ? cut : 0, length = from != 0 ? SECTOR - cut : cut;

  g_assert_true (pread (self->sectors_fd, before, sizeof before, place) == sizeof before);
  g_assert_true (cs_witness_disk_write (self->sectors, block, NULL));
  g_assert_true (pread (self->sectors_fd, after, sizeof after, place) == sizeof after);
  if ((self->story->way & SIM_WIDE_TEARS) != 0)
    memset (before, 0, sizeof before);
  memcpy (after + from, before + from, length);
  memcpy (after + SECTOR + from, before + SECTOR + from, length);
  g_assert_true (pwrite (self->sectors_fd, after, sizeof after, place) == sizeof after);
}

static gboolean
contains (GArray               *blocks,
          const CsWitnessBlock *block)
{
  for (guint i = 0; i < blocks->len; i++)
    {
      const CsWitnessBlock *one = &g_array_index (blocks, CsWitnessBlock, i);

      if (one->node == block->node)
        return one->generation == block->generation && g_str_equal (one->lineage, block->lineage) && one->promised == block->promised
               && one->epoch == block->epoch && one->index == block->index && one->beat == block->beat;
    }
  return FALSE;
}

/* A write is cut off: the block must be the old one or the new one afterwards, and all others as they were. */
void
sim_sectors_tear (Sim                  *self,
                  const CsWitnessOrder *order)
{
  g_autoptr(GArray) blocks = NULL;
  gboolean is_kept, is_same;

  if (self->sectors == NULL || !order->writes)
    {
      sim_sectors_write (self, order);
      return;
    }
  write_part (self, &order->block);
  open_anew (self);
  blocks = cs_witness_disk_read (self->sectors, NULL);
  is_kept = contains (blocks, &order->block);
  self->counts[is_kept ? SIM_COUNT_TORN_KEPT : SIM_COUNT_TORN_LOST]++;
  if (is_kept)
    fake_witness_write (self->witness, order);
  is_same = blocks->len == self->witness->blocks->len;
  for (guint i = 0; i < blocks->len; i++)
    is_same &= contains (self->witness->blocks, &g_array_index (blocks, CsWitnessBlock, i));
  if (!is_same)
    sim_violate (self, "after a torn write of %u the witness has neither what it had nor what was written", order->block.node);
}
