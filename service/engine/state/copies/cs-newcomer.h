/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-engine-types.h"

G_BEGIN_DECLS

void cs_newcomer_add (CsEngine *self, CsTransaction *change, const CsNode *node);
void cs_newcomer_exempt (CsEngine *self, CsTransaction *change, const char *node_id);
gboolean cs_newcomer_is_undecided (CsEngine *self, CsResource *resource);
gboolean cs_newcomer_has_own (CsEngine *self, const CsResource *resource, const CsNode *node);
void cs_newcomer_forget (CsEngine *self, CsTransaction *change, const CsResource *resource, const CsNode *node);
void cs_newcomer_look (CsEngine *self);

G_END_DECLS
