/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-adoption-source.h"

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
