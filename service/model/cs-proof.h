/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-model.h"

G_BEGIN_DECLS

/* What the cluster has seen working: a group on a node, and the fencing of a node. No decision depends on it. */

/* Followed by GROUP/NODE. The keys are outside the group's folder, so they do not change its revision. */
#define CS_LAST_RAN_FOLDER "/last-ran/"

typedef struct
{
  guint64 time_us;  /* wall time; 0: never */
  gboolean is_open; /* time_us is the start of a run whose end is not recorded */
} CsLastRan;

CsLastRan cs_proof_get_last_ran (CsModel *model, const CsGroup *group, const char *node);
void cs_proof_set_last_ran (CsTransaction *change, const CsGroup *group, const char *node, CsLastRan ran);
guint64 cs_proof_get_last_fenced (CsModel *model, const CsNode *node);

G_END_DECLS
