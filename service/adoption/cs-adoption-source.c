/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-adoption-source.h"

#define MIB ((guint64) 1 << 20)
#define GIB (MIB << 10)
#define STEP (64 * MIB)

static guint64
round_up (guint64 bytes, guint64 unit)
{
  return (bytes + unit - 1) / unit * unit;
}

/* Returns the index of the node with the real data, or -1 if a person must choose. The caller works on the first node.
 *
 * A package starts its server on every node, with an empty database. So if several nodes have files, three signs must
 * agree: the caller is on that node, the application runs there, and no other node could have as much data. */
int
cs_adoption_choose_source (const CsSourceCandidate *nodes, guint n_nodes)
{
  gboolean is_first_ahead = nodes[0].is_running;
  guint n_used = 0, used = 0;

  for (guint i = 0; i < n_nodes; i++)
    {
      if (nodes[i].n_files == 0 && !nodes[i].is_running)
        continue;
      n_used++;
      used = i;
      if (i > 0 && nodes[i].n_files + (nodes[i].is_running ? 1 : 0) > nodes[0].n_files)
        is_first_ahead = FALSE;
    }
  if (n_used <= 1)
    return (int) used;
  return is_first_ahead ? 0 : -1;
}

/* Returns the size of a volume for @data bytes, where the smaller pool has @room bytes free. A volume cannot shrink, so
 * it leaves half of that room to others, unless the data needs more. The result may exceed @room. */
guint64
cs_adoption_choose_size (guint64 data, guint64 room)
{
  guint64 generous = round_up (2 * data + GIB, GIB), least = round_up (data + data / 3 + STEP, STEP);
  guint64 unit = room >= 8 * GIB ? GIB : STEP;

  return MAX (MIN (generous, room / 2 / unit * unit), least);
}

/* Returns @size, which is a multiple of a MiB, as a value of the property Size. */
char *
cs_adoption_format_size (guint64 size)
{
  return size % GIB == 0 ? g_strdup_printf ("%" G_GUINT64_FORMAT "G", size / GIB)
                         : g_strdup_printf ("%" G_GUINT64_FORMAT "M", size / MIB);
}
