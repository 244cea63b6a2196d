/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-engine-types.h"
#include "cs-why.h"

G_BEGIN_DECLS

/* Continues a call that waited until this node had quorum. */
typedef void (*CsSurvivorGoOn) (CsEngine *engine, CsRequest *request);

/* This node's attempt to continue without a majority. All times are steady times. */
typedef struct _CsSurvivor
{
  guint tries;        /* failed attempts to fence the other node */
  char *message;      /* (nullable): the last error */
  CsRequest *request; /* (nullable): a call that waits for quorum */
  CsSurvivorGoOn go_on;
  GVariant *levels;  /* (nullable): the other node's fence levels as that call would change them */
  gboolean is_tried; /* they have been used for an order */
  gint64 until_us;   /* when the call times out */
  gint64 asked_us;   /* when this node last asked to become the only voter */
} CsSurvivor;

gboolean cs_pair_has_left (CsEngine *self, CsNode *node);
CsNode *cs_pair_get_lost (CsEngine *self);
gboolean cs_pair_is_synced (CsEngine *self);
gboolean cs_pair_may_fence (CsEngine *self, CsNode *lost);
gboolean cs_pair_runs_on (CsEngine *self);
gboolean cs_pair_is_undecided (CsEngine *self);
CsWhy *cs_pair_why (CsEngine *self);

G_END_DECLS
