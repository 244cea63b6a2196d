/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-engine-types.h"
#include "cs-review-answer.h"
#include "cs-why.h"

G_BEGIN_DECLS

gboolean cs_local_data_is_inspected (CsEngine *self, CsResource *resource);
gboolean cs_local_data_may_move (CsEngine *self, CsGroup *group);
gboolean cs_local_data_applies (CsEngine *self, CsResource *resource);
gboolean cs_local_data_is_missing (CsEngine *self, CsResource *resource);
gboolean cs_local_data_is_unknown (CsEngine *self, CsResource *resource);
gboolean cs_local_data_is_expected (CsEngine *self, CsResource *resource);
gboolean cs_local_data_is_accepted (CsResource *resource, const char *fact);
gboolean cs_local_data_is_possible (CsEngine *self, CsGroup *group);
CsNode *cs_local_data_get_node (CsEngine *self, CsGroup *group);
void cs_local_data_store (CsEngine *self, CsResource *resource, const CsReviewAnswer *answer, gboolean saw_run);
char *cs_local_data_why_not (CsEngine *self, CsResource *resource, const CsNode *target);
CsWhy *cs_local_data_why_waiting (CsEngine *self, CsGroup *group, const CsNode *target);
const char *cs_local_data_find_on (CsEngine *self, CsResource *resource, const CsNode *node, const CsNode *target);

G_END_DECLS
