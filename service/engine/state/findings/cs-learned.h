/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-engine-types.h"
#include "cs-review-answer.h"

G_BEGIN_DECLS

GVariant *cs_learned_get (CsEngine *self, CsResource *resource);
void cs_learned_store (CsEngine *self, CsResource *resource, const CsReviewAnswer *answer);

G_END_DECLS
