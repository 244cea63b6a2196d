/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cluster-resource-private.h"
#include "cs-checkpoint-version.h"

G_BEGIN_DECLS

/* One pass brings one checkpoint of this node into step with the cluster's version. clusterd has the node's record.
 * docs/drift.md has the rules. */
typedef struct
{
  ClusterResource *resource; /* gives the names, and asks clusterd */
  GVariant *config;          /* as in an order */
  const char *path;
  CsCheckpointMode mode;
  GCancellable *cancellable;
  const char *packages; /* dpkg's status file */
  CsCheckpointMemo *memo;
  gboolean is_recent; /* the files changed a moment ago, and the same edit may still be on its way to the owner */

  guint64 serial;     /* (inout): of the version that the files are known to equal, or 0. A start then reads nothing */
  gboolean has_saved; /* (inout): the last pass saved that version and left nothing open. Nor does a poll then */

  char *look;            /* (out) (nullable): cs_checkpoint_files_look() of the files as the pass knows them */
  gboolean has_written;  /* (out): @look may then include an edit that the pass has not handled */
  gboolean has_replaced; /* (out): the write has succeeded */
  gboolean is_unsettled; /* (out): the node has edits that were not saved, or a kept copy */
} CsCheckpointPass;

gboolean cs_checkpoint_pass_run (CsCheckpointPass *pass, GError **error);

G_END_DECLS
