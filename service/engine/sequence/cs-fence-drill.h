/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-step.h"

G_BEGIN_DECLS

extern const CsSequenceType cs_fence_drill_type;

CsSequence *cs_fence_drill_plan (CsEngine *self, CsNode *node, GError **error);

G_END_DECLS
