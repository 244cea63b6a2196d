/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <glib.h>

G_BEGIN_DECLS

/* The history stores an undo or a redo as one of these prefixes and the summary of the change that it was about. A node
 * with another language may read it back, so they are not translated. */
#define CLUSTER_UNDONE "Undone: "
#define CLUSTER_REDONE "Redone: "

typedef enum
{
  CLUSTER_SUMMARY_OF_CHANGE,
  CLUSTER_SUMMARY_OF_UNDO,
  CLUSTER_SUMMARY_OF_REDO,
} ClusterSummaryKind;

ClusterSummaryKind cluster_undo_summary_read (const char *stored, const char **change);

G_END_DECLS
