/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-engine-types.h"

G_BEGIN_DECLS

/* cs-ownership.c: who runs a group */
gboolean cs_ownership_is_mine      (CsEngine *engine, CsGroup *group);
guint64  cs_ownership_get_token    (CsEngine *engine, CsGroup *group);
gboolean cs_ownership_is_cold_held (CsEngine *engine, CsGroup *group);
void     cs_ownership_arm_cold     (CsEngine *engine, CsGroup *group);
gboolean cs_ownership_is_free      (CsEngine *engine, CsGroup *group);
gboolean cs_ownership_is_moving    (CsGroup *group);
gboolean cs_ownership_is_released (CsGroup *group);
gboolean cs_ownership_is_stopped   (CsNode *node);

G_END_DECLS
