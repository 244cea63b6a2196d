/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-engine-types.h"

G_BEGIN_DECLS

gboolean cs_local_data_is_accepted (CsResource *resource, const char *fact);
gboolean cs_local_data_is_possible (CsGroup *group);
CsNode *cs_local_data_get_node (CsEngine *self, CsGroup *group);
char *cs_local_data_why_not (CsEngine *self, CsGroup *group, const CsNode *target, gboolean may_be_older);

G_END_DECLS
