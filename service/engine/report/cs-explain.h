/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-explanation.h"

G_BEGIN_DECLS

/* cs-explain-place.c: where a group is and would go, what a node is doing */
gboolean cs_explain_unclean_owner (CsEngine *self, CsGroup *group, CsExplanation *explanation);
void cs_explain_move (CsEngine *self, CsGroup *group, CsExplanation *explanation);
void cs_explain_place     (CsEngine *engine, CsGroup *group, CsExplanation *explanation);
void cs_explain_node      (CsEngine *engine, CsNode *node, CsExplanation *explanation);
GVariant *cs_explain_exclusions (CsEngine *self);

/* cs-explain-clone.c */
gboolean cs_explain_clone_state (CsEngine *self, CsGroup *clone, CsExplanation *explanation);
void cs_explain_clone_places (CsEngine *self, CsGroup *clone, CsExplanation *explanation);

GVariant *cs_explain_object (CsEngine *self, CsObjectKind kind, const char *id);
void cs_explain_failover (CsEngine *self, CsGroup *group, CsNode *owner, CsExplanation *explanation);
void cs_explain_standbys (CsEngine *self, CsGroup *group, const CsNode *next, CsExplanation *explanation);
void cs_explain_last_fenced (CsEngine *self, CsNode *node, CsExplanation *explanation);

G_END_DECLS
