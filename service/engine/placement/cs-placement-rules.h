/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-model.h"

G_BEGIN_DECLS

char *cs_placement_rules_why_not (CsModel *model, CsGroup *group, CsNode *node);
char *cs_placement_rules_why_not_owner (CsModel *model, CsGroup *group);
gboolean cs_placement_rules_exclude_owner (CsModel *model, CsGroup *group);
gboolean cs_placement_rules_evict (CsModel *model, CsGroup *group);
gint64 cs_placement_rules_get_score (CsModel *model, CsGroup *group, CsNode *node);

G_END_DECLS
