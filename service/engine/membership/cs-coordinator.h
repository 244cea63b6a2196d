/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-engine.h"
#include "cs-placement.h"

G_BEGIN_DECLS

/**
 * CsDecision:
 * @engine: whose
 * @change: (nullable): the transaction that it becomes, made at need
 * @admitted: set of ids of nodes that are admitted with it
 * @rebooted: set of those of them whose machine was started anew: nothing from before runs there
 * @lost: set of ids of nodes that count as lost with it
 * @stopped: ids of nodes that are known with it to have stopped → what it is known from
 * @required: set of ids of nodes that must still be thought of as when it was made
 * @is_cold: the cluster starts: nobody from before is there
 *
 * What the node that leads decides at a time, in one transaction.
 */
typedef struct
{
  CsEngine *engine;
  CsTransaction *change;
  GHashTable *admitted;
  GHashTable *rebooted;
  GHashTable *lost;
  GHashTable *stopped;
  GHashTable *required;
  gboolean is_cold;
} CsDecision;

CsTransaction *cs_decision_get_change   (CsDecision *self);
void           cs_decision_require_node (CsDecision *self, CsNode *node);
gboolean       cs_decision_is_lost      (CsDecision *self, CsNode *node);
void           cs_decision_note_stopped (CsDecision *self, CsNode *node, const char *basis);
void           cs_decision_set          (CsDecision *self, CsObjectKind kind, const char *id, const char *property, GVariant *value);

/* cs-admission.c, cs-node-loss.c, cs-drain.c: its parts */
void           cs_admission_decide      (CsDecision *self);
void           cs_node_loss_decide      (CsDecision *self);
void           cs_drain_decide          (CsDecision *self);

G_END_DECLS
