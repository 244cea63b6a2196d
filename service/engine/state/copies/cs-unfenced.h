/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-engine-types.h"

G_BEGIN_DECLS

gboolean cs_unfenced_is_enough (CsEngine *self, CsGroup *group, CsNode *node);
gboolean cs_unfenced_awaits_freeze (CsEngine *self, CsGroup *group, CsNode *node);
gboolean cs_unfenced_is_waived (CsEngine *self, CsGroup *group, CsNode *node);
gint64 cs_unfenced_get_takeover_us (CsEngine *self, CsGroup *group, CsNode *node);
gboolean cs_unfenced_excuses (CsEngine *self, CsGroup *group, const CsNode *node);
gboolean cs_unfenced_may_be_replaced (CsEngine *self, CsGroup *group);
gboolean cs_unfenced_may_overlap (CsEngine *self, CsResource *resource);

G_END_DECLS
