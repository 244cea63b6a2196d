/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-engine-types.h"

G_BEGIN_DECLS

guint cs_fence_turns_get_length_ms (CsEngine *self);
gint64 cs_fence_turns_align (CsEngine *self, gint64 first_us, gint64 wanted_us);
CsFenceDevice *cs_fence_turns_find_unmeasured (CsEngine *self, CsNode *node);
CsFenceDevice *cs_fence_turns_find_risky (CsEngine *self, CsNode *node);

G_END_DECLS
