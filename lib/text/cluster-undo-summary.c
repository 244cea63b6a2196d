/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config.h"

#include <string.h>

#include "cluster-undo-summary.h"

/* @change gets @stored without its prefix. */
ClusterSummaryKind
cluster_undo_summary_read (const char *stored, const char **change)
{
  gboolean is_undo = g_str_has_prefix (stored, CLUSTER_UNDONE);

  *change = stored;
  if (!is_undo && !g_str_has_prefix (stored, CLUSTER_REDONE))
    return CLUSTER_SUMMARY_OF_CHANGE;
  *change += strlen (is_undo ? CLUSTER_UNDONE : CLUSTER_REDONE);
  return is_undo ? CLUSTER_SUMMARY_OF_UNDO : CLUSTER_SUMMARY_OF_REDO;
}
