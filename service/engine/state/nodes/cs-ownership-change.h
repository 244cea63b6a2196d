/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-engine-types.h"

G_BEGIN_DECLS

void cs_ownership_require_same (CsEngine *self,
                                CsTransaction *change,
                                CsObjectKind kind,
                                const char *id,
                                const char *property);
void cs_ownership_require_node (CsEngine *self, CsTransaction *change, CsNode *node);
void cs_ownership_require_idle (CsEngine *self, CsTransaction *change, CsNode *node);
void cs_ownership_drop (CsEngine *self, CsTransaction *change, CsObjectKind kind, const char *id, const char *property);
void cs_ownership_give (CsEngine *self, CsTransaction *change, CsGroup *group, CsNode *node);
void cs_ownership_send (CsEngine *self, CsTransaction *change, CsGroup *group, CsNode *node, const char *reason);
void cs_ownership_call_back (CsEngine *self, CsTransaction *change, CsGroup *group);
void cs_ownership_direct (CsEngine *self, CsTransaction *change, CsGroup *group, CsNode *node, const char *reason);
void cs_ownership_keep (CsEngine *self, CsTransaction *change, CsGroup *group);
void cs_ownership_set_fenced (CsTransaction *change, const CsNode *node, const char *basis);
void cs_ownership_add_stopped (CsEngine *self, CsTransaction *change, CsNode *node, const char *basis);

G_END_DECLS
