/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-engine-types.h"

G_BEGIN_DECLS

typedef struct _CsReviewSchedule CsReviewSchedule;

CsReviewSchedule *cs_review_schedule_new (void);
void cs_review_schedule_free (CsReviewSchedule *self);
void cs_review_schedule_all (CsEngine *self);
void cs_review_schedule_soon (CsEngine *self, const char *id);
void cs_review_schedule_applied (CsEngine *self, const CsApplied *applied);
gboolean cs_review_schedule_take_report (CsEngine *self, const CsReport *report);
void cs_review_schedule_look (CsEngine *self);

void cs_review_schedule_begin_round (CsEngine *self, const char *node, guint64 number, const char *object);
gboolean cs_review_schedule_take_finished (CsEngine *self, char **node, guint64 *number);

G_END_DECLS
