/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-engine-types.h"

G_BEGIN_DECLS

void cs_calls_send_group (CsEngine *self, CsTransaction *change, CsGroup *group, CsNode *node, const char *reason);
void cs_calls_find_host (CsEngine *self, CsTransaction *change, CsRequest *request, CsGroup *group);
const char *cs_calls_choose_review (CsEngine *self, CsRequest *request);

G_END_DECLS
