/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-decision.h"

G_BEGIN_DECLS

void cs_self_fencing_decide (CsDecision *self);
int cs_self_fencing_get_rest (CsEngine *self, CsNode *node);
char *cs_self_fencing_describe (CsEngine *self, CsNode *node);

G_END_DECLS
