/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-engine-types.h"

G_BEGIN_DECLS

/* What the coordinator decides in one pass and commits as one transaction. The sets hold node ids. */
typedef struct
{
  CsEngine *engine;
  CsTransaction *change; /* (nullable): created on first use */
  GHashTable *admitted;
  GHashTable *rebooted; /* admitted after a reboot, so nothing from before runs there */
  GHashTable *lost;
  GHashTable *stopped;  /* node id -> the evidence that it has stopped */
  GHashTable *required; /* their membership is a condition of the transaction */
  gboolean is_cold;     /* the cluster is starting: no node from before is present */
} CsDecision;

CsTransaction *cs_decision_get_change (CsDecision *self);
void cs_decision_require_node (CsDecision *self, CsNode *node);
gboolean cs_decision_is_lost (CsDecision *self, CsNode *node);
void cs_decision_note_stopped (CsDecision *self, CsNode *node, const char *basis);
void cs_decision_set (CsDecision *self, CsObjectKind kind, const char *id, const char *property, GVariant *value);

G_END_DECLS
