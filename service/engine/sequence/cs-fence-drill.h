/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-step.h"

G_BEGIN_DECLS

extern const CsSequenceType cs_fence_drill_type;

void cs_fence_drill_follow (CsEngine *self, const CsSequence *active);
CsSequence *cs_fence_drill_plan (CsEngine *self, CsNode *node, gboolean tests_watchdog, GError **error);

G_END_DECLS
