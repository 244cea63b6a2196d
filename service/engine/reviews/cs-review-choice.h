/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-engine-types.h"
#include "cs-review-answer.h"

G_BEGIN_DECLS

/* The attempts to choose a health check in one run of a resource. */
typedef struct
{
  guint64 run;
  gint64 next_us; /* steady time before which there is no further attempt */
  guint pause_ms; /* between the last attempt and that time */
} CsReviewChoice;

gboolean cs_review_choice_is_due (CsEngine *self, const CsReviewChoice *choice, CsResource *part);
void cs_review_choice_ask (CsEngine *self, CsReviewChoice *choice, CsResource *part, GVariantDict *config);
void cs_review_choice_take (CsEngine *self, CsResource *part, const CsReviewAnswer *items);

G_END_DECLS
