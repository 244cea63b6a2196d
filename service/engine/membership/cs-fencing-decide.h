/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-decision.h"

G_BEGIN_DECLS

void cs_fencing_withdraw (CsEngine *self, const char *node_id);
void cs_fencing_review_own_request (CsEngine *self);
void cs_fencing_decide_stopped (CsDecision *self);
void cs_fencing_decide (CsDecision *self);
char *cs_fencing_describe (CsEngine *self, CsNode *node);
void cs_fencing_applied (CsEngine *self, const char *key);

G_END_DECLS
