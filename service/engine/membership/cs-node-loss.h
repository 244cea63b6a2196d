/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-decision.h"
#include "cs-model.h"

G_BEGIN_DECLS

const char *cs_node_loss_why_free (CsDecision *self, CsGroup *group);
void cs_node_loss_decide (CsDecision *self);

G_END_DECLS
