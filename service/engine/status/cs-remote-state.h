/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-engine-types.h"
#include "cs-why.h"

G_BEGIN_DECLS

CsWhy *cs_remote_state_why_silent (CsEngine *self, CsGroup *group, CsGroupState *state, gboolean *is_down);
void cs_remote_state_show_group (CsEngine *self, CsGroup *group);

G_END_DECLS
