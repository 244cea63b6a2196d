/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-model.h"

G_BEGIN_DECLS

/* Placement rules on node attributes. @property is CS_GROUP_PLACEMENT_RULES or CS_GROUP_PRIMARY_RULES. */

gboolean cs_rules_are_set (CsGroup *group, guint property);
gboolean cs_rules_allow (CsModel *model, CsGroup *group, guint property, CsNode *node);
char *cs_rules_why_not (CsModel *model, CsGroup *group, guint property, CsNode *node);
gint64 cs_rules_get_score (CsModel *model, CsGroup *group, guint property, CsNode *node);
GPtrArray *cs_rules_list_attributes (CsGroup *group);

G_END_DECLS
